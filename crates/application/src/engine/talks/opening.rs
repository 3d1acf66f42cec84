//! The format of the two sealed events by which a talk opens without a meeting, and the record of those that came.
//!
//! `use_cases::talks::opening` has the steps. Such an event must never hold a secret. Nor may it have a field
//! `topic_id`, because earlier releases would then take it for first messages.

use kukuri_domain::{
    EventOrder, SignedEvent, TopicId, TopicKeys, UnixMs, VerifiedEvent, limits::PARCEL_LIFE_MS,
    topic::Visibility,
};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};

use super::find_talk;
use crate::{
    engine::{group::genuine, local::LocalEntries},
    ports::{RecordKey, StoreError},
};

/// The prefix of the keys, which go on with the talk. Expendable: the person who waits sends their `Join` again.
const RECEIVED: RecordKey<ReceivedOpening> = record_key("opening/").expendable();

/// The time for which such an event stays in its topic, in milliseconds.
pub(crate) const OPENING_MS: u64 = PARCEL_LIFE_MS;

/// The longest text that still fits a parcel of a mailbox when it is sealed.
pub(crate) const OPENING_BYTES_MAX: usize = 20 * 1024;

/// The text in such an event. It has either `join` or `log`.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Opening {
    pub(crate) talk: TopicId,
    /// The `Join` statement of the person who has accepted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) join: Option<SignedEvent>,
    /// The membership log with which the person who has asked answers.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) log: Vec<SignedEvent>,
}

/// The record of the newest such event that came for a talk.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ReceivedOpening {
    pub(crate) talk: TopicId,
    /// The shared topic that has it.
    pub(crate) through: TopicId,
    order: EventOrder,
    until: UnixMs,
    /// Whether it has been handled. The record stays, because the node looks at the newest events again at each start.
    is_done: bool,
}

impl LocalEntries {
    /// Records an event of `topic`, if the other person of a talk sent it to open that talk, and it is the newest.
    /// Returns whether it did.
    pub(in crate::engine) async fn take_opening(
        &self,
        event: &SignedEvent,
        topic: &TopicKeys,
    ) -> Result<bool, StoreError> {
        if topic.visibility == Visibility::Public {
            return Ok(false);
        }
        let _one_at_a_time = self.writing.lock().await;
        let Some((opening, until)) = self.unseal_opening(event).await else {
            return Ok(false);
        };
        let talk = find_talk(self.store.as_ref(), opening.talk).await?;
        let known = self.reader().get(RECEIVED.join(opening.talk)).await?;
        if talk.is_none_or(|talk| talk.person != event.author())
            || known.is_some_and(|it| it.order >= event.order())
        {
            return Ok(false);
        }
        let received = ReceivedOpening {
            talk: opening.talk,
            through: topic.id,
            order: event.order(),
            until,
            is_done: false,
        };
        self.set(RECEIVED.join(opening.talk), Some(&received), Some(until))
            .await?;
        Ok(true)
    }

    /// Lists the recorded events that have not been handled.
    pub(crate) async fn list_openings(&self) -> Result<Vec<ReceivedOpening>, StoreError> {
        let mut all = self.reader().list_values(RECEIVED).await?;
        all.retain(|one| !one.is_done);
        Ok(all)
    }

    /// Reads the `Join` and the log in a recorded event, without statements whose signature is wrong. Returns neither
    /// if the event is no longer stored.
    pub(crate) async fn read_opening(
        &self,
        received: &ReceivedOpening,
    ) -> Result<(Option<VerifiedEvent>, Vec<VerifiedEvent>), StoreError> {
        for stored in self
            .store
            .get(received.through, vec![received.order.id])
            .await?
        {
            if let Some((Opening { join, log, .. }, _)) = self.unseal_opening(&stored.event).await {
                return Ok((join.and_then(|join| join.verify().ok()), genuine(log).await));
            }
        }
        Ok((None, Vec::new()))
    }

    /// Records that an event has been handled, unless a newer one has replaced it.
    pub(crate) async fn finish_opening(
        &self,
        received: &ReceivedOpening,
    ) -> Result<(), StoreError> {
        let _one_at_a_time = self.writing.lock().await;
        let stored = self.reader().get(RECEIVED.join(received.talk)).await?;
        if stored.as_ref() == Some(received) {
            let done = ReceivedOpening {
                is_done: true,
                ..received.clone()
            };
            self.set(RECEIVED.join(done.talk), Some(&done), Some(done.until))
                .await?;
        }
        Ok(())
    }

    async fn unseal_opening(&self, event: &SignedEvent) -> Option<(Opening, UnixMs)> {
        let (text, until) = self
            .unseal(event, OPENING_MS, self.clock.now().unix)
            .await?;
        Some((serde_json::from_str(&text).ok()?, until))
    }
}
