//! The views of the user's own devices: the list of those that are paired, and the result of removing one.

use kukuri_domain::{DeviceId, PeerId, TopicName, UnixMs};
use serde::{Deserialize, Serialize};

use super::{ChecklistView, json};

/// What a device may do for its person.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum DeviceKind {
    /// It has the person's member keys, which control their membership in private topics. So it can invite, remove, add
    /// devices and make a complete backup.
    Full,
    /// It reads, writes and lets invited people in.
    Limited,
}

/// What the user knows about a device that they remove. The default assumes the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Loss {
    /// Nobody can get into it: it was erased or destroyed.
    pub is_wiped: bool,
    /// It held owner keys, with which a thief could take over the private topics that the person founded.
    pub had_owner_keys: bool,
}

impl Default for Loss {
    fn default() -> Self {
        Self {
            is_wiped: false,
            had_owner_keys: true,
        }
    }
}

/// One of the user's devices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct OwnDeviceView {
    /// Its endpoint, by which others see it.
    pub peer_id: PeerId,
    /// Its key.
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub device: DeviceId,
    /// Whether it is this one.
    pub is_this: bool,
    /// When it was first added, by the clock of the device that added it; `None` if it is in no private topic.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub since: Option<UnixMs>,
    /// When this node last saw it online; `None` if it has not since the node started.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub last_seen: Option<UnixMs>,
    /// The private topics that it can read.
    pub topics: Vec<TopicName>,
    /// How many of the joined topics it does not have yet; `None` if it has never synced, or was not added by `kukuri
    /// device add`.
    pub lacks: Option<u64>,
    /// Its name; `None` if it has not published one.
    pub name: Option<String>,
    /// Whether it is full or limited; `None` if it has not published that.
    pub kind: Option<DeviceKind>,
    /// Whether it is a limited device that has always said that it holds no owner key.
    #[serde(default)]
    pub has_no_owner_keys: bool,
    /// The topics whose owner keys may be lost with it: it may have them, and no other device is known to. Absent if
    /// there are none, and for this device.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub only_owner_keys: Vec<TopicName>,
}

/// The devices of this person, this one first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct OwnDevicesView {
    /// The devices.
    pub devices: Vec<OwnDeviceView>,
    /// The number of joined topics that are synced between them.
    pub topics: u64,
    /// Whether this device can add others. A limited one cannot.
    pub can_add: bool,
    /// Whether the devices have stopped syncing because a full one was lost, or any one was stolen. They must be
    /// paired again.
    pub is_closed: bool,
    /// Whether another device of the person has removed this one.
    pub is_removed: bool,
    /// When this device last paired another one, or was paired.
    #[serde(default, with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub paired_at: Option<UnixMs>,
    /// What is left to do after devices were removed.
    pub checklist: ChecklistView,
}

/// The result of removing one of the user's devices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DeviceRemovedView {
    /// The endpoint of the removed device.
    pub peer_id: PeerId,
    /// The private topics that it can read no more.
    pub topics: Vec<TopicName>,
    /// The private topics in which it stays, because no key on this device can remove it.
    pub kept: Vec<TopicName>,
    /// Those of `topics` for which it had the user's member key. With that key, a thief can add a device again.
    pub has_key_of: Vec<TopicName>,
    /// Whether the removal has stopped the sync between the user's devices. The others must be paired again.
    pub is_closed: bool,
}
