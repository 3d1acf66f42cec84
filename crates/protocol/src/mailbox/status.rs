//! What the user is told about a mailbox.
//!
//! Must never say that an event is in the mailbox unless a relay has given it back, and another person looks
//! there.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, Now, TopicId,
    mailbox::{Address, RelayUrl},
};
use kukuri_ports::COMPLETE_SHOWN_MAX;
use serde::{Deserialize, Serialize};

use super::{
    Mailboxes, Outcome, Pause, Role, budget::Urgency, link::Link, replica::Replica, topic::Topic,
    wanted::Wanted,
};
use crate::safeguard::Safeguard;

/// The mailbox of one topic.
#[derive(Debug, Clone, Default)]
pub struct Status {
    /// Where each relay stands, and what it last did for any topic.
    pub relays: BTreeMap<RelayUrl, (RelayState, Outcome)>,
    /// The parcels that wait for their turn, at all relays together.
    pub waiting: usize,
    /// What the relays have shown.
    pub evidence: Evidence,
}

/// What the relays of a topic have shown.
#[derive(Debug, Clone, Default)]
pub struct Evidence {
    /// The own events and statements that are in the mailbox.
    pub deposited: Arc<BTreeSet<EventId>>,
    /// Whether all wanted statements are among them.
    pub has_log: bool,
    /// The other people who have no head at any relay; `None` until one was read.
    pub missing: Option<BTreeSet<AuthorId>>,
    /// The other people who have heads, none of which opens here.
    pub unaware: BTreeSet<AuthorId>,
    /// Why posts stay out of it.
    pub pause: Option<Pause>,
}

/// Where a relay stands for one topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(
    feature = "typescript",
    derive(ts_rs::TS),
    ts(rename = "MailboxRelayState")
)]
pub enum RelayState {
    /// It is not contacted: no node runs, or this device is not in the topic.
    Idle,
    /// It is being dialled or read.
    Reading,
    /// Parcels wait for it.
    Sending,
    /// It was read, and has all that this device may put there.
    Ready,
    /// Its last failure stands.
    Failing,
    /// It is no longer used, and the own parcels there are being erased.
    Clearing,
}

impl Evidence {
    /// Whether an event is in the mailbox, and this person uses it.
    pub fn waits_for(&self, person: AuthorId, event: EventId) -> bool {
        let missing = self.missing.as_ref();
        self.deposited.contains(&event)
            && missing.is_some_and(|people| !people.contains(&person))
            && !self.unaware.contains(&person)
    }

    pub(super) fn gather<'a>(
        replicas: impl Iterator<Item = &'a Replica>,
        wanted: &Wanted,
        addresses: &BTreeMap<Address, DeviceId>,
        now: Now,
    ) -> Self {
        let devices = &wanted.members.devices;
        let mut deposited = BTreeSet::new();
        // The people with a head, and whether any of theirs opens here.
        let mut users = BTreeMap::<AuthorId, bool>::new();
        let mut was_read = false;
        let is_evidence = |replica: &&Replica| replica.role == Role::Use && replica.is_known(now);
        for replica in replicas
            .filter(is_evidence)
            .filter(|_| wanted.members.is_in)
        {
            was_read = true;
            let mut has_reader = false;
            for (address, opens_here) in replica.users(now) {
                let device = addresses.get(&address).and_then(|id| devices.get(id));
                for person in device.into_iter().flat_map(|device| &device.others) {
                    *users.entry(*person).or_default() |= opens_here;
                    has_reader |= opens_here;
                }
            }
            if has_reader || !Safeguard::RequireAnotherHead.is_on() {
                let events = replica.deposited(wanted, now);
                deposited.extend(events.filter(|id| wanted.get(*id).is_some()));
            }
        }
        let everybody = devices.values().flat_map(|it| it.others.iter().copied());
        let missing = everybody.filter(|person| !users.contains_key(person));
        let unaware = users.iter().filter(|(_, opens_here)| !**opens_here);
        let mut statements = wanted.events.iter().filter(|event| event.is_statement());
        Self {
            has_log: !deposited.is_empty()
                && statements.all(|event| deposited.contains(&event.id())),
            deposited: Arc::new(deposited),
            missing: was_read.then(|| missing.collect()),
            unaware: unaware.map(|(person, _)| *person).collect(),
            pause: wanted.pause,
        }
    }

    /// The newest events that have gained or lost their dot.
    pub(super) fn changed_dots(&self, before: &Self, wanted: &Wanted) -> Vec<EventId> {
        let mut changed = Vec::from_iter(
            self.deposited
                .symmetric_difference(&before.deposited)
                .copied(),
        );
        changed.retain(|id| !wanted.members.log.contains(id) && !wanted.ended.contains(id));
        changed.sort_by_key(|id| std::cmp::Reverse(wanted.get(*id).map(|event| event.order())));
        changed.truncate(COMPLETE_SHOWN_MAX);
        changed
    }

    pub(super) fn differs_in_status(&self, before: &Self) -> bool {
        self.missing != before.missing
            || self.unaware != before.unaware
            || self.pause != before.pause
    }
}

