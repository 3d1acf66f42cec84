//! Owns the DHT as a path of discovery: the port [`PeerSource`] on the slots of the stock tracker
//! and on those of the members' directory and of calls.
//!
//! It must never decide whether or how often to look: the policy in the application does.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use futures_util::stream::{iter, once, select_all, unfold};
use futures_util::{Stream, StreamExt, TryStreamExt as _};
use iroh::EndpointId;
use kukuri_domain::{PeerId, directory::Slot, peer::SourceKind, roster::Call};
use kukuri_ports::{
    Announced, Announcement, CallStream, Candidate, CandidateStream, DhtView, DiscoveryView,
    PeerSource, Priority, Query, Reason, SourceError, TrafficView,
};
use parking_lot::Mutex;
use tokio::time::Instant;
use tracing::debug;

use super::calls;
use super::client::{DhtError, Width, put_timeout};
use super::directory::{Directories, Listing};
use super::put_queue::PutQueueError;
use super::scope::{Load, Scope, Scopes};
use super::slots::SlotRecord;
use super::stock_addresses::StockAddresses;
use super::tracker::{PublishError, Shown, SlotTracker};

/// Finds members by the directory of the topic and by the slots of the minutes, and puts our record
/// into both. A settled topic, or a busy node, mostly uses the directory alone.
#[derive(Debug, Clone)]
pub struct DhtSource {
    tracker: SlotTracker,
    directories: Directories,
    scopes: Arc<Mutex<Scopes>>,
    stock: StockAddresses,
}

impl DhtSource {
    /// Makes the source; all topics share it.
    #[must_use]
    pub fn new(tracker: SlotTracker) -> Self {
        let scopes = Scopes::new(tracker.uses_relays(), Instant::now());
        Self {
            directories: Directories::new(tracker.clone()),
            tracker,
            scopes: Arc::new(Mutex::new(scopes)),
            stock: StockAddresses::default(),
        }
    }

    /// Lets `stock` know the ids that tracker records name, so that it may look for their addresses.
    #[must_use]
    pub fn with_stock_addresses(self, stock: StockAddresses) -> Self {
        Self { stock, ..self }
    }

    fn load(&self, priority: &Priority) -> Load {
        if self.tracker.client().is_busy(priority) {
            Load::Busy
        } else if priority.is_foreground() {
            Load::Foreground
        } else {
            Load::Background
        }
    }

    /// Whether this announcement also goes into the slot of its minute.
    fn writes_minute_slot(&self, announcement: &Announcement) -> bool {
        let load = self.load(&announcement.priority);
        self.scopes
            .lock()
            .writes_minute_slot(&announcement.topic, load, Instant::now())
    }

