//! Owns the tracker driver: reading slots record by record as they arrive, and publishing our own
//! record, on the process's one DHT client and through its one publishing queue.
//!
//! It must never wait for a whole lookup before it passes a record on, and never treat what it
//! reads as trusted: a record proves that its publisher knows the topic, nothing more.

use std::collections::HashSet;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use futures_util::stream::unfold;
use futures_util::{Stream, StreamExt as _};
use iroh::{EndpointId, SecretKey};
use kukuri_domain::SwarmId;
use kukuri_ports::Priority;
use rand::RngExt as _;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::debug;

use super::client::{DhtClient, DhtError, Lookup, LookupOptions, Overwrite, Width, put_timeout};
use super::put_queue::{Kind, Permit, PutQueue, PutQueueError, PutRate};
use super::slots::{RecordError, SlotKeys, SlotRecord, decode_record, encode_record};

/// Different values that one lookup decodes. Everybody who knows the topic can fill its slots with
/// rubbish, and each value costs two decryptions (about 0.3 ms).
const VALUES_PER_LOOKUP_MAX: usize = 64;

/// How hard publishing tries.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TrackerPolicy {
    /// Puts per minute and topic, retries counted.
    pub rate: PutRate,
    /// Further attempts after the first (`discovery.dht.retries`).
    pub retries: u32,
    /// Before each further attempt a random wait up to this (`discovery.dht.jitter_ms`).
    pub jitter_max: Duration,
    /// Whether this endpoint can dial through a relay. If not, its settled topics keep publishing for stock programs.
    pub uses_relays: bool,
}

impl Default for TrackerPolicy {
    fn default() -> Self {
        Self {
            rate: PutRate::default(),
            retries: 3,
            jitter_max: Duration::from_millis(500),
            uses_relays: false,
        }
    }
}

/// What the tracker has seen since the start of the process.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct TrackerStats {
    /// Lookups of slots.
    pub lookups: u64,
    /// Verified records of others, each counted once per lookup.
    pub records: u64,
    /// Values that were no record of the topic.
    pub invalid: u64,
    /// Records that a DHT node at least took; whether it shows them is another question.
    pub published: u64,
    /// Records given up after all retries.
    pub publish_failures: u64,
}

#[derive(Debug, Default)]
struct Counters {
    lookups: AtomicU64,
    records: AtomicU64,
    invalid: AtomicU64,
    published: AtomicU64,
    publish_failures: AtomicU64,
}

fn count(counter: &AtomicU64) {
    counter.fetch_add(1, Ordering::Relaxed);
}

