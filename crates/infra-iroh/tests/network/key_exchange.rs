//! The key exchanges with which a peer can reach a node.

use std::sync::Arc;

use iroh::tls::default_provider;
use kukuri_domain::wire::SYNC_ALPN;
use rustls::NamedGroup;

use crate::support::{addresses, node, raw_addr, raw_builder};

#[tokio::test]
async fn a_node_prefers_the_post_quantum_key_exchange_and_takes_the_classic_one() {
    let preferred = default_provider().kx_groups[0].name();
    assert_eq!(preferred, NamedGroup::X25519MLKEM768);
    let node = node().await;
    for only in [NamedGroup::X25519MLKEM768, NamedGroup::X25519] {
        let mut crypto = Arc::unwrap_or_clone(default_provider());
        crypto.kx_groups.retain(|group| group.name() == only);
        let peer = raw_builder().crypto_provider(Arc::new(crypto)).bind().await;
        let peer = peer.expect("loopback is there");
        let at = raw_addr(&node, &addresses(&node).await);
        let connected = peer.connect(at, SYNC_ALPN).await;
        assert!(connected.is_ok(), "{only:?}: {connected:?}");
    }
}
