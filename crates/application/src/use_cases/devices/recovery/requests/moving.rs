//! A member's requests about a private topic that its owner has recreated after a theft.
//!
//! The owner has founded a *new* topic in place of the *old* one, and has written an *offer* into it: an entry that
//! names the old topic. The member can *move*, which is to use the new topic from now on, undo that, or *stay* in the
//! old topic. These requests only work out which two topics the user means. `recovery::moving` does the rest.

use kukuri_domain::{TopicId, TopicRef};

use crate::{
    Failure,
    catalogue::problems::MoveProblem,
    engine::members::first_invites,
    use_cases::{
        context::{Running, Stored, apart},
        devices::recovery::notices::Offer,
        lookup::topics::by_id,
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
        // The user has no words to compare if the offer comes from another of their own devices.
        let is_own = claim.by == self.stored.profile.author;
        let words = self.find_invite_words(new.id).await?.filter(|_| !is_own);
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
            // This field has the texts that nobody has confirmed.
            unconfirmed: messages
                .iter()
                .filter(|it| !it.is_confirmed_by_any)
                .map(|it| it.text.clone())
                .collect(),
            messages,
        })
    }

    /// The safety words of the invite by which the user first joined a topic. `None` if the log has no such invite.
    async fn find_invite_words(&self, topic: TopicId) -> Result<Option<String>, Failure> {
        let group = self.resolve_handle(&by_id(topic)).await?.keys().group;
        let roster = self.engine.roster(topic).await?.unwrap_or_default();
        let Some(invite) = first_invites(&roster).remove(&self.stored.profile.author) else {
            return Ok(None);
        };
        Ok(Some(self.stored.safety_words.get(group, invite).await?))
    }

    /// Moves the user to the new topic. `topic` may name the old or the new one, and repeating the request is harmless.
    pub(crate) async fn move_topic(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let named = self.stored.find_topic(topic).await?.id;
        let offer = match self.stored.find_offer(topic).await {
            Ok(offer) => offer,
            Err(failure) => {
                // A move stops the old topic, and its offer is then no longer listed. So the user may have moved.
                let moves = self.recovery.list_moves().await?;
                if moves.move_into(named).is_none() {
                    return Err(failure);
                }
                return self.load_topic_view(&by_id(named)).await;
            }
        };
        let new = offer.new.id;
        // Right after a start, this waits until the stored topics run.
        self.engine.all_topics().await;
        let recovery = self.recovery.clone();
        apart(async move { recovery.accept_move(&offer).await }).await?;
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

    /// Undoes a move, and returns the old topic. `topic` may name the old or the new one.
    pub(crate) async fn undo_move(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let named = self.stored.find_readable(topic).await?;
        let moves = self.recovery.list_moves().await?;
        let new = moves.moved_to(named.id).unwrap_or(named.id);
        let Some(moved) = moves.move_into(new).cloned() else {
            return Err(MoveProblem::NoMoveToUndo { topic: named.name }.into());
        };
        // Right after a start, this waits until the stored topics run.
        self.engine.all_topics().await;
        let recovery = self.recovery.clone();
        let old = apart(async move { recovery.undo_move(new, &moved).await }).await?;
        self.build_topic_view(&old).await
    }

    /// Dismisses the warning, so that the user can write in the old topic again. `topic` may name either topic.
    pub(crate) async fn stay_in_topic(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        let named = self.stored.find_topic(topic).await?.id;
        let offers = self.stored.notices().list_offers().await?;
        let offer = offers.iter().find(|offer| offer.new.id == named);
        let old = offer.map_or(named, |offer| offer.old.id);
        self.recovery.stay(old).await?;
        self.load_topic_view(&by_id(old)).await
    }
}

impl Stored {
    /// Finds the offer in which `topic` is the old or the new topic. Fails if there is none, or more than one.
    async fn find_offer(&self, topic: &TopicRef) -> Result<Offer, Failure> {
        let named = self.find_topic(topic).await?;
        let id = named.id;
        let topic = named.name;
        let mut offers = self.notices().list_offers().await?;
        offers.retain(|offer| offer.old.id == id || offer.new.id == id);
        // After two recreations, the topic in the middle is the new topic of one offer and the old topic of a later
        // one. The user means the later one.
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
