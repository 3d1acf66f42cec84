//! The machine's network interfaces, and a socket for multicast on each.
//!
//! Owns which interfaces are used and how their sockets are set up. Must never ask the routing
//! table where multicast goes: without a default route it does not know, and with several
//! interfaces it knows one of them.

use std::{
    io,
    net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, SocketAddrV6},
};

use netwatch::interfaces::{Interface, IpNet, State};
use socket2::{Domain, Protocol, Socket, Type};
use tokio::net::UdpSocket;

/// The groups of multicast DNS (RFC 6762, 3).
const GROUP_V4: Ipv4Addr = Ipv4Addr::new(224, 0, 0, 251);
const GROUP_V6: Ipv6Addr = Ipv6Addr::new(0xff02, 0, 0, 0, 0, 0, 0, 0xfb);

/// The port of multicast DNS.
pub(crate) const MDNS_PORT: u16 = 5353;

/// Packets of the groups stay on their link whatever this says; other values look forged to some.
const HOPS: u32 = 255;

/// Interfaces that are used at most: a machine with many containers has one for each.
const INTERFACES_MAX: usize = 32;

/// One way for multicast: an interface by one family of addresses.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Way {
    /// The interface that has this address.
    V4(Ipv4Addr),
    /// The interface with this index.
    V6(u32),
}

/// An interface that may carry multicast.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct LanInterface {
    pub(crate) name: String,
    /// Its own addresses. A link-local one of IPv6 is there only if no other is: iroh 1.7 forgets on
    /// which interface it heard such an address, and so cannot answer there.
    pub(crate) addresses: Vec<IpAddr>,
    /// IPv4 first.
    pub(crate) ways: Vec<Way>,
    pub(crate) is_loopback: bool,
    /// Anything else that tells whether it is still the same link (flags, hardware address).
    interface: Interface,
}

impl LanInterface {
    /// Whether the same neighbours are to be expected as before.
    pub(crate) fn is_same_link(&self, now: &Self) -> bool {
        self.interface == now.interface && self.ways.iter().all(|way| now.ways.contains(way))
    }

    /// Whether `ip` is in one of its subnets, link-local ones aside.
    pub(crate) fn has_route_to(&self, ip: IpAddr) -> bool {
        self.interface.addrs().any(|net| match (net, ip) {
            (IpNet::V4(net), IpAddr::V4(ip)) => net.contains(&ip),
            (IpNet::V6 { net, .. }, IpAddr::V6(ip)) => {
                net.contains(&ip) && !ip.is_unicast_link_local()
            }
            _ => false,
        })
    }

    /// Link-local addresses mean nothing without the interface that they were heard on.
    pub(crate) fn add_scope(&self, addresses: &mut Vec<SocketAddr>) {
        let index = self.ways.iter().find_map(|way| match way {
            Way::V6(index) => Some(*index),
            Way::V4(_) => None,
        });
        addresses.retain_mut(|address| match (address, index) {
            (SocketAddr::V6(address), index) if address.ip().is_unicast_link_local() => {
                address.set_scope_id(index.unwrap_or_default());
                index.is_some()
            }
            _ => true,
        });
    }
}

/// The machine's interfaces at one moment.
pub(crate) struct Interfaces {
    /// Those that are up. Loopback is among them only if there is no other: then it still joins the
    /// programs of this machine.
    pub(crate) lans: Vec<LanInterface>,
    /// The system still checks that no other machine has one of its IPv6 addresses (RFC 4862, 5.4).
    /// The monitor of the network does not report the end of that check.
    pub(super) has_tentative: bool,
}

