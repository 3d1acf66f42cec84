//! Where the keys that decide are: the owner key on this device or in a file, and the member key on
//! another device of the same person.
//!
//! Owns the way back for somebody who has only the owner's file: they name themselves admin, and show
//! that to the members whom the file lists. Must never take the key of another topic, and never delete
//! a key unless the user said so.

use kukuri_domain::{
    EventId, Now,
    limits::OWNER_KEY_PEERS_MAX,
    roster::{Act, Log, MemberSecret, OwnerKey, OwnerSecret, Statement, WayBack},
};

use super::{CommandToken, Done, Membership, Question, Refused, asking::About, founding::Claimant};
use crate::ports::GroupSecretName;

impl Membership {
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

    /// From now on the key is elsewhere. A thief of this device cannot use it.
    pub(super) fn forget_owner_key(&mut self) -> Result<Done, Refused> {
        self.owner.take().ok_or(Refused::NotTheOwner)?;
        self.ledger.forget(GroupSecretName::Owner);
        Ok(Done::Stored)
    }

    /// The key comes from a file.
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
            let first = Statement::read(&found, self.group).map_err(|_| Refused::OtherTopic)?;
            self.log = Log::new(first);
            self.ledger.add(&found);
            self.events.insert(found.id(), found);
            for spec in peers {
                self.former_peers.add(spec.peer, 0);
            }
        }
        self.take_owner_key(key.secret)?;
        let invite = self.entropy.invite();
        self.claim(invite, Claimant::Owner(token));
        self.start_claiming();
        Ok(())
    }

    /// Whether the log names no other member, present or former.
    pub(super) fn knows_nobody(&self) -> bool {
        let statements = self.log.iter().flat_map(Log::statements);
        let mut joins = statements.filter(|statement| matches!(statement.act(), Act::Join(_)));
        joins.nth(1).is_none()
    }

    /// Shows the own statements to the peers of the owner's file, until one answers with the log.
    pub(super) fn ask_former_peers(&mut self, now: Now) -> Option<u64> {
        self.former_peers.next_ms().filter(|_| self.is_in())?;
        let (is_needed, me) = (self.knows_nobody(), self.me.endpoint);
        self.former_peers.retain(|peer| is_needed && *peer != me);
        let peers = &mut self.former_peers;
        for peer in peers.take_due(now.mono_ms, OWNER_KEY_PEERS_MAX, &mut self.rng) {
            if !self.is_asking(peer, About::Show) {
                self.ask(peer, Question::Show(self.events_without(&[])));
            }
        }
        self.former_peers.next_ms()
    }

    /// The member key, for the first device of this person.
    pub(super) fn copy_member_key(&self) -> Result<Done, Refused> {
        let member = self.member().ok_or(Refused::NotTheFirstDevice)?;
        Ok(Done::MemberKey(member.clone()))
    }

    /// Takes the key that brought this device.
    pub(super) fn take_member_key(&mut self, member: MemberSecret) -> Result<Done, Refused> {
        let mut places = self.state.places.iter();
        if !places.any(|place| (place.member, place.device) == (member.key(), self.me.device)) {
            return Err(Refused::OtherTopic);
        }
        if !self.members.contains(&member) {
            let name = GroupSecretName::Member(member.key());
            self.ledger.learn(name, member.expose());
            self.members.push(member);
            self.closing.look_anew();
        }
        Ok(Done::Stored)
    }
}
