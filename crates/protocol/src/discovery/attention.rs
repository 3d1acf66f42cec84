//! Whether somebody looks at the topic, and how seldom it looks for members while nobody does.
//!
//! Owns when attention begins and ends, and what changes then. Must never end the search: the node
//! still looks for members and publishes its record, so that new members find it.

use kukuri_domain::{Now, PeerId, peer::SourceKind};
use rand::RngExt as _;

use super::{Discovery, Effect, Timer};
use crate::schedule::Turn;

/// How long a topic counts as looked at after somebody joined it, read it or wrote to it. The window
/// asks for the topic that it shows every half minute at least.
const LOOKED_AT_MS: u64 = 45_000;

/// Longest time between two looks at the DHT by a lonely topic that nobody looks at, as long as all
/// topics of the node have their turns by then. Each waits for half of it at least.
const SELDOM_MS: u64 = 2 * 60_000;

/// The same after the first look that follows the start of the node: members that start at the same
/// time miss each other's first record.
const SELDOM_AT_FIRST_MS: u64 = 30_000;

/// Pause after a failure. When the DHT can be reached again the topic is told.
const SELDOM_RETRY_MS: u64 = 30_000;

/// How long the first record waits for the first look.
const FIRST_RECORD_MS: u64 = 2_000;

/// In a topic that nobody looks at, each of up to so many members publishes every other minute.
/// With more members, the records that they publish with their ticks are enough.
const MEMBERS_FEW: usize = 6;

/// Our record is put into the next minute's slot at any time before this second of a minute, so that
/// it is there when the minute begins.
const NEXT_SLOT_UNTIL_MS: u64 = 55_000;

/// Whether somebody looks at the topic, and how it publishes while nobody does.
#[derive(Debug, Default)]
pub(super) struct Attention {
    has_listener: bool,
    until_ms: u64,
    /// Whether somebody looked at the topic when the policy took its last input.
    pub(super) was_there: bool,
    /// Whether the next look without attention is the first since the start.
    is_first_look: bool,
    /// Whether the next record without attention is the first.
    is_first_record: bool,
    /// Whether the next record has a turn already.
    pub(super) has_rhythm: bool,
}

impl Discovery {
    /// Whether somebody listens to the topic, or has used it lately.
    pub fn is_looked_at(&self, now: Now) -> bool {
        self.attention.has_listener || now.mono_ms < self.attention.until_ms
    }

    /// Somebody joined the topic, opened it, read it or wrote to it.
    pub(super) fn on_looked_at(&mut self, now: Now) {
        self.attention.until_ms = now.mono_ms + LOOKED_AT_MS;
    }

    /// Somebody listens to the topic, or the last one who did has gone.
    pub(super) fn on_listeners(&mut self, are_there: bool, now: Now) {
        if self.attention.has_listener && !are_there {
            self.on_looked_at(now);
        }
        self.attention.has_listener = are_there;
    }

    /// Changes the pace when attention has begun or ended since the last time.
    pub(super) fn record_attention(&mut self, now: Now, out: &mut Vec<Effect>) {
        let is_there = self.is_looked_at(now);
        if std::mem::replace(&mut self.attention.was_there, is_there) == is_there {
            return;
        }
        if is_there {
            self.look_now(now, out);
        } else {
            self.attention.is_first_look = false;
            self.begin_seldom(now, out);
        }
    }

    /// Attention has just ended. Others still read our latest record for a while.
    fn begin_seldom(&mut self, now: Now, out: &mut Vec<Effect>) {
        if !self.settings.is_enabled(SourceKind::Dht) {
            return;
        }
        self.attention.is_first_record = true;
        // The first look and the first record may still wait for their turn.
        if !self.is_first_look {
            self.await_next_slot(0, now, out);
        }
        if !self.is_alone() {
            self.await_seldom_tick(out);
        } else if !self.is_first_look {
            self.await_seldom_look(out);
        }
    }

    /// Looks and publishes as soon as there is a turn: the node has started, its network has
    /// changed, or the last neighbour is gone, and other topics have the same to do. `record` is the
    /// turn of the first record: after a start nobody may know of this member any more.
    pub(super) fn start_seldom(&mut self, record: Turn, out: &mut Vec<Effect>) {
        if !self.settings.is_enabled(SourceKind::Dht) {
            return;
        }
        self.attention.is_first_look = true;
        self.attention.is_first_record = true;
        self.attention.has_rhythm = true;
        out.push(Effect::AwaitTurn {
            timer: Timer::Search(SourceKind::Dht),
            turn: Turn::Seldom,
            after_ms: 0,
        });
        // The look comes first where there are few topics.
        self.await_first_record(record, out);
    }

