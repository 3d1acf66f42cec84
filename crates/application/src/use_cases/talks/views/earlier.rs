//! Finds the *earlier* direct messages (*talks*) with a person: those that the user has left, for example when a talk
//! was begun anew after a theft. The current talk shows their posts above its own.
//!
//! The list follows from what this device has stored, so each device shows the talks that it has. Must never list a
//! talk whose posts were copied into another that is shown: they would appear twice.

use std::cmp::Reverse;

use kukuri_domain::TopicId;

use crate::{
    Failure,
    engine::talks::{Talk, first_messages::post_at},
    ports::Page,
    use_cases::context::Stored,
};

/// The number of newest posts that are searched for one that is not deleted.
const NEWEST_POSTS_MAX: u32 = 32;

impl Stored {
    /// Lists the talks with the same person that were left and not erased, newest first. The notes to self have none,
    /// because their posts are always copied.
    pub(crate) async fn list_earlier_talks(
        &self,
        talk: &Talk,
        talks: &[Talk],
    ) -> Result<Vec<TopicId>, Failure> {
        let me = self.profile.author;
        let mut left = Vec::new();
        for other in talks.iter().filter(|other| other.person == talk.person) {
            // If both people had asked, this talk may have replaced the user's own (`moved_from`). Skip that one,
            // because `first_messages` shows its posts until they have been copied here.
            let is_shown = other.topic == talk.topic || talk.moved_from == Some(other.topic);
            if !is_shown && self.book.joined_topic(other.topic).await?.is_none() {
                let summary = self.store.summary(other.topic, me).await?;
                // A talk also counts if only a muted person wrote in it, because an export includes their posts.
                if summary.posts > 0 {
                    left.push((summary.last_post_at, summary.posts, other));
                }
            }
        }
        if left.is_empty()
            || talk.person == me
            || self.book.joined_topic(talk.topic).await?.is_none()
        {
            return Ok(Vec::new());
        }
        // A copy has the time of its original, so two talks may end at the same time. The one with more posts has the
        // copies, and must come first.
        left.sort_by_key(|(last_post_at, posts, _)| Reverse((*last_post_at, *posts)));
        let mut shown = vec![talk.topic];
        for (_, _, other) in left {
            if !self.is_copied(other, &shown).await? {
                shown.push(other.topic);
            }
        }
        Ok(shown.split_off(1))
    }

    /// Whether only the user wrote in a talk, and one of `shown` has the posts. A copy has the time of its original.
    async fn is_copied(&self, talk: &Talk, shown: &[TopicId]) -> Result<bool, Failure> {
        let store = self.store.as_ref();
        let me = self.profile.author;
        // Unlike a page of posts, this query also finds a muted person.
        let other_writers = store.authors_within(talk.topic, talk.person..=talk.person, 1);
        if !other_writers.await?.is_empty() {
            return Ok(false);
        }
        let page = Page {
            author: Some(me),
            ..Page::newest(NEWEST_POSTS_MAX)
        };
        let own = store.posts(talk.topic, page, me).await?;
        let Some(newest) = own.iter().find(|post| post.deleted_at.is_none()) else {
            return Ok(false);
        };
        for topic in shown {
            let copy = post_at(store, me, *topic, me, newest.event.order().at()).await?;
            if copy.is_some() {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
