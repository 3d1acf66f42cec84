//! Single looks at what the network around this machine lets through, for a diagnosis.
//!
//! Owns short-lived sockets of its own. Must never use the node's sockets, and never send
//! anything that tells who asks or why.

mod relay;
mod udp;

use std::{
    io,
    net::{IpAddr, Ipv4Addr, SocketAddr},
    time::Duration,
};

use futures_util::{StreamExt as _, future::join_all, stream::FuturesUnordered};
use iroh::{RelayMode, RelayUrl};
use kukuri_domain::ip::is_public;
use kukuri_ports::Reason;
use tokio::{
    net::{TcpStream, UdpSocket},
    task::JoinSet,
    time::{Instant, sleep, timeout},
};
use tokio_util::sync::CancellationToken;

use crate::{
    dht::{DhtClient, DhtConfig},
    dns::Resolver,
    https::target_of,
    mdns::{Lane, MDNS_PORT, Way, interfaces},
    ranking::Ranking,
};

pub use relay::{RelayFailure, relay};
pub use udp::udp;

/// How long a probe waits for a name, beside its own limit. A node takes an answer whenever it comes,
/// and each silent name server costs 5 s.
const NAME_WAIT: Duration = Duration::from_secs(25);

/// The same for [`udp()`] and [`tcp`]. They follow probes that have waited for the same names, so a dead
/// name server need not cost its time again.
const KNOWN_NAME_WAIT: Duration = Duration::from_secs(2);

/// A name that does not exist and never will (RFC 6761). The dot at its end keeps the system from
/// completing it.
const NO_NAME: &str = "kukuri.invalid.:80";

/// An address that no machine has (RFC 5737), to ask the system which way leads to the internet.
const NO_MACHINE: (Ipv4Addr, u16) = (Ipv4Addr::new(192, 0, 2, 1), 9);

/// What the probe of multicast carries. It goes to the group of multicast DNS, on a port of our
/// own, so that nobody takes it for a question.
const PROBE: &[u8; 16] = b"kukuri multicast";

/// Sends a packet to the group of multicast DNS on every interface, as a node does, and waits until
/// this machine hears one itself.
///
/// # Errors
/// Why no interface carries multicast.
pub async fn multicast(limit: Duration) -> Result<Duration, Reason> {
    let started = Instant::now();
    let lans = interfaces().await.lans;
    let mut attempts = JoinSet::new();
    for lan in lans.iter().filter(|lan| !lan.is_loopback) {
        for way in &lan.ways {
            attempts.spawn(echo(*way, limit));
        }
    }
    let mut last = Reason::NoInterface;
    while let Some(attempt) = attempts.join_next().await {
        match attempt {
            Ok(Ok(())) => return Ok(started.elapsed()),
            Ok(Err(error)) => last = Reason::other(error),
            Err(panic) => last = Reason::other(panic),
        }
    }
    Err(last)
}

async fn echo(way: Way, limit: Duration) -> io::Result<()> {
    // Another program may keep the port of multicast DNS for itself.
    drop(Lane::open(way, MDNS_PORT)?);
    let lane = Lane::open(way, 0)?;
    lane.send(PROBE).await?;
    let heard = async {
        let mut bytes = [0; 64];
        loop {
            let len = lane.receive(&mut bytes).await?;
            if &bytes[..len] == PROBE {
                return io::Result::Ok(());
            }
        }
    };
    timeout(limit, heard).await.unwrap_or_else(|_elapsed| {
        let why = "a packet to the group of mDNS did not come back";
        Err(io::Error::new(io::ErrorKind::TimedOut, why))
    })
}

/// Whether the name server gives an address for a name that does not exist, as the one of a guest
/// network does before the login.
pub async fn has_false_names() -> bool {
    let resolved = Resolver::system().resolve_within(NO_NAME, NAME_WAIT).await;
    resolved.is_ok()
}

/// Enters the DHT by these nodes (`host:port`) as a new profile does, and returns how many nodes it
/// knows then. That is 0 if no node answers beside the bootstrap nodes. `limit` is for each of the two steps, and
/// begins when the names are resolved.
///
/// # Errors
/// No node answered; with the last error, if there was one.
pub async fn dht(bootstrap: &[String], limit: Duration) -> Result<usize, Option<String>> {
    // Dropping a client ends it.
    let start = |bootstrap, known_nodes| {
        let config = DhtConfig {
            bootstrap,
            known_nodes,
        };
        DhtClient::start(config, &CancellationToken::new())
    };
    let client = start(bootstrap.to_vec(), Vec::new());
    let resolver = Resolver::system();
    let resolve = |target| resolver.resolve_within(target, NAME_WAIT);
    let overdue = async {
        // The client reports a name that fails.
        join_all(bootstrap.iter().map(|target| resolve(target))).await;
        sleep(limit).await;
    };
    tokio::select! {
        Ok(()) = client.ready_at_last() => {}
        () = overdue => return Err(client.status().last_error),
    }
    let resolved = join_all(bootstrap.iter().map(|target| resolve_known(target))).await;
    let hosts: Vec<SocketAddr> = resolved.into_iter().flatten().flatten().collect();
    let mut named = client.known_nodes();
    named.retain(|node| !hosts.contains(&(*node).into()));
    let has_others = if named.is_empty() {
        // A private DHT may consist of its bootstrap nodes alone.
        !hosts.iter().any(|host| is_public(host.ip()))
    } else {
        start(Vec::new(), named).ready(limit).await.is_ok()
    };
    Ok(if has_others {
        client.status().table_nodes
    } else {
        0
    })
}

