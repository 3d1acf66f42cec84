//! The keys that a removed device had.
//!
//! Pure. In doubt it had them.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, DeviceId};

use super::own_keys::{OwnKey, OwnKeys};
use crate::{
    engine::Roster,
    use_cases::device_record::{Record, Removal},
};

/// Whether a thief may have the member key.
pub(crate) fn is_exposed(record: &Record, key: &OwnKey) -> bool {
    let mut removed = record.removed.iter();
    removed.any(|(device, removal)| !removal.is_wiped() && had_key(record, *device, removal, key))
}

/// Whether a removed device had a member key. A limited one had those that it made. A full one had all
/// from before its removal, and those of devices that went on serving it.
pub(crate) fn had_key(record: &Record, device: DeviceId, removal: &Removal, key: &OwnKey) -> bool {
    key.made_by == device
        || (!record.is_limited(device) && is_from_before(record, key, device, removal))
}

/// Whether a key may be older than the removal of a device.
pub(crate) fn is_from_before(
    record: &Record,
    key: &OwnKey,
    device: DeviceId,
    removal: &Removal,
) -> bool {
    // The list lacks the keys of topics that were left at that time.
    let since = if key.has_left {
        removal.at
    } else {
        record.new_keys_since(key.made_by, device, removal)
    };
    // Statements count in whole seconds.
    key.made_at.secs() < since.secs()
        || key.added.contains_key(&device)
        || record.is_old_key(device, key.id)
}

/// Whether a removed device had the owner key. `is_here` says whether this device has it.
pub(crate) fn had_owner_key(
    record: &Record,
    device: DeviceId,
    removal: &Removal,
    own: &OwnKeys,
    is_here: bool,
) -> bool {
    let Some(loss) = removal.loss else {
        return own.owners().any(|key| key.made_by == device);
    };
    let mut keys = own.keys.values();
    loss.had_owner_keys
        && (own.is_owner() || is_here)
        && keys.any(|key| is_from_before(record, key, device, removal))
}

/// The stolen devices that had a key of a topic which has not been replaced.
pub(super) fn open_thefts(record: &Record, roster: &Roster, me: AuthorId) -> BTreeSet<DeviceId> {
    let own = OwnKeys::of(roster, me);
    let thefts = record.removed.iter().filter(|(device, removal)| {
        let mut keys = own.keys.values();
        !removal.is_wiped()
            && (had_owner_key(record, **device, removal, &own, roster.has_owner_key)
                || keys.any(|key| key.is_in && had_key(record, **device, removal, key)))
    });
    thefts.map(|(device, _)| *device).collect()
}
