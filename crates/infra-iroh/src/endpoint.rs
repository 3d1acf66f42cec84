//! The one iroh endpoint of a process.
//!
//! Owns how it is bound and what it is allowed to use. Must never ask n0's DNS or publish to its
//! pkarr server (the preset is `Minimal`; only `dht::StockAddresses` reads there), wait for a relay, or leave an address filter to iroh's
//! default, which publishes relays only and so nothing at all for a node without one.

use std::{
    borrow::Cow,
    error::Error as StdError,
    io,
    net::{IpAddr, SocketAddr},
};

use iroh::{
    Endpoint, RelayMap, RelayMode, RelayUrl, SecretKey,
    address_lookup::{
        AddrFilter, AddressLookup, AddressLookupBuilder as _, PkarrPublisher, PkarrResolver,
    },
    endpoint::{BindOpts, Builder, PortmapperConfig, presets},
};
use kukuri_domain::{ip::is_public, wire::AGENT_BYTES_MAX};
use kukuri_ports::NetworkError;

use crate::{
    address::public_addresses,
    congestion,
    connections::Connections,
    copies::Copies,
    dht::PublishedAddresses,
    dns::Resolver,
    https::HttpsConfig,
    known::KnownAddresses,
    relay_limit::{RelayLimit, RelayedPaths},
};

/// Which parts of the world a node uses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum NetworkMode {
    /// Direct connections, with relays for hole punching and where nothing else works.
    #[default]
    Internet,
    /// Direct connections only.
    Serverless,
    /// The local network only; no relay.
    Lan,
}

/// How the endpoint is set up.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NetworkConfig {
    /// UDP addresses to listen on, at most one per address family; empty means a free port on
    /// every address of both families. An unspecified IPv6 address may fail to bind (machines
    /// without IPv6); everything else must succeed.
    pub bind: Vec<SocketAddr>,
    /// Which parts of the world are used.
    pub mode: NetworkMode,
    /// URLs of the relays in mode `Internet`; empty means iroh's public ones.
    pub relays: Vec<String>,
    /// URLs of the pkarr relays that are asked for addresses and told ours.
    pub pkarr_relays: Vec<String>,
    /// The proxy and the certificate authorities for both kinds of relay.
    pub https: HttpsConfig,
    /// Which of our addresses pkarr relays are told.
    pub published: PublishedAddresses,
    /// Whether routers are asked for a port (UPnP, PCP, NAT-PMP).
    pub port_mapping: bool,
    /// Addresses at which others reach this node although it cannot see them itself.
    pub external_addrs: Vec<SocketAddr>,
    /// Whether multicast DNS is used.
    pub mdns_enabled: bool,
    /// Program and version, for the people at the other end: `kukuri/0.1.0`.
    pub agent: String,
    /// Learns of another process with the same key.
    pub copies: Copies,
}

impl Default for NetworkConfig {
    fn default() -> Self {
        Self {
            bind: Vec::new(),
            mode: NetworkMode::default(),
            relays: Vec::new(),
            pkarr_relays: Vec::new(),
            https: HttpsConfig::default(),
            published: PublishedAddresses::default(),
            port_mapping: true,
            external_addrs: Vec::new(),
            mdns_enabled: true,
            agent: concat!("kukuri/", env!("CARGO_PKG_VERSION")).to_owned(),
            copies: Copies::default(),
        }
    }
}

impl NetworkConfig {
    /// What a test uses: a free port on the IPv4 loopback address, nothing beyond it.
    pub fn loopback() -> Self {
        Self {
            bind: vec![SocketAddr::from(([127, 0, 0, 1], 0))],
            mode: NetworkMode::Lan,
            port_mapping: false,
            mdns_enabled: false,
            ..Self::default()
        }
    }

    /// The relays that the user has chosen, if the mode uses any.
    pub(crate) fn own_relays(&self) -> Vec<RelayUrl> {
        let urls = self
            .relays
            .iter()
            .filter(|_| self.mode == NetworkMode::Internet);
        // `bind` refuses what is no URL.
        urls.filter_map(|url| url.parse().ok()).collect()
    }

