//! Writes, changes and posts the unsent messages.
//!
//! Must never lose a message, nor post one twice: its entry is deleted only after its post is stored, and posting it
//! again makes the same event.

use std::{sync::Arc, time::Duration};

use kukuri_domain::{
    EventId, SignedEvent, TopicId, TopicName, UnixMs,
    event::Draft,
    timer::{TIMER_KEY, Timer},
};
use tokio::{sync::Notify, time::timeout};

use super::{UnsentMessage, all_unsent, list_unsent};
use crate::{
    Failure,
    catalogue::problems::{MemberProblem, TalkProblem},
    engine::{
        Engine, GroupHandle, PostError, TopicHandle,
        reserved_keys::find_reserved,
        talks::{
            all_talks, find_talk,
            first_messages::{MESSAGES_MAX, TEXT_CHARS_MAX},
        },
    },
    views::{Standing, TopicEvent},
};

/// The time between two looks at whether a topic that has let this device in is in sync. No event says that.
const LOOK_EVERY: Duration = Duration::from_millis(500);

impl Engine {
    /// Signs an unsent message, if `topic` has not let this device in yet. Returns `None` for any other topic.
    /// `is_plain` says that the message has no files, and is no reply or quote; only such a message can wait.
    pub(crate) async fn sign_unsent(
        &self,
        topic: &TopicHandle,
        text: &str,
        is_plain: bool,
    ) -> Result<Option<UnsentMessage>, Failure> {
        let Some(group) = topic
            .group()
            .filter(|it| it.standing() == Standing::Waiting)
        else {
            return Ok(None);
        };
        // A device that is already a member also has the standing `Waiting` while it tries another invite. It can post
        // as usual.
        if group.roster().await?.is_in {
            return Ok(None);
        }
        let store = topic.ports.store.as_ref();
        let id = topic.keys.id;
        let me = topic.ports.identity.author();
        let to = find_talk(store, id).await?.map_or(me, |talk| talk.person);
        let messages = list_unsent(store, id).await?;
        if !is_plain || messages.iter().filter_map(UnsentMessage::id).count() >= MESSAGES_MAX {
            return Err(refuse(to != me));
        }
        check_message(text, to != me)?;
        let mut post = topic.sign_post(text, None, &[], None).await?;
        // A message is identified by its time, so it must be later than the last one, even if the clock has gone back
        // since that was written.
        let last = all_unsent(store).await?.into_iter().rfind(|it| it.to == to);
        if let Some(last) = last.filter(|last| last.at >= post.order().at()) {
            post = sign_at(topic, text, UnixMs(last.at.0 + 1)).await?;
        }
        Ok(Some(UnsentMessage {
            to,
            talk: Some(id),
            at: post.order().at(),
            post: Some(post),
            is_final: false,
        }))
    }

    /// Stores a signed message. When it returns `Ok`, the message is on the disk.
    pub(crate) async fn keep_unsent(&self, message: &UnsentMessage) -> Result<(), Failure> {
        let one_at_a_time = self.local().posting.lock().await;
        self.local().store_unsent(message).await?;
        drop(one_at_a_time);
        // The device may have been let in meanwhile. An error would make the caller write the message again.
        self.post_unsent_or_log(None).await;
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
        if topic.group().is_none() {
            return Ok(None);
        }
        let _one_at_a_time = self.local().posting.lock().await;
        let store = topic.ports.store.as_ref();
        let mut messages = list_unsent(store, topic.keys.id).await?.into_iter();
        let Some(mut message) = messages.find(|message| message.id() == Some(id)) else {
            return Ok(None);
        };
        if store.missing(topic.keys.id, vec![id]).await?.is_empty() {
            // The message is a post already, and the node stopped before it deleted the entry. The caller changes the
            // post.
            return Ok(None);
        }
        message.post = None;
        message.is_final = false;
        if let Some(text) = text {
            check_message(text, message.to != topic.ports.identity.author())?;
            message.post = Some(sign_at(topic, text, message.at).await?);
        }
        self.local().store_unsent(&message).await?;
        Ok(Some(message.id().unwrap_or(id)))
    }

    /// Posts the unsent messages whenever a topic has let this device in, until the future is dropped.
    pub(crate) async fn follow_unsent(self) {
        let changed = Arc::new(Notify::new());
        self.notify_on(may_release, &changed);
        loop {
            changed.notified().await;
            while self.post_unsent_or_log(None).await.awaits_sync {
                // A change and the timeout are both reasons for another look.
                let _ = timeout(LOOK_EVERY, changed.notified()).await;
            }
        }
    }

    /// Like [`post_unsent`](Self::post_unsent), for a caller that must go on after a failure.
    pub(crate) async fn post_unsent_or_log(&self, read: Option<TopicId>) -> Pass {
        self.post_unsent(read).await.unwrap_or_else(|failure| {
            tracing::info!(why = %failure.in_one_line(), "failed to post the messages that waited");
            Pass::default()
        })
    }

