//! Many members of one private topic on one virtual clock, with loss, delays, cuts and crashes.
//!
//! Whatever a member tells must be on its disk: the world checks that for each message.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet, BinaryHeap, HashMap},
};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, Now, PeerId, UnixMs, VerifiedEvent,
    roster::{Act, Call, Claim, Join, KeySignature, MemberSecret, Statement, Ticket},
    topic::GroupId,
};
use kukuri_ports::{
    GroupChange, GroupSecret, GroupSecretName, SecretBytes, StoredGroup, apply_records,
};
use kukuri_protocol::membership::{
    Answer, AskToken, Command, Done, Effect, Followed, Input, Me, Membership, News, Question,
    ROTATE_DAYS, Refused, Way,
};
use rand::{RngExt as _, SeedableRng as _, rngs::StdRng, seq::IteratorRandom as _};

pub const START: UnixMs = UnixMs(1_700_000_000_000);

/// Greatest number of steps of one run, so that a loop ends as a failure.
const STEPS_MAX: usize = 3_000_000;

/// Neighbours that each member looks for in an epoch.
const NEIGHBOURS: usize = 4;

/// After this time without an answer a peer counts as not reached, in milliseconds.
const TIMEOUT_MS: u64 = 1_000;

/// Time between two readings of calls, in milliseconds.
const CALLS_EVERY_MS: u64 = 10_000;

enum Coming {
    Input(Input),
    /// A flooded message on one hop.
    Gossip {
        number: u64,
        epoch: EventId,
        from: usize,
        events: Vec<VerifiedEvent>,
    },
    /// A change reaches the disk.
    Stored(GroupChange),
    Tick(u64),
    /// A question that nobody answered in time.
    Timeout(AskToken),
    /// Everybody looks for neighbours.
    Discovery,
}

/// A member's device.
pub struct Node {
    pub me: Me,
    person: MemberSecret,
    device: MemberSecret,
    pub machine: Option<Membership>,
    pub disk: Option<StoredGroup>,
    stored: BTreeSet<EventId>,
    /// Counts its starts. What was under way before a crash is lost.
    life: u64,
    tick: u64,
    /// Counts the inputs that it took.
    inputs: usize,
    pub follows: Vec<Followed>,
    pub sends_in: Option<EventId>,
    pub call: Option<Call>,
    neighbours: BTreeMap<EventId, BTreeSet<usize>>,
    heard: BTreeSet<u64>,
    pub news: Vec<News>,
    done: HashMap<u64, Result<Done, Refused>>,
    /// Which part of the network it reaches.
    pub part: u8,
    /// It tells nobody a secret.
    pub is_silent: bool,
    /// Its questions reach nobody.
    pub is_reclusive: bool,
    /// The setting for its next start.
    pub rotate_days: u64,
}

pub struct World {
    pub seed: u64,
    pub rng: StdRng,
    /// Share of gossip messages that are lost on each link.
    pub loss: f64,
    /// Share of changes that the disk refuses.
    pub full_disk: f64,
    /// How long a question waits for its answer.
    pub timeout_ms: u64,
    pub now_ms: u64,
    /// How long all devices slept. Only the wall clock counts that time.
    pub slept_ms: u64,
    next: u64,
    queue: BinaryHeap<Reverse<(u64, u64)>>,
    coming: HashMap<u64, (usize, u64, Coming)>,
    /// Questions that are under way: who asked, its token, who was asked.
    asked: HashMap<AskToken, (usize, u64, AskToken)>,
    /// Answers to questions that a test asks in somebody's name.
    pub probes: BTreeMap<AskToken, Option<Answer>>,
    pub group: GroupId,
    pub nodes: Vec<Node>,
}

pub fn secret(kind: u8, n: usize) -> MemberSecret {
    let mut bytes = [kind; 32];
    bytes[..8].copy_from_slice(&(n as u64 + 1).to_be_bytes());
    MemberSecret::new(bytes).expect("a key")
}

pub fn endpoint(n: usize) -> PeerId {
    let mut endpoint = [9; 32];
    endpoint[..8].copy_from_slice(&(n as u64 + 1).to_be_bytes());
    PeerId(endpoint)
}

