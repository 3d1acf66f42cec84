//! Asks a member whether it has the same set of events as this device, or whether it has certain events of the user.
//!
//! The commands that wait for a sync or a delivery use this, and so does a topic's view. It only asks: the session
//! exchanges what is missing. A private topic's set includes its membership log. An outdated comparison must never be
//! reported as equal sets.

use std::{
    collections::{BTreeMap, BTreeSet, btree_map::Entry},
    time::Duration,
};

use kukuri_domain::{
    EventId, PeerId, SignedEvent, UnixMs,
    limits::EVENT_FUTURE_MS_MAX,
    wire::{SetSummary, last_cut},
};
use kukuri_protocol::{safeguard::Safeguard, session::Validity};
use tokio::time::timeout;

use super::{
    TopicClosed, TopicHandle,
    handle::{Command, Snapshot},
};
use crate::{
    ports::{
        OwnEvents, ReconcileError, StoreError, SyncAnswer, SyncRequest, TopicSummary,
        sync_set::SKIP_CURRENT,
    },
    views::{InStepView, OutOfStepView, Standing},
};

/// How long a member may take to answer.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(5);

/// The most differences between two sets that are listed, and the most rounds of reconciliation for that. Each round
/// splits a range by 16, so a million events take six.
const DIFFERENCES_MAX: usize = 256;
const ROUNDS_MAX: usize = 8;

/// The most bytes of the user's latest events for which one comparison records a receipt.
const CONFIRMED_BYTES_MAX: usize = 32 << 20;

