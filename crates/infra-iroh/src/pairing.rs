//! `/kukuri/pair/1`: one device of a person waits for another one, and tells it who it is.
//!
//! Owns an endpoint on either side that lives as long as the exchange; the node has its own. Must never
//! tell the identity to somebody who did not prove the ticket, and never tell it twice for one ticket.

use std::time::Duration;

use iroh::{
    Endpoint, SecretKey,
    endpoint::{Connection, RecvStream, SendStream},
};
use kukuri_application::{ports::NetworkError, reasons::Reason};
use kukuri_domain::{
    DeviceId, PeerAddress, PeerId,
    limits::PAIR_FRAME_BYTES_MAX,
    roster::PairingTicket,
    wire::{PAIR_ALPN, PairFrame, Welcomed},
};
use tokio::time::timeout;
use zeroize::Zeroizing;

use crate::{
    address::{endpoint_addr, endpoint_id, peer_id},
    connect::Dialler,
    connections::Connections,
    endpoint::{NetworkConfig, NetworkMode, bind},
    known::KnownAddresses,
    ranking::Ranking,
    stream::{StreamError, read_frame, write_frame},
};

/// How long a guest may take to say what it wants.
const HELLO_TIMEOUT: Duration = Duration::from_secs(10);

/// How long the host may take to add the device to all private topics, and the guest to make its profile:
/// a keyring may ask for a password.
const WORK_TIMEOUT: Duration = Duration::from_secs(120);

/// How long the host waits until a relay tells it how it is reached from elsewhere.
const RELAY_TIMEOUT: Duration = Duration::from_secs(5);

/// How long either side waits for the other one to hang up.
const GOODBYE_TIMEOUT: Duration = Duration::from_secs(2);

/// The device that is the person already.
#[derive(Debug)]
pub struct PairingHost {
    endpoint: Endpoint,
}

impl PairingHost {
    /// Waits for others from now on. `config` is that of the profile's node, which keeps its port.
    ///
    /// # Errors
    /// [`NetworkError`].
    pub async fn start(config: NetworkConfig) -> Result<Self, NetworkError> {
        let has_relay = config.mode == NetworkMode::Internet;
        let (endpoint, _) = open(SecretKey::generate(), config).await?;
        endpoint.set_alpns(vec![PAIR_ALPN.to_vec()]);
        if has_relay && timeout(RELAY_TIMEOUT, endpoint.online()).await.is_err() {
            tracing::info!("no relay answers: only devices nearby can be paired");
        }
        Ok(Self { endpoint })
    }

    /// Who this is.
    pub fn peer(&self) -> PeerId {
        peer_id(self.endpoint.id())
    }

    /// Where others may reach it, the best address first.
    pub async fn addresses(&self) -> Vec<PeerAddress> {
        Ranking::current().await.addresses(&self.endpoint)
    }

    /// Waits for a device that has the ticket, and turns others away. Cancel-safe.
    ///
    /// # Errors
    /// [`NetworkError::Closed`].
    pub async fn guest(&self, ticket: &PairingTicket) -> Result<PairingGuest, NetworkError> {
        loop {
            let incoming = self.endpoint.accept().await.ok_or(NetworkError::Closed)?;
            let guest = timeout(HELLO_TIMEOUT, async {
                // A stranger may break off at any step.
                greeted(incoming.await.ok()?, ticket).await
            });
            match guest.await {
                Ok(Some(guest)) => return Ok(guest),
                Ok(None) | Err(_) => tracing::info!("somebody without the ticket was turned away"),
            }
        }
    }

    /// Closes the endpoint.
    pub async fn close(self) {
        self.endpoint.close().await;
    }
}

async fn greeted(connection: Connection, ticket: &PairingTicket) -> Option<PairingGuest> {
    let peer = peer_id(connection.remote_id());
    // As above.
    let (mut send, mut recv) = connection.accept_bi().await.ok()?;
    let frame = read_frame(&mut recv, PAIR_FRAME_BYTES_MAX).await.ok()?;
    if let Ok(PairFrame::Hello { proof, device }) = PairFrame::decode(&frame)
        && ticket.is_proved(peer, proof)
    {
        return Some(PairingGuest {
            peer,
            device,
            connection,
            send,
            recv,
        });
    }
    write_frame(&mut send, &PairFrame::Refuse.encode())
        .await
        .ok()?;
    send.finish().ok()?;
    // What is on its way would be lost with the connection.
    connection.closed().await;
    None
}

/// A device that has proved the ticket.
#[derive(Debug)]
pub struct PairingGuest {
    /// Its endpoint.
    pub peer: PeerId,
    /// Its key.
    pub device: DeviceId,
    connection: Connection,
    send: SendStream,
    recv: RecvStream,
}

