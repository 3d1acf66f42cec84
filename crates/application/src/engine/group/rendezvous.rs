//! Lets a newcomer to a private topic find members that their invite does not name (ADR 0061).
//!
//! Each member lists itself in the DHT and on the LAN under keys that derive from each open invite. That is the
//! invite's *rendezvous point*, and the newcomer searches there. Everybody who has seen the invite can watch it too, so
//! an invite must never be used here after it expires, or if it never expires.

#[cfg(test)]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::Duration,
};

use futures_util::{StreamExt as _, future::join_all};
use kukuri_domain::{
    PeerId, TopicKeys, UnixMs, peer::SourceKind, roster::InviteKey, topic::GroupId,
};
use kukuri_protocol::{
    membership::{EndingInvite, Membership},
    safeguard::Safeguard,
};
use tokio::{
    sync::{Semaphore, mpsc},
    task::{AbortHandle, JoinSet},
    time::{sleep, timeout},
};
use tracing::{Instrument as _, error_span};

use crate::{
    engine::Ports,
    ports::{
        Announced, Announcement, Clock, PeerSource, Priority, Query, SourceError, TopicNetwork,
    },
};

/// Time between two listings in the DHT. A listing goes into a slot for the current half hour, and readers also ask the
/// previous slot for the first 15 minutes. So any period below that leaves no gap.
const RELIST_PERIOD: Duration = Duration::from_secs(10 * 60);

/// Pause after a listing that failed. It doubles with each failure, up to `RELIST_PERIOD`.
const RELIST_RETRY: Duration = Duration::from_secs(30);

/// Pauses between a newcomer's searches, in seconds. The last one repeats.
const SEARCH_PAUSES_SECS: [u64; 5] = [3, 10, 30, 60, 90];

/// The number of a newcomer's first searches that get priority, because the user is probably waiting for them.
const FOREGROUND_SEARCHES: usize = 2;

/// Timeout of one search or write at a source, in milliseconds.
pub(super) const STEP_TIMEOUT_MS: u64 = 5_000;

/// The most distinct peers that are accepted from one source for one invite. Anybody who has the invite can list any
/// number of peers.
const FOUND_PEERS_MAX: usize = 128;

/// Capacity of the channel that takes found peers to the membership. A search waits while the channel is full.
const FOUND_CAPACITY: usize = 16;

/// The public key of an invite, and the time at which it expires.
type Invite = (InviteKey, UnixMs);

/// What this device does at a rendezvous point.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Role {
    /// Lists itself there, to be found.
    Member,
    /// Searches there for members.
    Newcomer,
}

/// Runs one task for each rendezvous point of a topic. Dropping it ends them.
pub(super) struct Rendezvous {
    group: GroupId,
    sources: Vec<Arc<dyn PeerSource>>,
    network: Arc<dyn TopicNetwork>,
    clock: Arc<dyn Clock>,
    /// One permit, so that a topic has one listing in the DHT's queue at a time.
    turn: Arc<Semaphore>,
    tasks: JoinSet<()>,
    running: BTreeMap<(Invite, Role), AbortHandle>,
    finder: mpsc::Sender<PeerId>,
    found: mpsc::Receiver<PeerId>,
}

impl Rendezvous {
    pub(super) fn new(group: GroupId, ports: &Ports) -> Self {
        // Only the DHT and mDNS look peers up by key. The other sources name the same peers for any keys.
        let sources = ports.sources.iter().cloned();
        let sources =
            sources.filter(|source| matches!(source.kind(), SourceKind::Dht | SourceKind::Mdns));
        let (finder, found) = mpsc::channel(FOUND_CAPACITY);
        Self {
            group,
            sources: sources.collect(),
            network: ports.network.clone(),
            clock: ports.clock.clone(),
            turn: Arc::new(Semaphore::new(1)),
            tasks: JoinSet::new(),
            running: BTreeMap::new(),
            finder,
            found,
        }
    }

