//! Devices on a graph of links, with virtual time. Frames reach every device to which links lead.

use std::collections::BTreeMap;

use kukuri_domain::UnixMs;

use super::*;

const MINUTE_MS: u64 = 60_000;

fn peer(n: u8) -> PeerId {
    PeerId([n; 32])
}

struct Swarm {
    size: u8,
    /// The devices that the swarm runs. A test injects the frames of the others.
    devices: BTreeMap<u8, Presence>,
    links: BTreeSet<(u8, u8)>,
    now_ms: u64,
    loses_frames: bool,
    sent: usize,
}

impl Swarm {
    /// Devices 1 to `size` in a row, after they have settled. The swarm does not run the `scripted` ones.
    fn chain(size: u8, scripted: &[u8]) -> Self {
        let running = (1..=size).filter(|n| !scripted.contains(n));
        let mut swarm = Self {
            size,
            devices: running.map(|n| (n, Presence::new(peer(n)))).collect(),
            links: BTreeSet::new(),
            now_ms: 0,
            loses_frames: false,
            sent: 0,
        };
        for n in 1..size {
            swarm.set_link(n, n + 1, true);
        }
        swarm.run(20_000);
        swarm.sent = 0;
        swarm
    }

    fn now(&self) -> Now {
        Now {
            unix: UnixMs(1_700_000_000_000 + self.now_ms),
            mono_ms: self.now_ms,
        }
    }

    fn neighbours(&self, of: u8) -> impl Iterator<Item = u8> {
        let links = self.links.range((of, 0)..=(of, u8::MAX));
        links.map(|(_, other)| *other)
    }

    fn device(&mut self, n: u8) -> &mut Presence {
        self.devices.get_mut(&n).expect("a device that runs")
    }

    fn set_link(&mut self, a: u8, b: u8, is_up: bool) {
        for link in [(a, b), (b, a)] {
            if is_up {
                self.links.insert(link)
            } else {
                self.links.remove(&link)
            };
        }
        let now = self.now();
        let size = self.size;
        for n in [a, b] {
            let neighbours = self.neighbours(n).map(peer).collect();
            if let Some(device) = self.devices.get_mut(&n) {
                device.set_peers((1..=size).map(peer).collect(), &neighbours, now);
            }
        }
    }

    fn flood(&mut self, from: u8, frame: &PresenceFrame) {
        self.sent += 1;
        let mut reached = BTreeSet::new();
        let mut next = vec![from];
        let now = self.now();
        while let Some(n) = next.pop().filter(|_| !self.loses_frames) {
            if reached.insert(n) {
                next.extend(self.neighbours(n));
                if let Some(device) = self.devices.get_mut(&n) {
                    device.receive(frame.clone(), now);
                }
            }
        }
    }

    /// Advances only to the times for which a device asks, so a forgotten deadline shows.
    fn run(&mut self, ms: u64) {
        let end_ms = self.now_ms + ms;
        loop {
            let now = self.now();
            let mut frames = Vec::new();
            for (n, device) in &mut self.devices {
                frames.extend(device.poll(now).into_iter().map(|frame| (*n, frame)));
            }
            for (n, frame) in &frames {
                self.flood(*n, frame);
            }
            if frames.is_empty() {
                let deadlines = self.devices.values().filter_map(|it| it.next_poll_ms(now));
                let next_ms = deadlines.min().filter(|at_ms| *at_ms <= end_ms);
                self.now_ms = next_ms.unwrap_or(end_ms);
                if next_ms.is_none() {
                    return;
                }
            }
        }
    }

    fn online(&self, at: u8) -> Vec<u8> {
        let is_online = |n: &u8| self.devices[&at].is_online(peer(*n));
        (1..=self.size).filter(is_online).collect()
    }

    fn typing(&self, at: u8) -> Vec<u8> {
        let is_typing = |n: &u8| self.devices[&at].is_typing(peer(*n), self.now());
        (1..=self.size).filter(is_typing).collect()
    }

    fn set_typing(&mut self, n: u8, is_typing: bool) {
        let now = self.now();
        self.device(n).set_typing(is_typing, now);
    }

    fn inject(&mut self, to: u8, from: u8, sequence: u64, body: PresenceBody) {
        let device = peer(from);
        let now = self.now();
        let frame = PresenceFrame {
            device,
            sequence,
            body,
        };
        self.device(to).receive(frame, now);
        self.run(0);
    }
}

#[test]
fn a_far_device_comes_and_goes_within_two_seconds() {
    let mut swarm = Swarm::chain(5, &[]);
    assert_eq!(swarm.online(1), [2, 3, 4, 5]);
    swarm.set_link(3, 4, false);
    swarm.run(1_200);
    // 4 and 5 still name each other.
    assert_eq!((swarm.online(1), swarm.online(5)), (vec![2, 3], vec![4]));

    swarm.run(10 * MINUTE_MS);
    swarm.set_link(3, 4, true);
    swarm.run(2_000);
    assert_eq!(swarm.online(1), [2, 3, 4, 5]);
    assert_eq!(swarm.online(5), [1, 2, 3, 4]);
}

#[test]
fn a_device_that_starts_again_at_once_asks_for_the_links() {
    let mut swarm = Swarm::chain(4, &[]);
    swarm.devices.insert(1, Presence::new(peer(1)));
    swarm.set_link(1, 2, true);
    swarm.run(2_200);
    assert_eq!(swarm.online(1), [2, 3, 4]);
}

