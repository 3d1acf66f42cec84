//! The proposal of a mailbox and a small copy pass through an older program, which also joins by a kept invite.

use std::{fs, path::Path};

use anyhow::{Context as _, ensure};
use kukuri_harness::{
    mailbox::{make_profile, switch_on, wait_for_proposal},
    netns::Lan,
    node::fresh_topic,
    nostr_relay::{NostrRelay, RelayProgram},
    program::Kukuri,
    stats::Report,
};

use super::{
    equal,
    private::{admit, equal_logs},
};
use crate::scenarios::{coming_back::steps::run, post_limit, up};

const PICTURE: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../../crates/app-tauri/icons/icon.png"
);

/// The older program is the second node. The third gets everything from it alone.
pub(super) async fn pass(older: &Path, report: &mut Report) -> anyhow::Result<()> {
    let lan = Lan::new(4)?;
    let place = Some((&lan.machines[0], lan.address(0)));
    let relay = NostrRelay::start(RelayProgram::LocalRelay, place).await?;
    let mut nodes = vec![make_profile(&lan.machines[0], &[relay.url()])?];
    for machine in &lan.machines[1..] {
        nodes.push(Kukuri::new(machine, &[("network.mode", "lan")])?);
    }
    let mut late = nodes.pop().context("there are four nodes")?;
    late.set_program(Some(older));
    nodes[1].set_program(Some(older));
    up(&mut nodes).await?;
    let topic = fresh_topic();
    let id = nodes[0].client()?.create_private(topic.clone()).await?.id;
    for newcomer in &nodes[1..] {
        admit(&nodes[0], newcomer, &topic).await?;
    }
    let before = equal(&nodes, id).await?;
    nodes[2].stop().await?;

    switch_on(&nodes[0], &topic).await?;
    run(
        &nodes[0],
        &["post", topic.as_str(), "look", "--attach", PICTURE],
    )
    .await?;
    // This waits for the small copy.
    let patience_ms = u64::try_from(post_limit().as_millis())?;
    nodes[0]
        .client()?
        .flush_mailbox(&topic, patience_ms)
        .await?;
    let events = equal(&nodes[..2], id).await?;
    ensure!(
        events == before + 3,
        "a proposal, a post and a small copy were expected; {before} events became {events}"
    );

    nodes[0].stop().await?;
    nodes[2].up().await?;
    equal(&nodes[1..], id).await?;
    wait_for_proposal(&nodes[2], &topic).await?;
    report.remark(format!(
        "with a mailbox and a small copy: the sets are equal, {events} events"
    ));

    // The older program ignores the appendix, and the older member takes the admission like any other.
    nodes[0].up().await?;
    let invite = nodes[0].client()?.invite(&topic, true, None).await?;
    ensure!(invite.is_kept, "the invite is in the log");
    let link = format!("kukuri:{}", invite.ticket);
    let file = late.file("invite");
    fs::write(&file, link)?;
    late.up().await?;
    run(&late, &["topic", "accept", &file, "--yes"]).await?;
    nodes.push(late);
    let statements = equal_logs(&nodes, &topic).await?;
    report.remark(format!(
        "after a join by a kept invite: the logs are equal, {statements} statements"
    ));
    Ok(())
}
