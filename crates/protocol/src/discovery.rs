//! How the members of ONE topic are found, as a pure, synchronous policy.
//!
//! Owns: which source is asked when, whom to dial and how often, the rendezvous tick, the
//! detection of islands, and the record of every attempt (what `explain` shows). Must never do
//! I/O, read a clock, or draw from the system's randomness. Being connected never ends discovery:
//! the tick goes on for as long as the topic is joined.

mod announcing;
mod attempts;
mod attention;
mod budget;
mod dialling;
mod explain;
mod io;
mod neighbour_count;
mod neighbours;
mod peers;
mod reports;
mod searches;
mod searching;
mod settings;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet, HashMap};

use kukuri_domain::{
    Now, PeerId, TopicId,
    limits::DIALS_PER_MINUTE_MAX,
    peer::{ConnectionState, FoundBy, SourceKind},
};
use kukuri_ports::Announced;
use rand::{RngExt, SeedableRng, rngs::SmallRng};

use crate::schedule::Turn;
use attempts::AttemptLog;
use attention::Attention;
use budget::DialBudget;
use neighbour_count::Looks;
use peers::PeerTable;
use searches::Searches;

pub use attempts::{EndedAttempt, Step};
pub use io::{Effect, Input, SourceFailure, Timer};
pub use reports::{AttemptResult, AttemptView, Event, SourceReasons, SourceState, SourceView};
pub use settings::Settings;

/// Members of another island that are dialled in one tick.
const ISLAND_DIALS_PER_TICK: usize = 2;

/// Foreign records in this minute's slot at which our own is not needed.
const RECORDS_ENOUGH: usize = 3;

/// How long a member counts as live after it was last seen. Longer than the longest tick.
const LIVE_MS: u64 = 10 * 60_000;

/// Members that are remembered as live. Beyond that nobody new counts until others are forgotten.
const LIVE_MAX: usize = 1_024;

/// Spread of the announcement after a minute's begin, so that lonely nodes do not all put at once.
const MINUTE_SPREAD_MS: u64 = 2_000;

/// How long the first look at the DHT may keep our own record waiting: nodes that keep the last
/// record of a slot would forget the others' for ours, before we have read them.
const FIRST_LOOK_MS: u64 = 500;

/// In the second half of a minute the next slot is filled too, so that a record is readable at
/// every moment until the next tick.
const HALF_MINUTE_MS: u64 = 30_000;

/// How long nobody must have been there before a topic calls itself alone: the first look may
/// have come a moment before the record of the others.
const ALONE_AFTER_MS: u64 = 2_000;

/// A connected peer, as discovery knows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Neighbour {
    /// How it was found.
    pub found_by: FoundBy,
    /// Milliseconds from joining the topic until it was a neighbour.
    pub found_after_ms: u64,
    /// Milliseconds that the successful search and dial took. `None` if this node did not dial it.
    pub search_ms: Option<u64>,
    /// Since when.
    pub since: Now,
}

/// The policy of one topic.
#[derive(Debug)]
pub struct Discovery {
    local: PeerId,
    topic: TopicId,
    settings: Settings,
    rng: SmallRng,
    started: Now,
    searches: Searches,
    peers: PeerTable,
    neighbours: BTreeMap<PeerId, Neighbour>,
    live: HashMap<PeerId, u64>,
    budget: DialBudget,
    foreign: BTreeMap<u64, BTreeSet<PeerId>>,
    announced: BTreeSet<u64>,
    announcing: BTreeSet<u64>,
    announce_failures: u32,
    own_record_read_after_ms: Option<u64>,
    published_after_ms: Option<u64>,
    /// Where our latest record was read back from.
    shown: Option<Announced>,
    /// The slots were not read yet, and our record waits for that.
    is_first_look: bool,
    in_tick: bool,
    island_dials_left: usize,
    alone_since_ms: u64,
    /// From when on few neighbours are too few.
    few_from_ms: u64,
    looks: Looks,
    attention: Attention,
    log: AttemptLog,
    state: ConnectionState,
}

