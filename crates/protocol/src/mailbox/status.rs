//! The status of a mailbox, as the user sees it.
//!
//! Must never say that an event is in the mailbox unless a relay has given it back and another
//! person reads there.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, Now, TopicId, UnixMs,
    mailbox::{Address, RelayUrl, ServerId},
};
use kukuri_ports::COMPLETE_SHOWN_MAX;
use serde::{Deserialize, Serialize};

use super::{
    Mailboxes, Outcome, Pause, RequestState, Role,
    budget::Urgency,
    link::Link,
    replica::{Head, Replica},
    requests::Invites,
    topic::Topic,
    wanted::{DAY_MS, Wanted},
};
use crate::safeguard::Safeguard;

/// The mailbox of one topic.
#[derive(Debug, Clone, Default)]
pub struct Status {
    /// Each relay's state for this topic, and its latest results for any topic.
    pub relays: BTreeMap<RelayUrl, (RelayState, Outcome)>,
    /// The relays that were read completely on the current connection, whether or not they store
    /// parcels.
    pub read: BTreeSet<RelayUrl>,
    /// The parcels that wait for their turn, at all relays together.
    pub waiting: usize,
    /// The facts that the relays' parcels prove.
    pub evidence: Evidence,
}

/// The facts that the parcels at a topic's relays prove.
#[derive(Debug, Clone, Default)]
pub struct Evidence {
    /// The own events and statements that are in the mailbox.
    pub deposited: Arc<BTreeSet<EventId>>,
    /// Whether all wanted statements are among them.
    pub has_log: bool,
    /// The other people who have no head at any relay; `None` until one was read.
    pub missing: Option<BTreeSet<AuthorId>>,
    /// The other people whose latest head this device cannot decrypt, although they have had time
    /// to learn of it.
    pub unaware: BTreeSet<AuthorId>,
    /// For each relay, the other people whose head this device can decrypt.
    pub readers: BTreeMap<RelayUrl, BTreeSet<AuthorId>>,
    /// The number of unconfirmed own messages that belong in the mailbox, but are not known to be
    /// there.
    pub unsent: usize,
    /// The times of the unconfirmed messages that are left out, because of their age, their size or
    /// a lack of room.
    pub left_out: Vec<UnixMs>,
    /// Whether another process writes as this device.
    pub runs_twice: bool,
    /// Whether a message that a relay has does not count as deposited, because this device's clock may be ahead.
    pub is_clock_doubted: bool,
    /// The reason why posts are kept out of the mailbox, if any.
    pub pause: Option<Pause>,
    /// How far the request has come with which this device waits by a kept invite.
    pub request: Option<RequestState>,
    /// The latest head of each other device that has access.
    pub heads: BTreeMap<DeviceId, HeadReceipts>,
    /// What each relay proves by itself.
    pub at_relays: Vec<RelayEvidence>,
}

/// The receipts in a device's head. They also name the file servers that it uses, and the posts whose files it has.
#[derive(Debug, Clone)]
pub struct HeadReceipts {
    /// When the head was written, by its device's clock.
    pub written_at: UnixMs,
    /// Its receipts. Empty if this device cannot decrypt it.
    pub receipts: Arc<BTreeSet<EventId>>,
}

/// The facts that the parcels at one relay prove.
#[derive(Debug, Clone, Default)]
pub struct RelayEvidence {
    /// The own events that are in the mailbox there.
    deposited: Arc<BTreeSet<EventId>>,
    /// The latest receipts, at any relay, of each device of another person that has a head there.
    readers: Vec<Arc<BTreeSet<EventId>>>,
}

