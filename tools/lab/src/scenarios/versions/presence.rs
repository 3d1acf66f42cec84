//! Presence and typing cross a member in the middle, and an older one there takes no harm.

use std::{path::Path, time::Duration};

use anyhow::Context as _;
use kukuri_application::views::PresenceView;
use kukuri_domain::TopicName;
use kukuri_harness::{
    netns::Lan,
    node::{eventually, fresh_topic},
    program::Kukuri,
    stats::{Check, Report},
};
use serde_json::Value;
use tokio::time::{Instant, sleep};

use super::private::admit;
use crate::scenarios::{POST_TARGET, find_limit, up};

/// How long the dot may stay after a clean quit.
const QUIT_TARGET: Duration = Duration::from_secs(3);

/// The same without a network: the machine has to notice that first.
const UNPLUGGED_TARGET: Duration = Duration::from_secs(5);

/// The same after a crash: QUIC waits for 30 s after its first unanswered packet.
const CRASH_TARGET: Duration = Duration::from_secs(40);

/// Longer than a single frame keeps a device online.
const WATCHED_SECS: u32 = 45;

pub(super) async fn pass(older: &Path, report: &mut Report) -> anyhow::Result<()> {
    for (middle, program) in [("an older node", Some(older)), ("a current node", None)] {
        let lan = Lan::new(3)?;
        for (machine, other) in [(0, 2), (2, 0)] {
            lan.machines[machine].without_ipv6()?;
            lan.machines[machine]
                .iptables(&format!("-A INPUT -s {} -j DROP", lan.address(other)))?;
        }
        let profile = |machine| Kukuri::new(machine, &[("network.mode", "lan")]);
        let nodes = lan.machines.iter().map(profile);
        let mut nodes: Vec<Kukuri> = nodes.collect::<anyhow::Result<_>>()?;
        nodes[1].set_program(program);
        up(&mut nodes).await?;
        let way = format!("through {middle}");
        let played = play(&way, &lan, &mut nodes, report).await;
        played.with_context(|| format!("presence {way}"))?;
    }
    Ok(())
}

/// The first node watches the last one, which it cannot reach.
async fn play(
    way: &str,
    lan: &Lan,
    nodes: &mut [Kukuri],
    report: &mut Report,
) -> anyhow::Result<()> {
    let [near, middle, far] = nodes else {
        anyhow::bail!("it takes three nodes");
    };
    let mut timed = |what: &str, took, most| {
        report.check(Check::time(&format!("{way}: {what}"), took, most));
    };
    let topic = fresh_topic();
    middle.client()?.create_private(topic.clone()).await?;
    admit(middle, near, &topic).await?;
    admit(middle, far, &topic).await?;
    until(near, online(2))
        .await
        .context("nobody comes online")?;

    let mut is_steady = true;
    for _ in 0..WATCHED_SECS {
        sleep(Duration::from_secs(1)).await;
        is_steady &= online(2)(&near.client()?.presence().await?);
    }
    is_steady &= near.client()?.peers(&topic).await?.len() == 1;

    far.client()?.set_typing(&topic, true).await?;
    let took = until(near, |view| view.typing.len() == 1).await?;
    timed("typing shows", took, POST_TARGET);
    let took = until(near, |view| view.typing.is_empty()).await?;
    timed("typing ends", took, Duration::from_secs(7));
    let harm = harm_at(middle, &topic).await?;

    let began = Instant::now();
    far.stop().await?;
    until(near, online(1)).await?;
    timed("away after a quit", began.elapsed(), QUIT_TARGET);

    far.up().await?;
    far.meets(&topic, 1, find_limit()).await?;
    let took = until(near, online(2)).await?;
    timed("online again", took, QUIT_TARGET);

    far.kill();
    let took = until(near, online(1)).await?;
    timed("away after a crash", took, CRASH_TARGET);

    lan.disconnect(0)?;
    let took = until(near, online(0)).await?;
    timed("all away without a network", took, UNPLUGGED_TARGET);

    let steady = format!("{way}: a member who is no neighbour stays online");
    report.check(Check::new(steady, is_steady));
    let unharmed = format!("{way}: that node sees no trouble {harm:?}");
    report.check(Check::new(unharmed, harm.is_empty()));
    Ok(())
}

fn online(count: usize) -> impl Fn(&PresenceView) -> bool {
    move |view| view.people.iter().filter(|it| it.is_online).count() == count
}

/// Returns how long it took.
async fn until(node: &Kukuri, is_so: impl Fn(&PresenceView) -> bool) -> anyhow::Result<Duration> {
    let began = Instant::now();
    let look = || async { Ok(is_so(&node.client()?.presence().await?).then_some(())) };
    eventually(find_limit() + CRASH_TARGET, look).await?;
    Ok(began.elapsed())
}

/// What a node's own program takes for trouble: lost neighbours, counters, and causes.
async fn harm_at(node: &Kukuri, topic: &TopicName) -> anyhow::Result<Vec<String>> {
    let view = node.client()?.topic(topic).await?;
    let counted = [
        (
            "lost neighbours",
            2_u64.saturating_sub(view.neighbours as u64),
        ),
        ("other_version", view.counters.other_version),
        ("malformed", view.counters.malformed),
        ("forged", view.counters.forged),
        ("dropped", view.counters.dropped),
        ("deaf", view.counters.deaf),
    ];
    let counted = counted.iter().filter(|(_, count)| *count > 0);
    let mut harm: Vec<_> = counted
        .map(|(what, count)| format!("{what}: {count}"))
        .collect();
    for args in [
        &["explain", topic.as_str(), "--json"][..],
        &["doctor", "--json"],
    ] {
        let said = node.run(args).await?;
        let last = said.out.lines().last().unwrap_or_default();
        let json: Value = serde_json::from_str(last).with_context(|| format!("{said:?}"))?;
        harm.extend(
            json["cause"]
                .as_str()
                .map(|cause| format!("{}: {cause}", args[0])),
        );
    }
    Ok(harm)
}
