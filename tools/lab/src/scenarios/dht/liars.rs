//! Newcomers and an idle node on a large DHT in which most nodes are silent, old or lying, and half come and go.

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
    alone::{Stage, Variant, send_newcomers},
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

/// Twice the aim on an honest DHT, because only half as many nodes answer.
const MB_A_DAY_MAX: f64 = 60.0;

/// The least time over which the idle node is measured: it looks and publishes every few minutes.
const IDLE_MS_MIN: u64 = 300_000;

/// What one program did.
struct Figures {
    newcomers: Trials,
    /// Those that look for the idle node at the end.
    late_newcomers: Trials,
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
        report.remark(format!("older: nobody looks: {}", older.idle));
        for check in older.checks() {
            report.remark(format!("older: {}", check.text));
        }
    }
    report.trials("newcomers, from the join", &ours.newcomers);
    report.trials("newcomers to the idle node", &ours.late_newcomers);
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
    let stage = Stage::new(net, program).await?;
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
    let idle = async {
        let settled = stage.settle(Variant::Idle, IDLE_TOPICS, idle_ms).await?;
        let found = send_newcomers(&stage, program, &settled.topics, IDLE_TOPICS).await?;
        anyhow::Ok((settled, found))
    };
    let (outcomes, (idle, late_newcomers)) = try_join!(try_join_all(lanes), idle)?;
    let mut newcomers = Trials::default();
    for outcome in outcomes.into_iter().flatten() {
        newcomers.push(outcome.map_err(|error| format!("{error:#}")));
    }
    let mut machines = Vec::new();
    for machine in pairs.iter().flatten().chain([&idle.machine]) {
        machines.push(net.traffic(machine, 0..unix_ms()).await?);
    }
    Ok(Figures {
        newcomers,
        late_newcomers,
        idle: idle.traffic,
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

impl Figures {
    fn checks(&self) -> [Check; 5] {
        let reached = self.newcomers.times().len();
        let late = self.late_newcomers.times().len();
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
            Check::new(
                format!("newcomers find the idle node in {late} of {IDLE_TOPICS} topics (all)"),
                late == IDLE_TOPICS,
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
