//! Forwards a post, or one of its files, as a new post of the user (ADR 0013).
//!
//! The copy names neither the author nor the topic of the original. Must never copy from a private topic into a public
//! one without the user's consent.

use kukuri_domain::{EventId, FileId, TopicRef, topic::Visibility};

use super::send::{DraftFiles, MessageDraft};
use crate::{
    Failure,
    catalogue::problems::{AttachmentProblem, PostProblem},
    use_cases::context::Running,
    views::PostView,
};

/// What the user has agreed to when they forwarded the post.
pub(crate) struct Consent {
    /// The copy may go from a private topic into a public one.
    pub(crate) to_public: bool,
    /// The files may be sent even if their metadata says where they were recorded.
    pub(crate) with_location: bool,
    /// The timer of disappearing messages that the user was shown for the target topic, 0 for none. `None` skips the
    /// check that the topic still has this timer.
    pub(crate) timer_ms: Option<u64>,
}

impl Running {
    /// Sends a copy of the post `id` of `topic` into the topic `into`. With `file`, it sends only that file.
    pub(crate) async fn forward_post(
        &self,
        topic: &TopicRef,
        id: EventId,
        into: &TopicRef,
        file: Option<FileId>,
        consent: Consent,
    ) -> Result<PostView, Failure> {
        let from = self.stored.find_readable(topic).await?;
        // The post may be stored in another topic than `from`, such as one that `from` has replaced.
        let holder = self.stored.find_holder(&from, id).await?;
        let (post, _) = self.stored.find_copyable(&from, holder, id).await?;
        let mut files = post.event.files();
        let mut lines = Vec::<&str>::new();
        if let Some(file) = file {
            let at = files.iter().position(|one| one.id == file);
            let only = files.remove(at.ok_or(AttachmentProblem::NoSuchFile)?);
            // A video is forwarded with its poster, the picture that is shown before it plays.
            files.retain(|one| only.poster.as_ref() == Some(&one.url));
            files.insert(0, only);
        } else {
            lines.extend(Some(post.text()).filter(|text| !text.is_empty()));
            lines.extend(post.external_files.iter().map(String::as_str));
        }
        let is_private = from.visibility == Visibility::Private;
        let draft = MessageDraft {
            text: &lines.join("\n"),
            files: (!files.is_empty()).then_some(DraftFiles::Copies {
                // If a private topic was recreated, the files of its older posts still belong to the old topic.
                from: if is_private { holder } else { from.id },
                files,
                with_location: consent.with_location,
            }),
            shown_timer_ms: consent.timer_ms,
            ..MessageDraft::default()
        };
        self.send(into, |target| {
            // Only a private topic has a `group`, so a target without one is public.
            if is_private && target.group().is_none() && !consent.to_public {
                let topic = from.name;
                let into = target.name();
                return Err(PostProblem::ForwardToPublic { topic, into }.into());
            }
            Ok(draft)
        })
        .await
    }
}
