//! `kukuri join`: chat in a topic, on a terminal or through pipes.
//!
//! Owns the order of the command: check the name, take the profile, start the node, chat, stop.
//! Must never end a terminal in raw mode, and never take longer than five seconds to stop.

use kukuri_domain::TopicRef;
use kukuri_node::Failure;
use kukuri_terminal::{
    chat::{Chat, Ended, open_terminal},
    console::Console,
    language::say,
    screen::{LogScreen, Typed},
    stopping::{self, StopGuard},
    subject::Subject,
};
use kukuri_wiring::{Access, Need};
use tokio::sync::mpsc;

use crate::{
    access,
    args::ProfileArgs,
    commands::{files::download::copy_for_chat, topics::links::Target},
};

/// Runs the command until the user leaves.
///
/// # Errors
/// [`Failure`] with its exit code; Ctrl-C and signals are [`kukuri_node::Code::Interrupted`].
pub async fn run(
    args: &ProfileArgs,
    topic: &str,
    is_public: bool,
    yes: bool,
) -> Result<(), Failure> {
    let target = Target::parse(topic)?;
    let guard = StopGuard::watch()?;
    let log = LogScreen::default();
    let access = access::open_unless_ended(args, Need::LastingNode, &log, &guard).await?;
    let joined = tokio::select! {
        joined = target.join(access.client(), Console::of_process(args.json), is_public, yes) => joined,
        () = guard.asked() => Err(Failure::interrupted()),
    };
    let begun = joined.and_then(|joined| Ok((joined, open_terminal(&log)?)));
    let (joined, (output, mut typed, has_commands)) = match begun {
        Ok(begun) => begun,
        Err(failure) => return access.close().await.and(Err(failure)),
    };
    let client = access.client().clone();
    let topic = joined.named();
    // The argument may have been a link.
    Subject::new(Some(&TopicRef::from(&topic.name)), None).install();
    let mut chat = Chat::new(client, topic, output.clone(), has_commands, copy_for_chat);
    let ended = chat.run(&joined, &mut typed, &guard).await;
    log.show_on(None);
    output.print(&say!("stopping", "停止しています"));
    let stopped = stop(access, &mut typed).await;
    output.close();
    match ended? {
        Ended::Left => stopped,
        Ended::Interrupted => Err(Failure::interrupted()),
    }
}

/// Stops the node. A second Ctrl-C ends the process at once; on a terminal that a chat has taken
/// over it is a key, and no signal that the guard would see.
async fn stop(access: Access, typed: &mut mpsc::Receiver<Typed>) -> Result<(), Failure> {
    tokio::select! {
        stopped = access.close() => stopped,
        () = interrupted(typed) => stopping::end_now(),
    }
}

async fn interrupted(typed: &mut mpsc::Receiver<Typed>) {
    while let Some(typed) = typed.recv().await {
        if typed == Typed::Interrupt {
            return;
        }
    }
    std::future::pending().await
}
