//! The names of all configuration keys, in one table: for what is a list in the environment, for
//! suggestions, and for the documentation.

/// The type of a key's value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// Text, or one of a few words.
    Text,
    /// A file or folder; a relative one begins at the working directory.
    Path,
    /// `true` or `false`.
    Switch,
    /// A whole number.
    Number,
    /// Several texts; separated by commas where only text can be given.
    List,
}

/// A configuration key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Key {
    /// Dotted name, as in the file.
    pub name: &'static str,
    /// Type of its value.
    pub kind: Kind,
    /// What it decides.
    pub meaning: &'static str,
    /// Its default as a TOML value; empty where the default is that nothing is set.
    pub default: &'static str,
}

const fn key(name: &'static str, kind: Kind, default: &'static str, meaning: &'static str) -> Key {
    Key {
        name,
        kind,
        meaning,
        default,
    }
}

/// Every key.
pub const KEYS: &[Key] = &[
    key(
        "network.mode",
        Kind::Text,
        "\"internet\"",
        "`internet`, `serverless` (no relay) or `lan` (no DHT)",
    ),
    key(
        "network.bind",
        Kind::List,
        "[]",
        "`ip:port` to listen on; by default all interfaces on a port that the profile keeps",
    ),
    key(
        "network.peers",
        Kind::List,
        "[]",
        "peers to dial at once, `<endpoint id>@ip:port`",
    ),
    key(
        "network.bootstrap",
        Kind::List,
        "[]",
        "peers to dial when everything else has failed, `<endpoint id>@ip:port`",
    ),
    key(
        "network.relays",
        Kind::List,
        "[]",
        "relay URLs; by default the public ones in mode `internet`",
    ),
    key(
        "network.pkarr_relays",
        Kind::List,
        "[]",
        "URLs of pkarr relays, which keep the addresses of nodes as the DHT does",
    ),
    key(
        "network.ca_file",
        Kind::Path,
        "",
        "a PEM file with private certificate authorities to trust for relays",
    ),
    key(
        "network.external_addrs",
        Kind::List,
        "[]",
        "`ip:port` at which others reach this node, but which it cannot see itself",
    ),
    key(
        "network.publish_addresses",
        Kind::Text,
        "\"auto\"",
        "the addresses that this node publishes in the DHT and at pkarr relays: `auto`, `relay`, `direct` or `none`",
    ),
    key(
        "network.port_mapping",
        Kind::Switch,
        "true",
        "ask the router for an open port",
    ),
    key(
        "discovery.mdns.enabled",
        Kind::Switch,
        "true",
        "look for members on the local network",
    ),
    key(
        "discovery.dht.enabled",
        Kind::Switch,
        "true",
        "look for members on the Mainline DHT",
    ),
    key(
        "discovery.dht.bootstrap",
        Kind::List,
        "[]",
        "`host:port` of DHT nodes to start from; by default the public ones",
    ),
    key(
        "discovery.dht.retries",
        Kind::Number,
        "3",
        "further attempts to publish a record",
    ),
    key(
        "discovery.dht.jitter_ms",
        Kind::Number,
        "500",
        "random wait before a further attempt, at most",
    ),
    key(
        "discovery.dht.timeout_ms",
        Kind::Number,
        "5000",
        "how long one attempt may take",
    ),
    key(
        "discovery.dht.rate_limit_per_min",
        Kind::Number,
        "10",
        "records published per minute and topic, at most",
    ),
    key(
        "discovery.dht.republish_secs",
        Kind::Number,
        "300",
        "longest time between two looks at the DHT while connected",
    ),
    key(
        "discovery.known_peers.enabled",
        Kind::Switch,
        "true",
        "dial members that this profile has met before",
    ),
    key(
        "topics.default",
        Kind::List,
        "[\"global\", \"announcements\"]",
        "public topics that kukuri suggests at its first start",
    ),
    key(
        "topics.rotate_days",
        Kind::Number,
        "7",
        "days after which a private topic gets a new secret; 0 for never",
    ),
    key(
        "mailbox.suggested",
        Kind::List,
        "[\"wss://nos.lol\", \"wss://relay.primal.net\", \"wss://nostr.oxtr.dev\", \"wss://nostr.data.haus\", \
         \"wss://relay.nostr.wirednet.jp\", \"wss://yabu.me\"]",
        "Nostr relays that kukuri tries, in this order, when you switch on a mailbox without naming any",
    ),
    key(
        "mailbox.allow",
        Kind::List,
        "[]",
        "URLs of Nostr relays that a mailbox may use although they have a private address or lack TLS",
    ),
    key(
        "storage.topic_bytes_max",
        Kind::Number,
        "",
        "about how many bytes each topic may take; beyond it kukuri removes the oldest events, also in private topics; 0 for no ceiling; by default 1 GiB, for public topics only",
    ),
    key(
        "storage.files_bytes_max",
        Kind::Number,
        "",
        "how many bytes files and previews may take in all topics together; beyond it kukuri removes those of others, also in private topics; 0 for no ceiling; by default private files stay, and automatic downloads leave as much room free as files take",
    ),
    key(
        "storage.disk_free_min",
        Kind::Number,
        "1073741824",
        "free bytes on the disk below which kukuri fetches no files",
    ),
    key(
        "files.fetch",
        Kind::Text,
        "\"auto\"",
        "which files kukuri fetches without being asked: `auto`, `private` (also all of private topics), `all` or `asked` (none)",
    ),
    key(
        "files.metered",
        Kind::Text,
        "\"auto\"",
        "whether traffic costs money: `auto` (as the system says), `yes` or `no`",
    ),
    key(
        "files.carry",
        Kind::Switch,
        "true",
        "keep small files for their authors, so that they stay available while the author is offline",
    ),
    key(
        "files.upload_max",
        Kind::Number,
        "0",
        "bytes of files sent per second, at most; 0 for no limit",
    ),
    key(
        "files.relay_bytes_max",
        Kind::Number,
        "0",
        "the largest file that goes over a configured relay, in bytes; 0 for no limit",
    ),
    key(
        "files.public_relay_bytes_max",
        Kind::Number,
        "8388608",
        "the largest file that goes over a public relay, in bytes; 0 for no limit",
    ),
    key(
        "keyring.store",
        Kind::Text,
        "\"os\"",
        "where a new profile keeps its keys: `os` (the system's keyring) or `file` (encrypted with a passphrase)",
    ),
    key(
        "keyring.passphrase_file",
        Kind::Path,
        "",
        "for the store `file`: file whose first line is the passphrase; without it kukuri asks on the terminal",
    ),
    key(
        "metrics.addr",
        Kind::Text,
        "",
        "`ip:port` where a node that lasts tells a monitoring system what it does",
    ),
    key(
        "web.listen",
        Kind::Text,
        "",
        "`ip:port` where a node that lasts serves browsers; by default the port is open only while a browser is signed in",
    ),
    key(
        "web.public_url",
        Kind::Text,
        "",
        "the `https://` address at which browsers reach this node, such as that of a proxy",
    ),
    key(
        "web.app_url",
        Kind::Text,
        "",
        "the `https://` address, without a path, of a static host with the files of `kukuri web site`; phones then work from anywhere",
    ),
    key(
        "web.certificate",
        Kind::Path,
        "",
        "a PEM file with the certificate for browsers; by default a self-signed one",
    ),
    key(
        "web.key",
        Kind::Path,
        "",
        "a PEM file with the key of that certificate",
    ),
    key(
        "web.page",
        Kind::Path,
        "",
        "a folder with a built front end to serve in place of the one in the program",
    ),
    key(
        "web.push_contact",
        Kind::Text,
        "",
        "a `mailto:` or `https://` address at which push services can reach you, if the node has no other",
    ),
    key(
        "web.push_to_loopback",
        Kind::Switch,
        "false",
        "for tests: allow a push service on this machine",
    ),
    key(
        "log.file",
        Kind::Text,
        "",
        "file of the log, relative to the profile's folder; by default logs/kukuri.log",
    ),
    key(
        "log.format",
        Kind::Text,
        "\"text\"",
        "form of log lines: `text` or `json`",
    ),
];

