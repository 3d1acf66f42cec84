//! The membership of one private topic, as a pure, synchronous state machine.
//!
//! It decides who is admitted, what the user's commands write, which epochs this device uses, who
//! gets a secret, and how the device finds the others again. `domain::roster` defines what
//! statements mean. It must never do I/O, read a clock or generate randomness: `handle(input, now)`
//! returns effects, which the engine or a simulator carries out and answers with further inputs. It
//! reveals no change before that is stored, and gives a secret only to an endpoint that has access.
//!
//! Any input may change what is due, so after each one the machine polls the same modules:
//! `entering` (a newcomer asks to be admitted), `seeking` (missing secrets), `following` (the
//! epochs in use), `lots` (new epochs), `returning` (members whom gossip does not reach), `calling`
//! and `callers` (members who have lost each other), `outbox` (changes that no member has
//! confirmed), `unmet` (members who do not know this device), `comeback` (an owner's return),
//! `closing` (used invites), `kept_invites` (invites that are in no log) and `refresh` (commands that
//! wait for other members' logs).
//!
//! `admission` and `dismissal` answer peers. `commands`, `removing`, `leaving` and `new_key` answer the user.
//! `witnesses` finds out who has heard of a lost device, and `mailbox` merges what parcels bring.

mod admission;
mod asking;
mod callers;
mod calling;
mod closing;
mod comeback;
mod commands;
mod crossing;
mod dismissal;
mod entering;
mod entropy;
mod epochs;
mod following;
mod founding;
mod inbox;
mod invites;
mod io;
mod kept_invites;
mod keys;
mod leaving;
mod ledger;
mod lots;
mod mailbox;
mod meeting;
mod new_key;
mod news;
mod outbox;
mod ownership;
mod presence;
mod records;
mod refresh;
mod removing;
mod restoring;
mod returning;
mod seeking;
mod standing;
mod tries;
mod unmet;
mod witnesses;
mod writing;

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    mem,
};

use kukuri_domain::{
    AuthorId, EventId, Now, PeerId, TopicName, VerifiedEvent,
    roster::{
        Act, EpochSecret, KeyRequest, Log, MemberDevice, MemberKey, MemberSecret, OwnerSecret,
        SignerKey, State, Statement,
    },
    topic::GroupId,
};
use kukuri_ports::{GroupSecretName, SecretBytes, StoredGroup};
use rand::{SeedableRng as _, rngs::StdRng};

use admission::Admission;
use asking::About;
use callers::Callers;
use calling::Calling;
use closing::Closing;
use comeback::Comeback;
use dismissal::Dismissed;
use entering::Entering;
use entropy::Entropy;
use epochs::Beginning;
use following::Following;
use founding::Claiming;
use kept_invites::KeptInvites;
use ledger::Ledger;
use lots::Lots;
use outbox::Outbox;
use presence::Presence;
use refresh::Refresh;
use removing::Postponed;
use returning::Returning;
use seeking::Seeking;
use tries::Tries;
use witnesses::Witnesses;

pub use calling::OwnCall;
pub use leaving::is_left;
pub use lots::ROTATE_DAYS;
pub use mailbox::{Members, PlacedDevice, SideParcel, Writer};
pub use meeting::EndingInvite;
pub use outbox::Unheard;
pub use witnesses::WITNESSES;
pub use witnesses::{UNHEARD_MS, Witnessed};

pub use entering::{AwaitedInvite, awaited_inviter};
pub use invites::{KEPT_END, end_of, is_open_invite};
pub use io::{
    Answer, AskToken, Command, CommandToken, Done, Effect, Followed, Input, Me, News, Question,
    Refused, Way,
};
pub use kept_invites::{InviteNews, KeptInvite, MailboxInvites, OpenInvite, Review};
pub use standing::Standing;

/// One private topic.
pub struct Membership {
    me: Me,
    group: GroupId,
    /// The membership log. `None` until a newcomer has received it.
    log: Option<Log>,
    /// The state that follows from the log. Without a log it has no members.
    state: State,
    /// The member keys that have left.
    departed: BTreeSet<MemberKey>,
    /// The keys with which this device has joined by a kept invite, while the log lacks the end of their admission.
    unadmitted: BTreeSet<MemberKey>,
    /// The events of all statements in the log.
    events: HashMap<EventId, VerifiedEvent>,
    /// The events of the statements that wait for their parents.
    early: HashMap<EventId, VerifiedEvent>,
    /// The statements that are still to be broadcast: own ones, and those that came over a stream.
    fresh: Vec<VerifiedEvent>,

