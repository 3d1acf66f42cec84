//! ONE joined topic as a pure, synchronous state machine.
//!
//! Owns: what happens to a message from its arrival to the notice on the screen, to a post from
//! its signature to its broadcast, to receipts, and to history that a new neighbour has. Must
//! never do I/O, read a clock, or draw from the system's randomness: `handle(input, now)` returns
//! effects, which the engine (or a simulator) carries out and answers with further inputs.
//! Nothing is emitted or broadcast before it was committed, nothing is remembered as known
//! before it was committed, and whatever a peer sends is counted, never an error.
//!
//! The way of an event: `incoming` (message, seen-set, bucket, signature, rules, bucket) and
//! `fetching` (what peers say they have) lead to `storing` (commit, notice, telling on), which
//! feeds `receipts`. In a private topic `writers` says whose events are taken, and statements about
//! who belongs to it are handed to its membership. In a circle topic `circle` says it. Own posts take `outgoing` to the same `storing`, and `bursts` offers
//! those that do not fit into gossip's trickle. What neither brought is found
//! by `syncing`, and `healing` notices that it has to be looked for; `agreements` keeps what they find. While the store takes nothing,
//! `stalled` keeps both from fetching. `full` leaves out the entries and profiles that have no room.

mod agreements;
mod bucket;
mod bursts;
mod circle;
mod clocks;
mod counters;
mod delayed;
mod early;
mod fetching;
mod flow;
mod full;
mod healing;
mod in_flight;
mod incoming;
mod io;
mod neighbour;
mod outgoing;
mod postponed;
mod receipts;
mod reports;
mod stalled;
mod storing;
mod syncing;
mod writers;

use std::{
    collections::{BTreeMap, HashMap},
    mem,
    sync::Arc,
};

use kukuri_domain::{
    AuthorId, EventId, Now, PeerId, SignedEvent, TopicKeys, UnixMs,
    circle::Circle,
    event::SeenSet,
    limits::{
        AUTHOR_EVENTS_BURST, AUTHOR_EVENTS_PER_SECOND, DELAYED_EVENTS_MAX, PEER_EVENTS_BURST,
        PEER_EVENTS_PER_SECOND, SEEN_EVENTS_MAX,
    },
    topic::Visibility,
    wire::last_cut,
};
use rand::{RngExt as _, SeedableRng as _, rngs::StdRng};

use agreements::Agreements;
use bucket::{Buckets, Rate};
use bursts::Bursts;
use clocks::Clocks;
use delayed::Delayed;
use early::Early;
use fetching::{Fetch, Supplier};
use flow::Deliveries;
use full::Fullness;
use healing::Hearing;
use in_flight::InFlight;
use incoming::{Turn, Unverified, Verification};
use neighbour::Neighbour;
use postponed::Postponed;
use receipts::Receipts;
use stalled::{Refusal, Storing};
use storing::{PendingCommit, Taken};
use syncing::Syncing;

pub use agreements::{Agreement, Validity};
pub use counters::Counters;
pub use io::{
    CommitToken, Effect, Input, PostRefused, PostToken, Reconciled, SummaryFor, Timer, VerifyToken,
};
pub use outgoing::UNSENT_PER_LOAD_MAX;
pub use reports::{Arrival, Event, FlowView, StalledView};
pub use writers::Writers;

/// Peers that have a token bucket of their own. Far more than a node has neighbours, so that
/// coming and going does not refill a bucket.
const PEER_BUCKETS_MAX: usize = 1_024;

/// Authors that have a token bucket of their own. Beyond it the delivering peer's bucket limits.
const AUTHOR_BUCKETS_MAX: usize = 4_096;

/// Greatest number of events that wait at each of the two buckets, half of the topic's room, so
/// that a flood at one leaves room at the other.
const DELAYED_PER_STAGE_MAX: usize = DELAYED_EVENTS_MAX / 2;

/// One joined topic.
///
/// # Example
///
/// The caller does the I/O. A post is broadcast only after the caller has reported its commit.
///
/// ```
/// use std::sync::Arc;
///
/// use kukuri_domain::{Now, PeerId, TopicKeys, UnixMs, event::Draft};
/// use kukuri_protocol::session::{Effect, Input, Session};
/// # use nostr::{event::SignEvent as _, key::{Keys, SecretKey}};
/// # let keys = Keys::new(SecretKey::from_slice(&[7; 32]).expect("a valid key"));
/// # let author = kukuri_domain::AuthorId(keys.public_key().to_bytes());
/// # let sign = |draft: Draft| {
/// #     let event = keys.sign_event(draft.unsigned(author).expect("valid")).expect("signed");
/// #     kukuri_domain::SignedEvent::new(event).expect("within limits").verify().expect("genuine")
/// # };
///
/// let topic = Arc::new(TopicKeys::public("lobby".parse().expect("a valid name")));
/// let now = Now { unix: UnixMs(1_800_000_000_000), mono_ms: 0 };
/// let event = sign(Draft::post(&topic.name, "hello", now.unix));
///
/// let mut session = Session::new(topic, PeerId([1; 32]), author, 42);
/// // These effects would compare histories with the neighbour.
/// let _ = session.handle(Input::NeighborUp(PeerId([2; 32])), now);
///
/// let effects = session.handle(Input::Post { token: 1, event }, now);
/// let [Effect::Commit { commit, .. }] = effects[..] else {
///     panic!("the session asks for nothing but a commit");
/// };
///
/// let effects = session.handle(Input::Committed { commit, is_new: vec![true] }, now);
/// assert!(effects.iter().any(|effect| matches!(effect, Effect::Broadcast(_))));
/// ```
pub struct Session {
    topic: Arc<TopicKeys>,
    local: PeerId,
    author: AuthorId,
    rng: StdRng,
    counters: Counters,
    effects: Vec<Effect>,
    next_token: u64,
    /// The time of the input that is being handled.
    mono_ms: u64,
    neighbours: BTreeMap<PeerId, Neighbour>,
    clocks: Clocks,

