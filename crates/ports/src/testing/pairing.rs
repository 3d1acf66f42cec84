//! A pairing link in memory.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex},
};

use async_trait::async_trait;
use kukuri_domain::{DeviceId, PeerId, peer::PeerSpec, roster::PairingTicket, wire::PairingReply};
use tokio::sync::{mpsc, oneshot};

use super::{lock, network::address_of};
use crate::{
    NetworkError, PairingGuest, PairingLink, PairingListener, PairingProvider, Reason, SecretBytes,
};

/// Where a pairing link fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LinkFault {
    /// The provider cannot bind a socket.
    Listen,
    /// The provider has no address.
    NoAddress,
    /// The reply is lost.
    Reply,
    /// The reply arrives without statements.
    EmptyReply,
    /// The confirmation is lost.
    Confirm,
}

/// Connects all who hold a clone. An endpoint's id is its secret key.
#[derive(Clone, Default)]
pub struct FakeLink {
    listeners: Arc<Mutex<HashMap<PeerId, mpsc::Sender<Guest>>>>,
    fault: Option<LinkFault>,
}

impl FakeLink {
    /// Returns a clone of the link that fails in this way.
    pub fn failing(&self, fault: LinkFault) -> Self {
        Self {
            fault: Some(fault),
            ..self.clone()
        }
    }
}

#[async_trait]
impl PairingLink for FakeLink {
    fn is_on_loopback(&self) -> bool {
        true
    }

    fn guest_id(&self, endpoint_key: &SecretBytes) -> PeerId {
        peer_of(endpoint_key)
    }

    async fn listen(&self) -> Result<Box<dyn PairingListener>, NetworkError> {
        if self.fault == Some(LinkFault::Listen) {
            return Err(NetworkError::PortTaken { port: 1 });
        }
        let peer = PeerId(rand::random());
        let (sender, guests) = mpsc::channel(1);
        lock(&self.listeners).insert(peer, sender);
        Ok(Box::new(Listener {
            link: self.clone(),
            peer,
            guests: guests.into(),
        }))
    }

    async fn connect(
        &self,
        endpoint_key: &SecretBytes,
        ticket: &PairingTicket,
        device: DeviceId,
        account_proof: Option<[u8; 32]>,
    ) -> Result<(PairingReply, Box<dyn PairingProvider>), NetworkError> {
        let peer = peer_of(endpoint_key);
        let provider = ticket.provider.peer;
        let listener = lock(&self.listeners).get(&provider).cloned();
        let (reply, replied) = oneshot::channel();
        let (confirm, confirmed) = oneshot::channel();
        let guest = Guest {
            provider,
            peer,
            device,
            proof: ticket.proof(peer),
            account_proof,
            reply,
            confirmed,
        };
        let sent = listener.ok_or_else(|| gone(provider))?.send(guest).await;
        sent.map_err(|_closed| gone(provider))?;
        let mut reply = replied.await.map_err(|_dropped| gone(provider))??;
        match self.fault {
            Some(LinkFault::Reply) => return Err(gone(provider)),
            Some(LinkFault::EmptyReply) => reply.statements.clear(),
            _ => {}
        }
        let confirm = (self.fault != Some(LinkFault::Confirm)).then_some(confirm);
        Ok((reply, Box::new(Provider { provider, confirm })))
    }
}

struct Listener {
    link: FakeLink,
    peer: PeerId,
    guests: tokio::sync::Mutex<mpsc::Receiver<Guest>>,
}

#[async_trait]
impl PairingListener for Listener {
    async fn address(&self) -> PeerSpec {
        let has_address = self.link.fault != Some(LinkFault::NoAddress);
        PeerSpec {
            peer: self.peer,
            addresses: Vec::from_iter(has_address.then(|| address_of(self.peer))),
        }
    }

    async fn accept(&self, ticket: &PairingTicket) -> Result<Box<dyn PairingGuest>, NetworkError> {
        let mut guests = self.guests.lock().await;
        while let Some(guest) = guests.recv().await {
            if ticket.is_proved(guest.peer, guest.proof) {
                return Ok(Box::new(guest));
            }
            Box::new(guest).refuse().await;
        }
        Err(NetworkError::Closed)
    }

    async fn close(&self) {
        lock(&self.link.listeners).remove(&self.peer);
    }
}

struct Guest {
    provider: PeerId,
    peer: PeerId,
    device: DeviceId,
    proof: [u8; 32],
    account_proof: Option<[u8; 32]>,
    reply: oneshot::Sender<Result<PairingReply, NetworkError>>,
    confirmed: oneshot::Receiver<()>,
}

#[async_trait]
impl PairingGuest for Guest {
    fn peer(&self) -> PeerId {
        self.peer
    }

    fn device(&self) -> DeviceId {
        self.device
    }

    fn account_proof(&self) -> Option<[u8; 32]> {
        self.account_proof
    }

    async fn reply(self: Box<Self>, reply: PairingReply) -> Result<(), NetworkError> {
        let peer = self.peer;
        self.reply.send(Ok(reply)).map_err(|_unsent| gone(peer))?;
        self.confirmed.await.map_err(|_dropped| gone(peer))
    }

    async fn refuse(self: Box<Self>) {
        let peer = self.provider;
        let reason = "it does not take the ticket".to_owned();
        // The guest may have left.
        let _ = self.reply.send(Err(NetworkError::Refused { peer, reason }));
    }
}

struct Provider {
    provider: PeerId,
    confirm: Option<oneshot::Sender<()>>,
}

#[async_trait]
impl PairingProvider for Provider {
    async fn confirm(self: Box<Self>) -> Result<(), NetworkError> {
        let sent = self.confirm.and_then(|confirm| confirm.send(()).ok());
        sent.ok_or_else(|| gone(self.provider))
    }

    async fn abort(self: Box<Self>) {}
}

fn gone(peer: PeerId) -> NetworkError {
    let reason = Reason::StreamEnded;
    NetworkError::Unreachable { peer, reason }
}

/// The id of an endpoint. It differs from the key, so that a test can look for the key in an answer.
pub fn peer_of(endpoint_key: &SecretBytes) -> PeerId {
    PeerId(endpoint_key.expose().map(|byte| !byte))
}
