//! Detects when two devices of one person have removed each other from a private topic, and one may be a thief's.
//!
//! Two removals *cross* if neither was written with knowledge of the other. The thief may have paired a further device,
//! or admitted another identity, before he removed his victim's device. So if a device or a person joined that only one
//! of the two removers knew of, the member key that signed both removals is *disputed*, and members are warned.
//!
//! An honest restore from a backup that is older than the last removal leaves the same membership log, so the user can
//! dismiss the warning with an *all-clear*. This module does no I/O.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, PeerId, TopicId, TopicName,
    roster::{Act, Log, MemberKey},
};

use super::all_clear::code_of;
use crate::{
    use_cases::devices::PrivateTopic,
    views::{AuthorView, DisputeView},
};

/// A person's disputed member key in one topic.
///
/// A key is disputed if it signed two `RemoveDevice` statements for different devices, neither is an ancestor of the
/// other in the membership log, and only one of them has a certain `Device` or `Join` among its ancestors. The key
/// stays disputed until it is removed.
#[derive(Debug)]
pub(crate) struct Dispute {
    pub(crate) topic: TopicId,
    pub(crate) person: AuthorId,
    name: TopicName,
    /// The crossing removals, and the statements by which something joined. An all-clear dismisses all of them.
    pub(super) statements: BTreeSet<EventId>,
    /// The devices that these statements added. The device with which one of `people` joined is not listed.
    devices: BTreeSet<PeerId>,
    /// The other people who joined by these statements.
    people: BTreeSet<AuthorId>,
}

/// Two `RemoveDevice` statements of one key that name different devices, where neither is an ancestor of the other.
struct Crossing {
    removals: [EventId; 2],
    devices: [DeviceId; 2],
    /// The `Device` and `Join` statements that are ancestors of only one of the two removals.
    arrivals: BTreeSet<EventId>,
}

impl Dispute {
    fn new(topic: &PrivateTopic, log: &Log, person: AuthorId, ids: BTreeSet<EventId>) -> Self {
        let mut devices = BTreeSet::new();
        let mut people = BTreeSet::new();
        for statement in ids.iter().filter_map(|id| log.get(*id)) {
            match statement.act() {
                Act::Join(join) if join.claim.person != person => people.insert(join.claim.person),
                Act::Join(join) => devices.insert(join.claim.endpoint),
                Act::Device { endpoint, .. } => devices.insert(*endpoint),
                _ => continue,
            };
        }
        Self {
            topic: topic.id(),
            person,
            name: topic.topic.name(),
            statements: ids,
            devices,
            people,
        }
    }

    /// Builds the warning. The caller fills in the names of the people.
    pub(super) fn view(&self, me: AuthorId) -> DisputeView {
        DisputeView {
            topic: self.name.clone(),
            topic_id: self.topic,
            person: self.person.into(),
            is_own: self.person == me,
            devices: self.devices.iter().copied().collect(),
            people: self.people.iter().copied().map(AuthorView::from).collect(),
            code: code_of(&self.statements),
        }
    }
}

/// Finds the disputes in the topics to which this device has access.
///
/// It skips a crossing if the user has `dismissed` all of its statements.
pub(super) fn find_disputes(
    topics: &[PrivateTopic],
    dismissed: &BTreeSet<EventId>,
) -> Vec<Dispute> {
    let mut disputes = Vec::new();
    for topic in topics.iter().filter(|it| it.is_in() && !it.is_of_devices()) {
        let Some(log) = &topic.roster.log else {
            continue;
        };
        let mut open: BTreeMap<AuthorId, BTreeSet<EventId>> = BTreeMap::new();
        for (key, member) in &topic.roster.state.members {
            for crossing in list_crossings(log, *key) {
                let ids = &crossing.arrivals | &BTreeSet::from(crossing.removals);
                if crossing.arrivals.is_empty() || ids.is_subset(dismissed) {
                    continue;
                }
                for person in &member.people {
                    open.entry(*person).or_default().extend(&ids);
                }
            }
        }
        let open = open.into_iter();
        disputes.extend(open.map(|(person, ids)| Dispute::new(topic, log, person, ids)));
    }
    disputes
}

/// Whether `device` has lost its access by crossing removals, and no trusted device of the person can add it again.
pub(super) fn is_locked_out(topic: &PrivateTopic, device: DeviceId) -> bool {
    let roster = &topic.roster;
    let is_out = !topic.is_in() && !topic.is_of_devices();
    let Some(log) = roster.log.as_ref().filter(|_| is_out) else {
        return false;
    };
    let mut keys = topic.own.keys.values().filter(|key| !key.has_left);
    keys.any(|key| {
        list_crossings(log, key.id).iter().any(|crossing| {
            crossing.devices.contains(&device)
                // Either the key has no device left, or those that it has may be the thief's.
                && (key.places.is_empty() || !crossing.arrivals.is_empty())
        })
    })
}

/// Lists each pair of crossing removals that `key` has signed.
fn list_crossings(log: &Log, key: MemberKey) -> Vec<Crossing> {
    let removals = Vec::from_iter(log.statements().filter_map(|one| match one.act() {
        Act::RemoveDevice(device) if one.by().0 == key.0 => Some((one.id(), *device)),
        _ => None,
    }));
    let mut crossings = Vec::new();
    if removals.len() < 2 {
        return crossings;
    }
    let is_arrival = |id: &&EventId| {
        log.get(**id)
            .is_some_and(|one| matches!(one.act(), Act::Join(_) | Act::Device { .. }))
    };
    let histories = Vec::from_iter(removals.iter().map(|(id, _)| log.history(*id)));
    // The log lists parents first, so only the later of two statements can have the other as an ancestor.
    for (at, (later, later_device)) in removals.iter().enumerate() {
        for ((earlier, earlier_device), history) in removals[..at].iter().zip(&histories) {
            if earlier_device != later_device && !histories[at].contains(earlier) {
                let known_to_one = history.symmetric_difference(&histories[at]);
                crossings.push(Crossing {
                    removals: [*earlier, *later],
                    devices: [*earlier_device, *later_device],
                    arrivals: known_to_one.filter(is_arrival).copied().collect(),
                });
            }
        }
    }
    crossings
}
