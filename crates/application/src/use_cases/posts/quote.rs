//! Quotes and reposts. A repost is a quote without text.
//!
//! Decides into which topics a post may be quoted. Must never copy a post out of a private topic.

use kukuri_domain::{EventId, TopicRef, event::Quoted, topic::Visibility};

use crate::{
    Failure, catalogue::problems::PostProblem, use_cases::context::Running, views::PostView,
};

impl Running {
    pub(crate) async fn quote_post(
        &self,
        topic: &TopicRef,
        id: EventId,
        text: &str,
        into: Option<&TopicRef>,
        shown_timer_ms: Option<u64>,
    ) -> Result<PostView, Failure> {
        let from = self.stored.find_readable(topic).await?;
        let target = self.resolve_writable(into.unwrap_or(topic)).await?;
        Box::pin(self.stored.refuse_earlier(&target, id)).await?;
        let mut is_foreign = target.keys().id != from.id;
        if is_foreign && from.visibility == Visibility::Private {
            return Err(PostProblem::PrivateQuote { topic: from.name }.into());
        }
        let reader = self.stored.profile.author;
        let holder = self.stored.find_holder(&from, id).await?;
        let posts = self.stored.store.posts_by_id(holder, vec![id], reader);
        let post = posts.await?.into_iter().next();
        let mut post = post.ok_or_else(|| Failure::no_post(&from.name, id.into()))?;
        if post.text().is_empty()
            && let Some(quote) = post.quote.take()
        {
            // Quoting a repost quotes its original.
            is_foreign |= quote.from.is_some();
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
        let key = post.event.author().short();
        let view = PostView::from(post.clone());
        let quoted = Quoted {
            event: &post.event,
            name: post.name.as_deref().unwrap_or(&key),
            text: view.words(),
            is_foreign,
        };
        let timer = self
            .stored
            .find_shown_timer(&target, shown_timer_ms)
            .await?;
        let posted = target.quote(quoted, text, timer).await?;
        // Read the new post back, to return the same view as `read`.
        let topic = target.keys().id;
        let ids = vec![posted.id];
        let seen = self.stored.store.posts_by_id(topic, ids, reader).await?;
        let seen = seen.into_iter().next().map(PostView::from);
        let seen = seen.ok_or_else(|| Failure::no_event(posted.id))?;
        let post = PostView {
            state: posted.state,
            ..seen
        };
        Ok(self.finish_new_post(&target, post).await)
    }
}
