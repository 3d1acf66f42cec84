//! Listing, adding and removing the devices of this profile's person.
//!
//! Adds a device to all private topics together, and removes it from all together. Must never remove
//! another person's device.

use std::collections::BTreeMap;

use kukuri_domain::{
    DeviceId, PeerAddress, PeerId, SignedEvent,
    roster::{Act, MemberKey, Place},
};
use serde::{Deserialize, Serialize};

use super::{Running, apart};
use crate::{
    Failure,
    catalogue::problems::DeviceProblem,
    engine::{GroupError, Roster, TopicHandle},
    members,
    membership::{Command, Refused},
    views::{ChecklistView, DeviceKind, DeviceRemovedView, Loss, OwnDeviceView, OwnDevicesView},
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
    pub(super) async fn own_devices(&self) -> Result<OwnDevicesView, Failure> {
        let profile = &self.stored.profile;
        let mut devices: BTreeMap<PeerId, OwnDeviceView> = BTreeMap::new();
        let shared = self.devices.shared().await?;
        let (missing, topics) = match &shared {
            Some(shared) => self.devices.missing_topics(shared).await?,
            None => Default::default(),
        };
        for (topic, roster) in self.private_topics().await? {
            let known = members::members(&roster).members.into_iter();
            let own = known.filter(|member| member.author.pubkey == profile.author);
            let own: Vec<_> = own.flat_map(|member| member.devices).collect();
            for member_device in self.own_member_devices(&roster) {
                let known = own
                    .iter()
                    .find(|device| device.peer_id == member_device.endpoint);
                let since = known.map(|device| device.since);
                let device =
                    devices
                        .entry(member_device.endpoint)
                        .or_insert_with(|| OwnDeviceView {
                            peer_id: member_device.endpoint,
                            device: member_device.device,
                            is_this: member_device.endpoint == profile.peer_id,
                            since,
                            last_seen: None,
                            topics: Vec::new(),
                            lacks: missing.get(&member_device.device).copied(),
                            name: None, // UNFINISHED
                            kind: None,
                        });
                device.since = device.since.min(since).or(device.since).or(since);
                device.last_seen = device
                    .last_seen
                    .max(known.and_then(|device| device.last_seen));
                if !topic.keys().is_of_devices() {
                    device.topics.push(topic.name());
                }
            }
        }
        let mut devices: Vec<OwnDeviceView> = devices.into_values().collect();
        devices.sort_by_key(|device| (!device.is_this, device.since, device.peer_id));
        Ok(OwnDevicesView {
            devices,
            topics,
            can_add: shared.is_none_or(|shared| shared.roster.has_member_key),
            is_closed: false, // UNFINISHED
            is_removed: false,
            checklist: ChecklistView::default(),
        })
    }

    pub(super) async fn add_device(
        &self,
        device: DeviceId,
        peer_id: PeerId,
    ) -> Result<DeviceAdmission, Failure> {
        if peer_id == self.stored.profile.peer_id {
            return Err(DeviceProblem::OwnDevice.into());
        }
        let devices = self.devices.clone();
        let admitted = apart(async move { devices.admit(device, peer_id).await });
        let statements = admitted.await?;
        let addresses = self.network.addresses_of(self.network.local_peer()).await;
        Ok(DeviceAdmission {
            statements,
            addresses,
        })
    }

    pub(super) async fn confirm_device(
        &self,
        _peer_id: PeerId,
        _kind: DeviceKind,
    ) -> Result<(), Failure> {
        Err(Failure::unexpected("UNFINISHED"))
    }

    pub(super) async fn rename_device(
        &self,
        _peer_id: Option<PeerId>,
        _name: &str,
    ) -> Result<(), Failure> {
        Err(Failure::unexpected("UNFINISHED"))
    }

    pub(super) async fn remove_device(
        &self,
        peer_id: PeerId,
        _loss: Loss,
    ) -> Result<DeviceRemovedView, Failure> {
        if peer_id == self.stored.profile.peer_id {
            return Err(DeviceProblem::OwnDevice.into());
        }
        let mut removed = DeviceRemovedView {
            peer_id,
            topics: Vec::new(),
            kept: Vec::new(),
            has_key_of: Vec::new(),
            is_closed: false,
        };
        let (mut is_known, mut is_shared) = (false, false);
        for (topic, roster) in self.private_topics().await? {
            let Some(group) = topic.group() else { continue };
            let own = self.own_member_devices(&roster);
            let devices = own.filter(|one| one.endpoint == peer_id);
            let devices: Vec<DeviceId> = devices.map(|one| one.device).collect();
            let (name, is_hidden) = (topic.name(), topic.keys().is_of_devices());
            for device in devices {
                is_known = true;
                match group.command(Command::PutOut(device)).await {
                    Ok(_) if is_hidden => {}
                    Ok(_) => {
                        removed.topics.push(name.clone());
                        if made_member_key(&roster, device) {
                            removed.has_key_of.push(name.clone());
                        }
                    }
                    Err(GroupError::Refused(
                        Refused::NotTheFirstDevice | Refused::NoSuchThing | Refused::NotAMember,
                    )) => match is_hidden {
                        true => is_shared = true,
                        false => removed.kept.push(name.clone()),
                    },
                    Err(error) => return Err(error.into()),
                }
            }
        }
        // Where another device holds the member key, the sync makes that device remove it.
        self.devices.changed();
        if !is_known {
            return Err(DeviceProblem::NoDevice { peer_id }.into());
        }
        if is_shared && removed.topics.is_empty() && removed.kept.is_empty() {
            return Err(DeviceProblem::AddedByOtherDevice.into());
        }
        Ok(removed)
    }

    /// The devices that this person's member keys admitted to a topic.
    fn own_member_devices<'a>(&self, roster: &'a Roster) -> impl Iterator<Item = Place> + use<'a> {
        roster.state.places_of(self.stored.profile.author)
    }

    /// The joined private topics, sorted by name.
    async fn private_topics(&self) -> Result<Vec<(TopicHandle, Roster)>, Failure> {
        let mut topics = Vec::new();
        for topic in self.engine.all_topics().await {
            if let Some(group) = topic.group() {
                let roster = group.roster().await?;
                topics.push((topic, roster));
            }
        }
        Ok(topics)
    }
}

/// Whether the device created a member key that is still valid in the topic.
fn made_member_key(roster: &Roster, device: DeviceId) -> bool {
    let mut statements = roster.log.iter().flat_map(|log| log.statements());
    statements.any(|statement| {
        matches!(statement.act(), Act::Join(join) if join.claim.device == device)
            && roster
                .state
                .members
                .contains_key(&MemberKey(statement.by().0))
    })
}
