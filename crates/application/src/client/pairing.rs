//! Pairing, which adds a new device to the user's account: the parts that need a running node.
//!
//! The *provider* is the device that already has the account, and the *guest* is the new one. `provider` makes a
//! ticket, waits for the guest and admits it. [`wait_for_topics`] then waits until the guest has the user's topics. The
//! guest's side is in `use_cases::devices::pairing`.
//!
//! The account's key travels over the pairing link and in no other way. It must never be sent before the guest is on
//! the list of the user's devices. The guest gets neither access to a private topic nor a member key before it has
//! confirmed the pairing.

mod provider;
#[cfg(test)]
mod tests;

use std::time::Duration;

use kukuri_domain::{PeerId, TopicName};
use tokio::time::{Instant, sleep};

use super::Client;
use crate::{
    Code, Failure,
    catalogue::problems::OperationProblem,
    use_cases::{context::Local, maintenance::operations::Progress},
    views::{DeviceKind, OperationKind, OperationResult, PairingOffer, Step},
};

pub use provider::{Provider, TicketRoute};

/// How long a new device is given to get its topics. The rest follows whenever both nodes run.
const TOPICS_WITHIN: Duration = Duration::from_secs(60);

/// How often the new device's topics are counted meanwhile.
const POLL_EVERY: Duration = Duration::from_millis(200);

impl Local {
    /// Makes a pairing ticket, and starts the background operation that waits for a guest to use it.
    pub(super) async fn start_pairing(
        &self,
        kind: DeviceKind,
        route: TicketRoute,
    ) -> Result<PairingOffer, Failure> {
        let node = self.node()?;
        let services = &node.services;
        let ports = services.profile.as_deref().zip(services.pairing.as_deref());
        let (profile, link) = ports.ok_or(OperationProblem::ThrowAwayProfile)?;
        let provider = Provider::start(self.client(), profile, link, kind).await?;
        let ticket = provider.ticket().to_owned();
        let expires_at = provider.expires_at();
        let work = |progress| async move {
            let peer_id = provider.run(route, &progress).await?;
            Ok(OperationResult::Pairing { peer_id })
        };
        let operation = node
            .stored
            .operations
            .start(OperationKind::Pairing, work)?
            .id;
        Ok(PairingOffer {
            operation,
            ticket,
            expires_at,
        })
    }
}

/// Waits until the device `peer` has all topics of its person, for at most a minute or until `progress`
/// is cancelled. Returns whether it has all.
///
/// # Errors
/// Those of [`Client::own_devices`].
pub async fn wait_for_topics(
    client: &Client,
    peer: PeerId,
    progress: &Progress,
) -> Result<bool, Failure> {
    let until = Instant::now() + TOPICS_WITHIN;
    progress.set(Step::Topics, 0, 0);
    let polling = async {
        loop {
            let own = client.own_devices().await?;
            // The number of the user's topics that the device has yet to join, or `None` while that is unknown.
            let lacks = match own.devices.iter().find(|device| device.peer_id == peer) {
                // Until its first sync, this device does not know what it lacks.
                Some(device) if device.is_this && !has_synced(client).await? => None,
                device => device.and_then(|device| device.lacks),
            };
            if lacks == Some(0) || Instant::now() > until {
                return Ok(lacks == Some(0));
            }
            let here = own.topics.saturating_sub(lacks.unwrap_or(own.topics));
            progress.set(Step::Topics, here, own.topics);
            sleep(POLL_EVERY).await;
        }
    };
    match progress.unless_cancelled(polling).await {
        Err(failure) if failure.code == Code::Interrupted => Ok(false),
        polled => polled,
    }
}

/// Whether the private topic through which the user's devices sync is up to date with at least one other device.
async fn has_synced(client: &Client) -> Result<bool, Failure> {
    let shared = client.topic(TopicName::of_devices()).await?;
    // `complete_with` counts the members that hold the same events. `None` compares as less than any count.
    Ok(shared.complete_with > Some(0))
}
