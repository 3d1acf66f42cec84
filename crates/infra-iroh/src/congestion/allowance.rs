//! The bytes that a path may have in flight through a relay that limits its clients (ADR 0124).
//!
//! Such a relay drops nothing. It only reads our one TCP connection more slowly, so all that is in flight waits in that
//! connection, in front of the packets for every other peer. BBR does not prevent this: the relay lets a first burst
//! pass at full speed, and BBR keeps the window that it has learnt from it.
//!
//! On such a path, the allowance takes the place of BBR's window. It shrinks when round trips are long, and grows only
//! while they are short.
//!
//! For example, if the relay carries 40 kB/s, 80 kB in flight make a round trip of 2 s. That is four times the target,
//! so the allowance falls to 20 kB.

use std::time::Duration;

/// The round trip that the allowance aims at. A post to another peer waits about this long.
const ROUND_TRIP_TARGET: Duration = Duration::from_millis(500);

/// On a long path, the target is this much above the shortest round trip. A relay pauses for 100 ms at a time.
const QUEUE_MIN: Duration = Duration::from_millis(200);

/// The allowance of a new path, which is QUIC's usual first window.
const START_BYTES: u64 = 12_000;

/// The least allowance: four packets.
const LEAST_BYTES: u64 = 6_000;

/// Up to here, the allowance doubles in each round trip. The slowest rate that public relays are known for, 40 kB/s,
/// carries this much in 1.6 s.
const DOUBLING_BYTES_MAX: u64 = 64_000;

/// Beyond that, it grows by so many bytes a second. Round trips are short during a relay's burst too, and whatever is in
/// flight when the burst ends has to wait.
const GROWTH_BYTES_PER_S: f64 = 32_000.0;

/// The allowance may be sent within this time. A finer pace is needless, because TCP carries the packets.
const SENDING_TIME: Duration = Duration::from_millis(20);

/// The most bytes that may be in flight on one path.
#[derive(Debug, Clone, Copy)]
pub(super) struct Allowance(u64);

/// A packet that the peer has acknowledged.
#[derive(Debug, Clone, Copy)]
pub(super) struct Acknowledged {
    pub(super) bytes: u64,
    pub(super) round_trip: Duration,
    /// The shortest round trip that the path has ever had.
    pub(super) shortest_round_trip: Duration,
    /// Whether the sender had nothing more to send.
    pub(super) is_app_limited: bool,
}

impl Allowance {
    pub(super) const START: Self = Self(START_BYTES);

    pub(super) fn bytes(self) -> u64 {
        self.0
    }

    /// The fastest that the path may send, in bytes a second.
    pub(super) fn pacing_rate(self) -> u64 {
        (self.0 as f64 / SENDING_TIME.as_secs_f64()) as u64
    }

    /// Adapts to a packet's round trip. An allowance that is not used up does not grow, because no round trip shows what
    /// more bytes would do.
    pub(super) fn adapt(&mut self, packet: Acknowledged) {
        let target = ROUND_TRIP_TARGET.max(packet.shortest_round_trip + QUEUE_MIN);
        if packet.round_trip > target {
            // Over a whole round trip, this multiplies the allowance by `target / round_trip`.
            let excess = 1.0 - target.div_duration_f64(packet.round_trip);
            let cut = (packet.bytes as f64 * excess) as u64;
            self.0 = self.0.saturating_sub(cut).max(LEAST_BYTES);
        } else if !packet.is_app_limited {
            self.0 += self.growth(packet);
        }
    }

    fn growth(self, packet: Acknowledged) -> u64 {
        if self.0 < DOUBLING_BYTES_MAX {
            return packet.bytes;
        }
        let share = packet.bytes as f64 / self.0 as f64;
        (GROWTH_BYTES_PER_S * packet.round_trip.as_secs_f64() * share).ceil() as u64
    }
}

#[cfg(test)]
mod tests {
    use std::collections::VecDeque;

    use super::*;

    const PACKET_BYTES: u64 = 1_200;

    /// What a simulated transfer of a minute came to.
    struct Transfer {
        /// The longest time that a packet waited for the relay, and the same in the last half.
        longest_wait: Duration,
        settled_wait: Duration,
        bytes: u64,
    }

    /// Keeps the allowance full, through a relay that passes `burst` bytes at once and then `rate` bytes a second.
    fn transfer(rate: u64, burst: u64, path: Duration) -> Transfer {
        const END: Duration = Duration::from_secs(60);
        let mut allowance = Allowance::START;
        let mut result = Transfer {
            longest_wait: Duration::ZERO,
            settled_wait: Duration::ZERO,
            bytes: 0,
        };
        // When each packet was sent, and when the relay read it.
        let mut in_flight = VecDeque::new();
        // The relay's token bucket, as the time until which its rate is spent.
        let saved_max_s = burst as f64 / rate as f64;
        let mut spent_until_s = -saved_max_s;
        let mut now = Duration::ZERO;
        while now < END {
            while (in_flight.len() as u64 + 1) * PACKET_BYTES <= allowance.bytes() {
                spent_until_s = spent_until_s.max(now.as_secs_f64() - saved_max_s);
                spent_until_s += PACKET_BYTES as f64 / rate as f64;
                let read_at = Duration::from_secs_f64(spent_until_s.max(now.as_secs_f64()));
                in_flight.push_back((now, read_at));
            }
            let (sent_at, read_at) = in_flight.pop_front().expect("a packet always fits");
            now = read_at + path;
            let packet = Acknowledged {
                bytes: PACKET_BYTES,
                round_trip: now - sent_at,
                shortest_round_trip: path,
                is_app_limited: false,
            };
            allowance.adapt(packet);
            result.bytes += PACKET_BYTES;
            result.longest_wait = result.longest_wait.max(read_at - sent_at);
            if now > END / 2 {
                result.settled_wait = result.settled_wait.max(read_at - sent_at);
            }
        }
        result
    }

    #[test]
    fn a_limiting_relay_is_kept_busy_and_its_queue_short() {
        for (rate, longest_s) in [(1_000_000, 2), (250_000, 2), (40_000, 5)] {
            for path_ms in [10, 150, 400] {
                let done = transfer(rate, 1_000_000, Duration::from_millis(path_ms));
                let case = format!("{rate} bytes a second over {path_ms} ms");
                let waits = (done.longest_wait, done.settled_wait);
                assert!(waits.0.as_secs() < longest_s, "{case}: {waits:?}");
                assert!(waits.1 < Duration::from_millis(1_200), "{case}: {waits:?}");
                assert!(done.bytes > rate * 45, "{case}: {} bytes", done.bytes);
            }
        }
    }

    #[test]
    fn a_path_that_sends_little_earns_no_large_allowance() {
        let mut allowance = Allowance::START;
        let packet = Acknowledged {
            bytes: PACKET_BYTES,
            round_trip: Duration::from_millis(50),
            shortest_round_trip: Duration::from_millis(50),
            is_app_limited: true,
        };
        for _ in 0..10_000 {
            allowance.adapt(packet);
        }
        assert_eq!(allowance.bytes(), START_BYTES);
    }
}
