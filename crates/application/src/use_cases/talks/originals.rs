//! Deletes the original of a post when the user has deleted its copy.
//!
//! Two direct messages (*talks*) merge if both people have asked at once, and so do the notes to self of two devices.
//! The user's posts are then copied, and the originals stay in the topic that was left. A user who deletes the copy
//! wants the text gone, but cannot reach the original. So `erase_ended` passes the posts that it has erased to this
//! file.
//!
//! Must never delete a post that differs from the copy in its author, millisecond, text or files.

use kukuri_domain::{
    SignedEvent,
    event::{Draft, TopicTag, without_urls},
    topic::GroupId,
};

use super::Talks;
use crate::{
    Failure,
    engine::talks::first_messages::post_at,
    ports::{Origin, founded_name},
};

impl Talks {
    /// Looks for an original of each of these deleted posts in the talks that were left, and deletes it.
    pub(crate) async fn delete_originals(
        &self,
        mut posts: Vec<SignedEvent>,
    ) -> Result<(), Failure> {
        posts.retain(|post| post.author() == self.me());
        if posts.is_empty() {
            return Ok(());
        }
        let book = &self.ports.book;
        for (topic, _) in book.private_names().await? {
            if book.joined_topic(topic).await?.is_none()
                && let Some(left) = book.group(topic).await?
                && founded_name(&left).is_some_and(|name| name.invited_to_talk().is_some())
            {
                for copy in &posts {
                    self.delete_original(left.group, copy).await?;
                }
            }
        }
        Ok(())
    }

    async fn delete_original(&self, group: GroupId, copy: &SignedEvent) -> Result<(), Failure> {
        let store = self.ports.store.as_ref();
        let topic = group.local_id();
        let me = self.me();
        let Some(found) = post_at(store, me, topic, me, copy.order().at()).await? else {
            return Ok(());
        };
        let files = copy.files();
        let urls = files.iter().map(|file| file.url.as_str());
        let mut posts = store.posts_by_id(topic, vec![found.id], me).await?;
        let Some(post) = posts.pop().filter(|post| {
            post.deleted_at.is_none()
                && post.event.files() == files
                && without_urls(post.text(), urls.clone())
                    == without_urls(copy.content(), urls.clone())
        }) else {
            return Ok(());
        };
        let edits = store
            .get(topic, store.edits_of(topic, found.id).await?)
            .await?;
        // The deletion covers the post, its edits, the scaled-down copies of its pictures, and its pointers.
        let mut parts = store.small_copies(topic, &post.event).await?;
        let place = vec![(post.event.order(), post.event.author())];
        parts.extend(store.pointers(topic, place).await?);
        parts.extend(edits.into_iter().map(|edit| edit.event));
        parts.push(post.event);
        // A deletion must not be older than what it deletes, so it gets the time of the newest part. No member receives
        // it, because the topic was left.
        let at = parts
            .iter()
            .fold(found.at(), |at, part| at.max(part.order().at()));
        let targets = Vec::from_iter(parts.iter().map(|part| (part.id(), part.kind())));
        let draft = Draft::deletion(TopicTag::Private(group), &targets, at);
        let signed = self.ports.identity.sign_verified(draft).await;
        let deletion = signed.map_err(Failure::unexpected)?;
        store.commit(topic, vec![deletion], Origin::Local).await?;
        Ok(())
    }
}
