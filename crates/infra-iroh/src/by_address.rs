//! A value for each peer that one task at a time may use.
//!
//! Owns the locks. A node in a thousand topics has a thousand reasons at once to open a connection to
//! the same peer: the first opens it, and the others wait for that. Must never let anybody who knows
//! another address of the peer wait, since the first may try a dead one.

use std::{collections::HashMap, sync::Arc};

use iroh::EndpointAddr;
use parking_lot::Mutex;
use tokio::sync::OwnedMutexGuard;

/// Peers above which those are forgotten whom nobody waits for.
const PRUNE_ABOVE: usize = 256;

type Slots<T> = HashMap<EndpointAddr, Arc<tokio::sync::Mutex<T>>>;

/// The values. Cheap to clone.
#[derive(derive_more::Debug)]
#[debug("ByAddress(..)")]
pub(crate) struct ByAddress<T>(Arc<Mutex<Slots<T>>>);

impl<T> ByAddress<T> {
    pub(crate) fn new() -> Self {
        Self(Arc::default())
    }
}

impl<T> Clone for ByAddress<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T: Default> ByAddress<T> {
    /// The value of a peer at these addresses, once nobody else uses it.
    pub(crate) async fn lock(&self, peer: &EndpointAddr) -> OwnedMutexGuard<T> {
        let slot = {
            let mut slots = self.0.lock();
            if slots.len() > PRUNE_ABOVE {
                slots.retain(|_, slot| Arc::strong_count(slot) > 1);
            }
            slots.entry(peer.clone()).or_default().clone()
        };
        slot.lock_owned().await
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;
    use iroh::TransportAddr;

    use super::*;

    fn peer(n: usize, port: u16) -> EndpointAddr {
        let mut secret = [7; 32];
        secret[..8].copy_from_slice(&n.to_le_bytes());
        let id = iroh::SecretKey::from_bytes(&secret).public();
        EndpointAddr::from_parts(id, [TransportAddr::Ip(([10, 0, 0, 1], port).into())])
    }

    #[tokio::test]
    async fn only_peers_in_use_are_kept() {
        let peers = ByAddress::<usize>::new();
        let mut in_use = peers.lock(&peer(0, 1)).await;
        *in_use = 5;
        for n in 1..3 * PRUNE_ABOVE {
            *peers.lock(&peer(n, 1)).await = n;
        }
        assert!(peers.0.lock().len() <= PRUNE_ABOVE + 1);
        drop(in_use);
        assert_eq!(*peers.lock(&peer(0, 1)).await, 5);
    }

    #[tokio::test]
    async fn a_caller_that_knows_another_address_does_not_wait() {
        let peers = ByAddress::<()>::new();
        let _busy = peers.lock(&peer(0, 1)).await;
        assert!(peers.lock(&peer(0, 1)).now_or_never().is_none());
        assert!(peers.lock(&peer(0, 2)).now_or_never().is_some());
    }
}
