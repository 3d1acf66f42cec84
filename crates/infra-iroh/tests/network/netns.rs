//! Discovery on a LAN: network namespaces on bridges, with nothing but mDNS.
//!
//! They need root: `cargo xtask test mdns`. `KUKURI_TEST_TRIALS` sets how often each
//! case is measured. In each namespace this test binary runs itself, as `node_child`, and
//! is told over its standard input what to do.

use std::{
    collections::BTreeSet,
    io::{BufRead as _, BufReader, Lines, Write as _},
    net::UdpSocket,
    process::{Child, ChildStdin, ChildStdout, Command, Stdio},
    sync::{Arc, Mutex},
    time::Duration,
};

use futures_util::StreamExt as _;
use iroh::{
    TransportAddr,
    address_lookup::{AddrFilter, AddressLookup as _, EndpointData, UserData},
};
use iroh_mdns_address_lookup::{DiscoveryEvent, MdnsAddressLookup};
use kukuri_domain::{
    Now, PeerId, TopicKeys,
    presence::mdns_tag,
    topic::GroupId,
    wire::{decode_mdns_tags, encode_mdns_tags},
};
use kukuri_infra_iroh::{Network, NetworkConfig, NetworkMode, probe};
use kukuri_ports::{
    Clock, PeerEvent, PeerSource as _, Priority, Query, TopicLink, TopicNetwork as _,
    testing::{contract, deadline, eventually},
};
use tokio::time::{Instant, timeout};

use crate::support::{MachineClock, now, topic};

const TRIALS: &str = "KUKURI_TEST_TRIALS";

/// The age of a node that has asked its first questions. A newcomer cannot count on those.
const SETTLED: Duration = Duration::from_secs(2);

fn trials() -> usize {
    match std::env::var(TRIALS) {
        Ok(text) => text.parse().expect("a number of trials"),
        Err(_) => 2,
    }
}

fn ip(arguments: &str) {
    let status = Command::new("ip")
        .args(arguments.split_whitespace())
        .status();
    assert!(
        status.is_ok_and(|status| status.success()),
        "ip {arguments}"
    );
}

/// Namespaces on switches of their own; gone when dropped. No machine has a route that says where
/// multicast goes.
struct Lan {
    names: Vec<String>,
    /// The namespace of the switches: on this machine a firewall, such as Docker's, may filter them.
    closet: String,
    bridges: Vec<String>,
}

impl Lan {
    /// Machines without a cable.
    fn of(machines: usize, switches: usize) -> Self {
        let id = std::process::id() % 10_000;
        let lan = Self {
            names: (0..machines).map(|n| format!("kk{id}m{n}")).collect(),
            closet: format!("kk{id}s"),
            bridges: (0..switches).map(|n| format!("kkbr{id}s{n}")).collect(),
        };
        lan.remove();
        let closet = &lan.closet;
        ip(&format!("netns add {closet}"));
        for bridge in &lan.bridges {
            ip(&format!(
                "-n {closet} link add {bridge} type bridge mcast_snooping 0"
            ));
            ip(&format!("-n {closet} link set {bridge} up"));
        }
        for name in &lan.names {
            ip(&format!("netns add {name}"));
            ip(&format!("-n {name} link set lo up"));
        }
        lan
    }

    /// Two machines that have IPv4 addresses.
    fn new() -> Self {
        let lan = Self::of(2, 1);
        lan.cable(0, 0, Some("10.77.0.1/24"));
        lan.cable(1, 0, Some("10.77.0.2/24"));
        lan
    }

    /// Connects a machine to a switch by the interface `eth<switch>`. It has the IPv6 address that
    /// the kernel makes, and no IPv4 address of its own accord.
    fn cable(&self, machine: usize, switch: usize, address: Option<&str>) {
        let name = &self.names[machine];
        let closet = &self.closet;
        let bridge = &self.bridges[switch];
        let outside = format!("{name}v{switch}");
        let inside = format!("eth{switch}");
        ip(&format!(
            "-n {closet} link add {outside} type veth peer name {inside} netns {name}"
        ));
        ip(&format!(
            "-n {closet} link set {outside} master {bridge} up"
        ));
        if let Some(address) = address {
            ip(&format!("-n {name} addr add {address} dev {inside}"));
        }
        ip(&format!("-n {name} link set {inside} up"));
    }

