//! A summary of one private topic's membership log: this person's member keys, and the devices of each.
//!
//! A member key gives devices access to the topic (a *place*), and can remove them again. The rules for lost devices
//! (`closing`, `lost_keys` and the checklist of `recovery`) read this summary instead of the log. This module does no
//! I/O.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, PeerId, UnixMs,
    roster::{Act, MemberKey},
};

use crate::engine::Roster;

/// One person's member keys in one private topic. A person has several if they have joined more than once.
#[derive(Debug, Clone, Default)]
pub(crate) struct OwnKeys {
    pub(crate) keys: BTreeMap<MemberKey, OwnKey>,
    /// Whether another person has founded the topic, or has joined by means of its owner key.
    has_other_owner: bool,
    /// Whether the topic's owner key follows from a shared secret.
    pub(crate) has_shared_secret: bool,
}

/// One member key, and what the membership log says about it.
#[derive(Debug, Clone)]
pub(crate) struct OwnKey {
    pub(crate) id: MemberKey,
    /// The device that joined with it.
    pub(crate) made_by: DeviceId,
    pub(crate) made_at: UnixMs,
    /// Whether the topic's owner key admitted it: it founded the topic, or joined by means of an exported owner key.
    pub(crate) is_owner: bool,
    /// Whether the key is a valid member. It remains one after its person has left, until an admin removes it.
    pub(crate) is_in: bool,
    pub(crate) is_admin: bool,
    /// Whether the person has left the topic with this key, which is recorded as the removal of all its devices.
    pub(crate) has_left: bool,
    /// Every device that it ever added, and the one that made it.
    pub(crate) added: BTreeMap<DeviceId, Added>,
    /// The devices that have access through this key now.
    pub(crate) places: BTreeSet<DeviceId>,
    /// The `RemoveDevice` statements that it has signed.
    pub(crate) device_removals: Vec<DeviceRemoval>,
}

/// When a member key first added a device, and at which endpoint.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Added {
    pub(crate) endpoint: PeerId,
    pub(crate) at: UnixMs,
}

/// A `RemoveDevice` statement.
#[derive(Debug, Clone, Copy)]
pub(crate) struct DeviceRemoval {
    pub(crate) id: EventId,
    pub(crate) device: DeviceId,
    pub(crate) at: UnixMs,
}

impl OwnKeys {
    /// Collects the member keys of `person` from a topic's membership log.
    pub(crate) fn of(roster: &Roster, person: AuthorId) -> Self {
        let mut keys: BTreeMap<MemberKey, OwnKey> = BTreeMap::new();
        let Some(log) = &roster.log else {
            return Self::default();
        };
        let written_at = |id: EventId| roster.written_at.get(&id).copied().unwrap_or_default();
        // A key's `Join` precedes its other statements.
        for statement in log.statements() {
            let by = MemberKey(statement.by().0);
            let id = statement.id();
            let at = written_at(id);
            match (statement.act(), keys.get_mut(&by)) {
                (Act::Join(join), None) if join.claim.person == person => {
                    let device = join.claim.device;
                    let endpoint = join.claim.endpoint;
                    keys.insert(by, OwnKey::new(by, device, Added { endpoint, at }));
                }
                (&Act::Device { device, endpoint }, Some(key)) => {
                    key.added.entry(device).or_insert(Added { endpoint, at });
                }
                (&Act::RemoveDevice(device), Some(key)) => {
                    key.device_removals.push(DeviceRemoval { id, device, at })
                }
                _ => {}
            }
        }
        let owners = BTreeSet::from_iter(roster.owner_entries().into_iter().map(|(_, key)| key));
        // Only a key that has removed a device can have left, so skip the search if there is none.
        let departures = if keys.values().any(|key| !key.device_removals.is_empty()) {
            log.departures()
        } else {
            BTreeMap::new()
        };
        for (id, key) in &mut keys {
            let member = roster.state.members.get(id);
            key.is_in = member.is_some();
            key.is_admin = member.is_some_and(|member| member.is_admin);
            key.is_owner = owners.contains(id);
            key.has_left = departures.contains_key(id);
            let places = roster
                .state
                .places
                .iter()
                .filter(|place| place.member == *id);
            key.places = places.map(|place| place.device).collect();
        }
        Self {
            has_other_owner: owners.iter().any(|key| !keys.contains_key(key)),
            has_shared_secret: roster.has_shared_secret(),
            keys,
        }
    }

