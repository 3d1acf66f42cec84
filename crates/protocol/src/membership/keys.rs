//! The member keys on this device, and the devices that they add and remove.
//!
//! A device holds one key for each time that its person joined. Must never accept another person's
//! key, nor add a device with a key that has left.

use std::collections::BTreeSet;

use kukuri_domain::{
    DeviceId, Now, PeerId,
    limits::MEMBER_DEVICES_AT_ONCE_MAX,
    roster::{Act, Log, MemberDevice, MemberKey, MemberSecret},
};
use kukuri_ports::GroupSecretName;

use super::{Done, Membership, Refused};
use crate::safeguard::Safeguard;

impl Membership {
    /// Returns the member key with which this device signs. It must be stored here, give this
    /// device access, and not have left. Among several, a returning owner's key comes first, then
    /// an admin's.
    pub fn member_key(&self) -> Option<MemberKey> {
        let keys = self.own_places().map(|place| place.member);
        keys.filter(|key| self.member_secret(*key).is_some())
            .max_by_key(|key| (self.is_comeback_key(*key), self.is_admin(*key)))
    }

    /// Whether there is a [`member_key`](Self::member_key).
    pub fn has_member_key(&self) -> bool {
        self.member_key().is_some()
    }

    /// Returns all member keys on this device, including those that are no longer members.
    pub fn member_keys(&self) -> BTreeSet<MemberKey> {
        self.members.iter().map(MemberSecret::key).collect()
    }

    pub(super) fn member_secret(&self, key: MemberKey) -> Option<&MemberSecret> {
        self.members.iter().find(|member| member.key() == key)
    }

    pub(super) fn is_admin(&self, key: MemberKey) -> bool {
        let member = self.state.members.get(&key);
        member.is_some_and(|member| member.is_admin)
    }

    /// The signing key, if it is an admin's.
    pub(super) fn admin(&self) -> Option<MemberKey> {
        self.member_key().filter(|key| self.is_admin(*key))
    }

    /// Returns the grants of access that the keys on this device can end.
    pub(super) fn places_by_held_keys(&self) -> Vec<MemberDevice> {
        let held = self.member_keys();
        let places = self.state.places.iter().copied();
        places
            .filter(|place| held.contains(&place.member))
            .collect()
    }

    pub(super) fn keep_member_key(&mut self, member: MemberSecret) {
        if !self.members.contains(&member) {
            let name = GroupSecretName::Member(member.key());
            self.ledger.learn(name, member.expose());
            self.members.push(member);
            self.closing.look_anew();
        }
    }

    pub(super) fn copy_member_key(&self) -> Result<Done, Refused> {
        let member = self.member_key().and_then(|key| self.member_secret(key));
        let member = member.ok_or(Refused::NotTheFirstDevice)?;
        Ok(Done::MemberKey(member.clone()))
    }

    pub(super) fn copy_member_keys(&self) -> Done {
        let members = self.members.iter();
        let joined = members.filter(|member| self.has_joined_by(member.key()));
        Done::MemberKeys(joined.cloned().collect())
    }

    pub(super) fn take_member_key(&mut self, member: MemberSecret) -> Result<Done, Refused> {
        if !self.has_joined_by(member.key()) {
            return Err(Refused::OtherTopic);
        }
        self.keep_member_key(member);
        Ok(Done::Stored)
    }

    pub(super) fn add_device(
        &mut self,
        device: DeviceId,
        endpoint: PeerId,
        now: Now,
    ) -> Result<Done, Refused> {
        let member = self.member_key().ok_or(Refused::NotTheFirstDevice)?;
        let place = MemberDevice {
            member,
            device,
            endpoint,
        };
        if self.state.places.contains(&place) {
            return Ok(Done::Stored);
        }
        if self.has_put_out(member, device) {
            return Err(Refused::NoSuchThing);
        }
        if self.devices_of(member).len() >= MEMBER_DEVICES_AT_ONCE_MAX {
            return Err(Refused::Full);
        }
        self.write_as(member, &Act::Device { device, endpoint }, None, now)?;
        self.seek([endpoint], now);
        self.look_anew();
        Ok(Done::Stored)
    }

    pub(super) fn put_out(&mut self, device: DeviceId, now: Now) -> Result<Done, Refused> {
        if !self.member_keys().into_iter().any(|key| self.is_own(key)) {
            return Err(Refused::NotTheFirstDevice);
        }
        let mut places = self.places_by_held_keys();
        places.retain(|place| place.device == device);
        if device == self.me.device {
            // Skip a key's last device. Without it the key would count as having left, which would
            // shut out a restored device that this log does not know.
            places.retain(|place| self.devices_of(place.member).len() > 1);
        }
        if places.is_empty() {
            return Err(Refused::NoSuchThing);
        }
        if self.end_places(&places, now) == 0 {
            return Err(Refused::Full);
        }
        self.look_anew();
        if self.is_in() {
            self.returning.record_removal(now);
            self.seek_everybody(now);
            if Safeguard::CallAfterRemoval.is_on() {
                self.begin_calls(self.last_statement(), self.member_key(), now);
            }
            self.begin_epoch(None, now);
        }
        Ok(Done::Stored)
    }

    pub(super) fn report_loss(&mut self, device: DeviceId, now: Now) -> Result<Done, Refused> {
        let member = self.member_key().ok_or(Refused::NotTheFirstDevice)?;
        if !self.has_put_out(member, device) {
            self.write_as(member, &Act::RemoveDevice(device), None, now)?;
            self.look_anew();
        }
        Ok(Done::Stored)
    }

    /// Writes a `RemoveDevice` for each of these grants of access, and returns how many it wrote. A
    /// key whose quota is used up does not stop the others.
    pub(super) fn end_places(&mut self, places: &[MemberDevice], now: Now) -> usize {
        // Remove this device last, so that a leave names the device that wrote it.
        let places = places
            .iter()
            .map(|place| (place.device == self.me.device, place.member, place.device));
        let mut written = 0;
        for (_, member, device) in places.collect::<BTreeSet<_>>() {
            match self.write_as(member, &Act::RemoveDevice(device), None, now) {
                Ok(id) => {
                    self.await_hearing(id);
                    written += 1;
                }
                Err(refused) => tracing::warn!(%refused, "a device was not put out"),
            }
        }
        written
    }

    pub(super) fn has_put_out(&self, member: MemberKey, device: DeviceId) -> bool {
        let mut statements = self.log.iter().flat_map(Log::statements);
        statements.any(|one| one.by().0 == member.0 && *one.act() == Act::RemoveDevice(device))
    }

    fn devices_of(&self, member: MemberKey) -> BTreeSet<DeviceId> {
        let places = self.state.places.iter();
        let places = places.filter(|place| place.member == member);
        places.map(|place| place.device).collect()
    }

    /// Whether the log has a `Join` of this person by `member`, whether it counts or not.
    fn has_joined_by(&self, member: MemberKey) -> bool {
        let mut statements = self.log.iter().flat_map(Log::statements);
        statements.any(|one| {
            one.by().0 == member.0
                && matches!(one.act(), Act::Join(join) if join.claim.person == self.me.person)
        })
    }
}
