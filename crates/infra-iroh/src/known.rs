//! Addresses of peers that somebody told us: tickets, remembered peers, the LAN, the caller.
//!
//! Owns what iroh's dialling looks up in memory. Must never hold more than [`PEERS_MAX`] peers, nor
//! more than [`PEER_ADDRESSES_MAX`] addresses of one: the latest win.

use std::{collections::VecDeque, sync::Arc};

use iroh::{
    EndpointId,
    address_lookup::{EndpointData, EndpointInfo, memory::MemoryLookup},
};
use kukuri_domain::{PeerAddress, limits::PEER_ADDRESSES_MAX};
use parking_lot::Mutex;

use crate::{
    address::{peer_addresses, transport_addresses},
    pending_dials::PendingDials,
};

/// Peers whose addresses are held: four times as many as the table of the local network has. Anyone
/// on that network can invent peers.
const PEERS_MAX: usize = 4_096;

/// Addresses in memory. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub(crate) struct KnownAddresses {
    lookup: MemoryLookup,
    /// The peers in `lookup`, the oldest first.
    peers: Arc<Mutex<VecDeque<EndpointId>>>,
    dials: PendingDials,
}

impl KnownAddresses {
    /// Adds addresses before those that were known. A dial that is under way tries them too.
    pub(crate) fn add(&self, id: EndpointId, addresses: &[PeerAddress]) {
        if addresses.is_empty() {
            return;
        }
        let mut peers = self.peers.lock();
        let mut all = addresses.to_vec();
        let earlier = self.of(id);
        all.extend(
            earlier
                .into_iter()
                .filter(|address| !addresses.contains(address)),
        );
        all.truncate(PEER_ADDRESSES_MAX);
        let data = EndpointData::new(transport_addresses(&all).collect());
        let info = EndpointInfo::from_parts(id, data);
        let was_known = self.lookup.set_endpoint_info(info).is_some();
        self.dials.add_addresses(id, transport_addresses(addresses));
        if was_known {
            return;
        }
        peers.push_back(id);
        if peers.len() > PEERS_MAX
            && let Some(oldest) = peers.pop_front()
        {
            self.lookup.remove_endpoint_info(oldest);
        }
    }

    /// What is known of a peer.
    pub(crate) fn of(&self, id: EndpointId) -> Vec<PeerAddress> {
        let info = self.lookup.get_endpoint_info(id);
        info.map(|info| peer_addresses(info.data.addrs()))
            .unwrap_or_default()
    }

    /// The dials that hear of added addresses.
    pub(crate) fn dials(&self) -> &PendingDials {
        &self.dials
    }

    /// What iroh looks addresses up in.
    pub(crate) fn lookup(&self) -> MemoryLookup {
        self.lookup.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_latest_told_come_first_and_push_out_the_oldest() {
        let id = iroh::SecretKey::from_bytes(&[7; 32]).public();
        let ip = |n: u8| PeerAddress::Ip(([10, 0, 0, n], 1).into());
        let known = KnownAddresses::default();
        assert_eq!(known.of(id), []);
        let old: Vec<_> = (10..10 + PEER_ADDRESSES_MAX as u8).map(ip).collect();
        known.add(id, &old);
        known.add(id, &[ip(1), ip(11)]);
        let kept = known.of(id);
        assert_eq!(kept[..4], [ip(1), ip(11), ip(10), ip(12)]);
        assert_eq!(kept.len(), PEER_ADDRESSES_MAX);
        known.add(id, &[]);
        assert_eq!(known.of(id), kept);
    }

    #[test]
    fn invented_peers_push_out_the_oldest_and_take_no_more_room() {
        let peer = |n: usize| {
            let mut secret = [7; 32];
            secret[..8].copy_from_slice(&n.to_be_bytes());
            iroh::SecretKey::from_bytes(&secret).public()
        };
        let address = [PeerAddress::Ip(([10, 0, 0, 1], 1).into())];
        let known = KnownAddresses::default();
        for n in 0..=PEERS_MAX {
            let id = peer(n);
            known.add(id, &address);
            known.add(id, &address);
        }
        assert_eq!(known.of(peer(0)), []);
        for n in [1, PEERS_MAX] {
            assert_eq!(known.of(peer(n)), address);
        }
    }
}