    owner: Option<OwnerSecret>,
    /// The member keys: one for each time that this profile joined, and those from paired devices.
    members: Vec<MemberSecret>,
    secrets: BTreeMap<EventId, EpochSecret>,
    /// The randomness for secrets.
    entropy: Entropy,
    /// The randomness for choices that need not be secret.
    rng: StdRng,

    ledger: Ledger,
    asked: BTreeMap<AskToken, (PeerId, About)>,
    next_ask: AskToken,
    claiming: Option<Claiming>,
    beginning: Option<Beginning>,
    entering: Entering,
    comeback: Option<Comeback>,
    /// The last request for a new member key that this device made.
    key_request: Option<KeyRequest>,
    outbox: Outbox,
    calling: Calling,
    callers: Callers,
    witnesses: Witnesses,
    /// The members whose logs may not name this device.
    unmet: Tries,
    seeking: Seeking,
    following: Following,
    lots: Lots,
    presence: Presence,
    returning: Returning,
    admission: Admission,
    dismissed: Dismissed,
    closing: Closing,
    kept: KeptInvites,
    postponed: Postponed,
    refreshes: Vec<Refresh>,
    /// The keys that are known to have exceeded their quota of statements.
    exceeding: BTreeSet<SignerKey>,
    /// The user left on this device. What remains is to tell the others.
    has_left: bool,
    /// Whether this device was a member when the state was last computed.
    was_in: bool,
    wakes_at_ms: Option<u64>,
}

impl Membership {
    /// Creates a topic for which this profile has nothing yet but an invite, which arrives as
    /// [`Command::Accept`]. `random` comes from the operating system.
    pub fn new(me: Me, group: GroupId, random: &SecretBytes) -> Self {
        let mut entropy = Entropy::new(random);
        let rng = StdRng::from_seed(entropy.draw());
        Self {
            me,
            group,
            log: None,
            state: State::default(),
            departed: BTreeSet::new(),
            unadmitted: BTreeSet::new(),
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
            entering: Entering::default(),
            comeback: None,
            key_request: None,
            outbox: Outbox::default(),
            calling: Calling::default(),
            callers: Callers::default(),
            witnesses: Witnesses::default(),
            unmet: Tries::patient(),
            seeking: Seeking::default(),
            following: Following::default(),
            lots: Lots::default(),
            presence: Presence::default(),
            returning: Returning::default(),
            admission: Admission::default(),
            dismissed: Dismissed::default(),
            closing: Closing::default(),
            kept: KeptInvites::default(),
            postponed: Postponed::default(),
            refreshes: Vec::new(),
            exceeding: BTreeSet::new(),
            has_left: false,
            was_in: false,
            wakes_at_ms: None,
        }
    }

