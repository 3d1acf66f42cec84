//! What the relay has done since it began, for `/stats` and `/health`.

use std::{
    collections::BTreeMap,
    sync::atomic::{AtomicBool, AtomicU64, Ordering},
    time::Instant,
};

use parking_lot::Mutex;
use pkarr::dht::{DhtInfo, PublishError};
use serde::Serialize;

use crate::{config::Config, store::StoreError};

/// Counters, which several tasks raise.
pub(crate) struct Stats {
    began: Instant,
    answers: Mutex<BTreeMap<u16, u64>>,
    is_disk_failing: AtomicBool,
    is_dht_failing: AtomicBool,
    pub(crate) looked_up: AtomicU64,
    pub(crate) found: AtomicU64,
    pub(crate) published: AtomicU64,
    pub(crate) unpublished: AtomicU64,
}

impl Stats {
    pub(crate) fn new() -> Self {
        Self {
            began: Instant::now(),
            answers: Mutex::default(),
            is_disk_failing: AtomicBool::default(),
            is_dht_failing: AtomicBool::default(),
            looked_up: AtomicU64::default(),
            found: AtomicU64::default(),
            published: AtomicU64::default(),
            unpublished: AtomicU64::default(),
        }
    }

    pub(crate) fn count(counter: &AtomicU64) {
        counter.fetch_add(1, Ordering::Relaxed);
    }

    /// Counts an answer by its status.
    pub(crate) fn record_answer(&self, status: u16) {
        let mut answers = self.answers.lock();
        *answers.entry(status).or_default() += 1;
    }

    /// Remembers whether the last packet reached the disk, and logs each change of that.
    pub(crate) fn record_disk(&self, error: Option<&StoreError>) {
        let was_failing = self
            .is_disk_failing
            .swap(error.is_some(), Ordering::Relaxed);
        match (error, was_failing) {
            (Some(why), false) => tracing::error!("packets cannot be kept: {why}"),
            (None, true) => tracing::info!("packets are kept again"),
            _ => {}
        }
    }

    /// The same for the DHT.
    pub(crate) fn record_dht(&self, error: Option<&PublishError>) {
        let was_failing = self.is_dht_failing.swap(error.is_some(), Ordering::Relaxed);
        match (error, was_failing) {
            (Some(why), false) => tracing::warn!(
                "packets do not reach the DHT: {why}. The relay keeps them and gives them out all the same"
            ),
            (None, true) => tracing::info!("packets reach the DHT again"),
            _ => {}
        }
    }

    /// Whether the disk took nothing the last time.
    pub(crate) fn is_disk_failing(&self) -> bool {
        self.is_disk_failing.load(Ordering::Relaxed)
    }

    /// All figures in the form of `/stats`.
    pub(crate) fn view(&self, kept: u32, config: &Config, dht: Option<DhtInfo>) -> impl Serialize {
        let of = |counter: &AtomicU64| counter.load(Ordering::Relaxed);
        let answers = self.answers.lock();
        View {
            version: env!("CARGO_PKG_VERSION"),
            uptime_secs: self.began.elapsed().as_secs(),
            packets: PacketsView {
                kept,
                max: config.packets.max,
            },
            answers: answers.clone(),
            dht: DhtView {
                enabled: config.dht.enabled,
                running: dht.is_some(),
                address: dht.map(|dht| dht.local_addr().to_string()),
                public_address: dht.and_then(|dht| Some(dht.public_address()?.to_string())),
                firewalled: dht.map(|dht| dht.firewalled()),
                nodes_estimate: dht.map(|dht| dht.dht_size_estimate().0),
                looked_up: of(&self.looked_up),
                found: of(&self.found),
                published: of(&self.published),
                unpublished: of(&self.unpublished),
            },
        }
    }
}

#[derive(Serialize)]
struct View {
    version: &'static str,
    uptime_secs: u64,
    packets: PacketsView,
    answers: BTreeMap<u16, u64>,
    dht: DhtView,
}

#[derive(Serialize)]
struct PacketsView {
    kept: u32,
    max: u32,
}

#[derive(Serialize)]
struct DhtView {
    enabled: bool,
    running: bool,
    address: Option<String>,
    public_address: Option<String>,
    firewalled: Option<bool>,
    nodes_estimate: Option<usize>,
    looked_up: u64,
    found: u64,
    published: u64,
    unpublished: u64,
}
