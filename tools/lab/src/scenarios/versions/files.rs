//! Files and photos pass through an older program.

use std::{fs, path::Path};

use anyhow::{Context as _, ensure};
use kukuri_domain::TopicName;
use kukuri_harness::{
    netns::Lan,
    node::{eventually, fresh_topic},
    program::Kukuri,
    stats::Report,
};

use super::private::admit;
use crate::scenarios::{post_limit, up};

/// The older program is a member between two of this version, and is upgraded in the end.
pub(super) async fn pass(older: &Path, report: &mut Report) -> anyhow::Result<()> {
    let lan = Lan::new(3)?;
    let profile = |machine| Kukuri::new(machine, &[("network.mode", "lan")]);
    let nodes = lan.machines.iter().map(profile);
    let mut nodes: Vec<Kukuri> = nodes.collect::<anyhow::Result<_>>()?;
    nodes[1].set_program(Some(older));
    up(&mut nodes).await?;
    let topic = fresh_topic();
    nodes[0].client()?.create_private(topic.clone()).await?;
    for newcomer in &nodes[1..] {
        admit(&nodes[0], newcomer, &topic).await?;
    }

    let folder = tempfile::tempdir()?;
    let manual = "Turn the valve to the left.\n".repeat(20_000);
    let path = folder.path().join("manual.txt").display().to_string();
    fs::write(&path, &manual)?;
    let photo = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../crates/app-tauri/icons/icon.png"
    );
    let name = topic.as_str();
    output(&nodes[0], &["post", name, "look", "--attach", &path]).await?;
    output(&nodes[0], &["kv", "put", name, "manual", "--file", &path]).await?;
    output(&nodes[0], &["identity", "photo", photo]).await?;
    output(&nodes[0], &["topic", "photo", name, photo]).await?;

    let events = super::equal(&nodes, nodes[0].client()?.topic(&topic).await?.id).await?;
    has_files(&nodes[1], &topic, &manual).await?;
    has_files(&nodes[2], &topic, &manual).await?;
    report.remark(format!(
        "with files and photos: the sets are equal, {events} events"
    ));

    nodes[1].stop().await?;
    nodes[1].set_program(None);
    nodes[1].up().await?;
    let upgraded = has_files(&nodes[1], &topic, &manual).await;
    upgraded.context("after the upgrade")
}

async fn has_files(node: &Kukuri, topic: &TopicName, manual: &str) -> anyhow::Result<()> {
    for args in [
        &["file", "get", topic.as_str(), "last", "-o", "-"][..],
        &["kv", "get", topic.as_str(), "manual"],
    ] {
        ensure!(
            output(node, args).await? == manual,
            "{args:?} gives other bytes"
        );
    }
    let has_photos = || async {
        let photos = node.client()?.photos().await?;
        Ok((photos.people.len() == 1 && photos.topics.len() == 1).then_some(()))
    };
    let photos = eventually(post_limit(), has_photos).await;
    photos.context("the photos do not come")
}

async fn output(node: &Kukuri, args: &[&str]) -> anyhow::Result<String> {
    let said = node.run(args).await?;
    ensure!(said.code == Some(0), "{said:?}");
    Ok(said.out)
}
