//! Runs the second topic that a moderated public topic needs (ADR 0089).
//!
//! A reader of a public topic may choose a *founder*, whose moderation they follow. The founder and the moderators,
//! together the *hosts*, approve or hide people with signed *labels*. Hosts and approved people form the *circle*. The
//! node then runs two topics, each with its own actor:
//!
//! - The *plain topic* is the ordinary public topic, in which anybody can write.
//! - The *circle topic* takes only the circle's events, the labels and the founder's *page*, which has the topic's
//!   description and pinned posts. So strangers cannot flood it.
//!
//! This module starts and ends the circle topic, and publishes labels and the page. `keeper` moves events when roles
//! change. The circle topic must never be listed among the joined topics, and nothing is ever removed from the plain
//! topic. The plain topic's actor may wait for that of the circle topic, never the other way round.

mod keeper;
mod repeating;

use std::sync::{Arc, Weak};

use kukuri_domain::{
    AuthorId, TopicId, TopicKeys, TopicName, UnixMs,
    circle::{Circle, Page, Subject, Word},
    event::Draft,
};

use super::{
    Engine, JoinError, finish,
    handle::{Keeper, PostError, Posted, TopicHandle},
};
use crate::{
    ports::circles::{Founders, read_circle, record_founder},
    views::TopicEvent,
};

impl Engine {
    /// Chooses whose moderation the user follows in a public topic. `None` follows nobody.
    ///
    /// If the topic is joined, this returns when the new circle topic runs and the approved people's stored events have
    /// been copied into it.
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
        // End the old circle topic first, so that its `keeper` task records nothing after the founder has changed.
        self.end_circle(id).await;
        let recorded = record_founder(book.as_ref(), name, founder).await;
        // Start a circle topic even if the record failed. It is then the old founder's again.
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

    /// Starts the circle topic of a running plain topic, if the user has chosen a founder for it. `is_looked_at` says
    /// that the topic is in use now, so that it searches for members more often.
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
        begun.await.map(drop)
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
    /// Publishes a label about each subject, which approves or hides a person, for example. Returns when the circle
    /// topic's events match the new roles.
    ///
    /// # Errors
    /// [`PostError::NotAMember`] if the user is neither the founder nor a moderator. After any other error, some of the
    /// labels may be stored.
    pub async fn label(&self, word: Word, subjects: &[Subject]) -> Result<(), PostError> {
        self.label_from(self.ports.clock.now().unix, word, subjects)
            .await
    }

    /// Like `label`, with a chosen time. Only the latest label counts, so each is dated at `earliest` or just after the
    /// stored labels about its subject, whichever is later.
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
            // If the last published label is dated in the future, it already has a twin with the present time. Record
            // that, so that `repeating` publishes no other.
            topic.record_repeated(posted.event.order()).await?;
        }
        Ok(topic.follow_labels().await?)
    }

    /// Publishes the founder's page.
    ///
    /// # Errors
    /// [`PostError::NotAMember`] if the user is not the founder.
    pub async fn set_page(&self, page: &Page) -> Result<Posted, PostError> {
        self.set_page_from(self.ports.clock.now().unix, page).await
    }

    /// Like `set_page`, but dated at `earliest` or just after the stored page, whichever is later.
    pub(crate) async fn set_page_from(
        &self,
        earliest: UnixMs,
        page: &Page,
    ) -> Result<Posted, PostError> {
        let keeper = self.circle_keeper()?;
        let _one_at_a_time = keeper.writing.lock().await;
        let (topic, circle) = self.settled_circle().await?;
        let replaced = Vec::from_iter(circle.page_order().map(|order| order.at()));
        let draft = |at| Draft::page(&topic.keys, page, at);
        let posted = topic.publish_replacing(earliest, &replaced, draft).await?;
        // As in `label_from`, a page that is dated in the future needs no further copy.
        topic.record_repeated(posted.event.order()).await?;
        topic.follow_labels().await?;
        Ok(posted)
    }

    fn circle_keeper(&self) -> Result<Arc<Keeper>, PostError> {
        let topic = self.circle_topic().ok_or(PostError::NotAMember)?;
        topic.keeper().cloned().ok_or(PostError::NotAMember)
    }

    /// Applies all stored labels, then returns the circle topic and its roles.
    async fn settled_circle(&self) -> Result<(TopicHandle, Arc<Circle>), PostError> {
        let topic = self.circle_topic().ok_or(PostError::NotAMember)?;
        topic.follow_labels().await?;
        let circle = topic.circle().ok_or(PostError::NotAMember)?;
        Ok((topic, circle))
    }
}
