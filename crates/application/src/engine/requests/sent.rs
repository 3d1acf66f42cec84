//! A request that this person sent: to a talk until that opens, to another topic until it has arrived.
//!
//! Must never tell a declined request from an unanswered one: only a receipt counts.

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

/// Before the topic and the invited person.
const SENT: RecordKey<SentRequest> = record_key("sent/");

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SentRequest {
    /// The topic or talk to which it invites.
    pub(crate) topic: TopicId,
    pub(crate) to: AuthorId,
    /// The device that sent it. Only that one gets its receipts.
    pub(crate) from: PeerId,
    /// The public key of its latest ticket.
    pub(crate) invite: InviteKey,
    /// When that ticket ends.
    pub(crate) until: UnixMs,
    /// The events that carry that ticket, each with its topic.
    pub(crate) events: Vec<(TopicId, EventId)>,
    /// Whether those topics are private.
    pub(crate) is_private: bool,
    /// The known endpoints of the person.
    pub(crate) devices: BTreeSet<PeerId>,
    /// When the user sent it, or else when the person last answered.
    pub(crate) first_at: UnixMs,
    /// When the node found that it cannot send it again.
    pub(crate) given_up_at: Option<UnixMs>,
    /// Whether its ticket is of no use, and the node must hear from the topic before it makes another.
    #[serde(default)]
    pub(crate) is_held: bool,
    /// Whether the person has confirmed one of its tickets.
    #[serde(default)]
    pub(crate) has_arrived: bool,
}

impl SentRequest {
    /// A request without a ticket, because a thief may read each topic that could carry it.
    pub(crate) fn waiting(topic: TopicId, to: AuthorId, from: PeerId, first_at: UnixMs) -> Self {
        Self {
            topic,
            to,
            from,
            invite: InviteKey([0; 32]),
            until: UnixMs(0),
            events: Vec::new(),
            is_private: true,
            devices: BTreeSet::new(),
            first_at,
            given_up_at: None,
            is_held: true,
            has_arrived: false,
        }
    }

    /// Whether it is [`waiting`](Self::waiting).
    pub(crate) fn waits_for_safe_topic(&self) -> bool {
        self.until == UnixMs(0) && self.given_up_at.is_none()
    }

    /// From when it counts as not delivered.
    pub(crate) fn fails_at(&self) -> UnixMs {
        let latest = UnixMs(self.first_at.0.saturating_add(RESENT_MS));
        self.given_up_at.unwrap_or(latest)
    }

    /// Whether the person would take its ticket now: it has not ended, and was not sent under a clock that
    /// was ahead.
    pub(crate) fn is_valid(&self, now: UnixMs) -> bool {
        let sent_at = UnixMs(self.until.0.saturating_sub(INVITATION_MS));
        now < self.until && !sent_at.is_ahead_of(now)
    }

    /// Whether a device of the person has confirmed it, or one of its events before their end. Equal sets
    /// confirm an ended event too, although neither side counts it.
    pub(crate) async fn has_receipt(&self, store: &dyn EventStore) -> Result<bool, StoreError> {
        for &(through, id) in &self.events {
            let receipts = store.receipts(through, vec![id], u32::MAX).await?;
            let mut receipts = receipts.values().flatten();
            if receipts.any(|receipt| {
                self.devices.contains(&receipt.peer) && receipt.at.is_some_and(|at| at < self.until)
            }) {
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
        // It has no end: a machine may sleep through any time for which a failure is shown.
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
        if stored.is_none_or(|sent| sent.invite != old.invite) {
            return Ok(());
        }
        self.set(sent_key(old), new, None).await
    }
}
