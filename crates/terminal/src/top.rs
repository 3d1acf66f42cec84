//! `kukuri top`: a live view of a running node.
//!
//! Computes and sorts the figures, which are those of the metrics. `view` draws them, and
//! `screen::whole` controls the terminal. Must never ask a node itself; the caller passes in the
//! samples.

mod view;

use std::{cmp::Ordering, time::Duration};

use kukuri_application::views::{DhtView, PeerView, RelayView, StatusView, TopicView, TrafficView};
use kukuri_domain::peer::ConnectionState;
use serde::Serialize;

pub use view::{Look, draw, lines};

/// A node's status at one moment.
#[derive(Debug, Clone)]
pub struct Sample {
    /// The node and its topics.
    pub status: StatusView,
    /// Who is connected.
    pub peers: Vec<PeerView>,
}

/// The figures of a node. Rates cover the time since the previous sample.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Figures {
    /// Program version.
    pub version: String,
    /// Name of the profile.
    pub profile: String,
    /// How long the node has been running.
    pub uptime_ms: u64,
    /// Resident memory.
    pub memory_bytes: Option<u64>,
    /// Share of one processor.
    pub cpu_percent: Option<f64>,
    /// Connected devices of others.
    pub peers: usize,
    /// The DHT.
    pub dht: DhtView,
    /// The relays.
    pub relay: RelayView,
    /// What the connections carried since the node started.
    pub traffic: TrafficView,
    /// Bytes a second that go out.
    pub sent_bytes_per_s: f64,
    /// Bytes a second that come in.
    pub received_bytes_per_s: f64,
    /// Each topic.
    pub topics: Vec<TopicFigures>,
}

/// The figures of one topic.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct TopicFigures {
    /// Its name.
    pub name: String,
    /// Its connection state.
    pub state: Option<ConnectionState>,
    /// Connected members.
    pub members: usize,
    /// Members that hold the same events.
    pub complete_with: u64,
    /// Stored posts.
    pub posts: u64,
    /// Events a minute that were stored.
    pub stored_per_min: f64,
    /// The median time from writing a post until it was stored here, over the latest posts.
    pub delivery_ms: Option<u64>,
    /// The 95th percentile of that time.
    pub delivery_slow_ms: Option<u64>,
    /// Events that have come and are not stored yet, or that are still to be fetched.
    pub waiting: u64,
    /// Whether the store refuses other members' events.
    pub is_stalled: bool,
    /// About how much room the events take.
    pub stored_bytes: u64,
}

impl Figures {
    /// Computes the figures from the current sample and the one taken `since` earlier.
    pub fn of(now: &Sample, before: Option<&Sample>, since: Duration) -> Self {
        let status = &now.status;
        let earlier = before.map(|before| &before.status);
        let per_second = |now: u64, before: Option<u64>| {
            // Saturate, because a restarted node counts from zero again.
            let more = now.saturating_sub(before.unwrap_or(now));
            if since.is_zero() {
                0.0
            } else {
                more as f64 / since.as_secs_f64()
            }
        };
        let cpu_ms = status.process.cpu_ms;
        let traffic = status.traffic;
        let topic = |topic: &TopicView| {
            let before = earlier.and_then(|status| {
                let mut topics = status.topics.iter();
                topics.find(|before| before.id == topic.id)
            });
            let stored = before.map(|before| before.counters.stored);
            TopicFigures {
                name: topic.name.to_string(),
                state: topic.state,
                members: topic.neighbours,
                complete_with: topic.complete_with.unwrap_or(0),
                posts: topic.posts,
                stored_per_min: per_second(topic.counters.stored, stored) * 60.0,
                delivery_ms: topic.flow.delivery_ms,
                delivery_slow_ms: topic.flow.delivery_slow_ms,
                waiting: topic.flow.incoming + topic.flow.missing,
                is_stalled: topic.stalled.is_some(),
                stored_bytes: topic.stored_bytes,
            }
        };
        Self {
            version: status.version.clone(),
            profile: status.profile.clone(),
            uptime_ms: status.uptime_ms,
            memory_bytes: status.process.memory_bytes,
            cpu_percent: cpu_ms.map(|ms| {
                let before = earlier.and_then(|status| status.process.cpu_ms);
                per_second(ms, before) / 10.0
            }),
            peers: now.peers.len(),
            dht: status.discovery.dht.clone(),
            relay: status.discovery.relay,
            traffic,
            sent_bytes_per_s: per_second(
                traffic.sent_bytes,
                earlier.map(|status| status.traffic.sent_bytes),
            ),
            received_bytes_per_s: per_second(
                traffic.received_bytes,
                earlier.map(|status| status.traffic.received_bytes),
            ),
            topics: status.topics.iter().map(topic).collect(),
        }
    }

