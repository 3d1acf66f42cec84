//! The first steps of a device that has restored a member key from a backup.
//!
//! The keys first add this device, and then remove the lost ones in statements that build on that.
//! So no member ever sees the person without a device. Must never use a key that has left, or that
//! has removed this device.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    DeviceId, Now, PeerId,
    roster::{Act, MemberKey},
};
use kukuri_ports::GroupChange;

use super::{Effect, Membership, Refused};

impl Membership {
    /// The devices of this person, apart from this one, that a member key here can remove.
    pub fn other_devices(&self) -> BTreeMap<DeviceId, PeerId> {
        let places = self.places_by_held_keys().into_iter();
        let others = places.filter(|place| place.device != self.me.device);
        others.map(|place| (place.device, place.endpoint)).collect()
    }

    /// Adds this device, which was restored from a backup, and removes the lost ones. Returns the
    /// change to store. At the next start the device shows it to the others and calls, and some
    /// member begins an epoch.
    ///
    /// It writes as much as the quotas allow. [`is_in`](Self::is_in) and
    /// [`other_devices`](Self::other_devices) then show what it achieved.
    ///
    /// # Errors
    /// [`Refused::NotTheFirstDevice`] if the topic was left, or if every member key in the backup
    /// was removed or has left. A current member then has to add this device or invite the person.
    pub fn restore(&mut self, lost: &BTreeSet<DeviceId>, now: Now) -> Result<GroupChange, Refused> {
        let device = self.me.device;
        let endpoint = self.me.endpoint;
        let usable = self.member_keys().into_iter().filter(|key| {
            self.is_own(*key) && !self.departed.contains(key) && !self.has_put_out(*key, device)
        });
        let mut usable: Vec<MemberKey> = usable.collect();
        if self.has_left || usable.is_empty() {
            return Err(Refused::NotTheFirstDevice);
        }
        // The device that made the backup may have finished the owner's return long ago.
        self.cancel_comeback();
        self.forget_refusals();
        let before = self.last_statement();
        // Add this device with every key. A key that lost its last device would count as having
        // left, and an admin's rights would go with it.
        usable.retain(|key| self.own_places().all(|place| place.member != *key));
        for key in usable {
            if let Err(refused) = self.write_as(key, &Act::Device { device, endpoint }, None, now) {
                tracing::warn!(%refused, "a member key could not bring the restored device");
            }
        }
        let mut places = self.places_by_held_keys();
        places.retain(|place| place.device != device && lost.contains(&place.device));
        self.end_places(&places, now);
        self.look_anew();
        self.seek_everybody(now);
        let began = self.last_statement().filter(|id| Some(*id) != before);
        self.begin_calls_unanswered(began, now);
        self.ledger.flush(&self.state.authors, now.mono_ms);
        let mut change = GroupChange::new(self.group);
        for effect in self.ledger.take() {
            if let Effect::Store(store) = effect {
                change = store;
            }
        }
        Ok(change)
    }
}
