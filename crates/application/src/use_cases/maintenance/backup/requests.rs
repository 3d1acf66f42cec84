//! The requests with which front ends start or check a backup on a running node, and show or change its automatic backups.
//!
//! A backup by hand runs as a long operation (`operations`), so the request returns at once and progress follows as
//! events.

use kukuri_domain::TopicName;
use zeroize::Zeroizing;

use super::Schedule;
use crate::{
    Failure,
    catalogue::problems::OperationProblem,
    use_cases::{account::keys::check_new_passphrase, context::Local, maintenance::backup},
    views::{AutoBackupView, BackupView, OperationKind, OperationResult, OperationView},
};

impl Local {
    pub(crate) async fn start_backup(
        &self,
        file: &str,
        passphrase: Zeroizing<String>,
        all_files: bool,
    ) -> Result<OperationView, Failure> {
        let node = self.node()?;
        let services = &node.services;
        let ports = services.profile.clone().zip(services.archives.as_ref());
        let (profile, archives) = ports.ok_or(OperationProblem::ThrowAwayProfile)?;
        check_new_passphrase(&passphrase)?;
        let archive = archives.create(file, &passphrase)?;
        archive.check()?;
        let clock = node.stored.clock.clone();
        let options = backup::Options {
            all_files,
            ..backup::Options::default()
        };
        let work = |progress| async move {
            let backup = backup::make(profile, archive, options, clock, &progress).await?;
            Ok(OperationResult::Backup { backup })
        };
        node.stored.operations.start(OperationKind::Backup, work)
    }

    pub(crate) async fn start_backup_check(
        &self,
        file: &str,
        passphrase: Zeroizing<String>,
    ) -> Result<OperationView, Failure> {
        let node = self.node()?;
        let services = &node.services;
        let ports = services.profile.clone().zip(services.archives.as_ref());
        let (profile, archives) = ports.ok_or(OperationProblem::ThrowAwayProfile)?;
        let archive = archives.open(file, &passphrase)?;
        let clock = node.stored.clock.clone();
        let work = |progress| async move {
            let backup = backup::check(profile, archive, clock, &progress).await?;
            Ok(OperationResult::BackupCheck { backup })
        };
        node.stored.operations.start(OperationKind::Backup, work)
    }

    pub(crate) async fn show_last_backup(&self) -> Result<Option<BackupView>, Failure> {
        let profile = self.node()?.services.profile.as_ref();
        Ok(profile.and_then(|profile| profile.last_backup()))
    }

    pub(crate) async fn show_auto_backups(&self) -> Result<Option<AutoBackupView>, Failure> {
        match &self.node()?.backups {
            Some(schedule) => schedule.backups.view(),
            None => Ok(None),
        }
    }

    pub(crate) async fn list_unsaved_topics(&self) -> Result<Vec<TopicName>, Failure> {
        match &self.node()?.backups {
            Some(schedule) => schedule.backups.list_unsaved().await,
            None => Ok(Vec::new()),
        }
    }

    /// Records that the user wants no backup, which ends the warnings about a missing one.
    pub(crate) async fn decline_backups(&self) -> Result<(), Failure> {
        self.schedule()?.backups.decline()
    }

    pub(crate) async fn start_auto_backups(
        &self,
        folder: &str,
        passphrase: Zeroizing<String>,
    ) -> Result<AutoBackupView, Failure> {
        let schedule = self.schedule()?;
        let passphrase = move || Ok((Zeroizing::new(passphrase.as_bytes().to_vec()), None));
        let switched = schedule.backups.switch_on(folder, passphrase).await;
        schedule.reload();
        Ok(schedule.backups.view_after(&switched?))
    }

    pub(crate) async fn stop_auto_backups(&self) -> Result<(), Failure> {
        let schedule = self.schedule()?;
        let switched = schedule.backups.switch_off().await;
        schedule.reload();
        switched.map(drop)
    }

    pub(crate) async fn reload_auto_backups(&self) -> Result<(), Failure> {
        self.schedule().map(Schedule::reload)
    }

    /// Returns the task that makes automatic backups. A temporary profile has none.
    fn schedule(&self) -> Result<&Schedule, Failure> {
        let schedule = self.node()?.backups.as_ref();
        Ok(schedule.ok_or(OperationProblem::ThrowAwayProfile)?)
    }
}
