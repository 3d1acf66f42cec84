//! Newcomers and an idle node on a large DHT in which most nodes are silent, old or lying.

use std::{path::Path, time::Duration};

use anyhow::Context as _;
use futures_util::future::try_join_all;
use kukuri_harness::{
    large_dht::Traffic,
    node::fresh_topic,
    script::unix_ms,
    stats::{Check, Report, Trials},
};
use tokio::{
    time::{Instant, sleep},
    try_join,
};

use super::{
    alone::{MB_A_DAY_MAX, SETTLE_MS, traffic_over},
    join_topics,
    joining::HEAD_START,
    older_program,
};
use crate::{
    Options,
    large_net::{LargeNet, profile},
    net::Machine,
};

/// Each newcomer has a member and a topic of its own, and so other nodes near their keys.
const NEWCOMERS: usize = 50;

/// Newcomers at a time.
const LANES: usize = 5;

/// From the newcomer's join to its first neighbour.
const REACH_MAX: Duration = Duration::from_secs(30);

const IDLE_TOPICS: usize = 10;

/// The least time over which the idle node is measured: it looks and publishes every few minutes.
const IDLE_MS_MIN: u64 = 300_000;

/// What one program did.
struct Figures {
    newcomers: Trials,
    idle: Traffic,
    idle_ms: u64,
    /// Of each machine, over the whole run.
    machines: Vec<Traffic>,
}

/// Judges this program. The older one runs beside it, and its figures are remarks.
pub(crate) async fn liars(options: Options) -> anyhow::Result<Report> {
    let older = older_program(options.older.as_deref())?;
    let mut report = Report::begin("a simulated DHT with liars");
    let net = LargeNet::start_with_liars().await?;
    let idle_ms = (options.seconds * 1_000).max(IDLE_MS_MIN);
    let measure_older = async {
        match &older {
            Some(path) => measure(&net, Some(path), idle_ms).await.map(Some),
            None => Ok(None),
        }
    };
    let (ours, older) = try_join!(measure(&net, None, idle_ms), measure_older)?;
    if let Some(older) = older {
        report.remark(format!("older: newcomers: {}", older.newcomers));
        for check in older.checks() {
            report.remark(format!("older: {}", check.text));
        }
    }
    report.trials("newcomers, from the join", &ours.newcomers);
    report.remark(format!(
        "{} s in which nobody looks: {}",
        idle_ms / 1_000,
        ours.idle
    ));
    for check in ours.checks() {
        report.check(check);
    }
    Ok(report)
}

async fn measure(net: &LargeNet, program: Option<&Path>, idle_ms: u64) -> anyhow::Result<Figures> {
    let idle_machine = net.machine().await?;
    let mut pairs = Vec::new();
    for _ in 0..LANES {
        // The newcomer is hidden, so the member cannot find it instead.
        pairs.push([net.machine().await?, net.hidden_machine().await?]);
    }
    let lanes = pairs.iter().map(async |pair| {
        let mut outcomes = Vec::new();
        for _ in 0..NEWCOMERS / LANES {
            outcomes.push(newcomer(program, pair).await);
        }
        anyhow::Ok(outcomes)
    });
    let (outcomes, idle) = try_join!(
        try_join_all(lanes),
        idle(net, &idle_machine, program, idle_ms)
    )?;
    let mut newcomers = Trials::default();
    for outcome in outcomes.into_iter().flatten() {
        newcomers.push(outcome.map_err(|error| format!("{error:#}")));
    }
    let mut machines = Vec::new();
    for machine in pairs.iter().flatten().chain([&idle_machine]) {
        machines.push(net.traffic(machine, 0..unix_ms()).await?);
    }
    Ok(Figures {
        newcomers,
        idle,
        idle_ms,
        machines,
    })
}

/// How long a newcomer takes to reach a member that waits for it.
async fn newcomer(program: Option<&Path>, pair: &[Machine; 2]) -> anyhow::Result<Duration> {
    let topic = fresh_topic();
    let mut member = profile(&pair[0], program)?;
    let mut newcomer = profile(&pair[1], program)?;
    member.up().await.context("the member did not start")?;
    member.join(&topic).await?;
    sleep(HEAD_START).await;
    newcomer.up().await.context("the newcomer did not start")?;
    let started = Instant::now();
    newcomer.join(&topic).await?;
    newcomer.meets(&topic, 1, REACH_MAX).await?;
    Ok(started.elapsed())
}

/// The traffic of a node that is alone in topics that nobody looks at.
async fn idle(
    net: &LargeNet,
    machine: &Machine,
    program: Option<&Path>,
    length_ms: u64,
) -> anyhow::Result<Traffic> {
    let mut node = profile(machine, program)?;
    let topics: Vec<_> = (0..IDLE_TOPICS).map(|_| fresh_topic()).collect();
    node.up().await?;
    join_topics(&node, &topics).await?;
    traffic_over(net, machine, unix_ms() + SETTLE_MS, length_ms).await
}

impl Figures {
    fn checks(&self) -> [Check; 4] {
        let reached = self.newcomers.times().len();
        let limit_s = REACH_MAX.as_secs();
        let bans: usize = self.machines.iter().map(|traffic| traffic.bans).sum();
        let strays: usize = self.machines.iter().map(|traffic| traffic.strays).sum();
        let mb_a_day = self.idle.mb_a_day(self.idle_ms);
        [
            Check::new(
                format!(
                    "{reached} of {NEWCOMERS} newcomers reach their member within {limit_s} s (all)"
                ),
                reached == NEWCOMERS,
            ),
            Check::new(format!("{bans} bans (none)"), bans == 0),
            Check::new(
                format!("{strays} datagrams to a private address (none)"),
                strays == 0,
            ),
            Check::new(
                format!("{mb_a_day:.0} MB a day in {IDLE_TOPICS} topics (at most {MB_A_DAY_MAX})"),
                mb_a_day <= MB_A_DAY_MAX,
            ),
        ]
    }
}
