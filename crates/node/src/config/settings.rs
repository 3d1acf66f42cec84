//! The settings as types, and how each key is read into them.

use std::{collections::BTreeMap, fmt::Display, net::SocketAddr, path::PathBuf, str::FromStr};

use ::config::{Value, ValueKind};
use kukuri_application::{
    catalogue::problems::FileRemedy,
    files::{Fetch, FileSettings},
    ports::KeyStore,
    protocol::membership::ROTATE_DAYS,
};
use kukuri_domain::{TopicName, encoding::is_word, mailbox::RelayUrl, peer::PeerSpec};
use serde::{Deserialize, Serialize};
use url::Url;

use super::{
    ConfigError, keys,
    sources::origin_of,
    values::{parse_address, parse_size, with_loopback},
};
use crate::home::in_home_folder;

/// Everything that a user can configure.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Settings {
    /// `network.*`
    pub network: NetworkSettings,
    /// `discovery.*`
    pub discovery: DiscoverySettings,
    /// `topics.*`
    pub topics: TopicSettings,
    /// `mailbox.*`
    pub mailbox: MailboxSettings,
    /// `storage.*`
    pub storage: StorageSettings,
    /// `files.*`, `storage.files_bytes_max` and `storage.disk_free_min`
    pub files: FileSettings,
    /// `keyring.*`
    pub keyring: KeyringSettings,
    /// `metrics.*`
    pub metrics: MetricsSettings,
    /// `web.*`
    pub web: WebSettings,
    /// `log.*`
    pub log: LogSettings,
}

/// Which help from strangers a node uses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum NetworkMode {
    /// DHT, and relays for hole punching.
    #[default]
    Internet,
    /// DHT, no relay.
    Serverless,
    /// The local network only.
    Lan,
}

impl NetworkMode {
    /// The name that configuration and JSON use.
    pub fn code(self) -> &'static str {
        match self {
            NetworkMode::Internet => "internet",
            NetworkMode::Serverless => "serverless",
            NetworkMode::Lan => "lan",
        }
    }
}

/// Which addresses of this node others can read on the DHT.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum PublishAddresses {
    /// The relay's and public ones in mode `internet`, direct ones in mode `serverless`.
    #[default]
    Auto,
    /// The relay's.
    Relay,
    /// Direct ones.
    Direct,
    /// None.
    None,
}

/// `network.*`
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NetworkSettings {
    /// `network.mode`
    pub mode: NetworkMode,
    /// `network.bind`; empty: all interfaces, on the port that the profile keeps.
    pub bind: Vec<SocketAddr>,
    /// `network.peers`
    pub peers: Vec<PeerSpec>,
    /// `network.bootstrap`
    pub bootstrap: Vec<PeerSpec>,
    /// `network.relays`; empty: the public ones where the mode uses relays.
    pub relays: Vec<String>,
    /// `network.pkarr_relays`
    pub pkarr_relays: Vec<String>,
    /// `network.ca_file`
    pub ca_file: Option<PathBuf>,
    /// `network.external_addrs`
    pub external_addrs: Vec<SocketAddr>,
    /// `network.publish_addresses`
    pub publish_addresses: PublishAddresses,
    /// `network.port_mapping`
    pub port_mapping: bool,
}

impl Default for NetworkSettings {
    fn default() -> Self {
        Self {
            mode: NetworkMode::default(),
            bind: Vec::new(),
            peers: Vec::new(),
            bootstrap: Vec::new(),
            relays: Vec::new(),
            pkarr_relays: Vec::new(),
            ca_file: None,
            external_addrs: Vec::new(),
            publish_addresses: PublishAddresses::default(),
            port_mapping: true,
        }
    }
}

/// `discovery.*`
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DiscoverySettings {
    /// `discovery.mdns.enabled`
    pub mdns_enabled: bool,
    /// `discovery.known_peers.enabled`
    pub known_peers_enabled: bool,
    /// `discovery.dht.*`
    pub dht: DhtSettings,
}

impl Default for DiscoverySettings {
    fn default() -> Self {
        Self {
            mdns_enabled: true,
            known_peers_enabled: true,
            dht: DhtSettings::default(),
        }
    }
}

