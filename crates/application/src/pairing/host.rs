//! The side of the device that is the person already.

use std::time::Duration;

use kukuri_domain::{
    PeerId, SignedEvent, UnixMs, limits::PAIRING_ADDRESSES_MAX, roster::PairingTicket,
    wire::PairingReply,
};
use tokio::time::timeout;
use zeroize::Zeroizing;

use crate::{
    catalogue::problems::PairingProblem,
    client::{Client, best_addresses},
    failure::{Code, Failure},
    keys::{load_identity, random_secret},
    operations::Progress,
    ports::{PairingGuest, PairingLink, PairingListener, ProfileFiles, SecretBytes},
    views::{Loss, Step},
};

/// How long a ticket is valid.
const VALID_FOR: Duration = Duration::from_secs(10 * 60);

/// A device that waits for another one of its person.
pub struct Host {
    client: Client,
    identity: SecretBytes,
    listener: Box<dyn PairingListener>,
    ticket: PairingTicket,
    text: Zeroizing<String>,
}

impl Host {
    /// Opens the vault and an endpoint, and makes a ticket. `client` belongs to the profile's node.
    ///
    /// # Errors
    /// [`Failure`]; [`Code::Refused`] if only another device can add one.
    pub async fn start(
        client: Client,
        profile: &dyn ProfileFiles,
        link: &dyn PairingLink,
    ) -> Result<Self, Failure> {
        if !client.own_devices().await?.can_add {
            return Err(PairingProblem::OnlyFirstDeviceAdds.into());
        }
        let identity = load_identity(profile.vault()?.as_ref()).await?;
        let secret = random_secret().map_err(|error| Failure::from(&error))?;
        let listener = link.listen().await?;
        let mut host = listener.address().await;
        let is_on_loopback = link.is_on_loopback();
        host.addresses = best_addresses(host.addresses, is_on_loopback, PAIRING_ADDRESSES_MAX);
        let ticket = PairingTicket {
            secret: Zeroizing::new(*secret.expose()),
            host,
            until: client.now().secs() + VALID_FOR.as_secs(),
        };
        let text = match ticket.host.addresses.is_empty() {
            true => Err(PairingProblem::NoAddress.into()),
            false => ticket.encode(is_on_loopback).map_err(Failure::from),
        };
        if text.is_err() {
            listener.close().await;
        }
        Ok(Self {
            text: text?,
            client,
            identity,
            listener,
            ticket,
        })
    }

    /// The ticket. The first device that uses it becomes this person.
    pub fn ticket(&self) -> &str {
        &self.text
    }

    /// When the ticket expires.
    pub fn expires_at(&self) -> UnixMs {
        UnixMs(self.ticket.until * 1_000)
    }

    /// Waits for a device with the ticket, and adds it. Cancelling `progress` ends only the wait.
    ///
    /// # Errors
    /// [`Failure`]; then the device is in no private topic. [`Code::Network`] when the ticket expires.
    pub async fn run(self, progress: &Progress) -> Result<PeerId, Failure> {
        let accepting = async {
            let accepted = timeout(VALID_FOR, self.listener.accept(&self.ticket)).await;
            Ok(accepted.map_err(|_elapsed| PairingProblem::NoDeviceCame)??)
        };
        let added = match progress.unless_cancelled(accepting).await {
            Ok(guest) => {
                progress.set(Step::Adding, 0, 0);
                self.add(guest).await
            }
            Err(failure) => Err(failure),
        };
        self.listener.close().await;
        added
    }

    async fn add(&self, guest: Box<dyn PairingGuest>) -> Result<PeerId, Failure> {
        let peer = guest.peer();
        let Err(failure) = self.admit(guest).await else {
            tracing::info!(peer = %peer.short(), "a device was added");
            return Ok(peer);
        };
        // The guest may be in some topics by now, and may have the identity. It must read nothing.
        match self.client.remove_device(peer, Loss::default()).await {
            Err(error) if error.code != Code::NotFound => Err(error),
            _ => Err(failure),
        }
    }

    async fn admit(&self, guest: Box<dyn PairingGuest>) -> Result<(), Failure> {
        let admission = self.client.add_device(guest.device(), guest.peer()).await?;
        let statements = admission.statements.iter().map(SignedEvent::to_wire);
        let reply = PairingReply {
            identity: *self.identity.expose(),
            statements: statements.collect(),
            peer: self.client.peer_id(),
            addresses: admission.addresses,
        };
        let replied = guest.reply(reply).await;
        replied.map_err(|error| {
            let cause = error.to_string();
            PairingProblem::GuestBrokeOff { cause }.into()
        })
    }
}
