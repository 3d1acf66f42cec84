//! Gives the paired devices places in this person's private topics, and puts removed devices out.
//!
//! Owns the order: it reviews the logs for a lost device first. Must never give a place or a key unless
//! the devices' topic is open after that review.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{DeviceId, EventId, PeerId};
use kukuri_protocol::{membership::Command, safeguard::Safeguard};

use super::{
    Devices, PrivateTopic,
    closing::{Doubts, Evidence, review},
    entries::Entries,
    own_keys::OwnKey,
};
use crate::{
    Failure,
    engine::GroupError,
    use_cases::device_record::{Record, Status},
};

/// The state after a review of the logs.
pub(super) struct Reviewed {
    pub(super) record: Record,
    /// The devices' topic with its entries, if it is open and this device is in.
    pub(super) open: Option<(PrivateTopic, Entries)>,
    /// All other private topics, closed devices' topics included.
    pub(super) others: Vec<PrivateTopic>,
    pub(super) doubts: Doubts,
}

impl Devices {
    /// Gives the paired devices their places and keys now.
    pub(crate) async fn share_places(&self) -> Result<(), Failure> {
        self.update_places(&BTreeSet::new()).await.map(drop)
    }

    /// Reviews the logs, puts out the removed devices, and serves the paired ones. For `compared` see
    /// [`Evidence`].
    pub(super) async fn update_places(
        &self,
        compared: &BTreeSet<EventId>,
    ) -> Result<Reviewed, Failure> {
        let _one_at_a_time = self.placing.lock().await;
        let reviewed = self.review(compared).await?;
        self.put_out_removed(&reviewed).await?;
        if let Some((shared, entries)) = &reviewed.open {
            let mut paired = shared.own.places();
            paired.retain(|device, _| !reviewed.record.removed.contains_key(device));
            let topics = reviewed.others.iter();
            let topics: Vec<&PrivateTopic> =
                topics.filter(|topic| !topic.is_of_devices()).collect();
            for topic in &topics {
                self.add_devices(topic, &paired).await?;
            }
            self.exchange_keys(shared, entries, &topics).await?;
            self.describe_self(&reviewed.record, shared, entries, &topics)
                .await?;
        }
        Ok(reviewed)
    }

    /// Applies the rules for closing. The caller holds `placing`.
    pub(super) async fn review(&self, compared: &BTreeSet<EventId>) -> Result<Reviewed, Failure> {
        let mut others = self.private_topics().await;
        let record = self.record().await?;
        let current = self.position_of_current(&record, &others);
        let Some(at) = current
            .filter(|at| others[*at].is_in() && record.status(others[*at].id()) != Status::Closed)
        else {
            return Ok(Reviewed {
                record,
                open: None,
                others,
                doubts: Doubts::new(),
            });
        };
        let shared = others.remove(at);
        let id = shared.id();
        let entries = self.entries(&shared).await?;
        let mut logs = Vec::new();
        let mut compared = compared.clone();
        for topic in others.iter().filter(|topic| !topic.is_of_devices()) {
            let mut own = topic.own.clone();
            if !topic.is_in() {
                // A new member key puts this device out together with the thief. It cannot compare logs
                // then, but the old key's `Remove` came with all that its author knew of that key.
                own.keys.retain(|_, key| !key.is_in);
                compared.extend(own.removals().map(|(_, put_out)| put_out.id));
            }
            logs.push((topic.id(), own));
        }
        let evidence = Evidence {
            me: self.me(),
            id,
            shared: &shared.own,
            is_full: shared.roster.has_member_key,
            kinds: &entries.kinds(),
            others: logs.iter().map(|(id, own)| (*id, own)).collect(),
            compared: &compared,
            now: self.ports.clock.now().unix,
        };
        let names = entries.names_of_devices();
        let names = names.filter(|(device, _)| shared.own.added(*device).is_some());
        let names: Vec<(DeviceId, String)> = names.collect();
        let updated = self.update(|record| {
            record.current = Some(id);
            record.names.extend(names);
            for (device, had_any) in entries.owner_keys() {
                if shared.own.added(device).is_some() {
                    *record.owner_keys.entry(device).or_default() |= had_any;
                }
            }
            review(record, &evidence)
        });
        let (record, doubts) = updated.await?;
        if record.status(id) == Status::Closed {
            tracing::warn!("a full device was removed, so the sync between devices has ended");
            // The sync copies the preferences out of the topic.
            self.changed();
        }
        let open = match record.status(id) {
            Status::Open => Some((shared, entries)),
            Status::Suspended | Status::Closed => {
                others.insert(0, shared);
                None
            }
        };
        Ok(Reviewed {
            record,
            open,
            others,
            doubts,
        })
    }

