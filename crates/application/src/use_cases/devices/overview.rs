//! Builds the list of a person's devices that front ends show, and says which of them are paired.
//!
//! Devices are *paired* if they are members of the same *devices' topic*, the private topic through which they sync.
//! That topic is *open* until the loss of a device suspends or closes it.
//!
//! This module only reads, and takes no lock, so it answers even while a sync waits for the network.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{DeviceId, PeerId};
use kukuri_protocol::safeguard::Safeguard;

use super::{Devices, PrivateTopic, entries::Entries, merge::Item};
use crate::{
    Failure,
    engine::talks::all_talks,
    use_cases::devices::known_devices::{Record, Status},
    views::{ChecklistView, DeviceKind, OwnDeviceView, OwnDevicesView},
};

impl Devices {
    /// Lists this person's devices that have access to a private topic or are awaited after a theft, this one first.
    /// `recovery` adds the checklist.
    pub(crate) async fn list(&self) -> Result<OwnDevicesView, Failure> {
        let topics = self.private_topics().await;
        let record = self.record().await?;
        let current = self
            .position_of_current(&record, &topics)
            .map(|at| &topics[at]);
        let open = current.filter(|topic| is_open(&record, topic));
        let entries = match open {
            Some(shared) => self.entries(shared).await?,
            None => Entries::default(),
        };
        let (missing, shared_topics) = missing_topics(&entries);
        let me = self.me();
        // Only a full device, which has the member key of the devices' topic, can pair another. Without an open
        // devices' topic any device can, because it founds a new one.
        let can_add = open.is_none_or(|shared| shared.roster.has_member_key);
        // This device knows its own kind by whether it has that key. For the others it relies on the record.
        let kind_of = |device: DeviceId| match current {
            Some(topic) if device == me && !topic.roster.has_member_key => {
                Some(DeviceKind::Limited)
            }
            _ if device == me => Some(DeviceKind::Full),
            _ => record.kind(current?.id(), device),
        };
        // Merge what each topic knows of a device: when it was first added, when it was last seen, and where it has
        // access.
        let new_view = |device: DeviceId, peer_id: PeerId| {
            let added = topics.iter().filter_map(|topic| topic.own.added(device));
            OwnDeviceView {
                peer_id,
                device,
                is_this: device == me,
                since: added.map(|added| added.at).min(),
                last_seen: None,
                topics: Vec::new(),
                lacks: missing.get(&device).copied(),
                name: self.name_of(&record, device),
                kind: kind_of(device),
                has_no_owner_keys: record.has_no_owner_keys(device),
                only_owner_keys: Vec::new(),
            }
        };
        let mut devices: BTreeMap<PeerId, OwnDeviceView> = BTreeMap::new();
        for (device, peer_id) in record.awaited_devices(me) {
            devices.insert(peer_id, new_view(device, peer_id));
        }
        for topic in &topics {
            for (device, peer_id) in places(&record, topic) {
                let view = devices
                    .entry(peer_id)
                    .or_insert_with(|| new_view(device, peer_id));
                view.last_seen = view
                    .last_seen
                    .max(topic.roster.seen_at.get(&peer_id).copied());
                if !topic.is_of_devices() {
                    view.topics.push(topic.topic.name());
                }
            }
        }
        let mut devices: Vec<OwnDeviceView> = devices.into_values().collect();
        devices.sort_by_key(|device| (!device.is_this, device.since, device.peer_id));
        let talks = all_talks(self.ports.store.as_ref()).await?;
        for topic in &topics {
            if talks.iter().all(|talk| talk.topic != topic.id()) {
                note_only_owner_key(&record, &entries, topic, &mut devices);
            }
        }
        // Find out whether the user has removed this device, on another one. Ignore closed devices' topics: a thief can
        // remove this device there, which says nothing about the user's wish.
        let mut trusted = topics
            .iter()
            .filter(|topic| record.status(topic.id()) != Status::Closed);
        let is_removed = open.is_none()
            && trusted.any(|topic| {
                let mut removals = topic.own.removals();
                !topic.is_in() && removals.any(|(_, put_out)| put_out.device == me)
            });
        Ok(OwnDevicesView {
            devices,
            topics: shared_topics,
            can_add,
            is_closed: current.is_some_and(|topic| record.status(topic.id()) != Status::Open),
            is_removed,
            paired_at: record.paired_at,
            checklist: ChecklistView::default(),
        })
    }