    fn await_first_record(&self, turn: Turn, out: &mut Vec<Effect>) {
        out.push(Effect::AwaitTurn {
            timer: Timer::Announce,
            turn,
            after_ms: FIRST_RECORD_MS,
        });
    }

    /// The first neighbour has come before the first record. The members who are there are found
    /// already, so topics without neighbours go first.
    pub(super) fn publish_later(&mut self, now: Now, out: &mut Vec<Effect>) {
        let waits = self.attention.is_first_record && self.attention.has_rhythm;
        if waits && !self.is_looked_at(now) && self.settings.is_enabled(SourceKind::Dht) {
            self.await_first_record(Turn::Announce, out);
        }
    }

    /// Everybody is looked for at once.
    fn look_now(&mut self, now: Now, out: &mut Vec<Effect>) {
        self.attention.has_rhythm = false;
        self.searches.reset();
        if !self.is_alone() {
            self.on_rendezvous(now, out);
            return;
        }
        for source in [SourceKind::Known, SourceKind::Manual] {
            self.search(source, now, out);
        }
        self.look_first(out);
        self.await_bootstrap(out);
    }

    /// The next look of a lonely topic at the DHT.
    pub(super) fn await_seldom_look(&mut self, out: &mut Vec<Effect>) {
        let longest_ms = if std::mem::take(&mut self.attention.is_first_look) {
            SELDOM_AT_FIRST_MS
        } else {
            SELDOM_MS
        };
        out.push(Effect::AwaitTurn {
            timer: Timer::Search(SourceKind::Dht),
            turn: Turn::Seldom,
            after_ms: self.rng.random_range(longest_ms / 2..=longest_ms),
        });
    }

    /// The next look of a topic with neighbours.
    pub(super) fn await_seldom_tick(&mut self, out: &mut Vec<Effect>) {
        let after_ms = self.spread(self.settings.republish_ms, 0.2);
        out.push(Effect::AwaitTurn {
            timer: Timer::Rendezvous,
            turn: Turn::Seldom,
            after_ms,
        });
    }

    /// After a failure.
    pub(super) fn retry_seldom(&mut self, timer: Timer, turn: Turn, out: &mut Vec<Effect>) {
        let after_ms = self.spread(SELDOM_RETRY_MS, 0.2);
        out.push(Effect::AwaitTurn {
            timer,
            turn,
            after_ms,
        });
    }

    /// Whether records are published in a rhythm of their own, apart from the looks.
    pub(super) fn publishes_seldom(&self, now: Now) -> bool {
        !self.is_looked_at(now) && self.members() <= MEMBERS_FEW
    }

    /// Begins that rhythm if it stood still because there were more members.
    pub(super) fn keep_publishing(&mut self, now: Now, out: &mut Vec<Effect>) {
        if self.publishes_seldom(now) && !self.attention.has_rhythm {
            self.await_next_slot(0, now, out);
        }
    }

    /// Publishes for the next minute, every other minute: readers look at the last minute, too.
    pub(super) fn announce_seldom(&mut self, now: Now, out: &mut Vec<Effect>) {
        self.forget_minutes(now);
        if self.publishes_for_neighbours() {
            self.announce(now.unix.minute() + 1, now, out);
        }
        // Of topics that were left alone at the same time some go on with the odd minutes.
        let is_first = std::mem::take(&mut self.attention.is_first_record);
        let minutes = if is_first && self.rng.random() { 1 } else { 2 };
        self.await_next_slot(minutes, now, out);
    }

    /// A record names the neighbours, too. So one of them publishes for all, in each topic another one:
    /// whose id is nearest to that of the topic. Who has other neighbours may publish as well.
    fn publishes_for_neighbours(&self) -> bool {
        let distance = |peer: &PeerId| -> [u8; 32] {
            std::array::from_fn(|index| peer.0[index] ^ self.topic.0[index])
        };
        let own = distance(&self.local);
        self.neighbours.keys().all(|peer| own < distance(peer))
    }

    /// A turn to publish at some time of the minute that is so many from now.
    fn await_next_slot(&mut self, minutes: u64, now: Now, out: &mut Vec<Effect>) {
        self.attention.has_rhythm = true;
        let passed_ms = now.unix.0 % 60_000;
        let from_ms = if minutes == 0 { passed_ms } else { 0 };
        let at_ms = self
            .rng
            .random_range(from_ms..=NEXT_SLOT_UNTIL_MS.max(from_ms));
        out.push(Effect::AwaitTurn {
            timer: Timer::Announce,
            turn: Turn::Announce,
            after_ms: minutes * 60_000 + at_ms - passed_ms,
        });
    }
}
