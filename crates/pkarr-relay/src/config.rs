//! What the operator chose: the file of the configuration and its defaults.
//!
//! Owns the names of the keys and their limits. A key that nobody knows is an error, because it would
//! silently do nothing.

mod older;

use std::{
    fs, io,
    net::{Ipv4Addr, SocketAddr, SocketAddrV4},
    path::{Path, PathBuf},
    time::Duration,
};

use etcetera::BaseStrategy as _;
use serde::Deserialize;
use thiserror::Error;

/// The folder of the packets below the system's folder for data, and below the one that is named.
const FOLDER: &str = "kukuri-pkarr-relay";

/// The nodes from which anyone finds the public DHT.
const PUBLIC_NODES: [&str; 4] = [
    "router.bt.ouinet.work:6881",
    "dht.transmissionbt.com:6881",
    "dht.libtorrent.org:25401",
    "relay.pkarr.org:6881",
];

/// More would need gigabytes.
const PACKETS_MAX: u32 = 10_000_000;

/// Beyond these a limit is none, or a mistake.
const BURST_MAX: u32 = 1_000_000;
const REFILL_SECS_MAX: u32 = 86_400;

/// All settings of one relay.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// Where HTTP is served.
    pub bind: SocketAddr,
    /// Whether each request comes through a proxy, which tells the client's address in
    /// `X-Forwarded-For`.
    pub behind_proxy: bool,
    /// The folder of the packets. Without one, [`Config::folder`] chooses.
    pub data: Option<PathBuf>,
    /// The way to the DHT.
    pub dht: DhtConfig,
    /// What is kept.
    pub packets: PacketsConfig,
    /// How much one address may ask.
    pub requests: RequestsConfig,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            bind: SocketAddr::from((Ipv4Addr::UNSPECIFIED, 8080)),
            behind_proxy: false,
            data: None,
            dht: DhtConfig::default(),
            packets: PacketsConfig::default(),
            requests: RequestsConfig::default(),
        }
    }
}

/// `[dht]`
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct DhtConfig {
    /// Without the DHT the relay knows only what it was given.
    pub enabled: bool,
    /// The socket of the DHT node (UDP).
    pub bind: SocketAddrV4,
    /// `host:port` of nodes to begin at. Nothing: this is the first node of a DHT of its own.
    pub bootstrap: Vec<String>,
    /// Answers other nodes from the start. Otherwise only when they have reached it for 15 minutes.
    pub server: bool,
}

impl Default for DhtConfig {
    fn default() -> Self {
        Self {
            enabled: true,
            bind: SocketAddrV4::new(Ipv4Addr::UNSPECIFIED, 6881),
            bootstrap: PUBLIC_NODES.map(str::to_owned).to_vec(),
            server: false,
        }
    }
}

/// `[packets]`
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PacketsConfig {
    /// So many are kept.
    pub max: u32,
    /// A packet is given without a look at the DHT for at least so long.
    pub ttl_min_secs: u32,
    /// A packet that was not seen for so long is forgotten.
    pub ttl_max_secs: u32,
}

impl Default for PacketsConfig {
    fn default() -> Self {
        Self {
            max: 100_000,
            ttl_min_secs: pkarr::DEFAULT_MINIMUM_TTL,
            ttl_max_secs: pkarr::DEFAULT_MAXIMUM_TTL,
        }
    }
}

/// `[requests]`
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct RequestsConfig {
    /// So many at once.
    pub burst: u32,
    /// After so long, one more. 0: no limit.
    pub refill_secs: u32,
}

impl Default for RequestsConfig {
    fn default() -> Self {
        Self {
            burst: 10,
            refill_secs: 2,
        }
    }
}

impl RequestsConfig {
    pub(crate) fn refill(&self) -> Duration {
        Duration::from_secs(self.refill_secs.into())
    }
}

/// Why there is no configuration.
#[derive(Debug, Error)]
pub enum ConfigError {
    /// The file cannot be read.
    #[error("cannot read {}: {source}", path.display())]
    Read {
        /// The file.
        path: PathBuf,
        /// What the system says.
        source: io::Error,
    },
    /// The file is not a configuration. The text names the line and the key.
    #[error("{}: {text}", path.display())]
    Form {
        /// The file.
        path: PathBuf,
        /// What is wrong, and where.
        text: String,
    },
    /// A value that makes no sense.
    #[error("{key}: {problem}")]
    Value {
        /// The key as it stands in the file.
        key: &'static str,
        /// What is wrong with its value.
        problem: String,
    },
    /// The system does not say where data belongs.
    #[error("there is no home folder to keep packets in")]
    NoFolder,
}