    /// Starts and stops tasks to match the membership. A member lists itself for each invite that can still be used,
    /// and a newcomer searches for the invite with which it waits to be let in.
    pub(super) fn follow(&mut self, membership: &Membership) {
        if self.sources.is_empty() {
            return;
        }
        let invite = |one: EndingInvite| (one.key, UnixMs(one.until.saturating_mul(1_000)));
        let open = membership.meeting_invites(self.clock.now().unix);
        let waiting = membership.awaited_invite();
        self.attend(open.into_iter().map(invite), waiting.map(invite));
    }

    /// Keeps one task running for each unexpired invite in `open` and `waiting`, and aborts all others.
    fn attend(&mut self, open: impl IntoIterator<Item = Invite>, waiting: Option<Invite>) {
        let now = self.clock.now().unix;
        // Only simulations switch this safeguard off.
        let is_usable = |(_, end): &Invite| now < *end && Safeguard::Rendezvous.is_on();
        let listed = open.into_iter().filter(is_usable);
        let sought = waiting.filter(is_usable);
        let wanted: BTreeSet<(Invite, Role)> = listed
            .map(|invite| (invite, Role::Member))
            .chain(sought.map(|invite| (invite, Role::Newcomer)))
            .collect();
        self.running.retain(|point, task| {
            let is_wanted = wanted.contains(point);
            if !is_wanted {
                task.abort();
            }
            is_wanted
        });
        for (invite, role) in wanted {
            if !self.running.contains_key(&(invite, role)) {
                self.start(invite, role);
            }
        }
    }

    /// Lists and searches again at once.
    pub(super) fn network_changed(&mut self) {
        for ((invite, role), task) in std::mem::take(&mut self.running) {
            task.abort();
            self.start(invite, role);
        }
    }

    /// The next peer that is listed for the invite with which this device waits. The same peer may be returned more
    /// than once. Cancel-safe.
    pub(super) async fn found(&mut self) -> PeerId {
        loop {
            tokio::select! {
                biased;
                Some(peer) = self.found.recv() => return peer,
                Some(ended) = self.tasks.join_next() => match ended {
                    Err(error) if error.is_panic() => {
                        tracing::error!(%error, "the task of a rendezvous point failed");
                    }
                    _ => {}
                },
            }
        }
    }

    fn start(&mut self, (key, end): Invite, role: Role) {
        let point = RendezvousPoint {
            keys: Arc::new(TopicKeys::of_invite(self.group, &key.0)),
            end,
            network: self.network.clone(),
            clock: self.clock.clone(),
            turn: self.turn.clone(),
            finder: self.finder.clone(),
        };
        let running = point.run(role, self.sources.clone());
        let task = self
            .tasks
            .spawn(running.instrument(error_span!("rendezvous")));
        self.running.insert(((key, end), role), task);
    }
}

/// The rendezvous point of one invite.
struct RendezvousPoint {
    keys: Arc<TopicKeys>,
    end: UnixMs,
    network: Arc<dyn TopicNetwork>,
    clock: Arc<dyn Clock>,
    turn: Arc<Semaphore>,
    finder: mpsc::Sender<PeerId>,
}

impl RendezvousPoint {
    /// Uses all sources side by side until the invite expires.
    async fn run(self, role: Role, sources: Vec<Arc<dyn PeerSource>>) {
        let point = &self;
        let all = join_all(sources.iter().map(|source| async move {
            match role {
                // A source that watches for ever, as mDNS does, needs only one call to keep this device listed.
                Role::Member if source.watches() => source.advertise(point.keys.clone()).await,
                Role::Member => point.keep_listed(source.as_ref()).await,
                Role::Newcomer => point.keep_searching(source.as_ref()).await,
            }
        }));
        tokio::select! {
            biased;
            () = self.ended() => {}
            _ = all => {}
        }
    }

