//! Gives a person's paired devices access to their private topics, and takes it from removed devices.
//!
//! A device's access to a topic is called its *place*, and to *put out* a device is to take that away. Each update
//! first *reviews* the membership logs for a lost device, by the rules in `closing`. The devices sync through a private
//! topic of their own, the *devices' topic*, which is *closed* if a lost device has its member key. Must never give
//! access or a key unless that topic is still open after the review.
//!
//! The `Safeguard`s here are always on, except in simulations.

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
    use_cases::devices::known_devices::{Record, Status},
};

/// The state after the membership logs were checked for lost devices.
pub(super) struct Reviewed {
    pub(super) record: Record,
    /// The devices' topic with its entries, if it is open and this device is a member of it.
    pub(super) open: Option<(PrivateTopic, Entries)>,
    /// All other private topics, closed devices' topics included.
    pub(super) others: Vec<PrivateTopic>,
    /// The statements of which it is not yet known whether they remove a device, or are only a part of leaving a topic.
    pub(super) doubts: Doubts,
}

impl Devices {
    /// Gives the paired devices access and keys now, without waiting for the next sync.
    pub(crate) async fn share_places(&self) -> Result<(), Failure> {
        self.update_places(&BTreeSet::new()).await.map(drop)
    }

    /// Reviews the logs, takes the removed devices out, and gives the paired ones access and keys.
    ///
    /// `compared` lists the earlier doubts for which this device has since compared its membership log with a member's.
    pub(super) async fn update_places(
        &self,
        compared: &BTreeSet<EventId>,
    ) -> Result<Reviewed, Failure> {
        let _one_at_a_time = self.placing.lock().await;
        let reviewed = self.review(compared).await?;
        self.put_out_removed(&reviewed).await?;
        if let Some((shared, entries)) = &reviewed.open {
            let mut paired = shared.own.places();
            let record = &reviewed.record;
            paired.retain(|device, _| {
                shared.has_paired(record, *device) && !record.removed.contains_key(device)
            });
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

    /// Checks the membership logs for lost devices, and stores whether the devices' topic stays open.
    ///
    /// The caller must hold the mutex `Devices::placing`.
    pub(super) async fn review(&self, compared: &BTreeSet<EventId>) -> Result<Reviewed, Failure> {
        let mut others = self.private_topics().await;
        let record = self.record().await?;
        let current = self.position_of_current(&record, &others);
        // There is nothing to decide without a devices' topic of which this device is a member, or if it is already
        // closed.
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
                // This device has no access to this topic. That happens when the person's member key is replaced after
                // a theft, which shuts out all devices of the old key. This device can then no longer compare logs with
                // a member. It need not, because the removal of the old key arrived with every statement of that key
                // that the remover had. So look only at removed keys, and treat their statements as compared.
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
            thefts: &entries.thefts().collect(),
            unconfirmed: &entries.unconfirmed(),
            others: logs.iter().map(|(id, own)| (*id, own)).collect(),
            compared: &compared,
            now: self.ports.clock.now().unix,
        };
        let names = entries.names_of_devices();
        let names = names.filter(|(device, _)| shared.own.added(*device).is_some());
        let names: Vec<(DeviceId, String)> = names.collect();
        // Store what the paired devices say about themselves, and the decision, in one update.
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
            tracing::warn!("a device was lost, so the sync between devices has ended");
            // Wake the sync, which copies the preferences out of the closed topic.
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

    /// Takes the removed devices out of every topic in which this device holds a key that can do so.
    ///
    /// A failure in one topic does not stop the others.
    pub(super) async fn put_out_removed(&self, reviewed: &Reviewed) -> Result<(), Failure> {
        if !Safeguard::RememberRemovedDevices.is_on() {
            return Ok(());
        }
        let removed: Vec<DeviceId> = reviewed.record.removed.keys().copied().collect();
        self.put_out(reviewed, &removed).await?;
        self.report_losses(reviewed).await
    }

    /// Tells this person's unpaired devices about each device that the user has removed, unless it was a limited one.
    ///
    /// The unpaired devices may still sync with the lost one, and are not members of this device's devices' topic. So
    /// the loss is written into the membership log of each private topic to which one of them has access.
    async fn report_losses(&self, reviewed: &Reviewed) -> Result<(), Failure> {
        let record = &reviewed.record;
        let shared = reviewed.open.as_ref().map(|(shared, _)| shared);
        let is_unpaired = |device: &DeviceId| {
            *device != self.me()
                && !record.removed.contains_key(device)
                && !shared.is_some_and(|shared| shared.has_paired(record, *device))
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

    /// Takes away the access of `devices` wherever a member key on this device gave it.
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

    /// Gives access to each paired device that this device's member key has never added.
    ///
    /// The check is per key, so that a person who returns to a topic with a new key gets all their devices back.
    pub(super) async fn add_devices(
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

/// Runs a membership command, and ignores a refusal: the key may have used up its quota of statements, or the topic may
/// have been left meanwhile.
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
