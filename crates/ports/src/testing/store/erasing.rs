//! The fake's erasing. One batch erases everything that is due.

use std::collections::{BTreeMap, BTreeSet};

use async_trait::async_trait;
use kukuri_domain::{
    AuthorId, EventId, EventOrder, SignedEvent, TopicId, UnixMs, VerifiedEvent,
    entry::{ENTRY_KIND, Entry},
    event::{EDIT_KIND, ERASABLE_KINDS, Meaning, is_post},
    limits::EVENT_FUTURE_MS_MAX,
    mailbox::find_post_of,
};

use super::{MemoryStore, Row, State, Topic, retention::bytes_of};
use crate::{Erased, Erasing, FileKey, QUEUED_MS_LEAST, StoreError, erasable_until};

/// The deleted events of a topic that wait to be erased.
pub(super) type Queue = BTreeMap<EventId, Queued>;

#[derive(Clone, Copy)]
pub(super) struct Queued {
    author: AuthorId,
    ended_at: UnixMs,
    queued_at: UnixMs,
    is_own: bool,
    is_write: bool,
}

#[async_trait]
impl Erasing for MemoryStore {
    async fn erase_ended(&self, agreed_now: Option<UnixMs>) -> Result<Erased, StoreError> {
        let now = self.clock.now().unix;
        let until = agreed_now.map(|agreed| erasable_until(agreed.min(now)));
        let has_expired = |row: &Row| {
            until.is_some_and(|until| row.has_expired(until))
                && ERASABLE_KINDS.contains(&row.event.kind())
        };
        for topic in self.state().topics.values_mut() {
            topic.erase_aside(erasable_until(now), until);
        }
        let (expired, deleted) =
            self.read_all(|state| (state.select(has_expired), state.list_deleted(now, until)))?;
        if expired.is_empty() && deleted.is_empty() {
            return Ok(Erased::default());
        }
        self.write_all(|state| state.erase(&expired, &deleted))
    }

    async fn erase_replaced(
        &self,
        topic: TopicId,
        prefix: &str,
        until: UnixMs,
    ) -> Result<(), StoreError> {
        let replaced: Vec<EventOrder> = self.read(topic, |t| {
            let rows = t.index.writes_under(prefix).filter_map(|id| t.row(&id));
            let left = rows.filter(|row| t.member(row).until.is_some_and(|end| end <= until));
            left.map(|row| row.event.order()).collect()
        })?;
        if replaced.is_empty() {
            return Ok(());
        }
        self.write(topic, |t| t.remove(&replaced))
    }

    async fn list_deleters(&self) -> Result<BTreeSet<(TopicId, AuthorId)>, StoreError> {
        self.read_all(|state| {
            let mut deleters = BTreeSet::new();
            for (id, topic) in &state.topics {
                let foreign = topic.queue.values().filter(|queued| !queued.is_own);
                deleters.extend(foreign.map(|queued| (*id, queued.author)));
            }
            deleters
        })
    }

    async fn cancel_erasing(&self, topic: TopicId, author: AuthorId) -> Result<(), StoreError> {
        self.write(topic, |t| {
            let spared = t
                .queue
                .extract_if(.., |_, it| !it.is_own && it.author == author);
            t.spared_deletions.extend(spared.map(|(id, _)| id));
        })
    }

    async fn list_spared(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
    ) -> Result<BTreeSet<EventId>, StoreError> {
        self.read(topic, |t| {
            let is_spared = |id: &EventId| t.spared_deletions.contains(id) && t.row(id).is_some();
            ids.into_iter().filter(is_spared).collect()
        })
    }

    async fn list_stray_edits(
        &self,
        topic: TopicId,
        author: AuthorId,
    ) -> Result<Vec<EventId>, StoreError> {
        self.read(topic, |t| {
            let goes = |post: &Row| {
                post.event.author() == author
                    && (post.event.is_erased() || t.queue.contains_key(&post.event.id()))
            };
            let events = t.rows.values().map(|row| &row.event);
            let edits = events.filter(|it| it.kind() == EDIT_KIND && it.author() == author);
            let stray = edits.filter(|edit| {
                t.deleted_at(edit.id(), author).is_none()
                    && post_of(edit).and_then(|id| t.row(&id)).is_some_and(goes)
            });
            stray.map(SignedEvent::id).collect()
        })
    }
}

