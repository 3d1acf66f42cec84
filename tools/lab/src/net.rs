//! The internet of the lab: machines with addresses of their own, homes behind NAT, and the servers
//! that nodes use.
//!
//! Addresses are those that RFC 2544 sets aside for such networks, unless a scenario needs others.
//! Every name that kukuri knows by default leads to the lab's own DHT machine. Must never have a way
//! out: the core router has cables to machines of the lab only.

use std::{net::Ipv4Addr, time::Duration};

use anyhow::Context as _;
use kukuri_harness::{
    netns::{Lan, Namespace, cable},
    program::{Kukuri, Served, serve},
    script::Process,
};
use kukuri_infra_iroh::probe;
use tempfile::TempDir;

use crate::{
    large_net::{bootstrap_nodes, start_role},
    link::{ENDS, Line},
};

/// The DHT's nodes, and their UDP port.
const DHT_NODES: u32 = 24;
const DHT_PORT: u16 = 6_881;

/// The script of the DHT's nodes, found from wherever this is started.
const DHT_SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../harness/libtorrent_dht.py");

/// Frames that wait in the kernel while the process of a line does not run.
const WAITING_FRAMES_MAX: u32 = 10_000;

/// What opens ports on a router.
const MAPPER_SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/upnp_router.py");

/// What leads every name to one address.
pub(crate) const CAPTIVE_SCRIPT: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../harness/captive_dns.py");

/// Where the machines ask for names; nobody answers there, unless a scenario says so.
pub(crate) const NAME_SERVER: &str = "192.0.2.1";

/// The TCP port of the relay.
const RELAY_PORT: u16 = 3_340;

/// The second number of the addresses in every home: people have the same routers.
const HOME_NETWORK: u8 = 78;

/// A core router with the machines at it.
pub(crate) struct Net {
    core: Namespace,
    /// The first two numbers of the machines' addresses.
    network: [u8; 2],
    lines: u8,
    dht: Machine,
    is_captive: bool,
    /// The names that lead past the captive name server, to servers on machines of their own.
    hosts: Vec<(Ipv4Addr, &'static str)>,
}

/// A machine with an address that all others reach.
pub(crate) struct Machine {
    pub(crate) namespace: Namespace,
    pub(crate) address: Ipv4Addr,
    /// Its place at the core router.
    line: u8,
}

/// A machine at the end of a slow link.
pub(crate) struct LateMachine {
    pub(crate) machine: Machine,
    // Dropped before the namespace in which it runs.
    _link: Process,
    _line: Namespace,
}

/// Machines behind a router that has the only address.
pub(crate) struct Home {
    pub(crate) router: Machine,
    pub(crate) lan: Lan,
}

impl Net {
    /// A net with a machine for the DHT, on which nothing runs yet.
    pub(crate) fn new() -> anyhow::Result<Self> {
        Self::in_network([198, 18])
    }

    /// The same with addresses that begin with these two numbers.
    pub(crate) fn in_network(network: [u8; 2]) -> anyhow::Result<Self> {
        let core = Namespace::new("core")?;
        core.forward()?;
        core.ip(&format!("addr add {NAME_SERVER}/32 dev lo"))?;
        let dht = Machine::at(&core, network, 1, "dht")?;
        let lines = 1;
        // Each node of the DHT has its own address. Its script says why.
        for node in 1..DHT_NODES {
            let address = Ipv4Addr::from_bits(dht.address.to_bits() + node);
            let add = format!("addr add {address}/24 dev wan0");
            dht.namespace.ip(&add)?;
        }
        Ok(Self {
            core,
            network,
            lines,
            dht,
            is_captive: false,
            hosts: Vec::new(),
        })
    }

    /// A machine with an address of its own.
    pub(crate) fn machine(&mut self, label: &str) -> anyhow::Result<Machine> {
        self.lines += 1;
        let machine = Machine::at(&self.core, self.network, self.lines, label)?;
        self.lead_names(&machine.namespace)?;
        Ok(machine)
    }