pub fn me(n: usize) -> Me {
    Me {
        person: AuthorId(secret(1, n).key().0),
        device: DeviceId(secret(2, n).key().0),
        endpoint: endpoint(n),
    }
}

/// The statement by which a device comes by this ticket.
pub fn join(n: usize, ticket: &Ticket) -> VerifiedEvent {
    let me = me(n);
    let member = secret(3, n);
    let claim = Claim {
        invite: ticket.secret.key(),
        person: me.person,
        device: me.device,
        endpoint: me.endpoint,
    };
    let draft = claim.draft(ticket.group, member.key());
    let by_person = secret(1, n).sign(draft).expect("a short event");
    let by_invite = ticket.secret.sign(&claim, ticket.group, member.key());
    let join = Act::Join(Join {
        claim,
        by_person: KeySignature::of(&by_person.into_signed()),
        by_invite: by_invite.expect("a short event"),
    });
    let draft = Statement::draft(ticket.group, &[], &join, START).expect("the right form");
    member.sign(draft).expect("a short event")
}

fn index(peer: PeerId) -> usize {
    let (number, _) = peer.0.split_first_chunk().expect("it has 32 bytes");
    u64::from_be_bytes(*number) as usize - 1
}

impl World {
    /// A topic that the first of `size` devices founds.
    pub fn new(seed: u64, size: usize) -> Self {
        let mut world = Self {
            seed,
            rng: StdRng::seed_from_u64(seed),
            loss: 0.0,
            full_disk: 0.02,
            timeout_ms: TIMEOUT_MS,
            now_ms: 0,
            slept_ms: 0,
            next: 0,
            queue: BinaryHeap::new(),
            coming: HashMap::new(),
            asked: HashMap::new(),
            probes: BTreeMap::new(),
            group: GroupId::default(),
            nodes: (0..size).map(node).collect(),
        };
        let name = "home".parse().expect("a name");
        let random = world.random();
        let founder = Membership::found(world.nodes[0].me, &name, &random, world.now());
        let founder = founder.expect("a short name");
        world.group = founder.group();
        world.nodes[0].machine = Some(founder);
        world.tell(0, Input::Start);
        world.schedule(0, 500, Coming::Discovery);
        world
    }

    /// The same with members who came by one invite and know all of it.
    pub fn with_members(seed: u64, size: usize) -> Self {
        let mut world = Self::new(seed, size);
        world.run_until("the topic is founded", 5_000, |world| world.is_in(0));
        let ticket = world.invite(0, false);
        for n in 1..size {
            world.accept(n, &ticket);
        }
        world.run_until("all are in", 60_000, |world| {
            (0..size).all(|n| world.is_in(n)) && world.is_one(0..size)
        });
        world
    }

    /// The same with many members, all of whom start with the whole log.
    pub fn with_crowd(seed: u64, size: usize) -> Self {
        let mut world = Self::new(seed, size);
        world.run_until("the topic is founded", 5_000, |world| world.is_one([0]));
        let ticket = world.invite(0, false);
        let joins = (1..size).map(|n| join(n, &ticket)).collect();
        world.hear(1, 0, joins);
        world.run_for(20_000);
        let founder = world.nodes[0].disk.clone().expect("it is stored");
        for n in 1..size {
            let mut disk = founder.clone();
            let is_epoch = |name: &GroupSecretName| matches!(name, GroupSecretName::Epoch(_));
            disk.secrets.retain(|secret| is_epoch(&secret.name));
            let member = secret(3, n);
            disk.secrets.push(GroupSecret {
                name: GroupSecretName::Member(member.key()),
                bytes: SecretBytes::new(*member.expose()),
            });
            world.nodes[n].stored = disk.statements.iter().map(|event| event.id()).collect();
            world.nodes[n].disk = Some(disk);
            world.start(n);
        }
        world.run_until("all are there", 60_000, |world| world.is_one(0..size));
        world
    }

    pub fn now(&self) -> Now {
        Now {
            unix: UnixMs(START.0 + self.now_ms + self.slept_ms),
            mono_ms: self.now_ms,
        }
    }

    fn random(&mut self) -> SecretBytes {
        SecretBytes::new(self.rng.random())
    }