impl PairingGuest {
    /// Tells it who it is, and waits until it has kept that.
    ///
    /// # Errors
    /// [`NetworkError::Unreachable`] if it broke off.
    pub async fn welcome(mut self, welcomed: Welcomed) -> Result<(), NetworkError> {
        let frame = PairFrame::Welcome(welcomed).encode();
        let told = timeout(WORK_TIMEOUT, async {
            write_frame(&mut self.send, &frame).await?;
            // An empty frame.
            read_frame(&mut self.recv, 0).await.map(drop)
        });
        let told = told.await.unwrap_or(Err(StreamError::Ended));
        self.connection.close(0_u32.into(), b"done");
        told.map_err(|error| broken(self.peer, &error))
    }
}

/// What a new device was told, until it has kept that.
#[derive(Debug)]
pub struct Told {
    /// What.
    pub welcomed: Welcomed,
    endpoint: Endpoint,
    connection: Connection,
    send: SendStream,
}

/// Asks the host of a ticket who this device is. `secret` is the key of its endpoint.
///
/// # Errors
/// [`NetworkError::Unreachable`], and [`NetworkError::Refused`] if the host does not take the ticket.
pub async fn pair(
    secret: &[u8; 32],
    config: NetworkConfig,
    ticket: &PairingTicket,
    device: DeviceId,
) -> Result<Told, NetworkError> {
    let (endpoint, dialler) = open(SecretKey::from_bytes(secret), config).await?;
    match ask(&dialler, ticket, device).await {
        Ok((welcomed, connection, send)) => Ok(Told {
            welcomed,
            endpoint,
            connection,
            send,
        }),
        Err(error) => {
            endpoint.close().await;
            Err(error)
        }
    }
}

async fn ask(
    dialler: &Dialler,
    ticket: &PairingTicket,
    device: DeviceId,
) -> Result<(Welcomed, Connection, SendStream), NetworkError> {
    let peer = ticket.host.peer;
    let addr = endpoint_addr(endpoint_id(peer)?, &ticket.host.addresses);
    let connection = dialler.connect(addr, PAIR_ALPN).await;
    let connection = connection.map_err(|failure| failure.into_error(peer))?;
    let streams = connection.open_bi().await;
    let (mut send, mut recv) =
        streams.map_err(|error| broken(peer, &StreamError::Io(error.into())))?;
    let proof = ticket.proof(dialler.local());
    let hello = PairFrame::Hello { proof, device }.encode();
    let answer = timeout(WORK_TIMEOUT, async {
        write_frame(&mut send, &hello).await?;
        read_frame(&mut recv, PAIR_FRAME_BYTES_MAX).await
    });
    let answer = answer.await.unwrap_or(Err(StreamError::Ended));
    let answer = Zeroizing::new(answer.map_err(|error| broken(peer, &error))?);
    match PairFrame::decode(&answer) {
        Ok(PairFrame::Welcome(welcomed)) => Ok((welcomed, connection, send)),
        Ok(PairFrame::Refuse | PairFrame::Hello { .. }) | Err(_) => Err(NetworkError::Refused {
            peer,
            reason: "it does not take the ticket".to_owned(),
        }),
    }
}

impl Told {
    /// Says that this device has kept what it was told, and hangs up.
    ///
    /// # Errors
    /// [`NetworkError::Unreachable`] if the host is gone. Then it has taken the device out again.
    pub async fn kept(mut self) -> Result<(), NetworkError> {
        let peer = peer_id(self.connection.remote_id());
        let told = write_frame(&mut self.send, &[]).await;
        if told.is_ok() {
            // The host hangs up when it has heard it.
            let _ = timeout(GOODBYE_TIMEOUT, self.connection.closed()).await;
        }
        self.endpoint.close().await;
        told.map_err(|error| broken(peer, &error))
    }

    /// Hangs up without having kept anything.
    pub async fn give_up(self) {
        self.endpoint.close().await;
    }
}

fn broken(peer: PeerId, error: &StreamError) -> NetworkError {
    NetworkError::Unreachable {
        peer,
        reason: Reason::from(error),
    }
}

async fn open(
    secret: SecretKey,
    config: NetworkConfig,
) -> Result<(Endpoint, Dialler), NetworkError> {
    let bind_to = config.bind.iter().map(|addr| (addr.ip(), 0).into());
    let config = NetworkConfig {
        bind: bind_to.collect(),
        ..config
    };
    let (known, connections) = (KnownAddresses::default(), Connections::default());
    let endpoint = bind(secret, &config, &known, &connections).await?;
    let dialler = Dialler::new(endpoint.clone(), known, config.own_relays());
    Ok((endpoint, dialler))
}
