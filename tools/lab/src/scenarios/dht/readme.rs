//! kukuri meets a program that does only what the README of the stock tracker does.
//!
//! That program has no address in the DHT, and looks for none there. So it is always kukuri that dials.

use std::time::Duration;

use kukuri_application::testing::deadline;
use kukuri_domain::{TopicKeys, TopicName};
use kukuri_harness::{
    node::fresh_topic,
    program::Kukuri,
    script::Process,
    stats::{Check, Report},
    stock::Request,
};
use tokio::time::{Instant, sleep};

use crate::{
    default_servers::DefaultServers,
    large_net::{LargeNet, ROUND_TRIP},
    net::Machine,
    seconds,
};

/// Which of the two joins the topic first.
#[derive(Debug, Clone, Copy)]
pub(super) enum First {
    Stock,
    /// kukuri, which is then alone for this long.
    Kukuri(Duration),
}

/// Plays both orders without a wait. The DHT discards kukuri's records, so that none hides the other's in its slot.
pub(crate) async fn readme() -> anyhow::Result<Report> {
    let mut report = Report::begin("the stock tracker's example, with iroh's default servers");
    let net = LargeNet::start(ROUND_TRIP).await?;
    let servers = DefaultServers::start(&net).await?;
    let play = async |first| {
        let ours = net.hidden_machine().await?;
        anyhow::Ok(check(&net, &servers, &ours, first).await)
    };
    let checks = tokio::try_join!(play(First::Stock), play(First::Kukuri(Duration::ZERO)))?;
    report.check(checks.0);
    report.check(checks.1);
    Ok(report)
}

/// Checks that the two meet, with kukuri on the machine `ours`.
pub(super) async fn check(
    net: &LargeNet,
    servers: &DefaultServers,
    ours: &Machine,
    first: First,
) -> Check {
    let label = match first {
        First::Stock => "kukuri (new) finds the tracker's example".to_owned(),
        First::Kukuri(wait) => format!(
            "kukuri (alone for {} s) finds the tracker's example (new)",
            wait.as_secs()
        ),
    };
    match meet(net, servers, ours, first).await {
        Ok(took) => Check::new(format!("{label}: after {}", seconds(took)), true),
        Err(error) => Check::new(format!("{label}: {error:#}"), false),
    }
}

/// Returns the time from the second join until they are neighbours. A post must then arrive too.
async fn meet(
    net: &LargeNet,
    servers: &DefaultServers,
    ours: &Machine,
    first: First,
) -> anyhow::Result<Duration> {
    let topic = fresh_topic();
    let theirs = net.machine().await?;
    let mut kukuri = servers.profile(ours)?;
    kukuri.up().await?;
    let mut stock = servers.start_stock(&theirs).await?;
    match first {
        First::Stock => {
            join(&mut stock, &topic).await?;
            kukuri.join(&topic).await?;
        }
        First::Kukuri(wait) => {
            kukuri.join(&topic).await?;
            sleep(wait).await;
            join(&mut stock, &topic).await?;
        }
    }
    let joined = Instant::now();
    // A topic that nobody looks at may search only every five minutes.
    let limit = match first {
        First::Kukuri(wait) if !wait.is_zero() => 12 * deadline(),
        _ => 3 * deadline(),
    };
    let met = stock.wait_for(limit, |line| line["type"] == "neighbour_up");
    if let Err(error) = met.await {
        return Err(error.context(kukuri.story(&topic).await));
    }
    let took = joined.elapsed();
    deliver(&kukuri, &mut stock, &topic).await?;
    Ok(took)
}

async fn join(stock: &mut Process, topic: &TopicName) -> anyhow::Result<()> {
    let keys = TopicKeys::public(topic.clone());
    let join = Request::Join {
        topic: hex::encode(keys.swarm.0),
        secret: hex::encode(keys.tracker_secret.expose()),
    };
    stock.ask(&join).await.map(drop)
}

async fn deliver(kukuri: &Kukuri, stock: &mut Process, topic: &TopicName) -> anyhow::Result<()> {
    const TEXT: &str = "to a stranger";
    kukuri.meets(topic, 1, deadline()).await?;
    kukuri.post(topic, TEXT).await?;
    let text = hex::encode(TEXT);
    let received = stock.wait_for(deadline(), |line| {
        line["hex"].as_str().is_some_and(|hex| hex.contains(&text))
    });
    received.await.map(drop)
}