    /// Committed events. It must never hold another id: a forged event with a good id would keep out the true one.
    seen: SeenSet,
    /// Events on the way to their commit.
    in_flight: InFlight,
    verifications: HashMap<VerifyToken, Verification>,
    /// How many of their events came unasked. A history that is being fetched must not keep those out.
    verifying_unasked: usize,
    commits: HashMap<CommitToken, PendingCommit>,

    peer_buckets: Buckets<PeerId>,
    author_buckets: Buckets<AuthorId>,
    bursts: Bursts,
    /// Waits for the delivering peer's bucket.
    unverified: Delayed<Turn, Unverified>,
    /// Who of them was served last.
    last_turn: Option<Turn>,
    /// Genuine and admitted; waits for the author's bucket.
    unaffordable: Delayed<AuthorId, Taken>,
    is_delay_timer_running: bool,
    /// What there was no room for.
    postponed: Postponed,

    /// Events that are being fetched by id.
    fetches: BTreeMap<EventId, Fetch>,
    /// Of whom.
    suppliers: BTreeMap<PeerId, Supplier>,
    /// Look-ups of ids in the store that are under way.
    finds: usize,
    receipts: Receipts,

    /// Whose events the topic takes; `None` in a public one, where everybody writes.
    writers: Option<Arc<Writers>>,
    /// Whose events a circle topic takes; `None` in any other.
    circle: Option<Arc<Circle>>,
    /// Whether own posts go out. If not, they wait in the store.
    may_talk: bool,

    /// Writes to entries of the commit that is being looked at.
    written: Vec<SignedEvent>,
    early: Early,

    /// What was written before is not kept here.
    horizon: UnixMs,
    syncing: Syncing,
    agreements: Agreements,
    hearing: Hearing,
    storing: Storing,
    fullness: Fullness,

    /// Own events that were broadcast or offered lately, so that none goes out twice.
    sent: SeenSet,
    is_loading_unsent: bool,

    deliveries: Deliveries,
}

impl Session {
    /// A session that knows nobody and has seen nothing. `local` is this node's endpoint, `author`
    /// the user here; `seed` should be unknown to others.
    pub fn new(topic: Arc<TopicKeys>, local: PeerId, author: AuthorId, seed: u64) -> Self {
        let mut rng = StdRng::seed_from_u64(seed);
        let in_flight = InFlight::new(rng.random());
        let peer_rate = Rate {
            per_second: PEER_EVENTS_PER_SECOND,
            burst: PEER_EVENTS_BURST,
        };
        let author_rate = Rate {
            per_second: AUTHOR_EVENTS_PER_SECOND,
            burst: AUTHOR_EVENTS_BURST,
        };
        // Nobody is known yet.
        let writers = (topic.visibility == Visibility::Private).then(Arc::default);
        let founder = topic.founder();
        let circle = founder.map(|founder| Arc::new(Circle::new(&topic.name, founder, [])));
        Self {
            topic,
            circle,
            may_talk: writers.is_none(),
            writers,
            local,
            author,
            rng,
            counters: Counters::default(),
            effects: Vec::new(),
            next_token: 0,
            mono_ms: 0,
            neighbours: BTreeMap::new(),
            clocks: Clocks::default(),
            seen: SeenSet::new(SEEN_EVENTS_MAX),
            in_flight,
            verifications: HashMap::new(),
            verifying_unasked: 0,
            commits: HashMap::new(),
            peer_buckets: Buckets::new(peer_rate, PEER_BUCKETS_MAX),
            author_buckets: Buckets::new(author_rate, AUTHOR_BUCKETS_MAX),
            bursts: Bursts::default(),
            unverified: Delayed::new(DELAYED_PER_STAGE_MAX),
            unaffordable: Delayed::new(DELAYED_PER_STAGE_MAX),
            is_delay_timer_running: false,
            last_turn: None,
            postponed: Postponed::default(),
            fetches: BTreeMap::new(),
            suppliers: BTreeMap::new(),
            finds: 0,
            receipts: Receipts::default(),
            written: Vec::new(),
            early: Early::default(),
            horizon: syncing::EVERYTHING,
            syncing: Syncing::default(),
            agreements: Agreements::default(),
            hearing: Hearing::default(),
            storing: Storing::default(),
            fullness: Fullness::default(),
            sent: SeenSet::new(outgoing::SENT_REMEMBERED_MAX),
            is_loading_unsent: false,
            deliveries: Deliveries::default(),
        }
    }

