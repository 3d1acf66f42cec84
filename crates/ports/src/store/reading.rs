//! What one device has read in a topic, as it tells the user's other devices.
//!
//! A read mark alone does not say that. The device may have lacked a post that lies before its mark, and
//! then that post is still unread. So a device also lists the posts that it read last (ADR 0090).

use kukuri_domain::{EventId, EventOrder, UnixMs};
use serde::{Deserialize, Serialize};

/// The number of posts in a block. They share one time in the list, and are dropped from it
/// together.
const BLOCK_POSTS: usize = 32;

/// The most posts that a [`Reading`] lists. It is sent again after each read, so it stays short.
pub const LISTED_POSTS_MAX: usize = 4 * BLOCK_POSTS;

/// The number of most recently recorded posts that are always in the list.
pub const LISTED_POSTS_MIN: usize = LISTED_POSTS_MAX - BLOCK_POSTS;

/// A device's read mark, and the posts that it read last.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reading {
    up_to: EventOrder,
    /// Posts up to this time may have been read without being listed.
    unlisted_until: UnixMs,
    /// How many posts have left the list.
    dropped: u64,
    /// In the order of reading.
    blocks: Vec<Block>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Block {
    /// The time of the newest of these posts.
    until: UnixMs,
    /// The first four bytes of each id.
    posts: Vec<u32>,
}

impl Reading {
    /// A read mark without a list, which covers every post up to it.
    pub fn of_mark(mark: EventOrder) -> Self {
        Self::new(mark, mark.at())
    }

    /// The first reading of a device, which has just moved its mark from `earlier` to `up_to`.
    pub fn first(earlier: Option<EventOrder>, up_to: EventOrder) -> Self {
        Self::new(up_to, earlier.map_or(UnixMs(0), |mark| mark.at()))
    }

    fn new(up_to: EventOrder, unlisted_until: UnixMs) -> Self {
        Self {
            up_to,
            unlisted_until,
            dropped: 0,
            blocks: Vec::new(),
        }
    }

    /// Records the new mark, and the posts that were read, oldest first. Of many posts, the newest
    /// [`LISTED_POSTS_MAX`] and one more are enough.
    pub fn record(&mut self, up_to: EventOrder, read: &[EventOrder]) {
        self.up_to = up_to;
        for post in read {
            let last = self.blocks.pop_if(|last| last.posts.len() < BLOCK_POSTS);
            let mut block = last.unwrap_or_default();
            block.until = block.until.max(post.at());
            block.posts.push(short_id(post.id));
            self.blocks.push(block);
        }
        while self.listed() > LISTED_POSTS_MAX {
            let oldest = self.blocks.remove(0);
            self.unlisted_until = self.unlisted_until.max(oldest.until);
            self.dropped = self.dropped.saturating_add(oldest.posts.len() as u64);
        }
    }

    /// Whether this post is among those that were read last.
    pub fn lists(&self, post: EventId) -> bool {
        let post = short_id(post);
        self.blocks.iter().any(|block| block.posts.contains(&post))
    }

    /// The read mark. If it is dated ahead, a mark at the newest listed post takes its place.
    pub fn mark(&self, now: UnixMs) -> Option<EventOrder> {
        if !self.up_to.at().is_ahead_of(now) {
            return Some(self.up_to);
        }
        let newest = self.blocks.iter().map(|block| block.until).max()?;
        let mark = EventOrder {
            created_at: newest.secs(),
            ms: newest.subsec_ms(),
            id: EventId([u8::MAX; 32]),
        };
        (!newest.is_ahead_of(now)).then_some(mark)
    }

    /// Posts up to this time may have been read without being listed.
    pub fn unlisted_until(&self) -> UnixMs {
        self.unlisted_until
    }

    /// Returns the time before which another device must treat all posts as read, because it has
    /// missed a part of the list. `mark` is that device's read mark, and `earlier` is the last
    /// reading that it received from this reading's device.
    pub fn missed_before(
        &self,
        earlier: Option<&Self>,
        mark: Option<EventOrder>,
        now: UnixMs,
    ) -> Option<UnixMs> {
        let known = earlier.map_or(0, |it| it.dropped.saturating_add(it.listed() as u64));
        let is_behind = mark.map_or(UnixMs(0), |mark| mark.at()) < self.unlisted_until;
        let has_missed = self.dropped > known || is_behind;
        (has_missed && !self.unlisted_until.is_ahead_of(now))
            .then(|| UnixMs(self.unlisted_until.0 + 1))
    }

    fn listed(&self) -> usize {
        self.blocks.iter().map(|block| block.posts.len()).sum()
    }
}

fn short_id(EventId([a, b, c, d, ..]): EventId) -> u32 {
    u32::from_be_bytes([a, b, c, d])
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: UnixMs = UnixMs(1_000_000);

    /// The post of this second.
    fn post(second: u8) -> EventOrder {
        EventOrder {
            created_at: second.into(),
            ms: 0,
            id: EventId([second; 32]),
        }
    }

    fn read_up_to(last: u8) -> Reading {
        let mut reading = Reading::first(None, post(last));
        reading.record(post(last), &Vec::from_iter((1..=last).map(post)));
        reading
    }

    #[test]
    fn the_oldest_block_leaves_a_full_list() {
        assert!(read_up_to(128).lists(post(1).id));
        let reading = read_up_to(129);
        let listed = [32, 33, 129, 130].map(|second| reading.lists(post(second).id));
        assert_eq!(listed, [false, true, true, false]);
        assert_eq!(reading.unlisted_until(), post(32).at());
    }

    #[test]
    fn only_a_device_that_missed_a_part_of_the_list_takes_unlisted_posts_for_read() {
        let reading = read_up_to(129);
        let missed =
            |earlier: u8| reading.missed_before(Some(&read_up_to(earlier)), Some(post(200)), NOW);
        assert_eq!(missed(32), None);
        assert_eq!(missed(31), Some(UnixMs(32_001)));
    }

    #[test]
    fn a_mark_without_a_list_covers_all_posts_for_a_device_behind_it() {
        let reading = Reading::of_mark(post(5));
        let missed = |mark: u8| reading.missed_before(None, Some(post(mark)), NOW);
        assert_eq!([missed(4), missed(5)], [Some(UnixMs(5_001)), None]);
    }

    #[test]
    fn a_mark_that_is_dated_ahead_is_not_trusted() {
        let ahead = EventOrder {
            created_at: 1 << 40,
            ..post(9)
        };
        let bare = Reading::of_mark(ahead);
        assert_eq!(bare.mark(NOW), None);
        assert_eq!(bare.missed_before(None, None, NOW), None);
        let mut reading = read_up_to(3);
        reading.record(ahead, &[]);
        assert_eq!(reading.mark(NOW).map(|it| it.at()), Some(post(3).at()));
    }
}
