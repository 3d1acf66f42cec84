//! `/kukuri/pair/1`: the pairing link over QUIC.
//!
//! Owns an endpoint on either side that lives as long as the exchange; the node has its own. Must never
//! accept a guest that did not prove the ticket.

use std::time::Duration;

use async_trait::async_trait;
use iroh::{
    Endpoint, SecretKey,
    endpoint::{Connection, RecvStream, SendStream},
};
use kukuri_domain::{
    DeviceId, PeerId,
    limits::PAIR_FRAME_BYTES_MAX,
    peer::PeerSpec,
    roster::PairingTicket,
    wire::{PAIR_ALPN, PairFrame, PairingReply},
};
use kukuri_ports::{
    NetworkError, PairingGuest, PairingLink, PairingListener, PairingProvider, SecretBytes,
};
use tokio::time::timeout;
use zeroize::Zeroizing;

use crate::{
    address::{endpoint_addr, endpoint_id, peer_id},
    connect::Dialler,
    connections::Connections,
    endpoint::{NetworkConfig, NetworkMode, bind},
    home_relay::HomeRelay,
    known::KnownAddresses,
    ranking::Ranking,
    relay_limit::RelayLimit,
    stream::{StreamError, broken, read_frame, write_frame},
};

/// How long a guest may take to say what it wants.
const HELLO_TIMEOUT: Duration = Duration::from_secs(10);

/// How long the provider may take to ask its user and to add the device to all private topics, and the guest to make
/// its profile: a keyring may ask for a password.
const WORK_TIMEOUT: Duration = Duration::from_secs(120);

/// How long either side waits for the other one to hang up.
const GOODBYE_TIMEOUT: Duration = Duration::from_secs(2);

/// Pairs devices with the network settings of a profile, on ports that the system chooses.
#[derive(Debug)]
pub struct QuicPairing(pub NetworkConfig);

#[async_trait]
impl PairingLink for QuicPairing {
    fn is_on_loopback(&self) -> bool {
        let bind = &self.0.bind;
        !bind.is_empty() && bind.iter().all(|addr| addr.ip().is_loopback())
    }

    fn guest_id(&self, endpoint_key: &SecretBytes) -> PeerId {
        peer_id(SecretKey::from_bytes(endpoint_key.expose()).public())
    }

    async fn listen(&self) -> Result<Box<dyn PairingListener>, NetworkError> {
        let has_relay = self.0.mode == NetworkMode::Internet;
        let (endpoint, _) = open(SecretKey::generate(), &self.0).await?;
        endpoint.set_alpns(vec![PAIR_ALPN.to_vec()]);
        let home_relay = HomeRelay::start(&endpoint, &self.0);
        if has_relay && !home_relay.wait_for_connection().await {
            tracing::info!("no relay answers: only devices nearby can be paired");
        }
        Ok(Box::new(Listener { endpoint }))
    }

    async fn connect(
        &self,
        endpoint_key: &SecretBytes,
        ticket: &PairingTicket,
        device: DeviceId,
        account_proof: Option<[u8; 32]>,
    ) -> Result<(PairingReply, Box<dyn PairingProvider>), NetworkError> {
        let secret = SecretKey::from_bytes(endpoint_key.expose());
        let (endpoint, dialler) = open(secret, &self.0).await?;
        match ask(&dialler, ticket, device, account_proof).await {
            Ok((reply, connection, send)) => {
                let provider = Provider {
                    endpoint,
                    connection,
                    send,
                };
                Ok((reply, Box::new(provider)))
            }
            Err(error) => {
                endpoint.close().await;
                Err(error)
            }
        }
    }
}

struct Listener {
    endpoint: Endpoint,
}

#[async_trait]
impl PairingListener for Listener {
    async fn address(&self) -> PeerSpec {
        PeerSpec {
            peer: peer_id(self.endpoint.id()),
            addresses: Ranking::current().await.addresses(&self.endpoint),
        }
    }

