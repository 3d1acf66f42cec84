//! Whether a connection runs over a relay, and whose that is.
//!
//! The relay of a connection may be the other side's, which this node's configuration does not name. So every relay
//! that is not a public one counts as configured.

use iroh::{RelayUrl, TransportAddr, endpoint::Connection};
use kukuri_ports::Route;

/// The domains of the public relays: of this release of iroh, and of earlier ones.
const PUBLIC_DOMAINS: [&str; 2] = [".iroh.link", ".iroh.network"];

/// The route of the path in use. Until one is selected, the best of those that are open.
pub(crate) fn route_of(connection: &Connection) -> Route {
    let paths = connection.paths();
    let is_any_selected = paths.iter().any(|path| path.is_selected());
    let used = paths
        .iter()
        .filter(|path| path.is_selected() || !is_any_selected);
    let routes = used.map(|path| match path.remote_addr() {
        TransportAddr::Relay(url) => route_over(url),
        _ => Route::Direct,
    });
    routes.min().unwrap_or_default()
}

/// The route of a path through this relay.
pub(crate) fn route_over(relay: &RelayUrl) -> Route {
    let host = relay.host_str().unwrap_or_default().trim_end_matches('.');
    if PUBLIC_DOMAINS.iter().any(|domain| host.ends_with(domain)) {
        Route::PublicRelay
    } else {
        Route::OwnRelay
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::probe::default_relay_urls;

    #[test]
    fn only_the_relays_of_iroh_are_public() {
        let route = |url: &str| route_over(&url.parse().expect("a URL"));
        for url in default_relay_urls() {
            assert_eq!(route(&url), Route::PublicRelay, "{url}");
        }
        for url in ["https://iroh.link.example.org", "http://192.0.2.1:3340"] {
            assert_eq!(route(url), Route::OwnRelay, "{url}");
        }
    }
}
