//! One relay: its connection, the requests and parcels that are under way, and the pause after a failure.
//!
//! Must never believe an `OK`, nor keep more of what a relay sends than was asked for.

use std::{collections::BTreeMap, mem};

use kukuri_domain::{
    EventId, Now, SignedEvent, TopicId, UnixMs, limits::EVENT_FUTURE_MS_MAX, mailbox::Address,
};
use kukuri_ports::{FETCHED_PARCELS_MAX, FromRelay, ParcelFilter, RelayError, RequestId, ToRelay};
use serde::{Deserialize, Serialize};

use super::{ConnectionId, Effect, UnsealedParcel, budget::Budget, packing::OwnParcel};
use crate::safeguard::Safeguard;

/// How long a relay may be silent while it owes an answer, in milliseconds.
pub const ANSWER_MS: u64 = 15_000;

/// The silence after which a ping is sent, in milliseconds.
const PING_MS: u64 = 60_000;

/// The pause after a failure, in milliseconds. It doubles up to the maximum.
const PAUSE_MS: u64 = 15_000;
const PAUSE_MS_MAX: u64 = 60 * 60_000;

/// A connection that lasts so long ends the doubling, in milliseconds. Each new one reads everything again.
const STEADY_MS: u64 = 15 * 60_000;

/// Fetches that one connection has at once.
const FETCHES_MAX: usize = 8;

/// Parcels that an address may send in a minute. Beyond that it is left out until its topic's next read.
const LIVE_PER_MINUTE_MAX: usize = 60;
const MINUTE_MS: u64 = 60_000;

/// Bytes that may fit no request before the connection fails.
const STRAY_BYTES_MAX: usize = 1 << 20;

/// What a short message that fits no request counts, in bytes.
const STRAY_BYTES_LEAST: usize = 100;

/// What a relay last did.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outcome {
    /// When it last answered a fetch.
    pub read_at: Option<UnixMs>,
    /// When it last gave back a parcel that it had been sent.
    pub stored_at: Option<UnixMs>,
    /// Its last failure with the time, unless it has recovered.
    pub failure: Option<(RelayError, UnixMs)>,
}

impl Outcome {
    /// Adds what an earlier run of the node has seen. Its failure stands until the relay answers.
    pub fn after(self, earlier: Self) -> Self {
        Self {
            failure: self
                .failure
                .or(earlier.failure.filter(|_| self.read_at.is_none())),
            read_at: self.read_at.or(earlier.read_at),
            stored_at: self.stored_at.or(earlier.stored_at),
        }
    }
}

/// What a relay's message means for one topic.
#[derive(Debug)]
pub(super) enum Report {
    /// All parcels of an address.
    Fetched(Address, Vec<SignedEvent>),
    /// The relay has put off the fetch of an address.
    NotFetched(Address),
    /// A parcel that was written just now.
    Live(SignedEvent),
    /// The relay has given back an own parcel.
    Stored(OwnParcel),
}

/// A parcel that is being sealed.
#[derive(Debug)]
pub(super) struct Sealing {
    pub(super) topic: TopicId,
    /// The version of the topic's members for which it is sealed.
    pub(super) version: u64,
    parcel: OwnParcel,
}

#[derive(Debug, Default)]
pub(super) struct Link {
    connection: Option<Connection>,
    budget: Budget,
    /// The last pause, and its end.
    pause_ms: u64,
    dials_at_ms: u64,
    /// Whether it has failed, and has answered no fetch since. Nothing waits for such a relay.
    has_failed: bool,
    /// When its last connection opened, if the clocks differed then.
    clock_differed_at: Option<UnixMs>,
    outcome: Outcome,
    shown_failure: Option<RelayError>,
}

