//! Where a connection to a relay may go: to the public internet over TLS, or to a URL that the user has listed.

use std::{io, net::SocketAddr, time::Duration};

use kukuri_domain::mailbox::RelayUrl;
use kukuri_ports::RelayError;
use url::{Host, Url};

use crate::{RelaysConfig, UnusableProxy};

/// Longest wait for a name behind a proxy, where often no name server answers.
const PROXIED_LOOKUP_MAX: Duration = Duration::from_secs(2);

/// The first hop to a relay.
pub(crate) enum Destination {
    /// The relay's own sockets.
    Direct(Vec<SocketAddr>),
    /// A proxy, which resolves the relay's name itself.
    Proxy(Url),
}

/// The URL of the request that opens the WebSocket.
pub(crate) fn http_url(relay: &RelayUrl) -> Result<Url, RelayError> {
    let url = relay.as_str().replacen("ws", "http", 1);
    Url::parse(&url).map_err(|error| RelayError::from_cause(&error))
}

/// Checks a relay, whose [`http_url`] is `url`, and finds the way to it.
pub(crate) async fn find(
    relay: &RelayUrl,
    url: &Url,
    config: &RelaysConfig,
) -> Result<Destination, RelayError> {
    let is_listed = config.allowed.contains(relay);
    if !is_listed && !relay.is_secure() {
        return Err(RelayError::NotAllowed);
    }
    let proxy = match relay.is_secure().then(|| (config.find_proxy)(url)) {
        Some(Ok(proxy)) => proxy,
        Some(Err(UnusableProxy)) if !is_listed => return Err(RelayError::unusable_proxy()),
        Some(Err(UnusableProxy)) | None => None,
    };
    let Some(proxy) = proxy else {
        let sockets = resolve(url)
            .await
            .map_err(|error| RelayError::from_cause(&error))?;
        if !is_listed {
            check_public(url, &sockets)?;
        }
        return Ok(Destination::Direct(sockets));
    };
    // A name that only the proxy can resolve is left to it. The certificate must still be valid for that name.
    if !is_listed
        && let Ok(Ok(sockets)) = tokio::time::timeout(PROXIED_LOOKUP_MAX, resolve(url)).await
    {
        check_public(url, &sockets)?;
    }
    Ok(Destination::Proxy(proxy))
}

async fn resolve(url: &Url) -> io::Result<Vec<SocketAddr>> {
    let port = url.port_or_known_default().unwrap_or_default();
    // `Url` also reads spellings such as `0x7f.1` as an address, and the client dials those without a look-up.
    Ok(match url.host() {
        Some(Host::Ipv4(ip)) => vec![(ip, port).into()],
        Some(Host::Ipv6(ip)) => vec![(ip, port).into()],
        Some(Host::Domain(name)) => tokio::net::lookup_host((name, port)).await?.collect(),
        None => Vec::new(),
    })
}

fn check_public(url: &Url, sockets: &[SocketAddr]) -> Result<(), RelayError> {
    RelayError::check_public(url.domain().is_some(), sockets)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_name_that_leads_to_the_range_of_vpns_is_blamed_on_them() {
        for (url, ip, expected) in [
            (
                "https://relay.example",
                "198.19.0.7",
                Err(RelayError::FakeAddress),
            ),
            (
                "https://198.19.0.7",
                "198.19.0.7",
                Err(RelayError::NotAllowed),
            ),
            (
                "https://relay.example",
                "10.0.0.7",
                Err(RelayError::NotAllowed),
            ),
            ("https://relay.example", "198.20.0.7", Ok(())),
        ] {
            let socket = SocketAddr::new(ip.parse().expect("an address"), 443);
            assert_eq!(
                check_public(&url.parse().expect("a URL"), &[socket]),
                expected,
                "{url} {ip}"
            );
        }
    }

    #[tokio::test]
    async fn only_a_listed_relay_is_dialled_past_an_unusable_proxy() {
        let relay: RelayUrl = "wss://127.0.0.1".parse().expect("a URL");
        let url = http_url(&relay).expect("a URL");
        let mut config = RelaysConfig {
            is_enabled: true,
            allowed: Vec::new(),
            load_tls: std::sync::Arc::new(|| panic!("nothing is dialled")),
            find_proxy: Box::new(|_| Err(UnusableProxy)),
        };
        let found = find(&relay, &url, &config).await;
        assert!(found.is_err_and(|error| error.to_string().contains("NO_PROXY")));
        config.allowed.push(relay.clone());
        let found = find(&relay, &url, &config).await;
        assert!(matches!(found, Ok(Destination::Direct(_))));
    }
}
