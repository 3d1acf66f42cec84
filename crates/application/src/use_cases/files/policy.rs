//! Decides which files are fetched without the user asking for them. `wanting` applies these rules.
//!
//! The answer depends on who posted the file, why it is considered, its size and the connection. The rules must never
//! put a stranger's file on the disk, nor use a metered connection for more than a small file that is on the screen.
//! The exception is a device that the user has made an *archive*, which fetches all files (`Fetch::All`) or all files
//! of private topics (`Fetch::Private`). This module does no I/O.

use std::collections::BTreeMap;

use kukuri_domain::{AuthorId, UnixMs};
use kukuri_protocol::safeguard::Safeguard;
use serde::{Deserialize, Serialize};

use super::{Fetch, FileSettings};

const KIB: u64 = 1 << 10;
const MIB: u64 = 1 << 20;

pub(super) const DAY_MS: u64 = 24 * 60 * 60 * 1_000;

/// The largest file that an author asks other members to fetch, or *carry*, so that more copies of it exist.
pub(super) const CARRIED_BYTES_MAX: u64 = 5 * MIB;

/// The most bytes that are fetched automatically in one day from one author in public topics.
const AUTHOR_BYTES_MAX: u64 = 50 * MIB;
/// The same limit for all authors together.
const PUBLIC_BYTES_MAX: u64 = 500 * MIB;

/// Why a file is considered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Trigger {
    /// The event that refers to it was stored.
    Arrival,
    /// Its post has appeared on the screen.
    View,
    /// Its author asks this device to fetch a copy.
    Keep,
}

/// Who has posted a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    /// The user, on another device.
    Own,
    /// A member of the private topic in which it is posted.
    Member,
    /// In a public topic, somebody with whom the user shares a private topic or a direct message.
    ///
    /// In a moderated public topic, it is instead somebody whom the moderators have approved.
    Contact,
    /// In a public topic, somebody else whose pictures the user always wants to see.
    Shown,
    /// Anybody else.
    Stranger,
    /// In a moderated public topic, anybody who is not approved. Not even an archive fetches their files.
    Outsider,
}

/// The facts about a topic that `size_max` depends on.
#[derive(Debug, Clone, Copy)]
pub(super) struct Conditions {
    pub(super) is_private: bool,
    /// Whether the connection is metered, or reaches the neighbours only over a public relay.
    pub(super) is_costly: bool,
}

/// Whether the user has set this device to fetch all files of private topics, or of public ones if not `is_private`.
pub(super) fn is_archived(settings: &FileSettings, is_private: bool) -> bool {
    settings.fetch == Fetch::All || settings.fetch == Fetch::Private && is_private
}

/// Returns the size of the largest file that is fetched automatically in this case, or 0 if none is.
pub(super) fn size_max(
    settings: &FileSettings,
    trigger: Trigger,
    origin: Origin,
    topic: Conditions,
) -> u64 {
    use {Origin::*, Trigger::*};

    // The first arm that matches decides. The safeguard is always on, except in simulations.
    match (trigger, origin) {
        (_, Outsider) => 0,
        _ if settings.fetch == Fetch::Asked => 0,
        _ if is_archived(settings, topic.is_private) => u64::MAX,
        (View, _) if topic.is_costly && topic.is_private => 256 * KIB,
        _ if topic.is_costly => 0,
        (_, Own) => u64::MAX,
        (_, Member) if Safeguard::FetchMembersFiles.is_on() => 100 * MIB,
        (View, Contact | Shown) => 4 * MIB,
        (Keep, Contact) if settings.carry => CARRIED_BYTES_MAX,
        _ => 0,
    }
}

/// The bytes that were fetched automatically in public topics today, by author.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct DailyBudget {
    day: u64,
    by_author: BTreeMap<AuthorId, u64>,
}

impl DailyBudget {
    /// Counts a file against today's limits. Returns `false`, and counts nothing, if it would exceed one.
    pub(super) fn charge(&mut self, author: AuthorId, bytes: u64, now: UnixMs) -> bool {
        let day = now.0 / DAY_MS;
        if day != self.day {
            (self.day, self.by_author) = (day, BTreeMap::new());
        }
        // Count at least 16 KiB, because even a tiny file takes a database record and a disk block.
        let bytes = bytes.max(16 * KIB);
        let of_author = self.by_author.get(&author).unwrap_or(&0) + bytes;
        let fits = of_author <= AUTHOR_BYTES_MAX
            && self.by_author.values().sum::<u64>() + bytes <= PUBLIC_BYTES_MAX;
        if fits {
            self.by_author.insert(author, of_author);
        }
        fits
    }
}

#[cfg(test)]
mod tests {
    use super::{Origin::*, Trigger::*, *};

    const ANY: [u64; 3] = [u64::MAX; 3];
    const NONE: [u64; 3] = [0; 3];

    /// The limits on arrival, in view and when asked to carry: for the user and a member in a private topic, then
    /// for the user, a contact, a shown person and a stranger in a public one.
    fn table(fetch: Fetch, carry: bool, is_costly: bool) -> [[u64; 3]; 6] {
        let settings = FileSettings {
            fetch,
            carry,
            ..FileSettings::default()
        };
        let rows = [
            (true, Own),
            (true, Member),
            (false, Own),
            (false, Contact),
            (false, Shown),
            (false, Stranger),
        ];
        rows.map(|(is_private, origin)| {
            let topic = Conditions {
                is_private,
                is_costly,
            };
            [Arrival, View, Keep].map(|trigger| size_max(&settings, trigger, origin, topic))
        })
    }

    #[test]
    fn the_rule_depends_on_topic_author_and_connection() {
        let video = [100 * MIB; 3];
        let glance = [0, 256 * KIB, 0];
        let seen = [0, 4 * MIB, 0];
        let carried = [0, 4 * MIB, 5 * MIB];
        for (fetch, carry, is_costly, expected) in [
            (
                Fetch::Auto,
                true,
                false,
                [ANY, video, ANY, carried, seen, NONE],
            ),
            (
                Fetch::Auto,
                false,
                false,
                [ANY, video, ANY, seen, seen, NONE],
            ),
            (
                Fetch::Auto,
                true,
                true,
                [glance, glance, NONE, NONE, NONE, NONE],
            ),
            (
                Fetch::Private,
                true,
                false,
                [ANY, ANY, ANY, carried, seen, NONE],
            ),
            (
                Fetch::Private,
                true,
                true,
                [ANY, ANY, NONE, NONE, NONE, NONE],
            ),
            (Fetch::All, true, true, [ANY; 6]),
            (Fetch::Asked, true, false, [NONE; 6]),
        ] {
            assert_eq!(table(fetch, carry, is_costly), expected, "{fetch:?}");
        }
    }

    #[test]
    fn a_day_has_a_budget_for_each_author_and_for_all() {
        let mut budget = DailyBudget::default();
        let mut charged = |authors: std::ops::Range<u8>, at| {
            let files = authors.flat_map(|author| [AuthorId([author; 32]); 60]);
            files
                .filter(|author| budget.charge(*author, MIB, UnixMs(at)))
                .count()
        };
        assert_eq!(charged(0..1, 0), 50);
        assert_eq!(charged(1..30, 2), 450);
        assert_eq!(charged(0..1, DAY_MS), 50);
    }
}
