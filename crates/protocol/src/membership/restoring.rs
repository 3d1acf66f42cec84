//! The first steps of a device that has the member key from a backup.
//!
//! Owns the order: first a key brings this device, then the keys put out those that were lost, on top
//! of that. So nobody sees the person without a device. Must never use a key that has left or that has
//! put this device out.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    DeviceId, Now, PeerId,
    roster::{Act, MemberKey},
};
use kukuri_ports::GroupChange;

use super::{Effect, Membership, Refused};

impl Membership {
    /// The devices of this person, apart from this one, that a member key here can put out.
    pub fn other_devices(&self) -> BTreeMap<DeviceId, PeerId> {
        let places = self.places_by_held_keys().into_iter();
        let others = places.filter(|place| place.device != self.me.device);
        others.map(|place| (place.device, place.endpoint)).collect()
    }

    /// Brings this device, which has the profile from a backup, and puts out the lost ones. Returns
    /// what is to be stored; the next start shows it to the others and calls, and somebody begins an epoch.
    ///
    /// It writes what the quotas allow. [`is_in`](Self::is_in) and
    /// [`other_devices`](Self::other_devices) then say what it achieved.
    ///
    /// # Errors
    /// [`Refused::NotTheFirstDevice`] if the topic was left, or if the backup has no member key that is in
    /// and has not left. Then somebody who is in has to add this device or invite the person.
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
        // The device that made the backup may have finished it long ago.
        self.cancel_comeback();
        self.forget_refusals();
        let before = self.last_statement();
        // Every key brings it: one that lost its last device would have left, and take an admin's rights
        // with it.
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
