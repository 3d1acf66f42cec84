//! The requests that this person has sent, as this profile has stored them.
//!
//! The entry lets `use_cases::talks::resending` send a request again. It stays until the talk opens or, for an invite
//! to another topic, until the invite has arrived. Must never tell a declined request from an unanswered one: only a
//! receipt counts.

use std::collections::BTreeSet;

use kukuri_domain::{
    AuthorId, EventId, PeerId, TopicId, UnixMs, limits::INVITATION_MS, roster::InviteKey,
};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};

use super::RESENT_MS;
use crate::{
    engine::local::{LocalEntries, LocalReader},
    ports::{EntryStore, EventStore, RecordKey, StoreError},
};

/// The prefix of the keys, which go on with the topic and the invited person.
const SENT: RecordKey<SentRequest> = record_key("sent/");

/// The prefix of the entry that names the person to whom this device has sent an invite; the invite's key follows. It
/// lasts as long as the invite, whereas a [`SentRequest`] goes when the invite has arrived.
pub(crate) const INVITED: RecordKey<AuthorId> = record_key("invited/").expendable();

/// A request to one person to join a talk or another private topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SentRequest {
    /// The topic or talk to which it invites.
    pub(crate) topic: TopicId,
    pub(crate) to: AuthorId,
    /// The device that sent it. Only that one gets its receipts.
    pub(crate) from: PeerId,
    #[serde(flatten)]
    pub(crate) attempt: Attempt,
    /// The events that carry the ticket of the latest attempt, each with its topic.
    pub(crate) events: Vec<(TopicId, EventId)>,
    /// Whether those topics are private.
    pub(crate) is_private: bool,
    /// The known endpoints of the person.
    pub(crate) devices: BTreeSet<PeerId>,
    /// The start of the 90 days for which it is sent again: the time when the user sent it, or that of the person's
    /// newest first message.
    pub(crate) first_at: UnixMs,
    /// When the node found that it cannot send it again.
    pub(crate) given_up_at: Option<UnixMs>,
    /// Whether it has no usable ticket, and the node may not make one yet: it waits for a safe topic, or to hear
    /// whether another admin has withdrawn the invite.
    #[serde(default)]
    pub(crate) is_held: bool,
    /// Whether the person has confirmed one of its tickets.
    #[serde(default)]
    pub(crate) has_arrived: bool,
    /// Whether its next attempt was brought forward. It is then sent again even if it has arrived.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_due_early: bool,
}

/// The latest attempt to send a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "StoredAttempt", into = "StoredAttempt")]
pub(crate) enum Attempt {
    /// The request has no ticket, because a thief may read each topic that could carry it.
    Waiting,
    Made {
        /// The public key of the newest ticket. `None` if the attempt that ended the wait has failed to make one.
        invite: Option<InviteKey>,
        /// When the next attempt is due: at the end of the ticket, a day after a failure, or at the time that
        /// [`SentRequest::renewed_early`] has set.
        until: UnixMs,
    },
}

impl Attempt {
    pub(crate) fn invite(self) -> Option<InviteKey> {
        match self {
            Self::Waiting => None,
            Self::Made { invite, .. } => invite,
        }
    }

    pub(crate) fn until(self) -> Option<UnixMs> {
        match self {
            Self::Waiting => None,
            Self::Made { until, .. } => Some(until),
        }
    }
}

/// An [`Attempt`] as all releases store it, with zeros for a missing key or time.
#[derive(Serialize, Deserialize)]
struct StoredAttempt {
    invite: InviteKey,
    until: UnixMs,
}

impl From<StoredAttempt> for Attempt {
    fn from(StoredAttempt { invite, until }: StoredAttempt) -> Self {
        let invite = (invite.0 != [0; 32]).then_some(invite);
        match until {
            UnixMs(0) => Self::Waiting,
            until => Self::Made { invite, until },
        }
    }
}

impl From<Attempt> for StoredAttempt {
    fn from(attempt: Attempt) -> Self {
        let invite = attempt.invite().unwrap_or(InviteKey([0; 32]));
        let until = attempt.until().unwrap_or_default();
        Self { invite, until }
    }
}

impl SentRequest {
    /// A request that has not been sent, and waits for a topic that no thief can read.
    pub(crate) fn waiting(topic: TopicId, to: AuthorId, from: PeerId, first_at: UnixMs) -> Self {
        Self {
            topic,
            to,
            from,
            attempt: Attempt::Waiting,
            events: Vec::new(),
            is_private: true,
            devices: BTreeSet::new(),
            first_at,
            given_up_at: None,
            is_held: true,
            has_arrived: false,
            is_due_early: false,
        }
    }

    /// Whether it is [`waiting`](Self::waiting), and the node has not given it up.
    pub(crate) fn waits_for_safe_topic(&self) -> bool {
        self.attempt == Attempt::Waiting && self.given_up_at.is_none()
    }