    /// A machine whose line carries every packet so much later, either way.
    pub(crate) async fn late_machine(&mut self, delay: Duration) -> anyhow::Result<LateMachine> {
        let line = Line::clean(1_000.0, delay.as_secs_f64() * 1e3);
        self.machine_behind(line).await
    }

    /// A machine at the end of such a line.
    pub(crate) async fn machine_behind(&mut self, kind: Line) -> anyhow::Result<LateMachine> {
        self.lines += 1;
        let machine = Namespace::new("late")?;
        let line = Namespace::new("line")?;
        let device = format!("line{}", self.lines);
        cable((&machine, "wan0"), (&line, "near"))?;
        cable((&line, "far"), (&self.core, &device))?;
        let link = start_role(&line, format!("--serve-link={kind}")).await?;
        for (end, late) in ["near", "far"].into_iter().zip(ENDS) {
            line.ip(&format!("link set {late} txqueuelen {WAITING_FRAMES_MAX}"))?;
            line.ip(&format!("link add to-{end} type bridge"))?;
            for part in [end, late] {
                line.ip(&format!("link set {part} master to-{end}"))?;
                line.ip(&format!("link set {part} up"))?;
            }
            line.ip(&format!("link set to-{end} up"))?;
        }
        let machine = Machine::with_address(machine, &self.core, self.network, self.lines)?;
        self.lead_names(&machine.namespace)?;
        Ok(LateMachine {
            machine,
            _link: link,
            _line: line,
        })
    }

    /// As many of them.
    pub(crate) fn machines(&mut self, count: usize) -> anyhow::Result<Vec<Machine>> {
        (0..count).map(|_| self.machine("host")).collect()
    }

    /// Machines behind a router with address translation, which lets in only answers.
    pub(crate) fn home(&mut self, machines: u8) -> anyhow::Result<Home> {
        let router = self.machine("router")?;
        let namespace = &router.namespace;
        namespace.forward()?;
        namespace.iptables("-t nat -A POSTROUTING -o wan0 -j MASQUERADE")?;
        for chain in ["INPUT", "FORWARD"] {
            let rule = format!("-A {chain} -i wan0 -m conntrack --ctstate NEW -j DROP");
            namespace.iptables(&rule)?;
        }
        let lan = Lan::behind(namespace, machines, HOME_NETWORK)?;
        for machine in &lan.machines {
            self.lead_names(machine)?;
        }
        Ok(Home { router, lan })
    }

    /// Starts the DHT; so many of its nodes are dead, and others still know them.
    pub(crate) async fn start_dht(&self, dead: usize) -> anyhow::Result<Process> {
        self.start_libtorrent(format!("--dead={dead}")).await
    }

    /// Starts the DHT with libtorrent's ban and upload limit.
    pub(crate) async fn start_dht_with_default_limits(&self) -> anyhow::Result<Process> {
        self.start_libtorrent("--default-limits".to_owned()).await
    }

    async fn start_libtorrent(&self, option: String) -> anyhow::Result<Process> {
        let words = [
            DHT_SCRIPT.to_owned(),
            DHT_NODES.to_string(),
            DHT_PORT.to_string(),
            "--host".to_owned(),
            self.dht.address.to_string(),
            option,
        ];
        Process::start(Some(&self.dht.namespace), "python3", &words).await
    }

    /// Starts a relay, without TLS.
    pub(crate) async fn start_relay(&mut self) -> anyhow::Result<Relay> {
        let machine = self.machine("relay")?;
        let host = machine.address.to_string();
        let namespace = machine.namespace.name().to_owned();
        Relay::new(&host, namespace, String::new(), Some(Box::new(machine))).await
    }

    /// Starts a relay that nodes know by a name, which [`start_captive_dns`](Self::start_captive_dns) resolves.
    pub(crate) async fn start_named_relay(&self) -> anyhow::Result<Relay> {
        let namespace = self.servers().name().to_owned();
        Relay::new("relay.example", namespace, String::new(), None).await
    }

