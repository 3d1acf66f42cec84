//! Stand-ins for the servers that iroh uses by default: its relays, and its Pkarr relay.
//!
//! They answer under the real names, with a certificate of a private CA. So a program needs no setting but that CA.

use std::fs;

use anyhow::Context as _;
use kukuri_harness::{
    program::{Kukuri, Served, serve},
    script::Process,
};
use kukuri_infra_iroh::probe;
use tempfile::TempDir;

use crate::{
    large_net::{self, LargeNet},
    net::Machine,
    office::{HTTPS_PORT, make_certificates, tls_relay_config},
};

const PKARR_NAME: &str = "dns.iroh.link";
const PKARR_SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/pkarr_server.py");

/// One relay for all default names, and a Pkarr relay.
pub(crate) struct DefaultServers {
    // Dropped before the machines on which they run, and the folder that they read.
    _running: (Served, Process),
    relay: Machine,
    pkarr: Machine,
    folder: TempDir,
}

impl DefaultServers {
    pub(crate) async fn start(net: &LargeNet) -> anyhow::Result<Self> {
        let relay = net.machine().await?;
        let pkarr = net.machine().await?;
        let folder = TempDir::new()?;
        let mut names = relay_names();
        names.push(PKARR_NAME.to_owned());
        make_certificates(&folder, &names)?;
        let path = |name: &str| folder.path().join(name).display().to_string();

        let config = tls_relay_config(&folder);
        let config = format!("enable_quic_addr_discovery = true\n{config}");
        fs::write(path("relay.toml"), config)?;
        let args = ["--config-path", &path("relay.toml")];
        let mut relay_server = serve(relay.namespace.name(), "iroh-relay", &args)?;
        let listening = relay_server.listens(HTTPS_PORT).await;
        listening.context("the relay")?;

        let words = [PKARR_SCRIPT.into(), path("relay.pem"), path("relay.key")];
        let pkarr_server = Process::start(Some(&pkarr.namespace), "python3", &words).await?;
        Ok(Self {
            _running: (relay_server, pkarr_server),
            relay,
            pkarr,
            folder,
        })
    }

    /// A fresh profile with kukuri's default relays.
    pub(crate) fn profile(&self, machine: &Machine) -> anyhow::Result<Kukuri> {
        self.lead_names(machine)?;
        let ca_file = self.folder.path().join("ca.pem");
        let ca_file = ca_file.to_string_lossy();
        Kukuri::new(&machine.namespace, &[("network.ca_file", &ca_file)])
    }

    /// Starts a node that does only what the README of the stock tracker does.
    pub(crate) async fn start_stock(&self, machine: &Machine) -> anyhow::Result<Process> {
        self.lead_names(machine)?;
        let ca_file = self.folder.path().join("ca.der");
        let role = format!("--serve-readme={}", ca_file.display());
        large_net::start_role(&machine.namespace, role).await
    }

    fn lead_names(&self, machine: &Machine) -> anyhow::Result<()> {
        let relays = relay_names();
        let mut hosts = large_net::bootstrap_hosts();
        hosts.push((self.pkarr.address, PKARR_NAME));
        hosts.extend(relays.iter().map(|name| (self.relay.address, &**name)));
        machine.namespace.set_hosts(&hosts)
    }
}

fn relay_names() -> Vec<String> {
    let name_of = |socket: &String| Some(socket.rsplit_once(':')?.0.to_owned());
    probe::default_relays().iter().filter_map(name_of).collect()
}
