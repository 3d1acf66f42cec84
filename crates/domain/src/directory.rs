//! The directory of a topic's members in the DHT: slots in which the latest record wins.
//!
//! Owns which slots there are at a time, which of them a member writes and a reader asks, the keys
//! of a slot, the record's bytes, and how records become one. Must never read a clock, draw a
//! nonce or talk to the DHT. The adapter does, and puts each record with the time in milliseconds
//! as its sequence number.

use std::{cmp::Reverse, collections::BTreeMap};

use chacha20poly1305::{KeyInit as _, XChaCha20Poly1305, XNonce, aead::Aead as _};
use serde::{Deserialize, Serialize};

use crate::{
    codec::{FrameError, decode_versioned, encode_body},
    limits::{DIRECTORY_MEMBERS_MAX, DIRECTORY_UNSEEN_MINUTES_MAX},
    peer::PeerId,
    time::UnixMs,
    topic::{DirectoryKey, keyed},
};

/// Minutes for which one set of slots stands.
pub const WINDOW_MINUTES: u64 = 30;

/// Slots of a window. All members use the first; the others are for when nothing can be put into it
/// any more.
pub const SLOTS_PER_WINDOW: u8 = 4;

/// Version of the record.
pub const DIRECTORY_VERSION: u8 = 1;

/// A record with so many members seen lately needs no further one. Members of a large topic would
/// otherwise push each other out all the time.
const MEMBERS_ENOUGH: usize = DIRECTORY_MEMBERS_MAX / 2;

/// Minutes that count as lately.
const LATELY_MINUTES: u64 = 10;

/// Bytes of the nonce before a sealed record.
const NONCE_BYTES: usize = 24;

/// One place in the DHT.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Slot {
    /// Whole windows since the Unix epoch.
    pub window: u64,
    /// Which of the window's slots.
    pub number: u8,
}

impl Slot {
    /// The slot in which members are listed now.
    pub fn first(now: UnixMs) -> Self {
        Self {
            window: window(now),
            number: 0,
        }
    }

    /// The first slot of the window after this one.
    pub fn in_next_window(self) -> Self {
        Self {
            window: self.window + 1,
            number: 0,
        }
    }

    /// When its window begins.
    pub fn start(self) -> UnixMs {
        UnixMs(self.window * WINDOW_MINUTES * 60_000)
    }

    /// The slot that members use when this one is closed: its record has the greatest sequence
    /// number, so that none can follow. Everybody who knows the topic can close a slot.
    pub fn next(self) -> Option<Self> {
        let number = self.number + 1;
        (number < SLOTS_PER_WINDOW).then_some(Self { number, ..self })
    }
}

/// The slots that one search asks: that of this window, and that of the neighbouring one that is
/// nearer in time, or of the other one where `farther` is set. Members whose clocks are up to half
/// a window apart find each other by the nearer one, up to a whole window by both.
pub fn slots_to_read(now: UnixMs, farther: bool) -> [Slot; 2] {
    let this = Slot::first(now);
    let is_first_half = now.minute() % WINDOW_MINUTES < WINDOW_MINUTES / 2;
    let window = if is_first_half == farther {
        this.window + 1
    } else {
        this.window.saturating_sub(1)
    };
    [this, Slot { window, number: 0 }]
}

fn window(now: UnixMs) -> u64 {
    now.minute() / WINDOW_MINUTES
}

/// The keys that sign and seal the records of one slot. They derive from the topic's directory key.
#[derive(derive_more::Debug)]
#[debug("SlotKeys(..)")]
pub struct SlotKeys {
    signing_seed: [u8; 32],
    sealing_key: [u8; 32],
}

impl SlotKeys {
    /// Derives them.
    pub fn derive(key: &DirectoryKey, slot: Slot) -> Self {
        let parts: [&[u8]; 2] = [&slot.window.to_be_bytes(), &[slot.number]];
        Self {
            signing_seed: keyed(key.expose(), b"sign", &parts),
            sealing_key: keyed(key.expose(), b"seal", &parts),
        }
    }