impl Mailboxes {
    /// The status of a topic's mailbox; `None` if it has none.
    pub fn status(&self, topic: TopicId) -> Option<Status> {
        let topic = self.topics.get(&topic)?;
        let mut status = Status {
            evidence: topic.evidence.clone(),
            ..Status::default()
        };
        for (url, replica, link) in self.replicas_of(topic) {
            let due = replica
                .due
                .iter()
                .filter(|due| due.urgency > Urgency::Receipts);
            let waiting = replica.read_ended_ms().map(|_| due.count());
            let state = match waiting {
                _ if replica.role != Role::Use => RelayState::Clearing,
                _ if !topic.uses(url) && !topic.is_busy() => RelayState::Idle,
                _ if link.outcome().failure.is_some() => RelayState::Failing,
                None => RelayState::Reading,
                Some(0) => RelayState::Ready,
                Some(_) => RelayState::Sending,
            };
            status.waiting += waiting.unwrap_or(0);
            status
                .relays
                .insert(url.clone(), (state, link.outcome().clone()));
        }
        Some(status)
    }

    /// What each relay last did.
    pub fn outcomes(&self) -> BTreeMap<RelayUrl, Outcome> {
        let links = self.links.iter();
        links
            .map(|(url, link)| (url.clone(), link.outcome().clone()))
            .collect()
    }

    /// Whether a topic, or with `None` every topic, has read its relays and sent what it can. Only parcels may
    /// be left that are no post or removal and have to wait for the budget. A relay that has failed is not
    /// waited for.
    pub fn is_settled(&self, topic: Option<TopicId>, now: Now) -> bool {
        let mut topics = self
            .topics
            .iter()
            .filter(|(id, _)| topic.is_none_or(|it| it == **id));
        topics.all(|(id, topic)| {
            let is_settled_at = |(url, replica, link): (&RelayUrl, &Replica, &Link)| {
                let is_pressing = |urgency| {
                    urgency >= Urgency::Post || link.budget().allows_at_ms(urgency) <= now.mono_ms
                };
                let is_done = replica.read_ended_ms().is_some()
                    && !link.is_writing(*id)
                    && !replica
                        .next_due(now)
                        .is_some_and(|(due, _)| is_pressing(due.urgency));
                is_done || !topic.uses(url) || (link.has_failed() && !link.is_open())
            };
            topic.is_stuck() || (!topic.is_busy() && self.replicas_of(topic).all(is_settled_at))
        })
    }

    fn replicas_of<'a>(
        &'a self,
        topic: &'a Topic,
    ) -> impl Iterator<Item = (&'a RelayUrl, &'a Replica, &'a Link)> {
        let replicas = topic.replicas.iter();
        replicas.filter_map(|(url, replica)| Some((url, replica, self.links.get(url)?)))
    }
}
