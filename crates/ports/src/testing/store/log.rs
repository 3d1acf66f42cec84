//! The fake's event log.

use std::{
    collections::{BTreeMap, BTreeSet},
    convert::Infallible,
    ops::Range,
};

use async_trait::async_trait;
use kukuri_domain::{
    AuthorId, EventId, EventOrder, PeerId, SignedEvent, TopicId, UnixMs, VerifiedEvent,
    entry::ENTRY_KIND,
    event::{is_post, membership::is_deletable},
    limits::{POST_FILES_MAX, POST_POINTERS_MAX},
    mailbox::{Pointer, SMALL_COPY_KIND},
    wire::SetSummary,
};
use tokio::sync::watch;

use super::{MemoryStore, Row, StoreFault, Topic};
use crate::{
    COMPLETE_SHOWN_MAX, Commit, EventLog, Limits, Origin, OwnEvents, PostState,
    RECEIVED_SEARCHED_MAX, Receipt, ReconcileError, StoreError, StoredEvent, changes_revision,
    is_long_expired,
    sync_set::{Step, SyncSet},
};

#[async_trait]
impl EventLog for MemoryStore {
    fn set_user(&self, user: AuthorId) {
        self.state().user = Some(user);
    }

    async fn commit(
        &self,
        topic: TopicId,
        events: Vec<VerifiedEvent>,
        origin: Origin,
    ) -> Result<Vec<Commit>, StoreError> {
        let ids = events.iter().map(VerifiedEvent::id).collect();
        self.state().commit_calls.push((topic, ids, origin));
        self.is_held
            .subscribe()
            .wait_for(|held| !held)
            .await
            .expect("the sender lives in `self`");
        if let Some(room) = &mut self.state().room {
            let left = room.checked_sub(events.len());
            *room = left.ok_or_else(|| StoreFault::DiskFull.error())?;
        }
        let user = self.state().user;
        let is_limited = |e: &VerifiedEvent| origin == Origin::Peer && Some(e.author()) != user;
        let pauses = |e: &VerifiedEvent| is_limited(e) && e.circle().is_none();
        if events.iter().any(pauses) && self.state().is_flooded(self.ceiling, topic) {
            return Err(StoreError::Flooded);
        }
        let is_full = self.state().is_full(topic);
        let received_at = self.clock.now().unix;
        let commits = self.write_all(|state| {
            state.revision += u64::from(events.iter().any(changes_revision));
            let t = state.topics.entry(topic).or_default();
            let put = |e: VerifiedEvent| {
                let is_gone = origin == Origin::Peer && is_long_expired(&e, received_at);
                if is_gone || (is_full && is_limited(&e) && e.member().is_keyed()) {
                    Commit {
                        id: e.id(),
                        is_new: false,
                    }
                } else {
                    t.put(e, origin, received_at)
                }
            };
            events.into_iter().map(put).collect()
        })?;
        if let Some(ceiling) = self.ceiling {
            self.state().keep_to(ceiling, topic);
            self.state().record_full(ceiling, topic);
        }
        Ok(commits)
    }

    async fn newest(
        &self,
        topic: TopicId,
        limit: u32,
        before: Option<EventOrder>,
    ) -> Result<Vec<StoredEvent>, StoreError> {
        self.read(topic, |t| {
            let newest = t
                .rows
                .iter()
                .rev()
                .filter(|(order, row)| before.is_none_or(|b| **order < b) && t.is_live(row));
            newest
                .take(limit as usize)
                .map(|(_, row)| row.stored())
                .collect()
        })
    }

    async fn get(&self, topic: TopicId, ids: Vec<EventId>) -> Result<Vec<StoredEvent>, StoreError> {
        let ids: BTreeSet<EventId> = ids.into_iter().collect();
        self.read(topic, |t| {
            let positions = ids.iter().filter_map(|id| t.positions.get(id));
            positions
                .filter_map(|position| t.rows.get(position))
                .map(Row::stored)
                .collect()
        })
    }

