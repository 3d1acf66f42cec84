//! The request that shows the *small copy* of a picture until the picture itself has arrived.
//!
//! A small copy is a scaled-down JPEG inside an event. So it can wait for offline members at Nostr relays (the topic's
//! *mailbox*), which files cannot. Nothing proves that it really shows the file that it refers to. So it must never be
//! shown for another post, nor become the file's preview. It is encoded anew for each request and never cached, so
//! deleting a post leaves no cached copy behind.

use data_encoding::BASE64;
use kukuri_domain::{EventId, TopicId, mailbox::SmallCopy};

use crate::{
    Failure,
    catalogue::problems::AttachmentProblem,
    ports::{NoPicture, PreviewSize},
    use_cases::context::Local,
    views::SmallCopyView,
};

impl Local {
    pub(crate) async fn show_small_copy(
        &self,
        topic: TopicId,
        id: EventId,
    ) -> Result<SmallCopyView, Failure> {
        let stored = self.stored();
        // If this topic has replaced others after a theft, it shows their posts too, so search those as well.
        let earlier = stored.list_earlier_topics(topic).await?;
        for topic in [topic].into_iter().chain(earlier) {
            let found = stored.store.get(topic, vec![id]).await?.pop();
            let Some(copy) = found.as_ref().and_then(|it| SmallCopy::read(&it.event)) else {
                continue;
            };
            // Show the copy only if the post's view refers to it, so that the rules of `add_small_copies` apply here
            // too.
            let Some(mut post) = stored.get_stored_posts(topic, vec![copy.post]).await?.pop()
            else {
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
