//! A source for discovery that names the devices in a private topic's membership log.
//!
//! It must never name a device that was removed. A dial would tell that device which secret (*epoch*) the topic uses
//! now.

use std::{collections::BTreeSet, sync::Arc};

use async_trait::async_trait;
use futures_util::{StreamExt as _, stream};
use kukuri_domain::{PeerId, peer::SourceKind};
use rand::seq::IteratorRandom as _;
use tokio::sync::watch;

use crate::ports::{Candidate, CandidateStream, PeerSource, Query};

/// The most devices that one search returns.
const TRIED_MAX: usize = 16;

/// Replaces the source of remembered peers in a private topic, because the membership log names every member's device.
pub(super) struct MembersSource {
    pub(super) local: PeerId,
    /// The endpoints of the members' devices.
    pub(super) places: watch::Receiver<Arc<BTreeSet<PeerId>>>,
}

#[async_trait]
impl PeerSource for MembersSource {
    fn kind(&self) -> SourceKind {
        SourceKind::Known
    }

    /// Picks devices at random, without addresses. The network remembers their addresses, or looks them up.
    fn find(&self, _: Query) -> CandidateStream {
        let places = self.places.borrow().clone();
        let others = places.iter().copied().filter(|peer| *peer != self.local);
        let tried = others.sample(&mut rand::rng(), TRIED_MAX);
        // The device may not have joined this epoch yet. With `false`, the network asks it before it dials.
        let candidate = |peer| Ok(Candidate::new(peer, Vec::new(), false));
        stream::iter(tried.into_iter().map(candidate)).boxed()
    }
}