#[test]
fn a_device_without_neighbours_sees_nobody() {
    let mut swarm = Swarm::chain(4, &[]);
    assert_eq!(swarm.online(1), [2, 3, 4]);
    swarm.set_link(1, 2, false);
    swarm.run(1_000);
    assert_eq!(swarm.online(1), [0; 0]);
}

#[test]
fn a_replaced_neighbour_stays_online() {
    let mut swarm = Swarm::chain(3, &[]);
    swarm.set_link(2, 3, false);
    swarm.run(500);
    assert_eq!(swarm.online(1), [2, 3]);
    swarm.set_link(1, 3, true);
    swarm.run(MINUTE_MS);
    assert_eq!((swarm.online(1), swarm.online(2)), (vec![2, 3], vec![1, 3]));
}

#[test]
fn a_lost_report_is_repeated() {
    for (lost_ms, repaired_ms) in [(1_000, 4_000), (20_000, 6 * MINUTE_MS)] {
        let mut swarm = Swarm::chain(3, &[]);
        swarm.loses_frames = true;
        swarm.set_link(2, 3, false);
        swarm.run(lost_ms);
        assert_eq!(swarm.online(1), [2, 3]);
        swarm.loses_frames = false;
        swarm.run(repaired_ms - lost_ms);
        assert_eq!(swarm.online(1), [2]);
    }
}

#[test]
fn idle_devices_send_one_frame_in_five_minutes_and_two_send_none() {
    for (size, frames) in [(10, 120), (2, 0)] {
        let mut swarm = Swarm::chain(size, &[]);
        swarm.run(60 * MINUTE_MS);
        assert_eq!(swarm.sent, frames, "{size} devices");
        assert_eq!(swarm.online(1), Vec::from_iter(2..=size));
    }
}

#[test]
fn a_removed_device_is_neither_online_nor_a_link() {
    let mut swarm = Swarm::chain(4, &[]);
    let members = [1, 2, 4].map(peer).into();
    let now = swarm.now();
    swarm.device(1).set_peers(members, &[peer(2)].into(), now);
    swarm.set_typing(3, true);
    swarm.run(1_000);
    assert_eq!((swarm.online(1), swarm.typing(1)), (vec![2], vec![]));
}

#[test]
fn a_flood_of_requests_gets_one_answer_in_two_seconds() {
    let mut swarm = Swarm::chain(3, &[2, 3]);
    for sequence in 0..1_000 {
        let neighbours = vec![peer(1)];
        let asks = true;
        swarm.inject(1, 2, sequence, PresenceBody::Links { neighbours, asks });
        swarm.run(9);
    }
    assert_eq!(swarm.sent, 5);
}

#[test]
fn typing_ends_six_seconds_after_the_last_key() {
    let mut swarm = Swarm::chain(3, &[]);
    for _ in 0..45 {
        swarm.set_typing(3, true);
        swarm.run(200);
        assert_eq!(swarm.typing(1), [3]);
    }
    swarm.run(5_799);
    assert_eq!(swarm.typing(1), [3]);
    swarm.run(1);
    assert_eq!(swarm.typing(1), [0; 0]);
    assert_eq!(swarm.sent, 6, "one frame in two seconds");
}

#[test]
fn typing_ends_at_once_with_an_empty_field_and_with_the_link() {
    let mut swarm = Swarm::chain(2, &[]);
    swarm.set_typing(2, false);
    swarm.run(0);
    assert_eq!(swarm.sent, 0, "nobody typed");
    for is_typing in [true, false] {
        swarm.set_typing(2, is_typing);
        swarm.run(10);
        assert_eq!(swarm.typing(1) == [2], is_typing);
    }
    swarm.set_typing(2, true);
    swarm.run(500);
    assert_eq!(swarm.typing(1), [2]);
    swarm.set_link(1, 2, false);
    swarm.run(1_000);
    assert_eq!(swarm.typing(1), [0; 0]);
}

#[test]
fn a_late_frame_does_not_count_but_one_after_a_restart_does() {
    let mut swarm = Swarm::chain(2, &[2]);
    let typing = |for_ms| PresenceBody::Typing { for_ms };
    swarm.inject(1, 2, 8, typing(0));
    swarm.inject(1, 2, 7, typing(6_000));
    assert_eq!(swarm.typing(1), [0; 0]);
    swarm.run(REORDER_MS);
    swarm.inject(1, 2, 1, typing(u16::MAX));
    assert_eq!(swarm.typing(1), [2]);
    swarm.run(6_000);
    assert_eq!(swarm.typing(1), [0; 0], "no frame lasts longer");
}

#[test]
fn a_read_mark_only_grows_and_counts_only_between_members() {
    let mut swarm = Swarm::chain(2, &[]);
    let people = [1, 2].map(|n| (peer(n), AuthorId([n; 32])));
    swarm.device(1).set_people(people.into());
    let mark = |reader: u8, until: u64| ReadMark {
        reader: AuthorId([reader; 32]),
        author: AuthorId([1; 32]),
        until: UnixMs(until),
    };
    let marks = vec![mark(2, 7), mark(2, 5), mark(2, u64::MAX), mark(3, 9)];
    swarm.inject(1, 2, 1, PresenceBody::Read { marks });
    assert_eq!(Vec::from_iter(swarm.device(1).read_marks()), [mark(2, 7)]);
    swarm.run(60 * MINUTE_MS);
    assert_eq!(swarm.sent, 0);
}
