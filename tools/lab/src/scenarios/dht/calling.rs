//! What calls cost on the large DHT, counted at the slots of the calls alone.

use std::time::Duration;

use kukuri_domain::{
    TopicKeys, UnixMs, calls::slot_to_read, directory::SlotKeys, roster::OwnerKey,
};
use kukuri_harness::{large_dht::Traffic, node::fresh_topic, script::unix_ms, stats::Check};
use n0_mainline::SigningKey;
use tokio::time::sleep;

use super::alone::Figures;
use crate::{
    large_net::{LargeNet, profile},
    scenarios::coming_back::steps::{Fate, back_up, restore},
};

const TOPICS: usize = 10;

/// What calls may add after their first day.
const MB_A_DAY_MAX: f64 = 40.0;

const HOUR_MS: u64 = 3_600_000;
const DAY_MS: u64 = 24 * HOUR_MS;

/// A caller writes hourly, and for two hours around midnight into two slots.
const WRITES_A_DAY: usize = 26;

/// The first write and the five first readings lie within this time after a start.
const START_MS: u64 = 150_000;

/// From a start to the time at which the regular readings are under way.
const SETTLE_MS: u64 = 200_000;

/// The traffic of one node at the slots of its calls.
struct Cost {
    start: Traffic,
    steady: Traffic,
}

/// A caller and a plain member run side by side. The member shows what reading costs, and the difference
/// between their starts what one write in each topic does. So no whole hours have to pass.
pub(super) async fn measure(net: &LargeNet, steady_ms: u64) -> anyhow::Result<Figures> {
    let (caller, member) =
        tokio::try_join!(cost(net, true, steady_ms), cost(net, false, steady_ms))?;
    let reading = member.steady.bytes as f64 / 1e6 * DAY_MS as f64 / steady_ms as f64;
    let writing = caller.start.bytes.saturating_sub(member.start.bytes) * WRITES_A_DAY;
    let writing = writing as f64 / 1e6;
    let remarks = vec![
        format!("calls, at the start of a caller: {}", caller.start),
        format!("calls, at the start of a member: {}", member.start),
        format!(
            "calls, {} s of a member: {}",
            steady_ms / 1_000,
            member.steady
        ),
    ];
    let sum = reading + writing;
    let text = format!(
        "calls in {TOPICS} topics add {sum:.0} MB a day: {reading:.0} to read, {writing:.0} to write \
         (at most {MB_A_DAY_MAX})"
    );
    // Twice as many puts leave room for those that are repeated.
    let hours = usize::try_from((SETTLE_MS + steady_ms) / HOUR_MS)?;
    let is_hourly = caller.start.puts > 0 && caller.steady.puts <= 2 * hours * caller.start.puts;
    let checks = vec![
        Check::new(text, sum <= MB_A_DAY_MAX),
        Check::new(
            "a caller writes at its start, and then at most hourly",
            is_hourly,
        ),
    ];
    Ok(Figures { remarks, checks })
}

/// Founds the topics, and starts the node again at noon of the day after tomorrow.
async fn cost(net: &LargeNet, is_restored: bool, steady_ms: u64) -> anyhow::Result<Cost> {
    let machine = net.machine().await?;
    let mut node = profile(&machine, None)?;
    let noon = UnixMs((unix_ms() / DAY_MS + 2) * DAY_MS + DAY_MS / 2);
    node.up().await?;
    let mut keys = Vec::new();
    for topic in (0..TOPICS).map(|_| fresh_topic()) {
        node.client()?.create_private(topic.clone()).await?;
        let owner = OwnerKey::parse(&node.client()?.owner_key(&topic).await?)?;
        let calls = TopicKeys::of_calls(owner.group, &owner.secret.key().0);
        let slot = SlotKeys::derive(&calls.directory_key, slot_to_read(noon));
        let key = SigningKey::from_bytes(slot.signing_seed());
        keys.push(key.verifying_key().to_bytes());
    }
    if is_restored {
        let backup = back_up(&node).await?;
        let mut restored = profile(&machine, None)?;
        node.stop().await?;
        restore(&mut restored, &backup, Fate::Wiped).await?;
        node = restored;
    }
    node.stop().await?;
    node.set_clock(&format!("+{}", (noon.0 - unix_ms()) / 1_000));
    let started_ms = unix_ms();
    node.up().await?;
    sleep(Duration::from_millis(SETTLE_MS + steady_ms)).await;
    let settled_ms = started_ms + SETTLE_MS;
    let start = started_ms..started_ms + START_MS;
    let steady = settled_ms..settled_ms + steady_ms;
    Ok(Cost {
        start: net.traffic_at(&machine, start, Some(keys.clone())).await?,
        steady: net.traffic_at(&machine, steady, Some(keys)).await?,
    })
}