    async fn accept(&self, ticket: &PairingTicket) -> Result<Box<dyn PairingGuest>, NetworkError> {
        loop {
            let incoming = self.endpoint.accept().await.ok_or(NetworkError::Closed)?;
            let guest = timeout(HELLO_TIMEOUT, async {
                // A stranger may break off at any step.
                greeted(incoming.await.ok()?, ticket).await
            });
            match guest.await {
                Ok(Some(guest)) => return Ok(Box::new(guest)),
                Ok(None) | Err(_) => tracing::info!("somebody without the ticket was turned away"),
            }
        }
    }

    async fn close(&self) {
        self.endpoint.close().await;
    }
}

async fn greeted(connection: Connection, ticket: &PairingTicket) -> Option<Guest> {
    let peer = peer_id(connection.remote_id());
    // As above.
    let (mut send, mut recv) = connection.accept_bi().await.ok()?;
    let frame = read_frame(&mut recv, PAIR_FRAME_BYTES_MAX).await.ok()?;
    let hello = match PairFrame::decode(&frame) {
        Ok(PairFrame::Hello { proof, device }) => Some((proof, device, None)),
        Ok(PairFrame::HelloAgain {
            proof,
            device,
            account_proof,
        }) => Some((proof, device, Some(account_proof))),
        Ok(PairFrame::Welcome(_) | PairFrame::Refuse | PairFrame::Decline) | Err(_) => None,
    };
    if let Some((proof, device, account_proof)) = hello
        && ticket.is_proved(peer, proof)
    {
        return Some(Guest {
            peer,
            device,
            account_proof,
            connection,
            send,
            recv,
        });
    }
    send_refusal(&connection, &mut send, PairFrame::Refuse).await;
    None
}

async fn send_refusal(connection: &Connection, send: &mut SendStream, refusal: PairFrame) {
    let sent = write_frame(send, &refusal.encode()).await;
    if sent.is_ok() && send.finish().is_ok() {
        // The frame would be lost with the connection.
        connection.closed().await;
    }
}

struct Guest {
    peer: PeerId,
    device: DeviceId,
    account_proof: Option<[u8; 32]>,
    connection: Connection,
    send: SendStream,
    recv: RecvStream,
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

    async fn reply(mut self: Box<Self>, reply: PairingReply) -> Result<(), NetworkError> {
        let frame = PairFrame::Welcome(reply).encode();
        let confirmed = timeout(WORK_TIMEOUT, async {
            write_frame(&mut self.send, &frame).await?;
            // The guest confirms with an empty frame.
            read_frame(&mut self.recv, 0).await.map(drop)
        });
        let confirmed = confirmed.await.unwrap_or(Err(StreamError::Ended));
        self.connection.close(0_u32.into(), b"done");
        confirmed.map_err(|error| broken(self.peer, &error))
    }

    async fn refuse(mut self: Box<Self>) {
        let guest = &mut *self;
        let refusal = match guest.account_proof {
            Some(_) => PairFrame::Decline,
            None => PairFrame::Refuse,
        };
        let refusing = send_refusal(&guest.connection, &mut guest.send, refusal);
        // A guest that does not hang up sees the connection close.
        let _ = timeout(GOODBYE_TIMEOUT, refusing).await;
    }
}

async fn ask(
    dialler: &Dialler,
    ticket: &PairingTicket,
    device: DeviceId,
    account_proof: Option<[u8; 32]>,
) -> Result<(PairingReply, Connection, SendStream), NetworkError> {
    let proof = ticket.proof(dialler.local());
    let again = account_proof.map(|account_proof| PairFrame::HelloAgain {
        proof,
        device,
        account_proof,
    });
    // Version 0.5.0 answers `HelloAgain` with `Refuse`, and goes on waiting for a guest.
    for hello in again
        .into_iter()
        .chain([PairFrame::Hello { proof, device }])
    {
        let (answer, connection, send) = say_hello(dialler, ticket, &hello).await?;
        match PairFrame::decode(&answer) {
            Ok(PairFrame::Welcome(reply)) => return Ok((reply, connection, send)),
            Ok(PairFrame::Refuse) => connection.close(0_u32.into(), b"done"),
            Ok(_) | Err(_) => break,
        }
    }
    Err(NetworkError::Refused {
        peer: ticket.provider.peer,
        reason: "it does not accept the pairing code".to_owned(),
    })
}

