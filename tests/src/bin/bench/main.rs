//! The figures of the design, measured on this machine (`cargo xtask bench`).
//!
//! Owns one subcommand per row of the table of figures; each prints trials, failures,
//! percentiles, the target and the machine's load, and the exit code says whether every target
//! was met. Nodes are fresh in each trial: new keys, new topic, new database. Must never call a
//! target met that was not measured.

mod archive;
mod beside_public;
mod crowd;
mod delivery;
mod entries;
mod files;
mod flood;
mod growth;
mod halves;
mod history;
mod idle;
mod islands;
mod join;
mod known;
mod lan;
mod lossy;
mod lossy_lan;
mod store;
mod tickets;
mod topics;
mod versus;
#[cfg(feature = "window")]
mod window;
#[cfg(feature = "window")]
mod window_pictures;
mod writers;
mod years;

use std::process::ExitCode;

use clap::{Parser, Subcommand};
use kukuri_tests::{
    posts, rendezvous,
    script::{self, NodeArgs},
    stats::Report,
    stock, trace,
};

/// Nodes of the private DHT in every measurement.
const DHT_NODES: usize = 30;

/// Measures the figures of the design on this machine.
#[derive(Parser)]
#[command(version = None)]
struct Args {
    #[command(subcommand)]
    figure: Figure,
}