    /// The members in the directory. If a poll shows that it still lists this node alone, nothing is looked up.
    fn members(
        &self,
        query: &Query,
        scope: &Scope,
        load: Load,
    ) -> impl Stream<Item = Result<Candidate, DhtError>> + Send + 'static {
        let [current, neighbouring] = Directories::slots(query.now);
        let width = match load {
            Load::Foreground => Width::Full,
            Load::Background | Load::Busy => Width::Narrow,
        };
        let mut slots = vec![self.directory(query, current, width).boxed()];
        if scope.neighbouring_window {
            slots.push(self.directory(query, neighbouring, Width::Narrow).boxed());
        }
        let directories = self.directories.clone();
        let may_poll = !scope.is_eager;
        let swarm = query.topic.swarm;
        let now = query.now;
        let chosen = async move {
            if may_poll && directories.poll(swarm, now).await {
                iter([Ok(listed(directories.own()))]).boxed()
            } else {
                select_all(slots).boxed()
            }
        };
        once(chosen).flatten()
    }

    /// The members in one slot of the directory.
    fn directory(
        &self,
        query: &Query,
        slot: Slot,
        width: Width,
    ) -> impl Stream<Item = Result<Candidate, DhtError>> + Send + 'static {
        let timeout = Duration::from_millis(query.timeout_ms);
        let topic = query.topic.clone();
        let directories = self.directories.with_priority(&query.priority);
        let members = directories.members(topic, slot, width, query.now, timeout);
        unfold(members, |mut members| async {
            let member = members.next().await?;
            Some((member.map(listed), members))
        })
    }

    /// Puts our record into the slot of a minute.
    async fn publish_minute(&self, announcement: &Announcement) -> Result<(), PublishError> {
        let topic = &announcement.topic;
        let timeout = Duration::from_millis(announcement.timeout_ms);
        // An id that is no key cannot be dialled, so it is not listed either.
        let neighbours: Vec<EndpointId> = announcement
            .neighbours
            .iter()
            .filter_map(|peer| EndpointId::from_bytes(&peer.0).ok())
            .collect();
        let swarm = topic.swarm;
        let secret = topic.tracker_secret.expose();
        let minute = announcement.minute;
        let tracker = self.tracker.with_priority(&announcement.priority);
        tracker
            .publish(swarm, secret, minute, &neighbours, timeout)
            .await
    }

    /// Puts our record into the slot of a minute. Says what the nodes show there.
    async fn announce_minute(&self, announcement: &Announcement) -> Result<Shown, PublishError> {
        self.publish_minute(announcement).await?;
        let topic = &announcement.topic;
        let timeout = Duration::from_millis(announcement.timeout_ms);
        let swarm = topic.swarm;
        let secret = topic.tracker_secret.expose();
        let tracker = self.tracker.with_priority(&announcement.priority);
        let shown = tracker.shown(swarm, secret, announcement.minute, timeout);
        Ok(shown.await?)
    }

    /// The records of one slot, as one stream from the question on.
    fn slot(
        &self,
        query: &Query,
        scope: &Scope,
        unix_minute: u64,
    ) -> impl Stream<Item = Result<Candidate, DhtError>> + Send + 'static {
        let mut tracker = self.tracker.with_priority(&query.priority);
        let topic = query.topic.clone();
        let mut timeout = Duration::from_millis(query.timeout_ms);
        if !scope.is_eager {
            tracker = tracker.frugal();
            // It waits for each silent node in turn.
            timeout = put_timeout(timeout);
        }
        let opened = async move {
            let secret = topic.tracker_secret.expose();
            match tracker
                .slot_records(topic.swarm, secret, unix_minute, timeout)
                .await
            {
                Ok(records) => records.map(|record| record.map(candidate)).boxed(),
                Err(error) => once(async { Err(error) }).boxed(),
            }
        };
        once(opened).flatten()
    }
}

#[async_trait]
impl PeerSource for DhtSource {
    fn kind(&self) -> SourceKind {
        SourceKind::Dht
    }

    fn queues(&self) -> bool {
        true
    }

    async fn describe(&self, view: &mut DiscoveryView) {
        let status = self.tracker.client().status();
        view.dht = DhtView {
            enabled: true,
            bootstrapped: status.bootstrapped,
            table_nodes: status.table_nodes,
            traffic: TrafficView {
                sent_bytes: status.sent.bytes,
                received_bytes: status.received.bytes,
            },
        };
    }

    fn find(&self, query: Query) -> CandidateStream {
        let load = self.load(&query.priority);
        let scope = self
            .scopes
            .lock()
            .for_search(&query.topic, load, Instant::now());
        let mut slots = vec![self.members(&query, &scope, load).boxed()];
        for offset in scope.minutes {
            let minute = query.now.minute().saturating_add_signed(*offset);
            slots.push(self.slot(&query, &scope, minute).boxed());
        }
        let stock = self.stock.clone();
        let merged = select_all(slots).inspect_ok(move |found| stock.record(&query.topic, found));
        // Lookups that fail fail alike: the first error stands for all, but only once every
        // record that the others still bring has been passed on.
        unfold((merged, None), |(mut merged, mut failure)| async move {
            loop {
                match merged.next().await {
                    Some(Ok(candidate)) => return Some((Ok(candidate), (merged, failure))),
                    Some(Err(error)) => {
                        failure.get_or_insert(error);
                    }
                    None => {
                        let error = failure.take()?;
                        return Some((Err(source_error(error)), (merged, None)));
                    }
                }
            }
        })
        .boxed()
    }

