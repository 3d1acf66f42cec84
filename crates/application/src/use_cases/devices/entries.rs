//! Reads the state that a person's devices sync, which is stored as key-value entries of the devices' topic.
//!
//! The devices' topic is a hidden private topic that only this person's devices join. The prefix of an entry's key says
//! what it holds. Must never fail on an unknown entry: another device may run a later version.

use std::{
    collections::{BTreeMap, BTreeSet},
    str::FromStr,
};

use kukuri_domain::{
    DeviceId, EntryKey, EntryValue, EventId, TopicId, TopicName, roster::MemberKey,
};
use serde::de::DeserializeOwned;

use super::{
    Devices, PrivateTopic, bookmarks,
    descriptions::{DEVICE, Description, checked_name},
    keys::{KEY, MEMBER, SealedKey},
    merge::{Item, Items},
    names::NAME,
    reading::{ReadingKey, SharedMark},
};
use crate::{
    Failure,
    engine::requests::ReceivedRequest,
    ports::{BookmarkRecord, EntryPage, Reading, StoredEntry},
    views::DeviceKind,
};

/// Key prefix of the list of topics and muted authors that a device had at its last sync. The device's id follows.
pub(super) const LAST: &str = "last/";

/// Key prefix of a read mark, the position of the last post that was read. The topic's id follows.
const READ: &str = "read/";

/// Key prefix of what one device has read. The ids of the topic and the device follow.
pub(super) const READING: &str = "reading/";

/// Key prefix of a bookmark. The ids of the topic and the post follow.
pub(super) const BOOKMARK: &str = "bookmark/";

/// Key prefix of a copy of a declined request for a direct message. The id of its event follows.
pub(super) const DECLINED_REQUEST: &str = "declined-request/";

const ENTRIES_PER_PAGE: u32 = 500;

/// The parsed entries of the devices' topic.
#[derive(Default)]
pub(crate) struct Entries {
    /// The joined topics and the muted authors.
    pub(super) items: Items,
    /// The names that the user gave private topics by renaming them.
    pub(super) names: BTreeMap<TopicId, TopicName>,
    /// The read mark of each topic.
    pub(super) read: BTreeMap<TopicId, SharedMark>,
    /// What each device has read in each topic.
    pub(super) readings: BTreeMap<ReadingKey, Reading>,
    /// Bookmarks, including removed ones.
    pub(super) bookmarks: BTreeMap<(TopicId, EventId), BookmarkRecord>,
    /// The topics and muted authors that each device had at its last sync, as shortened ids (`Item::short`).
    pub(super) last: BTreeMap<DeviceId, BTreeSet<String>>,
    /// Copies of the declined requests. Each is kept for as long as declining hides further requests of its sender.
    pub(super) declined_requests: BTreeMap<EventId, ReceivedRequest>,
    /// The person's member keys of other topics, encrypted so that only full devices can read them.
    pub(super) member_keys: BTreeMap<MemberKey, SealedKey>,
    /// This topic's own member key, encrypted for each device that was paired as full. It decrypts `member_keys`.
    pub(super) common_keys: BTreeMap<DeviceId, SealedKey>,
    descriptions: BTreeMap<DeviceId, Description>,
}

impl Entries {
    pub(crate) fn description(&self, device: DeviceId) -> Description {
        self.descriptions.get(&device).cloned().unwrap_or_default()
    }

    /// Whether each device is full or limited. One that was sent this topic's member key is full, whatever its
    /// description says.
    pub(super) fn kinds(&self) -> BTreeMap<DeviceId, DeviceKind> {
        let stated = self.descriptions.iter();
        let stated = stated.filter_map(|(device, description)| Some((*device, description.kind?)));
        let full = self
            .common_keys
            .keys()
            .map(|device| (*device, DeviceKind::Full));
        let mut kinds: BTreeMap<DeviceId, DeviceKind> = stated.collect();
        kinds.extend(full);
        kinds
    }

