//! Lets a command wait until its event is in the mailbox, and decides whether the command may then exit.
//!
//! A command such as `kukuri post` may have started a node only for itself, and nothing is delivered after it exits. So
//! it waits for two things at once: for the members to receive its event, and for the mailbox to store it. A result is
//! *enough* if the command may exit with it. Once one wait has such a result, the other gets only a second more.
//!
//! To *flush* a mailbox is to wait until its relays have been read, and have stored what this device has for them.
//!
//! A direct message (a *talk*) is *unopened* until both people are its members. Until then, its invite and copies of
//! its messages travel through other private topics that both are in, and so through the mailboxes of those.
//!
//! Must never make a command fail, because its events are stored on this device whatever the relays do.

use std::{pin::pin, time::Duration};

use kukuri_domain::{AuthorId, EventId, TopicRef, limits::PARCEL_EVENTS_BYTES_MAX};
use tokio::time::{Instant, timeout};

pub use crate::use_cases::topics::sync::AFTER_MAILBOX;
use crate::{
    Failure,
    client::Client,
    views::{MailboxRelayState, MailboxView, Reach, Standing, TopicView},
};

/// How long a command waits for a mailbox. The node uploads nothing until it has read every relay, and it waits 15
/// seconds for one that hangs, so this must be longer.
pub const FLUSH_WITHIN: Duration = Duration::from_secs(20);

/// How long commands wait for a member by default. If the user chooses a shorter time, it applies to the mailbox too.
const USUAL_WAIT: Duration = Duration::from_secs(10);

/// How long one wait goes on after the other has succeeded.
const GRACE: Duration = Duration::from_secs(1);

/// How long a command waits for a running node to count what the mailbox leaves out. That needs no relay.
const RECOUNT_WITHIN: Duration = Duration::from_secs(2);

/// The reasons for which a command must go on waiting for a member, even if the mailbox has the event.
#[derive(Debug, Clone, Copy, Default)]
pub struct Needs {
    /// The event has files. Those of a post may follow it into the mailbox: see [`flush_files`].
    pub has_files: bool,
    /// The user requires that another device confirms the event.
    pub requires_receipt: bool,
}

/// The outcome of a wait for the mailbox.
#[derive(Debug, Default)]
pub struct Deposit {
    /// Whether the mailbox will deliver the event, so that the command may stop waiting for a member.
    pub is_enough: bool,
    /// Whether the event is in a mailbox.
    pub is_in_mailbox: bool,
    /// The view of that mailbox, if some member has not confirmed the event and so depends on it. The command shows
    /// this mailbox's warnings.
    pub needed: Option<MailboxView>,
    /// The view of a mailbox that should have stored the event, and has not. The command tells the user so.
    pub failed: Option<MailboxView>,
}

impl Client {
    /// Waits until an event of the user is in the mailbox, and decides whether the command may stop waiting for a
    /// member. The topic must have a mailbox.
    ///
    /// `id` returns the event's id, and is called after the wait. A key-value write can get a new id meanwhile: if a
    /// wrong clock has dated it in the future, the node signs it again with the present time.
    pub async fn wait_for_deposit(
        &self,
        view: &TopicView,
        id: impl FnOnce() -> EventId,
        needs: Needs,
        within: Duration,
    ) -> Deposit {
        let topic = TopicRef::from(&view.named());
        let may_be_enough = !needs.has_files && !needs.requires_receipt;
        if let Some(talk) = view.unopened_talk() {
            let mut deposit = flush_shared(self, talk.with.pubkey, within).await;
            // If the talk has a `hold`, some of its messages stay on this device, for example because a thief could
            // decrypt them. They are then in no mailbox. If the user has left the topic meanwhile, `talk` is `None`.
            let talk = self.topic(&topic).await.ok().and_then(|it| it.talk);
            // Until this device is let in, its messages are `lines` and have no receipts.
            let lines = talk.iter().flat_map(|it| &it.lines);
            let own = Vec::from_iter(lines.filter(|line| line.author.pubkey == self.author()));
            deposit.is_in_mailbox = !own.is_empty() && own.iter().all(|line| line.is_in_mailbox);
            deposit.is_enough &= may_be_enough && talk.is_some_and(|it| it.hold.is_none());
            return deposit;
        }
        let mailbox = flush(self, &topic, within).await;
        // The receipts say who has the event, and whether the mailbox has it. If they cannot be read, assume that
        // nobody has it.
        let receipts = self.receipts(&topic, id()).await.ok();
        let delivery = receipts.and_then(|it| it.delivery).unwrap_or_default();
        let is_only_member = delivery.people == Some(0);
        let is_needed = delivery.reach != Reach::Everybody && !is_only_member;
        let needed = mailbox.filter(|_| is_needed);
        Deposit {
            is_enough: delivery.is_in_mailbox && may_be_enough,
            is_in_mailbox: delivery.is_in_mailbox,
            failed: needed.clone().filter(|_| !delivery.is_in_mailbox),
            needed,
        }
    }
}

