//! A fake [`Probe`] for the tests of `doctor`: an invented machine, on which any observation can fail or hang.

use std::{
    collections::BTreeMap,
    future::pending,
    io,
    net::{IpAddr, SocketAddr},
    sync::{Mutex, PoisonError},
    time::Duration,
};

use async_trait::async_trait;
use kukuri_domain::{TopicName, UnixMs};
use tokio::time::sleep;

use crate::{
    Failure,
    catalogue::problems::BrowserProblem,
    ports::{Reason, RelayKind, UdpTarget},
    use_cases::maintenance::doctor::{
        DatabaseFile, FileRoom, NodeState, Probe, RelayError, VaultState,
    },
    views::{AutoBackupView, SiteObservation, TopicView},
};

/// The number of nodes in the fake DHT.
pub const DHT_NODES: usize = 8;

/// How a port of some host responds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Port {
    /// A server answers.
    Open,
    /// Its machine refuses.
    Closed,
    /// It is taken, and nothing comes back.
    Silent,
}

/// The machine. By default it has a new profile, and reaches no host.
pub struct FakeProbe {
    /// The answer of [`Probe::node`].
    pub node: NodeState,
    /// The answer of [`Probe::room`].
    pub room: Result<(), Failure>,
    /// The answer of [`Probe::database`].
    pub database: Result<Option<DatabaseFile>, Failure>,
    /// The answer of [`Probe::integrity`].
    pub integrity: Result<(), Failure>,
    /// The answer of [`Probe::files`].
    pub files: Result<Option<FileRoom>, Failure>,
    /// The answer of [`Probe::auto_backups`].
    pub auto_backups: Option<AutoBackupView>,
    /// The answer of [`Probe::unsaved_topics`].
    pub unsaved_topics: Vec<TopicName>,
    /// The answer of [`Probe::stored_topics`].
    pub stored_topics: (Vec<TopicView>, UnixMs),
    /// The answer of [`Probe::vault`].
    pub vault: Result<VaultState, Failure>,
    /// The answer of [`Probe::is_clock_synchronised`].
    pub is_clock_synchronised: Option<bool>,
    /// The answer of [`Probe::usual_address`].
    pub usual_address: Option<IpAddr>,
    /// The answer of [`Probe::dht`] if a bootstrap node's port is open.
    pub dht_nodes: usize,
    /// The answer of [`Probe::multicast`].
    pub multicast: Result<(), Reason>,
    /// The answer of [`Probe::has_false_names`].
    pub has_false_names: bool,
    /// The answer of [`Probe::proxy`].
    pub proxy: Result<Option<String>, String>,
    /// Makes every connection to a relay fail.
    pub relay_error: Option<RelayError>,
    /// UDP ports by `host:port`. Packets to any other are lost.
    pub udp: BTreeMap<String, Port>,
    /// TCP ports likewise.
    pub tcp: BTreeMap<String, Port>,
    /// The name of a method that never returns.
    pub hangs_in: Option<&'static str>,
    /// Every `host:port` that a packet was sent to.
    pub contacted: Mutex<Vec<String>>,
}

impl Default for FakeProbe {
    fn default() -> Self {
        Self {
            node: NodeState::Absent,
            room: Ok(()),
            database: Ok(None),
            integrity: Ok(()),
            files: Ok(None),
            auto_backups: None,
            unsaved_topics: Vec::new(),
            stored_topics: (Vec::new(), UnixMs(0)),
            vault: Ok(VaultState::NoSealedFile),
            is_clock_synchronised: None,
            usual_address: None,
            dht_nodes: DHT_NODES,
            multicast: Ok(()),
            has_false_names: false,
            proxy: Ok(None),
            relay_error: None,
            udp: BTreeMap::new(),
            tcp: BTreeMap::new(),
            hangs_in: None,
            contacted: Mutex::default(),
        }
    }
}

impl FakeProbe {
    async fn answer<T: Clone + Sync>(&self, method: &str, answer: &T) -> T {
        if self.hangs_in == Some(method) {
            pending::<()>().await;
        }
        answer.clone()
    }

    /// The best response of these hosts. Silence takes the whole limit.
    async fn send(
        &self,
        ports: &BTreeMap<String, Port>,
        hosts: &[String],
        limit: Duration,
    ) -> Port {
        self.contacted
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .extend_from_slice(hosts);
        for best in [Port::Open, Port::Closed] {
            if hosts.iter().any(|host| ports.get(host) == Some(&best)) {
                return best;
            }
        }
        sleep(limit).await;
        Port::Silent
    }
}

fn bind(ports: &BTreeMap<String, Port>, address: SocketAddr) -> io::Result<()> {
    match ports.get(&address.to_string()) {
        Some(Port::Open | Port::Silent) => Err(io::ErrorKind::AddrInUse.into()),
        Some(Port::Closed) | None => Ok(()),
    }
}