/// `discovery.dht.*`
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DhtSettings {
    /// `discovery.dht.enabled`; the mode `lan` switches it off as well.
    pub enabled: bool,
    /// `discovery.dht.bootstrap`, `host:port`; empty: the public nodes.
    pub bootstrap: Vec<String>,
    /// `discovery.dht.retries`
    pub retries: u32,
    /// `discovery.dht.jitter_ms`
    pub jitter_ms: u64,
    /// `discovery.dht.timeout_ms`
    pub timeout_ms: u64,
    /// `discovery.dht.rate_limit_per_min`
    pub rate_limit_per_min: u32,
    /// `discovery.dht.republish_secs`
    pub republish_secs: u64,
}

impl Default for DhtSettings {
    fn default() -> Self {
        Self {
            enabled: true,
            bootstrap: Vec::new(),
            retries: 3,
            jitter_ms: 500,
            timeout_ms: 5_000,
            rate_limit_per_min: 10,
            republish_secs: 300,
        }
    }
}

/// Ten years: what is meant beyond it is never.
const ROTATE_DAYS_MAX: u64 = 3_650;

/// `topics.*`
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TopicSettings {
    /// `topics.default`: what the first start of the desktop app offers, each once.
    pub default: Vec<TopicName>,
    /// `topics.rotate_days`: after how many days a private topic gets a new secret; 0 for never.
    pub rotate_days: u64,
}

impl Default for TopicSettings {
    fn default() -> Self {
        let name = |name: &str| name.parse().expect("a name without a mistake");
        Self {
            default: ["global", "announcements"].map(name).into(),
            rotate_days: ROTATE_DAYS,
        }
    }
}

/// Public relays of different owners. 0.3.0 picks the first two as well.
const SUGGESTED_RELAYS: [&str; 6] = [
    "wss://nos.lol",
    "wss://relay.primal.net",
    "wss://nostr.oxtr.dev",
    "wss://nostr.data.haus",
    "wss://relay.nostr.wirednet.jp",
    "wss://yabu.me",
];

/// `mailbox.*`
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MailboxSettings {
    /// `mailbox.suggested`: the relays that are tried, in order, when the user names none. Each stands once.
    pub suggested: Vec<RelayUrl>,
    /// `mailbox.allow`: the relays that may have a private address, or lack TLS.
    pub allow: Vec<RelayUrl>,
}

impl Default for MailboxSettings {
    fn default() -> Self {
        let parse = |url: &str| url.parse().expect("a URL without a mistake");
        Self {
            suggested: SUGGESTED_RELAYS.map(parse).into(),
            allow: Vec::new(),
        }
    }
}

/// `storage.*`
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StorageSettings {
    /// `storage.topic_bytes_max`: about how many bytes a topic may take; `None`: no ceiling.
    pub topic_bytes_max: Option<u64>,
    /// Whether that ceiling is the default, which holds only for public topics.
    pub exempts_private: bool,
}

/// A million posts of ordinary length: more than most topics will ever hold, and a flood ends there.
const TOPIC_BYTES_DEFAULT: u64 = 1 << 30;

impl Default for StorageSettings {
    fn default() -> Self {
        Self {
            topic_bytes_max: Some(TOPIC_BYTES_DEFAULT),
            exempts_private: true,
        }
    }
}

/// The one size that is a rate, and may end in `/s`.
const UPLOAD_MAX: &str = "files.upload_max";

/// The greatest number of bytes in any key, a pebibyte: what is meant beyond it is no limit.
const BYTES_MOST: u64 = 1 << 50;

/// The least ceiling: some thousand posts, which is what a screen and its first pages need.
const TOPIC_BYTES_LEAST: u64 = 1 << 20;

/// The least ceiling of files: a few pictures.
const FILES_BYTES_LEAST: u64 = 1 << 20;

/// The least upload rate. A peer gives up on a piece that takes more than 8 s.
const UPLOAD_LEAST: u64 = 64 << 10;

/// Where the keys are kept.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum KeyringStore {
    /// The operating system's keyring.
    #[default]
    Os,
    /// A file sealed with a passphrase.
    File,
}

