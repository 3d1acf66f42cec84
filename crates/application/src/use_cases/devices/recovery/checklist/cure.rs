//! Chooses the *cure* for one private topic: the step that the user must take to shut a removed device out of it.
//!
//! The step depends on which keys a thief has. A stolen *member key*, which gives a person's devices access to the
//! topic, can be replaced by an admin or the owner. A stolen *owner key*, which names the admins, cannot, so the topic
//! has to be recreated. Must never answer `ShutOut` while a removed device still has access, or a thief has a member
//! key that is still valid. This module does no I/O.

use kukuri_domain::{AuthorId, DeviceId, TopicId};

use crate::{
    engine::{Roster, talks::Talk},
    use_cases::devices::{
        known_devices::{Record, Removal},
        lost_keys::{had_key, had_owner_key},
        own_keys::{OwnKey, OwnKeys},
    },
    views::Cure,
};

/// What this device knows of one private topic.
pub(super) struct TopicFacts<'a> {
    /// The user's member keys in the topic, with the devices of each.
    pub(super) own: &'a OwnKeys,
    /// The other person, if the topic is a direct message.
    pub(super) talk_with: Option<AuthorId>,
    /// Whether the topic's owner key is on this device.
    pub(super) has_owner_key: bool,
}

impl<'a> TopicFacts<'a> {
    pub(super) fn of(topic: TopicId, own: &'a OwnKeys, roster: &Roster, talks: &[Talk]) -> Self {
        let talk = talks.iter().find(|talk| talk.topic == topic);
        Self {
            own,
            talk_with: talk.map(|talk| talk.person),
            has_owner_key: roster.has_owner_key,
        }
    }
}

/// Returns the most urgent step for any removed device, judged only by this device's copy of the membership log.
///
/// `evidence` or `theft` then checks whether other members know of the removal too.
pub(super) fn cure(record: &Record, topic: &TopicFacts<'_>) -> Cure {
    let removed = record.removed.iter();
    let cures = removed.map(|(device, removal)| cure_for(record, *device, removal, topic));
    cures.min().unwrap_or(Cure::ShutOut)
}

