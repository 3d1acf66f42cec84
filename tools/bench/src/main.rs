//! The figures of the design, measured on this machine (`cargo xtask bench`).
//!
//! Owns one subcommand per row of the table of figures; each prints trials, failures,
//! percentiles, the target and the machine's load, and the exit code says whether every target
//! was met. Nodes are fresh in each trial: new keys, new topic, new database. Must never call a
//! target met that was not measured.

mod archive;
mod burst;
mod crowd;
mod delivery;
mod entries;
mod files;
mod growth;
mod history;
mod idle;
mod lan;
mod store;
#[cfg(feature = "window")]
mod window;
#[cfg(feature = "window")]
mod window_pictures;
mod years;

use std::{process::ExitCode, time::Duration};

use clap::{Parser, Subcommand};
use kukuri_harness::{
    posts,
    script::{self, NodeArgs},
    stats::Report,
    stock, trace,
};

/// Nodes of the private DHT in every measurement.
const DHT_NODES: usize = 30;

/// Time after which a trial has failed.
const LIMIT: Duration = Duration::from_secs(20);

/// Measures the figures of the design on this machine.
#[derive(Parser)]
#[command(version = None)]
struct Args {
    #[command(subcommand)]
    figure: Figure,
}

#[derive(Subcommand)]
enum Figure {
    /// LAN by mDNS only: start to first neighbour (needs root, for namespaces)
    Mdns {
        #[arg(long, default_value_t = 30)]
        trials: usize,
    },
    /// A 300-byte post between two nodes
    Publish {
        #[arg(long, default_value_t = 1_000)]
        trials: usize,
    },
    /// Five posts in a second to 5, 20 and 100 nodes: when the last of them has each
    Propagation {
        /// To each swarm
        #[arg(long, default_value_t = 100)]
        posts: usize,
    },
    /// Many values at once, in a public and a private topic: when the last member has them
    Burst {
        #[arg(long, default_value_t = 3)]
        trials: usize,
        #[arg(long, default_value_t = 20)]
        nodes: usize,
        #[arg(long, default_value_t = 3_000)]
        values: usize,
    },
    /// Fifty nodes join at once through one
    Hub {
        #[arg(long, default_value_t = 30)]
        trials: usize,
    },
    /// Getting what is missing: a newcomer, and sets that differ by little
    History {
        #[arg(long, default_value_t = 5)]
        trials: usize,
        /// How many the newcomer lacks
        #[arg(long, default_value_t = 10_000)]
        events: u64,
    },
    /// Entries: a write here and there, a newcomer, reading among many
    Entries {
        #[arg(long, default_value_t = 1_000)]
        trials: usize,
        /// How many the newcomer lacks
        #[arg(long, default_value_t = 10_000)]
        entries: usize,
        /// How many keys are read among
        #[arg(long, default_value_t = 100_000)]
        keys: usize,
    },
    /// Files beside a bare QUIC stream
    Files(files::FilesArgs),
    /// A family's ten years of photos and posts, beside a tenth of that (needs root, for namespaces)
    Years(years::YearsArgs),
    /// What an idle node costs (needs root, for a namespace)
    Idle {
        #[arg(long, default_value_t = 1)]
        trials: usize,
        /// How long to measure, after a minute
        #[arg(long, default_value_t = 300)]
        seconds: u64,
    },
    /// How the cost of a node grows with its topics, with events and with members, as slopes (needs
    /// root, for namespaces)
    Growth(growth::GrowthArgs),
    /// Events into a node: decode, check, commit, announce; duplicates; the search index
    Ingest {
        #[arg(long, default_value_t = 3)]
        trials: usize,
        /// How many
        #[arg(long, default_value_t = 100_000)]
        events: u64,
    },
    /// Searches, pages and the start of a node with a large database
    Search {
        /// Of each kind
        #[arg(long, default_value_t = 100)]
        trials: usize,
        /// How many are stored
        #[arg(long, default_value_t = 1_000_000)]
        events: u64,
    },
    /// The desktop app: start, a post until it is seen, scrolling, idling (needs Xvfb, a driver and xdotool)
    Window {
        /// Starts of each program; ten times as many posts
        #[arg(long, default_value_t = 20)]
        trials: usize,
        /// How many posts are stored
        #[arg(long, default_value_t = 100_000)]
        events: u64,
        /// How long it idles
        #[arg(long, default_value_t = 120)]
        seconds: u64,
    },
    /// The desktop app while it scrolls through small pictures: memory, and each picture until it is shown
    WindowPictures {
        #[arg(long, default_value_t = 10_000)]
        count: usize,
    },
    /// Every figure
    All {
        /// Few trials of each
        #[arg(long)]
        quick: bool,
    },
    /// A node driven by lines of JSON
    #[command(hide = true)]
    Node(NodeArgs),
    /// Starts a node with a database, posts, and says how long that took
    #[command(hide = true)]
    StartNode {
        database: std::path::PathBuf,
        topic: String,
    },
    /// A private DHT that says when it is ready
    #[command(hide = true)]
    Dht(lan::DhtArgs),
    /// A peer that provides or fetches files, driven by lines of JSON
    #[command(hide = true)]
    FilesPeer(files::peer::PeerArgs),
    /// A stock node driven by lines of JSON
    #[command(hide = true)]
    Stock,
}

