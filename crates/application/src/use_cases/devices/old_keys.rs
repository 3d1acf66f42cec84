//! Records which of this person's member keys existed when one of their devices was removed.
//!
//! `lost_keys` treats the keys from before a removal as possibly stolen. Timestamps alone would mislead it if the
//! system clock was ever wrong: a stolen key could look new, and its replacement old. So the keys are also listed by
//! id.
//!
//! Must never take a key off a list, and never change the time of a removal, since today's clock may be the wrong one.

use std::collections::BTreeMap;

use kukuri_domain::{DeviceId, UnixMs, roster::MemberKey};

use super::{Devices, PrivateTopic};
use crate::{
    Failure,
    use_cases::devices::known_devices::{OldKeys, Record, Removal},
};

impl Devices {
    /// Records the old keys for each removal that has no list yet, or that is dated in the future.
    ///
    /// Returns the updated device record.
    pub(crate) async fn list_old_keys(&self) -> Result<Record, Failure> {
        let me = self.me();
        let now = self.ports.clock.now().unix;
        let is_due = |record: &Record, device: DeviceId, removal: &Removal| {
            !record.old_keys.contains_key(&device)
                || record.new_keys_since(me, device, removal).is_ahead_of(now)
        };
        let before = self.record().await?;
        let mut due = before.removed.clone();
        due.retain(|device, removal| is_due(&before, *device, removal));
        if due.is_empty() {
            return Ok(before);
        }
        let keys = times_of_keys(&self.private_topics().await, now);
        let listed = self.update(|record| {
            for (device, removal) in &due {
                if is_due(record, *device, removal) {
                    list(record, me, *device, removal, &keys, now);
                }
            }
        });
        Ok(listed.await?.0)
    }
}

/// The time at which each member key of this person was made. A key that is in no log yet counts as made `now`.
fn times_of_keys(topics: &[PrivateTopic], now: UnixMs) -> BTreeMap<MemberKey, UnixMs> {
    let mut times = BTreeMap::new();
    for PrivateTopic { own, roster, .. } in topics {
        times.extend(roster.member_keys.iter().map(|key| (*key, now)));
        times.extend(own.keys.values().map(|key| (key.id, key.made_at)));
        if let Some(request) = &roster.key_request {
            times.insert(request.key(), request.join().order().at());
        }
    }
    times
}

/// Adds the keys that may be older than the removal of `device` to the list that `record` has for that device.
fn list(
    record: &mut Record,
    me: DeviceId,
    device: DeviceId,
    removal: &Removal,
    times: &BTreeMap<MemberKey, UnixMs>,
    now: UnixMs,
) {
    let since = record.new_keys_since(me, device, removal);
    let is_ahead = since.is_ahead_of(now);
    let earlier = record.old_keys.remove(&device);
    let mut keys = earlier.map(|old| old.keys).unwrap_or_default();
    for (key, at) in times {
        // A key that is dated in the future, while the removal is not, was made under a wrong clock. Its real age is
        // unknown, so it counts as old.
        if at.secs() < since.secs() || (at.is_ahead_of(now) && !is_ahead) {
            keys.insert(*key);
        }
    }
    let old = OldKeys {
        keys,
        listed_by: me,
        until: if is_ahead { now } else { since },
    };
    record.old_keys.insert(device, old);
}