    /// Whether each device says that it has had an owner key.
    pub(super) fn owner_keys(&self) -> impl Iterator<Item = (DeviceId, bool)> {
        let all = self.descriptions.iter();
        all.filter_map(|(device, description)| Some((*device, description.had_owner_keys?)))
    }

    /// The stolen devices, each with a device that says that the user has reported the theft there.
    pub(super) fn thefts(&self) -> impl Iterator<Item = (DeviceId, DeviceId)> {
        let all = self.descriptions.iter();
        all.flat_map(|(reporter, it)| it.thefts.iter().map(|stolen| (*stolen, *reporter)))
    }

    /// The devices that have yet to confirm their pairing.
    pub(super) fn unconfirmed(&self) -> BTreeSet<DeviceId> {
        let all = self.descriptions.iter();
        let unconfirmed = all.filter(|(_, description)| description.is_unconfirmed);
        unconfirmed.map(|(device, _)| *device).collect()
    }

    /// The names of devices, without invalid ones.
    pub(super) fn names_of_devices(&self) -> impl Iterator<Item = (DeviceId, String)> {
        self.descriptions
            .iter()
            .filter_map(|(device, description)| {
                Some((*device, checked_name(description.name.as_ref()?).ok()?))
            })
    }
}

impl Devices {
    /// Reads and parses all entries of the devices' topic, `shared`.
    pub(crate) async fn entries(&self, shared: &PrivateTopic) -> Result<Entries, Failure> {
        let mut all = Entries::default();
        let mut after = None;
        loop {
            let page = EntryPage {
                prefix: String::new(),
                after: after.take(),
                limit: ENTRIES_PER_PAGE,
            };
            let id = shared.topic.keys().id;
            let entries: Vec<StoredEntry> = self.ports.store.entries(id, page).await?;
            for entry in entries.iter().filter_map(|stored| stored.event.entry()) {
                let Some(EntryValue::Text(value)) = &entry.value else {
                    continue;
                };
                if let Some(item) = Item::of(&entry.key) {
                    all.items.insert(item, value.to_string());
                } else if let Some((topic, name)) = parse_entry(NAME, &entry.key, value) {
                    all.names.insert(topic, name);
                } else if let Some((topic, mark)) = parse_entry(READ, &entry.key, value) {
                    all.read.insert(topic, mark);
                } else if let Some((key, reading)) = parse_entry(READING, &entry.key, value) {
                    all.readings.insert(key, reading);
                } else if let Some(record) = bookmarks::read(&entry.key, value) {
                    all.bookmarks.insert((record.topic, record.post), record);
                } else if let Some((device, last)) = parse_entry(LAST, &entry.key, value) {
                    all.last.insert(device, last);
                } else if let Some((id, request)) = parse_entry(DECLINED_REQUEST, &entry.key, value)
                {
                    all.declined_requests.insert(id, request);
                } else if let Some((member, key)) = parse_entry(MEMBER, &entry.key, value) {
                    all.member_keys.insert(member, key);
                } else if let Some((device, key)) = parse_entry(KEY, &entry.key, value) {
                    all.common_keys.insert(device, key);
                } else if let Some((device, description)) = parse_entry(DEVICE, &entry.key, value) {
                    all.descriptions.insert(device, description);
                }
                // Skip other entries: they are preferences, or come from a later version.
            }
            match entries.last().and_then(|stored| stored.event.entry()) {
                Some(last) if entries.len() == ENTRIES_PER_PAGE as usize => {
                    after = Some(last.key.clone())
                }
                _ => return Ok(all),
            }
        }
    }
}

/// Parses the rest of a key after `prefix`, and the JSON value. Returns `None` for another prefix or an
/// unknown format.
fn parse_entry<K: FromStr, V: DeserializeOwned>(
    prefix: &str,
    key: &EntryKey,
    value: &str,
) -> Option<(K, V)> {
    let key = key.as_str().strip_prefix(prefix)?.parse().ok()?;
    Some((key, serde_json::from_str(value).ok()?))
}
