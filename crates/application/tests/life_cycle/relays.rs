//! The relays of mailboxes, each device's line to them, and a ledger of every parcel that was sent.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use async_trait::async_trait;
use futures_util::FutureExt as _;
use kukuri_application::{
    keys::open_or_create_keys,
    mailbox::{MailboxServices, open_parcel},
    ports::{
        Clock, FromRelay, Identity, NostrRelays, RelayConnection, RelayError, ToRelay,
        TopicBook as _,
    },
    protocol::{mailbox::Parcel, membership::SideParcel},
    testing::{
        book::MemoryBook,
        nostr_relays::{Conduct, FakeRelays},
        profile::FakeProfile,
        store::MemoryStore,
        vault::FakeIdentity,
    },
};
use kukuri_domain::{
    AuthorId, DeviceId, EventId, SignedEvent, TopicId, UnixMs,
    event::Meaning,
    mailbox::{Address, Contents, HEAD, ParcelLabel, RelayUrl, Tweak},
    roster::{Act, InviteKey, Statement},
    topic::GroupId,
};
use serde::Deserialize;
use tokio::sync::watch;
use zeroize::Zeroizing;

use crate::acts::{Device, Mood, RELAYS, Relay};

/// The relays that a node tries when its user names none.
pub const SUGGESTED: [Relay; 2] = [RELAYS[0], RELAYS[1]];
const ROUND_TRIP: Duration = Duration::from_millis(37);

pub struct Relays {
    fake: FakeRelays,
    ledger: Arc<Mutex<Ledger>>,
    /// The device keys, also of the devices that are gone.
    keys: BTreeMap<Device, Arc<FakeIdentity>>,
    /// The keys of the people, which open what they sealed for each other.
    identities: BTreeMap<Device, FakeIdentity>,
    /// Whether the line of each running node is up.
    lines: BTreeMap<Device, watch::Sender<bool>>,
}

/// A parcel that a device has sent, opened with that device's key.
pub struct Sent {
    pub by: Device,
    pub relay: Relay,
    pub topic: TopicId,
    pub label: ParcelLabel,
    /// Empty if it is blank.
    pub contents: Contents,
    is_swallowed: bool,
    group: GroupId,
    event: SignedEvent,
}

struct Request {
    by: Device,
    relay: Relay,
    id: EventId,
    address: Address,
    /// Empty if it is blank, or that of a trial.
    contents: Contents,
    is_swallowed: bool,
}

#[derive(Default)]
struct Ledger {
    moods: BTreeMap<Relay, Mood>,
    dials: BTreeSet<(Device, Relay)>,
    /// In order, without those of trials.
    sent: Vec<Arc<Sent>>,
    sent_by_id: BTreeMap<EventId, Arc<Sent>>,
    /// The parcels at other addresses than their writers' own: the requests to join, the calls, and those of trials.
    requests: Vec<Request>,
    groups: BTreeMap<Address, GroupId>,
    /// Whether each statement is a removal, so that each is verified once.
    removals: BTreeMap<EventId, bool>,
    /// Whether a device key opens a parcel, so that each pair is tried once.
    openings: BTreeMap<(AuthorId, EventId), bool>,
}

/// The way of one running node to the relays.
#[derive(Clone)]
struct Route {
    device: Device,
    key: Arc<FakeIdentity>,
    store: Arc<MemoryStore>,
    book: Arc<MemoryBook>,
    is_up: watch::Receiver<bool>,
    fake: FakeRelays,
    ledger: Arc<Mutex<Ledger>>,
}

struct Connection {
    line: Route,
    relay: Relay,
    inner: Box<dyn RelayConnection>,
}

pub fn url_of(relay: Relay) -> RelayUrl {
    format!("wss://{relay}.example").parse().expect("a URL")
}

pub fn relay_at(url: &RelayUrl) -> Relay {
    let relay = RELAYS.into_iter().find(|relay| url_of(relay) == *url);
    relay.expect("one of the relays")
}

