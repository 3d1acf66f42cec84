//! Turns the user's commands into statements.
//!
//! Decides who may run each command, and what it writes. A command's statements are stored
//! together. Must never write half of a command, so each is checked before its first statement.

use kukuri_domain::{
    AuthorId, EventId, Now, PeerId,
    limits::{OPEN_INVITES_MAX, TICKET_PEERS_MAX},
    peer::PeerSpec,
    roster::{Act, Appendix, Log, MemberKey, Ticket},
};
use kukuri_ports::GroupSecretName;

use super::{Command, CommandToken, Done, Membership, Refused};
use crate::membership::is_open_invite;

impl Membership {
    pub(super) fn command(&mut self, token: CommandToken, command: Command, now: Now) {
        // Some commands first wait for other members' logs. Skip that wait if they will be refused
        // anyway.
        match command {
            _ if !self.is_in() => self.execute(token, command, now),
            Command::Revoke { invite, since } if self.check_withdrawal(invite, since).is_ok() => {
                self.refresh_before(token, command, None, now);
            }
            Command::Remove { person, since } if self.plan_removal(person, since).is_ok() => {
                self.refresh_before(token, command, Some(person), now);
            }
            Command::ConfirmKey(ref request) if self.plan_confirmation(request).is_ok() => {
                let person = request.person();
                self.refresh_before(token, command, Some(person), now);
            }
            _ => self.execute(token, command, now),
        }
    }

    pub(super) fn execute(&mut self, token: CommandToken, command: Command, now: Now) {
        let outcome = match command {
            Command::Accept(ticket) => match self.accept(token, *ticket) {
                Ok(()) => return,
                Err(refused) => Err(refused),
            },
            Command::TakeOwnerKey(key) if !self.is_in() => match self.reclaim(token, *key) {
                Ok(()) => return,
                Err(refused) => Err(refused),
            },
            Command::Return => match self.begin_comeback(token) {
                Ok(()) => return,
                Err(refused) => Err(refused),
            },
            Command::Leave => Ok(self.leave_topic(now)),
            Command::TakeLog(events) => self.take_log(events),
            Command::CopyJoin => self.copy_join(),
            Command::Admit(join) => self.admit(join, now),
            Command::TakeAdmission(log) => self.take_admission(log, now),
            Command::TakeMail {
                statements,
                secrets,
            } => Ok(self.take_mail(statements, secrets, now)),
            Command::ConfirmByMail {
                held,
                has_same_devices,
            } => {
                if has_same_devices {
                    self.record_answer();
                }
                Ok(self.confirm_by_mail(&held, now))
            }
            Command::ReviewInvites(review) => Ok(self.review_invites(review, now)),
            Command::EndKeptInvites => Ok(self.end_kept(now)),
            Command::Rotate if self.is_in() && !self.has_epochs(self.me.device, 0) => {
                Err(Refused::NoEpochsLeft)
            }
            Command::Rotate if self.is_in() => return self.begin_epoch(Some(token), now),
            Command::AwaitWitnesses(devices) => Ok(self.await_witnesses(devices, now)),
            Command::AwaitEveryDevice(is_on) => Ok(self.await_every_device(is_on, now)),
            // These work for former members too, because the keys outlast the membership.
            Command::CopyMemberKeys => Ok(self.copy_member_keys()),
            Command::TakeMemberKey(member) => self.take_member_key(member),
            Command::CopyOwnerKey if self.owner.is_some() => self.copy_owner_key(now),
            Command::ForgetOwnerKey if self.owner.is_some() => self.forget_owner_key(),
            _ if self.is_device_removed() => Err(Refused::DeviceRemoved),
            _ if !self.is_in() => Err(Refused::NotAMember),
            Command::Rotate => Err(Refused::NotAMember),
            Command::Invite { once, until } => self.invite(once, until, false, now),
            Command::KeepInvite { until } => self.invite(true, until, true, now),
            Command::Revoke {
                invite: Some(id), ..
            } if self.kept.is_revocable(id) => Ok(self.revoke_kept(Some(id), now)),
            Command::Revoke { invite, since } => self.withdraw(invite, since, now),
            Command::Remove { person, since } => self.remove(person, since, now),
            Command::ReturnAlone => self.return_alone(now),
            Command::RequestKey { since } => match self.request_key(token, since) {
                Ok(()) => return,
                Err(refused) => Err(refused),
            },
            Command::ConfirmKey(request) => self.confirm_key(&request, now),
            Command::NameAdmin(person) => self.name_admin(person, now),
            Command::AddDevice { device, endpoint } => self.add_device(device, endpoint, now),
            Command::RemoveDevice(device) => self.put_out(device, now),
            Command::ReportLoss(device) => self.report_loss(device, now),
            Command::CopyOwnerKey | Command::ForgetOwnerKey => Err(Refused::NotTheOwner),
            Command::TakeOwnerKey(key) => self.take_owner_key(key.secret),
            Command::CopyMemberKey => self.copy_member_key(),
        };
        self.done(Some(token), outcome);
    }

