//! The table of scenarios, and what several of them need.

mod away;
mod bystanders;
mod churn;
mod coming_back;
mod dht;
mod flood;
mod homes;
pub(crate) mod lines;
mod local;
mod mailbox;
mod rough;
mod tickets;
mod topics;
mod trial;
mod versions;
mod wide;

use std::time::Duration;

use anyhow::Context as _;
use futures_util::future::{LocalBoxFuture, join_all, try_join_all};
use kukuri_application::testing::deadline;
use kukuri_domain::{EventId, TopicName, peer::PathKind};
use kukuri_harness::{
    program::Kukuri,
    stats::{Check, Report},
};

use coming_back::{SHORT_STORY, Way};

use crate::{Options, VERSIONS, faults, large_net::ROUND_TRIP};

/// How long members may take to find each other where nothing is in the way (R1).
const FIND_TARGET: Duration = Duration::from_secs(5);

/// When members have failed to find each other. Later than any target: how much too late it was is
/// worth knowing.
fn find_limit() -> Duration {
    3 * deadline()
}

/// How long a post may take to all where nothing is in the way.
const POST_TARGET: Duration = Duration::from_secs(1);

/// When posts have failed to come.
fn post_limit() -> Duration {
    5 * deadline()
}

/// One row: machines, what happens to them, and what has to be so.
pub(crate) struct Scenario {
    /// What it is called on the command line.
    pub(crate) name: &'static str,
    /// What it says about itself.
    pub(crate) about: &'static str,
    /// Whether it runs with the tests. If so, `tests/quick.rs` must name it.
    pub(crate) in_ci: bool,
    /// Runs it.
    pub(crate) run: fn(Options) -> LocalBoxFuture<'static, anyhow::Result<Report>>,
}

