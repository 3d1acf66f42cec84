//! The limits of a connection to a relay, and the order of parcels across topics. The test plays driver and relay.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use kukuri_domain::{
    DeviceId, EventId, Now, SignedEvent, UnixMs,
    event::{Draft, TopicTag},
    mailbox::{Address, HEAD},
    roster::{Act, Statement},
    topic::GroupId,
};
use kukuri_ports::{
    FromRelay, Identity as _, ParcelFilter, RelayError, RequestId, ToRelay,
    testing::vault::FakeIdentity,
};
use kukuri_protocol::{
    mailbox::{Choice, Effect, Input, Job, Mailboxes, Pause, Role, Snapshot, TopicInput},
    membership::Members,
};

const NOW: Now = Now {
    unix: UnixMs(1_800_000_000_000),
    mono_ms: 1_000_000,
};

/// The first connection.
const CONNECTION: u64 = 1;

fn device(number: u64) -> DeviceId {
    DeviceId(FakeIdentity::from_seed(number).author().0)
}

fn group(number: u8) -> GroupId {
    GroupId([number; 32])
}

fn event(draft: Draft) -> SignedEvent {
    FakeIdentity::from_seed(0)
        .sign_now(draft)
        .expect("an event")
}

/// An event that claims to be by an address. The machine leaves its signature to the driver.
fn claimed_by(author: Address) -> SignedEvent {
    let draft = Draft::post(TopicTag::Private(group(1)), &"x".repeat(40_000), NOW.unix);
    draft.signed(author, |_| [0; 64]).expect("an event")
}

/// A node with one relay, whose connection is open.
struct Node {
    machine: Mailboxes,
    devices: u64,
    /// What each topic has for its mailbox. A statement counts as a taking.
    wanted: BTreeMap<u8, Vec<SignedEvent>>,
    fetches: VecDeque<(RequestId, Address)>,
    subscribed: Vec<Address>,
    opened: usize,
    /// The topic and the number of each parcel that was to be sealed.
    sealed: Vec<(GroupId, u8)>,
}

impl Node {
    fn new(devices: u64, wanted: BTreeMap<u8, Vec<SignedEvent>>) -> Self {
        let choose = |number: &u8| Choice {
            group: group(*number),
            relays: [("one.example".parse().expect("a URL"), Role::Use)].into(),
        };
        let choices = wanted.keys().map(choose).collect();
        let mut node = Self {
            machine: Mailboxes::new(device(0)),
            devices,
            wanted,
            fetches: VecDeque::new(),
            subscribed: Vec::new(),
            opened: 0,
            sealed: Vec::new(),
        };
        node.tell(Input::Chosen(choices));
        node
    }

    fn with_devices(devices: u64) -> Self {
        Self::new(devices, [(1, Vec::new())].into())
    }

    fn tell(&mut self, input: Input) {
        self.tell_after(0, input);
    }

    fn tell_after(&mut self, after_ms: u64, input: Input) {
        let now = Now {
            mono_ms: NOW.mono_ms + after_ms,
            ..NOW
        };
        let mut inputs = VecDeque::from([input]);
        while let Some(input) = inputs.pop_front() {
            for effect in self.machine.handle(input, now) {
                inputs.extend(self.carry_out(effect));
            }
        }
    }

    fn carry_out(&mut self, effect: Effect) -> Option<Input> {
        match effect {
            Effect::Connect(id, _) => return Some(Input::Connected(id, None)),
            Effect::Job(group, job) => {
                return Some(Input::Topic(group.local_id(), self.run(group, job)));
            }
            Effect::Send(_, ToRelay::Request(id, ParcelFilter::Stored(address))) => {
                self.fetches.push_back((id, address));
            }
            Effect::Send(_, ToRelay::Request(_, ParcelFilter::Live(all))) => self.subscribed = all,
            Effect::Seal(id, group, unsealed) => {
                self.sealed.push((group, unsealed.label.number));
                return Some(Input::Sealed(id, Some(claimed_by(unsealed.readers[0]))));
            }
            _ => {}
        }
        None
    }

    fn run(&mut self, group: GroupId, job: Job) -> TopicInput {
        match job {
            Job::Open(parcels) => {
                self.opened += parcels.len();
                TopicInput::Opened(vec![None; parcels.len()])
            }
            Job::Merge { .. } | Job::Review(_) => TopicInput::Merged,
            Job::Take(_) => TopicInput::Taken(BTreeSet::new()),
            Job::Load(_) => {
                let wanted = self.wanted[&group.0[0]].iter().cloned();
                let (statements, events): (Vec<_>, _) = wanted.partition(SignedEvent::is_statement);
                let readers = BTreeSet::from_iter((0..self.devices).map(device));
                let members = Members {
                    devices: readers.iter().map(|id| (*id, Default::default())).collect(),
                    readers,
                    takings: statements.iter().map(SignedEvent::id).collect(),
                    statements,
                    is_in: true,
                    ..Members::default()
                };
                TopicInput::Loaded(Box::new(Snapshot {
                    events,
                    members,
                    ..Snapshot::default()
                }))
            }
        }
    }

    fn receive(&mut self, message: FromRelay) {
        self.tell(Input::Received(CONNECTION, message));
    }