impl Relays {
    /// All relays are honest.
    pub fn new(true_time: Arc<dyn Clock>) -> Self {
        let relays = Self {
            fake: FakeRelays::new(true_time),
            ledger: Arc::default(),
            keys: BTreeMap::new(),
            identities: BTreeMap::new(),
            lines: BTreeMap::new(),
        };
        relays.fake.set_round_trip(ROUND_TRIP);
        for relay in RELAYS {
            relays.set_mood(relay, Mood::Honest);
        }
        relays
    }

    /// The talk and the time of each first line that a parcel has for `reader`.
    pub fn list_first_messages(&self, sent: &Sent, reader: AuthorId) -> Vec<(TopicId, UnixMs)> {
        #[derive(Deserialize)]
        struct Sealed {
            topic_id: TopicId,
            lines: Vec<FirstLine>,
        }
        #[derive(Deserialize)]
        struct FirstLine {
            at: UnixMs,
        }
        let open = |event: &SignedEvent| {
            let Meaning::Invitation(invitation) = event.meaning() else {
                return None;
            };
            let text = self.unseal(sent.by, invitation.sealed, reader)?;
            serde_json::from_str::<Sealed>(&text).ok()
        };
        let seals = sent.contents.events.iter().filter_map(open);
        let lines =
            seals.flat_map(|it| it.lines.into_iter().map(move |line| (it.topic_id, line.at)));
        lines.collect()
    }

    /// Opens what is sealed between the person of a device and another one, whichever of the two wrote it.
    pub fn unseal(
        &self,
        device: Device,
        sealed: &str,
        other: AuthorId,
    ) -> Option<Zeroizing<String>> {
        let opening = self.identities[&device].open(sealed, other);
        opening.now_or_never().expect("the fake does not wait")
    }

    /// Gives the next node of a device a line. It is down until [`set_line`](Self::set_line).
    pub async fn connect_relays(&mut self, device: Device, profile: &mut FakeProfile) {
        let keys = open_or_create_keys(profile.vault.as_ref(), false).await;
        let keys = keys.expect("it has keys");
        let identity = FakeIdentity::from_secret(&keys.identity_secret);
        self.identities.insert(device, identity);
        let key = Arc::new(FakeIdentity::from_secret(&keys.device_key));
        self.keys.insert(device, key);
        self.lines.insert(device, watch::Sender::new(false));
        self.share_line(device, profile);
    }

    /// Lets a profile use the line and the key of a device.
    pub fn share_line(&self, device: Device, profile: &mut FakeProfile) {
        let line = Route {
            device,
            key: self.keys[&device].clone(),
            store: profile.store(),
            book: profile.book(),
            is_up: self.lines[&device].subscribe(),
            fake: self.fake.clone(),
            ledger: self.ledger.clone(),
        };
        profile.mailbox = Some(MailboxServices {
            relays: Arc::new(line),
            suggested: SUGGESTED.map(url_of).into(),
        });
    }

    pub fn set_line(&self, device: Device, is_up: bool) {
        self.lines[&device].send_replace(is_up);
    }

    pub fn set_mood(&self, relay: Relay, mood: Mood) {
        lock(&self.ledger).moods.insert(relay, mood);
        // The ledger must not keep the fake alive, nor the fake the ledger.
        let ledger = Arc::downgrade(&self.ledger);
        let withholds = move |parcel: &SignedEvent| {
            let ledger = ledger.upgrade();
            ledger.is_some_and(|ledger| lock(&ledger).is_withheld(parcel.id(), mood))
        };
        let conduct = match mood {
            Mood::Honest => Conduct::Honest,
            Mood::Swallows => Conduct::Swallows,
            Mood::Replays => Conduct::Replays,
            Mood::Down => Conduct::Down,
            Mood::HidesRemovals | Mood::Hides(_) => Conduct::Withholds(Arc::new(withholds)),
        };
        self.fake.set(&url_of(relay), conduct);
    }

    pub fn is_honest(&self, relay: Relay) -> bool {
        lock(&self.ledger).moods[relay] == Mood::Honest
    }

    /// A relay forgets one of every `step` parcels.
    pub fn lose(&self, relay: Relay, step: usize) {
        let mut count = 0;
        self.fake.lose(&url_of(relay), |_| {
            count += 1;
            count % step == 0
        });
    }

