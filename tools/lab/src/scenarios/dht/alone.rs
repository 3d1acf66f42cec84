//! A node that is alone in its topics on the large DHT: its traffic, and whether newcomers find it.

use std::{path::Path, time::Duration};

use futures_util::future::try_join_all;
use kukuri_application::testing::deadline;
use kukuri_domain::{TopicName, directory::WINDOW_MINUTES};
use kukuri_harness::{
    large_dht::Traffic,
    node::fresh_topic,
    program::Kukuri,
    script::unix_ms,
    stats::{Check, Report, Trials},
};
use tokio::time::{Instant, sleep};

use super::{Searches, calling, join_topics, older_program};
use crate::{
    Options,
    large_net::{LargeNet, ROUND_TRIP, profile},
    net::{Machine, Relay},
    seconds,
};

/// A node may ask so many hosts in the first moments after its start. Each is an entry in the table
/// of a home router. The time counts from when the node is up, so a slow start hides nothing.
const START_HOSTS_MAX: usize = 3_000;
const START_MS: u64 = 30_000;

/// From the last join to the steady state.
const SETTLE_MS: u64 = 360_000;

/// The minute of the directory's window at which the nodes start. The steady state then begins with a window, so that
/// it holds its share of the writes, and newcomers read records that were written ahead.
const START_MINUTE: u64 = WINDOW_MINUTES - SETTLE_MS / 60_000;

/// The aims for ten topics in the steady state: their traffic, what each watched one adds, and the hosts in any five
/// minutes. Some home lines have 240 ports for the whole household.
const MB_A_DAY_MAX: f64 = 30.0;
const WATCHED_MB_A_DAY_MAX: f64 = 5.0;
const HOSTS_MAX: usize = 200;

/// Newcomers that share the sample of topics.
const NEWCOMERS_MAX: usize = 4;

/// What a scenario does with the node.
struct Plan {
    topics: usize,
    /// How long the steady state lasts. Without one, newcomers come after [`START_MS`], and the node
    /// does not restart.
    steady_ms: Option<u64>,
    /// In how many of the topics a newcomer looks for the node.
    sample: usize,
    /// Whether the steady state has aims, and other nodes measure each [`Variant`] and what calls add.
    with_additions: bool,
}

/// How a node uses its topics.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Variant {
    /// Nobody looks at them.
    Idle,
    /// Somebody subscribes to each.
    Watched,
    /// Each has a founder, so the node joins twice as many.
    WithFounders,
    /// The node uses no relay, so it publishes for stock programs.
    Serverless,
}

/// What the nodes of one program share in a run.
pub(super) struct Stage<'a> {
    net: &'a LargeNet,
    program: Option<&'a Path>,
    relay: Relay,
    /// How far their clocks are ahead, so that the run begins at [`START_MINUTE`].
    ahead_s: u64,
}

/// A node that has been alone in its topics through a steady state.
pub(super) struct Settled {
    pub(super) traffic: Traffic,
    pub(super) topics: Vec<TopicName>,
    pub(super) machine: Machine,
    _node: Kukuri,
}

impl<'a> Stage<'a> {
    pub(super) async fn new(net: &'a LargeNet, program: Option<&'a Path>) -> anyhow::Result<Self> {
        let relay = net.start_relay().await?;
        let window_s = WINDOW_MINUTES * 60;
        let ahead_s = (window_s + START_MINUTE * 60 - unix_ms() / 1_000 % window_s) % window_s;
        Ok(Self {
            net,
            program,
            relay,
            ahead_s,
        })
    }

    fn profile(&self, machine: &Machine) -> anyhow::Result<Kukuri> {
        let mut node = profile(machine, self.program)?;
        self.relay.help(&mut node);
        node.set_clock(&format!("+{}", self.ahead_s));
        Ok(node)
    }

