//! Replaces a member key that was stolen: the victim's device makes a request, and an admin
//! confirms it.
//!
//! Keeps the request until it is confirmed. The new key gets access in the same transaction that
//! removes the old ones, so the member is never locked out. Must never keep the secret of the
//! request's invite, because whoever had it could make another request with the same safety words.

use kukuri_domain::{
    Now, SignedEvent, UnixMs, VerifiedEvent,
    roster::{Act, KeyRequest, MemberKey},
    topic::GroupId,
};
use kukuri_ports::{RecordKey, Records};
use serde::{Deserialize, Serialize};

use super::{CommandToken, Done, Me, Membership, Refused, founding::Claimant, records};
use crate::safeguard::Safeguard;

/// The last request for a new member key that this device made.
const KEY_REQUEST: RecordKey<Record> = records::make_key("membership/key-request");

#[derive(Serialize, Deserialize)]
struct Record {
    join: SignedEvent,
    replaces: MemberKey,
}

/// Loads this device's last request. It ignores another device's request from a backup, because a
/// thief may have that one too.
pub(super) fn stored(stored: &Records, me: Me, group: GroupId) -> Option<KeyRequest> {
    let record: Record = records::read(stored, &KEY_REQUEST)?;
    let request = KeyRequest::new(record.join.verify().ok()?, record.replaces, group)?;
    let claim = request.claim();
    ((claim.device, claim.endpoint) == (me.device, me.endpoint)).then_some(request)
}

impl Membership {
    /// The request of this device that waits for an admin.
    pub fn key_request(&self) -> Option<&KeyRequest> {
        let request = self.key_request.as_ref();
        request.filter(|request| self.is_in() && self.is_open_request(request))
    }

    /// Makes a request, unless one waits that is no older than `since`. The command is done when the person
    /// has signed the claim.
    pub(super) fn request_key(
        &mut self,
        token: CommandToken,
        since: UnixMs,
    ) -> Result<(), Refused> {
        if self.claiming.is_some() {
            return Err(Refused::AlreadyIn);
        }
        // Compare whole seconds, the precision of a statement's time.
        let is_recent = |request: &KeyRequest| request.join().order().at().secs() >= since.secs();
        if self.key_request().is_some_and(is_recent) {
            self.done(Some(token), Ok(Done::Stored));
            return Ok(());
        }
        let place = self.own_places().next().ok_or(Refused::NotAMember)?;
        let claimant = Claimant::Robbed(token, place.member);
        let invite = self.entropy.invite();
        self.claim(invite, claimant);
        self.start_claiming();
        Ok(())
    }

    pub(super) fn record_key_request(
        &mut self,
        join: VerifiedEvent,
        replaces: MemberKey,
    ) -> Result<Done, Refused> {
        let request = KeyRequest::new(join.clone(), replaces, self.group);
        self.key_request = Some(request.ok_or(Refused::Unsigned)?);
        let join = join.into_signed();
        self.ledger
            .set_record(&KEY_REQUEST, &Record { join, replaces });
        Ok(Done::Stored)
    }

    /// The member keys to remove, and whether the owner key must sign.
    pub(super) fn plan_confirmation(
        &self,
        request: &KeyRequest,
    ) -> Result<(Vec<MemberKey>, bool), Refused> {
        if request.person() == self.me.person || !self.is_open_request(request) {
            return Err(Refused::NoSuchThing);
        }
        let (mut keys, by_owner) = self.plan_removal(request.person(), None)?;
        let own = self.member_key().ok_or(Refused::NotTheFirstDevice)?;
        keys.retain(|key| {
            Safeguard::ReplaceStolenKeys.is_on() && ![request.key(), own].contains(key)
        });
        Ok((keys, by_owner))
    }

    /// Lets the new key in, and removes the person's other keys. The thief may have an old ticket,
    /// so all invites are revoked.
    pub(super) fn confirm_key(&mut self, request: &KeyRequest, now: Now) -> Result<Done, Refused> {
        let (old_keys, by_owner) = self.plan_confirmation(request)?;
        let mut old = old_keys.iter();
        let was_admin = old.any(|key| self.is_admin(*key) && !self.departed.contains(key));
        let own = self.member_key().ok_or(Refused::NotTheFirstDevice)?;
        if !self.is_admin(own) {
            // The owner key cannot invite, so its holder becomes an admin.
            self.write_as_owner(&Act::Admin(own), None, now)?;
        }
        let written = self.admit_key(own, request, now).and_then(|()| {
            if was_admin {
                self.write_as_owner(&Act::Admin(request.key()), None, now)?;
            }
            for key in old_keys {
                let id = if by_owner {
                    self.write_as_owner(&Act::Remove(key), None, now)?
                } else {
                    self.write_as(own, &Act::Remove(key), None, now)?
                };
                self.await_hearing(id);
            }
            Ok(())
        });
        // If a quota stopped the writes, the old key is still a member, and another admin can
        // confirm the same request.
        self.look_anew();
        written?;
        self.returning.record_removal(now);
        self.begin_epoch(None, now);
        Ok(Done::Stored)
    }

    fn admit_key(&mut self, own: MemberKey, request: &KeyRequest, now: Now) -> Result<(), Refused> {
        let invite = Act::Invite {
            key: request.claim().invite,
            once: true,
            until: 0,
        };
        let invite = self.write_as(own, &invite, None, now)?;
        let join = self.take_own(request.join().clone())?;
        if Safeguard::WithdrawOnConfirm.is_on() {
            // Build on the `Join`, because a revocation that does not know it would shut it out.
            self.write_as(own, &Act::Revoke(None), Some(&[invite, join]), now)?;
        }
        Ok(())
    }

    fn is_open_request(&self, request: &KeyRequest) -> bool {
        let log = self.log.as_ref();
        log.is_some_and(|log| request.is_open(log, &self.state))
    }
}
