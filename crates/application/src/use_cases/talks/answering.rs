//! Lets the user write in a talk that has not let this device in yet.
//!
//! Owns these lines until they are posts. Must never lose one, nor post one twice: its note goes only after
//! its post is stored, and posting it again makes the same event.

use kukuri_domain::{EventId, SignedEvent, TopicId, UnixMs, event::Draft};

use super::Talks;
use crate::{
    Failure,
    catalogue::problems::TalkProblem,
    engine::{
        GroupHandle, PostError, TopicHandle,
        invitations::{
            Talk, all_talks,
            first_messages::{LINES_MAX, TEXT_CHARS_MAX},
            waiting_lines::{WaitingLine, all_waiting, waiting_in},
        },
    },
    views::Standing,
};

impl Talks {
    /// Signs the next line of a talk in which this device waits. Returns `None` in any other topic.
    /// `is_plain` says that the post has no files and is no reply.
    pub(crate) async fn sign_line(
        &self,
        topic: &TopicHandle,
        text: &str,
        is_plain: bool,
    ) -> Result<Option<(Talk, SignedEvent)>, Failure> {
        let Some(talk) = self.waiting_talk(topic).await? else {
            return Ok(None);
        };
        let lines = waiting_in(self.ports.store.as_ref(), &talk).await?;
        if !is_plain || lines.iter().filter_map(WaitingLine::id).count() >= LINES_MAX {
            return Err(not_open());
        }
        check_line(text)?;
        let event = topic.sign_post(text, None, &[]).await?;
        // The time names the line, and the clock may have gone back since the last start.
        let event = match lines.last() {
            Some(last) if last.at >= event.order().at() => {
                self.sign_at(topic, text, UnixMs(last.at.0 + 1)).await?
            }
            _ => event,
        };
        Ok(Some((talk, event)))
    }

    /// Stores a signed line. When it returns `Ok`, the line is on the disk.
    pub(crate) async fn keep_line(&self, talk: &Talk, event: SignedEvent) -> Result<(), Failure> {
        let _one_at_a_time = self.opening.lock().await;
        let line = WaitingLine {
            to: talk.person,
            talk: Some(talk.topic),
            at: event.order().at(),
            post: Some(event),
        };
        self.notes().note_waiting(&line).await?;
        // The device may have been let in meanwhile. An error would make the caller write the line again.
        if let Err(failure) = Box::pin(self.post_waiting_lines()).await {
            tracing::info!(why = %failure.in_one_line(), "failed to post the lines that waited");
        }
        Ok(())
    }

    /// Gives a waiting line another text, or with `None` deletes it. Returns the id that it has afterwards,
    /// or `None` if no line with this id waits.
    pub(crate) async fn change_line(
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
        let lines = waiting_in(store, &talk).await?;
        let Some(mut line) = lines.into_iter().find(|line| line.id() == Some(id)) else {
            return Ok(None);
        };
        if store.missing(talk.topic, vec![id]).await?.is_empty() {
            // The node stopped between the post and the removal of its note.
            return Ok(None);
        }
        line.post = None;
        if let Some(text) = text {
            check_line(text)?;
            line.post = Some(self.sign_at(topic, text, line.at).await?);
        }
        self.notes().note_waiting(&line).await?;
        Ok(Some(line.id().unwrap_or(id)))
    }

    /// Posts the lines whose talk has let this device in, and deletes those of a talk that the user has left.
    /// The caller holds `opening`.
    pub(super) async fn post_waiting_lines(&self) -> Result<(), Failure> {
        let store = self.ports.store.as_ref();
        let lines = all_waiting(store).await?;
        if lines.is_empty() {
            return Ok(());
        }
        let talks = all_talks(store).await?;
        for line in lines {
            let open = talks
                .iter()
                .filter(|talk| line.is_in(talk))
                .filter_map(|talk| self.engine.topic(&talk.topic))
                .find(|topic| standing_in(topic) == Some(Standing::In));
            let is_done = match (open, line.talk) {
                (Some(topic), _) => {
                    if let Some(post) = &line.post {
                        topic.post_again(post.content(), &[], line.at).await?;
                    }
                    true
                }
                (None, Some(talk)) => self.ports.book.joined_topic(talk).await?.is_none(),
                (None, None) => false,
            };
            if is_done {
                self.notes().forget_waiting(&line).await?;
            }
        }
        Ok(())
    }

    /// Keeps the lines of a talk for the one that replaces it.
    pub(super) async fn release_waiting_lines(&self, talk: TopicId) -> Result<(), Failure> {
        for line in all_waiting(self.ports.store.as_ref()).await? {
            if line.talk == Some(talk) {
                let line = WaitingLine { talk: None, ..line };
                self.notes().note_waiting(&line).await?;
            }
        }
        Ok(())
    }

    /// The talk with another person that this topic is, if this device waits to be let in.
    async fn waiting_talk(&self, topic: &TopicHandle) -> Result<Option<Talk>, Failure> {
        let is_waiting = standing_in(topic) == Some(Standing::Waiting);
        let Some(group) = topic.group().filter(|_| is_waiting) else {
            return Ok(None);
        };
        // A member that checks another ticket stands as waiting too.
        if group.roster().await?.is_in {
            return Ok(None);
        }
        self.talk_of(topic).await
    }

    /// The talk with another person that this topic is.
    async fn talk_of(&self, topic: &TopicHandle) -> Result<Option<Talk>, Failure> {
        if topic.group().is_none() {
            return Ok(None);
        }
        let mut talks = all_talks(self.ports.store.as_ref()).await?.into_iter();
        Ok(talks.find(|talk| talk.topic == topic.keys().id && talk.person != self.me()))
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

fn standing_in(topic: &TopicHandle) -> Option<Standing> {
    topic.group().map(GroupHandle::standing)
}

fn check_line(text: &str) -> Result<(), Failure> {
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
        lines: LINES_MAX,
        chars: TEXT_CHARS_MAX,
    };
    problem.into()
}