    /// Answers every fetch with nothing.
    fn read_all(&mut self) {
        while let Some((request, _)) = self.fetches.pop_front() {
            self.receive(FromRelay::End(request));
        }
    }

    fn failure(&self) -> Option<RelayError> {
        let outcome = self.machine.outcomes().into_values().next()?;
        outcome.failure.map(|(error, _)| error)
    }
}

#[test]
fn a_connection_has_eight_fetches_at_once_and_writes_only_after_the_last() {
    let mut node = Node::with_devices(10);
    assert_eq!((node.fetches.len(), node.subscribed.len()), (8, 10));
    for _ in 0..10 {
        assert_eq!(node.sealed, []);
        let (request, _) = node.fetches.pop_front().expect("a fetch");
        node.receive(FromRelay::End(request));
    }
    assert_eq!(node.sealed, [(group(1), HEAD)]);
}

#[test]
fn a_fetch_takes_32_parcels_of_its_address_and_none_of_another() {
    let mut node = Node::with_devices(2);
    let (request, address) = node.fetches[0];
    node.receive(FromRelay::Event(request, claimed_by(node.fetches[1].1)));
    for _ in 0..33 {
        node.receive(FromRelay::Event(request, claimed_by(address)));
    }
    node.read_all();
    assert_eq!((node.opened, node.failure()), (32, None));
}

#[test]
fn a_megabyte_that_fits_no_request_ends_the_connection() {
    let mut node = Node::with_devices(2);
    node.read_all();
    let stranger = claimed_by(FakeIdentity::from_seed(9).author());
    for _ in 0..27 {
        assert_eq!(node.failure(), None);
        node.receive(FromRelay::Event(1, stranger.clone()));
    }
    assert_eq!(
        (node.opened, node.failure()),
        (0, Some(RelayError::Flooding))
    );
}

#[test]
fn pongs_that_nobody_asked_for_are_a_flood() {
    let mut node = Node::with_devices(2);
    node.read_all();
    for _ in 0..11_000 {
        node.receive(FromRelay::Pong);
    }
    assert_eq!(node.failure(), Some(RelayError::Flooding));
}

#[test]
fn the_count_of_stray_messages_falls() {
    let mut node = Node::with_devices(33);
    node.read_all();
    // Two hours of pings and chatter, of 2 MB together.
    for step in 1..=720 {
        node.tell_after(
            step * 10_000,
            Input::Received(CONNECTION, FromRelay::Other(3_000)),
        );
        node.tell_after(step * 10_000, Input::Received(CONNECTION, FromRelay::Pong));
    }
    assert_eq!(node.failure(), None);
}

#[test]
fn an_address_that_sends_more_than_60_parcels_in_a_minute_is_left_out() {
    let mut node = Node::with_devices(3);
    node.read_all();
    let flooder = node.subscribed[0];
    for _ in 0..62 {
        node.receive(FromRelay::Event(1, claimed_by(flooder)));
    }
    assert_eq!((node.opened, node.subscribed.len()), (60, 2));
    assert!(!node.subscribed.contains(&flooder));
}

#[test]
fn a_fetch_that_is_rate_limited_waits_and_any_other_refusal_is_a_failure() {
    let mut node = Node::with_devices(2);
    let (request, _) = node.fetches.pop_front().expect("a fetch");
    node.receive(FromRelay::Closed(request, "rate-limited: wait".into()));
    node.read_all();
    assert_eq!(
        (node.sealed.len(), node.failure()),
        (0, Some(RelayError::RateLimited))
    );
    let later = Now {
        mono_ms: NOW.mono_ms + 60_000,
        ..NOW
    };
    let mut effects = node.machine.handle(Input::Tick, later).into_iter();
    assert!(effects.any(|it| matches!(
        it,
        Effect::Send(_, ToRelay::Request(_, ParcelFilter::Stored(_)))
    )));

    let mut node = Node::with_devices(2);
    node.receive(FromRelay::Closed(
        node.fetches[0].0,
        "auth-required: who?".into(),
    ));
    assert_eq!(
        node.failure(),
        Some(RelayError::from_refusal("auth-required: who?"))
    );
}

#[test]
fn across_topics_a_removal_goes_first_then_a_post_and_the_rest_leaves_two_parcels() {
    let post = Draft::post(TopicTag::Private(group(3)), "hello", NOW.unix);
    let act = Act::RemoveDevice(device(5));
    let removal = Statement::draft(group(4), &[EventId([1; 32])], &act, NOW.unix).expect("a draft");
    let wanted = [
        (1, vec![]),
        (2, vec![]),
        (3, vec![event(post)]),
        (4, vec![event(removal)]),
    ];
    let mut node = Node::new(2, wanted.into());
    node.read_all();
    assert_eq!(node.sealed[..2], [(group(4), 1), (group(3), 1)]);
    assert_eq!(
        Vec::from_iter(node.sealed[2..].iter().map(|(_, number)| *number)),
        [HEAD]
    );
}

#[test]
fn above_32_devices_a_node_still_reads_but_writes_nothing() {
    let mut node = Node::with_devices(33);
    node.read_all();
    let status = node.machine.status(group(1).local_id()).expect("a mailbox");
    assert_eq!(status.evidence.pause, Some(Pause::TooManyDevices));
    assert_eq!((node.subscribed.len(), node.sealed.len()), (33, 0));
}
