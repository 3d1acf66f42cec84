//! Tickets on machines with many addresses, and on networks that let only HTTPS out.

use std::{fs, time::Duration};

use anyhow::{Context as _, ensure};
use futures_util::future::try_join_all;
use kukuri_application::testing::deadline;
use kukuri_domain::{PeerAddress, TopicName, peer::PathKind, roster::Ticket};
use kukuri_harness::{
    netns::{Lan, Namespace},
    node::{eventually, fresh_topic},
    program::{Kukuri, run},
    stats::{Check, Report},
};
use serde_json::Value;
use tokio::time::Instant;

use super::{FIND_TARGET, POST_TARGET, find_limit, longest, meet, paths, talk, up};
use crate::{
    net::Net,
    office::{PROXY_CREDENTIALS, PROXY_PASSWORD, Servers},
};

/// Gives a machine the four bridges of Docker with three Compose projects.
fn add_bridges(machine: &Namespace) -> anyhow::Result<()> {
    // The last one has a name that only the system knows to be a bridge's.
    for (n, bridge) in ["docker0", "br-1f2e", "br-3d4c", "shop"].iter().enumerate() {
        machine.ip(&format!("link add {bridge} type bridge"))?;
        machine.ip(&format!("link add port{n} type veth peer name inner{n}"))?;
        machine.ip(&format!("link set port{n} master {bridge} up"))?;
        machine.ip(&format!("link set inner{n} up"))?;
        // Lower than the LAN's, as Docker's 172.17.0.1 is lower than a home's 192.168.1.5.
        machine.ip(&format!("addr add 10.{}.0.1/16 dev {bridge}", 17 + n))?;
        machine.ip(&format!("link set {bridge} up"))?;
    }
    Ok(())
}

/// How long a newcomer takes from accepting a ticket to its first neighbour.
pub(super) async fn enter(
    node: &Kukuri,
    topic: &TopicName,
    ticket: &str,
) -> anyhow::Result<Duration> {
    let began = Instant::now();
    node.client()?.accept(ticket).await?;
    node.meets(topic, 1, find_limit()).await?;
    Ok(began.elapsed())
}

/// Makes `guest` a device of the person at `host`, as both commands do it.
pub(super) async fn pair(host: &Kukuri, guest: &Kukuri) -> anyhow::Result<Duration> {
    let file = host.home().join("pairing-ticket");
    let path = file.to_string_lossy();
    let add = ["device", "add", "--output", &path];
    let accept = async {
        let is_written = || async {
            Ok(file
                .metadata()
                .is_ok_and(|file| file.len() > 0)
                .then_some(()))
        };
        eventually(deadline(), is_written).await?;
        let began = Instant::now();
        let said = guest.run(&["device", "accept", &path]).await?;
        ensure!(said.code == Some(0), "device accept: {said:?}");
        Ok(began.elapsed())
    };
    let (said, took) = tokio::try_join!(host.run(&add), accept)?;
    ensure!(said.code == Some(0), "device add: {said:?}");
    Ok(took)
}

pub(super) async fn bridges() -> anyhow::Result<Report> {
    let lan = Lan::new(3)?;
    // Without multicast only the ticket says where its peers are.
    let settings = [("network.mode", "lan"), ("discovery.mdns.enabled", "false")];
    let mut nodes = Vec::new();
    for machine in &lan.machines {
        add_bridges(machine)?;
        nodes.push(Kukuri::new(machine, &settings)?);
    }
    let device = Kukuri::new(&lan.machines[1], &settings)?;
    let mut report = Report::begin("machines on a switch, each with four bridges, no multicast");
    up(&mut nodes).await?;
    let topic = fresh_topic();
    let inviter = nodes[0].client()?;
    inviter.create_private(topic.clone()).await?;
    let ticket = inviter.invite(&topic, false, None).await?.ticket;
    let is_first = |addresses: &[PeerAddress]| matches!(addresses.first(), Some(PeerAddress::Ip(at)) if at.ip() == lan.address(0));
    let named = &Ticket::parse(&ticket, false)?.peers[0].addresses;
    report.check(Check::new(
        "a ticket begins with the LAN's address",
        is_first(named),
    ));
    let shown = inviter.status().await?.addresses;
    report.check(Check::new("so does the status", is_first(&shown)));
    let entered = enter(&nodes[1], &topic, &ticket).await?;
    report.check(Check::time("a newcomer is in", entered, FIND_TARGET));
    let paired = pair(&nodes[0], &device).await?;
    report.check(Check::time("a device is paired", paired, 2 * FIND_TARGET));

    let ticket = inviter.invite(&topic, false, None).await?.ticket;
    nodes[0].kill();
    let entered = enter(&nodes[2], &topic, &ticket).await?;
    let what = "a newcomer is in by another member, with the inviter offline";
    report.check(Check::time(what, entered, FIND_TARGET));
    Ok(report)
}