    /// Starts a node in fresh topics, and waits until the steady state has lasted `steady_ms`.
    pub(super) async fn settle(
        &self,
        variant: Variant,
        topics: usize,
        steady_ms: u64,
    ) -> anyhow::Result<Settled> {
        let machine = self.net.machine().await?;
        let mut node = self.profile(&machine)?;
        if variant == Variant::Serverless {
            node.set("network.mode", "serverless");
            node.unset("network.relays");
        }
        let topics: Vec<_> = (0..topics).map(|_| fresh_topic()).collect();
        node.up().await?;
        join_topics(&node, &topics).await?;
        let client = node.client()?;
        let mut subscriptions = Vec::new();
        for topic in &topics {
            if variant == Variant::Watched {
                subscriptions.push(client.subscribe(topic).await?);
            } else if variant == Variant::WithFounders {
                client.set_founder(topic, Some(client.author())).await?;
            }
        }
        let traffic = traffic_over(self.net, &machine, unix_ms() + SETTLE_MS, steady_ms).await?;
        drop(subscriptions);
        Ok(Settled {
            traffic,
            topics,
            machine,
            _node: node,
        })
    }
}

/// What one program did.
pub(super) struct Figures {
    pub(super) remarks: Vec<String>,
    pub(super) checks: Vec<Check>,
}

/// Ten topics for half a minute.
pub(crate) async fn start(options: Options) -> anyhow::Result<Report> {
    let plan = Plan {
        topics: 10,
        steady_ms: None,
        sample: 1,
        with_additions: false,
    };
    compare(&plan, &options).await
}

/// Ten topics for `--seconds`.
pub(crate) async fn idle(options: Options) -> anyhow::Result<Report> {
    let plan = Plan {
        topics: 10,
        steady_ms: Some(options.seconds * 1_000),
        sample: 10,
        with_additions: true,
    };
    compare(&plan, &options).await
}

/// 200 topics for `--seconds`.
pub(crate) async fn many(options: Options) -> anyhow::Result<Report> {
    let plan = Plan {
        topics: 200,
        steady_ms: Some(options.seconds * 1_000),
        sample: 24,
        with_additions: false,
    };
    compare(&plan, &options).await
}

/// Judges this program. The older one runs beside it, and its figures are remarks.
async fn compare(plan: &Plan, options: &Options) -> anyhow::Result<Report> {
    let older = older_program(options.older.as_deref())?;
    let mut report = Report::begin(format!(
        "alone in {} topics on a simulated DHT",
        plan.topics
    ));
    let net = LargeNet::start(ROUND_TRIP).await?;
    let measure_older = async {
        match &older {
            Some(path) => Some(measure(&net, plan, Some(path)).await),
            None => None,
        }
    };
    let measure_calls = async {
        match plan.steady_ms.filter(|_| plan.with_additions) {
            Some(steady_ms) => calling::measure(&net, steady_ms).await.map(Some),
            None => Ok(None),
        }
    };
    let send_older = async {
        let (Some(path), Some(steady_ms)) = (&older, plan.steady_ms) else {
            return anyhow::Ok(None);
        };
        let stage = Stage::new(&net, None).await?;
        let settled = stage.settle(Variant::Idle, plan.topics, steady_ms).await?;
        let found = send_newcomers(&stage, Some(path), &settled.topics, plan.sample).await?;
        Ok(Some(found))
    };
    let (ours, older, calls, older_newcomers) = tokio::join!(
        measure(&net, plan, None),
        measure_older,
        measure_calls,
        send_older
    );
    match older {
        Some(Ok(Figures { remarks, checks })) => {
            for text in remarks
                .into_iter()
                .chain(checks.into_iter().map(|check| check.text))
            {
                report.remark(format!("older: {text}"));
            }
        }
        Some(Err(error)) => report.remark(format!("older: failed: {error:#}")),
        None => {}
    }
    let mut ours = ours?;
    if let Some(found) = older_newcomers? {
        let text = format!("older newcomers find this program in every topic tried: {found}");
        ours.checks
            .push(Check::new(text, found.failures().is_empty()));
    }
    if let Some(calls) = calls? {
        ours.remarks.extend(calls.remarks);
        ours.checks.extend(calls.checks);
    }
    ours.remarks
        .into_iter()
        .for_each(|remark| report.remark(remark));
    ours.checks
        .into_iter()
        .for_each(|check| report.check(check));
    Ok(report)
}

