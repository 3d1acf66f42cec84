//! What the window may ask: commands of its own, and in `requests` those of the control socket.
//!
//! Owns the names and arguments of the bridge. Must never hold a rule, and never give a secret in
//! the clear.

pub mod devices;
pub mod files;
pub mod members;
pub mod requests;

use kukuri_application::{
    catalogue::{
        causes::{Cause, Conclusion},
        problems::FrontEndProblem,
    },
    views::{ChecksView, DiscoveryView},
};
use kukuri_bridge::{AppError, news::NewsBatch, start, start::AppState};
use kukuri_domain::{EventId, TopicRef};
use kukuri_node::Failure;
use kukuri_window::{
    forms::CloseChoice,
    settings::{SettingsChange, SettingsView},
};
use tauri::{AppHandle, Manager as _, State, ipc::Channel};
use tauri_plugin_opener::OpenerExt as _;

use crate::{app::App, frame, news, screen};

type Answer<T> = Result<T, AppError>;

/// Opens the profile: starts the node, or attaches to the one that runs. Again after `blocked`.
#[tauri::command]
pub async fn init_p2p(app: State<'_, App>) -> Answer<AppState> {
    app.open().await
}

/// Keeps the keys of a new profile in a file in place of the keyring, and goes on. Without a
/// passphrase kukuri makes one and keeps it on this device.
#[tauri::command]
pub async fn keep_keys_in_file(
    app: State<'_, App>,
    passphrase: Option<String>,
) -> Answer<AppState> {
    app.keep_keys_in_file(passphrase).await
}

/// Opens the file with the keys by its passphrase, and goes on.
#[tauri::command]
pub async fn unlock(app: State<'_, App>, passphrase: String) -> Answer<AppState> {
    app.unlock(passphrase).await
}

/// Makes a key that somebody has already (nsec, ncryptsec with its passphrase, hex) the author of a
/// profile that was never used.
#[tauri::command]
pub async fn import_key(
    app: State<'_, App>,
    key: String,
    passphrase: Option<String>,
) -> Answer<AppState> {
    app.import_key(key, passphrase).await
}

/// The author's key, sealed with this passphrase (ncryptsec).
#[tauri::command]
pub async fn export_key(app: State<'_, App>, passphrase: String) -> Answer<String> {
    app.export_key(passphrase).await
}

/// Waits until the DHT has answered, at most 10 s.
#[tauri::command]
pub async fn init_dht_discovery(app: State<'_, App>) -> Answer<DiscoveryView> {
    let client = app.client().await?;
    start::wait_for_dht(&client).await
}

/// How many peers are connected in one topic, or in any.
#[tauri::command]
pub async fn get_peer_count(app: State<'_, App>, topic: Option<TopicRef>) -> Answer<usize> {
    let client = match &topic {
        Some(topic) => app.client_for(topic).await?,
        None => app.client().await?,
    };
    Ok(client.peers_of(topic).await?.len())
}

/// Gives the new author a name and joins the first topics.
#[tauri::command]
pub async fn finish_first_start(
    app: State<'_, App>,
    name: String,
    topics: Vec<String>,
) -> Answer<AppState> {
    app.finish_first_start(&name, topics).await
}

/// Has Rust delete an own post if the program ends before the page does that, or cancels this.
#[tauri::command]
pub async fn delete_at_close(
    app: State<'_, App>,
    topic: TopicRef,
    id: EventId,
    is_pending: bool,
) -> Answer<()> {
    app.client_for(&topic).await?;
    app.deletions.set(topic, id, is_pending);
    Ok(())
}

/// Answers the question whether kukuri should keep running. Without a choice the window stays.
#[tauri::command]
pub async fn close_window(
    app: State<'_, App>,
    handle: AppHandle,
    choice: Option<CloseChoice>,
) -> Answer<()> {
    if let Err(error) = app.answer_before_closing(choice).await {
        tracing::warn!(error = error.message, "failed to save what closing does");
    }
    match choice {
        Some(CloseChoice::KeepRunning | CloseChoice::Quit) => screen::close(&handle).await,
        Some(CloseChoice::Minimize) => screen::minimize(&handle),
        None => {}
    }
    Ok(())
}