/// All scenarios.
pub(crate) const SCENARIOS: &[Scenario] = &[
    Scenario {
        name: "lan",
        about: "three machines on a switch find each other by multicast alone",
        in_ci: true,
        run: |_| Box::pin(local::lan()),
    },
    Scenario {
        name: "internet",
        about: "three machines with addresses of their own find each other by the DHT alone",
        in_ci: true,
        run: |_| Box::pin(wide::internet(0)),
    },
    Scenario {
        name: "dead-third",
        about: "the same with a third of the DHT dead",
        in_ci: false,
        run: |_| Box::pin(wide::internet(8)),
    },
    Scenario {
        name: "hybrid",
        about: "two on the LAN of a home and one beyond share a topic",
        in_ci: true,
        run: |_| Box::pin(homes::hybrid()),
    },
    Scenario {
        name: "nat-relay",
        about: "two homes behind NAT meet by a relay",
        in_ci: true,
        run: |_| Box::pin(homes::by_relay()),
    },
    Scenario {
        name: "relay-video",
        about: "two homes without a direct path exchange a video over their own relay",
        in_ci: true,
        run: |_| Box::pin(homes::video_by_relay()),
    },
    Scenario {
        name: "trial",
        about: "kukuri demo --internet reports on the lab's DHT and relay, and on their absence",
        in_ci: true,
        run: |_| Box::pin(trial::trial()),
    },
    Scenario {
        name: "nat-mapping",
        about: "two homes behind NAT meet without a relay: one router opens a port when asked",
        in_ci: true,
        run: |_| Box::pin(homes::by_port_mapping()),
    },
    Scenario {
        name: "new-address",
        about: "the first post after a home's router has got a new public address",
        in_ci: false,
        run: |_| Box::pin(homes::new_address()),
    },
    Scenario {
        name: "silent-path",
        about: "a direct path that has gone silent is given up, and a relay carries the post",
        in_ci: true,
        run: |_| Box::pin(homes::silent_path()),
    },
    Scenario {
        name: "nat-alone",
        about: "two homes behind NAT cannot meet without either, and say so",
        in_ci: false,
        run: |_| Box::pin(homes::apart()),
    },
    Scenario {
        name: "bridges",
        about: "tickets and pairing on a LAN whose machines have four bridges each",
        in_ci: true,
        run: |_| Box::pin(tickets::bridges()),
    },
    Scenario {
        name: "containers",
        about: "two profiles on one machine with containers avoid link-local addresses",
        in_ci: true,
        run: |_| Box::pin(tickets::containers()),
    },
    Scenario {
        name: "https-only",
        about: "only TCP 443 or a proxy leads out, to a relay with a private CA",
        in_ci: true,
        run: |_| Box::pin(tickets::https_only()),
    },
    Scenario {
        name: "away-dht",
        about: "a newcomer finds a member whom the ticket does not name, in the DHT",
        in_ci: true,
        run: |_| Box::pin(away::in_the_dht()),
    },
    Scenario {
        name: "away-lan",
        about: "the same on a LAN, and the inviter returns after the invite has expired",
        in_ci: true,
        run: |_| Box::pin(away::on_a_lan()),
    },
    Scenario {
        name: "restore",
        about: "an owner restores a backup that is older than every member, on a LAN",
        in_ci: true,
        run: |_| Box::pin(coming_back::play(Way::Lan, Some(SHORT_STORY.to_owned()))),
    },
    Scenario {
        name: "lost-dht",
        about: "eight stories of lost and stolen devices, with the DHT alone",
        in_ci: false,
        run: |options| Box::pin(coming_back::play(Way::Dht, options.story)),
    },
    Scenario {
        name: "lost-lan",
        about: "the same with multicast alone",
        in_ci: false,
        run: |options| Box::pin(coming_back::play(Way::Lan, options.story)),
    },
    Scenario {
        name: "partition",
        about: "six machines are cut into halves that both go on, and heal",
        in_ci: false,
        run: |_| Box::pin(wide::partition()),
    },
    Scenario {
        name: "bystanders",
        about: "healthy members talk while a member, her relay or a server fails or is slow, in many stories",
        in_ci: false,
        run: |options| Box::pin(bystanders::bystanders(options)),
    },
    Scenario {
        name: "sleeping-member",
        about: "one of those stories: a member falls asleep in the middle of a burst",
        in_ci: true,
        run: |options| Box::pin(bystanders::story("sleeps-in-burst", options)),
    },
    Scenario {
        name: "dead-relay",
        about: "another one: a member is switched off together with her relay",
        in_ci: true,
        run: |options| Box::pin(bystanders::story("relay-refuses", options)),
    },
    Scenario {
        name: "slow-relay",
        about: "another one: a file goes through a relay that carries 40 kB/s",
        in_ci: true,
        run: |options| Box::pin(bystanders::story("relay-40k-in-file", options)),
    },
    Scenario {
        name: "loss",
        about: "five machines lose three packets of ten",
        in_ci: false,
        run: |_| Box::pin(rough::loss()),
    },
    Scenario {
        name: "delay",
        about: "four machines whose packets take 200 ms to each other",
        in_ci: false,
        run: |_| Box::pin(rough::delay()),
    },
    Scenario {
        name: "lines",
        about: "a file, posts beside it, photos and a history on four lines, beside TCP",
        in_ci: false,
        run: |options| Box::pin(lines::lines(options, lines::USUAL)),
    },
    Scenario {
        name: "odd-lines",
        about: "the same with jitter, with reordering, and with a queue of 500 ms",
        in_ci: false,
        run: |options| Box::pin(lines::lines(options, lines::ODD)),
    },
    Scenario {
        name: "mailbox",
        about: "a node in three topics and ten talks with three Nostr relays: waits, traffic and processor time",
        in_ci: false,
        run: |options| Box::pin(mailbox::measure(options)),
    },
    Scenario {
        name: "mailbox-join",
        about: "three people who never run together get from an invite to a conversation",
        in_ci: false,
        run: |options| Box::pin(mailbox::first_day::join(options)),
    },
    Scenario {
        name: "mailbox-kill",
        about: "a post reaches a mailbox 100 ms away before its node is killed",
        in_ci: false,
        run: |options| Box::pin(mailbox::kill(options)),
    },
    Scenario {
        name: "mailbox-proxy",
        about: "a node stays connected to a mailbox behind nginx, 30 ms away",
        in_ci: false,
        run: |_| Box::pin(mailbox::proxy::stay_connected()),
    },
    Scenario {
        name: "restart",
        about: "everything loses power, the DHT too, and comes back",
        in_ci: true,
        run: |_| Box::pin(wide::restart()),
    },
    Scenario {
        name: "churn",
        about: "eight machines come and go at random while all post",
        in_ci: false,
        run: |options| Box::pin(churn::churn(options.seconds, options.seed)),
    },
    Scenario {
        name: "topics",
        about: "one node in a thousand topics, with neighbours in some",
        in_ci: false,
        run: |options| Box::pin(topics::topics(options.topics)),
    },
    Scenario {
        name: "flood",
        about: "a community of fifteen talks while its topic is flooded up to both limits",
        in_ci: false,
        run: |options| Box::pin(flood::flood(options)),
    },
    Scenario {
        name: "dht-start",
        about: "a node starts in ten topics on a simulated DHT of 4 million nodes",
        in_ci: true,
        run: |options| Box::pin(dht::alone::start(options)),
    },
    Scenario {
        name: "dht-idle",
        about: "the same node's traffic and hosts once it has settled, its restart, and what watching, calls and founders add",
        in_ci: false,
        run: |options| Box::pin(dht::alone::idle(options)),
    },
    Scenario {
        name: "dht-many",
        about: "the same in 200 topics",
        in_ci: false,
        run: |options| Box::pin(dht::alone::many(options)),
    },
    Scenario {
        name: "dht-join",
        about: "how long joining takes on the simulated DHT, beside the stock tracker",
        in_ci: false,
        run: |options| Box::pin(dht::joining::join(options, ROUND_TRIP)),
    },
    Scenario {
        name: "dht-join-slow",
        about: "the same with round trips twice as long",
        in_ci: false,
        run: |options| Box::pin(dht::joining::join(options, 2 * ROUND_TRIP)),
    },
    Scenario {
        name: "dht-stock",
        about: "kukuri dials a program that does only what the stock tracker's README does",
        in_ci: true,
        run: |_| Box::pin(dht::readme::readme()),
    },
    Scenario {
        name: "dht-mixed",
        about: "kukuri and the stock tracker find each other on the simulated DHT",
        in_ci: false,
        run: |options| Box::pin(dht::mixed::mixed(options)),
    },
    Scenario {
        name: "dht-liars",
        about: "fifty newcomers and ten idle topics on a simulated DHT with liars and churn",
        in_ci: false,
        run: |options| Box::pin(dht::liars::liars(options)),
    },
    Scenario {
        name: "dht-limits",
        about: "a node in ten topics among libtorrent nodes with their default limits",
        in_ci: true,
        run: |_| Box::pin(dht::limits::limits()),
    },
    Scenario {
        name: VERSIONS,
        about: "an older program (--older) shares a topic with this one, and is upgraded",
        in_ci: false,
        run: |options| Box::pin(versions::versions(options.older)),
    },
    Scenario {
        name: "healthy",
        about: "two members who lack nothing are asked again and again: no cause is named",
        in_ci: true,
        run: |options| Box::pin(faults::healthy(options.runs)),
    },
];

