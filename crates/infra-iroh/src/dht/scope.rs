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

/// A topic is quiet once nobody has looked at it, and nobody else has written into its minutes' slots, for this long.
const QUIET_AFTER: Duration = Duration::from_secs(5 * 60);

/// Least time between two records of a quiet topic in the minutes' slots. A topic publishes every other minute, so this
/// leaves out every second record. Stock programs read the slots of two minutes, and wait at most two more for one.
/// A quiet topic still reads the slots as often as before, because some stock programs cannot dial us.
const QUIET_WRITE_PERIOD: Duration = Duration::from_secs(3 * 60);

/// A topic that has neither searched nor published for this long has been left.
const FORGOTTEN_AFTER: Duration = Duration::from_secs(60 * 60);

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

/// When a topic last used which slots.
#[derive(Debug)]
struct Usage {
    /// The last search or record.
    used_at: Instant,
    /// When somebody last looked at the topic, or another member's record was in a minute's slot.
    active_at: Instant,
    /// The last search beyond the directory's current slot.
    searched_widely_at: Option<Instant>,
    minute_written_at: Instant,
}

impl Usage {
    /// Whether the topic is quiet, and has written a minute's slot lately.
    fn rests(&self, now: Instant) -> bool {
        now >= self.active_at + QUIET_AFTER && now < self.minute_written_at + QUIET_WRITE_PERIOD
    }
}

/// Chooses the scopes for all topics of a node.
#[derive(Debug)]
pub(super) struct Scopes {
    topics: HashMap<SwarmId, Usage>,
    /// When the background will have paid for the minutes' slots so far.
    paid_until: Instant,
}

impl Scopes {
    pub(super) fn new(now: Instant) -> Self {
        Self {
            topics: HashMap::new(),
            paid_until: now,
        }
    }

    pub(super) fn for_search(&mut self, topic: &TopicKeys, load: Load, now: Instant) -> Scope {
        let last_wide = self.record_use(topic.swarm, load, now).searched_widely_at;
        let is_too_soon = last_wide.is_some_and(|at| now < at + WIDE_SEARCH_PERIOD);
        let minutes: &[i64] = match load {
            Load::Busy => return Scope::default(),
            Load::Background if is_too_soon => return Scope::default(),
            // The last minute is over, so everybody who publishes each minute is in its slot.
            Load::Background if self.take_minute_slot(topic, now) => &[-1],
            Load::Background => &[],
            // Clocks differ.
            Load::Foreground => &[-1, 0, 1],
        };
        self.record_use(topic.swarm, load, now).searched_widely_at = Some(now);
        Scope {
            neighbouring_window: true,
            minutes,
        }
    }

    /// Makes the next search read the minutes' slots again, because a member wrote to one.
    pub(super) fn on_minute_record(&mut self, topic: SwarmId, now: Instant) {
        if let Some(usage) = self.topics.get_mut(&topic) {
            usage.active_at = now;
            usage.searched_widely_at = None;
        }
    }

    pub(super) fn writes_minute_slot(
        &mut self,
        topic: &TopicKeys,
        load: Load,
        now: Instant,
    ) -> bool {
        let rests = self.record_use(topic.swarm, load, now).rests(now);
        let writes = match load {
            Load::Foreground => true,
            Load::Background => !rests && self.take_minute_slot(topic, now),
            Load::Busy => false,
        };
        if writes {
            self.record_use(topic.swarm, load, now).minute_written_at = now;
        }
        writes
    }

    fn record_use(&mut self, topic: SwarmId, load: Load, now: Instant) -> &mut Usage {
        if !self.topics.contains_key(&topic) {
            self.topics
                .retain(|_, it| now < it.used_at + FORGOTTEN_AFTER);
        }
        let usage = self.topics.entry(topic).or_insert(Usage {
            used_at: now,
            active_at: now,
            searched_widely_at: None,
            minute_written_at: now,
        });
        usage.used_at = now;
        if load == Load::Foreground {
            usage.active_at = now;
        }
        usage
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
        scopes.on_minute_record(topic.swarm, start + 3 * MINUTE);
        assert_eq!(search(&mut scopes, Load::Busy, 4), 0);
        assert_eq!(search(&mut scopes, Load::Background, 4), 1);
        assert_eq!(search(&mut scopes, Load::Foreground, 4), 3);
    }

    #[test]
    fn a_quiet_topic_reads_as_before_and_writes_every_four_minutes_until_somebody_comes() {
        let start = Instant::now();
        let topic = topic(1);
        let mut scopes = Scopes::new(start);
        let mut read = Vec::new();
        let mut written = Vec::new();
        for minute in (0..=36).step_by(2) {
            let now = start + MINUTE * minute;
            if minute == 30 {
                scopes.on_minute_record(topic.swarm, now);
            }
            if !scopes
                .for_search(&topic, Load::Background, now)
                .minutes
                .is_empty()
            {
                read.push(minute);
            }
            if scopes.writes_minute_slot(&topic, Load::Background, now) {
                written.push(minute);
            }
        }
        assert_eq!(read, [0, 4, 8, 12, 16, 20, 24, 28, 30, 34]);
        assert_eq!(written, [0, 2, 4, 8, 12, 16, 20, 24, 28, 30, 32, 34]);
    }

    #[test]
    fn two_hundred_topics_write_within_the_budget() {
        for (topics, written) in [(10, 160), (200, 744)] {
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
