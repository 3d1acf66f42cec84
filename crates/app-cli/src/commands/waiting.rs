//! The waits of a command whose node ends with it.
//!
//! Owns how long such a command waits for other members. Must never wait silently for more than a second.

use std::{pin::pin, time::Duration};

use kukuri_application::views::TopicEvent;
use kukuri_domain::{TopicName, TopicRef};
use kukuri_node::{Client, Failure, client::NodeEvents};
use kukuri_terminal::{
    console::Console,
    heard::{CONNECTED_WITHIN, Heard},
    language::say,
};
use kukuri_wiring::Access;
use tokio::time::{Instant, timeout};

/// How long a command waits for other members. Those who are away get its events later.
const MEMBER_WITHIN: Duration = Duration::from_secs(10);

/// A longer wait or work shows a line.
pub const SHOWN_AFTER: Duration = Duration::from_secs(1);

/// Waits for `wait`, and shows `line` if that takes more than a second.
pub async fn announced<T>(console: Console, line: String, wait: impl Future<Output = T>) -> T {
    let mut wait = pin!(wait);
    if let Ok(done) = timeout(SHOWN_AFTER, &mut wait).await {
        return done;
    }
    console.remark(&line);
    wait.await
}

/// Waits until a member of the topic is connected. A node that has just started sees nobody yet.
pub async fn until_connected(access: &Access, console: Console, topic: &TopicRef) {
    for_member(access, console, connected(access.client(), topic)).await;
}

/// Waits until a member has heard of this device's latest removal, invite or leave in a topic. A node that
/// goes on running waits only for those who are connected.
pub async fn heard(access: &Access, console: Console, topic: &TopicRef) -> Heard {
    let client = access.client();
    if access.own_node().is_none() {
        return Heard::wait(client, topic, CONNECTED_WITHIN).await;
    }
    let heard = Heard::wait(client, topic, MEMBER_WITHIN);
    announced(console, looking_for_member(MEMBER_WITHIN), heard).await
}

/// Waits until a member of each private topic has heard of this device's changes.
pub async fn until_heard(access: &Access, console: Console, topics: &[TopicRef]) {
    let within = match access.own_node() {
        Some(_) => MEMBER_WITHIN,
        None => CONNECTED_WITHIN,
    };
    let deadline = Instant::now() + within;
    let all = async {
        for topic in topics {
            let left = deadline.saturating_duration_since(Instant::now());
            Heard::wait(access.client(), topic, left).await;
        }
    };
    announced(console, looking_for_member(within), all).await;
}

/// Waits until a member of a private topic is connected, if it has other members.
pub async fn until_other_is_connected(access: &Access, console: Console, topic: &TopicRef) {
    let client = access.client();
    let other = async {
        let members = client.members(topic).await.ok()?.members;
        let mut authors = members.iter().map(|member| member.author.pubkey);
        if authors.all(|author| author == client.author()) {
            Some(())
        } else {
            connected(client, topic).await
        }
    };
    for_member(access, console, other).await;
}

/// Waits until a node that was started for this command has fetched what the members of a topic hold.
pub async fn until_synced(access: &Access, console: Console, topic: &TopicRef) {
    let within_ms = MEMBER_WITHIN.as_secs() * 1_000;
    let synced = access
        .client()
        .sync_topics(Some(topic.clone()), within_ms, true);
    for_member(access, console, synced).await;
}

/// Waits until another device of this person has a new topic, so that it can let people in after the command.
pub async fn until_own_device_has(access: &Access, console: Console, topic: TopicRef) {
    let client = access.client();
    let synced = async {
        if client.own_devices().await?.devices.len() > 1 {
            client
                .sync(Some(topic), MEMBER_WITHIN.as_secs() * 1_000)
                .await?;
        }
        Ok::<_, Failure>(())
    };
    for_member(access, console, synced).await;
}

/// Waits until a member of any topic is connected.
pub async fn until_anybody_is_connected(access: &Access, console: Console) {
    let client = access.client();
    let anybody = async {
        let mut events = client.subscribe_all().await.ok()?;
        loop {
            let topics = client.topics().await.ok()?;
            if topics.is_empty() || topics.iter().any(|topic| topic.neighbours > 0) {
                return Some(());
            }
            events.next().await?;
        }
    };
    for_member(access, console, anybody).await;
}

/// Waits until a member of a topic other than `own` holds an event that this node sent there.
pub async fn until_held(console: Console, own: &TopicName, events: &mut NodeEvents) {
    let held = async {
        while let Some(event) = events.next().await {
            if let TopicEvent::PostState { state, .. } = event.event
                && event.topic.as_ref() != Some(own)
                && state.held_by > 0
            {
                break;
            }
        }
    };
    // The event is stored, and the next node sends it.
    let _ = timeout(MEMBER_WITHIN, announced(console, stored_here(), held)).await;
}

/// The line of a command that waits for any member.
pub fn looking_for_member(within: Duration) -> String {
    say!(
        "looking for another member, for up to {n} seconds",
        "ほかのメンバーを探しています（最長 {n} 秒）",
        n = within.as_secs()
    )
}

/// The line of a command that has stored an event and waits for a member to receive it.
pub fn stored_here() -> String {
    say!(
        "stored here; looking for a member to receive it (Ctrl-C leaves, nothing is lost)",
        "保存しました。受け取る相手を探しています（Ctrl-C で終えても失われません）"
    )
}

/// The line of a command that waits for a member to admit this device.
pub fn asking_to_be_let_in() -> String {
    say!(
        "looking for a member who lets you in (Ctrl-C leaves; your node goes on asking whenever it runs)",
        "入れてくれるメンバーを探しています（Ctrl-C で終了。ノードは動くたびに頼み続けます）"
    )
}

/// The line of a command that closes invites, and must know first who has used them.
pub fn comparing_logs() -> String {
    say!(
        "asking the other members who has joined, for up to 10 seconds",
        "誰が参加したかをほかのメンバーに確認しています（最長 10 秒）"
    )
}

/// Waits for `wait` for a limited time, unless the node goes on running after the command.
async fn for_member(access: &Access, console: Console, wait: impl Future) {
    if access.own_node().is_none() {
        return;
    }
    let line = looking_for_member(MEMBER_WITHIN);
    // The command goes on without a member.
    let _ = timeout(MEMBER_WITHIN, announced(console, line, wait)).await;
}

/// Ends when the topic has a neighbour; with `None` if the node cannot tell.
async fn connected(client: &Client, topic: &TopicRef) -> Option<()> {
    let mut events = client.subscribe(topic).await.ok()?;
    while client.topic(topic).await.ok()?.neighbours == 0 {
        events.next().await?;
    }
    Some(())
}
