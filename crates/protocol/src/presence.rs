//! Who is online, who is typing and who has read what in one private topic.
//!
//! Pure: frames, keys and the time in, frames out. `links` knows which devices are online, a `lease` whose
//! users type or are active, and `reading` the read marks. Must never serve as proof of anything: any member can falsify these hints.

mod lease;
mod links;
mod reading;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use kukuri_domain::{
    AuthorId, Now, PeerId,
    limits::{ACTIVE_MS, EVENT_FUTURE_MS_MAX, TYPING_MS},
    wire::{PresenceBody, PresenceFrame, ReadMark},
};

use lease::Lease;
use links::Links;
use reading::Reading;

/// Least time between two frames while the user types.
const TYPING_EVERY_MS: u64 = 2_000;

/// Least time between two frames while the user is active.
const ACTIVE_EVERY_MS: u64 = 30_000;

/// The delays after which a device that has come online is sent what it missed. There are two,
/// because gossip may lose the first frame.
const CATCH_UP_AFTER_MS: [u64; 2] = [500, 5_000];

/// How long gossip may hold a frame back. After that a lower sequence number counts too, because the sender
/// may have started again with an earlier clock.
const REORDER_MS: u64 = 10_000;

/// The presence of a topic's devices, as one of them sees it. Call [`poll`](Self::poll) after each change.
#[derive(Debug)]
pub struct Presence {
    local: PeerId,
    sequence: u64,
    links: Links,
    typing: Lease,
    activity: Lease,
    reading: Reading,
    /// The member devices with their people.
    people: BTreeSet<(PeerId, AuthorId)>,
    /// The devices that were online at the last poll.
    online: BTreeSet<PeerId>,
    /// The pending catch-ups, each with its time and the device that it is for.
    catch_ups: BTreeSet<(u64, PeerId)>,
}

/// The sequence number of a frame, and when it came.
#[derive(Debug, Clone, Copy)]
struct Stamp {
    sequence: u64,
    at_ms: u64,
}

impl Stamp {
    fn replaces(self, earlier: Self) -> bool {
        self.sequence > earlier.sequence || self.at_ms >= earlier.at_ms + REORDER_MS
    }
}

impl Presence {
    /// The presence that the device `local` sees before it has heard of any other.
    pub fn new(local: PeerId) -> Self {
        Self {
            local,
            sequence: 0,
            links: Links::new(local),
            typing: Lease::new(TYPING_MS, TYPING_EVERY_MS),
            activity: Lease::new(ACTIVE_MS, ACTIVE_EVERY_MS),
            reading: Reading::default(),
            people: BTreeSet::new(),
            online: BTreeSet::new(),
            catch_ups: BTreeSet::new(),
        }
    }

    /// Sets the topic's member devices and this device's gossip neighbours.
    pub fn set_peers(
        &mut self,
        members: BTreeSet<PeerId>,
        neighbours: &BTreeSet<PeerId>,
        now: Now,
    ) {
        self.links.set_peers(members, neighbours, now.mono_ms);
    }

    /// Sets the person of each member device. Read marks count only between these people.
    pub fn set_people(&mut self, people: BTreeSet<(PeerId, AuthorId)>) {
        self.people = people;
    }

    /// Repeats this device's links, for the members of a new epoch.
    pub fn announce(&mut self, now: Now) {
        self.links.announce(now.mono_ms);
    }

    /// Takes a frame of another device.
    pub fn receive(&mut self, frame: PresenceFrame, now: Now) {
        if !self.links.is_member(frame.device) {
            return;
        }
        let stamp = Stamp {
            sequence: frame.sequence,
            at_ms: now.mono_ms,
        };
        match frame.body {
            PresenceBody::Links { neighbours, asks } => {
                self.links.receive(frame.device, stamp, neighbours, asks);
            }
            PresenceBody::Typing { for_ms } => self.typing.receive(frame.device, stamp, for_ms),
            PresenceBody::Active { for_ms } => self.activity.receive(frame.device, stamp, for_ms),
            PresenceBody::Read { marks } => self.merge_marks(marks, false, now),
        }
    }

    /// The user pressed a key, or with `false` has emptied the field.
    pub fn set_typing(&mut self, is_typing: bool, now: Now) {
        let for_ms = if is_typing { TYPING_MS } else { 0 };
        let ends_ms = now.mono_ms + u64::from(for_ms);
        self.typing.set_end(ends_ms, now.mono_ms);
    }