    /// The relays among which an endpoint chooses its home.
    pub(crate) fn relay_map(&self) -> RelayMap {
        // `bind` refuses what is no URL.
        relay_mode(self).map_or_else(|_| RelayMap::empty(), |mode| mode.relay_map())
    }

    /// The agent as the wire allows it.
    pub(crate) fn wire_agent(&self) -> String {
        let is_allowed = |c: &char| c.is_ascii_graphic() || *c == ' ';
        self.agent
            .chars()
            .filter(is_allowed)
            .take(AGENT_BYTES_MAX)
            .collect()
    }
}

/// An endpoint with the relays, the proxy and the authorities of the configuration.
pub(crate) fn builder(secret: SecretKey, config: &NetworkConfig) -> Result<Builder, NetworkError> {
    let builder = Endpoint::builder(presets::Minimal)
        .secret_key(secret)
        .relay_mode(relay_mode(config)?)
        .dns_resolver(Resolver::system().for_iroh())
        .ca_tls_config(config.https.tls());
    Ok(match &config.https.proxy {
        Some(proxy) => builder.proxy_url(proxy.url()),
        None => builder,
    })
}

/// Binds the endpoint. It looks for addresses among the known ones, at the pkarr relays and by `lookups`.
pub(crate) async fn bind(
    secret: SecretKey,
    config: &NetworkConfig,
    known: &KnownAddresses,
    connections: &Connections,
    relay_limit: &RelayLimit,
    mut lookups: Vec<Box<dyn AddressLookup>>,
) -> Result<Endpoint, NetworkError> {
    let port_mapping = if config.port_mapping {
        PortmapperConfig::default()
    } else {
        PortmapperConfig::Disabled
    };
    let mut builder = builder(secret, config)?
        .transport_config(congestion::transport().build())
        .addr_filter(AddrFilter::unfiltered())
        .portmapper_config(port_mapping)
        .hooks(connections.clone())
        .hooks(known.dials().clone())
        .hooks(RelayedPaths::new(relay_limit.clone()))
        .address_lookup(known.lookup());
    for addr in &config.external_addrs {
        builder = builder.external_addr(*addr);
    }
    builder = with_pkarr_publishers(builder, config)?;
    builder = with_sockets(builder, &config.bind)?;
    let endpoint = builder.bind().await.map_err(|error| {
        if is_address_in_use(&error) {
            NetworkError::PortTaken {
                port: wanted_port(&config.bind),
            }
        } else {
            other(error)
        }
    })?;
    relay_limit.watch(&endpoint.metrics().socket);
    for relay in &config.pkarr_relays {
        let url = relay.parse::<RelayUrl>().map_err(other)?;
        let resolver = PkarrResolver::builder(url.into()).into_address_lookup(&endpoint);
        lookups.push(Box::new(resolver.map_err(other)?));
    }
    // All are asked at once, so one that does not answer holds nothing up.
    let services = endpoint.address_lookup().map_err(other)?;
    for lookup in lookups {
        services.add(known.dials().observe(lookup));
    }
    Ok(endpoint)
}

fn with_sockets(mut builder: Builder, bind: &[SocketAddr]) -> Result<Builder, NetworkError> {
    if bind.is_empty() {
        return Ok(builder);
    }
    builder = builder.clear_ip_transports();
    for addr in bind {
        let is_optional = addr.is_ipv6() && addr.ip().is_unspecified() && bind.len() > 1;
        let options = BindOpts::default().set_is_required(!is_optional);
        builder = builder.bind_addr_with_opts(*addr, options).map_err(other)?;
    }
    Ok(builder)
}

/// The API of <https://github.com/pubky/pkarr/blob/main/design/relays.md>.
fn with_pkarr_publishers(
    mut builder: Builder,
    config: &NetworkConfig,
) -> Result<Builder, NetworkError> {
    for relay in &config.pkarr_relays {
        let url = relay.parse::<RelayUrl>().map_err(other)?;
        if let Some(filter) = config.published.filter() {
            let filter = if is_of_private_network(&url) {
                filter
            } else {
                without_private(filter)
            };
            let publisher = PkarrPublisher::builder(url.into()).addr_filter(filter);
            builder = builder.address_lookup(publisher);
        }
    }
    Ok(builder)
}