/// Starts nodes at the same time.
async fn up(nodes: &mut [Kukuri]) -> anyhow::Result<()> {
    try_join_all(nodes.iter_mut().map(Kukuri::up)).await?;
    Ok(())
}

/// All nodes join at the same time, and each waits for so many neighbours. Returns how long that took
/// each, from joining.
async fn meet(nodes: &[Kukuri], topic: &TopicName, least: usize) -> anyhow::Result<Vec<Duration>> {
    let joining = nodes.iter().map(async |node| {
        node.join(topic).await?;
        let peers = node.meets(topic, least, find_limit()).await?;
        let mut after: Vec<u64> = peers.iter().map(|peer| peer.found_after_ms).collect();
        after.sort_unstable();
        let after = after.get(least - 1).context("it met as many")?;
        anyhow::Ok(Duration::from_millis(*after))
    });
    let met = try_join_all(joining).await;
    let is_late = |times: &Vec<Duration>| times.iter().any(|time| *time > FIND_TARGET);
    if met.as_ref().map_or(true, is_late) {
        // The figure alone would not say why.
        let stories = join_all(nodes.iter().map(|node| node.story(topic))).await;
        eprintln!("{}", stories.join("\n"));
    }
    met
}

/// Waits until all nodes have all of these posts. Returns how long that took.
async fn all_hear(
    nodes: &[Kukuri],
    topic: &TopicName,
    ids: &[EventId],
) -> anyhow::Result<Duration> {
    let hearing = nodes
        .iter()
        .map(|node| node.hears(topic, ids, post_limit()));
    let times = try_join_all(hearing).await?;
    Ok(times.into_iter().max().unwrap_or_default())
}

/// Each node posts, and all have to hear each.
async fn talk(nodes: &[Kukuri], topic: &TopicName) -> anyhow::Result<Duration> {
    let mut longest = Duration::ZERO;
    for node in nodes {
        let id = node.post(topic, "is anybody there?").await?;
        longest = longest.max(all_hear(nodes, topic, &[id]).await?);
    }
    Ok(longest)
}

/// The longest of several times with the longest that it may be.
fn longest(what: &str, times: &[Duration], most: Duration) -> Check {
    Check::time(
        what,
        times.iter().max().copied().unwrap_or(Duration::MAX),
        most,
    )
}

/// Which paths the nodes' connections take.
async fn paths(nodes: &[Kukuri], topic: &TopicName) -> anyhow::Result<Vec<PathKind>> {
    let mut paths = Vec::new();
    for node in nodes {
        let peers = node.client()?.peers(topic).await?;
        paths.extend(peers.iter().map(|peer| peer.path));
    }
    Ok(paths)
}
