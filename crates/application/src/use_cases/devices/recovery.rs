//! Shuts a lost or stolen device out of its person's private topics (ADR 0060, ADR 0076, ADR 0108, ADR 0120).
//!
//! A thief has the person's account key, so he can sign in their name. He may also have their *member keys*, each of
//! which gives devices access to one private topic, and the *owner keys* of the topics that they founded. A member key
//! can be replaced. An owner key cannot, so its topic must be *recreated*: the owner founds a new one in its place.
//!
//! **What a thief can write may stop a node. It never makes one go on, and never puts anything into the new topic.** He
//! chooses the author and the time of what he writes, so neither proves anything.
//!
//! 1. The user removes the device. `devices` takes a snapshot of the user's own topics (`devices::report`), and removes
//!    the lost device from every private topic. A theft also ends the sync between her devices until she pairs each
//!    of them again (`devices::check`), and the sessions of their browsers (`sign_out`).
//! 2. The `checklist` says what each topic still needs, who came in lately, and which members know of the removal.
//!    Other people's nodes warn of topics that the device is `still_in`, and of two devices that have removed each
//!    other (`disputes`).
//! 3. The device on which the user reported the theft replaces the stolen member keys (`new_keys`).
//! 4. If the thief has a topic's owner key, the owner recreates the topic (`recreating`), with the key-value entries of
//!    the snapshot (`copying`).
//! 5. The old topic gets a *notice*, an entry that says that it was recreated. The new one gets an *offer*, an entry
//!    that names the old one (`notices`). Each device saves the notice (`record`).
//! 6. On each device, each member *moves* to the new topic and copies their own entries there, or stays in the old one
//!    (`moving`).
//!
//! Meanwhile the other use cases ask where a thief can read (`thefts`). The `gate` keeps invites and requests for a
//! direct message out of those topics, `mailbox_holds` keeps their posts off the relays, and `deletions` keeps the
//! thief from erasing messages.
//!
//! Some checks in these modules depend on a `Safeguard`. Those are always on, except in simulations.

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
mod sign_out;
mod still_in;
#[cfg(test)]
mod tests;
mod thefts;
mod views;

use std::sync::Arc;

use kukuri_domain::PeerId;
use tokio::sync::{Mutex, Notify};

use crate::{
    Failure,
    engine::{Engine, Ports},
    use_cases::{
        devices::{Devices, Reports, browsers::Browsers},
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
    browsers: Option<Arc<Browsers>>,
    /// Held while keys are replaced or a topic is recreated, so that neither happens twice.
    replacing: Arc<Mutex<()>>,
    /// Held while topics are renamed, stopped or started again.
    moving: Arc<Mutex<()>>,
    /// Wakes `follow_moves`.
    moves_changed: Arc<Notify>,
}

impl Recovery {
    pub(crate) fn new(
        engine: Engine,
        ports: Ports,
        devices: Devices,
        files: Option<Arc<Files>>,
        browsers: Option<Arc<Browsers>>,
    ) -> Self {
        Self {
            engine,
            ports,
            devices,
            files,
            browsers,
            replacing: Arc::default(),
            moving: Arc::default(),
            moves_changed: Arc::default(),
        }
    }

    /// Runs the sync between the user's devices, and `catch_up` after each of its passes, until the future is dropped.
    pub(crate) async fn run_device_sync(self) {
        self.devices.run(|| self.catch_up()).await;
    }

    /// Removes a device at the user's request.
    async fn remove_device(
        &self,
        peer_id: PeerId,
        loss: Loss,
    ) -> Result<DeviceRemovedView, Failure> {
        // Unless the user says that nobody can get into the device, assume a theft, and take the snapshots first.
        if !loss.is_wiped {
            self.reports()
                .record_theft(&self.devices.find_at(peer_id).await?)
                .await?;
        }
        let removed = self.devices.remove(peer_id, loss).await?;
        // Do this now, not in the next sync: a node that a command started for this request stops right after it.
        self.follow_checklist().await?;
        Ok(removed)
    }

    /// Does what is due of steps 2 and 3 in this module's header. Returns `false` if it needs a retry.
    async fn catch_up(&self) -> bool {
        let followed = self.follow_checklist().await;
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
