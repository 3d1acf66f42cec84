//! Finds devices that another person has removed from one private topic, but that still have access to another.
//!
//! That person may have lost the device and restored a backup that is older than the second topic. They then do not
//! know that topic, so only its other members can notice, and are warned. Leaving a topic also writes `RemoveDevice`
//! statements, which must never be taken for a removal. This module does no I/O.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    AuthorId, DeviceId, PeerId,
    roster::{Act, Log},
};
use kukuri_protocol::safeguard::Safeguard;

use crate::{
    use_cases::devices::{PrivateTopic, own_keys::OwnKeys},
    views::StillInView,
};

/// Returns one warning for each device that its person has removed elsewhere, and each topic that it can still read.
pub(super) fn still_in(topics: &[PrivateTopic], me: AuthorId) -> Vec<StillInView> {
    let mut views = Vec::new();
    // Only a simulation switches this safeguard off.
    if !Safeguard::WarnInOtherTopics.is_on() {
        return views;
    }
    let named = named_in_removals(topics);
    for topic in topics.iter().filter(|topic| topic.is_in()) {
        let state = &topic.roster.state;
        let mut warned = BTreeSet::new();
        // A place is one device's access to the topic. Look for another topic in which its own person has removed it.
        for place in &state.places {
            let Some(candidates) = named.get(&place.device) else {
                continue;
            };
            let member = state.members.get(&place.member);
            let people = member.into_iter().flat_map(|member| &member.people);
            for &person in people.filter(|person| **person != me) {
                let mut others = candidates.iter().filter(|other| other.id() != topic.id());
                if let Some(other) = others.find(|other| has_removed(other, person, place.device))
                    && warned.insert((person, place.device))
                {
                    views.push(StillInView {
                        topic: topic.topic.name(),
                        topic_id: topic.id(),
                        person: person.into(),
                        peer_id: place.endpoint,
                        removed_in: other.topic.name(),
                    });
                }
            }
        }
    }
    views
}

/// Returns the endpoints of the devices that `person` has removed from any of these topics.
pub(super) fn removed_by(topics: &[PrivateTopic], person: AuthorId) -> BTreeSet<PeerId> {
    let mut removed = BTreeSet::new();
    for topic in topics {
        let keys = OwnKeys::of(&topic.roster, person);
        let devices = keys.removals().filter_map(|(_, it)| keys.added(it.device));
        let endpoints = devices.map(|device| device.endpoint);
        removed.extend(endpoints.filter(|it| !topic.roster.state.has_place(*it)));
    }
    removed
}

/// For each device, the topics in which anybody wrote a `RemoveDevice` for it.
fn named_in_removals(topics: &[PrivateTopic]) -> BTreeMap<DeviceId, Vec<&PrivateTopic>> {
    let mut named: BTreeMap<DeviceId, Vec<&PrivateTopic>> = BTreeMap::new();
    for topic in topics {
        for statement in topic.roster.log.iter().flat_map(Log::statements) {
            if let Act::RemoveDevice(device) = statement.act() {
                named.entry(*device).or_default().push(topic);
            }
        }
    }
    named
}

/// Whether `person` has removed the device from this topic, other than by leaving the topic.
fn has_removed(topic: &PrivateTopic, person: AuthorId, device: DeviceId) -> bool {
    let keys = OwnKeys::of(&topic.roster, person);
    let mut removals = keys.removals();
    removals.any(|(_, removal)| removal.device == device)
}