    /// Makes an invite. One that `is_kept` stays out of the log, and names only this device.
    fn invite(&mut self, once: bool, until: u64, is_kept: bool, now: Now) -> Result<Done, Refused> {
        self.admin().ok_or_else(|| self.why_no_admin())?;
        // A postponed `Revoke` would close the new invite too.
        self.finish_removals(now);
        let statements = self.log.iter().flat_map(Log::statements);
        let open = statements.filter(|statement| is_open_invite(statement, &self.state, now.unix));
        if open.count() + self.kept.count_open() >= OPEN_INVITES_MAX {
            return Err(Refused::Full);
        }
        let name = self.name().cloned().ok_or(Refused::NotAMember)?;
        let secret = self.entropy.invite();
        let key = secret.key();
        if is_kept {
            self.keep_invite(&secret, until, now);
        } else {
            let id = self.write_as_member(&Act::Invite { key, once, until }, None, now)?;
            self.await_hearing(id);
            self.look_anew();
        }
        self.ledger
            .learn(GroupSecretName::Ticket(key), secret.expose());
        self.check_kept(now);
        self.acknowledge_outdated(now);
        let peers_max = if is_kept { 1 } else { TICKET_PEERS_MAX };
        Ok(Done::Invited(Box::new(Ticket {
            secret,
            group: self.group,
            name,
            inviter: self.me.person,
            until,
            once,
            peers: self.whom_to_ask([], peers_max, now),
            appendix: Appendix {
                maker: is_kept.then_some(self.me.device),
                ..Appendix::default()
            },
        })))
    }

    /// Lists the peers through which a newcomer finds the topic: this device, this person's other
    /// devices, the members seen recently, and then `rest`.
    pub(super) fn whom_to_ask(
        &self,
        rest: impl IntoIterator<Item = PeerId>,
        most: usize,
        now: Now,
    ) -> Vec<PeerSpec> {
        let own = self.state.places_of(self.me.person);
        let own = own.map(|place| place.endpoint);
        let seen = self.presence.seen_lately(now);
        let seen = seen.filter(|peer| self.state.has_place(*peer));
        let mut peers: Vec<PeerId> = vec![self.me.endpoint];
        for peer in own.chain(seen).chain(rest) {
            if !peers.contains(&peer) {
                peers.push(peer);
            }
        }
        let specs = peers.into_iter().take(most);
        let specs = specs.map(|peer| PeerSpec {
            peer,
            addresses: Vec::new(),
        });
        specs.collect()
    }

    fn withdraw(
        &mut self,
        invite: Option<EventId>,
        since: Option<EventId>,
        now: Now,
    ) -> Result<Done, Refused> {
        self.check_withdrawal(invite, since)?;
        let parents = since.as_ref().map(std::slice::from_ref);
        let id = self.write_as_member(&Act::Revoke(invite), parents, now)?;
        self.await_hearing(id);
        if invite.is_none() {
            self.revoke_kept(None, now);
        }
        self.look_anew();
        Ok(Done::Stored)
    }

    fn check_withdrawal(
        &self,
        invite: Option<EventId>,
        since: Option<EventId>,
    ) -> Result<(), Refused> {
        self.admin().ok_or_else(|| self.why_no_admin())?;
        self.check_there(since)?;
        if invite.is_some_and(|id| !self.state.open_invites.contains(&id)) {
            Err(Refused::NoSuchThing)
        } else {
            Ok(())
        }
    }

    fn name_admin(&mut self, person: AuthorId, now: Now) -> Result<Done, Refused> {
        if self.owner.is_none() {
            return Err(Refused::NotTheOwner);
        }
        let mut keys = self.keys_of(person)?;
        keys.retain(|key| !self.departed.contains(key));
        if keys.is_empty() {
            return Err(Refused::NoSuchPerson);
        }
        for key in keys {
            let id = self.write_as_owner(&Act::Admin(key), None, now)?;
            self.await_hearing(id);
        }
        self.look_anew();
        Ok(Done::Stored)
    }

    /// Why this device cannot sign as an admin.
    pub(super) fn why_no_admin(&self) -> Refused {
        if self.own_places().any(|place| self.is_admin(place.member)) {
            Refused::NotTheFirstDevice
        } else {
            Refused::NotAnAdmin
        }
    }

    /// Returns the person's member keys that have not been removed, including those that have left.
    pub(super) fn keys_of(&self, person: AuthorId) -> Result<Vec<MemberKey>, Refused> {
        let members = self.state.members.iter();
        let keys = members.filter(|(_, member)| member.people.contains(&person));
        let keys: Vec<MemberKey> = keys.map(|(key, _)| *key).collect();
        if keys.is_empty() {
            Err(Refused::NoSuchPerson)
        } else {
            Ok(keys)
        }
    }

    pub(super) fn check_there(&self, statement: Option<EventId>) -> Result<(), Refused> {
        if statement.is_some_and(|id| !self.events.contains_key(&id)) {
            Err(Refused::NoSuchThing)
        } else {
            Ok(())
        }
    }
}