    /// The relays that each device has tried to reach.
    pub fn dials(&self) -> BTreeSet<(Device, Relay)> {
        lock(&self.ledger).dials.clone()
    }

    pub fn count_sent(&self) -> usize {
        lock(&self.ledger).sent.len()
    }

    /// The parcels that were sent after the first `count`.
    pub fn sent_since(&self, count: usize) -> Vec<Arc<Sent>> {
        lock(&self.ledger).sent[count..].to_vec()
    }

    /// The parcels that an honest relay has now. Another one may give out any that it has not swallowed.
    pub fn servable(&self, relay: Relay) -> Vec<Arc<Sent>> {
        if !self.is_honest(relay) {
            let mut sent = self.sent_since(0);
            sent.retain(|one| one.relay == relay && !one.is_swallowed);
            return sent;
        }
        let stored = self.fake.stored(&url_of(relay));
        let ledger = lock(&self.ledger);
        let sent = stored.iter().map(|one| ledger.sent_by_id.get(&one.id()));
        sent.flatten().cloned().collect()
    }

    /// The number of parcels that devices have sent to other addresses than their own.
    pub fn count_requests(&self) -> usize {
        lock(&self.ledger).requests.len()
    }

    /// A device whose request or call holds more than statements and a profile. Its writer may not know who is out.
    pub fn find_telling_requester(&self) -> Option<Device> {
        let is_harmless = |event: &SignedEvent| {
            event.is_statement() || matches!(event.meaning(), Meaning::Profile(_))
        };
        let ledger = lock(&self.ledger);
        let telling = ledger.requests.iter().find(|request| {
            request.contents.secret.is_some() || !request.contents.events.iter().all(is_harmless)
        });
        telling.map(|request| request.by)
    }

    /// The devices whose parcel at the address of an invite a relay can give out, as in [`servable`](Self::servable).
    pub fn list_requesters(
        &self,
        relay: Relay,
        topic: TopicId,
        invite: InviteKey,
    ) -> BTreeSet<Device> {
        let is_honest = self.is_honest(relay);
        let stored = self.fake.stored(&url_of(relay));
        let ledger = lock(&self.ledger);
        let group = ledger.groups.values().find(|it| it.local_id() == topic);
        let address = group.and_then(|group| invite.mailbox_address(*group));
        let requests = ledger.requests.iter().filter(|it| {
            (it.relay, Some(it.address)) == (relay, address)
                && !it.is_swallowed
                && (!is_honest || stored.iter().any(|one| one.id() == it.id))
        });
        requests.map(|it| it.by).collect()
    }

    /// Whether a device's key opens a parcel that tells it more than its own removal.
    pub fn opens(&self, device: Device, sent: &Sent) -> bool {
        !sent.tells_nothing() && self.is_sealed_for(device, sent)
    }

    pub fn is_sealed_for(&self, device: Device, sent: &Sent) -> bool {
        let key = &self.keys[&device];
        let mut ledger = lock(&self.ledger);
        let known = ledger.openings.entry((key.author(), sent.event.id()));
        *known.or_insert_with(|| open(key, sent.group, &sent.event).contents.is_some())
    }
}

impl Sent {
    /// Whether it is an empty head, like that of a device that waits to be let in, or has nothing but statements for a
    /// removed person. Invariant 2 checks which ones they get.
    fn tells_nothing(&self) -> bool {
        let contents = &self.contents;
        let is_bare_head = self.label.number == HEAD && contents.events.is_empty();
        (is_bare_head || SideParcel::is_marked(&contents.sealed_for))
            && contents.events.iter().all(SignedEvent::is_statement)
            && contents.secret.is_none()
            && contents.takings.is_empty()
            && contents.receipts.is_empty()
    }

    pub fn event_ids(&self) -> impl Iterator<Item = EventId> {
        self.contents.events.iter().map(SignedEvent::id)
    }

    pub fn has_event(&self, id: EventId) -> bool {
        self.event_ids().any(|one| one == id)
    }
}

