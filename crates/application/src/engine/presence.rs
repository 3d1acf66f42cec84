//! Collects the presence of all private topics: who is online, active or typing, when they were last seen, and how far
//! they have read.
//!
//! Each topic's presence task (`group::presence`) publishes here, and the use cases read the combined result. The times
//! and the read marks are stored in the topic book now and then. So are the user's choices whether to share typing and
//! read marks. Typing and read marks must not be sent or shown before those choices have been loaded.
//!
//! A device is *online* while it runs, and a person is *active* while they use kukuri. A *read mark* says up to which
//! time one person, the reader, has read the posts of another, the author.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex},
};

use kukuri_domain::{AuthorId, PeerId, TopicId, UnixMs, limits::ACTIVE_MS, wire::ReadMark};
use kukuri_protocol::json::{flag_key, record_key};
use serde::{Deserialize, Serialize};
use tokio::sync::{OnceCell, watch};

use super::{Ports, audience::Audience, lock};
use crate::{
    ports::{Clock, RecordChanges, RecordKey, Records, StoreError, TopicBook, apply_records},
    views::{Changed, NodeEvent, PersonPresence, PresenceView, ReadView, TypingView},
};

// These three records are ignored if they are damaged. They are only hints, and the members send new ones.
const LAST_SEEN: RecordKey<Vec<(TopicId, PersonDevice, UnixMs)>> =
    record_key("presence/last-seen").expendable();
const LAST_ACTIVE: RecordKey<Vec<((TopicId, AuthorId), UnixMs)>> =
    record_key("presence/last-active").expendable();
const READ_MARKS: RecordKey<Vec<(MarkKey, UnixMs)>> =
    record_key("presence/read-marks").expendable();

/// This record exists if the user has switched off the sharing of typing.
const TYPING_OFF: RecordKey<()> = flag_key("presence/typing-off");

/// This record exists if the user has switched off the sharing of read marks.
const READING_OFF: RecordKey<()> = flag_key("presence/reading-off");

/// The shortest time between two saves of the times and read marks while the node runs.
pub(super) const SAVE_EVERY_MS: u64 = 5 * 60_000;

/// The topic, the reader and the author of a read mark.
type MarkKey = (TopicId, AuthorId, AuthorId);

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
    pub(super) active: BTreeSet<AuthorId>,
    pub(super) typing: BTreeSet<AuthorId>,
}

/// What this device tells the members about its user.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Sharing {
    pub(super) typing: bool,
    pub(super) reading: bool,
    /// The user counts as active until this time, in monotonic milliseconds.
    pub(super) active_until_ms: u64,
}

/// Collects the presence of each topic, and answers for all.
pub(crate) struct PresenceBoard {
    own: AuthorId,
    book: Arc<dyn TopicBook>,
    clock: Arc<dyn Clock>,
    audience: Arc<Audience>,
    state: Mutex<State>,
    sharing: watch::Sender<Sharing>,
    /// The records as they are on the disk, once they have been loaded, so that only changed ones are written. The lock
    /// is held during each write.
    saved: OnceCell<tokio::sync::Mutex<Records>>,
}

