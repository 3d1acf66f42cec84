//! The waits of a command whose node ends with it.
//!
//! Owns how long such a command waits for other members and for mailboxes. Must never wait silently on a
//! terminal for more than a second.

use std::{pin::pin, time::Duration};

use kukuri_application::views::TopicEvent;
use kukuri_domain::{AuthorId, TopicName, TopicRef};
use kukuri_node::{
    Client, Failure,
    client::{
        NodeEvents,
        mailbox::{self, FLUSH_WITHIN},
    },
};
use kukuri_terminal::{
    console::Console,
    heard::{self, CONNECTED_WITHIN, Heard},
    language::say,
    render,
    text::with_sign,
};
use kukuri_wiring::Access;
use serde_json::{Value, json};
use tokio::time::timeout;

/// How long a command waits for other members. Those who are away get its events later.
const MEMBER_WITHIN: Duration = Duration::from_secs(10);

/// A longer wait or work shows a line.
pub const SHOWN_AFTER: Duration = Duration::from_secs(1);

/// Waits for `wait`, and shows `line` on a terminal if that takes more than a second.
pub async fn announced<T>(console: Console, line: String, wait: impl Future<Output = T>) -> T {
    let mut wait = pin!(wait);
    if let Ok(done) = timeout(SHOWN_AFTER, &mut wait).await {
        return done;
    }
    console.advise(&line);
    wait.await
}

/// Waits until a member of the topic is connected. A node that has just started sees nobody yet.
pub async fn until_connected(access: &Access, console: Console, topic: &TopicRef) {
    for_member(access, console, connected(access.client(), topic)).await;
}

/// How long a command waits for a member. A node that goes on running waits only for those who are connected.
pub fn member_patience(access: &Access) -> Duration {
    match access.own_node() {
        Some(_) => MEMBER_WITHIN,
        None => CONNECTED_WITHIN,
    }
}

/// Waits until a member has heard of this device's latest removal, invite or leave in a topic, and for its mailbox.
pub async fn heard(access: &Access, console: Console, topic: &TopicRef) -> Heard {
    let client = access.client();
    let waiting = Heard::wait(client, topic, member_patience(access));
    let heard = if access.own_node().is_some() {
        announced(console, looking_for_member(MEMBER_WITHIN), waiting).await
    } else {
        waiting.await
    };
    if heard.is_pending() {
        warn_of_mailboxes(client, console, std::slice::from_ref(topic)).await;
    }
    heard
}

/// Waits until a member of each private topic has heard of this device's changes, and for their mailboxes.
pub async fn until_heard(access: &Access, console: Console, topics: &[TopicRef]) {
    let client = access.client();
    let within = member_patience(access);
    let all = heard::wait_for_all(client, topics, within);
    announced(console, looking_for_member(within), all).await;
    warn_of_mailboxes(client, console, topics).await;
}

/// Adds `heard` to the answer of a command, and `is_in_mailbox` if the change waits there.
pub fn with_heard(mut answer: Value, heard: &Heard) -> Value {
    answer["heard"] = json!(heard.json());
    if *heard == Heard::InMailbox {
        answer["is_in_mailbox"] = json!(true);
    }
    answer
}

/// Says why a mailbox lacks the log of its topic, if the topic has somebody to tell.
async fn warn_of_mailboxes(client: &Client, console: Console, topics: &[TopicRef]) {
    for topic in topics {
        // The relays of a topic that was left have nothing to show.
        if let Ok(view) = client.topic(topic).await
            && let Some(mailbox) = mailbox::in_use(&view).filter(|it| !it.has_log)
            && client.heard(topic).await.is_ok_and(|it| it.has_others)
        {
            let why = render::mailbox::not_deposited(mailbox);
            console.remark(&format!("{}: {why}", with_sign(&view.name)));
        }
    }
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

/// Waits until a member of any topic is connected, and for the mailboxes, which may have requests too.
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
    if access.own_node().is_none() {
        return;
    }
    let member = async {
        let found = timeout(MEMBER_WITHIN, anybody).await;
        found.is_ok()
    };
    let mailboxes = async {
        let topics = mailbox::flush_topics(client, MEMBER_WITHIN, |it| it.talk.is_none()).await;
        let mut mailboxes = topics.iter().filter_map(mailbox::in_use);
        mailboxes.any(mailbox::has_ready_relay)
    };
    let both = mailbox::wait_for_both(member, mailboxes);
    announced(console, looking_for_member(MEMBER_WITHIN), both).await;
}

/// Waits until a member of a topic other than `own` holds an event that this node sent there, and for the
/// mailboxes that carry a request to `person`.
pub async fn until_held(
    client: &Client,
    console: Console,
    own: &TopicName,
    person: Option<AuthorId>,
    events: &mut NodeEvents,
) {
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
    let member = async {
        // The event is stored, and the next node sends it.
        let _ = timeout(MEMBER_WITHIN, held).await;
        false
    };
    let mailboxes = async {
        let Some(person) = person else { return false };
        let deposit = mailbox::flush_shared(client, person, FLUSH_WITHIN).await;
        if let Some(mailbox) = &deposit.failed {
            console.remark(&render::mailbox::not_deposited(mailbox));
        }
        deposit.is_enough
    };
    let both = mailbox::wait_for_both(member, mailboxes);
    announced(console, stored_here(), both).await;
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

/// The line while a command waits for a mailbox.
pub fn for_servers() -> String {
    say!(
        "waiting for the servers, for up to {n} seconds",
        "サーバーの応答を待っています（最長 {n} 秒）",
        n = FLUSH_WITHIN.as_secs()
    )
}
