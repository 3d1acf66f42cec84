//! The fake's quota. It measures a topic anew after every commit.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    AuthorId, EventOrder, SignedEvent, TopicId, UnixMs,
    event::{Meaning, is_post},
};

use super::{Row, State, Topic};
use crate::{AuthorBehind, FileKey, TopicSummary, horizon_max, kept_bytes, spared_authors};

/// The approximate overhead of an event beside its texts.
const ROW_BYTES: u64 = 512;

pub(super) fn bytes_of(event: &SignedEvent) -> u64 {
    let tags = event.tags().flatten();
    let tags: usize = tags.map(|text| text.len()).sum();
    ROW_BYTES + (tags + event.content().len()) as u64
}

impl State {
    /// Returns whether a topic is still flooded after everything removable has been removed.
    pub(super) fn is_flooded(&mut self, ceiling: Option<u64>, id: TopicId) -> bool {
        let (Some(ceiling), Some(&(limits, _))) = (ceiling, self.limits.get(&id)) else {
            return false;
        };
        let is_flooded =
            |topic: &Topic| limits.is_flooded(Some(ceiling), topic.sizes().recent_bytes());
        if !self.topics.get(&id).is_some_and(is_flooded) {
            return false;
        }
        self.keep_to(ceiling, id);
        self.topics.get(&id).is_some_and(is_flooded)
    }

    pub(super) fn is_full(&self, id: TopicId) -> bool {
        let limits = self.limits.get(&id);
        limits.is_some_and(|(_, is_full)| *is_full.borrow())
    }

    pub(super) fn record_full(&self, ceiling: u64, id: TopicId) {
        if let (Some(topic), Some((limits, sender))) = (self.topics.get(&id), self.limits.get(&id))
        {
            let is_full = limits.is_full(Some(ceiling), topic.sizes().current_bytes);
            sender.send_if_modified(|was| std::mem::replace(was, is_full) != is_full);
        }
    }

    /// Keeps a topic to the quota.
    pub(super) fn keep_to(&mut self, ceiling: u64, id: TopicId) {
        let (Some(user), Some(topic)) = (self.user, self.topics.get(&id)) else {
            return;
        };
        if topic.sizes().recent_bytes() <= ceiling {
            return;
        }
        let horizon = topic.next_horizon(ceiling);
        let spared = self.spared(topic, horizon, user, ceiling);
        let goes = |row: &&Row| {
            let member = topic.member(row);
            let is_spared = || spared.contains(&row.event.author()) || self.stays(id, row, user);
            member.is_behind(horizon) && (member.is_keyed() || !is_spared())
        };
        let gone = topic.rows.values().filter(goes);
        let gone: Vec<EventOrder> = gone.map(|row| row.event.order()).collect();
        let topic = self.topics.entry(id).or_default();
        topic.horizon.send_replace(horizon);
        topic.remove(&gone);
    }

    fn spared(
        &self,
        topic: &Topic,
        horizon: UnixMs,
        user: AuthorId,
        ceiling: u64,
    ) -> BTreeSet<AuthorId> {
        if topic.is_private {
            return BTreeSet::new();
        }
        let mut sums: BTreeMap<AuthorId, u64> = BTreeMap::new();
        for row in topic.rows.values() {
            if row.event.order().at() < horizon && !row.alone.is_keyed() {
                *sums.entry(row.event.author()).or_default() += row.bytes;
            }
        }
        sums.retain(|author, _| !self.muted.contains(author));
        let authors = sums.into_iter().map(|(author, bytes)| AuthorBehind {
            author,
            bytes,
            first_seen: topic.first_seen.get(&author).copied(),
        });
        spared_authors(authors.collect(), user, ceiling)
    }

    /// Returns whether an event stays behind the horizon even if its author is not spared.
    fn stays(&self, id: TopicId, row: &Row, user: AuthorId) -> bool {
        let topic = &self.topics[&id];
        let author = row.event.author();
        let post = match row.event.meaning() {
            Meaning::Edit { target, .. } => topic.row(&target),
            _ => Some(row),
        };
        let is_kept = |file| {
            let plain = self.plains.get(&id).copied().unwrap_or(id);
            let record = self.files.get(&FileKey { topic: plain, file });
            (topic.is_private && author == user) || record.is_some_and(|record| record.is_kept)
        };
        let has_kept_file = post.is_some_and(|post| {
            is_post(post.event.kind())
                && post.event.author() == author
                && post.files.iter().any(|(_, file)| is_kept(*file))
                && topic.deleted_at(post.event.id(), author).is_none()
        });
        let is_unsent = row.own.as_ref().is_some_and(|own| own.sent_to == 0);
        is_unsent || has_kept_file || topic.is_bookmarked(row)
    }
}

impl Topic {
    /// A summary that has only the sizes.
    pub(super) fn sizes(&self) -> TopicSummary {
        let mut sizes = TopicSummary::default();
        let horizon = self.horizon();
        for row in self.rows.values() {
            let bytes = row.bytes;
            sizes.bytes += bytes;
            if !row.alone.is_keyed() {
                sizes.spared_bytes += bytes * u64::from(row.event.order().at() < horizon);
            } else if self.member(row).needed_until().is_none() {
                sizes.current_bytes += bytes;
            }
        }
        sizes
    }

    /// The earliest horizon that leaves no more recent events than a full topic keeps.
    fn next_horizon(&self, ceiling: u64) -> UnixMs {
        let mut bytes = self.sizes().recent_bytes();
        let mut horizon = self.horizon();
        let recent = self.rows.values().filter_map(|row| {
            let member = self.member(row);
            let until = member.needed_until()?;
            (member.is_keyed() || until >= horizon).then_some((until, row.bytes))
        });
        let mut recent = Vec::from_iter(recent);
        recent.sort();
        for (until, size) in recent {
            if bytes <= kept_bytes(ceiling) || until >= horizon_max(self.now) {
                break;
            }
            bytes -= size;
            horizon = horizon.max(UnixMs(until.0 + 1));
        }
        horizon
    }

    pub(super) fn remove(&mut self, gone: &[EventOrder]) {
        let mut authors = BTreeSet::new();
        for order in gone {
            authors.extend(self.rows.remove(order).map(|row| row.event.author()));
            self.positions.remove(&order.id);
            self.queue.remove(&order.id);
        }
        self.reindex();
        for Row { event, .. } in self.rows.values() {
            if is_post(event.kind()) || event.slot().is_some() {
                authors.remove(&event.author());
            }
        }
        self.first_seen
            .retain(|author, _| !authors.contains(author));
    }
}
