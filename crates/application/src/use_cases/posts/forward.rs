//! Forwarding: the user's own copy of a post, or of one of its files (ADR 0013).
//!
//! A copy names neither the author nor the topic of the original. Must never copy from a private topic
//! into a public one without the user's word.

use kukuri_domain::{Attachment, EventId, FileId, TopicRef, topic::Visibility};

use crate::{
    Failure,
    catalogue::problems::{AttachmentProblem, PostProblem},
    use_cases::context::Running,
    views::PostView,
};

/// What the user has agreed to for a copy.
pub(crate) struct Consent {
    /// It may leave a private topic for a public one.
    pub(crate) to_public: bool,
    /// Its files may hold a location.
    pub(crate) with_location: bool,
    /// The timer that the user was shown, 0 for none.
    pub(crate) timer_ms: Option<u64>,
}

impl Running {
    pub(crate) async fn forward_post(
        &self,
        topic: &TopicRef,
        id: EventId,
        into: &TopicRef,
        file: Option<FileId>,
        consent: Consent,
    ) -> Result<PostView, Failure> {
        let Consent {
            to_public,
            with_location,
            timer_ms,
        } = consent;
        let from = self.stored.find_readable(topic).await?;
        let target = &self.resolve_writable(into).await?;
        let holder = self.stored.find_holder(&from, id).await?;
        let post = self.stored.get_stored_posts(holder, vec![id]).await?.pop();
        let mut post = post.ok_or_else(|| Failure::no_post(&from.name, id.into()))?;
        if post.deleted_at.is_none()
            && post.words().is_empty()
            && let Some(quote) = post.quote.take()
        {
            // A repost stands for its original.
            let original = quote.post.map(|original| *original);
            post = original.ok_or_else(|| Failure::no_post(&from.name, quote.id.into()))?;
        }
        if post.deleted_at.is_some() {
            let id = post.event.id();
            return Err(PostProblem::PostDeleted { id }.into());
        }
        if post.event.expires_at().is_some() {
            return Err(PostProblem::CopyOfExpiringPost.into());
        }
        let mut files = post.event.files();
        let mut lines = Vec::<&str>::new();
        if let Some(file) = file {
            let at = files.iter().position(|one| one.id == file);
            let only = files.remove(at.ok_or(AttachmentProblem::NoSuchFile)?);
            files.retain(|one| only.poster.as_ref() == Some(&one.url));
            files.insert(0, only);
        } else {
            lines.extend(Some(post.text()).filter(|text| !text.is_empty()));
            lines.extend(post.external_files.iter().map(String::as_str));
        }
        if from.visibility == Visibility::Private && target.group().is_none() && !to_public {
            let topic = from.name;
            let into = target.name();
            return Err(PostProblem::ForwardToPublic { topic, into }.into());
        }
        // The files of a post from before a move belong to the earlier topic.
        let source = if from.visibility == Visibility::Private {
            holder
        } else {
            from.id
        };
        let text = &lines.join("\n");
        let to = target.keys().id;
        let timer = self.stored.find_shown_timer(target, timer_ms).await?;
        let publish = |files: Vec<Attachment>| async move {
            let event = target.sign_post(text, None, &files, timer).await?;
            Ok::<_, Failure>(target.submit(event).await?)
        };
        let posted = if files.is_empty() {
            Box::pin(publish(files)).await?
        } else {
            let copies = self.files()?;
            Box::pin(copies.attach_copies(source, to, files, with_location, publish)).await?
        };
        let author = target.own_author();
        let copy = PostView::bare(posted.event, self.stored.now(), posted.state);
        Ok(self
            .finish_new_post(target, PostView { author, ..copy })
            .await)
    }
}