#[tokio::main]
async fn main() -> ExitCode {
    trace::to_stderr();
    let measured = tokio::select! {
        measured = run(Args::parse().figure) => measured,
        // This drops the measurement, which removes its processes, folders and namespaces.
        _interrupted = tokio::signal::ctrl_c() => return ExitCode::from(130),
    };
    match measured {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// `Ok(false)` is a target that was missed and has been printed.
async fn run(figure: Figure) -> anyhow::Result<bool> {
    let report = match figure {
        Figure::Mdns { trials } => lan::mdns(trials).await?,
        Figure::Publish { trials } => delivery::publish(trials).await?,
        Figure::Propagation { posts } => crowd::propagation(posts).await?,
        Figure::Burst {
            trials,
            nodes,
            values,
        } => burst::measure(trials, nodes, values).await?,
        Figure::Hub { trials } => crowd::hub(trials).await?,
        Figure::Idle { trials, seconds } => idle::measure(trials, seconds).await?,
        Figure::Growth(args) => return growth::measure(&args).await,
        Figure::Ingest { trials, events } => store::ingest(trials, events).await?,
        Figure::History { trials, events } => history::measure(trials, events).await?,
        Figure::Search { trials, events } => store::search(trials, events).await?,
        Figure::Entries {
            trials,
            entries,
            keys,
        } => self::entries::measure(trials, entries, keys).await?,
        Figure::Files(args) => return files::measure(&args).await,
        Figure::Years(args) => years::measure(&args).await?,
        Figure::FilesPeer(args) => {
            files::peer::serve(args).await?;
            return Ok(true);
        }
        #[cfg(not(feature = "window"))]
        Figure::Window { .. } | Figure::WindowPictures { .. } => {
            anyhow::bail!("this build cannot drive a window: cargo xtask bench window")
        }
        #[cfg(feature = "window")]
        Figure::Window {
            trials,
            events,
            seconds,
        } => window::measure(trials, events, seconds).await?,
        #[cfg(feature = "window")]
        Figure::WindowPictures { count } => window_pictures::measure(count).await?,
        Figure::StartNode { database, topic } => {
            store::start_node(&database, &topic).await?;
            return Ok(true);
        }
        Figure::All { quick } => return all(quick).await,
        Figure::Node(args) => {
            script::serve(&args).await?;
            return Ok(true);
        }
        Figure::Dht(args) => {
            lan::serve_dht(&args).await?;
            return Ok(true);
        }
        Figure::Stock => {
            stock::serve(std::net::Ipv4Addr::LOCALHOST, &[]).await?;
            return Ok(true);
        }
    };
    Ok(shown(&report))
}

fn shown(report: &Report) -> bool {
    println!("{report}\n");
    report.is_met()
}

/// A figure that cannot be measured here does not keep the others from being measured.
async fn all(quick: bool) -> anyhow::Result<bool> {
    let few = |trials: usize, few: usize| if quick { few } else { trials };
    let figures = [
        Figure::Mdns {
            trials: few(30, 10),
        },
        Figure::Publish {
            trials: few(1_000, 200),
        },
        Figure::Propagation {
            posts: few(100, 20),
        },
        Figure::Burst {
            trials: few(3, 1),
            nodes: 20,
            values: 3_000,
        },
        Figure::Hub { trials: few(30, 2) },
        Figure::Idle {
            trials: 1,
            seconds: few(300, 60) as u64,
        },
        Figure::Growth(growth::GrowthArgs::default()),
        Figure::Ingest {
            trials: few(3, 1),
            events: few(100_000, 20_000) as u64,
        },
        Figure::History {
            trials: few(5, 1),
            events: 10_000,
        },
        Figure::Entries {
            trials: few(1_000, 100),
            entries: few(10_000, 1_000),
            keys: few(100_000, 10_000),
        },
        Figure::Search {
            trials: few(100, 20),
            events: few(1_000_000, 100_000) as u64,
        },
    ];
    let mut is_met = true;
    for figure in figures {
        match Box::pin(run(figure)).await {
            Ok(met) => is_met &= met,
            Err(error) => {
                println!("not measured: {error:#}\n");
                is_met = false;
            }
        }
    }
    Ok(is_met)
}