impl RelayEvidence {
    /// Whether these events wait there for another person who uses this file server.
    pub(super) fn offers(&self, server: ServerId, events: &[EventId]) -> bool {
        events.iter().all(|id| self.deposited.contains(id))
            && self.readers.iter().any(|it| it.contains(&server))
    }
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
        self.deposited.contains(&event)
            && self.readers.values().any(|people| people.contains(&person))
    }

    pub(super) fn gather<'a>(
        replicas: impl Iterator<Item = (&'a RelayUrl, &'a Replica)>,
        wanted: &Wanted,
        addresses: &BTreeMap<Address, DeviceId>,
        invites: &Invites,
        now: Now,
    ) -> Self {
        let members = &wanted.members;
        let mut evidence = Self {
            pause: wanted.pause,
            ..Self::default()
        };
        let mut deposited = BTreeSet::new();
        let mut latest = BTreeMap::<AuthorId, Head>::new();
        let mut counted = Vec::new();
        for (url, replica) in replicas {
            evidence.request = evidence.request.max(replica.judge_request(invites, now));
            if replica.role != Role::Use || !replica.is_known(now) || !members.is_in {
                continue;
            }
            let readers = evidence.readers.entry(url.clone()).or_default();
            for (address, head) in replica.users(now) {
                let device = addresses
                    .get(&address)
                    .and_then(|id| members.devices.get(id));
                for person in device.into_iter().flat_map(|device| &device.others) {
                    let known = latest.entry(*person).or_insert(head);
                    *known = head.max(*known);
                    readers.extend(head.opens_here.then_some(*person));
                }
            }
            if !readers.is_empty() || !Safeguard::RequireAnotherHead.is_on() {
                deposited.extend(
                    replica
                        .deposited(wanted, now)
                        .filter(|id| wanted.get(*id).is_some()),
                );
            }
            evidence.runs_twice |= replica.has_seen_copy();
            counted.push(replica);
        }
        let everybody = members
            .devices
            .values()
            .flat_map(|it| it.others.iter().copied());
        let missing = everybody.filter(|person| !latest.contains_key(person));
        evidence.missing = (!evidence.readers.is_empty()).then(|| missing.collect());

        if wanted.is_clock_doubted {
            // A reader's head shows a time that its clock has passed. The reader may refuse any
            // later event, except a statement.
            let heads = latest.values().filter(|head| head.opens_here);
            let accepted_until = heads.map(Head::accepts_until).max().unwrap_or_default();
            let mut messages = wanted.messages.iter();
            evidence.is_clock_doubted =
                messages.any(|(id, at)| *at > accepted_until && deposited.contains(id));
            deposited.retain(|id| {
                let event = wanted.get(*id);
                event.is_some_and(|it| it.is_statement() || it.order().at() <= accepted_until)
            });
        }

        latest.retain(|_, head| !head.opens_here);
        let is_after_joining = |head: &Head| head.written_at.secs() > members.joined_at.secs();
        // A person whose newer head is not sealed for this device may have removed it. The others
        // would then read the removal first, and accept none of its events.
        if latest.values().any(is_after_joining) && Safeguard::RequireAnotherHead.is_on() {
            deposited.clear();
        }
        let is_new_here = members.joined_at.is_within(DAY_MS, now.unix);
        latest.retain(|_, head| is_after_joining(head) || !is_new_here);
        evidence.unaware = latest.into_keys().collect();

        for (id, at) in &wanted.messages {
            if wanted.get(*id).is_none() && wanted.pause.is_none() {
                evidence.left_out.push(*at);
            } else if !deposited.contains(id) {
                evidence.unsent += 1;
            }
        }
        let mut statements = wanted.events.iter().filter(|event| event.is_statement());
        evidence.has_log =
            !deposited.is_empty() && statements.all(|event| deposited.contains(&event.id()));
        evidence.deposited = Arc::new(deposited);
        evidence.add_heads(&counted, wanted, addresses, now);
        evidence
    }

    /// Fills `heads` and `at_relays`, once `deposited` is known.
    fn add_heads(
        &mut self,
        replicas: &[&Replica],
        wanted: &Wanted,
        addresses: &BTreeMap<Address, DeviceId>,
        now: Now,
    ) {
        for replica in replicas {
            for (address, Head { written_at, .. }) in replica.users(now) {
                if let Some(device) = addresses.get(&address)
                    && let Some(receipts) = replica.head_receipts.get(&address).cloned()
                    && (self.heads.get(device)).is_none_or(|it| it.written_at < written_at)
                {
                    let head = HeadReceipts {
                        written_at,
                        receipts,
                    };
                    self.heads.insert(*device, head);
                }
            }
        }
        for replica in replicas {
            let open = replica.users(now).filter(|(_, head)| head.opens_here);
            let readers = open.filter_map(|(address, _)| {
                let device = addresses.get(&address)?;
                let is_others = !wanted.members.devices.get(device)?.others.is_empty();
                let head = self.heads.get(device).filter(|_| is_others)?;
                Some(head.receipts.clone())
            });
            let deposited = replica.deposited(wanted, now);
            let deposited = deposited.filter(|id| self.deposited.contains(id));
            let at_relay = RelayEvidence {
                deposited: Arc::new(deposited.collect()),
                readers: readers.collect(),
            };
            self.at_relays.push(at_relay);
        }
    }

    /// Returns the newest events that have entered or left the mailbox, so that their delivery mark
    /// changes.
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
            || self.readers != before.readers
            || self.left_out.len() != before.left_out.len()
            || self.runs_twice != before.runs_twice
            || self.is_clock_doubted != before.is_clock_doubted
            || self.pause != before.pause
            || self.request != before.request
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
            if waiting.is_some()
                && replica.role == Role::Use
                && !topic.is_stuck()
                && !link.clock_differs()
            {
                status.read.insert(url.clone());
            }
            status
                .relays
                .insert(url.clone(), (state, link.outcome().clone()));
        }
        Some(status)
    }

    /// Returns the latest results of each relay.
    pub fn outcomes(&self) -> BTreeMap<RelayUrl, Outcome> {
        let links = self.links.iter();
        links
            .map(|(url, link)| (url.clone(), link.outcome().clone()))
            .collect()
    }

    /// Returns whether a topic, or with `None` every topic, has read its relays and sent what it
    /// can. Parcels that wait for the budget may remain, unless they hold a post or a removal. A
    /// failed relay is not waited for, unless it is being dialled early and no other relay works.
    pub fn is_settled(&self, topic: Option<TopicId>, now: Now) -> bool {
        // The messages of a direct message that is not open yet travel in other topics.
        let topic = topic.filter(|id| !self.topics.get(id).is_some_and(Topic::is_unopened_talk));
        let mut topics = self
            .topics
            .iter()
            .filter(|(id, _)| topic.is_none_or(|it| it == **id));
        topics.all(|(id, topic)| {
            let is_done = |replica: &Replica, link: &Link| {
                let is_pressing = |urgency| {
                    !link.has_refused(now)
                        && (urgency >= Urgency::Post || link.writes_at_ms(urgency) <= now.mono_ms)
                };
                replica.read_ended_ms().is_some()
                    && !link.is_writing(*id)
                    && !replica
                        .next_due(now)
                        .is_some_and(|(due, _)| is_pressing(due.urgency))
            };
            let has_one = self
                .replicas_of(topic)
                .any(|(_, it, link)| is_done(it, link) && !link.has_refused(now));
            let is_settled_at = |(url, replica, link): (&RelayUrl, &Replica, &Link)| {
                let is_given_up = if link.is_hurried() {
                    has_one
                } else {
                    link.has_failed() && !link.is_open()
                };
                is_done(replica, link) || !topic.uses(url) || is_given_up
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
