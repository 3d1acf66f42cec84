//! Schedules the turns of a node's topics on the DHT.
//!
//! It sets the least time between lookups and between announcements across all topics, so that a
//! node in a thousand topics asks the DHT hardly more often than a node in ten. Discovery decides
//! how often a topic wants a turn. A topic that the user joins or opens must never wait for
//! hundreds of others, unless they were joined at the same moment.

use std::collections::{BTreeMap, HashMap};

use kukuri_domain::TopicId;

/// The least time between two lookups for topics that the user is viewing. With 40 such topics,
/// each is looked up every 8 s.
const OFTEN_MS: u64 = 200;

/// The least time between two lookups for the other topics. With 40 of them, each is looked up
/// every other minute, and with 200 every ten minutes.
const SELDOM_MS: u64 = 3_000;

/// Least time between two announcements: 150 topics publish every other minute, a thousand every 13
/// minutes. The members' directory lists a member for half an hour.
const ANNOUNCE_MS: u64 = 800;

/// The least time between the first turns of two topics while others are waiting to start. A
/// thousand topics have all published after 100 s.
const FIRST_MS: u64 = 100;

/// Least time between two regular readings of calls: ten topics read every 20 minutes.
const CALLS_MS: u64 = 2 * 60_000;

/// The most topics that may start at once, without waiting for a turn.
const AT_ONCE_MAX: u64 = 16;

/// The time after which one more topic may start without a turn.
const ONE_MORE_MS: u64 = 200;

/// The kind of work for which a topic waits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Turn {
    /// The first lookup and the first announcement.
    First,
    /// A further lookup, while the user is viewing the topic.
    Often,
    /// A further lookup, while the user is not viewing the topic.
    Seldom,
    /// Publishing its record.
    Announce,
    /// Reading the calls of a private topic.
    Calls,
}

impl Turn {
    fn least_ms(self) -> u64 {
        match self {
            Self::First => FIRST_MS,
            Self::Often => OFTEN_MS,
            Self::Seldom => SELDOM_MS,
            Self::Announce => ANNOUNCE_MS,
            Self::Calls => CALLS_MS,
        }
    }
}

/// The turns of one node.
#[derive(Debug, Default)]
pub struct Schedule {
    queues: HashMap<Turn, Queue>,
    /// The time at which the allowance for starting without a turn is full again.
    rested_at_ms: u64,
}

/// Turns of one kind. A topic has one at most.
#[derive(Debug, Default)]
struct Queue {
    topics: BTreeMap<u64, TopicId>,
    times: HashMap<TopicId, u64>,
}

impl Schedule {
    /// Gives a topic the first free turn that begins `after_ms` from now or later, in place of the
    /// one that it had. Returns the milliseconds until then.
    pub fn turn(&mut self, topic: TopicId, turn: Turn, after_ms: u64, now_ms: u64) -> u64 {
        let least_ms = turn.least_ms();
        let begins_at_once = turn == Turn::First && after_ms == 0 && self.may_begin_at_once(now_ms);
        let queue = self.queues.entry(turn).or_default();
        queue.give_back(&topic);
        if begins_at_once {
            return 0;
        }
        queue.forget(now_ms.saturating_sub(least_ms));
        let mut at_ms = now_ms.saturating_add(after_ms);
        let near = queue.topics.range(at_ms.saturating_sub(least_ms - 1)..);
        for (taken_ms, _) in near {
            if *taken_ms >= at_ms.saturating_add(least_ms) {
                break;
            }
            at_ms = taken_ms.saturating_add(least_ms);
        }
        queue.topics.insert(at_ms, topic);
        queue.times.insert(topic, at_ms);
        at_ms - now_ms
    }

    /// Uses up one start without a turn, if the allowance has one left. Returns whether it had.
    fn may_begin_at_once(&mut self, now_ms: u64) -> bool {
        let rested_at_ms = self.rested_at_ms.max(now_ms) + ONE_MORE_MS;
        let may = rested_at_ms <= now_ms + AT_ONCE_MAX * ONE_MORE_MS;
        if may {
            self.rested_at_ms = rested_at_ms;
        }
        may
    }

    /// Frees the turns of a topic that was left.
    pub fn leave(&mut self, topic: &TopicId) {
        for queue in self.queues.values_mut() {
            queue.give_back(topic);
        }
    }
}

impl Queue {
    fn give_back(&mut self, topic: &TopicId) {
        if let Some(at_ms) = self.times.remove(topic) {
            self.topics.remove(&at_ms);
        }
    }

    fn forget(&mut self, before_ms: u64) {
        let later = self.topics.split_off(&before_ms);
        for topic in std::mem::replace(&mut self.topics, later).values() {
            self.times.remove(topic);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn topic(n: u16) -> TopicId {
        let mut id = [0; 32];
        id[..2].copy_from_slice(&n.to_be_bytes());
        TopicId(id)
    }

    #[test]
    fn who_is_alone_waits_for_nobody() {
        let mut schedule = Schedule::default();
        for turn in [Turn::First, Turn::Often, Turn::Seldom, Turn::Announce] {
            assert_eq!(schedule.turn(topic(1), turn, 250, 1_000), 250);
            assert_eq!(schedule.turn(topic(1), turn, 0, 1_000), 0, "in its place");
        }
    }

    #[test]
    fn turns_of_one_kind_keep_their_distance_and_fill_the_gaps() {
        let mut schedule = Schedule::default();
        let mut turn = |n, after_ms| schedule.turn(topic(n), Turn::Seldom, after_ms, 0);
        assert_eq!(turn(1, 600_000), 600_000);
        assert_eq!(turn(2, 0), 0, "long before the first");
        assert_eq!(turn(3, 0), 3_000);
        assert_eq!(turn(4, 599_000), 603_000, "too close to the first");
        assert_eq!(turn(5, 1_000), 6_000);
        schedule.leave(&topic(3));
        assert_eq!(schedule.turn(topic(6), Turn::Seldom, 0, 0), 3_000);
    }

    #[test]
    fn a_thousand_topics_take_their_turns_one_after_the_other() {
        let mut schedule = Schedule::default();
        let mut times: Vec<u64> = (0..1_000)
            .map(|n| schedule.turn(topic(n), Turn::Seldom, u64::from(n) % 7, 5))
            .collect();
        times.sort();
        assert!(times.windows(2).all(|two| two[1] - two[0] >= SELDOM_MS));
        assert!(times[999] <= 1_000 * SELDOM_MS);
    }

    #[test]
    fn a_new_topic_does_not_wait_for_hundreds_that_were_joined_before() {
        let mut schedule = Schedule::default();
        let mut first = |n, now_ms| schedule.turn(topic(n), Turn::First, 0, now_ms);
        let waits: Vec<u64> = (0..1_000).map(|n| first(n, 0)).collect();
        let at_once = waits.iter().take_while(|wait| **wait == 0).count() as u64;
        // The first of the line has nobody before it either.
        assert_eq!(at_once, AT_ONCE_MAX + 1);
        assert!(waits[999] < 1_000 * FIRST_MS);
        assert_eq!(first(1_000, ONE_MORE_MS), 0);
        assert!(first(1_001, ONE_MORE_MS) > 90_000, "at the same moment");
    }

    #[test]
    fn nothing_is_kept_of_turns_that_are_over() {
        let mut schedule = Schedule::default();
        for n in 0..100 {
            schedule.turn(topic(n), Turn::Announce, 0, u64::from(n) * 60_000);
        }
        let queue = &schedule.queues[&Turn::Announce];
        assert_eq!((queue.topics.len(), queue.times.len()), (1, 1));
    }
}
