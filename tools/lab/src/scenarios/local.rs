//! Machines on one switch.

use kukuri_domain::peer::PathKind;
use kukuri_harness::{
    netns::Lan,
    node::fresh_topic,
    program::Kukuri,
    stats::{Check, Report},
};

use super::{FIND_TARGET, POST_TARGET, longest, meet, paths, talk, up};

pub(super) async fn lan() -> anyhow::Result<Report> {
    let lan = Lan::new(3)?;
    let profile = |machine| Kukuri::new(machine, &[("network.mode", "lan")]);
    let nodes = lan.machines.iter().map(profile);
    let mut nodes = nodes.collect::<anyhow::Result<Vec<_>>>()?;
    let topic = fresh_topic();
    let mut report = Report::begin("three machines on a switch, multicast alone");
    up(&mut nodes).await?;
    let found = meet(&nodes, &topic, 2).await?;
    report.check(longest("each has met both others", &found, FIND_TARGET));
    let heard = talk(&nodes, &topic).await?;
    report.check(Check::time("a post is with all", heard, POST_TARGET));
    let paths = paths(&nodes, &topic).await?;
    let are_local = paths.iter().all(|path| *path == PathKind::Lan);
    report.check(Check::new("all paths are local", are_local));
    Ok(report)
}
