//! Whether another member has heard of a removal, an invite or a leave.
//!
//! Must never fail a command: the change is stored, whatever the node says about it afterwards.

use std::time::Duration;

use kukuri_application::views::HeardView;
use kukuri_domain::{PeerId, TopicRef};
use kukuri_node::{Client, client::mailbox};
use tokio::time::{Instant, sleep};

use crate::{language::say, text};

/// The time in which a member who is already connected hears of a change.
pub const CONNECTED_WITHIN: Duration = Duration::from_secs(2);

/// How often the node is asked. It sends no event when a member has heard.
const POLL_EVERY: Duration = Duration::from_millis(50);

/// The delivery state of this device's latest change in a private topic.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Heard {
    /// A device of another person has it.
    ByMember,
    /// Only the user's own device of this name has it.
    ByOwnDevice(String),
    /// No member has confirmed it, and it is in the mailbox.
    InMailbox,
    /// No member has confirmed it, and nothing shows whether it is in the mailbox: no node runs, or the topic was
    /// left.
    LeftToMailbox,
    /// Only this device has it.
    NotYet,
    /// The topic has no other person.
    NobodyToTell,
    /// The request failed.
    Unknown,
}

impl Heard {
    /// Waits as [`wait_for_all`] does, and says how far the change has come.
    pub async fn wait(client: &Client, topic: &TopicRef, timeout: Duration) -> Self {
        if !timeout.is_zero() {
            wait_for_all(client, std::slice::from_ref(topic), timeout).await;
        }
        match client.heard(topic).await {
            Ok(view) => Self::of(client, &view).await,
            Err(_) => Self::Unknown,
        }
    }

    /// Reads a view, and looks up the mailbox and the name of the own device in it.
    pub async fn of(client: &Client, view: &HeardView) -> Self {
        if !view.has_others {
            return Self::NobodyToTell;
        }
        if view.heard {
            return Self::ByMember;
        }
        let topic = TopicRef::IdPrefix(view.topic_id.to_string());
        match (mailbox::find(client, topic).await, view.own_device) {
            (Some(mailbox), _) if mailbox.has_log => Self::InMailbox,
            (_, Some(device)) => Self::ByOwnDevice(device_name(client, device).await),
            (Some(mailbox), None) if mailbox.is_on() && !client.has_node() => Self::LeftToMailbox,
            (_, None) => Self::NotYet,
        }
    }

    /// Adjusts the state after leaving a topic that `had_mailbox`. The node forgets the relays once
    /// it has tried them, so it can no longer report them.
    #[must_use]
    pub fn after_leave(self, had_mailbox: bool) -> Self {
        if had_mailbox && self == Self::NotYet {
            Self::LeftToMailbox
        } else {
            self
        }
    }

    /// Whether other members still act as if nothing had changed.
    pub fn is_pending(&self) -> bool {
        self.json() == Some(false)
    }

    /// The value of `heard` in JSON.
    pub fn json(&self) -> Option<bool> {
        match self {
            Self::ByMember => Some(true),
            Self::ByOwnDevice(_) | Self::InMailbox | Self::LeftToMailbox | Self::NotYet => {
                Some(false)
            }
            Self::NobodyToTell | Self::Unknown => None,
        }
    }

    /// The line for the user, if there is anything to say.
    pub fn line(&self) -> Option<String> {
        Some(match self {
            Self::ByMember => say!(
                "another member has heard of it",
                "ほかのメンバーに届きました"
            ),
            Self::ByOwnDevice(device) => say!(
                "no member has confirmed it yet; your device {device} has it, and passes it on while it runs",
                "メンバーからの確認はまだありません。あなたのデバイス {device} には届いていて、動いている間にメンバーへ伝えます",
                device = device
            ),
            Self::InMailbox => say!(
                "it is in the mailbox, where the members who use it find it at their next start",
                "メールボックスに入りました。使っているメンバーには、次の起動時に届きます"
            ),
            Self::LeftToMailbox => say!(
                "no member has confirmed it yet, and it may not be in the mailbox; to be sure, keep your node running: kukuri up",
                "メンバーからの確認はまだなく、メールボックスにも入っていない可能性があります。確実に伝えるには、ノードを動かし続けてください: kukuri up"
            ),
            Self::NotYet => {
                say!(
                    "no member has heard of it yet; keep your node running: kukuri up",
                    "まだどのメンバーにも届いていません。ノードを動かし続けてください: kukuri up"
                )
            }
            Self::NobodyToTell | Self::Unknown => return None,
        })
    }

    /// What a command has done, with [`line`](Self::line) below it.
    pub fn below(&self, done: String) -> String {
        match self.line() {
            Some(line) => format!("{done}\n{line}"),
            None => done,
        }
    }
}

/// Waits up to `timeout` until a member of each topic has heard, and beside that for the topics' mailboxes.
pub async fn wait_for_all(client: &Client, topics: &[TopicRef], timeout: Duration) {
    let deadline = Instant::now() + timeout;
    let members = async {
        for topic in topics {
            wait_for_member(client, topic, deadline).await;
        }
        // Keep waiting for the mailbox, because absent members still need it.
        false
    };
    let mailboxes = mailbox::flush_logs(client, topics, mailbox::patience(timeout));
    mailbox::wait_for_both(members, mailboxes).await;
}

/// Waits until a member has heard of the change. Once an own device has it, the wait is cut to the
/// time that a connected member needs.
async fn wait_for_member(client: &Client, topic: &TopicRef, mut deadline: Instant) {
    while let Ok(view) = client.heard(topic).await {
        if view.heard || !view.has_others || Instant::now() >= deadline {
            return;
        }
        if view.own_device.is_some() {
            deadline = deadline.min(Instant::now() + CONNECTED_WITHIN);
        }
        sleep(POLL_EVERY).await;
    }
}

/// The line of `status` for a topic whose members have yet to hear of a change.
pub async fn status_line(client: &Client, view: &HeardView) -> Option<String> {
    let heard = Heard::of(client, view).await;
    let line = heard.line().filter(|_| heard.is_pending())?;
    Some(say!(
        "#{topic}: your latest removal, invite or leave: {heard}",
        "#{topic}: 最後に行った除外・招待・退出: {heard}",
        topic = view.topic,
        heard = line
    ))
}

async fn device_name(client: &Client, peer: PeerId) -> String {
    // Without a running node the names are unknown, and the id serves.
    let devices = client.own_devices().await.map(|own| own.devices);
    let mut devices = devices.unwrap_or_default().into_iter();
    let device = devices.find(|device| device.peer_id == peer);
    match device.and_then(|device| device.name) {
        Some(name) => text::one_line(&name),
        None => peer.short(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_another_persons_device_counts_as_heard() {
        let server = Heard::ByOwnDevice("server".to_owned());
        for (heard, json, end) in [
            (
                Heard::ByMember,
                Some(true),
                "another member has heard of it",
            ),
            (
                server,
                Some(false),
                "server has it, and passes it on while it runs",
            ),
            (
                Heard::NotYet,
                Some(false),
                "keep your node running: kukuri up",
            ),
            (Heard::InMailbox, Some(false), "at their next start"),
            (
                Heard::NotYet.after_leave(true),
                Some(false),
                "it may not be in the mailbox; to be sure, keep your node running: kukuri up",
            ),
            (Heard::NobodyToTell, None, "done"),
            (Heard::Unknown, None, "done"),
        ] {
            assert_eq!(heard.json(), json, "{heard:?}");
            let shown = heard.below("done".to_owned());
            assert!(shown.starts_with("done") && shown.ends_with(end), "{shown}");
        }
    }
}