    /// Starts a relay at the end of a line, with `limits` as that section of its configuration. Machines that are made
    /// later know its name, if [`start_captive_dns`](Self::start_captive_dns) was called.
    pub(crate) async fn start_far_relay(
        &mut self,
        name: &'static str,
        line: Line,
        limits: String,
    ) -> anyhow::Result<Relay> {
        let far = self.machine_behind(line).await?;
        self.hosts.push((far.machine.address, name));
        let namespace = far.machine.namespace.name().to_owned();
        Relay::new(name, namespace, limits, Some(Box::new(far))).await
    }

    /// Where the DHT begins, as the configuration takes it.
    pub(crate) fn bootstrap(&self) -> String {
        format!("{}:{DHT_PORT}", self.dht.address)
    }

    /// A profile that knows the DHT and nothing else.
    pub(crate) fn profile(&self, machine: &Namespace) -> anyhow::Result<Kukuri> {
        let bootstrap = self.bootstrap();
        let settings = [
            ("discovery.dht.bootstrap", bootstrap.as_str()),
            ("discovery.mdns.enabled", "false"),
            ("network.mode", "serverless"),
        ];
        Kukuri::new(machine, &settings)
    }

    /// Drops what goes from one machine to the other, and back, until [`heal`](Self::heal).
    pub(crate) fn cut(&self, one: &Machine, other: &Machine) -> anyhow::Result<()> {
        for (from, to) in [(one, other), (other, one)] {
            let rule = format!("-A FORWARD -i line{} -o line{} -j DROP", from.line, to.line);
            self.core.iptables(&rule)?;
        }
        Ok(())
    }

    /// Gives a machine the next address on its line. Packets from its old address are dropped from now on.
    pub(crate) fn renumber(&self, machine: &mut Machine) -> anyhow::Result<()> {
        let old = machine.address;
        let [a, b, line, host] = old.octets();
        machine.address = Ipv4Addr::new(a, b, line, host + 1);
        self.core
            .iptables(&format!("-A FORWARD -s {old} -j DROP"))?;
        let namespace = &machine.namespace;
        namespace.ip(&format!("addr del {old}/24 dev wan0"))?;
        namespace.ip(&format!("addr add {}/24 dev wan0", machine.address))?;
        namespace.ip(&format!("route add default via {a}.{b}.{line}.1"))
    }

    /// Lets no UDP through between machines.
    pub(crate) fn block_udp(&self) -> anyhow::Result<()> {
        self.core.iptables("-A FORWARD -p udp -j DROP").map(drop)
    }

    /// Drops all that is sent to the DHT.
    pub(crate) fn silence_dht(&self) -> anyhow::Result<()> {
        self.servers().iptables("-A INPUT -p udp -j DROP").map(drop)
    }

    /// Drops all that is sent to the name server.
    pub(crate) fn silence_name_server(&self) -> anyhow::Result<()> {
        let rule = format!("-A INPUT -d {NAME_SERVER} -j DROP");
        self.core.iptables(&rule).map(drop)
    }

    /// Where the DHT runs, and where every name of the public internet leads.
    pub(crate) fn servers(&self) -> &Namespace {
        &self.dht.namespace
    }

    /// Makes every address of a range local to the machine of the servers.
    pub(crate) fn route_to_servers(&self, range: &str) -> anyhow::Result<()> {
        let via = self.dht.address;
        self.core.ip(&format!("route add {range} via {via}"))?;
        self.servers()
            .ip(&format!("route add local {range} dev lo"))
    }

    /// Leads every name to one machine from now on, as a guest network does before the login.
    pub(crate) async fn start_captive_dns(&mut self) -> anyhow::Result<Process> {
        self.is_captive = true;
        let page = self.dht.address.to_string();
        let words = [CAPTIVE_SCRIPT.to_owned(), NAME_SERVER.to_owned(), page];
        Process::start(Some(&self.core), "python3", &words).await
    }

    /// Lets everything pass again.
    pub(crate) fn heal(&self) -> anyhow::Result<()> {
        self.core.iptables("-F FORWARD").map(drop)
    }

