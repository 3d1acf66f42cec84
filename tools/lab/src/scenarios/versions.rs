//! An older program shares a topic with this one.

mod coming_back;
mod files;
mod full;
mod mailbox;
mod presence;
pub(super) mod private;
mod timer;

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
};

use anyhow::{Context as _, ensure};
use kukuri_domain::{EventId, TopicId, TopicKeys, TopicName, mailbox::SMALL_COPY_KIND};
use kukuri_harness::{
    netns::Lan,
    node::{eventually, fresh_topic},
    program::Kukuri,
    stats::{Check, Report},
};
use rusqlite::{Connection, OpenFlags};

use super::{FIND_TARGET, POST_TARGET, find_limit, longest, meet, post_limit, talk, up};
use crate::net::Net;

pub(super) async fn versions(older: Option<PathBuf>) -> anyhow::Result<Report> {
    let older = older.context("name the older kukuri with --older PROGRAM")?;
    let older = older
        .canonicalize()
        .with_context(|| format!("there is no {}", older.display()))?;
    let mut report = Report::begin(format!(
        "{} between two nodes of this version",
        older.display()
    ));

    let lan = Lan::new(3)?;
    let profile = |machine| Kukuri::new(machine, &[("network.mode", "lan")]);
    let nodes = lan
        .machines
        .iter()
        .map(profile)
        .collect::<anyhow::Result<_>>()?;
    share("LAN", nodes, &older, &mut report).await?;

    let mut net = Net::new()?;
    let _dht = net.start_dht(0).await?;
    let machines = net.machines(3)?;
    share(
        "DHT",
        super::wide::profiles(&net, &machines)?,
        &older,
        &mut report,
    )
    .await?;
    full::pass(&older, &mut report).await?;
    private::share(&older, &mut report).await?;
    presence::pass(&older, &mut report).await?;
    files::pass(&older, &mut report).await?;
    mailbox::pass(&older, &mut report).await?;
    timer::pass(&older, &mut report).await?;
    coming_back::pass_by(&older, &mut report).await?;
    Ok(report)
}

/// The second node is the older one. The third gets everything from it, and then it is upgraded.
async fn share(
    way: &str,
    mut nodes: Vec<Kukuri>,
    older: &Path,
    report: &mut Report,
) -> anyhow::Result<()> {
    let topic = fresh_topic();
    let id = TopicKeys::public(topic.clone()).id;
    nodes[1].set_program(Some(older));
    up(&mut nodes).await?;
    let pair = &nodes[..2];
    let found = meet(pair, &topic, 1).await?;
    report.check(longest(
        &format!("{way}: the versions meet"),
        &found,
        FIND_TARGET,
    ));
    let heard = talk(pair, &topic).await?;
    report.check(Check::time(
        &format!("{way}: a post crosses"),
        heard,
        POST_TARGET,
    ));

    let edited = write(&nodes[0], &topic).await?;
    write(&nodes[1], &topic).await?;
    nodes[0].client()?.edit(&topic, edited, "edited").await?;
    nodes[0]
        .client()?
        .quote(&topic, edited, "quoted", None)
        .await?;
    equal(pair, id).await?;

    nodes[0].stop().await?;
    nodes[2].join(&topic).await?;
    nodes[2].meets(&topic, 1, find_limit()).await?;
    let events = equal(&nodes[1..], id).await?;
    report.remark(format!("{way}: the sets are equal, {events} events"));

    nodes[1].stop().await?;
    nodes[1].set_program(None);
    nodes[1].up().await?;
    for (node, who) in [(&nodes[2], "a newcomer"), (&nodes[1], "the upgraded node")] {
        let posts = node.client()?.posts(&topic, vec![edited]).await?;
        let is_edited = posts.first().is_some_and(|post| post.text() == "edited");
        report.check(Check::new(
            format!("{way}: {who} shows the edit"),
            is_edited,
        ));
    }
    Ok(())
}

/// Writes an event of each kind that both versions know. Returns a post.
async fn write(node: &Kukuri, topic: &TopicName) -> anyhow::Result<EventId> {
    let client = node.client()?;
    client.set_profile("somebody", None).await?;
    let post = node.post(topic, "first").await?;
    client.react(topic, post, "+").await?;
    client
        .reply(topic, post, &"longer than a frame ".repeat(400))
        .await?;
    client
        .delete(topic, node.post(topic, "deleted").await?)
        .await?;
    let said = node
        .run(&["kv", "put", topic.as_str(), "key", "value"])
        .await?;
    ensure!(said.code == Some(0), "{said:?}");
    Ok(post)
}

/// Waits until the nodes have the same events. Returns how many.
async fn equal(nodes: &[Kukuri], topic: TopicId) -> anyhow::Result<usize> {
    let look = || async {
        let sets = nodes.iter().map(|node| events_of(node, topic));
        let mut sets: BTreeSet<_> = sets.collect::<anyhow::Result<_>>()?;
        let only = sets
            .pop_first()
            .filter(|set| sets.is_empty() && !set.is_empty());
        Ok(only.map(|set| set.len()))
    };
    eventually(post_limit(), look)
        .await
        .context("the sets differ")
}

/// The ids in the sync set. A deleted post has left it. A small copy has an end too, but weeks ahead.
fn events_of(node: &Kukuri, topic: TopicId) -> anyhow::Result<BTreeSet<Vec<u8>>> {
    let path = node.home().join("kukuri.db");
    let database = Connection::open_with_flags(path, OpenFlags::SQLITE_OPEN_READ_ONLY)?;
    let mut ids = database.prepare(
        "SELECT id FROM topic_events JOIN events USING (id)
         WHERE topic = ? AND (until IS NULL OR kind = ?)",
    )?;
    let ids = ids.query_map((topic.0, SMALL_COPY_KIND), |row| row.get(0))?;
    Ok(ids.collect::<Result<_, _>>()?)
}
