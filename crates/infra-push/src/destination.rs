//! Which addresses a push message may go to: those of the public internet, over TLS.

use std::net::{IpAddr, SocketAddr};

use kukuri_application::browsers::PushError;
use kukuri_domain::ip::is_public;
use url::{Host, Url};

/// Checks what the URL itself shows.
pub(crate) fn check(url: &Url, allows_loopback: bool) -> Result<(), PushError> {
    let ip = literal(url);
    let is_test = allows_loopback && ip.is_some_and(|ip| ip.is_loopback());
    if url.scheme() != "https" && !(is_test && url.scheme() == "http") {
        return Err(PushError::Refused("its address is not https".to_owned()));
    }
    check_all(ip, allows_loopback)
}

/// The sockets of the URL's host, if all of them are allowed.
pub(crate) async fn resolve(
    url: &Url,
    allows_loopback: bool,
) -> Result<Vec<SocketAddr>, PushError> {
    let port = url.port_or_known_default().unwrap_or_default();
    let sockets = match literal(url) {
        Some(ip) => vec![SocketAddr::new(ip, port)],
        None => tokio::net::lookup_host((url.host_str().unwrap_or_default(), port))
            .await
            .map_err(|error| crate::unavailable(&error))?
            .collect(),
    };
    check_all(sockets.iter().map(SocketAddr::ip), allows_loopback)?;
    Ok(sockets)
}

fn literal(url: &Url) -> Option<IpAddr> {
    match url.host()? {
        Host::Ipv4(ip) => Some(ip.into()),
        Host::Ipv6(ip) => Some(ip.into()),
        Host::Domain(_) => None,
    }
}

fn check_all(
    ips: impl IntoIterator<Item = IpAddr>,
    allows_loopback: bool,
) -> Result<(), PushError> {
    let is_allowed = |ip: IpAddr| is_public(ip) || (allows_loopback && ip.is_loopback());
    if ips.into_iter().all(is_allowed) {
        Ok(())
    } else {
        Err(PushError::Refused("its address is private".to_owned()))
    }
}
