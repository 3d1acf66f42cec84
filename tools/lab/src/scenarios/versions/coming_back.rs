//! A member on an older program sees another one come back after a theft.

use std::path::Path;

use anyhow::Context as _;
use kukuri_harness::{
    netns::Lan,
    program::Kukuri,
    stats::{Check, Report},
};

use super::private::equal_logs;
use crate::scenarios::{
    coming_back::steps::{
        Fate, back_up, confirm, found, gets_nothing, let_in, name, pass, restore, ticked,
    },
    up,
};

/// Jun founds the topic, and Ken has the older program. He joins after Hana's backup.
pub(super) async fn pass_by(older: &Path, report: &mut Report) -> anyhow::Result<()> {
    let lan = Lan::new(4)?;
    let profile = |machine: usize| Kukuri::new(&lan.machines[machine], &[("network.mode", "lan")]);
    let mut nodes = [profile(0)?, profile(1)?, profile(2)?];
    nodes[1].set_program(Some(older));
    up(&mut nodes).await?;
    let [jun, ken, mut laptop] = nodes;
    let topic = found(&jun, "school").await?;
    let_in(&jun, &laptop, topic).await?;
    let backup = back_up(&laptop).await?;
    let_in(&jun, &ken, topic).await?;
    laptop.stop().await?;

    let mut hana = profile(3)?;
    restore(&mut hana, &backup, Fate::Stolen).await?;
    let passed = pass(&ken, &hana, topic).await;
    passed.context("from the older program to a restored device")?;
    let school = name(&jun, topic).await?;
    let nodes = [jun, ken, hana];
    let before = equal_logs(&nodes, &school).await?;

    let [jun, ken, hana] = &nodes;
    confirm(jun, hana, topic).await?;
    ticked(hana, topic).await?;
    let after = equal_logs(&nodes, &school).await?;
    report.remark(format!(
        "a theft: the membership logs are equal, {before} statements after the restore and {after} after the confirmation"
    ));
    pass(hana, ken, topic).await?;
    let is_out = gets_nothing(&mut laptop, (ken, hana), topic).await?;
    let what = "a theft: the older program gives the laptop no new post";
    report.check(Check::new(what, is_out));
    Ok(())
}
