//! The metrics that the engine and the other adapters count themselves: their names and labels.

use std::{collections::HashMap, fmt};

use kukuri_application::{
    ports::meters::Times,
    protocol::discovery::{EndedAttempt, Step},
};
use prometheus_client::{
    encoding::{EncodeMetric, MetricEncoder, NoLabelSet},
    metrics::{
        MetricType,
        counter::{ConstCounter, Counter},
        family::Family,
    },
    registry::{Registry, Unit},
};

use crate::exposition::Labels;

/// What the parts of a node have counted since it started.
#[derive(Debug, Clone, Default)]
pub struct Readings {
    /// Attempts of discovery, by how they ended.
    pub attempts: HashMap<EndedAttempt, u64>,
    /// Durations of the database's write transactions.
    pub commits: Times,
    /// Durations of look-ups in the DHT.
    pub dht_lookups: Times,
    /// Durations of writes to the DHT.
    pub dht_puts: Times,
    /// UDP datagrams of the DHT client.
    pub dht_datagrams: Directions,
    /// Bytes in those datagrams.
    pub dht_bytes: Directions,
    /// Sync requests that this node sent.
    pub sync_asked: u64,
    /// Those of them that were refused or broke off.
    pub sync_failed: u64,
    /// Sync requests that this node served.
    pub sync_served: u64,
    /// Bytes in the frames of the sync protocol.
    pub sync_bytes: Directions,
    /// The counters of the iroh libraries, each as name, help text and value.
    pub iroh: Vec<(&'static str, &'static str, u64)>,
}

/// A count for each direction of traffic.
#[derive(Debug, Clone, Copy, Default)]
pub struct Directions {
    /// From this node.
    pub sent: u64,
    /// To this node.
    pub received: u64,
}

impl Directions {
    pub(super) fn counters(self) -> Family<Labels, Counter> {
        counters_by(
            "direction",
            [("sent", self.sent), ("received", self.received)],
        )
    }
}

impl Readings {
    pub(super) fn register(&self, registry: &mut Registry) {
        let iroh = registry.sub_registry_with_prefix("iroh");
        for &(name, help, value) in &self.iroh {
            iroh.register(name, help, ConstCounter::new(value));
        }
        let node = registry.sub_registry_with_prefix("kukuri");
        of_attempts(node, &self.attempts);
        node.register(
            "sync_sessions",
            "Requests of the sync protocol, each with its answer",
            counters_by(
                "role",
                [("asked", self.sync_asked), ("served", self.sync_served)],
            ),
        );
        node.register(
            "sync_failures",
            "Requests of this node that were refused or broke off",
            ConstCounter::new(self.sync_failed),
        );
        let help = "Frames of the sync protocol";
        node.register_with_unit("sync", help, Unit::Bytes, self.sync_bytes.counters());
        for (name, help, times) in [
            (
                "commit",
                "Time of a transaction that writes a group of changes",
                self.commits,
            ),
            (
                "dht_lookup",
                "Time of a look-up in the DHT",
                self.dht_lookups,
            ),
            (
                "dht_publish",
                "Time to store a record in the DHT",
                self.dht_puts,
            ),
        ] {
            node.register_with_unit(name, help, Unit::Seconds, TimesHistogram(times));
        }
        let help = "Datagrams to and from the DHT";
        node.register("dht_datagrams", help, self.dht_datagrams.counters());
        let help = "What the DHT client carried over UDP";
        node.register_with_unit("dht_traffic", help, Unit::Bytes, self.dht_bytes.counters());
    }
}

fn counters_by(label: &'static str, counts: [(&str, u64); 2]) -> Family<Labels, Counter> {
    let family = Family::<Labels, Counter>::default();
    for (value, count) in counts {
        let labels = vec![(label, value.to_owned())];
        family.get_or_create(&labels).inc_by(count);
    }
    family
}

fn of_attempts(node: &mut Registry, counts: &HashMap<EndedAttempt, u64>) {
    let attempts = Family::<Labels, Counter>::default();
    for (attempt, &count) in counts {
        let step = match attempt.step {
            Step::Search => "search",
            Step::Dial => "dial",
            Step::Publish => "publish",
        };
        let labels = vec![
            ("source", attempt.source.code().to_owned()),
            ("step", step.to_owned()),
            ("result", attempt.result.code().to_owned()),
        ];
        attempts.get_or_create(&labels).inc_by(count);
    }
    let help = "Attempts to find members, by how they ended";
    node.register("discovery_attempts", help, attempts);
}

/// A histogram whose buckets are filled already.
#[derive(Debug)]
struct TimesHistogram(Times);

impl EncodeMetric for TimesHistogram {
    fn encode(&self, mut encoder: MetricEncoder<'_>) -> fmt::Result {
        let Times { counts, sum } = self.0;
        let bounds = Times::bounds().map(|bound| bound.as_secs_f64());
        let buckets: Vec<_> = bounds.chain([f64::INFINITY]).zip(counts).collect();
        let count = counts.iter().sum();
        encoder.encode_histogram::<NoLabelSet>(sum.as_secs_f64(), count, &buckets, None)
    }

    fn metric_type(&self) -> MetricType {
        MetricType::Histogram
    }
}
