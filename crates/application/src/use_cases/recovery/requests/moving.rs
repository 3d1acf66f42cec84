//! A member's requests about a private topic that its owner has recreated after a theft: move, undo the move, or stay.
//!
//! To *move* is to use the new topic in place of the old one. The *offer* is the entry by which the new topic claims to
//! replace the old one. This file also has `resolve_writable`, through which every request that writes to a topic
//! passes. It must never let anything be written into a topic that was recreated, where a thief may read, until the
//! user has chosen to stay.

use kukuri_domain::{EventId, TopicId, TopicRef};
use kukuri_protocol::safeguard::Safeguard;

use crate::{
    Failure,
    catalogue::problems::{MoveProblem, TalkProblem},
    engine::{
        TopicHandle,
        members::first_invites,
        topic_names::{is_talk_name, notes_name},
    },
    ports::JoinedTopic,
    use_cases::{
        context::{Running, Stored, apart},
        lookup::topics::by_id,
        recovery::notices::Offer,
        scope::Scope,
    },
    views::{MoveOfferView, TopicView},
};

impl Running {
    /// Returns what the user needs to decide on a move.
    ///
    /// That is who offers it, the safety words to compare with that person by voice, and the user's messages in the old
    /// topic that a member may lack.
    pub(crate) async fn show_move_offer(&self, topic: &TopicRef) -> Result<MoveOfferView, Failure> {
        let Offer { old, new, claim } = self.stored.find_offer(topic).await?;
        let me = self.stored.profile.author;
        let topic = self.resolve_handle(&by_id(new.id)).await?;
        let roster = self.engine.roster(new.id).await?.unwrap_or_default();
        let words = match first_invites(&roster).get(&me).filter(|_| claim.by != me) {
            Some(invite) => Some(
                self.stored
                    .safety_words
                    .get(topic.keys().group, *invite)
                    .await?,
            ),
            None => None,
        };
        let mut messages = self.list_unconfirmed(old.id).await?;
        // The user is offered to forward these to the new topic, and disappearing messages cannot be forwarded.
        messages.retain(|message| message.expires_at.is_none());
        Ok(MoveOfferView {
            topic: new.name,
            topic_id: new.id,
            old_topic: old.name,
            old_topic_id: old.id,
            by: self.stored.get_author(claim.by).await?,
            words,
            unconfirmed: messages
                .iter()
                .filter(|it| !it.is_confirmed_by_any)
                .map(|it| it.text.clone())
                .collect(),
            messages,
        })
    }

    /// Moves the user to the new topic. `topic` may name the old or the new one, and repeating the request is harmless.
    pub(crate) async fn move_topic(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let found = self.stored.find_topic(topic).await?.id;
        let moves = self.recovery.list_moves().await?;
        let new = match self.stored.find_offer(topic).await {
            // The user has moved already.
            Ok(offer) if moves.move_into(offer.new.id).is_some() => offer.new.id,
            Ok(offer) => {
                let recovery = self.recovery.clone();
                // Right after a start, this waits until the stored topics run.
                self.engine.all_topics().await;
                apart(async move { recovery.accept_move(&offer).await.map(|()| offer.new.id) })
                    .await?
            }
            // The user has moved already, and the offer is no longer listed because the old topic was stopped.
            Err(_) if moves.move_into(found).is_some() => found,
            Err(failure) => return Err(failure),
        };
        self.load_topic_view(&by_id(new)).await
    }

    /// Records the user's yes to a move whose offer may not have arrived yet.
    pub(crate) async fn agree_to_move(
        &self,
        new: &TopicRef,
        old: &TopicRef,
    ) -> Result<(), Failure> {
        let new = self.stored.find_topic(new).await?.id;
        let old = self.stored.find_topic(old).await?.id;
        self.recovery.agree_to_move(old, new).await
    }

    pub(crate) async fn undo_move(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let found = self.stored.find_readable(topic).await?;
        let list = self.recovery.list_moves().await?;
        let new = list.moved_to(found.id).unwrap_or(found.id);
        let moved = list.move_into(new).cloned();
        let moved = moved.ok_or(MoveProblem::NoMoveToUndo { topic: found.name })?;
        self.engine.all_topics().await;
        let recovery = self.recovery.clone();
        let old = apart(async move { recovery.undo_move(new, &moved).await }).await?;
        self.build_topic_view(&old).await
    }

    /// Dismisses the warning, so that the user can write in the old topic again. `topic` may name either topic.
    pub(crate) async fn stay_in_topic(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let found = self.stored.find_topic(topic).await?.id;
        let offers = self.stored.notices().list_offers().await?;
        let offer = offers.iter().find(|offer| offer.new.id == found);
        let old = offer.map_or(found, |offer| offer.old.id);
        self.recovery.stay(old).await?;
        self.load_topic_view(&by_id(old)).await
    }

    /// Resolves a topic for a request that writes there.
    ///
    /// It refuses if a thief may read what is written: the topic was recreated, or it holds the user's notes to self
    /// and a stolen device still has access or a key.
    pub(crate) async fn resolve_writable(&self, topic: &TopicRef) -> Result<TopicHandle, Failure> {
        let handle = self.resolve_handle(topic).await?;
        let topic = handle.name();
        // The notes may still be readable after a theft was reported. A limited device can report one, but lacks the
        // member key with which it could shut the thief out of the notes.
        if topic == notes_name(self.stored.profile.author) {
            let thefts = self.recovery.find_thefts().await?;
            let id = handle.keys().id;
            if thefts.readable.contains(&id) {
                // New notes with new keys would be safe, but cannot be made while the system clock is behind the theft.
                let problem = if thefts.is_clock_behind && !thefts.with_place.contains(&id) {
                    TalkProblem::NotesWaitForClock
                } else {
                    TalkProblem::NotesAreNotSafe
                };
                return Err(problem.into());
            }
        }
        // Only ordinary private topics are recreated. The safeguard is always on, except in simulations.
        let can_be_recreated =
            handle.group().is_some() && !is_talk_name(&topic) && !topic.is_of_devices();
        if !can_be_recreated || !Safeguard::WarnInRecreatedTopics.is_on() {
            return Ok(handle);
        }
        let notices = self.stored.notices();
        let read = || notices.has_claims(handle.keys().id);
        if !handle.cache.has_claims.get(notices.book, read).await? {
            return Ok(handle);
        }
        let offers = notices.list_offers().await?;
        let warning = self.stored.find_warning(handle.keys().id, &offers).await?;
        let Some(warning) = warning else {
            return Ok(handle);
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

    /// Finds the offer in which `topic` is the old or the new topic. Fails if there is none, or more than one.
    async fn find_offer(&self, topic: &TopicRef) -> Result<Offer, Failure> {
        let JoinedTopic {
            id, name: topic, ..
        } = self.find_topic(topic).await?;
        let mut offers = self.notices().list_offers().await?;
        offers.retain(|offer| offer.old.id == id || offer.new.id == id);
        // A topic that was recreated twice is the new topic of one offer and the old one of the next. Take the next.
        if offers.len() > 1 && offers.iter().any(|offer| offer.old.id == id) {
            offers.retain(|offer| offer.old.id == id);
        }
        if offers.len() > 1 {
            let new = Vec::from_iter(offers.iter().map(|offer| format!("#{}", offer.new.name)));
            let new = new.join(", ");
            return Err(MoveProblem::SeveralMovesOffered { topic, new }.into());
        }
        Ok(offers.pop().ok_or(MoveProblem::NoMoveOffered { topic })?)
    }
}
