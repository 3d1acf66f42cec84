//! Finds the posts that have missed the timer: they never expire, although the topic had a timer when they were
//! written.
//!
//! That happens if the writer's device was offline while the timer was set. Every reader marks
//! such a post, and its writer is told so that they can delete it. Must never make the post expire.

use std::collections::BTreeSet;

use kukuri_domain::{
    EntryKey, EventId, TopicId, UnixMs,
    timer::{TIMER_KEY, Timer},
};

use crate::{
    Failure,
    ports::{Page, StoredEntry},
    use_cases::context::Stored,
    views::PostView,
};

/// The number of the latest changes of a timer that are read. A post from before all of them is not marked.
const CHANGES_MAX: u32 = 100;

/// The number of the user's latest posts that are checked when the user is told that the timer has changed.
const OWN_POSTS_MAX: u32 = 100;

impl Stored {
    /// Sets `has_missed_timer` in posts of `topic`, and of the earlier topics that it has replaced. Each post is judged
    /// by the timer of the topic in which it is stored.
    pub(crate) async fn mark_missed_timers(
        &self,
        topic: TopicId,
        posts: &mut [&mut PostView],
    ) -> Result<(), Failure> {
        let holder = |post: &PostView| post.earlier_topic_id.unwrap_or(topic);
        let mut lasting = Vec::from_iter(posts.iter_mut().filter(|post| {
            // When an owner recreates a topic, their node posts a warning in the old one. That post is meant to stay.
            post.expires_at.is_none()
                && post.deleted_at.is_none()
                && !Self::is_move_warning(post.text())
        }));
        for topic in BTreeSet::from_iter(lasting.iter().map(|post| holder(post))) {
            let changes = self.list_timer_changes(topic).await?;
            for post in lasting.iter_mut().filter(|post| holder(post) == topic) {
                post.has_missed_timer = was_on(&changes, post.event.order().at());
            }
        }
        Ok(())
    }

    /// Those of the user's latest posts in a topic that have missed the timer, newest first.
    pub(super) async fn list_missed_posts(&self, topic: TopicId) -> Result<Vec<EventId>, Failure> {
        let me = self.profile.author;
        let page = Page {
            author: Some(me),
            ..Page::newest(OWN_POSTS_MAX)
        };
        let own = self.store.posts(topic, page, me).await?;
        let mut own = Vec::from_iter(own.into_iter().map(PostView::from));
        self.mark_missed_timers(topic, &mut Vec::from_iter(&mut own))
            .await?;
        own.retain(|post| post.has_missed_timer);
        Ok(own.iter().map(|post| post.event.id()).collect())
    }

    /// The writes to a topic's timer, the latest first. Those of a public topic do not count.
    async fn list_timer_changes(&self, topic: TopicId) -> Result<Vec<StoredEntry>, Failure> {
        let key = EntryKey::new(TIMER_KEY).map_err(Failure::unexpected)?;
        let mut changes = self.store.entry_writes(topic, key, CHANGES_MAX).await?;
        if !changes.is_empty() {
            let private = self.book.private_names().await?;
            if private.iter().all(|(id, _)| *id != topic) {
                changes.clear();
            }
        }
        Ok(changes)
    }
}

/// Whether the timer was on at a time. The latest of the `changes` before that time decides. If it changed in that very
/// millisecond, it counts as off.
fn was_on(changes: &[StoredEntry], at: UnixMs) -> bool {
    let decides = |change: &StoredEntry| {
        let entry = change.event.entry()?;
        let changed_at = entry.rank.clock.at();
        match Timer::from_entry(&entry) {
            Some(_) => (changed_at < at).then_some(true),
            // This write switched the timer off. Its author's clock may be ahead, so use the time of its arrival if
            // that is earlier.
            None => (changed_at.min(change.received_at) <= at).then_some(false),
        }
    };
    changes.iter().find_map(decides).unwrap_or(false)
}
