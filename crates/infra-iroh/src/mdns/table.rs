//! Who is on the local network.
//!
//! Owns the endpoints that mDNS has shown, with their tags and calls, and whether multicast is
//! possible at all. Must never grow without bound: anyone on the LAN can invent endpoints.

use std::{
    collections::{BTreeMap, VecDeque},
    net::{IpAddr, SocketAddr},
};

use iroh::EndpointId;
use kukuri_domain::{
    PeerAddress, PeerId, calls::LanCall, limits::PEER_ADDRESSES_MAX, presence::MdnsTag,
    wire::decode_mdns_tags,
};
use tokio::time::Instant;
use tracing::debug;

use super::{
    message::Shown,
    pace::{FRESH, LIFETIME},
};
use crate::address::peer_id;

/// Endpoints that are remembered; the one unchanged for longest makes room.
const LAN_PEERS_MAX: usize = 1_024;

/// Addresses from which one endpoint is heard: a machine has one on each interface by each family.
const VIEWS_MAX: usize = 4;

/// Calls that are remembered of one endpoint; the oldest makes room. A watch hears each as it comes.
const CALLS_MAX: usize = 128;

/// The endpoints on the LAN, each with the generation of its last change.
#[derive(Debug, Clone, Default)]
pub(super) struct LanTable {
    peers: BTreeMap<EndpointId, LanPeer>,
    generation: u64,
    /// Why nothing can be sent, as long as that is so.
    pub(super) trouble: Option<String>,
}

/// One endpoint on the LAN.
#[derive(Debug, Clone)]
pub(super) struct LanPeer {
    pub(super) tags: Vec<MdnsTag>,
    /// What it shows on each of the links that it is heard on, the one that changed last first.
    views: Vec<View>,
    /// An answer carries only some of them, so each has its own time.
    calls: VecDeque<HeardCall>,
    heard: Instant,
    generation: u64,
}

#[derive(Debug, Clone)]
struct HeardCall {
    call: LanCall,
    heard: Instant,
    generation: u64,
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct View {
    interface: String,
    from: IpAddr,
    addresses: Vec<SocketAddr>,
}

impl LanPeer {
    /// Where it may be reached, the first address of each link before the others.
    pub(super) fn addresses(&self) -> Vec<PeerAddress> {
        let mut addresses = Vec::new();
        for n in 0..PEER_ADDRESSES_MAX {
            for address in self.views.iter().filter_map(|view| view.addresses.get(n)) {
                let address = PeerAddress::Ip(*address);
                if !addresses.contains(&address) {
                    addresses.push(address);
                }
            }
        }
        addresses.truncate(PEER_ADDRESSES_MAX);
        addresses
    }
}

impl LanTable {
    /// An endpoint shows itself on one of our interfaces. Whether that is news.
    pub(super) fn seen(
        &mut self,
        shown: &Shown,
        interface: &str,
        from: IpAddr,
        now: Instant,
    ) -> Option<&LanPeer> {
        let tags = decode_mdns_tags(&shown.tags).unwrap_or_else(|error| {
            debug!(peer = %shown.id.fmt_short(), %error, "a text that is no list of tags");
            Vec::new()
        });
        let view = View {
            interface: interface.to_owned(),
            from,
            addresses: shown.addresses.clone(),
        };
        if let Some(peer) = self.peers.get_mut(&shown.id) {
            peer.heard = now;
            if peer.tags == tags && peer.views.contains(&view) {
                return None;
            }
        } else {
            self.make_room();
        }
        self.generation += 1;
        let peer = self.peers.entry(shown.id).or_insert_with(|| LanPeer {
            tags: Vec::new(),
            views: Vec::new(),
            calls: VecDeque::new(),
            heard: now,
            generation: 0,
        });
        peer.views
            .retain(|old| (&old.interface, old.from) != (&view.interface, view.from));
        peer.views.insert(0, view);
        peer.views.truncate(VIEWS_MAX);
        peer.tags = tags;
        peer.generation = self.generation;
        Some(peer)
    }

