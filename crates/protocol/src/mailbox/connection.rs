//! One connection to a relay, with the requests and parcels that are in flight and their deadlines.
//!
//! Must never take an `OK` as proof that a parcel is stored, nor keep more of what a relay sends
//! than was requested.

use std::{collections::BTreeMap, mem};

use kukuri_domain::{EventId, SignedEvent, TopicId, mailbox::Address};
use kukuri_ports::{FETCHED_PARCELS_MAX, FromRelay, ParcelFilter, RelayError, RequestId, ToRelay};

use super::packing::OwnParcel;
use crate::safeguard::Safeguard;

/// How long a relay may take for the handshake, for a pong, and for the next part of a fetch, in milliseconds.
pub const ANSWER_MS: u64 = 15_000;

/// The time that a relay may take to store a parcel while it answers pings, in milliseconds.
const STORE_MS: u64 = 90_000;

/// The time that a relay has left after a `NOTICE`, which may have been its refusal, in
/// milliseconds.
const AFTER_NOTICE_MS: u64 = 5_000;

/// The silence after which a ping is sent, in milliseconds. Proxies cut a connection after 30 or 60 s.
const PING_MS: u64 = 25_000;

/// The silence after which a ping is sent while a parcel is in flight, in milliseconds.
const PING_WHILE_STORING_MS: u64 = 5_000;

/// The pauses between requests for a parcel that the relay has accepted but not yet returned, in
/// milliseconds.
const ASK_AGAIN_MS: [u64; 4] = [500, 1_000, 2_000, 4_000];

/// The silence after which the first requests are sent once more, in milliseconds.
const REPEAT_MS: u64 = 3_000;

/// The most concurrent fetches on one connection.
const FETCHES_MAX: usize = 8;

/// The most live parcels from one address in a minute. Beyond that, the address is unsubscribed
/// until its topic's next read.
const LIVE_PER_MINUTE_MAX: usize = 60;
const MINUTE_MS: u64 = 60_000;

/// The most unrequested bytes that a relay may send within `STRAY_WITHIN_MS` before the connection
/// fails.
const STRAY_BYTES_MAX: usize = 1 << 20;
const STRAY_WITHIN_MS: u64 = 10 * MINUTE_MS;

/// The least that an unrequested message counts towards that limit, in bytes.
const STRAY_BYTES_LEAST: usize = 100;

/// What a relay's message or its silence means for one topic.
#[derive(Debug)]
pub(super) enum Report {
    /// All parcels of an address.
    Fetched(Address, Vec<SignedEvent>),
    /// The relay has refused the fetch of an address as rate-limited.
    NotFetched(Address),
    /// A parcel that was written just now.
    Live(SignedEvent),
    /// The relay has returned an own parcel, which proves that it is stored.
    Stored(OwnParcel),
    /// The relay did not store an own parcel. Reading continues.
    NotStored(RelayError),
}

#[derive(Debug, Default)]
pub(super) struct Connection {
    /// When the relay last sent something that was asked for.
    heard_ms: u64,
    /// When the unanswered ping was sent.
    pinged_ms: Option<u64>,
    last_request: RequestId,
    /// Some relays lose what they get right after the handshake. These are the requests before the first answer, with
    /// the time at which they are repeated.
    opening: Option<(BTreeMap<RequestId, ParcelFilter>, u64)>,
    subscription: Option<RequestId>,
    subscribed: BTreeMap<Address, TopicId>,
    live: BTreeMap<Address, Count>,
    muted: BTreeMap<Address, TopicId>,
    fetches: BTreeMap<RequestId, Fetch>,
    /// The deadline of all fetches, which any progress extends. They share it because on a slow
    /// line they wait for each other.
    fetches_fail_ms: u64,
    /// The last `NOTICE` since that progress.
    notice: Option<RelayError>,
    /// The parcels in flight, in the order of sending.
    deposits: Vec<Deposit>,
    stray: Count,
    outbox: Vec<ToRelay>,
    reports: Vec<(TopicId, Report)>,
}

/// A counter that resets after a period.
#[derive(Debug, Default)]
struct Count {
    ends_ms: u64,
    sum: usize,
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
    stage: Stage,
    /// The number of requests for it that returned nothing.
    misses: usize,
    fails_ms: u64,
    /// The `NOTICE` that came in place of its `OK`.
    notice: Option<RelayError>,
}

/// What a deposit waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// The relay's `OK`.
    Sent,
    /// The parcel itself, in answer to this request.
    Asked(RequestId),
    /// The end of that request.
    Back(RequestId),
    /// The time to ask again.
    Missed { until_ms: u64 },
}

