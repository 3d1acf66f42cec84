//! What this device remembers about the other devices of its person.
//!
//! Owns one record of the profile, which backups carry and no other device can write. Must never forget a
//! removed device, nor that a device was full.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{DeviceId, PeerId, TopicId, UnixMs};
use kukuri_protocol::safeguard::Safeguard;
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    ports::{StoreError, TopicBook},
    views::{DeviceKind, Loss},
};

const KEY: &str = "devices/record";

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Record {
    /// The devices' topic in use.
    pub(super) current: Option<TopicId>,
    /// That topic, and the earlier ones.
    pub(super) topics: BTreeMap<TopicId, TopicRecord>,
    pub(super) removed: BTreeMap<DeviceId, Removal>,
    pub(super) names: BTreeMap<DeviceId, String>,
    /// When this device last took part in a pairing.
    pub(super) paired_at: Option<UnixMs>,
}

/// The state of one devices' topic.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct TopicRecord {
    status: Status,
    /// A device that is missing here counts as full.
    pub(super) kinds: BTreeMap<DeviceId, DeviceKind>,
    /// The devices that had a place when the topic was last in use.
    pub(super) paired: BTreeSet<DeviceId>,
    /// The items whose change this device has begun to apply, until its `last/` entry is written.
    pub(super) applying: BTreeSet<String>,
    /// Whether the preferences were copied out of the closed topic.
    pub(super) has_copied_preferences: bool,
}

/// Whether the sync trusts a devices' topic.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Status {
    #[default]
    Open,
    /// A full device may be lost. The sync pauses until the node knows.
    Suspended,
    /// A full device is lost. Only a pairing resumes the sync.
    Closed,
}

/// A removed device.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Removal {
    pub(super) endpoint: PeerId,
    pub(super) at: UnixMs,
    /// The user's answers; `None` if the node learned of the removal from a log.
    pub(super) loss: Option<Loss>,
}

impl Record {
    pub(super) async fn load(book: &dyn TopicBook) -> Result<Self, Failure> {
        let Some(bytes) = book.records().await?.remove(KEY) else {
            return Ok(Self::default());
        };
        let record = serde_json::from_slice(&bytes);
        Ok(record.map_err(|error| StoreError::Corrupt(error.into()))?)
    }

    /// Applies `change` to the stored record, and stores the result if it differs. The caller orders
    /// the updates.
    pub(super) async fn update<T>(
        book: &dyn TopicBook,
        change: impl FnOnce(&mut Self) -> T,
    ) -> Result<(Self, T), Failure> {
        let before = Self::load(book).await?;
        let mut record = before.clone();
        let outcome = change(&mut record);
        if record != before {
            let bytes = serde_json::to_vec(&record).map_err(Failure::unexpected)?;
            let changes = [(KEY.to_owned(), Some(bytes))];
            book.change_records(changes.into()).await?;
        }
        Ok((record, outcome))
    }

    pub(super) fn topic_mut(&mut self, id: TopicId) -> &mut TopicRecord {
        self.topics.entry(id).or_default()
    }

    pub(super) fn status(&self, id: TopicId) -> Status {
        self.topics
            .get(&id)
            .map(TopicRecord::status)
            .unwrap_or_default()
    }

    pub(super) fn kind(&self, id: TopicId, device: DeviceId) -> Option<DeviceKind> {
        self.topics.get(&id)?.kinds.get(&device).copied()
    }

    /// The device's kind in every devices' topic that knows it.
    pub(super) fn kinds_of(&self, device: DeviceId) -> impl Iterator<Item = DeviceKind> {
        let topics = self.topics.values();
        topics.filter_map(move |topic| topic.kinds.get(&device).copied())
    }

    /// Whether the device was seen as limited, and never as full.
    pub(super) fn is_limited(&self, device: DeviceId) -> bool {
        self.kinds_of(device).next().is_some()
            && self
                .kinds_of(device)
                .all(|kind| kind == DeviceKind::Limited)
    }

    /// Makes `id` the devices' topic in use, and closes all others.
    pub(super) fn switch_to(&mut self, id: TopicId) {
        for (_, topic) in self.topics.iter_mut().filter(|(other, _)| **other != id) {
            topic.status = Status::Closed;
        }
        let topic = self.topic_mut(id);
        topic.status = Status::Open;
        topic.has_copied_preferences = false;
        self.current = Some(id);
    }

    /// Records a removal. Of several, the first time and the user's last answers count.
    pub(super) fn remove(&mut self, device: DeviceId, removal: Removal) {
        let known = self.removed.entry(device).or_insert(removal);
        known.loss = removal.loss.or(known.loss);
    }
}

impl TopicRecord {
    pub(super) fn status(&self) -> Status {
        self.status
    }

    /// Changes the status, unless the topic is closed.
    pub(super) fn set_status(&mut self, status: Status) {
        if Safeguard::CloseDevicesTopic.is_on() && self.status != Status::Closed {
            self.status = status;
        }
    }

    /// Records a device's kind. A full device stays full, because it keeps the key.
    pub(super) fn see(&mut self, device: DeviceId, kind: DeviceKind) {
        let known = self.kinds.entry(device).or_insert(kind);
        if kind == DeviceKind::Full {
            *known = kind;
        }
    }
}

impl Removal {
    pub(super) fn is_wiped(&self) -> bool {
        self.loss.is_some_and(|loss| loss.is_wiped)
    }
}
