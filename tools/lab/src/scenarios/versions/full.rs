//! A full topic and an older program exchange their posts, and none of their profiles.

use std::{path::Path, sync::Arc};

use kukuri_application::ports::{EventLog as _, EventStore as _, Origin};
use kukuri_domain::{AuthorId, TopicId, TopicKeys, VerifiedEvent, limits::TOPIC_LIMIT_BYTES_LEAST};
use kukuri_harness::{
    netns::Lan,
    node::{eventually, fresh_topic},
    program::Kukuri,
    stats::{Check, Report},
};
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_node::platform::SystemClock;

use crate::{flooder::post_and_profile, scenarios::post_limit};

/// Posts of each side: enough that a range is split, and not listed whole.
const POSTS: u64 = 50;

pub(super) async fn pass(older: &Path, report: &mut Report) -> anyhow::Result<()> {
    let lan = Lan::new(2)?;
    let topic = fresh_topic();
    let settings = [
        ("network.mode", "lan"),
        ("storage.topic_bytes_max", "1048576"),
    ];
    let mut nodes = [
        Kukuri::new(&lan.machines[0], &settings)?,
        Kukuri::new(&lan.machines[1], &settings[..1])?,
    ];
    nodes[1].set_program(Some(older));
    let write = |seed| post_and_profile(&topic, seed, AuthorId([1; 32]));
    let [_, profile] = write(1)?;
    let profiles = TOPIC_LIMIT_BYTES_LEAST / profile.encoded_len() as u64 + 1;
    let mut ours = Vec::new();
    let mut theirs = vec![profile.verify()?];
    for seed in 2..2 + profiles {
        let [post, profile] = write(seed)?;
        ours.push(profile.verify()?);
        match (seed - 2) / POSTS {
            0 => ours.push(post.verify()?),
            1 => theirs.push(post.verify()?),
            _ => {}
        }
    }
    let id = TopicKeys::public(topic.clone()).id;
    // The older database has another schema, so a third node brings its events.
    let mut courier = Kukuri::new(&lan.machines[0], &settings[..1])?;
    for (node, events) in [(&mut courier, theirs), (&mut nodes[0], ours)] {
        // A node makes no keys beside a database that is not its own.
        node.up().await?;
        node.stop().await?;
        store(node, id, events).await?;
    }
    // A node counts an event a moment after its database shows it.
    let has = async |node: &Kukuri, posts: u64, stored: u64| {
        let look = || async {
            let view = node.client()?.topic(&topic).await?;
            Ok((view.posts == posts && view.counters.stored >= stored).then_some(view))
        };
        eventually(post_limit(), look).await
    };
    courier.up().await?;
    nodes[1].up().await?;
    courier.join(&topic).await?;
    nodes[1].join(&topic).await?;
    has(&nodes[1], POSTS, POSTS + 1).await?;
    courier.stop().await?;

    nodes[0].up().await?;
    nodes[0].join(&topic).await?;
    let ours = has(&nodes[0], 2 * POSTS, POSTS).await?;
    let theirs = has(&nodes[1], 2 * POSTS, 2 * POSTS + 1).await?;
    report.remark(format!(
        "a full topic: it stored {} events and refused {}, the older node stored {}",
        ours.counters.stored, ours.counters.refused, theirs.counters.stored
    ));
    report.check(Check::new(
        format!("a full topic and the older node exchange {POSTS} posts each way, and no profile"),
        ours.limits.is_some_and(|limits| limits.is_full)
            && (ours.counters.stored, ours.counters.refused) == (POSTS, 0)
            && theirs.counters.stored == 2 * POSTS + 1,
    ));
    Ok(())
}

async fn store(node: &Kukuri, topic: TopicId, events: Vec<VerifiedEvent>) -> anyhow::Result<()> {
    let path = node.home().join("kukuri.db");
    let clock = SystemClock::start();
    let database = Database::open(&path, OpenOptions::default(), Arc::new(clock)).await?;
    database.commit(topic, events, Origin::Peer).await?;
    Ok(database.close().await?)
}
