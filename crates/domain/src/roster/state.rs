//! What a log says: who is in, with which devices, and which epochs are good.
//!
//! Owns the result. `rules` works it out. Must never hold what the log does not say.

use std::collections::{BTreeMap, BTreeSet};

use super::{MemberKey, rules::Rules};
use crate::{
    event::{AuthorId, DeviceId, EventId},
    peer::PeerId,
    topic::Epoch,
};

/// The state of a private topic.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct State {
    /// Who is in.
    pub members: BTreeMap<MemberKey, Member>,
    /// Whose posts the topic keeps: those of members, and of people who were removed.
    pub authors: BTreeSet<AuthorId>,
    /// The devices that are in. Only their endpoints are told anything.
    pub places: BTreeSet<MemberDevice>,
    /// The `Invite`s that count and that no `Revoke` closed. Whether one has ended or is used up
    /// the admitting member decides.
    pub open_invites: BTreeSet<EventId>,
    /// The statements that took somebody out. A good epoch knows them all.
    pub takings: BTreeSet<EventId>,
    /// The good epochs, the first one to use first. If there is none, a new one is due.
    pub epochs: Vec<GoodEpoch>,
}

/// Somebody who is in.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Member {
    /// Whose posts these are. There is one, unless somebody signed several `Join`s by one key.
    pub people: BTreeSet<AuthorId>,
    /// Whether the owner named them admin.
    pub is_admin: bool,
}

/// A device that a member brought.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct MemberDevice {
    /// Who brought it.
    pub member: MemberKey,
    /// Its key.
    pub device: DeviceId,
    /// Its address in QUIC.
    pub endpoint: PeerId,
}

/// An epoch that is safe to use: nobody who was taken out has its secret.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct GoodEpoch {
    /// The `Epoch` that began it.
    pub id: EventId,
    /// Its number in the key schedule: the depth of that statement.
    pub epoch: Epoch,
    /// Hash by which a receiver recognises the secret.
    pub check: [u8; 32],
}

impl State {
    /// Works through the layers from the top down. None asks a lower one, so there is always a
    /// state, and only one.
    pub(super) fn of(rules: &Rules<'_>) -> Self {
        let admins = rules.admins();
        let entries = rules.entries(&admins);
        let (places, device_removals) = rules.places(&entries);
        let takings = [admins.removals, device_removals, entries.shut_by].concat();
        Self {
            epochs: rules.epochs(&places, &takings),
            members: entries.members,
            authors: entries.authors,
            places,
            open_invites: rules.ids(&entries.open_invites),
            takings: rules.ids(&takings),
        }
    }

    /// The devices that member keys of this person brought.
    pub fn places_of(&self, person: AuthorId) -> impl Iterator<Item = MemberDevice> {
        self.places.iter().copied().filter(move |place| {
            let member = self.members.get(&place.member);
            member.is_some_and(|member| member.people.contains(&person))
        })
    }

    /// Whether the device at this endpoint is in. Several devices may name one endpoint, and one of
    /// them is enough.
    pub fn has_place(&self, endpoint: PeerId) -> bool {
        self.places.iter().any(|place| place.endpoint == endpoint)
    }
}
