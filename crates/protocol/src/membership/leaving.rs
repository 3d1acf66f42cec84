//! Leaving a topic, and coming back with a paired device.
//!
//! Owns the record that the user left. Must never delete an owner key or a member key: it may be the
//! only copy.

use std::{collections::BTreeSet, mem};

use kukuri_domain::{
    Now, VerifiedEvent,
    roster::{Log, MemberKey},
};
use kukuri_ports::{GroupSecretName, RecordKey, StoredGroup};

use super::{Done, Effect, Membership, News, Refused, Way, records};
use crate::json::flag_key;
use crate::safeguard::Safeguard;

/// Present if the user left on this device.
const LEFT: RecordKey<()> = flag_key("membership/left");

/// Whether the user left this topic on this device.
pub fn is_left(stored: &StoredGroup) -> bool {
    records::read(&stored.records, &LEFT).is_some()
}

/// The member keys of `log` that have left.
pub(super) fn departed(log: &Log) -> BTreeSet<MemberKey> {
    if Safeguard::RefuseLeftKeys.is_on() {
        log.departures().into_keys().collect()
    } else {
        BTreeSet::new()
    }
}

impl Membership {
    /// Whether the user left on this device.
    pub fn has_left(&self) -> bool {
        self.has_left
    }

    /// Leaves the topic by removing every device that a key here has added. The others then begin
    /// an epoch without this person. A device without a member key writes nothing; a paired device
    /// removes it.
    pub(super) fn leave_topic(&mut self, now: Now) -> Done {
        if self.has_left {
            return Done::Stored;
        }
        if self.is_in() {
            // The leave carries a removal to the others, and nobody would write its `Revoke` afterwards.
            self.finish_removals(now);
            self.end_places(&self.places_by_held_keys(), now);
            // Do not broadcast the leave. A member who heard it by gossip would refuse this device,
            // which could then never learn that it was heard. The neighbours get it over a stream
            // instead, and forward it.
            self.fresh.clear();
            for peer in self.presence.neighbours() {
                if self.state.has_place(peer) {
                    self.compare_with(peer);
                }
            }
        }
        self.cancel_wait();
        self.cancel_comeback();
        for epoch in mem::take(&mut self.secrets).into_keys() {
            self.ledger.forget(GroupSecretName::Epoch(epoch));
        }
        if !Safeguard::KeepKeysOnLeave.is_on() {
            self.owner = None;
            self.ledger.forget(GroupSecretName::Owner);
        }
        (self.has_left, self.was_in) = (true, false);
        self.ledger.set_record(&LEFT, &());
        self.look_anew();
        self.ledger.push(Effect::Tell(News::Left));
        Done::Stored
    }

    /// Deletes the record that the user left.
    pub(super) fn undo_leave(&mut self) {
        if mem::take(&mut self.has_left) {
            self.ledger.delete_record(&LEFT);
            self.look_anew();
        }
    }

    pub(super) fn take_log(&mut self, events: Vec<VerifiedEvent>) -> Result<Done, Refused> {
        self.begin_log(&events).ok_or(Refused::NotAMember)?;
        // Treat it as gossip, so that it is not broadcast again. The paired device tells the
        // others.
        self.hear(None, Way::Gossip, events);
        if self.own_places().next().is_some() {
            self.undo_leave();
        }
        Ok(Done::Stored)
    }
}