    fn schedule(&mut self, node: usize, after_ms: u64, coming: Coming) {
        self.next += 1;
        let at = (self.now_ms + after_ms, self.next);
        self.queue.push(Reverse(at));
        let life = self.nodes[node].life;
        self.coming.insert(self.next, (node, life, coming));
    }

    pub fn run_for(&mut self, ms: u64) {
        let end_ms = self.now_ms + ms;
        while self.step(end_ms) {}
        self.now_ms = end_ms;
    }

    /// Runs until something is true. Fails if that takes longer.
    pub fn run_until(&mut self, what: &str, within_ms: u64, is_true: impl Fn(&Self) -> bool) {
        let end_ms = self.now_ms + within_ms;
        for steps in 0..STEPS_MAX {
            // Looking costs more than a step.
            if steps % (20 + 5 * self.nodes.len()) == 0 && is_true(self) {
                return;
            }
            if !self.step(end_ms) {
                break;
            }
        }
        self.now_ms = end_ms;
        assert!(is_true(self), "seed {}: not in time: {what}", self.seed);
    }

    /// Runs until a device has taken so many further inputs. Returns whether it did so in time.
    pub fn run_inputs(&mut self, node: usize, inputs: usize, within_ms: u64) -> bool {
        let last = self.nodes[node].inputs + inputs;
        let end_ms = self.now_ms + within_ms;
        while self.nodes[node].inputs < last && self.step(end_ms) {}
        self.nodes[node].inputs >= last
    }

    fn step(&mut self, end_ms: u64) -> bool {
        let next = self.queue.peek();
        let Some(Reverse((at_ms, number))) = next.copied().filter(|next| next.0.0 <= end_ms) else {
            return false;
        };
        self.queue.pop();
        self.now_ms = at_ms;
        let (node, life, coming) = self.coming.remove(&number).expect("it was scheduled");
        match coming {
            Coming::Discovery => self.discover(),
            Coming::Timeout(ask) => self.answer(ask, None),
            _ if self.nodes[node].life != life => {}
            coming => self.happen(node, coming),
        }
        true
    }

    fn happen(&mut self, node: usize, coming: Coming) {
        let input = match coming {
            Coming::Input(input) => input,
            Coming::Gossip {
                number,
                epoch,
                from,
                events,
            } => {
                if !self.nodes[node].heard.insert(number) {
                    return;
                }
                self.flood(node, number, epoch, &events);
                let from = self.nodes[from].me.endpoint;
                let way = Way::Gossip;
                Input::Heard { from, way, events }
            }
            Coming::Stored(change) => {
                let is_done = !self.rng.random_bool(self.full_disk);
                if is_done {
                    self.write(node, change);
                }
                Input::Stored(is_done)
            }
            Coming::Tick(tick) if self.nodes[node].tick == tick => Input::Tick,
            Coming::Tick(_) | Coming::Timeout(_) | Coming::Discovery => return,
        };
        self.tell(node, input);
    }

    /// Gives a member an input and carries out what it wants.
    pub fn tell(&mut self, node: usize, input: Input) {
        let now = self.now();
        let Some(machine) = &mut self.nodes[node].machine else {
            return;
        };
        let is_tick = matches!(input, Input::Tick);
        for effect in machine.handle(input, now) {
            let is_at_once = matches!(effect, Effect::Wake { at_ms } if at_ms <= now.mono_ms);
            assert!(!(is_tick && is_at_once), "seed {}: it spins", self.seed);
            self.carry_out(node, effect);
        }
        self.nodes[node].inputs += 1;
    }

