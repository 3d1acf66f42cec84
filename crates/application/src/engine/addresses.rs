//! Chooses the network addresses that go into a ticket, the text of an invite to a private topic.
//!
//! A ticket names a few devices that the newcomer can dial, and has room for only a few addresses of each.

use kukuri_domain::{PeerAddress, limits::TICKET_ADDRESSES_MAX, peer::PeerSpec, roster::Ticket};

use crate::ports::TopicNetwork;

/// Fills in the best known addresses of a ticket's peers.
pub(crate) async fn add_addresses(
    network: &dyn TopicNetwork,
    specs: &mut [PeerSpec],
    is_on_loopback: bool,
) {
    for spec in specs {
        let known = network.addresses_of(spec.peer).await;
        spec.addresses = best_addresses(known, is_on_loopback, TICKET_ADDRESSES_MAX);
    }
}

/// Whether the node listens only on loopback addresses, as in a local trial.
pub(crate) async fn is_on_loopback(network: &dyn TopicNetwork) -> bool {
    let listen = network.status().await.listen;
    !listen.is_empty() && listen.iter().all(|socket| socket.ip().is_loopback())
}

/// Chooses at most `most` addresses for a ticket from `ranked`, which has the best first.
///
/// It takes the best IP address, then one that works from other networks (a relay, or else a public IP address), and
/// then the rest in their order.
pub(crate) fn best_addresses(
    mut ranked: Vec<PeerAddress>,
    is_on_loopback: bool,
    most: usize,
) -> Vec<PeerAddress> {
    ranked.retain(|address| Ticket::may_name(address, is_on_loopback));
    let mut take = |is_wanted: fn(&PeerAddress) -> bool| {
        let index = ranked.iter().position(is_wanted)?;
        Some(ranked.remove(index))
    };
    let direct = take(|address| matches!(address, PeerAddress::Ip(_)));
    let remote = take(|address| matches!(address, PeerAddress::Relay(_)))
        .or_else(|| take(|address| matches!(address, PeerAddress::Ip(at) if !is_private(at.ip()))));
    let first = direct.into_iter().chain(remote);
    first.chain(ranked).take(most).collect()
}

fn is_private(ip: std::net::IpAddr) -> bool {
    match ip {
        std::net::IpAddr::V4(ip) => ip.is_private() || ip.is_loopback(),
        std::net::IpAddr::V6(ip) => ip.is_unique_local() || ip.is_loopback(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ticket_names_the_best_address_and_one_for_other_networks() {
        let check = |ranked: &[&str], is_on_loopback, expected: &[&str]| {
            let parse = |texts: &[&str]| -> Vec<PeerAddress> {
                let parsed = texts.iter().map(|text| text.parse().expect("an address"));
                parsed.collect()
            };
            let best = best_addresses(parse(ranked), is_on_loopback, 2);
            assert_eq!(best, parse(expected), "{ranked:?}");
        };
        let lan = "192.168.1.5:1";
        let bridge = "172.17.0.1:1";
        let public = "203.0.113.7:1";
        let relay = "https://relay.example/";
        let loopback = "127.0.0.1:1";
        check(&[relay, lan, public, bridge], false, &[lan, relay]);
        check(&[relay, public, bridge], false, &[public, relay]);
        check(&[lan, bridge, public], false, &[lan, public]);
        check(&[loopback, lan, bridge], false, &[lan, bridge]);
        check(&[loopback], true, &[loopback]);
        check(&[loopback], false, &[]);
    }
}
