//! Pairing adds a new device to the user's account. This is the side of the device that already has the account.
//!
//! 1. `start` opens an endpoint and makes a ticket, which the user carries to the new device, the *guest*.
//! 2. `run` waits for a guest that proves the ticket, and adds it to the user's devices. If the ticket was shown on a
//!    screen, anybody who saw it could be that guest. So the user must first allow the guest, after comparing three
//!    words that both devices show.
//! 3. The guest gets the account's key, and confirms. Only then does it get access to the private topics. A *full*
//!    device also gets the member keys, with which it can invite people and add further devices. A *limited* device
//!    never gets them.
//!
//! If a new guest breaks off before it has confirmed, it is removed again. A guest that already had the account is
//! never removed, even if this device has not heard of it: it may be the one on which the user has reported a theft.

use std::time::Duration;

use kukuri_domain::{
    DeviceId, PeerId, SignedEvent, UnixMs, limits::PAIRING_ADDRESSES_MAX, roster::PairingTicket,
    wire::PairingReply,
};
use kukuri_protocol::safeguard::Safeguard;
use tokio::time::timeout;
use zeroize::Zeroizing;

use crate::{
    catalogue::{failure::Failure, problems::PairingProblem},
    client::Client,
    engine::best_addresses,
    ports::{PairingGuest, PairingLink, PairingListener, SecretBytes},
    use_cases::{
        account::{
            keys::{load_identity, random_secret},
            profile::ProfileFiles,
        },
        devices::pairing::derive_words,
        maintenance::operations::Progress,
    },
    views::{DeviceKind, Loss, Step},
};

/// How long a ticket is valid.
const VALID_FOR: Duration = Duration::from_secs(10 * 60);

/// How long the user has to allow a guest. The guest waits two minutes for the reply, and adding it takes time too.
const ANSWER_WITHIN: Duration = Duration::from_secs(100);

/// What `remove_device` is told about a guest whose pairing failed. The guest got no keys that control a private topic,
/// so it counts as wiped, and no key has to be replaced.
const FAILED_GUEST: Loss = Loss {
    is_wiped: true,
    had_owner_keys: false,
};

/// How a ticket gets to the new device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TicketRoute {
    /// It is shown on a screen, so the user must allow the device that uses it.
    OnScreen,
    /// It goes into a file, a pipe or JSON, and the first device that uses it gets the account.
    Unseen,
}

/// A device that waits for the user's new device.
pub struct Provider {
    client: Client,
    kind: DeviceKind,
    identity: SecretBytes,
    listener: Box<dyn PairingListener>,
    ticket: PairingTicket,
    text: Zeroizing<String>,
}

impl Provider {
    /// Reads the account's key from the vault, opens an endpoint, and makes a ticket for a device of this kind.
    /// `client` belongs to the profile's node.
    ///
    /// # Errors
    /// [`Failure`]; [`Code::Refused`](crate::Code::Refused) on a limited device.
    pub async fn start(
        client: Client,
        profile: &dyn ProfileFiles,
        link: &dyn PairingLink,
        kind: DeviceKind,
    ) -> Result<Self, Failure> {
        if !client.own_devices().await?.can_add {
            return Err(PairingProblem::OnlyFirstDeviceAdds.into());
        }
        let identity = load_identity(profile.vault()?.as_ref()).await?;
        let secret = random_secret().map_err(|error| Failure::from(&error))?;
        let listener = link.listen().await?;
        let mut provider = listener.address().await;
        let is_on_loopback = link.is_on_loopback();
        provider.addresses =
            best_addresses(provider.addresses, is_on_loopback, PAIRING_ADDRESSES_MAX);
        let until = client.now().secs() + VALID_FOR.as_secs();
        let ticket = PairingTicket::new(client.author(), secret.expose(), provider, until);
        let text = if ticket.provider.addresses.is_empty() {
            Err(PairingProblem::NoAddress.into())
        } else {
            ticket.encode(is_on_loopback).map_err(Failure::from)
        };
        if text.is_err() {
            listener.close().await;
        }
        Ok(Self {
            text: text?,
            client,
            kind,
            identity,
            listener,
            ticket,
        })
    }

    /// The ticket. It is a secret: a device that uses it can get the user's account.
    pub fn ticket(&self) -> &str {
        &self.text
    }

