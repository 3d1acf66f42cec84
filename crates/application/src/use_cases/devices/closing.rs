//! Decides from the membership logs whether a lost device must end the sync between a person's devices (ADR 0060).
//!
//! The devices sync through a private topic, the *devices' topic*. A *full* device has that topic's member key, which
//! cannot be revoked, so its thief could add devices there for ever. The topic is therefore *closed* when a full device
//! is removed: the sync ignores it until the user pairs the devices again. It must never stay open while a full device
//! may be lost. A *limited* device lacks that key, so its removal closes the topic only if it was stolen: the user may
//! then have removed the wrong device (see `check`).
//!
//! Leaving a topic also writes `RemoveDevice` statements. While only a part of a leave has arrived, it looks like a
//! removal. Such a statement is a *doubt*: it only suspends the sync, until this device has compared its log with a
//! member's. This module does no I/O.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{DeviceId, EventId, TopicId, UnixMs};
use kukuri_protocol::safeguard::Safeguard;

use super::{lost_keys::is_exposed, own_keys::OwnKeys};
use crate::{
    use_cases::devices::known_devices::{Record, Removal, Status},
    views::DeviceKind,
};

/// The input of [`review`]: what this device, a member of the devices' topic, knows from its logs and entries.
pub(super) struct Evidence<'a> {
    pub(super) me: DeviceId,
    /// The id of the devices' topic.
    pub(super) id: TopicId,
    /// This person's keys and devices according to the log of the devices' topic.
    pub(super) shared: &'a OwnKeys,
    /// Whether this device has that topic's member key.
    pub(super) is_full: bool,
    /// Whether each device is full or limited, according to the entries of the devices' topic.
    pub(super) kinds: &'a BTreeMap<DeviceId, DeviceKind>,
    /// The stolen devices according to those entries, each with the device that has reported the theft.
    pub(super) thefts: &'a BTreeMap<DeviceId, DeviceId>,
    /// The devices that have yet to confirm their pairing, according to those entries.
    pub(super) unconfirmed: &'a BTreeSet<DeviceId>,
    /// This person's keys in the other private topics. For a topic to which this device has lost access, only the keys
    /// that were removed.
    pub(super) others: Vec<(TopicId, &'a OwnKeys)>,
    /// The `RemoveDevice` statements in those topics that are no longer in doubt, because this device has compared logs
    /// with a member since they arrived.
    pub(super) compared: &'a BTreeSet<EventId>,
    pub(super) now: UnixMs,
}

/// The `RemoveDevice` statements, by topic, that may belong to a leave of which only a part has arrived.
pub(super) type Doubts = BTreeMap<TopicId, BTreeSet<EventId>>;