    /// Puts the removed devices out wherever a key here can. One topic's failure does not stop the others.
    pub(super) async fn put_out_removed(&self, reviewed: &Reviewed) -> Result<(), Failure> {
        if !Safeguard::RememberRemovedDevices.is_on() {
            return Ok(());
        }
        let removed: Vec<DeviceId> = reviewed.record.removed.keys().copied().collect();
        self.put_out(reviewed, &removed).await?;
        self.report_losses(reviewed).await
    }

    /// Tells unpaired devices of each full device that the user removed. They may still sync with it, and
    /// can hear of that only in a topic that they share with this device.
    async fn report_losses(&self, reviewed: &Reviewed) -> Result<(), Failure> {
        let record = &reviewed.record;
        let shared = reviewed.open.as_ref().map(|(shared, _)| &shared.own);
        let is_unpaired = |device: &DeviceId| {
            *device != self.me()
                && !record.removed.contains_key(device)
                && !shared.is_some_and(|shared| shared.has_place(*device))
        };
        for topic in &reviewed.others {
            if topic.is_of_devices() || !topic.own.places().keys().any(is_unpaired) {
                continue;
            }
            for (&device, removal) in &record.removed {
                let mut told = topic.own.removals();
                if Safeguard::ReportLosses.is_on()
                    && removal.loss.is_some()
                    && !record.is_limited(device)
                    && !told.any(|(_, put_out)| put_out.device == device)
                {
                    try_command(topic, Command::ReportLoss(device)).await?;
                }
            }
        }
        Ok(())
    }

    pub(super) async fn put_out(
        &self,
        reviewed: &Reviewed,
        devices: &[DeviceId],
    ) -> Result<(), Failure> {
        let mut outcome = Ok(());
        for topic in reviewed.topics() {
            for device in devices {
                if topic.held_keys().any(|key| key.places.contains(device)) {
                    outcome = outcome.and(try_command(topic, Command::RemoveDevice(*device)).await);
                }
            }
        }
        outcome
    }

    /// Adds each paired device that the key in use has never added. So the devices return with their
    /// person, who comes back with a new key.
    async fn add_devices(
        &self,
        topic: &PrivateTopic,
        paired: &BTreeMap<DeviceId, PeerId>,
    ) -> Result<(), Failure> {
        if !topic.is_in() {
            return Ok(());
        }
        let me = self.me();
        for (&device, &endpoint) in paired {
            let can_add = |key: &OwnKey| {
                key.is_usable() && key.places.contains(&me) && !key.added.contains_key(&device)
            };
            let may_return = Safeguard::ReturnDevices.is_on() || topic.own.added(device).is_none();
            if may_return && topic.held_keys().any(can_add) {
                try_command(topic, Command::AddDevice { device, endpoint }).await?;
            }
        }
        Ok(())
    }
}

impl Reviewed {
    /// Every private topic, the open devices' topic first.
    pub(super) fn topics(&self) -> impl Iterator<Item = &PrivateTopic> {
        self.open
            .iter()
            .map(|(shared, _)| shared)
            .chain(&self.others)
    }
}

/// Runs a command that may be refused: a quota is full, or the topic was left meanwhile.
pub(crate) async fn try_command(topic: &PrivateTopic, command: Command) -> Result<(), Failure> {
    match topic.group.command(command).await {
        Ok(_) | Err(GroupError::Closed(_)) => Ok(()),
        Err(GroupError::Refused(refused)) => {
            tracing::debug!(topic = %topic.topic.keys().id.short(), %refused, "skipped a change of own devices");
            Ok(())
        }
        Err(error) => Err(error.into()),
    }
}