    /// When any of these keys first added the device. `None` if none ever did.
    pub(crate) fn added(&self, device: DeviceId) -> Option<Added> {
        let all = self.keys.values().filter_map(|key| key.added.get(&device));
        all.min_by_key(|added| added.at).copied()
    }

    /// Whether the device has access to the topic through any of these keys.
    pub(crate) fn has_place(&self, device: DeviceId) -> bool {
        self.keys.values().any(|key| key.places.contains(&device))
    }

    /// The devices that have access to the topic, with their endpoints.
    pub(crate) fn places(&self) -> BTreeMap<DeviceId, PeerId> {
        let added = self.keys.values().flat_map(|key| {
            let added = key.added.iter();
            added.filter(|(device, _)| key.places.contains(device))
        });
        added
            .map(|(device, added)| (*device, added.endpoint))
            .collect()
    }

    /// The removals of devices, each with the key that signed it.
    ///
    /// Keys that have left are skipped, because leaving a topic is also written as `RemoveDevice` statements.
    pub(crate) fn removals(&self) -> impl Iterator<Item = (&OwnKey, DeviceRemoval)> {
        let keys = self.keys.values().filter(|key| !key.has_left);
        keys.flat_map(|key| {
            key.device_removals
                .iter()
                .map(move |put_out| (key, *put_out))
        })
    }

    /// This person's keys that the owner key admitted. Any of them may have founded the topic.
    pub(crate) fn owners(&self) -> impl Iterator<Item = &OwnKey> {
        self.keys.values().filter(|key| key.is_owner)
    }

    /// Whether this person has founded the topic, or has joined by means of its owner key.
    pub(crate) fn is_owner(&self) -> bool {
        self.owners().next().is_some()
    }

    /// Whether this person has certainly founded the topic, with a key that satisfies `is_of_kind`.
    ///
    /// Any key that the owner key admitted may be the founder's. So all of those must be this person's, and satisfy
    /// `is_of_kind`.
    pub(crate) fn is_founded_by(&self, is_of_kind: impl Fn(&OwnKey) -> bool) -> bool {
        self.is_owner() && !self.has_other_owner && self.owners().all(is_of_kind)
    }
}

impl OwnKey {
    /// A plain member's key right after its `Join`.
    pub(crate) fn new(id: MemberKey, device: DeviceId, added: Added) -> Self {
        Self {
            id,
            made_by: device,
            made_at: added.at,
            is_owner: false,
            is_in: true,
            is_admin: false,
            has_left: false,
            added: [(device, added)].into(),
            places: [device].into(),
            device_removals: Vec::new(),
        }
    }

    /// Whether it can still add devices.
    pub(crate) fn is_usable(&self) -> bool {
        self.is_in && !self.has_left
    }
}

/// Builders for table-driven tests. A device, its endpoint and a key are each named by one byte.
#[cfg(test)]
pub(crate) mod examples {
    use super::*;

    pub(crate) fn device(n: u8) -> DeviceId {
        DeviceId([n; 32])
    }

    fn added(n: u8, at: u64) -> Added {
        Added {
            endpoint: PeerId([n; 32]),
            at: UnixMs(at),
        }
    }

    /// A key that the device `n` made.
    pub(crate) fn key(n: u8, at: u64) -> OwnKey {
        OwnKey::new(MemberKey([n; 32]), device(n), added(n, at))
    }

    pub(crate) fn keys(keys: impl IntoIterator<Item = OwnKey>) -> OwnKeys {
        let ids = (0..=u8::MAX).map(|n| MemberKey([n; 32]));
        OwnKeys {
            keys: ids.zip(keys).collect(),
            ..OwnKeys::default()
        }
    }

    impl OwnKey {
        pub(crate) fn adding(mut self, n: u8, at: u64) -> Self {
            self.added.insert(device(n), added(n, at));
            self.places.insert(device(n));
            self
        }

        /// The statement's id is named by the same byte as the device.
        pub(crate) fn putting_out(mut self, n: u8, at: u64) -> Self {
            self.places.remove(&device(n));
            self.device_removals.push(DeviceRemoval {
                id: EventId([n; 32]),
                device: device(n),
                at: UnixMs(at),
            });
            self
        }

        pub(crate) fn with(mut self, change: fn(&mut Self)) -> Self {
            change(&mut self);
            self
        }
    }
}
