//! The requests that start and follow long operations, and those about automatic backups.

use kukuri_domain::TopicName;
use zeroize::Zeroizing;

use super::{Client, Local, Way, pairing};
use crate::{
    catalogue::{failure::Failure, problems::OperationProblem},
    use_cases::{
        backup::{self, Schedule},
        keys::check_new_passphrase,
    },
    views::{
        AutoBackupView, BackupView, DeviceKind, OperationKind, OperationResult, OperationView,
        PairingOffer,
    },
};

impl Client {
    /// Cancels the operations of a node in this process, and waits until they have finished.
    pub async fn stop_operations(&self) {
        if let Way::Local(Local::Running(node)) = &self.way {
            node.operations.shutdown().await;
        }
    }
}

impl Local {
    pub(super) async fn start_backup(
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
        node.operations.start(OperationKind::Backup, work)
    }

    pub(super) async fn last_backup(&self) -> Result<Option<BackupView>, Failure> {
        let profile = self.node()?.services.profile.as_ref();
        Ok(profile.and_then(|profile| profile.last_backup()))
    }

    pub(super) async fn auto_backups(&self) -> Result<Option<AutoBackupView>, Failure> {
        match &self.node()?.backups {
            Some(schedule) => schedule.backups.view(),
            None => Ok(None),
        }
    }

    pub(super) async fn unsaved_topics(&self) -> Result<Vec<TopicName>, Failure> {
        match &self.node()?.backups {
            Some(schedule) => schedule.backups.list_unsaved().await,
            None => Ok(Vec::new()),
        }
    }

    pub(super) async fn decline_backups(&self) -> Result<(), Failure> {
        self.schedule()?.backups.decline()
    }

    pub(super) async fn start_auto_backups(
        &self,
        folder: &str,
        passphrase: Zeroizing<String>,
    ) -> Result<AutoBackupView, Failure> {
        let schedule = self.schedule()?;
        check_new_passphrase(&passphrase)?;
        let passphrase = move || Ok(Zeroizing::new(passphrase.as_bytes().to_vec()));
        let switched = schedule.backups.switch_on(folder, passphrase).await;
        schedule.reload();
        Ok(schedule.backups.view_after(&switched?))
    }

    pub(super) async fn stop_auto_backups(&self) -> Result<(), Failure> {
        let schedule = self.schedule()?;
        let switched = schedule.backups.switch_off().await;
        schedule.reload();
        switched.map(drop)
    }

    pub(super) async fn reload_auto_backups(&self) -> Result<(), Failure> {
        self.schedule().map(Schedule::reload)
    }

    fn schedule(&self) -> Result<&Schedule, Failure> {
        let schedule = self.node()?.backups.as_ref();
        Ok(schedule.ok_or(OperationProblem::ThrowAwayProfile)?)
    }

    pub(super) async fn start_pairing(&self, kind: DeviceKind) -> Result<PairingOffer, Failure> {
        let node = self.node()?;
        let services = &node.services;
        let ports = services.profile.as_deref().zip(services.pairing.as_deref());
        let (profile, link) = ports.ok_or(OperationProblem::ThrowAwayProfile)?;
        let host = pairing::Provider::start(self.client(), profile, link, kind).await?;
        let ticket = host.ticket().to_owned();
        let expires_at = host.expires_at();
        let work = |progress| async move {
            let peer_id = host.run(&progress).await?;
            Ok(OperationResult::Pairing { peer_id })
        };
        let operation = node.operations.start(OperationKind::Pairing, work)?.id;
        Ok(PairingOffer {
            operation,
            ticket,
            expires_at,
        })
    }

    pub(super) async fn operations(&self) -> Result<Vec<OperationView>, Failure> {
        Ok(self.node()?.operations.list())
    }

    pub(super) async fn operation_result(
        &self,
        id: u32,
    ) -> Result<Option<OperationResult>, Failure> {
        self.node()?.operations.result(id)
    }

    pub(super) async fn cancel_operation(&self, id: u32) -> Result<(), Failure> {
        self.node()?.operations.cancel(id)
    }
}
