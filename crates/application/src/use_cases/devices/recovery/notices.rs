//! Reads the two entries by which members learn that a private topic was recreated after a theft (ADR 0076).
//!
//! When a thief has a topic's owner key, the owner founds a new topic in its place. The old topic gets a *notice*,
//! which stops members from writing there. The new topic gets an *offer*, which names the old one. Both count if their
//! author is an owner, which is anybody who has joined the topic by means of its owner key.
//!
//! A thief with that key can write both too. So neither moves anybody: only the safety words, compared by voice, prove
//! that a new topic is the real owner's. Only the user may dismiss a notice. Overwriting or deleting its entry must
//! never end it, or the thief could silence the warning.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, EntryKey, EventId, SignedEvent, TopicId, UnixMs};
use serde::{Deserialize, Serialize};

use super::record::TopicRecord;
use crate::{
    engine::{
        Roster, members,
        reserved_keys::{NOTICE_KEY, OFFER_KEY},
        topic_names::can_be_recreated,
    },
    ports::{EntryStore, JoinedTopic, StoreError, StoredEntry, TopicBook},
};

/// The text in the notice's entry. Only older versions show it to users, in the list of entries.
const NOTICE_VALUE: &str = "this topic was recreated";

/// Separates `NOTICE_VALUE` from the time at which the owner reported the theft, in seconds.
const REPORTED: &str = "; reported at ";

/// The most writes of one author to the notice's or the offer's key that are read: those that arrived last.
const WRITES_MAX: u32 = 16;

/// The most notices that a device keeps of one topic. It keeps those that arrived last.
const NOTICES_MAX: usize = 64;

/// An offer or a notice, each of which claims that a topic was recreated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Claim {
    pub(crate) event: EventId,
    /// Its author, who is an owner of the old topic.
    pub(crate) by: AuthorId,
    /// When it was stored here.
    pub(super) received_at: UnixMs,
    /// When its author says that they reported the theft.
    reported_at: Option<UnixMs>,
}

/// A joined topic that claims to be the recreation of another joined one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Offer {
    pub(crate) old: JoinedTopic,
    pub(crate) new: JoinedTopic,
    pub(crate) claim: Claim,
}

/// Reads offers and notices. It needs no node.
#[derive(Clone, Copy)]
pub(crate) struct Notices<'a> {
    pub(crate) store: &'a dyn EntryStore,
    pub(crate) book: &'a dyn TopicBook,
}

/// Builds the value of a notice's entry.
pub(super) fn notice_value(reported_at: UnixMs) -> String {
    format!("{NOTICE_VALUE}{REPORTED}{}", reported_at.secs())
}