impl Count {
    /// Adds to the sum, and returns it.
    fn add(&mut self, amount: usize, span_ms: u64, now_ms: u64) -> usize {
        if self.ends_ms <= now_ms {
            self.ends_ms = now_ms + span_ms;
            self.sum = 0;
        }
        self.sum += amount;
        self.sum
    }
}

impl Deposit {
    fn is_asked_by(&self, request: RequestId) -> bool {
        [Stage::Asked(request), Stage::Back(request)].contains(&self.stage)
    }
}

impl Connection {
    /// Creates the state of a connection whose handshake is done.
    pub(super) fn new(now_ms: u64) -> Self {
        Self {
            heard_ms: now_ms,
            opening: Some((BTreeMap::new(), now_ms + REPEAT_MS)),
            ..Self::default()
        }
    }

    /// Replaces the subscription if its addresses have changed.
    pub(super) fn subscribe(&mut self, mut addresses: BTreeMap<Address, TopicId>) {
        addresses.retain(|address, _| !self.muted.contains_key(address));
        if addresses == self.subscribed {
            return;
        }
        let old = self.subscription.take();
        if !addresses.is_empty() {
            let filter = ParcelFilter::Live(addresses.keys().copied().collect());
            self.subscription = Some(self.request(filter));
        }
        self.outbox.extend(old.map(ToRelay::Close));
        self.subscribed = addresses;
        // Reset the counters, because some relays answer a subscription with all their stored
        // parcels.
        self.live.clear();
    }

    pub(super) fn unmute(&mut self, topic: TopicId) {
        self.muted.retain(|_, its| *its != topic);
    }

    pub(super) fn may_fetch(&self) -> bool {
        self.fetches.len() < FETCHES_MAX
    }

    /// Asks for those parcels of an address that `filter` selects.
    pub(super) fn fetch(
        &mut self,
        topic: TopicId,
        address: Address,
        filter: ParcelFilter,
        now_ms: u64,
    ) {
        if self.fetches.is_empty() {
            self.record_progress(now_ms);
        }
        let request = self.request(filter);
        let fetch = Fetch {
            topic,
            address,
            parcels: Vec::new(),
        };
        self.fetches.insert(request, fetch);
    }

    pub(super) fn deposit(
        &mut self,
        topic: TopicId,
        parcel: OwnParcel,
        event: SignedEvent,
        now_ms: u64,
    ) {
        if self.is_idle() {
            self.heard_ms = now_ms;
        }
        self.outbox.push(ToRelay::Event(event.clone()));
        self.deposits.push(Deposit {
            topic,
            parcel,
            event,
            stage: Stage::Sent,
            misses: 0,
            fails_ms: now_ms + STORE_MS,
            notice: None,
        });
    }

    /// Whether a parcel of this topic is on its way.
    pub(super) fn is_storing(&self, topic: TopicId) -> bool {
        self.deposits.iter().any(|deposit| deposit.topic == topic)
    }

    /// Returns whether no ping, fetch or deposit is waiting for an answer.
    pub(super) fn is_idle(&self) -> bool {
        self.pinged_ms.is_none() && self.fetches.is_empty() && self.deposits.is_empty()
    }

    /// Takes a message. An error ends the connection.
    pub(super) fn receive(&mut self, message: FromRelay, now_ms: u64) -> Result<(), RelayError> {
        if let FromRelay::Event(request, _)
        | FromRelay::End(request)
        | FromRelay::Closed(request, _) = message
        {
            self.repeat_requests_before(request);
        }
        let (was_asked_for, bytes) = match message {
            FromRelay::Event(request, event) => {
                let bytes = event.encoded_len();
                (self.take_event(request, event, now_ms), bytes)
            }
            FromRelay::End(request) => (self.end_request(request, now_ms), 0),
            FromRelay::Accepted(id) => (self.ask_back(id, now_ms), 0),
            FromRelay::Rejected(id, reason) => (self.take_rejection(id, &reason), reason.len()),
            FromRelay::Closed(request, reason) => {
                (self.take_closing(request, &reason)?, reason.len())
            }
            FromRelay::Notice(text) => {
                self.take_notice(&text, now_ms);
                (false, text.len())
            }
            FromRelay::Pong => (self.pinged_ms.take().is_some(), 0),
            FromRelay::Other(bytes) => (false, bytes),
        };
        if was_asked_for {
            self.heard_ms = now_ms;
        } else if self
            .stray
            .add(bytes.max(STRAY_BYTES_LEAST), STRAY_WITHIN_MS, now_ms)
            > STRAY_BYTES_MAX
        {
            return Err(RelayError::Flooding);
        }
        Ok(())
    }

