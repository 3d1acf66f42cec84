//! Who is online and who is typing in one private topic.
//!
//! Pure: frames, keys and the time in, frames out. `links` knows which devices are online, and `typing` which
//! of them type. Must never serve as proof of anything: any member can falsify these hints.

mod links;
#[cfg(test)]
mod tests;
mod typing;

use std::collections::BTreeSet;

use kukuri_domain::{
    Now, PeerId,
    wire::{PresenceBody, PresenceFrame},
};

use links::Links;
use typing::Typing;

/// How long gossip may hold a frame back. After that a lower sequence number counts too, because the sender
/// may have started again with an earlier clock.
const REORDER_MS: u64 = 10_000;

/// The presence of a topic's devices, as one of them sees it. Call [`poll`](Self::poll) after each change.
#[derive(Debug)]
pub struct Presence {
    local: PeerId,
    sequence: u64,
    links: Links,
    typing: Typing,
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
            typing: Typing::default(),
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
        }
    }

    /// The user pressed a key, or with `false` has emptied the field.
    pub fn set_typing(&mut self, is_typing: bool, now: Now) {
        match is_typing {
            true => self.typing.press(now.mono_ms),
            false => self.typing.stop(now.mono_ms),
        }
    }

    /// Updates who is online and typing, and returns the frames that are due.
    pub fn poll(&mut self, now: Now) -> Vec<PresenceFrame> {
        let links = self.links.poll(now.mono_ms);
        let typing = self.typing.poll(now.mono_ms);
        let due = links.into_iter().chain(typing);
        due.map(|body| self.frame(body, now)).collect()
    }

    /// When to poll again, in monotonic milliseconds.
    pub fn next_poll_ms(&self, now: Now) -> Option<u64> {
        let links = self.links.deadlines();
        let deadlines = links.chain(self.typing.deadlines());
        deadlines.filter(|at_ms| *at_ms > now.mono_ms).min()
    }

    /// The frame to send before this device quits, if its neighbours cannot tell the others.
    pub fn goodbye(&mut self, now: Now) -> Option<PresenceFrame> {
        let body = self.links.goodbye()?;
        Some(self.frame(body, now))
    }

    /// Whether another member device is online.
    pub fn is_online(&self, device: PeerId) -> bool {
        self.links.is_online(device)
    }

    /// Whether the user of another member device is typing.
    pub fn is_typing(&self, device: PeerId, now: Now) -> bool {
        self.is_online(device) && self.typing.is_typing(device, now.mono_ms)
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