    fn carry_out(&mut self, node: usize, effect: Effect) {
        let soon_ms = self.rng.random_range(1..20);
        match effect {
            Effect::Store(change) => self.schedule(node, soon_ms, Coming::Stored(change)),
            Effect::TryStore(change) => self.write(node, change),
            // This world's discovery has no pauses to end.
            Effect::Reached(_) => {}
            Effect::Call(own) => self.nodes[node].call = own.map(|own| own.call),
            Effect::Broadcast(events) => {
                self.check_stored(node, &events);
                for epoch in self.nodes[node].follows.clone() {
                    self.next += 1;
                    let number = self.next;
                    self.nodes[node].heard.insert(number);
                    self.flood(node, number, epoch.id, &events);
                }
            }
            Effect::Ask {
                ask,
                peer,
                question,
            } => self.carry_question(node, ask, peer, question),
            Effect::Give { peer, events } => {
                self.check_stored(node, &events);
                let from = self.nodes[node].me.endpoint;
                let way = Way::Stream;
                if self.is_reached(node, index(peer)) {
                    let heard = Input::Heard { from, way, events };
                    self.schedule(index(peer), soon_ms, Coming::Input(heard));
                }
            }
            Effect::Answer { ask, answer } => {
                if let Answer::Log { give, .. } = &answer {
                    self.check_stored(node, give);
                }
                let answer = match answer {
                    Answer::Key(_) if self.nodes[node].is_silent => {
                        Answer::Refuse(kukuri_domain::wire::GroupRefusal::NoSecret)
                    }
                    answer => answer,
                };
                self.answer(ask, Some(answer));
            }
            Effect::SignClaim(draft) => {
                let event = self.nodes[node].person.sign(draft).expect("a short event");
                let signed = Input::ClaimSigned(Some(event.into_signed()));
                self.schedule(node, soon_ms, Coming::Input(signed));
            }
            Effect::SignEpoch(draft) => {
                let event = self.nodes[node].device.sign(draft).expect("a short event");
                let signed = Input::EpochSigned(Some(event));
                self.schedule(node, soon_ms, Coming::Input(signed));
            }
            Effect::Draw => {
                let drawn = Input::Drawn(self.random());
                self.schedule(node, soon_ms, Coming::Input(drawn));
            }
            Effect::Follow { epochs, send } => self.follow(node, epochs, send),
            Effect::Done { token, outcome } => {
                self.nodes[node].done.insert(token, outcome);
            }
            Effect::Tell(news) => self.nodes[node].news.push(news),
            Effect::Wake { at_ms } => {
                self.nodes[node].tick = self.next + 1;
                let tick = Coming::Tick(self.next + 1);
                self.schedule(node, at_ms.saturating_sub(self.now_ms), tick);
            }
        }
    }

    /// What is not on the disk must not be told.
    fn check_stored(&self, node: usize, events: &[VerifiedEvent]) {
        let stored = &self.nodes[node].stored;
        let is_stored = events.iter().all(|event| stored.contains(&event.id()));
        assert!(is_stored, "seed {}: told before it was stored", self.seed);
    }

    fn write(&mut self, node: usize, change: GroupChange) {
        let Node { disk, stored, .. } = &mut self.nodes[node];
        let disk = disk.get_or_insert_with(|| StoredGroup::new(change.group));
        for event in change.statements {
            if stored.insert(event.id()) {
                disk.statements.push(event);
            }
        }
        for secret in change.learned {
            if !disk.secrets.iter().any(|old| old.name == secret.name) {
                disk.secrets.push(secret);
            }
        }
        let is_kept = |secret: &GroupSecret| !change.forgotten.contains(&secret.name);
        disk.secrets.retain(is_kept);
        apply_records(&mut disk.records, &change.records);
    }

    fn flood(&mut self, node: usize, number: u64, epoch: EventId, events: &[VerifiedEvent]) {
        let neighbours = self.nodes[node].neighbours.get(&epoch);
        for other in neighbours.cloned().unwrap_or_default() {
            if self.rng.random_bool(self.loss) {
                continue;
            }
            let after_ms = self.rng.random_range(1..40);
            let gossip = Coming::Gossip {
                number,
                epoch,
                from: node,
                events: events.to_vec(),
            };
            self.schedule(other, after_ms, gossip);
        }
    }

    fn is_reached(&self, from: usize, to: usize) -> bool {
        // Some members are no devices of this world.
        let to = self.nodes.get(to);
        to.is_some_and(|to| to.machine.is_some() && self.nodes[from].part == to.part)
    }

    fn carry_question(&mut self, node: usize, ask: AskToken, peer: PeerId, question: Question) {
        self.next += 1;
        let number = self.next;
        let life = self.nodes[node].life;
        self.asked.insert(number, (node, life, ask));
        if self.is_reached(node, index(peer)) && !self.nodes[node].is_reclusive {
            let from = self.nodes[node].me.endpoint;
            let after_ms = self.rng.random_range(5..60);
            let asked = Input::Asked {
                ask: number,
                peer: from,
                question,
            };
            self.schedule(index(peer), after_ms, Coming::Input(asked));
        }
        self.schedule(node, self.timeout_ms, Coming::Timeout(number));
    }