impl KeyringStore {
    /// As in the configuration.
    pub fn word(self) -> &'static str {
        self.kind().code()
    }

    /// The kind of vault.
    pub fn kind(self) -> KeyStore {
        match self {
            KeyringStore::Os => KeyStore::Os,
            KeyringStore::File => KeyStore::File,
        }
    }
}

/// A store that was chosen, and where: a profile may have its keys elsewhere already.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChosenStore {
    /// Which.
    pub store: KeyringStore,
    /// The file, variable or flag.
    pub origin: String,
}

/// `keyring.*`
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct KeyringSettings {
    /// `keyring.store`; `None`: what the profile records, for a new one the default.
    pub store: Option<ChosenStore>,
    /// `keyring.passphrase_file`
    pub passphrase_file: Option<PathBuf>,
}

/// `metrics.*`
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct MetricsSettings {
    /// `metrics.addr`; `None`: nothing is served.
    pub addr: Option<SocketAddr>,
}

/// `web.*`
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct WebSettings {
    /// `web.listen`; `None`: the port is open only while a browser needs it.
    pub listen: Option<SocketAddr>,
    /// `web.public_url`: an `https:` origin.
    pub public_url: Option<Url>,
    /// `web.app_url`: an `https:` origin, or one of `http:` on this machine.
    pub app_url: Option<Url>,
    /// `web.certificate` and `web.key`; `None`: a self-signed certificate.
    pub certificate: Option<(PathBuf, PathBuf)>,
    /// `web.page`; `None`: the page in the program.
    pub page: Option<PathBuf>,
    /// `web.push_contact`: a `mailto:` or `https:` address.
    pub push_contact: Option<Url>,
    /// `web.push_to_loopback`
    pub push_to_loopback: bool,
}

impl WebSettings {
    /// The address by which push services know who runs the node (RFC 8292).
    pub fn contact(&self) -> Option<&Url> {
        let all = [&self.public_url, &self.app_url, &self.push_contact];
        all.into_iter().flatten().find(|url| url.scheme() != "http")
    }
}

/// The form of log lines.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum LogFormat {
    /// For people.
    #[default]
    Text,
    /// One JSON object per line.
    Json,
}

/// `log.*`
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct LogSettings {
    /// `log.file`, relative to the profile's folder; `None`: `logs/kukuri.log`.
    pub file: Option<PathBuf>,
    /// `log.format`
    pub format: LogFormat,
}

impl Settings {
    /// Whether the DHT is used: switched on, and not excluded by the mode.
    pub fn dht_enabled(&self) -> bool {
        self.discovery.dht.enabled && self.network.mode != NetworkMode::Lan
    }

    pub(super) fn read(mut r: Reader) -> Result<Self, ConfigError> {
        let origins = r.origins();
        let settings = Self {
            network: read_network(&mut r)?,
            discovery: DiscoverySettings {
                mdns_enabled: r.switch("discovery.mdns.enabled", true)?,
                known_peers_enabled: r.switch("discovery.known_peers.enabled", true)?,
                dht: read_dht(&mut r)?,
            },
            topics: read_topics(&mut r)?,
            mailbox: read_mailbox(&mut r)?,
            storage: read_storage(&mut r)?,
            files: read_files(&mut r)?,
            keyring: KeyringSettings {
                store: r.chosen_store()?,
                passphrase_file: r.path("keyring.passphrase_file")?,
            },
            metrics: MetricsSettings {
                addr: r.address("metrics.addr")?,
            },
            web: read_web(&mut r)?,
            log: LogSettings {
                file: r.path("log.file")?,
                format: r.word(
                    "log.format",
                    &[("text", LogFormat::Text), ("json", LogFormat::Json)],
                )?,
            },
        };
        r.finish()?;
        settings.check_mode(&origins)?;
        Ok(settings)
    }

