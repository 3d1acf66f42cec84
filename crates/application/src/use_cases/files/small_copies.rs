//! Writes a *small copy* of each picture in the user's posts: a scaled-down JPEG inside an event.
//!
//! A mailbox, in which posts wait at relays for members who are offline, carries only events. With the copy, a
//! reader sees the picture even if no file server has the file. Copies are made in the background, and only in topics
//! with a mailbox. Must never make a post wait for them.

use std::{collections::VecDeque, time::Duration};

use kukuri_domain::{SignedEvent, TopicId, file::MediaKind};
use tokio::{sync::watch, time::timeout};

use super::Files;
use crate::{
    Failure,
    use_cases::mailbox::record::CHOICES,
    views::{FileView, PostView},
};

/// The most posts that wait for their copies. Beyond that the oldest is dropped, as a mailbox keeps only the newest.
const BACKLOG_POSTS_MAX: usize = 256;

/// The user's posts whose copies are not written yet. The first one is being worked on.
#[derive(Default)]
pub(super) struct Backlog(watch::Sender<VecDeque<(TopicId, SignedEvent)>>);

impl Files {
    /// Queues a new post of the user for its small copies, if it has pictures. Never waits.
    pub(crate) fn request_small_copies(&self, topic: TopicId, post: &PostView) {
        if post.files.iter().any(is_picture) {
            self.small_copies.0.send_modify(|posts| {
                if posts.len() == BACKLOG_POSTS_MAX {
                    // Drop the oldest post that is waiting. The one at index 0 is being worked on.
                    posts.remove(1);
                }
                posts.push_back((topic, post.event.clone()));
            });
        }
    }

    /// Works through the backlog until the future is dropped.
    pub(super) async fn write_small_copies(&self) {
        let backlog = &self.small_copies.0;
        let mut changes = backlog.subscribe();
        loop {
            let next = changes.borrow_and_update().front().cloned();
            let Some((topic, post)) = next else {
                changes.changed().await.expect("the sender is here");
                continue;
            };
            if let Err(failure) = self.write_copies_of(topic, &post).await {
                tracing::warn!(why = %failure.in_one_line(), "a post goes without small copies");
            }
            backlog.send_modify(|posts| drop(posts.pop_front()));
        }
    }

    async fn write_copies_of(&self, id: TopicId, post: &SignedEvent) -> Result<(), Failure> {
        let choices = self.ports.book.record(CHOICES).await?.unwrap_or_default();
        let has_mailbox = !choices.relays_of(id).is_empty();
        let Some(topic) = self.engine.topic(&id).filter(|_| has_mailbox) else {
            return Ok(());
        };
        for file in FileView::all_of(post).into_iter().filter(is_picture) {
            match self.library.scale_down(file.id).await {
                Ok(jpeg) => {
                    let hash = file.id.hash();
                    topic.add_small_copy(post.order(), hash, &jpeg).await?;
                }
                // A forwarded picture may not decode, and the post may have been deleted with its files.
                Err(failure) => {
                    tracing::debug!(why = %failure.in_one_line(), "a picture has no small copy");
                }
            }
        }
        Ok(())
    }

    /// Waits until the copies of all posts so far are stored, or `patience` is over.
    pub(crate) async fn finish_small_copies(&self, patience: Duration) {
        let mut backlog = self.small_copies.0.subscribe();
        let finished = timeout(patience, backlog.wait_for(VecDeque::is_empty));
        if finished.await.is_err() {
            tracing::debug!("not all small copies were written in time");
        }
    }
}

fn is_picture(file: &FileView) -> bool {
    file.kind == MediaKind::Picture
}