/// Profiles on one machine also hear each other on the containers' cables, which have only link-local
/// addresses.
pub(super) async fn containers() -> anyhow::Result<Report> {
    let lan = Lan::new(1)?;
    let machine = &lan.machines[0];
    add_bridges(machine)?;
    for n in 0..4 {
        machine.ip(&format!("addr add fe80::{n}:1/64 dev inner{n} nodad"))?;
    }
    let profile = || Kukuri::new(machine, &[("network.mode", "lan")]);
    let mut nodes = [profile()?, profile()?];
    // It counts, and lets pass.
    let ip6tables = async |args: &str| {
        let mut command = machine.command("ip6tables");
        command.arg("--wait").args(args.split(' '));
        let said = run(command.into(), &["ip6tables"]).await?;
        ensure!(said.code == Some(0), "{said:?}");
        Ok(said.out)
    };
    ip6tables("-A OUTPUT -p udp -d fe80::/10").await?;
    let mut report = Report::begin("two profiles on a machine with four containers");
    up(&mut nodes).await?;
    let found = meet(&nodes, &fresh_topic(), 1).await?;
    report.check(longest("they have met", &found, FIND_TARGET));
    let is_unused = packets_of_last_rule(&ip6tables("-L OUTPUT -nvx").await?)? == 0;
    report.check(Check::new("no link-local address was dialled", is_unused));
    Ok(report)
}

/// The counter in the last line of `iptables -L -nvx`.
fn packets_of_last_rule(listing: &str) -> anyhow::Result<u64> {
    let rule = listing.lines().last().unwrap_or_default();
    let packets = rule.split_whitespace().next().unwrap_or_default();
    packets
        .parse()
        .with_context(|| format!("no counter in {listing}"))
}

/// The `cause_code` in which a command ends, and all that it printed.
async fn cause(node: &Kukuri, command: &[&str]) -> anyhow::Result<(String, String)> {
    let said = node.run(&[&["--json"], command].concat()).await?;
    let json = said.out.lines().last().unwrap_or_default();
    let json: Value = serde_json::from_str(json).with_context(|| format!("{said:?}"))?;
    let code = json["cause_code"].as_str().unwrap_or_default().to_owned();
    Ok((code, said.out + &said.err))
}

/// Checks the cause that a command names, and that it does not print the proxy's password.
async fn names(
    node: &Kukuri,
    command: &[&str],
    expected: &str,
    when: &str,
) -> anyhow::Result<Check> {
    let (code, printed) = cause(node, command).await?;
    let is_met = code == expected && !printed.contains(PROXY_PASSWORD);
    let text = format!("{when}, {} says {expected}", command[0]);
    Ok(if is_met {
        Check::new(text, true)
    } else {
        Check::new(format!("{text}: {printed}"), false)
    })
}

