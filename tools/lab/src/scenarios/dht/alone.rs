//! A node that is alone in its topics on the large DHT: its traffic, and whether newcomers find it.

use std::{collections::BTreeSet, ops::Range, path::Path, time::Duration};

use futures_util::future::try_join_all;
use kukuri_application::testing::deadline;
use kukuri_domain::{
    TopicKeys, TopicName, UnixMs,
    directory::{SlotKeys, slots_to_read},
};
use kukuri_harness::{
    large_dht::Traffic,
    node::fresh_topic,
    program::Kukuri,
    script::unix_ms,
    stats::{Check, Report, Trials},
};
use n0_mainline::SigningKey;
use tokio::time::{Instant, sleep};

use super::{Searches, calling, join_topics, older_program};
use crate::{
    Options,
    large_net::{LargeNet, ROUND_TRIP, profile},
    net::Machine,
    seconds,
};

/// A node may ask so many hosts in the first moments after its start. Each is an entry in the table
/// of a home router. The time counts from when the node is up, so a slow start hides nothing.
const START_HOSTS_MAX: usize = 3_000;
const START_MS: u64 = 30_000;

/// From the last join to the steady state: a new topic counts as looked at for 45 s, and is quiet five minutes later.
pub(super) const SETTLE_MS: u64 = 360_000;

/// Traffic in ten topics that nobody looks at.
pub(super) const MB_A_DAY_MAX: f64 = 250.0;

/// Newcomers that share the sample of topics.
const NEWCOMERS_MAX: usize = 4;

/// What a scenario does with the node.
struct Plan {
    topics: usize,
    /// How long the steady state lasts. Without one, newcomers come after [`START_MS`], and the node
    /// does not restart.
    steady_ms: Option<u64>,
    /// The aim for the steady state.
    mb_a_day_max: Option<f64>,
    /// In how many of the topics a newcomer looks for the node.
    sample: usize,
    /// Whether other nodes measure what calls and founders add.
    with_additions: bool,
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
        mb_a_day_max: None,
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
        mb_a_day_max: Some(MB_A_DAY_MAX),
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
        mb_a_day_max: None,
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
    let measure_circles = async {
        match plan.steady_ms.filter(|_| plan.with_additions) {
            Some(steady_ms) => with_founders(&net, plan.topics, steady_ms).await.map(Some),
            None => Ok(None),
        }
    };
    let (ours, older, calls, circles) = tokio::join!(
        measure(&net, plan, None),
        measure_older,
        measure_calls,
        measure_circles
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
    if let Some(calls) = calls? {
        ours.remarks.extend(calls.remarks);
        ours.checks.extend(calls.checks);
    }
    ours.remarks.extend(circles?);
    ours.remarks
        .into_iter()
        .for_each(|remark| report.remark(remark));
    ours.checks
        .into_iter()
        .for_each(|check| report.check(check));
    Ok(report)
}

async fn measure(net: &LargeNet, plan: &Plan, program: Option<&Path>) -> anyhow::Result<Figures> {
    let machine = net.machine().await?;
    let mut node = profile(&machine, program)?;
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

    if let Some(steady_ms) = plan.steady_ms {
        let traffic = traffic_over(net, &machine, joined_ms + SETTLE_MS, steady_ms).await?;
        figures.add_steady_state(traffic, steady_ms, plan.mb_a_day_max);
        let steady = joined_ms + SETTLE_MS..joined_ms + SETTLE_MS + steady_ms;
        let keys = directory_keys(&topics, &steady);
        let directories = net.traffic_at(&machine, steady, Some(keys)).await?;
        figures.remarks.push(format!(
            "of that, {:.0} MB a day for the members' directories: {directories}",
            directories.mb_a_day(steady_ms)
        ));
    }

    let alone_until_ms = unix_ms();
    let found = send_newcomers(net, program, &topics, plan.sample).await?;
    figures.add_newcomers(&found, (alone_until_ms - started_ms) / 1_000);
    let mut bans = net.traffic(&machine, started_ms..unix_ms()).await?.bans;
    let searches = Searches::of(&node, &topics, alone_until_ms).await?;
    figures.checks.push(searches.check());

    if plan.steady_ms.is_some() {
        let traffic = restart(net, &machine, &mut node).await?;
        figures.add_start("a restart", traffic);
        bans += traffic.bans;
    }
    figures
        .checks
        .push(Check::new(format!("{bans} bans (none)"), bans == 0));
    Ok(figures)
}

/// The keys of the directories' slots that a node may read or write in this time.
fn directory_keys(topics: &[TopicName], span_ms: &Range<u64>) -> Vec<[u8; 32]> {
    let times = span_ms.clone().step_by(60_000).chain([span_ms.end]);
    let slots = times.flat_map(|ms| [false, true].map(|it| slots_to_read(UnixMs(ms), it)));
    let mut keys = BTreeSet::new();
    for slot in slots.flatten() {
        for topic in topics {
            let slot = SlotKeys::derive(&TopicKeys::public(topic.clone()).directory_key, slot);
            let key = SigningKey::from_bytes(slot.signing_seed());
            keys.insert(key.verifying_key().to_bytes());
        }
    }
    keys.into_iter().collect()
}

/// The steady traffic of a node that has a founder in each topic, and so joins twice as many.
async fn with_founders(net: &LargeNet, topics: usize, steady_ms: u64) -> anyhow::Result<String> {
    let machine = net.machine().await?;
    let mut node = profile(&machine, None)?;
    let topics: Vec<_> = (0..topics).map(|_| fresh_topic()).collect();
    node.up().await?;
    join_topics(&node, &topics).await?;
    let client = node.client()?;
    for topic in &topics {
        client.set_founder(topic, Some(client.author())).await?;
    }
    let traffic = traffic_over(net, &machine, unix_ms() + SETTLE_MS, steady_ms).await?;
    let mb_a_day = traffic.mb_a_day(steady_ms);
    Ok(format!(
        "with a founder in each topic, {mb_a_day:.0} MB a day: {traffic}"
    ))
}

/// Waits until the span has passed, and returns the machine's traffic in it.
pub(super) async fn traffic_over(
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
async fn send_newcomers(
    net: &LargeNet,
    program: Option<&Path>,
    topics: &[TopicName],
    sample: usize,
) -> anyhow::Result<Trials> {
    let picked = (0..sample).map(|pick| topics.len() - 1 - pick * topics.len() / sample);
    let picked: Vec<_> = picked.collect();
    let shares = picked.chunks(sample.div_ceil(NEWCOMERS_MAX));
    let newcomers = shares.map(async |share| {
        let machine = net.hidden_machine().await?;
        let mut node = profile(&machine, program)?;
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

    fn add_steady_state(&mut self, traffic: Traffic, length_ms: u64, aim: Option<f64>) {
        let length_s = length_ms / 1_000;
        self.remarks
            .push(format!("{length_s} s in which nobody looks: {traffic}"));
        let mb_a_day = traffic.mb_a_day(length_ms);
        let text = format!("{mb_a_day:.0} MB a day");
        match aim {
            Some(most) => {
                let text = format!("{text} (at most {most})");
                self.checks.push(Check::new(text, mb_a_day <= most));
            }
            None => self.remarks.push(text),
        }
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
