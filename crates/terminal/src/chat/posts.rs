//! Prints a chat's posts: the history, new posts, the user's own, and later changes to them.
//!
//! Decides their order, and prints the date where the day changes. Must never show a post twice.

use std::time::Duration;

use kukuri_application::{
    ports::PostState,
    views::{DeliveryView, PostView, TopicView},
};
use kukuri_domain::{EventId, SignedEvent, UnixMs};
use kukuri_node::{Failure, client::ReadQuery};
use tokio::time::Instant;

use super::{Chat, shown::Change};
use crate::{delivery::Delivery, language::say, quoting::argument, references::learn, render};

/// The number of stored posts that the chat shows when it starts.
pub(super) const HISTORY_SHOWN: u32 = 200;

/// The time for which changes to posts are collected before they are printed. One sync can bring
/// several changes to the same post.
const CHANGES: Duration = Duration::from_millis(250);

/// The delay before shown posts are marked as read, so that many of them cost one write.
const MARK_READ_AFTER: Duration = Duration::from_millis(500);

/// The most changes that are printed one by one. The rest are only counted.
const CHANGES_TOLD_MAX: usize = 10;

/// A post that is older than this when it arrives counts as history, and is sorted before it is
/// shown.
const LATE_MS: u64 = 10_000;

impl Chat {
    /// Shows the newest stored posts.
    ///
    /// If the user has only just joined, the first sync may still bring more posts. So these wait
    /// in `arrivals`, which sorts them together with the rest.
    pub(super) async fn show_history(&mut self, is_newcomer: bool) -> Result<(), Failure> {
        let query = ReadQuery::newest(&self.topic, HISTORY_SHOWN);
        let page = self.client.read(&query).await?;
        if let Some(remark) = render::begin_of(&page, HISTORY_SHOWN) {
            self.remark(&remark);
        }
        if is_newcomer {
            if let Some(warning) = self.render.missing_messages(&page.topic) {
                self.remark(&warning);
            }
            for post in page.posts {
                self.arrivals.add(post, Instant::now());
            }
            return Ok(());
        }
        if !page.earlier.is_empty() {
            self.remark(&render::earlier_posts(page.earlier.len()));
            self.show_page(&page.earlier).await?;
            self.remark(&render::newest_posts());
            // Make `/older` continue from the page of newest posts, not from the earlier posts
            // above it.
            self.oldest = None;
        }
        self.show_newest(page.posts, Some(&page.topic)).await
    }

    /// Reads the newest posts again after the chat has missed some of the node's events. Shows the
    /// new ones, and records changes to those that are already on the screen.
    pub(super) async fn catch_up(&mut self) -> Result<(), Failure> {
        let query = ReadQuery::newest(&self.topic, HISTORY_SHOWN);
        let posts = self.client.read(&query).await?.posts;
        for post in &posts {
            self.record_change(post.event.id());
            self.record_state(post.event.id(), post.state).await;
        }
        self.show_newest(posts, None).await
    }

    /// Shows a page of the newest posts, oldest first. If `topic` is given, it also warns at the
    /// point where messages may be missing because the topic was recreated.
    async fn show_newest(
        &mut self,
        mut posts: Vec<PostView>,
        topic: Option<&TopicView>,
    ) -> Result<(), Failure> {
        posts.reverse();
        if posts.len() >= HISTORY_SHOWN as usize
            && let Some(first) = posts.first()
        {
            self.arrivals.page_begins(first.event.order());
        }
        let gap = topic.and_then(|topic| self.render.gap_in(topic, &posts, HISTORY_SHOWN));
        let Some((above, warning)) = gap else {
            return self.show_page(&posts).await;
        };
        self.show_page(&posts[..above]).await?;
        self.remark(&warning);
        self.show_page(&posts[above..]).await
    }

    pub(super) async fn show_page(&mut self, posts: &[PostView]) -> Result<(), Failure> {
        learn(&self.client, &self.topic, posts, &mut self.render).await?;
        for post in posts {
            self.show_post(post);
        }
        Ok(())
    }

    /// Shows the posts that have arrived, with the reactions that came since.
    pub(super) async fn show_arrivals(&mut self) -> Result<(), Failure> {
        let due = self.arrivals.take(Instant::now());
        if due.older > 0 {
            let posts = render::counted::older_posts(due.older);
            self.remark(&if self.has_commands {
                say!(
                    "{posts} came as well; /older shows them",
                    "{posts}も届きました。/older で表示します",
                    posts = posts
                )
            } else {
                say!(
                    "{posts} came as well: kukuri read {topic}",
                    "{posts}も届きました: kukuri read {topic}",
                    posts = posts,
                    topic = argument(&self.topic.name)
                )
            });
        }
        let mut posts = due.posts;
        if posts.is_empty() {
            return Ok(());
        }
        let ids = posts.iter().map(|post| post.event.id()).collect();
        // If the read fails, for example because the user has left the topic, show the posts as
        // they arrived.
        let now = self
            .client
            .posts(&self.topic, ids)
            .await
            .unwrap_or_default();
        for post in &mut posts {
            let id = post.event.id();
            if let Some(now) = now.iter().find(|now| now.event.id() == id) {
                post.clone_from(now);
            }
        }
        self.show_page(&posts).await
    }

    pub(super) fn record_change(&mut self, id: EventId) {
        if self.has_commands && self.shown.holds(id) {
            self.changed.insert(id);
            self.changed_at
                .get_or_insert_with(|| Instant::now() + CHANGES);
        }
    }

