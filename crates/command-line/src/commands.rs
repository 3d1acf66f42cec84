//! The commands: each asks a client, prints the answer and ends.
//!
//! Owns what the commands have in common: a client that fits, and an orderly end by Ctrl-C. What
//! the answers look like is in `render`.

pub mod authors;
pub mod backup;
pub mod bookmarks;
pub mod community;
pub mod config;
pub mod conversation;
pub mod dash;
pub mod devices;
pub mod doctor;
pub mod entries;
pub mod erase;
pub mod export;
pub mod files;
mod following;
pub mod forwarding;
pub mod identity;
pub mod inbox;
pub mod join;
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

use std::pin::Pin;

use kukuri_node::Failure;
use kukuri_terminal::{console::Console, screen::LogScreen, stopping::StopGuard};
use kukuri_wiring::{Access, Need};

use crate::{access, args::ProfileArgs};

/// Runs one command with a client that can do what it needs, and ends what was begun for it.
/// Ctrl-C ends the command wherever it is.
pub fn with_client<'a>(
    args: &'a ProfileArgs,
    need: Need,
    work: impl AsyncFnOnce(&Access, Console) -> Result<(), Failure> + 'a,
) -> Pending<'a> {
    Box::pin(run_with_client(args, need, Box::new(work)))
}

/// Runs one command with a node that has joined its topics.
pub fn with_node<'a>(
    args: &'a ProfileArgs,
    work: impl AsyncFnOnce(&Access, Console) -> Result<(), Failure> + 'a,
) -> Pending<'a> {
    run_with_node(args, Box::new(work))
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

/// The future of a command. It is boxed: unoptimised, `dispatch` has room on its stack for the futures of
/// all commands.
pub type Pending<'a> = Pin<Box<dyn Future<Output = Result<(), Failure>> + 'a>>;

/// The closure of a command without its type, so that the code around it is compiled once.
trait Work {
    fn start<'a>(self: Box<Self>, access: &'a Access, console: Console) -> Pending<'a>
    where
        Self: 'a;
}

impl<F: AsyncFnOnce(&Access, Console) -> Result<(), Failure>> Work for F {
    fn start<'a>(self: Box<Self>, access: &'a Access, console: Console) -> Pending<'a>
    where
        Self: 'a,
    {
        Box::pin((*self)(access, console))
    }
}

async fn run_with_client(
    args: &ProfileArgs,
    need: Need,
    work: Box<dyn Work + '_>,
) -> Result<(), Failure> {
    if need == Need::Read {
        let access = access::open(args, need, &LogScreen::default()).await?;
        let done = work.start(&access, Console::of_process(args.json)).await;
        return access.close().await.and(done);
    }
    with_guard(args, need, async |access, console, guard| {
        unless_interrupted(guard, work.start(access, console)).await
    })
    .await
}

fn run_with_node<'a>(args: &'a ProfileArgs, work: Box<dyn Work + 'a>) -> Pending<'a> {
    with_client(args, Need::Node, async move |access, console| {
        join_topics(access).await?;
        work.start(access, console).await
    })
}

/// Joins the profile's topics, if the node was started for this command. Any other node has joined them already.
pub(crate) async fn join_topics(access: &Access) -> Result<(), Failure> {
    if let Some(node) = access.own_node() {
        node.join_noted_topics().await?;
    }
    Ok(())
}