    async fn get_live(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
    ) -> Result<Vec<StoredEvent>, StoreError> {
        let ids: BTreeSet<EventId> = ids.into_iter().collect();
        self.read(topic, |t| {
            let rows = ids.iter().filter_map(|id| t.rows.get(t.positions.get(id)?));
            rows.filter(|row| t.is_live(row)).map(Row::stored).collect()
        })
    }

    async fn missing(&self, topic: TopicId, ids: Vec<EventId>) -> Result<Vec<EventId>, StoreError> {
        self.read_all(|state| {
            let held = state.topics.get(&topic);
            let is_missing = |id: &EventId| held.is_none_or(|t| !t.positions.contains_key(id));
            ids.into_iter().filter(is_missing).collect()
        })
    }

    async fn count(&self, topic: TopicId) -> Result<u64, StoreError> {
        self.read(topic, |t| t.rows.len() as u64)
    }

    async fn stored_topics(&self) -> Result<Vec<TopicId>, StoreError> {
        self.read_all(|state| {
            let held = state.topics.iter().filter(|(_, t)| !t.rows.is_empty());
            held.map(|(id, _)| *id).collect()
        })
    }

    async fn labels(&self, topic: TopicId) -> Result<Vec<SignedEvent>, StoreError> {
        self.read(topic, |t| {
            let rows = t.rows.values().filter(|row| row.event.circle().is_some());
            let latest = rows.filter(|row| t.member(row).needed_until().is_none());
            latest.map(|row| row.event.clone()).collect()
        })
    }

    async fn events_by(
        &self,
        topic: TopicId,
        authors: BTreeSet<AuthorId>,
        after: Option<EventOrder>,
        limit: u32,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        self.read(topic, |t| {
            let events = t.rows.values().map(|row| &row.event);
            let events =
                events.filter(|it| Some(it.order()) > after && authors.contains(&it.author()));
            events.take(limit as usize).cloned().collect()
        })
    }

    async fn transfer(
        &self,
        from: TopicId,
        to: TopicId,
        events: Vec<VerifiedEvent>,
        is_move: bool,
    ) -> Result<(), StoreError> {
        self.write_all(|state| {
            state.revision += 1;
            state.transfer((from, to), events, is_move);
            if let Some(ceiling) = self.ceiling {
                state.keep_to(ceiling, to);
            }
        })
    }

    async fn record_sent(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
        neighbours: u32,
    ) -> Result<(), StoreError> {
        self.write(topic, |t| {
            for id in ids {
                // A broadcast that reached nobody must not overwrite the record of an earlier one.
                if let Some(own) = t.own_mut(&id).filter(|_| neighbours > 0) {
                    own.sent_to = neighbours;
                }
            }
        })
    }

    async fn record_held(
        &self,
        topic: TopicId,
        peer: PeerId,
        ids: Vec<EventId>,
    ) -> Result<Vec<(EventId, PostState)>, StoreError> {
        let now = self.clock.now().unix;
        let grown = self.write(topic, |t| {
            let mut grown = Vec::new();
            for id in ids {
                if let Some(own) = t.own_mut(&id)
                    && own.add_holder(peer, now)
                {
                    grown.push((id, own.state()));
                }
            }
            grown
        })?;
        self.share_receipts(topic, peer, &grown);
        Ok(grown)
    }

    async fn record_synced(
        &self,
        topic: TopicId,
        peer: PeerId,
        written: Range<UnixMs>,
        cut: UnixMs,
    ) -> Result<Vec<(EventId, PostState)>, StoreError> {
        let now = self.clock.now().unix;
        let mut grown = self.write(topic, |t| t.record_synced(peer, written, cut, now))?;
        self.share_receipts(topic, peer, &grown);
        grown.truncate(COMPLETE_SHOWN_MAX);
        Ok(grown)
    }

    async fn receipts(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
        limit: u32,
    ) -> Result<BTreeMap<EventId, Vec<Receipt>>, StoreError> {
        self.read(topic, |t| {
            let of_event = |id: EventId| {
                let holders = t.row(&id)?.own.as_ref()?.holders.iter();
                let receipts = holders.map(|(peer, at)| Receipt {
                    peer: *peer,
                    at: Some(*at),
                });
                Some((id, receipts.take(limit as usize).collect()))
            };
            ids.into_iter().filter_map(of_event).collect()
        })
    }

