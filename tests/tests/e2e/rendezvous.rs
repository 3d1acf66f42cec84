//! Members find each other on real libtorrent nodes. Each case only has to succeed, on a busy machine too.

use std::time::Duration;

use anyhow::ensure;
use kukuri_application::testing::deadline;

use crate::half_deadline;

async fn finds(case: &str, nodes: &str, limit: Duration) -> anyhow::Result<()> {
    let limit_s = limit.as_secs().to_string();
    let words = ["rendezvous", "--trials", "2", "--limit-s", &limit_s];
    let status = tokio::process::Command::new(env!("CARGO_BIN_EXE_rendezvous"))
        .args(words)
        .args(["--case", case, "--nodes", nodes])
        .kill_on_drop(true)
        .status()
        .await?;
    ensure!(status.success(), "the output above says why");
    Ok(())
}

#[tokio::test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_a_dead_members_record_hides_nobody() -> anyhow::Result<()> {
    finds("dead", "8", half_deadline()).await
}

#[tokio::test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_members_whose_clocks_are_apart_find_each_other() -> anyhow::Result<()> {
    finds("clocks", "8", half_deadline()).await
}

#[tokio::test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_thirty_who_start_together_spread_their_dials() -> anyhow::Result<()> {
    finds("crowd", "30", deadline()).await
}
