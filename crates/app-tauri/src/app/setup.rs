//! The two ways to an existing person at the first start, a backup or another device, and pairing again.
//!
//! They run while the profile has no node, so they are no requests. Must never replace a profile that
//! was used.

use std::sync::Arc;

use kukuri_application::{
    backup::{Archives as _, Replace, Restore},
    catalogue::problems::BackupProblem,
    operations::Progress,
    pairing,
    ports::Clock as _,
    views::{Loss, OpenedBackupView, OperationKind},
};
use kukuri_bridge::{AppError, start::AppState};
use kukuri_domain::PeerId;
use kukuri_node::{Client, Failure, platform::SystemClock};
use kukuri_wiring::{archive::BackupFiles, start::pairing_link};
use parking_lot::MutexGuard;
use zeroize::Zeroizing;

use super::App;

impl App {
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
        let files = BackupFiles(self.home.clone());
        let file = file.trim().to_owned();
        let passphrase = Zeroizing::new(passphrase);
        let archive = tokio::task::spawn_blocking(move || files.open(&file, &passphrase));
        let archive = archive.await.map_err(Failure::unexpected)??;
        let mut opened = self.restore.lock().await;
        // An earlier one is staged in the same file.
        *opened = None;
        let profile = Arc::new(self.place()?);
        let clock = Arc::new(SystemClock::start());
        let progress = self.begin_setup();
        let restore = Restore::open(profile, Replace::Unused, archive, clock, &progress).await?;
        Ok(opened.insert(restore).view().await?)
    }

    /// Restores the profile of the opened backup.
    ///
    /// # Errors
    /// When none was opened, or a file cannot be written. The profile opens again in any case.
    pub async fn restore_backup(&self, lost: &[PeerId], loss: Loss) -> Result<AppState, AppError> {
        let restore = self.restore.lock().await.take();
        let restore = restore.ok_or_else(|| AppError::of(BackupProblem::NoOpenBackup))?;
        let devices = restore.devices().await?.into_iter();
        let lost: Vec<_> = devices.filter(|one| lost.contains(&one.peer_id)).collect();
        self.change_unused(async |_| restore.finish(&lost, loss).await.map(drop))
            .await
    }

    /// Makes a profile that nobody has begun to use the person who made the ticket.
    ///
    /// # Errors
    /// When the text is no ticket, or nobody waits with it any more; then nothing has changed.
    pub async fn accept_pairing(&self, text: String) -> Result<AppState, AppError> {
        let text = Zeroizing::new(text);
        let clock = SystemClock::start();
        let link = pairing_link(&self.place()?.settings).await?;
        let ticket = pairing::parse_ticket(&text, &link, clock.now().unix)?;
        let progress = self.begin_setup();
        let accepted = self.change_unused(async |place| {
            // A backup that was opened before is staged in the same file.
            *self.restore.lock().await = None;
            pairing::accept(&place, Replace::Unused, &link, &ticket, &clock, &progress).await?;
            // The name and the topics are still on their way.
            if let Err(error) = self.begin().await {
                tracing::warn!(error = error.message, "failed to record the first start");
            }
            Ok(())
        });
        let state = accepted.await?;
        let AppState::Ready { .. } = state else {
            return Ok(state);
        };
        let client = self.client().await?;
        kukuri_application::client::pairing::wait_for_topics(&client, client.peer_id(), &progress)
            .await?;
        self.state(&client).await
    }

    /// Moves this used profile to the devices' topic of the device that made the ticket.
    ///
    /// # Errors
    /// When the text is no ticket of this person, nobody waits with it any more, or another process runs
    /// the node. The profile is open afterwards in any case.
    pub async fn pair_again(&self, text: String) -> Result<(), AppError> {
        let text = Zeroizing::new(text);
        let clock = SystemClock::start();
        let place = self.place()?;
        let progress = self.begin_setup();
        let link = pairing_link(&place.settings).await?;
        let ticket = pairing::parse_ticket(&text, &link, clock.now().unix)?;
        pairing::check_ticket(&place, Replace::Never, &ticket).await?;
        let paired = self.change_stopped(self.opened.lock().await, async |place| {
            pairing::accept(&place, Replace::Never, &link, &ticket, &clock, &progress).await
        });
        paired.await.map(drop)
    }

    /// The progress of the last backup that was opened, or of the last pairing.
    pub fn setup(&self) -> MutexGuard<'_, Progress> {
        self.setup.lock()
    }

    /// Cancels the setup before, and begins another.
    fn begin_setup(&self) -> Progress {
        let next = Progress::default();
        std::mem::replace(&mut *self.setup(), next.clone()).cancel();
        next
    }
}

/// Ends an open device ticket, which would outlive the window if the node does.
pub(super) async fn cancel_pairing(client: &Client) -> Result<(), Failure> {
    for operation in client.operations().await? {
        if operation.kind == OperationKind::Pairing {
            client.cancel_operation(operation.id).await?;
        }
    }
    Ok(())
}

#[cfg(test)]
pub(super) mod tests {
    use kukuri_application::{
        testing::eventually,
        views::{BackupView, DeviceKind, OperationResult},
    };

    use super::*;
    use crate::app::tests::app;

    async fn result(client: &Client, id: u32) -> OperationResult {
        let finished = async || client.operation_result(id).await.expect("it succeeds");
        eventually("the operation has finished", finished).await
    }

    /// Makes a backup as the page does.
    pub(in crate::app) async fn back_up(app: &App, file: &str) -> BackupView {
        let client = app.client().await.expect("it is open");
        let started = client
            .start_backup(file, "correct horse battery", false)
            .await;
        match result(&client, started.expect("it starts").id).await {
            OperationResult::Backup { backup } => backup,
            other => panic!("expected a backup: {other:?}"),
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn a_first_start_becomes_the_person_who_made_the_ticket() {
        let homes = [(); 2].map(|()| tempfile::tempdir().expect("a temporary folder"));
        let [laptop, phone] = homes.each_ref().map(|folder| app(folder, &[]));
        laptop.open().await.expect("it opens");
        let begun = laptop.finish_first_start("Mika", vec!["lobby".to_owned()]);
        begun.await.expect("it begins");
        let client = laptop.client().await.expect("it is open");
        phone.open().await.expect("it opens");

        let ended = client.start_pairing(None).await.expect("a ticket");
        cancel_pairing(&client).await.expect("it is cancelled");
        let failed = async || client.operation_result(ended.operation).await.err();
        eventually("the ticket has ended", failed).await;
        let refused = phone.accept_pairing(ended.ticket).await;
        assert_eq!(refused.expect_err("nobody waits").code, "network");

        let offer = client.start_pairing(None).await.expect("a ticket");
        let state = phone.accept_pairing(offer.ticket).await;
        let AppState::Ready { status, .. } = state.expect("it is Mika") else {
            panic!("expected the profile");
        };
        assert_eq!(status.author.pubkey, client.author());
        let peer_id = status.peer_id;
        let added = result(&client, offer.operation).await;
        assert_eq!(added, OperationResult::Pairing { peer_id });

        let offer = client.start_pairing(Some(DeviceKind::Full)).await;
        let ticket = offer.expect("a ticket").ticket;
        phone.pair_again(ticket).await.expect("it is paired again");
        let again = phone.client().await.expect("it is open");
        assert_eq!(again.peer_id(), peer_id);
        let is_full = async || {
            again
                .own_devices()
                .await
                .expect("a list")
                .can_add
                .then_some(())
        };
        eventually("the phone is a full device", is_full).await;
        phone.close().await;
        laptop.close().await;
    }
}
