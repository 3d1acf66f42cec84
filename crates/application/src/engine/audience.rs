//! Passes the events of all topics to the node's subscribers, with names filled in and muted authors left out.
//!
//! An event cannot wait for a database query on its way to the screen. So this module keeps a copy in memory of the
//! muted authors, the names of authors and topics, and the author of each peer. Muting must only affect what is shown:
//! a node still stores the events of muted authors, and passes them on to other members.

use std::{
    collections::{HashMap, HashSet},
    sync::{Arc, Mutex, PoisonError, RwLock, Weak},
};

use kukuri_domain::{AuthorId, PeerId, TopicId, TopicKeys, TopicName};
use tokio::sync::{Notify, OwnedMutexGuard, broadcast};

use crate::{
    engine::{
        changes::ChangeLog,
        pins::pinned_by,
        reserved_keys::{describes_topic, is_reserved},
        second_clock::SecondClock,
    },
    views::{AuthorView, Changed, NamedTopic, NodeEvent, TopicEvent},
};

/// The number of events that a subscriber may fall behind. Beyond that it misses events, and is told to read again.
const NEWS_CAPACITY: usize = 4_096;

/// The most authors whose names are kept in memory, which takes a few megabytes. Other names are only in the store.
pub(super) const NAMES_MAX: u32 = 20_000;

/// The most peers for which the author is kept in memory.
const PEERS_MAX: usize = 4_096;

/// Decides from a topic's name and one of its events whether a waiting task is woken.
pub type EventFilter = fn(&TopicName, &TopicEvent) -> bool;

/// The subscribers of all topics of a node, and the other state that all topics share.
pub(super) struct Audience {
    /// The user. Their name is kept even when `names` is full.
    own: AuthorId,
    news: broadcast::Sender<NodeEvent>,
    /// Tasks that sleep until an event passes their filter.
    sleepers: RwLock<Vec<(EventFilter, Weak<Notify>)>>,
    /// Tasks that sleep until the membership log of a private topic changes.
    log_sleepers: RwLock<Vec<Weak<Notify>>>,
    /// Which private topics have changed, for the task that updates their mailboxes.
    pub(super) changes: ChangeLog,
    /// The present time as other clocks have confirmed it, by which expired messages are erased.
    pub(super) second_clock: SecondClock,
    muted: RwLock<HashSet<AuthorId>>,
    names: RwLock<HashMap<AuthorId, String>>,
    /// Private topics that were renamed after they started.
    renamed: RwLock<HashMap<TopicId, TopicName>>,
    /// The author to whom each peer has proved that it belongs.
    peers: RwLock<HashMap<PeerId, AuthorId>>,
    /// A lock for each peer that is being asked which author it belongs to.
    asking: Mutex<HashMap<PeerId, Arc<tokio::sync::Mutex<()>>>>,
}

impl Audience {
    pub(super) fn new(own: AuthorId) -> Self {
        Self {
            own,
            news: broadcast::channel(NEWS_CAPACITY).0,
            sleepers: RwLock::default(),
            log_sleepers: RwLock::default(),
            changes: ChangeLog::default(),
            second_clock: SecondClock::default(),
            muted: RwLock::default(),
            names: RwLock::default(),
            renamed: RwLock::default(),
            peers: RwLock::default(),
            asking: Mutex::default(),
        }
    }

    /// Subscribes to the events of all topics.
    pub(super) fn subscribe(&self) -> broadcast::Receiver<NodeEvent> {
        self.news.subscribe()
    }

    /// Notifies `wake` of each event that passes `filter`, until `wake` is dropped.
    pub(super) fn notify_on(&self, filter: EventFilter, wake: &Arc<Notify>) {
        let sleepers = self.sleepers.write();
        let mut sleepers = sleepers.unwrap_or_else(PoisonError::into_inner);
        sleepers.retain(|(_, wake)| wake.strong_count() > 0);
        sleepers.push((filter, Arc::downgrade(wake)));
    }

    /// Notifies `wake` of each [`log_changed`](Self::log_changed), until `wake` is dropped.
    pub(super) fn notify_on_log_change(&self, wake: &Arc<Notify>) {
        let sleepers = self.log_sleepers.write();
        let mut sleepers = sleepers.unwrap_or_else(PoisonError::into_inner);
        sleepers.retain(|wake| wake.strong_count() > 0);
        sleepers.push(Arc::downgrade(wake));
    }

