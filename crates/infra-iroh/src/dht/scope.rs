//! Which of a topic's slots a search reads, and whether a record goes into a minute's slot.
//!
//! The directory's current slot is always served: its key stays for half an hour, so a look at it
//! asks a few remembered nodes. Each minute's slot has a new key and costs a whole look-up, and only
//! the stock tracker and the first release need it. Pure: the caller passes the time.

use std::collections::HashMap;
use std::time::Duration;

use kukuri_domain::{SwarmId, TopicKeys, topic::Visibility};
use tokio::time::Instant;

/// Least time before a topic in the background reads more than the directory's current slot again:
/// about every other search.
const WIDE_SEARCH_PERIOD: Duration = Duration::from_secs(150);

/// Time that each minute's slot costs the background. Fifteen topics can be served in full.
const MINUTE_SLOT_COST: Duration = Duration::from_secs(5);

/// Time that the background can save up.
const SAVED_MAX: Duration = Duration::from_secs(4 * 60);

/// How much the client can do for a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Load {
    /// Somebody looks at the topic.
    Foreground,
    /// Nobody does.
    Background,
    /// Look-ups wait for each other or for the budget.
    Busy,
}

/// What a search reads beside the directory's current slot.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct Scope {
    /// A neighbouring window of the directory.
    pub(super) neighbouring_window: bool,
    /// Slots of minutes, relative to this one.
    pub(super) minutes: &'static [i64],
}

/// Chooses the scopes for all topics of a node.
#[derive(Debug)]
pub(super) struct Scopes {
    /// When each topic was last searched beyond the directory's current slot.
    searched_widely: HashMap<SwarmId, Instant>,
    /// When the background will have paid for the minutes' slots so far.
    paid_until: Instant,
}

impl Scopes {
    pub(super) fn new(now: Instant) -> Self {
        Self {
            searched_widely: HashMap::new(),
            paid_until: now,
        }
    }

    pub(super) fn for_search(&mut self, topic: &TopicKeys, load: Load, now: Instant) -> Scope {
        self.searched_widely
            .retain(|_, at| now < *at + WIDE_SEARCH_PERIOD);
        let minutes: &[i64] = match load {
            Load::Busy => return Scope::default(),
            Load::Background if self.searched_widely.contains_key(&topic.swarm) => {
                return Scope::default();
            }
            // The last minute is over, so everybody who publishes each minute is in its slot.
            Load::Background if self.take_minute_slot(topic, now) => &[-1],
            Load::Background => &[],
            // Clocks differ.
            Load::Foreground => &[-1, 0, 1],
        };
        self.searched_widely.insert(topic.swarm, now);
        Scope {
            neighbouring_window: true,
            minutes,
        }
    }

    /// Makes the next search read the minutes' slots again, because a member wrote to one.
    pub(super) fn on_minute_record(&mut self, topic: SwarmId) {
        self.searched_widely.remove(&topic);
    }

    pub(super) fn writes_minute_slot(
        &mut self,
        topic: &TopicKeys,
        load: Load,
        now: Instant,
    ) -> bool {
        match load {
            Load::Foreground => true,
            Load::Background => self.take_minute_slot(topic, now),
            Load::Busy => false,
        }
    }

    fn take_minute_slot(&mut self, topic: &TopicKeys, now: Instant) -> bool {
        let paid_until = self.paid_until.max(now) + MINUTE_SLOT_COST;
        // Every program that has private topics reads the directory.
        let is_taken = topic.visibility == Visibility::Public && paid_until <= now + SAVED_MAX;
        if is_taken {
            self.paid_until = paid_until;
        }
        is_taken
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MINUTE: Duration = Duration::from_secs(60);

    fn topic(number: u32) -> TopicKeys {
        TopicKeys::public(format!("t{number}").parse().expect("a name"))
    }

    #[test]
    fn the_background_reads_minutes_seldom_unless_somebody_writes_there() {
        let start = Instant::now();
        let topic = topic(1);
        let mut scopes = Scopes::new(start);
        let search = |scopes: &mut Scopes, load, minute| {
            scopes
                .for_search(&topic, load, start + MINUTE * minute)
                .minutes
                .len()
        };
        let read = [0, 1, 2, 3].map(|minute| search(&mut scopes, Load::Background, minute));
        assert_eq!(read, [1, 0, 0, 1]);
        scopes.on_minute_record(topic.swarm);
        assert_eq!(search(&mut scopes, Load::Busy, 4), 0);
        assert_eq!(search(&mut scopes, Load::Background, 4), 1);
        assert_eq!(search(&mut scopes, Load::Foreground, 4), 3);
    }

    #[test]
    fn ten_topics_write_every_record_and_200_cost_little_more() {
        for (topics, written) in [(10, 300), (200, 744)] {
            let start = Instant::now();
            let mut scopes = Scopes::new(start);
            let topics: Vec<_> = (0..topics).map(topic).collect();
            // Each topic publishes every other minute, for an hour.
            let records = (0..30).flat_map(|round| topics.iter().map(move |topic| (topic, round)));
            let records = records.filter(|(topic, round)| {
                scopes.writes_minute_slot(topic, Load::Background, start + 2 * MINUTE * *round)
            });
            assert_eq!(records.count(), written);
        }
    }

    #[test]
    fn a_private_topic_in_the_background_uses_the_directory_only() {
        let now = Instant::now();
        let mut topic = topic(1);
        topic.visibility = Visibility::Private;
        let mut scopes = Scopes::new(now);
        assert!(!scopes.writes_minute_slot(&topic, Load::Background, now));
        assert!(
            scopes
                .for_search(&topic, Load::Background, now)
                .minutes
                .is_empty()
        );
    }
}