    /// Records the calls of an endpoint that was just [seen](Self::seen). Whether one is news.
    pub(super) fn hear_calls(&mut self, shown: &Shown, now: Instant) -> bool {
        let Some(peer) = self.peers.get_mut(&shown.id) else {
            return false;
        };
        let before = self.generation;
        for call in &shown.calls {
            if let Some(known) = peer.calls.iter_mut().find(|known| known.call == *call) {
                known.heard = now;
                continue;
            }
            if peer.calls.len() == CALLS_MAX {
                peer.calls.pop_front();
            }
            self.generation += 1;
            peer.calls.push_back(HeardCall {
                call: *call,
                heard: now,
                generation: self.generation,
            });
        }
        self.generation > before
    }

    /// The calls that appeared after `generation`, each with its caller.
    pub(super) fn calls_after(&self, generation: u64) -> impl Iterator<Item = (PeerId, LanCall)> {
        self.peers().flat_map(move |(id, peer)| {
            let latest = peer.calls.iter().rev();
            let news = latest.take_while(move |one| one.generation > generation);
            news.map(move |one| (id, one.call))
        })
    }

    fn make_room(&mut self) {
        if self.peers.len() < LAN_PEERS_MAX {
            return;
        }
        let oldest = self.peers.iter().min_by_key(|(_, peer)| peer.generation);
        if let Some(oldest) = oldest.map(|(id, _)| *id) {
            self.peers.remove(&oldest);
        }
    }

    /// An endpoint said goodbye. Whether it was there.
    pub(super) fn gone(&mut self, id: EndpointId) -> bool {
        self.peers.remove(&id).is_some()
    }

    /// Forgets those who have not been heard for the lifetime of their records. Whether there were
    /// any.
    pub(super) fn expire(&mut self, now: Instant) -> bool {
        let before = self.peers.len();
        let lives = |heard: Instant| now.duration_since(heard) < LIFETIME;
        self.peers.retain(|_, peer| {
            peer.calls.retain(|call| lives(call.heard));
            lives(peer.heard)
        });
        self.peers.len() < before
    }

    /// Forgets an interface, and the endpoints that were heard on no other.
    pub(super) fn forget_interface(&mut self, interface: &str) {
        self.peers.retain(|_, peer| {
            peer.views.retain(|view| view.interface != interface);
            !peer.views.is_empty()
        });
    }

    /// Those who were heard lately, the latest first.
    pub(super) fn fresh(&self, now: Instant) -> Vec<EndpointId> {
        let mut fresh: Vec<_> = self
            .peers
            .iter()
            .filter(|(_, peer)| now.duration_since(peer.heard) < FRESH)
            .collect();
        fresh.sort_by_key(|(_, peer)| std::cmp::Reverse(peer.heard));
        fresh.into_iter().map(|(id, _)| *id).collect()
    }

    /// Everybody who is there.
    pub(super) fn peers(&self) -> impl ExactSizeIterator<Item = (PeerId, &LanPeer)> {
        self.peers.iter().map(|(id, peer)| (peer_id(*id), peer))
    }

    /// The generation of the latest change.
    pub(super) fn generation(&self) -> u64 {
        self.generation
    }

    /// Those that changed after `generation`.
    pub(super) fn changed_after(
        &self,
        generation: u64,
    ) -> impl Iterator<Item = (PeerId, &LanPeer)> {
        self.peers()
            .filter(move |(_, peer)| peer.generation > generation)
    }
}

#[cfg(test)]
pub(super) mod tests {
    use std::time::Duration;

    use kukuri_domain::wire::encode_mdns_tags;

    use super::*;

    pub(in super::super) fn shown(n: u32, tags: &[MdnsTag]) -> Shown {
        let mut secret = [7; 32];
        secret[..4].copy_from_slice(&n.to_be_bytes());
        Shown {
            id: iroh::SecretKey::from_bytes(&secret).public(),
            addresses: vec![([10, 0, 0, 1], 1).into()],
            tags: encode_mdns_tags(tags),
            calls: Vec::new(),
        }
    }

    const FROM: IpAddr = IpAddr::V4(std::net::Ipv4Addr::new(10, 0, 0, 1));