    /// What the mode excludes must not be asked for: it would silently do nothing. Defaults ask
    /// for nothing, so only what was set somewhere counts.
    fn check_mode(&self, origins: &BTreeMap<String, String>) -> Result<(), ConfigError> {
        let network = &self.network;
        if network.mode == NetworkMode::Internet {
            return Ok(());
        }
        let mode = network.mode.code();
        let is_lan = network.mode == NetworkMode::Lan;
        let publishes = network.publish_addresses;
        let asked = [
            (
                "discovery.dht.enabled",
                is_lan && self.discovery.dht.enabled,
                "expected false, found true",
            ),
            (
                "network.relays",
                !network.relays.is_empty(),
                "expected no relay, found some",
            ),
            (
                "network.pkarr_relays",
                is_lan && !network.pkarr_relays.is_empty(),
                "expected no pkarr relay, found some",
            ),
            (
                "network.publish_addresses",
                publishes == PublishAddresses::Relay,
                "expected auto, direct or none, found 'relay'",
            ),
            (
                "network.publish_addresses",
                is_lan && publishes == PublishAddresses::Direct,
                "expected auto or none, found 'direct'",
            ),
        ];
        for (key, is_asked, problem) in asked {
            let Some(origin) = origins.get(key).filter(|_| is_asked) else {
                continue;
            };
            return Err(ConfigError::Contradiction {
                key: key.to_owned(),
                origin: origin.clone(),
                problem: format!("with network.mode '{mode}' {problem}"),
                remedy: Box::new(FileRemedy::ChangeNetworkMode.into()),
            });
        }
        Ok(())
    }
}

fn read_network(r: &mut Reader) -> Result<NetworkSettings, ConfigError> {
    Ok(NetworkSettings {
        mode: r.word(
            "network.mode",
            &[
                ("internet", NetworkMode::Internet),
                ("serverless", NetworkMode::Serverless),
                ("lan", NetworkMode::Lan),
            ],
        )?,
        bind: r.list_of("network.bind", |text| {
            parse_address(text).map_err(|error| {
                format!("'{text}': {error} (expected ip:port, for example 0.0.0.0:4433)")
            })
        })?,
        peers: r.list_of("network.peers", parse_peer)?,
        bootstrap: r.list_of("network.bootstrap", parse_peer)?,
        relays: r.list_of("network.relays", parse_url_without_folder)?,
        pkarr_relays: r.list_of("network.pkarr_relays", parse_url)?,
        ca_file: r.path("network.ca_file")?,
        // Others cannot reach the loopback, so its short forms are refused.
        external_addrs: r.list("network.external_addrs", "ip:port")?,
        publish_addresses: r.word(
            "network.publish_addresses",
            &[
                ("auto", PublishAddresses::Auto),
                ("relay", PublishAddresses::Relay),
                ("direct", PublishAddresses::Direct),
                ("none", PublishAddresses::None),
            ],
        )?,
        port_mapping: r.switch("network.port_mapping", true)?,
    })
}

fn read_dht(r: &mut Reader) -> Result<DhtSettings, ConfigError> {
    let default = DhtSettings::default();
    Ok(DhtSettings {
        enabled: r.switch("discovery.dht.enabled", default.enabled)?,
        bootstrap: r.list_of("discovery.dht.bootstrap", parse_host_port)?,
        retries: r.number("discovery.dht.retries", default.retries, 0..=20)?,
        jitter_ms: r.number("discovery.dht.jitter_ms", default.jitter_ms, 0..=60_000)?,
        timeout_ms: r.number("discovery.dht.timeout_ms", default.timeout_ms, 100..=60_000)?,
        rate_limit_per_min: r.number(
            "discovery.dht.rate_limit_per_min",
            default.rate_limit_per_min,
            1..=1_000,
        )?,
        republish_secs: r.number(
            "discovery.dht.republish_secs",
            default.republish_secs,
            60..=3_600,
        )?,
    })
}

fn read_topics(r: &mut Reader) -> Result<TopicSettings, ConfigError> {
    const DEFAULT: &str = "topics.default";
    let mut settings = TopicSettings::default();
    let days = settings.rotate_days;
    settings.rotate_days = r.number("topics.rotate_days", days, 0..=ROTATE_DAYS_MAX)?;
    // An empty list is a wish, too: no topic is offered.
    if r.is_set(DEFAULT) {
        settings.default.clear();
        for name in r.list(DEFAULT, "the name of a topic")? {
            if !settings.default.contains(&name) {
                settings.default.push(name);
            }
        }
    }
    Ok(settings)
}

