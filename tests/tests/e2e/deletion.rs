//! What other members' databases hold after a post was deleted.

use std::path::Path;

use kukuri_application::testing::deadline;
use kukuri_domain::{EventId, TopicName};
use kukuri_harness::node::{NodeOptions, Profile, TestNode, eventually, fresh_topic, shutdown_all};
use kukuri_infra_iroh::testnet::PrivateDht;
use rusqlite::{Connection, OpenFlags};

async fn start(dht: &PrivateDht, profile: &Profile) -> anyhow::Result<TestNode> {
    let options = NodeOptions {
        profile: Some(profile.clone()),
        ..NodeOptions::on(dht)
    };
    TestNode::start(options).await
}

/// The texts of the posts and edits in a profile's database, oldest first.
fn texts(home: &Path) -> anyhow::Result<Vec<String>> {
    let flags = OpenFlags::SQLITE_OPEN_READ_ONLY;
    let database = Connection::open_with_flags(home.join("kukuri.db"), flags)?;
    let sql = "SELECT content FROM events WHERE kind IN (1, 9, 1010) ORDER BY created_at, ms";
    let mut statement = database.prepare(sql)?;
    let texts = statement.query_map([], |row| row.get(0))?;
    Ok(texts.collect::<Result<_, _>>()?)
}

/// Posts, edits and deletes a secret, then writes a post that stays. Returns the id of that one.
async fn delete_a_secret(author: &TestNode, topic: &TopicName) -> anyhow::Result<EventId> {
    let client = author.client();
    let secret = client.post(topic, "the code is 1234").await?.event.id();
    client.edit(topic, secret, "the code is 4321").await?;
    client.delete(topic, secret).await?;
    Ok(client.post(topic, "good morning").await?.event.id())
}

/// Waits until both have found their sets equal, and `last` has been broadcast.
async fn in_step(nodes: [&TestNode; 2], topic: &TopicName, last: EventId) -> anyhow::Result<()> {
    let is_in_step = || async {
        let mut is_so = true;
        for node in nodes {
            is_so &= node.client().topic(topic).await?.complete_with > Some(0);
            is_so &= !node.client().posts(topic, vec![last]).await?.is_empty();
        }
        let posts = nodes[0].client().posts(topic, vec![last]).await?;
        Ok((is_so && posts.iter().all(|post| post.state.sent_to > 0)).then_some(()))
    };
    eventually(deadline(), is_in_step).await?;
    // Gossip keeps the order, so this post arrives after all that waited.
    let marker = nodes[0].client().post(topic, "marker").await?.event.id();
    let has_arrived = || async { Ok(nodes[1].client().posts(topic, vec![marker]).await?.pop()) };
    eventually(deadline(), has_arrived).await.map(drop)
}

#[tokio::test(flavor = "multi_thread")]
async fn a_post_deleted_while_alone_never_reaches_a_public_topic() -> anyhow::Result<()> {
    let dht = PrivateDht::start(8, None).await?;
    let topic = fresh_topic();
    let authors = Profile::new()?;
    let readers = Profile::new()?;
    let author = start(&dht, &authors).await?;
    author.join(&topic).await?;
    let last = delete_a_secret(&author, &topic).await?;
    let reader = start(&dht, &readers).await?;
    reader.join(&topic).await?;
    in_step([&author, &reader], &topic, last).await?;
    shutdown_all([author, reader]).await?;
    assert_eq!(texts(readers.home())?, ["good morning", "marker"]);
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
async fn a_post_deleted_before_a_restart_never_reaches_a_private_topic() -> anyhow::Result<()> {
    let dht = PrivateDht::start(8, None).await?;
    let topic = fresh_topic();
    let authors = Profile::new()?;
    let readers = Profile::new()?;
    let author = start(&dht, &authors).await?;
    author.client().create_private(topic.clone()).await?;
    let last = delete_a_secret(&author, &topic).await?;
    author.shutdown().await?;

    let author = start(&dht, &authors).await?;
    author.join_noted_topics().await?;
    let ticket = author.client().invite(&topic, false, None).await?.ticket;
    let reader = start(&dht, &readers).await?;
    reader.client().accept(&ticket).await?;
    in_step([&author, &reader], &topic, last).await?;
    shutdown_all([author, reader]).await?;
    assert_eq!(texts(readers.home())?, ["good morning", "marker"]);
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
async fn a_member_who_has_a_deleted_post_stays_in_step_with_one_who_has_not() -> anyhow::Result<()>
{
    let dht = PrivateDht::start(8, None).await?;
    let topic = fresh_topic();
    let holders = Profile::new()?;
    let readers = Profile::new()?;
    let author = start(&dht, &Profile::new()?).await?;
    let holder = start(&dht, &holders).await?;
    author.join(&topic).await?;
    holder.join_and_meet(&topic, deadline()).await?;
    let secret = author.post(&topic, "the code is 1234").await?.id;
    let has_it = || async { Ok(holder.holds(&topic, secret).await?.then_some(())) };
    eventually(deadline(), has_it).await?;
    author.client().delete(&topic, secret).await?;
    let last = author.post(&topic, "good morning").await?.id;
    in_step([&author, &holder], &topic, last).await?;
    author.shutdown().await?;

    let reader = start(&dht, &readers).await?;
    reader.join(&topic).await?;
    let is_in_step = || async {
        let view = reader.client().topic(&topic).await?;
        Ok((view.complete_with > Some(0)).then_some(()))
    };
    eventually(deadline(), is_in_step).await?;
    shutdown_all([holder, reader]).await?;
    assert_eq!(texts(readers.home())?, ["good morning", "marker"]);
    Ok(())
}