    /// Loads a topic from its stored state. Returns `None` if that state is inconsistent. The
    /// statements must have been verified before they were stored.
    pub fn stored(me: Me, stored: StoredGroup, random: &SecretBytes) -> Option<Self> {
        let mut this = Self::new(me, stored.group, random);
        this.has_left = is_left(&stored);
        this.comeback = records::read(&stored.records, &comeback::COMEBACK);
        this.key_request = new_key::stored(&stored.records, me, stored.group);
        this.outbox = Outbox::stored(&stored.records);
        this.witnesses = Witnesses::stored(&stored.records);
        this.unmet = unmet::stored(&stored.records);
        this.calling = Calling::stored(&stored.records);
        this.callers = Callers::stored(&stored.records);
        this.postponed = Postponed::stored(&stored.records);
        let mut tickets = BTreeMap::new();
        for secret in stored.secrets {
            let bytes = *secret.bytes.expose();
            match secret.name {
                GroupSecretName::Epoch(id) => {
                    this.secrets.insert(id, EpochSecret::from_bytes(bytes));
                }
                GroupSecretName::Owner => this.owner = Some(OwnerSecret::new(bytes)?),
                GroupSecretName::Member(_) => this.members.push(MemberSecret::new(bytes)?),
                GroupSecretName::Ticket(key) => {
                    tickets.insert(key, secret.bytes);
                }
            }
        }
        this.entering = Entering::stored(&stored.records, &tickets, me, stored.group);
        this.kept = KeptInvites::stored(&stored.records, &tickets);
        let events = stored.statements.into_iter();
        let events: Vec<VerifiedEvent> = events
            .map(|event| event.verify().ok())
            .collect::<Option<_>>()?;
        // Earlier releases stored a newcomer's `Join` before the `Found`.
        let (found, others): (Vec<_>, Vec<_>) = events
            .into_iter()
            .partition(|event| event.id().0 == stored.group.0);
        if found.is_empty() {
            if let Some(join) = others.into_iter().next_back() {
                this.resume_stored_join(join);
            }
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
        let log = this.log.as_ref()?;
        (this.state, this.departed) = (log.state(), leaving::departed(log));
        this.unadmitted = invites::list_unadmitted(log, me.device);
        this.was_in = this.is_in();
        this.remember_places();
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
                self.heard(from, way, events, now);
            }
            Input::Asked {
                ask,
                peer,
                question,
            } => {
                self.hurry_removals(peer, now);
                self.asked_by(ask, peer, question, now);
            }
            Input::Answered { ask, answer } => self.answered(ask, answer, now),
            Input::NeighbourUp { epoch, peer } => {
                self.hurry_removals(peer, now);
                self.neighbour_up(epoch, peer, now);
            }
            Input::NeighbourDown { epoch, peer } => self.presence.down(epoch, peer, now),
            Input::Candidate(peer) => self.candidate(peer),
            Input::Listed(peer) => self.listed(peer),
            Input::Called(call) => self.called(call, now),
            Input::NetworkChanged => self.network_changed(now),
            Input::Tick => self.wakes_at_ms = None,
        }
        self.look_at_everything(now);
        self.ledger.take()
    }

    /// Returns the state that follows from the log.
    pub fn state(&self) -> &State {
        &self.state
    }

    /// Returns this device's standing, as the user sees it.
    pub fn standing(&self) -> Standing {
        match self.entering.refusal() {
            _ if self.is_entering() => Standing::Waiting,
            _ if self.has_left => Standing::Left,
            Some(refusal) => refusal,
            None if self.is_in() => Standing::In,
            None => Standing::Out,
        }
    }

    /// Returns whether this device takes part: it has access through a key that has not left, and
    /// the user has not left the topic on this device.
    pub fn is_in(&self) -> bool {
        !self.has_left && self.own_places().next().is_some()
    }

    /// Returns whether this device has been removed, while its person is still a member on another
    /// device.
    pub fn is_device_removed(&self) -> bool {
        self.standing() == Standing::Out && self.state.places_of(self.me.person).next().is_some()
    }

    /// Whether this device waits to be let in.
    pub fn is_entering(&self) -> bool {
        let claiming = self.claiming.as_ref();
        self.entering.is_wait_shown()
            || claiming.is_some_and(|claiming| claiming.is_by_ticket() || !self.is_in())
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

    /// Does what is due in every module, and schedules the earliest wake-up that one of them asks
    /// for.
    fn look_at_everything(&mut self, now: Now) {
        self.finish_comeback(now);
        self.keep_calling(now);
        let wakes = [
            self.poll_refreshes(now),
            self.keep_entering(now),
            self.expire_refusal(now),
            self.show_or_hide_wait(now),
            self.dial_callers(now),
            self.keep_telling(now),
            self.return_to_others(now),
            self.dial_unmet(now),
            self.seek_witnesses(now),
            self.seek_secrets(now),
            self.follow_epochs(now),
            self.draw_lot(now),
            self.close_invites(now),
            self.check_kept(now),
        ];
        let fresh = mem::take(&mut self.fresh);
        if !fresh.is_empty() {
            self.ledger.push(Effect::Broadcast(fresh));
        }
        // A command's statements are stored together, so do not store while a signature is pending.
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

    /// Returns this device's grants of access, except those from keys that have left or are not admitted.
    fn own_places(&self) -> impl Iterator<Item = &MemberDevice> {
        self.state.places.iter().filter(|place| {
            (place.device, place.endpoint) == (self.me.device, self.me.endpoint)
                && !self.departed.contains(&place.member)
                && !self.unadmitted.contains(&place.member)
        })
    }

    /// Returns the people whose devices are at this endpoint.
    fn persons_at(&self, peer: PeerId) -> impl Iterator<Item = AuthorId> {
        let places = self.state.places.iter();
        let places = places.filter(move |place| place.endpoint == peer);
        let members = places.filter_map(move |place| self.state.members.get(&place.member));
        members.flat_map(|member| member.people.iter().copied())
    }

    /// Returns whether a current member key belongs to this person.
    fn is_own(&self, member: MemberKey) -> bool {
        let member = self.state.members.get(&member);
        member.is_some_and(|member| member.people.contains(&self.me.person))
    }

    /// Returns the grants of access of other people's devices.
    fn others_places(&self) -> impl Iterator<Item = &MemberDevice> {
        let places = self.state.places.iter();
        places.filter(|place| !self.is_own(place.member))
    }

    /// The name of the topic, as its `Found` says.
    fn name(&self) -> Option<&TopicName> {
        match self.log.as_ref()?.statements().next()?.act() {
            Act::Found { name, .. } => Some(name),
            _ => None,
        }
    }
}