fn read_mailbox(r: &mut Reader) -> Result<MailboxSettings, ConfigError> {
    const SUGGESTED: &str = "mailbox.suggested";
    let mut settings = MailboxSettings {
        allow: r.list_of("mailbox.allow", parse_relay)?,
        ..MailboxSettings::default()
    };
    // An empty list suggests none.
    if r.is_set(SUGGESTED) {
        settings.suggested.clear();
        for relay in r.list_of(SUGGESTED, parse_relay)? {
            if !settings.suggested.contains(&relay) {
                settings.suggested.push(relay);
            }
        }
    }
    Ok(settings)
}

fn read_storage(r: &mut Reader) -> Result<StorageSettings, ConfigError> {
    let Some(bytes) = r.quota("storage.topic_bytes_max", TOPIC_BYTES_LEAST)? else {
        return Ok(StorageSettings::default());
    };
    Ok(StorageSettings {
        topic_bytes_max: (bytes > 0).then_some(bytes),
        exempts_private: false,
    })
}

fn read_files(r: &mut Reader) -> Result<FileSettings, ConfigError> {
    let default = FileSettings::default();
    let quota = r.quota("storage.files_bytes_max", FILES_BYTES_LEAST)?;
    let fetch = [
        ("auto", Fetch::Auto),
        ("private", Fetch::Private),
        ("all", Fetch::All),
        ("asked", Fetch::Asked),
    ];
    let metered = [("auto", None), ("yes", Some(true)), ("no", Some(false))];
    Ok(FileSettings {
        fetch: r.word_or("files.fetch", default.fetch, &fetch)?,
        is_metered: r.word_or("files.metered", default.is_metered, &metered)?,
        carry: r.switch("files.carry", default.carry)?,
        upload_max: r.ceiling(UPLOAD_MAX, default.upload_max, UPLOAD_LEAST)?,
        relay_bytes_max: r.ceiling(
            "files.relay_bytes_max",
            default.relay_bytes_max,
            FILES_BYTES_LEAST,
        )?,
        public_relay_bytes_max: r.ceiling(
            "files.public_relay_bytes_max",
            default.public_relay_bytes_max,
            FILES_BYTES_LEAST,
        )?,
        bytes_max: quota.filter(|bytes| *bytes > 0),
        cache_bytes_max: default.cache_bytes_max.filter(|_| quota.is_none()),
        disk_free_min: r
            .size("storage.disk_free_min", 0)?
            .unwrap_or(default.disk_free_min),
        ..default
    })
}

fn read_web(r: &mut Reader) -> Result<WebSettings, ConfigError> {
    let origins = r.origins();
    let wrong = |key: &str, problem: String| ConfigError::Value {
        key: key.to_owned(),
        origin: origins.get(key).cloned().unwrap_or_default(),
        problem,
    };
    let public_url = r.text("web.public_url")?.map(|text| parse_origin(&text));
    let public_url = public_url.transpose();
    let app_url = r.text("web.app_url")?.map(|text| parse_app_origin(&text));
    let app_url = app_url.transpose();
    let contact = r.text("web.push_contact")?;
    let contact = contact.map(|text| parse_contact(&text)).transpose();
    let certificate = match (r.path("web.certificate")?, r.path("web.key")?) {
        (Some(_), None) => return Err(wrong("web.certificate", "web.key is missing".to_owned())),
        (None, Some(_)) => return Err(wrong("web.key", "web.certificate is missing".to_owned())),
        (certificate, key) => certificate.zip(key),
    };
    Ok(WebSettings {
        listen: r.address("web.listen")?,
        public_url: public_url.map_err(|problem| wrong("web.public_url", problem))?,
        app_url: app_url.map_err(|problem| wrong("web.app_url", problem))?,
        certificate,
        page: r.path("web.page")?,
        push_contact: contact.map_err(|problem| wrong("web.push_contact", problem))?,
        push_to_loopback: r.switch("web.push_to_loopback", false)?,
    })
}

