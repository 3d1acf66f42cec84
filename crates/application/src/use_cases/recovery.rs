//! What happens after a device is lost or stolen (ADR 0060, ADR 0076).
//!
//! **What a thief can write may stop a node. It never makes one go on, and never puts anything into the new topic.**
//! He chooses the author and the time of what he writes, so neither counts.
//!
//! 1. The user removes the device. `devices` records what this one has (`devices::report`), and puts the lost one
//!    out of every topic.
//! 2. The `checklist` says what each topic needs, and who has heard. Other people's nodes notice where the device is
//!    `still_in`, and where its removal has crossed another (`disputes`).
//! 3. The device on which the user reported the theft replaces the stolen member keys (`new_keys`).
//! 4. If the thief has a topic's owner key, the owner *recreates* the topic (`recreating`), with what she had at the
//!    report (`copying`).
//! 5. The old topic gets a notice, and the new one an offer (`notices`). Each device keeps the notice (`record`).
//! 6. Each member *moves* to the new topic and brings their own values, or stays (`moving`).
//!
//! Meanwhile the other use cases ask where a thief can read (`thefts`): the `gate` for what is sealed to an identity,
//! and the `mailbox_holds` for posts. His `deletions` erase nothing.

mod all_clear;
mod checklist;
mod copying;
mod deletions;
mod disputes;
mod gate;
mod mailbox_holds;
mod moving;
mod new_keys;
mod notices;
mod record;
mod recreating;
mod requests;
mod still_in;
#[cfg(test)]
mod tests;
mod thefts;
mod views;

use std::sync::Arc;

use kukuri_domain::PeerId;
use tokio::sync::Mutex;

use crate::{
    Failure,
    engine::{Engine, Ports},
    use_cases::{
        devices::{Devices, Reports},
        files::Files,
    },
    views::{DeviceRemovedView, Loss},
};
pub(crate) use gate::Gate;
pub(crate) use mailbox_holds::{MailboxHolds, is_notice, is_warning};
use notices::Notices;
pub(crate) use thefts::Thefts;

/// Recovers from the loss of a device, this person's or another member's. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Recovery {
    engine: Engine,
    ports: Ports,
    pub(crate) devices: Devices,
    files: Option<Arc<Files>>,
    /// Held while keys are replaced or a topic is recreated, so that neither happens twice.
    replacing: Arc<Mutex<()>>,
    /// Held while topics are renamed, stopped or started again.
    moving: Arc<Mutex<()>>,
}

impl Recovery {
    pub(crate) fn new(
        engine: Engine,
        ports: Ports,
        devices: Devices,
        files: Option<Arc<Files>>,
    ) -> Self {
        Self {
            engine,
            ports,
            devices,
            files,
            replacing: Arc::default(),
            moving: Arc::default(),
        }
    }

    /// Runs the sync between the devices, and catches up after each pass, until the future is dropped.
    pub(crate) async fn run_device_sync(self) {
        self.devices.run(|| self.catch_up()).await;
    }

    /// Removes a device at the user's request.
    async fn remove_device(
        &self,
        peer_id: PeerId,
        loss: Loss,
    ) -> Result<DeviceRemovedView, Failure> {
        if !loss.is_wiped {
            self.reports()
                .record_theft(&self.devices.find_at(peer_id).await?)
                .await?;
        }
        let removed = self.devices.remove(peer_id, loss).await?;
        // Do this now, not in the next sync: a node that a command started for this request stops right after it.
        Box::pin(self.follow_checklist()).await?;
        Ok(removed)
    }

    /// Does what is due of steps 2 and 3 in this module's header. Returns `false` if it needs a retry.
    async fn catch_up(&self) -> bool {
        let followed = Box::pin(self.follow_checklist()).await;
        if let Err(failure) = &followed {
            tracing::info!(why = %failure.in_one_line(), "failed to follow the checklist");
        }
        self.try_to_replace_keys().await && followed.is_ok()
    }

    fn reports(&self) -> Reports<'_> {
        Reports {
            store: self.ports.store.as_ref(),
            book: self.ports.book.as_ref(),
            me: self.ports.identity.author(),
            now: self.ports.clock.now().unix,
        }
    }

    fn notices(&self) -> Notices<'_> {
        Notices {
            store: self.ports.store.as_ref(),
            book: self.ports.book.as_ref(),
        }
    }
}
