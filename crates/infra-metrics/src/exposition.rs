//! The text of `/metrics`, from the node's status and events.
//!
//! Users' dashboards and alerts rely on these names and labels. Must never name an author or reveal
//! the content of a post.

use std::{fmt, sync::Arc, time::Duration};

use kukuri_application::{
    client::NodeEvents,
    views::{Arrival, Counters, NodeEvent, ProcessView, StatusView, TopicEvent, TopicView},
};
use kukuri_domain::topic::Visibility;
use prometheus_client::{
    encoding::{prometheus_text, text},
    metrics::{
        counter::{ConstCounter, Counter},
        family::Family,
        gauge::{ConstGauge, Gauge},
        histogram::{Histogram, exponential_buckets},
        info::Info,
    },
    registry::{Registry, Unit},
};

use crate::{Directions, Readings, ages::Ages};

/// The labels of one series.
pub(super) type Labels = Vec<(&'static str, String)>;

/// An exposition format. The metrics have the same names in both.
#[derive(Clone, Copy)]
pub(super) enum Format {
    /// OpenMetrics 1.0.
    OpenMetrics,
    /// The text format of Prometheus, version 0.0.4.
    Prometheus,
}

impl Format {
    /// As the header `Content-Type` has it.
    pub(super) fn content_type(self) -> &'static str {
        match self {
            Self::OpenMetrics => "application/openmetrics-text; version=1.0.0; charset=utf-8",
            Self::Prometheus => prometheus_text::CONTENT_TYPE,
        }
    }
}

/// The metrics that are derived from the node's events.
pub(super) struct Recorder {
    /// How long the search and the dial took that connected a member, by how it was found.
    found: Family<Labels, Histogram>,
    /// From writing a post until it was stored here, by the clocks of both.
    delivery: Histogram,
    /// Events that were fetched because they had been missed.
    fetched: Counter,
}

impl Default for Recorder {
    fn default() -> Self {
        Self {
            found: Family::<Labels, Histogram>::new_with_constructor(|| {
                Histogram::new(exponential_buckets(0.01, 2.0, 14))
            }),
            delivery: Histogram::new(exponential_buckets(0.001, 2.0, 16)),
            fetched: Counter::default(),
        }
    }
}

impl Recorder {
    /// Counts until the node has ended.
    pub(super) async fn record(self: Arc<Self>, mut events: NodeEvents) {
        while let Some(NodeEvent { event, .. }) = events.next().await {
            self.observe(&event);
        }
    }

    fn observe(&self, event: &TopicEvent) {
        let seconds = |ms: u64| Duration::from_millis(ms).as_secs_f64();
        match event {
            TopicEvent::PeerJoined {
                found_by,
                search_ms: Some(search_ms),
                ..
            } => {
                let by = vec![("by", found_by.code().to_owned())];
                self.found.get_or_create(&by).observe(seconds(*search_ms));
            }
            TopicEvent::Post {
                post,
                arrival: Arrival::Live,
            } => {
                let written_at = post.event.order().at();
                let took_ms = post.received_at.0.saturating_sub(written_at.0);
                self.delivery.observe(seconds(took_ms));
            }
            TopicEvent::Fetched { new, .. } => {
                self.fetched.inc_by(*new);
            }
            _ => {}
        }
    }

    /// Encodes all metrics in this format.
    ///
    /// # Errors
    /// Never: a text takes all that is written to it.
    pub(super) fn text(
        &self,
        status: &StatusView,
        ages: &Ages,
        readings: &Readings,
        format: Format,
    ) -> Result<String, fmt::Error> {
        let mut registry = Registry::default();
        of_process(&mut registry, status.process);
        let node = registry.sub_registry_with_prefix("kukuri");
        of_node(node, status);
        of_topics(node, &status.topics, ages);
        if let Some(age) = ages.backup {
            let help = "Time since the last backup was made";
            let age = ConstGauge::new(whole(age.as_secs()));
            node.register_with_unit("backup_age", help, Unit::Seconds, age);
        }
        node.register_with_unit(
            "member_found",
            "Time that the search and the dial took which connected a member",
            Unit::Seconds,
            self.found.clone(),
        );
        node.register_with_unit(
            "post_delivery",
            "Time from writing a post until this node had stored it, by the clocks of both",
            Unit::Seconds,
            self.delivery.clone(),
        );
        node.register(
            "events_fetched",
            "Events that this node had missed and fetched from members",
            self.fetched.clone(),
        );
        readings.register(&mut registry);
        let mut text = String::new();
        match format {
            Format::OpenMetrics => text::encode(&mut text, &registry)?,
            Format::Prometheus => prometheus_text::encode(&mut text, &registry)?,
        }
        Ok(text)
    }
}

