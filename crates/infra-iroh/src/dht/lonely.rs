//! The directory records that list this node alone, and when each is written again (ADR 0123).
//!
//! A newcomer adds itself to such a record. So as long as one node that holds the record shows the same sequence number,
//! nobody has come, and the topic needs no look-up. The record for the next window is written during this one. The topics
//! take turns at that, because each write asks about twenty new hosts.
//!
//! Pure: the caller passes the time.

use std::collections::HashMap;
use std::net::SocketAddrV4;

use kukuri_domain::{SwarmId, UnixMs, directory::Slot};
use n0_mainline::MutableItem;

/// A poll puts the record again once it is this old. A topic polls at least every other minute, so the record is
/// republished within [`TRUSTED_MS`].
const REPUBLISH_MS: u64 = 3 * 60_000;

/// A record that was put within this time counts as published without a poll.
const TRUSTED_MS: u64 = 5 * 60_000;

/// All topics have their turn this long before the next window, because each asks only every two or three minutes.
const TURNS_END_MS: u64 = 3 * 60_000;

/// A record that lists this node alone.
#[derive(Debug, Clone)]
pub(super) struct LoneRecord {
    pub(super) item: MutableItem,
    /// The DHT node that is polled.
    pub(super) holder: SocketAddrV4,
    pub(super) put_at: UnixMs,
    /// Whether the topic has had its turn to write the record for the next window.
    had_turn: bool,
}

impl LoneRecord {
    pub(super) fn new(item: MutableItem, holder: SocketAddrV4, put_at: UnixMs) -> Self {
        Self {
            item,
            holder,
            put_at,
            had_turn: false,
        }
    }

    pub(super) fn needs_republish(&self, now: UnixMs) -> bool {
        now.0.abs_diff(self.put_at.0) >= REPUBLISH_MS
    }

    pub(super) fn is_trusted(&self, now: UnixMs) -> bool {
        now.0.abs_diff(self.put_at.0) < TRUSTED_MS
    }
}

/// The lone records of all topics, by topic and window.
#[derive(Debug, Default)]
pub(super) struct LoneRecords {
    records: HashMap<(SwarmId, u64), LoneRecord>,
    last_turn_ms: u64,
}

impl LoneRecords {
    /// The topic's record in the window of `now`.
    pub(super) fn current(&mut self, topic: SwarmId, now: UnixMs) -> Option<&mut LoneRecord> {
        self.records.get_mut(&(topic, Slot::first(now).window))
    }

    /// Keeps the topic's record for the window of `slot`, and forgets those of past windows.
    pub(super) fn insert(&mut self, topic: SwarmId, slot: Slot, record: LoneRecord) {
        let current = Slot::first(record.put_at).window;
        self.records.retain(|(_, window), _| *window >= current);
        self.records.insert((topic, slot.window), record);
    }

    pub(super) fn remove(&mut self, topic: SwarmId, slot: Slot) {
        self.records.remove(&(topic, slot.window));
    }

    /// Whether the topic should write its record for the next window now. It gets one turn in each window. The turns
    /// divide the rest of the window evenly among the topics that still wait.
    pub(super) fn take_turn(&mut self, topic: SwarmId, now: UnixMs) -> bool {
        let slot = Slot::first(now);
        let next = slot.in_next_window();
        let waiting = self.records.iter().filter(|((topic, window), record)| {
            let is_written = self.records.contains_key(&(*topic, next.window));
            *window == slot.window && !record.had_turn && !is_written
        });
        let waiting: Vec<SwarmId> = waiting.map(|((topic, _), _)| *topic).collect();
        let since_ms = now.0 - self.last_turn_ms.clamp(slot.start().0, now.0);
        let left_ms = (next.start().0 - TURNS_END_MS).saturating_sub(now.0);
        if !waiting.contains(&topic) || since_ms * (waiting.len() as u64) < left_ms {
            return false;
        }
        self.last_turn_ms = now.0;
        if let Some(record) = self.current(topic, now) {
            record.had_turn = true;
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use n0_mainline::SigningKey;

    use super::*;

    const START: UnixMs = UnixMs(30_000_000 * 60_000);

    /// The seconds of a window at which the topics get their turns, if each asks every other minute.
    fn turns(topics: u8) -> Vec<u64> {
        let item = MutableItem::new(&SigningKey::from_bytes(&[1; 32]), b"x", 1, None);
        let record = LoneRecord::new(item, SocketAddrV4::new([10, 0, 0, 1].into(), 1), START);
        let mut records = LoneRecords::default();
        for topic in 0..topics {
            records.insert(SwarmId([topic; 32]), Slot::first(START), record.clone());
        }
        let mut turns = Vec::new();
        for second in 0..30 * 60 {
            for topic in (0..topics).filter(|topic| u64::from(*topic) * 37 % 120 == second % 120) {
                if records.take_turn(SwarmId([topic; 32]), UnixMs(START.0 + second * 1_000)) {
                    turns.push(second);
                }
            }
        }
        turns
    }

    #[test]
    fn each_topic_has_one_turn_in_a_window() {
        assert_eq!(turns(1), [14 * 60]);
        for topics in [2, 10, 200] {
            assert_eq!(turns(topics).len(), usize::from(topics));
        }
    }

    #[test]
    fn no_five_minutes_have_more_than_three_turns_of_ten_topics() {
        let turns = turns(10);
        assert!(
            turns.windows(4).all(|four| four[3] - four[0] > 5 * 60),
            "{turns:?}"
        );
    }
}
