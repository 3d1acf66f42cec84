//! The fake's read marks and late posts.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    ops::Bound,
};

use kukuri_domain::{AuthorId, DeviceId, EventId, EventOrder, TopicId, UnixMs, event::is_post};

use super::{MemoryStore, Row, State, Topic};
use crate::{LISTED_POSTS_MAX, LISTED_POSTS_MIN, Reading};

/// How far a topic was read.
#[derive(Clone, Default)]
pub(super) struct Marks {
    pub(super) up_to: Option<EventOrder>,
    pub(super) readings: BTreeMap<Option<DeviceId>, Reading>,
    pub(super) history_end: UnixMs,
    /// May name posts that were deleted or removed since.
    pub(super) late: BTreeSet<EventOrder>,
    /// The events of the write that is under way.
    pub(super) arrived: Vec<EventOrder>,
}

impl MemoryStore {
    /// Records that the book has joined a topic, which ends the topic's history.
    pub(in crate::testing) fn record_joined(&self, topic: TopicId, at: UnixMs) {
        let mut state = self.state();
        state.topics.entry(topic).or_default().end_history(at);
    }
}

impl Topic {
    pub(super) fn end_history(&mut self, at: UnixMs) {
        self.marks.history_end = self.marks.history_end.max(at);
    }

    pub(super) fn is_late(&self, row: &Row) -> bool {
        self.marks.late.contains(&row.event.order())
    }

    /// Moves the mark back from own posts that are dated ahead, and returns it.
    pub(super) fn trusted_mark(&mut self) -> Option<EventOrder> {
        let mark = self.marks.up_to?;
        if mark.at().is_ahead_of(self.now) {
            let posts = self.rows.range(..=mark).rev();
            let mut posts = posts.filter(|(_, row)| is_post(row.event.kind()));
            let stays = posts.find(|(it, row)| row.own.is_none() || !it.at().is_ahead_of(self.now));
            self.marks.up_to = stays.map(|(order, _)| *order);
        }
        self.marks.up_to
    }

    /// The posts that a mark passes on its way from one position to another, oldest first.
    fn passed(&self, from: Option<EventOrder>, to: EventOrder) -> Vec<EventOrder> {
        let after = from.map_or(Bound::Unbounded, Bound::Excluded);
        let rows = self.rows.range((after, Bound::Unbounded));
        let rows = rows.take_while(|(order, _)| **order <= to);
        let posts = rows.filter(|(_, row)| is_post(row.event.kind()));
        posts.map(|(order, _)| *order).collect()
    }
}

impl State {
    /// Makes the posts late that have just arrived behind a read mark.
    pub(super) fn record_arrivals(&mut self) {
        let mut behind = Vec::new();
        for (id, topic) in &mut self.topics {
            let mut arrived = mem::take(&mut topic.marks.arrived);
            arrived.retain(|order| Some(*order) <= topic.marks.up_to);
            if !arrived.is_empty() {
                behind.push((*id, arrived));
            }
        }
        for (topic, posts) in behind {
            self.add_late(topic, posts);
        }
    }

    fn history_end(&self, id: TopicId) -> Option<UnixMs> {
        let ends = [Some(&id), self.plains.get(&id)].into_iter().flatten();
        let ends = ends.filter_map(|id| Some(self.topics.get(id)?.marks.history_end));
        ends.filter(|end| !end.is_ahead_of(self.now)).max()
    }

    fn add_late(&mut self, id: TopicId, posts: Vec<EventOrder>) {
        let history_end = self.history_end(id);
        let topic = self.topics.entry(id).or_default();
        for order in posts {
            let is_of_others = topic.rows.get(&order).is_some_and(|row| {
                let author = row.event.author();
                is_post(row.event.kind())
                    && row.own.is_none()
                    && Some(author) != self.user
                    && !self.muted.contains(&author)
            });
            let is_read = topic.marks.readings.values().any(|it| it.lists(order.id));
            if is_of_others && !is_read && Some(order.at()) >= history_end {
                topic.marks.late.insert(order);
            }
        }
    }

    pub(super) fn mark_read(&mut self, id: TopicId, up_to: EventOrder, seen: Option<Vec<EventId>>) {
        let history_end = self.history_end(id);
        let topic = self.topics.entry(id).or_default();
        topic.now = self.now;
        let earlier = topic.trusted_mark();
        let is_seen = |post: &EventOrder| seen.as_ref().is_none_or(|seen| seen.contains(&post.id));
        let mut read = Vec::from_iter(topic.marks.late.extract_if(..=up_to, is_seen));
        read.extend(topic.passed(earlier, up_to));
        let author = |post: &EventOrder| Some(topic.rows.get(post)?.event.author());
        read.retain(|post| author(post) != self.user);
        if let Some(behind) = earlier.min(Some(up_to)) {
            let room = LISTED_POSTS_MIN.saturating_sub(read.len());
            let mut history = topic.passed(None, behind);
            history.drain(..history.len().saturating_sub(room));
            history.retain(|post| {
                let is_listed = topic.marks.readings.values().any(|it| it.lists(post.id));
                let is_of_others = author(post) != self.user;
                Some(post.at()) < history_end && is_of_others && is_seen(post) && !is_listed
            });
            read.splice(..0, history);
        }
        let read = &read[read.len().saturating_sub(LISTED_POSTS_MAX + 1)..];
        topic.marks.up_to = earlier.max(Some(up_to));
        if let Some(mark) = topic.trusted_mark() {
            let own = topic.marks.readings.entry(None);
            let own = own.or_insert_with(|| Reading::first(earlier, mark));
            own.record(mark, read);
        }
    }

    pub(super) fn merge_reading(
        &mut self,
        id: TopicId,
        device: Option<DeviceId>,
        reading: Reading,
    ) {
        let topic = self.topics.entry(id).or_default();
        topic.now = self.now;
        let ours = topic.trusted_mark();
        let earlier = device.and_then(|_| topic.marks.readings.get(&device));
        let missed_before = reading.missed_before(earlier, ours, self.now);
        let missed_before = missed_before.unwrap_or_default();
        topic.end_history(missed_before);
        let late = &mut topic.marks.late;
        late.retain(|post| post.at() >= missed_before && !reading.lists(post.id));
        let theirs = reading.mark(self.now);
        let mut passed = theirs.map_or(Vec::new(), |theirs| topic.passed(ours, theirs));
        passed.retain(|post| post.at() >= missed_before);
        topic.marks.up_to = ours.max(theirs);
        if device.is_some() {
            topic.marks.readings.insert(device, reading);
        }
        self.add_late(id, passed);
    }

    pub(super) fn forget_late_posts_of(&mut self, author: AuthorId) {
        for Topic { marks, rows, .. } in self.topics.values_mut() {
            let is_theirs = |row: &Row| row.event.author() == author;
            marks
                .late
                .retain(|post| !rows.get(post).is_some_and(is_theirs));
        }
    }
}
