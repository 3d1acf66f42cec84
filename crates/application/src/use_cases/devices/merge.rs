//! Three-way merge of the joined topics and muted authors of a person's devices.
//!
//! The base is the set of items that a device had at its last sync. It tells whether a difference comes from a change
//! on this device or on another. Must never undo a change of another device. This module does no I/O.

use std::{
    collections::{BTreeMap, BTreeSet},
    iter,
    str::FromStr,
};

use kukuri_domain::{AuthorId, EntryKey, EventId, TopicId, TopicName};
use serde::{Deserialize, Serialize};

/// An element of the set that the devices keep in sync.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, derive_more::Display)]
pub(super) enum Item {
    /// A joined topic.
    #[display("topic/{_0}")]
    Topic(TopicId),
    /// A muted author.
    #[display("muted/{_0}")]
    Muted(AuthorId),
}

/// The number of hex digits of an id in an item's short form.
const SHORT_DIGITS: usize = 16;

impl Item {
    /// Returns a shortened id of the item, so that all items of a device's last sync fit into one entry.
    pub(super) fn short(&self) -> String {
        let (kind, digits) = match self {
            Self::Topic(id) => ('t', id.to_string()),
            Self::Muted(author) => ('m', author.to_string()),
        };
        iter::once(kind)
            .chain(digits.chars().take(SHORT_DIGITS))
            .collect()
    }
}

impl Item {
    /// Parses the key of an item's entry. Returns `None` for any other key.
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

/// The value of a topic's entry: what another device needs to join it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct TopicEntry {
    pub(super) name: TopicName,
    /// The id of the statement that founded the topic, if the topic is private.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) found: Option<EventId>,
    /// The other person, if the topic is a direct message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) with: Option<AuthorId>,
}

impl TopicEntry {
    /// Whether `value` is the entry of a private topic.
    pub(super) fn is_private(value: &str) -> bool {
        serde_json::from_str::<Self>(value).is_ok_and(|entry| entry.found.is_some())
    }
}

/// Items with the values of their entries.
pub(super) type Items = BTreeMap<Item, String>;

/// The action for an item that is either only on this device or only in the shared entries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    /// Another device changed it: apply that change here.
    Apply,
    /// This device changed it: publish that change.
    Publish,
}

/// Returns a step for each difference. `last` holds the short forms of the local items at the last sync.
pub(super) fn steps(local: &Items, shared: &Items, last: &BTreeSet<String>) -> Vec<(Item, Step)> {
    let all: BTreeSet<&Item> = local.keys().chain(shared.keys()).collect();
    let differ = all
        .into_iter()
        .filter(|item| local.contains_key(item) != shared.contains_key(item));
    let step = |item: &Item| {
        // If the item is here as it was at the last sync, the difference comes from another device.
        if local.contains_key(item) == last.contains(&item.short()) {
            Step::Apply
        } else {
            Step::Publish
        }
    };
    differ.map(|item| (*item, step(item))).collect()
}

/// Repairs `last` after a sync that applied changes and then failed to write it.
///
/// `applying` lists the items that the sync had begun to apply. Without the repair, a change that came from another
/// device would look like one that was made here.
pub(super) fn with_applied(
    mut last: BTreeSet<String>,
    applying: &BTreeSet<String>,
    local: &Items,
) -> BTreeSet<String> {
    last.retain(|item| !applying.contains(item));
    last.extend(
        local
            .keys()
            .map(Item::short)
            .filter(|item| applying.contains(item)),
    );
    last
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// A device's items, now and at its last sync.
    #[derive(Debug, Clone, Default)]
    struct Device {
        local: Items,
        last: BTreeSet<String>,
    }

    fn item(n: u8) -> Item {
        match n % 2 {
            0 => Item::Topic(TopicId([n; 32])),
            _ => Item::Muted(AuthorId([n; 32])),
        }
    }

    impl Device {
        fn sync(&mut self, shared: &mut Items) {
            for (item, step) in steps(&self.local, shared, &self.last) {
                let (from, to) = match step {
                    Step::Apply => (&*shared, &mut self.local),
                    Step::Publish => (&self.local, &mut *shared),
                };
                match from.get(&item).cloned() {
                    Some(value) => to.insert(item, value),
                    None => to.remove(&item),
                };
            }
            self.last = self.local.keys().map(Item::short).collect();
        }

        fn change(&mut self, n: u8, is_there: bool) {
            if is_there {
                self.local.insert(item(n), n.to_string())
            } else {
                self.local.remove(&item(n))
            };
        }
    }

    #[test]
    fn a_new_device_gets_everything_and_later_changes_go_both_ways() {
        let mut a = Device::default();
        let mut b = Device::default();
        let mut shared = Items::new();
        for n in [1, 2, 3] {
            a.change(n, true);
        }
        a.sync(&mut shared);
        b.sync(&mut shared);
        assert_eq!(a.local, b.local);
        // Each does something while it does not see the other.
        a.change(1, false);
        b.change(4, true);
        b.change(3, false);
        for device in [&mut a, &mut b] {
            device.sync(&mut shared);
        }
        a.sync(&mut shared);
        assert_eq!(a.local, b.local);
        let left: Vec<Item> = a.local.into_keys().collect();
        assert_eq!(left, [item(2), item(4)]);
    }

    #[test]
    fn the_key_of_an_entry_names_its_item() {
        for n in 0..4 {
            let key: EntryKey = item(n).to_string().parse().expect("a key");
            assert_eq!(Item::of(&key), Some(item(n)));
        }
        for other in ["topic/1", "later/0000", "topic"] {
            assert_eq!(Item::of(&other.parse().expect("a key")), None, "{other}");
        }
    }

    proptest! {
        #[test]
        fn devices_agree_once_each_has_synced_twice(
            changes in prop::collection::vec((0_usize..3, 0_u8..6, any::<bool>(), any::<bool>()), 0..40)
        ) {
            let mut devices = vec![Device::default(); 3];
            let mut shared = Items::new();
            for (device, n, is_there, syncs) in changes {
                devices[device].change(n, is_there);
                if syncs {
                    devices[device].sync(&mut shared);
                }
            }
            for _ in 0..2 {
                for device in &mut devices {
                    device.sync(&mut shared);
                }
            }
            for device in &devices {
                prop_assert_eq!(&device.local, &shared);
            }
        }
    }
}
