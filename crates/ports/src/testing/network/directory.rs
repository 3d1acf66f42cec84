//! The members' directory and the calls of the DHT, in memory.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex},
};

use async_trait::async_trait;
use futures_util::{StreamExt as _, stream};
use kukuri_domain::{
    PeerId, SwarmId, UnixMs,
    calls::{CallRecord, slot_to_read, slots_to_write},
    directory::Slot,
    peer::SourceKind,
    roster::Call,
};

use super::address_of;
use crate::{
    Announced, Announcement, CallStream, Candidate, CandidateStream, PeerSource, Query,
    SourceError, testing::lock,
};

/// How long a listing lasts unless it is renewed. DHT nodes keep an item for about two hours (BEP 44).
const LISTED_MS: u64 = 2 * 60 * 60 * 1_000;

/// Who has announced itself in which topic, and when. Clones share it.
#[derive(Debug, Clone, Default)]
pub struct FakeDirectory {
    listings: Arc<Mutex<BTreeMap<SwarmId, BTreeMap<PeerId, UnixMs>>>>,
    calls: Arc<Mutex<Calls>>,
}

#[derive(Debug, Default)]
struct Calls {
    /// Each record, and when it was put.
    records: BTreeMap<(SwarmId, Slot), (CallRecord, UnixMs)>,
    /// The peers that read no calls.
    deaf: BTreeSet<PeerId>,
}

impl Calls {
    fn record(&self, keys: SwarmId, slot: Slot, now: UnixMs) -> CallRecord {
        let found = self.records.get(&(keys, slot));
        let fresh = found.filter(|(_, at)| now.0 < at.0 + LISTED_MS);
        fresh.map(|(record, _)| record.clone()).unwrap_or_default()
    }
}

impl FakeDirectory {
    /// The directory as a source of the node `peer`.
    pub fn source(&self, peer: PeerId) -> Arc<dyn PeerSource> {
        let directory = self.clone();
        Arc::new(Source { directory, peer })
    }

    /// Whether `peer` reads calls from now on.
    pub fn set_reads_calls(&self, peer: PeerId, reads: bool) {
        let mut calls = lock(&self.calls);
        if reads {
            calls.deaf.remove(&peer)
        } else {
            calls.deaf.insert(peer)
        };
    }

    /// The peers that are listed for a topic at `now`.
    pub fn listed(&self, topic: SwarmId, now: UnixMs) -> Vec<PeerId> {
        let listings = lock(&self.listings);
        let listed = listings.get(&topic).into_iter().flatten();
        let fresh = listed.filter(|(_, at)| now.0 < at.0 + LISTED_MS);
        fresh.map(|(peer, _)| *peer).collect()
    }
}

struct Source {
    directory: FakeDirectory,
    peer: PeerId,
}

#[async_trait]
impl PeerSource for Source {
    fn kind(&self) -> SourceKind {
        SourceKind::Dht
    }

    fn watches(&self) -> bool {
        false
    }

    fn find(&self, query: Query) -> CandidateStream {
        let mut peers = self.directory.listed(query.topic.swarm, query.now);
        peers.retain(|peer| *peer != self.peer);
        let candidates = peers.into_iter().map(|peer| {
            Ok(Candidate {
                peer,
                addresses: vec![address_of(peer)],
                listed: Vec::new(),
                minute: None,
                is_member: true,
            })
        });
        stream::iter(candidates).boxed()
    }

    async fn announce(&self, announcement: Announcement) -> Result<Announced, SourceError> {
        let mut listings = lock(&self.directory.listings);
        let listed = listings.entry(announcement.topic.swarm).or_default();
        listed.insert(self.peer, announcement.now);
        Ok(Announced::Published)
    }

    fn calls(&self, query: Query) -> CallStream {
        let calls = lock(&self.directory.calls);
        let mut record = calls.record(query.topic.swarm, slot_to_read(query.now), query.now);
        let reads = !calls.deaf.contains(&self.peer);
        record
            .calls
            .retain(|one| reads && one.call.endpoint != self.peer);
        stream::iter(record.calls).map(|one| Ok(one.call)).boxed()
    }

    async fn write_call(&self, query: Query, call: Call) -> Result<(), SourceError> {
        let keys = query.topic.swarm;
        let now = query.now;
        let mut calls = lock(&self.directory.calls);
        for slot in slots_to_write(now) {
            let record = CallRecord::merge(calls.record(keys, slot, now).calls, call, now);
            calls.records.insert((keys, slot), (record, now));
        }
        Ok(())
    }
}
