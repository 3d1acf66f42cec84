//! Asks a member whether it has the same set of events as this device, or has certain own events.
//!
//! The commands that wait for a sync or a delivery use this, and so does a topic's view. It only asks: the session
//! exchanges what is missing. A private topic's set includes its membership log. An outdated comparison must never be
//! reported as equal sets.

use std::{
    collections::{BTreeMap, btree_map::Entry},
    time::Duration,
};

use kukuri_domain::{EventId, PeerId, UnixMs, limits::EVENT_FUTURE_MS_MAX};
use kukuri_protocol::{safeguard::Safeguard, session::Validity};
use tokio::time::timeout;

use super::{
    TopicClosed, TopicHandle,
    handle::{Command, Snapshot},
};
use crate::{
    ports::{
        ReconcileError, StoreError, SyncAnswer, SyncRequest, TopicSummary, sync_set::SKIP_CURRENT,
    },
    views::{InStepView, OutOfStepView, Standing},
};

/// How long a member may take to answer.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(5);

/// The outcome of one comparison with a member, from the worst to the best.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Comparison {
    /// The member did not answer, or refused.
    Unanswered,
    /// One of the two lacks an event.
    Different,
    /// This topic is full, and the two differ only in entries and profiles, which it does not take.
    SamePosts,
    /// Both have stored the same events, from the later of their horizons on.
    Equal,
}

/// The upper time limit for a comparison, late enough to include every event that either side accepts now.
fn cut_after(now: UnixMs) -> UnixMs {
    UnixMs(now.0.saturating_add(2 * EVENT_FUTURE_MS_MAX))
}

impl TopicHandle {
    /// The last time since the node started that a member was found to have the same set.
    pub(crate) async fn last_in_sync(&self) -> Option<UnixMs> {
        // A topic that has ended compares nothing.
        let evidence = self.snapshot(false).await.ok()?.evidence;
        evidence.values().map(|(agreement, _)| agreement.last).max()
    }

    /// Splits the devices that once had the same set as this one into those that still do, and the others.
    pub(super) async fn compared_devices(
        &self,
        snapshot: &Snapshot,
        summary: &TopicSummary,
    ) -> Result<(Vec<InStepView>, Vec<OutOfStepView>), StoreError> {
        let cut = cut_after(self.ports.clock.now().unix);
        // In two cases no device counts as in sync. If this device was removed, it no longer hears of new events. And
        // no comparison covers events that are dated ahead, as other people's posts are after this machine's clock was
        // set back.
        let is_in = self.group().is_none_or(|it| it.standing() == Standing::In);
        let may_hold = is_in && summary.dated_ahead == 0 && summary.last_post_at < Some(cut);
        // Caches the summary of our set for each start time. Members keep history from different times on.
        let mut ours = BTreeMap::new();
        let mut in_step = Vec::new();
        let mut out_of_step = Vec::new();
        for (&peer, &(agreement, validity)) in &snapshot.evidence {
            if self
                .group()
                .is_some_and(|it| !it.endpoints().contains(&peer))
            {
                continue;
            }
            let agreed = agreement.set;
            let holds = match validity {
                Validity::Void => false,
                Validity::IfUnchanged if Safeguard::AgeAgreements.is_on() => {
                    let now = match ours.entry(agreed.since) {
                        Entry::Occupied(known) => *known.get(),
                        Entry::Vacant(unknown) => {
                            let summary =
                                self.ports
                                    .store
                                    .sync_summary(self.keys.id, cut, agreed.since);
                            *unknown.insert(summary.await?)
                        }
                    };
                    now.fingerprint == agreed.fingerprint
                }
                Validity::KeepsUp | Validity::IfUnchanged => true,
            };
            let last = agreement.last;
            let author = self.audience.author_of(peer);
            if holds && may_hold {
                let since = agreement.since;
                in_step.push(InStepView {
                    peer,
                    author,
                    since,
                    last,
                });
            } else {
                out_of_step.push(OutOfStepView { peer, author, last });
            }
        }
        Ok((in_step, out_of_step))
    }