    /// Prints a line for each post on the screen that has since been edited, deleted or hidden, or
    /// whose reactions have changed.
    pub(super) async fn show_changes(&mut self) -> Result<(), Failure> {
        self.changed_at = None;
        let ids: Vec<EventId> = std::mem::take(&mut self.changed).into_iter().collect();
        let mut posts = self.client.posts(&self.topic, ids).await?;
        posts.sort_by_key(|post| post.event.order());
        let shown = &mut self.shown;
        let mut changes: Vec<(&PostView, Change)> = Vec::new();
        for post in &posts {
            changes.extend(shown.changed(post).into_iter().map(|change| (post, change)));
        }
        for (post, change) in changes.iter().take(CHANGES_TOLD_MAX) {
            let line = match change {
                Change::Reactions => self.render.reactions_changed(post, self.output.columns()),
                Change::Text => self.render.edited_since(post, self.output.columns()),
                Change::Hidden => self.render.hidden_since(post, self.output.columns()),
                Change::Deleted => self.render.deleted_since(post),
            };
            self.output.print(&line);
            if matches!(change, Change::Text) && self.output.is_terminal() {
                self.mark_read_at
                    .get_or_insert_with(|| Instant::now() + MARK_READ_AFTER);
            }
        }
        if let rest @ 1.. = changes.len().saturating_sub(CHANGES_TOLD_MAX) {
            let posts = render::counted::other_posts(rest as u64);
            self.remark(&say!(
                "{posts} changed as well: kukuri read {topic}",
                "{posts}も変わりました: kukuri read {topic}",
                posts = posts,
                topic = argument(&self.topic.name)
            ));
        }
        Ok(())
    }

    pub(super) fn is_late(&self, event: &SignedEvent) -> bool {
        let at = event.order().at();
        at < self.began_at || at.0 + LATE_MS < self.client.now().0
    }

    pub(super) fn show_post(&mut self, post: &PostView) {
        self.show_first_messages_before(Some(post.event.order().at()));
        if self.begin_post(post) && !self.first_messages.has_printed(post) {
            let lines = self.render.post(post, post.delivery, self.output.columns());
            self.output.print(&lines);
        }
    }

    pub(super) fn show_own(&mut self, post: PostView) {
        let state = post.state;
        let people = post.delivery.unwrap_or_default();
        self.render.seen.add(&post);
        if self.begin_post(&post) {
            let lines = self.render.post(&post, Some(people), self.output.columns());
            self.output
                .print_replaceable(name_of(post.event.id()), &lines);
        }
        let delivery = Delivery {
            state,
            people,
            has_mailbox: self.mailbox.is_on,
        };
        self.own.add(post.event, delivery);
    }

    /// Records a post as shown, and prints the date above it if the day has changed. Returns
    /// `false` if the post has been shown before.
    fn begin_post(&mut self, post: &PostView) -> bool {
        if !self.shown.add(post) {
            return false;
        }
        self.timer.add_post(post);
        if self.output.is_terminal() {
            self.mark_read_at
                .get_or_insert_with(|| Instant::now() + MARK_READ_AFTER);
        }
        let event = &post.event;
        self.begin_day(event.order().at());
        self.newest = self.newest.max(Some(event.order()));
        self.oldest = self.oldest.map_or(Some(event.order()), |oldest| {
            Some(oldest.min(event.order()))
        });
        true
    }

    /// Prints the day of a message that is about to be shown, unless the one before it has the same day.
    pub(super) fn begin_day(&mut self, at: UnixMs) {
        let before = self.last_at.replace(at);
        let columns = self.output.columns();
        if let Some(day) = self.render.day(at, before, self.client.now(), columns) {
            self.output.print(&day);
        }
    }

    pub(super) fn show_later_state(&self, event: &SignedEvent, people: DeliveryView) {
        if event.has_expired(self.client.now()) {
            return;
        }
        let line = self
            .render
            .later_state(event, people, self.output.columns());
        self.output.print(&line);
    }

    /// Tracks the delivery of `id`, an edit or a deletion of `post`, and tells the user if it has
    /// to wait.
    pub(super) async fn follow_change(&mut self, id: EventId, post: EventId, state: PostState) {
        let delivery = Delivery::of(&self.client, &self.topic, id, state, self.mailbox.is_on).await;
        if self.own.record_change(id, post, delivery) {
            self.remark(&say!(
                "your change to {id}: {state}",
                "{id} への変更: {state}",
                id = post.short(),
                state = delivery.sentence()
            ));
        }
    }

    pub(super) async fn record_state(&mut self, id: EventId, state: PostState) {
        if let Some(post) = self.own.changed_post(id) {
            return self.follow_change(id, post, state).await;
        }
        let Some(event) = self.own.event(id).cloned() else {
            return;
        };
        let delivery = Delivery::of(&self.client, &self.topic, id, state, self.mailbox.is_on).await;
        let mut post = PostView::bare(event, self.client.now(), state);
        self.community.mark_own(&mut post);
        let lines = self
            .render
            .post(&post, Some(delivery.people), self.output.columns());
        let is_shown = self.output.replace(name_of(id), &lines);
        self.own.record(id, delivery, is_shown, Instant::now());
    }
}

/// Returns the key by which the screen finds a post's lines in order to replace them.
fn name_of(id: EventId) -> u64 {
    let mut bytes = [0; 8];
    bytes.copy_from_slice(&id.0[..8]);
    u64::from_be_bytes(bytes)
}
