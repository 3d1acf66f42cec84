//! The figures that the engine and the adapters count by themselves.
//!
//! Owns their names and labels. Must never wait: it reads sums in memory, and only when somebody asks.

use std::{fmt, sync::Arc};

use kukuri_application::{
    discovery::Step,
    meters::{AttemptMeter, Times},
};
use kukuri_infra_db::Database;
use kukuri_infra_iroh::{
    Network,
    dht::{DhtClient, DhtStatus},
    meters::{Count, SyncMeter},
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

use super::figures::Labels;

/// The parts of a node that count.
#[derive(Clone)]
pub(crate) struct Meters {
    pub(crate) attempts: Arc<AttemptMeter>,
    pub(crate) database: Arc<Database>,
    pub(crate) network: Network,
    pub(crate) dht: Option<DhtClient>,
}

impl Meters {
    /// Adds what they have counted so far.
    pub(super) fn register(&self, registry: &mut Registry) {
        let libraries = registry.sub_registry_with_prefix("iroh");
        for counter in self.network.library_counters() {
            libraries.register(counter.name, counter.help, ConstCounter::new(counter.value));
        }
        let node = registry.sub_registry_with_prefix("kukuri");
        of_attempts(node, &self.attempts);
        of_sync(node, self.network.sync_meter());
        let mut times = |name: &str, help: &str, times: Times| {
            node.register_with_unit(name, help, Unit::Seconds, TimesHistogram(times));
        };
        times(
            "commit",
            "Time of a transaction that writes a group of changes",
            self.database.commit_times(),
        );
        // A node without the DHT has empty histograms.
        let dht = self.dht.as_ref();
        let lookups = dht.map(DhtClient::lookup_times).unwrap_or_default();
        times("dht_lookup", "Time of a look-up in the DHT", lookups);
        let puts = dht.map(DhtClient::put_times).unwrap_or_default();
        times("dht_publish", "Time to store a record in the DHT", puts);
        of_dht_traffic(node, &dht.map(DhtClient::status).unwrap_or_default());
    }
}

fn of_dht_traffic(node: &mut Registry, status: &DhtStatus) {
    let datagrams = Family::<Labels, Counter>::default();
    let bytes = Family::<Labels, Counter>::default();
    for (direction, volume) in [("sent", status.sent), ("received", status.received)] {
        let labels = vec![("direction", direction.to_owned())];
        datagrams.get_or_create(&labels).inc_by(volume.datagrams);
        bytes.get_or_create(&labels).inc_by(volume.bytes);
    }
    node.register("dht_datagrams", "Datagrams to and from the DHT", datagrams);
    let help = "What the DHT client carried over UDP";
    node.register_with_unit("dht_traffic", help, Unit::Bytes, bytes);
}

fn of_attempts(node: &mut Registry, meter: &AttemptMeter) {
    let attempts = Family::<Labels, Counter>::default();
    for (attempt, count) in meter.read() {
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

fn of_sync(node: &mut Registry, sync: &SyncMeter) {
    let by = |label: &'static str, counts: [(&str, &Count); 2]| {
        let family = Family::<Labels, Counter>::default();
        for (value, count) in counts {
            let labels = vec![(label, value.to_owned())];
            family.get_or_create(&labels).inc_by(count.read());
        }
        family
    };
    node.register(
        "sync_sessions",
        "Requests of the sync protocol, each with its answer",
        by("role", [("asked", &sync.asked), ("served", &sync.served)]),
    );
    node.register(
        "sync_failures",
        "Requests of this node that were refused or broke off",
        ConstCounter::new(sync.failed.read()),
    );
    let bytes = [
        ("sent", &sync.bytes.sent),
        ("received", &sync.bytes.received),
    ];
    let help = "Frames of the sync protocol";
    node.register_with_unit("sync", help, Unit::Bytes, by("direction", bytes));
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
