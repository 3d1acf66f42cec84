//! Small copies of pictures, which travel through a mailbox where files do not.
//!
//! The author writes them after the post, and a reader sees them until the files are here. Nothing proves that a
//! copy shows its file, so it must never count for another post, nor become the file's preview. It is encoded anew
//! for each look and never cached, so no deletion has to find it among the previews.

use std::{collections::VecDeque, time::Duration};

use data_encoding::BASE64;
use kukuri_domain::{EventId, SignedEvent, TopicId, file::MediaKind, mailbox::SmallCopy};
use tokio::{sync::watch, time::timeout};

use super::Files;
use crate::{
    Failure,
    catalogue::problems::AttachmentProblem,
    ports::{NoPicture, PreviewSize},
    use_cases::{
        context::{Local, Running, Stored},
        mailbox_record::CHOICES,
    },
    views::{FileState, FileView, PostView, SmallCopyView},
};

/// Posts that may wait for their copies. A mailbox holds far fewer, and keeps the newest.
const BACKLOG_POSTS_MAX: usize = 256;

/// The own posts whose copies are not written yet. The first is being worked on.
#[derive(Default)]
pub(super) struct Backlog(watch::Sender<VecDeque<(TopicId, SignedEvent)>>);

impl Files {
    /// Has the copies of a new own post written, if its topic has a mailbox. Never waits.
    pub(crate) fn request_small_copies(&self, topic: TopicId, post: &PostView) {
        if post.files.iter().any(is_picture) {
            self.small_copies.0.send_modify(|posts| {
                if posts.len() == BACKLOG_POSTS_MAX {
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
}

impl Running {
    /// Waits until the copies of all posts so far are stored, or `patience` is over.
    pub(crate) async fn finish_small_copies(&self, patience: Duration) {
        let Some(files) = &self.files else { return };
        let mut backlog = files.small_copies.0.subscribe();
        let finished = timeout(patience, backlog.wait_for(VecDeque::is_empty));
        if finished.await.is_err() {
            tracing::debug!("not all small copies were written in time");
        }
    }
}

impl Local {
    pub(crate) async fn show_small_copy(
        &self,
        topic: TopicId,
        id: EventId,
    ) -> Result<SmallCopyView, Failure> {
        let stored = self.stored();
        let earlier = stored.list_earlier_topics(topic).await?;
        for topic in [topic].into_iter().chain(earlier) {
            let found = stored.store.get(topic, vec![id]).await?.pop();
            let Some(copy) = found.as_ref().and_then(|it| SmallCopy::read(&it.event)) else {
                continue;
            };
            // The post's view decides, so that one set of rules holds for both.
            let Some(mut post) = stored.get_posts(topic, vec![copy.post]).await?.pop() else {
                continue;
            };
            let files = post.files.iter_mut().collect();
            stored.add_availability(None, topic, files).await?;
            stored.add_small_copies(topic, &mut post).await?;
            if post.files.iter().any(|file| file.small_copy == Some(id)) {
                let jpeg = copy.jpeg().ok_or(NoPicture::Damaged)?;
                let pictures = &stored.library()?.pictures;
                let picture = pictures.preview(jpeg.into(), PreviewSize::Small).await?;
                let base64 = BASE64.encode(&picture.bytes);
                return Ok(SmallCopyView { base64 });
            }
        }
        Err(AttachmentProblem::NoSuchFile.into())
    }
}

impl Stored {
    /// Names the copy of each picture that a post lacks. Its files must have their availability.
    pub(crate) async fn add_small_copies(
        &self,
        topic: TopicId,
        post: &mut PostView,
    ) -> Result<(), Failure> {
        // The deletion of an earlier release names the post alone.
        if post.deleted_at.is_some() || !post.files.iter().any(is_missing_picture) {
            return Ok(());
        }
        let events = self.store.small_copies(topic, &post.event).await?;
        let copies = events.iter().filter_map(SmallCopy::read);
        let copies = Vec::from_iter(copies.filter(|copy| copy.belongs_to(&post.event)));
        let Some(library) = self.library.as_ref().filter(|_| !copies.is_empty()) else {
            return Ok(());
        };
        if self.store.muted().await?.contains(&post.event.author())
            || !library.private_topics().await?.contains(&topic)
        {
            return Ok(());
        }
        let ids = copies.iter().map(SmallCopy::id).collect();
        let live = self.store.get_live(topic, ids).await?;
        let is_live = |copy: &&SmallCopy<'_>| live.iter().any(|it| it.event.id() == copy.id());
        for file in post.files.iter_mut().filter(|it| is_missing_picture(it)) {
            let of_file = |copy: &&SmallCopy<'_>| copy.file == file.id.hash();
            file.small_copy = copies
                .iter()
                .filter(of_file)
                .find(is_live)
                .map(SmallCopy::id);
        }
        Ok(())
    }
}

fn is_picture(file: &FileView) -> bool {
    file.kind == MediaKind::Picture
}

fn is_missing_picture(file: &FileView) -> bool {
    let state = file.availability.state;
    is_picture(file) && !matches!(state, FileState::Here | FileState::Forgotten)
}