/// The settings.
#[tauri::command]
pub async fn settings(app: State<'_, App>) -> Answer<SettingsView> {
    app.settings().await
}

/// Changes settings; all of them, or none if one is refused.
#[tauri::command]
pub async fn change_settings(
    app: State<'_, App>,
    handle: AppHandle,
    change: SettingsChange,
) -> Answer<SettingsView> {
    let settings = app.change_settings(change).await?;
    if let Some(window) = handle.get_webview_window(crate::WINDOW) {
        frame::zoom(&window, settings.window.text_size);
    }
    Ok(settings)
}

/// Looks whether the disk or the network is behind the cause that a topic shows.
#[tauri::command]
pub async fn check_cause(app: State<'_, App>, shown: Option<Cause>) -> Answer<Conclusion> {
    app.check_cause(shown).await
}

/// Looks at what a node needs. It asks for nothing and changes nothing.
#[tauri::command]
pub async fn check_device(app: State<'_, App>) -> Answer<ChecksView> {
    app.check_device().await
}

/// Opens a web address or a phone number in the system's program for it. Anything else is refused.
#[tauri::command]
pub fn open_link(handle: AppHandle, address: String) -> Answer<()> {
    if !may_open(&address) {
        return Err(AppError::of(FrontEndProblem::NoWebAddress));
    }
    let opened = handle.opener().open_url(address, None::<&str>);
    opened.map_err(|error| Failure::unexpected(error).into())
}

/// A number has digits only: with `*` or `#` it could be a command to the phone.
fn may_open(address: &str) -> bool {
    let Some(number) = address.strip_prefix("tel:") else {
        return tauri::Url::parse(address)
            .is_ok_and(|url| matches!(url.scheme(), "http" | "https") && url.has_host());
    };
    let digits = number.strip_prefix('+').unwrap_or(number);
    !digits.is_empty() && digits.bytes().all(|digit| digit.is_ascii_digit())
}

/// Opens the folder of the logs in the file manager.
#[tauri::command]
pub fn open_log_folder(app: State<'_, App>, handle: AppHandle) -> Answer<()> {
    open(&handle, app.home.logs())
}

/// Opens the folder of the profile in the file manager.
#[tauri::command]
pub fn open_data_folder(app: State<'_, App>, handle: AppHandle) -> Answer<()> {
    open(&handle, app.home.folder().to_owned())
}

/// The folder for downloads, or else the home folder.
fn download_folder(handle: &AppHandle) -> Answer<std::path::PathBuf> {
    let paths = handle.path();
    let folder = paths.download_dir().or_else(|_| paths.home_dir());
    Ok(folder.map_err(Failure::unexpected)?)
}

fn open(handle: &AppHandle, folder: std::path::PathBuf) -> Answer<()> {
    let path = folder.display().to_string();
    let opened = handle.opener().open_path(path, None::<&str>);
    opened.map_err(|error| Failure::unexpected(error).into())
}

/// From now on the window is told what happens, until it or the node is gone.
#[tauri::command]
pub async fn subscribe(app: State<'_, App>, channel: Channel<NewsBatch>) -> Answer<()> {
    let client = app.client().await?;
    let client = client.in_scope(kukuri_node::client::Scope::Circle);
    let events = client.subscribe_all().await?;
    let named = app.page_requests();
    let openings = app.openings();
    tauri::async_runtime::spawn(news::run(client, events, named, openings, channel));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::may_open;

    #[test]
    fn only_web_addresses_and_phone_numbers_are_opened() {
        for address in [
            "https://www.example.org/",
            "tel:0312345678",
            "tel:+819012345678",
        ] {
            assert!(may_open(address), "{address}");
        }
        for address in [
            "tel:",
            "tel:*21*1#",
            "tel:1 --help",
            "file:///notes.txt",
            "example.org",
        ] {
            assert!(!may_open(address), "{address}");
        }
    }
}
