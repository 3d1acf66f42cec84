//! What the devices of one person have in common, and what each has to do about it.
//!
//! Pure. A device remembers what it had when it looked last. So it can tell what changed here from what
//! changed on another device. Must never undo what somebody did elsewhere.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt, iter,
    str::FromStr,
};

use kukuri_domain::{AuthorId, EntryKey, EventId, TopicId, TopicName};
use serde::{Deserialize, Serialize};

/// Something that all devices of a person have, or none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Thing {
    /// A joined topic.
    Topic(TopicId),
    /// A muted author.
    Muted(AuthorId),
}

/// Digits by which a device remembers a thing.
const DIGITS: usize = 16;

impl Thing {
    /// As a device remembers it: all that it has stand in one entry.
    pub(super) fn short(&self) -> String {
        let (kind, digits) = match self {
            Self::Topic(id) => ('t', id.to_string()),
            Self::Muted(author) => ('m', author.to_string()),
        };
        iter::once(kind)
            .chain(digits.chars().take(DIGITS))
            .collect()
    }
}

/// The key of its entry.
impl fmt::Display for Thing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Topic(id) => write!(f, "topic/{id}"),
            Self::Muted(author) => write!(f, "muted/{author}"),
        }
    }
}

impl Thing {
    /// What an entry is about; `None` if it is about something else, perhaps of a later version.
    pub(super) fn of(key: &EntryKey) -> Option<Self> {
        fn id<T: FromStr>(text: &str) -> Option<T> {
            text.parse().ok()
        }
        match key.as_str().split_once('/')? {
            ("topic", topic) => id(topic).map(Self::Topic),
            ("muted", author) => id(author).map(Self::Muted),
            _ => None,
        }
    }
}

/// A joined topic, as another device needs it. It is the value of its entry.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct SharedTopic {
    pub(super) name: TopicName,
    /// The statement that founded it, if it is a private one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) found: Option<EventId>,
    /// With whom, if it is a topic of two.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) with: Option<AuthorId>,
}

/// Things with what their entries say.
pub(super) type Things = BTreeMap<Thing, String>;

/// What is to be done about a thing that is not on both sides.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    /// It changed elsewhere: do the same here.
    Follow,
    /// It changed here: tell the others.
    Tell,
}

/// `last` is what was here when this device looked last.
pub(super) fn steps(here: &Things, shared: &Things, last: &BTreeSet<String>) -> Vec<(Thing, Step)> {
    let all: BTreeSet<&Thing> = here.keys().chain(shared.keys()).collect();
    let differ = all
        .into_iter()
        .filter(|thing| here.contains_key(thing) != shared.contains_key(thing));
    let step = |thing: &Thing| match here.contains_key(thing) == last.contains(&thing.short()) {
        true => Step::Follow,
        false => Step::Tell,
    };
    differ.map(|thing| (*thing, step(thing))).collect()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// A device with what it remembers.
    #[derive(Debug, Clone, Default)]
    struct Device {
        here: Things,
        last: BTreeSet<String>,
    }

    fn thing(n: u8) -> Thing {
        match n % 2 {
            0 => Thing::Topic(TopicId([n; 32])),
            _ => Thing::Muted(AuthorId([n; 32])),
        }
    }

    impl Device {
        fn look(&mut self, shared: &mut Things) {
            for (thing, step) in steps(&self.here, shared, &self.last) {
                let (from, to) = match step {
                    Step::Follow => (&*shared, &mut self.here),
                    Step::Tell => (&self.here, &mut *shared),
                };
                match from.get(&thing).cloned() {
                    Some(value) => to.insert(thing, value),
                    None => to.remove(&thing),
                };
            }
            self.last = self.here.keys().map(Thing::short).collect();
        }

        fn change(&mut self, n: u8, is_there: bool) {
            match is_there {
                true => self.here.insert(thing(n), n.to_string()),
                false => self.here.remove(&thing(n)),
            };
        }
    }

    #[test]
    fn a_new_device_gets_everything_and_later_changes_go_both_ways() {
        let (mut a, mut b, mut shared) = (Device::default(), Device::default(), Things::new());
        for n in [1, 2, 3] {
            a.change(n, true);
        }
        a.look(&mut shared);
        b.look(&mut shared);
        assert_eq!(a.here, b.here);
        // Each does something while it does not see the other.
        a.change(1, false);
        b.change(4, true);
        b.change(3, false);
        for device in [&mut a, &mut b] {
            device.look(&mut shared);
        }
        a.look(&mut shared);
        assert_eq!(a.here, b.here);
        let left: Vec<Thing> = a.here.into_keys().collect();
        assert_eq!(left, [thing(2), thing(4)]);
    }

    #[test]
    fn an_entry_says_what_it_is_about() {
        for n in 0..4 {
            let key: EntryKey = thing(n).to_string().parse().expect("a key");
            assert_eq!(Thing::of(&key), Some(thing(n)));
        }
        for other in ["topic/1", "later/0000", "topic"] {
            assert_eq!(Thing::of(&other.parse().expect("a key")), None, "{other}");
        }
    }

    proptest! {
        #[test]
        fn devices_agree_once_each_has_looked_twice(
            changes in prop::collection::vec((0_usize..3, 0_u8..6, any::<bool>(), any::<bool>()), 0..40)
        ) {
            let (mut devices, mut shared) = (vec![Device::default(); 3], Things::new());
            for (device, n, is_there, looks) in changes {
                devices[device].change(n, is_there);
                if looks {
                    devices[device].look(&mut shared);
                }
            }
            for _ in 0..2 {
                for device in &mut devices {
                    device.look(&mut shared);
                }
            }
            for device in &devices {
                prop_assert_eq!(&device.here, &shared);
            }
        }
    }
}
