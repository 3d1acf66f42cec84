//! The wait of `kukuri topic accept` until this device is let in.

use std::time::Duration;

use kukuri_application::{
    catalogue::{Words, causes::Cause},
    views::{Standing, TopicEvent, TopicView},
};
use kukuri_domain::{TopicRef, words};
use kukuri_node::{
    Client, Code, Failure,
    client::mailbox::{self, AFTER_MAILBOX, FLUSH_WITHIN},
};
use kukuri_terminal::{console::Console, render};
use tokio::time::{Instant, timeout_at};

use crate::commands::waiting;

/// How long the command waits for a member without `--wait`.
const WAIT: Duration = Duration::from_secs(60);

/// The time between two looks at what no event tells: whether a member holds the same.
const LOOK_EVERY: Duration = Duration::from_millis(200);

/// Waits until a member lets this device in and the topic can be read, or refuses it. `wait` is the option `--wait`.
pub async fn wait_to_be_let_in(
    client: &Client,
    topic: &TopicRef,
    console: Console,
    wait: Option<u64>,
) -> Result<TopicView, Failure> {
    let mut events = client.subscribe(topic).await?;
    let end = Instant::now() + wait.map_or(WAIT, Duration::from_secs);
    let mut settled_at = None;
    let mut is_told = false;
    loop {
        let view = client.topic(topic).await?;
        let standing = view.standing.unwrap_or(Standing::In);
        if Failure::of_standing(standing).is_some() {
            return Ok(view);
        }
        let is_settled = match view.joining.as_deref() {
            Some(it) => wait.is_none() && (it.is_in_mailbox || it.is_no_longer_valid),
            None => view.neighbours == 0 && mailbox::in_use(&view).is_some_and(|it| it.is_read()),
        };
        settled_at = is_settled.then(|| settled_at.unwrap_or_else(Instant::now));
        let deadline = settled_at.map_or(end, |at| end.min(at + AFTER_MAILBOX));
        let is_over = deadline <= Instant::now();
        // With a member in sync, this device has what the members hold, and they know who came. Otherwise they may all
        // be away.
        if standing == Standing::In && (view.complete_with > Some(0) || is_over) {
            if mailbox::in_use(&view).is_some() {
                mailbox::flush(client, topic, FLUSH_WITHIN).await;
            }
            return Ok(view);
        }
        if is_over {
            return Err(still_waiting(client, &view).await);
        }
        if !std::mem::replace(&mut is_told, true) {
            console.advise(&waiting::asking_to_be_let_in());
        }
        let changed = async {
            while let Some(event) = events.next().await {
                if matches!(
                    event,
                    TopicEvent::Standing { .. }
                        | TopicEvent::State { .. }
                        | TopicEvent::PeerJoined { .. }
                        | TopicEvent::Fetched { .. }
                        | TopicEvent::Resync
                ) {
                    break;
                }
            }
        };
        // A change and the timeout are both reasons for another look.
        let _ = timeout_at(deadline.min(Instant::now() + LOOK_EVERY), changed).await;
    }
}

/// Why the wait has not ended. A peer from the invite's rendezvous point may have refused the ticket.
async fn still_waiting(client: &Client, view: &TopicView) -> Failure {
    let name = &view.name;
    if let Some(next) = render::joining::wait(view) {
        let message = words!(
            "you have not been let into #{name} yet",
            "#{name} への参加は、まだ認められていません"
        );
        return Failure::new(Code::Network, message).detail(next);
    }
    let explained = client.explain(&view.named()).await.ok();
    let diagnosis = explained.and_then(|explained| explained.conclusion.diagnosis);
    let message = match diagnosis.map(|diagnosis| diagnosis.cause) {
        Some(cause @ (Cause::InviteEnded | Cause::InviteWithdrawn | Cause::InviteUsed)) => {
            let Words { en, ja } = cause.words();
            words!(
                "no device that the invite for #{name} names has answered yet; another peer says: {en}",
                "#{name} の招待にあるデバイスからは、まだ応答がありません。別のピアからの情報: {ja}"
            )
        }
        _ => words!(
            "no member of #{name} has answered yet",
            "#{name} のメンバーからは、まだ応答がありません"
        ),
    };
    Failure::new(Code::Network, message).hint(
        "keep your node running, it goes on asking: kukuri up",
        "ノードを動かし続けてください。頼み続けます: kukuri up",
    )
}
