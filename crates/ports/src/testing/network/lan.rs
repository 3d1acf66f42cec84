//! Calls on the LAN, in memory.
//!
//! Owns who offers which call on a [`Hub`]. Must never show a call across a cut link.

use std::{future::pending, sync::Arc};

use async_trait::async_trait;
use futures_util::{StreamExt as _, stream};
use kukuri_domain::{PeerId, SwarmId, TopicKeys, peer::SourceKind, roster::Call};

use super::{Hub, Reach};
use crate::{Announced, Announcement, CallStream, CandidateStream, PeerSource, Query, SourceError};

impl Hub {
    /// The LAN as a source of the node `peer`. It carries only calls.
    pub fn lan(&self, peer: PeerId) -> Arc<dyn PeerSource> {
        let hub = self.clone();
        Arc::new(Lan { hub, peer })
    }
}

#[derive(Clone)]
struct Lan {
    hub: Hub,
    peer: PeerId,
}

impl Lan {
    /// The calls that this node can hear now.
    fn audible(&self, keys: SwarmId) -> Vec<Call> {
        let state = self.hub.lock();
        let is_heard = |from| from != self.peer && state.reach(self.peer, from) != Reach::Dead;
        let offers = state.offers.borrow();
        let offers = offers.iter().filter(|(offered, _)| *offered == keys);
        let calls = offers.map(|(_, call)| *call);
        calls.filter(|call| is_heard(call.endpoint)).collect()
    }
}

/// One call that is offered. Dropping it ends it.
struct Offer<'a>(&'a Hub, (SwarmId, Call));

impl Drop for Offer<'_> {
    fn drop(&mut self) {
        self.0.lock().offers.send_modify(|offers| {
            if let Some(at) = offers.iter().position(|offer| *offer == self.1) {
                offers.remove(at);
            }
        });
    }
}

#[async_trait]
impl PeerSource for Lan {
    fn kind(&self) -> SourceKind {
        SourceKind::Mdns
    }

    fn watches(&self) -> bool {
        true
    }

    fn find(&self, _query: Query) -> CandidateStream {
        stream::pending().boxed()
    }

    async fn announce(&self, _announcement: Announcement) -> Result<Announced, SourceError> {
        Ok(Announced::NotNeeded)
    }

    fn calls(&self, query: Query) -> CallStream {
        let mut changes = self.hub.lock().offers.subscribe();
        changes.mark_changed();
        let lan = self.clone();
        let keys = query.topic.swarm;
        let mut before = Vec::new();
        let changes = stream::unfold(changes, |mut changes| async move {
            changes.changed().await.ok().map(|()| ((), changes))
        });
        let news = changes.flat_map(move |()| {
            let mut calls = lan.audible(keys);
            let known = std::mem::replace(&mut before, calls.clone());
            calls.retain(|call| !known.contains(call));
            stream::iter(calls)
        });
        news.map(Ok).boxed()
    }

    async fn offer_call(&self, keys: Arc<TopicKeys>, call: Call) {
        let offer = Offer(&self.hub, (keys.swarm, call));
        let offers = self.hub.lock().offers.clone();
        offers.send_modify(|offers| offers.push(offer.1));
        pending::<()>().await;
    }
}
