//! The state of one topic at one relay: how far it has been read on this connection, and which
//! parcels the relay has.
//!
//! Must never let an older parcel replace a newer one from the same read.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use kukuri_domain::{
    EventId, Now, UnixMs,
    limits::{EVENT_FUTURE_MS_MAX, PARCEL_LIFE_MS},
    mailbox::{Address, Contents, HEAD, ParcelLabel},
};

use super::{
    ConnectionId, Parcel, Role,
    budget::Urgency,
    calls::Calls,
    connection::ANSWER_MS,
    link::Link,
    packing::{self, Due, Load, OwnParcel, OwnParcels},
    requests::{Invites, REQUEST, Request, RequestState},
    wanted::{DAY_MS, LIFE_MS_MAX, Wanted},
};

/// The least time between two heads that differ only in their receipts, in milliseconds.
const RECEIPTS_EVERY_MS: u64 = 60_000;

/// How long the parcels of one relay wait for those of the others, in milliseconds.
const OTHER_RELAYS_MS: u64 = 2_000;

/// How long a read is evidence of what the relay has, in milliseconds. A working one is read daily.
const EVIDENCE_MS: u64 = 2 * DAY_MS;

/// A parcel's writer and number.
pub(super) type ParcelId = (Address, u8);

#[derive(Debug)]
pub(super) struct Replica {
    pub(super) role: Role,
    read: Read,
    /// When a read last ended.
    was_read_ms: Option<u64>,
    pub(super) own: OwnParcels,
    /// The date and the id of the parcel that this process has last sent under each number.
    sent: BTreeMap<u8, (u64, EventId)>,
    /// The receipts of others' parcels that this device has stored whole.
    pub(super) receipts: BTreeMap<ParcelId, EventId>,
    /// The heads of others, unless they are blank.
    heads: BTreeMap<Address, Head>,
    /// The receipts in the latest head of each address, which count while `heads` has that head.
    pub(super) head_receipts: BTreeMap<Address, Arc<BTreeSet<EventId>>>,
    /// The decrypted parcels whose contents are not stored yet.
    pub(super) waiting: BTreeMap<ParcelId, Waiting>,
    /// The requests and the calls, by their addresses.
    pub(super) requests: BTreeMap<Address, Request>,
    pub(super) due: Vec<Due>,
    /// The time since which some parcel has always been due.
    due_since_ms: u64,
    /// Before this time, receipts alone are no reason to write.
    receipts_at_ms: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Head {
    pub(super) written_at: UnixMs,
    pub(super) opens_here: bool,
    expires_at: UnixMs,
}

impl Head {
    /// Returns the latest event time that the head's writer is certain to accept. It is derived
    /// from the expiry, because `written_at` can stay ahead after a wrong clock was corrected.
    pub(super) fn accepts_until(&self) -> UnixMs {
        let clock = self.expires_at.0.saturating_sub(PARCEL_LIFE_MS);
        UnixMs(clock + EVENT_FUTURE_MS_MAX)
    }
}

#[derive(Debug)]
pub(super) struct Waiting {
    pub(super) written_at: UnixMs,
    pub(super) contents: Contents,
    /// Whether its statements have been given to the membership.
    pub(super) is_merged: bool,
}

#[derive(Debug, Default)]
struct Read {
    /// The connection on which the read runs, or `None` until it begins.
    connection: Option<ConnectionId>,
    /// When the wait for this read began.
    since_ms: u64,
    unread: BTreeSet<Address>,
    /// The addresses that were asked for, and whose parcels are not opened yet.
    asked: BTreeSet<Address>,
    /// The date of the latest version of each parcel.
    dates: BTreeMap<ParcelId, u64>,
    /// When all its parcels were opened.
    fetched_ms: Option<u64>,
    /// When the parcels' statements had been applied too.
    ended_ms: Option<u64>,
    /// Whether another process has written an own parcel since.
    has_seen_copy: bool,
}

impl Replica {
    pub(super) fn new(role: Role, now: Now) -> Self {
        Self {
            role,
            read: Read {
                since_ms: now.mono_ms,
                ..Read::default()
            },
            was_read_ms: None,
            own: OwnParcels::new(),
            sent: BTreeMap::new(),
            receipts: BTreeMap::new(),
            heads: BTreeMap::new(),
            head_receipts: BTreeMap::new(),
            waiting: BTreeMap::new(),
            requests: BTreeMap::new(),
            due: Vec::new(),
            due_since_ms: now.mono_ms,
            receipts_at_ms: 0,
        }
    }