/// Sends the first frame on a new connection, and returns the provider's answer.
async fn say_hello(
    dialler: &Dialler,
    ticket: &PairingTicket,
    hello: &PairFrame,
) -> Result<(Zeroizing<Vec<u8>>, Connection, SendStream), NetworkError> {
    let peer = ticket.provider.peer;
    let addr = endpoint_addr(endpoint_id(peer)?, &ticket.provider.addresses);
    let connection = dialler.connect(addr, PAIR_ALPN).await;
    let connection = connection.map_err(|failure| failure.into_error(peer))?;
    let streams = connection.open_bi().await;
    let (mut send, mut recv) =
        streams.map_err(|error| broken(peer, &StreamError::Io(error.into())))?;
    let hello = hello.encode();
    let answer = timeout(WORK_TIMEOUT, async {
        write_frame(&mut send, &hello).await?;
        read_frame(&mut recv, PAIR_FRAME_BYTES_MAX).await
    });
    let answer = answer.await.unwrap_or(Err(StreamError::Ended));
    let answer = Zeroizing::new(answer.map_err(|error| broken(peer, &error))?);
    Ok((answer, connection, send))
}

struct Provider {
    endpoint: Endpoint,
    connection: Connection,
    send: SendStream,
}

#[async_trait]
impl PairingProvider for Provider {
    async fn confirm(mut self: Box<Self>) -> Result<(), NetworkError> {
        let peer = peer_id(self.connection.remote_id());
        let sent = write_frame(&mut self.send, &[]).await;
        if sent.is_ok() {
            // The provider hangs up once it has the frame. If that is late, the frame is still on its way.
            let _ = timeout(GOODBYE_TIMEOUT, self.connection.closed()).await;
        }
        self.endpoint.close().await;
        sent.map_err(|error| broken(peer, &error))
    }

    async fn abort(self: Box<Self>) {
        self.endpoint.close().await;
    }
}

async fn open(
    secret: SecretKey,
    config: &NetworkConfig,
) -> Result<(Endpoint, Dialler), NetworkError> {
    let bind_to = config.bind.iter().map(|addr| (addr.ip(), 0).into());
    let config = NetworkConfig {
        bind: bind_to.collect(),
        // Only the node asks the router for a port.
        port_mapping: false,
        ..config.clone()
    };
    let known = KnownAddresses::default();
    let connections = Connections::default();
    let limit = RelayLimit::default();
    let endpoint = bind(secret, &config, &known, &connections, &limit, Vec::new()).await?;
    let dialler = Dialler::new(endpoint.clone(), known, config.own_relays());
    Ok((endpoint, dialler))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_guest_with_the_account_says_hello_to_a_provider_that_knows_no_other_frame() {
        let link = QuicPairing(NetworkConfig::loopback());
        let (endpoint, _) = open(SecretKey::generate(), &link.0).await.expect("bound");
        endpoint.set_alpns(vec![PAIR_ALPN.to_vec()]);
        let listener = Listener { endpoint };
        let ticket = PairingTicket {
            secret: [1; 32].into(),
            provider: listener.address().await,
            until: u64::MAX,
        };
        let provider = async {
            // Version 0.5.0 cannot decode the first frame, and refuses it.
            let incoming = listener.endpoint.accept().await.expect("a guest");
            let connection = incoming.await.expect("connected");
            let (mut send, _recv) = connection.accept_bi().await.expect("a stream");
            send_refusal(&connection, &mut send, PairFrame::Refuse).await;
            let guest = listener.accept(&ticket).await.expect("it comes again");
            assert_eq!(guest.account_proof(), None);
            let reply = PairingReply {
                identity: [5; 32],
                statements: Vec::new(),
                peer: PeerId([6; 32]),
                addresses: Vec::new(),
            };
            guest.reply(reply).await.expect("confirmed");
        };
        let guest = async {
            let key = SecretBytes::new([3; 32]);
            let connected = link.connect(&key, &ticket, DeviceId([4; 32]), Some([7; 32]));
            let (_, provider) = connected.await.expect("a reply");
            provider.confirm().await.expect("the provider waits");
        };
        tokio::join!(provider, guest);
        listener.close().await;
    }
}