/// The outcome of one comparison with a member, from the worst to the best.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Comparison {
    /// The member did not answer, or refused.
    Unanswered,
    /// One of the two lacks an event.
    Different {
        /// By how many events one set is larger than the other.
        gap: u64,
        /// The time from which both keep their events.
        since: UnixMs,
    },
    /// This topic has reached its limit for key-value entries and profiles, and the two sets differ only in those.
    SamePosts,
    /// Each has all that the other had at an earlier comparison. They differ only in what has come since.
    CaughtUp,
    /// Both have stored the same events. Times for which one of them has dropped its old events are not compared.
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
        // In two cases no device counts as in sync. One is that this device was removed from the topic, and no longer
        // hears of new events. The other is that it has events dated in the future, which no comparison covers. Other
        // people's posts look like that after this machine's clock was set back.
        let is_in = self.group().is_none_or(|it| it.standing() == Standing::In);
        let may_hold = is_in && summary.dated_ahead == 0 && summary.last_post_at < Some(cut);
        // This caches the fingerprint of our set for each start time, because members keep history from different times
        // on.
        let mut ours = BTreeMap::new();
        let mut in_step = Vec::new();
        let mut out_of_step = Vec::new();
        for (&peer, &(agreement, validity)) in &snapshot.evidence {
            // Skip a device that is no longer a member of the private topic.
            if self
                .group()
                .is_some_and(|it| !it.endpoints().contains(&peer))
            {
                continue;
            }
            let agreed = agreement.set;
            // Does the last agreement still hold? Not if a difference was seen since (`Void`). It does for a neighbour
            // that keeps up. For any other device, it holds only if our set has not changed since. Only simulations
            // switch the safeguard off, and so skip that check.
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
        // The horizon is the time before which a device has dropped its events. Compare from the later of the two on.
        let horizon = *ports.store.horizon(id).await?.borrow();
        let mut ours = ports.store.sync_summary(id, cut, horizon).await?;
        let request = SyncRequest::Summary(ours);
        let Some(SyncAnswer::Summary(theirs)) = self.ask_member(peer, request).await else {
            return Ok(Comparison::Unanswered);
        };
        if theirs.since > ours.since {
            ours = ports.store.sync_summary(id, cut, theirs.since).await?;
        }
        let different = Comparison::Different {
            gap: ours.count.abs_diff(theirs.count),
            since: ours.since,
        };
        if ours == theirs {
            if let Err(error) = self.confirm_latest(peer, ours, now).await {
                tracing::debug!(%error, "the receipts of the latest writes were not recorded");
            }
            let agreed = Command::Agreed {
                peer,
                set: ours,
                at: now,
            };
            // This fails if the topic has ended, and then the agreement no longer matters.
            let _ = self.commands.send(agreed).await;
            // The member's answer has just confirmed the time, so the user's expired key-value entries may be deleted.
            // Do it now, because a node that runs for one command would end before the actor does it. A deletion is a
            // new event, so the sets then differ again.
            match self.delete_expired().await {
                Ok(true) => return Ok(different),
                Ok(false) => {}
                Err(error) => tracing::debug!(%error, "expired values stay for now"),
            }
            // The same goes for repairs, and this device now has every earlier value that the member has.
            match self.repair_entries().await {
                Ok(true) => return Ok(different),
                Ok(false) => {}
                Err(error) => tracing::debug!(%error, "values are not repaired for now"),
            }
            return Ok(Comparison::Equal);
        }
        let is_full = self.limits().await.is_some_and(|limits| limits.is_full);
        if is_full && self.has_same_posts(peer, ours.since).await? {
            Ok(Comparison::SamePosts)
        } else {
            Ok(different)
        }
    }

    /// Records that a member who had the same `set` at the time `at` holds the user's latest events.
    ///
    /// The session does that only for events that are some seconds old, and expects receipts for the others. A node that
    /// runs for one command would end before those come.
    async fn confirm_latest(
        &self,
        peer: PeerId,
        set: SetSummary,
        at: UnixMs,
    ) -> Result<(), StoreError> {
        let store = &self.ports.store;
        let id = self.keys.id;
        let query = OwnEvents {
            written: last_cut(at).max(set.since)..set.cut,
            also: BTreeSet::new(),
            are_small_copies: false,
            bytes_max: CONFIRMED_BYTES_MAX,
        };
        let latest = store.own_events(id, query).await?;
        // If the set has changed meanwhile, one of these events may be new.
        if latest.is_empty() || store.sync_summary(id, set.cut, set.since).await? != set {
            return Ok(());
        }
        let ids = latest.iter().map(SignedEvent::id).collect();
        self.take_receipts(peer, ids).await
    }

    /// The events that only this device or only the member has. `None` if they are many, or the member does not say.
    pub(crate) async fn list_differences(
        &self,
        peer: PeerId,
        since: UnixMs,
    ) -> Result<Option<BTreeSet<EventId>>, StoreError> {
        let mut differences = BTreeSet::new();
        let mut answer = None;
        for _ in 0..=ROUNDS_MAX {
            let step = match self
                .ports
                .store
                .reconcile(self.keys.id, since, answer)
                .await
            {
                Ok(step) => step,
                Err(ReconcileError::Malformed(_)) => break,
                Err(ReconcileError::Store(error)) => return Err(error),
            };
            differences.extend(step.have.into_iter().chain(step.need));
            if differences.len() > DIFFERENCES_MAX {
                break;
            }
            let Some(message) = step.next else {
                return Ok(Some(differences));
            };
            let request = SyncRequest::Reconcile { since, message };
            let Some(SyncAnswer::Reconciled(message)) = self.ask_member(peer, request).await else {
                break;
            };
            answer = Some(message);
        }
        Ok(None)
    }

    /// The number of events in this device's set that were written before `cut`.
    pub(crate) async fn count_written_before(&self, cut: UnixMs) -> Result<u64, StoreError> {
        let summary = self.ports.store.sync_summary(self.keys.id, cut, UnixMs(0));
        Ok(summary.await?.count)
    }

    /// Whether the two sets are equal apart from key-value entries and profiles. One round of reconciliation is enough,
    /// because only sets that differ need a second.
    async fn has_same_posts(&self, peer: PeerId, since: UnixMs) -> Result<bool, StoreError> {
        let store = &self.ports.store;
        let message = SKIP_CURRENT.to_vec();
        let request = SyncRequest::Reconcile { since, message };
        let Some(SyncAnswer::Reconciled(answer)) = self.ask_member(peer, request).await else {
            return Ok(false);
        };
        match store.reconcile(self.keys.id, since, Some(answer)).await {
            Ok(step) => Ok(step.next.is_none() && step.have.is_empty() && step.need.is_empty()),
            Err(ReconcileError::Malformed(_)) => Ok(false),
            Err(ReconcileError::Store(error)) => Err(error),
        }
    }

    /// Asks a member for these events of the user. Each one that it returns is recorded as delivered to that member.
    pub(crate) async fn confirm_with(
        &self,
        peer: PeerId,
        mut ids: Vec<EventId>,
    ) -> Result<(), StoreError> {
        let request = SyncRequest::Get(ids.clone());
        let Some(SyncAnswer::Events { events, .. }) = self.ask_member(peer, request).await else {
            return Ok(());
        };
        ids.retain(|id| events.iter().any(|event| event.id() == *id));
        self.take_receipts(peer, ids).await
    }

    /// Sends a request to a member. Returns `None` if the exchange fails or takes too long.
    async fn ask_member(&self, peer: PeerId, request: SyncRequest) -> Option<SyncAnswer> {
        let now = self.ports.clock.now().unix;
        let network = &self.ports.network;
        let call = network.request_sync(self.keys.swarm, peer, request, now);
        timeout(ANSWER_TIMEOUT, call).await.ok()?.ok()
    }

    /// Makes the session exchange with a member whatever one of them lacks.
    pub(crate) async fn sync_with(&self, peer: PeerId) -> Result<(), TopicClosed> {
        let sent = self.commands.send(Command::SyncWith(peer)).await;
        sent.map_err(|_| TopicClosed)
    }
}