/// Asks the system for its interfaces.
pub(crate) async fn interfaces() -> Interfaces {
    let state = State::new().await;
    let up = || state.interfaces.values().filter(|one| one.is_up());
    let has_tentative = up()
        .flat_map(Interface::addrs)
        .any(|net| is_tentative(&net));
    let mut lans: Vec<LanInterface> = up()
        .map(|interface| lan(interface.clone(), &interface.addrs().collect::<Vec<_>>()))
        .filter(|lan| !lan.ways.is_empty())
        .collect();
    if lans.iter().any(|lan| !lan.is_loopback) {
        lans.retain(|lan| !lan.is_loopback);
    }
    // Where there are too many, those with addresses beyond the link are no containers' cables.
    let is_lesser = |lan: &LanInterface| !lan.ways.iter().any(|way| matches!(way, Way::V4(_)));
    lans.sort_by(|a, b| (is_lesser(a), &a.name).cmp(&(is_lesser(b), &b.name)));
    lans.truncate(INTERFACES_MAX);
    Interfaces {
        lans,
        has_tentative,
    }
}

fn is_tentative(net: &IpNet) -> bool {
    matches!(net, IpNet::V6 { flags, .. } if flags.tentative && !flags.duplicated)
}

fn lan(interface: Interface, nets: &[IpNet]) -> LanInterface {
    let mut addresses = Vec::new();
    let mut link_local = Vec::new();
    let mut ways = Vec::new();
    let mut awaits_address = false;
    for net in nets {
        match net {
            IpNet::V4(net) => {
                if ways.is_empty() {
                    ways.push(Way::V4(net.addr()));
                }
                addresses.push(IpAddr::V4(net.addr()));
            }
            IpNet::V6 { flags, .. } if flags.duplicated || flags.deprecated => {}
            IpNet::V6 { net, flags, .. } if flags.tentative => {
                awaits_address |= !net.addr().is_unicast_link_local();
            }
            IpNet::V6 { net, scope_id, .. } if net.addr().is_unicast_link_local() => {
                if link_local.is_empty() && *scope_id != 0 {
                    ways.push(Way::V6(*scope_id));
                }
                link_local.push(IpAddr::V6(net.addr()));
            }
            IpNet::V6 { net, .. } => addresses.push(IpAddr::V6(net.addr())),
        }
    }
    match (addresses.is_empty(), awaits_address) {
        // A dial would leave from the link-local address. iroh 1.7 cannot answer there, and keeps to
        // that address until the handshake times out.
        (true, true) => ways.clear(),
        (true, false) => addresses.extend(link_local),
        (false, _) => {}
    }
    LanInterface {
        name: interface.name().to_owned(),
        is_loopback: addresses.iter().any(IpAddr::is_loopback),
        addresses,
        ways,
        interface,
    }
}

/// A socket that hears and reaches one interface only.
#[derive(Debug)]
pub(crate) struct Lane {
    pub(crate) way: Way,
    socket: UdpSocket,
    group: SocketAddr,
    is_bound_to_group: bool,
}

impl Lane {
    /// Joins the group on one interface. The port may be shared: every program of the machine
    /// that speaks multicast DNS uses the same. Port 0 is one that nobody uses.
    pub(crate) fn open(way: Way, port: u16) -> io::Result<Self> {
        let socket = match way {
            Way::V4(interface) => open_v4(interface, port)?,
            Way::V6(index) => open_v6(index, port)?,
        };
        socket.set_nonblocking(true)?;
        let socket = UdpSocket::from_std(socket.into())?;
        let port = socket.local_addr()?.port();
        let group = match way {
            Way::V4(_) => SocketAddr::from((GROUP_V4, port)),
            Way::V6(index) => SocketAddrV6::new(GROUP_V6, port, 0, index).into(),
        };
        let is_bound_to_group = socket.local_addr()?.ip().is_multicast();
        Ok(Self {
            way,
            socket,
            group,
            is_bound_to_group,
        })
    }

    /// Sends to everybody on the link.
    pub(crate) async fn send(&self, packet: &[u8]) -> io::Result<()> {
        self.socket.send_to(packet, self.group).await.map(drop)
    }

    /// Sends if that can be done without waiting.
    pub(crate) fn try_send(&self, packet: &[u8]) -> io::Result<()> {
        self.socket.try_send_to(packet, self.group).map(drop)
    }

    /// Waits for the next packet.
    pub(crate) async fn receive(&self, buffer: &mut [u8]) -> io::Result<usize> {
        self.socket.recv_from(buffer).await.map(|(len, _)| len)
    }