    /// Returns the number of waiting events in all topics.
    pub fn waiting(&self) -> u64 {
        self.topics.iter().map(|topic| topic.waiting).sum()
    }

    /// The median of the topics' medians, and the slowest.
    pub fn delivery_ms(&self) -> Option<(u64, u64)> {
        let mut medians: Vec<u64> = self.topics.iter().filter_map(|t| t.delivery_ms).collect();
        medians.sort_unstable();
        let slowest = self.topics.iter().filter_map(|t| t.delivery_slow_ms).max();
        Some((*medians.get(medians.len() / 2)?, slowest?))
    }
}

/// The sort order of the topics.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Order {
    /// Most members first.
    #[default]
    Members,
    /// By name.
    Name,
    /// The highest rate of stored events first.
    Rate,
    /// The slowest first.
    Delivery,
    /// The most waiting events first.
    Waiting,
    /// The largest first.
    Size,
}

impl Order {
    /// All orders, in the sequence in which the key `s` cycles through them.
    pub const ALL: [Order; 6] = [
        Order::Members,
        Order::Name,
        Order::Rate,
        Order::Delivery,
        Order::Waiting,
        Order::Size,
    ];

    /// The one that comes after this.
    pub fn next(self) -> Self {
        let at = Self::ALL.iter().position(|order| *order == self);
        Self::ALL[(at.unwrap_or(0) + 1) % Self::ALL.len()]
    }

