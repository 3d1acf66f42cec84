//! The requests that show which members of private topics are online, and that tell them when the user types or reads.
//!
//! A *read mark* tells an author that the user has read all their posts and edits up to a time. A *late* post is one
//! that arrived after the user had read past its position. It is still unread, so no read mark may cover it.

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use kukuri_domain::{EventId, EventOrder, TopicRef, wire::ReadMark};

use crate::{
    Failure,
    engine::TopicHandle,
    ports::{Page, StoredPost},
    use_cases::{
        context::{PAGE_POSTS_MAX, Running, Stored},
        lookup::rosters::group_of,
    },
    views::PresenceView,
};

/// The number of posts, back from the read position, whose authors get a read mark.
///
/// The authors of older posts were told earlier, or are skipped.
const READ_POSTS: u32 = 100;

impl Running {
    pub(crate) async fn show_presence(&self) -> Result<PresenceView, Failure> {
        Ok(self.engine.presence().view().await?)
    }

    pub(crate) async fn set_typing(
        &self,
        topic: &TopicRef,
        is_typing: bool,
    ) -> Result<(), Failure> {
        group_of(&self.resolve_handle(topic).await?)?.set_typing(is_typing);
        Ok(())
    }

    /// Sets whether the members are told when the user types.
    pub(crate) async fn share_typing(&self, is_on: bool) -> Result<(), Failure> {
        Ok(self.engine.presence().set_shares_typing(is_on).await?)
    }

    pub(crate) async fn set_active(&self, is_active: bool) -> Result<(), Failure> {
        self.engine.presence().set_active(is_active);
        Ok(())
    }

    /// Sets whether the members are told what the user has read.
    pub(crate) async fn share_reading(&self, is_on: bool) -> Result<(), Failure> {
        Ok(self.engine.presence().set_shares_reading(is_on).await?)
    }

    /// Lists the unread posts that arrived late in a private topic, oldest first. Public topics share no read marks.
    pub(crate) async fn list_late_private_posts(
        &self,
        topic: &TopicHandle,
    ) -> Result<Vec<StoredPost>, Failure> {
        if topic.group().is_none() {
            return Ok(Vec::new());
        }
        let Stored { store, profile, .. } = &self.stored;
        Ok(store
            .late_posts(topic.keys().id, PAGE_POSTS_MAX, profile.author)
            .await?)
    }

    /// Tells the members of a private topic that the user has read it on this device, as far as `up_to`.
    ///
    /// `were_late` lists the posts that were late and unread until now. What was read on another of the user's devices
    /// must never be shared from here, because that device has its own setting for sharing.
    ///
    /// `seen` lists the posts that were on the screen, or is `None` for all. Only their edits count as read.
    pub(crate) async fn share_read_marks(
        &self,
        topic: &TopicHandle,
        up_to: EventOrder,
        were_late: Vec<StoredPost>,
        seen: Option<&[EventId]>,
    ) -> Result<(), Failure> {
        let Some(group) = topic.group() else {
            return Ok(());
        };
        let reader = self.stored.profile.author;
        // Use the greatest id as the bound, so that the page includes the post at `up_to` itself.
        let id = EventId([u8::MAX; 32]);
        let page = Page {
            before: Some(EventOrder { id, ..up_to }),
            ..Page::newest(READ_POSTS)
        };
        let mut posts = self
            .stored
            .store
            .posts(topic.keys().id, page, reader)
            .await?;
        posts.extend(
            were_late
                .into_iter()
                .filter(|post| post.event.order() <= up_to),
        );
        // A mark covers all earlier posts of its author, so it must not pass that author's first unread post.
        let late = self.list_late_private_posts(topic).await?;
        let mut first_unread = BTreeMap::new();
        for post in &late {
            first_unread
                .entry(post.event.author())
                .or_insert(post.event.order().at());
        }
        // If the list of late posts was cut at a full page, any author may have more after its end.
        let beyond = late
            .get(PAGE_POSTS_MAX as usize - 1)
            .map(|last| last.event.order().at());
        let mark = |post: &StoredPost, until| ReadMark {
            reader,
            author: post.event.author(),
            until,
        };
        let mut edits: Vec<ReadMark> = Vec::new();
        for post in &posts {
            let is_seen = seen.is_none_or(|seen| seen.contains(&post.event.id()));
            let edit = post.edited.as_ref().filter(|_| is_seen);
            edits.extend(edit.map(|edit| mark(post, edit.at)));
        }
        if !edits.is_empty() {
            // An edit can be later than posts after `up_to`, which are unread.
            let store = &self.stored.store;
            let from = EventOrder { id, ..up_to };
            let later = store.posts_from(topic.keys().id, from, READ_POSTS, reader);
            let later = later.await?;
            let cut = later.get(READ_POSTS as usize - 1);
            edits.retain(|edit| {
                let next = later.iter().find(|it| it.event.author() == edit.author);
                next.or(cut)
                    .is_none_or(|it| edit.until < it.event.order().at())
            });
        }
        let marks = posts.iter().map(|post| mark(post, post.event.order().at()));
        let marks = marks.chain(edits);
        let is_true = |mark: &ReadMark| {
            let unread = first_unread.get(&mark.author).copied().or(beyond);
            unread.is_none_or(|unread| mark.until < unread)
        };
        group.share_read_marks(marks.filter(is_true).collect());
        Ok(())
    }
}