/// Records the removals that the logs show, and sets the status of the devices' topic. Returns the doubts.
pub(super) fn review(record: &mut Record, evidence: &Evidence<'_>) -> Doubts {
    let Evidence { me, id, shared, .. } = *evidence;
    // A thief can write to a closed devices' topic, so nothing in it can be trusted.
    if record.status(id) == Status::Closed {
        return Doubts::new();
    }
    record_kinds(record, evidence);
    for (stolen, reporter) in evidence.thefts.iter().filter(|(_, it)| **it != me) {
        record.thefts_elsewhere.insert(*stolen, Some(*reporter));
    }
    // Record the devices that were removed from the devices' topic itself. The guest of a failed pairing is no loss.
    let is_failed_guest = |device: DeviceId| {
        let mut others = evidence.others.iter();
        evidence.unconfirmed.contains(&device) && others.all(|(_, own)| own.added(device).is_none())
    };
    for (key, put_out) in shared
        .removals()
        .filter(|(_, put_out)| put_out.device != me && !is_failed_guest(put_out.device))
    {
        if let Some(added) = key.added.get(&put_out.device) {
            let removal = Removal {
                endpoint: added.endpoint,
                at: put_out.at,
                loss: None,
            };
            record.remove(put_out.device, removal);
        }
    }
    let doubts = review_other_topics(record, evidence);
    let mut status = if doubts.is_empty() {
        Status::Open
    } else {
        Status::Suspended
    };
    // Check each removed device that was ever paired in this topic.
    for (device, removal) in &record.removed {
        if shared.added(*device).is_none() {
            continue;
        }
        // `loss` is set if the user removed the device here, and unset if this node only read of it in a log.
        let is_by_user = removal.loss.is_some();
        // Without the member key, this device cannot take away the removed one's access to the devices' topic.
        let stays = shared.has_place(*device) && !evidence.is_full;
        // A device that has not confirmed its pairing was stolen before this topic was founded. Only a simulation
        // switches the safeguard off.
        let is_stolen = evidence.thefts.contains_key(device)
            && !evidence.unconfirmed.contains(device)
            && Safeguard::AwaitOwnDevices.is_on();
        status = match record.kind(id, *device) {
            _ if is_stolen => Status::Closed,
            // A limited device is harmless, unless the user has removed it here and it would keep its access.
            Some(DeviceKind::Limited) if !(is_by_user && stays) => continue,
            // The device's kind is not known yet. Its removal may have arrived before the entry that calls it limited,
            // so wait instead of closing.
            None if !is_by_user => Status::Suspended,
            _ => Status::Closed,
        };
        if status == Status::Closed {
            if !is_by_user {
                record.thefts_elsewhere.entry(*device).or_default();
            }
            break;
        }
    }
    record.topic_mut(id).set_status(status);
    doubts
}

/// Records which devices are full or limited, and which are paired now.
fn record_kinds(record: &mut Record, evidence: &Evidence<'_>) {
    let Evidence { me, id, shared, .. } = *evidence;
    let founders = BTreeSet::from_iter(shared.owners().map(|key| key.made_by));
    if !record.topics.contains_key(&id) {
        // This is the first review of the topic, which an older version may have used. That version recorded no kinds,
        // and gave the member key to no device that it paired. So the devices that were removed so far were limited,
        // except the one that founded the topic.
        let earlier = shared.removals().map(|(_, put_out)| put_out.device);
        let earlier = earlier.filter(|device| !founders.contains(device));
        let earlier = earlier.filter(|device| !record.removed.contains_key(device));
        let kinds = earlier
            .map(|device| (device, DeviceKind::Limited))
            .collect();
        record.topic_mut(id).kinds = kinds;
    }
    let topic = record.topic_mut(id);
    for founder in founders {
        topic.kinds.entry(founder).or_insert(DeviceKind::Full);
    }
    if evidence.is_full {
        topic.see(me, DeviceKind::Full);
    }
    for (device, kind) in evidence.kinds {
        if shared.added(*device).is_some() {
            topic.see(*device, *kind);
        }
    }
    topic.paired = shared.places().into_keys().collect();
    topic.unconfirmed = &topic.paired & evidence.unconfirmed;
}

