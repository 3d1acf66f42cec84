//! Chooses the *carriers* of a request: the shared topics through which it travels to a person. A *request* is an
//! invite to a direct message (a *talk*) or to another private topic, encrypted for that person's account key.
//!
//! Must never choose a public topic if the two share a private one. A stolen device keeps the account key after its
//! removal, so it could decrypt a request in a public topic, but it gets no new events of a private one. Must never
//! choose a topic that a thief of either person may still read. The [`Gate`] knows those topics, and calls them
//! *closed* and the others *open*.

use std::{collections::BTreeSet, sync::Arc};

use kukuri_domain::{AuthorId, PeerId, TopicId};
use kukuri_protocol::safeguard::Safeguard;

use crate::{
    Failure,
    catalogue::problems::TalkProblem,
    engine::{Engine, Ports, TopicHandle, members, talks::all_talks},
    ports::EventStore,
    use_cases::devices::recovery::{Gate, Recovery},
    views::Standing,
};

/// Most topics that carry a request to a person who is not connected.
const CARRIERS_MAX: usize = 3;

/// The topics of this device that can carry a request.
pub(super) struct Carriers {
    store: Arc<dyn EventStore>,
    topics: Vec<Carrier>,
    pub(super) gate: Gate,
}

/// The result of choosing carriers for one person.
pub(super) enum Route {
    /// These topics carry the request.
    Through(Vec<Carrier>),
    /// The two share private topics, and a thief may read each.
    Closed,
    /// They share only public topics, and a thief has the account key of one of the two people. The user must agree
    /// before the request is sent.
    Exposed(Vec<Carrier>),
    /// They share no topic.
    None,
}

impl Route {
    /// Returns the carriers for a request that the user makes now. An empty list means that the request must wait for a
    /// topic that no thief can read. `through_public` says that the user has agreed to an `Exposed` route.
    pub(super) fn choose(self, through_public: bool) -> Result<Vec<Carrier>, TalkProblem> {
        match self {
            Self::Through(carriers) => Ok(carriers),
            Self::Exposed(carriers) if through_public => Ok(carriers),
            Self::Exposed(_) => Err(TalkProblem::OnlyPublicAfterTheft),
            Self::Closed => Ok(Vec::new()),
            Self::None => Err(TalkProblem::NoSharedTopic),
        }
    }
}

/// A topic that can carry a request.
#[derive(Clone)]
pub(super) struct Carrier {
    pub(super) topic: TopicHandle,
    /// The members; `None` in a public topic.
    pub(super) members: Option<Vec<AuthorId>>,
    /// The authors of the connected peers.
    pub(super) connected: BTreeSet<AuthorId>,
    /// The devices of the members and the connected peers, each with its person.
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
        let talks = all_talks(store.as_ref()).await?;
        let mut topics = Vec::new();
        for topic in engine.all_topics().await {
            let is_talk = talks.iter().any(|talk| talk.topic == topic.keys().id);
            let group = topic.group();
            let is_in = group.is_none_or(|group| group.standing() == Standing::In);
            if is_in && !is_talk && !topic.keys().is_of_devices() {
                topics.extend(engine.skip_ended(Carrier::read(topic).await)?);
            }
        }
        let gate = recovery.read_gate().await?;
        Ok(Self {
            store,
            topics,
            gate,
        })
    }

    /// Chooses among all topics that the two share. Public ones count only if they share no private one.
    pub(super) async fn route_to(&self, person: AuthorId) -> Result<Route, Failure> {
        if let Some(route) = self.private_route_to(person) {
            return Ok(route);
        }
        let mut shared = Vec::new();
        for carrier in &self.topics {
            if self.was_seen(carrier, person).await? {
                shared.push(carrier);
            }
        }
        Ok(self.public_route(best(shared, person), person))
    }

    /// Chooses the carriers of an invite to somebody whom the user knows from the topic `from`. That topic is preferred
    /// if it is private and safe.
    pub(super) fn route_from(&self, person: AuthorId, from: &Carrier) -> Route {
        if from.members.is_none() {
            let private = self.private_route_to(person);
            return private.unwrap_or_else(|| self.public_route(vec![from.clone()], person));
        }
        if self.is_open(from, person) {
            return Route::Through(vec![from.clone()]);
        }
        self.private_route_to(person).unwrap_or(Route::Closed)
    }

    /// Chooses among the private topics that the two share. Returns `None` if they share none.
    pub(super) fn private_route_to(&self, person: AuthorId) -> Option<Route> {
        let mut shared = self.private(person);
        if shared.is_empty() {
            return None;
        }
        shared.retain(|carrier| self.is_open(carrier, person));
        Some(if shared.is_empty() {
            Route::Closed
        } else {
            Route::Through(best(shared, person))
        })
    }

    /// Chooses the carriers of a talk's *first messages*, the encrypted copies of what the user writes before both
    /// people are members. `is_empty` says that the event lists only deletions and has no text, so it may go through a
    /// topic that a thief reads.
    pub(super) fn for_first_messages(&self, person: AuthorId, is_empty: bool) -> Vec<Carrier> {
        match self.private_route_to(person) {
            Some(Route::Through(carriers)) => carriers,
            _ if is_empty => best(self.private(person), person),
            _ => Vec::new(),
        }
    }

    /// Lists the private topics that the user shares with the person, and that no thief of either can read.
    pub(super) fn list_open(&self, person: AuthorId) -> Vec<Carrier> {
        let shared = self.private(person).into_iter();
        shared
            .filter(|carrier| self.is_open(carrier, person))
            .cloned()
            .collect()
    }

    /// Whether the person's own node would have chosen the topic `through` for a request. A request that came through
    /// any other topic may be from a thief who has their account key.
    pub(super) fn is_expected(&self, person: AuthorId, through: TopicId) -> bool {
        let private = self.private(person);
        if private.is_empty() {
            return self.gate.is_open_in_public(person);
        }
        private
            .iter()
            .any(|one| one.topic.keys().id == through && self.is_open(one, person))
    }

    /// Whether no thief of the user or of the person can read this private topic, as far as this device knows.
    pub(super) fn is_open(&self, carrier: &Carrier, person: AuthorId) -> bool {
        self.gate.is_open(carrier.topic.keys().id, person)
    }

    fn public_route(&self, carriers: Vec<Carrier>, person: AuthorId) -> Route {
        if carriers.is_empty() {
            Route::None
        } else if self.gate.is_open_in_public(person) {
            Route::Through(carriers)
        } else {
            Route::Exposed(carriers)
        }
    }

    /// The private topics of which the person is a member.
    fn private(&self, person: AuthorId) -> Vec<&Carrier> {
        let shared = self.topics.iter().filter(|one| one.has_member(person));
        shared
            // The safeguard is always on, except in simulations.
            .filter(|_| Safeguard::PrivateRequests.is_on())
            .collect()
    }

    /// Whether the person is a member of a private topic, or has been connected or written in a public one.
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

/// Picks one topic in which the person is connected now, or else up to [`CARRIERS_MAX`] topics.
fn best(shared: Vec<&Carrier>, person: AuthorId) -> Vec<Carrier> {
    match shared.iter().find(|one| one.connected.contains(&person)) {
        Some(connected) => vec![Carrier::clone(connected)],
        None => shared.into_iter().take(CARRIERS_MAX).cloned().collect(),
    }
}
