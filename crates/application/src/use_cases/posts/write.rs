//! Posts, edits, reacts and deletes.
//!
//! In a direct message that has not opened, an edit or a deletion may mean an unsent message, and must also reach the
//! first messages that the other person has got. `talks` explains both.

use kukuri_domain::{EventId, TopicRef};

use super::send::{DraftFiles, MessageDraft};
use crate::{
    Failure,
    engine::Posted,
    use_cases::{browsers::RequestKey, context::Running, files::FileForm},
    views::{PostView, SentView},
};

impl Running {
    /// Sends a post or a reply. [`MessageDraft`] explains `shown_timer_ms` and `key`.
    pub(crate) async fn publish_post(
        &self,
        topic: &TopicRef,
        text: &str,
        reply_to: Option<EventId>,
        files: Vec<FileForm>,
        shown_timer_ms: Option<u64>,
        key: Option<&RequestKey>,
    ) -> Result<PostView, Failure> {
        let draft = MessageDraft {
            text,
            reply_to,
            quoted: None,
            files: (!files.is_empty()).then_some(DraftFiles::New(files)),
            shown_timer_ms,
            key,
        };
        self.send(topic, |_| Ok(draft)).await
    }

    pub(crate) async fn edit_post(
        &self,
        topic: &TopicRef,
        id: EventId,
        text: &str,
    ) -> Result<SentView, Failure> {
        let topic = self.resolve_writable(topic).await?;
        self.stored.refuse_earlier(&topic, id).await?;
        if let Some(sent) = self.change_unsent(&topic, id, Some(text)).await? {
            return Ok(sent);
        }
        let Posted { id, state, .. } = topic.edit(id, text).await?;
        self.talks.send_first_messages_of(&topic).await;
        Ok(SentView { id, state })
    }

    pub(crate) async fn react_to_post(
        &self,
        topic: &TopicRef,
        to: EventId,
        content: &str,
    ) -> Result<SentView, Failure> {
        let topic = self.resolve_writable(topic).await?;
        self.stored.refuse_earlier(&topic, to).await?;
        let Posted { id, state, .. } = topic.react(to, content).await?;
        Ok(SentView { id, state })
    }

    pub(crate) async fn delete_post(
        &self,
        topic: &TopicRef,
        id: EventId,
    ) -> Result<SentView, Failure> {
        let topic = self.resolve_handle(topic).await?;
        self.stored.refuse_earlier(&topic, id).await?;
        if let Some(sent) = self.change_unsent(&topic, id, None).await? {
            return Ok(sent);
        }
        let Posted { id, state, .. } = topic.delete(id).await?;
        self.talks.send_first_messages_of(&topic).await;
        if let Some(files) = &self.files {
            files.release(topic.keys().id).await;
        }
        Ok(SentView { id, state })
    }
}