    /// The next packet, and where it came from.
    pub(crate) fn poll_receive(
        &self,
        context: &mut std::task::Context<'_>,
        buffer: &mut [u8],
    ) -> std::task::Poll<io::Result<(usize, SocketAddr)>> {
        let mut buffer = tokio::io::ReadBuf::new(buffer);
        self.socket
            .poll_recv_from(context, &mut buffer)
            .map_ok(|from| (buffer.filled().len(), from))
    }

    /// Whether a packet came over this interface: not every system keeps the sockets apart.
    pub(crate) fn is_from_here(&self, lan: &LanInterface, from: &SocketAddr) -> bool {
        let is_link_local = match from.ip() {
            IpAddr::V4(ip) => ip.is_link_local(),
            IpAddr::V6(ip) => ip.is_unicast_link_local(),
        };
        // Any other socket also takes packets from beyond the link (RFC 6762, 11).
        if !self.is_bound_to_group && !is_link_local && !lan.has_route_to(from.ip()) {
            return false;
        }
        match (self.way, from) {
            (Way::V6(index), SocketAddr::V6(from)) => {
                from.scope_id() == 0 || from.scope_id() == index
            }
            (way, from) => matches!(way, Way::V4(_)) == from.is_ipv4(),
        }
    }
}

fn open_v4(interface: Ipv4Addr, port: u16) -> io::Result<Socket> {
    let socket = open(Domain::IPV4)?;
    bind(
        &socket,
        (GROUP_V4, port).into(),
        (Ipv4Addr::UNSPECIFIED, port).into(),
    )?;
    // Otherwise it also hears groups that other programs have joined on other interfaces.
    #[cfg(target_os = "linux")]
    socket.set_multicast_all_v4(false)?;
    socket.join_multicast_v4(&GROUP_V4, &interface)?;
    socket.set_multicast_if_v4(&interface)?;
    socket.set_multicast_loop_v4(true)?;
    socket.set_multicast_ttl_v4(HOPS)?;
    Ok(socket)
}

fn open_v6(index: u32, port: u16) -> io::Result<Socket> {
    let socket = open(Domain::IPV6)?;
    socket.set_only_v6(true)?;
    bind(
        &socket,
        SocketAddrV6::new(GROUP_V6, port, 0, index).into(),
        (Ipv6Addr::UNSPECIFIED, port).into(),
    )?;
    socket.join_multicast_v6(&GROUP_V6, index)?;
    socket.set_multicast_if_v6(index)?;
    socket.set_multicast_loop_v6(true)?;
    socket.set_multicast_hops_v6(HOPS)?;
    Ok(socket)
}

fn open(domain: Domain) -> io::Result<Socket> {
    let socket = Socket::new(domain, Type::DGRAM, Some(Protocol::UDP))?;
    socket.set_reuse_address(true)?;
    #[cfg(unix)]
    socket.set_reuse_port(true)?;
    Ok(socket)
}

/// Bound to the group, a socket takes nothing that was sent to this machine alone, and so nothing
/// from beyond the link. Only Linux can also send from it: macOS would name the group as the sender.
fn bind(socket: &Socket, group: SocketAddr, any: SocketAddr) -> io::Result<()> {
    if cfg!(target_os = "linux") && socket.bind(&group.into()).is_ok() {
        return Ok(());
    }
    socket.bind(&any.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_socket_that_is_not_bound_to_the_group_hears_only_its_link() {
        let mut all = State::new().await.interfaces.into_values();
        let loopback = all.find(|it| it.addrs().any(|net| net.addr() == Ipv4Addr::LOCALHOST));
        let lan = lan(loopback.expect("a loopback interface"), &[]);
        let lane = Lane {
            way: Way::V4(Ipv4Addr::LOCALHOST),
            socket: UdpSocket::bind("127.0.0.1:0").await.expect("a port"),
            group: (GROUP_V4, MDNS_PORT).into(),
            is_bound_to_group: false,
        };
        let is_heard = |ip: [u8; 4]| lane.is_from_here(&lan, &(ip, MDNS_PORT).into());
        assert!(is_heard([127, 0, 0, 2]));
        assert!(!is_heard([203, 0, 113, 9]));
    }
}