#[derive(Debug, Default)]
struct Connection {
    id: ConnectionId,
    dialled_ms: u64,
    is_open: bool,
    /// The relay's time, and the monotonic time at which it was told.
    relay_clock: Option<(UnixMs, u64)>,
    /// When the relay last answered, or began to owe an answer.
    heard_ms: u64,
    is_pinged: bool,
    last_request: RequestId,
    subscription: Option<RequestId>,
    subscribed: BTreeMap<Address, TopicId>,
    /// For each address, the start of its minute and the parcels since.
    live: BTreeMap<Address, (u64, usize)>,
    muted: BTreeMap<Address, TopicId>,
    fetches: BTreeMap<RequestId, Fetch>,
    sealing: Option<Sealing>,
    /// In the order of sending.
    deposits: Vec<Deposit>,
    stray_bytes: usize,
    /// Whether the last message said `rate-limited`.
    is_rate_limited: bool,
    outbox: Vec<ToRelay>,
}

#[derive(Debug)]
struct Fetch {
    topic: TopicId,
    address: Address,
    parcels: Vec<SignedEvent>,
}

#[derive(Debug)]
struct Deposit {
    topic: TopicId,
    parcel: OwnParcel,
    event: SignedEvent,
    /// The request that asks for it, once the relay has said `OK`.
    read_back: Option<RequestId>,
    is_back: bool,
}

type Received = Result<Option<(TopicId, Report)>, RelayError>;

impl Link {
    pub(super) fn connection(&self) -> Option<ConnectionId> {
        self.connection.as_ref().map(|connection| connection.id)
    }

    pub(super) fn is_open(&self) -> bool {
        self.connection.as_ref().is_some_and(|it| it.is_open)
    }

    pub(super) fn has_failed(&self) -> bool {
        self.has_failed
    }

    pub(super) fn budget(&self) -> &Budget {
        &self.budget
    }

    pub(super) fn outcome(&self) -> &Outcome {
        &self.outcome
    }

    pub(super) fn may_dial(&self, now: Now) -> bool {
        self.connection.is_none() && self.dials_at_ms <= now.mono_ms
    }

    pub(super) fn dial(&mut self, id: ConnectionId, now: Now) {
        self.connection = Some(Connection {
            id,
            dialled_ms: now.mono_ms,
            heard_ms: now.mono_ms,
            ..Connection::default()
        });
    }

    pub(super) fn open(&mut self, relay_time: Option<UnixMs>, now: Now) {
        let Some(connection) = &mut self.connection else {
            return;
        };
        connection.is_open = true;
        connection.heard_ms = now.mono_ms;
        connection.relay_clock = relay_time.map(|time| (time, now.mono_ms));
        self.clock_differed_at = connection.clock_differs(now).then_some(now.unix);
        if self.clock_differs() {
            self.clear_failure();
        }
    }

    /// Whether one of the two clocks is wrong. The relay is still read and written, since it may be the relay's.
    pub(super) fn clock_differs(&self) -> bool {
        self.clock_differed_at.is_some()
    }

    /// Whether this device's clock has become right or wrong since the connection opened.
    pub(super) fn was_clock_set(&self, now: Now) -> bool {
        let connection = self.connection.as_ref().filter(|it| it.is_open);
        connection.is_some_and(|it| it.clock_differs(now) != self.clock_differs())
    }

    /// Forgets the last failure. A difference of the clocks stays.
    fn clear_failure(&mut self) {
        self.outcome.failure = self
            .clock_differed_at
            .map(|at| (RelayError::ClockDiffers, at));
    }

    pub(super) fn close(&mut self) -> Option<ConnectionId> {
        self.connection.take().map(|connection| connection.id)
    }

    pub(super) fn fail(&mut self, error: RelayError, now: Now) {
        let dialled_ms = self.connection.as_ref().map(|it| it.dialled_ms);
        if dialled_ms.is_some_and(|at_ms| at_ms + STEADY_MS <= now.mono_ms) {
            self.pause_ms = 0;
        }
        self.pause_ms = (2 * self.pause_ms).clamp(PAUSE_MS, PAUSE_MS_MAX);
        self.dials_at_ms = now.mono_ms + self.pause_ms;
        self.has_failed = true;
        self.outcome.failure = Some((error, now.unix));
    }

    pub(super) fn end_pause(&mut self) {
        self.pause_ms = 0;
        self.dials_at_ms = 0;
        self.has_failed = false;
    }