    /// The time from which it counts as not delivered.
    pub(crate) fn fails_at(&self) -> UnixMs {
        let latest = UnixMs(self.first_at.0.saturating_add(RESENT_MS));
        self.given_up_at.unwrap_or(latest)
    }

    /// Returns this request with its first renewal brought forward to `at`. Returns `None` if it was renewed or brought
    /// forward already, so that others cannot make the node repeat it without end.
    pub(crate) fn renewed_early(&self, at: UnixMs) -> Option<Self> {
        let first_end = UnixMs(self.first_at.0.saturating_add(INVITATION_MS));
        (self.attempt.until() == Some(first_end) && at < first_end).then(|| Self {
            attempt: Attempt::Made {
                invite: self.attempt.invite(),
                until: at,
            },
            is_due_early: true,
            ..self.clone()
        })
    }

    /// Whether the latest attempt still serves: the next one is not due, and it was not made under a clock that was
    /// ahead.
    pub(crate) fn is_valid(&self, now: UnixMs) -> bool {
        self.attempt.until().is_some_and(|until| {
            now < until && !UnixMs(until.0.saturating_sub(INVITATION_MS)).is_ahead_of(now)
        })
    }

    /// Whether a device of the person has confirmed the request, now or for an earlier ticket.
    ///
    /// A receipt from after the ticket's end does not count. Two devices whose sets are equal confirm all of each
    /// other's events, but an event that has ended is in neither set, so the person may never have had it.
    pub(crate) async fn has_receipt(&self, store: &dyn EventStore) -> Result<bool, StoreError> {
        let is_in_time = |at| self.attempt.until().is_some_and(|until| at < until);
        for &(through, id) in &self.events {
            let receipts = store.receipts(through, vec![id], u32::MAX).await?;
            let mut receipts = receipts.values().flatten();
            if receipts.any(|it| self.devices.contains(&it.peer) && it.at.is_some_and(is_in_time)) {
                return Ok(true);
            }
        }
        Ok(self.has_arrived)
    }
}

/// The requests of this person that may have to be sent again.
pub(crate) async fn all_sent(store: &dyn EntryStore) -> Result<Vec<SentRequest>, StoreError> {
    LocalReader::new(store).list_values(SENT).await
}

fn sent_key(sent: &SentRequest) -> RecordKey<SentRequest> {
    SENT.join(format!("{}/{}", sent.topic, sent.to))
}

impl LocalEntries {
    /// Stores a request, in place of an earlier one to that person and topic.
    pub(crate) async fn store_sent(&self, sent: &SentRequest) -> Result<(), StoreError> {
        let _one_at_a_time = self.writing.lock().await;
        // The entry does not expire. The user must learn that a request has failed, however long the machine was off.
        self.set(sent_key(sent), Some(sent), None).await
    }

    /// Changes the entry of a request, or with `None` deletes it. Does nothing if a newer request has
    /// replaced it.
    pub(crate) async fn change_sent(
        &self,
        old: &SentRequest,
        new: Option<&SentRequest>,
    ) -> Result<(), StoreError> {
        let _one_at_a_time = self.writing.lock().await;
        let stored = self.reader().get(sent_key(old)).await?;
        if stored.is_none_or(|sent| sent.attempt.invite() != old.attempt.invite()) {
            return Ok(());
        }
        self.set(sent_key(old), new, None).await
    }
}

#[cfg(test)]
mod tests {
    use rstest::rstest;
    use serde_json::{Value, json};

    use super::*;

    const KEY: InviteKey = InviteKey([7; 32]);

    #[rstest]
    #[case::waiting([0; 32], 0, Attempt::Waiting)]
    #[case::sent([7; 32], 9, Attempt::Made { invite: Some(KEY), until: UnixMs(9) })]
    #[case::failed_after_waiting([0; 32], 9, Attempt::Made { invite: None, until: UnixMs(9) })]
    fn the_entry_of_0_4_0_decodes_and_is_stored_as_it_was(
        #[case] invite: [u8; 32],
        #[case] until: u64,
        #[case] expected: Attempt,
    ) {
        let released = json!({
            "topic": "01".repeat(32),
            "to": AuthorId([2; 32]),
            "from": PeerId([3; 32]),
            "invite": invite,
            "until": until,
            "events": [],
            "is_private": true,
            "devices": [],
            "first_at": 5,
            "given_up_at": null,
            "is_held": false,
            "has_arrived": false,
        });
        let decoded = SENT.decode_value(Some(released.to_string().as_bytes()));
        let sent = decoded.expect("it decodes").expect("it is there");
        assert_eq!(sent.attempt, expected);
        let (_, stored) = SENT.change_to(Some(&sent));
        let stored: Value = serde_json::from_slice(&stored.expect("a value")).expect("JSON");
        assert_eq!(stored, released);
    }
}
