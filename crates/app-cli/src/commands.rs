//! The one-shot commands: each asks a client, prints the answer and ends.
//!
//! Owns what the commands have in common: a client that fits, and an orderly end by Ctrl-C. What
//! the answers look like is in `render`.

pub mod authors;
pub mod backup;
pub mod bookmarks;
pub mod community;
pub mod config;
pub mod conversation;
pub mod devices;
pub mod doctor;
pub mod entries;
pub mod erase;
pub mod files;
pub mod forwarding;
pub mod inbox;
pub mod man;
pub mod members;
pub mod notes;
pub mod people;
pub mod pins;
pub mod posts;
mod progress;
pub mod quotes;
pub mod reading;
pub mod rescue;
pub mod sending;
pub mod state;
pub mod sync;
pub mod talks;
pub mod top;
pub mod topics;
pub mod up;
pub mod waiting;
pub mod web;

use kukuri_node::Failure;
use kukuri_terminal::{console::Console, screen::LogScreen, stopping::StopGuard};
use kukuri_wiring::{Access, Need};

use crate::{access, args::ProfileArgs};

/// Runs one command with a client that can do what it needs, and ends what was begun for it.
/// Ctrl-C ends the command wherever it is.
///
/// The work is boxed: unoptimised, `run` has room on its stack for the futures of all commands.
pub async fn with_client<F>(args: &ProfileArgs, need: Need, work: F) -> Result<(), Failure>
where
    F: AsyncFnOnce(&Access, Console) -> Result<(), Failure>,
{
    if need == Need::Read {
        let access = access::open(args, need, &LogScreen::default()).await?;
        let done = Box::pin(work(&access, Console::of_process(args.json))).await;
        return access.close().await.and(done);
    }
    with_guard(args, need, async |access, console, guard| {
        unless_interrupted(guard, work(access, console)).await
    })
    .await
}

/// Runs `work` until the user asks for the end.
pub async fn unless_interrupted<T>(
    guard: &StopGuard,
    work: impl Future<Output = Result<T, Failure>>,
) -> Result<T, Failure> {
    tokio::select! {
        done = Box::pin(work) => done,
        () = guard.asked() => Err(Failure::interrupted()),
    }
}

/// Runs one command with a node that has joined its topics.
pub async fn with_node<F>(args: &ProfileArgs, work: F) -> Result<(), Failure>
where
    F: AsyncFnOnce(&Access, Console) -> Result<(), Failure>,
{
    with_client(args, Need::Node, async |access, console| {
        if let Some(node) = access.own_node() {
            node.join_noted_topics().await?;
        }
        work(access, console).await
    })
    .await
}

/// [`with_client`] for a command that ends by itself where an end is asked for.
pub async fn with_guard<F>(args: &ProfileArgs, need: Need, work: F) -> Result<(), Failure>
where
    F: AsyncFnOnce(&Access, Console, &StopGuard) -> Result<(), Failure>,
{
    let console = Console::of_process(args.json);
    let log = LogScreen::default();
    let guard = StopGuard::watch()?;
    let access = access::open_unless_ended(args, need, &log, &guard).await?;
    let done = Box::pin(work(&access, console, &guard)).await;
    let closed = access.close().await;
    done.and(closed)
}
