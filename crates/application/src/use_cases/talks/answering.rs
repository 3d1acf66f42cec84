//! Keeps the *unsent messages*: those that the user writes after accepting a direct message (a *talk*), and before the
//! other person's device has let this one in.
//!
//! The talk's topic takes no post from this device yet, so each message is stored as a *local entry*, a key-value entry
//! that never leaves the device. It is posted once the device is a member. Must never lose a message, nor post one
//! twice: its entry is deleted only after its post is stored, and posting it again makes the same event.

use kukuri_domain::{EventId, SignedEvent, TopicId, UnixMs, event::Draft};

use super::Talks;
use crate::{
    Failure,
    catalogue::problems::TalkProblem,
    engine::{
        GroupHandle, PostError, TopicHandle,
        talks::{
            Talk, all_talks, find_talk,
            first_messages::{MESSAGES_MAX, TEXT_CHARS_MAX},
            unsent::{UnsentMessage, all_unsent, unsent_in},
        },
    },
    views::Standing,
};

impl Talks {
    /// Signs an unsent message, if `topic` is a talk that has not let this device in yet. Returns `None` for any other
    /// topic. `is_plain` says that the message has no files, and is no reply or quote; only such a message can wait.
    pub(crate) async fn sign_unsent(
        &self,
        topic: &TopicHandle,
        text: &str,
        is_plain: bool,
    ) -> Result<Option<(Talk, SignedEvent)>, Failure> {
        let Some(talk) = self.waiting_talk(topic).await? else {
            return Ok(None);
        };
        let messages = unsent_in(self.ports.store.as_ref(), &talk).await?;
        if !is_plain || messages.iter().filter_map(UnsentMessage::id).count() >= MESSAGES_MAX {
            return Err(not_open());
        }
        check_message(text)?;
        let event = topic.sign_post(text, None, &[], None).await?;
        // A message is identified by its time, so it must be later than the last one, even if the clock has gone back
        // since that was written.
        let event = match messages.last() {
            Some(last) if last.at >= event.order().at() => {
                self.sign_at(topic, text, UnixMs(last.at.0 + 1)).await?
            }
            _ => event,
        };
        Ok(Some((talk, event)))
    }

    /// Stores a signed message. When it returns `Ok`, the message is on the disk.
    pub(crate) async fn keep_unsent(&self, talk: &Talk, event: SignedEvent) -> Result<(), Failure> {
        let _one_at_a_time = self.opening.lock().await;
        let message = UnsentMessage {
            to: talk.person,
            talk: Some(talk.topic),
            at: event.order().at(),
            post: Some(event),
        };
        self.local().store_unsent(&message).await?;
        // The device may have been let in meanwhile. An error would make the caller write the message again.
        if let Err(failure) = self.post_unsent().await {
            tracing::info!(why = %failure.in_one_line(), "failed to post the messages that waited");
        }
        Ok(())
    }

    /// Gives an unsent message another text, or with `None` deletes it. Returns the id that it has afterwards,
    /// or `None` if no message with this id waits.
    pub(crate) async fn change_unsent(
        &self,
        topic: &TopicHandle,
        id: EventId,
        text: Option<&str>,
    ) -> Result<Option<EventId>, Failure> {
        let Some(talk) = self.talk_of(topic).await? else {
            return Ok(None);
        };
        let _one_at_a_time = self.opening.lock().await;
        let store = self.ports.store.as_ref();
        let mut messages = unsent_in(store, &talk).await?.into_iter();
        let Some(mut message) = messages.find(|message| message.id() == Some(id)) else {
            return Ok(None);
        };
        if store.missing(talk.topic, vec![id]).await?.is_empty() {
            // The message is a post already, and the node stopped before it deleted the entry. The caller changes the
            // post.
            return Ok(None);
        }
        message.post = None;
        if let Some(text) = text {
            check_message(text)?;
            message.post = Some(self.sign_at(topic, text, message.at).await?);
        }
        self.local().store_unsent(&message).await?;
        Ok(Some(message.id().unwrap_or(id)))
    }

    /// Posts the messages whose talk has let this device in, and deletes those of a talk that the user has left. The
    /// caller holds the lock `opening`.
    pub(super) async fn post_unsent(&self) -> Result<(), Failure> {
        let store = self.ports.store.as_ref();
        let messages = all_unsent(store).await?;
        if messages.is_empty() {
            return Ok(());
        }
        let talks = all_talks(store).await?;
        for message in messages {
            let open = talks
                .iter()
                .filter(|talk| message.is_in(talk))
                .filter_map(|talk| self.engine.topic(&talk.topic))
                .find(|topic| standing_in(topic) == Some(Standing::In));
            // `post` is `None` if the user has deleted the message. `talk` is `None` if the message waits for the next
            // talk with that person.
            let is_done = match (open, message.talk) {
                (Some(topic), _) => {
                    if let Some(post) = &message.post {
                        topic
                            .post_again(post.content(), &[], message.at, None)
                            .await?;
                    }
                    true
                }
                (None, Some(talk)) => self.ports.book.joined_topic(talk).await?.is_none(),
                (None, None) => false,
            };
            if is_done {
                self.local().forget_unsent(&message).await?;
            }
        }
        Ok(())
    }

    /// Detaches the unsent messages from a talk that is being left, so that the next talk with that person gets them.
    pub(super) async fn release_unsent(&self, talk: TopicId) -> Result<(), Failure> {
        for message in all_unsent(self.ports.store.as_ref()).await? {
            if message.talk == Some(talk) {
                let message = UnsentMessage {
                    talk: None,
                    ..message
                };
                self.local().store_unsent(&message).await?;
            }
        }
        Ok(())
    }

    /// Like [`talk_of`](Self::talk_of), but only if this device waits to be let in.
    async fn waiting_talk(&self, topic: &TopicHandle) -> Result<Option<Talk>, Failure> {
        let is_waiting = standing_in(topic) == Some(Standing::Waiting);
        let Some(group) = topic.group().filter(|_| is_waiting) else {
            return Ok(None);
        };
        // A device that is already a member also has the standing `Waiting` while it tries another invite. It can post
        // as usual.
        if group.roster().await?.is_in {
            return Ok(None);
        }
        self.talk_of(topic).await
    }

    /// Returns the talk if this topic is one with another person, and `None` for the notes and all other topics.
    pub(super) async fn talk_of(&self, topic: &TopicHandle) -> Result<Option<Talk>, Failure> {
        if topic.group().is_none() {
            return Ok(None);
        }
        let talk = find_talk(self.ports.store.as_ref(), topic.keys().id).await?;
        Ok(talk.filter(|talk| talk.person != self.me()))
    }

    async fn sign_at(
        &self,
        topic: &TopicHandle,
        text: &str,
        at: UnixMs,
    ) -> Result<SignedEvent, PostError> {
        let draft = Draft::post(topic.keys().tag(), text, at);
        Ok(self.ports.identity.sign(draft).await?)
    }
}

/// Says whether this device is a member of a private topic, waits to be let in, or is out. `None` in a public topic.
pub(super) fn standing_in(topic: &TopicHandle) -> Option<Standing> {
    topic.group().map(GroupHandle::standing)
}

fn check_message(text: &str) -> Result<(), Failure> {
    if text.trim().is_empty() {
        return Err(PostError::Empty.into());
    }
    if text.chars().count() > TEXT_CHARS_MAX {
        return Err(not_open());
    }
    Ok(())
}

fn not_open() -> Failure {
    let problem = TalkProblem::TalkNotOpen {
        lines: MESSAGES_MAX,
        chars: TEXT_CHARS_MAX,
    };
    problem.into()
}