    /// Posts the messages whose topic has let this device in, and deletes those of a topic that the user has left.
    ///
    /// Outside a direct message, a post must get the topic's timer. So it waits until this device has been in sync
    /// with a member, or has `read` the topic's mailbox as a member.
    pub(crate) async fn post_unsent(&self, read: Option<TopicId>) -> Result<Pass, Failure> {
        let _one_at_a_time = self.local().posting.lock().await;
        let ports = &self.inner.ports;
        let mut pass = Pass::default();
        let messages = all_unsent(ports.store.as_ref()).await?;
        if messages.is_empty() {
            return Ok(pass);
        }
        let talks = all_talks(ports.store.as_ref()).await?;
        for message in messages {
            let of_talks = talks.iter().filter(|talk| message.is_in(talk));
            let topics = of_talks.map(|talk| talk.topic).chain(message.talk);
            let open = topics
                .filter_map(|id| self.topic(&id))
                .find(|topic| topic.group().map(GroupHandle::standing) == Some(Standing::In));
            match (open, message.talk) {
                // `post` is `None` if the user has deleted the message.
                (Some(topic), _) if message.to != ports.identity.author() => {
                    if let Some(post) = &message.post {
                        topic
                            .post_again(post.content(), &[], message.at, None)
                            .await?;
                    }
                    self.local().forget_unsent(&message).await?;
                }
                (Some(topic), _)
                    if read == message.talk || topic.last_in_sync().await.is_some() =>
                {
                    self.post_with_timer(&topic, message).await?;
                    pass.has_posted = true;
                }
                (Some(topic), _) => {
                    pass.awaits_sync |= topic.state().await?.activity.neighbours > 0
                }
                (None, Some(id)) if ports.book.joined_topic(id).await?.is_none() => {
                    self.local().forget_unsent(&message).await?;
                }
                // The device still waits, or the message is for the next direct message with that person.
                (None, _) => {}
            }
        }
        Ok(pass)
    }

    /// Signs a message anew with the present time and the topic's timer, and posts it.
    async fn post_with_timer(
        &self,
        topic: &TopicHandle,
        mut message: UnsentMessage,
    ) -> Result<(), Failure> {
        if let Some(draft) = message.post.as_ref().filter(|_| !message.is_final) {
            let store = topic.ports.store.as_ref();
            let write = find_reserved(store, topic.keys.id, &[TIMER_KEY])
                .await?
                .pop();
            let timer = write.and_then(|it| Timer::from_entry(&it.entry()?));
            message.post = Some(topic.sign_post(draft.content(), None, &[], timer).await?);
            message.is_final = true;
            self.local().store_unsent(&message).await?;
        }
        if let Some(post) = message.post.clone() {
            topic.submit(post).await?;
        }
        self.local().forget_unsent(&message).await?;
        // Screens show the message under its earlier id.
        topic.announce(TopicEvent::Resync);
        Ok(())
    }

    /// Detaches the unsent messages from a talk that is being left, so that the next talk with that person gets them.
    pub(crate) async fn release_unsent(&self, talk: TopicId) -> Result<(), Failure> {
        let _one_at_a_time = self.local().posting.lock().await;
        for message in all_unsent(self.inner.ports.store.as_ref()).await? {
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
}

/// The result of one pass through the unsent messages of the topics that are no direct messages.
#[derive(Default)]
pub(crate) struct Pass {
    pub(crate) has_posted: bool,
    /// Whether a topic has let this device in, and is being synced with a member.
    awaits_sync: bool,
}

fn may_release(_: &TopicName, event: &TopicEvent) -> bool {
    matches!(
        event,
        TopicEvent::Standing { .. } | TopicEvent::PeerJoined { .. }
    )
}

async fn sign_at(topic: &TopicHandle, text: &str, at: UnixMs) -> Result<SignedEvent, PostError> {
    let draft = Draft::post(topic.keys.tag(), text, at);
    Ok(topic.ports.identity.sign(draft).await?)
}

/// A message in a direct message must also fit into a first message.
fn check_message(text: &str, is_talk: bool) -> Result<(), Failure> {
    if text.trim().is_empty() {
        return Err(PostError::Empty.into());
    }
    if is_talk && text.chars().count() > TEXT_CHARS_MAX {
        return Err(refuse(is_talk));
    }
    Ok(())
}

fn refuse(is_talk: bool) -> Failure {
    let lines = MESSAGES_MAX;
    if is_talk {
        let chars = TEXT_CHARS_MAX;
        TalkProblem::TalkNotOpen { lines, chars }.into()
    } else {
        MemberProblem::OnlyTextsWait { lines }.into()
    }
}
