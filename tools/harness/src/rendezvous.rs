//! Finding each other on the DHT as it is: real libtorrent nodes, which keep the first of two
//! records with the same sequence number.
//!
//! Three cases: two newcomers where a member who has just died left its record; two members whose
//! clocks are a quarter of an hour apart; thirty members that start within two seconds. Everything
//! runs in a namespace without a way out. The nodes are `tools/harness/libtorrent_dht.py`.

use std::{
    collections::BTreeMap,
    process::Stdio,
    time::{Duration, Instant},
};

use anyhow::{Context as _, ensure};
use futures_util::future::try_join_all;
use kukuri_application::testing::deadline;
use kukuri_domain::PeerId;
use serde_json::Value;
use tokio::time::sleep;

use crate::{
    netns::Namespace,
    node::{NodeOptions, TestNode, dht_config, fresh_topic, shutdown_all},
    script::{NodeArgs, Process, Request},
    stats::{Check, Report, Trials},
};

/// The script, found from wherever this is started.
const NODES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/libtorrent_dht.py");

/// UDP port of the DHT nodes; the namespace has no others.
const PORT: u16 = 26_881;

/// Members of the crowd, the time within which they start, and the neighbours that each must have.
const CROWD: usize = 30;
const CROWD_STARTS_WITHIN: Duration = Duration::from_secs(2);
const NEIGHBOURS: usize = 3;

/// How far the clocks are apart, as `faketime` takes it.
const CLOCK_AHEAD: &str = "+15m";

/// Which case.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum Case {
    /// A dead member's record is in the slot
    Dead,
    /// Clocks are 15 minutes apart
    Clocks,
    /// Thirty start within 2 s
    Crowd,
}

impl Case {
    fn name(self) -> &'static str {
        match self {
            Self::Dead => "two newcomers, a dead member's record in the slot",
            Self::Clocks => "two members whose clocks are 15 minutes apart",
            Self::Crowd => "30 members start within 2 s, until each has 3 neighbours",
        }
    }

    fn limit(self) -> Duration {
        Duration::from_secs(match self {
            Self::Dead => 5,
            Self::Clocks => 10,
            Self::Crowd => 15,
        })
    }

    async fn trial(self, dht: &[String], limit: Duration) -> anyhow::Result<Duration> {
        match self {
            Self::Dead => beside_the_dead(dht, limit).await,
            Self::Clocks => with_clocks_apart(dht, limit).await,
            Self::Crowd => crowd(dht, limit).await,
        }
    }
}

/// Which cases run, and how often.
#[derive(Debug, Clone, clap::Args)]
pub struct RendezvousArgs {
    /// Trials of each case; half as many of the crowd
    #[arg(long, default_value_t = 20)]
    pub trials: usize,
    /// Only these cases
    #[arg(long, value_enum)]
    pub case: Vec<Case>,
    /// DHT nodes; with 8 each put reaches all of them
    #[arg(long, default_values_t = [8, 30])]
    pub nodes: Vec<usize>,
    /// Seconds that a trial may take, instead of those of the design
    #[arg(long)]
    pub limit_s: Option<u64>,
    /// Runs inside the namespace already
    #[arg(long, hide = true)]
    pub inside: bool,
}

/// Prints a report for each case and number of nodes. Says whether all targets were met.
///
/// The running program starts itself again, so it needs the subcommands `rendezvous` and `node`.
///
/// # Errors
/// When the namespace or the DHT cannot be started.
pub async fn measure(args: &RendezvousArgs) -> anyhow::Result<bool> {
    if !args.inside {
        return in_namespace(args).await;
    }
    let cases = match args.case.as_slice() {
        [] => &[Case::Dead, Case::Clocks, Case::Crowd],
        cases => cases,
    };
    let mut is_met = true;
    for nodes in &args.nodes {
        for case in cases {
            let report = one_case(*case, *nodes, args).await?;
            println!("{report}\n");
            is_met &= report.is_met();
        }
    }
    Ok(is_met)
}

/// Runs this program once more, where nothing leads out.
async fn in_namespace(args: &RendezvousArgs) -> anyhow::Result<bool> {
    let namespace = Namespace::new("rendezvous")?;
    let mut command = tokio::process::Command::from(namespace.command(std::env::current_exe()?));
    command.args(["rendezvous", "--inside"]);
    command.args(["--trials", &args.trials.to_string()]);
    for case in &args.case {
        let name = clap::ValueEnum::to_possible_value(case).context("every case has a name")?;
        command.args(["--case", name.get_name()]);
    }
    for nodes in &args.nodes {
        command.args(["--nodes", &nodes.to_string()]);
    }
    if let Some(limit_s) = args.limit_s {
        command.args(["--limit-s", &limit_s.to_string()]);
    }
    let status = command.stdin(Stdio::null()).kill_on_drop(true).status();
    Ok(status.await?.success())
}