#[async_trait]
impl Probe for FakeProbe {
    async fn node(&self) -> NodeState {
        self.answer("node", &self.node).await
    }

    async fn room(&self) -> Result<(), Failure> {
        self.answer("room", &self.room).await
    }

    async fn database(&self) -> Result<Option<DatabaseFile>, Failure> {
        self.answer("database", &self.database).await
    }

    async fn integrity(&self) -> Result<(), Failure> {
        self.answer("integrity", &self.integrity).await
    }

    async fn files(&self) -> Result<Option<FileRoom>, Failure> {
        self.answer("files", &self.files).await
    }

    fn auto_backups(&self) -> Result<Option<AutoBackupView>, Failure> {
        Ok(self.auto_backups.clone())
    }

    async fn unsaved_topics(&self) -> Result<Vec<TopicName>, Failure> {
        Ok(self.unsaved_topics.clone())
    }

    async fn stored_topics(&self) -> Result<(Vec<TopicView>, UnixMs), Failure> {
        Ok(self.stored_topics.clone())
    }

    async fn vault(&self) -> Result<VaultState, Failure> {
        self.answer("vault", &self.vault).await
    }

    async fn web_settings(&self) -> Result<(), Failure> {
        Ok(())
    }

    async fn app_host(&self) -> Result<SiteObservation, BrowserProblem> {
        Err(BrowserProblem::NoAppUrl)
    }

    fn is_clock_synchronised(&self) -> Option<bool> {
        self.is_clock_synchronised
    }

    async fn usual_address(&self) -> Option<IpAddr> {
        self.answer("usual_address", &self.usual_address).await
    }

    fn bind_udp(&self, address: SocketAddr) -> io::Result<()> {
        bind(&self.udp, address)
    }

    fn bind_tcp(&self, address: SocketAddr) -> io::Result<()> {
        bind(&self.tcp, address)
    }

    async fn dht(&self, bootstrap: &[String], limit: Duration) -> Result<usize, Option<String>> {
        let port = self.send(&self.udp, bootstrap, limit).await;
        let nodes = (port == Port::Open).then_some(self.dht_nodes);
        self.answer("dht", &nodes.ok_or(None)).await
    }

    async fn multicast(&self, _: Duration) -> Result<(), Reason> {
        self.answer("multicast", &self.multicast).await
    }

    async fn has_false_names(&self) -> bool {
        self.answer("has_false_names", &self.has_false_names).await
    }

    async fn udp(&self, targets: &[UdpTarget], limit: Duration) -> bool {
        let host = |target: &UdpTarget| match target {
            UdpTarget::Dht(host) | UdpTarget::Relay(host) => host.clone(),
            UdpTarget::Node(address) => address.to_string(),
        };
        let hosts: Vec<String> = targets.iter().map(host).collect();
        let port = self.send(&self.udp, &hosts, limit).await;
        self.answer("udp", &port).await != Port::Silent
    }

    async fn tcp(&self, hosts: &[String], limit: Duration) -> io::Result<()> {
        let port = self.send(&self.tcp, hosts, limit).await;
        match self.answer("tcp", &port).await {
            Port::Open => Ok(()),
            Port::Closed => Err(io::ErrorKind::ConnectionRefused.into()),
            Port::Silent => Err(io::ErrorKind::TimedOut.into()),
        }
    }

    fn proxy(&self) -> Result<Option<String>, String> {
        self.proxy.clone()
    }

    async fn relay(
        &self,
        _: RelayKind,
        urls: &[String],
        limit: Duration,
    ) -> Result<(), RelayError> {
        if let Some(error) = self.answer("relay", &self.relay_error).await {
            return Err(error);
        }
        let hosts: Vec<String> = urls
            .iter()
            .filter_map(|url| Some(url.split_once("://")?.1.to_owned()))
            .collect();
        match self.send(&self.tcp, &hosts, limit).await {
            Port::Open => Ok(()),
            Port::Closed | Port::Silent => Err(RelayError::Unreachable("no answer".to_owned())),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::contract_probe::{self, TestAddresses};

    #[tokio::test(start_paused = true)]
    async fn keeps_the_contract() {
        let address = |port: u16| SocketAddr::from(([127, 0, 0, 1], port));
        let port = |number, state| (address(number).to_string(), state);
        let probe = FakeProbe {
            tcp: [port(1, Port::Open), port(3, Port::Closed)].into(),
            udp: [port(2, Port::Silent), port(3, Port::Closed)].into(),
            ..FakeProbe::default()
        };
        contract_probe::new_profile(&probe).await;
        let hosts = TestAddresses {
            listening_tcp: address(1),
            silent_udp: address(2),
            closed: address(3),
        };
        contract_probe::network(&probe, hosts).await;
    }
}