    async fn unsent(&self, topic: TopicId, limit: u32) -> Result<Vec<StoredEvent>, StoreError> {
        self.read(topic, |t| {
            let unsent = t
                .rows
                .values()
                .filter(|r| r.own.as_ref().is_some_and(|o| o.sent_to == 0) && t.is_live(r));
            unsent.take(limit as usize).map(Row::stored).collect()
        })
    }

    async fn oldest_unconfirmed(
        &self,
        topic: TopicId,
        since: UnixMs,
    ) -> Result<Option<UnixMs>, StoreError> {
        self.read(topic, |t| {
            let oldest = t.rows.values().find(|row| {
                row.own.as_ref().is_some_and(|own| own.holders.is_empty())
                    && row.event.order().at().secs() >= since.secs()
                    && (is_post(row.event.kind()) || row.event.kind() == ENTRY_KIND)
                    && t.is_live(row)
            });
            oldest.map(|row| row.event.order().at())
        })
    }

    async fn own_events(
        &self,
        topic: TopicId,
        query: OwnEvents,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        self.read(topic, |t| {
            let has_lost = |row: &Row| row.event.entry().is_some() && t.member(row).until.is_some();
            let selected = t.rows.values().rev().filter(|row| {
                (row.own.is_some() || query.also.contains(&row.event.id()))
                    && query.written.contains(&row.event.order().at())
                    && (row.event.kind() == SMALL_COPY_KIND) == query.are_small_copies
                    && t.is_live(row)
                    && !has_lost(row)
            });
            let Ok(events) = query.fill(selected.map(|row| Ok::<_, Infallible>(row.event.clone())));
            events
        })
    }

