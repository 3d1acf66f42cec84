//! Keeps all devices of a person in the same topics.
//!
//! Owns joining a topic that another device joined, and adding and removing devices in private topics.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    DeviceId, PeerId, SignedEvent, TopicKeys,
    roster::Act,
    topic::{GroupId, Visibility},
};

use super::{Devices, DevicesTopic, merge::TopicEntry};
use crate::{
    Failure,
    catalogue::problems::DeviceProblem,
    engine::{GroupError, Roster},
    invitations::Talk,
    membership::{Command, Refused},
    ports::{GroupAnswer, GroupLog, GroupQuestion, JoinedTopic},
    views::Standing,
};

impl Devices {
    /// Joins a topic that another device has joined.
    pub(super) async fn join(
        &self,
        topic: TopicEntry,
        shared: &DevicesTopic,
    ) -> Result<(), Failure> {
        let Some(found) = topic.found else {
            let keys = TopicKeys::public(topic.name);
            let joined = JoinedTopic {
                id: keys.id,
                name: keys.name,
                visibility: Visibility::Public,
                epoch: keys.epoch,
                joined_at: self.ports.clock.now().unix,
            };
            self.ports.book.join(joined).await?;
            self.engine.resume(keys.id).await?;
            return Ok(());
        };
        let group = GroupId(found.0);
        // Reserve the name, so that nobody joins a public topic by it while this device waits for the log.
        let reserved = self
            .ports
            .book
            .name_private(group.local_id(), topic.name.clone());
        reserved.await?;
        let log = self.fetch_log(group, shared).await?;
        if let Some(person) = topic.with {
            let talk = Talk {
                topic: group.local_id(),
                person,
                asked_at: None,
                moved_from: None,
            };
            self.engine.notes().note_talk(&talk).await?;
        }
        Ok(self.engine.enter_as_device(group, topic.name, log).await?)
    }

    /// Fetches the membership log of a private topic from a device that has admitted this one to it.
    async fn fetch_log(
        &self,
        group: GroupId,
        shared: &DevicesTopic,
    ) -> Result<Vec<SignedEvent>, Failure> {
        let me = self.ports.network.local_peer();
        let others = shared.roster.state.places.iter();
        for peer in others
            .map(|member| member.endpoint)
            .filter(|peer| *peer != me)
        {
            let question = GroupQuestion::Log(GroupLog::default());
            let network = &self.ports.network;
            match network.ask_group(group, peer, Vec::new(), question).await {
                Ok(GroupAnswer::Log { lacked, .. }) if !lacked.is_empty() => return Ok(lacked),
                Ok(_) => {}
                Err(error) => tracing::debug!(%error, peer = %peer.short(), "no log of a topic"),
            }
        }
        Err(DeviceProblem::DevicesSilent.into())
    }

    /// Adds the person's devices to each topic whose member key this device holds, and removes those
    /// that were removed from the devices' topic. Returns the removed devices.
    pub(super) async fn sync_membership(
        &self,
        shared: &DevicesTopic,
    ) -> Result<BTreeSet<DeviceId>, Failure> {
        let devices = shared.roster.state.places.iter();
        let devices: BTreeMap<DeviceId, PeerId> = devices
            .map(|member| (member.device, member.endpoint))
            .collect();
        let removed = acts(&shared.roster).filter_map(|act| match act {
            Act::PutOut(device) => Some(*device),
            _ => None,
        });
        let removed: BTreeSet<DeviceId> = removed.collect();
        for topic in self.engine.all_topics().await {
            let Some(group) = topic.group().filter(|_| !topic.keys().is_of_devices()) else {
                continue;
            };
            let roster = group.roster().await?;
            if !roster.has_member_key || group.standing() != Standing::In {
                continue;
            }
            // Never add a device that the log already names: a removed one stays removed.
            let known = acts(&roster).filter_map(|act| match act {
                Act::Device { device, .. } => Some(*device),
                Act::Join(join) => Some(join.claim.device),
                _ => None,
            });
            let known: BTreeSet<DeviceId> = known.collect();
            let add = devices.iter().filter(|(device, _)| !known.contains(device));
            let add = add.map(|(device, endpoint)| Command::AddDevice {
                device: *device,
                endpoint: *endpoint,
            });
            let current = roster.state.places.iter().map(|member| member.device);
            let remove = current.filter(|device| removed.contains(device));
            for command in add.chain(remove.map(Command::PutOut)) {
                match group.command(command).await {
                    Ok(_) => {}
                    // The device belongs to another person, or the topic is full.
                    Err(GroupError::Refused(Refused::NoSuchThing | Refused::Full)) => {}
                    Err(error) => return Err(error.into()),
                }
            }
        }
        Ok(removed)
    }
}

fn acts(roster: &Roster) -> impl Iterator<Item = &Act> {
    let statements = roster.log.iter().flat_map(|log| log.statements());
    statements.map(|statement| statement.act())
}
