//! One private topic as its member acts in it: a pure, synchronous state machine.
//!
//! Owns: who is let in, what the user's commands write, which epochs this device uses, to whom it
//! tells a secret, and how it finds the others again. `domain::roster` says what statements mean. Must
//! never do I/O, read a clock or make randomness: `handle(input, now)` returns effects, which the
//! engine (or a simulator) carries out and answers with further inputs. Nothing is told before it is
//! stored, and a secret is told to nobody but an endpoint that has a place.
//!
//! Each input may change what is due. So every input is followed by the same look at everything that
//! time and the state ask for: `entering` (a newcomer asks to be admitted), `seeking` (secrets),
//! `following` (epochs in use), `lots` (new epochs), `returning` (members whom gossip does not reach),
//! `closing` (used invites) and `refresh` (commands that wait for other members' logs). `admission`
//! answers peers, `commands` the user.

mod admission;
mod asking;
mod closing;
mod commands;
mod entering;
mod entropy;
mod epochs;
mod following;
mod founding;
mod hearing;
mod io;
mod ledger;
mod lots;
mod news;
mod ownership;
mod presence;
mod refresh;
mod restoring;
mod returning;
mod seeking;
mod tries;
mod writing;

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    mem,
};

use kukuri_domain::{
    EventId, Now, PeerId, TopicName, VerifiedEvent,
    roster::{Act, EpochSecret, Log, MemberSecret, OwnerSecret, SignerKey, State, Statement},
    topic::GroupId,
};
use rand::{SeedableRng as _, rngs::StdRng};

use crate::ports::{GroupSecretName, SecretBytes, StoredGroup};

use admission::Admission;
use asking::About;
use closing::Closing;
use entering::Entering;
use entropy::Entropy;
use epochs::Beginning;
use following::Following;
use founding::Claiming;
use ledger::Ledger;
use lots::Lots;
use presence::Presence;
use refresh::Refresh;
use returning::Returning;
use seeking::Seeking;
use tries::Tries;

pub use lots::ROTATE_DAYS;

pub use io::{
    Answer, AskToken, Command, CommandToken, Done, Effect, Followed, Input, Me, News, Question,
    Refused, Way,
};

/// One private topic.
pub struct Membership {
    me: Me,
    group: GroupId,
    /// `None` while a newcomer has not been given it.
    log: Option<Log>,
    /// What the log says. Says that nobody is in while there is no log.
    state: State,
    /// The events of all statements that entered.
    events: HashMap<EventId, VerifiedEvent>,
    /// Those of statements that wait for others.
    early: HashMap<EventId, VerifiedEvent>,
    /// Own statements, and such as came over a stream, of which gossip has to tell the others.
    fresh: Vec<VerifiedEvent>,

    owner: Option<OwnerSecret>,
    /// One for each time that this profile joined.
    members: Vec<MemberSecret>,
    secrets: BTreeMap<EventId, EpochSecret>,
    /// For secrets.
    entropy: Entropy,
    /// For choices that need not be secret.
    rng: StdRng,

    ledger: Ledger,
    asked: BTreeMap<AskToken, (PeerId, About)>,
    next_ask: AskToken,
    claiming: Option<Claiming>,
    beginning: Option<Beginning>,
    entering: Option<Entering>,
    /// Whom an owner asks who has come back with the owner key alone.
    former_peers: Tries,
    seeking: Seeking,
    following: Following,
    lots: Lots,
    presence: Presence,
    returning: Returning,
    admission: Admission,
    closing: Closing,
    refreshes: Vec<Refresh>,
    /// Who is known to write more than one key may.
    exceeding: BTreeSet<SignerKey>,
    /// The user left. What remains is to tell the others.
    has_left: bool,
    wakes_at_ms: Option<u64>,
}

impl Membership {
    /// A topic of which this profile has nothing yet but a ticket, which comes as
    /// [`Command::Accept`]. `random` is from the operating system.
    pub fn new(me: Me, group: GroupId, random: &SecretBytes) -> Self {
        let mut entropy = Entropy::new(random);
        let rng = StdRng::from_seed(entropy.draw());
        Self {
            me,
            group,
            log: None,
            state: State::default(),
            events: HashMap::new(),
            early: HashMap::new(),
            fresh: Vec::new(),
            owner: None,
            members: Vec::new(),
            secrets: BTreeMap::new(),
            entropy,
            rng,
            ledger: Ledger::new(group),
            asked: BTreeMap::new(),
            next_ask: 0,
            claiming: None,
            beginning: None,
            entering: None,
            former_peers: Tries::eager(),
            seeking: Seeking::default(),
            following: Following::default(),
            lots: Lots::default(),
            presence: Presence::default(),
            returning: Returning::default(),
            admission: Admission::default(),
            closing: Closing::default(),
            refreshes: Vec::new(),
            exceeding: BTreeSet::new(),
            has_left: false,
            wakes_at_ms: None,
        }
    }

