//! Stores a mutable item at the nodes that a look-up found.

use std::time::Duration;

use futures_util::StreamExt as _;
use futures_util::stream::FuturesUnordered;
use n0_mainline::MutableItem;
use tokio::time::{Instant, timeout};

use super::candidates::Replica;
use super::krpc::Query;
use super::{Connection, DhtClient, DhtError};

/// A node without an item ignores `cas`, and a node that got one since the look-up refuses this
/// value. Without it, the second of two first writers would remove the other.
const CAS_OF_NO_ITEM: i64 = 0;

/// What a put may overwrite.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Overwrite {
    /// Any item with a lower sequence number.
    Older,
    /// Only the item that the node showed in the look-up.
    Seen,
}

/// The nearest nodes of a target, with their write tokens.
#[derive(Debug)]
pub(crate) struct Replicas {
    pub(super) client: DhtClient,
    pub(super) connection: Connection,
    pub(super) nodes: Vec<Replica>,
    /// False if the look-up timed out: there may be nearer nodes, and readers may ask only those.
    pub(crate) are_nearest: bool,
    pub(super) lookup_time: Duration,
}

impl Replicas {
    /// Sends `item` to each node, and succeeds if one accepts it and most have no other item.
    ///
    /// Success does not mean that a node shows the item: libtorrent keeps the first of two items
    /// with the same sequence number, and accepts both.
    pub(crate) async fn put(
        self,
        item: &MutableItem,
        overwrite: Overwrite,
    ) -> Result<(), DhtError> {
        let began = Instant::now();
        let shared = &self.client.shared;
        let sending = shared
            .shutdown
            .run_until_cancelled(self.send(item, overwrite));
        let outcome = sending.await.unwrap_or(Err(DhtError::Closed));
        shared.put_times.record(self.lookup_time + began.elapsed());
        if matches!(outcome, Err(DhtError::NoNodes)) {
            self.client.report_silence(&self.connection, began);
        }
        outcome
    }

    async fn send(&self, item: &MutableItem, overwrite: Overwrite) -> Result<(), DhtError> {
        let state = &self.client.shared.state;
        // The look-up is paid for and its result ages, so a put never waits as background work.
        for node in &self.nodes {
            state.spend(node.address).await;
        }
        let requests = self.nodes.iter().map(|node| {
            let query = Query::Put {
                item: item.clone(),
                token: node.token.clone(),
                cas: (overwrite == Overwrite::Seen).then(|| node.seq.unwrap_or(CAS_OF_NO_ITEM)),
            };
            async move {
                state
                    .request(&self.connection.socket, node.address, &query)
                    .await
            }
        });
        let mut requests: FuturesUnordered<_> = requests.collect();
        let mut stored = 0;
        let mut conflicts = 0;
        let mut refusal = None;
        let mut patience = Duration::MAX;
        while let Ok(Some(reply)) = timeout(patience, requests.next()).await {
            match reply.map(|reply| reply.body) {
                Some(Ok(_)) => {
                    stored += 1;
                    patience = state.lock().round_trip.overdue_after();
                }
                Some(Err(error)) if error.is_conflict() => conflicts += 1,
                Some(Err(error)) => refusal = Some(error),
                None => {}
            }
        }
        match refusal {
            _ if conflicts > stored => Err(DhtError::Conflict),
            _ if stored > 0 => Ok(()),
            Some(error) => Err(DhtError::Refused(error.to_string())),
            None => Err(DhtError::NoNodes),
        }
    }
}
