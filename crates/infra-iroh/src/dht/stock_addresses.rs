//! Finds the addresses of programs that use the stock tracker (ADR 0125).
//!
//! A tracker's record holds only ids. A program that follows the tracker's README publishes its address at the Pkarr
//! relay of number 0, and not in the DHT. So that server is asked when the DHT has no address for such an id.
//!
//! The server learns who asks for whom. Must never ask it for an id that no tracker record of a public topic has named,
//! never ask it on a node that does not use that company's relays anyway, and never publish there.

use std::{num::NonZeroUsize, sync::Arc};

use futures_util::stream::BoxStream;
use iroh::{
    EndpointId,
    address_lookup::{AddressLookup, Error, Item, PkarrResolver},
};
use kukuri_domain::{PeerId, TopicKeys, topic::Visibility};
use kukuri_ports::{Candidate, NetworkError};
use lru::LruCache;
use parking_lot::Mutex;

use crate::{NetworkConfig, NetworkMode, address::peer_id, dns::Resolver, endpoint::other};

/// The ids that are remembered. A dial follows its record soon, and anybody can write records.
const NAMED_MAX: NonZeroUsize = NonZeroUsize::new(1_024).expect("it is not zero");

/// The server of the stock programs, and the ids for which it may be asked. The default asks nobody. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub struct StockAddresses(Option<Arc<Inner>>);

#[derive(Debug)]
struct Inner {
    server: Box<dyn AddressLookup>,
    named: Mutex<LruCache<PeerId, ()>>,
}

impl StockAddresses {
    /// Asks number 0's server if the node uses the default relays, and otherwise nobody.
    ///
    /// # Errors
    /// When a certificate authority of the configuration is unusable.
    pub fn for_network(config: &NetworkConfig) -> Result<Self, NetworkError> {
        if config.mode != NetworkMode::Internet || !config.relays.is_empty() {
            return Ok(Self::default());
        }
        let server = PkarrResolver::n0_dns()
            .dns_resolver(Resolver::system().for_iroh())
            .build(config.https.client_tls().map_err(other)?);
        Ok(Self::at(server))
    }

    /// Asks this server.
    pub fn at(server: impl AddressLookup) -> Self {
        Self(Some(Arc::new(Inner {
            server: Box::new(server),
            named: Mutex::new(LruCache::new(NAMED_MAX)),
        })))
    }

    /// Remembers the ids that a candidate names, if it comes from a tracker record of a public topic.
    pub(super) fn record(&self, topic: &TopicKeys, candidate: &Candidate) {
        let is_of_tracker = candidate.minute.is_some();
        if let Some(inner) = &self.0
            && is_of_tracker
            && topic.visibility == Visibility::Public
        {
            let mut named = inner.named.lock();
            for peer in candidate.listed.iter().chain([&candidate.peer]) {
                named.put(*peer, ());
            }
        }
    }

    /// Asks the server for an endpoint. Returns `None` if no record has named it.
    pub(super) fn resolve(
        &self,
        id: EndpointId,
    ) -> Option<BoxStream<'static, Result<Item, Error>>> {
        let inner = self.0.as_ref()?;
        inner.named.lock().get(&peer_id(id))?;
        inner.server.resolve(id)
    }
}

impl Inner {}

#[cfg(test)]
mod tests {
    use iroh::{
        SecretKey,
        address_lookup::{EndpointInfo, memory::MemoryLookup},
    };

    use super::*;

    #[tokio::test]
    async fn only_a_node_with_the_default_relays_asks_the_server() {
        let asks = |mode, relays: &[&str]| {
            let config = NetworkConfig {
                mode,
                relays: relays.iter().map(ToString::to_string).collect(),
                ..NetworkConfig::default()
            };
            let stock = StockAddresses::for_network(&config);
            stock.expect("no authority was added").0.is_some()
        };
        assert!(asks(NetworkMode::Internet, &[]));
        assert!(!asks(NetworkMode::Internet, &["https://relay.example"]));
        assert!(!asks(NetworkMode::Serverless, &[]));
        assert!(!asks(NetworkMode::Lan, &[]));
    }

    #[test]
    fn only_the_ids_in_a_tracker_record_of_a_public_topic_are_asked_for() {
        let ids = [1, 2].map(|n| SecretKey::from_bytes(&[n; 32]).public());
        let asked = |visibility, minute| {
            let server = MemoryLookup::from_endpoint_info(ids.map(EndpointInfo::new));
            let stock = StockAddresses::at(server);
            let mut topic = TopicKeys::public("lobby".parse().expect("a name"));
            topic.visibility = visibility;
            let candidate = Candidate {
                listed: vec![peer_id(ids[1])],
                minute,
                ..Candidate::new(peer_id(ids[0]), Vec::new(), true)
            };
            stock.record(&topic, &candidate);
            ids.map(|id| stock.resolve(id).is_some())
        };
        assert_eq!(asked(Visibility::Public, Some(7)), [true; 2]);
        assert_eq!(asked(Visibility::Private, Some(7)), [false; 2]);
        assert_eq!(asked(Visibility::Public, None), [false; 2]);
    }
}
