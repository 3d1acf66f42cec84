//! A real disk that fills up in the middle of a sync.

use std::{
    fs,
    sync::{Arc, Mutex},
};

use kukuri_application::{
    ports::{EventStore as _, StoreTrouble},
    testing::deadline,
};
use kukuri_harness::{
    disk::SmallDisk,
    node::{NodeOptions, Profile, TestNode, eventually, fresh_topic, shutdown_all},
};
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_node::platform::SystemClock;

use crate::history::{history, holding, wait_for_all};

const HISTORY: u64 = 10_000;

/// As many as are tried at once.
const TRIED: u64 = 256;

const DISK_BYTES: u64 = 64 * 1024 * 1024;

/// Room beside the ballast: enough for a part of the history.
const FREE_BYTES: u64 = 6 * 1024 * 1024;

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_a_disk_that_fills_up_during_a_sync_stops_it_and_loses_nothing() -> anyhow::Result<()>
{
    let disk = SmallDisk::new(DISK_BYTES)?;
    let ballast = disk.path().join("ballast");
    fs::write(&ballast, vec![0; (DISK_BYTES - FREE_BYTES) as usize])?;
    let topic = fresh_topic();
    let events = history(&topic, HISTORY).await?;
    let member = TestNode::start(NodeOptions {
        profile: Some(holding(&topic, &events).await?),
        ..NodeOptions::default()
    })
    .await?;
    member.join(&topic).await?;
    let small = TestNode::start(NodeOptions {
        profile: Some(Profile::at(disk.path(), 1).await?),
        ..NodeOptions::with_manual(vec![member.spec().await])
    })
    .await?;
    small.join_and_meet(&topic, deadline()).await?;

    // It says why nothing comes any more.
    let is_stalled = || async { Ok(small.client().topic(&topic).await?.stalled) };
    let stalled = eventually(deadline(), is_stalled).await?;
    anyhow::ensure!(stalled.reason == StoreTrouble::DiskFull, "{stalled:?}");
    // It may have found room for a few posts meanwhile, and stalls again with the next ones.
    let is_explained = || async { Ok(small.client().explain(&topic).await?.topic.stalled) };
    eventually(deadline(), is_explained).await?;

    // It does not fetch for nothing: once what was under way has come, a few are tried now and
    // then, and no others come.
    let first = small.client().topic(&topic).await?;
    anyhow::ensure!((1..HISTORY).contains(&first.posts), "{} posts", first.posts);
    let refused = Mutex::new(vec![first.counters.not_stored]);
    let trials_only = || async {
        let now = small.counters(&topic).await?.not_stored;
        let mut refused = refused.lock().expect("nobody panics while holding it");
        if refused.last() != Some(&now) {
            refused.push(now);
        }
        let steps: Vec<u64> = refused.windows(2).map(|two| two[1] - two[0]).collect();
        Ok(steps.ends_with(&[TRIED, TRIED]).then_some(()))
    };
    eventually(deadline(), trials_only).await?;
    let refused = refused.into_inner().expect("nobody panicked");
    println!("{} posts found room; refused: {refused:?}", first.posts);
    anyhow::ensure!(refused.last() < Some(&HISTORY), "{refused:?}");

    fs::remove_file(&ballast)?;
    wait_for_all(&small, &topic, &events).await?;
    let view = small.client().topic(&topic).await?;
    anyhow::ensure!(view.posts == HISTORY && view.stalled.is_none(), "{view:?}");
    anyhow::ensure!(view.counters.stored == HISTORY, "{view:?}");
    shutdown_all([member, small]).await?;
    let path = disk.path().join("kukuri.db");
    let clock = Arc::new(SystemClock::start());
    let database = Database::open(&path, OpenOptions::default(), clock).await?;
    database.check_integrity().await?;
    database.close().await?;
    Ok(())
}
