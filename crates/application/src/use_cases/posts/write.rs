//! Posts, edits, reacts and deletes.

use kukuri_domain::{EventId, TopicRef};

use crate::{
    Failure,
    engine::{Posted, TopicHandle, topic_names::notes_name},
    use_cases::{
        browsers::RequestKey,
        context::{Running, apart},
        delivery::Deliveries,
        files::FileForm,
        scope::Scope,
    },
    views::{PostView, SentView},
};

impl Running {
    /// Posts. With a `key`, the browsers' journal has the event before the store has it.
    /// `shown_timer_ms` is the timer that the user saw while writing.
    pub(crate) async fn publish_post(
        &self,
        topic: &TopicRef,
        text: &str,
        reply_to: Option<EventId>,
        files: Vec<FileForm>,
        shown_timer_ms: Option<u64>,
        key: Option<&RequestKey>,
    ) -> Result<PostView, Failure> {
        if *topic == TopicRef::Name(notes_name(self.stored.profile.author)) {
            let talks = self.talks.clone();
            apart(async move { talks.secure_notes().await }).await?;
        }
        let handle = &self.resolve_writable(topic).await?;
        if let Some(id) = reply_to {
            Box::pin(self.stored.refuse_earlier(handle, id)).await?;
        }
        let timer = self.stored.find_shown_timer(handle, shown_timer_ms).await?;
        let is_plain = reply_to.is_none() && files.is_empty();
        if let Some(unsent) = Box::pin(self.write_unsent(handle, text, is_plain, key)).await? {
            return Ok(unsent);
        }
        let publish = |files: Vec<_>| async move {
            let event = handle.sign_post(text, reply_to, &files, timer).await?;
            if let Some(key) = key {
                let browsers = self.stored.browsers()?;
                browsers.journal(key, handle.keys().id, event.id()).await?;
            }
            Ok::<_, Failure>(handle.submit(event).await?)
        };
        let posted = if files.is_empty() {
            Box::pin(publish(Vec::new())).await?
        } else {
            Box::pin(self.files()?.attach(handle.keys().id, files, publish)).await?
        };
        let author = handle.own_author();
        let post = PostView::bare(posted.event, self.stored.now(), posted.state);
        Ok(self
            .finish_new_post(handle, PostView { author, ..post })
            .await)
    }

    /// Completes the view of a post that was stored a moment ago, and sees to its receipts and small copies.
    pub(crate) async fn finish_new_post(
        &self,
        handle: &TopicHandle,
        mut post: PostView,
    ) -> PostView {
        let topic = handle.keys().id;
        let name = handle.name();
        if let Some(files) = &self.files {
            files.request_small_copies(topic, &post);
        }
        let completing = async {
            let deliveries = Deliveries::new(&self.stored, Some(self));
            post.delivery = Some(deliveries.unconfirmed(topic).await?);
            self.stored
                .add_availability(Some(self), topic, post.files.iter_mut().collect())
                .await?;
            let source = self.stored.load_source(topic, &name, Scope::Plain).await?;
            self.stored.add_roles(&source, &mut [&mut post]).await?;
            self.stored.add_parents(&source, &mut [&mut post]).await
        };
        // An error would make the caller post it again.
        if let Err(failure) = Box::pin(completing).await {
            tracing::warn!(why = %failure.in_one_line(), "failed to read what stands beside a new post");
        }
        if post
            .delivery
            .is_some_and(|delivery| delivery.people.is_some())
        {
            self.confirmations.expect(topic);
        }
        self.send_first_messages(handle).await;
        post
    }

    pub(crate) async fn edit_post(
        &self,
        topic: &TopicRef,
        id: EventId,
        text: &str,
    ) -> Result<SentView, Failure> {
        let topic = self.resolve_writable(topic).await?;
        Box::pin(self.stored.refuse_earlier(&topic, id)).await?;
        if let Some(sent) = Box::pin(self.change_unsent(&topic, id, Some(text))).await? {
            return Ok(sent);
        }
        let Posted { id, state, .. } = topic.edit(id, text).await?;
        self.send_first_messages(&topic).await;
        Ok(SentView { id, state })
    }

    pub(crate) async fn react_to_post(
        &self,
        topic: &TopicRef,
        to: EventId,
        content: &str,
    ) -> Result<SentView, Failure> {
        let topic = self.resolve_writable(topic).await?;
        Box::pin(self.stored.refuse_earlier(&topic, to)).await?;
        let Posted { id, state, .. } = topic.react(to, content).await?;
        Ok(SentView { id, state })
    }

    pub(crate) async fn delete_post(
        &self,
        topic: &TopicRef,
        id: EventId,
    ) -> Result<SentView, Failure> {
        let topic = self.resolve_handle(topic).await?;
        Box::pin(self.stored.refuse_earlier(&topic, id)).await?;
        if let Some(sent) = Box::pin(self.change_unsent(&topic, id, None)).await? {
            return Ok(sent);
        }
        let Posted { id, state, .. } = topic.delete(id).await?;
        self.send_first_messages(&topic).await;
        if let Some(files) = &self.files {
            Box::pin(files.release(topic.keys().id)).await;
        }
        Ok(SentView { id, state })
    }
}