impl Discovery {
    /// A policy for one topic; `seed` makes its random choices reproducible.
    pub fn new(local: PeerId, settings: Settings, seed: u64) -> Self {
        Self {
            local,
            topic: TopicId([0; 32]),
            searches: Searches::new(&settings),
            settings,
            rng: SmallRng::seed_from_u64(seed),
            started: Now::default(),
            peers: PeerTable::default(),
            neighbours: BTreeMap::new(),
            live: HashMap::new(),
            budget: DialBudget::new(DIALS_PER_MINUTE_MAX),
            foreign: BTreeMap::new(),
            announced: BTreeSet::new(),
            announcing: BTreeSet::new(),
            announce_failures: 0,
            own_record_read_after_ms: None,
            published_after_ms: None,
            shown: None,
            is_first_look: false,
            in_tick: false,
            island_dials_left: 0,
            alone_since_ms: 0,
            few_from_ms: 0,
            looks: Looks::default(),
            attention: Attention::default(),
            log: AttemptLog::default(),
            state: ConnectionState::Starting,
        }
    }

    /// Says which topic it is. By its id the members agree who does what one can do for all.
    #[must_use]
    pub fn of_topic(self, topic: TopicId) -> Self {
        Self { topic, ..self }
    }

    /// The attempts that the latest input ended.
    pub fn ended_attempts(&self) -> &[EndedAttempt] {
        &self.log.just_ended
    }

    /// Takes one input and returns what is to be done.
    pub fn handle(&mut self, input: Input, now: Now) -> Vec<Effect> {
        self.log.just_ended.clear();
        let mut out = Vec::new();
        match input {
            Input::Start => self.start(now, &mut out),
            Input::Found { source, candidate } => self.on_found(source, candidate, now, &mut out),
            Input::SearchEnded { source, outcome } => {
                self.on_search_ended(source, outcome, now, &mut out);
            }
            Input::AnnounceEnded { minute, outcome } => {
                self.on_announce_ended(minute, outcome, now, &mut out);
            }
            Input::DialEnded { peer, outcome } => {
                self.on_dial_ended(peer, outcome, now, &mut out);
            }
            Input::NeighborUp { peer, inbound } => {
                self.on_neighbour_up(peer, inbound, now, &mut out);
            }
            Input::NeighborDown(peer) => self.on_neighbour_down(peer, now, &mut out),
            Input::Apart(peer) => self.on_apart(peer, now, &mut out),
            Input::MemberReached(peer) => self.on_member_reached(peer, now, &mut out),
            Input::OneSided(peer) => out.push(Effect::Dial {
                peer,
                addresses: Vec::new(),
                is_member: true,
            }),
            Input::Deaf => self.on_deaf(now),
            Input::NetworkChanged => self.on_network_changed(now, &mut out),
            Input::LookedAt => self.on_looked_at(now),
            Input::Listeners(are_there) => self.on_listeners(are_there, now),
            Input::Timer(timer) => self.on_timer(timer, now, &mut out),
        }
        if self.state != ConnectionState::Starting {
            self.record_attention(now, &mut out);
        }
        self.schedule_look(now, &mut out);
        self.update_state(now, &mut out);
        out
    }

    /// Who is connected.
    pub fn neighbours(&self) -> &BTreeMap<PeerId, Neighbour> {
        &self.neighbours
    }

    /// Where the topic stands.
    pub fn state(&self) -> ConnectionState {
        self.state
    }

    fn is_alone(&self) -> bool {
        self.neighbours.is_empty()
    }

    fn start(&mut self, now: Now, out: &mut Vec<Effect>) {
        self.started = now;
        self.attention.was_there = self.is_looked_at(now);
        self.begin_alone(now, out);
        self.set_state(ConnectionState::Listening, out);
        for source in [
            SourceKind::Ticket,
            SourceKind::Known,
            SourceKind::Manual,
            SourceKind::Mdns,
        ] {
            self.search(source, now, out);
        }
        if !self.is_looked_at(now) {
            self.start_seldom(Turn::First, out);
        } else {
            self.look_first(out);
        }
        self.await_bootstrap(out);
    }

    /// Looks at the DHT, and publishes after that. Only where very many topics are joined at the
    /// same time it is not now.
    fn look_first(&mut self, out: &mut Vec<Effect>) {
        if self.settings.is_enabled(SourceKind::Dht) {
            self.is_first_look = true;
            out.push(Effect::AwaitTurn {
                timer: Timer::Search(SourceKind::Dht),
                turn: Turn::First,
                after_ms: 0,
            });
        }
    }

