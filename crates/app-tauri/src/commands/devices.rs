//! What the window may ask about the devices of its user, about backups and about owner keys.
//!
//! Must never replace a file, and never keep a passphrase.

use std::path::PathBuf;

use kukuri_application::{
    catalogue::problems::UserFileProblem,
    client::OwnerAct,
    views::{Loss, OpenedBackupView, ProgressView},
};
use kukuri_bridge::{AppError, start::AppState};
use kukuri_domain::{AuthorId, PeerId, TopicRef};
use kukuri_node::home::in_home_folder;
use kukuri_window::forms::{BackupsView, FilePurpose, OwnerKeyView};
use tauri::{AppHandle, Manager as _, State, WebviewWindow};

use super::Answer;
use crate::{app::App, chooser};

/// Becomes the person on another device, by its ticket, at the first start.
#[tauri::command]
pub async fn accept_pairing(app: State<'_, App>, ticket: String) -> Answer<AppState> {
    app.accept_pairing(ticket).await
}

/// Pairs this used profile again, by the ticket of another device of the same person.
#[tauri::command]
pub async fn pair_again(app: State<'_, App>, ticket: String) -> Answer<()> {
    app.pair_again(ticket).await
}

/// Deletes the profile and its secrets from this device. Returns the paths that stay.
#[tauri::command]
pub async fn erase_profile(app: State<'_, App>) -> Answer<Vec<String>> {
    app.erase().await
}

/// Erases a profile whose passphrase is forgotten, and starts the program again.
#[tauri::command]
pub async fn start_over(app: State<'_, App>, handle: AppHandle) -> Answer<()> {
    app.start_over().await?;
    handle.exit(0);
    Ok(())
}

/// How far the backup is that is being opened, or the pairing, at the first start.
#[tauri::command]
pub fn setup_progress(app: State<'_, App>) -> Answer<ProgressView> {
    Ok(app.setup().get())
}

/// Cancels either.
#[tauri::command]
pub fn cancel_setup(app: State<'_, App>) -> Answer<()> {
    app.setup().cancel();
    Ok(())
}

/// The last backup, and a place for the next one.
#[tauri::command(async)]
pub fn backups(app: State<'_, App>, handle: AppHandle) -> Answer<BackupsView> {
    let folder = documents(&handle);
    let names = (1..).map(|n| match n {
        1 => "kukuri.backup".to_owned(),
        n => format!("kukuri-{n}.backup"),
    });
    let mut files = names.map(|name| folder.join(name));
    let free = files.find(|file| file.symlink_metadata().is_err());
    Ok(BackupsView {
        last: app.home.last_backup(),
        suggested: free.unwrap_or_default().display().to_string(),
    })
}

/// Where a backup is unless somebody chooses another place.
fn documents(handle: &AppHandle) -> PathBuf {
    let paths = handle.path();
    let folder = paths.document_dir().or_else(|_| paths.home_dir());
    folder.unwrap_or_default()
}

/// Shows the system's dialog for a file. Returns its path, or nothing if somebody closes it.
#[tauri::command]
pub async fn choose_file(
    window: WebviewWindow,
    title: String,
    purpose: FilePurpose,
    suggested: String,
) -> Answer<Option<String>> {
    let suggested = match suggested.trim() {
        "" => documents(window.app_handle()),
        typed => in_home_folder(typed.as_ref()),
    };
    let chosen = chooser::choose(window, title, purpose, suggested).await?;
    let as_text = |file: PathBuf| {
        file.into_os_string().into_string().map_err(|file| {
            let file = file.display().to_string();
            AppError::of(UserFileProblem::FileNameNotText { file })
        })
    };
    chosen.map(as_text).transpose()
}

/// Opens a backup at the first start. Nothing changes yet.
#[tauri::command]
pub async fn open_backup(
    app: State<'_, App>,
    file: String,
    passphrase: String,
) -> Answer<OpenedBackupView> {
    app.open_backup(&file, passphrase).await
}

/// Brings back the profile of the opened backup. The lost devices are removed.
#[tauri::command]
pub async fn restore_backup(
    app: State<'_, App>,
    lost: Vec<PeerId>,
    loss: Loss,
) -> Answer<AppState> {
    app.restore_backup(&lost, loss).await
}

/// Where the owner keys of this person's topics are.
#[tauri::command]
pub async fn owner_keys(app: State<'_, App>) -> Answer<Vec<OwnerKeyView>> {
    app.owner_keys().await
}

/// Moves the owner key of a topic into a new file.
#[tauri::command]
pub async fn move_owner_key(
    app: State<'_, App>,
    topic: TopicRef,
    file: String,
    passphrase: String,
) -> Answer<()> {
    app.move_owner_key(&topic, &file, passphrase).await
}

/// Names or removes an admin with the owner key in a file.
#[tauri::command]
pub async fn use_owner_key(
    app: State<'_, App>,
    topic: TopicRef,
    file: String,
    passphrase: String,
    act: OwnerAct,
    person: AuthorId,
) -> Answer<()> {
    app.use_owner_key(&topic, &file, passphrase, act, person)
        .await
}