    /// Makes the next connection read everything again. What the relay had stays known until then.
    pub(super) fn forget_read(&mut self, now: Now) {
        self.read = Read {
            since_ms: now.mono_ms,
            ..Read::default()
        };
        self.waiting.clear();
    }

    /// Returns whether the relay has not been read on this connection, or was last read a day ago.
    pub(super) fn is_read_due(&self, now: Now) -> bool {
        let ended_ms = self.read.ended_ms;
        self.read.connection.is_none()
            || ended_ms.is_some_and(|at_ms| at_ms + DAY_MS <= now.mono_ms)
    }

    pub(super) fn begin_read(
        &mut self,
        connection: Option<ConnectionId>,
        addresses: BTreeSet<Address>,
        now: Now,
    ) {
        self.forget_read(now);
        self.read.connection = connection;
        self.read.unread = addresses;
    }

    pub(super) fn is_read_on(&self, connection: ConnectionId) -> bool {
        self.read.connection == Some(connection)
    }

    /// Adds an address to the read, which then goes on even if it had ended.
    pub(super) fn add_unread(&mut self, address: Address, now: Now) {
        if self.read.ended_ms.take().is_some() {
            self.read.since_ms = now.mono_ms;
        }
        self.read.fetched_ms = None;
        self.read.asked.remove(&address);
        self.read.unread.insert(address);
    }

    pub(super) fn take_unread(&mut self) -> Option<Address> {
        self.read.connection?;
        let address = self.read.unread.pop_first()?;
        self.read.asked.insert(address);
        Some(address)
    }

    pub(super) fn record_sent(&mut self, label: ParcelLabel, id: EventId) {
        self.sent.insert(label.number, (label.created_at, id));
    }

    /// Whether an own parcel is the one that this process has last sent, or an earlier one.
    pub(super) fn has_sent(&self, label: ParcelLabel, id: EventId) -> bool {
        let sent = self.sent.get(&label.number);
        sent.is_some_and(|(date, sent)| id == *sent || label.created_at < *date)
    }

    /// Records that another process has written an own parcel. This counts only after the first
    /// fetch, because before it the relay may just be sending what it has stored.
    pub(super) fn record_copy(&mut self) {
        self.read.has_seen_copy |= self.is_fetched();
    }

    pub(super) fn has_seen_copy(&self) -> bool {
        self.read.has_seen_copy
    }

    /// Keeps a parcel unless a later one of its number has come. Returns whether it was kept.
    pub(super) fn add_parcel(&mut self, writer: Address, is_own: bool, parcel: Parcel) -> bool {
        let Parcel {
            label,
            contents,
            is_blank,
        } = parcel;
        let key = (writer, label.number);
        if self.read.dates.get(&key) >= Some(&label.created_at) {
            return false;
        }
        let written_at = UnixMs(label.created_at.saturating_mul(1_000));
        self.read.dates.insert(key, label.created_at);
        if is_own {
            self.own
                .insert(label.number, OwnParcel::new(label, contents.as_ref()));
        } else if label.number == HEAD && is_blank {
            self.heads.remove(&writer);
        } else if label.number == HEAD {
            let head = Head {
                written_at,
                expires_at: label.expires_at,
                opens_here: contents.is_some(),
            };
            self.heads.insert(writer, head);
            let receipts = contents.iter().flat_map(|it| it.receipts.iter().copied());
            self.head_receipts
                .insert(writer, Arc::new(receipts.collect()));
        }
        self.waiting.remove(&key);
        if let Some(contents) = contents.filter(|_| self.role != Role::Clear) {
            let is_merged = false;
            self.waiting.insert(
                key,
                Waiting {
                    written_at,
                    contents,
                    is_merged,
                },
            );
        }
        true
    }

    /// Keeps a request or a call, unless a later one has come.
    pub(super) fn add_request(&mut self, address: Address, parcel: Parcel) {
        let label = parcel.label;
        let key = (address, label.number);
        if label.number != REQUEST || self.read.dates.get(&key) >= Some(&label.created_at) {
            return;
        }
        self.read.dates.insert(key, label.created_at);
        let request = Request {
            parcel: OwnParcel::new(label, parcel.contents.as_ref()),
            is_blank: parcel.is_blank,
            unseen: parcel.contents.map(|it| it.events).unwrap_or_default(),
        };
        self.requests.insert(address, request);
    }