    /// The topic as the profile has it; `None` if what is stored does not fit together. The statements
    /// must be verified: who stored them did that.
    pub fn stored(me: Me, stored: StoredGroup, random: &SecretBytes) -> Option<Self> {
        let mut this = Self::new(me, stored.group, random);
        for secret in stored.secrets {
            let bytes = *secret.bytes.expose();
            match secret.name {
                GroupSecretName::Epoch(id) => {
                    this.secrets.insert(id, EpochSecret::from_bytes(bytes));
                }
                GroupSecretName::Owner => this.owner = Some(OwnerSecret::new(bytes)?),
                GroupSecretName::Member(_) => this.members.push(MemberSecret::new(bytes)?),
                GroupSecretName::Ticket(_) => {}
            }
        }
        let events = stored.statements.into_iter();
        let events: Vec<VerifiedEvent> = events
            .map(|event| event.verify().ok())
            .collect::<Option<_>>()?;
        // A newcomer stores its `Join` before it has the `Found`.
        let (found, others): (Vec<_>, Vec<_>) = events
            .into_iter()
            .partition(|event| event.id().0 == stored.group.0);
        if found.is_empty() {
            this.entering = others.into_iter().next_back().map(Entering::again);
            return Some(this);
        }
        let events: Vec<VerifiedEvent> = found.into_iter().chain(others).collect();
        let statements = events
            .iter()
            .map(|event| Statement::read(event, this.group));
        let statements: Vec<Statement> = statements.collect::<Result<_, _>>().ok()?;
        this.log = Some(Log::stored(statements)?);
        this.events = events
            .into_iter()
            .map(|event| (event.id(), event))
            .collect();
        this.state = this.log.as_ref()?.state();
        this.ledger.begin_with(&this.state.authors);
        Some(this)
    }

    /// Takes one input and returns what is to be done, in order. `now.mono_ms` must not go back.
    #[must_use = "effects that are not carried out are lost"]
    pub fn handle(&mut self, input: Input, now: Now) -> Vec<Effect> {
        match input {
            Input::Start => self.start(now),
            Input::Command { token, command } => self.command(token, command, now),
            Input::Drawn(random) => self.entropy.add(&random),
            Input::ClaimSigned(event) => self.claim_signed(event, now),
            Input::EpochSigned(event) => self.epoch_signed(event, now),
            Input::Stored(is_done) => self.ledger.stored(is_done, now.mono_ms),
            Input::Heard { from, way, events } => {
                if self.state.has_place(from) {
                    self.presence.see(from, now);
                }
                self.hear(Some(from), way, events);
                self.ask_for_missing(from);
            }
            Input::Asked {
                ask,
                peer,
                question,
            } => self.asked_by(ask, peer, question, now),
            Input::Answered { ask, answer } => self.answered(ask, answer, now),
            Input::NeighbourUp { epoch, peer } => self.neighbour_up(epoch, peer, now),
            Input::NeighbourDown { epoch, peer } => self.presence.down(epoch, peer, now),
            Input::Candidate(peer) => self.candidate(peer),
            Input::NetworkChanged => self.network_changed(now),
            Input::Tick => self.wakes_at_ms = None,
        }
        self.look_at_everything(now);
        self.ledger.take()
    }

    /// What the log says.
    pub fn state(&self) -> &State {
        &self.state
    }

    /// Whether this device waits to be let in.
    pub fn is_entering(&self) -> bool {
        self.entering.is_some() || self.claiming.is_some()
    }

    /// Whether this device has the key of its member, and so can bring devices and put them out.
    pub fn has_member_key(&self) -> bool {
        self.member().is_some()
    }

    /// The statements that this device has.
    pub fn log(&self) -> Option<&Log> {
        self.log.as_ref()
    }

    fn start(&mut self, now: Now) {
        self.returning.start(now);
        self.closing.look_anew();
        self.start_claiming();
    }

    /// Does what is due. Each part says when it wants to be asked again.
    fn look_at_everything(&mut self, now: Now) {
        let wakes = [
            self.poll_refreshes(now),
            self.keep_entering(now),
            self.ask_former_peers(now),
            self.return_to_others(now),
            self.seek_secrets(now),
            self.follow_epochs(now),
            self.draw_lot(now),
            self.close_invites(now),
        ];
        let fresh = mem::take(&mut self.fresh);
        if !fresh.is_empty() {
            self.ledger.push(Effect::Broadcast(fresh));
        }
        // What one command writes is stored together, so a signature is waited for.
        let may_store = self.claiming.is_none() && self.beginning.is_none();
        if may_store {
            self.ledger.flush(&self.state.authors, now.mono_ms);
        }
        if self.entropy.is_used() {
            self.ledger.push_at_once(Effect::Draw);
        }
        let retry_at_ms = self.ledger.wakes_at_ms().filter(|_| may_store);
        let wakes = wakes.into_iter().chain([retry_at_ms]);
        let next = wakes.flatten().min();
        if let Some(at_ms) = next
            && self.wakes_at_ms != next
        {
            self.wakes_at_ms = next;
            self.ledger.push_at_once(Effect::Wake { at_ms });
        }
    }

    /// Whether this device is in.
    fn is_in(&self) -> bool {
        let me = (self.me.device, self.me.endpoint);
        let mut places = self.state.places.iter();
        !self.has_left && places.any(|place| (place.device, place.endpoint) == me)
    }

    /// The name of the topic, as its `Found` says.
    fn name(&self) -> Option<&TopicName> {
        match self.log.as_ref()?.statements().next()?.act() {
            Act::Found { name, .. } => Some(name),
            _ => None,
        }
    }
}