fn parse_contact(text: &str) -> Result<Url, String> {
    let is_contact = |url: &Url| {
        url.scheme() == "https" || (url.scheme() == "mailto" && url.path().contains('@'))
    };
    // What else is wrong with it does not matter: it is shown whole.
    let url = Url::parse(text).ok().filter(is_contact);
    url.ok_or_else(|| {
        format!("expected mailto:you@example.org or an https:// address, found '{text}'")
    })
}

/// Pages below one origin share their storage, so each profile needs an origin of its own.
fn parse_origin(text: &str) -> Result<Url, String> {
    let is_origin = |url: &Url| {
        url.scheme() == "https"
            && url.as_str() == format!("{}/", url.origin().ascii_serialization())
    };
    // What else is wrong with it does not matter: it is shown whole.
    let url = Url::parse(text).ok().filter(is_origin);
    url.ok_or_else(|| {
        format!("expected https://host or https://host:port without a path, found '{text}'")
    })
}

/// Browsers run a service worker without TLS only from their own machine.
fn parse_app_origin(text: &str) -> Result<Url, String> {
    let is_local = |url: &Url| {
        url.scheme() == "http"
            && matches!(url.host_str(), Some("localhost" | "127.0.0.1"))
            && url.as_str() == format!("{}/", url.origin().ascii_serialization())
    };
    let local = Url::parse(text).ok().filter(is_local);
    local.map_or_else(|| parse_origin(text), Ok)
}

fn parse_url(text: &str) -> Result<String, String> {
    let is_web = |url: &Url| matches!(url.scheme(), "http" | "https") && url.has_host();
    // What else is wrong with it does not matter: it is shown whole.
    match Url::parse(text).ok().filter(is_web) {
        Some(_) => Ok(text.to_owned()),
        None => Err(format!(
            "'{text}' is not a URL: expected https://host or http://host"
        )),
    }
}

/// Drops a folder from a relay's URL. kukuri has always ignored it, but iroh would look for the relay in there.
fn parse_url_without_folder(text: &str) -> Result<String, String> {
    match Url::parse(&parse_url(text)?) {
        Ok(mut url) if url.path().matches('/').count() > 1 => {
            url.set_path("/");
            Ok(url.into())
        }
        _ => Ok(text.to_owned()),
    }
}

/// The message shows only the start of the text: a path may be a secret, and reports quote such messages.
fn parse_relay(text: &str) -> Result<RelayUrl, String> {
    text.parse().map_err(|error| {
        let rest = text.split_once("://").map_or(text, |(_, rest)| rest);
        let host = rest.split(['/', '?', '#']).next().unwrap_or_default();
        format!("the item with '{host}': {error}")
    })
}

fn parse_peer(text: &str) -> Result<PeerSpec, String> {
    let whole = text.split_once('@').map(|(id, addresses)| {
        let addresses: Vec<String> = addresses.split('+').map(with_loopback).collect();
        format!("{id}@{}", addresses.join("+"))
    });
    let peer = whole.as_deref().unwrap_or(text).parse::<PeerSpec>();
    peer.map_err(|error| format!("'{text}': {error} (expected <endpoint id>@ip:port)"))
}

fn parse_host_port(text: &str) -> Result<String, String> {
    let text = with_loopback(text);
    let port = text.rsplit_once(':').filter(|(host, _)| !host.is_empty());
    // What is no port is refused below, with the whole text.
    match port.and_then(|(_, port)| port.parse::<u16>().ok()) {
        Some(port) if port > 0 => Ok(text),
        _ => Err(format!("'{text}' is not an address: expected host:port")),
    }
}

/// Takes the values out by name; what is left at the end is unknown.
pub(super) struct Reader {
    values: BTreeMap<String, Value>,
}

impl Reader {
    pub(super) fn new(values: BTreeMap<String, Value>) -> Self {
        Self { values }
    }

    /// Where each key was set.
    fn origins(&self) -> BTreeMap<String, String> {
        let origin = |(key, value): (&String, &Value)| (key.clone(), where_set(value));
        self.values.iter().map(origin).collect()
    }

    fn is_set(&self, key: &str) -> bool {
        self.values.contains_key(key)
    }

    fn take(&mut self, key: &'static str) -> Option<Value> {
        debug_assert!(keys::kind_of(key).is_some(), "{key} is missing in KEYS");
        self.values.remove(key)
    }