    fn on_timer(&mut self, timer: Timer, now: Now, out: &mut Vec<Effect>) {
        match timer {
            Timer::Search(source) => {
                let goes_on = source == SourceKind::Mdns || source == SourceKind::Manual;
                let is_first_look = source == SourceKind::Dht && self.is_first_look;
                let pending_tick = source == SourceKind::Dht && self.in_tick;
                if is_first_look {
                    out.push(Effect::StartTimer {
                        timer: Timer::Announce,
                        after_ms: FIRST_LOOK_MS,
                    });
                }
                if self.is_alone() || goes_on || pending_tick || is_first_look {
                    self.search(source, now, out);
                }
            }
            Timer::Announce => self.on_announce_timer(now, out),
            Timer::Rendezvous => self.on_rendezvous(now, out),
            Timer::Dials | Timer::FewNeighbours => self.dial_what_is_due(now, out),
            Timer::Missing => self.on_look_due(now, out),
            // Whatever happens, the state is looked at anew.
            Timer::Alone => {}
        }
    }

    /// The tick of a connected member: read the slots, then publish unless enough others did.
    fn on_rendezvous(&mut self, now: Now, out: &mut Vec<Effect>) {
        self.forget_old(now);
        self.in_tick = true;
        self.island_dials_left = ISLAND_DIALS_PER_TICK;
        self.search(SourceKind::Dht, now, out);
        self.keep_publishing(now, out);
        self.schedule_rendezvous(now, out);
    }

    fn schedule_rendezvous(&mut self, now: Now, out: &mut Vec<Effect>) {
        if !self.settings.is_enabled(SourceKind::Dht) {
            return;
        }
        if !self.is_looked_at(now) {
            return self.await_seldom_tick(out);
        }
        let base = self.settings.tick_ms(self.members());
        let after_ms = self.spread(base, 0.2);
        out.push(Effect::StartTimer {
            timer: Timer::Rendezvous,
            after_ms,
        });
    }

    /// Live members that are known, this one included.
    fn members(&self) -> usize {
        self.live.len().max(self.neighbours.len()) + 1
    }

    /// Plus or minus a share of `base`.
    fn spread(&mut self, base: u64, share: f64) -> u64 {
        let factor = self.rng.random_range(1.0 - share..=1.0 + share);
        (base as f64 * factor) as u64
    }

    fn on_network_changed(&mut self, now: Now, out: &mut Vec<Effect>) {
        self.peers.forgive(now.mono_ms);
        self.searches.reset();
        for source in SourceKind::ALL {
            let wanted = match source {
                SourceKind::Bootstrap | SourceKind::Ticket | SourceKind::Known => self.is_alone(),
                SourceKind::Mdns => false,
                SourceKind::Dht => self.is_looked_at(now),
                SourceKind::Manual => true,
            };
            if wanted {
                self.search(source, now, out);
            }
        }
        if self.settings.is_enabled(SourceKind::Dht) {
            self.in_tick = !self.is_alone();
            self.island_dials_left = ISLAND_DIALS_PER_TICK;
            if !self.is_looked_at(now) {
                self.start_seldom(Turn::Announce, out);
            } else if self.is_alone() {
                self.announce(now.unix.minute(), now, out);
            }
        }
        self.dial_what_is_due(now, out);
    }

    fn begin_alone(&mut self, now: Now, out: &mut Vec<Effect>) {
        self.alone_since_ms = now.mono_ms;
        out.push(Effect::StartTimer {
            timer: Timer::Alone,
            after_ms: ALONE_AFTER_MS,
        });
    }

    fn update_state(&mut self, now: Now, out: &mut Vec<Effect>) {
        let alone_ms = now.mono_ms.saturating_sub(self.alone_since_ms);
        if self.state == ConnectionState::Starting {
            return;
        }
        let state = if !self.is_alone() {
            ConnectionState::Joined
        } else if self.searches.all_tried()
            && alone_ms >= ALONE_AFTER_MS
            // The node dials members who left for hours. That does not change the state.
            && (self.state == ConnectionState::Alone || !self.peers.is_dialling())
        {
            ConnectionState::Alone
        } else if self.peers.is_dialling() {
            ConnectionState::Connecting
        } else {
            ConnectionState::Discovering
        };
        self.set_state(state, out);
    }

    fn set_state(&mut self, state: ConnectionState, out: &mut Vec<Effect>) {
        if self.state != state {
            self.state = state;
            out.push(Effect::Emit(Event::State { state }));
        }
    }
}