    /// Does what is due. An error ends the connection.
    pub(super) fn advance(&mut self, now_ms: u64) -> Result<(), RelayError> {
        if !self.fetches.is_empty() && self.fetches_fail_ms <= now_ms {
            return Err(self.notice.take().unwrap_or(RelayError::Silent));
        }
        if self.pings_or_fails_ms() <= now_ms {
            if self.pinged_ms.replace(now_ms).is_some() {
                return Err(RelayError::Silent);
            }
            self.outbox.push(ToRelay::Ping);
        }
        if self
            .opening
            .as_ref()
            .is_some_and(|(_, at_ms)| *at_ms <= now_ms)
        {
            self.repeat_requests_before(RequestId::MAX);
        }
        for mut deposit in mem::take(&mut self.deposits) {
            if deposit.fails_ms <= now_ms {
                let error = deposit.notice.unwrap_or(RelayError::Silent);
                self.reports.push((deposit.topic, Report::NotStored(error)));
                continue;
            }
            if matches!(deposit.stage, Stage::Missed { until_ms } if until_ms <= now_ms) {
                deposit.stage = Stage::Asked(self.request(ParcelFilter::Id(deposit.event.id())));
            }
            self.deposits.push(deposit);
        }
        Ok(())
    }

    /// Returns when [`advance`](Self::advance) must be called next.
    pub(super) fn wakes_at_ms(&self) -> u64 {
        let of_deposits = self.deposits.iter().map(|deposit| match deposit.stage {
            Stage::Missed { until_ms } => until_ms.min(deposit.fails_ms),
            _ => deposit.fails_ms,
        });
        let of_fetches = (!self.fetches.is_empty()).then_some(self.fetches_fail_ms);
        let of_opening = self.opening.as_ref().map(|(_, at_ms)| *at_ms);
        let times = of_deposits.chain(of_fetches).chain(of_opening);
        times.fold(self.pings_or_fails_ms(), u64::min)
    }

    pub(super) fn take_messages(&mut self) -> Vec<ToRelay> {
        mem::take(&mut self.outbox)
    }

    pub(super) fn take_reports(&mut self) -> Vec<(TopicId, Report)> {
        mem::take(&mut self.reports)
    }

    /// Returns when to send a ping, or when an unanswered one fails. Any answer extends that
    /// deadline, because on a slow line a pong waits behind parcels.
    fn pings_or_fails_ms(&self) -> u64 {
        match self.pinged_ms {
            Some(at_ms) => at_ms.max(self.heard_ms) + ANSWER_MS,
            None if self.deposits.is_empty() => self.heard_ms + PING_MS,
            None => self.heard_ms + PING_WHILE_STORING_MS,
        }
    }

    fn request(&mut self, filter: ParcelFilter) -> RequestId {
        self.last_request += 1;
        if let Some((requests, _)) = &mut self.opening {
            requests.insert(self.last_request, filter.clone());
        }
        self.outbox
            .push(ToRelay::Request(self.last_request, filter));
        self.last_request
    }

    /// Ends the opening phase. Relays answer in order, so the open requests before `answered` may
    /// have been lost, and are sent again.
    fn repeat_requests_before(&mut self, answered: RequestId) {
        for (request, filter) in self
            .opening
            .take()
            .into_iter()
            .flat_map(|(requests, _)| requests)
        {
            let is_open = self.subscription == Some(request) || self.fetches.contains_key(&request);
            if request < answered && is_open {
                self.outbox.push(ToRelay::Request(request, filter));
            }
        }
    }

    fn record_progress(&mut self, now_ms: u64) {
        self.fetches_fail_ms = now_ms + ANSWER_MS;
        self.notice = None;
    }

    // Handles an event. Like the following methods, it returns whether the message was requested.