#[derive(Subcommand)]
enum Figure {
    /// Join by name, DHT only, one member present
    Join {
        #[arg(long, default_value_t = 100)]
        trials: usize,
    },
    /// Two members start at the same time, DHT only
    JoinBoth {
        #[arg(long, default_value_t = 100)]
        trials: usize,
    },
    /// Both of these with a third of the DHT's nodes dead
    JoinDead {
        #[arg(long, default_value_t = 100)]
        trials: usize,
    },
    /// Against the driver of `distributed-topic-tracker` (needs root, for a namespace)
    VersusStock {
        #[arg(long, default_value_t = 20)]
        trials: usize,
        /// Runs inside the namespace already
        #[arg(long, hide = true)]
        inside: bool,
    },
    /// Two islands of five come to share a DHT (needs root, for namespaces)
    Islands {
        #[arg(long, default_value_t = 20)]
        trials: usize,
        /// Trials at the same time
        #[arg(long, default_value_t = 4)]
        at_once: usize,
    },
    /// Ten nodes are cut into two halves that both go on (needs root and iptables)
    Halves {
        #[arg(long, default_value_t = 10)]
        trials: usize,
        /// How long the cut lasts at least; QUIC gives a silent connection up after 15
        #[arg(long, default_value_t = 30)]
        seconds: u64,
    },
    /// Ten nodes, three packets of ten are lost (needs root and iptables)
    Lossy {
        #[arg(long, default_value_t = 5)]
        trials: usize,
    },
    /// Finding each other on real libtorrent nodes: a dead member's record, clocks that are apart,
    /// thirty at once (needs root, python3 with libtorrent, and faketime)
    Rendezvous(rendezvous::RendezvousArgs),
    /// From a ticket for a private topic to the first post, by each way alone (needs root, for
    /// namespaces)
    Tickets {
        #[arg(long, default_value_t = 20)]
        trials: usize,
    },
    /// A private topic beside a public one: posts, a newcomer, idling (needs root, for a namespace)
    BesidePublic {
        /// Posts in each
        #[arg(long, default_value_t = 2_000)]
        posts: usize,
        /// Newcomers to each
        #[arg(long, default_value_t = 10)]
        trials: usize,
        /// How long to idle, after a minute
        #[arg(long, default_value_t = 300)]
        seconds: u64,
    },
    /// Started without route and DNS, both come after 20 s (needs root, for namespaces)
    LateNetwork {
        #[arg(long, default_value_t = 10)]
        trials: usize,
        /// Trials at the same time
        #[arg(long, default_value_t = 2)]
        at_once: usize,
    },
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
    /// Twenty nodes in one process, twenty posts a second
    Swarm {
        #[arg(long, default_value_t = 1)]
        trials: usize,
        /// How long to post
        #[arg(long, default_value_t = 30)]
        seconds: u64,
    },
    /// Five posts in a second to 5, 20 and 100 nodes: when the last of them has each
    Propagation {
        /// To each swarm
        #[arg(long, default_value_t = 100)]
        posts: usize,
    },
    /// Fifty nodes join at once through one
    Hub {
        #[arg(long, default_value_t = 30)]
        trials: usize,
    },
    /// Back after a while, with a hundred posts missed
    Rejoin {
        /// All at the same time
        #[arg(long, default_value_t = 5)]
        trials: usize,
        /// How long it is away
        #[arg(long, default_value_t = 300)]
        seconds: u64,
    },
    /// Restart to the first neighbour by known peers only
    RestartKnown {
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
    /// Five writers to the same keys, one packet of five is lost (needs root and iptables)
    Writers {
        #[arg(long, default_value_t = 10)]
        trials: usize,
    },
    /// 10,000 events of one author in a minute: what others notice of it
    Flood {
        /// How long to flood, at that rate
        #[arg(long, default_value_t = 60)]
        seconds: u64,
    },
    /// What an idle node costs (needs root, for a namespace)
    Idle {
        #[arg(long, default_value_t = 1)]
        trials: usize,
        /// How long to measure, after a minute
        #[arg(long, default_value_t = 300)]
        seconds: u64,
    },
    /// What a node costs that is alone in many topics which nobody looks at (needs root, for a
    /// namespace)
    Topics {
        /// How many; one node after the other for several
        #[arg(long, value_delimiter = ',', default_value = "10,200,1000")]
        topics: Vec<usize>,
        /// How long to measure, after a minute
        #[arg(long, default_value_t = 120)]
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
        Figure::Join { trials } => join::one_present(trials).await?,
        Figure::JoinBoth { trials } => join::both_start(trials).await?,
        Figure::JoinDead { trials } => join::third_dead(trials).await?,
        Figure::VersusStock {
            trials,
            inside: true,
        } => versus::inside(trials).await?,
        Figure::VersusStock {
            trials,
            inside: false,
        } => return versus::in_namespace(trials).await,
        Figure::Islands { trials, at_once } => islands::measure(trials, at_once).await?,
        Figure::Halves { trials, seconds } => {
            halves::measure(trials, std::time::Duration::from_secs(seconds)).await?
        }
        Figure::Lossy { trials } => lossy::measure(trials).await?,
        Figure::Rendezvous(args) => return rendezvous::measure(&args).await,
        Figure::LateNetwork { trials, at_once } => lan::late_network(trials, at_once).await?,
        Figure::Mdns { trials } => lan::mdns(trials).await?,
        Figure::Tickets { trials } => tickets::measure(trials).await?,
        Figure::BesidePublic {
            posts,
            trials,
            seconds,
        } => beside_public::measure(posts, trials, seconds).await?,
        Figure::Publish { trials } => delivery::publish(trials).await?,
        Figure::Swarm { trials, seconds } => delivery::swarm(trials, seconds).await?,
        Figure::Propagation { posts } => crowd::propagation(posts).await?,
        Figure::Hub { trials } => crowd::hub(trials).await?,
        Figure::Rejoin { trials, seconds } => {
            crowd::rejoin(trials, std::time::Duration::from_secs(seconds)).await?
        }
        Figure::RestartKnown { trials } => known::measure(trials).await?,
        Figure::Flood { seconds } => flood::measure(seconds).await?,
        Figure::Idle { trials, seconds } => idle::measure(trials, seconds).await?,
        Figure::Topics { topics, seconds } => topics::measure(&topics, seconds).await?,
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
        Figure::Writers { trials } => writers::measure(trials).await?,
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
        Figure::Join {
            trials: few(100, 20),
        },
        Figure::JoinBoth {
            trials: few(100, 20),
        },
        Figure::JoinDead {
            trials: few(100, 10),
        },
        Figure::VersusStock {
            trials: few(20, 3),
            inside: false,
        },
        Figure::Islands {
            trials: few(20, 2),
            at_once: few(4, 2),
        },
        Figure::Halves {
            trials: few(10, 2),
            seconds: 30,
        },
        Figure::Lossy { trials: few(5, 1) },
        Figure::Rendezvous(rendezvous::RendezvousArgs {
            trials: few(20, 2),
            ..rendezvous::RendezvousArgs::default()
        }),
        Figure::LateNetwork {
            trials: few(10, 2),
            at_once: 2,
        },
        Figure::Mdns {
            trials: few(30, 10),
        },
        Figure::Tickets { trials: few(20, 2) },
        Figure::BesidePublic {
            posts: few(2_000, 200),
            trials: few(10, 2),
            seconds: few(300, 60) as u64,
        },
        Figure::Publish {
            trials: few(1_000, 200),
        },
        Figure::Swarm {
            trials: 1,
            seconds: few(30, 10) as u64,
        },
        Figure::Propagation {
            posts: few(100, 20),
        },
        Figure::Hub { trials: few(30, 2) },
        Figure::Rejoin {
            trials: few(5, 2),
            seconds: few(300, 20) as u64,
        },
        Figure::RestartKnown {
            trials: few(30, 10),
        },
        Figure::Flood {
            seconds: few(60, 15) as u64,
        },
        Figure::Idle {
            trials: 1,
            seconds: few(300, 60) as u64,
        },
        Figure::Topics {
            topics: vec![10, 200],
            seconds: few(120, 60) as u64,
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
        Figure::Writers { trials: few(10, 1) },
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