/// The type of the key of this name.
pub(super) fn kind_of(name: &str) -> Option<Kind> {
    KEYS.iter().find(|key| key.name == name).map(|key| key.kind)
}

/// Whether keys belong to the table of this name; the empty name is the whole file.
pub(super) fn is_table(name: &str) -> bool {
    let belongs = |key: &Key| {
        key.name
            .strip_prefix(name)
            .is_some_and(|rest| rest.starts_with('.'))
    };
    name.is_empty() || KEYS.iter().any(belongs)
}

/// The key that may have been meant by `name`: one that differs in at most three places.
pub(super) fn similar_to(name: &str) -> Option<&'static str> {
    const EDITS_MAX: usize = 3;
    KEYS.iter()
        .map(|key| (edits(name, key.name), key.name))
        .filter(|(edits, _)| *edits <= EDITS_MAX)
        .min_by_key(|(edits, _)| *edits)
        .map(|(_, name)| name)
}

/// Levenshtein distance.
fn edits(a: &str, b: &str) -> usize {
    let b: Vec<char> = b.chars().collect();
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for (i, x) in a.chars().enumerate() {
        let mut diagonal = row[0];
        row[0] = i + 1;
        for (j, y) in b.iter().enumerate() {
            let replaced = diagonal + usize::from(x != *y);
            diagonal = row[j + 1];
            row[j + 1] = replaced.min(row[j] + 1).min(diagonal + 1);
        }
    }
    row[b.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tables_are_what_stands_before_a_dot() {
        for table in ["", "network", "discovery", "discovery.dht"] {
            assert!(is_table(table), "{table}");
        }
        for other in ["net", "network.mode", "colour"] {
            assert!(!is_table(other), "{other}");
        }
    }

    #[test]
    fn a_slip_of_the_finger_is_recognised() {
        assert_eq!(similar_to("network.mod"), Some("network.mode"));
        assert_eq!(
            similar_to("discovery.dht.enabeld"),
            Some("discovery.dht.enabled")
        );
        assert_eq!(similar_to("colour"), None);
    }
}