    fn take_event(&mut self, request: RequestId, event: SignedEvent, now_ms: u64) -> bool {
        let address = event.author();
        if let Some(fetch) = self.fetches.get_mut(&request) {
            let fits = fetch.address == address && fetch.parcels.len() < FETCHED_PARCELS_MAX;
            if fits {
                fetch.parcels.push(event);
                self.record_progress(now_ms);
            }
            return fits;
        }
        if let Some(deposit) = self.deposits.iter_mut().find(|it| it.is_asked_by(request)) {
            let fits = deposit.event == event && deposit.stage == Stage::Asked(request);
            if fits {
                deposit.stage = Stage::Back(request);
            }
            return fits;
        }
        let Some(&topic) = self.subscribed.get(&address) else {
            return false;
        };
        if self
            .live
            .entry(address)
            .or_default()
            .add(1, MINUTE_MS, now_ms)
            <= LIVE_PER_MINUTE_MAX
        {
            self.reports.push((topic, Report::Live(event)));
        } else {
            self.muted.insert(address, topic);
        }
        true
    }

    fn end_request(&mut self, request: RequestId, now_ms: u64) -> bool {
        if let Some(fetch) = self.fetches.remove(&request) {
            self.record_progress(now_ms);
            self.reports
                .push((fetch.topic, Report::Fetched(fetch.address, fetch.parcels)));
        } else if let Some(mut deposit) = self.take_deposit(|it| it.is_asked_by(request)) {
            match (deposit.stage, ASK_AGAIN_MS.get(deposit.misses)) {
                (Stage::Back(_), _) => self
                    .reports
                    .push((deposit.topic, Report::Stored(deposit.parcel))),
                (_, None) => self
                    .reports
                    .push((deposit.topic, Report::NotStored(RelayError::NotKept))),
                (_, Some(pause_ms)) => {
                    deposit.misses += 1;
                    deposit.stage = Stage::Missed {
                        until_ms: now_ms + pause_ms,
                    };
                    self.deposits.push(deposit);
                }
            }
        } else {
            return false;
        }
        self.outbox.push(ToRelay::Close(request));
        true
    }

    /// Asks for a parcel that the relay has accepted.
    fn ask_back(&mut self, id: EventId, now_ms: u64) -> bool {
        let Some(mut deposit) =
            self.take_deposit(|it| it.event.id() == id && it.stage == Stage::Sent)
        else {
            return false;
        };
        if !Safeguard::ReadParcelsBack.is_on() {
            self.reports
                .push((deposit.topic, Report::Stored(deposit.parcel)));
            return true;
        }
        deposit.stage = Stage::Asked(self.request(ParcelFilter::Id(id)));
        deposit.fails_ms = now_ms + STORE_MS;
        deposit.notice = None;
        self.deposits.push(deposit);
        true
    }

    /// Handles a rejection. One without an id refers to the oldest unanswered parcel.
    fn take_rejection(&mut self, id: Option<EventId>, reason: &str) -> bool {
        let is_meant =
            |it: &Deposit| it.stage == Stage::Sent && id.is_none_or(|id| id == it.event.id());
        self.refuse_deposit(is_meant, reason)
    }

    fn take_closing(&mut self, request: RequestId, reason: &str) -> Result<bool, RelayError> {
        let error = RelayError::from_refusal(reason);
        if self.subscription == Some(request) {
            // Parcels may be missed from now on, so everything has to be read again.
            return Err(error);
        }
        match self.fetches.remove(&request) {
            Some(fetch) if error == RelayError::RateLimited => {
                self.reports
                    .push((fetch.topic, Report::NotFetched(fetch.address)));
                Ok(true)
            }
            Some(_) => Err(error),
            // Some relays confirm a `CLOSE`.
            None => Ok(self.refuse_deposit(|it| it.is_asked_by(request), reason)),
        }
    }

    /// Records a `NOTICE`. If a parcel or a fetch then gets no answer, the notice counts as its
    /// refusal.
    fn take_notice(&mut self, text: &str, now_ms: u64) {
        let error = RelayError::from_refusal(text);
        let mut deposits = self.deposits.iter_mut();
        match deposits.find(|it| it.stage == Stage::Sent && it.notice.is_none()) {
            Some(deposit) => {
                deposit.notice = Some(error);
                deposit.fails_ms = deposit.fails_ms.min(now_ms + AFTER_NOTICE_MS);
            }
            None => self.notice = Some(error),
        }
    }

    fn refuse_deposit(&mut self, is_meant: impl Fn(&Deposit) -> bool, reason: &str) -> bool {
        let Some(deposit) = self.take_deposit(is_meant) else {
            return false;
        };
        self.reports.push((
            deposit.topic,
            Report::NotStored(RelayError::from_refusal(reason)),
        ));
        true
    }

    fn take_deposit(&mut self, is_meant: impl Fn(&Deposit) -> bool) -> Option<Deposit> {
        let at = self.deposits.iter().position(is_meant)?;
        Some(self.deposits.remove(at))
    }
}
