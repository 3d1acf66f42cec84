//! The wait for a mailbox, and the rule of when a mailbox is enough.
//!
//! A command whose node ends with it waits for two things at once: for a member to receive its event, and for the
//! mailbox to take it. Once either is enough, the other gets only a moment more.
//!
//! Must never send a request about mailboxes unless a topic's view shows one: the node of an earlier release
//! knows none. Must never fail a command, whose events are stored whatever the relays do.

use std::{pin::pin, time::Duration};

use kukuri_domain::{AuthorId, EventId, TopicRef};
use tokio::time::{Instant, timeout};

use crate::{
    client::Client,
    views::{MailboxRelayState, MailboxView, Reach, Standing, TalkView, TopicView},
};

/// How long a command waits for a mailbox. A relay that hangs holds back the others for 15 seconds.
pub const FLUSH_WITHIN: Duration = Duration::from_secs(20);

/// How long commands wait for a member by default. A shorter wait also limits that for the mailbox.
const USUAL_WAIT: Duration = Duration::from_secs(10);

/// How long one wait goes on after the other has succeeded.
const GRACE: Duration = Duration::from_secs(1);

/// The reasons for which a sender needs a member, even if the mailbox has the event.
#[derive(Debug, Clone, Copy, Default)]
pub struct Needs {
    /// The event has files, which do not go into the mailbox.
    pub has_files: bool,
    /// The user requires that another device confirms the event.
    pub requires_receipt: bool,
}

/// The outcome of a wait for the mailbox.
#[derive(Debug, Default)]
pub struct Deposit {
    /// Whether the sender may stop waiting for a member.
    pub is_enough: bool,
    /// Whether the event is in the mailbox of its own topic.
    pub is_in_mailbox: bool,
    /// That mailbox, if some member has not confirmed the event.
    pub needed: Option<MailboxView>,
    /// A mailbox that should have taken the event, and has not.
    pub failed: Option<MailboxView>,
}

impl Client {
    /// Waits until an own event is in the mailbox, and decides whether that is enough. The topic must have a mailbox.
    ///
    /// `id` is called after the wait, because the node may write an entry anew meanwhile. In a talk that has not
    /// opened, the event travels through the mailboxes of the topics that its two people share.
    pub async fn wait_for_deposit(
        &self,
        view: &TopicView,
        id: impl FnOnce() -> EventId,
        needs: Needs,
        within: Duration,
    ) -> Deposit {
        let topic = TopicRef::from(&view.named());
        let may_be_enough = !needs.has_files && !needs.requires_receipt;
        if let Some(talk) = unopened_talk(view) {
            let mut deposit = flush_shared(self, talk.with.pubkey, within).await;
            // A message that is held back is in no mailbox. A topic that was left meanwhile has no talk.
            let talk = self.topic(&topic).await.ok().and_then(|it| it.talk);
            deposit.is_enough &= may_be_enough && talk.is_some_and(|it| it.hold.is_none());
            return deposit;
        }
        let mailbox = flush(self, &topic, within).await;
        // Without receipts the event does not count as deposited.
        let receipts = self.receipts(&topic, id()).await.ok();
        let people = receipts.and_then(|it| it.delivery).unwrap_or_default();
        let is_needed = people.reach != Reach::Everybody && people.people != Some(0);
        let needed = mailbox.filter(|_| is_needed);
        Deposit {
            is_enough: people.is_in_mailbox && may_be_enough,
            is_in_mailbox: people.is_in_mailbox,
            failed: needed.clone().filter(|_| !people.is_in_mailbox),
            needed,
        }
    }
}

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
/// messages of a talk. It is enough if one of them is ready for that person.
pub async fn flush_shared(client: &Client, person: AuthorId, within: Duration) -> Deposit {
    let mut shared = Vec::new();
    for topic in flush_topics(client, within, |topic| topic.talk.is_none()).await {
        // A topic that was left meanwhile carries nothing.
        let members = client.members(&topic.named()).await.map(|it| it.members);
        if members.is_ok_and(|all| all.iter().any(|it| it.author.pubkey == person)) {
            shared.extend(in_use(&topic).cloned());
        }
    }
    let is_enough = shared.iter().any(|it| is_ready_for(it, person));
    Deposit {
        is_enough,
        failed: shared.into_iter().next().filter(|_| !is_enough),
        ..Deposit::default()
    }
}

/// Whether a relay has all that this device may put there, and `person` uses the mailbox.
fn is_ready_for(mailbox: &MailboxView, person: AuthorId) -> bool {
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
