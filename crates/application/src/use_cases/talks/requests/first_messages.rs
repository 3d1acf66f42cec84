//! Serves what front ends ask about a direct message (a *talk*) before both people are its members:
//!
//! - They edit or delete an *unsent message*, which the user wrote before this device was let in, and which waits here.
//! - They mark *first messages* as seen. Those are the copies of the other person's messages that come ahead of the
//!   posts.
//!
//! A new unsent message is written by `posts::send`, as every message is.

use kukuri_domain::{EventId, TopicRef, UnixMs};

use crate::{
    Failure,
    engine::TopicHandle,
    ports::PostState,
    use_cases::context::Running,
    views::{Changed, NodeEvent, SentView, TopicEvent},
};

impl Running {
    /// Edits an unsent message, or with `None` deletes it. Returns `None` if no message with this id waits.
    pub(crate) async fn change_unsent(
        &self,
        topic: &TopicHandle,
        id: EventId,
        text: Option<&str>,
    ) -> Result<Option<SentView>, Failure> {
        let Some(id) = self.engine.change_unsent(topic, id, text).await? else {
            return Ok(None);
        };
        self.announce_unsent(topic).await;
        let state = PostState::default();
        Ok(Some(SentView { id, state }))
    }

    /// Tells this node's front ends, and the other person of a talk, that the unsent messages have changed.
    pub(crate) async fn announce_unsent(&self, topic: &TopicHandle) {
        topic.announce(TopicEvent::Resync);
        self.talks.send_first_messages_of(topic).await;
        self.engine.broadcast(NodeEvent::changed(Changed::Inbox));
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