    /// When the ticket expires.
    pub fn expires_at(&self) -> UnixMs {
        UnixMs(self.ticket.until * 1_000)
    }

    /// Waits for a device with the ticket, and adds it. At [`Step::Asking`] it waits for [`Progress::allow`].
    /// Cancelling `progress` ends only these two waits.
    ///
    /// # Errors
    /// [`Failure`]; a new device is then in no private topic, unless only the last step failed, which makes it a full
    /// device. [`Code::Network`](crate::Code::Network) when the ticket expires.
    pub async fn run(self, route: TicketRoute, progress: &Progress) -> Result<PeerId, Failure> {
        let added = self.serve(route, progress).await;
        self.listener.close().await;
        added
    }

    async fn serve(&self, route: TicketRoute, progress: &Progress) -> Result<PeerId, Failure> {
        let accepting = async {
            let accepted = timeout(VALID_FOR, self.listener.accept(&self.ticket)).await;
            Ok(accepted.map_err(|_elapsed| PairingProblem::NoDeviceCame)??)
        };
        let guest = progress.unless_cancelled(accepting).await?;
        if route == TicketRoute::OnScreen
            && let Err(failure) = self.ask_user(guest.peer(), progress).await
        {
            guest.refuse().await;
            return Err(failure);
        }
        progress.set(Step::Adding, 0, 0);
        self.add(guest).await
    }

    /// Shows the guest's three words, and fails unless the user allows it in time.
    async fn ask_user(&self, guest: PeerId, progress: &Progress) -> Result<(), Failure> {
        let words = derive_words(&self.ticket, guest, progress).await?;
        let asking = async {
            progress.ask(words).await;
            Ok(())
        };
        match timeout(ANSWER_WITHIN, progress.unless_cancelled(asking)).await {
            Ok(Ok(())) => Ok(()),
            Ok(Err(_cancelled)) => Err(PairingProblem::DeviceNotAllowed.into()),
            Err(_elapsed) => Err(PairingProblem::DeviceNotAllowedInTime.into()),
        }
    }

    async fn add(&self, guest: Box<dyn PairingGuest>) -> Result<PeerId, Failure> {
        let peer = guest.peer();
        let device = guest.device();
        let was_known = self.has_account(guest.as_ref()) || self.has_device(peer, device).await?;
        if let Err(failure) = self.admit(guest).await {
            // A new guest may be among the user's devices by now, so remove it. Any other keeps what it had.
            if !was_known && self.has_device(peer, device).await? {
                self.client.remove_device(peer, FAILED_GUEST).await?;
            }
            return Err(failure);
        }
        tracing::info!(peer = %peer.short(), "a device was added");
        if let Err(failure) = self.client.confirm_device(peer, self.kind).await {
            let cause = failure.in_one_line();
            match self.kind {
                DeviceKind::Full => return Err(PairingProblem::NotMadeFull { cause }.into()),
                // Only log this, because the guest is a limited device without the record too.
                DeviceKind::Limited => tracing::warn!(%cause, "failed to record the pairing"),
            }
        }
        Ok(peer)
    }

    /// Whether the guest has proved that it already has the account key. Only a simulation switches the safeguard off.
    fn has_account(&self, guest: &dyn PairingGuest) -> bool {
        // A guest has one try, so the time that this comparison takes tells it nothing of use.
        let expected = self
            .ticket
            .account_proof(guest.peer(), self.identity.expose());
        guest.account_proof() == Some(expected) && Safeguard::KeepReturningGuests.is_on()
    }

    /// Whether a private topic lists this endpoint or this device key among the user's devices.
    async fn has_device(&self, peer: PeerId, device: DeviceId) -> Result<bool, Failure> {
        let own = self.client.own_devices().await?.devices;
        Ok(own
            .iter()
            .any(|one| one.peer_id == peer || one.device == device))
    }

    /// Adds the guest to the user's devices. Then sends it the account's key and the signed statements that admit it.
    async fn admit(&self, guest: Box<dyn PairingGuest>) -> Result<(), Failure> {
        let peer = guest.peer();
        let device = guest.device();
        let admission = match self.client.add_device(device, peer).await {
            Ok(admission) => admission,
            Err(failure) => {
                guest.refuse().await;
                return Err(failure);
            }
        };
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