    /// Whether it has owed an answer for too long.
    pub(super) fn is_silent(&self, now: Now) -> bool {
        let connection = self.connection.as_ref();
        connection.is_some_and(|it| it.owes_answer() && it.heard_ms + ANSWER_MS <= now.mono_ms)
    }

    pub(super) fn may_ask(&self, now: Now) -> bool {
        self.is_open() && self.budget.paused_until_ms() <= now.mono_ms
    }

    /// Replaces the subscription if its addresses are others.
    pub(super) fn subscribe(&mut self, mut addresses: BTreeMap<Address, TopicId>) {
        let Some(connection) = &mut self.connection else {
            return;
        };
        addresses.retain(|address, _| !connection.muted.contains_key(address));
        if addresses == connection.subscribed {
            return;
        }
        let old = connection.subscription.take();
        if !addresses.is_empty() {
            let filter = ParcelFilter::Live(addresses.keys().copied().collect());
            connection.subscription = Some(connection.request(filter));
        }
        connection.outbox.extend(old.map(ToRelay::Close));
        connection.subscribed = addresses;
        // Some relays answer with all that they have stored.
        connection.live.clear();
    }

    pub(super) fn unmute(&mut self, topic: TopicId) {
        if let Some(connection) = &mut self.connection {
            connection.muted.retain(|_, its| *its != topic);
        }
    }

    pub(super) fn may_fetch(&self) -> bool {
        let connection = self.connection.as_ref();
        connection.is_some_and(|it| it.fetches.len() < FETCHES_MAX)
    }

    pub(super) fn fetch(&mut self, topic: TopicId, address: Address, now: Now) {
        let Some(connection) = &mut self.connection else {
            return;
        };
        connection.expect_answer(now);
        let request = connection.request(ParcelFilter::Stored(address));
        let fetch = Fetch {
            topic,
            address,
            parcels: Vec::new(),
        };
        connection.fetches.insert(request, fetch);
    }

    pub(super) fn may_seal(&self) -> bool {
        let connection = self.connection.as_ref();
        connection.is_some_and(|it| it.is_open && it.sealing.is_none())
    }

    /// Whether a parcel of this topic is on its way.
    pub(super) fn is_writing(&self, topic: TopicId) -> bool {
        self.connection.as_ref().is_some_and(|it| {
            it.sealing
                .as_ref()
                .is_some_and(|sealing| sealing.topic == topic)
                || it.deposits.iter().any(|deposit| deposit.topic == topic)
        })
    }

    pub(super) fn begin_sealing(
        &mut self,
        topic: TopicId,
        version: u64,
        unsealed: &UnsealedParcel,
    ) -> Option<ConnectionId> {
        let connection = self.connection.as_mut()?;
        let contents = (!unsealed.readers.is_empty()).then_some(&unsealed.contents);
        connection.sealing = Some(Sealing {
            topic,
            version,
            parcel: OwnParcel::new(unsealed.label, contents),
        });
        Some(connection.id)
    }

    pub(super) fn take_sealing(&mut self) -> Option<Sealing> {
        self.connection.as_mut()?.sealing.take()
    }

    pub(super) fn deposit(&mut self, sealing: Sealing, event: SignedEvent, now: Now) {
        let Some(connection) = &mut self.connection else {
            return;
        };
        self.budget.spend(now.mono_ms);
        connection.expect_answer(now);
        connection.outbox.push(ToRelay::Event(event.clone()));
        connection.deposits.push(Deposit {
            topic: sealing.topic,
            parcel: sealing.parcel,
            event,
            read_back: None,
            is_back: false,
        });
    }