async fn measure(net: &LargeNet, plan: &Plan, program: Option<&Path>) -> anyhow::Result<Figures> {
    let stage = &Stage::new(net, program).await?;
    let Some(steady_ms) = plan.steady_ms.filter(|_| plan.with_additions) else {
        return Ok(measure_idle(stage, plan).await?.0);
    };
    let settle =
        async |variant| anyhow::Ok(stage.settle(variant, plan.topics, steady_ms).await?.traffic);
    let ((mut figures, idle), watched, with_founders, serverless) = tokio::try_join!(
        measure_idle(stage, plan),
        settle(Variant::Watched),
        settle(Variant::WithFounders),
        settle(Variant::Serverless)
    )?;
    figures.add_steady_state("each topic is watched", watched, steady_ms);
    figures.add_steady_state("each topic has a founder", with_founders, steady_ms);
    figures.add_steady_state("without a relay", serverless, steady_ms);
    let mb_a_day = idle.mb_a_day(steady_ms);
    let added = (watched.mb_a_day(steady_ms) - mb_a_day) / plan.topics as f64;
    figures.checks.extend([
        Check::new(
            format!("{mb_a_day:.1} MB a day while nobody looks (at most {MB_A_DAY_MAX})"),
            mb_a_day > 0.0 && mb_a_day <= MB_A_DAY_MAX,
        ),
        Check::new(
            format!(
                "{added:.1} MB a day more for each watched topic (at most {WATCHED_MB_A_DAY_MAX})"
            ),
            added > 0.0 && added <= WATCHED_MB_A_DAY_MAX,
        ),
    ]);
    for (case, traffic) in [("nobody looks", idle), ("each topic is watched", watched)] {
        let hosts = traffic.hosts_in_five_minutes;
        figures.checks.push(Check::new(
            format!("{hosts} hosts in the busiest five minutes while {case} (at most {HOSTS_MAX})"),
            hosts <= HOSTS_MAX,
        ));
    }
    Ok(figures)
}

/// Measures a node at which nobody looks. Also returns its traffic in the steady state.
async fn measure_idle(stage: &Stage<'_>, plan: &Plan) -> anyhow::Result<(Figures, Traffic)> {
    let net = stage.net;
    let machine = net.machine().await?;
    let mut node = stage.profile(&machine)?;
    let topics: Vec<_> = (0..plan.topics).map(|_| fresh_topic()).collect();
    let mut figures = Figures {
        remarks: Vec::new(),
        checks: Vec::new(),
    };

    let started_ms = unix_ms();
    node.up().await?;
    let up_ms = unix_ms() - started_ms;
    join_topics(&node, &topics).await?;
    let joined_ms = unix_ms();
    let took = Duration::from_millis(joined_ms - started_ms);
    figures
        .remarks
        .push(format!("started and joined in {}", seconds(took)));
    let traffic = traffic_over(net, &machine, started_ms, up_ms + START_MS).await?;
    figures.add_start("the first start", traffic);

    let mut steady = Traffic::default();
    if let Some(steady_ms) = plan.steady_ms {
        steady = traffic_over(net, &machine, joined_ms + SETTLE_MS, steady_ms).await?;
        figures.add_steady_state("nobody looks", steady, steady_ms);
    }

    let alone_until_ms = unix_ms();
    let found = send_newcomers(stage, stage.program, &topics, plan.sample).await?;
    figures.add_newcomers(&found, (alone_until_ms - started_ms) / 1_000);
    let mut bans = net.traffic(&machine, started_ms..unix_ms()).await?.bans;
    let searches = Searches::of(&node, &topics, alone_until_ms + stage.ahead_s * 1_000).await?;
    figures.checks.push(searches.check());

    if plan.steady_ms.is_some() {
        let traffic = restart(net, &machine, &mut node).await?;
        figures.add_start("a restart", traffic);
        bans += traffic.bans;
    }
    figures
        .checks
        .push(Check::new(format!("{bans} bans (none)"), bans == 0));
    Ok((figures, steady))
}

