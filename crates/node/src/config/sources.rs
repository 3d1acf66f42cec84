//! The origins that keys come from, each value with the name of its origin.
//!
//! The crate's own source for the environment guesses types (a file named `123` becomes a number)
//! and calls every variable "the environment"; this one knows which keys are lists and names the
//! variable. Its source for files reads what is no UTF-8 as if it were, and passes over a file that
//! cannot be read; this one refuses both.

use std::{collections::BTreeMap, path::Path};

use ::config::{FileFormat, Format as _, Map, Source, Value, ValueKind};
use kukuri_domain::encoding::{text_of, with_plain_line_ends};

use super::{
    ConfigError, KEYS,
    keys::{self, Kind},
};
use crate::home::read_if_present;

/// What the variables of all keys begin with.
pub const ENV_PREFIX: &str = "KUKURI_";

/// Variables with the prefix that are no keys: they say where the configuration is.
pub const RESERVED_VARIABLES: [&str; 3] = ["KUKURI_HOME", "KUKURI_PROFILE", "KUKURI_LOG"];

/// Switches of this project's own tests; programs that a test starts inherit them.
const TEST_PREFIX: &str = "KUKURI_TEST_";

/// Older names of three keys, below the variables with the prefix.
const ALIASES: [(&str, &str); 3] = [
    ("DHT_RATE_LIMIT", "discovery.dht.rate_limit_per_min"),
    ("DHT_RETRIES", "discovery.dht.retries"),
    ("DHT_TIMEOUT", "discovery.dht.timeout_ms"),
];

/// Whether Kubernetes makes this variable for a Service whose name begins with `kukuri`: in every
/// container beside it, to say where it listens.
fn is_of_service(name: &str, text: &str) -> bool {
    // KUKURI_PORT_4001_UDP, KUKURI_PORT_4001_UDP_ADDR
    let port = name.rsplit_once("_PORT_").map(|(_, port)| port);
    let has_number = port.is_some_and(|port| port.starts_with(|c: char| c.is_ascii_digit()));
    // KUKURI_PORT=udp://10.0.0.11:4001; with another value it is a key that somebody hoped for.
    let is_address = ["tcp://", "udp://", "sctp://"];
    let is_address = is_address.iter().any(|scheme| text.starts_with(scheme));
    name.ends_with("_SERVICE_HOST")
        || name.contains("_SERVICE_PORT")
        || has_number
        || name.ends_with("_PORT") && is_address
}

/// The value of each key that is set somewhere, by its dotted name.
pub(super) type Values = BTreeMap<String, Value>;

/// Keys with text values and their origins.
#[derive(Debug, Clone)]
pub(super) struct Entries(Map<String, Value>);

impl Entries {
    /// The keys of a file, which need not exist.
    pub(super) fn of_file(path: &Path) -> Result<Self, ConfigError> {
        Self::of_text(&path.display().to_string(), &read_text(path)?)
    }

    /// The keys of a text, as if the file `name` held it.
    pub(super) fn of_text(name: &str, text: &str) -> Result<Self, ConfigError> {
        let parsed = FileFormat::Toml.parse(Some(&name.to_owned()), &with_plain_line_ends(text));
        match parsed {
            Ok(entries) => Ok(Self(entries)),
            Err(error) => Err(ConfigError::File(format!("{error} in {name}"))),
        }
    }

    pub(super) fn of_environment(variables: &[(String, String)]) -> Result<Self, ConfigError> {
        let mut entries = Map::new();
        for (name, text) in variables {
            let Some(rest) = name.strip_prefix(ENV_PREFIX) else {
                continue;
            };
            let is_reserved = RESERVED_VARIABLES.contains(&name.as_str());
            if is_reserved || name.starts_with(TEST_PREFIX) || is_of_service(name, text) {
                continue;
            }
            let origin = of_variable(name);
            let key = known(rest.to_lowercase().replace("__", "."), &origin)?;
            entries.insert(key.to_owned(), value(key, text, &origin));
        }
        Ok(Self(entries))
    }

