//! Who is online and typing in all private topics of a node, and when the others were last seen.
//!
//! Owns two records of the profile: those times, and whether this device shares typing. Must never send or
//! show typing before it has read that choice.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use kukuri_domain::{AuthorId, PeerId, TopicId, UnixMs};
use serde::{Deserialize, Serialize};
use tokio::sync::{OnceCell, watch};

use super::{Ports, audience::Audience};
use crate::{
    ports::{Clock, StoreError, TopicBook},
    views::{Changed, NodeEvent, PersonPresence, PresenceView, TypingView},
};

const LAST_SEEN: &str = "presence/last-seen";

/// Present if the user has switched typing off.
const TYPING_OFF: &str = "presence/typing-off";

/// Least time between two writes of [`LAST_SEEN`] while the node runs.
pub(super) const SAVE_EVERY_MS: u64 = 5 * 60_000;

/// A member device with its person.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct PersonDevice {
    pub(super) person: AuthorId,
    pub(super) endpoint: PeerId,
}

/// The presence in one topic.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct TopicPresence {
    pub(super) online: BTreeSet<PersonDevice>,
    pub(super) typing: BTreeSet<AuthorId>,
}

/// Collects the presence of each topic, and answers for all.
pub(crate) struct PresenceBoard {
    own: AuthorId,
    book: Arc<dyn TopicBook>,
    clock: Arc<dyn Clock>,
    audience: Arc<Audience>,
    state: Mutex<State>,
    shares_typing: watch::Sender<bool>,
    /// What the disk has of [`LAST_SEEN`], once the records are read. Locked during each write.
    saved: OnceCell<tokio::sync::Mutex<Option<Vec<u8>>>>,
}

#[derive(Default)]
struct State {
    topics: BTreeMap<TopicId, TopicPresence>,
    /// When devices went offline. It is kept by topic, so that leaving a topic forgets its members.
    last_seen: BTreeMap<(TopicId, PersonDevice), UnixMs>,
    saved_at_ms: u64,
}

impl State {
    /// When each device was last seen in each topic; `now` if it is online.
    fn sightings(&self, now: UnixMs) -> BTreeMap<(TopicId, PersonDevice), UnixMs> {
        let mut sightings = self.last_seen.clone();
        for (topic, presence) in &self.topics {
            let online = presence.online.iter();
            sightings.extend(online.map(|device| ((*topic, *device), now)));
        }
        sightings
    }
}

impl PresenceBoard {
    pub(super) fn new(ports: &Ports, audience: Arc<Audience>) -> Self {
        Self {
            own: ports.identity.author(),
            book: ports.book.clone(),
            clock: ports.clock.clone(),
            audience,
            state: Mutex::default(),
            shares_typing: watch::Sender::new(false),
            saved: OnceCell::new(),
        }
    }

    /// Who is online and typing now.
    pub(crate) async fn view(&self) -> Result<PresenceView, StoreError> {
        self.load().await?;
        let state = self.lock();
        let mut people: BTreeMap<AuthorId, (BTreeSet<PeerId>, Option<UnixMs>)> = BTreeMap::new();
        for ((_, device), at) in &state.last_seen {
            let (_, last_seen) = people.entry(device.person).or_default();
            *last_seen = (*last_seen).max(Some(*at));
        }
        for device in state.topics.values().flat_map(|topic| &topic.online) {
            let (online, _) = people.entry(device.person).or_default();
            online.insert(device.endpoint);
        }
        let (own_devices, _) = people.remove(&self.own).unwrap_or_default();
        let people = people
            .into_iter()
            .map(|(person, (online, last_seen))| PersonPresence {
                person,
                is_online: !online.is_empty(),
                last_seen: last_seen.filter(|_| online.is_empty()),
                online_devices: online.into_iter().collect(),
            });
        let shares_typing = *self.shares_typing.borrow();
        let mut typing = Vec::new();
        for (&topic_id, topic) in state.topics.iter().filter(|_| shares_typing) {
            let others = topic.typing.iter().filter(|person| **person != self.own);
            let authors = others.filter_map(|person| self.audience.unmuted(*person));
            typing.extend(authors.map(|author| TypingView { topic_id, author }));
        }
        Ok(PresenceView {
            people: people.collect(),
            own_devices: own_devices.into_iter().collect(),
            typing,
            shares_typing,
        })
    }