    /// Seed of the ed25519 key under which the DHT holds the slot.
    pub fn signing_seed(&self) -> &[u8; 32] {
        &self.signing_seed
    }

    /// Seals a record; `nonce` is drawn anew for each.
    pub fn seal(&self, directory: &Directory, nonce: [u8; NONCE_BYTES]) -> Vec<u8> {
        self.seal_bytes(&directory.encode(), nonce)
    }

    /// Like [`seal`](Self::seal), for an encoded record of any kind.
    pub fn seal_bytes(&self, plain: &[u8], nonce: [u8; NONCE_BYTES]) -> Vec<u8> {
        let sealed = self
            .cipher()
            .encrypt(&XNonce::from(nonce), plain)
            .expect("a record is far shorter than the cipher's limit");
        [nonce.as_slice(), &sealed].concat()
    }

    /// Reads what was found in the slot.
    ///
    /// # Errors
    /// [`FrameError::Foreign`] when it was not sealed with the slot's key, otherwise what is wrong
    /// with the record.
    pub fn open(&self, bytes: &[u8]) -> Result<Directory, FrameError> {
        Directory::decode(&self.open_bytes(bytes)?)
    }

    /// Opens what [`seal_bytes`](Self::seal_bytes) sealed.
    ///
    /// # Errors
    /// [`FrameError::Foreign`] when it was not sealed with the slot's key, and
    /// [`FrameError::Malformed`] when it is shorter than a nonce.
    pub fn open_bytes(&self, bytes: &[u8]) -> Result<Vec<u8>, FrameError> {
        let (nonce, sealed) = bytes
            .split_first_chunk::<NONCE_BYTES>()
            .ok_or(FrameError::Malformed)?;
        self.cipher()
            .decrypt(&XNonce::from(*nonce), sealed)
            .map_err(|_| FrameError::Foreign)
    }

    fn cipher(&self) -> XChaCha20Poly1305 {
        XChaCha20Poly1305::new(&self.sealing_key.into())
    }
}

/// The record's form on the network.
#[derive(Serialize, Deserialize)]
struct Body {
    members: Vec<([u8; 32], u64)>,
}

/// A member, and when it was last known to be there.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Seen {
    /// Who.
    pub peer: PeerId,
    /// Whole minutes since the Unix epoch, by the clock of the member who recorded it.
    pub minute: u64,
}

impl Seen {
    /// Whether the member is still worth a dial. A time in the future is that of a fast clock.
    pub fn is_recent(&self, now: UnixMs) -> bool {
        now.minute().saturating_sub(self.minute) <= DIRECTORY_UNSEEN_MINUTES_MAX
    }
}

/// One record: members of the topic, those first that were seen last.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Directory {
    /// At most [`DIRECTORY_MEMBERS_MAX`].
    pub members: Vec<Seen>,
}

impl Directory {
    /// What `own` writes after it has read `found`: itself, its neighbours, and of all others those
    /// who were seen last. Nobody was seen later than now, so that a fast clock keeps no place.
    pub fn merge(
        found: impl IntoIterator<Item = Seen>,
        own: PeerId,
        neighbours: &[PeerId],
        now: UnixMs,
    ) -> Self {
        let minute = now.minute();
        let mut latest: BTreeMap<PeerId, u64> = BTreeMap::new();
        for seen in found.into_iter().filter(|seen| seen.is_recent(now)) {
            let known = latest.entry(seen.peer).or_default();
            *known = seen.minute.min(minute).max(*known);
        }
        latest.extend(neighbours.iter().map(|peer| (*peer, minute)));
        latest.remove(&own);
        let mut members: Vec<Seen> = latest
            .into_iter()
            .map(|(peer, minute)| Seen { peer, minute })
            .collect();
        // Of those who were seen in the same minute each writer prefers others.
        members.sort_by_key(|seen| (Reverse(seen.minute), distance(&seen.peer, &own)));
        members.truncate(DIRECTORY_MEMBERS_MAX - 1);
        members.insert(0, Seen { peer: own, minute });
        Self { members }
    }

