//! Who must, may and must not read a topic.
//!
//! The model sees the acts, whether each command succeeded, and which devices can find each other. It never
//! asks the product who is in. An act widens at once what is *possible*. Only a settle makes something
//! *certain*, and only if no other act since the last settle raced it.

mod acts;
mod settling;

use std::collections::{BTreeMap, BTreeSet};

use crate::acts::{Device, PEOPLE, Person, Topic};

pub use settling::Apart;

/// What the model demands of a device in a topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    Must,
    May,
    MustNot,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Certainty {
    Possible,
    Certain,
}

use Certainty::{Certain, Possible};

/// An index into [`Model::keys`].
type KeyId = usize;

/// An index into [`Model::circles`].
type CircleId = usize;

#[derive(Debug, Clone, Default)]
pub struct Model {
    pub devices: BTreeMap<Device, DeviceState>,
    pub topics: BTreeMap<Topic, TopicState>,
    pub tickets: BTreeMap<u32, Ticket>,
    /// The device that made each backup, and its state then.
    pub backups: BTreeMap<u32, (Device, DeviceState)>,
    /// The people whose own devices do not run.
    pub away: BTreeSet<Person>,
    /// The devices that do not run although their people are there.
    pub absent: BTreeSet<Device>,
    /// The people who restore no backup.
    pub gone: BTreeSet<Person>,
    keys: Vec<Key>,
    /// A circle is one devices' topic. Each has the member keys that may have been shared in it.
    circles: Vec<BTreeSet<KeyId>>,
    /// The changes since the last settle.
    changes: Vec<Change>,
}

#[derive(Debug, Clone, Default)]
pub struct DeviceState {
    /// It was wiped or broke.
    pub is_gone: bool,
    /// A thief has it.
    pub is_stolen: bool,
    /// It had an owner key when it was stolen. The thief may have moved that into a file since.
    pub was_stolen_with_owner_key: bool,
    /// Its person has removed it.
    pub is_removed: bool,
    /// A thief, or a command that crashed, may have removed it.
    is_doubted: bool,
    /// It was restored or paired since the last settle, from or by this device.
    sponsor: Option<Device>,
    pub owner_keys: BTreeSet<Topic>,
    keys: BTreeMap<KeyId, Certainty>,
    /// The member keys that give it a place.
    places: BTreeMap<KeyId, Certainty>,
    /// The member keys that have put it out.
    put_out: BTreeSet<KeyId>,
    /// The topics in which it had to read at the last settle, or that it has founded since.
    current: BTreeSet<Topic>,
    /// The topics whose log a ticket or a backup may have brought it.
    has_tried: BTreeSet<Topic>,
    /// The new keys of the returns that it has begun.
    returns: BTreeMap<Topic, KeyId>,
    /// The devices whose removal it knows of.
    pub has_removed: BTreeSet<Device>,
    /// Whether it has the key of its circle.
    full: Option<Certainty>,
    /// The circle that it joined last.
    circle: Option<CircleId>,
    /// Whether it certainly still syncs there.
    is_syncing: bool,
    /// The circles to which it may give places and keys, and from which it may get them.
    sends: BTreeSet<CircleId>,
    receives: BTreeSet<CircleId>,
}

#[derive(Debug, Clone)]
pub struct TopicState {
    pub founder: Person,
    /// The people who may be admins.
    pub admins: BTreeSet<Person>,
    /// The people for whom a leave may arrive at any time.
    late_leavers: BTreeSet<Person>,
    /// The people who have moved to a topic that replaces it. Each of their devices may stop it at any time.
    pub movers: BTreeSet<Person>,
    /// A thief has used the owner key, so nothing is certain any more.
    is_taken: bool,
}

#[derive(Debug, Clone)]
pub struct Ticket {
    pub topic: Topic,
    by: Device,
    once: bool,
    /// In minutes since the start.
    ends_at: Option<u64>,
    validity: Validity,
    /// Every current device has its invite. For a kept one, a settle has passed since it was made.
    is_known: bool,
    /// Its invite is in no log, and only `by` admits by it.
    is_kept: bool,
    accepted_by: BTreeSet<Device>,
    /// It came sealed, and `by` has accepted it.
    is_personal: bool,
}

/// Whether a member key is in, or a ticket open.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Validity {
    Valid,
    Doubtful,
    Ended,
}

use Validity::{Doubtful, Ended, Valid};

/// A member key.
#[derive(Debug, Clone)]
struct Key {
    topic: Topic,
    by: Device,
    ticket: Option<u32>,
    validity: Validity,
    /// It was valid once, so every current device has its `Join`.
    is_known: bool,
    /// The devices that `by` had removed before it made the key.
    hidden_from: BTreeSet<Device>,
    /// Whether a thief made it after its person had reported a loss.
    is_by_known_thief: bool,
}