/// Looks in the other private topics for full devices that were removed there after their pairing.
///
/// A device that was restored from a backup older than the pairing is not in the devices' topic, so it can report a
/// loss only this way. Returns the removals that are still in doubt.
fn review_other_topics(record: &mut Record, evidence: &Evidence<'_>) -> Doubts {
    let Evidence { me, id, shared, .. } = *evidence;
    let mut doubts = Doubts::new();
    // Judge by the record as it was. Otherwise one removal that this loop finds would mark a key as stolen, and the
    // next removal signed by that key would no longer be believed.
    let before = record.clone();
    for (topic, keys) in &evidence.others {
        for (key, put_out) in keys.removals() {
            let device = put_out.device;
            let Some(paired) = shared.added(device) else {
                continue;
            };
            // If only the pairing is dated in the future, a clock was wrong, and the times do not say whether the
            // pairing or the removal came first.
            let is_order_unknown = paired.at.is_ahead_of(evidence.now)
                && !put_out.at.is_ahead_of(evidence.now)
                && !keys.has_place(device);
            let is_paired_later = paired.at > put_out.at;
            // A removal from before the pairing reports no loss, since the user has paired the device afterwards.
            if is_paired_later && !is_order_unknown {
                continue;
            }
            if device == me
                || before.removed.contains_key(&device)
                || before.kind(id, device) == Some(DeviceKind::Limited)
            {
                continue;
            }
            // Until this device has compared logs with a member, the statement may be only a part of a leave.
            if !evidence.compared.contains(&put_out.id) {
                doubts.entry(*topic).or_default().insert(put_out.id);
            } else if is_paired_later || is_exposed(&before, key) {
                // The removal may be older than the pairing, or signed with a stolen key. Close the topic to be safe,
                // but leave it to the user whether that device is removed.
                record.topic_mut(id).set_status(Status::Closed);
            } else {
                let removal = Removal {
                    endpoint: paired.endpoint,
                    at: put_out.at,
                    loss: None,
                };
                record.remove(device, removal);
            }
        }
    }
    doubts
}

#[cfg(test)]
mod tests {
    use kukuri_domain::PeerId;
    use rstest::rstest;

    use super::*;
    use crate::{
        use_cases::devices::own_keys::{
            OwnKey,
            examples::{device, key, keys},
        },
        views::{
            DeviceKind::{Full, Limited},
            Loss,
        },
    };

    const FOUNDER: u8 = 1;
    const ME: u8 = 2;
    const OTHER: u8 = 3;
    const STRANGER: u8 = 4;
    const SHARED: TopicId = TopicId([1; 32]);

    /// The three devices were paired at the time 10. `family` is the key in another topic.
    struct Case {
        record: Record,
        shared: OwnKey,
        family: OwnKey,
        is_full: bool,
        kind: Option<DeviceKind>,
        is_compared: bool,
        is_stolen: bool,
    }

    fn case(kind: Option<DeviceKind>) -> Case {
        let all = key(FOUNDER, 0).adding(ME, 10).adding(OTHER, 10);
        let mut record = Record::default();
        record.switch_to(SHARED);
        Case {
            record,
            shared: all.clone().with(|key| key.is_owner = true),
            family: all,
            is_full: true,
            kind,
            is_compared: true,
            is_stolen: false,
        }
    }

    impl Case {
        fn user_removes(mut self, n: u8) -> Self {
            let removal = Removal {
                endpoint: PeerId([n; 32]),
                at: UnixMs(20),
                loss: Some(Loss::default()),
            };
            self.record.remove(device(n), removal);
            self
        }

        fn put_out(mut self, n: u8) -> Self {
            self.shared = self.shared.putting_out(n, 20);
            self
        }

        fn put_out_in_family(mut self, at: u64) -> Self {
            self.family = self.family.putting_out(OTHER, at);
            self
        }

        fn with(mut self, change: fn(&mut Self)) -> Self {
            change(&mut self);
            self
        }

        /// Returns the status, and whether `OTHER` counts as removed.
        fn review(&mut self) -> (Status, bool) {
            let shared = keys([self.shared.clone()]);
            let family = keys([self.family.clone()]);
            let kinds = self.kind.map(|kind| (device(OTHER), kind));
            let compared = self.is_compared.then_some(EventId([OTHER; 32]));
            let theft = self.is_stolen.then_some((device(OTHER), device(FOUNDER)));
            let evidence = Evidence {
                me: device(ME),
                id: SHARED,
                shared: &shared,
                is_full: self.is_full,
                kinds: &kinds.into_iter().collect(),
                thefts: &theft.into_iter().collect(),
                unconfirmed: &BTreeSet::new(),
                others: vec![(TopicId([2; 32]), &family)],
                compared: &compared.into_iter().collect(),
                now: UnixMs(100),
            };
            review(&mut self.record, &evidence);
            let is_removed = self.record.removed.contains_key(&device(OTHER));
            (self.record.status(SHARED), is_removed)
        }
    }

