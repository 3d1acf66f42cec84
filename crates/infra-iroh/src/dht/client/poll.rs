//! Asks one node whether it still holds an item, and puts the item there again.
//!
//! A poll costs one query where a look-up costs ten or more. A node that stays silent says nothing about the
//! network, so a poll must never make the client reconnect.

use std::net::SocketAddrV4;

use n0_mainline::MutableItem;

use super::DhtClient;
use super::krpc::{Query, Response};

/// A query is sent this often, so that one lost datagram does not cost a look-up.
const ATTEMPTS: usize = 2;

impl DhtClient {
    /// Whether `node` holds `item` and no newer one. With `republish`, the node must also accept the item again,
    /// which makes it keep the item longer.
    pub(crate) async fn poll(
        &self,
        node: SocketAddrV4,
        item: &MutableItem,
        republish: bool,
    ) -> bool {
        let get = Query::Get {
            target: *item.target(),
            seq: Some(item.seq()),
        };
        let response = self.ask_node(node, &get).await;
        let unchanged = response.filter(|response| response.seq == Some(item.seq()));
        let Some(token) = unchanged.and_then(|response| response.token) else {
            return false;
        };
        if !republish {
            return true;
        }
        let put = Query::Put {
            item: item.clone(),
            token,
            cas: Some(item.seq()),
        };
        self.ask_node(node, &put).await.is_some()
    }

    /// Returns `None` if the client is not connected, or if the node is silent or refuses.
    async fn ask_node(&self, node: SocketAddrV4, query: &Query) -> Option<Response> {
        let connection = self.shared.current.borrow().clone()?;
        let state = &self.shared.state;
        for _ in 0..ATTEMPTS {
            state.spend(node).await;
            if let Some(reply) = state.request(&connection.socket, node, query).await {
                // The caller looks the item up, whatever the node's reason is.
                return reply.body.ok();
            }
        }
        None
    }
}