/// A configuration as it was read.
#[derive(Debug)]
pub struct Loaded {
    /// What it says.
    pub config: Config,
    /// Whether it has the older form, whose keys have other names.
    pub is_older: bool,
}

impl Config {
    /// Reads a file in the present or the older form. Relative paths in it begin at its folder.
    ///
    /// # Errors
    /// [`ConfigError`], with the key's name.
    pub fn load(path: &Path) -> Result<Loaded, ConfigError> {
        let unreadable = |source| ConfigError::Read {
            path: path.to_owned(),
            source,
        };
        let bytes = fs::read(path).map_err(unreadable)?;
        let (text, _, is_malformed) = encoding_rs::UTF_8.decode(&bytes);
        if is_malformed {
            return Err(unreadable(io::Error::other("it is not UTF-8 text")));
        }
        let mut loaded = Self::parse(&text).map_err(|error| ConfigError::Form {
            path: path.to_owned(),
            text: error.to_string().trim_end().to_owned(),
        })?;
        loaded.config.check(loaded.is_older)?;
        if let (Some(data), Some(folder)) = (&mut loaded.config.data, path.parent()) {
            *data = folder.join(&*data);
        }
        Ok(loaded)
    }

    fn parse(text: &str) -> Result<Loaded, toml::de::Error> {
        let text = text.trim_start_matches('\u{feff}');
        let is_older = older::is_older(&toml::from_str(text)?);
        let config = if is_older {
            toml::from_str::<older::Older>(text)?.into()
        } else {
            toml::from_str(text)?
        };
        Ok(Loaded { config, is_older })
    }

    fn check(&self, is_older: bool) -> Result<(), ConfigError> {
        let named = |new, old| if is_older { old } else { new };
        let wrong = |key, problem: String| Err(ConfigError::Value { key, problem });
        let packets = &self.packets;
        let requests = &self.requests;
        if !(1..=PACKETS_MAX).contains(&packets.max) {
            let key = named("packets.max", "cache.size");
            return wrong(
                key,
                format!("expected 1 to {PACKETS_MAX}, found {}", packets.max),
            );
        }
        if packets.ttl_min_secs > packets.ttl_max_secs {
            let key = named("packets.ttl_min_secs", "cache.minimum_ttl");
            let most = named("packets.ttl_max_secs", "cache.maximum_ttl");
            let problem = format!(
                "{} is more than the {} of {most}",
                packets.ttl_min_secs, packets.ttl_max_secs
            );
            return wrong(key, problem);
        }
        if !(1..=BURST_MAX).contains(&requests.burst) {
            let key = named("requests.burst", "rate_limiter.burst_size");
            return wrong(
                key,
                format!("expected 1 to {BURST_MAX}, found {}", requests.burst),
            );
        }
        if requests.refill_secs > REFILL_SECS_MAX {
            let key = named("requests.refill_secs", "rate_limiter.per_second");
            let found = requests.refill_secs;
            return wrong(
                key,
                format!("expected 0 to {REFILL_SECS_MAX}, found {found}"),
            );
        }
        let wrong_node = self.dht.bootstrap.iter().find(|node| {
            let port = node.rsplit_once(':').map(|(_, port)| port.parse::<u16>());
            !matches!(port, Some(Ok(_)))
        });
        if let Some(node) = wrong_node {
            return wrong(
                "dht.bootstrap",
                format!("expected host:port, found `{node}`"),
            );
        }
        Ok(())
    }

    /// The folder of the packets: the chosen one, the one that systemd gives a service, or one in the
    /// user's folder for data.
    ///
    /// # Errors
    /// [`ConfigError::NoFolder`].
    pub fn folder(&self) -> Result<PathBuf, ConfigError> {
        if let Some(data) = &self.data {
            return Ok(data.clone());
        }
        if let Some(state) = std::env::var_os("STATE_DIRECTORY").filter(|state| !state.is_empty()) {
            return Ok(state.into());
        }
        let base = etcetera::choose_base_strategy().map_err(|_| ConfigError::NoFolder)?;
        Ok(base.data_dir().join(FOLDER))
    }
}

#[cfg(test)]
mod tests;
