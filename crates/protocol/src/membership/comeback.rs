//! An owner's return with a new member key, after a loss or a leave.
//!
//! The new key is a member at once. The old keys are removed only after a comparison of logs with
//! another person, because the owner key's `Remove` voids each of their invites that it does not
//! know. A log that names nobody else does not prove that nobody has joined, since it may come from
//! an early backup.

use kukuri_domain::{
    EventId, Now,
    roster::{Act, MemberKey},
};
use kukuri_ports::RecordKey;
use serde::{Deserialize, Serialize};

use super::{CommandToken, Done, Membership, Refused, founding::Claimant, records};
use crate::safeguard::Safeguard;

/// An owner's return that is not finished.
pub(super) const COMEBACK: RecordKey<Comeback> = records::make_key("membership/comeback");

/// A return whose old member keys have not been removed yet.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(super) struct Comeback {
    /// The new key.
    member: MemberKey,
    /// The `Admin` that names it.
    naming: EventId,
    /// People whom the log does not name may have joined through another device of the owner.
    #[serde(default)]
    may_miss_people: bool,
}

impl Membership {
    /// Whether the owner has returned and waits for another person's log to remove the old member keys.
    pub fn is_returning(&self) -> bool {
        self.comeback.is_some()
    }

    pub(super) fn is_comeback_key(&self, key: MemberKey) -> bool {
        self.comeback.is_some_and(|comeback| comeback.member == key)
    }

    /// Begins the return. The command is done when the person has signed the claim.
    pub(super) fn begin_comeback(&mut self, token: CommandToken) -> Result<(), Refused> {
        if self.owner.is_none() {
            return Err(Refused::NotTheOwner);
        }
        if self.claiming.is_some() {
            return Err(Refused::AlreadyIn);
        }
        if self.is_returning() {
            self.done(Some(token), Ok(Done::Stored));
            return Ok(());
        }
        let invite = self.entropy.invite();
        self.claim(invite, Claimant::ReturningOwner(token));
        self.start_claiming();
        Ok(())
    }

    /// Records that `naming` has replaced the key `old` by `member`, and calls.
    pub(super) fn record_comeback(
        &mut self,
        old: Option<MemberKey>,
        member: MemberKey,
        naming: EventId,
        now: Now,
    ) {
        let own_devices = self.endpoints_named(Some(self.me.person));
        let may_miss_people = own_devices.len() > 1 || self.calling.has_recent_loss(now.unix);
        let has_audience = may_miss_people || self.others_places().next().is_some();
        if has_audience && Safeguard::CallAfterRemoval.is_on() {
            self.begin_calls(Some(naming), old, now);
        }
        self.store_comeback(Comeback {
            member,
            naming,
            may_miss_people,
        });
    }

    /// Finishes the return on the user's assurance that the log names everybody who has joined.
    pub(super) fn return_alone(&mut self, now: Now) -> Result<Done, Refused> {
        if self.owner.is_none() {
            return Err(Refused::NotTheOwner);
        }
        if let Some(mut comeback) = self.comeback {
            comeback.may_miss_people = false;
            self.store_comeback(comeback);
            self.finish_comeback(now);
        }
        Ok(Done::Stored)
    }

    fn store_comeback(&mut self, comeback: Comeback) {
        self.ledger.set_record(&COMEBACK, &comeback);
        self.comeback = Some(comeback);
    }

    pub(super) fn cancel_comeback(&mut self) {
        if self.comeback.take().is_some() {
            self.ledger.delete_record(&COMEBACK);
        }
    }

    /// Removes the old keys once another person has heard of the return, or if there is nobody to
    /// hear of it. It also waits until the owner key is on this device.
    pub(super) fn finish_comeback(&mut self, now: Now) {
        let Some(Comeback {
            member,
            naming,
            may_miss_people,
        }) = self.comeback
        else {
            return;
        };
        if self.member_key() != Some(member) {
            return self.cancel_comeback();
        }
        let has_audience = self.others_places().next().is_some()
            || (may_miss_people && Safeguard::ReturnAfterAnswer.is_on());
        let must_wait = has_audience && self.outbox.is_unheard(naming);
        if must_wait || self.owner.is_none() {
            return;
        }
        if let Err(refused) = self.remove_old_keys(member, now) {
            tracing::warn!(%refused, "the old member keys of the owner were not removed");
        }
        self.cancel_comeback();
        self.look_anew();
        self.returning.record_removal(now);
        self.begin_epoch(None, now);
    }

    fn remove_old_keys(&mut self, new: MemberKey, now: Now) -> Result<(), Refused> {
        if !self.state.open_invites.is_empty() {
            let id = self.write_as(new, &Act::Revoke(None), None, now)?;
            self.await_hearing(id);
        }
        let keys = self.state.members.keys().copied();
        let old: Vec<MemberKey> = keys
            .filter(|key| *key != new && self.is_own(*key))
            .collect();
        for key in old {
            let id = self.write_as_owner(&Act::Remove(key), None, now)?;
            self.await_hearing(id);
        }
        Ok(())
    }
}