impl MemoryStore {
    /// Erases what a backup leaves out: the messages with an end, the queued events, and the records of their files.
    pub fn prepare_backup(&self) {
        let mut state = self.state();
        let mut ending =
            state.select(|row| row.alone.until.is_some() && row.event.is_message_part());
        let ids = BTreeSet::from_iter(ending.iter().map(|order| order.id));
        ending.extend(state.select(|row| post_of(&row.event).is_some_and(|id| ids.contains(&id))));
        let deleted = state.list_deleted(UnixMs(u64::MAX), None);
        let files = state.erase(&ending, &deleted).files;
        for record in state.list_unused_files() {
            if files.iter().any(|key| key.file == record.key.file) {
                state.files.remove(&record.key);
            }
        }
    }

    /// Returns all stored events of all topics, including those that have ended or are set aside.
    /// It ignores all faults.
    pub fn all_events(&self) -> Vec<SignedEvent> {
        let mut events = Vec::new();
        for topic in self.state().topics.values() {
            events.extend(topic.rows.values().map(|row| row.event.clone()));
            let aside = topic.shut_out.values().flatten();
            events.extend(aside.map(|(event, _)| event.clone().into_signed()));
        }
        events.sort_by_key(SignedEvent::order);
        events
    }
}

impl State {
    /// Restores the content of erased events that another topic has just received.
    pub(super) fn restore_erased(&mut self) {
        let mut arrived = Vec::new();
        for topic in self.topics.values() {
            let rows = topic
                .marks
                .arrived
                .iter()
                .filter_map(|it| topic.rows.get(it));
            arrived.extend(rows.map(|row| row.event.clone()));
        }
        for topic in self.topics.values_mut() {
            for event in &arrived {
                if let Some(row) = topic.rows.get_mut(&event.order())
                    && row.event.is_erased()
                {
                    row.rewrite(event.clone());
                    topic.enqueue(event.id(), event.author(), self.now, false);
                }
            }
        }
    }

    /// Whether a post that has ended, or whose author is shut out, keeps this file until it is erased.
    pub(super) fn awaits_erasing(&self, key: FileKey) -> bool {
        let is_its = |id: &TopicId| *self.plains.get(id).unwrap_or(id) == key.topic;
        let mut topics = self.topics.iter().filter(|(id, _)| is_its(id));
        topics.any(|(_, topic)| {
            let mut posts = topic.rows.values().filter(|row| is_post(row.event.kind()));
            let mut aside = topic.shut_out.values().flatten();
            posts.any(|row| row.files.iter().any(|it| it.1 == key.file) && topic.keeps_files(row))
                || aside.any(|(event, _)| {
                    let files = || event.clone().into_signed().files();
                    is_post(event.kind()) && files().iter().any(|it| it.id == key.file)
                })
        })
    }

    fn select(&self, is_meant: impl Fn(&Row) -> bool) -> Vec<EventOrder> {
        let rows = self.topics.values().flat_map(|topic| topic.rows.values());
        let meant = rows.filter(|row| is_meant(row));
        meant.map(|row| row.event.order()).collect()
    }

    fn list_deleted(&self, now: UnixMs, agreed_until: Option<UnixMs>) -> Vec<EventId> {
        let until = erasable_until(now);
        let is_due = |queued: &Queued| {
            let waited = now.0.checked_sub(queued.queued_at.0);
            let had_ended = queued.ended_at.0 <= queued.queued_at.0 + EVENT_FUTURE_MS_MAX;
            let is_certain = !queued.is_write || had_ended || Some(queued.ended_at) <= agreed_until;
            is_certain && queued.ended_at <= until && waited.is_none_or(|ms| ms >= QUEUED_MS_LEAST)
        };
        let has_ended_in_all = |id: &EventId| {
            let mut members = self
                .topics
                .values()
                .filter_map(|t| Some(t.member(t.row(id)?)));
            members.all(|member| member.until.is_some_and(|end| end <= until))
        };
        let queued = self.topics.values().flat_map(|topic| &topic.queue);
        let due = queued.filter(|(id, queued)| is_due(queued) && has_ended_in_all(id));
        due.map(|(id, _)| *id).collect()
    }

    fn erase(&mut self, removed: &[EventOrder], deleted: &[EventId]) -> Erased {
        let mut erased = Erased::default();
        for (id, topic) in &mut self.topics {
            for row in removed.iter().filter_map(|order| topic.rows.get(order)) {
                erased.add(*id, &row.event);
            }
            if erased.topics.contains(id) {
                topic.remove(removed);
            }
            for event in deleted {
                topic.queue.remove(event);
                let Some(mut row) = topic.row(event).cloned() else {
                    continue;
                };
                erased.add_deleted(*id, &row.event);
                row.deleted_at = topic.member(&row).until;
                let is_write = row.event.kind() == ENTRY_KIND;
                if is_write {
                    row.alone = topic.member(&row);
                }
                row.files.clear();
                row.rewrite(row.event.erased());
                topic.rows.insert(row.event.order(), row);
                if is_write {
                    topic.reindex();
                }
            }
        }
        erased
    }
}