    /// The devices' topic among `topics`, if it is open and this device is a member of it.
    pub(crate) fn find_shared<'a>(
        &self,
        record: &Record,
        topics: &'a [PrivateTopic],
    ) -> Option<&'a PrivateTopic> {
        let current = self.position_of_current(record, topics)?;
        Some(&topics[current]).filter(|topic| is_open(record, topic))
    }

    /// Lists the other devices in the devices' topic, `shared`, except removed ones.
    ///
    /// The safeguard is always on, except in simulations.
    pub(crate) fn paired_with(&self, record: &Record, shared: &PrivateTopic) -> Vec<DeviceId> {
        let mut paired: Vec<DeviceId> = shared.own.places().into_keys().collect();
        paired.retain(|device| {
            Safeguard::ShareOpenLines.is_on()
                && *device != self.me()
                && !record.removed.contains_key(device)
        });
        paired
    }

    /// Lists the other devices that have access to a topic in this person's name, and are neither paired nor removed.
    /// After a theft it also lists the awaited devices that have lost their access.
    pub(crate) fn unpaired(&self, record: &Record, topics: &[PrivateTopic]) -> Vec<PeerId> {
        let open = self.find_shared(record, topics);
        let all = topics.iter().flat_map(|topic| places(record, topic));
        let unpaired = all.filter(|(device, _)| {
            *device != self.me()
                && !record.removed.contains_key(device)
                && !open.is_some_and(|shared| shared.has_paired(record, *device))
        });
        let unpaired = unpaired.chain(record.awaited_devices(self.me()));
        let unpaired: BTreeSet<PeerId> = unpaired.map(|(_, endpoint)| endpoint).collect();
        unpaired.into_iter().collect()
    }
}

/// Notes the topic in the view of each other device that may have the only copy of its owner key.
///
/// A device that syncs says which keys it has. One that does not, or that runs an older version, may have the key of any
/// topic that this person owns.
fn note_only_owner_key(
    record: &Record,
    entries: &Entries,
    topic: &PrivateTopic,
    devices: &mut [OwnDeviceView],
) {
    // An owner key that follows from a shared secret cannot be lost with a device.
    if topic.is_of_devices() || topic.roster.has_owner_key || topic.own.has_shared_secret {
        return;
    }
    let has_key = |device: DeviceId| {
        let stated = entries.description(device).owner_keys;
        stated.map(|topics| topics.contains(&topic.id()))
    };
    let holders = devices.iter().filter(|it| has_key(it.device) == Some(true));
    let holders = holders.filter(|it| !it.is_this).count();
    for view in devices.iter_mut().filter(|it| !it.is_this) {
        let is_only_copy = match has_key(view.device) {
            Some(has_key) => has_key && holders == 1,
            None => {
                let never_had_one = record.owner_keys.get(&view.device) == Some(&false);
                holders == 0 && topic.own.is_owner() && !never_had_one
            }
        };
        if is_only_copy {
            view.only_owner_keys.push(topic.topic.name());
        }
    }
}

/// Returns how many of this person's topics each device lacks, and their total. Omits a device that has
/// never synced.
fn missing_topics(entries: &Entries) -> (BTreeMap<DeviceId, u64>, u64) {
    let items = entries.items.keys();
    let topics: Vec<String> = items
        .filter(|item| matches!(item, Item::Topic(_)))
        .map(Item::short)
        .collect();
    let lacks = |last: &BTreeSet<String>| topics.iter().filter(|id| !last.contains(*id)).count();
    let missing = entries.last.iter();
    let missing = missing.map(|(device, last)| (*device, lacks(last) as u64));
    (missing.collect(), topics.len() as u64)
}

fn is_open(record: &Record, topic: &PrivateTopic) -> bool {
    topic.is_in() && record.status(topic.id()) == Status::Open
}

/// This person's devices that have access to a topic.
fn places(record: &Record, topic: &PrivateTopic) -> BTreeMap<DeviceId, PeerId> {
    record.trusted_places(topic.id(), topic.own.places())
}