    /// Takes a message. An error ends the connection.
    pub(super) fn receive(&mut self, message: FromRelay, now: Now) -> Received {
        let Some(connection) = &mut self.connection else {
            return Ok(None);
        };
        let heard_ms = mem::replace(&mut connection.heard_ms, now.mono_ms);
        let stray_bytes = connection.stray_bytes;
        let received = match message {
            FromRelay::Event(request, event) => Ok(connection.take_event(request, event, now)),
            FromRelay::End(request) => connection.end_request(request),
            FromRelay::Accepted(id) => Ok(connection.ask_back(id)),
            FromRelay::Rejected(id, reason) => connection.take_rejection(id, &reason),
            FromRelay::Closed(request, reason) => connection.take_closing(request, &reason),
            FromRelay::Pong => {
                connection.is_pinged = false;
                Ok(None)
            }
            FromRelay::Other(bytes) => Ok(connection.count_stray(bytes)),
        };
        if connection.stray_bytes > stray_bytes {
            connection.heard_ms = heard_ms;
        }
        if connection.stray_bytes > STRAY_BYTES_MAX {
            return Err(RelayError::Flooding);
        }
        if mem::take(&mut connection.is_rate_limited) {
            self.budget.pause(now.mono_ms);
            self.outcome.failure = Some((RelayError::RateLimited, now.unix));
        }
        match &received {
            Ok(Some((_, Report::Fetched(..)))) => {
                self.has_failed = false;
                self.outcome.read_at = Some(now.unix);
            }
            Ok(Some((_, Report::Stored(_)))) => {
                self.outcome.stored_at = Some(now.unix);
                self.clear_failure();
            }
            _ => {}
        }
        received
    }

    /// Sends a ping that is due. `is_done` says that all is read and written. Returns whether the relay has
    /// failed or recovered since the last call.
    pub(super) fn review(&mut self, is_done: bool, now: Now) -> bool {
        if let Some(connection) = self.connection.as_mut().filter(|it| !it.owes_answer()) {
            if connection.heard_ms + PING_MS <= now.mono_ms {
                connection.expect_answer(now);
                connection.is_pinged = true;
                connection.outbox.push(ToRelay::Ping);
            }
            if is_done && self.may_ask(now) {
                self.clear_failure();
            }
        }
        let failure = self.outcome.failure.as_ref().map(|(error, _)| error);
        let has_changed = failure != self.shown_failure.as_ref();
        if has_changed {
            self.shown_failure = failure.cloned();
        }
        has_changed
    }

    pub(super) fn take_messages(&mut self) -> Vec<Effect> {
        let Some(Connection { id, outbox, .. }) = &mut self.connection else {
            return Vec::new();
        };
        let messages = outbox.drain(..);
        messages.map(|message| Effect::Send(*id, message)).collect()
    }

    pub(super) fn wakes_at_ms(&self, now: Now) -> Option<u64> {
        let next_ms = match &self.connection {
            None => self.dials_at_ms,
            Some(connection) if connection.owes_answer() => connection.heard_ms + ANSWER_MS,
            Some(connection) => connection.heard_ms + PING_MS,
        };
        let times = [next_ms, self.budget.paused_until_ms()].into_iter();
        times.filter(|at_ms| *at_ms > now.mono_ms).min()
    }
}

impl Connection {
    fn owes_answer(&self) -> bool {
        !self.is_open || self.is_pinged || !self.fetches.is_empty() || !self.deposits.is_empty()
    }

    fn clock_differs(&self, now: Now) -> bool {
        self.relay_clock.is_some_and(|(time, told_ms)| {
            let relay_now_ms = time.0.saturating_add(now.mono_ms - told_ms);
            relay_now_ms.abs_diff(now.unix.0) > EVENT_FUTURE_MS_MAX
        })
    }

    fn expect_answer(&mut self, now: Now) {
        if !self.owes_answer() {
            self.heard_ms = now.mono_ms;
        }
    }

    fn request(&mut self, filter: ParcelFilter) -> RequestId {
        self.last_request += 1;
        self.outbox
            .push(ToRelay::Request(self.last_request, filter));
        self.last_request
    }

