//! Tells whether a message can reach a person, so that the user learns it before writing.
//!
//! Must never write anything, nor refuse a message that may still arrive.

use kukuri_domain::AuthorId;

use super::{Talks, carriers::Route, joined::JoinedTalk, standing_in};
use crate::{
    Failure,
    catalogue::problems::TalkProblem,
    engine::{
        TopicHandle,
        requests::{Answer, all_received, newest_request},
        talks::all_talks,
        topic_names::is_talk_name,
    },
    views::Standing,
};

impl Talks {
    /// Whether the user has a direct message (a *talk*) with this person, or has a way to begin one.
    pub(crate) async fn can_reach(&self, person: AuthorId) -> Result<bool, Failure> {
        let joined = self.joined_with(person).await?;
        if person == self.me() || !joined.iter().all(has_ended) {
            return Ok(true);
        }
        let store = self.ports.store.as_ref();
        let received = all_received(store).await?;
        let request = newest_request(&received, &all_talks(store).await?, person, self.now());
        if request.is_some_and(|request| request.answer != Some(Answer::Accepted)) {
            return Ok(true);
        }
        let route = self.carriers().await?.route_to(person).await?;
        Ok(!matches!(route, Route::None))
    }

    /// Fails if `topic` is a talk that has ended.
    pub(crate) async fn refuse_ended(&self, topic: &TopicHandle) -> Result<(), Failure> {
        // A device that waits keeps its messages for the next talk, and one that is out cannot write anyway.
        // Every post comes through here, and the name spares other topics a read of the store.
        if !is_talk_name(&topic.name()) || standing_in(topic) != Some(Standing::In) {
            return Ok(());
        }
        let Some(talk) = self.talk_of(topic).await? else {
            return Ok(());
        };
        let joined = JoinedTalk::read(talk, topic.clone(), &[], self.me()).await;
        if joined.as_ref().is_some_and(has_ended) {
            return Err(TalkProblem::TalkIsOver { talk: topic.name() }.into());
        }
        Ok(())
    }
}

/// Whether a talk is over for good. One whose other person has lost their devices goes on if they restore one.
fn has_ended(joined: &JoinedTalk) -> bool {
    joined.is_over() && !joined.has_lost_device()
}