    #[rstest]
    #[case::nothing_is_lost(case(Some(Full)), Status::Open, false)]
    #[case::the_user_removes_a_full_device(case(Some(Full)).user_removes(OTHER), Status::Closed, true)]
    #[case::the_user_removes_a_limited_one(case(Some(Limited)).user_removes(OTHER), Status::Open, true)]
    #[case::the_user_removes_an_old_one(case(None).user_removes(OTHER), Status::Closed, true)]
    #[case::the_user_removes_an_unpaired_one(case(None).user_removes(STRANGER), Status::Open, false)]
    #[case::this_device_cannot_put_it_out(
        case(Some(Limited)).user_removes(OTHER).with(|case| case.is_full = false), Status::Closed, true)]
    #[case::the_log_puts_out_a_full_device(case(Some(Full)).put_out(OTHER), Status::Closed, true)]
    #[case::the_log_puts_out_the_founder(case(None).put_out(FOUNDER), Status::Closed, false)]
    #[case::the_log_puts_out_a_limited_one(case(Some(Limited)).put_out(OTHER), Status::Open, true)]
    #[case::the_limited_one_was_stolen(
        case(Some(Limited)).put_out(OTHER).with(|case| case.is_stolen = true), Status::Closed, true)]
    #[case::the_entry_has_not_arrived(case(None).put_out(OTHER), Status::Suspended, true)]
    #[case::an_earlier_release_put_it_out(
        case(None).put_out(OTHER).with(|case| case.record = Record::default()), Status::Open, true)]
    #[case::an_earlier_release_put_out_the_founder(
        case(None).put_out(FOUNDER).with(|case| case.record = Record::default()), Status::Closed, false)]
    #[case::another_topic_puts_out_a_full_device(case(Some(Full)).put_out_in_family(20), Status::Closed, true)]
    #[case::another_topic_puts_out_a_limited_one(case(Some(Limited)).put_out_in_family(20), Status::Open, false)]
    #[case::it_was_paired_afterwards(case(Some(Full)).put_out_in_family(5), Status::Open, false)]
    #[case::its_pairing_is_dated_ahead(
        case(Some(Full)).put_out_in_family(20).with(|case| case.shared = case.shared.clone().adding(OTHER, 86_400_000)), Status::Closed, false)]
    #[case::it_may_be_half_a_leave(
        case(Some(Full)).put_out_in_family(20).with(|case| case.is_compared = false), Status::Suspended, false)]
    #[case::it_was_a_leave(
        case(Some(Full)).put_out_in_family(20).with(|case| case.family.has_left = true), Status::Open, false)]
    #[case::a_thief_has_the_key_that_put_it_out(
        case(Some(Full)).with(|case| case.family.made_by = device(STRANGER)).user_removes(STRANGER).put_out_in_family(30), Status::Closed, false)]
    fn the_rules_for_closing(
        #[case] mut case: Case,
        #[case] status: Status,
        #[case] is_removed: bool,
    ) {
        assert_eq!(case.review(), (status, is_removed));
    }

    #[test]
    fn a_late_entry_ends_the_suspension() {
        for (kind, status) in [(Limited, Status::Open), (Full, Status::Closed)] {
            let mut case = case(None).put_out(OTHER);
            assert_eq!(case.review().0, Status::Suspended);
            case.kind = Some(kind);
            assert_eq!(case.review().0, status);
        }
    }

    #[test]
    fn a_device_that_was_full_cannot_pass_as_limited() {
        let mut case = case(Some(Full));
        case.review();
        case.kind = Some(Limited);
        assert_eq!(case.put_out(OTHER).review().0, Status::Closed);
    }

    #[test]
    fn a_closed_topic_removes_no_further_device() {
        let mut case = case(Some(Full)).put_out(FOUNDER);
        case.review();
        assert_eq!(case.put_out(OTHER).review(), (Status::Closed, false));
    }
}