/// The topic's mailbox, if this device uses one.
pub fn in_use(topic: &TopicView) -> Option<&MailboxView> {
    topic.mailbox.as_deref().filter(|mailbox| mailbox.is_on())
}

/// Whether this is the only device of a topic with a mailbox. Whoever joins later gets its events with the admission.
/// A paused mailbox, or a shared secret, may mean that there are devices which it does not know.
///
/// # Errors
/// If the members cannot be read.
pub async fn is_only_device(client: &Client, topic: &TopicView) -> Result<bool, Failure> {
    let has_mailbox = in_use(topic).is_some_and(|it| it.pause.is_none());
    let is_member = topic.standing == Some(Standing::In) && topic.talk.is_none();
    if !has_mailbox || !is_member || topic.has_shared_secret {
        return Ok(false);
    }
    let members = client.members(&topic.named()).await?.members;
    Ok(members.iter().map(|it| it.devices.len()).sum::<usize>() == 1)
}

/// Returns the mailbox of a joined or left topic, if it has a relay that this device uses, or from which this device is
/// still erasing its parcels.
pub async fn find(client: &Client, topic: impl Into<TopicRef>) -> Option<MailboxView> {
    let mailbox = client.readable_topic(topic).await.ok()?.mailbox?;
    (!mailbox.relays.is_empty()).then_some(*mailbox)
}

/// Returns how long a command waits for the mailbox, given how long it waits for a member.
pub fn patience(for_member: Duration) -> Duration {
    if for_member < USUAL_WAIT {
        for_member
    } else {
        for_member.max(FLUSH_WITHIN)
    }
}

/// Waits until each relay of a topic has been read and has stored this device's parcels, or has failed. Returns the
/// mailbox as it is then. The topic must have a mailbox.
pub async fn flush(
    client: &Client,
    topic: impl Into<TopicRef>,
    within: Duration,
) -> Option<MailboxView> {
    let within_ms = u64::try_from(within.as_millis()).unwrap_or(u64::MAX);
    client.flush_mailbox(topic.into(), within_ms).await.ok()
}

/// Waits while this device's uploads and deletions at file servers advance, and then until the mailbox has their keys.
/// If `within` is shorter than a command's usual wait, it limits the whole wait.
pub async fn flush_files(client: &Client, topic: impl Into<TopicRef>, within: Duration) {
    let within_ms = u64::try_from(within.as_millis()).unwrap_or(u64::MAX);
    let limit = if within < USUAL_WAIT {
        within
    } else {
        Duration::MAX
    };
    // Neither a timeout nor a failure loses anything. The caller reads afterwards how far the files have got.
    let _ = timeout(limit, client.flush_mailbox_files(topic.into(), within_ms)).await;
}

/// Whether a text or a value of this size may be too large for the mailbox. Its event is larger, by base64 and by tags.
pub fn may_be_too_large(bytes: usize) -> bool {
    bytes > PARCEL_EVENTS_BYTES_MAX / 2
}

/// The mailbox that this device uses in a topic, once the node has counted the latest writes that it leaves out.
pub async fn recount(client: &Client, topic: &TopicView) -> Option<MailboxView> {
    in_use(topic)?;
    flush(client, &topic.named(), RECOUNT_WITHIN).await
}

/// Flushes the mailboxes of these topics, and returns whether every topic's membership log is now in its mailbox.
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

/// Flushes the mailboxes of the topics that the user shares with `person`, which carry the invite and the messages of
/// an unopened talk. The result is enough if one of these mailboxes will deliver them to that person.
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

/// Whether the mailbox will deliver to `person`: uploading is not paused, a relay has this device's parcels, and that
/// person uses the same relays. A member who has uploaded nothing there is listed as `missing`, and may never look.
fn is_ready_for(mailbox: &MailboxView, person: AuthorId) -> bool {
    let mut missing = mailbox.missing.iter().flatten();
    mailbox.pause.is_none() && has_ready_relay(mailbox) && missing.all(|it| it.pubkey != person)
}

/// Whether some relay has been read, and has stored all that this device may upload to it.
pub fn has_ready_relay(mailbox: &MailboxView) -> bool {
    let mut relays = mailbox.relays.iter();
    relays.any(|relay| relay.state == MailboxRelayState::Ready)
}

/// Runs the wait for a member and the wait for the mailbox at the same time. Each returns whether its result is enough
/// for the command to exit. If the first to end returns `true`, the other gets only a second more.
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
        // A timeout is no error. The caller reads afterwards how far the event has got.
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