impl Topic {
    /// Queues the targets of a new deletion, or a new event whose deletion arrived first.
    pub(super) fn queue_deleted(&mut self, new: &SignedEvent, now: UnixMs, is_own: bool) {
        if ERASABLE_KINDS.contains(&new.kind()) {
            self.enqueue(new.id(), new.author(), now, false);
        } else if let Meaning::Deletion { targets } = new.meaning() {
            for target in targets {
                self.enqueue(target, new.author(), now, is_own);
            }
        } else if let Some(write) = new.entry() {
            self.queue_writes(&write, now, is_own);
        }
    }

    /// Queues the writes to the key of a new one that have lost and are erased. A spared one stays.
    fn queue_writes(&mut self, new: &Entry<'_>, now: UnixMs, is_own: bool) {
        for id in self.index.writes_to(&new.key) {
            if let Some(ended_at) = self.erased_from(id)
                && !self.spared_deletions.contains(&id)
                && let Some(write) = self.row(&id).and_then(|row| row.event.entry())
            {
                let earlier = self.queue.get(&id);
                let queued = Queued {
                    author: write.rank.author,
                    ended_at,
                    queued_at: earlier.map_or(now, |it| it.queued_at),
                    is_own: (is_own && new.erases(write.rank))
                        || earlier.is_some_and(|it| it.is_own),
                    is_write: true,
                };
                self.queue.insert(id, queued);
            }
        }
    }

    /// When a write leaves the sync set, if it is to be erased then.
    fn erased_from(&self, id: EventId) -> Option<UnixMs> {
        let row = self.row(&id)?;
        let erasers = self.index.erasers_of(&row.event.entry()?);
        self.member(row).until.filter(|_| !erasers.is_empty())
    }

    /// Takes the writes out of the queue whose deletion is gone.
    pub(super) fn dequeue_writes(&mut self) {
        let mut queue = std::mem::take(&mut self.queue);
        queue.retain(|id, queued| !queued.is_write || self.erased_from(*id).is_some());
        self.queue = queue;
    }

    fn enqueue(&mut self, id: EventId, author: AuthorId, now: UnixMs, is_own: bool) {
        let Some(event) = self.row(&id).map(|row| &row.event) else {
            return;
        };
        let dates = self.index.deletions_of(id, author).iter().copied();
        if let Some(ended_at) = dates.filter(|at| *at >= event.order().at()).min()
            && event.author() == author
            && ERASABLE_KINDS.contains(&event.kind())
            && !event.is_erased()
        {
            let earlier = self.queue.get(&id);
            let queued = Queued {
                author,
                ended_at,
                queued_at: earlier.map_or(now, |it| it.queued_at),
                is_own: is_own || earlier.is_some_and(|it| it.is_own),
                is_write: false,
            };
            self.queue.insert(id, queued);
            self.spared_deletions.remove(&id);
        }
    }

    fn keeps_files(&self, post: &Row) -> bool {
        let id = post.event.id();
        match self.deleted_at(id, post.event.author()) {
            Some(_) => self.is_private && self.queue.get(&id).is_none_or(|it| !it.is_own),
            None => post.has_expired(self.now),
        }
    }

    /// Drops the ended events of those who are shut out. The database's erased rows do not come back either.
    fn erase_aside(&mut self, deleted_until: UnixMs, expired_until: Option<UnixMs>) {
        for events in self.shut_out.values_mut() {
            let mut deleted = BTreeMap::new();
            for (event, _) in events
                .iter()
                .filter(|it| it.0.order().at() <= deleted_until)
            {
                if let Meaning::Deletion { targets } = event.meaning() {
                    deleted.extend(targets.into_iter().map(|id| (id, event.order().at())));
                }
            }
            let has_ended = |event: &VerifiedEvent| {
                deleted.get(&event.id()) >= Some(&event.order().at())
                    || expired_until.is_some_and(|until| event.has_expired(until))
            };
            events
                .retain(|(event, _)| !ERASABLE_KINDS.contains(&event.kind()) || !has_ended(event));
        }
    }
}

impl Row {
    fn rewrite(&mut self, event: SignedEvent) {
        self.bytes = bytes_of(&event);
        self.event = event;
    }
}

/// The post of an edit, a reaction, a small copy or a pointer.
fn post_of(event: &SignedEvent) -> Option<EventId> {
    match event.meaning() {
        Meaning::Edit { target, .. } | Meaning::Reaction { target, .. } => Some(target),
        _ => find_post_of(event),
    }
}
