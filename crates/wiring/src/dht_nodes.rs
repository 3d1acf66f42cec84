//! Keeps good DHT nodes in the profile, so that the next start needs no bootstrap node.
//!
//! A node that runs for months mostly ends by a power cut, so it also saves while it runs.

use std::{net::SocketAddrV4, sync::Arc, time::Duration};

use kukuri_application::ports::{StoreError, TopicBook};
use kukuri_infra_iroh::dht::DhtClient;
use tokio::{task::JoinSet, time::sleep};

/// Bounds of the pause before a save. It doubles each time.
const PAUSE_MIN: Duration = Duration::from_secs(5);
const PAUSE_MAX: Duration = Duration::from_secs(30 * 60);

/// The nodes that the last run saved.
pub(crate) async fn load(book: &dyn TopicBook) -> Result<Vec<SocketAddrV4>, StoreError> {
    let saved = book.dht_nodes().await?;
    // What is no address may be of a later version, and is not worth an error.
    Ok(saved.iter().filter_map(|node| node.parse().ok()).collect())
}

/// Saves the nodes of a client until it is dropped.
pub(crate) struct DhtNodes {
    client: DhtClient,
    book: Arc<dyn TopicBook>,
    task: JoinSet<()>,
}

impl DhtNodes {
    pub(crate) fn keep(client: DhtClient, book: Arc<dyn TopicBook>) -> Self {
        let mut task = JoinSet::new();
        task.spawn(save_periodically(client.clone(), Arc::clone(&book)));
        Self { client, book, task }
    }

    pub(crate) async fn save_and_stop(mut self) {
        self.task.shutdown().await;
        save(&self.client, self.book.as_ref()).await;
    }
}

async fn save_periodically(client: DhtClient, book: Arc<dyn TopicBook>) {
    let mut pause = PAUSE_MIN;
    loop {
        sleep(pause).await;
        save(&client, book.as_ref()).await;
        pause = (pause * 2).min(PAUSE_MAX);
    }
}

async fn save(client: &DhtClient, book: &dyn TopicBook) {
    let nodes: Vec<String> = client
        .known_nodes()
        .iter()
        .map(ToString::to_string)
        .collect();
    // An offline client leaves what was saved before.
    if !nodes.is_empty()
        && let Err(error) = book.remember_dht_nodes(nodes).await
    {
        tracing::warn!(%error, "DHT nodes were not remembered");
    }
}

#[cfg(test)]
mod tests {
    use kukuri_application::testing::{book::MemoryBook, deadline, eventually};
    use kukuri_infra_iroh::{dht::DhtConfig, testnet::PrivateDht};
    use tokio_util::sync::CancellationToken;

    use super::*;

    #[tokio::test]
    async fn a_node_that_never_stopped_cleanly_needs_no_bootstrap_node() {
        let dht = PrivateDht::start(5, None).await.expect("free ports");
        let start = |bootstrap, known_nodes| {
            let config = DhtConfig {
                bootstrap,
                known_nodes,
            };
            DhtClient::start(config, &CancellationToken::new())
        };
        let book = Arc::new(MemoryBook::default());
        let _running = DhtNodes::keep(start(dht.bootstrap(), Vec::new()), book.clone());
        let saved = eventually("saved nodes", async || {
            let saved = load(book.as_ref()).await.expect("it reads");
            (saved.len() > 1).then_some(saved)
        });
        let next = start(Vec::new(), saved.await);
        next.ready(deadline()).await.expect("saved nodes answer");
    }
}
