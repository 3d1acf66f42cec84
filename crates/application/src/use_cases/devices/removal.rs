//! Removes one of this person's devices from all their private topics, at the user's request.
//!
//! The node records the removal before it writes to any membership log, so that the sync finishes the work after a
//! crash. Must never remove another person's device.

use std::collections::BTreeSet;

use kukuri_domain::{DeviceId, PeerId};

use super::{
    Devices, PrivateTopic,
    check::Inventory,
    descriptions::Description,
    lost_keys::{had_key, rests_on_stolen_keys},
    places::Reviewed,
};
use crate::{
    Failure,
    catalogue::problems::DeviceProblem,
    use_cases::devices::known_devices::{Record, Removal, Status},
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
        if loss.is_wiped && devices.iter().all(|it| is_failed_guest(&before, *it)) {
            self.put_out(&before, &devices).await?;
            return Ok(DeviceRemovedView {
                peer_id,
                topics: Vec::new(),
                kept: Vec::new(),
                has_key_of: Vec::new(),
                is_closed: false,
            });
        }
        let removal = Removal {
            endpoint: peer_id,
            at: self.ports.clock.now().unix,
            loss: Some(loss),
        };
        for device in &devices {
            self.record_removal(&before, *device, removal).await?;
        }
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

    /// Records that the user has removed a device, and tells the paired devices if it was stolen.
    async fn record_removal(
        &self,
        before: &Reviewed,
        device: DeviceId,
        removal: Removal,
    ) -> Result<(), Failure> {
        let same_theft = find_same_theft(before, device);
        let person = self.ports.identity.author();
        let mut inventory = Inventory::take(self.ports.book.as_ref(), person).await?;
        if let Some(shared) = find_newer_topic(before, same_theft.unwrap_or(device)) {
            inventory.keep_open(shared.id());
        }
        let recorded = self.update(|record| {
            if let Some(stolen) = same_theft {
                join_theft(record, stolen, device, removal);
            } else if let Some((shared, _)) = &before.open
                && may_be_a_copy(before, shared, device)
            {
                record.topic_mut(shared.id()).set_status(Status::Closed);
            }
            record.remove(device, removal);
            record.reported.insert(device);
            if !removal.is_wiped() {
                inventory.begin_check(record, device);
            }
        });
        let (record, ()) = recorded.await?;
        // The sync writes nothing into a topic that is closed now, so this is the last word of this device there.
        if let Some((shared, entries)) = before.open.as_ref().filter(|_| !removal.is_wiped()) {
            let description = Description {
                thefts: record.checked_thefts().map(|(stolen, _)| stolen).collect(),
                ..entries.description(self.me())
            };
            // The removal must not wait for this. A device that is not told learns of the theft when it is paired
            // again.
            if let Err(failure) = shared
                .write_entries(vec![description.write(self.me())?])
                .await
            {
                tracing::warn!(why = %failure.in_one_line(), "failed to tell the paired devices of a theft");
            }
        }
        Ok(())
    }
}

/// The devices with this endpoint that have access to a private topic, are awaited after a theft, or were removed
/// before.
fn devices_at(reviewed: &Reviewed, peer_id: PeerId) -> Vec<DeviceId> {
    let removed = reviewed.record.removed.iter();
    let removed = removed.map(|(device, removal)| (*device, removal.endpoint));
    let checks = reviewed.record.checked_thefts();
    let awaited = checks.flat_map(|(_, check)| check.awaited.clone());
    let all = reviewed
        .topics()
        .flat_map(|topic| topic.own.places())
        .chain(awaited)
        .chain(removed);
    let devices = all.filter(|(_, endpoint)| *endpoint == peer_id);
    let devices: BTreeSet<DeviceId> = devices.map(|(device, _)| device).collect();
    devices.into_iter().collect()
}

/// Whether a device is known only from a pairing that it has not confirmed. It has never had access to another private
/// topic, so its removal needs no record and no checklist.
fn is_failed_guest(reviewed: &Reviewed, device: DeviceId) -> bool {
    let record = &reviewed.record;
    let mut open = reviewed.open.iter();
    open.any(|(shared, _)| record.is_unconfirmed(shared.id(), device))
        && reviewed
            .others
            .iter()
            .all(|topic| topic.own.added(device).is_none())
        && record.find_theft_awaiting(device).is_none()
}

/// Finds the theft to which a further device belongs, and returns the device that was removed for it.
///
/// A device that has not been paired since a theft, or that has access only through stolen keys, was never sent a newer
/// key. Otherwise removing it would make every replaced key count as stolen again.
fn find_same_theft(reviewed: &Reviewed, device: DeviceId) -> Option<DeviceId> {
    let record = &reviewed.record;
    let shared = reviewed.open.as_ref().map(|(shared, _)| shared);
    let was_paired = |it: &PrivateTopic| {
        it.own.added(device).is_some() && !record.is_unconfirmed(it.id(), device)
    };
    if record.removed.contains_key(&device) || shared.is_some_and(was_paired) {
        return None;
    }
    let stolen = if rests_on_stolen_keys(record, device, reviewed.topics().map(|it| &it.own)) {
        let stolen = record.removed.iter().filter(|(_, it)| !it.is_wiped());
        *stolen.max_by_key(|(_, it)| it.at)?.0
    } else {
        // A copy from a backup that is newer than the theft has the newer keys too. It appears with access, though.
        let has_place = reviewed.topics().any(|topic| topic.own.has_place(device));
        let is_newer_copy =
            has_place && shared.is_some_and(|it| may_be_a_copy(reviewed, it, device));
        record
            .find_theft_awaiting(device)
            .filter(|_| !is_newer_copy)?
    };
    record.old_keys.contains_key(&stolen).then_some(stolen)
}

/// Records the removal of `device` as a part of the theft of `stolen`: with its time, its old keys and its check.
fn join_theft(record: &mut Record, stolen: DeviceId, device: DeviceId, removal: Removal) {
    let at = record.removed[&stolen].at;
    record.remove(device, Removal { at, ..removal });
    record
        .old_keys
        .insert(device, record.old_keys[&stolen].clone());
    let check = record.thefts.get(&stolen).and_then(|it| it.check.clone());
    let theft = record.thefts.entry(device).or_default();
    theft.check = check;
    // What was left since that theft was reported is the user's own doing.
    theft.left.clear();
}

/// Returns the open devices' topic if it is newer than the report of this theft on another device.
///
/// A device signs out its browsers after it has closed its topic, so it can say so only in a newer one.
fn find_newer_topic(reviewed: &Reviewed, stolen: DeviceId) -> Option<&PrivateTopic> {
    let (shared, entries) = reviewed.open.as_ref()?;
    let reporter = (*reviewed.record.thefts_elsewhere.get(&stolen)?)?;
    let signed_out_for = entries.description(reporter).signed_out_for?;
    signed_out_for.contains(&stolen).then_some(shared)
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