/// The address of this machine by which it reaches others; `None` without a network. It sends nothing.
pub async fn usual_address() -> Option<IpAddr> {
    // Without a way to the internet, the best interface is the way to others.
    match address_of_default_route().await {
        Ok(address) => Some(address),
        Err(_) => {
            let lans = interfaces().await.lans;
            let others = lans.iter().filter(|lan| !lan.is_loopback);
            let ips = others.flat_map(|lan| &lan.addresses).copied();
            let ips: Vec<IpAddr> = ips.collect();
            Ranking::current().await.first(ips.into_iter())
        }
    }
}

async fn address_of_default_route() -> io::Result<IpAddr> {
    let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).await?;
    socket.connect(NO_MACHINE).await?;
    Ok(socket.local_addr()?.ip())
}

/// URLs of the relays that a node uses by default.
pub fn default_relay_urls() -> Vec<String> {
    let urls: Vec<RelayUrl> = RelayMode::Default.relay_map().urls();
    urls.iter().map(ToString::to_string).collect()
}

/// `host:port` of the same: they answer over TCP, by HTTPS.
pub fn default_relays() -> Vec<String> {
    relay_targets(&default_relay_urls())
}

/// `host:port` of these relays, for TCP. What is no URL has none.
pub fn relay_targets(urls: &[String]) -> Vec<String> {
    let urls = urls.iter().filter_map(|url| url.parse().ok());
    urls.filter_map(|url| target_of(&url)).collect()
}

/// Connects by TCP to whichever of these answers first (`host:port`).
///
/// # Errors
/// Why the last one that failed did; if a machine refused, that, because it was reached.
pub async fn tcp(targets: &[String], limit: Duration) -> io::Result<Duration> {
    let started = Instant::now();
    let attempts: FuturesUnordered<_> = targets
        .iter()
        .map(|target| connect_to_target(target, limit))
        .collect();
    first_connection(attempts).await?;
    Ok(started.elapsed())
}

async fn connect_to_target(target: &str, limit: Duration) -> io::Result<()> {
    let addresses = resolve_known(target).await?;
    let attempts: FuturesUnordered<_> = addresses
        .into_iter()
        .map(|address| connect(address, limit))
        .collect();
    first_connection(attempts).await
}

async fn first_connection(
    mut attempts: FuturesUnordered<impl Future<Output = io::Result<()>>>,
) -> io::Result<()> {
    let mut last = io::Error::new(io::ErrorKind::NotFound, "there is no address");
    while let Some(attempt) = attempts.next().await {
        match attempt {
            Ok(()) => return Ok(()),
            Err(_) if last.kind() == io::ErrorKind::ConnectionRefused => {}
            Err(error) => last = error,
        }
    }
    Err(last)
}

/// Resolves `host:port` whose name an earlier probe has waited for.
async fn resolve_known(target: &str) -> io::Result<Vec<SocketAddr>> {
    let resolved = Resolver::system()
        .resolve_within(target, KNOWN_NAME_WAIT)
        .await;
    resolved.map_err(|why| io::Error::new(io::ErrorKind::NotFound, why))
}

async fn connect(address: SocketAddr, limit: Duration) -> io::Result<()> {
    let connecting = TcpStream::connect(address);
    match timeout(limit, connecting).await {
        Ok(connected) => connected.map(drop),
        Err(_) => Err(io::ErrorKind::TimedOut.into()),
    }
}

#[cfg(test)]
mod tests {
    use tokio::net::TcpListener;

    use super::*;

    const LIMIT: Duration = Duration::from_secs(5);

    #[tokio::test]
    async fn a_listener_is_reached_and_a_closed_port_is_not() {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("bound");
        let open = listener.local_addr().expect("bound").to_string();
        tcp(std::slice::from_ref(&open), LIMIT)
            .await
            .expect("it listens");
        drop(listener);
        let error = tcp(&[open], LIMIT).await.expect_err("nobody listens");
        assert_eq!(error.kind(), io::ErrorKind::ConnectionRefused);
        let error = tcp(&[], LIMIT).await.expect_err("there is none");
        assert_eq!(error.kind(), io::ErrorKind::NotFound);
    }
}
