//! What a person can set in the window.
//!
//! Owns two files: `desktop.json` in the profile's folder, for what concerns the window alone, and
//! the keys of the profile's configuration that the window offers. Must never lose what else
//! stands in the configuration, its comments included, and never leave half a file.

use std::{
    io,
    path::{Path, PathBuf},
};

use kukuri_application::{catalogue::Language, files::Fetch};
use kukuri_bridge::AppError;
use kukuri_node::{
    Failure, Home,
    config::{self, ConfigSources, Edit, NetworkMode},
    home::read_if_present,
    replacement::Replacement,
};
use serde::{Deserialize, Serialize};
use toml_edit::{Array, Item, value};

/// The text as large as the design has it, in percent.
pub const TEXT_SIZE: u16 = 100;

/// Light or dark.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Theme {
    /// Always light.
    Light,
    /// Always dark.
    Dark,
    /// As the desktop has it.
    #[default]
    System,
}

/// Which files are fetched without being asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum FetchSetting {
    /// What the topic, the author, the size and the connection allow.
    Auto,
    /// The same, and everything of private topics.
    Private,
    /// Everything but the files of muted authors.
    All,
    /// Nothing.
    Asked,
}

impl FetchSetting {
    fn of(fetch: Fetch) -> Self {
        match fetch {
            Fetch::Auto => Self::Auto,
            Fetch::Private => Self::Private,
            Fetch::All => Self::All,
            Fetch::Asked => Self::Asked,
        }
    }

    /// Its value in the configuration.
    fn code(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Private => "private",
            Self::All => "all",
            Self::Asked => "asked",
        }
    }
}

/// `desktop.json`. What a later version adds is kept out of it by this one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct WindowSettings {
    /// Light or dark.
    pub theme: Theme,
    /// Its language.
    pub language: Language,
    /// Whether the desktop shows notifications.
    pub notifications: bool,
    /// Whether Enter posts.
    pub enter_posts: bool,
    /// How large the text is, in percent.
    pub text_size: u16,
    /// Whether single letters act in the timeline.
    pub single_keys: bool,
    /// Whether a notification shows the text of its post.
    pub notification_text: bool,
    /// Whether a topic offers Entries before it has one.
    pub show_entries: bool,
    /// Whether the program runs on in the tray when its window is closed.
    pub keep_running: bool,
    /// Whether the user has decided what closing the window does.
    pub was_asked_before_closing: bool,
    /// Whether name and topics were chosen once.
    pub is_started: bool,
}

impl Default for WindowSettings {
    fn default() -> Self {
        Self {
            theme: Theme::default(),
            language: kukuri_node::platform::preferred_language(),
            notifications: true,
            enter_posts: true,
            text_size: TEXT_SIZE,
            single_keys: true,
            notification_text: false,
            show_entries: false,
            keep_running: false,
            was_asked_before_closing: false,
            is_started: false,
        }
    }
}

impl WindowSettings {
    /// Reads them; those of a file that is not there, or no settings at all, are the defaults.
    pub fn read(home: &Home) -> Self {
        let read = read_if_present(&file_of(home)).and_then(|bytes| match bytes {
            Some(bytes) => Ok(serde_json::from_slice(&bytes)?),
            None => Ok(Self::default()),
        });
        read.unwrap_or_else(|error| {
            tracing::warn!(%error, "desktop.json was not understood; the defaults are used");
            Self::default()
        })
    }

    /// Writes them.
    ///
    /// # Errors
    /// [`AppError`] with `read_only` or `disk_full`; then the old ones are kept.
    pub fn write(&self, home: &Home) -> Result<(), AppError> {
        let text = serde_json::to_string_pretty(self).expect("settings have a JSON form");
        Ok(Replacement::write(&file_of(home), &text)?.commit()?)
    }
}

fn file_of(home: &Home) -> PathBuf {
    home.folder().join("desktop.json")
}