    /// When each device of a topic was last seen there; the present if it is online.
    pub(crate) fn last_seen_in(&self, topic: TopicId) -> BTreeMap<PeerId, UnixMs> {
        let sightings = self.lock().sightings(self.clock.now().unix).into_iter();
        let here = sightings.filter(|((of, _), _)| *of == topic);
        here.map(|((_, device), at)| (device.endpoint, at))
            .collect()
    }

    /// Stores whether this device sends and shows typing.
    pub(crate) async fn set_shares_typing(&self, is_on: bool) -> Result<(), StoreError> {
        let _one_at_a_time = self.load().await?.lock().await;
        let change = (TYPING_OFF.to_owned(), (!is_on).then(|| b"true".to_vec()));
        self.book.change_records([change].into()).await?;
        self.shares_typing.send_replace(is_on);
        self.notify();
        Ok(())
    }

    /// Whether this device shares typing; `false` until [`load`](Self::load) has succeeded.
    pub(super) fn shares_typing(&self) -> watch::Receiver<bool> {
        self.shares_typing.subscribe()
    }

    /// Replaces the presence in a topic, and tells the subscribers if it has changed.
    pub(super) fn publish(&self, topic: TopicId, presence: TopicPresence) {
        let mut state = self.lock();
        let before = state.topics.remove(&topic).unwrap_or_default();
        let now = self.clock.now().unix;
        let gone = before.online.difference(&presence.online);
        state
            .last_seen
            .extend(gone.map(|device| ((topic, *device), now)));
        let has_changed = before != presence;
        if !presence.online.is_empty() {
            state.topics.insert(topic, presence);
        }
        drop(state);
        if has_changed {
            self.notify();
        }
    }

    /// Reads the records, unless that was done before.
    pub(super) async fn load(&self) -> Result<&tokio::sync::Mutex<Option<Vec<u8>>>, StoreError> {
        let read = async || {
            let mut records = self.book.records().await?;
            let saved = records.remove(LAST_SEEN);
            // A record that does not parse loses only these times.
            let parse = |bytes: &Vec<u8>| serde_json::from_slice(bytes).ok();
            let sightings: Vec<(TopicId, PersonDevice, UnixMs)> =
                saved.as_ref().and_then(parse).unwrap_or_default();
            let mut state = self.lock();
            for (topic, device, at) in sightings {
                state.last_seen.entry((topic, device)).or_insert(at);
            }
            drop(state);
            self.shares_typing
                .send_replace(!records.contains_key(TYPING_OFF));
            Ok(tokio::sync::Mutex::new(saved))
        };
        self.saved.get_or_try_init(read).await
    }

    /// Like [`save`](Self::save), unless another topic has just asked for it.
    pub(super) async fn save_if_due(&self) {
        let now_ms = self.clock.now().mono_ms;
        {
            let mut state = self.lock();
            if now_ms < state.saved_at_ms + SAVE_EVERY_MS {
                return;
            }
            state.saved_at_ms = now_ms;
        }
        self.save().await;
    }

    /// Stores when the devices of the joined topics were last seen. A failure is only logged.
    pub(super) async fn save(&self) {
        let Some(saved) = self.saved.get() else {
            return;
        };
        let mut saved = saved.lock().await;
        let write = async {
            let joined = self.book.list_joined().await?;
            let joined: BTreeSet<TopicId> = joined.iter().map(|topic| topic.id).collect();
            let record = self.record_of(&joined);
            if record != *saved {
                let change = (LAST_SEEN.to_owned(), record.clone());
                self.book.change_records([change].into()).await?;
                *saved = record;
            }
            Ok::<_, StoreError>(())
        };
        if let Err(error) = write.await {
            tracing::debug!(%error, "failed to store when members were last seen");
        }
    }

    /// Forgets the other topics, and returns the value of [`LAST_SEEN`].
    fn record_of(&self, joined: &BTreeSet<TopicId>) -> Option<Vec<u8>> {
        let mut state = self.lock();
        state
            .last_seen
            .retain(|(topic, _), _| joined.contains(topic));
        let sightings = state.sightings(self.clock.now().unix).into_iter();
        let sightings: Vec<_> = sightings
            .map(|((topic, device), at)| (topic, device, at))
            .collect();
        let json = || serde_json::to_vec(&sightings).expect("ids and numbers are JSON");
        (!sightings.is_empty()).then(json)
    }

    fn notify(&self) {
        self.audience
            .broadcast(NodeEvent::changed(Changed::Presence));
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
