//! Nostr relays in memory, which misbehave as a test tells them to.

use std::{
    collections::{BTreeMap, VecDeque},
    sync::{Arc, Mutex},
    time::Duration,
};

use async_trait::async_trait;
use kukuri_domain::{
    EventId, SignedEvent, UnixMs,
    mailbox::{Address, ParcelLabel, RelayUrl},
};
use tokio::{
    sync::mpsc,
    time::{Instant, sleep, sleep_until},
};

use super::lock;
use crate::{
    Clock, FromRelay, NostrRelays, ParcelFilter, RelayConnection, RelayError, RequestId, ToRelay,
};

const MINUTE: Duration = Duration::from_secs(60);

/// How a relay behaves.
#[derive(Clone, Default)]
pub enum Conduct {
    /// It keeps the latest parcel of each number until that expires.
    #[default]
    Honest,
    /// It says `OK`, and stores nothing.
    Swallows,
    /// It serves the first parcel that it got for each number.
    Replays,
    /// It stores all parcels, and serves none that this selects.
    Withholds(Arc<dyn Fn(&SignedEvent) -> bool + Send + Sync>),
    /// It accepts only this many parcels in a minute.
    RateLimits(usize),
    /// It refuses every parcel with these words.
    Refuses(&'static str),
    /// It refuses every parcel by a `NOTICE` with these words, and sends no `OK`.
    RefusesByNotice(&'static str),
    /// It delays each `OK` by this time.
    ConfirmsLate(Duration),
    /// It serves a parcel only this long after its `OK`.
    ShowsLate(Duration),
    /// It loses the first message of each connection.
    LosesFirstMessage,
    /// It serves an overwritten parcel to whoever asks for its id.
    KeepsOverwritten,
    /// It stands behind a proxy that cuts a connection after this silence.
    CutsIdle(Duration),
    /// It answers the next handshake with the status 429, and is honest afterwards.
    TurnsAwayOnce,
    /// It answers every message with a pong.
    OnlyPongs,
    /// It sends the stored parcels also to a subscription with the `limit` 0.
    IgnoresLimit,
    /// It accepts connections, and answers nothing.
    Hangs,
    /// It cannot be reached.
    Down,
}

/// Any number of relays. Clones share them.
#[derive(Clone)]
pub struct FakeRelays {
    clock: Arc<dyn Clock>,
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
struct State {
    relays: BTreeMap<RelayUrl, Relay>,
    sent: Vec<SignedEvent>,
    dials: usize,
    refusals: usize,
    round_trip: Duration,
    hides_time: bool,
}

type Parcels = BTreeMap<(Address, u8), (ParcelLabel, SignedEvent)>;

#[derive(Default)]
struct Relay {
    conduct: Conduct,
    latest: Parcels,
    first: Parcels,
    /// The parcels of the last minute, each with the time at which it was taken.
    taken: VecDeque<(Instant, EventId)>,
    clients: BTreeMap<usize, Client>,
}

struct Client {
    /// Each message with the time at which it arrives.
    inbox: mpsc::UnboundedSender<(Instant, FromRelay)>,
    requests: BTreeMap<RequestId, ParcelFilter>,
}

struct Connection {
    relays: FakeRelays,
    url: RelayUrl,
    client: usize,
    opened_at: Option<UnixMs>,
    inbox: mpsc::UnboundedReceiver<(Instant, FromRelay)>,
    /// In the order of their arrival.
    on_the_way: VecDeque<(Instant, FromRelay)>,
    /// When a message last passed; `None` before the first.
    used_at: Option<Instant>,
    /// The silence after which it is cut.
    idle_max: Option<Duration>,
}

impl FakeRelays {
    /// Creates an empty set of relays, which read the time from `clock`.
    pub fn new(clock: Arc<dyn Clock>) -> Self {
        let state = Arc::default();
        Self { clock, state }
    }

    /// Starts a relay, or changes its conduct. [`Conduct::Down`] ends its connections.
    pub fn set(&self, url: &RelayUrl, conduct: Conduct) {
        let mut state = lock(&self.state);
        let relay = state.relays.entry(url.clone()).or_default();
        if matches!(conduct, Conduct::Down) {
            relay.clients.clear();
        }
        relay.conduct = conduct;
    }

    /// Delays every answer. A dial takes three round trips.
    pub fn set_round_trip(&self, round_trip: Duration) {
        lock(&self.state).round_trip = round_trip;
    }

    /// From now on, no relay tells its time.
    pub fn hide_time(&self) {
        lock(&self.state).hides_time = true;
    }

    /// Makes a relay forget the parcels that `is_lost` selects.
    pub fn lose(&self, url: &RelayUrl, mut is_lost: impl FnMut(&SignedEvent) -> bool) {
        if let Some(relay) = lock(&self.state).relays.get_mut(url) {
            relay.latest.retain(|_, (_, parcel)| !is_lost(parcel));
        }
    }

    /// The parcels that a relay has now.
    pub fn stored(&self, url: &RelayUrl) -> Vec<SignedEvent> {
        let now = self.clock.now().unix;
        let state = lock(&self.state);
        let relay = state.relays.get(url);
        relay.map_or_else(Vec::new, |relay| unexpired(&relay.latest, now))
    }

    /// Every parcel that was ever sent to any relay, in order.
    pub fn sent(&self) -> Vec<SignedEvent> {
        lock(&self.state).sent.clone()
    }

    /// How often any URL was dialled.
    pub fn dials(&self) -> usize {
        lock(&self.state).dials
    }

    /// How many parcels any relay has answered with a no.
    pub fn refusals(&self) -> usize {
        lock(&self.state).refusals
    }

    /// How many connections are open.
    pub fn connections(&self) -> usize {
        let state = lock(&self.state);
        state.relays.values().map(|relay| relay.clients.len()).sum()
    }
}

#[async_trait]
impl NostrRelays for FakeRelays {
    async fn connect(&self, url: &RelayUrl) -> Result<Box<dyn RelayConnection>, RelayError> {
        let round_trip = lock(&self.state).round_trip;
        if !round_trip.is_zero() {
            sleep(3 * round_trip).await;
        }
        let mut state = lock(&self.state);
        state.dials += 1;
        let client = state.dials;
        let relay = state.relays.get_mut(url);
        let Some(relay) = relay.filter(|relay| !matches!(relay.conduct, Conduct::Down)) else {
            let detail = "connection refused".to_owned();
            return Err(RelayError::Unreachable { detail });
        };
        let idle_max = match relay.conduct {
            Conduct::TurnsAwayOnce => {
                relay.conduct = Conduct::Honest;
                return Err(RelayError::RateLimited);
            }
            Conduct::CutsIdle(silence) => Some(silence),
            _ => None,
        };
        let (sender, inbox) = mpsc::unbounded_channel();
        let entry = Client {
            inbox: sender,
            requests: BTreeMap::new(),
        };
        relay.clients.insert(client, entry);
        Ok(Box::new(Connection {
            relays: self.clone(),
            url: url.clone(),
            client,
            opened_at: (!state.hides_time).then(|| self.clock.now().unix),
            inbox,
            on_the_way: VecDeque::new(),
            used_at: None,
            idle_max,
        }))
    }
}

#[async_trait]
impl RelayConnection for Connection {
    fn opened_at(&self) -> Option<UnixMs> {
        self.opened_at
    }

    async fn send(&mut self, message: ToRelay) -> Result<(), RelayError> {
        let now = self.relays.clock.now().unix;
        let state = &mut *lock(&self.relays.state);
        let relay = state.relays.get_mut(&self.url);
        let relay = relay.filter(|relay| relay.clients.contains_key(&self.client));
        let relay = relay.ok_or(RelayError::Closed)?;
        if let ToRelay::Event(parcel) = &message {
            state.sent.push(parcel.clone());
        }
        if self.used_at.replace(Instant::now()).is_none()
            && matches!(relay.conduct, Conduct::LosesFirstMessage)
        {
            return Ok(());
        }
        for (client, answer) in relay.handle(self.client, message, now) {
            state.refusals += usize::from(matches!(answer, FromRelay::Rejected(..)));
            let delay = match (&relay.conduct, &answer) {
                (Conduct::ConfirmsLate(delay), FromRelay::Accepted(_)) => *delay,
                _ => state.round_trip,
            };
            // A client that has gone misses it.
            let _ = relay.clients[&client]
                .inbox
                .send((Instant::now() + delay, answer));
        }
        Ok(())
    }

    async fn receive(&mut self) -> Result<FromRelay, RelayError> {
        loop {
            if let Some((at, message)) = self
                .on_the_way
                .pop_front_if(|(at, _)| *at <= Instant::now())
            {
                self.used_at = Some(at);
                return Ok(message);
            }
            let arrives_at = self.on_the_way.front().map(|(at, _)| *at);
            let cut_at = self
                .used_at
                .zip(self.idle_max)
                .map(|(at, silence)| at + silence);
            tokio::select! {
                biased;
                sent = self.inbox.recv() => {
                    let sent = sent.ok_or(RelayError::Closed)?;
                    let position = self.on_the_way.partition_point(|(at, _)| *at <= sent.0);
                    self.on_the_way.insert(position, sent);
                }
                () = sleep_until(arrives_at.unwrap_or_else(Instant::now)), if arrives_at.is_some() => {}
                () = sleep_until(cut_at.unwrap_or_else(Instant::now)), if cut_at.is_some() => return Err(RelayError::Closed),
            }
        }
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        if let Some(relay) = lock(&self.relays.state).relays.get_mut(&self.url) {
            relay.clients.remove(&self.client);
        }
    }
}

impl Relay {
    /// Returns the answers, each with its client.
    fn handle(&mut self, from: usize, message: ToRelay, now: UnixMs) -> Vec<(usize, FromRelay)> {
        match message {
            _ if matches!(self.conduct, Conduct::Hangs) => Vec::new(),
            _ if matches!(self.conduct, Conduct::OnlyPongs) => vec![(from, FromRelay::Pong)],
            ToRelay::Event(parcel) => self.take(from, &parcel, now),
            ToRelay::Request(id, filter) => {
                let mut parcels = match (&self.conduct, &filter) {
                    (Conduct::Replays, _) => unexpired(&self.first, now),
                    (Conduct::KeepsOverwritten, ParcelFilter::Id(_)) => {
                        [unexpired(&self.first, now), unexpired(&self.latest, now)].concat()
                    }
                    _ => unexpired(&self.latest, now),
                };
                parcels.retain(|parcel| is_match(&filter, parcel) && !self.withholds(parcel));
                parcels.dedup();
                if matches!(filter, ParcelFilter::Live(_))
                    && !matches!(self.conduct, Conduct::IgnoresLimit)
                {
                    parcels.clear();
                }
                let client = self.clients.get_mut(&from).expect("it is connected");
                client.requests.insert(id, filter);
                let events = parcels.into_iter().map(|it| FromRelay::Event(id, it));
                let answers = events.chain([FromRelay::End(id)]);
                answers.map(|answer| (from, answer)).collect()
            }
            ToRelay::Close(id) => {
                let client = self.clients.get_mut(&from).expect("it is connected");
                client.requests.remove(&id);
                Vec::new()
            }
            ToRelay::Ping => vec![(from, FromRelay::Pong)],
        }
    }

    fn take(&mut self, from: usize, parcel: &SignedEvent, now: UnixMs) -> Vec<(usize, FromRelay)> {
        let reject = |why: &str| vec![(from, FromRelay::Rejected(Some(parcel.id()), why.into()))];
        let Some(label) = ParcelLabel::of(parcel).filter(|label| label.expires_at > now) else {
            return reject("invalid: it has expired");
        };
        self.taken.retain(|(at, _)| at.elapsed() < MINUTE);
        match self.conduct {
            Conduct::Refuses(why) => return reject(why),
            Conduct::RefusesByNotice(why) => return vec![(from, FromRelay::Notice(why.into()))],
            Conduct::RateLimits(most) if self.taken.len() >= most => {
                return reject("rate-limited: slow down");
            }
            _ => self.taken.push_back((Instant::now(), parcel.id())),
        }
        let mut answers = vec![(from, FromRelay::Accepted(parcel.id()))];
        let key = (parcel.author(), label.number);
        let is_older = self
            .latest
            .get(&key)
            .is_some_and(|(old, _)| old.expires_at > now && old.created_at >= label.created_at);
        if is_older || matches!(self.conduct, Conduct::Swallows) {
            return answers;
        }
        self.latest.insert(key, (label, parcel.clone()));
        self.first.entry(key).or_insert((label, parcel.clone()));
        if !self.withholds(parcel) && !matches!(self.conduct, Conduct::Replays) {
            for (number, client) in &self.clients {
                let requests = client.requests.iter();
                let matching = requests.filter(|(_, filter)| is_match(filter, parcel));
                answers.extend(
                    matching.map(|(id, _)| (*number, FromRelay::Event(*id, parcel.clone()))),
                );
            }
        }
        answers
    }

    fn withholds(&self, parcel: &SignedEvent) -> bool {
        match &self.conduct {
            Conduct::Withholds(selects) => selects(parcel),
            Conduct::ShowsLate(delay) => self
                .taken
                .iter()
                .any(|(at, id)| *id == parcel.id() && at.elapsed() < *delay),
            _ => false,
        }
    }
}

fn unexpired(parcels: &Parcels, now: UnixMs) -> Vec<SignedEvent> {
    let unexpired = parcels.values().filter(|(label, _)| label.expires_at > now);
    unexpired.map(|(_, parcel)| parcel.clone()).collect()
}

fn is_match(filter: &ParcelFilter, parcel: &SignedEvent) -> bool {
    match filter {
        ParcelFilter::Stored(address) => parcel.author() == *address,
        ParcelFilter::Live(addresses) => addresses.contains(&parcel.author()),
        ParcelFilter::Id(id) => parcel.id() == *id,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{clock::ManualClock, contract_relays::check_relays};

    #[tokio::test]
    async fn the_fake_keeps_the_contract() {
        let now = UnixMs(1_800_000_000_000);
        let relays = FakeRelays::new(Arc::new(ManualClock::new(now)));
        let url: RelayUrl = "wss://one.example".parse().expect("a URL");
        relays.set(&url, Conduct::Honest);
        let absent = "wss://two.example".parse().expect("a URL");
        check_relays(&relays, &url, &absent, now).await;
    }
}