/// Why our record was not published.
#[derive(Debug, Clone, thiserror::Error)]
pub enum PublishError {
    /// The topic publishes faster than its rate, or the process is ending; more attempts would
    /// not help.
    #[error(transparent)]
    Queue(#[from] PutQueueError),
    /// The record could not be made.
    #[error("failed to make the record: {0}")]
    Record(#[from] RecordError),
    /// The last attempt failed.
    #[error("failed to publish: {0}")]
    Dht(#[from] DhtError),
    /// Nodes took the record, and show those of others all the same.
    #[error("the nodes took the record and show others")]
    NotShown,
}

/// Reads and writes the slots of all topics; cloning it is cheap.
#[derive(Debug, Clone)]
pub struct SlotTracker {
    client: DhtClient,
    endpoint: Arc<SecretKey>,
    policy: Arc<TrackerPolicy>,
    queue: Arc<PutQueue>,
    counters: Arc<Counters>,
    priority: Priority,
    /// The width of the look-ups that read a minute's slot.
    read_width: Width,
}

/// Whose record DHT nodes show in the slot of a minute.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Shown {
    /// Ours.
    Ours,
    /// That of another member, and not ours.
    Another,
    /// Nobody's.
    Nothing,
}

impl SlotTracker {
    /// Makes the tracker of an endpoint; once per process, in a tokio runtime.
    #[must_use]
    pub fn new(
        client: DhtClient,
        endpoint: SecretKey,
        policy: TrackerPolicy,
        shutdown: &CancellationToken,
    ) -> Self {
        Self {
            client,
            endpoint: Arc::new(endpoint),
            queue: Arc::new(PutQueue::start(policy.rate, shutdown)),
            policy: Arc::new(policy),
            counters: Arc::default(),
            priority: Priority::foreground(),
            read_width: Width::Narrow,
        }
    }

    /// A handle whose look-ups have this priority. A new tracker has that of the foreground.
    #[must_use]
    pub fn with_priority(&self, priority: &Priority) -> Self {
        Self {
            priority: priority.clone(),
            ..self.clone()
        }
    }

    /// A handle that reads a minute's slot with the fewest queries. It finds the records of stock programs, which lie on
    /// twenty nodes, and may miss those of kukuri.
    pub(super) fn frugal(self) -> Self {
        Self {
            read_width: Width::Single,
            ..self
        }
    }

    pub(super) fn uses_relays(&self) -> bool {
        self.policy.uses_relays
    }

    /// The client that it uses.
    #[must_use]
    pub fn client(&self) -> &DhtClient {
        &self.client
    }

    /// Counts since the start.
    #[must_use]
    pub fn stats(&self) -> TrackerStats {
        let read = |counter: &AtomicU64| counter.load(Ordering::Relaxed);
        TrackerStats {
            lookups: read(&self.counters.lookups),
            records: read(&self.counters.records),
            invalid: read(&self.counters.invalid),
            published: read(&self.counters.published),
            publish_failures: read(&self.counters.publish_failures),
        }
    }

    /// Looks into the slot of one minute; the records of others come out as they arrive, for up
    /// to `timeout`, in which the wait for a connected client counts.
    ///
    /// # Errors
    /// [`DhtError::NotReady`] if no DHT node answered within `timeout`, [`DhtError::Closed`]
    /// after a shutdown. An empty slot is no error: it gives no record.
    pub async fn slot_records(
        &self,
        swarm: SwarmId,
        tracker_secret: &[u8; 32],
        unix_minute: u64,
        timeout: Duration,
    ) -> Result<SlotRecords, DhtError> {
        let keys = SlotKeys::derive(swarm, tracker_secret, unix_minute);
        let values = self
            .look(
                &keys.public_key(),
                Some(keys.salt()),
                self.read_width,
                timeout,
            )
            .await?;
        let lookup = SlotLookup {
            keys,
            own: self.endpoint.public(),
            values,
            decoded: 0,
            seen_publishers: HashSet::new(),
            counters: Arc::clone(&self.counters),
        };
        Ok(SlotRecords(Box::pin(unfold(lookup, |mut lookup| async {
            lookup.next().await.map(|record| (record, lookup))
        }))))
    }

    /// Whose record the nodes show in the slot of one minute. Most of them keep the first record
    /// that they were given for a minute.
    ///
    /// # Errors
    /// As [`SlotTracker::slot_records`], and if nobody answered.
    pub async fn shown(
        &self,
        swarm: SwarmId,
        tracker_secret: &[u8; 32],
        unix_minute: u64,
        timeout: Duration,
    ) -> Result<Shown, DhtError> {
        let records = self.slot_records(swarm, tracker_secret, unix_minute, timeout);
        let mut records = records.await?;
        let mut shown = Shown::Nothing;
        while let Some(record) = records.next().await {
            if record?.publisher == self.endpoint.public() {
                return Ok(Shown::Ours);
            }
            shown = Shown::Another;
        }
        Ok(shown)
    }

    /// Puts our record with up to five of `neighbours` into the slot of one minute, and tries
    /// again if that fails. `timeout` is for each attempt's turn in the queue; its look-up may take longer.
    ///
    /// # Errors
    /// Says why the last attempt failed.
    pub async fn publish(
        &self,
        swarm: SwarmId,
        tracker_secret: &[u8; 32],
        unix_minute: u64,
        neighbours: &[EndpointId],
        timeout: Duration,
    ) -> Result<(), PublishError> {
        let keys = SlotKeys::derive(swarm, tracker_secret, unix_minute);
        let value = encode_record(&keys, &self.endpoint, neighbours)?;
        let mut attempt = 0;
        loop {
            let outcome = self.put_once(swarm, &keys, &value, timeout).await;
            match outcome {
                Ok(()) => {
                    count(&self.counters.published);
                    return Ok(());
                }
                // More attempts would only lengthen the queue, or meet a closed client.
                Err(error @ (PublishError::Queue(_) | PublishError::Dht(DhtError::Closed))) => {
                    count(&self.counters.publish_failures);
                    return Err(error);
                }
                Err(error) if attempt >= self.policy.retries => {
                    count(&self.counters.publish_failures);
                    return Err(error);
                }
                Err(error) => debug!(%error, attempt, "record not published, trying again"),
            }
            attempt += 1;
            sleep(self.jitter()).await;
        }
    }

    async fn put_once(
        &self,
        swarm: SwarmId,
        keys: &SlotKeys,
        value: &[u8],
        timeout: Duration,
    ) -> Result<(), PublishError> {
        // The slot of a minute is read for three minutes, so few nodes need to keep it.
        let key = keys.public_key();
        let lookup = self.look(&key, Some(keys.salt()), Width::Narrow, put_timeout(timeout));
        let replicas = lookup.await?.into_replicas().await?;
        let _permit = self.permit(swarm, Kind::Minute, timeout).await?;
        Ok(replicas.put(&keys.item(value), Overwrite::Older).await?)
    }

    /// Looks up what is stored under a key.
    pub(super) async fn look(
        &self,
        key: &[u8; 32],
        salt: Option<&[u8]>,
        width: Width,
        timeout: Duration,
    ) -> Result<Lookup, DhtError> {
        let options = LookupOptions {
            width,
            priority: self.priority.clone(),
            timeout,
        };
        let lookup = self.client.get(key, salt, options).await?;
        count(&self.counters.lookups);
        Ok(lookup)
    }

    /// Waits for a turn to put something of a topic.
    pub(super) async fn permit(
        &self,
        swarm: SwarmId,
        kind: Kind,
        patience: Duration,
    ) -> Result<Permit, PutQueueError> {
        self.queue.permit(swarm, kind, patience).await
    }

    /// The endpoint whose records these are.
    pub(super) fn own(&self) -> EndpointId {
        self.endpoint.public()
    }

    /// A random wait before another attempt.
    pub(super) fn jitter(&self) -> Duration {
        let max_ms = u64::try_from(self.policy.jitter_max.as_millis()).unwrap_or(u64::MAX);
        Duration::from_millis(rand::rng().random_range(0..=max_ms))
    }
}

/// The verified records of one slot, each publisher once; our own shows that it can be read. An
/// error is the last item: no node answered.
#[derive(derive_more::Debug)]
#[debug("SlotRecords")]
pub struct SlotRecords(Pin<Box<dyn Stream<Item = Result<SlotRecord, DhtError>> + Send>>);

impl Stream for SlotRecords {
    type Item = Result<SlotRecord, DhtError>;

    fn poll_next(
        mut self: Pin<&mut Self>,
        context: &mut std::task::Context<'_>,
    ) -> std::task::Poll<Option<Self::Item>> {
        self.0.as_mut().poll_next(context)
    }
}

struct SlotLookup {
    keys: SlotKeys,
    own: EndpointId,
    values: Lookup,
    decoded: usize,
    seen_publishers: HashSet<EndpointId>,
    counters: Arc<Counters>,
}

impl SlotLookup {
    async fn next(&mut self) -> Option<Result<SlotRecord, DhtError>> {
        while self.decoded < VALUES_PER_LOOKUP_MAX {
            let item = match self.values.next().await? {
                Ok(item) => item,
                Err(error) => return Some(Err(error)),
            };
            self.decoded += 1;
            match decode_record(item.value(), &self.keys) {
                Ok(mut record) => {
                    if !self.seen_publishers.insert(record.publisher) {
                        continue;
                    }
                    record.active_peers.retain(|peer| *peer != self.own);
                    count(&self.counters.records);
                    return Some(Ok(record));
                }
                Err(error) => {
                    count(&self.counters.invalid);
                    debug!(%error, minute = self.keys.unix_minute(), "a value in a slot is no record");
                }
            }
        }
        None
    }
}