    /// Leads the names that kukuri knows by default to the lab.
    fn lead_names(&self, machine: &Namespace) -> anyhow::Result<()> {
        if self.is_captive {
            return machine.set_hosts(&self.hosts);
        }
        let relays = probe::default_relays();
        let relays = relays
            .iter()
            .filter_map(|socket| Some(socket.rsplit_once(':')?.0));
        let names = bootstrap_nodes().map(|(name, _)| name).chain(relays);
        let names: Vec<_> = names.map(|name| (self.dht.address, name)).collect();
        machine.set_hosts(&names)
    }
}

impl Machine {
    fn at(core: &Namespace, network: [u8; 2], line: u8, label: &str) -> anyhow::Result<Self> {
        let namespace = Namespace::new(label)?;
        cable((&namespace, "wan0"), (core, &format!("line{line}")))?;
        Self::with_address(namespace, core, network, line)
    }

    /// Gives both ends of its line their addresses.
    fn with_address(
        namespace: Namespace,
        core: &Namespace,
        [a, b]: [u8; 2],
        line: u8,
    ) -> anyhow::Result<Self> {
        let address = Ipv4Addr::new(a, b, line, 2);
        let device = format!("line{line}");
        core.ip(&format!("addr add {a}.{b}.{line}.1/24 dev {device}"))?;
        core.ip(&format!("link set {device} up"))?;
        namespace.ip(&format!("addr add {address}/24 dev wan0"))?;
        namespace.ip("link set wan0 up")?;
        namespace.ip(&format!("route add default via {a}.{b}.{line}.1"))?;
        Ok(Self {
            namespace,
            address,
            line,
        })
    }

    /// Loses this share of the packets that come in.
    pub(crate) fn lose(&self, share: f64) -> anyhow::Result<()> {
        let rule = format!("-A INPUT -m statistic --mode random --probability {share} -j DROP");
        self.namespace.iptables(&rule).map(drop)
    }
}

impl Home {
    /// From now on the router opens ports for those who ask (UPnP).
    pub(crate) async fn open_ports(&self) -> anyhow::Result<Process> {
        let words = [
            MAPPER_SCRIPT.to_owned(),
            format!("10.{HOME_NETWORK}.0.254"),
            self.router.address.to_string(),
            "wan0".to_owned(),
        ];
        Process::start(Some(&self.router.namespace), "python3", &words).await
    }
}

/// A relay of iroh's makers.
pub(crate) struct Relay {
    url: String,
    namespace: String,
    /// The section of its configuration that limits the clients, if any.
    limits: String,
    // Dropped before the machine on which it runs, and the folder that it reads.
    server: Option<Served>,
    /// Its own machine, with or without a slow line, which is only kept.
    _machine: Option<Box<dyn Send + Sync>>,
    folder: TempDir,
}

impl Relay {
    async fn new(
        host: &str,
        namespace: String,
        limits: String,
        machine: Option<Box<dyn Send + Sync>>,
    ) -> anyhow::Result<Self> {
        let mut relay = Self {
            url: format!("http://{host}:{RELAY_PORT}"),
            namespace,
            limits,
            server: None,
            _machine: machine,
            folder: TempDir::new()?,
        };
        relay.start().await?;
        Ok(relay)
    }

    /// Starts the server, and waits until it listens.
    pub(crate) async fn start(&mut self) -> anyhow::Result<()> {
        let config = self.folder.path().join("relay.toml");
        let bind = format!("http_bind_addr = \"0.0.0.0:{RELAY_PORT}\"");
        let limits = &self.limits;
        std::fs::write(&config, format!("{bind}\nenable_metrics = false\n{limits}"))?;
        let args = ["--config-path", &config.to_string_lossy()];
        let server = serve(&self.namespace, "iroh-relay", &args)?;
        self.server.insert(server).listens(RELAY_PORT).await
    }

    /// Kills the server. Its machine then refuses connections.
    pub(crate) fn kill(&mut self) {
        self.server = None;
    }

    /// Lets the server stand still.
    pub(crate) fn pause(&self) -> anyhow::Result<()> {
        self.server.as_ref().context("it was killed")?.pause()
    }

    /// From its next start on a node uses this relay.
    pub(crate) fn help(&self, node: &mut Kukuri) {
        node.set("network.mode", "internet");
        node.set("network.relays", &self.url);
    }
}