/// What the window shows of all settings.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SettingsView {
    /// What concerns the window alone.
    #[serde(flatten)]
    pub window: WindowSettings,
    /// Which help from strangers the node uses. This and the next eight are kept in the
    /// configuration, and act at the next start of the node.
    pub network_mode: NetworkMode,
    /// Whether members are looked for on the Mainline DHT.
    pub dht: bool,
    /// Whether members are looked for on the local network.
    pub mdns: bool,
    /// Whether remembered peers are dialled.
    pub known_peers: bool,
    /// Nodes that are dialled when nothing else helped: `<endpoint id>@ADDR`.
    pub bootstrap: Vec<String>,
    /// Peers that are dialled at once: `<endpoint id>@ADDR`.
    pub peers: Vec<String>,
    /// Which files are fetched without being asked.
    pub files_fetch: FetchSetting,
    /// Whether small files are fetched because their author asks for it.
    pub files_carry: bool,
    /// The bytes that files may take; 0 for no ceiling, and while none is set.
    pub files_bytes_max: u64,
    /// Whether the user has set no quota for files, so that those of private topics stay.
    pub files_quota_is_default: bool,
    /// The origin of the app's host; empty without one.
    pub app_url: String,
    /// Keys that the environment or the command line sets, above the file.
    pub fixed: Vec<String>,
    /// Whether a changed setting waits for the next start of the node.
    pub needs_restart: bool,
    /// Whether the desktop shows the icon in its tray.
    pub has_tray: bool,
    /// Whether the program starts when its user logs in; `None` where that cannot be set here.
    pub start_at_login: Option<bool>,
    /// The configuration file.
    pub config_path: String,
    /// The folder of the logs.
    pub log_dir: String,
    /// The folder of the profile.
    pub data_dir: String,
    /// Program version.
    pub version: &'static str,
}

/// Only what is to be changed.
#[derive(Debug, Clone, Default, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct SettingsChange {
    theme: Option<Theme>,
    language: Option<Language>,
    notifications: Option<bool>,
    enter_posts: Option<bool>,
    text_size: Option<u16>,
    single_keys: Option<bool>,
    notification_text: Option<bool>,
    show_entries: Option<bool>,
    keep_running: Option<bool>,
    /// Not kept in a file of the profile.
    pub start_at_login: Option<bool>,
    network_mode: Option<NetworkMode>,
    dht: Option<bool>,
    mdns: Option<bool>,
    known_peers: Option<bool>,
    bootstrap: Option<Vec<String>>,
    peers: Option<Vec<String>>,
    files_fetch: Option<FetchSetting>,
    files_carry: Option<bool>,
    files_bytes_max: Option<u64>,
    /// `true` removes the quota that the user has set.
    files_quota_is_default: Option<bool>,
    /// Empty for none.
    pub app_url: Option<String>,
}

/// What the desktop does for the program.
#[derive(Debug, Clone, Copy, Default)]
pub struct OfDesktop {
    /// As in [`SettingsView`].
    pub has_tray: bool,
    /// As in [`SettingsView`].
    pub start_at_login: Option<bool>,
}

/// The settings as they are, and whether the running node has others.
///
/// # Errors
/// When the configuration cannot be read.
pub fn view(
    home: &Home,
    flags: &[String],
    window: &WindowSettings,
    running: Option<&kukuri_node::Settings>,
    desktop: OfDesktop,
) -> Result<SettingsView, AppError> {
    let sources = ConfigSources::of_process(&home.config_file(), flags.to_vec());
    let settings = config::load(&sources).map_err(Failure::from)?;
    let shown = |peers: &[_]| peers.iter().map(ToString::to_string).collect();
    let app_url = settings.web.app_url.as_ref();
    let app_url = app_url.map(|url| url.origin().ascii_serialization());
    Ok(SettingsView {
        window: window.clone(),
        network_mode: settings.network.mode,
        dht: settings.discovery.dht.enabled,
        mdns: settings.discovery.mdns_enabled,
        known_peers: settings.discovery.known_peers_enabled,
        bootstrap: shown(&settings.network.bootstrap),
        peers: shown(&settings.network.peers),
        files_fetch: FetchSetting::of(settings.files.fetch),
        files_carry: settings.files.carry,
        files_bytes_max: settings.storage.files_bytes_max.unwrap_or(0),
        files_quota_is_default: settings.storage.files_bytes_max.is_none(),
        app_url: app_url.unwrap_or_default(),
        fixed: fixed_keys(flags),
        needs_restart: running.is_some_and(|running| *running != settings),
        has_tray: desktop.has_tray,
        start_at_login: desktop.start_at_login,
        config_path: home.config_file().display().to_string(),
        log_dir: home.logs().display().to_string(),
        data_dir: home.folder().display().to_string(),
        version: env!("CARGO_PKG_VERSION"),
    })
}

