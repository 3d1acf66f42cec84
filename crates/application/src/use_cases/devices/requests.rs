//! The requests that add one of this person's devices during a pairing, confirm it, or rename it.
//!
//! Each change runs in a task of its own (`apart`), because it can need more stack than the caller has left.

use kukuri_domain::{DeviceId, PeerAddress, PeerId, SignedEvent};
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    catalogue::problems::DeviceProblem,
    use_cases::context::{Running, apart},
    views::DeviceKind,
};

/// What a new device of this person needs besides the account key.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct DeviceAdmission {
    /// The membership log of the private topic through which the devices sync, its founding statement first.
    pub statements: Vec<SignedEvent>,
    /// This node's addresses.
    pub addresses: Vec<PeerAddress>,
}

impl Running {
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

    pub(crate) fn refuse_this_device(&self, peer_id: PeerId) -> Result<(), Failure> {
        if peer_id == self.stored.profile.peer_id {
            Err(DeviceProblem::OwnDevice.into())
        } else {
            Ok(())
        }
    }
}
