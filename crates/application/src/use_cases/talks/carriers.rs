//! The shared topics that carry a request to a person.
//!
//! Must never choose a public topic if the two share a private one: a removed device keeps the person's
//! identity and can open their requests, but gets no new events of a private topic.

use std::{collections::BTreeSet, sync::Arc};

use kukuri_domain::{AuthorId, PeerId, TopicId};
use kukuri_protocol::safeguard::Safeguard;

use crate::{
    Failure,
    engine::{Engine, Ports, TopicHandle, members, talks::all_talks},
    ports::EventStore,
    use_cases::recovery::Recovery,
    views::Standing,
};

/// Most topics that carry a request to a person who is not connected.
const CARRIERS_MAX: usize = 3;

/// The topics of this device that can carry a request.
pub(super) struct Carriers {
    store: Arc<dyn EventStore>,
    topics: Vec<Carrier>,
}

/// A topic that can carry a request.
#[derive(Clone)]
pub(super) struct Carrier {
    pub(super) topic: TopicHandle,
    /// The people with a place; `None` in a public topic.
    pub(super) members: Option<Vec<AuthorId>>,
    /// The authors of the connected peers.
    pub(super) connected: BTreeSet<AuthorId>,
    /// Whether its owner says that another topic replaces it. A thief may then read it.
    pub(super) is_recreated: bool,
    /// The endpoints that have a place or are connected, each with its person.
    devices: Vec<(AuthorId, PeerId)>,
}

impl Carrier {
    pub(super) async fn read(topic: TopicHandle) -> Result<Self, Failure> {
        let members = match topic.group() {
            Some(group) => Some(members::members(&group.roster().await?).members),
            None => None,
        };
        let peers = topic.peers().await?.into_iter();
        let mut devices =
            Vec::from_iter(peers.filter_map(|peer| Some((peer.author?.pubkey, peer.id))));
        let connected = devices.iter().map(|(person, _)| *person).collect();
        for member in members.iter().flatten() {
            let theirs = member.devices.iter();
            devices.extend(theirs.map(|device| (member.author.pubkey, device.peer_id)));
        }
        Ok(Self {
            topic,
            members: members.map(|all| all.iter().map(|member| member.author.pubkey).collect()),
            connected,
            is_recreated: false,
            devices,
        })
    }

    pub(super) fn devices_of(&self, person: AuthorId) -> impl Iterator<Item = PeerId> {
        let theirs = self.devices.iter().filter(move |(one, _)| *one == person);
        theirs.map(|(_, device)| *device)
    }

    pub(super) fn has_several_devices(&self, person: AuthorId) -> bool {
        BTreeSet::from_iter(self.devices_of(person)).len() > 1
    }

    pub(super) fn has_member(&self, person: AuthorId) -> bool {
        self.members.iter().flatten().any(|one| *one == person)
    }
}

impl Carriers {
    /// Reads all topics that this device is in, except talks and the devices' topic.
    pub(super) async fn read(
        engine: &Engine,
        ports: &Ports,
        recovery: &Recovery,
    ) -> Result<Self, Failure> {
        let store = ports.store.clone();
        let notices = recovery.notices();
        let offers = notices.list_offers().await?;
        let talks = all_talks(store.as_ref()).await?;
        let mut topics = Vec::new();
        for topic in engine.all_topics().await {
            let is_talk = talks.iter().any(|talk| talk.topic == topic.keys().id);
            let group = topic.group();
            let is_in = group.is_none_or(|group| group.standing() == Standing::In);
            if is_in && !is_talk && !topic.keys().is_of_devices() {
                let is_recreated = group.is_some()
                    && !notices
                        .claims_on(topic.keys().id, &offers)
                        .await?
                        .is_empty();
                let carrier = engine.skip_ended(Carrier::read(topic).await)?;
                topics.extend(carrier.map(|carrier| Carrier {
                    is_recreated,
                    ..carrier
                }));
            }
        }
        Ok(Self { store, topics })
    }

    /// The carriers of a request to talk. Empty if the two share no topic.
    pub(super) async fn for_talk(&self, person: AuthorId) -> Result<Vec<Carrier>, Failure> {
        let mut shared = self.private(person);
        if shared.is_empty() {
            for carrier in &self.topics {
                if self.was_seen(carrier, person).await? {
                    shared.push(carrier);
                }
            }
        }
        Ok(best(shared, person))
    }

    /// The carriers of a talk's first lines: those of a request to talk, if they are private.
    pub(super) fn private_for_talk(&self, person: AuthorId) -> Vec<Carrier> {
        best(self.private(person), person)
    }

    /// The carriers of an invite to somebody who is known from the topic `from`.
    pub(super) fn for_invite(&self, person: AuthorId, from: &Carrier) -> Vec<Carrier> {
        let private = self.private(person);
        if from.members.is_some() || private.is_empty() {
            vec![from.clone()]
        } else {
            best(private, person)
        }
    }

    /// Whether the person would send a request through this topic, by the same rule.
    pub(super) fn is_expected(&self, person: AuthorId, through: TopicId) -> bool {
        let private = self.private(person);
        private.is_empty() || private.iter().any(|one| one.topic.keys().id == through)
    }

    /// The private topics that the person shares, which exclude all others as carriers. A replaced one counts only
    /// if there is no other.
    pub(super) fn private(&self, person: AuthorId) -> Vec<&Carrier> {
        let shared = self.topics.iter().filter(|one| one.has_member(person));
        let shared = shared.filter(|_| Safeguard::PrivateRequests.is_on());
        let (replaced, current): (Vec<_>, Vec<_>) = shared.partition(|one| one.is_recreated);
        if current.is_empty() {
            replaced
        } else {
            current
        }
    }

    async fn was_seen(&self, carrier: &Carrier, person: AuthorId) -> Result<bool, Failure> {
        if carrier.members.is_some() {
            return Ok(carrier.has_member(person));
        }
        let store = &self.store;
        let id = carrier.topic.keys().id;
        if carrier.connected.contains(&person) || store.profile_in(id, person).await?.is_some() {
            return Ok(true);
        }
        let authors = store.authors_within(id, person..=person, 1).await?;
        Ok(!authors.is_empty())
    }
}

/// One topic in which the person is connected, or else a few.
fn best(shared: Vec<&Carrier>, person: AuthorId) -> Vec<Carrier> {
    match shared.iter().find(|one| one.connected.contains(&person)) {
        Some(connected) => vec![Carrier::clone(connected)],
        None => shared.into_iter().take(CARRIERS_MAX).cloned().collect(),
    }
}
