//! The lab: whole machines with addresses, routers and servers of their own, on which the program
//! runs as people run it (`cargo xtask lab`).
//!
//! Owns the command line and the order of the runs. A scenario says what it measured and what had to
//! be; the exit code says whether all of it was. Must never leave anything on the machine, nor reach
//! beyond it: each machine of the lab is a network namespace, and none of them leads out.

mod default_servers;
mod faults;
mod flooder;
mod large_net;
mod link;
mod net;
mod office;
mod scenarios;

use std::{
    path::PathBuf,
    process::ExitCode,
    time::{Duration, Instant},
};

use anyhow::{Context as _, ensure};
use clap::Parser;
use futures_util::future::LocalBoxFuture;
use kukuri_application::testing::deadline;
use kukuri_harness::{netns, stats::Report, trace};
use kukuri_node::platform::StopSignals;

use faults::FAULTS;
use scenarios::SCENARIOS;

/// Every scenario and every fault.
const ALL: &str = "all";

/// Every fault.
const EVERY_FAULT: &str = "faults";

/// The scenario that needs an older program.
const VERSIONS: &str = "versions";

const EXAMPLES: &str = "\
Examples:
  cargo xtask lab --list
  cargo xtask lab lan nat-relay
  cargo xtask lab churn --seconds 60
  cargo xtask lab dht-join dht-idle --older PROGRAM
  cargo xtask lab lines --only file --line mbit=5,delay=40,loss=2
  cargo xtask lab lost-lan --story five-words
  cargo xtask lab faults
  cargo xtask lab healthy --runs 200
  cargo xtask lab all

It needs root, iproute2, iptables, openssl, tinyproxy, and python3 with libtorrent; `cargo xtask doctor` looks for them.
The mailbox scenarios, `bystanders` and `versions` need the relays and the nginx that `cargo xtask ci mailbox` installs.
Ctrl-C ends it and removes everything.";

/// Runs kukuri on machines of its own: behind routers, with loss, cut apart, with something broken.
#[derive(Parser)]
#[command(bin_name = "cargo xtask lab", version = None, after_help = EXAMPLES)]
struct Args {
    /// What to run: names from the list, `faults`, or `all`
    #[arg(value_name = "SCENARIO", hide_possible_values = true, required_unless_present_any = ["list", "serve_dht", "serve_liars", "serve_stock", "serve_readme", "serve_link", "serve_flood"], value_parser = names())]
    names: Vec<String>,

    /// List the scenarios and the faults; `cargo xtask test lab` runs those marked (ci)
    #[arg(long)]
    list: bool,

    /// Judge times by the deadline of the tests instead of their targets
    #[arg(long)]
    eventually: bool,

    #[command(flatten)]
    options: Options,

    #[command(flatten)]
    role: large_net::Role,
}

/// How much of it.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct Options {
    /// How long `churn` goes on, and how long `dht-idle`, `dht-many`, `dht-liars` and `mailbox` measure
    #[arg(long, value_name = "N", default_value_t = 600)]
    seconds: u64,

    /// How many topics `topics` joins
    #[arg(long, value_name = "N", default_value_t = 1_000)]
    topics: usize,

    /// How many members the community of `flood` has
    #[arg(long, value_name = "N", default_value_t = 15, value_parser = clap::value_parser!(u8).range(2..100))]
    members: u8,

    /// Under how many new keys `flood` writes in a second; each is about 100 kB
    #[arg(long, value_name = "N", default_value_t = 8)]
    keys: usize,

    /// How often `healthy` asks
    #[arg(long, value_name = "N", default_value_t = 200)]
    runs: usize,

    /// How many joins of each kind `dht-join` and `dht-join-slow` time
    #[arg(long, value_name = "N", default_value_t = 9)]
    joins: usize,

    /// What chance decides in `churn` follows from this number
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,

    /// Play only this story of `lost-dht`, `lost-lan` and `bystanders`
    #[arg(long, value_name = "NAME")]
    story: Option<String>,

    /// An older kukuri, for `versions` and the simulated DHT; without it `all` leaves `versions` out
    #[arg(long, value_name = "PROGRAM")]
    older: Option<PathBuf>,

    /// The kukuri that `lines`, `odd-lines`, `bystanders` and the mailbox scenarios measure, in place of this build's
    #[arg(long, value_name = "PROGRAM")]
    program: Option<PathBuf>,

    /// A line in place of theirs: mbit; delay, jitter and queue in ms; loss and reorder in percent
    #[arg(long, value_name = "KEY=N,...")]
    line: Vec<link::Line>,

    /// Measure only this on each line
    #[arg(long, value_name = "PART")]
    only: Option<scenarios::lines::Part>,
}

