//! Multicast DNS as a path of discovery.
//!
//! Owns the match between a topic and the tags that endpoints on the LAN show. Must never claim
//! that somebody is a member whose tag does not match.

use std::{
    collections::VecDeque,
    future::{pending, ready},
    sync::Arc,
};

use async_trait::async_trait;
use futures_util::{StreamExt as _, stream};
use kukuri_domain::{
    PeerId, TopicKeys, UnixMs, limits::MDNS_TAGS_MAX, peer::SourceKind, presence::mdns_tag,
    roster::Call,
};
use kukuri_ports::{
    CallStream, Candidate, CandidateStream, Clock, DiscoveryView, PeerSource, Query, Reason,
    SourceError,
};
use tokio::sync::watch;

use super::{
    Mdns,
    table::{LanPeer, LanTable},
};

/// The path of discovery by multicast DNS. It announces by itself every topic that the network
/// has joined.
#[derive(Debug, Clone)]
pub struct MdnsSource(Result<Mdns, Reason>);

impl MdnsSource {
    /// With `Err`, the source says that it is not available, and why.
    pub(crate) fn new(mdns: Result<Mdns, Reason>) -> Self {
        Self(mdns)
    }
}

#[async_trait]
impl PeerSource for MdnsSource {
    fn kind(&self) -> SourceKind {
        SourceKind::Mdns
    }

    fn watches(&self) -> bool {
        true
    }

    async fn describe(&self, view: &mut DiscoveryView) {
        view.mdns.enabled = self.0.is_ok();
    }

    /// How many nodes of kukuri are on this network that show no tag of the topic: they are in
    /// other topics, or their clock or ours is hours off. Those whose list of tags is full may be
    /// in it and do not count.
    fn strangers(&self, topic: &TopicKeys) -> usize {
        let Ok(mdns) = &self.0 else {
            return 0; // Nobody listens.
        };
        strangers(&mdns.0.table.borrow(), topic, mdns.0.clock.now().unix)
    }

    fn find(&self, query: Query) -> CandidateStream {
        match &self.0 {
            Ok(mdns) => Watch::new(mdns, query.topic).stream(),
            Err(reason) => {
                let error = SourceError::Unavailable(reason.clone());
                stream::iter([Err(error)]).boxed()
            }
        }
    }

    async fn advertise(&self, keys: Arc<TopicKeys>) {
        if let Ok(mdns) = &self.0 {
            let _shown = mdns.0.adverts.add(keys);
            pending::<()>().await;
        }
    }

    fn calls(&self, query: Query) -> CallStream {
        let mdns = match &self.0 {
            Ok(mdns) => mdns,
            Err(reason) => {
                let error = SourceError::Unavailable(reason.clone());
                return stream::iter([Err(error)]).boxed();
            }
        };
        let clock = mdns.0.clock.clone();
        let mut table = mdns.table();
        table.mark_changed();
        let news = stream::unfold((table, 0), |(mut table, generation)| async move {
            // The service ended, and the watch with it.
            table.changed().await.ok()?;
            let (news, generation) = {
                let table = table.borrow_and_update();
                (
                    Vec::from_iter(table.calls_after(generation)),
                    table.generation(),
                )
            };
            Some((stream::iter(news), (table, generation)))
        });
        let ours = news.flatten().filter_map(move |(caller, call)| {
            ready(call.open(&query.topic, caller, clock.now().unix).map(Ok))
        });
        ours.boxed()
    }

    async fn offer_call(&self, keys: Arc<TopicKeys>, call: Call) {
        if let Ok(mdns) = &self.0 {
            let _shown = mdns.0.calls.add((keys, call));
            pending::<()>().await;
        }
    }
}

/// One topic's watch over the LAN.
struct Watch {
    topic: Arc<TopicKeys>,
    clock: Arc<dyn Clock>,
    table: watch::Receiver<LanTable>,
    generation: u64,
    found: VecDeque<Candidate>,
    /// An error ends a search.
    has_failed: bool,
}

impl Watch {
    fn new(mdns: &Mdns, topic: Arc<TopicKeys>) -> Self {
        let clock = mdns.0.clock.clone();
        Self {
            topic,
            clock,
            table: mdns.table(),
            generation: 0,
            found: VecDeque::new(),
            has_failed: false,
        }
    }

    fn stream(self) -> CandidateStream {
        let next = |mut watch: Self| async { watch.next().await.map(|found| (found, watch)) };
        stream::unfold(self, next).boxed()
    }

