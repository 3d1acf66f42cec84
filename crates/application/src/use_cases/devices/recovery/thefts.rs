//! Tells the other use cases which private topics a stolen device may still read.
//!
//! `find_thefts` answers for the user's own devices, and the other methods for those of other members. Callers use this
//! to hold back posts from a mailbox, to avoid direct messages and notes that a thief can read, and to distrust
//! deletions.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, PeerId, TopicId};
use kukuri_protocol::safeguard::Safeguard;

use super::{
    Recovery,
    disputes::{Dispute, find_disputes},
    still_in::{removed_by, still_in},
};
use crate::{
    Failure,
    engine::talks::{Talk, all_talks},
    use_cases::devices::{
        PrivateTopic,
        lost_keys::{had_owner_key, is_exposed},
    },
    views::StillInView,
};

/// A set of pairs: a topic, and a person who writes in it.
pub(super) type People = BTreeSet<(TopicId, AuthorId)>;

/// The running private topics that a thief of one of this person's devices can read.
#[derive(Debug, Default)]
pub(crate) struct Thefts {
    /// The topics of which he has a valid member key or the owner key. With either, he can add a device of his own.
    pub(crate) with_keys: BTreeSet<TopicId>,
    /// The topics to which the stolen device itself still has access.
    pub(crate) with_place: BTreeSet<TopicId>,
    /// The union of the two sets above.
    pub(crate) readable: BTreeSet<TopicId>,
    /// Whether the user reported a theft on this device.
    pub(crate) is_reported_here: bool,
    /// Whether the system clock is behind the time of a theft, so that a key made now would count as stolen too.
    pub(crate) is_clock_behind: bool,
}

impl Recovery {
    /// Finds the topics that thieves of the user's devices can read, including thefts that only a paired device
    /// reported.
    pub(crate) async fn find_thefts(&self) -> Result<Thefts, Failure> {
        let mut record = self.devices.list_old_keys().await?;
        let shared = self.devices.shared().await?;
        // No theft can be known without a removed or a paired device. Only a simulation switches the safeguard off.
        if record.removed.is_empty() && shared.is_none() || !Safeguard::AvoidStolenTopics.is_on() {
            return Ok(Thefts::default());
        }
        let topics = self.devices.private_topics().await;
        if let Some(shared) = &shared {
            record = self.with_reported(
                &record,
                shared,
                &self.devices.entries(shared).await?,
                &topics,
            );
        }
        let now = self.ports.clock.now().unix;
        let mut thefts = Thefts::default();
        for (device, removal) in record.removed.iter().filter(|(_, it)| !it.is_wiped()) {
            thefts.is_reported_here |= record.reported.contains(device);
            thefts.is_clock_behind |= now.secs()
                < record
                    .new_keys_since(self.devices.me(), *device, removal)
                    .secs();
            let with_place = topics.iter().filter(|topic| topic.own.has_place(*device));
            thefts.with_place.extend(with_place.map(|topic| topic.id()));
        }
        for topic in &topics {
            let is_here = topic.roster.has_owner_key;
            let has_owner_key = record.removed.iter().any(|(device, removal)| {
                !removal.is_wiped() && had_owner_key(&record, *device, removal, &topic.own, is_here)
            });
            let mut keys = topic.own.keys.values();
            if has_owner_key || keys.any(|key| key.is_in && is_exposed(&record, key)) {
                thefts.with_keys.insert(topic.id());
            }
        }
        thefts.readable = &thefts.with_keys | &thefts.with_place;
        Ok(thefts)
    }

    /// Lists the people of whose theft one of the running `topics` shows a sign. Only the topics in `named` are
    /// searched for an owner's claim that she has recreated them.
    pub(super) async fn list_robbed(
        &self,
        topics: &[PrivateTopic],
        named: BTreeSet<TopicId>,
    ) -> Result<People, Failure> {
        // The signs are devices that other people have removed from only some topics, devices that have removed each
        // other, lost devices that still have access to a direct message, and open requests for a new key.
        let mut robbed = People::new();
        for warning in still_in(topics, self.ports.identity.author()) {
            robbed.insert((warning.topic_id, warning.person.pubkey));
        }
        for dispute in self.list_disputes_in(topics).await? {
            robbed.insert((dispute.topic, dispute.person));
        }
        for talk in self.list_talks_with_lost_device().await? {
            robbed.insert((talk.topic, talk.person));
        }
        // Only a simulation switches the safeguard off.
        for topic in topics
            .iter()
            .filter(|_| Safeguard::SpareDuringKeyRequest.is_on())
        {
            let askers = self.list_askers(topic).await?.into_iter();
            robbed.extend(askers.map(|person| (topic.id(), person)));
        }
        let offers = self.notices().list_offers().await?;
        let dismissed = self.devices.preferences.reader().await?.dismissed().await?;
        for topic in named {
            // An owner who says that the topic was recreated has been robbed, unless the user dismissed that claim.
            let mut claims = self.notices().claims_on(topic, &offers).await?;
            claims.retain(|claim| !dismissed.contains(&claim.event));
            robbed.extend(claims.iter().map(|claim| (topic, claim.by)));
        }
        Ok(robbed)
    }

    /// Lists the direct messages to which a lost device of the other person still has access.
    ///
    /// The removal of these devices was seen in a topic that is no longer on this device, so the direct message's own
    /// record (`Talk::lost`) remembers them.
    pub(super) async fn list_talks_with_lost_device(&self) -> Result<Vec<Talk>, Failure> {
        let mut talks = all_talks(self.ports.store.as_ref()).await?;
        talks.retain(|talk| {
            let places = self
                .engine
                .topic(&talk.topic)
                .and_then(|it| Some(it.group()?.endpoints()));
            places.is_some_and(|places| !places.is_disjoint(&talk.lost))
        });
        Ok(talks)
    }

    /// Lists the member keys whose devices have removed each other (see `disputes`), unless the user dismissed that.
    pub(crate) async fn list_disputes(&self) -> Result<Vec<Dispute>, Failure> {
        self.list_disputes_in(&self.devices.private_topics().await)
            .await
    }

    pub(super) async fn list_disputes_in(
        &self,
        topics: &[PrivateTopic],
    ) -> Result<Vec<Dispute>, Failure> {
        let dismissed = self.devices.preferences.reader().await?.dismissed().await?;
        Ok(find_disputes(topics, &dismissed))
    }

    /// The devices that other people have removed from one topic, and that still have access to another.
    pub(crate) async fn list_still_in(&self) -> Vec<StillInView> {
        still_in(
            &self.devices.private_topics().await,
            self.ports.identity.author(),
        )
    }

    /// The devices that a person has removed from a private topic that this device is in.
    pub(crate) async fn list_removed_by(&self, person: AuthorId) -> BTreeSet<PeerId> {
        removed_by(&self.devices.private_topics().await, person)
    }
}
