//! Two islands that come to share a DHT become one topic.

use std::time::Duration;

use kukuri_application::testing::deadline;
use kukuri_harness::node::{
    NodeOptions, TestNode, dht_config, eventually, fresh_topic, shutdown_all,
};
use kukuri_infra_iroh::testnet::{PrivateDht, port_for_later};

/// Two rendezvous ticks of a small topic: the longest that the nodes wait by design.
const TWO_TICKS: Duration = Duration::from_secs(120);

#[tokio::test(flavor = "multi_thread")]
async fn two_islands_heal_once_they_share_a_dht() -> anyhow::Result<()> {
    let port = port_for_later()?;
    let bootstrap = dht_config(&[format!("127.0.0.1:{port}")]);
    let topic = fresh_topic();
    let mut islands = Vec::new();
    for _ in 0..2 {
        let first = TestNode::start(NodeOptions {
            dht: Some(bootstrap.clone()),
            ..NodeOptions::default()
        });
        let first = first.await?;
        first.join(&topic).await?;
        let manual = vec![first.spec().await];
        let options = NodeOptions {
            dht: Some(bootstrap.clone()),
            manual,
            ..NodeOptions::default()
        };
        let second = TestNode::start(options).await?;
        second.join_and_meet(&topic, deadline()).await?;
        islands.push([first, second]);
    }
    let apart = islands[0][0].post(&topic, "who is there").await?.id;
    islands[0][1]
        .wait_for_event(&topic, apart, deadline())
        .await?;
    assert!(
        !islands[1][0].holds(&topic, apart).await?,
        "the islands are not apart"
    );

    let _dht = PrivateDht::start(10, Some(port)).await?;

    let has_healed = || async {
        let peers = islands[0][0].client().peers(&topic).await?.len();
        let more = islands[0][1].client().peers(&topic).await?.len();
        Ok((peers + more > 2).then_some(()))
    };
    eventually(TWO_TICKS + deadline(), has_healed).await?;
    let posted = islands[0][1].post(&topic, "and now").await?.id;
    for node in islands.iter().flatten() {
        node.wait_for_event(&topic, posted, deadline()).await?;
    }
    shutdown_all(islands.into_iter().flatten()).await
}
