//! What the driver of `distributed-topic-tracker` sends for one topic in which nobody else is.
//!
//! Its endpoint is on loopback, so only the driver's own traffic goes over the cable.

use std::time::Duration;

use anyhow::Context as _;
use kukuri_domain::TopicKeys;
use kukuri_harness::{
    netns::Lan,
    node::fresh_topic,
    stock::{PUBLIC_BOOTSTRAP_NAMES, Request},
};
use tokio::time::sleep;

use super::stage::Stage;
use crate::lan::{dht_in, stock_in};

/// Until it has found the DHT and published for the first time.
const SETTLE: Duration = Duration::from_secs(20);

/// Its traffic, in bytes per second.
pub(super) async fn traffic(stage: &Stage) -> anyhow::Result<f64> {
    let lan = Lan::new(2)?;
    let host = lan.address(0);
    let _dht = dht_in(&lan.machines[0], host).await?;
    lan.machines[1].set_hosts(&PUBLIC_BOOTSTRAP_NAMES.map(|name| (host, name)))?;
    let mut node = stock_in(&lan.machines[1]).await?;
    let keys = TopicKeys::public(fresh_topic());
    let join = Request::Join {
        topic: hex::encode(keys.swarm.0),
        secret: hex::encode(keys.tracker_secret.expose()),
    };
    node.ask(&join).await?;
    sleep(SETTLE).await;
    let (_, traffic) = stage.running(node.id().context("it runs")?).await?;
    eprintln!("the stock driver: {traffic:.0} bytes/s");
    Ok(traffic)
}
