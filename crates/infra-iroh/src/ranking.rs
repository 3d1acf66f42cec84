//! The order of this machine's own addresses, for places that have room for only a few.
//!
//! Owns what counts as a virtual interface. iroh sorts addresses by number, which puts Docker's
//! `172.17.0.1` before `192.168.1.5`. Must never drop an address: a bridge is the way to the
//! containers behind it.

use std::{collections::HashMap, net::IpAddr, path::Path};

use iroh::{Endpoint, TransportAddr};
use kukuri_domain::PeerAddress;
use netwatch::interfaces::State;

use crate::address::peer_addresses;

/// Prefixes of the interfaces that container engines and hypervisors create, in lower case.
const BRIDGES: [&str; 14] = [
    "docker", "br-", "bridge", "veth", "virbr", "vmnet", "vmware", "vboxnet", "lxc", "lxd",
    "podman", "cni", "flannel", "cali",
];

/// Prefixes of the interfaces of VPNs.
const TUNNELS: [&str; 6] = ["tun", "tap", "utun", "wg", "tailscale", "zt"];

/// How likely another machine reaches this one at an address; the best first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Relay,
    DefaultRoute,
    /// On no interface: configured, mapped by the router, or seen by a relay.
    External,
    Physical,
    Tunnel,
    Bridge,
}

/// The rank of each address of the machine's interfaces.
#[derive(Debug, Clone, Default)]
pub(crate) struct Ranking(HashMap<IpAddr, Rank>);

impl Ranking {
    /// Asks the system for its interfaces.
    pub(crate) async fn current() -> Self {
        Self::of(&State::new().await)
    }

    pub(crate) fn of(state: &State) -> Self {
        let default_route = state.default_route_interface.as_deref();
        let ranks = state.interfaces.values().flat_map(|interface| {
            let rank = rank_of(interface.name(), default_route);
            interface.addrs().map(move |net| (net.addr(), rank))
        });
        Self(ranks.collect())
    }

    /// The best addresses of an endpoint, at most as many as are kept for a peer.
    pub(crate) fn addresses(&self, endpoint: &Endpoint) -> Vec<PeerAddress> {
        self.best(endpoint.addr().addrs.into_iter().collect())
    }

    fn best(&self, mut addresses: Vec<TransportAddr>) -> Vec<PeerAddress> {
        addresses.sort_by_key(|address| match address {
            TransportAddr::Ip(socket) => self.rank(socket.ip()),
            _ => (Rank::Relay, false),
        });
        peer_addresses(&addresses)
    }

    /// The best of these addresses.
    pub(crate) fn first(&self, ips: impl Iterator<Item = IpAddr>) -> Option<IpAddr> {
        ips.min_by_key(|ip| self.rank(*ip))
    }

    /// Within a rank IPv4 comes first, which more machines have.
    fn rank(&self, ip: IpAddr) -> (Rank, bool) {
        let rank = self.0.get(&ip).copied().unwrap_or(Rank::External);
        (rank, ip.is_ipv6())
    }
}

/// The address of an interface at which another machine most likely reaches this one.
pub async fn best_local_address() -> Option<IpAddr> {
    let ranking = Ranking::current().await;
    let is_usable = |ip: &IpAddr| match ip {
        IpAddr::V4(ip) => !ip.is_loopback(),
        IpAddr::V6(ip) => !ip.is_loopback() && !ip.is_unicast_link_local(),
    };
    let mut ips = Vec::from_iter(ranking.0.keys().copied().filter(is_usable));
    // Of equal ones always the same: a browser's session belongs to the address.
    ips.sort_unstable();
    ranking.first(ips.into_iter())
}

/// A bridge with the default route is how a host of virtual machines is on its LAN.
fn rank_of(interface: &str, default_route: Option<&str>) -> Rank {
    let name = interface.to_ascii_lowercase();
    let is_among = |prefixes: &[&str]| prefixes.iter().any(|prefix| name.starts_with(prefix));
    // Linux shows the kind of an interface, whatever its name.
    let sysfs = Path::new("/sys/class/net").join(interface);
    if default_route == Some(interface) {
        Rank::DefaultRoute
    } else if is_among(&BRIDGES) || sysfs.join("bridge").exists() {
        Rank::Bridge
    } else if is_among(&TUNNELS) || sysfs.join("tun_flags").exists() {
        Rank::Tunnel
    } else {
        Rank::Physical
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::limits::PEER_ADDRESSES_MAX;

    use super::*;

    #[test]
    fn the_default_route_comes_first_and_bridges_last() {
        let mut interfaces: Vec<(String, String)> = (17..27)
            .map(|n| (format!("br-{n}"), format!("172.{n}.0.1")))
            .collect();
        let others = [
            ("wg0", "10.8.0.2"),
            ("enp9s9", "10.0.0.5"),
            ("br-lan", "fd00::5"),
            ("br-lan", "192.168.1.5"),
        ];
        interfaces.extend(others.map(|(name, ip)| (name.to_owned(), ip.to_owned())));
        let ranks = interfaces.iter().map(|(name, ip)| {
            let ip: IpAddr = ip.parse().expect("an address");
            (ip, rank_of(name, Some("br-lan")))
        });
        let ranks: Vec<_> = ranks.collect();
        let ips = ranks.iter().map(|(ip, _)| *ip);
        let ips = ips.chain([IpAddr::from([203, 0, 113, 7])]);
        let mut addresses: Vec<_> = ips.map(|ip| TransportAddr::Ip((ip, 1).into())).collect();
        let relay = "https://relay.example/";
        addresses.push(TransportAddr::Relay(relay.parse().expect("a URL")));

        let best = Ranking(ranks.into_iter().collect()).best(addresses);
        let best: Vec<String> = best.iter().map(ToString::to_string).collect();
        let expected: [&str; PEER_ADDRESSES_MAX] = [
            relay,
            "192.168.1.5:1",
            "[fd00::5]:1",
            "203.0.113.7:1",
            "10.0.0.5:1",
            "10.8.0.2:1",
            "172.17.0.1:1",
            "172.18.0.1:1",
        ];
        assert_eq!(best, expected);
    }
}