    fn text(&mut self, key: &'static str) -> Result<Option<String>, ConfigError> {
        let Some(value) = self.take(key) else {
            return Ok(None);
        };
        match value.kind {
            ValueKind::String(text) if !text.is_empty() => Ok(Some(text)),
            ValueKind::String(_) => Ok(None),
            _ => Err(wrong(
                key,
                &value,
                format!("expected text, found {}", shown(&value)),
            )),
        }
    }

    fn address(&mut self, key: &'static str) -> Result<Option<SocketAddr>, ConfigError> {
        let Some(value) = self.take(key) else {
            return Ok(None);
        };
        let text = as_text(&value);
        if text.as_deref() == Some("") {
            return Ok(None);
        }
        // The parser says only that it is no address. The message shows the text and an example.
        let address = text.and_then(|text| parse_address(&text).ok());
        address.map(Some).ok_or_else(|| {
            let found = shown(&value);
            let problem =
                format!("expected a port, or an address such as 127.0.0.1:9464, found {found}");
            wrong(key, &value, problem)
        })
    }

    fn path(&mut self, key: &'static str) -> Result<Option<PathBuf>, ConfigError> {
        let text = self.text(key)?;
        Ok(text.map(|text| in_home_folder(text.as_ref())))
    }

    fn word<T: Copy + Default>(
        &mut self,
        key: &'static str,
        words: &[(&str, T)],
    ) -> Result<T, ConfigError> {
        self.word_or(key, T::default(), words)
    }

    fn word_or<T: Copy>(
        &mut self,
        key: &'static str,
        default: T,
        words: &[(&str, T)],
    ) -> Result<T, ConfigError> {
        let Some(value) = self.take(key) else {
            return Ok(default);
        };
        let found = match &value.kind {
            ValueKind::String(text) => words.iter().find(|(word, _)| is_word(text, word)),
            _ => None,
        };
        found.map(|(_, meaning)| *meaning).ok_or_else(|| {
            let names: Vec<&str> = words.iter().map(|(word, _)| *word).collect();
            wrong(
                key,
                &value,
                format!("expected {}, found {}", names.join(" or "), shown(&value)),
            )
        })
    }

    fn chosen_store(&mut self) -> Result<Option<ChosenStore>, ConfigError> {
        const KEY: &str = "keyring.store";
        let Some(origin) = self.values.get(KEY).map(origin_of) else {
            return Ok(None);
        };
        let words = [KeyringStore::Os, KeyringStore::File].map(|store| (store.word(), store));
        let store = self.word(KEY, &words)?;
        Ok(Some(ChosenStore { store, origin }))
    }

    fn switch(&mut self, key: &'static str, default: bool) -> Result<bool, ConfigError> {
        let Some(value) = self.take(key) else {
            return Ok(default);
        };
        match &value.kind {
            ValueKind::Boolean(on) => Ok(*on),
            ValueKind::String(text) if is_word(text, "true") => Ok(true),
            ValueKind::String(text) if is_word(text, "false") => Ok(false),
            _ => Err(wrong(
                key,
                &value,
                format!("expected true or false, found {}", shown(&value)),
            )),
        }
    }

    fn number<N>(
        &mut self,
        key: &'static str,
        default: N,
        range: std::ops::RangeInclusive<u64>,
    ) -> Result<N, ConfigError>
    where
        N: TryFrom<u64>,
    {
        let Some(value) = self.take(key) else {
            return Ok(default);
        };
        // Whatever is no number, or too great for the key, is refused below with what was found.
        let number = match &value.kind {
            ValueKind::I64(number) => u64::try_from(*number).ok(),
            ValueKind::U64(number) => Some(*number),
            // As above.
            ValueKind::String(text) => text.trim().parse().ok(),
            _ => None,
        };
        number
            .filter(|n| range.contains(n))
            // As above.
            .and_then(|n| N::try_from(n).ok())
            .ok_or_else(|| {
                let low = range.start();
                let high = range.end();
                wrong(
                    key,
                    &value,
                    format!(
                        "expected a whole number from {low} to {high}, found {}",
                        shown(&value)
                    ),
                )
            })
    }

