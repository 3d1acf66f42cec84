//! Quotes and reposts. A repost is a quote without text.
//!
//! Decides into which topics a post may be quoted. Must never copy a post out of a private topic.

use kukuri_domain::{EventId, TopicRef, event::Quoted, topic::Visibility};

use super::send::MessageDraft;
use crate::{
    Failure, catalogue::problems::PostProblem, use_cases::context::Running, views::PostView,
};

impl Running {
    /// Quotes the post `id` of `topic`. The quote is sent into the topic `into`, or without one into `topic` itself.
    pub(crate) async fn quote_post(
        &self,
        topic: &TopicRef,
        id: EventId,
        text: &str,
        into: Option<&TopicRef>,
        shown_timer_ms: Option<u64>,
    ) -> Result<PostView, Failure> {
        let from = self.stored.find_readable(topic).await?;
        // The post may be stored in another topic than `from`, such as one that `from` has replaced.
        let holder = self.stored.find_holder(&from, id).await?;
        // If the post is a repost, this returns its original. `is_foreign` says that the original is from another
        // topic.
        let (post, is_foreign) = self.stored.find_copyable(&from, holder, id).await?;
        let key = post.event.author().short();
        self.send(into.unwrap_or(topic), |target| {
            let leaves_topic = target.keys().id != from.id;
            if leaves_topic && from.visibility == Visibility::Private {
                return Err(PostProblem::PrivateQuote { topic: from.name }.into());
            }
            let quoted = Quoted {
                event: &post.event,
                name: post.author.name.as_deref().unwrap_or(&key),
                text: post.words(),
                is_foreign: is_foreign || leaves_topic,
            };
            Ok(MessageDraft {
                text,
                quoted: Some(quoted),
                shown_timer_ms,
                ..MessageDraft::default()
            })
        })
        .await
    }
}