    async fn count_unconfirmed(
        &self,
        topic: TopicId,
        peers: BTreeSet<PeerId>,
        is_meant: for<'event> fn(&'event SignedEvent) -> bool,
    ) -> Result<u64, StoreError> {
        let query = OwnEvents {
            written: UnixMs(0)..UnixMs(u64::MAX),
            also: BTreeSet::new(),
            are_small_copies: false,
            bytes_max: usize::MAX,
        };
        let events = self.own_events(topic, query).await?.into_iter();
        let ids = events.filter(is_meant).map(|event| event.id()).collect();
        let receipts = self.receipts(topic, ids, u32::MAX).await?.into_values();
        let unconfirmed = receipts.filter(|all| all.iter().all(|it| !peers.contains(&it.peer)));
        Ok(unconfirmed.count() as u64)
    }

    async fn small_copies(
        &self,
        topic: TopicId,
        post: &SignedEvent,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        self.read(topic, |t| {
            let copies = t.rows.values().map(|row| &row.event).filter(|event| {
                event.kind() == SMALL_COPY_KIND
                    && event.author() == post.author()
                    && event.order().at() == post.order().at()
            });
            copies.take(POST_FILES_MAX).cloned().collect()
        })
    }

    async fn pointers(
        &self,
        topic: TopicId,
        posts: Vec<(EventOrder, AuthorId)>,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        self.read(topic, |t| {
            let mut pointers = Vec::new();
            for (post, author) in posts {
                let rows = t.rows.values().filter(|row| {
                    row.event.kind() == SMALL_COPY_KIND
                        && row.event.content().is_empty()
                        && row.event.author() == author
                        && row.event.order().at() == Pointer::time_for(post)
                        && t.is_live(row)
                });
                pointers.extend(rows.take(POST_POINTERS_MAX).map(|row| row.event.clone()));
            }
            pointers
        })
    }

    async fn newest_received(
        &self,
        topic: TopicId,
        limit: u32,
    ) -> Result<Vec<EventId>, StoreError> {
        self.read(topic, |t| {
            let newest = t.rows.values().rev().take(RECEIVED_SEARCHED_MAX as usize);
            let received = newest.filter(|row| row.own.is_none() && !row.event.is_statement());
            let ids = received.map(|row| row.event.id());
            ids.take(limit as usize).collect()
        })
    }

    async fn dated_ahead(
        &self,
        topic: TopicId,
        now: UnixMs,
        limit: u32,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        self.read(topic, |t| t.dated_ahead(now, limit).cloned().collect())
    }

    async fn withdraw(&self, topic: TopicId, events: Vec<SignedEvent>) -> Result<(), StoreError> {
        let orders = Vec::from_iter(events.iter().map(SignedEvent::order));
        self.write(topic, |t| t.remove(&orders))
    }

    async fn horizon(&self, topic: TopicId) -> Result<watch::Receiver<UnixMs>, StoreError> {
        let mut state = self.state();
        if state.is_closed {
            Err(StoreError::Closed)
        } else {
            Ok(state.topics.entry(topic).or_default().horizon.subscribe())
        }
    }

    async fn set_limits(
        &self,
        topic: TopicId,
        limits: Limits,
    ) -> Result<watch::Receiver<bool>, StoreError> {
        let current_bytes = match self.ceiling {
            Some(_) => self.read(topic, |t| t.sizes().current_bytes)?,
            None => 0,
        };
        let (sender, is_full) = watch::channel(limits.is_full(self.ceiling, current_bytes));
        self.state().limits.insert(topic, (limits, sender));
        Ok(is_full)
    }

    async fn sync_summary(
        &self,
        topic: TopicId,
        cut: UnixMs,
        since: UnixMs,
    ) -> Result<SetSummary, StoreError> {
        self.read_set(topic, |set| set.summary(cut, since))
    }

    async fn reconcile(
        &self,
        topic: TopicId,
        since: UnixMs,
        answer: Option<Vec<u8>>,
    ) -> Result<Step, ReconcileError> {
        let step = self.read_set(topic, |set| set.step(since, answer.as_deref()))?;
        Ok(step?)
    }

    async fn reconcile_answer(
        &self,
        topic: TopicId,
        since: UnixMs,
        message: Vec<u8>,
    ) -> Result<Vec<u8>, ReconcileError> {
        let answer = self.read_set(topic, |set| set.respond(since, &message))?;
        Ok(answer?)
    }
}

impl MemoryStore {
    fn read_set<T>(
        &self,
        topic: TopicId,
        read: impl FnOnce(&SyncSet) -> T,
    ) -> Result<T, StoreError> {
        let mut state = self.state();
        if state.is_closed {
            return Err(StoreError::Closed);
        }
        match state.topics.get_mut(&topic) {
            Some(topic) => Ok(read(topic.sync_set())),
            None => Ok(read(&SyncSet::default())),
        }
    }
}

impl Topic {
    /// See [`crate::EventLog::get_live`].
    pub(super) fn is_live(&self, row: &Row) -> bool {
        let is_deleted = || {
            let dates = self.index.deletions_of(row.event.id(), row.event.author());
            is_deletable(row.event.kind(), row.alone.is_keyed())
                && dates.iter().any(|at| *at >= row.event.order().at())
        };
        let until = self.member(row).until;
        !row.event.is_erased()
            && until.is_none_or(|until| until > self.now && !(row.own.is_some() && is_deleted()))
    }

    pub(super) fn horizon(&self) -> UnixMs {
        *self.horizon.borrow()
    }

    pub(super) fn record_synced(
        &mut self,
        peer: PeerId,
        written: Range<UnixMs>,
        cut: UnixMs,
        now: UnixMs,
    ) -> Vec<(EventId, PostState)> {
        let index = &self.index;
        let own = self.rows.iter_mut().rev().filter(|(order, row)| {
            row.own.is_some()
                && written.contains(&order.at())
                && index.member(row).until.is_none_or(|until| until > cut)
        });
        let own = own.filter_map(|(order, row)| Some((order.id, row.own.as_mut()?)));
        let mut grown = Vec::new();
        for (id, own) in own {
            if own.add_holder(peer, now) {
                grown.push((id, own.state()));
            }
        }
        grown
    }
}