    /// The next candidate, or why there is none; `None` after that, and when the network has
    /// closed.
    async fn next(&mut self) -> Option<Result<Candidate, SourceError>> {
        if self.has_failed {
            return None;
        }
        loop {
            if let Some(candidate) = self.found.pop_front() {
                return Some(Ok(candidate));
            }
            let now = self.clock.now().unix;
            {
                let table = self.table.borrow_and_update();
                if let Some(trouble) = &table.trouble {
                    self.has_failed = true;
                    let why = Box::new(Reason::other(trouble));
                    return Some(Err(SourceError::Unavailable(Reason::NoMulticast { why })));
                }
                let changed = table.changed_after(self.generation);
                self.found
                    .extend(changed.filter_map(|(id, peer)| candidate(&self.topic, now, id, peer)));
                self.generation = table.generation();
            }
            if self.found.is_empty() {
                // The service ended, and the search with it.
                self.table.changed().await.ok()?;
            }
        }
    }
}

/// Whether an endpoint on the LAN is worth a dial for this topic.
fn candidate(topic: &TopicKeys, now: UnixMs, id: PeerId, peer: &LanPeer) -> Option<Candidate> {
    let is_member = shows(topic, now, id, peer);
    // A full list may have left this topic out: then meeting decides.
    let may_be_member = peer.tags.len() >= MDNS_TAGS_MAX;
    (is_member || may_be_member).then(|| Candidate::new(id, peer.addresses(), is_member))
}

fn strangers(table: &LanTable, topic: &TopicKeys, now: UnixMs) -> usize {
    let is_stranger = |(id, peer): &(PeerId, &LanPeer)| {
        peer.tags.len() < MDNS_TAGS_MAX && !shows(topic, now, *id, peer)
    };
    table.peers().filter(is_stranger).count()
}

/// Whether an endpoint shows a tag of this topic.
fn shows(topic: &TopicKeys, now: UnixMs, id: PeerId, peer: &LanPeer) -> bool {
    let hour = now.hour();
    // Clocks differ, and tags stay until somebody asks after the hour has changed.
    let hours = [hour, hour.saturating_sub(1), hour.saturating_add(1)];
    hours.iter().any(|hour| {
        peer.tags
            .contains(&mdns_tag(&topic.presence_key, &id, *hour))
    })
}

#[cfg(test)]
mod tests {
    use kukuri_domain::presence::MdnsTag;
    use tokio::time::Instant;

    use super::{super::table::tests::shown, *};
    use crate::address::peer_id;

    const HOUR_MS: u64 = 3_600_000;

    fn topic(name: &str) -> TopicKeys {
        TopicKeys::public(name.parse().expect("a valid name"))
    }

    /// One endpoint on the LAN, and the tags that it shows, given its id.
    fn table(tags: impl FnOnce(PeerId) -> Vec<MdnsTag>) -> LanTable {
        let id = peer_id(shown(1, &[]).id);
        let mut table = LanTable::default();
        let from = std::net::Ipv4Addr::LOCALHOST.into();
        table.seen(&shown(1, &tags(id)), "eth0", from, Instant::now());
        table
    }

    fn check(tags: impl FnOnce(PeerId) -> Vec<MdnsTag>, hour: u64, expected: Option<bool>) {
        let table = table(tags);
        let now = UnixMs(hour * HOUR_MS);
        let (id, peer) = table.peers().next().expect("just seen");
        let found = candidate(&topic("lobby"), now, id, peer);
        assert_eq!(found.map(|candidate| candidate.is_member), expected);
        let is_stranger = usize::from(expected.is_none());
        assert_eq!(strangers(&table, &topic("lobby"), now), is_stranger);
    }

    #[test]
    fn a_tag_counts_for_its_hour_and_its_neighbours() {
        let tag = |id| mdns_tag(&topic("lobby").presence_key, &id, 100);
        check(|id| vec![[0; 8], tag(id)], 100, Some(true));
        check(|id| vec![tag(id)], 99, Some(true));
        check(|id| vec![tag(id)], 101, Some(true));
        check(|id| vec![tag(id)], 102, None);
    }

    #[test]
    fn others_are_no_candidates_unless_their_list_is_full() {
        let other = |id| mdns_tag(&topic("other").presence_key, &id, 100);
        let copied = mdns_tag(&topic("lobby").presence_key, &PeerId([2; 32]), 100);
        check(|_| vec![], 100, None);
        check(|id| vec![other(id), copied], 100, None);
        check(|id| vec![other(id); MDNS_TAGS_MAX], 100, Some(false));
    }
}
