//! Two simple sources in which discovery finds members: the peers that a topic had before, and those in the
//! configuration.
//!
//! The sources that need the network, such as the DHT and mDNS, are adapters in `infra-iroh`.

use std::sync::Arc;

use async_trait::async_trait;
use futures_util::{FutureExt as _, StreamExt as _, stream};
use kukuri_domain::peer::{PeerSpec, SourceKind};

use crate::ports::{Candidate, CandidateStream, PeerSource, Query, SourceError, TopicBook};

/// The most remembered peers that one search returns.
const KNOWN_PEERS_MAX: u32 = 16;

/// Peers that were members of the topic before, best first, from the topic book.
pub struct KnownPeersSource {
    book: Arc<dyn TopicBook>,
}

impl KnownPeersSource {
    /// Reads from `book`.
    pub fn new(book: Arc<dyn TopicBook>) -> Self {
        Self { book }
    }
}

#[async_trait]
impl PeerSource for KnownPeersSource {
    fn kind(&self) -> SourceKind {
        SourceKind::Known
    }

    fn find(&self, query: Query) -> CandidateStream {
        let book = self.book.clone();
        let load = async move {
            let mut known = book.known_peers(query.topic.id, KNOWN_PEERS_MAX).await;
            if query.topic.founder().is_some() && known.as_ref().is_ok_and(Vec::is_empty) {
                // This is the circle topic of a moderated topic, and it has no peers of its own yet. Try those of the
                // ordinary (*plain*) topic, who may follow the same founder.
                known = book
                    .known_peers(query.topic.plain_id(), KNOWN_PEERS_MAX)
                    .await;
            }
            match known {
                Ok(peers) => peers
                    .into_iter()
                    .map(|known| Ok(unproven(known.peer, known.addresses)))
                    .collect(),
                Err(error) => vec![Err(SourceError::Other(Box::new(error)))],
            }
        };
        load.map(stream::iter).flatten_stream().boxed()
    }
}

/// Peers from the configuration: manual ones or bootstrap nodes.
pub struct ConfiguredPeersSource {
    kind: SourceKind,
    peers: Vec<PeerSpec>,
}

impl ConfiguredPeersSource {
    /// Peers that are dialled at once (`network.peers`).
    pub fn manual(peers: Vec<PeerSpec>) -> Self {
        Self {
            kind: SourceKind::Manual,
            peers,
        }
    }

    /// Nodes that are dialled when nothing else helped (`network.bootstrap`).
    pub fn bootstrap(peers: Vec<PeerSpec>) -> Self {
        Self {
            kind: SourceKind::Bootstrap,
            peers,
        }
    }
}

#[async_trait]
impl PeerSource for ConfiguredPeersSource {
    fn kind(&self) -> SourceKind {
        self.kind
    }

    fn find(&self, _: Query) -> CandidateStream {
        let peers = self.peers.clone();
        stream::iter(
            peers
                .into_iter()
                .map(|spec| Ok(unproven(spec.peer, spec.addresses))),
        )
        .boxed()
    }
}

/// A candidate that may not be in the topic. The network asks it before it dials.
fn unproven(peer: kukuri_domain::PeerId, addresses: Vec<kukuri_domain::PeerAddress>) -> Candidate {
    Candidate::new(peer, addresses, false)
}