pub(super) async fn https_only() -> anyhow::Result<Report> {
    let mut net = Net::new()?;
    let servers = Servers::start(&mut net).await?;
    let machines = net.machines(2)?;
    let proxied = &machines[0].namespace;
    let direct = &machines[1].namespace;
    let _names = servers.start_name_server(direct).await?;
    // Here iroh's default would turn to public name servers at once.
    proxied.without_name_server()?;
    // The lab's own hosts, multicast, and then everybody else.
    proxied.iptables("-t mangle -A OUTPUT -d 198.18.0.0/15,224.0.0.0/4,127.0.0.0/8 -j ACCEPT")?;
    proxied.iptables("-t mangle -A OUTPUT -j DROP")?;
    let mut nodes = [
        servers.behind_proxy(proxied)?,
        servers.with_https_only(direct)?,
    ];
    nodes[0].set_variable(
        "KUKURI_LOG",
        "trace,noq=off,noq_proto=off,noq_udp=off,netlink_proto=off,netlink_packet_route=off",
    );
    // The other one has the CA in its system's store.
    nodes[1].unset("network.ca_file");
    nodes[1].set_variable("SSL_CERT_FILE", &servers.ca_file());
    let mut report =
        Report::begin("one machine with a proxy only, one with TCP 443 only, a private CA");
    up(&mut nodes).await?;

    // At once: the node has not chosen its relay yet.
    let private = fresh_topic();
    let public = fresh_topic();
    nodes[0].client()?.create_private(private.clone()).await?;
    let ticket = nodes[0]
        .client()?
        .invite(&private, false, None)
        .await?
        .ticket;
    let named = &Ticket::parse(&ticket, false)?.peers[0].addresses;
    let has_relay = named.iter().any(|at| matches!(at, PeerAddress::Relay(_)));
    report.check(Check::new(
        "a ticket right after the start names the relay",
        has_relay,
    ));
    let entered = enter(&nodes[1], &private, &ticket).await?;
    report.check(Check::time("the newcomer is in", entered, FIND_TARGET));

    // A public topic needs a configured peer, once. This one names no relay.
    let peer = format!("{}@{}:1", nodes[0].client()?.peer_id(), machines[0].address);
    nodes[1].stop().await?;
    nodes[1].set("network.peers", &peer);
    nodes[1].up().await?;
    nodes[0].join(&public).await?;
    let found = meet(&nodes, &public, 1).await?;
    report.check(longest(
        "a configured peer is met at the own relay",
        &found,
        FIND_TARGET,
    ));
    talk(&nodes, &public).await?;

    nodes[1].unset("network.peers");
    try_join_all(nodes.iter_mut().map(Kukuri::stop)).await?;
    up(&mut nodes).await?;
    let began = Instant::now();
    for topic in [&private, &public] {
        try_join_all(nodes.iter().map(|node| node.meets(topic, 1, find_limit()))).await?;
    }
    let what = "after a restart of both they have met in both topics";
    report.check(Check::time(what, began.elapsed(), FIND_TARGET));
    let heard = talk(&nodes, &private).await?;
    report.check(Check::time("a post is there", heard, POST_TARGET));
    let paths = paths(&nodes, &private).await?;
    report.check(Check::new(
        "the paths are relayed",
        paths == [PathKind::Relay; 2],
    ));

    let elsewhere = net.machine("device")?;
    let paired = pair(&nodes[1], &servers.behind_proxy(&elsewhere.namespace)?).await?;
    report.check(Check::time("a device is paired", paired, 3 * FIND_TARGET));

    let advice = https_advice(&mut net, &servers, &nodes).await?;
    advice.into_iter().for_each(|check| report.check(check));

    let mut log = String::new();
    for file in fs::read_dir(nodes[0].home().join("logs"))? {
        log.push_str(&String::from_utf8_lossy(&fs::read(file?.path())?));
    }
    let is_secret = !log.contains(PROXY_PASSWORD) && !log.contains(PROXY_CREDENTIALS);
    let is_traced = log.contains("iroh_relay::client");
    report.check(Check::new(
        "a trace has no password",
        is_traced && is_secret,
    ));
    let rules = proxied.iptables("-t mangle -L OUTPUT -nvx")?;
    let what = "without a name server it has asked no public one";
    report.check(Check::new(what, packets_of_last_rule(&rules)? == 0));
    Ok(report)
}

/// What `doctor` and `explain` say at the working nodes, and where one thing is wrong.
async fn https_advice(
    net: &mut Net,
    servers: &Servers,
    working: &[Kukuri],
) -> anyhow::Result<Vec<Check>> {
    let machine = net.machine("host")?;
    let profile = || servers.behind_proxy(&machine.namespace);
    let mut refused = profile()?;
    let mut socks = profile()?;
    let mut untrusted = profile()?;
    refused.set_variable("HTTPS_PROXY", &servers.proxy_url("wrong"));
    let url = servers.proxy_url(PROXY_PASSWORD);
    socks.set_variable("HTTPS_PROXY", &url.replace("http", "socks5"));
    untrusted.unset("network.ca_file");

    let waiting = fresh_topic();
    let lonely = fresh_topic();
    working[1].join(&lonely).await?;
    let inviter = working[0].client()?;
    inviter.create_private(waiting.clone()).await?;
    let ticket = inviter.invite(&waiting, false, None).await?.ticket;
    refused.up().await?;
    refused.client()?.accept(&ticket).await?;

    let doctor = ["doctor"];
    let explain = ["explain", waiting.as_str()];
    let alone = async {
        // Until the search has ended, `explain` names no cause.
        let has_cause = || async {
            Ok(working[1]
                .client()?
                .explain(&lonely)
                .await?
                .conclusion
                .cause)
        };
        eventually(deadline(), has_cause).await?;
        names(
            &working[1],
            &["explain", lonely.as_str()],
            "relay_only",
            "alone in a topic",
        )
        .await
    };
    let others = try_join_all([
        names(&working[0], &doctor, "relay_only", "behind the proxy"),
        names(&working[1], &doctor, "relay_only", "with TCP 443 only"),
        names(&refused, &doctor, "proxy", "with a wrong password"),
        names(&refused, &explain, "proxy", "with a wrong password"),
        names(&socks, &doctor, "proxy_ignored", "with a SOCKS proxy"),
        names(&untrusted, &doctor, "relay_certificate", "without the CA"),
    ]);
    let (mut checks, alone) = tokio::try_join!(others, alone)?;
    checks.push(alone);
    Ok(checks)
}