    /// Sets until when the user is active, in monotonic milliseconds.
    pub fn set_active_until(&mut self, until_ms: u64, now: Now) {
        self.activity.set_end(until_ms, now.mono_ms);
    }

    /// The user has read. Broadcasts the marks that have moved.
    pub fn mark_read(&mut self, marks: Vec<ReadMark>, now: Now) {
        self.merge_marks(marks, true, now);
    }

    /// Takes the read marks of an earlier run.
    pub fn restore_marks(&mut self, marks: Vec<ReadMark>) {
        for mark in marks {
            self.reading.merge(mark, false);
        }
    }

    /// All read marks that this device knows.
    pub fn read_marks(&self) -> impl Iterator<Item = ReadMark> {
        self.reading.marks()
    }

    /// Updates who is online and typing, and returns the frames that are due.
    pub fn poll(&mut self, now: Now) -> Vec<PresenceFrame> {
        let links = self.links.poll(now.mono_ms);
        let catches_up = self.catch_up(now.mono_ms);
        let typing = self.typing.poll(now.mono_ms, false);
        let active = self.activity.poll(now.mono_ms, catches_up);
        let due = links
            .into_iter()
            .chain(typing.map(|for_ms| PresenceBody::Typing { for_ms }))
            .chain(active.map(|for_ms| PresenceBody::Active { for_ms }))
            .chain(self.reading.poll());
        due.map(|body| self.frame(body, now)).collect()
    }

    /// When to poll again, in monotonic milliseconds.
    pub fn next_poll_ms(&self, now: Now) -> Option<u64> {
        let links = self.links.deadlines();
        let deadlines = links
            .chain(self.typing.deadlines())
            .chain(self.activity.deadlines())
            .chain(self.catch_ups.iter().map(|(at_ms, _)| *at_ms));
        deadlines.filter(|at_ms| *at_ms > now.mono_ms).min()
    }

    /// Whether another member device is online.
    pub fn is_online(&self, device: PeerId) -> bool {
        self.links.is_online(device)
    }

    /// Whether the user of another member device is typing.
    pub fn is_typing(&self, device: PeerId, now: Now) -> bool {
        self.is_online(device) && self.typing.is_running(device, now.mono_ms)
    }

    /// Whether the user of another member device is using kukuri.
    pub fn is_active(&self, device: PeerId, now: Now) -> bool {
        self.is_online(device) && self.activity.is_running(device, now.mono_ms)
    }

    fn merge_marks(&mut self, marks: Vec<ReadMark>, sends: bool, now: Now) {
        let members = BTreeSet::from_iter(self.people.iter().map(|(_, person)| *person));
        // Ignore a mark that is later than any post can be, because it would cover future posts.
        let latest = now.unix.0.saturating_add(EVENT_FUTURE_MS_MAX);
        for mark in marks {
            let are_members = members.contains(&mark.reader) && members.contains(&mark.author);
            if are_members && mark.reader != mark.author && mark.until.0 <= latest {
                self.reading.merge(mark, sends);
            }
        }
    }

    /// Queues the read marks for devices that have come online. Returns whether any catch-up was
    /// due.
    ///
    /// Each reader repeats their mark for the newcomer's posts. A neighbour also sends the marks of
    /// absent readers, and all marks of its own user, which the newcomer then keeps for absent
    /// authors.
    fn catch_up(&mut self, now_ms: u64) -> bool {
        let before = std::mem::replace(&mut self.online, self.links.online());
        if self.activity.is_own_running(now_ms) || self.reading.marks().next().is_some() {
            for &device in self.online.difference(&before) {
                let turns = CATCH_UP_AFTER_MS.map(|after_ms| (now_ms + after_ms, device));
                self.catch_ups.extend(turns);
            }
        }
        let later = self.catch_ups.split_off(&(now_ms + 1, PeerId([0; 32])));
        let due = std::mem::replace(&mut self.catch_ups, later);
        for &(_, device) in &due {
            let is_neighbour = self.links.is_neighbour(device);
            self.reading.repeat(|reader, author| {
                let is_own = self.people.contains(&(self.local, reader));
                let is_theirs = self.people.contains(&(device, author));
                if is_neighbour {
                    is_own || is_theirs
                } else {
                    is_own && is_theirs
                }
            });
        }
        !due.is_empty()
    }

    fn frame(&mut self, body: PresenceBody, now: Now) -> PresenceFrame {
        // The wall clock keeps the numbers growing over a restart.
        self.sequence = now.unix.0.max(self.sequence + 1);
        PresenceFrame {
            device: self.local,
            sequence: self.sequence,
            body,
        }
    }
}
