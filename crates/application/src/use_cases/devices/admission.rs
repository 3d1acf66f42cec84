//! Adds a new device during a pairing. This is the side of the *provider*, the device that made the ticket.
//!
//! The new device joins the *devices' topic*, the private topic through which a person's devices sync. It is first
//! added there as an *unconfirmed* and *limited* device, which holds no member keys (`admit`). It gets access to the
//! other private topics, and the key that makes it a *full* device, only after it has confirmed the pairing
//! (`confirm`). So a device that breaks off has gained nothing, and the other members never hear of it. Must never add
//! a device that the user has removed.

use std::collections::BTreeSet;

use kukuri_domain::{DeviceId, PeerId, SignedEvent, TopicName};
use kukuri_protocol::{
    membership::{Command, Refused},
    safeguard::Safeguard,
};

use super::{Devices, descriptions::Description, places::Reviewed};
use crate::{
    Failure, catalogue::problems::DeviceProblem, use_cases::devices::known_devices::Status,
    views::DeviceKind,
};

impl Devices {
    /// Admits a device to the devices' topic, and returns that topic's membership log.
    ///
    /// It founds a new devices' topic if there is none, or if the present one is not trusted because of a lost device.
    pub(crate) async fn admit(
        &self,
        device: DeviceId,
        endpoint: PeerId,
    ) -> Result<Vec<SignedEvent>, Failure> {
        let placing = self.placing.lock().await;
        let mut reviewed = self.review(&BTreeSet::new()).await?;
        if self.is_removed(&reviewed, device) {
            return Err(DeviceProblem::RemovedDevice { peer_id: endpoint }.into());
        }
        if reviewed.open.is_none() {
            reviewed = self.found_topic(&reviewed).await?;
        }
        let (shared, _) = reviewed.open.as_ref().ok_or_else(Failure::closed)?;
        // Only a full device can add another.
        if !shared.roster.has_member_key {
            return Err(Refused::NotTheFirstDevice.into());
        }
        let id = shared.id();
        // Describe the device as limited before adding it. The removal of a device of unknown kind would stop the sync.
        if shared.own.added(device).is_none() {
            let limited = Description {
                name: reviewed.record.names.get(&device).cloned(),
                kind: Some(DeviceKind::Limited),
                signed_out_for: Some(BTreeSet::new()),
                is_unconfirmed: true,
                ..Description::default()
            };
            shared.write_entries(vec![limited.write(device)?]).await?;
        }
        shared
            .group
            .command(Command::AddDevice { device, endpoint })
            .await?;
        // The sync takes this lock too. It publishes the topics and keys that the new device will look for.
        drop(placing);
        self.sync_once().await?;
        let group = self.ports.book.group(id).await?;
        Ok(group.map_or_else(Vec::new, |group| group.statements))
    }

    /// Whether the user has removed a device: here, or on a paired device before this one was paired.
    fn is_removed(&self, reviewed: &Reviewed, device: DeviceId) -> bool {
        let Reviewed { record, open, .. } = reviewed;
        let is_reported = open.as_ref().is_some_and(|(shared, entries)| {
            let mut paired = self.paired_with(record, shared).into_iter();
            !shared.own.has_place(device)
                && paired.any(|paired| entries.description(paired).removed.contains_key(&device))
        });
        record.removed.contains_key(&device) || is_reported
    }

    /// Completes the pairing of an admitted device. It gets access to the private topics, and the key of a full device
    /// if `kind` asks for that.
    ///
    /// A device that is already full stays full.
    pub(crate) async fn confirm(&self, peer_id: PeerId, kind: DeviceKind) -> Result<(), Failure> {
        let _one_at_a_time = self.placing.lock().await;
        let Reviewed {
            record,
            open,
            others,
            ..
        } = self.review(&BTreeSet::new()).await?;
        let no_device = || DeviceProblem::NoDevice { peer_id };
        let (shared, entries) = open.ok_or_else(no_device)?;
        let mut places = shared.own.places().into_iter();
        let place = places.find(|(device, endpoint)| {
            *endpoint == peer_id && !record.removed.contains_key(device)
        });
        let (device, _) = place.ok_or_else(no_device)?;
        for topic in others.iter().filter(|topic| !topic.is_of_devices()) {
            self.add_devices(topic, &[(device, peer_id)].into()).await?;
        }
        let is_full = kind == DeviceKind::Full && Safeguard::ShareMemberKeys.is_on();
        let written = entries.description(device);
        let confirmed = Description {
            kind: if is_full { Some(kind) } else { written.kind },
            is_unconfirmed: false,
            ..written.clone()
        };
        let mut writes = Vec::new();
        if confirmed != written {
            writes.push(confirmed.write(device)?);
        }
        if is_full {
            writes.push(self.seal_common_key(&shared, device).await?);
        }
        // Record the device as full before the key is sent: this node must know of every device that may have the key.
        let now = self.ports.clock.now().unix;
        let updated = self.update(|record| {
            record.paired_at = Some(now);
            let topic = record.topic_mut(shared.id());
            topic.unconfirmed.remove(&device);
            if is_full {
                topic.see(device, DeviceKind::Full);
            }
        });
        updated.await?;
        shared.write_entries(writes).await
    }

    /// Founds a new devices' topic, and marks all earlier ones as closed.
    async fn found_topic(&self, before: &Reviewed) -> Result<Reviewed, Failure> {
        let id = self.engine.found(TopicName::of_devices()).await?.keys().id;
        let updated = self.update(|record| {
            for topic in before.topics().filter(|topic| topic.is_of_devices()) {
                record.topic_mut(topic.id()).set_status(Status::Closed);
            }
            record.switch_to(id);
        });
        updated.await?;
        self.review(&BTreeSet::new()).await
    }
}