    fn take_event(
        &mut self,
        request: RequestId,
        event: SignedEvent,
        now: Now,
    ) -> Option<(TopicId, Report)> {
        let address = event.author();
        let mut deposits = self.deposits.iter_mut();
        if let Some(fetch) = self.fetches.get_mut(&request) {
            if fetch.address == address && fetch.parcels.len() < FETCHED_PARCELS_MAX {
                fetch.parcels.push(event);
                return None;
            }
        } else if let Some(deposit) = deposits.find(|it| it.read_back == Some(request)) {
            if deposit.event == event && !deposit.is_back {
                deposit.is_back = true;
                return None;
            }
        } else if let Some(&topic) = self.subscribed.get(&address) {
            let (since_ms, count) = self.live.entry(address).or_default();
            if *count == 0 || *since_ms + MINUTE_MS <= now.mono_ms {
                *since_ms = now.mono_ms;
                *count = 0;
            }
            *count += 1;
            if *count <= LIVE_PER_MINUTE_MAX {
                return Some((topic, Report::Live(event)));
            }
            self.muted.insert(address, topic);
            return None;
        }
        self.count_stray(event.encoded_len())
    }

    fn end_request(&mut self, request: RequestId) -> Received {
        if let Some(fetch) = self.fetches.remove(&request) {
            self.outbox.push(ToRelay::Close(request));
            let report = Report::Fetched(fetch.address, fetch.parcels);
            return Ok(Some((fetch.topic, report)));
        }
        let is_meant = |deposit: &Deposit| deposit.read_back == Some(request);
        match self.take_deposit(is_meant) {
            Some(deposit) if deposit.is_back => {
                self.outbox.push(ToRelay::Close(request));
                Ok(Some((deposit.topic, Report::Stored(deposit.parcel))))
            }
            Some(_) => Err(RelayError::NotKept),
            None => Ok(self.count_stray(0)),
        }
    }

    /// Asks for a parcel that the relay has accepted.
    fn ask_back(&mut self, id: EventId) -> Option<(TopicId, Report)> {
        let is_meant = |deposit: &Deposit| deposit.event.id() == id && deposit.read_back.is_none();
        if !Safeguard::ReadParcelsBack.is_on() {
            let deposit = self.take_deposit(is_meant)?;
            return Some((deposit.topic, Report::Stored(deposit.parcel)));
        }
        let Some(at) = self.deposits.iter().position(is_meant) else {
            return self.count_stray(0);
        };
        self.deposits[at].read_back = Some(self.request(ParcelFilter::Id(id)));
        None
    }

    /// Without an id, the relay means the oldest parcel that has no answer.
    fn take_rejection(&mut self, id: Option<EventId>, reason: &str) -> Received {
        let is_meant = |deposit: &Deposit| {
            deposit.read_back.is_none() && id.is_none_or(|id| id == deposit.event.id())
        };
        if self.take_deposit(is_meant).is_none() {
            return Ok(self.count_stray(reason.len()));
        }
        self.take_refusal(reason)?;
        Ok(None)
    }

    fn take_closing(&mut self, request: RequestId, reason: &str) -> Received {
        if self.subscription == Some(request) {
            // Parcels may be missed from now on, so everything has to be read again.
            return Err(RelayError::from_refusal(reason));
        }
        let fetch = self.fetches.remove(&request);
        let deposit = self.take_deposit(|deposit| deposit.read_back == Some(request));
        if fetch.is_none() && deposit.is_none() {
            // Some relays confirm a `CLOSE`.
            return Ok(self.count_stray(reason.len()));
        }
        self.take_refusal(reason)?;
        Ok(fetch.map(|fetch| (fetch.topic, Report::NotFetched(fetch.address))))
    }

    /// Every refusal is a failure, except `rate-limited`.
    fn take_refusal(&mut self, reason: &str) -> Result<(), RelayError> {
        match RelayError::from_refusal(reason) {
            RelayError::RateLimited => self.is_rate_limited = true,
            error => return Err(error),
        }
        Ok(())
    }

    fn take_deposit(&mut self, is_meant: impl Fn(&Deposit) -> bool) -> Option<Deposit> {
        let at = self.deposits.iter().position(is_meant)?;
        Some(self.deposits.remove(at))
    }

    fn count_stray(&mut self, bytes: usize) -> Option<(TopicId, Report)> {
        self.stray_bytes += bytes.max(STRAY_BYTES_LEAST);
        None
    }
}
