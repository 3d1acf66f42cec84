//! Removes one of this person's devices from all their private topics, at the user's request.
//!
//! The node records the removal before it writes to any membership log, so that the sync finishes the work after a
//! crash. Must never remove another person's device.

use std::collections::BTreeSet;

use kukuri_domain::{DeviceId, PeerId, UnixMs};

use super::{
    Devices, PrivateTopic,
    lost_keys::{had_key, rests_on_stolen_keys},
    places::Reviewed,
};
use crate::{
    Failure,
    catalogue::problems::DeviceProblem,
    use_cases::device_record::{OldKeys, Removal, Status},
    views::{DeviceRemovedView, Loss},
};

impl Devices {
    /// Returns the devices at this endpoint, which [`remove`](Self::remove) would remove.
    pub(crate) async fn find_at(&self, peer_id: PeerId) -> Result<BTreeSet<DeviceId>, Failure> {
        let _one_at_a_time = self.placing.lock().await;
        let reviewed = self.review(&BTreeSet::new()).await?;
        Ok(BTreeSet::from_iter(devices_at(&reviewed, peer_id)))
    }

    /// Takes a device out of every private topic, and remembers it so that later syncs do the same in further topics.
    ///
    /// Calling it again for a removed device updates `loss`, the user's answers about what happened to it.
    pub(crate) async fn remove(
        &self,
        peer_id: PeerId,
        loss: Loss,
    ) -> Result<DeviceRemovedView, Failure> {
        let _one_at_a_time = self.placing.lock().await;
        let before = self.review(&BTreeSet::new()).await?;
        let devices = devices_at(&before, peer_id);
        if devices.is_empty() {
            return Err(DeviceProblem::NoDevice { peer_id }.into());
        }
        let removal = Removal {
            endpoint: peer_id,
            at: self.ports.clock.now().unix,
            loss: Some(loss),
        };
        let recorded = self.update(|record| {
            for device in &devices {
                if let Some((at, old_keys)) = find_same_theft(&before, *device) {
                    record.old_keys.insert(*device, old_keys);
                    // What was left since that theft was reported is the user's own doing.
                    record.thefts.entry(*device).or_default().left.clear();
                    record.remove(*device, Removal { at, ..removal });
                } else if let Some((shared, _)) = &before.open
                    && may_be_a_copy(&before, shared, *device)
                {
                    record.topic_mut(shared.id()).set_status(Status::Closed);
                }
                record.remove(*device, removal);
                record.reported.insert(*device);
            }
        });
        recorded.await?;
        self.list_old_keys().await?;
        // Trigger a sync. It retries what fails below, and prompts the paired devices, which may hold further member
        // keys, to remove the device too.
        self.changed();
        let reviewed = self.review(&BTreeSet::new()).await?;
        self.put_out(&reviewed, &devices).await?;

        // The rest builds the answer: which topics the device has lost, where no key here could remove it, and where it
        // had a member key with which a thief could come back.
        let record = &reviewed.record;
        let mut view = DeviceRemovedView {
            peer_id,
            topics: Vec::new(),
            kept: Vec::new(),
            has_key_of: Vec::new(),
            is_closed: record
                .current
                .is_some_and(|id| record.status(id) != Status::Open),
        };
        let has_place =
            |topic: &PrivateTopic| devices.iter().any(|device| topic.own.has_place(*device));
        let was_in = before
            .topics()
            .filter(|topic| !topic.is_of_devices() && has_place(topic));
        let was_in: BTreeSet<_> = was_in.map(PrivateTopic::id).collect();
        for topic in self.private_topics().await {
            if !was_in.contains(&topic.id()) {
                continue;
            }
            if has_place(&topic) {
                view.kept.push(topic.topic.name());
                continue;
            }
            view.topics.push(topic.topic.name());
            let mut keys = topic.own.keys.values().filter(|key| key.is_in);
            if keys.any(|key| {
                devices
                    .iter()
                    .any(|device| had_key(record, *device, &record.removed[device], key))
            }) {
                view.has_key_of.push(topic.topic.name());
            }
        }
        Ok(view)
    }
}

/// The devices with this endpoint that have access to a private topic, or were removed before.
fn devices_at(reviewed: &Reviewed, peer_id: PeerId) -> Vec<DeviceId> {
    let removed = reviewed.record.removed.iter();
    let removed = removed.map(|(device, removal)| (*device, removal.endpoint));
    let all = reviewed
        .topics()
        .flat_map(|topic| topic.own.places())
        .chain(removed);
    let devices = all.filter(|(_, endpoint)| *endpoint == peer_id);
    let devices: BTreeSet<DeviceId> = devices.map(|(device, _)| device).collect();
    devices.into_iter().collect()
}

/// Finds the theft to which a further device belongs, and returns its time and the keys that existed then.
///
/// A device that is not paired, and has access only through stolen keys, was never given a newer key. So its removal is
/// dated like the latest theft. Otherwise removing a thief's copy would make every replaced key count as stolen again.
fn find_same_theft(reviewed: &Reviewed, device: DeviceId) -> Option<(UnixMs, OldKeys)> {
    let record = &reviewed.record;
    let mut open = reviewed.open.iter();
    if record.removed.contains_key(&device)
        || open.any(|(shared, _)| shared.own.added(device).is_some())
        || !rests_on_stolen_keys(record, device, reviewed.topics().map(|it| &it.own))
    {
        return None;
    }
    let stolen = record.removed.iter().filter(|(_, it)| !it.is_wiped());
    let (stolen, removal) = stolen.max_by_key(|(_, it)| it.at)?;
    Some((removal.at, record.old_keys.get(stolen)?.clone()))
}

/// Whether a device that is not known as full or limited first appeared after the devices' topic was founded.
///
/// The devices' topic, `shared`, is the private topic through which the user's devices sync. Such a device may have
/// been restored from the backup of a full device. It then has that topic's member key without having appeared there
/// yet. A thief could add devices with that key, so the removal must close the topic, which ends the sync.
fn may_be_a_copy(reviewed: &Reviewed, shared: &PrivateTopic, device: DeviceId) -> bool {
    let record = &reviewed.record;
    let added = reviewed
        .topics()
        .filter_map(|topic| topic.own.added(device));
    let appeared_at = added.map(|added| added.at).min();
    !record.removed.contains_key(&device)
        && record.kinds_of(device).next().is_none()
        && appeared_at >= shared.own.owners().map(|key| key.made_at).min()
}