    pub(super) fn of_aliases(variables: &[(String, String)]) -> Self {
        let mut entries = Map::new();
        for (alias, key) in ALIASES {
            if let Some((name, text)) = variables.iter().find(|(name, _)| name == alias) {
                entries.insert(key.to_owned(), value(key, text, &of_variable(name)));
            }
        }
        Self(entries)
    }

    pub(super) fn of_flags(flags: &[String]) -> Result<Self, ConfigError> {
        let mut entries = Map::new();
        for flag in flags {
            let (key, text) = flag
                .split_once('=')
                .ok_or_else(|| ConfigError::Flag(flag.clone()))?;
            let origin = format!("--set {key}");
            let key = known(key.to_owned(), &origin)?;
            entries.insert(key.to_owned(), value(key, text, &origin));
        }
        Ok(Self(entries))
    }
}

impl Source for Entries {
    fn clone_into_box(&self) -> Box<dyn Source + Send + Sync> {
        Box::new(self.clone())
    }

    fn collect(&self) -> Result<Map<String, Value>, ::config::ConfigError> {
        Ok(self.0.clone())
    }
}

/// The text of the file without its byte-order mark; empty if there is no file.
pub(super) fn read_text(path: &Path) -> Result<String, ConfigError> {
    let name = path.display().to_string();
    let bytes =
        read_if_present(path).map_err(|error| ConfigError::File(format!("{name}: {error}")))?;
    let bytes = bytes.unwrap_or_default();
    text_of(&bytes).map_err(|why| ConfigError::Encoding { path: name, why })
}

/// The items of a list that is given as text.
pub(super) fn split_list(text: &str) -> impl Iterator<Item = &str> {
    let items = text.split(',').map(str::trim);
    items.filter(|item| !item.is_empty())
}

/// The crate reads a key as a path expression, so only names from the table may reach it.
pub(super) fn known(key: String, origin: &str) -> Result<&'static str, ConfigError> {
    match KEYS.iter().find(|known| known.name == key) {
        Some(known) => Ok(known.name),
        None => Err(ConfigError::UnknownKey {
            similar: keys::similar_to(&key),
            key,
            origin: origin.to_owned(),
        }),
    }
}

fn value(key: &str, text: &str, origin: &str) -> Value {
    let origin = origin.to_owned();
    let kind = match keys::kind_of(key) {
        Some(Kind::List) => ValueKind::Array(
            split_list(text)
                .map(|item| Value::new(Some(&origin), item))
                .collect(),
        ),
        _ => ValueKind::String(text.to_owned()),
    };
    Value::new(Some(&origin), kind)
}

/// Nested tables as dotted names. An empty table is kept, so that it is refused, unless it is one
/// that keys belong to: somebody took the last key out of it.
pub(super) fn flatten(prefix: &str, value: Value, flat: &mut Values) {
    match value.kind {
        ValueKind::Table(table) if !table.is_empty() || keys::is_table(prefix) => {
            for (name, inner) in table {
                let name = if prefix.is_empty() {
                    name
                } else {
                    format!("{prefix}.{name}")
                };
                flatten(&name, inner, flat);
            }
        }
        _ => {
            flat.insert(prefix.to_owned(), value);
        }
    }
}

/// The origin of a value that this environment variable set, in words.
pub(super) fn of_variable(name: &str) -> String {
    format!("environment variable {name}")
}

/// The origin that a value came from, in words. A list in a file may know it by its items only.
pub(super) fn origin_of(value: &Value) -> String {
    match (value.origin(), &value.kind) {
        (Some(origin), _) => origin.to_owned(),
        (None, ValueKind::Array(items)) if !items.is_empty() => origin_of(&items[0]),
        (None, _) => "configuration file".to_owned(),
    }
}
