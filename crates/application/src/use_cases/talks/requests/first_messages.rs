//! The requests that write first messages in a talk that has not opened, and mark them as seen.

use kukuri_domain::{EventId, TopicRef, UnixMs};

use crate::{
    Failure,
    engine::TopicHandle,
    ports::PostState,
    use_cases::{browsers::RequestKey, context::Running},
    views::{Changed, NodeEvent, PostView, SentView},
};

impl Running {
    /// Stores a post as unsent, if the topic is a talk that has not let this device in. `is_plain` says that
    /// it has no files and is no reply.
    pub(crate) async fn write_unsent(
        &self,
        topic: &TopicHandle,
        text: &str,
        is_plain: bool,
        key: Option<&RequestKey>,
    ) -> Result<Option<PostView>, Failure> {
        let Some((talk, event)) = self.talks.sign_unsent(topic, text, is_plain).await? else {
            return Ok(None);
        };
        if let Some(key) = key {
            let browsers = self.stored.browsers()?;
            browsers.journal(key, talk.topic, event.id()).await?;
        }
        self.talks.keep_unsent(&talk, event.clone()).await?;
        self.send_first_messages(topic).await;
        self.engine.broadcast(NodeEvent::changed(Changed::Inbox));
        let author = topic.own_author();
        let post = PostView::bare(event, self.stored.now(), PostState::default());
        Ok(Some(PostView { author, ..post }))
    }

    /// Edits an unsent message, or with `None` deletes it. Returns `None` if no message with this id waits.
    pub(crate) async fn change_unsent(
        &self,
        topic: &TopicHandle,
        id: EventId,
        text: Option<&str>,
    ) -> Result<Option<SentView>, Failure> {
        let Some(id) = self.talks.change_unsent(topic, id, text).await? else {
            return Ok(None);
        };
        self.send_first_messages(topic).await;
        self.engine.broadcast(NodeEvent::changed(Changed::Inbox));
        let state = PostState::default();
        Ok(Some(SentView { id, state }))
    }

    /// Hands the own first messages to a shared topic, if this is a talk that has not opened.
    pub(crate) async fn send_first_messages(&self, topic: &TopicHandle) {
        if topic.group().is_some() {
            self.talks.send_first_messages_of(topic.keys().id).await;
        }
    }

    pub(crate) async fn mark_messages_seen(
        &self,
        topic: &TopicRef,
        up_to: UnixMs,
    ) -> Result<(), Failure> {
        let id = self.stored.find_topic(topic).await?.id;
        if let Some(talk) = self.stored.find_talk(id).await? {
            let local = self.engine.local();
            local.mark_messages_seen(talk.person, id, up_to).await?;
            self.engine.broadcast(NodeEvent::changed(Changed::Inbox));
        }
        Ok(())
    }
}
