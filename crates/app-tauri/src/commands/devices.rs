//! What the window may ask about the devices of its user, about backups and about owner keys.
//!
//! Must never replace a file, and never keep a passphrase.

use std::path::PathBuf;

use kukuri_application::views::{BackupView, OpenedBackupView};
use kukuri_domain::{AuthorId, PeerId, TopicRef};
use kukuri_node::home::in_home_folder;
use kukuri_wiring::backup::Stage;
use serde::Serialize;
use tauri::{AppHandle, Manager as _, State, WebviewWindow};

use super::Answer;
use crate::{
    app::{App, AppState, BackupLacks, OwnerAct, OwnerKeyView},
    chooser::{self, FilePurpose},
    error::AppError,
};

/// What is known about backups of this profile.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BackupsView {
    /// The last one that was made here, or from which the profile came.
    pub last: Option<BackupView>,
    /// A place for the next one.
    pub suggested: String,
}

/// How far a backup is.
#[derive(Debug, Clone, Copy, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BackupProgress {
    /// What is being done.
    pub step: BackupStep,
    /// How much of it is done, in percent.
    pub percent: u64,
}

/// The steps of a backup.
#[derive(Debug, Clone, Copy, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum BackupStep {
    /// It begins.
    Waiting,
    /// The database is copied.
    Copying,
    /// The file is written.
    Writing,
    /// The file is read back.
    Checking,
    /// The database comes out of the file.
    Restoring,
}

impl From<Stage> for BackupStep {
    fn from(stage: Stage) -> Self {
        match stage {
            Stage::Waiting => Self::Waiting,
            Stage::Copying => Self::Copying,
            Stage::Writing => Self::Writing,
            Stage::Checking => Self::Checking,
            Stage::Restoring => Self::Restoring,
        }
    }
}

/// A ticket for another device of this person.
#[derive(Clone, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PairingOffer {
    /// The text. The first device that uses it becomes this person.
    pub ticket: String,
    /// When it ends, in milliseconds since the Unix epoch.
    pub until: u64,
}

/// How far the pairing is at the first start.
#[derive(Debug, Clone, Copy, Serialize)]
#[serde(tag = "step", rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum PairingProgress {
    /// The other device is looked for.
    Looking,
    /// This is the same person, and the topics arrive.
    Topics {
        /// How many are here.
        here: u64,
        /// How many there are.
        all: u64,
    },
}

/// Makes a ticket with which another device becomes this person, for ten minutes.
#[tauri::command]
pub async fn offer_pairing(app: State<'_, App>) -> Answer<PairingOffer> {
    let (ticket, until) = app.offer_pairing().await?;
    Ok(PairingOffer {
        ticket: ticket.to_string(),
        until: until.0,
    })
}

/// Waits until a device has used the ticket and is this person. Returns which one.
#[tauri::command]
pub async fn pair(app: State<'_, App>) -> Answer<PeerId> {
    app.pair().await
}

/// Ends the ticket, or the search for the other device.
#[tauri::command]
pub async fn stop_pairing(app: State<'_, App>) -> Answer<()> {
    app.stop_pairing().await;
    Ok(())
}

/// Becomes the person on another device, by its ticket, at the first start.
#[tauri::command]
pub async fn accept_pairing(app: State<'_, App>, ticket: String) -> Answer<AppState> {
    app.accept_pairing(ticket).await
}

/// How far that is.
#[tauri::command]
pub fn pairing_progress(app: State<'_, App>) -> Answer<PairingProgress> {
    Ok(app.pairing_progress())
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
            let message = format!("{} has a name that is no text", file.display());
            AppError::new("usage", message)
        })
    };
    chosen.map(as_text).transpose()
}

/// Puts the whole profile into a new file, which this passphrase seals, and reads the file back.
#[tauri::command]
pub async fn make_backup(
    app: State<'_, App>,
    file: String,
    passphrase: String,
) -> Answer<BackupView> {
    app.make_backup(&file, passphrase).await
}

/// How far the backup is that is being made or opened; none if there is no such.
#[tauri::command]
pub fn backup_progress(app: State<'_, App>) -> Answer<Option<BackupProgress>> {
    Ok(app.backup_progress())
}

/// Gives up the backup that is being made or opened.
#[tauri::command]
pub fn stop_backup(app: State<'_, App>) -> Answer<()> {
    app.stop_backup();
    Ok(())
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

/// Brings back the profile of the opened backup. The lost devices are shut out.
#[tauri::command]
pub async fn restore_backup(app: State<'_, App>, lost: Vec<PeerId>) -> Answer<AppState> {
    app.restore_backup(&lost).await
}

/// What came after the last backup; nothing if there is no backup.
#[tauri::command]
pub async fn backup_lacks(app: State<'_, App>) -> Answer<BackupLacks> {
    app.backup_lacks().await
}

/// Where the owner keys of this person's topics are.
#[tauri::command]
pub async fn owner_keys(app: State<'_, App>) -> Answer<Vec<OwnerKeyView>> {
    app.owner_keys().await
}

/// Moves the owner key of a topic into a new file.
#[tauri::command]
pub async fn move_owner_key(app: State<'_, App>, topic: TopicRef, file: String) -> Answer<()> {
    app.move_owner_key(&topic, &file).await
}

/// Names or removes an admin with the owner key in a file.
#[tauri::command]
pub async fn use_owner_key(
    app: State<'_, App>,
    topic: TopicRef,
    file: String,
    act: OwnerAct,
    person: AuthorId,
) -> Answer<()> {
    app.use_owner_key(&topic, &file, act, person).await
}
