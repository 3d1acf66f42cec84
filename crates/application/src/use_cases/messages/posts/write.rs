//! Posts, edits, reacts and deletes.
//!
//! A topic also shows the posts of the *earlier* topics that it has replaced, for example after a theft. A change to
//! such a post would reach nobody, so `refuse_earlier` refuses it.
//!
//! Until both people of a direct message are its members, an edit or a deletion needs two more steps. `talks` explains
//! the reasons.
//!
//! - The message may be *unsent*: it waits on this device, and is no post yet. `change_unsent` then changes it there.
//! - The other person may have got a copy of the text, a *first message*. `send_first_messages_of` updates that copy.

use kukuri_domain::{EventId, TopicRef};

use super::send::{DraftFiles, MessageDraft};
use crate::{
    Failure,
    engine::Posted,
    use_cases::{context::Running, devices::browsers::RequestKey, files::FileForm},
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
        // This fails if a thief may read what is written there, as in a topic that its owner has replaced after a
        // theft.
        let topic = self.resolve_writable(topic).await?;
        self.stored.refuse_earlier(&topic, id).await?;
        if let Some(sent) = self.change_unsent(&topic, id, Some(text)).await? {
            return Ok(sent);
        }
        let Posted { id, state, .. } = topic.edit(id, text).await?;
        self.confirmations.expect(topic.keys().id);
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
        self.talks.refuse_ended(&topic).await?;
        self.stored.refuse_earlier(&topic, to).await?;
        let Posted { id, state, .. } = topic.react(to, content).await?;
        Ok(SentView { id, state })
    }

    pub(crate) async fn delete_post(
        &self,
        topic: &TopicRef,
        id: EventId,
    ) -> Result<SentView, Failure> {
        // Unlike `resolve_writable`, this also accepts a topic that a thief may read, so the user can still delete
        // there.
        let topic = self.resolve_handle(topic).await?;
        self.stored.refuse_earlier(&topic, id).await?;
        if let Some(sent) = self.change_unsent(&topic, id, None).await? {
            return Ok(sent);
        }
        let Posted { id, state, .. } = topic.delete(id).await?;
        self.confirmations.expect(topic.keys().id);
        self.talks.send_first_messages_of(&topic).await;
        // Remove the files that only the deleted post has used.
        if let Some(files) = &self.files {
            files.release(topic.keys().id).await;
        }
        Ok(SentView { id, state })
    }
}
