//! Every setting, written once: its meaning, its key, its default, the form of its value, and its field.
//!
//! `keys::settings!` makes the structs, their defaults, their readers and the list of all keys from these rows. The
//! comment of a field is also what `kukuri config show --default` prints. A default of `""` means that nothing is set.

use std::{net::SocketAddr, path::PathBuf};

use kukuri_application::{
    catalogue::problems::FileRemedy,
    files::{Fetch, FileSettings},
    ports::KeyStore,
    protocol::membership::ROTATE_DAYS,
};
use kukuri_domain::{
    TopicName,
    limits::FILE_SERVERS_MAX,
    mailbox::{FileServerUrl, RelayUrl},
    peer::PeerSpec,
};
use serde::{Deserialize, Serialize};
use url::Url;

use super::{
    ConfigError,
    forms::{self, Form, address, ceiling, list, number, path, size, switch, word},
    keys::{Key, Kind, settings},
    sources::{Values, origin_of},
    values::{self, AllowedServer},
};

/// The default quota of a public topic: a million posts of ordinary length. A flood ends there.
const TOPIC_BYTES_DEFAULT: u64 = 1 << 30;

/// The least quota or file limit: some thousand posts, or a few pictures.
const BYTES_LEAST: u64 = 1 << 20;

/// The least upload rate. A peer gives up on a piece that takes more than 8 s.
const UPLOAD_LEAST: u64 = 64 << 10;

/// Public relays of different owners.
const SUGGESTED_RELAYS: [&str; 6] = [
    "wss://nos.lol",
    "wss://relay.primal.net",
    "wss://nostr.oxtr.dev",
    "wss://nostr.data.haus",
    "wss://relay.nostr.wirednet.jp",
    "wss://yabu.me",
];

/// Public Blossom servers that are said to take encrypted files.
const FILE_SERVERS: [&str; 5] = [
    "https://nostr.download",
    "https://blossom.ditto.pub",
    "https://blossom.data.haus",
    "https://files.sovbit.host",
    "https://cdn.hzrd149.com",
];

