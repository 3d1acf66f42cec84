//! The connection over which a person's full device (the provider) adds another one (the guest).

use async_trait::async_trait;
use kukuri_domain::{DeviceId, PeerId, peer::PeerSpec, roster::PairingTicket, wire::PairingReply};

use super::{NetworkError, SecretBytes};

/// Opens endpoints for one pairing each, beside that of the node.
#[async_trait]
pub trait PairingLink: Send + Sync {
    /// Whether the profile talks within this machine only, so that a ticket may name loopback addresses.
    fn is_on_loopback(&self) -> bool;

    /// The id by which the provider knows a guest that connects with this key.
    fn guest_id(&self, endpoint_key: &SecretBytes) -> PeerId;

    /// Opens the provider's endpoint.
    ///
    /// # Errors
    /// If no socket can be bound.
    async fn listen(&self) -> Result<Box<dyn PairingListener>, NetworkError>;

    /// Proves the ticket to its provider as `device`, and waits for the reply. A device that already has the account
    /// adds its [`PairingTicket::account_proof`].
    ///
    /// # Errors
    /// [`NetworkError::Unreachable`]; [`NetworkError::Refused`] if the provider rejects the ticket or the
    /// device.
    async fn connect(
        &self,
        endpoint_key: &SecretBytes,
        ticket: &PairingTicket,
        device: DeviceId,
        account_proof: Option<[u8; 32]>,
    ) -> Result<(PairingReply, Box<dyn PairingProvider>), NetworkError>;
}

/// The provider's endpoint.
#[async_trait]
pub trait PairingListener: Send + Sync {
    /// Its id and addresses, the best address first.
    async fn address(&self) -> PeerSpec;

    /// Waits for a guest that proves the ticket, and rejects others. Cancel-safe.
    ///
    /// # Errors
    /// [`NetworkError::Closed`].
    async fn accept(&self, ticket: &PairingTicket) -> Result<Box<dyn PairingGuest>, NetworkError>;

    /// Closes it.
    async fn close(&self);
}

/// The provider's connection to a guest that proved the ticket.
#[async_trait]
pub trait PairingGuest: Send {
    /// The guest's endpoint.
    fn peer(&self) -> PeerId;

    /// The guest's device key.
    fn device(&self) -> DeviceId;

    /// The guest's proof that it already has the account. The caller must verify it.
    fn account_proof(&self) -> Option<[u8; 32]>;

    /// Sends the reply, and waits until the guest confirms it.
    ///
    /// # Errors
    /// [`NetworkError::Unreachable`] if the guest aborts or vanishes.
    async fn reply(self: Box<Self>, reply: PairingReply) -> Result<(), NetworkError>;

    /// Tells the guest that it is not added, and hangs up.
    async fn refuse(self: Box<Self>);
}

/// The guest's connection to a provider that has replied.
#[async_trait]
pub trait PairingProvider: Send {
    /// Confirms that the reply is stored, and hangs up.
    ///
    /// # Errors
    /// [`NetworkError::Unreachable`] if the provider is gone. It then removes a device that is new to the account.
    async fn confirm(self: Box<Self>) -> Result<(), NetworkError>;

    /// Hangs up without confirming.
    async fn abort(self: Box<Self>);
}
