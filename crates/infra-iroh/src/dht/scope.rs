//! Which of a topic's slots a search reads, and whether a record goes into a minute's slot (ADR 0123).
//!
//! The directory's current slot is always served: its key stays for half an hour, so a look at it
//! asks a few remembered nodes. Each minute's slot has a new key and costs a look-up among new hosts, and only
//! stock programs need it. So a topic uses all slots only while it is *eager*, which is in the first minutes in
//! which somebody looks at it. After that it has *settled*. Pure: the caller passes the time.

use std::collections::HashMap;
use std::time::Duration;

use kukuri_domain::{SwarmId, TopicKeys, topic::Visibility};
use tokio::time::Instant;

/// How long a topic is eager.
const EAGER_FOR: Duration = Duration::from_secs(2 * 60);

/// A settled topic reads more than the directory's current slot once in each round of this length.
const ROUND_SECS: u64 = 150;

/// Least time between two records of a settled topic in the minutes' slots. A topic publishes every other minute, so this
/// leaves out every second record. Stock programs read the slots of two minutes, and wait at most two more for one.
const WRITE_PERIOD: Duration = Duration::from_secs(3 * 60);

/// A topic that has neither searched nor published for this long has been left.
const FORGOTTEN_AFTER: Duration = Duration::from_secs(60 * 60);

/// Time that each record of a settled topic in a minute's slot costs. About thirty topics can be served in full.
const WRITE_COST: Duration = Duration::from_secs(8);

/// Time that the settled topics can save up.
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
    /// Whether the search saves time. Otherwise it saves datagrams, and a poll may replace the directory's look-ups.
    pub(super) is_eager: bool,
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
    /// Since when somebody looks at the topic.
    watched_since: Option<Instant>,
    /// The round of the last search beyond the directory's current slot.
    searched_round: Option<u64>,
    minute_written_at: Option<Instant>,
}

impl Usage {
    fn is_eager(&self, now: Instant) -> bool {
        self.watched_since.is_some_and(|at| now < at + EAGER_FOR)
    }
}

/// Chooses the scopes for all topics of a node.
#[derive(Debug)]
pub(super) struct Scopes {
    topics: HashMap<SwarmId, Usage>,
    /// A node that uses relays can dial the stock programs that it reads of, so they need not find it.
    uses_relays: bool,
    started: Instant,
    /// When the settled topics will have paid for their records so far.
    paid_until: Instant,
}

impl Scopes {
    pub(super) fn new(uses_relays: bool, now: Instant) -> Self {
        Self {
            topics: HashMap::new(),
            uses_relays,
            started: now,
            paid_until: now,
        }
    }

    pub(super) fn for_search(&mut self, topic: &TopicKeys, load: Load, now: Instant) -> Scope {
        // The rounds of each topic begin at another time, so that the topics do not search together.
        let phase_secs = u64::from(topic.swarm.0[0]) * ROUND_SECS / 256;
        let round = ((now - self.started).as_secs() + phase_secs) / ROUND_SECS;
        let usage = self.record_use(topic.swarm, load, now);
        let is_eager = usage.is_eager(now);
        if load == Load::Busy || (!is_eager && usage.searched_round == Some(round)) {
            return Scope::default();
        }
        usage.searched_round = Some(round);
        let minutes: &[i64] = match topic.visibility {
            // No stock program can join a private topic.
            Visibility::Private => &[],
            // Stock programs read these two as well. One whose clock is ahead shows in them a little later.
            Visibility::Public if is_eager => &[-1, 0],
            // The last minute is over, so everybody who publishes each minute is in its slot.
            Visibility::Public => &[-1],
        };
        Scope {
            is_eager,
            neighbouring_window: true,
            minutes,
        }
    }

    pub(super) fn writes_minute_slot(
        &mut self,
        topic: &TopicKeys,
        load: Load,
        now: Instant,
    ) -> bool {
        let usage = self.record_use(topic.swarm, load, now);
        if load == Load::Busy || topic.visibility == Visibility::Private {
            return false;
        }
        let is_eager = usage.is_eager(now);
        let written_at = usage.minute_written_at;
        let is_due = written_at.is_none_or(|at| now >= at + WRITE_PERIOD);
        let writes = is_eager || (is_due && !self.uses_relays && self.pay_for_write(now));
        if writes {
            self.record_use(topic.swarm, load, now).minute_written_at = Some(now);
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
            watched_since: None,
            searched_round: None,
            minute_written_at: None,
        });
        usage.used_at = now;
        usage.watched_since = match load {
            Load::Foreground => usage.watched_since.or(Some(now)),
            Load::Background => None,
            Load::Busy => usage.watched_since,
        };
        usage
    }

    fn pay_for_write(&mut self, now: Instant) -> bool {
        let paid_until = self.paid_until.max(now) + WRITE_COST;
        let can_pay = paid_until <= now + SAVED_MAX;
        if can_pay {
            self.paid_until = paid_until;
        }
        can_pay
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
    fn a_watched_topic_settles_after_two_minutes_until_it_is_opened_again() {
        let start = Instant::now();
        let topic = topic(1);
        let mut scopes = Scopes::new(true, start);
        let mut search =
            |load, secs| scopes.for_search(&topic, load, start + Duration::from_secs(secs));
        for secs in (0..120).step_by(8) {
            assert_eq!(search(Load::Foreground, secs).minutes, [-1, 0]);
        }
        let hour = (120..3_720).step_by(8);
        let read = hour.map(|secs| search(Load::Foreground, secs).minutes.len());
        assert_eq!(read.sum::<usize>(), 24);
        assert_eq!(search(Load::Busy, 4_000), Scope::default());
        assert_eq!(search(Load::Background, 4_000).minutes, [-1]);
        assert!(search(Load::Foreground, 4_001).is_eager);
    }

    #[test]
    fn a_settled_topic_writes_every_four_minutes_and_only_without_relays() {
        for (uses_relays, expected) in [(true, vec![0]), (false, vec![0, 4, 8, 12])] {
            let start = Instant::now();
            let mut scopes = Scopes::new(uses_relays, start);
            let written = (0..=12).step_by(2).filter(|minute| {
                scopes.writes_minute_slot(&topic(1), Load::Foreground, start + MINUTE * *minute)
            });
            assert_eq!(written.collect::<Vec<_>>(), expected);
        }
    }

    #[test]
    fn two_hundred_topics_write_within_the_budget() {
        for (topics, written) in [(10, 150), (200, 465)] {
            let start = Instant::now();
            let mut scopes = Scopes::new(false, start);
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
    fn a_private_topic_uses_the_directory_only() {
        let now = Instant::now();
        let mut topic = topic(1);
        topic.visibility = Visibility::Private;
        for load in [Load::Foreground, Load::Background] {
            let mut scopes = Scopes::new(false, now);
            assert!(!scopes.writes_minute_slot(&topic, load, now));
            assert!(scopes.for_search(&topic, load, now).minutes.is_empty());
        }
    }
}
