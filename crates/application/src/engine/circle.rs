//! A public topic with a founder: its circle topic runs beside the plain one, with an actor of its own.
//!
//! Owns the start and the end of the circle topic, and what each of the two topics knows of the other. Must never
//! list the circle topic among the joined ones, and never remove anything from the plain topic. The actor of the
//! plain topic may wait for that of the circle topic, never the other way round.

mod keeper;
mod repeating;

use std::sync::{Arc, Mutex, PoisonError, Weak};

use kukuri_domain::{
    AuthorId, EventId, TopicId, TopicKeys, TopicName, UnixMs, VerifiedEvent,
    circle::{Circle, Page, Subject, Word},
    event::Draft,
};

use super::{Engine, JoinError, PostError, Posted, TopicHandle, finish, topic::Command};
use crate::{
    ports::{
        StoreError,
        circles::{Founders, read_circle, record_founder},
    },
    views::{Arrival, TopicEvent},
};

pub(super) use keeper::Keeper;

/// The other half of a topic.
#[derive(Clone)]
pub(super) enum Twin {
    /// Of a plain or private topic: its circle topic, while one runs.
    Circle(Arc<Mutex<Weak<TopicHandle>>>),
    /// Of a circle topic: its keeper, which has the plain topic.
    Plain(Arc<Keeper>),
}

impl Engine {
    /// Chooses the founder of a public topic, or none. If the topic is joined, it returns when the new circle
    /// topic runs and has the circle's stored events.
    ///
    /// # Errors
    /// [`JoinError`]; if the choice was stored, the next start follows it.
    pub async fn set_founder(
        &self,
        name: &TopicName,
        founder: Option<AuthorId>,
    ) -> Result<(), JoinError> {
        let one_at_a_time = self.inner.changing.lock().await;
        if self.inner.cancel.is_cancelled() {
            return Err(JoinError::Stopping);
        }
        let book = &self.inner.ports.book;
        let id = TopicKeys::public(name.clone()).id;
        let Some(plain) = self.topic(&id) else {
            return Ok(record_founder(book.as_ref(), name, founder).await?);
        };
        if plain.circle().map(|circle| circle.founder()) == founder {
            return Ok(());
        }
        // First, so that its keeper notes nothing after the choice has changed.
        self.end_circle(id).await;
        let recorded = record_founder(book.as_ref(), name, founder).await;
        self.begin_circle(&plain, true).await?;
        recorded?;
        drop(one_at_a_time);
        match plain.circle_topic() {
            Some(circle) => {
                circle.follow_labels().await?;
                circle.announce(TopicEvent::Resync);
            }
            None => plain.announce(TopicEvent::Resync),
        }
        Ok(())
    }

    /// Starts the circle topic of a plain topic that runs, if it has a founder.
    pub(super) async fn begin_circle(
        &self,
        plain: &TopicHandle,
        is_looked_at: bool,
    ) -> Result<(), JoinError> {
        let ports = &self.inner.ports;
        let name = &plain.keys.name;
        let founders = Founders::read(ports.book.as_ref(), plain.keys.id).await?;
        let Some(founder) = founders.chosen else {
            return Ok(());
        };
        let circle = read_circle(ports.store.as_ref(), name, founder).await?;
        let keeper = Arc::new(Keeper::new(plain.clone(), circle, founders.earlier));
        let keys = Arc::new(TopicKeys::of_circle(name.clone(), founder));
        let link = ports.network.join(keys.clone()).await?;
        let begun = self.begin(ports.clone(), keys, link, is_looked_at, None, Some(keeper));
        Box::pin(begun).await.map(drop)
    }

    /// Ends the circle topic of a plain topic, if one runs.
    pub(super) async fn end_circle(&self, plain: TopicId) {
        let Some(plain) = self.topic(&plain) else {
            return;
        };
        let circle = plain.circle_topic();
        let joined = circle.and_then(|circle| self.lock_topics().remove(&circle.keys.id));
        plain.set_circle_topic(Weak::new());
        if let Some(joined) = joined {
            finish(joined).await;
        }
    }
}

impl TopicHandle {
    /// The roles and the page, if the topic has a founder.
    pub fn circle(&self) -> Option<Arc<Circle>> {
        Some(self.circle_topic()?.keeper()?.circle())
    }

    /// The circle topic, if the topic has a founder. It may be this one.
    pub fn circle_topic(&self) -> Option<TopicHandle> {
        match &self.twin {
            Twin::Plain(_) => Some(self.clone()),
            Twin::Circle(slot) => {
                let slot = slot.lock().unwrap_or_else(PoisonError::into_inner);
                slot.upgrade().map(|circle| (*circle).clone())
            }
        }
    }

    /// The plain topic of a circle topic, and any other topic itself.
    pub fn plain_topic(&self) -> TopicHandle {
        self.keeper().map_or(self, |keeper| &keeper.plain).clone()
    }

