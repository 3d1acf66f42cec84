//! Networks that let only HTTPS out, directly or through a proxy, and a relay with a private CA.
//!
//! Owns the certificates, which it makes anew for each run. The machines of such a network resolve no
//! name that it does not give them.

use std::{fs, process::Command};

use anyhow::{Context as _, ensure};
use kukuri_harness::{
    netns::Namespace,
    program::{Kukuri, Served, serve},
    script::Process,
};
use tempfile::TempDir;

use crate::net::{CAPTIVE_SCRIPT, Machine, NAME_SERVER, Net};

const RELAY_NAME: &str = "relay.lab.test";
pub(crate) const HTTPS_PORT: u16 = 443;
const PROXY_PORT: u16 = 3_128;

/// The password of the proxy's user `aoi`, and both as the proxy gets them (RFC 7617).
pub(crate) const PROXY_PASSWORD: &str = "opensesame";
pub(crate) const PROXY_CREDENTIALS: &str = "YW9pOm9wZW5zZXNhbWU=";

/// A relay with TLS, and a proxy that asks for a password.
pub(crate) struct Servers {
    // Dropped before the machines on which they run, and the folder that they read.
    _running: [Served; 2],
    relay: Machine,
    proxy: Machine,
    folder: TempDir,
}

impl Servers {
    pub(crate) async fn start(net: &mut Net) -> anyhow::Result<Self> {
        let relay = net.machine("relay")?;
        let proxy = net.machine("proxy")?;
        let folder = TempDir::new()?;
        make_certificates(&folder, &[RELAY_NAME.to_owned()])?;
        let path = |name: &str| folder.path().join(name).display().to_string();

        fs::write(path("relay.toml"), tls_relay_config(&folder))?;
        let args = ["--config-path", &path("relay.toml")];
        let mut relay_server = serve(relay.namespace.name(), "iroh-relay", &args)?;

        proxy.namespace.set_hosts(&[(relay.address, RELAY_NAME)])?;
        let config = format!(
            "Port {PROXY_PORT}\nConnectPort {HTTPS_PORT}\nBasicAuth aoi {PROXY_PASSWORD}\nTimeout 600\n"
        );
        fs::write(path("proxy.conf"), config)?;
        let args = ["-d", "-c", &path("proxy.conf")];
        let mut proxy_server = serve(proxy.namespace.name(), "tinyproxy", &args)?;

        relay_server
            .listens(HTTPS_PORT)
            .await
            .context("the relay")?;
        proxy_server
            .listens(PROXY_PORT)
            .await
            .context("the proxy")?;
        Ok(Self {
            _running: [relay_server, proxy_server],
            relay,
            proxy,
            folder,
        })
    }

    /// The certificate of the private CA.
    pub(crate) fn ca_file(&self) -> String {
        self.folder.path().join("ca.pem").display().to_string()
    }

    /// The value of `HTTPS_PROXY`.
    pub(crate) fn proxy_url(&self, password: &str) -> String {
        format!("http://aoi:{password}@{}:{PROXY_PORT}", self.proxy.address)
    }

    /// Gives a machine a name server of its own, which knows the relay only.
    pub(crate) async fn start_name_server(&self, machine: &Namespace) -> anyhow::Result<Process> {
        machine.ip(&format!("addr add {NAME_SERVER}/32 dev lo"))?;
        let relay = self.relay.address.to_string();
        let words = [CAPTIVE_SCRIPT, NAME_SERVER, &relay, "--only", RELAY_NAME];
        Process::start(Some(machine), "python3", &words.map(str::to_owned)).await
    }

    /// A profile on a machine that reaches TCP port 443 and nothing else.
    pub(crate) fn with_https_only(&self, machine: &Namespace) -> anyhow::Result<Kukuri> {
        allow_only(machine, &self.relay, HTTPS_PORT)?;
        self.profile(machine)
    }

    /// A profile on a machine that reaches the proxy and nothing else.
    pub(crate) fn behind_proxy(&self, machine: &Namespace) -> anyhow::Result<Kukuri> {
        allow_only(machine, &self.proxy, PROXY_PORT)?;
        let mut node = self.profile(machine)?;
        node.set_variable("HTTPS_PROXY", &self.proxy_url(PROXY_PASSWORD));
        Ok(node)
    }

    fn profile(&self, machine: &Namespace) -> anyhow::Result<Kukuri> {
        let relay = format!("https://{RELAY_NAME}");
        let ca_file = self.ca_file();
        let settings = [
            ("network.relays", relay.as_str()),
            ("network.ca_file", ca_file.as_str()),
        ];
        Kukuri::new(machine, &settings)
    }
}

/// Drops all that the machine sends out, except TCP to one port of one server.
fn allow_only(machine: &Namespace, server: &Machine, port: u16) -> anyhow::Result<()> {
    let address = server.address;
    for rule in [
        format!("-d {address} -p tcp --dport {port} -j ACCEPT"),
        "! -o lo -j DROP".to_owned(),
    ] {
        machine.iptables(&format!("-A OUTPUT {rule}"))?;
    }
    Ok(())
}

/// The configuration of a relay that uses the certificate in this folder.
pub(crate) fn tls_relay_config(folder: &TempDir) -> String {
    let certificate = folder.path().join("relay.pem");
    let key = folder.path().join("relay.key");
    format!(
        "enable_metrics = false\n[tls]\ncert_mode = \"Manual\"\n\
         manual_cert_path = {certificate:?}\nmanual_key_path = {key:?}\n"
    )
}

/// Makes a CA (`ca.pem`, `ca.der`), and one certificate for all these names (`relay.pem`, `relay.key`).
pub(crate) fn make_certificates(folder: &TempDir, names: &[String]) -> anyhow::Result<()> {
    const NEW: &str = "req -x509 -days 2 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256";
    let ca = format!("{NEW} -subj /CN=lab -keyout ca.key -out ca.pem");
    let names = names.join(",DNS:");
    let relay = format!(
        "{NEW} -subj /CN=relay -keyout relay.key -out relay.pem -CA ca.pem -CAkey ca.key \
         -addext subjectAltName=DNS:{names} -addext basicConstraints=CA:FALSE"
    );
    for args in [&*ca, "x509 -in ca.pem -outform DER -out ca.der", &relay] {
        let mut openssl = Command::new("openssl");
        openssl.args(args.split_whitespace());
        let output = openssl
            .current_dir(folder)
            .output()
            .context("failed to start openssl")?;
        let said = String::from_utf8_lossy(&output.stderr);
        ensure!(output.status.success(), "openssl failed: {said}");
    }
    Ok(())
}