    /// Ends the fetch of an address, and forgets the parcels that the relay did not return.
    pub(super) fn end_fetch(&mut self, address: Address, is_own: bool) {
        self.read.asked.remove(&address);
        let has = |number: u8| self.read.dates.contains_key(&(address, number));
        if !has(REQUEST) {
            self.requests.remove(&address);
        }
        if is_own {
            self.own.retain(|number, _| has(*number));
        } else if !has(HEAD) {
            self.heads.remove(&address);
        }
    }

    /// Records the time if nothing is left to fetch.
    pub(super) fn record_fetched(&mut self, now: Now) {
        let read = &mut self.read;
        if read.connection.is_some() && read.unread.is_empty() && read.asked.is_empty() {
            read.fetched_ms.get_or_insert(now.mono_ms);
        }
    }

    pub(super) fn is_fetched(&self) -> bool {
        self.read.fetched_ms.is_some()
    }

    /// Returns whether the parcels may be used: all have arrived, and either no other relay is
    /// still being fetched, or the wait for the others is over.
    pub(super) fn is_ripe(&self, are_others_fetching: bool, now: Now) -> bool {
        let fetched_ms = self.read.fetched_ms;
        fetched_ms
            .is_some_and(|at_ms| !are_others_fetching || at_ms + OTHER_RELAYS_MS <= now.mono_ms)
    }

    /// Marks the read as ended. Returns `false` if it had already ended.
    pub(super) fn end_read(&mut self, now: Now) -> bool {
        let ends = self.read.ended_ms.is_none();
        if ends {
            self.read.ended_ms = Some(now.mono_ms);
            self.was_read_ms = Some(now.mono_ms);
        }
        ends
    }

    /// When the read on this connection ended.
    pub(super) fn read_ended_ms(&self) -> Option<u64> {
        self.read.ended_ms
    }

    /// Whether writing waits for this read.
    pub(super) fn is_awaited(&self, link: &Link, now: Now) -> bool {
        self.read.ended_ms.is_none()
            && !link.has_failed()
            && now.mono_ms < self.read.since_ms + ANSWER_MS
    }

    /// Returns whether the last read is recent enough to show what the relay has.
    pub(super) fn is_known(&self, now: Now) -> bool {
        self.was_read_ms
            .is_some_and(|at_ms| now.mono_ms < at_ms + EVIDENCE_MS)
    }

    /// Records that the relay has returned a parcel that was just written.
    pub(super) fn add_stored(&mut self, parcel: OwnParcel, now: Now) {
        if let Some(address) = parcel.address {
            let request = Request {
                is_blank: parcel.summary.is_none(),
                parcel,
                unseen: Vec::new(),
            };
            self.requests.insert(address, request);
            return;
        }
        if parcel.label.number == HEAD {
            self.receipts_at_ms = now.mono_ms + RECEIPTS_EVERY_MS;
        }
        // A copy of this profile may have overwritten it already.
        let key = parcel.label.number;
        if self
            .own
            .get(&key)
            .is_none_or(|it| it.label.created_at <= parcel.label.created_at)
        {
            self.own.insert(key, parcel);
        }
    }

    pub(super) fn release_receipts(&mut self) {
        self.receipts_at_ms = 0;
    }

    pub(super) fn plan(
        &mut self,
        wanted: Option<&Wanted>,
        invites: &Invites,
        calls: &Calls,
        now: Now,
    ) {
        if self.due.is_empty() {
            self.due_since_ms = now.mono_ms;
        }
        self.due = packing::plan(
            self.role,
            &self.own,
            wanted,
            self.receipts.values().copied().collect(),
            now.unix,
        );
        if let Some(wanted) = wanted.filter(|it| it.may_write() && self.role == Role::Use) {
            let request = self.plan_request(wanted, invites, now);
            self.due.extend(request);
        }
        if self.role == Role::Use {
            self.due.extend(calls.plan(&self.requests, now.unix));
        }
    }