async fn one_case(case: Case, nodes: usize, args: &RendezvousArgs) -> anyhow::Result<Report> {
    let words = [NODES.to_owned(), nodes.to_string(), PORT.to_string()];
    let dht = Process::start(None, "python3", &words).await?;
    let bootstrap = [dht.ready["bootstrap"]
        .as_str()
        .unwrap_or_default()
        .to_owned()];
    let limit = args.limit_s.map_or(case.limit(), Duration::from_secs);
    let trials = match case {
        Case::Crowd => args.trials.div_ceil(2),
        _ => args.trials,
    };
    let mut report = Report::begin(format!("{}, {nodes} libtorrent nodes", case.name()));
    let mut times = Trials::default();
    for number in 0..trials {
        let outcome = case.trial(&bootstrap, limit).await;
        times.push(outcome.map_err(|error| format!("trial {number}: {error:#}")));
    }
    report.trials("", &times);
    report.check(Check::failures(&times, 0));
    report.check(Check::percentile(&times, 100, limit));
    dht.stop().await?;
    Ok(report)
}

fn options(dht: &[String]) -> NodeOptions {
    NodeOptions {
        dht: Some(dht_config(dht)),
        ..NodeOptions::default()
    }
}

/// A node in a process of its own, with a clock that is ahead where `ahead` says so.
async fn process(dht: &[String], topic: &str, ahead: Option<&str>) -> anyhow::Result<Process> {
    let node = NodeArgs {
        dht: dht.to_vec(),
        join: Some(topic.to_owned()),
        ..NodeArgs::default()
    };
    let program = std::env::current_exe()?.display().to_string();
    let mut words = vec!["node".to_owned()];
    words.extend(node.to_words());
    match ahead {
        Some(ahead) => Process::start_with_clock(None, ahead, &program, &words).await,
        None => Process::start(None, &program, &words).await,
    }
}

async fn beside_the_dead(dht: &[String], limit: Duration) -> anyhow::Result<Duration> {
    let topic = fresh_topic();
    let mut member = process(dht, topic.as_str(), None).await?;
    let explain = Request::Explain {
        topic: topic.as_str().to_owned(),
    };
    let is_announced = |story: &Value| {
        let story = story.as_str();
        story.is_some_and(|story| story.contains("own record published"))
    };
    member.ask_until(deadline(), &explain, is_announced).await?;
    // Killed: nobody is told, and the record stays.
    drop(member);
    let started = Instant::now();
    let newcomer = || async {
        let node = TestNode::start(options(dht)).await?;
        let met = node.join_and_meet(&topic, limit).await;
        anyhow::Ok((node, met))
    };
    let (one, other) = tokio::try_join!(newcomer(), newcomer())?;
    let took = started.elapsed();
    shutdown_all([one.0, other.0]).await?;
    one.1.and(other.1)?;
    Ok(took)
}

async fn with_clocks_apart(dht: &[String], limit: Duration) -> anyhow::Result<Duration> {
    let topic = fresh_topic();
    let started = Instant::now();
    let (mut slow, mut fast) = tokio::try_join!(
        process(dht, topic.as_str(), None),
        process(dht, topic.as_str(), Some(CLOCK_AHEAD)),
    )?;
    let id = fast.peer().to_owned();
    let joined = "peer_joined";
    let met = slow.wait_for(limit, |line| line["type"] == joined && line["peer"] == id);
    let met = met.await;
    let took = started.elapsed();
    if let Err(error) = met {
        let stories = [
            slow.story(topic.as_str()).await?,
            fast.story(topic.as_str()).await?,
        ];
        return Err(error.context(stories.join("\n")));
    }
    slow.stop().await?;
    fast.stop().await?;
    Ok(took)
}

async fn crowd(dht: &[String], limit: Duration) -> anyhow::Result<Duration> {
    let topic = fresh_topic();
    let started = Instant::now();
    let members = (0..CROWD).map(|number| {
        let topic = topic.clone();
        async move {
            let share = u32::try_from(number)? * CROWD_STARTS_WITHIN / u32::try_from(CROWD)?;
            sleep(share).await;
            let node = TestNode::start(options(dht)).await?;
            node.join(&topic).await?;
            let met = node.wait_for_neighbours(&topic, NEIGHBOURS, limit).await;
            anyhow::Ok((node, met.map(drop)))
        }
    });
    let members = try_join_all(members).await?;
    let took = started.elapsed();
    let mut dials: BTreeMap<PeerId, usize> = BTreeMap::new();
    for (node, _) in &members {
        let explained = node.client().explain(&topic).await?;
        for peer in explained.attempts.iter().filter_map(|dial| dial.peer) {
            *dials.entry(peer).or_default() += 1;
        }
    }
    let (nodes, met): (Vec<_>, Vec<_>) = members.into_iter().unzip();
    shutdown_all(nodes).await?;
    met.into_iter().collect::<anyhow::Result<()>>()?;
    let all = dials.values().sum::<usize>();
    let most = dials.values().max().copied().unwrap_or_default();
    eprintln!("{all} dials, {most} of them to one member, {took:?}");
    ensure!(most * 3 <= all, "one member received {most} of {all} dials");
    Ok(took)
}