    /// Wakes the tasks that wait for a membership log to change. It is called when a private topic has stored or erased
    /// statements or keys, and when an encrypted event has brought some for a direct message.
    pub(super) fn log_changed(&self) {
        let sleepers = self.log_sleepers.read();
        let sleepers = sleepers.unwrap_or_else(PoisonError::into_inner);
        for wake in sleepers.iter().filter_map(Weak::upgrade) {
            wake.notify_one();
        }
    }

    /// Tells the subscribers that a member's request for a new member key has arrived, or was confirmed.
    pub(super) fn key_requests_changed(&self) {
        self.broadcast(NodeEvent::changed(Changed::KeyRequests));
    }

    /// Replaces the muted authors and the names with those that were read from the store.
    pub(super) fn load(&self, muted: Vec<AuthorId>, names: Vec<(AuthorId, String)>) {
        *self.muted.write().unwrap_or_else(PoisonError::into_inner) = muted.into_iter().collect();
        *self.names.write().unwrap_or_else(PoisonError::into_inner) = names.into_iter().collect();
    }

    /// Mutes an author or shows it again.
    pub(super) fn set_muted(&self, author: AuthorId, is_muted: bool) {
        let mut muted = self.muted.write().unwrap_or_else(PoisonError::into_inner);
        if is_muted {
            muted.insert(author)
        } else {
            muted.remove(&author)
        };
    }

    /// Sets an author's name, or removes it. A new author is skipped once `NAMES_MAX` names are kept.
    pub(super) fn set_name(&self, author: AuthorId, name: Option<&str>) {
        let mut names = self.names.write().unwrap_or_else(PoisonError::into_inner);
        let Some(name) = name else {
            names.remove(&author);
            return;
        };
        if names.len() < NAMES_MAX as usize || author == self.own || names.contains_key(&author) {
            names.insert(author, name.to_owned());
        }
    }

    /// Sets the name under which a topic is shown. `None` goes back to the name in its keys.
    pub(super) fn rename_topic(&self, topic: TopicId, name: Option<TopicName>) {
        let mut renamed = self.renamed.write().unwrap_or_else(PoisonError::into_inner);
        match name {
            Some(name) => renamed.insert(topic, name),
            None => renamed.remove(&topic),
        };
    }

    /// The current name of a topic.
    pub(super) fn topic_name(&self, topic: &TopicKeys) -> TopicName {
        let renamed = self.renamed.read().unwrap_or_else(PoisonError::into_inner);
        renamed.get(&topic.id).unwrap_or(&topic.name).clone()
    }

    /// Records the author of a peer, which has proved it. Returns the author with their name.
    pub(super) fn set_author(&self, peer: PeerId, author: AuthorId) -> AuthorView {
        let mut peers = self.peers.write().unwrap_or_else(PoisonError::into_inner);
        if peers.len() >= PEERS_MAX {
            // Forgetting is harmless: a peer is asked for its author again when it next connects.
            peers.clear();
        }
        peers.insert(peer, author);
        drop(peers);
        self.named(author)
    }

    /// The author to whom a peer belongs, if the peer has proved it.
    pub(super) fn author_of(&self, peer: PeerId) -> Option<AuthorView> {
        let peers = self.peers.read().unwrap_or_else(PoisonError::into_inner);
        let author = peers.get(&peer).copied();
        drop(peers);
        author.map(|author| self.named(author))
    }

    /// Waits for the turn to ask a peer for its author. A peer that is a neighbour in a thousand topics is then asked
    /// only once, because the later callers find the answer stored.
    pub(super) async fn turn_to_ask(&self, peer: PeerId) -> OwnedMutexGuard<()> {
        let turn = {
            let mut asking = self.asking.lock().unwrap_or_else(PoisonError::into_inner);
            asking.retain(|_, turn| Arc::strong_count(turn) > 1);
            asking.entry(peer).or_default().clone()
        };
        turn.lock_owned().await
    }

    /// The user, with their name.
    pub(super) fn own_author(&self) -> AuthorView {
        self.named(self.own)
    }

    /// An author with their name, unless they are muted.
    pub(super) fn unmuted(&self, author: AuthorId) -> Option<AuthorView> {
        let muted = self.muted.read().unwrap_or_else(PoisonError::into_inner);
        (!muted.contains(&author)).then(|| self.named(author))
    }