/// Chooses the step for one removed device.
pub(super) fn cure_for(
    record: &Record,
    device: DeviceId,
    removal: &Removal,
    topic: &TopicFacts<'_>,
) -> Cure {
    // Unless the device was wiped, a thief may have its keys, and those that are still valid must be replaced.
    if !removal.is_wiped() {
        let keys = topic.own.keys.values();
        let keys = keys.filter(|key| key.is_in && had_key(record, device, removal, key));
        let keys: Vec<&OwnKey> = keys.collect();
        let had_owner_key = had_owner_key(record, device, removal, topic.own, topic.has_owner_key);
        if had_owner_key || !keys.is_empty() {
            return match topic.talk_with {
                Some(with) => Cure::TalkAnew { with },
                None if had_owner_key => Cure::FoundAnew,
                None if topic.has_owner_key => Cure::ReturnAsOwner,
                None if keys.iter().any(|key| key.is_admin) => Cure::AskOwner,
                None => Cure::AskAdmin,
            };
        }
    }
    // No valid key was stolen. If the device still has access, this one lacks the member key that could remove it.
    if topic.own.has_place(device) {
        Cure::UseFullDevice
    } else {
        Cure::ShutOut
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{PeerId, TopicId, UnixMs};
    use rstest::rstest;

    use super::*;
    use crate::{
        use_cases::devices::own_keys::examples::{device, key, keys},
        views::{
            DeviceKind::{self, Full, Limited},
            Loss,
        },
    };

    const ME: u8 = 1;
    const LOST: u8 = 2;
    const OMA: AuthorId = AuthorId([9; 32]);
    const BEFORE: u64 = 1_000;
    const REMOVED_AT: u64 = 5_500;
    /// The second of the removal, as a statement has it.
    const AFTER: u64 = 5_000;

    const STOLEN: Option<Loss> = Some(Loss {
        is_wiped: false,
        had_owner_keys: false,
    });
    const WITH_OWNER_KEYS: Option<Loss> = Some(Loss {
        is_wiped: false,
        had_owner_keys: true,
    });
    const WIPED: Option<Loss> = Some(Loss {
        is_wiped: true,
        had_owner_keys: true,
    });
    const LEARNED: Option<Loss> = None;

    #[derive(Debug, Clone, Copy, PartialEq, Eq)]
    enum Topic {
        Plain,
        Talk,
        OwnerKeyHere,
    }

    /// A key of this device, which has put out the lost one.
    fn mine() -> OwnKey {
        key(ME, BEFORE)
            .adding(LOST, BEFORE)
            .putting_out(LOST, AFTER)
    }

    /// A key that the lost device made, and which has put it out.
    fn its() -> OwnKey {
        key(LOST, BEFORE)
            .adding(ME, BEFORE)
            .putting_out(LOST, AFTER)
    }

    fn admin(key: &mut OwnKey) {
        key.is_admin = true;
    }

    fn founder(key: &mut OwnKey) {
        (key.is_admin, key.is_owner) = (true, true);
    }

    fn removed(key: &mut OwnKey) {
        key.is_in = false;
        key.places.clear();
    }

    fn left(key: &mut OwnKey) {
        key.has_left = true;
        key.places.clear();
    }

    fn record(kind: Option<DeviceKind>, loss: Option<Loss>) -> Record {
        let mut record = Record::default();
        let kinds = &mut record.topic_mut(TopicId([1; 32])).kinds;
        kinds.extend(kind.map(|kind| (device(LOST), kind)));
        let removal = Removal {
            endpoint: PeerId([LOST; 32]),
            at: UnixMs(REMOVED_AT),
            loss,
        };
        record.remove(device(LOST), removal);
        record
    }

    fn line(record: &Record, own: Vec<OwnKey>, topic: Topic) -> Cure {
        let facts = TopicFacts {
            own: &keys(own),
            talk_with: (topic == Topic::Talk).then_some(OMA),
            has_owner_key: topic == Topic::OwnerKeyHere,
        };
        cure(record, &facts)
    }

    #[rstest]
    #[case::talk(Some(Full), STOLEN, vec![mine()], Topic::Talk, Cure::TalkAnew { with: OMA })]
    #[case::talk_without_its_key(Some(Limited), STOLEN, vec![mine()], Topic::Talk, Cure::ShutOut)]
    #[case::owner_key(Some(Limited), WITH_OWNER_KEYS, vec![mine().with(founder)], Topic::Plain, Cure::FoundAnew)]
    #[case::owner_key_from_a_file(Some(Full), WITH_OWNER_KEYS, vec![mine()], Topic::OwnerKeyHere, Cure::FoundAnew)]
    #[case::not_the_owner(Some(Full), WITH_OWNER_KEYS, vec![mine()], Topic::Plain, Cure::AskAdmin)]
    #[case::founded_afterwards(Some(Full), WITH_OWNER_KEYS, vec![key(ME, AFTER).with(founder)], Topic::OwnerKeyHere, Cure::ShutOut)]
    #[case::the_founder_keeps_the_owner_key(Some(Full), LEARNED, vec![its().with(founder)], Topic::Plain, Cure::FoundAnew)]
    #[case::unless_the_user_denies_it(Some(Full), STOLEN, vec![its().with(founder)], Topic::Plain, Cure::AskOwner)]
    #[case::owner(Some(Full), LEARNED, vec![mine().with(founder)], Topic::OwnerKeyHere, Cure::ReturnAsOwner)]
    #[case::admin(Some(Full), STOLEN, vec![mine().with(admin)], Topic::Plain, Cure::AskOwner)]
    #[case::unknown_kind(None, STOLEN, vec![mine()], Topic::Plain, Cure::AskAdmin)]
    #[case::a_limited_device_has_its_own_keys(Some(Limited), STOLEN, vec![its()], Topic::Plain, Cure::AskAdmin)]
    #[case::and_no_others(Some(Limited), STOLEN, vec![mine()], Topic::Plain, Cure::ShutOut)]
    #[case::an_older_key_that_never_added_it(Some(Full), STOLEN, vec![key(ME, BEFORE)], Topic::Plain, Cure::AskAdmin)]
    #[case::a_newer_key_that_added_it(Some(Full), STOLEN, vec![key(ME, 9_000).adding(LOST, 9_000)], Topic::Plain, Cure::AskAdmin)]
    #[case::leaving_is_no_cure(Some(Full), STOLEN, vec![mine().with(left), key(ME, AFTER)], Topic::Plain, Cure::AskAdmin)]
    #[case::a_removal_is(Some(Full), STOLEN, vec![mine().with(removed), key(ME, AFTER)], Topic::Plain, Cure::ShutOut)]
    #[case::it_keeps_its_place(Some(Full), WIPED, vec![key(LOST, BEFORE)], Topic::Plain, Cure::UseFullDevice)]
    #[case::wiped(Some(Full), WIPED, vec![its().with(founder)], Topic::Talk, Cure::ShutOut)]
    fn the_line_of_a_topic(
        #[case] kind: Option<DeviceKind>,
        #[case] loss: Option<Loss>,
        #[case] own: Vec<OwnKey>,
        #[case] topic: Topic,
        #[case] expected: Cure,
    ) {
        assert_eq!(line(&record(kind, loss), own, topic), expected);
    }

    #[test]
    fn the_most_urgent_step_of_several_devices_counts() {
        let mut record = record(Some(Full), WIPED);
        let stolen = Removal {
            loss: STOLEN,
            ..record.removed[&device(LOST)]
        };
        record.remove(device(3), stolen);
        assert_eq!(line(&record, vec![mine()], Topic::Plain), Cure::AskAdmin);
    }

    #[test]
    fn a_device_that_was_ever_full_had_all_keys() {
        let mut record = record(Some(Full), STOLEN);
        record
            .topic_mut(TopicId([2; 32]))
            .see(device(LOST), Limited);
        assert_eq!(line(&record, vec![mine()], Topic::Plain), Cure::AskAdmin);
    }
}