    /// Dates the only member of a record at the middle of the slot's window, unless it was seen later. It then counts as
    /// recent for the whole window, also for a reader whose clock is half a window ahead.
    #[must_use]
    pub fn lasting_through(mut self, slot: Slot) -> Self {
        if let [only] = self.members.as_mut_slice() {
            only.minute = only.minute.max(slot.start().minute() + WINDOW_MINUTES / 2);
        }
        self
    }

    /// The record before it is sealed: version, body.
    pub fn encode(&self) -> Vec<u8> {
        let members = self.members.iter();
        let members = members.map(|seen| (seen.peer.0, seen.minute)).collect();
        encode_body(&[DIRECTORY_VERSION], &Body { members })
    }

    /// Reads an opened record. Everybody who knows the topic can seal anything.
    ///
    /// # Errors
    /// [`FrameError`], never `Foreign`.
    pub fn decode(plain: &[u8]) -> Result<Self, FrameError> {
        let Body { members } = decode_versioned(DIRECTORY_VERSION, plain)?;
        if members.len() > DIRECTORY_MEMBERS_MAX {
            return Err(FrameError::Malformed);
        }
        let members = members.into_iter().map(|(peer, minute)| Seen {
            peer: PeerId(peer),
            minute,
        });
        Ok(Self {
            members: members.collect(),
        })
    }

    /// Whether a newcomer finds enough members here without one more.
    pub fn is_enough(&self, now: UnixMs) -> bool {
        let minute = now.minute();
        let lately = |seen: &&Seen| minute.saturating_sub(seen.minute) <= LATELY_MINUTES;
        self.members.iter().filter(lately).count() >= MEMBERS_ENOUGH
    }

    /// When a member was seen, if it is listed.
    pub fn seen(&self, peer: &PeerId) -> Option<u64> {
        let listed = self.members.iter().find(|seen| seen.peer == *peer);
        listed.map(|seen| seen.minute)
    }
}

fn distance(a: &PeerId, b: &PeerId) -> [u8; 32] {
    std::array::from_fn(|index| a.0[index] ^ b.0[index])
}

#[cfg(test)]
mod tests {
    use proptest::{collection::vec, prelude::*};

    use super::*;
    use crate::topic::TopicKeys;

    const NOW: UnixMs = UnixMs(30_000_000 * 60_000 + 59_999);

    fn peer(n: u8) -> PeerId {
        PeerId([n; 32])
    }

    fn seen(n: u8, minutes_ago: u64) -> Seen {
        Seen {
            peer: peer(n),
            minute: NOW.minute() - minutes_ago,
        }
    }

    fn keys() -> SlotKeys {
        let topic = TopicKeys::public("lobby".parse().expect("a name"));
        SlotKeys::derive(&topic.directory_key, Slot::first(NOW))
    }

    fn full() -> Directory {
        let neighbours: Vec<PeerId> = (1..60).map(peer).collect();
        Directory::merge([], peer(0), &neighbours, NOW)
    }

    #[test]
    fn a_full_record_fits_into_an_item_of_the_dht() {
        let sealed = keys().seal(&full(), [7; NONCE_BYTES]);
        assert_eq!(full().members.len(), DIRECTORY_MEMBERS_MAX);
        assert!(
            format!("{}:", sealed.len()).len() + sealed.len() < 1_000,
            "{}",
            sealed.len()
        );
        assert_eq!(keys().open(&sealed), Ok(full()));
    }

    #[test]
    fn a_writer_stays_with_those_who_were_seen_last() {
        let found = (1..=25).map(|n| seen(n, u64::from(n)));
        let merged = Directory::merge(found.chain([seen(3, 0)]), peer(99), &[peer(25)], NOW);
        let ids: Vec<u8> = merged.members.iter().map(|seen| seen.peer.0[0]).collect();
        assert_eq!(ids[0], 99);
        assert_eq!(ids.len(), DIRECTORY_MEMBERS_MAX);
        assert_eq!(merged.seen(&peer(25)), Some(NOW.minute()), "a neighbour");
        assert_eq!(merged.seen(&peer(3)), Some(NOW.minute()), "the later time");
        assert!(merged.seen(&peer(18)).is_some());
        assert_eq!(merged.seen(&peer(19)), None, "{ids:?}");
    }