fn of_node(node: &mut Registry, status: &StatusView) {
    let version = vec![("version", status.version.clone())];
    node.register("node", "The program", Info::new(version));
    let uptime = Duration::from_millis(status.uptime_ms).as_secs_f64();
    node.register_with_unit(
        "uptime",
        "Time since the node started",
        Unit::Seconds,
        ConstGauge::new(uptime),
    );
    node.register(
        "dht_nodes",
        "Nodes of the Mainline DHT in the routing table",
        ConstGauge::new(whole(status.discovery.dht.table_nodes)),
    );
    node.register(
        "relay_connected",
        "1 while the node is connected to a relay",
        ConstGauge::new(i64::from(status.discovery.relay.connected)),
    );
    let traffic = Directions {
        sent: status.traffic.sent_bytes,
        received: status.traffic.received_bytes,
    };
    node.register_with_unit(
        "traffic",
        "What the connections with members carried over UDP",
        Unit::Bytes,
        traffic.counters(),
    );
}

fn of_topics(node: &mut Registry, topics: &[TopicView], ages: &Ages) {
    let labels = |topic: &TopicView| -> Labels {
        let visibility = match topic.visibility {
            Visibility::Public => "public",
            Visibility::Private => "private",
        };
        vec![
            ("topic", topic.name.to_string()),
            ("visibility", visibility.to_owned()),
        ]
    };
    let mut gauge = |name: &str, help: &str, value: fn(&TopicView) -> i64| {
        let family = Family::<Labels, Gauge>::default();
        for topic in topics {
            family.get_or_create(&labels(topic)).set(value(topic));
        }
        node.register(name, help, family);
    };
    gauge("topic_neighbours", "Connected members", |topic| {
        whole(topic.neighbours)
    });
    gauge(
        "topic_complete_with",
        "Members that hold the same events",
        |topic| whole(topic.complete_with.unwrap_or(0)),
    );
    gauge("topic_posts", "Stored posts", |topic| whole(topic.posts));
    gauge(
        "topic_stored_bytes",
        "About how much room the events take",
        |topic| whole(topic.stored_bytes),
    );
    gauge(
        "topic_stalled",
        "1 while the database does not take what members send",
        |topic| i64::from(topic.stalled.is_some()),
    );
    gauge(
        "topic_events_incoming",
        "Events that have come and are not stored yet",
        |topic| whole(topic.flow.incoming),
    );
    gauge(
        "topic_events_missing",
        "Events that members have and that are still to be fetched",
        |topic| whole(topic.flow.missing),
    );
    let unconfirmed = Family::<Labels, Gauge>::default();
    for topic in topics {
        let secs = ages.unconfirmed.get(&topic.id).map_or(0, Duration::as_secs);
        unconfirmed.get_or_create(&labels(topic)).set(whole(secs));
    }
    node.register_with_unit(
        "topic_unconfirmed_age",
        "Age of the oldest own post or value that no member has confirmed",
        Unit::Seconds,
        unconfirmed,
    );
    let events = Family::<Labels, Counter>::default();
    for topic in topics {
        for (outcome, count) in outcomes(&topic.counters) {
            let mut labels = labels(topic);
            labels.push(("outcome", outcome.to_owned()));
            events.get_or_create(&labels).inc_by(count);
        }
    }
    node.register(
        "events",
        "Events and messages of members, by what became of them",
        events,
    );
}

/// What became of events and messages, by its name.
fn outcomes(counters: &Counters) -> [(&'static str, u64); 11] {
    let Counters {
        foreign,
        other_version,
        malformed,
        forged,
        refused,
        outdated,
        duplicates,
        delayed,
        dropped,
        // How often messages were lost, not how many.
        lagged: _,
        deaf: _,
        stored,
        not_stored,
    } = *counters;
    [
        ("foreign", foreign),
        ("other_version", other_version),
        ("malformed", malformed),
        ("forged", forged),
        ("refused", refused),
        ("outdated", outdated),
        ("duplicate", duplicates),
        ("delayed", delayed),
        ("dropped", dropped),
        ("stored", stored),
        ("not_stored", not_stored),
    ]
}

/// What every program tells under the same names. Only Linux says it in this way.
fn of_process(registry: &mut Registry, process: ProcessView) {
    if let Some(bytes) = process.memory_bytes {
        let resident = ConstGauge::new(whole(bytes));
        let help = "Resident memory";
        registry.register_with_unit("process_resident_memory", help, Unit::Bytes, resident);
    }
    if let Some(ms) = process.cpu_ms {
        let spent = ConstCounter::new(Duration::from_millis(ms).as_secs_f64());
        let help = "Processor time in user and kernel mode";
        registry.register_with_unit("process_cpu", help, Unit::Seconds, spent);
    }
}

/// A count as Prometheus takes it.
fn whole(count: impl TryInto<i64>) -> i64 {
    count.try_into().unwrap_or(i64::MAX)
}