fn names() -> clap::builder::PossibleValuesParser {
    let names = SCENARIOS.iter().map(|scenario| scenario.name);
    let faults = FAULTS.iter().map(|fault| fault.name);
    let several = [ALL, EVERY_FAULT];
    names
        .chain(faults)
        .chain(several)
        .collect::<Vec<_>>()
        .into()
}

#[tokio::main]
async fn main() -> ExitCode {
    trace::to_stderr();
    let args = Args::parse();
    if args.list {
        list();
        return ExitCode::SUCCESS;
    }
    if let Some(served) = args.role.serve().await {
        return served.map_or_else(|error| fail(&error), |()| ExitCode::SUCCESS);
    }
    let ended = async {
        let mut signals = StopSignals::listen().context("failed to listen for signals")?;
        tokio::select! {
            ended = run(&args) => ended.map(Some),
            // This drops the scenario, which removes its processes, folders and namespaces.
            _signal = signals.next() => Ok(None),
        }
    };
    let ended = ended.await.and_then(|ended| {
        let left = netns::left_behind()?;
        ensure!(left.is_empty(), "the lab left something behind: {left:?}");
        Ok(ended)
    });
    match ended {
        Ok(Some(true)) => ExitCode::SUCCESS,
        Ok(Some(false)) => ExitCode::FAILURE,
        Ok(None) => ExitCode::from(130),
        Err(error) => fail(&error),
    }
}

fn fail(error: &anyhow::Error) -> ExitCode {
    eprintln!("error: {error:#}");
    ExitCode::FAILURE
}

/// Prints both tables.
fn list() {
    let line = |name: &str, about: &str, in_ci: bool| {
        println!("  {name:<16}{about}{}", if in_ci { "  (ci)" } else { "" });
    };
    println!("scenarios:");
    for scenario in SCENARIOS {
        line(scenario.name, scenario.about, scenario.in_ci);
    }
    println!("faults, which kukuri has to name:");
    for fault in FAULTS {
        line(fault.name, fault.about, fault.in_ci);
    }
}

/// Something to run.
struct Chosen {
    name: &'static str,
    about: &'static str,
    run: LocalBoxFuture<'static, anyhow::Result<Report>>,
}

/// What was asked for, in the order of the tables.
fn chosen(args: &Args) -> Vec<Chosen> {
    let is_named = |name: &str| args.names.iter().any(|named| named == name);
    let is_in_all =
        |name: &str| is_named(ALL) && (name != VERSIONS || args.options.older.is_some());
    let is_chosen = |name: &str| is_named(name) || is_in_all(name);
    let scenarios = SCENARIOS.iter();
    let scenarios = scenarios.filter(|scenario| is_chosen(scenario.name));
    let scenarios = scenarios.map(|scenario| Chosen {
        name: scenario.name,
        about: scenario.about,
        run: (scenario.run)(args.options.clone()),
    });
    let is_fault = |name: &str| is_chosen(name) || is_named(EVERY_FAULT);
    let faults = FAULTS.iter();
    let faults = faults.filter(|fault| is_fault(fault.name));
    let faults = faults.map(|fault| Chosen {
        name: fault.name,
        about: fault.about,
        run: Box::pin(fault.run()),
    });
    scenarios.chain(faults).collect()
}

/// Runs one after the other; one that fails does not stop the others.
async fn run(args: &Args) -> anyhow::Result<bool> {
    let mut passed = 0;
    let mut failed = Vec::new();
    for chosen in chosen(args) {
        let name = chosen.name;
        if one(chosen, args.eventually).await {
            passed += 1;
        } else {
            failed.push(name)
        }
    }
    match failed.as_slice() {
        [] => println!("{passed} passed"),
        failed => {
            let names = failed.join(", ");
            println!("{passed} passed, {} failed: {names}", failed.len());
        }
    }
    Ok(failed.is_empty())
}

async fn one(chosen: Chosen, is_test: bool) -> bool {
    println!("== {}: {}", chosen.name, chosen.about);
    let started = Instant::now();
    let ended = chosen.run.await;
    let took = seconds(started.elapsed());
    match ended {
        Ok(mut report) => {
            if is_test {
                report.replace_time_targets(deadline());
            }
            println!("{report}");
            let word = if report.is_met() { "passed" } else { "FAILED" };
            println!("{word}  {} in {took}\n", chosen.name);
            report.is_met()
        }
        Err(error) => {
            println!("FAILED  {} in {took}: {error:#}\n", chosen.name);
            false
        }
    }
}

/// A time for people, in seconds.
pub(crate) fn seconds(time: Duration) -> String {
    format!("{:.1} s", time.as_secs_f64())
}
