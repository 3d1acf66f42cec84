//! The configuration: a TOML file, then the environment, then flags; the later wins.
//!
//! Owns the names of all keys, their defaults and the messages about them. Must never ignore a
//! key: what is misspelt is refused by name, together with the place that it came from, because
//! a setting that silently does nothing (no DHT, no peers) looks like a network that is broken.

mod document;
mod editing;
mod forms;
mod keys;
mod settings;
mod sources;
mod values;

use std::path::Path;

use ::config::Config;
use kukuri_application::catalogue::Remedy;
use kukuri_domain::encoding::NotText;
use thiserror::Error;

pub use document::{KeyView, default_document, shown, shown_key};
pub use editing::{Edit, parse_item, plain_text};
pub use keys::{Key, Kind};
pub use settings::{
    ChosenStore, DhtSettings, DiscoverySettings, KEYS, KeyringSettings, KeyringStore, LogFormat,
    LogSettings, MailboxSettings, NetworkMode, NetworkSettings, PublishAddresses, Settings,
    WebSettings,
};
pub use sources::{ENV_PREFIX, RESERVED_VARIABLES};
pub use toml_edit::Item;
pub use values::{AllowedServer, parse_address};

use sources::{Entries, Values};

/// The origin of a key or value that the user has just typed, and that stands in no file.
pub(crate) const TYPED: &str = "as typed";

/// Why the configuration was not taken. Each names the key and where it was set.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum ConfigError {
    /// There is no such key.
    #[error("there is no configuration key `{key}` ({origin})")]
    UnknownKey {
        /// As it was written.
        key: String,
        /// The file, variable or flag.
        origin: String,
        /// A key that may have been meant.
        similar: Option<&'static str>,
    },
    /// The value is not of the key's type or beyond its limits.
    #[error("`{key}` ({origin}): {problem}")]
    Value {
        /// Which key.
        key: String,
        /// The file, variable or flag.
        origin: String,
        /// What was found and what was expected.
        problem: String,
    },
    /// The value is fine and does not fit what the profile is.
    #[error("`{key}` ({origin}): {problem}")]
    Contradiction {
        /// Which key.
        key: String,
        /// The file, variable or flag.
        origin: String,
        /// What was found and what was expected.
        problem: String,
        /// What to do.
        remedy: Box<Remedy>,
    },
    /// The file cannot be read, or is no TOML.
    #[error("the configuration cannot be read: {0}")]
    File(String),
    /// The file is no text in UTF-8.
    #[error("the configuration cannot be read: {path} {why}")]
    Encoding {
        /// The file.
        path: String,
        /// What it is.
        why: NotText,
    },
    /// A flag is not of the form KEY=VALUE.
    #[error("`--set {0}`: expected KEY=VALUE")]
    Flag(String),
}

/// Where the configuration is read from.
#[derive(Debug, Clone, Default)]
pub struct ConfigSources {
    /// The profile's `config.toml`; it need not exist.
    pub file: Option<std::path::PathBuf>,
    /// The environment, or what stands for it.
    pub variables: Vec<(String, String)>,
    /// `KEY=VALUE`, in the order of the command line.
    pub flags: Vec<String>,
}

impl ConfigSources {
    /// The profile's file, this process's environment and these flags. Variables that are no
    /// Unicode are passed on with replacement characters, and then refused with the rest.
    pub fn of_process(file: &Path, flags: Vec<String>) -> Self {
        let text = |text: std::ffi::OsString| text.to_string_lossy().into_owned();
        Self {
            file: Some(file.to_owned()),
            variables: std::env::vars_os()
                .map(|(name, value)| (text(name), text(value)))
                .collect(),
            flags,
        }
    }
}

/// Reads and checks the whole configuration.
///
/// # Errors
/// [`ConfigError`] for the first thing that is wrong; nothing is half applied.
pub fn load(sources: &ConfigSources) -> Result<Settings, ConfigError> {
    Settings::of_values(&merged(sources)?)
}

/// The values of all keys that are set somewhere. An unknown key is refused.
fn merged(sources: &ConfigSources) -> Result<Values, ConfigError> {
    let file = sources.file.as_deref().map(Entries::of_file).transpose()?;
    merged_onto(file, sources)
}

/// The same with these entries in place of the file's.
fn merged_onto(file: Option<Entries>, sources: &ConfigSources) -> Result<Values, ConfigError> {
    let mut builder = Config::builder();
    if let Some(file) = file {
        builder = builder.add_source(file);
    }
    let merged = builder
        .add_source(Entries::of_aliases(&sources.variables))
        .add_source(Entries::of_environment(&sources.variables)?)
        .add_source(Entries::of_flags(&sources.flags)?)
        .build()
        .map_err(|error| ConfigError::File(error.to_string()))?;
    let mut flat = Values::new();
    sources::flatten("", merged.cache, &mut flat);
    for (key, value) in &flat {
        sources::known(key.clone(), &sources::origin_of(value))?;
    }
    Ok(flat)
}

#[cfg(test)]
mod tests;