settings! {
    /// Everything that a user can configure.
    pub struct Settings {
        #[table] pub network: NetworkSettings,
        #[table] pub discovery: DiscoverySettings,
        #[table] pub topics: TopicSettings,
        #[table] pub mailbox: MailboxSettings,
        #[table] pub storage: StorageSettings,
        #[table] pub files: TransferSettings,
        #[table] pub keyring: KeyringSettings,
        #[table] pub metrics: MetricsSettings,
        #[table] pub web: WebSettings,
        #[table] pub log: LogSettings,
    }

    /// The table `network`.
    pub struct NetworkSettings {
        /// `internet`, `serverless` (no relay) or `lan` (no DHT).
        #[key("network.mode", default = "internet", form = word(NetworkMode::WORDS))]
        pub mode: NetworkMode,
        /// `ip:port` to listen on; by default all interfaces on a port that the profile keeps.
        #[key("network.bind", default = [], form = list(values::parse_socket))]
        pub bind: Vec<SocketAddr>,
        /// Peers to dial at once, `<endpoint id>@ip:port`.
        #[key("network.peers", default = [], form = list(values::parse_peer))]
        pub peers: Vec<PeerSpec>,
        /// Peers to dial when everything else has failed, `<endpoint id>@ip:port`.
        #[key("network.bootstrap", default = [], form = list(values::parse_peer))]
        pub bootstrap: Vec<PeerSpec>,
        /// Relay URLs; by default the public ones in mode `internet`.
        #[key("network.relays", default = [], form = list(values::parse_url_without_folder))]
        pub relays: Vec<String>,
        /// URLs of pkarr relays, which keep the addresses of nodes as the DHT does.
        #[key("network.pkarr_relays", default = [], form = list(values::parse_url))]
        pub pkarr_relays: Vec<String>,
        /// A PEM file with private certificate authorities to trust for relays.
        #[key("network.ca_file", default = "", form = path(Kind::Path))]
        pub ca_file: Option<PathBuf>,
        /// `ip:port` at which others reach this node, but which it cannot see itself.
        #[key("network.external_addrs", default = [], form = forms::list_of("ip:port"))]
        pub external_addrs: Vec<SocketAddr>,
        /// The addresses that this node publishes in the DHT and at pkarr relays: `auto`, `relay`, `direct` or `none`.
        #[key("network.publish_addresses", default = "auto", form = word(PublishAddresses::WORDS))]
        pub publish_addresses: PublishAddresses,
        /// Ask the router for an open port.
        #[key("network.port_mapping", default = true, form = switch())]
        pub port_mapping: bool,
    }

    /// The table `discovery`.
    pub struct DiscoverySettings {
        /// Look for members on the local network.
        #[key("discovery.mdns.enabled", default = true, form = switch())]
        pub mdns_enabled: bool,
        /// Dial members that this profile has met before.
        #[key("discovery.known_peers.enabled", default = true, form = switch())]
        pub known_peers_enabled: bool,
        #[table] pub dht: DhtSettings,
    }

    /// The table `discovery.dht`.
    pub struct DhtSettings {
        /// Look for members on the Mainline DHT, except in mode `lan`.
        #[key("discovery.dht.enabled", default = true, form = switch())]
        pub enabled: bool,
        /// `host:port` of DHT nodes to start from; by default the public ones.
        #[key("discovery.dht.bootstrap", default = [], form = list(values::parse_host_port))]
        pub bootstrap: Vec<String>,
        /// Further attempts to publish a record.
        #[key("discovery.dht.retries", default = 3, form = number(0..=20))]
        pub retries: u32,
        /// Random wait before a further attempt, at most.
        #[key("discovery.dht.jitter_ms", default = 500, form = number(0..=60_000))]
        pub jitter_ms: u64,
        /// How long one attempt may take.
        #[key("discovery.dht.timeout_ms", default = 5_000, form = number(100..=60_000))]
        pub timeout_ms: u64,
        /// Records published per minute and topic, at most.
        #[key("discovery.dht.rate_limit_per_min", default = 10, form = number(1..=1_000))]
        pub rate_limit_per_min: u32,
        /// Longest time between two looks at the DHT while connected.
        #[key("discovery.dht.republish_secs", default = 300, form = number(60..=3_600))]
        pub republish_secs: u64,
    }

    /// The table `topics`.
    pub struct TopicSettings {
        /// Public topics that kukuri suggests at its first start.
        #[key(
            "topics.default",
            default = ["global", "announcements"],
            form = forms::list_of("the name of a topic").without_repeats()
        )]
        pub default: Vec<TopicName>,
        /// Days after which a private topic gets a new secret; 0 for never.
        #[key("topics.rotate_days", default = ROTATE_DAYS, form = number(0..=3_650))]
        pub rotate_days: u64,
    }

    /// The table `mailbox`.
    pub struct MailboxSettings {
        /// Nostr servers that kukuri tries, in this order, when you switch on a mailbox without naming any.
        #[key("mailbox.suggested", default = SUGGESTED_RELAYS, form = list(values::parse_relay).without_repeats())]
        pub suggested: Vec<RelayUrl>,
        /// Up to eight Blossom servers at which the files of a mailbox wait, encrypted; an empty list for none; the
        /// default list serves only mailboxes with one of the default Nostr servers.
        #[key("mailbox.file_servers", default = FILE_SERVERS, form = list(values::parse_file_server).without_repeats().at_most(FILE_SERVERS_MAX))]
        pub file_servers: Vec<FileServerUrl>,
        /// URLs of Nostr servers and file servers that a mailbox may use although they have a private address or lack
        /// TLS.
        #[key("mailbox.allow", default = [], form = list(values::parse_allowed))]
        pub allow: Vec<AllowedServer>,
    }

    /// The table `storage`.
    pub struct StorageSettings {
        /// About how many bytes each topic may take; beyond it kukuri removes the oldest events, also in private
        /// topics; 0 for no ceiling; by default 1 GiB, for public topics only.
        #[key("storage.topic_bytes_max", default = "", form = size(BYTES_LEAST).optional())]
        pub topic_bytes_max: Option<u64>,
        /// How many bytes files and previews may take in all topics together; beyond it kukuri removes those of others,
        /// also in private topics; 0 for no ceiling; by default private files stay, and automatic downloads leave as
        /// much room free as files take.
        #[key("storage.files_bytes_max", default = "", form = size(BYTES_LEAST).optional())]
        pub files_bytes_max: Option<u64>,
        /// Free bytes on the disk below which kukuri fetches no files.
        #[key("storage.disk_free_min", default = 1_073_741_824, form = size(0))]
        pub disk_free_min: u64,
    }

    /// The table `files`. [`Settings::file_settings`] adds the quotas to it.
    pub struct TransferSettings {
        /// Which files kukuri fetches without being asked: `auto`, `private` (also all of private topics), `all` or
        /// `asked` (none).
        #[key("files.fetch", default = "auto", form = word(FETCH_WORDS))]
        pub fetch: Fetch,
        /// Whether traffic costs money: `auto` (as the system says), `yes` or `no`.
        #[key("files.metered", default = "auto", form = word(METERED_WORDS))]
        pub is_metered: Option<bool>,
        /// Keep small files for their authors, so that they stay available while the author is offline.
        #[key("files.carry", default = true, form = switch())]
        pub carry: bool,
        /// Bytes of files sent per second, at most; 0 for no limit.
        #[key("files.upload_max", default = 0, form = forms::rate(UPLOAD_LEAST).map(ceiling))]
        pub upload_max: Option<u64>,
        /// The largest file that goes over a configured relay, in bytes; 0 for no limit.
        #[key("files.relay_bytes_max", default = 0, form = size(BYTES_LEAST).map(ceiling))]
        pub relay_bytes_max: Option<u64>,
        /// The largest file that goes over a public relay, in bytes; 0 for no limit.
        #[key("files.public_relay_bytes_max", default = 8_388_608, form = size(BYTES_LEAST).map(ceiling))]
        pub public_relay_bytes_max: Option<u64>,
    }

    /// The table `keyring`.
    pub struct KeyringSettings {
        /// Where a new profile keeps its keys: `os` (the system's keyring) or `file` (encrypted with a passphrase).
        #[key("keyring.store", default = "os", form = chosen_store())]
        pub store: Option<ChosenStore>,
        /// For the store `file`: file whose first line is the passphrase; without it kukuri asks on the terminal.
        #[key("keyring.passphrase_file", default = "", form = path(Kind::Path))]
        pub passphrase_file: Option<PathBuf>,
    }

    /// The table `metrics`.
    pub struct MetricsSettings {
        /// `ip:port` where a node that lasts tells a monitoring system what it does.
        #[key("metrics.addr", default = "", form = address().optional())]
        pub addr: Option<SocketAddr>,
    }

    /// The table `web`.
    pub struct WebSettings {
        /// `ip:port` where a node that lasts serves browsers; by default the port is open only while a browser is
        /// signed in.
        #[key("web.listen", default = "", form = address().optional())]
        pub listen: Option<SocketAddr>,
        /// The `https://` address at which browsers reach this node, such as that of a proxy.
        #[key("web.public_url", default = "", form = forms::origin(values::is_https).optional())]
        pub public_url: Option<Url>,
        /// The `https://` address, without a path, of a static host with the files of `kukuri web site`; phones then
        /// work from anywhere.
        #[key("web.app_url", default = "", form = forms::origin(values::allows_service_worker).optional())]
        pub app_url: Option<Url>,
        /// A PEM file with the certificate for browsers; by default a self-signed one.
        #[key("web.certificate", default = "", form = path(Kind::Path))]
        pub certificate: Option<PathBuf>,
        /// A PEM file with the key of that certificate.
        #[key("web.key", default = "", form = path(Kind::Path))]
        pub key: Option<PathBuf>,
        /// A folder with a built front end to serve in place of the one in the program.
        #[key("web.page", default = "", form = path(Kind::Path))]
        pub page: Option<PathBuf>,
        /// A `mailto:` or `https://` address at which push services can reach you, if the node has no other.
        #[key("web.push_contact", default = "", form = forms::contact().optional())]
        pub push_contact: Option<Url>,
        /// For tests: allow a push service on this machine.
        #[key("web.push_to_loopback", default = false, form = switch())]
        pub push_to_loopback: bool,
    }

    /// The table `log`.
    pub struct LogSettings {
        /// File of the log, relative to the profile's folder; by default logs/kukuri.log.
        #[key("log.file", default = "", form = path(Kind::Text))]
        pub file: Option<PathBuf>,
        /// Form of log lines: `text` or `json`.
        #[key("log.format", default = "text", form = word(LogFormat::WORDS))]
        pub format: LogFormat,
    }
}