    /// Runs a program in a machine.
    fn run(&self, machine: usize, program: &str) {
        let status = Command::new("ip")
            .args(["netns", "exec", &self.names[machine]])
            .args(program.split_whitespace())
            .status();
        assert!(status.is_ok_and(|status| status.success()), "{program}");
    }

    fn remove(&self) {
        // The cables and switches go with their namespaces.
        for name in self.names.iter().chain([&self.closet]) {
            remove(&["netns", "del", name]);
        }
    }

    fn node(&self, n: usize) -> Node {
        let test_binary = std::env::current_exe().expect("the test binary");
        let mut child = Command::new("ip")
            .args(["netns", "exec", &self.names[n]])
            .arg(test_binary)
            .args(["--ignored", "--exact", "netns::node_child", "--nocapture"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("ip netns exec");
        let output = BufReader::new(child.stdout.take().expect("piped")).lines();
        let input = child.stdin.take();
        Node {
            child,
            input,
            output,
        }
    }
}

impl Drop for Lan {
    fn drop(&mut self) {
        self.remove();
    }
}

fn remove(arguments: &[&str]) {
    // What is not there need not be removed.
    let _ = Command::new("ip")
        .args(arguments)
        .stderr(Stdio::null())
        .status();
}

/// A node in a namespace.
struct Node {
    child: Child,
    /// The node ends when this is closed.
    input: Option<ChildStdin>,
    output: Lines<BufReader<ChildStdout>>,
}

impl Node {
    fn tell(&mut self, command: &str) {
        let input = self.input.as_mut().expect("piped");
        writeln!(input, "{command}").expect("the node listens");
    }

    /// The rest of the next line that begins with `word`.
    fn hear(&mut self, word: &str) -> String {
        loop {
            let line = self.output.next().expect("the node talks").expect("text");
            if let Some(rest) = line.strip_prefix(word) {
                return rest.trim().to_owned();
            }
            assert!(!line.starts_with("failed"), "{line}");
        }
    }

    /// Waits until the node knows of so many endpoints on the LAN that are worth a dial.
    fn wait_for_candidates(&mut self, count: &str) {
        let end = Instant::now() + deadline();
        loop {
            self.tell("candidates");
            let found = self.hear("candidates");
            if found == count {
                return;
            }
            assert!(Instant::now() < end, "{found} candidates, not {count}");
            std::thread::sleep(Duration::from_millis(10));
        }
    }

    fn up_ms(&mut self) -> u64 {
        self.hear("up").parse().expect("milliseconds")
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        // A node that ends by itself writes what the coverage counts.
        self.input = None;
        let end = Instant::now() + deadline();
        while Instant::now() < end && matches!(self.child.try_wait(), Ok(None)) {
            std::thread::sleep(Duration::from_millis(10));
        }
        // It may have ended by itself.
        let _ = self.child.kill();
        // Only so that no zombie stays; how it ended does not matter.
        let _ = self.child.wait();
    }
}

fn report(what: &str, mut times_ms: Vec<u64>) {
    times_ms.sort_unstable();
    let at = |percent: usize| times_ms[(times_ms.len() - 1) * percent / 100];
    let count = times_ms.len();
    let most = at(100);
    eprintln!(
        "{what}: p50 {} ms, p95 {} ms, max {most} ms ({count} trials)",
        at(50),
        at(95)
    );
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test mdns"]
fn mdns_two_nodes_on_a_lan_find_each_other_by_mdns_alone() {
    let lan = Lan::new();
    let mut a = lan.node(0);
    let mut b = lan.node(1);
    let mut joining = Vec::new();
    let mut together = Vec::new();
    for _ in 0..trials() {
        a.tell("start lobby");
        a.hear("started");
        std::thread::sleep(SETTLED);
        b.tell("start lobby");
        joining.push(b.up_ms());
        a.up_ms();
        for node in [&mut a, &mut b] {
            node.tell("stop");
            node.hear("stopped");
        }
        a.tell("start lobby");
        b.tell("start lobby");
        together.push(a.up_ms().max(b.up_ms()));
        for node in [&mut a, &mut b] {
            node.tell("stop");
            node.hear("stopped");
        }
    }
    report("LAN, one present: start to first neighbour", joining);
    report("LAN, both start: start to first neighbour", together);
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test mdns"]
fn mdns_a_topic_that_is_joined_later_is_found_and_another_is_not() {
    let lan = Lan::new();
    let mut a = lan.node(0);
    let mut b = lan.node(1);
    let mut later = Vec::new();
    for _ in 0..trials().min(10) {
        a.tell("start lobby");
        b.tell("start elsewhere");
        a.hear("started");
        b.hear("started");
        b.tell("stranger elsewhere");
        b.hear("stranger");
        b.tell("candidates");
        assert_eq!(b.hear("candidates"), "0", "no topic is shared yet");
        b.tell("join lobby");
        later.push(b.up_ms());
        for node in [&mut a, &mut b] {
            node.tell("stop");
            node.hear("stopped");
        }
    }
    report("LAN, topic joined later: join to first neighbour", later);
}

/// Neither has joined a topic with the keys of the rendezvous point, and the newcomer shows no tag of it.
#[test]
#[ignore = "needs root and network namespaces: cargo xtask test mdns"]
fn mdns_a_newcomer_finds_the_member_who_advertises_an_invite() {
    let lan = Lan::new();
    let mut member = lan.node(0);
    let mut newcomer = lan.node(1);
    for (node, topic) in [(&mut member, "lobby"), (&mut newcomer, "elsewhere")] {
        node.tell(&format!("start {topic}"));
        node.hear("started");
    }
    newcomer.tell("stranger elsewhere");
    newcomer.hear("stranger");
    member.tell("advertise");
    member.tell("name");
    newcomer.tell("seek");
    assert_eq!(newcomer.hear("listed"), member.hear("name"));
}

/// The folder of a profile was copied: both have one key, and each learns of the other one.
#[test]
#[ignore = "needs root and network namespaces: cargo xtask test mdns"]
fn mdns_a_profile_that_runs_twice_is_noticed_on_both_machines() {
    let lan = Lan::new();
    let mut a = lan.node(0);
    let mut b = lan.node(1);
    for (node, after) in [(&mut a, Duration::ZERO), (&mut b, SETTLED)] {
        std::thread::sleep(after);
        node.tell("key 7");
        node.tell("start lobby");
        node.hear("started");
    }
    for (node, other) in [(&mut a, "10.77.0.2:"), (&mut b, "10.77.0.1:")] {
        node.tell("copy");
        let address = node.hear("copy");
        assert!(address.starts_with(other), "{address}");
    }
    b.tell("stop");
    b.hear("stopped");
    a.tell("copy gone");
    assert_eq!(a.hear("copy"), "none");
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test mdns"]
fn mdns_two_nodes_on_one_machine_find_each_other_by_mdns_alone() {
    let lan = Lan::new();
    let mut a = lan.node(0);
    let mut b = lan.node(0);
    a.tell("start lobby");
    a.hear("started");
    std::thread::sleep(SETTLED);
    b.tell("start lobby");
    let found = b.up_ms();
    a.up_ms();
    eprintln!("one machine: start to first neighbour: {found} ms");
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test mdns"]
fn mdns_calls_keep_the_contract() {
    let lan = Lan::new();
    let mut node = lan.node(0);
    node.tell("contract");
    node.hear("kept");
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test mdns"]
fn mdns_members_find_each_other_where_there_is_only_ipv6() {
    let lan = Lan::of(2, 1);
    for machine in 0..2 {
        let address = format!("fd00:77::{}/64", machine + 1);
        lan.cable(machine, 0, Some(&address));
    }
    let mut a = lan.node(0);
    let mut b = lan.node(1);
    a.tell("start lobby");
    b.tell("start lobby");
    let found = a.up_ms().max(b.up_ms());
    eprintln!("IPv6 alone: start to first neighbour: {found} ms");
}

/// The system checks a new address for some seconds. Meanwhile only the link-local one can be used.
#[test]
#[ignore = "needs root and network namespaces: cargo xtask test mdns"]
fn mdns_members_whose_ipv6_addresses_are_tentative_meet_when_they_are_usable() {
    let lan = Lan::of(2, 1);
    let mut nodes = [lan.node(0), lan.node(1)];
    for (machine, name) in lan.names.iter().enumerate() {
        lan.cable(machine, 0, None);
        ip(&format!(
            "-n {name} addr add fe80::{}/64 dev eth0 nodad",
            machine + 1
        ));
        ip(&format!(
            "-n {name} ntable change name ndisc_cache dev eth0 retrans 3000"
        ));
    }
    for (machine, name) in lan.names.iter().enumerate() {
        ip(&format!(
            "-n {name} addr add fd00:77::{}/64 dev eth0",
            machine + 1
        ));
    }
    for node in &mut nodes {
        node.tell("start lobby");
    }
    for node in &mut nodes {
        node.up_ms();
    }
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test mdns"]
fn mdns_a_machine_with_two_interfaces_finds_members_on_both() {
    let lan = Lan::of(3, 2);
    lan.cable(0, 0, Some("10.77.0.1/24"));
    lan.cable(1, 0, Some("10.77.0.2/24"));
    lan.cable(1, 1, Some("10.78.0.2/24"));
    lan.cable(2, 1, Some("10.78.0.3/24"));
    // Multicast must not follow the default route.
    ip(&format!(
        "-n {} route add default via 10.77.0.1",
        lan.names[1]
    ));
    let mut nodes = [lan.node(1), lan.node(0), lan.node(2)];
    nodes[0].tell("start lobby");
    nodes[0].hear("started");
    for node in &mut nodes[1..] {
        node.tell("start lobby");
        node.up_ms();
    }
    nodes[0].up_ms();
    nodes[0].wait_for_candidates("2");
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test mdns"]
fn mdns_an_interface_that_comes_later_is_followed() {
    let lan = Lan::of(2, 2);
    lan.cable(0, 1, Some("10.78.0.1/24"));
    lan.cable(1, 0, Some("10.77.0.2/24"));
    let mut a = lan.node(0);
    let mut b = lan.node(1);
    for node in [&mut a, &mut b] {
        node.tell("start lobby");
        node.hear("started");
    }
    lan.cable(1, 1, Some("10.78.0.2/24"));
    a.up_ms();
    b.up_ms();
    ip(&format!("-n {} link del eth1", lan.names[1]));
    b.tell("alone");
    b.hear("alone");
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test mdns"]
fn mdns_where_multicast_cannot_be_sent_that_is_said_until_it_can() {
    let lan = Lan::new();
    let rules = [("iptables", "224.0.0.251"), ("ip6tables", "ff02::fb")];
    for (program, group) in rules {
        lan.run(0, &format!("{program} -A OUTPUT -d {group} -j DROP"));
    }
    let mut a = lan.node(0);
    let mut b = lan.node(1);
    a.tell("start lobby");
    let why = a.hear("impossible");
    assert!(why.contains("multicast is not possible here"), "{why}");
    a.tell("probe");
    let why = a.hear("probe");
    assert!(why.contains("not permitted"), "{why}");
    for (program, group) in rules {
        lan.run(0, &format!("{program} -D OUTPUT -d {group} -j DROP"));
    }
    a.tell("probe");
    assert_eq!(a.hear("probe"), "ok");
    b.tell("start lobby");
    a.up_ms();
    b.up_ms();
}

/// One packet of multicast DNS, as a third machine heard it.
#[derive(Debug)]
struct Packet {
    at_ms: u64,
    from: String,
    is_question: bool,
}

impl Node {
    /// What is heard in so many milliseconds; the time begins when this returns.
    fn listen(&mut self, ms: u64) {
        self.tell(&format!("listen {ms}"));
        self.hear("listening");
    }

    fn heard(&mut self) -> Vec<Packet> {
        let mut packets = Vec::new();
        loop {
            let line = self.output.next().expect("the node talks").expect("text");
            let words: Vec<&str> = line.split(' ').collect();
            match words[..] {
                ["packet", at_ms, from, kind] => packets.push(Packet {
                    at_ms: at_ms.parse().expect("milliseconds"),
                    from: from.to_owned(),
                    is_question: kind == "question",
                }),
                ["listened", ..] => return packets,
                _ => {}
            }
        }
    }
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test mdns"]
fn mdns_nobody_asks_in_bursts_at_the_start_or_at_the_full_hour() {
    const HOUR_MS: u64 = 3_600_000;
    const HOUR_AFTER_MS: u64 = 9_000;
    let lan = Lan::of(4, 1);
    for machine in 0..4 {
        let address = format!("10.77.0.{}/24", machine + 1);
        lan.cable(machine, 0, Some(&address));
    }
    let mut nodes: Vec<Node> = (0..3).map(|machine| lan.node(machine)).collect();
    let mut ear = lan.node(3);
    ear.listen(HOUR_AFTER_MS + 5_000);
    let ahead_ms = 2 * HOUR_MS - now().0 % HOUR_MS - HOUR_AFTER_MS;
    for node in &mut nodes {
        node.tell(&format!("ahead {ahead_ms}"));
        node.tell("start lobby");
    }
    for node in &mut nodes {
        node.up_ms();
    }
    let packets = ear.heard();
    for machine in 1..=3 {
        let from = format!("10.77.0.{machine}");
        let of = |is_question| -> Vec<u64> {
            let own = packets.iter().filter(|packet| packet.from == from);
            own.filter(|packet| packet.is_question == is_question)
                .map(|packet| packet.at_ms)
                .collect()
        };
        let questions = of(true);
        let answers = of(false);
        eprintln!("{from}: asked at {questions:?} ms, showed itself at {answers:?} ms");
        assert!(!answers.is_empty() && answers.len() <= 6);
        // The pauses double from a second. A busy machine can only make a question later.
        let earliest = (0..).map(|n| (1_000 << n) - 1_000);
        for (at, earliest) in questions.iter().zip(earliest) {
            assert!(*at >= earliest, "a question at {at} ms, before {earliest}");
        }
        let at_the_hour = HOUR_AFTER_MS - 500..HOUR_AFTER_MS + 5_000;
        let count = answers.iter().filter(|at| at_the_hour.contains(at)).count();
        assert!(count <= 2, "{count} answers at the full hour");
    }
    // They show the tags of the new hour: those of the last would mean nothing to a newcomer whose
    // clock is another hour ahead.
    let mut late = lan.node(3);
    late.tell(&format!("ahead {}", ahead_ms + HOUR_MS));
    late.tell("start lobby");
    late.up_ms();
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test mdns"]
fn mdns_earlier_nodes_and_new_ones_find_each_other() {
    let lan = Lan::new();
    // Earlier nodes need a route to say where multicast goes.
    for name in &lan.names {
        ip(&format!("-n {name} route add 224.0.0.0/4 dev eth0"));
    }
    for is_earlier_first in [true, false] {
        let mut earlier = lan.node(0);
        let mut new = lan.node(1);
        let mut start = |is_earlier: bool| {
            if is_earlier {
                earlier.tell("earlier lobby");
                earlier.hear("started");
            } else {
                new.tell("start lobby");
                new.hear("started");
            }
        };
        start(is_earlier_first);
        std::thread::sleep(SETTLED);
        start(!is_earlier_first);
        new.tell("name");
        let id = new.hear("name");
        assert_eq!(earlier.hear("met"), id, "with the tag of the topic");
        new.wait_for_candidates("1");
    }
}

/// Not a test of its own: the node inside a namespace.
#[test]
#[ignore = "the tests of namespaces start it: cargo xtask test mdns"]
fn node_child() {
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build();
    let runtime = runtime.expect("a runtime");
    let mut running: Option<Running> = None;
    let mut earlier = None;
    let mut ahead_ms = 0;
    let mut key = None;
    for line in std::io::stdin().lines() {
        let line = line.expect("text");
        let (command, argument) = line.split_once(' ').unwrap_or((&line, ""));
        match (command, &mut running) {
            ("start", _) => {
                running = Some(runtime.block_on(Running::start(argument, ahead_ms, key)))
            }
            ("ahead", _) => ahead_ms = argument.parse().expect("milliseconds"),
            // Otherwise each has its own.
            ("key", _) => key = Some([argument.parse().expect("a byte"); 32]),
            ("copy", Some(node)) => runtime.block_on(node.other_copy(argument == "gone")),
            ("name", Some(node)) => println!("name {}", node.network.local_peer()),
            ("stranger", Some(node)) => runtime.block_on(node.stranger(argument)),
            ("alone", Some(node)) => runtime.block_on(node.alone()),
            ("probe", _) => match runtime.block_on(probe::multicast(Duration::from_secs(1))) {
                Ok(_) => println!("probe ok"),
                Err(error) => println!("probe {error}"),
            },
            ("listen", _) => listen(Duration::from_millis(argument.parse().expect("a time"))),
            ("earlier", _) => earlier = Some(runtime.block_on(Earlier::start(argument))),
            ("join", Some(node)) => runtime.block_on(node.join(argument)),
            ("advertise", Some(node)) => {
                let source = node.network.mdns_source();
                let advert = async move { source.advertise(rendezvous()).await };
                node.tasks.spawn_on(advert, runtime.handle());
            }
            ("contract", _) => runtime.block_on(contract_of_calls()),
            ("seek", Some(node)) => runtime.block_on(node.seek()),
            ("candidates", Some(node)) => println!("candidates {}", node.candidates()),
            ("stop", _) => {
                if let Some(node) = running.take() {
                    runtime.block_on(node.network.shutdown());
                    drop(node);
                }
                drop(earlier.take());
                println!("stopped");
            }
            _ => println!("failed to understand {line}"),
        }
    }
}

/// Three nodes on this machine.
async fn contract_of_calls() {
    let mut nodes = Vec::new();
    for key in 1..=3 {
        nodes.push(Running::start("lobby", 0, Some([key; 32])).await);
    }
    let source = |n: usize| {
        (
            nodes[n].network.local_peer(),
            nodes[n].network.mdns_source(),
        )
    };
    let [a, b, c] = [0, 1, 2].map(source);
    contract::calls([(a.0, &a.1), (b.0, &b.1), (c.0, &c.1)], now()).await;
    for node in &nodes {
        node.network.shutdown().await;
    }
    println!("kept");
}

/// A clock that is ahead.
#[derive(Debug)]
struct Ahead(u64);

impl Clock for Ahead {
    fn now(&self) -> Now {
        let mut now = MachineClock.now();
        now.unix.0 += self.0;
        now
    }
}

/// Prints what is said by multicast DNS over IPv4.
fn listen(time: Duration) {
    let socket = UdpSocket::bind("0.0.0.0:5353").expect("nobody else listens here");
    let group = [224, 0, 0, 251].into();
    let local = [10, 77, 0, 4].into();
    socket.join_multicast_v4(&group, &local).expect("a group");
    println!("listening");
    let started = std::time::Instant::now();
    let mut packet = [0; 9_000];
    while let Some(left) = time.checked_sub(started.elapsed()) {
        let left = left.max(Duration::from_millis(1));
        socket.set_read_timeout(Some(left)).expect("a time");
        // The time is over.
        let Ok((_, from)) = socket.recv_from(&mut packet) else {
            break;
        };
        let kind = match packet[2] & 0x80 {
            0 => "question",
            _ => "answer",
        };
        let at_ms = started.elapsed().as_millis();
        println!("packet {at_ms} {} {kind}", from.ip());
    }
    println!("listened");
}

/// The LAN side of an earlier node, which used `swarm-discovery`.
struct Earlier {
    _services: [MdnsAddressLookup; 2],
    _listening: tokio::task::JoinSet<()>,
}

impl Earlier {
    async fn start(name: &str) -> Self {
        let keys = topic(name);
        let id = iroh::SecretKey::from_bytes(&[9; 32]).public();
        let builder = || {
            MdnsAddressLookup::builder()
                .service_name("kukuri")
                .addr_filter(AddrFilter::unfiltered())
        };
        let steady = builder().discovery_cadence(Duration::from_secs(5));
        let steady = steady.build(id).expect("multicast");
        let asking = builder()
            .advertise(false)
            .discovery_cadence(Duration::from_millis(20));
        let asking = asking.build(id).expect("multicast");
        let hour = now().hour();
        let tag = mdns_tag(&keys.presence_key, &PeerId(*id.as_bytes()), hour);
        let address = TransportAddr::Ip(([10, 77, 0, 1], 4001).into());
        let tags = encode_mdns_tags(&[tag]).parse::<UserData>().expect("short");
        steady.publish(&EndpointData::from_iter([address]).with_user_data(tags));
        let mut found = steady.subscribe().await;
        let mut listening = tokio::task::JoinSet::new();
        listening.spawn(async move {
            while let Some(event) = found.next().await {
                let DiscoveryEvent::Discovered { endpoint_info, .. } = event else {
                    continue;
                };
                let peer = PeerId(*endpoint_info.endpoint_id.as_bytes());
                let tags = endpoint_info.data.user_data().expect("always a text");
                let tags = decode_mdns_tags(tags.as_ref()).expect("tags");
                let has_address = endpoint_info.data.ip_addrs().next().is_some();
                if has_address && tags.contains(&mdns_tag(&keys.presence_key, &peer, hour)) {
                    println!("met {peer}");
                }
            }
        });
        println!("started");
        Self {
            _services: [steady, asking],
            _listening: listening,
        }
    }
}

struct Running {
    network: Network,
    started: Instant,
    seen: Arc<Mutex<BTreeSet<PeerId>>>,
    tasks: tokio::task::JoinSet<()>,
}

impl Running {
    async fn start(name: &str, ahead_ms: u64, key: Option<[u8; 32]>) -> Self {
        let started = Instant::now();
        let config = NetworkConfig {
            mode: NetworkMode::Lan,
            port_mapping: false,
            ..NetworkConfig::default()
        };
        let mut secret = [0; 32];
        let nanos = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
        secret[..16].copy_from_slice(&nanos.expect("the clock is set").as_nanos().to_be_bytes());
        secret[16..20].copy_from_slice(&std::process::id().to_be_bytes());
        let secret = key.unwrap_or(secret);
        let network = Network::start(&secret, config, vec![], Arc::new(Ahead(ahead_ms))).await;
        let network = network.expect("sockets");
        let mut node = Self {
            network,
            started,
            seen: Arc::default(),
            tasks: tokio::task::JoinSet::new(),
        };
        println!("started {}", node.started.elapsed().as_millis());
        node.watch(name).await;
        node
    }

    async fn join(&mut self, name: &str) {
        self.started = Instant::now();
        self.watch(name).await;
    }

    /// Waits until somebody is listed at the rendezvous point, with an address.
    async fn seek(&self) {
        let mut found = self.network.mdns_source().find(Query {
            topic: rendezvous(),
            now: now(),
            timeout_ms: 1_000,
            priority: Priority::foreground(),
        });
        match timeout(deadline(), found.next()).await {
            Ok(Some(Ok(one))) if one.is_member && !one.addresses.is_empty() => {
                println!("listed {}", one.peer);
            }
            other => println!("failed to find a member: {other:?}"),
        }
    }

    fn candidates(&self) -> usize {
        self.seen.lock().expect("nobody panicked").len()
    }

    /// Waits until another node with the same key is seen, or is gone.
    async fn other_copy(&self, is_gone: bool) {
        let seen = async {
            while self.network.status().await.other_copy.is_none() != is_gone {
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
            self.network.status().await.other_copy
        };
        match timeout(deadline(), seen).await {
            Ok(Some(other)) => println!("copy {}", other.address),
            Ok(None) => println!("copy none"),
            Err(_elapsed) => println!("failed to see a change"),
        }
    }

    /// Waits until a node is seen on the LAN that is not in this topic.
    async fn stranger(&self, name: &str) {
        let keys = topic(name);
        let source = self.network.mdns_source();
        eventually("a stranger", async || {
            (source.strangers(&keys) > 0).then_some(())
        })
        .await;
        println!("stranger");
    }

    /// Waits until nobody is seen on the LAN any more.
    async fn alone(&self) {
        let keys = topic("nobody is in this topic");
        let source = self.network.mdns_source();
        let gone = async {
            while source.strangers(&keys) > 0 {
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
        };
        match timeout(deadline(), gone).await {
            Ok(()) => println!("alone"),
            Err(_elapsed) => println!("failed to forget"),
        }
    }

    /// Joins, dials whom mDNS finds, and says when the first neighbour is there.
    async fn watch(&mut self, name: &str) {
        let keys = topic(name);
        let link = self.network.join(keys.clone()).await.expect("open");
        let query = Query {
            topic: keys.clone(),
            now: now(),
            timeout_ms: 1_000,
            priority: Priority::foreground(),
        };
        let source = self.network.mdns_source();
        let network = self.network.clone();
        let seen = self.seen.clone();
        self.tasks.spawn(async move {
            loop {
                let mut found = source.find(query.clone());
                while let Some(candidate) = found.next().await {
                    match candidate {
                        Ok(candidate) => {
                            seen.lock().expect("nobody panicked").insert(candidate.peer);
                            dial(&network, &keys, candidate).await;
                        }
                        Err(error) => println!("impossible {error}"),
                    }
                }
                // As the application does, only sooner.
                tokio::time::sleep(Duration::from_millis(500)).await;
            }
        });
        self.tasks.spawn(first_neighbour(link, self.started));
    }
}

fn rendezvous() -> Arc<TopicKeys> {
    Arc::new(TopicKeys::of_invite(GroupId([1; 32]), &[2; 32]))
}

async fn dial(network: &Network, keys: &TopicKeys, candidate: kukuri_ports::Candidate) {
    let kukuri_ports::Candidate {
        peer,
        addresses,
        is_member,
        ..
    } = candidate;
    // A node that has just stopped may still be shown; others are dialled all the same.
    if let Err(error) = network.dial(keys.swarm, peer, addresses, is_member).await {
        eprintln!("{error}");
    }
}

async fn first_neighbour(mut link: TopicLink, started: Instant) {
    let found = timeout(deadline(), async {
        loop {
            match link.events.recv().await {
                Some(PeerEvent::NeighborUp { .. }) | None => return,
                Some(_) => {}
            }
        }
    });
    match found.await {
        Ok(()) => println!("up {}", started.elapsed().as_millis()),
        Err(_elapsed) => println!("failed to find anybody"),
    }
    // Stays in the topic until the node stops.
    while link.events.recv().await.is_some() {}
}
