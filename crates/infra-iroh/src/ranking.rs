//! The order of this machine's own addresses, for places that have room for only a few.
//!
//! Owns what counts as a virtual interface. iroh sorts addresses by number, which puts Docker's
//! `172.17.0.1` before `192.168.1.5`. Must never drop an address: a bridge is the way to the
//! containers behind it.

use std::{collections::HashMap, fs, net::IpAddr, path::Path};

use iroh::{Endpoint, TransportAddr};
use kukuri_domain::PeerAddress;
use netwatch::interfaces::{IpNet, State};

use crate::address::peer_addresses;

/// Prefixes of the interfaces that container engines and hypervisors create, in lower case.
const BRIDGES: [&str; 14] = [
    "docker", "br-", "bridge", "veth", "virbr", "vmnet", "vmware", "vboxnet", "lxc", "lxd",
    "podman", "cni", "flannel", "cali",
];

/// Prefixes of the interfaces of VPNs.
const TUNNELS: [&str; 6] = ["tun", "tap", "utun", "wg", "tailscale", "zt"];

/// The type of an interface without a link layer on Linux (`ARPHRD_NONE`), such as that of WireGuard.
const NO_LINK: &str = "65534";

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

/// The addresses at which a phone may reach this machine, the likeliest first.
pub async fn local_addresses() -> Vec<IpAddr> {
    let state = State::new().await;
    let mut found = Vec::new();
    for interface in state.interfaces.values().filter(|it| it.is_up()) {
        let is_default = state.default_route_interface.as_deref() == Some(interface.name());
        let kind = kind_of(interface.name());
        found.extend(interface.addrs().filter_map(|net| match net {
            IpNet::V4(net) if net.addr().is_loopback() => None,
            // It has no neighbours, whatever its interface is called.
            IpNet::V4(net) if net.prefix_len() == 32 => {
                Some((net.addr().into(), Rank::Tunnel, is_default))
            }
            // A browser's session belongs to the address, which must therefore last.
            IpNet::V6 { flags, .. } if flags.temporary || flags.deprecated => None,
            net => Some((net.addr(), kind, is_default)),
        }));
    }
    for_phones(found)
}

/// Sorts addresses, each with the kind of its interface and whether that has the default route. A phone is on
/// the LAN, also when a VPN has that route.
fn for_phones(mut found: Vec<(IpAddr, Rank, bool)>) -> Vec<IpAddr> {
    found.sort_by_key(|&(ip, kind, is_default)| {
        let rank = if is_default && kind != Rank::Tunnel {
            Rank::DefaultRoute
        } else {
            kind
        };
        match ip {
            IpAddr::V4(v4) => (v4.is_link_local(), rank, 0, ip),
            // The provider changes the prefix of a global address.
            IpAddr::V6(v6) => (false, rank, 2 - u8::from(v6.is_unique_local()), ip),
        }
    });
    // No browser opens a link-local address of IPv6.
    let is_usable = |ip: &IpAddr| match ip {
        IpAddr::V4(_) => true,
        IpAddr::V6(ip) => !ip.is_loopback() && !ip.is_unicast_link_local(),
    };
    Vec::from_iter(found.into_iter().map(|(ip, ..)| ip).filter(is_usable))
}

/// A bridge with the default route is how a host of virtual machines is on its LAN.
fn rank_of(interface: &str, default_route: Option<&str>) -> Rank {
    if default_route == Some(interface) {
        Rank::DefaultRoute
    } else {
        kind_of(interface)
    }
}

fn kind_of(interface: &str) -> Rank {
    let name = interface.to_ascii_lowercase();
    let is_among = |prefixes: &[&str]| prefixes.iter().any(|prefix| name.starts_with(prefix));
    // Linux shows the kind of an interface, whatever its name. Elsewhere these files are missing.
    let sysfs = Path::new("/sys/class/net").join(interface);
    let mut bridged = fs::read_dir(sysfs.join("brif"))
        .into_iter()
        .flatten()
        .flatten();
    let has_no_link = fs::read_to_string(sysfs.join("type")).is_ok_and(|it| it.trim() == NO_LINK);
    if bridged.any(|it| sysfs.with_file_name(it.file_name()).join("device").exists()) {
        Rank::Physical
    } else if is_among(&BRIDGES) || sysfs.join("bridge").exists() {
        Rank::Bridge
    } else if is_among(&TUNNELS) || sysfs.join("tun_flags").exists() || has_no_link {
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
    fn a_phone_gets_the_lan_before_a_vpn_that_has_the_default_route() {
        let expected = [
            ("192.168.1.5", "enp9s9"),
            ("fd00::5", "enp9s9"),
            ("2001:db8::5", "enp9s9"),
            ("10.8.0.2", "wg9"),
            ("172.17.0.1", "docker9"),
            ("169.254.0.5", "enp9s8"),
        ];
        let unusable = [("fe80::5", "enp9s9"), ("::1", "lo")];
        let found = expected.iter().rev().chain(&unusable).map(|(ip, name)| {
            let ip: IpAddr = ip.parse().expect("an address");
            (ip, kind_of(name), *name == "wg9")
        });
        let sorted = for_phones(found.collect());
        let sorted = Vec::from_iter(sorted.iter().map(ToString::to_string));
        assert_eq!(sorted, expected.map(|(ip, _)| ip));
    }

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