#[derive(Debug, Clone)]
struct Change {
    by: Device,
    /// `None` for a change of the person's devices.
    topic: Option<Topic>,
    /// The command ran to its end on an honest device, and one that changes a roster had a current log.
    is_sound: bool,
    what: What,
}

#[derive(Debug, Clone)]
enum What {
    Invited(u32),
    Joined {
        key: KeyId,
        /// The command said "you are in".
        is_admitted: bool,
    },
    Named,
    /// With the tickets that the device certainly knew.
    Revoked(Vec<u32>),
    Removed {
        person: Person,
        /// The keys and tickets that the remover certainly knew.
        keys: Vec<KeyId>,
        tickets: Vec<u32>,
        has_owner_key: bool,
        /// The key that a confirmation has brought in their place.
        new_key: Option<KeyId>,
    },
    /// The owner has a new key, and the old ones are still in.
    Returning,
    Returned {
        key: KeyId,
        keys: Vec<KeyId>,
        tickets: Vec<u32>,
    },
    /// With the keys that were valid.
    Left(Vec<KeyId>),
    AddedDevice,
    Restored,
    /// The device broke, or was wiped, stolen or removed.
    LostDevice,
}

impl DeviceState {
    /// Whether its person still uses it.
    pub fn is_honest(&self) -> bool {
        !self.is_gone && !self.is_stolen && !self.is_removed
    }

    /// Whether it is honest, and nobody may have removed it.
    pub fn is_reliable(&self) -> bool {
        self.is_honest() && !self.is_doubted
    }

    /// Whether it can probably add devices.
    pub fn may_pair(&self) -> bool {
        self.full.is_some() || self.circle.is_none()
    }

    fn doubt_places(&mut self) {
        self.places.values_mut().for_each(|place| *place = Possible);
        self.current.clear();
    }
}

impl Model {
    /// Everybody has a laptop.
    pub fn new() -> Self {
        let laptop = |person| {
            let name = "laptop";
            (Device { person, name }, DeviceState::default())
        };
        Self {
            devices: PEOPLE.map(laptop).into(),
            ..Self::default()
        }
    }

    /// `Must` holds right after a settle, `MustNot` at any time.
    pub fn verdict(&self, device: Device, topic: Topic) -> Verdict {
        if self.devices[&device].current.contains(topic) {
            Verdict::Must
        } else if self.may_read(device, topic) {
            Verdict::May
        } else {
            Verdict::MustNot
        }
    }

    /// Whether the device is lost, and nothing that its person has in the topic can ever have reached it.
    pub fn is_excluded(&self, device: Device, topic: Topic) -> bool {
        let mut lost = self
            .devices_of(device.person)
            .filter(|(_, one)| !one.is_honest());
        !self.devices[&device].is_honest()
            && lost.all(|(_, one)| {
                let mut keys = self.keys_of(device.person, topic);
                !one.has_tried.contains(topic)
                    && !keys.any(|key| {
                        one.places.contains_key(&key)
                            || one.keys.contains_key(&key)
                            || one.put_out.contains(&key)
                    })
            })
    }

    /// Whether the device stays off with its person. A thief does not wait for them.
    pub fn is_away(&self, device: Device) -> bool {
        (self.away.contains(device.person) || self.absent.contains(&device))
            && !self.devices[&device].is_stolen
    }

    /// Whether a settle would decide anything.
    pub fn has_changes(&self) -> bool {
        self.changes.iter().any(|one| !self.is_away(one.by))
    }

    /// Whether the person has ever tried to be in the topic.
    pub fn has_come(&self, person: Person, topic: Topic) -> bool {
        self.keys_of(person, topic).next().is_some()
    }

    /// The tickets of the topic that the device has accepted.
    pub fn accepted_tickets(&self, device: Device, topic: Topic) -> impl Iterator<Item = u32> {
        self.tickets
            .iter()
            .filter(move |(_, one)| one.topic == topic && one.accepted_by.contains(&device))
            .map(|(id, _)| *id)
    }

    /// Whether no other device must read the topic.
    pub fn is_alone(&self, device: Device, topic: Topic) -> bool {
        let mut others = self.devices.keys().filter(|other| **other != device);
        others.all(|other| self.verdict(*other, topic) != Verdict::Must)
    }

    /// Whether the device may still get places from the other devices of its person.
    pub fn may_be_synced(&self, device: Device) -> bool {
        let receives = &self.devices[&device].receives;
        let mut others = self.devices_of(device.person);
        others.any(|(_, other)| other.is_honest() && !other.sends.is_disjoint(receives))
    }

