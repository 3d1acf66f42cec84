//! Keeps track of which devices the user has had in her hands since she reported a theft (ADR 0120).
//!
//! A thief can rename her devices and pair devices of his own, so she may have removed the wrong one. And a computer of
//! hers that was switched off goes on writing to him. Names prove nothing, but a pairing does. So every theft closes
//! the *devices' topic*, through which her devices sync, and each other device is *awaited* until she pairs it again or
//! removes it. `recovery` ticks no line of the checklist until then.
//!
//! A device stays awaited when it loses its access because a stolen member key is replaced. It may not know that.
//! Must never judge a device by its name, its kind or a time that it states.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, DeviceId, TopicId, UnixMs};
use kukuri_protocol::safeguard::Safeguard;

use super::{Devices, Entries, PrivateTopic, own_keys::OwnKeys};
use crate::{
    Failure,
    engine::Roster,
    ports::TopicBook,
    use_cases::devices::known_devices::{DeviceCheck, Record, Status},
};

/// The user's devices at the moment at which she reports a theft.
pub(super) struct Inventory {
    check: DeviceCheck,
    /// The devices' topics that the theft closes.
    topics: BTreeSet<TopicId>,
}

impl Inventory {
    /// Reads the devices of `person` from the stored membership logs. It needs no node.
    pub(super) async fn take(book: &dyn TopicBook, person: AuthorId) -> Result<Self, Failure> {
        let record = Record::load(book).await?;
        let joined = book.list_joined().await?;
        let mut check = DeviceCheck::default();
        for group in book.groups().await? {
            let id = group.group.local_id();
            let Some(roster) = Roster::stored(group, UnixMs::default()) else {
                continue;
            };
            let own = OwnKeys::of(&roster, person);
            check
                .gone
                .extend(own.keys.values().flat_map(|key| key.added.keys()));
            if joined.iter().any(|topic| topic.id == id) {
                check
                    .awaited
                    .extend(record.trusted_places(id, own.places()));
            }
        }
        check
            .gone
            .retain(|device| !check.awaited.contains_key(device));
        check
            .gone
            .extend(record.removed.keys().chain(record.thefts_elsewhere.keys()));
        let topics = joined.iter().filter(|topic| topic.name.is_of_devices());
        let topics = topics.map(|topic| topic.id).collect();
        Ok(Self { check, topics })
    }

    /// Leaves the devices' topic `id` open, because it was founded after the theft was reported on another device.
    pub(super) fn keep_open(&mut self, id: TopicId) {
        self.topics.remove(&id);
    }

    /// Closes the devices' topics, and begins to await the devices. Does nothing if that was done for this theft.
    pub(super) fn begin_check(&self, record: &mut Record, stolen: DeviceId) {
        let theft = record.thefts.entry(stolen).or_default();
        if theft.check.is_some() {
            return;
        }
        // Only a simulation switches the safeguard off.
        if !Safeguard::AwaitOwnDevices.is_on() {
            theft.check = Some(DeviceCheck::default());
            return;
        }
        theft.check = Some(self.check.clone());
        for id in &self.topics {
            record.topic_mut(*id).set_status(Status::Closed);
        }
    }
}

impl Devices {
    /// Awaits the further devices that the logs show, and stops awaiting those that are paired again.
    ///
    /// `open_lines` has the user's keys in each topic whose line is open, with the stolen device that keeps it open.
    /// `shared` is the open devices' topic. The result is stored, and also applied to `record`.
    pub(crate) async fn update_checks(
        &self,
        record: &mut Record,
        open_lines: &[(DeviceId, &OwnKeys)],
        shared: Option<(&PrivateTopic, &Entries)>,
    ) -> Result<(), Failure> {
        let change = |record: &mut Record| {
            // Only a simulation switches the safeguard off.
            for (stolen, own) in open_lines
                .iter()
                .filter(|_| Safeguard::AwaitOwnDevices.is_on())
            {
                if let Some(check) = record
                    .thefts
                    .get_mut(stolen)
                    .and_then(|it| it.check.as_mut())
                {
                    await_devices(check, own);
                }
            }
            // The user may have reported a further theft since the topic was loaded.
            if let Some((shared, entries)) =
                shared.filter(|(it, _)| record.status(it.id()) == Status::Open)
            {
                record_paired(record, shared, entries);
            }
        };
        let before = record.thefts.clone();
        change(record);
        if record.thefts != before {
            self.update(change).await?;
        }
        Ok(())
    }
}

/// Awaits each device that these keys have ever added, unless it was gone at the report or is paired again.
///
/// A restored device may learn of a device and of the end of its access at the same moment, so access does not matter.
fn await_devices(check: &mut DeviceCheck, own: &OwnKeys) {
    for (device, added) in own.keys.values().flat_map(|key| &key.added) {
        if !check.gone.contains(device) && !check.paired.contains(device) {
            check.awaited.entry(*device).or_insert(added.endpoint);
        }
    }
}

/// Stops awaiting each device that has confirmed its pairing, and says that it has signed out its browsers.
///
/// The entries can be believed, because only devices that were paired after the report can write into this topic.
/// Version 0.5.0 says nothing about browsers, and is not waited for.
fn record_paired(record: &mut Record, shared: &PrivateTopic, entries: &Entries) {
    for device in shared.own.places().into_keys() {
        let description = entries.description(device);
        for (stolen, theft) in &mut record.thefts {
            let signed_out_for = description.signed_out_for.as_ref();
            if let Some(check) = &mut theft.check
                && !description.is_unconfirmed
                && signed_out_for.is_none_or(|thefts| thefts.contains(stolen))
                && check.paired.insert(device)
            {
                check.awaited.remove(&device);
                check.browsers_until = check.browsers_until.max(description.signed_out_at);
            }
        }
    }
}
