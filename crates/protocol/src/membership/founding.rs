//! Founding a topic, and the claim by which a founder and a newcomer enter.
//!
//! Owns the steps until the founder is the first admin: `Found`, `Join`, `Admin` and `Epoch`, which are
//! stored together with their keys or not at all. Must never sign as the person: that key stays behind
//! its port, so the signature comes as an input.

use kukuri_domain::{
    EventId, Now, SignedEvent, TopicName, VerifiedEvent,
    event::Draft,
    roster::{
        Act, Claim, InviteSecret, Join, KeySignature, Log, MemberKey, MemberSecret, Statement,
        Ticket,
    },
    topic::GroupId,
};
use kukuri_ports::{GroupSecretName, SecretBytes};

use super::{CommandToken, Done, Effect, Me, Membership, News, Refused, ledger::Ledger};
use crate::safeguard::Safeguard;

/// A claim that the person has not signed yet.
#[derive(Debug)]
pub(super) struct Claiming {
    invite: InviteSecret,
    member: MemberSecret,
    claim: Claim,
    claimant: Claimant,
}

/// The role in which this device joins, and the command that waits for it.
#[derive(Debug)]
pub(super) enum Claimant {
    Founder,
    Newcomer(CommandToken, Box<Ticket>),
    /// Somebody who brings the owner key.
    Owner(CommandToken),
    /// An owner who replaces their old member keys.
    ReturningOwner(CommandToken),
    /// A member whose key was stolen, and who asks an admin to replace this key.
    Robbed(CommandToken, MemberKey),
}

impl Claiming {
    pub(super) fn is_by_ticket(&self) -> bool {
        matches!(self.claimant, Claimant::Newcomer(..))
    }
}

impl Membership {
    /// Founds a topic. The topic exists once [`Effect::Store`] has succeeded, and nobody hears of
    /// it before. `random` comes from the operating system. Returns `None` if the name makes the
    /// event too large.
    pub fn found(me: Me, name: &TopicName, random: &SecretBytes, now: Now) -> Option<Self> {
        // The group id is the id of the `Found`, which the owner key signs, so make that key first.
        let mut before = Self::new(me, GroupId::default(), random);
        let owner = before.entropy.owner();
        let found = owner.sign(Statement::found(name, now.unix)).ok()?;
        let group = GroupId(found.id().0);
        let mut this = Self::new(me, group, &SecretBytes::new(before.entropy.draw()));
        this.log = Log::new(Statement::read(&found, group).ok()?);
        this.ledger.learn(GroupSecretName::Owner, owner.expose());
        this.ledger.add(&found);
        this.events.insert(found.id(), found);
        this.owner = Some(owner);
        // A `Join` must name an invite. Nobody else can use this one, because its key is thrown
        // away.
        let invite = this.entropy.invite();
        this.claim(invite, Claimant::Founder);
        Some(this)
    }

    /// The topic.
    pub fn group(&self) -> GroupId {
        self.group
    }

    /// Prepares the own `Join` by an invite.
    pub(super) fn claim(&mut self, invite: InviteSecret, claimant: Claimant) {
        let claim = Claim {
            invite: invite.key(),
            person: self.me.person,
            device: self.me.device,
            endpoint: self.me.endpoint,
        };
        self.claiming = Some(Claiming {
            invite,
            member: self.entropy.member(),
            claim,
            claimant,
        });
    }

    pub(super) fn start_claiming(&mut self) {
        if let Some(claiming) = &self.claiming {
            let draft = claiming.claim.draft(self.group, claiming.member.key());
            self.ledger.push_at_once(Effect::SignClaim(draft));
        }
    }

    pub(super) fn claim_signed(&mut self, event: Option<SignedEvent>, now: Now) {
        let Some(claiming) = self.claiming.take() else {
            return;
        };
        let join = event.and_then(|event| self.join(&claiming, &event, now));
        let Some(join) = join else {
            match claiming.claimant {
                Claimant::Newcomer(token, _)
                | Claimant::Robbed(token, _)
                | Claimant::Owner(token)
                | Claimant::ReturningOwner(token) => self.done(Some(token), Err(Refused::Unsigned)),
                Claimant::Founder => {
                    // Nothing has been stored or sent yet, so the topic can simply be dropped.
                    self.log = None;
                    self.ledger = Ledger::new(self.group);
                    self.ledger.push(Effect::Tell(News::NotFounded));
                }
            }
            return;
        };
        let old_member = self.member_key();
        let member = claiming.member.key();
        self.keep_member_key(claiming.member);
        let replaces_old_keys = matches!(claiming.claimant, Claimant::ReturningOwner(_));
        match claiming.claimant {
            Claimant::Newcomer(token, ticket) => {
                let name = GroupSecretName::Ticket(ticket.secret.key());
                self.ledger.learn(name, ticket.secret.expose());
                if !Safeguard::HoldBackJoins.is_on() {
                    self.ledger.add(&join);
                }
                self.begin_wait(&ticket, join);
                self.done(Some(token), Ok(Done::Stored));
            }
            Claimant::Robbed(token, replaces) => {
                let recorded = self.record_key_request(join, replaces);
                self.done(Some(token), recorded);
            }
            Claimant::Founder => {
                if self.vouch(member, join, now).is_ok() {
                    self.begin_epoch(None, now);
                }
            }
            Claimant::Owner(token) | Claimant::ReturningOwner(token) => {
                let vouched = self.vouch(member, join, now);
                if let Ok(naming) = vouched {
                    self.await_hearing(naming);
                    self.undo_leave();
                    self.end_attempts();
                    if replaces_old_keys {
                        self.record_comeback(old_member, member, naming, now);
                        self.finish_comeback(now);
                    } else {
                        self.begin_calls_unanswered(Some(naming), now);
                    }
                }
                self.done(Some(token), vouched.map(|_| Done::Stored));
            }
        }
    }

    /// Lets the own `Join` count without an invite: the owner key names its member key admin. Returns
    /// the id of that `Admin`.
    fn vouch(
        &mut self,
        member: MemberKey,
        join: VerifiedEvent,
        now: Now,
    ) -> Result<EventId, Refused> {
        if self.owner.is_none() {
            return Err(Refused::NotTheOwner);
        }
        self.ledger.add(&join);
        // The `Join` waits in the log until the owner key's `Admin` vouches for it.
        let id = join.id();
        if let (Ok(statement), Some(log)) = (Statement::read(&join, self.group), &mut self.log) {
            log.add(statement);
        }
        self.events.insert(id, join);
        let found = EventId(self.group.0);
        let naming = self.write_as_owner(&Act::Admin(member), Some(&[found, id]), now)?;
        self.look_anew();
        Ok(naming)
    }

    fn join(&self, claiming: &Claiming, event: &SignedEvent, now: Now) -> Option<VerifiedEvent> {
        let member = claiming.member.key();
        let by_invite = claiming.invite.sign(&claiming.claim, self.group, member);
        let join = Join {
            claim: claiming.claim,
            by_person: KeySignature::of(event),
            by_invite: by_invite.ok()?,
        };
        let draft: Draft = Statement::draft(self.group, &[], &Act::Join(join), now.unix).ok()?;
        claiming.member.sign(draft).ok()
    }
}
