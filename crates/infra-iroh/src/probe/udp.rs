//! Whether UDP gets through to somebody.
//!
//! Owns the two questions that are asked: a ping of the DHT (BEP 5), and a QUIC packet of a version that
//! nobody speaks, to which each server answers with those that it does (RFC 9000, 6). Neither opens a
//! connection.

use std::{io, net::SocketAddr, time::Duration};

use kukuri_ports::UdpTarget;
use tokio::{net::UdpSocket, task::JoinSet, time::timeout};

use super::resolve_known;

/// The port on which relays of iroh tell a node its address, over QUIC.
const RELAY_QUIC_PORT: u16 = 7842;

/// A server answers only packets as long as a first one of QUIC has to be.
const QUIC_PACKET_BYTES: usize = 1_200;

/// One of the versions that are kept free for this (RFC 9000, 15).
const NO_QUIC_VERSION: [u8; 4] = [0x1a, 0x2a, 0x3a, 0x4a];

/// After so long the question is asked once more: a packet may get lost.
const ASK_AGAIN: Duration = Duration::from_millis(700);

/// How Unix and Windows report ICMP's "port unreachable".
const PORT_UNREACHABLE: [io::ErrorKind; 2] = [
    io::ErrorKind::ConnectionRefused,
    io::ErrorKind::ConnectionReset,
];

/// Whether packets get through to one of these: it answers, or its machine says that nobody listens
/// there.
///
/// # Errors
/// Why the last one that failed did.
pub async fn udp(targets: &[UdpTarget], limit: Duration) -> io::Result<()> {
    let mut attempts = JoinSet::new();
    for target in targets {
        let target = target.clone();
        attempts.spawn(async move { reached(&target, limit).await });
    }
    let mut last = io::Error::new(io::ErrorKind::NotFound, "there is no address");
    while let Some(attempt) = attempts.join_next().await {
        match attempt {
            Ok(Ok(())) => return Ok(()),
            Ok(Err(error)) => last = error,
            Err(panic) => last = io::Error::other(panic),
        }
    }
    Err(last)
}

async fn reached(target: &UdpTarget, limit: Duration) -> io::Result<()> {
    let (address, question) = match target {
        UdpTarget::Dht(target) => (resolved(target).await?, dht_ping()),
        UdpTarget::Relay(target) => {
            let host = target
                .rsplit_once(':')
                .map_or(target.as_str(), |(host, _)| host);
            let target = format!("{host}:{RELAY_QUIC_PORT}");
            (resolved(&target).await?, quic_question())
        }
        UdpTarget::Node(address) => (*address, quic_question()),
    };
    let local: SocketAddr = if address.is_ipv4() {
        ([0, 0, 0, 0], 0).into()
    } else {
        ([0_u16; 8], 0).into()
    };
    let socket = UdpSocket::bind(local).await?;
    // The system tells a connected socket what routers and machines say about its packets.
    socket.connect(address).await?;
    timeout(limit, asked(&socket, &question))
        .await
        .unwrap_or_else(|_elapsed| Err(io::ErrorKind::TimedOut.into()))
}

async fn asked(socket: &UdpSocket, question: &[u8]) -> io::Result<()> {
    let mut answer = [0; 2_048];
    loop {
        let heard = async {
            socket.send(question).await?;
            socket.recv(&mut answer).await
        };
        let error = match timeout(ASK_AGAIN, heard).await {
            Ok(Ok(_)) => return Ok(()),
            Ok(Err(error)) => Some(error),
            // Not every system wakes a reader for an error.
            Err(_elapsed) => socket.take_error()?,
        };
        match error {
            None => {}
            Some(error) if PORT_UNREACHABLE.contains(&error.kind()) => return Ok(()),
            Some(error) => return Err(error),
        }
    }
}

/// The first IPv4 address of `host:port`. The DHT speaks nothing else.
async fn resolved(target: &str) -> io::Result<SocketAddr> {
    let addresses = resolve_known(target).await?;
    let first = addresses.into_iter().find(SocketAddr::is_ipv4);
    first.ok_or_else(|| {
        let why = format!("{target} has no IPv4 address");
        io::Error::new(io::ErrorKind::NotFound, why)
    })
}

/// From nobody who answers questions himself (BEP 43).
fn dht_ping() -> Vec<u8> {
    let id: [u8; 20] = rand::random();
    let before = b"d1:ad2:id20:";
    let after = b"e1:q4:ping2:roi1e1:t2:ku1:y1:qe";
    [&before[..], &id, after].concat()
}

fn quic_question() -> Vec<u8> {
    const LONG_HEADER: u8 = 0xc0;
    let id: [u8; 8] = rand::random();
    let mut packet = vec![LONG_HEADER];
    packet.extend(NO_QUIC_VERSION);
    packet.push(8);
    packet.extend(id);
    // No id of our own: there will be no connection.
    packet.push(0);
    packet.resize(QUIC_PACKET_BYTES, 0);
    packet
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use kukuri_ports::{TopicNetwork as _, testing::clock::ManualClock};

    use super::*;
    use crate::{Network, NetworkConfig, testnet::PrivateDht};

    const LIMIT: Duration = Duration::from_secs(5);

    async fn silent_socket() -> (UdpSocket, SocketAddr) {
        let socket = UdpSocket::bind("127.0.0.1:0").await.expect("bound");
        let address = socket.local_addr().expect("bound");
        (socket, address)
    }

    #[tokio::test]
    async fn a_node_of_kukuri_answers() {
        let clock = Arc::new(ManualClock::default());
        let config = NetworkConfig::loopback();
        let network = Network::start(&[7; 32], config, Vec::new(), clock)
            .await
            .expect("started");
        let address = network.status().await.listen[0];
        udp(&[UdpTarget::Node(address)], LIMIT)
            .await
            .expect("it answers");
        network.shutdown().await;
    }

    #[tokio::test]
    async fn a_node_of_the_dht_answers() {
        let dht = PrivateDht::start(2, None).await.expect("started");
        let target = dht.bootstrap()[0].clone();
        udp(&[UdpTarget::Dht(target)], LIMIT)
            .await
            .expect("it answers");
    }

    #[tokio::test]
    async fn a_machine_without_a_listener_is_reached_and_silence_is_not() {
        let (socket, address) = silent_socket().await;
        let targets = [UdpTarget::Node(address)];
        let error = udp(&targets, Duration::from_millis(50)).await;
        assert_eq!(
            error.expect_err("nothing comes").kind(),
            io::ErrorKind::TimedOut
        );
        drop(socket);
        udp(&targets, LIMIT).await.expect("the machine refuses");
        udp(&[], LIMIT).await.expect_err("there is none");
    }
}
