//! Moves the owner key between this device and a file.
//!
//! It also lets somebody back in who has only the owner's file: they name themselves admin, and
//! show that to the members whom the file lists. Must never accept the key of another topic, nor
//! delete a key unless the user said so.

use kukuri_domain::{
    EventId, Now,
    limits::OWNER_KEY_PEERS_MAX,
    roster::{OwnerKey, OwnerSecret, WayBack},
};
use kukuri_ports::GroupSecretName;

use super::{CommandToken, Done, Membership, Refused, founding::Claimant};

impl Membership {
    /// Whether this device has the owner key.
    pub fn has_owner_key(&self) -> bool {
        self.owner.is_some()
    }

    /// The owner key for a file, if this device has it.
    pub fn owner_key(&self, now: Now) -> Option<OwnerKey> {
        let secret = self.owner.clone()?;
        let found = self.events.get(&EventId(self.group.0)).cloned();
        let everybody = self.state.places.iter().map(|place| place.endpoint);
        let peers = self.whom_to_ask(everybody, OWNER_KEY_PEERS_MAX, now);
        Some(OwnerKey {
            group: self.group,
            secret,
            way_back: found.map(|found| WayBack { found, peers }),
        })
    }

    pub(super) fn copy_owner_key(&self, now: Now) -> Result<Done, Refused> {
        let key = self.owner_key(now).ok_or(Refused::NotTheOwner)?;
        Ok(Done::OwnerKey(Box::new(key)))
    }

    /// Deletes the owner key from this device, so that a thief of the device cannot use it.
    pub(super) fn forget_owner_key(&mut self) -> Result<Done, Refused> {
        self.owner.take().ok_or(Refused::NotTheOwner)?;
        self.ledger.forget(GroupSecretName::Owner);
        Ok(Done::Stored)
    }

    /// Stores an owner key from a file, if it is this topic's.
    pub(super) fn take_owner_key(&mut self, owner: OwnerSecret) -> Result<Done, Refused> {
        let log = self.log.as_ref().ok_or(Refused::NotAMember)?;
        let found = log.statements().next().ok_or(Refused::NotAMember)?;
        if found.by() != owner.key() {
            return Err(Refused::OtherTopic);
        }
        if self.owner.is_none() {
            self.ledger.learn(GroupSecretName::Owner, owner.expose());
            self.owner = Some(owner);
        }
        Ok(Done::Stored)
    }

    /// Enters the topic by its owner key. The command is done when the person has signed.
    pub(super) fn reclaim(&mut self, token: CommandToken, key: OwnerKey) -> Result<(), Refused> {
        if key.group != self.group {
            return Err(Refused::OtherTopic);
        }
        if self.claiming.is_some() {
            return Err(Refused::AlreadyIn);
        }
        if self.log.is_none() {
            let WayBack { found, peers } = key.way_back.ok_or(Refused::NotAMember)?;
            self.begin_log(&[found]).ok_or(Refused::OtherTopic)?;
            let peers = peers.into_iter().map(|spec| spec.peer);
            let peers = peers.filter(|peer| *peer != self.me.endpoint);
            self.calling.set_file_peers(peers.collect());
        }
        self.take_owner_key(key.secret)?;
        let invite = self.entropy.invite();
        self.claim(invite, Claimant::Owner(token));
        self.start_claiming();
        Ok(())
    }
}