/// Whether a server can only be one of our own network, by the address or name in its URL.
fn is_of_private_network(url: &RelayUrl) -> bool {
    // An IPv6 address stands in brackets.
    let host = url.host_str().unwrap_or_default();
    let host = host.trim_matches(['[', ']']).trim_end_matches('.');
    match host.parse::<IpAddr>() {
        Ok(ip) => !is_public(ip),
        Err(_a_name) => {
            let is_within = |domain: &str| host.ends_with(domain);
            !host.contains('.') || PRIVATE_DOMAINS.into_iter().any(is_within)
        }
    }
}

/// Names that mean nothing on the internet (RFC 6761, RFC 6762, RFC 8375, ICANN's `internal`).
const PRIVATE_DOMAINS: [&str; 4] = [".localhost", ".local", ".home.arpa", ".internal"];

fn without_private(filter: AddrFilter) -> AddrFilter {
    AddrFilter::new(move |addresses| Cow::Owned(public_addresses(&filter.apply(addresses))))
}

fn relay_mode(config: &NetworkConfig) -> Result<RelayMode, NetworkError> {
    match config.mode {
        NetworkMode::Serverless | NetworkMode::Lan => Ok(RelayMode::Disabled),
        NetworkMode::Internet if config.relays.is_empty() => Ok(RelayMode::Default),
        NetworkMode::Internet => {
            let relays = config.relays.iter().map(|url| url.parse::<RelayUrl>());
            let relays = relays.collect::<Result<Vec<_>, _>>().map_err(other)?;
            Ok(RelayMode::Custom(RelayMap::from_iter(relays)))
        }
    }
}

/// The port that the message names; a port chosen by the system is never taken.
fn wanted_port(bind: &[SocketAddr]) -> u16 {
    bind.iter()
        .map(SocketAddr::port)
        .find(|port| *port != 0)
        .unwrap_or(0)
}

fn is_address_in_use(error: &(dyn StdError + 'static)) -> bool {
    std::iter::successors(Some(error), |cause| (*cause).source())
        .filter_map(|cause| cause.downcast_ref::<io::Error>())
        .any(|cause| cause.kind() == io::ErrorKind::AddrInUse)
}

pub(crate) fn other(error: impl StdError + Send + Sync + 'static) -> NetworkError {
    NetworkError::Other(Box::new(error))
}

#[cfg(test)]
mod tests {
    use iroh::TransportAddr;

    use super::*;

    #[test]
    fn a_server_of_the_own_network_is_told_by_its_url() {
        for (url, expected) in [
            ("http://127.0.0.1:8080", true),
            ("http://192.168.1.2", true),
            ("http://[fd00::2]:8080", true),
            ("http://localhost:8080", true),
            ("http://nas.local", true),
            ("https://1.1.1.1", false),
            ("https://[2606:4700::1111]", false),
            // NAT64 and 6to4 lead to 1.1.1.1 and 192.168.1.2.
            ("https://[64:ff9b::101:101]", false),
            ("http://[2002:c0a8:102::1]", true),
            ("https://relay.pkarr.org", false),
        ] {
            let parsed = url.parse().expect("a URL");
            assert_eq!(is_of_private_network(&parsed), expected, "{url}");
        }
    }

    #[test]
    fn strangers_learn_no_private_address() {
        let ip = |text: &str| TransportAddr::Ip(text.parse().expect("an address"));
        let relay = TransportAddr::Relay("https://relay.example".parse().expect("a URL"));
        let public = [relay, ip("1.1.1.1:1"), ip("[2606:4700::1]:1")];
        let private = ["10.0.0.1:1", "127.0.0.1:1", "[fe80::1]:1", "[fd00::1]:1"].map(ip);
        let all: Vec<_> = public.iter().chain(&private).cloned().collect();
        let told = without_private(AddrFilter::unfiltered());
        assert_eq!(*told.apply(&all), public);
        let told = without_private(AddrFilter::ip_only());
        assert_eq!(*told.apply(&all), public[1..]);
    }
}
