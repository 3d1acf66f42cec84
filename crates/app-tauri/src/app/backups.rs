//! Backups, as far as the window makes them, and the way back at the first start.
//!
//! Must never replace a profile that was used, and never two things at a time.

use std::sync::{MutexGuard, PoisonError};

use kukuri_application::views::{BackupView, OpenedBackupView};
use kukuri_domain::PeerId;
use kukuri_infra_keyring::{Passphrase, PassphraseSource};
use kukuri_node::home::in_home_folder;
use kukuri_wiring::backup::{self, Progress, Restoring, Target};

use super::{App, AppState, keys};
use crate::{commands::devices::BackupProgress, error::AppError};

impl App {
    /// Makes a backup in a new file.
    ///
    /// # Errors
    /// When the passphrase is too short, the file is there already, or one of them cannot be written.
    pub async fn make_backup(
        &self,
        file: &str,
        passphrase: String,
    ) -> Result<BackupView, AppError> {
        let passphrase = keys::new_passphrase(passphrase)?;
        let target = Target {
            file: in_home_folder(file.trim().as_ref()),
            may_replace: false,
        };
        if kukuri_wiring::user_file::is_occupied(&target.file) {
            return Err(backup::is_there(&target.file).into());
        }
        let progress = self.begin_work()?;
        let source = PassphraseSource::Given(passphrase);
        let made = backup::make(&self.place()?, target, source, progress).await;
        self.end_work();
        Ok(made?)
    }

    /// How far the work is.
    pub fn backup_progress(&self) -> Option<BackupProgress> {
        let (stage, percent) = self.work().as_ref()?.now();
        let step = stage.into();
        Some(BackupProgress { step, percent })
    }

    /// Asks the work to end.
    pub fn stop_backup(&self) {
        if let Some(progress) = self.work().as_ref() {
            progress.stop();
        }
    }

    /// Opens a backup for a profile that nobody has begun to use.
    ///
    /// # Errors
    /// When the profile is in use, or the file does not open; then nothing has changed.
    pub async fn open_backup(
        &self,
        file: &str,
        passphrase: String,
    ) -> Result<OpenedBackupView, AppError> {
        self.refuse_begun(&self.client().await?).await?;
        let file = in_home_folder(file.trim().as_ref());
        // No passphrase fits a file that is no backup.
        backup::check_file(&file)?;
        let passphrase = Passphrase::new(passphrase).map_err(|_| keys::wrong_passphrase())?;
        let source = PassphraseSource::Given(passphrase);
        let mut kept = self.restoring.lock().await;
        // An earlier one lies in the same place.
        *kept = None;
        let progress = self.begin_work()?;
        let opened = Restoring::begin_over_unused(&self.place()?, &file, source, progress).await;
        self.end_work();
        let restoring = opened?;
        let view = restoring.view().await?;
        *kept = Some(restoring);
        Ok(view)
    }

    /// Brings back the profile of the opened backup.
    ///
    /// # Errors
    /// When none was opened, or a file cannot be written. The profile opens again in any case.
    pub async fn restore_backup(&self, lost: &[PeerId]) -> Result<AppState, AppError> {
        let restoring = self.restoring.lock().await.take();
        let restoring = restoring.ok_or_else(|| AppError::new("usage", "no backup is open"))?;
        let devices = restoring.devices().await?.into_iter();
        let lost: Vec<_> = devices.filter(|one| lost.contains(&one.peer_id)).collect();
        self.change_unused(async |_| restoring.finish(&lost).await.map(drop))
            .await
    }

    fn work(&self) -> MutexGuard<'_, Option<Progress>> {
        self.working.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn begin_work(&self) -> Result<Progress, AppError> {
        let mut work = self.work();
        if work.is_some() {
            return Err(AppError::new("busy", "another backup is being made"));
        }
        Ok(work.insert(Progress::default()).clone())
    }

    fn end_work(&self) {
        *self.work() = None;
    }
}