impl Notices<'_> {
    /// Lists the offers whose old and new topic are both joined, and whose author is an owner of both.
    pub(crate) async fn list_offers(&self) -> Result<Vec<Offer>, StoreError> {
        self.list_offers_in(&self.list_offering().await?).await
    }

    /// The same, for a caller who has the result of [`list_offering`](Self::list_offering) already.
    pub(crate) async fn list_offers_in(
        &self,
        offering: &BTreeSet<TopicId>,
    ) -> Result<Vec<Offer>, StoreError> {
        let mut offers = Vec::new();
        if offering.is_empty() {
            return Ok(offers);
        }
        let mut joined = self.book.list_joined().await?;
        joined.retain(can_be_recreated);
        for new in joined.iter().filter(|it| offering.contains(&it.id)) {
            for write in self.writes(new.id, OFFER_KEY).await? {
                let named = named_topic(&write.event).filter(|id| *id != new.id);
                let Some(old) = joined.iter().find(|old| Some(old.id) == named) else {
                    continue;
                };
                let by = write.event.author();
                if self.owners(old.id).await?.contains(&by)
                    && self.owners(new.id).await?.contains(&by)
                {
                    offers.push(Offer {
                        old: old.clone(),
                        new: new.clone(),
                        claim: Claim::of(&write),
                    });
                    break;
                }
            }
        }
        Ok(offers)
    }

    /// Lists the notices in a topic in the order of their arrival: those that `record` has saved, and newer ones.
    pub(crate) async fn list(&self, topic: TopicId) -> Result<Vec<Claim>, StoreError> {
        let mut notices = TopicRecord::load(self.book, topic).await?.notices;
        let mut writes = self.writes(topic, NOTICE_KEY).await?;
        // Return early if all are known, because finding the owners reads the membership log, which is slow.
        if writes.iter().all(|write| has(&notices, write)) {
            return Ok(notices);
        }
        let owners = self.owners(topic).await?;
        writes.retain(|write| owners.contains(&write.event.author()));
        notices.retain(|known| writes.iter().all(|write| write.event.id() != known.event));
        notices.extend(writes.iter().map(Claim::of));
        Ok(notices.split_off(notices.len().saturating_sub(NOTICES_MAX)))
    }

    /// Lists all claims that `topic` was recreated: those of `offers` that name it as the old topic, and its notices.
    pub(crate) async fn claims_on(
        &self,
        topic: TopicId,
        offers: &[Offer],
    ) -> Result<Vec<Claim>, StoreError> {
        let offers = offers.iter().filter(|offer| offer.old.id == topic);
        Ok(offers
            .map(|offer| offer.claim)
            .chain(self.list(topic).await?)
            .collect())
    }

    /// Whether any offer or notice says that a topic was recreated, dismissed or not.
    pub(crate) async fn has_claims(&self, topic: TopicId) -> Result<bool, StoreError> {
        let offers = self.list_offers().await?;
        Ok(!self.claims_on(topic, &offers).await?.is_empty())
    }

    /// Lists the topics into which anybody has written an offer.
    pub(crate) async fn list_offering(&self) -> Result<BTreeSet<TopicId>, StoreError> {
        self.store.topics_with_key(key(OFFER_KEY)).await
    }

    /// Whether anybody has written an offer into a topic. This is a quick check before the slower `list_offers`.
    pub(crate) async fn has_offer(&self, topic: TopicId) -> Result<bool, StoreError> {
        Ok(!self
            .store
            .entries_of(topic, vec![key(OFFER_KEY)])
            .await?
            .is_empty())
    }

    /// Whether `new` has a valid offer to replace `old`.
    pub(super) async fn is_offered(&self, old: TopicId, new: TopicId) -> Result<bool, StoreError> {
        let is_meant = |offer: &Offer| offer.old.id == old && offer.new.id == new;
        Ok(self.has_offer(new).await? && self.list_offers().await?.iter().any(is_meant))
    }

    /// The last notice that this device has written into a topic.
    pub(super) async fn find_own(&self, topic: TopicId) -> Result<Option<SignedEvent>, StoreError> {
        Ok(self
            .store
            .own_writes(topic, vec![key(NOTICE_KEY)])
            .await?
            .pop())
    }

    /// Whether another write has replaced this notice as the value of its key.
    pub(super) async fn has_lost(
        &self,
        topic: TopicId,
        notice: &SignedEvent,
    ) -> Result<bool, StoreError> {
        let winners = self.store.entries_of(topic, vec![key(NOTICE_KEY)]).await?;
        Ok(winners.iter().all(|winner| winner.event != *notice))
    }

    /// Reads the latest writes to the entry `name`, including those that were overwritten.
    async fn writes(&self, topic: TopicId, name: &str) -> Result<Vec<StoredEntry>, StoreError> {
        self.store
            .last_arrived_writes(topic, key(name), WRITES_MAX)
            .await
    }

    async fn owners(&self, topic: TopicId) -> Result<BTreeSet<AuthorId>, StoreError> {
        let group = self.book.group(topic).await?;
        let roster = group.and_then(|group| Roster::stored(group, UnixMs::default()));
        Ok(roster.as_ref().map(members::owners).unwrap_or_default())
    }
}

impl Claim {
    fn of(write: &StoredEntry) -> Self {
        let reported_at = text_of(&write.event).and_then(|text| {
            let secs: u64 = text.split_once(REPORTED)?.1.parse().ok()?;
            Some(UnixMs(secs.saturating_mul(1_000)))
        });
        Self {
            event: write.event.id(),
            by: write.event.author(),
            received_at: write.received_at,
            reported_at,
        }
    }

    /// The time from which a thief may have written in this author's name.
    ///
    /// The author's stated time of the report can only make it earlier than the notice's arrival, since a thief could
    /// state a later one.
    pub(super) fn doubts_since(&self) -> UnixMs {
        self.reported_at
            .map_or(self.received_at, |at| at.min(self.received_at))
    }
}

fn has(notices: &[Claim], write: &StoredEntry) -> bool {
    notices
        .iter()
        .any(|notice| notice.event == write.event.id())
}

fn key(name: &str) -> EntryKey {
    EntryKey::new(name).expect("the reserved keys are keys")
}

fn text_of(write: &SignedEvent) -> Option<String> {
    String::from_utf8(write.entry()?.value?.as_bytes().to_vec()).ok()
}

/// The old topic that an offer names.
fn named_topic(offer: &SignedEvent) -> Option<TopicId> {
    text_of(offer)?.parse().ok()
}