    /// Waits until the invite expires. Reads the wall clock again now and then, because timers stand still while the
    /// machine sleeps.
    async fn ended(&self) {
        loop {
            let left_ms = self.end.0.saturating_sub(self.clock.now().unix.0);
            if left_ms == 0 {
                return;
            }
            sleep(Duration::from_millis(left_ms).min(RELIST_PERIOD)).await;
        }
    }

    async fn keep_listed(&self, source: &dyn PeerSource) {
        let mut retry = RELIST_RETRY;
        loop {
            let pause = match self.list(source).await {
                Ok(Announced::RateLimited { retry_after_ms }) => {
                    Duration::from_millis(retry_after_ms).max(RELIST_RETRY)
                }
                Ok(_) => {
                    retry = RELIST_RETRY;
                    RELIST_PERIOD
                }
                Err(error) => {
                    tracing::debug!(%error, "failed to list this device for an invite");
                    let next = RELIST_PERIOD.min(retry * 2);
                    std::mem::replace(&mut retry, next)
                }
            };
            sleep(pause).await;
        }
    }

    async fn list(&self, source: &dyn PeerSource) -> Result<Announced, SourceError> {
        // Nobody closes the semaphore.
        let _turn = self.turn.acquire().await;
        let now = self.clock.now().unix;
        // An announcement also reports the peers that it comes across. A member has them in its membership log already,
        // so the receiver is dropped.
        let (finder, _) = mpsc::channel(1);
        let announcement = Announcement {
            topic: self.keys.clone(),
            neighbours: Vec::new(),
            minute: now.minute(),
            now,
            timeout_ms: STEP_TIMEOUT_MS,
            priority: Priority::background(),
            finder,
        };
        within_limit(source, source.announce(announcement)).await
    }

    async fn keep_searching(&self, source: &dyn PeerSource) {
        let mut seen = BTreeSet::new();
        for count in 0..usize::MAX {
            let priority = if count < FOREGROUND_SEARCHES {
                Priority::foreground()
            } else {
                Priority::background()
            };
            let search = self.search(source, priority, &mut seen);
            if let Err(error) = within_limit(source, search).await {
                tracing::debug!(%error, "failed to look for the members of an invite");
            }
            let secs = SEARCH_PAUSES_SECS[count.min(SEARCH_PAUSES_SECS.len() - 1)];
            sleep(Duration::from_secs(secs)).await;
        }
    }

    async fn search(
        &self,
        source: &dyn PeerSource,
        priority: Priority,
        seen: &mut BTreeSet<PeerId>,
    ) -> Result<(), SourceError> {
        let mut candidates = source.find(Query {
            topic: self.keys.clone(),
            now: self.clock.now().unix,
            timeout_ms: STEP_TIMEOUT_MS,
            priority,
        });
        while let Some(candidate) = candidates.next().await {
            let candidate = candidate?;
            let peer = candidate.peer;
            let has_room = seen.len() < FOUND_PEERS_MAX || seen.contains(&peer);
            // The request to enter reveals who the newcomer is. So it goes only to a peer that is really listed for
            // this invite, and not to any peer that the source has come across.
            if !candidate.is_member || peer == self.network.local_peer() || !has_room {
                continue;
            }
            seen.insert(peer);
            // A listing in the DHT has no addresses. The network then looks the peer up when it dials.
            if !candidate.addresses.is_empty() {
                self.network.remember(peer, candidate.addresses);
            }
            if self.finder.send(peer).await.is_err() {
                break;
            }
        }
        Ok(())
    }
}

/// Applies a timeout to a request, unless the source has its own timeout or watches for ever.
pub(super) async fn within_limit<T>(
    source: &dyn PeerSource,
    request: impl Future<Output = Result<T, SourceError>>,
) -> Result<T, SourceError> {
    if source.queues() || source.watches() {
        return request.await;
    }
    let limited = timeout(Duration::from_millis(STEP_TIMEOUT_MS), request).await;
    limited.unwrap_or(Err(SourceError::Timeout(STEP_TIMEOUT_MS)))
}
