//! The program with name servers that come late or are silent.

use std::net::Ipv4Addr;

use anyhow::{Context as _, ensure};
use kukuri_application::testing::deadline;
use kukuri_harness::{
    netns::{Lan, Namespace},
    node::{eventually, fresh_topic},
    program::Kukuri,
    script::Process,
};

use crate::machines::dht;

const NAME_SERVER_SCRIPT: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../tools/harness/captive_dns.py"
);
const RELAY_SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/mock_relay.py");

/// The machine with the name server, the DHT and the relay. Every name leads to it.
const SERVERS: usize = 0;

/// A second address of that machine, at which it drops every packet.
const SILENT: Ipv4Addr = Ipv4Addr::new(10, 77, 0, 53);

/// A new profile that knows its servers by name only.
fn profile(machine: &Namespace) -> anyhow::Result<Kukuri> {
    let settings = [
        ("discovery.dht.bootstrap", "dht.lab.test:6881"),
        ("discovery.mdns.enabled", "false"),
        ("network.relays", "http://relay.lab.test:3340"),
    ];
    Kukuri::new(machine, &settings)
}

async fn wait_for_dht_and_relay(node: &Kukuri) -> anyhow::Result<()> {
    let client = node.client()?;
    let has_dht = || async {
        let dht = client.status().await?.discovery.dht;
        Ok(dht.bootstrapped.then_some(()))
    };
    eventually(deadline(), has_dht).await.context("the DHT")?;
    let has_relay = || async {
        let relay = client.status().await?.discovery.relay;
        Ok(relay.connected.then_some(()))
    };
    eventually(deadline(), has_relay).await.context("the relay")
}

async fn name_server_comes_late(machine: &Namespace, server: Ipv4Addr) -> anyhow::Result<()> {
    machine.without_name_server()?;
    let mut node = profile(machine)?;
    node.up().await?;
    let topic = fresh_topic();
    node.join(&topic).await?;
    let has_failed = || async {
        let story = serde_json::to_string(&node.client()?.explain(&topic).await?)?;
        Ok(story.contains("failed to resolve").then_some(()))
    };
    let failed = eventually(deadline(), has_failed).await;
    failed.context("the first look-ups")?;
    machine.set_name_servers(&[server])?;
    wait_for_dht_and_relay(&node).await
}

async fn first_name_server_is_silent(machine: &Namespace, server: Ipv4Addr) -> anyhow::Result<()> {
    machine.set_name_servers(&[SILENT, server])?;
    let mut node = profile(machine)?;
    node.up().await?;
    wait_for_dht_and_relay(&node).await?;

    // Without a node, `doctor` resolves the names itself.
    node.stop().await?;
    let said = node.run(&["--json", "doctor"]).await?;
    let found: serde_json::Value =
        serde_json::from_str(&said.out).with_context(|| format!("{said:?}"))?;
    let checks = found["checks"].as_array().context("a list of checks")?;
    for name in ["DHT", "relay"] {
        let is_ok = |check: &serde_json::Value| check["name"] == name && check["result"] == "ok";
        ensure!(checks.iter().any(is_ok), "{name}: {found}");
    }
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_a_late_or_silent_name_server_only_delays_a_node() -> anyhow::Result<()> {
    let lan = Lan::new(3)?;
    let servers = &lan.machines[SERVERS];
    let address = lan.address(SERVERS);
    servers.ip(&format!("addr add {SILENT}/24 dev lan0"))?;
    servers.iptables(&format!("-A INPUT -d {SILENT} -j DROP"))?;
    let host = address.to_string();
    let words = [NAME_SERVER_SCRIPT.to_owned(), host.clone(), host];
    let _names = Process::start(Some(servers), "python3", &words).await?;
    let words = [RELAY_SCRIPT, "3340"].map(str::to_owned);
    let _relay = Process::start(Some(servers), "python3", &words).await?;
    let _dht = dht(&lan, SERVERS).await?;

    let (late, silent) = tokio::join!(
        name_server_comes_late(&lan.machines[1], address),
        first_name_server_is_silent(&lan.machines[2], address)
    );
    late.context("resolv.conf is written after the start")?;
    silent.context("the first name server is silent")
}
