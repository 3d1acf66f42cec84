//! The members' directory of the DHT, in memory.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex},
};

use async_trait::async_trait;
use futures_util::{StreamExt as _, stream};
use kukuri_domain::{PeerId, SwarmId, UnixMs, peer::SourceKind};

use super::address_of;
use crate::{
    Announced, Announcement, Candidate, CandidateStream, PeerSource, Query, SourceError,
    testing::lock,
};

/// How long a listing lasts unless it is renewed. DHT nodes keep an item for about two hours (BEP 44).
const LISTED_MS: u64 = 2 * 60 * 60 * 1_000;

/// Who has announced itself in which topic, and when. Clones share it.
#[derive(Debug, Clone, Default)]
pub struct FakeDirectory {
    listings: Arc<Mutex<BTreeMap<SwarmId, BTreeMap<PeerId, UnixMs>>>>,
}

impl FakeDirectory {
    /// The directory as a source of the node `peer`.
    pub fn source(&self, peer: PeerId) -> Arc<dyn PeerSource> {
        let directory = self.clone();
        Arc::new(Source { directory, peer })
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
}