    /// Compares this device's set with a member's.
    pub(crate) async fn compare_with(&self, peer: PeerId) -> Result<Comparison, StoreError> {
        let ports = &self.ports;
        let id = self.keys.id;
        let now = ports.clock.now().unix;
        let cut = cut_after(now);
        let horizon = *ports.store.horizon(id).await?.borrow();
        let mut ours = ports.store.sync_summary(id, cut, horizon).await?;
        let request = SyncRequest::Summary(ours);
        let exchange = ports
            .network
            .request_sync(self.keys.swarm, peer, request, now);
        let Ok(Ok(SyncAnswer::Summary(theirs))) = timeout(ANSWER_TIMEOUT, exchange).await else {
            return Ok(Comparison::Unanswered);
        };
        if theirs.since > ours.since {
            ours = ports.store.sync_summary(id, cut, theirs.since).await?;
        }
        if ours == theirs {
            let agreed = Command::Agreed {
                peer,
                set: ours,
                at: now,
            };
            // A topic that has closed counts nobody.
            let _ = self.commands.send(agreed).await;
            // The member has just confirmed the time, so expired values may be deleted. Do it now, because a node that
            // runs for one command would end before the actor does it. A deletion changes the set.
            match self.delete_expired().await {
                Ok(true) => return Ok(Comparison::Different),
                Ok(false) => {}
                Err(error) => tracing::debug!(%error, "expired values stay for now"),
            }
            return Ok(Comparison::Equal);
        }
        let is_full = self.limits().await.is_some_and(|limits| limits.is_full);
        if is_full && self.has_same_posts(peer, ours.since).await? {
            Ok(Comparison::SamePosts)
        } else {
            Ok(Comparison::Different)
        }
    }

    /// Compares the sets without entries and profiles. One message shows it, since equal ranges need no other.
    async fn has_same_posts(&self, peer: PeerId, since: UnixMs) -> Result<bool, StoreError> {
        let ports = &self.ports;
        let message = SKIP_CURRENT.to_vec();
        let request = SyncRequest::Reconcile { since, message };
        let call =
            ports
                .network
                .request_sync(self.keys.swarm, peer, request, ports.clock.now().unix);
        let Ok(Ok(SyncAnswer::Reconciled(answer))) = timeout(ANSWER_TIMEOUT, call).await else {
            return Ok(false);
        };
        match ports
            .store
            .reconcile(self.keys.id, since, Some(answer))
            .await
        {
            Ok(step) => Ok(step.next.is_none() && step.have.is_empty() && step.need.is_empty()),
            Err(ReconcileError::Malformed(_)) => Ok(false),
            Err(ReconcileError::Store(error)) => Err(error),
        }
    }

    /// Asks a member for own events, and records a receipt for each one that it returns.
    pub(crate) async fn confirm_with(
        &self,
        peer: PeerId,
        mut ids: Vec<EventId>,
    ) -> Result<(), StoreError> {
        let ports = &self.ports;
        let request = SyncRequest::Get(ids.clone());
        let call =
            ports
                .network
                .request_sync(self.keys.swarm, peer, request, ports.clock.now().unix);
        let Ok(Ok(SyncAnswer::Events { events, .. })) = timeout(ANSWER_TIMEOUT, call).await else {
            return Ok(());
        };
        ids.retain(|id| events.iter().any(|event| event.id() == *id));
        self.take_receipts(peer, ids).await
    }

    /// Makes the session exchange with a member whatever one of them lacks.
    pub(crate) async fn sync_with(&self, peer: PeerId) -> Result<(), TopicClosed> {
        let sent = self.commands.send(Command::SyncWith(peer)).await;
        sent.map_err(|_| TopicClosed)
    }
}