    /// An author with their name, if that is in memory.
    pub(super) fn named(&self, pubkey: AuthorId) -> AuthorView {
        let names = self.names.read().unwrap_or_else(PoisonError::into_inner);
        let name = names.get(&pubkey).cloned();
        AuthorView { pubkey, name }
    }

    /// Prepares an event for the subscribers: fills in its author's name, or returns `None` if the author is muted.
    ///
    /// Writes to kukuri's reserved keys in the key-value store are not shown as entries. A write that pins a post
    /// becomes a change of that post. A write that describes the topic, such as its timer, is replaced by an event that
    /// makes the subscribers read the topics' names and views again. The node's own tasks are still woken by it.
    pub(super) fn shown(&self, topic: &TopicKeys, mut event: TopicEvent) -> Option<TopicEvent> {
        if matches!(&event, TopicEvent::Entry { entry } if describes_topic(&entry.key)) {
            self.wake(&self.topic_name(topic), &event);
            self.broadcast(NodeEvent::changed(Changed::Names));
            return None;
        }
        if let TopicEvent::Entry { entry } = &event
            && is_reserved(&entry.key)
        {
            return pinned_by(&entry.key).map(|id| TopicEvent::PostChanged { id });
        }
        if let Some(author) = doer(&mut event) {
            let muted = self.muted.read().unwrap_or_else(PoisonError::into_inner);
            if muted.contains(&author.pubkey) {
                return None;
            }
            let names = self.names.read().unwrap_or_else(PoisonError::into_inner);
            author.name = names.get(&author.pubkey).cloned().or(author.name.take());
        }
        Some(event)
    }

    /// Sends a topic's event to the subscribers of all topics, and wakes the tasks whose filter it passes.
    pub(super) fn notify(&self, topic: &TopicKeys, event: &TopicEvent) {
        let id = topic.id;
        let name = self.topic_name(topic);
        self.wake(&name, event);
        if self.news.receiver_count() > 0 {
            self.broadcast(NodeEvent::of(NamedTopic { id, name }, event.clone()));
        }
    }

    /// Wakes the tasks whose filter a topic's event passes.
    fn wake(&self, topic: &TopicName, event: &TopicEvent) {
        let sleepers = self.sleepers.read().unwrap_or_else(PoisonError::into_inner);
        let concerned = sleepers.iter().filter(|(filter, _)| filter(topic, event));
        for wake in concerned.filter_map(|(_, wake)| wake.upgrade()) {
            wake.notify_one();
        }
    }

    /// Sends an event to the subscribers of all topics.
    pub(super) fn broadcast(&self, event: NodeEvent) {
        // It fails only if nobody subscribes.
        let _ = self.news.send(event);
    }
}

/// The author who caused an event, for the kinds of event that muting hides.
fn doer(event: &mut TopicEvent) -> Option<&mut AuthorView> {
    match event {
        TopicEvent::Post { post, .. } => Some(&mut post.author),
        TopicEvent::Profile { author }
        | TopicEvent::Member { author, .. }
        | TopicEvent::UnknownTo { author }
        | TopicEvent::Invited { author } => Some(author),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;

    use super::*;

    const OWN: AuthorId = AuthorId([0xff; 32]);

    #[test]
    fn the_own_name_has_room_among_too_many() {
        let audience = Audience::new(OWN);
        let author = |n: u32| AuthorId(*blake3::hash(&n.to_le_bytes()).as_bytes());
        for n in 0..=NAMES_MAX {
            audience.set_name(author(n), Some("Ken"));
        }
        audience.set_name(OWN, Some("Aoi"));
        assert_eq!(audience.named(author(NAMES_MAX)).name, None);
        assert_eq!(audience.own_author().name.as_deref(), Some("Aoi"));
    }

    #[test]
    fn only_an_event_that_passes_the_filter_wakes_a_sleeper() {
        let audience = Audience::new(OWN);
        let wake = Arc::new(Notify::new());
        let topic = TopicKeys::public("cats".parse().expect("a name"));
        let is_woken = || wake.notified().now_or_never().is_some();
        audience.notify_on(|_, event| *event == TopicEvent::Read, &wake);

        audience.notify(&topic, &TopicEvent::TopicJoined);
        assert!(!is_woken());

        // The sleeper is busy while both come, and wakes once for them.
        audience.notify(&topic, &TopicEvent::Read);
        audience.notify(&topic, &TopicEvent::Read);
        assert!(is_woken());
        assert!(!is_woken());
    }
}