impl Settings {
    /// Whether the DHT is used: switched on, and not excluded by the mode.
    pub fn dht_enabled(&self) -> bool {
        self.discovery.dht.enabled && self.network.mode != NetworkMode::Lan
    }

    /// The keys of `files`, together with those of `storage` that concern files.
    pub fn file_settings(&self) -> FileSettings {
        let default = FileSettings::default();
        let quota = self.storage.files_bytes_max;
        FileSettings {
            fetch: self.files.fetch,
            is_metered: self.files.is_metered,
            carry: self.files.carry,
            upload_max: self.files.upload_max,
            relay_bytes_max: self.files.relay_bytes_max,
            public_relay_bytes_max: self.files.public_relay_bytes_max,
            bytes_max: quota.and_then(ceiling),
            cache_bytes_max: default.cache_bytes_max.filter(|_| quota.is_none()),
            disk_free_min: self.storage.disk_free_min,
            ..default
        }
    }

    /// Reads every key, and checks the keys that depend on each other.
    pub(super) fn of_values(values: &Values) -> Result<Self, ConfigError> {
        let settings = Self::read(values)?;
        settings.web.check_certificate(values)?;
        settings.check_mode(values)?;
        Ok(settings)
    }

    /// What the mode excludes must not be asked for: it would silently do nothing. Defaults ask
    /// for nothing, so only what was set somewhere counts.
    fn check_mode(&self, values: &Values) -> Result<(), ConfigError> {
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
            let Some(value) = values.get(key).filter(|_| is_asked) else {
                continue;
            };
            return Err(ConfigError::Contradiction {
                key: key.to_owned(),
                origin: origin_of(value),
                problem: format!("with network.mode '{mode}' {problem}"),
                remedy: Box::new(FileRemedy::ChangeNetworkMode.into()),
            });
        }
        Ok(())
    }
}