    /// Takes one input and returns what is to be done, in order. `now.mono_ms` must not go back;
    /// a clock that does is taken for one that stands still.
    #[must_use = "effects that are not carried out are lost"]
    pub fn handle(&mut self, input: Input, now: Now) -> Vec<Effect> {
        self.mono_ms = now.mono_ms;
        match input {
            Input::Post { token, event } => self.post(vec![(token, event)], now),
            Input::Posts(posts) => self.post(posts, now),
            Input::Message {
                from,
                is_direct,
                payload,
            } => self.message(from, is_direct, &payload, now),
            Input::Verified {
                verify,
                genuine,
                forged,
            } => {
                self.verified(verify, genuine, forged, now);
            }
            Input::Committed { commit, is_new } => self.committed(commit, &is_new, now),
            Input::CommitFailed { commit, trouble } => {
                self.commit_failed(commit, Refusal::Trouble(trouble), now);
            }
            Input::Flooded { commit } => self.commit_failed(commit, Refusal::Flooded, now),
            Input::Full(is_full) => self.set_full(is_full, now),
            Input::NeighborUp(peer) => self.neighbour_up(peer, now),
            Input::NeighborIs { peer, author } => {
                if let Some(neighbour) = self.neighbours.get_mut(&peer) {
                    neighbour.author = Some(author);
                }
            }
            Input::ClockTold { peer, ahead_ms } => self.clock_told(peer, ahead_ms, now),
            Input::Agreed { peer, set, at } => self.agrees(peer, set, last_cut(at), now),
            Input::NeighborDown(peer) => self.neighbour_down(peer),
            Input::Missing { from, ids } => self.missing(from, ids, now),
            Input::Answered {
                peer,
                request,
                answer,
            } => self.answered(peer, request, answer, now),
            Input::Summarised { purpose, summary } => self.summarised(purpose, summary, now),
            Input::Reconciled { peer, outcome } => self.reconciled(peer, outcome, now),
            Input::Compared { peer, ours, theirs } => {
                // Who asked knows it too, and begins if they differ.
                self.compared(peer, ours, theirs, now);
            }
            Input::Offered { peer, ids, more } => self.offered(peer, ids, more, now),
            Input::Partner(peer) => self.sync_with(peer, now),
            Input::Receipt(peer) => self.receipt_came(peer),
            Input::Held(held) => self.held(held),
            Input::Unsent(events) => self.unsent(events, now),
            Input::Horizon(horizon) => self.horizon_moved(horizon, now),
            Input::Writers(writers) => self.writers = Some(writers),
            Input::MemberReached(peer) => self.member_reached(peer, now),
            Input::Circle(circle) => self.circle_changed(circle),
            Input::CircleGrew => self.circle_grew(now),
            Input::Handed { events, arrival } => self.handed_over(events, arrival, now),
            Input::MayTalk(may_talk) => self.may_talk(may_talk, now),
            Input::Timer(Timer::Receipts) => self.receipts_due(),
            Input::Timer(Timer::Delayed) => self.release_delayed(now),
            Input::Timer(Timer::Retry(peer)) => self.sync_with(peer, now),
            Input::Timer(Timer::Summary) => self.summary_due(now),
            Input::Timer(Timer::Partner) => self.partner_due(),
            Input::Timer(Timer::Settled) => self.settled(now),
            Input::Timer(Timer::Unsent) => self.load_unsent(),
            Input::Timer(Timer::Postponed) => self.postponed_due(),
            Input::Timer(Timer::Stalled) => self.stalled_due(now),
            Input::Withdrawn(ids) => ids.iter().for_each(|id| self.seen.remove(id)),
            Input::Lagged => self.lagged(now),
        }
        mem::take(&mut self.effects)
    }

    /// What was counted since the start.
    pub fn counters(&self) -> Counters {
        self.counters
    }

    /// The neighbours at this moment, by id.
    pub fn neighbours(&self) -> Vec<PeerId> {
        self.neighbours.keys().copied().collect()
    }

    fn push(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    fn token(&mut self) -> u64 {
        self.next_token += 1;
        self.next_token
    }

    /// Number of neighbours, as post states count them.
    pub fn neighbour_count(&self) -> u32 {
        u32::try_from(self.neighbours.len()).unwrap_or(u32::MAX)
    }

    /// A neighbour by chance, other than `except`.
    fn random_neighbour(&mut self, except: Option<PeerId>) -> Option<PeerId> {
        let others = self.neighbours.len()
            - except.is_some_and(|peer| self.neighbours.contains_key(&peer)) as usize;
        if others == 0 {
            return None;
        }
        let index = self.rng.random_range(0..others);
        self.neighbours
            .keys()
            .copied()
            .filter(|peer| Some(*peer) != except)
            .nth(index)
    }
}