    /// The devices of a person that a thief has taken, without his copies.
    pub fn thefts_of(&self, person: Person) -> impl Iterator<Item = Device> {
        let stolen = self.devices_of(person).filter(|(_, one)| one.is_stolen);
        stolen
            .map(|(one, _)| one)
            .filter(|one| !one.is_made_by_thief())
    }

    /// Whether the device knows of every theft of its person.
    pub fn knows_thefts(&self, device: Device) -> bool {
        let mut thefts = self.thefts_of(device.person);
        thefts.all(|one| self.devices[&device].has_removed.contains(&one))
    }

    /// Whether the device may give its places to a thief, of whose theft it does not know.
    pub fn may_sync_with_thief(&self, device: Device) -> bool {
        let sends = &self.devices[&device].sends;
        let mut others = self.devices_of(device.person);
        !self.knows_thefts(device)
            && others.any(|(_, other)| other.is_stolen && !other.receives.is_disjoint(sends))
    }

    /// Whether a person has accepted a personal invite to the topic.
    pub fn has_accepted_invite(&self, person: Person, topic: Topic) -> bool {
        let mut tickets = self.tickets.values();
        tickets.any(|one| one.is_personal && one.topic == topic && one.by.person == person)
    }

    pub fn devices_of(&self, person: Person) -> impl Iterator<Item = (Device, &DeviceState)> {
        let all = self.devices.iter().map(|(device, state)| (*device, state));
        all.filter(move |(device, _)| device.person == person)
    }

    fn may_read(&self, device: Device, topic: Topic) -> bool {
        let state = &self.devices[&device];
        let mut keys = self.keys_of(device.person, topic);
        if state.is_honest() {
            return keys.any(|key| self.keys[key].validity != Ended);
        }
        let keys: Vec<KeyId> = keys
            .filter(|key| self.keys[*key].validity != Ended)
            .collect();
        let has_any = |of: &BTreeMap<KeyId, Certainty>| keys.iter().any(|key| of.contains_key(key));
        // A thief passes what he has to all devices of that person that he has.
        let mut stolen = self
            .devices_of(device.person)
            .filter(|(_, one)| one.is_stolen);
        has_any(&state.places)
            || stolen.any(|(_, one)| {
                has_any(&one.places) || has_any(&one.keys) || one.owner_keys.contains(topic)
            })
    }

    fn keys_of(&self, person: Person, topic: Topic) -> impl Iterator<Item = KeyId> {
        let is_meant = move |key: &Key| key.topic == topic && key.by.person == person;
        (0..self.keys.len()).filter(move |key| is_meant(&self.keys[*key]))
    }

    pub fn has_thief(&self, person: Person) -> bool {
        self.devices_of(person).any(|(_, state)| state.is_stolen)
    }

    fn state(&mut self, device: Device) -> &mut DeviceState {
        self.devices.entry(device).or_insert_with(|| DeviceState {
            is_stolen: device.is_made_by_thief(),
            ..DeviceState::default()
        })
    }

    fn topic(&mut self, topic: Topic) -> &mut TopicState {
        self.topics.get_mut(topic).expect("it was founded")
    }

    /// Gives each device every place and key that its circles may give it.
    fn spread(&mut self) {
        loop {
            let shared: usize = self.circles.iter().map(BTreeSet::len).sum();
            for (device, state) in &mut self.devices {
                let offered = state
                    .receives
                    .iter()
                    .flat_map(|circle| &self.circles[*circle]);
                for &key in offered.filter(|key| !self.keys[**key].hidden_from.contains(device)) {
                    if !state.put_out.contains(&key) {
                        state.places.entry(key).or_insert(Possible);
                    }
                    if state.full.is_some() {
                        state.keys.entry(key).or_insert(Possible);
                    }
                }
            }
            for state in self.devices.values() {
                for circle in &state.sends {
                    self.circles[*circle].extend(state.keys.keys());
                }
            }
            if shared == self.circles.iter().map(BTreeSet::len).sum::<usize>() {
                return;
            }
        }
    }

    /// Forgets what was certain in a topic, because statements may have become void or got lost. Only the
    /// founder's first key depends on no other statement.
    fn doubt_topic(&mut self, topic: Topic) {
        for (id, key) in self.keys.iter_mut().enumerate() {
            if key.topic != topic {
                continue;
            }
            if key.ticket.is_some() || key.validity == Ended {
                key.validity = Doubtful;
            }
            for state in self.devices.values_mut() {
                if state.put_out.remove(&id) {
                    state.places.insert(id, Possible);
                }
            }
        }
        for ticket in self.tickets.values_mut().filter(|one| one.topic == topic) {
            ticket.validity = Doubtful;
        }
        for change in &mut self.changes {
            change.is_sound &= change.topic != Some(topic);
        }
        self.topic(topic).admins.extend(PEOPLE);
    }
}
