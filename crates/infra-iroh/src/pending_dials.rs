//! What the node learns about a peer while a dial to it is under way.
//!
//! Owns a watch channel for each such peer. iroh sends the first packet of a handshake again only on
//! QUIC's timer, after 1 s, 3 s and so on, and looks up addresses only when a dial begins. A dial
//! therefore subscribes here and restarts when there is a new path. Must never keep anything about a
//! peer that nobody dials.

use std::{
    collections::{BTreeSet, HashMap},
    sync::Arc,
    time::Duration,
};

use futures_util::{StreamExt as _, stream::BoxStream};
use iroh::{
    EndpointId, TransportAddr,
    address_lookup::{AddressLookup, EndpointData, Error, Item},
    endpoint::{AfterHandshakeOutcome, Connection, EndpointHooks},
};
use parking_lot::Mutex;
use tokio::sync::watch;

/// Addresses that are collected for one peer. iroh keeps no more than 30 paths to it.
const ADDRESSES_MAX: usize = 30;

/// What was learnt about a peer since dials to it began.
#[derive(Debug, Clone, Default)]
pub(crate) struct PeerUpdates {
    /// From lookups, tickets and the LAN.
    pub(crate) addresses: BTreeSet<TransportAddr>,
    /// Number of handshakes with the peer that completed, in either direction.
    pub(crate) handshakes: u64,
    /// Round trip of the last of them.
    pub(crate) rtt: Duration,
    /// Whether the latest handshake is a restart, whose dial has had its lookup.
    is_redial: bool,
}

/// The peers that are being dialled. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub(crate) struct PendingDials(Arc<Mutex<HashMap<EndpointId, watch::Sender<PeerUpdates>>>>);

impl PendingDials {
    /// Registers a dial, until the receiver is dropped.
    pub(crate) fn subscribe(&self, peer: EndpointId) -> watch::Receiver<PeerUpdates> {
        let mut peers = self.0.lock();
        peers.retain(|_, updates| !updates.is_closed());
        let updates = peers.entry(peer).or_default();
        updates.send_modify(|updates| updates.is_redial = false);
        updates.subscribe()
    }

    /// Keeps the restart of a handshake from costing another lookup, which iroh would begin.
    pub(crate) fn mark_redial(&self, peer: EndpointId) {
        if let Some(updates) = self.0.lock().get(&peer) {
            updates.send_modify(|updates| updates.is_redial = true);
        }
    }

    fn is_redial(&self, peer: EndpointId) -> bool {
        let peers = self.0.lock();
        let updates = peers.get(&peer).filter(|updates| !updates.is_closed());
        updates.is_some_and(|updates| updates.borrow().is_redial)
    }

    /// Passes addresses of a peer to the dials to it.
    pub(crate) fn add_addresses(
        &self,
        peer: EndpointId,
        addresses: impl Iterator<Item = TransportAddr>,
    ) {
        if let Some(updates) = self.0.lock().get(&peer) {
            updates.send_if_modified(|updates| {
                let before = updates.addresses.len();
                for address in addresses {
                    if updates.addresses.len() < ADDRESSES_MAX {
                        updates.addresses.insert(address);
                    }
                }
                updates.addresses.len() > before
            });
        }
    }

    /// Wraps a lookup so that its results reach the dials.
    pub(crate) fn observe(&self, lookup: Box<dyn AddressLookup>) -> ObservedLookup {
        let dials = self.clone();
        ObservedLookup { lookup, dials }
    }
}

impl EndpointHooks for PendingDials {
    async fn after_handshake<'a>(&'a self, connection: &'a Connection) -> AfterHandshakeOutcome {
        let rtt = connection.paths().iter().map(|path| path.rtt()).max();
        if let Some(updates) = self.0.lock().get(&connection.remote_id()) {
            updates.send_modify(|updates| {
                updates.handshakes += 1;
                updates.rtt = rtt.unwrap_or_default();
            });
        }
        AfterHandshakeOutcome::accept()
    }
}

/// See [`PendingDials::observe`].
#[derive(Debug)]
pub(crate) struct ObservedLookup {
    lookup: Box<dyn AddressLookup>,
    dials: PendingDials,
}

impl AddressLookup for ObservedLookup {
    fn publish(&self, data: &EndpointData) {
        self.lookup.publish(data);
    }

    fn resolve(&self, peer: EndpointId) -> Option<BoxStream<'static, Result<Item, Error>>> {
        if self.dials.is_redial(peer) {
            return None;
        }
        let dials = self.dials.clone();
        let items = self.lookup.resolve(peer)?.inspect(move |item| {
            if let Ok(item) = item
                && item.endpoint_id() == peer
            {
                dials.add_addresses(peer, item.endpoint_info().data.addrs().cloned());
            }
        });
        Some(items.boxed())
    }
}