    fn answer(&mut self, number: AskToken, answer: Option<Answer>) {
        if let Some(probe) = self.probes.get_mut(&number) {
            *probe = answer;
            return;
        }
        let Some((node, life, ask)) = self.asked.remove(&number) else {
            return;
        };
        if self.nodes[node].life == life {
            let after_ms = self.rng.random_range(5..60);
            self.schedule(
                node,
                after_ms,
                Coming::Input(Input::Answered { ask, answer }),
            );
        }
    }

    fn follow(&mut self, node: usize, epochs: Vec<Followed>, send: Option<EventId>) {
        let left = self.nodes[node].neighbours.keys().copied();
        let left: Vec<EventId> = left
            .filter(|id| epochs.iter().all(|followed| followed.id != *id))
            .collect();
        for epoch in left {
            self.disconnect(node, epoch);
        }
        self.nodes[node].follows = epochs;
        self.nodes[node].sends_in = send;
    }

    fn disconnect(&mut self, node: usize, epoch: EventId) {
        let neighbours = self.nodes[node].neighbours.remove(&epoch);
        for other in neighbours.unwrap_or_default() {
            if let Some(theirs) = self.nodes[other].neighbours.get_mut(&epoch) {
                theirs.remove(&node);
            }
            for (one, two) in [(node, other), (other, node)] {
                let peer = self.nodes[two].me.endpoint;
                let down = Input::NeighbourDown { epoch, peer };
                self.schedule(one, 1, Coming::Input(down));
            }
        }
    }

    /// A device with few neighbours in an epoch finds others that follow it.
    fn discover(&mut self) {
        for node in 0..self.nodes.len() {
            for epoch in self.nodes[node].follows.clone() {
                let near = self.nodes[node].neighbours.entry(epoch.id).or_default();
                let near = near.clone();
                if near.len() >= NEIGHBOURS {
                    continue;
                }
                let others = (0..self.nodes.len()).filter(|other| {
                    let follows = self.nodes[*other].follows.iter();
                    *other != node
                        && !near.contains(other)
                        && self.is_reached(node, *other)
                        && follows.map(|followed| followed.id).any(|id| id == epoch.id)
                });
                let others: Vec<usize> = others.collect();
                let others = others
                    .into_iter()
                    .sample(&mut self.rng, NEIGHBOURS - near.len());
                for other in others {
                    self.connect(node, other, epoch.id);
                }
            }
        }
        if self.now_ms.is_multiple_of(CALLS_EVERY_MS) {
            self.read_calls();
        }
        self.schedule(0, 500, Coming::Discovery);
    }

    fn read_calls(&mut self) {
        for caller in 0..self.nodes.len() {
            let Some(call) = self.nodes[caller].call else {
                continue;
            };
            for reader in 0..self.nodes.len() {
                if self.is_reached(caller, reader) {
                    self.schedule(reader, 1, Coming::Input(Input::Called(call)));
                }
            }
        }
    }

    fn connect(&mut self, node: usize, other: usize, epoch: EventId) {
        for (one, two) in [(node, other), (other, node)] {
            let neighbours = self.nodes[one].neighbours.entry(epoch).or_default();
            if neighbours.insert(two) {
                let peer = self.nodes[two].me.endpoint;
                let up = Input::NeighbourUp { epoch, peer };
                self.schedule(one, 1, Coming::Input(up));
            }
        }
    }

    /// Puts devices into another part of the network.
    pub fn cut(&mut self, nodes: impl IntoIterator<Item = usize>, part: u8) {
        for node in nodes {
            self.nodes[node].part = part;
        }
        for node in 0..self.nodes.len() {
            let part = self.nodes[node].part;
            let epochs: Vec<EventId> = self.nodes[node].neighbours.keys().copied().collect();
            for epoch in epochs {
                let near = self.nodes[node].neighbours[&epoch].iter();
                if near.clone().any(|other| self.nodes[*other].part != part) {
                    self.disconnect(node, epoch);
                }
            }
        }
    }