/// Waits until the span has passed, and returns the machine's traffic in it.
async fn traffic_over(
    net: &LargeNet,
    machine: &Machine,
    from_ms: u64,
    length_ms: u64,
) -> anyhow::Result<Traffic> {
    let until_ms = from_ms + length_ms;
    sleep(Duration::from_millis(until_ms.saturating_sub(unix_ms()))).await;
    net.traffic(machine, from_ms..until_ms).await
}

async fn restart(net: &LargeNet, machine: &Machine, node: &mut Kukuri) -> anyhow::Result<Traffic> {
    node.stop().await?;
    let started_ms = unix_ms();
    node.up().await?;
    traffic_over(net, machine, started_ms, unix_ms() - started_ms + START_MS).await
}

/// Lets newcomers look for the node in topics from the last joined to the first, evenly spaced. They
/// are hidden, so the node cannot find them instead.
pub(super) async fn send_newcomers(
    stage: &Stage<'_>,
    program: Option<&Path>,
    topics: &[TopicName],
    sample: usize,
) -> anyhow::Result<Trials> {
    let picked = (0..sample).map(|pick| topics.len() - 1 - pick * topics.len() / sample);
    let picked: Vec<_> = picked.collect();
    let shares = picked.chunks(sample.div_ceil(NEWCOMERS_MAX));
    let newcomers = shares.map(async |share| {
        let machine = stage.net.hidden_machine().await?;
        let mut node = stage.profile(&machine)?;
        node.set_program(program);
        node.up().await?;
        let mut outcomes = Vec::new();
        for index in share {
            let topic = &topics[*index];
            let started = Instant::now();
            node.join(topic).await?;
            let met = node.meets(topic, 1, deadline() / 2).await;
            outcomes.push(met.map(|_| started.elapsed()).map_err(|error| {
                tracing::info!("{error:#}");
                format!("topic {}", index + 1)
            }));
            node.client()?.leave(topic).await?;
        }
        anyhow::Ok(outcomes)
    });
    let mut found = Trials::default();
    for outcome in try_join_all(newcomers).await?.into_iter().flatten() {
        found.push(outcome);
    }
    Ok(found)
}

impl Figures {
    fn add_start(&mut self, start: &str, traffic: Traffic) {
        let span = format!("within {} s of {start}", START_MS / 1_000);
        let hosts = traffic.hosts;
        self.remarks.push(format!("{span}: {traffic}"));
        self.checks.push(Check::new(
            format!("{hosts} hosts asked {span} (at most {START_HOSTS_MAX})"),
            (1..=START_HOSTS_MAX).contains(&hosts),
        ));
    }

    fn add_steady_state(&mut self, case: &str, traffic: Traffic, length_ms: u64) {
        let length_s = length_ms / 1_000;
        let mb_a_day = traffic.mb_a_day(length_ms);
        self.remarks.push(format!(
            "{case}: {mb_a_day:.1} MB a day; in {length_s} s, {traffic}"
        ));
    }

    fn add_newcomers(&mut self, found: &Trials, after_s: u64) {
        self.remarks.push(format!("newcomers: {found}"));
        let missed = found.failures();
        if !missed.is_empty() {
            self.remarks
                .push(format!("not found in {}", missed.join(", ")));
        }
        let met = found.times().len();
        let tried = found.len();
        self.checks.push(Check::new(
            format!("{after_s} s after its start, newcomers find it in {met} of {tried} topics tried (all)"),
            missed.is_empty(),
        ));
    }
}
