//! The two entries by which members learn that a private topic was recreated (ADR 0076).
//!
//! The new topic has the *offer*, which names the old one, and the old topic has the *notice*. Both count only from
//! the old topic's founder. Her thief has her identity, so neither proves that the new topic is hers: only its safety
//! words do. Must never let a later write withdraw a notice.

use kukuri_domain::{AuthorId, EntryKey, EventId, SignedEvent, TopicId, UnixMs, topic::Visibility};

use crate::{
    engine::{
        Roster, members,
        reserved_keys::{NOTICE_KEY, OFFER_KEY},
        topic_names::is_talk_name,
    },
    ports::{EntryStore, JoinedTopic, StoreError, TopicBook},
};

/// The value of the notice. Only earlier releases show it, among the entries.
pub(crate) const NOTICE_VALUE: &str = "this topic was recreated";

/// The writes to one of the two keys that are searched for the founder's.
const WRITES_MAX: u32 = 1_000;

/// An offer or a notice.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Claim {
    pub(crate) event: EventId,
    /// The founder of the old topic.
    pub(crate) by: AuthorId,
}

/// A joined topic that claims to replace another joined one.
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

impl Notices<'_> {
    /// The offers among the joined topics.
    pub(crate) async fn list_offers(&self) -> Result<Vec<Offer>, StoreError> {
        let mut joined = self.book.list_joined().await?;
        joined.retain(|topic| {
            topic.visibility == Visibility::Private
                && !topic.name.is_of_devices()
                && !is_talk_name(&topic.name)
        });
        let mut offers = Vec::new();
        for new in &joined {
            for write in self.writes(new.id, OFFER_KEY).await? {
                let named = named_topic(&write).filter(|id| *id != new.id);
                let Some(old) = joined.iter().find(|old| Some(old.id) == named) else {
                    continue;
                };
                let by = Some(write.author());
                if self.founder(old.id).await? == by && self.founder(new.id).await? == by {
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

    /// The notice in a topic.
    pub(crate) async fn notice(&self, topic: TopicId) -> Result<Option<Claim>, StoreError> {
        let writes = self.writes(topic, NOTICE_KEY).await?;
        if writes.is_empty() {
            return Ok(None);
        }
        let founder = self.founder(topic).await?;
        let hers = writes.iter().find(|write| Some(write.author()) == founder);
        Ok(hers.map(Claim::of))
    }

    /// The notice in a topic, and those of the `offers` that would replace it.
    pub(crate) async fn claims_on(
        &self,
        topic: TopicId,
        offers: &[Offer],
    ) -> Result<Vec<Claim>, StoreError> {
        let offers = offers.iter().filter(|offer| offer.old.id == topic);
        let notice = self.notice(topic).await?;
        Ok(offers.map(|offer| offer.claim).chain(notice).collect())
    }

    /// Whether anybody has written an offer into a topic. Few have one, and this is quick.
    pub(crate) async fn has_offer(&self, topic: TopicId) -> Result<bool, StoreError> {
        Ok(!self.writes(topic, OFFER_KEY).await?.is_empty())
    }

    async fn writes(&self, topic: TopicId, key: &str) -> Result<Vec<SignedEvent>, StoreError> {
        let key = EntryKey::new(key).map_err(|error| StoreError::Other(error.into()))?;
        let writes = self.store.entry_writes(topic, key, WRITES_MAX).await?;
        Ok(writes.into_iter().map(|write| write.event).collect())
    }

    async fn founder(&self, topic: TopicId) -> Result<Option<AuthorId>, StoreError> {
        let group = self.book.group(topic).await?;
        let roster = group.and_then(|group| Roster::stored(group, UnixMs::default()));
        Ok(roster.as_ref().and_then(members::founder))
    }
}

impl Claim {
    fn of(write: &SignedEvent) -> Self {
        Self {
            event: write.id(),
            by: write.author(),
        }
    }
}

fn named_topic(offer: &SignedEvent) -> Option<TopicId> {
    let value = offer.entry()?.value?;
    str::from_utf8(value.as_bytes()).ok()?.parse().ok()
}