impl StorageSettings {
    /// About how many bytes a topic may take, or `None` for no ceiling.
    pub fn topic_quota(&self) -> Option<u64> {
        ceiling(self.topic_bytes_max.unwrap_or(TOPIC_BYTES_DEFAULT))
    }

    /// Whether that quota is the default, which holds only for public topics.
    pub fn exempts_private(&self) -> bool {
        self.topic_bytes_max.is_none()
    }
}

impl WebSettings {
    /// The address by which push services know who runs the node (RFC 8292).
    pub fn contact(&self) -> Option<&Url> {
        let all = [&self.public_url, &self.app_url, &self.push_contact];
        all.into_iter().flatten().find(|url| url.scheme() != "http")
    }

    /// Refuses a certificate without its key, and a key without its certificate.
    fn check_certificate(&self, values: &Values) -> Result<(), ConfigError> {
        let (key, missing) = match (&self.certificate, &self.key) {
            (Some(_), None) => ("web.certificate", "web.key"),
            (None, Some(_)) => ("web.key", "web.certificate"),
            _ => return Ok(()),
        };
        Err(ConfigError::Value {
            key: key.to_owned(),
            origin: origin_of(&values[key]),
            problem: format!("{missing} is missing"),
        })
    }
}

const FETCH_WORDS: &[(&str, Fetch)] = &[
    ("auto", Fetch::Auto),
    ("private", Fetch::Private),
    ("all", Fetch::All),
    ("asked", Fetch::Asked),
];

const METERED_WORDS: &[(&str, Option<bool>)] =
    &[("auto", None), ("yes", Some(true)), ("no", Some(false))];

/// Gives `None` unless the user has chosen a store. A profile then keeps the one that it has.
fn chosen_store() -> Form<Option<ChosenStore>> {
    let store = word(KeyringStore::WORDS);
    Form::new(store.kind, move |value| {
        let store = store.read(value)?;
        let origin = value.origin().map(str::to_owned);
        Ok(origin.map(|origin| ChosenStore { store, origin }))
    })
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
    const WORDS: &[(&str, Self)] = &[
        ("internet", Self::Internet),
        ("serverless", Self::Serverless),
        ("lan", Self::Lan),
    ];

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

impl PublishAddresses {
    const WORDS: &[(&str, Self)] = &[
        ("auto", Self::Auto),
        ("relay", Self::Relay),
        ("direct", Self::Direct),
        ("none", Self::None),
    ];
}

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
    const WORDS: &[(&str, Self)] = &[("os", Self::Os), ("file", Self::File)];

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

/// The form of log lines.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum LogFormat {
    /// For people.
    #[default]
    Text,
    /// One JSON object per line.
    Json,
}

impl LogFormat {
    const WORDS: &[(&str, Self)] = &[("text", Self::Text), ("json", Self::Json)];
}