    /// Orders the topics; equal ones by name, so that none jumps about.
    pub fn apply(self, topics: &mut [TopicFigures], is_reversed: bool) {
        topics.sort_by(|a, b| {
            let by = match self {
                Order::Members => b.members.cmp(&a.members),
                Order::Name => Ordering::Equal,
                Order::Rate => b.stored_per_min.total_cmp(&a.stored_per_min),
                Order::Delivery => b.delivery_ms.cmp(&a.delivery_ms),
                Order::Waiting => b.waiting.cmp(&a.waiting),
                Order::Size => b.stored_bytes.cmp(&a.stored_bytes),
            };
            let by = by.then_with(|| a.name.cmp(&b.name));
            if is_reversed { by.reverse() } else { by }
        });
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use kukuri_application::{
        ports::{KeyStore, StoreTrouble},
        views::{AuthorView, DiscoveryView, ProcessView, StalledView},
    };
    use kukuri_domain::{AuthorId, ClockView, PeerId, TopicId, UnixMs};

    use super::*;

    pub(crate) fn topic(name: &str, members: usize) -> TopicFigures {
        TopicFigures {
            name: name.to_owned(),
            state: Some(ConnectionState::Joined),
            members,
            complete_with: members as u64,
            posts: 1_204,
            stored_per_min: 12.0,
            delivery_ms: Some(23),
            delivery_slow_ms: Some(80),
            waiting: 0,
            is_stalled: false,
            stored_bytes: 1_234_567,
        }
    }

    pub(crate) fn figures(topics: Vec<TopicFigures>) -> Figures {
        Figures {
            version: "0.1.0".to_owned(),
            profile: "default".to_owned(),
            uptime_ms: 7_200_000,
            memory_bytes: Some(45_000_000),
            cpu_percent: Some(0.8),
            peers: 5,
            dht: DhtView {
                enabled: true,
                bootstrapped: true,
                table_nodes: 183,
                traffic: TrafficView::default(),
            },
            relay: RelayView {
                enabled: true,
                connected: true,
                limited: false,
            },
            traffic: TrafficView {
                sent_bytes: 8 << 20,
                received_bytes: 12 << 20,
            },
            sent_bytes_per_s: 900.0,
            received_bytes_per_s: 2_048.0,
            topics,
        }
    }

    /// A node whose counters have grown by so many steps.
    fn sample(steps: u64) -> Sample {
        let mut lobby = crate::render::tests::topic();
        lobby.counters.stored = 5 * steps;
        let status = StatusView {
            version: "0.1.0".to_owned(),
            profile: "default".to_owned(),
            author: AuthorView::from(AuthorId([1; 32])),
            peer_id: PeerId([2; 32]),
            key_store: KeyStore::Os,
            pid: None,
            uptime_ms: 1,
            listen: Vec::new(),
            addresses: Vec::new(),
            topics: vec![lobby],
            discovery: DiscoveryView::default(),
            clock: ClockView::default(),
            other_copy: None,
            warnings: Vec::new(),
            traffic: TrafficView {
                sent_bytes: 1_000 * steps,
                received_bytes: 3_000 * steps,
            },
            process: ProcessView {
                memory_bytes: None,
                cpu_ms: Some(500 * steps),
            },
        };
        let peers = Vec::new();
        Sample { status, peers }
    }

    #[test]
    fn rates_are_of_the_time_between_two_samples() {
        let rates = |before: Option<u64>, secs| {
            let before = before.map(sample);
            let figures = Figures::of(&sample(4), before.as_ref(), Duration::from_secs(secs));
            [
                figures.cpu_percent.expect("the node tells it"),
                figures.sent_bytes_per_s,
                figures.received_bytes_per_s,
                figures.topics[0].stored_per_min,
            ]
        };
        assert_eq!(rates(Some(3), 2), [25.0, 500.0, 1_500.0, 150.0]);
        assert_eq!(rates(None, 2), [0.0; 4], "the first sample");
        assert_eq!(rates(Some(3), 0), [0.0; 4], "no time has passed");
        assert_eq!(rates(Some(9), 2), [0.0; 4], "the node started anew");
    }

    #[test]
    fn a_topic_is_compared_with_itself_and_shows_what_waits() {
        let mut now = sample(4);
        let mut joined = now.status.topics[0].clone();
        joined.id = TopicId([7; 32]);
        joined.complete_with = Some(1);
        (joined.flow.incoming, joined.flow.missing) = (3, 4);
        (joined.flow.delivery_ms, joined.flow.delivery_slow_ms) = (Some(23), Some(80));
        joined.stalled = Some(StalledView {
            reason: StoreTrouble::DiskFull,
            since: UnixMs(1),
        });
        now.status.topics.insert(0, joined);
        let figures = Figures::of(&now, Some(&sample(3)), Duration::from_secs(1));
        let expected = TopicFigures {
            stored_per_min: 0.0,
            waiting: 7,
            is_stalled: true,
            ..topic("lobby", 1)
        };
        assert_eq!(figures.topics[0], expected);
        assert_eq!(figures.topics[1].stored_per_min, 300.0);
    }

    #[test]
    fn topics_are_ordered_and_none_jumps_about() {
        let check = |order: Order, is_reversed, expected: &[&str]| {
            let mut topics = vec![topic("b", 1), topic("c", 3), topic("a", 1)];
            topics[0].waiting = 7;
            order.apply(&mut topics, is_reversed);
            let names: Vec<&str> = topics.iter().map(|topic| topic.name.as_str()).collect();
            assert_eq!(names, expected, "{order:?}");
        };
        check(Order::Members, false, &["c", "a", "b"]);
        check(Order::Members, true, &["b", "a", "c"]);
        check(Order::Name, false, &["a", "b", "c"]);
        check(Order::Waiting, false, &["b", "a", "c"]);
        check(Order::Size, false, &["a", "b", "c"]);
        let mut order = Order::default();
        for _ in Order::ALL {
            order = order.next();
        }
        assert_eq!(order, Order::default());
    }
}
