//! The requests about the devices of this profile's person.
//!
//! A change runs in a task of its own, apart from the caller's stack.

use kukuri_domain::{DeviceId, PeerAddress, PeerId, SignedEvent};
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    catalogue::problems::DeviceProblem,
    use_cases::{
        context::{Running, apart},
        members::roster::NameCache,
    },
    views::{DeviceKind, DeviceRemovedView, Loss, OwnDevicesView},
};

/// What a new device of this person needs beside the identity.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct DeviceAdmission {
    /// The statements of the private topic that the devices share, its `Found` first.
    pub statements: Vec<SignedEvent>,
    /// This node's addresses.
    pub addresses: Vec<PeerAddress>,
}

impl Running {
    pub(crate) async fn list_own_devices(&self) -> Result<OwnDevicesView, Failure> {
        // A node that was started for this request may not have sent its key requests yet.
        let devices = self.devices.clone();
        apart(async move { Ok(devices.try_to_replace_keys().await) }).await?;
        let mut view = self.devices.list().await?;
        Box::pin(self.add_replacements(&mut view.checklist)).await?;
        let list = &mut view.checklist;
        if let Some(schedule) = self.backups.as_ref().filter(|_| !list.removed.is_empty()) {
            list.is_backed_up = schedule.backups.has_all_keys().await?;
        }
        let lines = list.lines.iter_mut();
        let hearers = lines.flat_map(|line| {
            let admins = line
                .open_invites
                .iter_mut()
                .flat_map(|open| &mut open.admins);
            let members = line.heard.iter_mut().chain(&mut line.unheard);
            members.chain(&mut line.newcomers).chain(admins)
        });
        let owners = list.still_in.iter_mut().map(|device| &mut device.person);
        let people = Vec::from_iter(hearers.chain(owners));
        let mut names = NameCache::of(&self.stored);
        for person in people {
            names.fill(person).await?;
        }
        Ok(view)
    }

    pub(crate) async fn add_device(
        &self,
        device: DeviceId,
        peer_id: PeerId,
    ) -> Result<DeviceAdmission, Failure> {
        self.refuse_this_device(peer_id)?;
        let devices = self.devices.clone();
        let statements = apart(async move { devices.admit(device, peer_id).await }).await?;
        Ok(DeviceAdmission {
            statements,
            addresses: self.network.addresses_of(self.network.local_peer()).await,
        })
    }

    pub(crate) async fn confirm_device(
        &self,
        peer_id: PeerId,
        kind: DeviceKind,
    ) -> Result<(), Failure> {
        self.refuse_this_device(peer_id)?;
        let devices = self.devices.clone();
        apart(async move { devices.confirm(peer_id, kind).await }).await
    }

    pub(crate) async fn rename_device(
        &self,
        peer_id: Option<PeerId>,
        name: &str,
    ) -> Result<(), Failure> {
        let devices = self.devices.clone();
        let name = name.to_owned();
        apart(async move { devices.rename_device(peer_id, &name).await }).await
    }

    pub(crate) async fn remove_device(
        &self,
        peer_id: PeerId,
        loss: Loss,
    ) -> Result<DeviceRemovedView, Failure> {
        self.refuse_this_device(peer_id)?;
        let devices = self.devices.clone();
        let removed = apart(async move { devices.remove(peer_id, loss).await }).await?;
        // The node may end with this request, before it would notice. The removal holds either way.
        if let Some(files) = &self.files
            && let Err(failure) = Box::pin(files.forget_former_holders()).await
        {
            tracing::debug!(why = %failure.in_one_line(), "failed to forget a device's files");
        }
        Ok(removed)
    }

    fn refuse_this_device(&self, peer_id: PeerId) -> Result<(), Failure> {
        if peer_id == self.stored.profile.peer_id {
            Err(DeviceProblem::OwnDevice.into())
        } else {
            Ok(())
        }
    }
}