#[derive(Default)]
struct State {
    topics: BTreeMap<TopicId, TopicPresence>,
    /// When devices went offline. It is kept by topic, so that leaving a topic forgets its members.
    last_seen: BTreeMap<(TopicId, PersonDevice), UnixMs>,
    last_active: BTreeMap<(TopicId, AuthorId), UnixMs>,
    /// The read marks in which the user is the reader, or the author of the posts that were read.
    marks: BTreeMap<MarkKey, UnixMs>,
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
            sharing: watch::Sender::new(Sharing::default()),
            saved: OnceCell::new(),
        }
    }

    /// Who is online and typing now.
    pub(crate) async fn view(&self) -> Result<PresenceView, StoreError> {
        self.load().await?;
        let now = self.clock.now().unix;
        // A stored time may lie in the future if the clock was wrong. Such a time is not shown.
        let trusted = |at: UnixMs| Some(at).filter(|at| !at.is_ahead_of(now));
        let state = lock(&self.state);
        // Merge the topics: for each person, collect their online devices and the latest time that any was seen.
        let mut people: BTreeMap<AuthorId, (BTreeSet<PeerId>, Option<UnixMs>)> = BTreeMap::new();
        for ((_, device), at) in &state.last_seen {
            let (_, last_seen) = people.entry(device.person).or_default();
            *last_seen = (*last_seen).max(trusted(*at));
        }
        for device in state.topics.values().flat_map(|topic| &topic.online) {
            let (online, _) = people.entry(device.person).or_default();
            online.insert(device.endpoint);
        }
        let (own_devices, _) = people.remove(&self.own).unwrap_or_default();
        let active = BTreeSet::from_iter(state.topics.values().flat_map(|topic| &topic.active));
        let mut last_active: BTreeMap<AuthorId, Option<UnixMs>> = BTreeMap::new();
        for ((_, person), at) in &state.last_active {
            let last = last_active.entry(*person).or_default();
            *last = (*last).max(trusted(*at));
        }
        let people = people.into_iter().map(|(person, (online, last_seen))| {
            let is_active = active.contains(&person);
            PersonPresence {
                person,
                is_online: !online.is_empty(),
                last_seen: last_seen.filter(|_| online.is_empty()),
                online_devices: online.into_iter().collect(),
                is_active,
                last_active: last_active
                    .get(&person)
                    .copied()
                    .flatten()
                    .filter(|_| !is_active),
            }
        });
        let sharing = *self.sharing.borrow();
        // Show only how far others have read the user's posts, and only if the user shares read marks too.
        let read = state
            .marks
            .iter()
            .filter(|((_, _, author), _)| sharing.reading && *author == self.own)
            .map(|(&(topic_id, person, _), &until)| ReadView {
                topic_id,
                person,
                until,
            });
        let mut typing = Vec::new();
        for (&topic_id, topic) in state.topics.iter().filter(|_| sharing.typing) {
            let others = topic.typing.iter().filter(|person| **person != self.own);
            let authors = others.filter_map(|person| self.audience.unmuted(*person));
            typing.extend(authors.map(|author| TypingView { topic_id, author }));
        }
        Ok(PresenceView {
            people: people.collect(),
            own_devices: own_devices.into_iter().collect(),
            typing,
            shares_typing: sharing.typing,
            read: read.collect(),
            shares_reading: sharing.reading,
        })
    }

    /// When each device of a topic was last seen there; the present if it is online.
    pub(crate) fn last_seen_in(&self, topic: TopicId) -> BTreeMap<PeerId, UnixMs> {
        let now = self.clock.now().unix;
        let sightings = lock(&self.state).sightings(now).into_iter();
        let here = sightings.filter(|((of, _), at)| *of == topic && !at.is_ahead_of(now));
        here.map(|((_, device), at)| (device.endpoint, at))
            .collect()
    }

    /// Records as "last seen" the times at which devices wrote to the topic's mailbox on a Nostr relay. The times come
    /// from the devices' own clocks, so those in the future are ignored.
    pub(crate) async fn record_heard(
        &self,
        topic: TopicId,
        heard_at: BTreeMap<(AuthorId, PeerId), UnixMs>,
    ) -> Result<(), StoreError> {
        self.load().await?;
        let now = self.clock.now().unix;
        let mut has_changed = false;
        for ((person, endpoint), at) in heard_at.into_iter().filter(|(_, at)| !at.is_ahead_of(now))
        {
            let mut state = lock(&self.state);
            let known = state
                .last_seen
                .entry((topic, PersonDevice { person, endpoint }))
                .or_default();
            if *known < at.min(now) || known.is_ahead_of(now) {
                *known = at.min(now);
                has_changed = true;
            }
        }
        if has_changed {
            self.notify();
        }
        Ok(())
    }

    /// Stores whether this device sends and shows typing.
    pub(crate) async fn set_shares_typing(&self, is_on: bool) -> Result<(), StoreError> {
        self.switch(TYPING_OFF, is_on, |sharing| &mut sharing.typing)
            .await
    }

    /// Stores whether this device sends and shows read marks.
    pub(crate) async fn set_shares_reading(&self, is_on: bool) -> Result<(), StoreError> {
        self.switch(READING_OFF, is_on, |sharing| &mut sharing.reading)
            .await
    }

    /// Stores one choice of sharing, and applies it. The record `key` exists while the choice is off.
    async fn switch(
        &self,
        key: RecordKey<()>,
        is_on: bool,
        field: fn(&mut Sharing) -> &mut bool,
    ) -> Result<(), StoreError> {
        let _one_at_a_time = self.load().await?.lock().await;
        self.book.set_record(key, (!is_on).then_some(&())).await?;
        self.sharing.send_modify(|sharing| *field(sharing) = is_on);
        self.notify();
        Ok(())
    }

    /// Tells all private topics that the user is using kukuri, or has stopped.
    pub(crate) fn set_active(&self, is_active: bool) {
        let for_ms = if is_active { ACTIVE_MS } else { 0 };
        let until_ms = self.clock.now().mono_ms + u64::from(for_ms);
        self.sharing
            .send_modify(|sharing| sharing.active_until_ms = until_ms);
    }

    /// What this device shares. Typing and reading are off until [`load`](Self::load) has succeeded.
    pub(super) fn sharing(&self) -> watch::Receiver<Sharing> {
        self.sharing.subscribe()
    }

    /// The stored read marks of a topic.
    pub(super) fn marks_in(&self, topic: TopicId) -> Vec<ReadMark> {
        let state = lock(&self.state);
        let here = state.marks.iter().filter(|((of, _, _), _)| *of == topic);
        let marks = here.map(|(&(_, reader, author), &until)| ReadMark {
            reader,
            author,
            until,
        });
        marks.collect()
    }

    /// Keeps the read marks in which the user is the reader or the author. Notifies the subscribers if somebody has
    /// read more of the user's posts.
    pub(super) fn publish_marks(&self, topic: TopicId, marks: impl Iterator<Item = ReadMark>) {
        let mut state = lock(&self.state);
        let mut has_changed = false;
        for mark in marks.filter(|mark| mark.reader == self.own || mark.author == self.own) {
            let key = (topic, mark.reader, mark.author);
            let before = state.marks.insert(key, mark.until);
            has_changed |= mark.author == self.own && before != Some(mark.until);
        }
        drop(state);
        if has_changed {
            self.notify();
        }
    }

    /// Replaces the presence in a topic, and tells the subscribers if it has changed.
    pub(super) fn publish(&self, topic: TopicId, presence: TopicPresence) {
        let mut state = lock(&self.state);
        let before = state.topics.remove(&topic).unwrap_or_default();
        let now = self.clock.now().unix;
        let gone = before.online.difference(&presence.online);
        state
            .last_seen
            .extend(gone.map(|device| ((topic, *device), now)));
        let active = before.active.union(&presence.active);
        state
            .last_active
            .extend(active.map(|person| ((topic, *person), now)));
        let has_changed = before != presence;
        if !presence.online.is_empty() {
            state.topics.insert(topic, presence);
        }
        drop(state);
        if has_changed {
            self.notify();
        }
    }

    /// Loads the stored times, read marks and choices, unless that was done before.
    pub(super) async fn load(&self) -> Result<&tokio::sync::Mutex<Records>, StoreError> {
        let read = async || {
            let records = self.book.list_records("presence/").await?;
            let sightings = LAST_SEEN.find_in(&records)?.unwrap_or_default();
            let last_active = LAST_ACTIVE.find_in(&records)?.unwrap_or_default();
            let marks = READ_MARKS.find_in(&records)?.unwrap_or_default();
            let typing = TYPING_OFF.find_in(&records)?.is_none();
            let reading = READING_OFF.find_in(&records)?.is_none();
            let mut state = lock(&self.state);
            for (topic, device, at) in sightings {
                state.last_seen.entry((topic, device)).or_insert(at);
            }
            state.last_active.extend(last_active);
            state.marks.extend(marks);
            drop(state);
            self.sharing.send_modify(|sharing| {
                sharing.typing = typing;
                sharing.reading = reading;
            });
            Ok(tokio::sync::Mutex::new(records))
        };
        self.saved.get_or_try_init(read).await
    }

    /// Like [`save`](Self::save), unless that was done within `SAVE_EVERY_MS`. Every topic's task calls this.
    pub(super) async fn save_if_due(&self) {
        let now_ms = self.clock.now().mono_ms;
        {
            let mut state = lock(&self.state);
            if now_ms < state.saved_at_ms + SAVE_EVERY_MS {
                return;
            }
            state.saved_at_ms = now_ms;
        }
        self.save().await;
    }

    /// Stores the times and marks of the joined topics. A failure is only logged.
    pub(super) async fn save(&self) {
        let Some(saved) = self.saved.get() else {
            return;
        };
        let mut saved = saved.lock().await;
        let write = async {
            let joined = self.book.list_joined().await?;
            let joined: BTreeSet<TopicId> = joined.iter().map(|topic| topic.id).collect();
            let mut changes = self.records_of(&joined);
            changes.retain(|key, record| saved.get(key) != record.as_ref());
            if !changes.is_empty() {
                self.book.change_records(changes.clone()).await?;
                apply_records(&mut saved, &changes);
            }
            Ok::<_, StoreError>(())
        };
        if let Err(error) = write.await {
            tracing::debug!(%error, "failed to store when members were last seen");
        }
    }

    /// Forgets the topics that are not in `joined`, and returns the times and marks as records to store.
    fn records_of(&self, joined: &BTreeSet<TopicId>) -> RecordChanges {
        let mut state = lock(&self.state);
        state
            .last_seen
            .retain(|(topic, _), _| joined.contains(topic));
        state
            .last_active
            .retain(|(topic, _), _| joined.contains(topic));
        state
            .marks
            .retain(|(topic, _, _), _| joined.contains(topic));
        let sightings = state.sightings(self.clock.now().unix).into_iter();
        let sightings = sightings.map(|((topic, device), at)| (topic, device, at));
        RecordChanges::from([
            store_items(&LAST_SEEN, sightings),
            store_items(&LAST_ACTIVE, state.last_active.clone()),
            store_items(&READ_MARKS, state.marks.clone()),
        ])
    }

    fn notify(&self) {
        self.audience
            .broadcast(NodeEvent::changed(Changed::Presence));
    }
}

/// Returns the change that stores these items. Without any it deletes the record.
fn store_items<T>(
    key: &RecordKey<Vec<T>>,
    items: impl IntoIterator<Item = T>,
) -> (String, Option<Vec<u8>>) {
    let items = Vec::from_iter(items);
    key.change_to((!items.is_empty()).then_some(&items))
}
