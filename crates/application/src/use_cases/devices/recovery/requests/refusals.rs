//! The checks by which other subjects refuse a request after a theft.
//!
//! Every request that writes to a topic gets that topic from `resolve_writable`. It must never let anything be written
//! into a recreated topic, where a thief may read, until the user has chosen to stay there. For as long, a reader
//! who names trusted writers believes nothing there. The other two checks keep the user from using the old topic after
//! a move.

use kukuri_domain::{EventId, TopicId, TopicRef};
use kukuri_protocol::safeguard::Safeguard;

use crate::{
    Failure,
    catalogue::problems::{MoveProblem, TalkProblem, TrustProblem},
    engine::{
        TopicHandle,
        topic_names::{can_be_recreated, is_talk_name, notes_name},
    },
    use_cases::{
        context::{Running, Stored},
        lookup::scope::Scope,
    },
};

impl Running {
    /// Resolves a topic for a request that writes there. It refuses if a thief may read what is written.
    pub(crate) async fn resolve_writable(&self, topic: &TopicRef) -> Result<TopicHandle, Failure> {
        let handle = self.resolve_handle(topic).await?;
        self.refuse_exposed_notes(&handle).await?;
        self.refuse_recreated(&handle).await?;
        Ok(handle)
    }

    /// Refuses the user's notes while a stolen device still has access to them, or one of their keys.
    ///
    /// That can last beyond the report of the theft. A limited device can report one, but lacks the member key with
    /// which it could shut the thief out of the notes.
    async fn refuse_exposed_notes(&self, handle: &TopicHandle) -> Result<(), Failure> {
        if handle.name() != notes_name(self.stored.profile.author) {
            return Ok(());
        }
        let thefts = self.recovery.find_thefts().await?;
        let id = handle.keys().id;
        if !thefts.readable.contains(&id) {
            return Ok(());
        }
        // New notes with new keys would be safe, but cannot be made while the system clock is behind the theft.
        if thefts.is_clock_behind && !thefts.with_place.contains(&id) {
            return Err(TalkProblem::NotesWaitForClock.into());
        }
        Err(TalkProblem::NotesAreNotSafe.into())
    }

    /// Refuses a topic that its owner has recreated, unless the user has chosen to stay in it.
    async fn refuse_recreated(&self, handle: &TopicHandle) -> Result<(), Failure> {
        let topic = handle.name();
        let id = handle.keys().id;
        // Only ordinary private topics are recreated. The safeguard is always on, except in simulations.
        let is_ordinary =
            handle.group().is_some() && !is_talk_name(&topic) && !topic.is_of_devices();
        if !is_ordinary || !Safeguard::WarnInRecreatedTopics.is_on() {
            return Ok(());
        }
        // Every write comes through here, so the usual answer is cached: nobody claims that the topic was recreated.
        let notices = self.stored.notices();
        let read = || notices.has_claims(id);
        if !handle.cache.has_claims.get(notices.book, read).await? {
            return Ok(());
        }
        let offers = notices.list_offers().await?;
        let Some(warning) = self.stored.find_warning(id, &offers).await? else {
            return Ok(());
        };
        // The advice depends on whether the user has joined the new topic, waits to be admitted, or has no invite yet.
        let problem = match (warning.new_topic, warning.waits_for) {
            (Some(new), _) => MoveProblem::NotMoved { topic, new },
            (None, Some(new)) => MoveProblem::WaitsForNewTopic { topic, new },
            (None, None) => MoveProblem::NotInvitedAnew { topic },
        };
        Err(problem.into())
    }

    /// Refuses an invite to a topic from which the user has moved, because the node would stop that topic again.
    pub(crate) async fn refuse_moved_from(&self, topic: TopicId) -> Result<(), Failure> {
        let moves = self.recovery.list_moves().await?;
        match moves
            .moved_to(topic)
            .and_then(|new| self.engine.topic(&new))
        {
            Some(new) => Err(MoveProblem::MovedFromTopic { topic: new.name() }.into()),
            None => Ok(()),
        }
    }
}

impl Stored {
    /// Refuses to vouch for the writers in a topic that its owner has recreated, unless the user has chosen to stay.
    ///
    /// The thief signs as the owner there, and can name admins.
    pub(crate) async fn refuse_trust_in_recreated(&self, topic: &TopicRef) -> Result<(), Failure> {
        let topic = self.find_readable(topic).await?;
        if !can_be_recreated(&topic) {
            return Ok(());
        }
        let offers = self.notices().list_offers().await?;
        if self.find_warning(topic.id, &offers).await?.is_some() {
            return Err(TrustProblem::UntrustedTopic { topic: topic.name }.into());
        }
        Ok(())
    }

    /// Refuses to reply to or change a post that `topic` shows from a topic which it has replaced.
    ///
    /// Nobody runs the replaced topic any more, so the change would reach nobody.
    pub(crate) async fn refuse_earlier(
        &self,
        topic: &TopicHandle,
        post: EventId,
    ) -> Result<(), Failure> {
        let source = self
            .load_source(topic.keys().id, &topic.name(), Scope::Plain)
            .await?;
        if source.earlier.is_empty() {
            return Ok(());
        }
        match self.locate_event(&source, post).await? {
            Some((holder, _)) if source.earlier.contains(&holder) => {
                Err(MoveProblem::EarlierPost.into())
            }
            _ => Ok(()),
        }
    }
}
