//! Machines that join by a name and a shared secret, and have only the DHT to find each other.

use kukuri_application::testing::deadline;
use kukuri_domain::TopicName;
use kukuri_harness::node::{NodeOptions, TestNode, eventually, shutdown_all};
use kukuri_infra_iroh::testnet::PrivateDht;

const SECRET: &str = "0123456789abcdef0123456789abcdef";

#[tokio::test(flavor = "multi_thread")]
#[ignore = "waits for the readings of calls: cargo xtask test slow"]
async fn slow_a_shared_secret_leads_to_the_others_by_the_dht_alone() -> anyhow::Result<()> {
    let dht = PrivateDht::start(8, None).await?;
    let lab: TopicName = "lab".parse()?;

    // This machine joins where it can reach nobody, and meets the DHT only at its next start.
    let image = TestNode::start(NodeOptions::default()).await?;
    image.client().join_with_secret(&lab, SECRET).await?;
    let profile = image.profile();
    image.shutdown().await?;

    let public = TestNode::start(NodeOptions::on(&dht)).await?;
    public.client().join(&lab).await?;
    let mistyped = TestNode::start(NodeOptions::on(&dht)).await?;
    let wrong = SECRET.replace('f', "e");
    mistyped.client().join_with_secret(&lab, &wrong).await?;

    // These two join while they run. Their first regular reading of calls would come after the deadline.
    let first = TestNode::start(NodeOptions::on(&dht)).await?;
    let second = TestNode::start(NodeOptions::on(&dht)).await?;
    for node in [&first, &second] {
        node.client().join_with_secret(&lab, SECRET).await?;
        node.post(&lab, "hello").await?;
    }
    let has_posts = async |node: &TestNode, posts: u64| {
        let has_all =
            || async { Ok((node.client().topic(&lab).await?.posts == posts).then_some(())) };
        eventually(deadline(), has_all).await
    };
    has_posts(&first, 2).await?;
    has_posts(&second, 2).await?;

    let options = NodeOptions {
        profile: Some(profile),
        ..NodeOptions::on(&dht)
    };
    let third = TestNode::start(options).await?;
    third.join_noted_topics().await?;
    third.post(&lab, "hello").await?;
    for node in [&first, &second, &third] {
        has_posts(node, 3).await?;
    }
    for outsider in [&public, &mistyped] {
        let view = outsider.client().topic(&lab).await?;
        assert_eq!((view.posts, view.neighbours), (0, 0));
    }
    shutdown_all([first, second, third, public, mistyped]).await
}
