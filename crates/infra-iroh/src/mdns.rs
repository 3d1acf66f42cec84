//! Members on the local network, by multicast DNS.
//!
//! Owns the mDNS service `kukuri`: on every interface it shows this endpoint's addresses with the
//! presence tags of the joined topics and of open invites and with its calls, and keeps a table of the
//! other endpoints. Must never give a tag to another address lookup (the DHT and relays would publish it).
//!
//! A node that joins is found within a tenth of a second, because it shows itself at once and not
//! because others ask often.
//!
//! No crate fits. `swarm-discovery` 0.6 asks late, uses one interface, and hides that it could not
//! send. `mdns-sd` puts its records into sections where nodes on 0.5.0 do not look.

mod adverts;
mod interfaces;
mod message;
mod pace;
mod service;
mod source;
mod table;

use std::{net::SocketAddr, sync::Arc};

use futures_util::stream::BoxStream;
use iroh::{
    EndpointId,
    address_lookup::{AddressLookup, EndpointData, Error as AddressLookupError, Item},
};
use kukuri_domain::{
    TopicKeys, calls::LanCall, peer::PathKind, presence::mdns_tag, roster::Call,
    wire::encode_mdns_tags,
};
use kukuri_ports::Clock;
use tokio::sync::watch;

use crate::{
    address::peer_id, copies::Copies, known::KnownAddresses, tasks::Tasks, topics::Topics,
};

use adverts::Adverts;
pub(crate) use interfaces::{Lane, MDNS_PORT, Way, interfaces};
pub use source::MdnsSource;
use table::LanTable;

/// The LAN side of one network: iroh's address lookup, with tags. Cheap to clone.
#[derive(derive_more::Debug, Clone)]
#[debug("Mdns({:?}, ..)", self.0.local)]
pub(crate) struct Mdns(Arc<Inner>);

struct Inner {
    local: EndpointId,
    topics: Topics,
    adverts: Adverts<Arc<TopicKeys>>,
    calls: Adverts<(Arc<TopicKeys>, Call)>,
    clock: Arc<dyn Clock>,
    table: watch::Sender<LanTable>,
    /// What iroh last told about our addresses.
    addresses: watch::Sender<Vec<SocketAddr>>,
    /// How often the machine woke. Sent too when only the interfaces are to be looked at.
    wakes: watch::Sender<u64>,
}

/// Where the service puts what it hears.
pub(crate) struct Learnt {
    pub(crate) known: KnownAddresses,
    pub(crate) copies: Copies,
}

impl Mdns {
    /// Starts the service of an endpoint that listens on the addresses `bound`.
    pub(crate) fn start(
        local: EndpointId,
        bound: Vec<SocketAddr>,
        topics: Topics,
        clock: Arc<dyn Clock>,
        learnt: Learnt,
        tasks: &Tasks,
    ) -> Self {
        let mdns = Self(Arc::new(Inner {
            local,
            topics,
            adverts: Adverts::new(),
            calls: Adverts::new(),
            clock,
            table: watch::Sender::new(LanTable::default()),
            addresses: watch::Sender::default(),
            wakes: watch::Sender::default(),
        }));
        tasks.spawn(service::Service::new(mdns.clone(), learnt, bound).run());
        mdns
    }

    /// Who is on the LAN, as it changes.
    fn table(&self) -> watch::Receiver<LanTable> {
        self.0.table.subscribe()
    }

    /// Looks whether interfaces have come or gone.
    pub(crate) fn look(&self) {
        self.0.wakes.send_modify(|_| {});
    }

    /// Begins anew: the machine may have been away, or somewhere else.
    pub(crate) fn renew(&self) {
        self.0.wakes.send_modify(|wakes| *wakes += 1);
    }
}

impl Inner {
    /// The keys whose tags this node shows. Adverts come first: a peer asks by meeting for a joined topic
    /// that a full record leaves out, but cannot ask for an advert.
    fn shown_keys(&self) -> Vec<Arc<TopicKeys>> {
        [self.adverts.shown(), self.topics.keys()].concat()
    }

    /// This hour's tags, as the text record carries them.
    fn tags(&self) -> String {
        let hour = self.clock.now().unix.hour();
        let local = peer_id(self.local);
        let keys = self.shown_keys();
        let tags: Vec<_> = keys
            .iter()
            .map(|keys| mdns_tag(&keys.presence_key, &local, hour))
            .collect();
        encode_mdns_tags(&tags)
    }

    /// This node's calls, with this hour's tags.
    fn lan_calls(&self) -> Vec<LanCall> {
        let now = self.clock.now().unix;
        let calls = self.calls.all().into_iter();
        calls
            .map(|(keys, call)| LanCall::new(&keys, &call, now))
            .collect()
    }
}

/// IP addresses only, those of private networks first, since the others are rarely the way to
/// somebody on the same LAN.
fn lan_addresses(data: &EndpointData) -> Vec<SocketAddr> {
    let mut addresses: Vec<SocketAddr> = data.ip_addrs().copied().collect();
    addresses.sort_by_key(|addr| PathKind::of_ip(addr) != PathKind::Lan);
    addresses
}

impl AddressLookup for Mdns {
    fn publish(&self, data: &EndpointData) {
        let addresses = lan_addresses(data);
        self.0.addresses.send_if_modified(|current| {
            let is_new = *current != addresses;
            *current = addresses;
            is_new
        });
    }

    /// Never asks: what mDNS finds lies in [`KnownAddresses`] already.
    fn resolve(
        &self,
        _endpoint_id: EndpointId,
    ) -> Option<BoxStream<'static, Result<Item, AddressLookupError>>> {
        None
    }
}

#[cfg(test)]
mod tests {
    use iroh::TransportAddr;

    use super::*;

    #[test]
    fn private_addresses_come_first_and_relays_are_left_out() {
        let relay = TransportAddr::Relay("https://relay.example".parse().expect("a URL"));
        let ips = ["1.1.1.1:1", "192.168.1.4:1", "1.1.1.2:1", "[fd00::1]:1"]
            .map(|text| text.parse::<SocketAddr>().expect("an address"));
        let data = EndpointData::from_iter(ips.map(TransportAddr::Ip).into_iter().chain([relay]));
        let shown = lan_addresses(&data);
        assert_eq!(shown.len(), ips.len());
        assert!(shown[..2].contains(&ips[1]) && shown[..2].contains(&ips[3]));
    }
}