impl Ledger {
    fn is_withheld(&mut self, parcel: EventId, mood: Mood) -> bool {
        let Some(sent) = self.sent_by_id.get(&parcel) else {
            return false;
        };
        if let Mood::Hides(person) = mood {
            return sent.by.person == person;
        }
        let mut statements = sent.contents.events.iter().filter(|it| it.is_statement());
        statements.any(|event| {
            *self.removals.entry(event.id()).or_insert_with(|| {
                let event = event.clone().verify().expect("it is genuine");
                let statement = Statement::read(&event, sent.group).expect("a statement");
                matches!(statement.act(), Act::Remove(_) | Act::RemoveDevice(_))
            })
        })
    }
}

impl Route {
    /// A node whose store has crashed stands for a process that was killed.
    fn check(&self) -> Result<(), RelayError> {
        if *self.is_up.borrow() && !self.store.has_crashed() {
            Ok(())
        } else {
            Err(RelayError::Closed)
        }
    }

    /// `None` for the key of a trial, of an invite or of a member.
    async fn find_group(&self, address: Address) -> Option<GroupId> {
        if let Some(group) = lock(&self.ledger).groups.get(&address) {
            return Some(*group);
        }
        let device = DeviceId(self.key.author().0);
        let groups = self.book.groups().await.expect("read");
        let mut groups = groups.iter().map(|stored| stored.group);
        let group = groups.find(|group| group.mailbox_address(device) == Some(address))?;
        lock(&self.ledger).groups.insert(address, group);
        Some(group)
    }

    async fn record_parcel(&self, relay: Relay, event: &SignedEvent) {
        let Some(group) = self.find_group(event.author()).await else {
            let groups = self.book.groups().await.expect("read");
            let mut groups = groups.iter();
            let contents = groups.find_map(|it| open(&self.key, it.group, event).contents);
            let mut ledger = lock(&self.ledger);
            let request = Request {
                by: self.device,
                relay,
                id: event.id(),
                address: event.author(),
                contents: contents.unwrap_or_default(),
                is_swallowed: ledger.moods[relay] == Mood::Swallows,
            };
            ledger.requests.push(request);
            return;
        };
        let Parcel {
            label, contents, ..
        } = open(&self.key, group, event);
        let mut ledger = lock(&self.ledger);
        let sent = Arc::new(Sent {
            by: self.device,
            relay,
            topic: group.local_id(),
            label,
            contents: contents.unwrap_or_default(),
            is_swallowed: ledger.moods[relay] == Mood::Swallows,
            group,
            event: event.clone(),
        });
        ledger.sent_by_id.insert(event.id(), sent.clone());
        ledger.sent.push(sent);
    }
}

#[async_trait]
impl NostrRelays for Route {
    async fn connect(&self, url: &RelayUrl) -> Result<Box<dyn RelayConnection>, RelayError> {
        let relay = relay_at(url);
        lock(&self.ledger).dials.insert((self.device, relay));
        let inner = self.fake.connect(url).await?;
        self.check()?;
        let line = self.clone();
        Ok(Box::new(Connection { line, relay, inner }))
    }
}

#[async_trait]
impl RelayConnection for Connection {
    fn opened_at(&self) -> Option<UnixMs> {
        self.inner.opened_at()
    }

    async fn send(&mut self, message: ToRelay) -> Result<(), RelayError> {
        self.line.check()?;
        if let ToRelay::Event(parcel) = &message {
            self.line.record_parcel(self.relay, parcel).await;
        }
        self.inner.send(message).await
    }

    async fn receive(&mut self) -> Result<FromRelay, RelayError> {
        let message = tokio::select! {
            biased;
            _ = self.line.is_up.wait_for(|is_up| !is_up) => Err(RelayError::Closed),
            message = self.inner.receive() => message,
        };
        self.line.check().and(message)
    }
}

fn open(device_key: &FakeIdentity, group: GroupId, event: &SignedEvent) -> Parcel {
    let tweak = Tweak::for_address(group, DeviceId(device_key.author().0));
    let key = device_key.tweaked(&tweak).expect("a valid key");
    let opened = open_parcel(key.as_ref(), event.clone()).now_or_never();
    let parcel = opened.expect("a fake key never waits");
    parcel.expect("a node sends only genuine parcels")
}

fn lock(ledger: &Mutex<Ledger>) -> MutexGuard<'_, Ledger> {
    ledger.lock().unwrap_or_else(PoisonError::into_inner)
}
