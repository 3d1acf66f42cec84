//! What each of a person's devices tells the others about itself, as an entry of the topic that they share.
//!
//! That is its name, whether it is *full* (has all the person's member keys) or *limited*, which owner keys it has, the
//! devices that it knows to be removed, and the unfinished lines of its checklist after a loss (see `recovery`). Must
//! never show a name that another device wrote without checking it.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{DeviceId, PeerId, TopicId, UnixMs, event::Profile};
use serde::{Deserialize, Serialize};

use super::{Devices, PrivateTopic, entries::Entries, json, write};
use crate::{
    Failure,
    catalogue::problems::DeviceProblem,
    engine::{EntryWrite, talks::all_talks},
    use_cases::devices::known_devices::{Record, Removal},
    views::DeviceKind,
};

/// Key prefix of a device's description. The device's key follows.
pub(super) const DEVICE: &str = "device/";

/// The value of a device's entry.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Description {
    pub(super) name: Option<String>,
    pub(super) kind: Option<DeviceKind>,
    /// Whether the device ever had the owner key of a topic other than a direct message. `None` if an older version
    /// wrote the entry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) had_owner_keys: Option<bool>,
    /// The joined topics whose owner keys it has now, without direct messages. `None` if an older version wrote the
    /// entry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) owner_keys: Option<BTreeSet<TopicId>>,
    /// The devices that it knows to be removed.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) removed: BTreeMap<DeviceId, Removal>,
    /// The stolen devices whose theft the user has reported on it.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) thefts: BTreeSet<DeviceId>,
    /// The stolen devices after whose theft it has signed out its browsers. `None` if an older version wrote the entry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) signed_out_for: Option<BTreeSet<DeviceId>>,
    /// When that last ended a session.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) signed_out_at: Option<UnixMs>,
    /// Whether it has yet to confirm its pairing. The device that pairs it writes this.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) is_unconfirmed: bool,
    /// The unfinished lines of its checklist. They stay JSON here and are parsed one by one, so that a line of a later
    /// version does not make the others unreadable.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) open: Vec<serde_json::Value>,
}

impl Description {
    pub(super) fn write(&self, device: DeviceId) -> Result<EntryWrite, Failure> {
        write(&format!("{DEVICE}{device}"), Some(json(self)?))
    }
}

/// Trims a device's name. The rules for a person's name apply.
pub(super) fn checked_name(text: &str) -> Result<String, Failure> {
    Profile::new(text, None)?;
    Ok(text.trim().to_owned())
}

impl Devices {
    /// Names this device, or the one at `peer_id`. If the devices do not sync at present, the name is only stored here.
    pub(crate) async fn rename_device(
        &self,
        peer_id: Option<PeerId>,
        name: &str,
    ) -> Result<(), Failure> {
        let name = checked_name(name)?;
        let _one_at_a_time = self.placing.lock().await;
        let reviewed = self.review(&Default::default()).await?;
        let device = match peer_id.filter(|peer| *peer != self.ports.network.local_peer()) {
            None => self.me(),
            Some(peer_id) => {
                let mut places = reviewed.topics().flat_map(|topic| topic.own.places());
                let place = places.find(|(_, endpoint)| *endpoint == peer_id);
                place.ok_or(DeviceProblem::NoDevice { peer_id })?.0
            }
        };
        if let Some((shared, entries)) = &reviewed.open
            && shared.own.has_place(device)
        {
            let description = Description {
                name: Some(name.clone()),
                ..entries.description(device)
            };
            shared
                .write_entries(vec![description.write(device)?])
                .await?;
        }
        self.update(|record| record.names.insert(device, name))
            .await?;
        Ok(())
    }

    /// The name of a device. This one has its host's name until the user chooses another.
    pub(crate) fn name_of(&self, record: &Record, device: DeviceId) -> Option<String> {
        let default = || self.host_name.clone().filter(|_| device == self.me());
        record.names.get(&device).cloned().or_else(default)
    }

    /// Publishes the unfinished lines of this device's checklist, so that the paired devices can show them too.
    pub(crate) async fn share_open_lines(
        &self,
        open: Vec<serde_json::Value>,
    ) -> Result<(), Failure> {
        let _one_at_a_time = self.placing.lock().await;
        let Some(shared) = self.shared().await? else {
            return Ok(());
        };
        let written = self.entries(&shared).await?.description(self.me());
        if written.open == open {
            return Ok(());
        }
        let description = Description { open, ..written };
        shared
            .write_entries(vec![description.write(self.me())?])
            .await
    }

    /// Writes this device's description, if the entry differs. The caller must hold the mutex `Devices::placing`.
    pub(super) async fn describe_self(
        &self,
        record: &Record,
        shared: &PrivateTopic,
        entries: &Entries,
        topics: &[&PrivateTopic],
    ) -> Result<(), Failure> {
        let me = self.me();
        let written = entries.description(self.me());
        let kind = if shared.roster.has_member_key {
            DeviceKind::Full
        } else {
            // Keep the stated kind: the device that paired this one marks it as full before this one has decrypted the
            // key.
            written.kind.unwrap_or(DeviceKind::Limited)
        };
        let talks = all_talks(self.ports.store.as_ref()).await?;
        let owned = topics.iter().filter(|topic| {
            topic.roster.has_owner_key && talks.iter().all(|talk| talk.topic != topic.id())
        });
        let owner_keys = BTreeSet::from_iter(owned.map(|topic| topic.id()));
        let removed = record.removed.iter();
        let removed = removed.map(|(device, removal)| (*device, removal.without_answers()));
        let removed = removed.collect();
        let description = Description {
            name: self.name_of(record, me),
            kind: Some(kind),
            had_owner_keys: Some(!owner_keys.is_empty() || written.had_owner_keys == Some(true)),
            owner_keys: Some(owner_keys),
            removed,
            thefts: record.checked_thefts().map(|(stolen, _)| stolen).collect(),
            signed_out_for: Some(record.signed_out_for.clone()),
            signed_out_at: record.signed_out_at,
            is_unconfirmed: false,
            open: written.open.clone(),
        };
        if description != written {
            shared.write_entries(vec![description.write(me)?]).await?;
        }
        Ok(())
    }
}
