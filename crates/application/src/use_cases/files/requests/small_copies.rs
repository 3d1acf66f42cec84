//! Shows the small copy of a picture until its file is here.
//!
//! Nothing proves that a copy shows its file, so it must never count for another post, nor become the file's
//! preview. It is encoded anew for each look and never cached, so no deletion has to find it among the previews.

use data_encoding::BASE64;
use kukuri_domain::{EventId, TopicId, file::MediaKind, mailbox::SmallCopy};

use crate::{
    Failure,
    catalogue::problems::AttachmentProblem,
    ports::{NoPicture, PreviewSize},
    use_cases::context::{Local, Stored},
    views::{FileState, FileView, PostView, SmallCopyView},
};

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

fn is_missing_picture(file: &FileView) -> bool {
    let state = file.availability.state;
    file.kind == MediaKind::Picture && !matches!(state, FileState::Here | FileState::Forgotten)
}
