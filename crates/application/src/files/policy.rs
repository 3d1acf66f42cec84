//! Which files are fetched, and which are shown, without being asked for.
//!
//! Pure. Must never let a stranger in a public topic fill the disk, nor use a connection that costs money
//! for more than a glance.

use std::collections::HashMap;

use kukuri_domain::{AuthorId, UnixMs};

use super::{Fetch, FileSettings};

const KIB: u64 = 1 << 10;
const MIB: u64 = 1 << 20;

/// How long an author of a public topic is a newcomer, and the period of the budget.
pub(super) const DAY_MS: u64 = 24 * 60 * 60 * 1_000;

/// The largest file that members are asked to carry.
pub(super) const CARRIED_BYTES_MAX: u64 = 5 * MIB;

/// The largest file that goes over a relay. Public relays are others' property.
pub(super) const RELAYED_BYTES_MAX: u64 = 8 * MIB;

/// What is fetched unasked in a day in public topics: of one author, of all newcomers, and in all.
const AUTHOR_BYTES_MAX: u64 = 50 * MIB;
const NEWCOMER_BYTES_MAX: u64 = 50 * MIB;
const PUBLIC_BYTES_MAX: u64 = 500 * MIB;

/// Why a file is considered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Trigger {
    /// Its event was stored.
    Arrival,
    /// Its post came into view.
    View,
    /// A member asks this one to carry it.
    Keep,
}

/// Where a file comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    /// A private topic.
    Private,
    /// An author of a public topic who was first seen more than a day ago.
    Known,
    /// Any other author of a public topic.
    Newcomer,
}

/// The largest file that is fetched unasked; 0 for none. `is_costly` says that the connection is metered,
/// or only a relay.
pub(super) fn size_max(
    settings: &FileSettings,
    trigger: Trigger,
    origin: Origin,
    is_costly: bool,
) -> u64 {
    use {Origin::*, Trigger::*};

    match (settings.fetch, trigger, origin) {
        (Fetch::Asked, ..) => 0,
        (Fetch::All, ..) => u64::MAX,
        (_, View, Private) if is_costly => 256 * KIB,
        _ if is_costly => 0,
        (_, Arrival | View, Private) => 10 * MIB,
        (_, View, Known) => 4 * MIB,
        (_, Keep, Private | Known) if settings.carry => CARRIED_BYTES_MAX,
        (_, Keep, Newcomer) if settings.carry => MIB,
        _ => 0,
    }
}

/// Whether a file that came unasked waits for a click before it is decoded or shown. Otherwise a stranger could
/// put any picture on the screen by asking members to carry it.
pub(super) fn is_hidden(origin: Origin) -> bool {
    origin == Origin::Newcomer
}

/// What was fetched unasked in public topics during the present day.
#[derive(Debug, Default)]
pub(super) struct DailyBudget {
    day: u64,
    by_author: HashMap<AuthorId, u64>,
    newcomers: u64,
    total: u64,
}

impl DailyBudget {
    /// Charges a file, if it fits.
    pub(super) fn charge(
        &mut self,
        author: AuthorId,
        origin: Origin,
        bytes: u64,
        now: UnixMs,
    ) -> bool {
        let day = now.0 / DAY_MS;
        if day != self.day {
            *self = Self {
                day,
                ..Self::default()
            };
        }
        // Each file costs a record and a block, however small it is.
        let bytes = bytes.max(16 * KIB);
        let of_author = self.by_author.get(&author).unwrap_or(&0) + bytes;
        let newcomers = self.newcomers + if origin == Origin::Newcomer { bytes } else { 0 };
        let total = self.total + bytes;
        let fits = of_author <= AUTHOR_BYTES_MAX
            && newcomers <= NEWCOMER_BYTES_MAX
            && total <= PUBLIC_BYTES_MAX;
        if fits {
            self.by_author.insert(author, of_author);
            (self.newcomers, self.total) = (newcomers, total);
        }
        fits
    }
}

#[cfg(test)]
mod tests {
    use super::{Origin::*, Trigger::*, *};

    fn table(settings: FileSettings, is_costly: bool) -> [[u64; 3]; 3] {
        let row = |origin| {
            [Arrival, View, Keep].map(|trigger| size_max(&settings, trigger, origin, is_costly))
        };
        [Private, Known, Newcomer].map(row)
    }

    #[test]
    fn the_rule_depends_on_topic_author_and_connection() {
        let auto = FileSettings::default();
        assert_eq!(
            table(auto, false),
            [
                [10 * MIB, 10 * MIB, 5 * MIB],
                [0, 4 * MIB, 5 * MIB],
                [0, 0, MIB]
            ]
        );
        assert_eq!(table(auto, true), [[0, 256 * KIB, 0], [0; 3], [0; 3]]);
        assert_eq!(
            table(
                FileSettings {
                    carry: false,
                    ..auto
                },
                false
            )
            .map(|row| row[2]),
            [0; 3]
        );
        assert_eq!(
            table(
                FileSettings {
                    fetch: Fetch::Asked,
                    ..auto
                },
                false
            ),
            [[0; 3]; 3]
        );
        assert_eq!(
            table(
                FileSettings {
                    fetch: Fetch::All,
                    ..auto
                },
                true
            ),
            [[u64::MAX; 3]; 3]
        );
    }

    #[test]
    fn a_day_has_a_budget_for_each_author_for_newcomers_and_for_all() {
        let mut budget = DailyBudget::default();
        let mut charged = |authors: std::ops::Range<u8>, origin, at| {
            let files = authors.flat_map(|author| [AuthorId([author; 32]); 60]);
            files
                .filter(|author| budget.charge(*author, origin, MIB, UnixMs(at)))
                .count()
        };
        assert_eq!(charged(0..1, Known, 0), 50);
        assert_eq!(charged(1..9, Newcomer, 1), 50);
        assert_eq!(charged(9..30, Known, 2), 400);
        assert_eq!(charged(0..1, Known, DAY_MS), 50);
    }
}