/// Keys that are set in the environment, `KUKURI_NETWORK__MODE` and the like, or by `--set`.
fn fixed_keys(flags: &[String]) -> Vec<String> {
    // A name that is no text is none of ours.
    let names = std::env::vars_os().filter_map(|(name, _)| name.into_string().ok());
    let keys = names.filter_map(|name| {
        let key = name.strip_prefix("KUKURI_")?;
        key.contains("__")
            .then(|| key.to_lowercase().replace("__", "."))
    });
    let of_flags = flags.iter().filter_map(|flag| flag.split_once('='));
    keys.chain(of_flags.map(|(key, _)| key.to_owned()))
        .collect()
}

/// Makes the change.
///
/// # Errors
/// When a value is refused, or a file cannot be written; then nothing has changed.
pub fn change(
    home: &Home,
    flags: &[String],
    window: &mut WindowSettings,
    change: SettingsChange,
) -> Result<(), AppError> {
    let mut changed = window.clone();
    changed.theme = change.theme.unwrap_or(changed.theme);
    changed.language = change.language.unwrap_or(changed.language);
    changed.notifications = change.notifications.unwrap_or(changed.notifications);
    changed.enter_posts = change.enter_posts.unwrap_or(changed.enter_posts);
    if let Some(percent) = change.text_size {
        changed.text_size = percent.clamp(TEXT_SIZE / 2, TEXT_SIZE * 2);
    }
    changed.keep_running = change.keep_running.unwrap_or(changed.keep_running);
    changed.was_asked_before_closing |= change.keep_running.is_some();
    changed.notification_text = change
        .notification_text
        .unwrap_or(changed.notification_text);
    changed.show_entries = change.show_entries.unwrap_or(changed.show_entries);
    changed.single_keys = change.single_keys.unwrap_or(changed.single_keys);
    let mode = change.network_mode.map(NetworkMode::code);
    let fetch = change.files_fetch.map(FetchSetting::code);
    // TOML has no greater number.
    let bytes = |bytes| value(i64::try_from(bytes).unwrap_or(i64::MAX));
    let quota = match change.files_quota_is_default {
        Some(true) => Some(Item::None),
        _ => change.files_bytes_max.map(bytes),
    };
    let keys: [(&str, Option<Item>); 10] = [
        ("network.mode", mode.map(value)),
        ("discovery.dht.enabled", change.dht.map(value)),
        ("discovery.mdns.enabled", change.mdns.map(value)),
        (
            "discovery.known_peers.enabled",
            change.known_peers.map(value),
        ),
        ("network.bootstrap", change.bootstrap.map(list)),
        ("network.peers", change.peers.map(list)),
        ("files.fetch", fetch.map(value)),
        ("files.carry", change.files_carry.map(value)),
        ("storage.files_bytes_max", quota),
        ("web.app_url", change.app_url.as_deref().map(host_address)),
    ];
    let keys = keys
        .into_iter()
        .filter_map(|(key, item)| Some((key, item?)));
    // Both are written and the configuration is accepted before the first takes its place.
    let config = prepare(home, flags, keys)?;
    if changed != *window {
        changed.write(home)?;
        *window = changed;
    }
    config.commit()?;
    Ok(())
}

/// An address as people type it, with or without its scheme. An empty one removes the key.
fn host_address(typed: &str) -> Item {
    match typed.trim() {
        "" => Item::None,
        url if url.contains("://") => value(url),
        host => value(format!("https://{host}")),
    }
}

fn list(values: Vec<String>) -> Item {
    value(Array::from_iter(values))
}

/// Sets keys of the configuration file, if the whole is valid with them.
///
/// # Errors
/// As [`change`].
pub fn set_keys<'a>(
    home: &Home,
    flags: &[String],
    keys: impl IntoIterator<Item = (&'a str, Item)>,
) -> Result<(), AppError> {
    prepare(home, flags, keys)?.commit()?;
    Ok(())
}

/// The checked change of these keys.
fn prepare<'a>(
    home: &Home,
    flags: &[String],
    keys: impl IntoIterator<Item = (&'a str, Item)>,
) -> Result<Edit, Failure> {
    let sources = ConfigSources::of_process(&home.config_file(), flags.to_vec());
    Edit::prepare(&sources, &Vec::from_iter(keys))
}

/// The error about a file that could not be written.
pub fn not_written(path: &Path, error: &io::Error) -> AppError {
    kukuri_node::failure::not_written(path, error).into()
}

#[cfg(test)]
mod tests;