    /// Publishes a host's label about each subject. Returns when the circle topic holds what the new roles say.
    ///
    /// # Errors
    /// [`PostError::NotAMember`] if the user is no host; after any other, some labels may be stored.
    pub async fn label(&self, word: Word, subjects: &[Subject]) -> Result<(), PostError> {
        self.label_from(self.ports.clock.now().unix, word, subjects)
            .await
    }

    /// The same, dated at `earliest` or just after the labels that this device holds about the subject.
    pub(crate) async fn label_from(
        &self,
        earliest: UnixMs,
        word: Word,
        subjects: &[Subject],
    ) -> Result<(), PostError> {
        let keeper = self.circle_keeper()?;
        let _one_at_a_time = keeper.writing.lock().await;
        let (topic, circle) = self.settled_circle().await?;
        for subject in subjects {
            let replaced = circle.label_times(*subject);
            let draft = |at| Draft::label(circle.id(), word, *subject, at);
            let posted = topic.publish_replacing(earliest, &replaced, draft).await?;
            topic.record_repeated(posted.event.order()).await?;
        }
        Ok(topic.follow_labels().await?)
    }

    /// Publishes the founder's page.
    ///
    /// # Errors
    /// [`PostError::NotAMember`] if the user is not the founder.
    pub async fn set_page(&self, page: &Page) -> Result<Posted, PostError> {
        let keeper = self.circle_keeper()?;
        let _one_at_a_time = keeper.writing.lock().await;
        let (topic, circle) = self.settled_circle().await?;
        let now = self.ports.clock.now().unix;
        let replaced = Vec::from_iter(circle.page_order().map(|order| order.at()));
        let draft = |at| Draft::page(&topic.keys, page, at);
        let posted = topic.publish_replacing(now, &replaced, draft).await?;
        topic.record_repeated(posted.event.order()).await?;
        topic.follow_labels().await?;
        Ok(posted)
    }

    fn circle_keeper(&self) -> Result<Arc<Keeper>, PostError> {
        let topic = self.circle_topic().ok_or(PostError::NotAMember)?;
        topic.keeper().cloned().ok_or(PostError::NotAMember)
    }

    /// The circle topic, and its circle by all labels that are stored.
    async fn settled_circle(&self) -> Result<(TopicHandle, Arc<Circle>), PostError> {
        let topic = self.circle_topic().ok_or(PostError::NotAMember)?;
        topic.follow_labels().await?;
        let circle = topic.circle().ok_or(PostError::NotAMember)?;
        Ok((topic, circle))
    }

    /// The circle topic of a plain topic, or the plain topic of a circle topic.
    pub(super) fn other_half(&self) -> Option<TopicHandle> {
        match self.keeper() {
            Some(keeper) => Some(keeper.plain.clone()),
            None => self.circle_topic(),
        }
    }

    /// The id of the half that holds an event, the circle topic's if both do.
    pub(super) async fn half_with(&self, id: EventId) -> Result<TopicId, StoreError> {
        if let Some(circle) = self.circle_topic()
            && self
                .ports
                .store
                .missing(circle.keys.id, vec![id])
                .await?
                .is_empty()
        {
            return Ok(circle.keys.id);
        }
        Ok(self.keys.plain_id())
    }

    /// The halves to which an own event goes. The circle topic is first, so that it knows the event for an own one
    /// before the plain topic hands it over.
    pub(super) fn halves_for(&self, event: &VerifiedEvent) -> Vec<TopicHandle> {
        let is_for = |half: &TopicHandle| match half.keeper() {
            Some(keeper) => event.circle().is_some() || keeper.circle().takes(event),
            None => event.circle().is_none(),
        };
        let halves = self.circle_topic().into_iter().chain([self.plain_topic()]);
        halves.filter(is_for).collect()
    }

    /// Hands events that arrived in this plain topic to its circle topic. A stranger's flood ends here.
    pub(super) async fn hand_to_circle(&self, mut events: Vec<VerifiedEvent>, arrival: Arrival) {
        let Some((topic, circle)) = self.circle_topic().zip(self.circle()) else {
            return;
        };
        events.retain(|event| circle.takes(event));
        if !events.is_empty() {
            // A circle topic that has ended copies them when it is chosen again.
            let _ = topic.commands.send(Command::Hand { events, arrival }).await;
        }
    }

    /// The keeper of a circle topic.
    pub(super) fn keeper(&self) -> Option<&Arc<Keeper>> {
        match &self.twin {
            Twin::Plain(keeper) => Some(keeper),
            Twin::Circle(_) => None,
        }
    }

    pub(super) fn set_circle_topic(&self, circle: Weak<TopicHandle>) {
        if let Twin::Circle(slot) = &self.twin {
            *slot.lock().unwrap_or_else(PoisonError::into_inner) = circle;
        }
    }
}