    /// A number of bytes: zero, or from `least` on.
    fn size(&mut self, key: &'static str, least: u64) -> Result<Option<u64>, ConfigError> {
        let Some(value) = self.take(key) else {
            return Ok(None);
        };
        let bytes = as_text(&value).and_then(|text| match key {
            UPLOAD_MAX => parse_size(text.trim_end_matches("/s")),
            _ => parse_size(&text),
        });
        let bytes = bytes.filter(|bytes| *bytes == 0 || (least..=BYTES_MOST).contains(bytes));
        bytes.map(Some).ok_or_else(|| {
            let zero = if least > 0 { " (or 0 for no ceiling)" } else { "" };
            let problem = format!(
                "expected a size such as '5 GiB', from {least} to {BYTES_MOST} bytes{zero}, found {}",
                shown(&value)
            );
            wrong(key, &value, problem)
        })
    }

    /// A size that has no default value. An empty text sets nothing, as for other such keys.
    fn quota(&mut self, key: &'static str, least: u64) -> Result<Option<u64>, ConfigError> {
        if self
            .values
            .get(key)
            .and_then(as_text)
            .is_some_and(|text| text.is_empty())
        {
            self.take(key);
        }
        self.size(key, least)
    }

    /// A size, with zero for no ceiling.
    fn ceiling(
        &mut self,
        key: &'static str,
        default: Option<u64>,
        least: u64,
    ) -> Result<Option<u64>, ConfigError> {
        let size = self.size(key, least)?;
        Ok(size.map_or(default, |bytes| (bytes > 0).then_some(bytes)))
    }

    fn list<T>(&mut self, key: &'static str, form: &str) -> Result<Vec<T>, ConfigError>
    where
        T: FromStr,
        T::Err: Display,
    {
        self.list_of(key, |text| {
            text.parse()
                .map_err(|error| format!("'{text}': {error} (expected {form})"))
        })
    }

    fn list_of<T>(
        &mut self,
        key: &'static str,
        parse: impl Fn(&str) -> Result<T, String>,
    ) -> Result<Vec<T>, ConfigError> {
        let Some(value) = self.take(key) else {
            return Ok(Vec::new());
        };
        // One item needs no brackets.
        let items = match &value.kind {
            ValueKind::Array(items) => items.as_slice(),
            _ => std::slice::from_ref(&value),
        };
        let parsed = items.iter().map(|item| match as_text(item) {
            Some(text) => parse(&text),
            None => Err(format!("expected a list of texts, found {}", shown(item))),
        });
        let parsed: Result<Vec<T>, String> = parsed.collect();
        parsed.map_err(|problem| wrong(key, &value, problem))
    }

    fn finish(self) -> Result<(), ConfigError> {
        match self.values.into_iter().next() {
            None => Ok(()),
            Some((key, value)) => Err(ConfigError::UnknownKey {
                similar: keys::similar_to(&key),
                origin: origin_of(&value),
                key,
            }),
        }
    }
}

/// A text, or the digits of a whole number.
fn as_text(value: &Value) -> Option<String> {
    match &value.kind {
        ValueKind::String(text) => Some(text.clone()),
        ValueKind::I64(number) => Some(number.to_string()),
        ValueKind::U64(number) => Some(number.to_string()),
        _ => None,
    }
}

fn wrong(key: &str, value: &Value, problem: String) -> ConfigError {
    ConfigError::Value {
        key: key.to_owned(),
        origin: where_set(value),
        problem,
    }
}

/// Where a value was set; a list in a file knows it by its items only.
fn where_set(value: &Value) -> String {
    let in_list = match &value.kind {
        ValueKind::Array(items) => items.first().map(origin_of),
        _ => None,
    };
    match value.origin() {
        Some(origin) => origin.to_owned(),
        None => in_list.unwrap_or_else(|| origin_of(value)),
    }
}

fn shown(value: &Value) -> String {
    match &value.kind {
        ValueKind::String(text) => format!("'{text}'"),
        ValueKind::Array(_) => "a list".to_owned(),
        ValueKind::Table(_) => "a table".to_owned(),
        ValueKind::Nil => "nothing".to_owned(),
        other => other.to_string(),
    }
}
