//! The private topics about which this node answers.
//!
//! Owns the table of them, and how often each looks at the log of somebody who may be a stranger.
//! Must never hold its lock across an await.

use std::{
    collections::{BTreeSet, HashMap, VecDeque},
    sync::Arc,
    time::Duration,
};

use kukuri_domain::{PeerId, roster::RecognitionKey, topic::GroupId};
use kukuri_ports::{GroupAsked, GroupReply, IncomingQuestion};
use parking_lot::Mutex;
use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore, mpsc, oneshot},
    time::Instant,
};

/// Capacity of a topic's channel: as many exchanges as are served at once, so none waits for room.
const CALLS_CAPACITY: usize = 64;

/// Logs that a topic looks at, at once and in a minute. Who shows one has proved no more than the
/// group id, and each may take a second of work.
const SHOWN_AT_ONCE_MAX: usize = 2;
const SHOWN_PER_MINUTE_MAX: usize = 10;

const MINUTE: Duration = Duration::from_secs(60);

/// One of them.
#[derive(Debug)]
pub(crate) struct Served {
    key: RecognitionKey,
    calls: mpsc::Sender<IncomingQuestion>,
    /// The endpoints that have a place.
    members: Mutex<Arc<BTreeSet<PeerId>>>,
    showing: Arc<Semaphore>,
    /// When the logs of the last minute were shown.
    shown_at: Mutex<VecDeque<Instant>>,
}

impl Served {
    fn new(key: RecognitionKey, calls: mpsc::Sender<IncomingQuestion>) -> Self {
        Self {
            key,
            calls,
            members: Mutex::default(),
            showing: Arc::new(Semaphore::new(SHOWN_AT_ONCE_MAX)),
            shown_at: Mutex::default(),
        }
    }

    /// By which members of the topic recognise each other.
    pub(super) fn key(&self) -> &RecognitionKey {
        &self.key
    }

    /// Has a question decided; `None` if nobody does.
    pub(super) async fn decide(&self, peer: PeerId, asked: GroupAsked) -> Option<GroupReply> {
        let (reply, decision) = oneshot::channel();
        let call = IncomingQuestion { peer, asked, reply };
        // The topic's server may stop at any moment.
        self.calls.send(call).await.ok()?;
        decision.await.ok()
    }

    /// Leave to show a log, as long as the permit is held; `None` when there were too many.
    pub(super) fn may_show(&self) -> Option<OwnedSemaphorePermit> {
        // No permit is no room: the semaphore is never closed.
        let permit = self.showing.clone().try_acquire_owned().ok()?;
        let mut shown_at = self.shown_at.lock();
        shown_at.retain(|at| at.elapsed() < MINUTE);
        if shown_at.len() >= SHOWN_PER_MINUTE_MAX {
            return None;
        }
        shown_at.push_back(Instant::now());
        Some(permit)
    }
}

/// All of them. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub(crate) struct ServedGroups(Arc<Mutex<HashMap<GroupId, Arc<Served>>>>);

impl ServedGroups {
    /// Serves a topic from now on; its earlier server hears nothing more.
    pub(crate) fn serve(&self, group: GroupId) -> mpsc::Receiver<IncomingQuestion> {
        let (calls, taken) = mpsc::channel(CALLS_CAPACITY);
        let served = Served::new(group.recognition_key(), calls);
        let mut table = self.0.lock();
        table.retain(|_, served| !served.calls.is_closed());
        table.insert(group, Arc::new(served));
        taken
    }

    /// Sets the endpoints that have a place in a served topic.
    pub(crate) fn set_members(&self, group: GroupId, endpoints: Arc<BTreeSet<PeerId>>) {
        if let Some(served) = self.0.lock().get(&group) {
            *served.members.lock() = endpoints;
        }
    }

    /// Whether `peer` has a place in any served topic.
    pub(super) fn has_member(&self, peer: PeerId) -> bool {
        let table = self.0.lock();
        let mut served = table.values().filter(|served| !served.calls.is_closed());
        served.any(|served| served.members.lock().contains(&peer))
    }

    /// The served topic whose key passes.
    pub(super) fn find(&self, passes: impl Fn(&RecognitionKey) -> bool) -> Option<Arc<Served>> {
        let table = self.0.lock();
        let mut served = table.values().filter(|served| !served.calls.is_closed());
        served.find(|served| passes(&served.key)).cloned()
    }

    /// Serves none any more.
    pub(crate) fn clear(&self) {
        self.0.lock().clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn two_logs_are_looked_at_at_once_and_ten_in_a_minute() {
        let served = Served::new(GroupId([1; 32]).recognition_key(), mpsc::channel(1).0);
        let first = served.may_show().expect("room");
        let second = served.may_show().expect("room");
        assert!(served.may_show().is_none());
        drop((first, second));
        for _ in 2..SHOWN_PER_MINUTE_MAX {
            drop(served.may_show().expect("room"));
        }
        assert!(served.may_show().is_none());
        tokio::time::advance(MINUTE).await;
        assert!(served.may_show().is_some());
    }

    #[test]
    fn a_peer_is_a_member_while_it_has_a_place_in_a_served_topic() {
        let groups = ServedGroups::default();
        let group = GroupId([1; 32]);
        let [ken, oma] = [2, 3].map(|n| PeerId([n; 32]));
        let members = || [ken, oma].map(|peer| groups.has_member(peer));
        let calls = groups.serve(group);
        groups.set_members(group, Arc::new([ken].into()));
        assert_eq!(members(), [true, false]);
        groups.set_members(group, Arc::new([oma].into()));
        assert_eq!(members(), [false, true]);
        drop(calls);
        assert_eq!(members(), [false, false]);
    }

    #[tokio::test]
    async fn a_topic_is_served_by_the_last_who_asked_for_it() {
        let groups = ServedGroups::default();
        let group = GroupId([1; 32]);
        let is_served = || groups.find(|key| *key == group.recognition_key()).is_some();
        let mut first = groups.serve(group);
        let second = groups.serve(group);
        assert!(first.recv().await.is_none());
        drop(first);
        assert!(is_served());
        drop(second);
        assert!(!is_served());
    }
}