    /// Plans this device's own request, or else a blank one. That comes after all other parcels, because a newcomer
    /// who finds it without her admission is told that the invite is no longer valid.
    fn plan_request(&self, wanted: &Wanted, invites: &Invites, now: Now) -> Option<Due> {
        if let Some(awaited) = &invites.awaited {
            let request = self.requests.get(&awaited.secret.key());
            let head = self.heads.get(&awaited.maker);
            if let Some(due) = awaited.plan(request, wanted.members.is_in, head, now.unix) {
                return Some(due);
            }
        }
        let is_last = self.due.iter().all(|due| due.urgency == Urgency::Receipts);
        let address = invites.find_unblanked(&self.requests).filter(|_| is_last)?;
        Some(Due {
            number: REQUEST,
            urgency: if wanted.is_awaited {
                Urgency::Post
            } else {
                Urgency::Erase
            },
            load: Load::Request(address),
        })
    }

    /// How far this device's request has come at this relay.
    pub(super) fn judge_request(&self, invites: &Invites, now: Now) -> Option<RequestState> {
        let awaited = invites.awaited.as_ref().filter(|_| self.is_known(now))?;
        let request = self.requests.get(&awaited.secret.key());
        if awaited.is_refused(request) {
            return Some(RequestState::Refused);
        }
        let has_maker = self.users(now).any(|(address, _)| address == awaited.maker);
        let is_deposited = self.due.is_empty() && awaited.is_deposited(request, now.unix);
        (has_maker && is_deposited).then_some(RequestState::Deposited)
    }

    /// Returns the most urgent parcel, and the time since which some parcel has been due.
    pub(super) fn next_due(&self, now: Now) -> Option<(&Due, u64)> {
        let is_ready =
            |due: &&Due| due.urgency > Urgency::Receipts || self.receipts_at_ms <= now.mono_ms;
        // Reverse, because `max_by_key` returns the last of equal elements.
        let due = self.due.iter().rev().filter(is_ready);
        Some((due.max_by_key(|due| due.urgency)?, self.due_since_ms))
    }

    /// The heads that were written within the last 28 days.
    pub(super) fn users(&self, now: Now) -> impl Iterator<Item = (Address, Head)> {
        let lives = now.unix.0 + 1..=now.unix.0 + LIFE_MS_MAX;
        let heads = self.heads.iter().map(|(address, head)| (*address, *head));
        heads.filter(move |(_, head)| lives.contains(&head.expires_at.0))
    }

    /// The events that a head's receipts name, one by one or by a whole own parcel.
    pub(super) fn list_confirmed<'a>(
        &'a self,
        receipts: &'a [EventId],
    ) -> impl Iterator<Item = EventId> {
        let summaries = self
            .own
            .values()
            .filter_map(|parcel| parcel.summary.as_ref());
        let whole = summaries.filter(|it| it.receipt.is_some_and(|id| receipts.contains(&id)));
        whole.flat_map(|it| &it.events).chain(receipts).copied()
    }

    /// Whether it has a waiting parcel of `writer` with this statement.
    pub(super) fn has_statement(&self, writer: Address, id: EventId) -> bool {
        let parcels = self.waiting.range((writer, 0)..=(writer, u8::MAX));
        parcels
            .flat_map(|(_, it)| &it.contents.events)
            .any(|event| event.id() == id)
    }

    /// Returns the events that the relay has given back in parcels sealed for the current devices.
    pub(super) fn deposited(&self, wanted: &Wanted, now: Now) -> impl Iterator<Item = EventId> {
        let sealed_for = Some(wanted.sealed_for);
        let parcels = self.own.values().filter(move |parcel| {
            parcel.label.expires_at > now.unix
                && parcel.summary.as_ref().map(|it| it.sealed_for) == sealed_for
        });
        parcels.flat_map(OwnParcel::events)
    }

    /// The times at which something may become due.
    pub(super) fn wakes_at_ms(&self) -> [Option<u64>; 3] {
        let read = match self.read.ended_ms {
            Some(at_ms) => at_ms + DAY_MS,
            None => self.read.since_ms + ANSWER_MS,
        };
        let receipts = (!self.due.is_empty()).then_some(self.receipts_at_ms);
        let ripe = self
            .read
            .fetched_ms
            .filter(|_| self.read.ended_ms.is_none() || !self.waiting.is_empty());
        [
            Some(read),
            receipts,
            ripe.map(|at_ms| at_ms + OTHER_RELAYS_MS),
        ]
    }
}