    async fn announce(&self, announcement: Announcement) -> Result<Announced, SourceError> {
        let timeout = Duration::from_millis(announcement.timeout_ms);
        let topic = &announcement.topic;
        let neighbours = &announcement.neighbours;
        let now = announcement.now;
        let read = |peer| {
            // Who does not fit in is found by the next look.
            let _ = announcement
                .finder
                .try_send((SourceKind::Dht, listed(peer)));
        };
        let directories = self.directories.with_priority(&announcement.priority);
        if neighbours.is_empty() && directories.is_listed_alone(topic.swarm, now).await {
            // With nobody beside us, there is nobody whose record could hide ours.
            if self.writes_minute_slot(&announcement)
                && let Err(error) = self.publish_minute(&announcement).await
            {
                debug!(%error, "no record in the slot of the minute");
            }
            if let Err(error) = directories.enlist_ahead(topic, now, timeout, read).await {
                // The node lists itself when that window has begun.
                debug!(%error, "not listed for the next window");
            }
            return Ok(Announced::Published);
        }
        let listing = directories.enlist(topic, Slot::first(now), neighbours, now, timeout, read);
        if !self.writes_minute_slot(&announcement) {
            return match listing.await {
                Ok(Listing::Shown) => Ok(Announced::Published),
                Ok(Listing::NotNeeded) => Ok(Announced::NotNeeded),
                Err(error) => refused(error),
            };
        }
        let (listed, shown) = tokio::join!(listing, self.announce_minute(&announcement));
        match (listed, shown) {
            (Ok(_), Ok(Shown::Ours)) | (Ok(Listing::Shown), Ok(Shown::Nothing)) => {
                Ok(Announced::Published)
            }
            (Ok(Listing::Shown), Ok(Shown::Another)) => Ok(Announced::InDirectory),
            (Ok(Listing::Shown), Err(error)) => {
                debug!(%error, "no record in the slot of the minute");
                Ok(Announced::Published)
            }
            (Ok(Listing::NotNeeded), Ok(_)) => Ok(Announced::NotNeeded),
            (Ok(Listing::NotNeeded), Err(error)) => refused(error),
            (Err(error), Ok(Shown::Ours)) => {
                debug!(%error, "not listed in the directory");
                Ok(Announced::InMinuteSlot)
            }
            (Err(error), Ok(_)) | (Err(_), Err(error)) => refused(error),
        }
    }

    fn calls(&self, query: Query) -> CallStream {
        let tracker = self.tracker.with_priority(&query.priority);
        let items = once(calls::read(tracker, query)).flat_map(|read| match read {
            Ok(calls) => iter(Vec::from_iter(calls.into_iter().map(Ok))),
            Err(error) => iter(vec![Err(source_error(error))]),
        });
        items.boxed()
    }

    async fn write_call(&self, query: Query, call: Call) -> Result<(), SourceError> {
        let tracker = self.tracker.with_priority(&query.priority);
        let written = calls::write(&tracker, &query, call).await;
        written.map_err(publish_error)
    }
}

fn refused(error: PublishError) -> Result<Announced, SourceError> {
    match error {
        PublishError::Queue(PutQueueError::RateLimited { retry_after }) => {
            Ok(Announced::RateLimited {
                retry_after_ms: millis(retry_after),
            })
        }
        error => Err(publish_error(error)),
    }
}

fn publish_error(error: PublishError) -> SourceError {
    match error {
        PublishError::Queue(PutQueueError::Closed) => closed(),
        PublishError::Dht(error) => source_error(error),
        error => SourceError::Other(Box::new(error)),
    }
}

/// A member that the directory lists. Only members can write there, and everybody who knows the
/// name of a public topic.
fn listed(peer: PeerId) -> Candidate {
    Candidate::new(peer, Vec::new(), true)
}

fn candidate(record: SlotRecord) -> Candidate {
    let peer = |id: EndpointId| PeerId(*id.as_bytes());
    Candidate {
        peer: peer(record.publisher),
        addresses: Vec::new(),
        listed: record.active_peers.into_iter().map(peer).collect(),
        minute: Some(record.unix_minute),
        is_member: true,
    }
}

fn source_error(error: DhtError) -> SourceError {
    match error {
        DhtError::NotReady(Some(why)) => SourceError::Unreachable(Reason::other(why)),
        DhtError::NotReady(None) => SourceError::Unreachable(Reason::NoDhtNode),
        DhtError::NoNodes => SourceError::Unreachable(Reason::NoDhtNodeNear),
        DhtError::TimedOut(limit) => SourceError::Timeout(millis(limit)),
        DhtError::Closed => closed(),
        DhtError::Conflict => SourceError::Failed(Reason::PlaceTaken),
        DhtError::Refused(why) => SourceError::Failed(Reason::RefusedByDht {
            why: Box::new(Reason::other(why)),
        }),
    }
}

fn closed() -> SourceError {
    SourceError::Unavailable(Reason::DhtClosed)
}

fn millis(duration: Duration) -> u64 {
    u64::try_from(duration.as_millis()).unwrap_or(u64::MAX)
}