    #[tokio::test(start_paused = true)]
    async fn a_peer_counts_as_changed_again_when_it_changes_or_reappears() {
        let now = Instant::now();
        let mut table = LanTable::default();
        assert!(table.seen(&shown(1, &[]), "eth0", FROM, now).is_some());
        assert!(table.seen(&shown(2, &[]), "eth0", FROM, now).is_some());
        let generation = table.generation();
        assert!(table.seen(&shown(1, &[]), "eth0", FROM, now).is_none());
        assert_eq!(table.changed_after(generation).count(), 0);
        table.seen(&shown(1, &[[1; 8]]), "eth0", FROM, now);
        let changed: Vec<_> = table.changed_after(generation).map(|(id, _)| id).collect();
        assert_eq!(changed, [peer_id(shown(1, &[]).id)]);
        let generation = table.generation();
        table.gone(shown(2, &[]).id);
        assert_eq!(table.changed_after(generation).count(), 0);
        table.seen(&shown(2, &[]), "eth0", FROM, now);
        assert_eq!(table.changed_after(generation).count(), 1);
    }

    #[tokio::test(start_paused = true)]
    async fn a_peer_that_is_heard_on_two_links_is_news_once_on_each() {
        let now = Instant::now();
        let mut table = LanTable::default();
        let wired = shown(1, &[]);
        let mut wireless = wired.clone();
        wireless.addresses = vec![([10, 9, 0, 1], 1).into(), wired.addresses[0]];
        let other = IpAddr::from([10, 9, 0, 1]);
        for is_news in [true, false] {
            let news = table.seen(&wired, "eth0", FROM, now).is_some();
            assert_eq!(news, is_news);
            let news = table.seen(&wireless, "wlan0", other, now).is_some();
            assert_eq!(news, is_news);
        }
        let addresses = |table: &LanTable| table.peers().next().map(|(_, peer)| peer.addresses());
        let both = [wireless.addresses[0], wired.addresses[0]].map(PeerAddress::Ip);
        assert_eq!(addresses(&table), Some(both.to_vec()));
        table.forget_interface("wlan0");
        assert_eq!(addresses(&table), Some(both[1..].to_vec()));
        table.forget_interface("eth0");
        assert_eq!(addresses(&table), None);
    }

    #[tokio::test(start_paused = true)]
    async fn who_is_silent_is_asked_again_and_then_forgotten() {
        let start = Instant::now();
        let mut table = LanTable::default();
        table.seen(&shown(1, &[]), "eth0", FROM, start);
        let later = start + FRESH;
        table.seen(&shown(2, &[]), "eth0", FROM, later);
        assert_eq!(table.fresh(start), [shown(2, &[]).id, shown(1, &[]).id]);
        assert_eq!(table.fresh(later), [shown(2, &[]).id]);
        table.expire(start + LIFETIME - Duration::from_secs(1));
        assert_eq!(table.peers().len(), 2);
        table.expire(start + LIFETIME);
        assert_eq!(table.peers().len(), 1);
    }

    #[tokio::test(start_paused = true)]
    async fn calls_add_up_within_a_bound_and_each_expires_by_itself() {
        let start = Instant::now();
        let mut table = LanTable::default();
        let hear = |table: &mut LanTable, n: u8, at: Instant| {
            let mut shown = shown(1, &[]);
            shown.calls = vec![LanCall::decode(&[n; 76]).expect("any 76 bytes")];
            table.seen(&shown, "eth0", FROM, at);
            table.hear_calls(&shown, at)
        };
        assert!(hear(&mut table, 1, start));
        let generation = table.generation();
        assert!(hear(&mut table, 2, start) && !hear(&mut table, 1, start + FRESH));
        assert_eq!(table.calls_after(0).count(), 2);
        assert_eq!(table.calls_after(generation).count(), 1);
        assert_eq!(table.changed_after(generation).count(), 0);
        table.expire(start + LIFETIME);
        assert_eq!(table.calls_after(0).count(), 1);
        for n in 0..=u8::MAX {
            hear(&mut table, n, start + LIFETIME);
        }
        assert_eq!(table.calls_after(0).count(), CALLS_MAX);
    }

    #[tokio::test(start_paused = true)]
    async fn the_table_is_bounded_and_forgets_the_oldest() {
        let now = Instant::now();
        let mut table = LanTable::default();
        for n in 0..=LAN_PEERS_MAX as u32 {
            table.seen(&shown(n, &[]), "eth0", FROM, now);
        }
        let kept: Vec<_> = table.peers().map(|(id, _)| id).collect();
        assert_eq!(kept.len(), LAN_PEERS_MAX);
        let is_kept = |n: u32| kept.contains(&peer_id(shown(n, &[]).id));
        assert!(!is_kept(0) && is_kept(LAN_PEERS_MAX as u32));
    }
}
