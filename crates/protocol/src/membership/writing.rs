//! Writes this device's own statements. Each builds on the whole log, unless the command names
//! other parents.
//!
//! Signs a statement, adds it to the log, and queues it for the disk and for broadcast. Must never
//! send a statement that the own log has refused.

use kukuri_domain::{
    EventId, Now, VerifiedEvent,
    roster::{Act, MemberKey, Statement},
};

use super::{Membership, Refused};

impl Membership {
    pub(super) fn write_as_owner(
        &mut self,
        act: &Act,
        parents: Option<&[EventId]>,
        now: Now,
    ) -> Result<EventId, Refused> {
        let draft = self.draft(act, parents, now)?;
        let owner = self.owner.as_ref().ok_or(Refused::NotTheOwner)?;
        let event = owner.sign(draft).map_err(|_| Refused::Full)?;
        self.take_own(event)
    }

    pub(super) fn write_as_member(
        &mut self,
        act: &Act,
        parents: Option<&[EventId]>,
        now: Now,
    ) -> Result<EventId, Refused> {
        let key = self.member_key().ok_or(Refused::NotTheFirstDevice)?;
        self.write_as(key, act, parents, now)
    }

    pub(super) fn write_as(
        &mut self,
        key: MemberKey,
        act: &Act,
        parents: Option<&[EventId]>,
        now: Now,
    ) -> Result<EventId, Refused> {
        let draft = self.draft(act, parents, now)?;
        let member = self.member_secret(key).ok_or(Refused::NotTheFirstDevice)?;
        let event = member.sign(draft).map_err(|_| Refused::Full)?;
        self.take_own(event)
    }

    pub(super) fn draft(
        &self,
        act: &Act,
        parents: Option<&[EventId]>,
        now: Now,
    ) -> Result<kukuri_domain::event::Draft, Refused> {
        let log = self.log.as_ref().ok_or(Refused::NotAMember)?;
        let parents = match parents {
            Some(parents) => {
                let mut parents = parents.to_vec();
                parents.sort_unstable();
                parents
            }
            None => log.parents(),
        };
        Statement::draft(self.group, &parents, act, now.unix).map_err(|_| Refused::NoSuchThing)
    }

    /// The statement that entered the log last.
    pub(super) fn last_statement(&self) -> Option<EventId> {
        self.log.as_ref()?.statements().last().map(Statement::id)
    }

    /// Adds an own statement to the log, and queues it for the disk and for broadcast.
    pub(super) fn take_own(&mut self, event: VerifiedEvent) -> Result<EventId, Refused> {
        let id = event.id();
        let statement = Statement::read(&event, self.group).map_err(|_| Refused::Full)?;
        let log = self.log.as_mut().ok_or(Refused::NotAMember)?;
        let entered = log.add_all([statement]);
        if !log.contains(id) {
            // The key has used up its quota, or a parent of the statement is missing.
            return Err(Refused::Full);
        }
        self.ledger.add(&event);
        self.fresh.push(event.clone());
        self.events.insert(id, event);
        // Another device with the same key may have written the same statement, and built on it.
        self.store_entered(&entered);
        Ok(id)
    }
}
