//! Works out which member keys and owner keys a removed device had, and so which of them a thief may have.
//!
//! A member key gives a person's devices access to one private topic, and the owner key names that topic's admins. The
//! sync and `recovery` ask here to decide which keys can no longer be trusted. Where the evidence is unclear, the
//! device is assumed to have had the key: replacing a safe key costs less than trusting a stolen one. This module does
//! no I/O.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, DeviceId};

use super::own_keys::{OwnKey, OwnKeys};
use crate::{
    engine::Roster,
    use_cases::devices::known_devices::{Record, Removal},
};

/// Whether a thief may have the member key: a removed device had it, and the user has not said that it was wiped.
pub(crate) fn is_exposed(record: &Record, key: &OwnKey) -> bool {
    let mut removed = record.removed.iter();
    removed.any(|(device, removal)| !removal.is_wiped() && had_key(record, *device, removal, key))
}

/// Whether a removed device had a member key, or its thief may have made the key under this person's identity.
pub(crate) fn had_key(record: &Record, device: DeviceId, removal: &Removal, key: &OwnKey) -> bool {
    let theft = record.thefts.get(&device);
    was_on_device(record, device, removal, key) || theft.is_some_and(|it| it.keys.contains(&key.id))
}

/// Whether a member key was on a removed device.
///
/// A limited device had only the keys that it made itself. A full one was also sent all keys from before its removal.
/// It may even have a later key, if a device that did not know of the removal yet has added it with that key.
pub(crate) fn was_on_device(
    record: &Record,
    device: DeviceId,
    removal: &Removal,
    key: &OwnKey,
) -> bool {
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
    // `new_keys_since` relies on the list of keys that `old_keys` made at the removal, which omits the topics that the
    // user had left. So for a key whose person has left, only the time of the removal can decide.
    let since = if key.has_left {
        removal.at
    } else {
        record.new_keys_since(key.made_by, device, removal)
    };
    // Compare whole seconds, because the times of membership statements are no more precise.
    key.made_at.secs() < since.secs()
        || key.added.contains_key(&device)
        || record.is_old_key(device, key.id)
}

/// Whether a removed device had a topic's owner key. `is_here` says whether this device has that key.
///
/// When the user removes a device, they are asked whether it had owner keys, and that answer counts. Without an answer,
/// a device had the key only if it founded the topic or joined by means of that key.
///
/// In a topic with a shared secret no answer counts, because the device may have had the file with that secret.
pub(crate) fn had_owner_key(
    record: &Record,
    device: DeviceId,
    removal: &Removal,
    own: &OwnKeys,
    is_here: bool,
) -> bool {
    if own.has_shared_secret {
        let mut keys = own.keys.values();
        return keys.any(|key| is_from_before(record, key, device, removal));
    }
    let Some(loss) = removal.loss else {
        return own.owners().any(|key| key.made_by == device);
    };
    let mut keys = own.keys.values();
    loss.had_owner_keys
        && (own.is_owner() || is_here)
        && keys.any(|key| is_from_before(record, key, device, removal))
}

/// Whether a device has access, and has it only through member keys that a thief may have. It is then his copy of a
/// stolen device, or an honest one that loses its access with those keys.
pub(super) fn rests_on_stolen_keys<'a>(
    record: &Record,
    device: DeviceId,
    topics: impl Iterator<Item = &'a OwnKeys>,
) -> bool {
    let keys = topics.flat_map(|own| own.keys.values());
    let mut keys = keys.filter(|key| key.places.contains(&device)).peekable();
    keys.peek().is_some() && keys.all(|key| is_exposed(record, key))
}

/// The stolen devices that had the topic's owner key, or a member key that has not been replaced yet.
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
