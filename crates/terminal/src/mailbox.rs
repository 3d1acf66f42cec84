//! Which topics have a mailbox, and the wait for it beside the wait for a member.
//!
//! Must never send a request about mailboxes unless a topic's view shows one: the node of an earlier release
//! knows none. Must never fail a command, whose events are stored whatever the relays do.

use std::{pin::pin, time::Duration};

use kukuri_application::views::{MailboxRelayState, MailboxView, Standing, TalkView, TopicView};
use kukuri_domain::{AuthorId, TopicRef};
use kukuri_node::Client;
use tokio::time::{Instant, timeout};

/// How long a command waits for a mailbox. A relay that hangs holds back the others for 15 seconds.
pub const FLUSH_WITHIN: Duration = Duration::from_secs(20);

/// How long commands wait for a member by default. A shorter wait also limits that for the mailbox.
const USUAL_WAIT: Duration = Duration::from_secs(10);

/// How long one wait goes on after the other has succeeded.
const GRACE: Duration = Duration::from_secs(1);

/// The topic's mailbox, if this device uses one.
pub fn in_use(topic: &TopicView) -> Option<&MailboxView> {
    topic.mailbox.as_deref().filter(|mailbox| mailbox.is_on())
}

/// The mailbox of a joined or left topic, if this device uses or clears a relay.
pub async fn find(client: &Client, topic: impl Into<TopicRef>) -> Option<MailboxView> {
    let mailbox = client.readable_topic(topic).await.ok()?.mailbox?;
    (!mailbox.relays.is_empty()).then_some(*mailbox)
}

/// The talk of a topic, while its messages travel through the topics that its two people share.
pub fn unopened_talk(topic: &TopicView) -> Option<&TalkView> {
    let is_unopened = |talk: &&TalkView| {
        !talk.is_over && (topic.standing == Some(Standing::Waiting) || talk.has_come == Some(false))
    };
    topic.talk.as_ref().filter(is_unopened)
}

/// How long a command that waits `for_member` waits for the mailbox.
pub fn patience(for_member: Duration) -> Duration {
    if for_member < USUAL_WAIT {
        for_member
    } else {
        for_member.max(FLUSH_WITHIN)
    }
}

/// Waits until the relays of a topic were read and have its parcels, or have failed. The topic must have a mailbox.
pub async fn flush(
    client: &Client,
    topic: impl Into<TopicRef>,
    within: Duration,
) -> Option<MailboxView> {
    let within_ms = u64::try_from(within.as_millis()).unwrap_or(u64::MAX);
    client.flush_mailbox(topic.into(), within_ms).await.ok()
}

/// Flushes the mailboxes of these topics, and returns whether each topic has one that holds its log.
pub async fn flush_logs(client: &Client, topics: &[TopicRef], within: Duration) -> bool {
    let began = Instant::now();
    let mut has_all = true;
    for topic in topics {
        let left = within.saturating_sub(began.elapsed());
        has_all &= find(client, topic).await.is_some()
            && flush(client, topic, left)
                .await
                .is_some_and(|it| it.has_log);
    }
    has_all
}

/// Flushes the mailbox of each joined topic that `is_wanted`, and returns these topics afterwards.
pub async fn flush_topics(
    client: &Client,
    within: Duration,
    is_wanted: impl Fn(&TopicView) -> bool,
) -> Vec<TopicView> {
    let began = Instant::now();
    let mut topics = client.topics().await.unwrap_or_default();
    topics.retain(|topic| {
        let has_relays = topic.mailbox.iter().any(|it| !it.relays.is_empty());
        has_relays && is_wanted(topic)
    });
    for topic in &mut topics {
        let left = within.saturating_sub(began.elapsed());
        topic.mailbox = flush(client, &topic.named(), left).await.map(Box::new);
    }
    topics
}

/// Flushes the mailboxes of the topics that the user shares with `person`, which carry the request and the first
/// messages of a talk. Returns these mailboxes.
pub async fn flush_shared(client: &Client, person: AuthorId, within: Duration) -> Vec<MailboxView> {
    let mut shared = Vec::new();
    for topic in flush_topics(client, within, |topic| topic.talk.is_none()).await {
        // A topic that was left meanwhile carries nothing.
        let members = client.members(&topic.named()).await.map(|it| it.members);
        if members.is_ok_and(|all| all.iter().any(|it| it.author.pubkey == person)) {
            shared.extend(in_use(&topic).cloned());
        }
    }
    shared
}

/// Whether a relay has all that this device may put there, and `person` uses the mailbox.
pub fn is_ready_for(mailbox: &MailboxView, person: AuthorId) -> bool {
    let mut missing = mailbox.missing.iter().flatten();
    mailbox.pause.is_none() && has_ready_relay(mailbox) && missing.all(|it| it.pubkey != person)
}

/// Whether a relay was read, and has all that this device may put there.
pub fn has_ready_relay(mailbox: &MailboxView) -> bool {
    let mut relays = mailbox.relays.iter();
    relays.any(|relay| relay.state == MailboxRelayState::Ready)
}

/// Runs the wait for a member beside that for the mailbox. Each says whether it has reached enough, and then the
/// other gets only a moment more.
pub async fn wait_for_both(
    member: impl Future<Output = bool>,
    mailbox: impl Future<Output = bool>,
) {
    let mut member = pin!(member);
    let mut mailbox = pin!(mailbox);
    tokio::select! {
        is_enough = &mut member => finish_other(is_enough, mailbox).await,
        is_enough = &mut mailbox => finish_other(is_enough, member).await,
    }
}

async fn finish_other(is_enough: bool, other: impl Future<Output = bool>) {
    if is_enough {
        // The caller reads what was reached.
        let _ = timeout(GRACE, other).await;
    } else {
        other.await;
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::sleep;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_wait_that_has_reached_enough_cuts_the_other_short() {
        let wait = async |(secs, is_enough): (u64, bool)| {
            sleep(Duration::from_secs(secs)).await;
            is_enough
        };
        for (member, mailbox, expected) in [
            ((10, false), (2, true), 3),
            ((10, false), (2, false), 10),
            ((1, false), (15, true), 15),
            ((1, true), (15, true), 2),
        ] {
            let began = Instant::now();
            wait_for_both(wait(member), wait(mailbox)).await;
            assert_eq!(
                began.elapsed().as_secs(),
                expected,
                "{member:?} {mailbox:?}"
            );
        }
    }

    #[test]
    fn only_a_short_wait_limits_that_for_the_mailbox() {
        let secs = |wait| patience(Duration::from_secs(wait)).as_secs();
        assert_eq!([0, 3, 10, 60].map(secs), [0, 3, 20, 60]);
    }
}
