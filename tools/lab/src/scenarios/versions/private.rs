//! An older program shares private topics with this one, as their founder and as a member.

use std::{collections::BTreeSet, path::Path};

use anyhow::Context as _;
use kukuri_application::views::Standing;
use kukuri_domain::{EventId, TopicName};
use kukuri_harness::{
    netns::Lan,
    node::{eventually, fresh_topic},
    program::Kukuri,
    stats::Report,
};

use crate::scenarios::{find_limit, post_limit, up};

pub(super) async fn share(older: &Path, report: &mut Report) -> anyhow::Result<()> {
    for (role, old) in [("founder", 0), ("member", 1)] {
        let lan = Lan::new(3)?;
        let profile = |machine| Kukuri::new(machine, &[("network.mode", "lan")]);
        let nodes = lan.machines.iter().map(profile);
        let mut nodes: Vec<Kukuri> = nodes.collect::<anyhow::Result<_>>()?;
        nodes[old].set_program(Some(older));
        up(&mut nodes).await?;
        let played = leave_remove_and_return(&mut nodes).await;
        let statements = played.with_context(|| format!("with an older {role}"))?;
        report.remark(format!(
            "older {role}: the membership logs are equal, {statements} statements"
        ));
    }
    Ok(())
}

/// Returns the length of the log that all three hold in the end.
async fn leave_remove_and_return(nodes: &mut [Kukuri]) -> anyhow::Result<usize> {
    let topic = fresh_topic();
    nodes[0].client()?.create_private(topic.clone()).await?;
    for newcomer in &nodes[1..] {
        admit(&nodes[0], newcomer, &topic).await?;
    }
    equal_logs(nodes, &topic).await?;

    nodes[2].client()?.leave(&topic).await?;
    let has_left = || async {
        let members = nodes[0].client()?.members(&topic).await?.members;
        Ok((members.len() == 2).then_some(()))
    };
    let heard = eventually(post_limit(), has_left).await;
    heard.context("the founder does not hear of a leave")?;
    admit(&nodes[0], &nodes[2], &topic).await?;

    let removed = nodes[1].client()?.author();
    let founder = nodes[0].client()?;
    founder.remove_member(&topic, removed, None).await?;
    stands(&nodes[1], &topic, Standing::Out).await?;
    admit(&nodes[0], &nodes[1], &topic).await?;

    for writer in &*nodes {
        let post = writer.post(&topic, "together again").await?;
        for reader in &*nodes {
            let holds = || async { Ok(reader.holds(&topic, &[post]).await?.then_some(())) };
            let crossed = eventually(post_limit(), holds).await;
            crossed.context("a post does not cross")?;
        }
    }
    equal_logs(nodes, &topic).await
}

pub(crate) async fn admit(
    admin: &Kukuri,
    newcomer: &Kukuri,
    topic: &TopicName,
) -> anyhow::Result<()> {
    let ticket = admin.client()?.invite(topic, true, None).await?.ticket;
    newcomer.client()?.accept(&ticket).await?;
    stands(newcomer, topic, Standing::In).await
}

async fn stands(node: &Kukuri, topic: &TopicName, wanted: Standing) -> anyhow::Result<()> {
    let look = || async {
        let standing = node.client()?.topic(topic).await?.standing;
        Ok((standing == Some(wanted)).then_some(()))
    };
    let reached = eventually(find_limit(), look).await;
    reached.with_context(|| format!("a device is not {wanted:?}"))
}

pub(super) async fn equal_logs(nodes: &[Kukuri], topic: &TopicName) -> anyhow::Result<usize> {
    let look = || async {
        let mut logs: BTreeSet<BTreeSet<EventId>> = BTreeSet::new();
        for node in nodes {
            let log = node.client()?.topic_log(topic).await?.log;
            logs.insert(log.iter().map(|line| line.id).collect());
        }
        let only = logs.pop_first().filter(|_| logs.is_empty());
        Ok(only.map(|log| log.len()))
    };
    let equal = eventually(post_limit(), look).await;
    equal.context("the membership logs differ")
}