    #[test]
    fn the_dead_leave_and_a_fast_clock_keeps_no_place() {
        let fast = Seen {
            peer: peer(2),
            minute: NOW.minute() + 500_000,
        };
        let merged = Directory::merge([seen(1, 31), fast, seen(3, 30)], peer(9), &[], NOW);
        assert_eq!(merged.seen(&peer(1)), None);
        assert_eq!(merged.seen(&peer(2)), Some(NOW.minute()));
        assert!(merged.seen(&peer(3)).is_some());
    }

    #[test]
    fn clocks_that_are_a_quarter_of_an_hour_apart_share_a_slot_at_every_time() {
        for minute in 0..WINDOW_MINUTES {
            let at = |minutes: u64| UnixMs((30_000_000 + minutes) * 60_000);
            let slow = at(minute);
            let fast = at(minute + 15);
            assert!(slots_to_read(slow, false).contains(&Slot::first(fast)));
            assert!(slots_to_read(fast, false).contains(&Slot::first(slow)));
            // Both together reach everybody who is up to half an hour off.
            for off in 0..=WINDOW_MINUTES {
                let written = Slot::first(at(minute + off));
                let asked = [false, true].map(|farther| slots_to_read(slow, farther));
                assert!(
                    asked.as_flattened().contains(&written),
                    "{minute} and {off} minutes"
                );
            }
        }
    }

    #[test]
    fn a_closed_slot_leads_to_each_of_the_others() {
        let slots = std::iter::successors(Some(Slot::first(NOW)), |slot| slot.next());
        let numbers: Vec<u8> = slots.map(|slot| slot.number).collect();
        assert_eq!(numbers, [0, 1, 2, 3]);
    }

    #[test]
    fn enough_are_ten_who_were_seen_lately() {
        let members = |lately: u8, long_ago: u8| Directory {
            members: (0..lately)
                .map(|n| seen(n, 10))
                .chain((0..long_ago).map(|n| seen(n, 11)))
                .collect(),
        };
        assert!(members(10, 0).is_enough(NOW));
        assert!(!members(9, 11).is_enough(NOW));
    }

    #[test]
    fn each_defect_has_its_error() {
        let keys = keys();
        let sealed = keys.seal(&full(), [7; NONCE_BYTES]);
        let mut damaged = sealed.clone();
        damaged[40] ^= 1;
        let too_many = Body {
            members: vec![([1; 32], 1); DIRECTORY_MEMBERS_MAX + 1],
        };
        let cases = [
            (keys.open(b""), FrameError::Malformed),
            (keys.open(&sealed[..30]), FrameError::Foreign),
            (keys.open(&damaged), FrameError::Foreign),
            (Directory::decode(b""), FrameError::Malformed),
            (Directory::decode(&[9, 0]), FrameError::Version(9)),
            (Directory::decode(&[1, 0, 0]), FrameError::Malformed),
            (
                Directory::decode(&encode_body(&[1], &too_many)),
                FrameError::Malformed,
            ),
        ];
        for (opened, expected) in cases {
            assert_eq!(opened, Err(expected));
        }
    }

    proptest! {
        #[test]
        fn parser_directory_takes_any_bytes(bytes in vec(any::<u8>(), 0..1200)) {
            prop_assert!(keys().open(&bytes).is_err());
        }

        #[test]
        fn parser_directory_takes_any_plain_text(body in vec(any::<u8>(), 0..900)) {
            let plain = [&[DIRECTORY_VERSION][..], &body].concat();
            if let Ok(directory) = Directory::decode(&plain) {
                prop_assert!(directory.members.len() <= DIRECTORY_MEMBERS_MAX);
                let merged = Directory::merge(directory.members, peer(1), &[], NOW);
                prop_assert!(merged.members.len() <= DIRECTORY_MEMBERS_MAX);
                prop_assert_eq!(Directory::decode(&merged.encode()), Ok(merged));
            }
        }
    }
}