    /// The change that is on its way to the disk of a device.
    pub fn storing(&self, node: usize) -> Option<&GroupChange> {
        let mut coming = self.coming.values();
        coming.find_map(|(of, life, coming)| match coming {
            Coming::Stored(change) if *of == node && *life == self.nodes[node].life => Some(change),
            _ => None,
        })
    }

    /// Ends a device at once. What was on its way to the disk is there or not.
    pub fn crash(&mut self, node: usize) {
        let is_written = self.storing(node).is_some() && self.rng.random_bool(0.5);
        self.kill(node, is_written);
    }

    /// The same, and the test says whether the disk took it.
    pub fn kill(&mut self, node: usize, is_written: bool) {
        let epochs: Vec<EventId> = self.nodes[node].neighbours.keys().copied().collect();
        for epoch in epochs {
            self.disconnect(node, epoch);
        }
        if let Some(change) = self.storing(node).filter(|_| is_written) {
            self.write(node, change.clone());
        }
        let node = &mut self.nodes[node];
        node.life += 1;
        node.machine = None;
        node.follows.clear();
        node.sends_in = None;
        node.call = None;
    }

    /// Starts a device with what is on its disk.
    pub fn start(&mut self, node: usize) {
        let random = self.random();
        let group = self.group;
        let Node { me, disk, .. } = &self.nodes[node];
        let mut machine = match disk.clone() {
            Some(stored) => Membership::stored(*me, stored, &random).expect("a whole log"),
            None => Membership::new(*me, group, &random),
        };
        machine.rotate_after(self.nodes[node].rotate_days);
        self.nodes[node].machine = Some(machine);
        self.tell(node, Input::Start);
    }

    /// Ends a device and starts it again.
    pub fn restart(&mut self, node: usize) {
        self.crash(node);
        self.start(node);
    }

    /// Adds a device that belongs to the same person as `of`, and has nothing yet.
    pub fn device_of(&mut self, of: usize) -> usize {
        let new = self.nodes.len();
        self.nodes.push(node(new));
        self.become_person(new, of);
        new
    }

    fn become_person(&mut self, node: usize, of: usize) {
        self.nodes[node].me.person = self.nodes[of].me.person;
        self.nodes[node].person = self.nodes[of].person.clone();
    }

    /// Lets `host` give another device a place and the log.
    pub fn bring(&mut self, host: usize, guest: usize) {
        let Me {
            device, endpoint, ..
        } = self.nodes[guest].me;
        let added = self.command(host, Command::AddDevice { device, endpoint });
        assert_eq!(added, Ok(Done::Stored));
        if self.nodes[guest].machine.is_none() {
            self.start(guest);
        }
        let log = Command::TakeLog(self.log(host));
        assert_eq!(self.command(guest, log), Ok(Done::Stored));
    }

    /// What a device has on its disk.
    pub fn backup(&self, node: usize) -> StoredGroup {
        self.nodes[node].disk.clone().expect("it is stored")
    }

    /// The statements on the disk of a device.
    pub fn log(&self, node: usize) -> Vec<VerifiedEvent> {
        let events = self.backup(node).statements.into_iter();
        events
            .map(|event| event.verify().expect("genuine"))
            .collect()
    }

    /// Restores a backup of the founder on another device, and starts that.
    pub fn restore(&mut self, backup: StoredGroup, to: usize, lost: &BTreeSet<DeviceId>) {
        self.become_person(to, 0);
        self.restore_own(backup, to, lost);
    }

    /// The same for a backup of the person whose device `to` is.
    pub fn restore_own(&mut self, backup: StoredGroup, to: usize, lost: &BTreeSet<DeviceId>) {
        self.nodes[to].stored = backup.statements.iter().map(|event| event.id()).collect();
        self.nodes[to].disk = Some(backup.clone());
        let random = self.random();
        let now = self.now();
        let machine = Membership::stored(self.nodes[to].me, backup, &random);
        let change = machine.expect("a whole log").restore(lost, now);
        self.write(to, change.expect("the member key is good"));
        self.start(to);
    }

    /// Lets a user do something and waits for the outcome.
    pub fn command(&mut self, node: usize, command: Command) -> Result<Done, Refused> {
        self.next += 1;
        let token = self.next;
        self.tell(node, Input::Command { token, command });
        self.run_until("a command is done", 60_000, |world| {
            world.nodes[node].done.contains_key(&token)
        });
        self.nodes[node].done.remove(&token).expect("it is done")
    }

    pub fn invite(&mut self, node: usize, once: bool) -> Ticket {
        match self.command(node, Command::Invite { once, until: 0 }) {
            Ok(Done::Invited(ticket)) => *ticket,
            other => panic!("{other:?}"),
        }
    }

    /// Lets a device that is not in yet use a ticket.
    pub fn accept(&mut self, node: usize, ticket: &Ticket) {
        if self.nodes[node].machine.is_none() {
            self.start(node);
        }
        let done = self.command(node, Command::Accept(Box::new(ticket.clone())));
        assert_eq!(done, Ok(Done::Stored));
    }

    pub fn remove(&mut self, by: usize, whom: usize) {
        let person = self.nodes[whom].me.person;
        let remove = Command::Remove {
            person,
            since: None,
        };
        assert_eq!(self.command(by, remove), Ok(Done::Stored));
    }

    pub fn name_admin(&mut self, whom: usize) {
        let person = self.nodes[whom].me.person;
        let done = self.command(0, Command::NameAdmin(person));
        assert_eq!(done, Ok(Done::Stored));
    }

    pub fn machine(&self, node: usize) -> &Membership {
        self.nodes[node].machine.as_ref().expect("it runs")
    }

    /// Asks in the name of a device, whatever its program would do. The answer comes to
    /// [`Self::probes`].
    pub fn probe(&mut self, from: usize, to: usize, question: Question) -> AskToken {
        self.next += 1;
        self.probes.insert(self.next, None);
        let ask = self.next;
        let peer = endpoint(from);
        let asked = Input::Asked {
            ask,
            peer,
            question,
        };
        self.tell(to, asked);
        ask
    }

    /// Gives a device statements by gossip, in the name of another one.
    pub fn hear(&mut self, from: usize, to: usize, events: Vec<VerifiedEvent>) {
        let from = endpoint(from);
        let way = Way::Gossip;
        self.tell(to, Input::Heard { from, way, events });
    }

    /// Whether the disk of a device has the secret of an epoch.
    pub fn has_secret(&self, node: usize, epoch: EventId) -> bool {
        let mut secrets = self.nodes[node].disk.iter().flat_map(|disk| &disk.secrets);
        secrets.any(|secret| secret.name == GroupSecretName::Epoch(epoch))
    }

    /// The member keys that have left, by the log of a device.
    pub fn departed(&self, node: usize) -> BTreeSet<kukuri_domain::roster::MemberKey> {
        let log = self.machine(node).log().expect("a log");
        log.departures().into_keys().collect()
    }

    /// Whether a device knows that it is in.
    pub fn is_in(&self, node: usize) -> bool {
        self.sees(node, node)
    }

    /// Whether one device says that the other one is in.
    pub fn sees(&self, node: usize, other: usize) -> bool {
        let machine = self.nodes[node].machine.as_ref();
        machine.is_some_and(|machine| machine.state().has_place(self.nodes[other].me.endpoint))
    }

    /// Whether these talk in one epoch, and agree who is in.
    pub fn is_one(&self, nodes: impl IntoIterator<Item = usize>) -> bool {
        let mut nodes = nodes.into_iter();
        let first = nodes.next().expect("somebody");
        let epoch = self.nodes[first].sends_in;
        epoch.is_some()
            && nodes.all(|node| {
                self.nodes[node].sends_in == epoch
                    && self.machine(node).state().places == self.machine(first).state().places
            })
    }
}

pub fn node(n: usize) -> Node {
    Node {
        me: me(n),
        person: secret(1, n),
        device: secret(2, n),
        machine: None,
        disk: None,
        stored: BTreeSet::new(),
        life: 0,
        tick: 0,
        inputs: 0,
        follows: Vec::new(),
        sends_in: None,
        call: None,
        neighbours: BTreeMap::new(),
        heard: BTreeSet::new(),
        news: Vec::new(),
        done: HashMap::new(),
        part: 0,
        is_silent: false,
        is_reclusive: false,
        rotate_days: ROTATE_DAYS,
    }
}
