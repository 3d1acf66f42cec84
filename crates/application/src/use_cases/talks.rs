//! Direct messages, called *talks* in the code, and personal invites to other private topics (ADR 0044).
//!
//! **Two people have one talk, even if both ask at the same time.** A talk is a private topic of two. No server can
//! deliver its invite, so the invite travels as a *request*: an event in a topic that both share, *sealed* (encrypted)
//! so that only the other person can read it.
//!
//! 1. Ann asks. [`Talks::open`] founds the topic, `carriers` chooses the shared topics, and `inviting` sends the
//!    request with a *ticket*, the secret text of an invite. `resending` renews it until the talk opens.
//! 2. Bob's node stores the request (`engine::requests`), and `requests` lists it for him. If he has asked Ann too,
//!    `resolving` merges the two talks without asking him.
//! 3. Bob accepts ([`Talks::accept`]). His device now waits until one of Ann's lets it in.
//! 4. Ann's device lets Bob's in when the two are online together, or through a shared mailbox (`opening`). Both people
//!    are now members, and the talk has *opened*. The word never means that somebody has read it. `joined` tells which
//!    of these phases a talk is in.
//!
//! # The three forms of a message
//!
//! Days may pass before step 4, and both can write meanwhile. So a message has up to three forms:
//!
//! - A **post** is an ordinary event of the talk's topic. Only a member can write or fetch one. Ann is a member from
//!   step 1, so she writes posts at once, but Bob cannot get them before step 4.
//! - An **unsent message** is what Bob writes between steps 3 and 4, when he is no member yet. It is stored only on his
//!   device (`engine::unsent`). It is plain text, because it must fit a first message.
//! - A **first message** is a copy of the text of a post or an unsent message. It travels sealed through a shared
//!   private topic, as the request does, so that the other person can read it before step 4 (`first_messages`). Each
//!   side can send 20, and `holds` keeps them on the device while a thief could decrypt them.
//!
//! When the talk opens, Bob's node posts each unsent message, and the two exchange their posts. Each node deletes a
//! first message when its post arrives. All forms of a message have the same author and millisecond, which is how they
//! are matched.
//!
//! The *notes* (`@me`) are a talk with oneself (`to_self`). `losses` replaces a talk after a theft, `originals` carries
//! a deletion over to a merged talk, `names` keeps the names with `@` for talks, `reach` tells whether a message can
//! arrive, and `views` adds all this to a topic's view.
//!
//! Must never reveal that a request was declined, never repeat a request within a day unless the clock was wrong, and
//! never give up by itself a talk that the other person has joined, unless a thief has its keys.

mod carriers;
mod first_messages;
mod holds;
mod inviting;
mod joined;
mod losses;
mod names;
mod opening;
mod originals;
mod reach;
mod requests;
mod resending;
mod resolving;
#[cfg(test)]
mod tests;
mod to_self;
pub(crate) mod views;

use std::{cmp::Reverse, collections::BTreeMap, sync::Arc};

use kukuri_domain::{
    AuthorId, EventId, TopicId, TopicName, UnixMs, limits::ASKED_PER_DAY_MAX, roster::Ticket,
};
use tokio::sync::Mutex;

use crate::{
    Failure,
    catalogue::problems::TalkProblem,
    engine::{
        Engine, GroupHandle, Ports, TopicHandle, is_on_loopback,
        local::LocalEntries,
        requests::{Answer, DAY_MS, ReceivedRequest, all_received, newest_request},
        talks::{Talk, all_talks, find_talk},
        topic_names::{Naming, notes_name},
    },
    use_cases::{devices::recovery::Recovery, files::Library},
    views::Standing,
};
use carriers::{Carrier, Carriers, Route};
use joined::{JoinedTalk, Phase, Reaction};

/// The talks of this profile. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Talks {
    engine: Engine,
    ports: Ports,
    recovery: Recovery,
    library: Option<Arc<Library>>,
    /// Held while a talk is opened or a request answered, so that no person gets two talks.
    opening: Arc<Mutex<()>>,
    /// The first messages that were last sent for each talk. It is locked while they are sent, so that the newest event
    /// has the newest messages.
    sent_messages: Arc<Mutex<BTreeMap<TopicId, first_messages::Sent>>>,
}

impl Talks {
    pub(crate) fn new(
        engine: Engine,
        ports: Ports,
        recovery: Recovery,
        library: Option<Arc<Library>>,
    ) -> Self {
        Self {
            engine,
            ports,
            recovery,
            library,
            opening: Arc::default(),
            sent_messages: Arc::default(),
        }
    }

    /// Returns the talk with a person. If that person is the user, it returns the notes.
    ///
    /// If the person has sent a request to talk, even one that would replace the current talk, this accepts it.
    /// Otherwise it returns the current talk. If there is none, or it is over, this founds one and sends a request.
    /// `through_public` allows that request to go through a public topic which a thief is known to read.
    pub(crate) async fn open(
        &self,
        person: AuthorId,
        through_public: bool,
    ) -> Result<TopicHandle, Failure> {
        let _one_at_a_time = self.opening.lock().await;
        // Right after a start, this waits until the joined topics run.
        self.engine.all_topics().await;
        self.resume_talks_with(person).await?;
        if person == self.me() {
            let thefts = self.recovery.find_thefts().await?;
            let notes = self.open_notes(&thefts).await?;
            // Merge now. A node that was started for one command may stop before its background task does it.
            self.merge_notes(&thefts).await?;
            return Ok(notes);
        }
        self.record_lost_devices().await?;
        let joined = self.joined_with(person).await?;
        let store = self.ports.store.as_ref();
        let received = all_received(store).await?;
        let talks = all_talks(store).await?;
        // The user now wants to talk, so a request counts even if they declined it earlier.
        let request = newest_request(&received, &talks, person, self.now())
            .filter(|request| request.answer != Some(Answer::Accepted));
        if let Some(request) = request {
            match joined::reaction(&joined, request, self.me()) {
                Reaction::Dismiss | Reaction::Ignore => {}
                Reaction::Rejoin | Reaction::Yield | Reaction::Offer => {
                    return self.join_talk(request, None).await;
                }
            }
        }
        match joined.split_first() {
            Some((current, others)) if !current.is_over() => {
                self.go_on(current, others, through_public).await?;
                Ok(current.topic.clone())
            }
            _ => {
                let route = self.carriers().await?.route_to(person).await?;
                let through = route.choose(through_public)?;
                self.found_talk(person, &joined, &through).await
            }
        }
    }

    /// Joins the topic to which a request invites.
    pub(crate) async fn accept(
        &self,
        id: EventId,
        local_name: Option<TopicName>,
    ) -> Result<TopicHandle, Failure> {
        let _one_at_a_time = self.opening.lock().await;
        let request = self.received(id).await?;
        // A request to replace an existing talk may come from a thief of the sender's device. It is refused here, and
        // the user accepts it by `open` instead.
        if request.begins_anew(&all_talks(self.ports.store.as_ref()).await?) {
            return Err(TalkProblem::BeginsAnew.into());
        }
        if request.is_talk() {
            return self.join_talk(&request, local_name).await;
        }
        let ticket = self.ticket_in(&request).await?;
        let naming = Naming::of_group(local_name, &ticket.name)?;
        let topic = self.engine.accept_as(ticket, naming).await?;
        self.local().answer(&request, Answer::Accepted).await?;
        Ok(topic)
    }

    /// Declines a request. The sender is not notified.
    pub(crate) async fn decline(&self, id: EventId) -> Result<(), Failure> {
        let _one_at_a_time = self.opening.lock().await;
        let received = self.received(id).await?;
        let answer = Answer::Declined(self.now());
        Ok(self.local().answer(&received, answer).await?)
    }

    /// Lists the talks that run on this device and that `is_wanted` selects, each with its phase.
    pub(crate) async fn list_joined(
        &self,
        is_wanted: impl Fn(&Talk) -> bool,
    ) -> Result<Vec<JoinedTalk>, Failure> {
        let store = self.ports.store.as_ref();
        let received = all_received(store).await?;
        let me = self.me();
        let mut joined = Vec::new();
        for talk in all_talks(store).await? {
            let topic = self.engine.topic(&talk.topic);
            if let Some(topic) = topic.filter(|_| is_wanted(&talk)) {
                joined.extend(JoinedTalk::read(talk, topic, &received, me).await);
            }
        }
        Ok(joined)
    }

    /// The running talks with a person, the current one first. Both people choose the same one.
    async fn joined_with(&self, person: AuthorId) -> Result<Vec<JoinedTalk>, Failure> {
        let mut joined = self.list_joined(|talk| talk.person == person).await?;
        joined.sort_by_key(|one| Reverse((one.phase, one.age_rank())));
        Ok(joined)
    }

    /// Restarts the talks with a person that are still joined but do not run, because leaving them failed.
    async fn resume_talks_with(&self, person: AuthorId) -> Result<(), Failure> {
        for talk in all_talks(self.ports.store.as_ref()).await? {
            if talk.person == person && self.engine.topic(&talk.topic).is_none() {
                self.engine.resume(talk.topic).await?;
            }
        }
        Ok(())
    }

    /// Continues the current talk with a person. If they have not joined it, this repeats the request when that is due.
    /// If they have, this leaves the `others` that it has replaced: two devices of one person may each have founded a
    /// talk.
    async fn go_on(
        &self,
        current: &JoinedTalk,
        others: &[JoinedTalk],
        through_public: bool,
    ) -> Result<(), Failure> {
        let me = self.ports.network.local_peer();
        match current.phase {
            Phase::Unanswered if current.is_request_due(me) => {
                let person = current.talk.person;
                let route = self.carriers().await?.route_to(person).await?;
                if matches!(route, Route::None) {
                    tracing::info!(topic = %current.topic.keys().id.short(), "no shared topic is left for a request");
                    return Ok(());
                }
                self.send_request(person, &current.topic, &route.choose(through_public)?)
                    .await?;
                self.record_request(&current.talk).await
            }
            Phase::Live => {
                let is_replaced =
                    |other: &&JoinedTalk| other.is_over() || other.age_rank() < current.age_rank();
                let replaced: Vec<TopicId> = others
                    .iter()
                    .filter(is_replaced)
                    .map(|other| other.talk.topic)
                    .collect();
                self.leave_all(replaced).await
            }
            Phase::Unanswered | Phase::Waiting | Phase::Over => Ok(()),
        }
    }

    /// Leaves the talks that are `over`, founds a new one and sends the request.
    async fn found_talk(
        &self,
        person: AuthorId,
        over: &[JoinedTalk],
        through: &[Carrier],
    ) -> Result<TopicHandle, Failure> {
        let talks = all_talks(self.ports.store.as_ref()).await?;
        let now = self.now();
        let asked = talks.iter().filter_map(|talk| talk.asked_at);
        let asked = asked.filter(|at| at.is_within(DAY_MS, now));
        if asked.count() >= ASKED_PER_DAY_MAX {
            let limit = ASKED_PER_DAY_MAX;
            return Err(TalkProblem::TooManyRequests { limit }.into());
        }
        let values_from = over.first().map(|old| old.talk.topic);
        let over = over.iter().map(|old| old.talk.topic).collect();
        self.leave_all(over).await?;
        let founded = TopicName::of_talk(person);
        let name = self.name_for(person).await?;
        let topic = self.engine.found_as(&founded, Naming::Like(name)).await?;
        let talk = Talk {
            values_from,
            ..Talk::new(topic.keys().id, person)
        };
        let sending = async {
            self.local().store_talk(&talk).await?;
            self.send_request(person, &topic, through).await
        };
        if let Err(failure) = sending.await {
            // Leave the talk, because the other person will never hear of it. If leaving fails too, the next call of
            // `open` sends the request.
            if let Err(error) = self.leave_all(vec![talk.topic]).await {
                tracing::warn!(why = %error.in_one_line(), "failed to leave a talk whose request was not sent");
            }
            return Err(failure);
        }
        self.record_request(&talk).await?;
        // Copy the timer now, so that it applies to the user's next message.
        self.fill_new_talks(&self.recovery.find_thefts().await?)
            .await?;
        Ok(topic)
    }

    /// Accepts a request to talk, and leaves the other talks with its sender. They stay readable.
    async fn join_talk(
        &self,
        request: &ReceivedRequest,
        local_name: Option<TopicName>,
    ) -> Result<TopicHandle, Failure> {
        let ticket = self.ticket_in(request).await?;
        let id = request.topic();
        let person = request.by;
        let mut others = self.joined_with(person).await?;
        others.retain(|other| other.talk.topic != id);
        // Record the talk first, so that a failure leaves no topic that is not known as a talk.
        let known = find_talk(self.ports.store.as_ref(), id).await?;
        let mut talk = known.unwrap_or_else(|| {
            // The other person never saw what the user wrote in an unanswered talk, so those posts move here.
            let unread = others.iter().find(|other| other.phase == Phase::Unanswered);
            Talk {
                moved_from: unread.map(|other| other.talk.topic),
                values_from: others.first().map(|other| other.talk.topic),
                ..Talk::new(id, person)
            }
        });
        talk.inviters = ticket.peers.iter().map(|it| it.peer).collect();
        self.local().store_talk(&talk).await?;
        let others = others.into_iter().map(|other| other.talk.topic).collect();
        self.leave_all(others).await?;
        // An earlier try may have joined it and then failed to record the answer.
        let is_in = |topic: &TopicHandle| standing_in(topic) == Some(Standing::In);
        let topic = match self.engine.topic(&id).filter(is_in) {
            Some(topic) => topic,
            None => {
                let naming = Naming::chosen_or(local_name, &self.name_for(person).await?);
                self.engine.accept_as(ticket, naming).await?
            }
        };
        self.local().answer(request, Answer::Accepted).await?;
        self.record_lost_devices().await?;
        Ok(topic)
    }

    /// Leaves talks that another one replaces. Their unsent messages are kept for that one.
    async fn leave_all(&self, talks: Vec<TopicId>) -> Result<(), Failure> {
        for id in talks {
            self.engine.release_unsent(id).await?;
            self.engine.leave(id).await?;
        }
        Ok(())
    }

    /// Finds a received request that has not expired.
    async fn received(&self, id: EventId) -> Result<ReceivedRequest, Failure> {
        let now = self.now();
        let all = all_received(self.ports.store.as_ref()).await?;
        let mut all = all.into_iter();
        let received = all.find(|one| one.id == id && one.until > now);
        received.ok_or_else(|| TalkProblem::NoRequest.into())
    }

    async fn ticket_in(&self, request: &ReceivedRequest) -> Result<Ticket, Failure> {
        let ticket = self.local().ticket(request).await?;
        let ticket = ticket.ok_or(TalkProblem::RequestGone)?;
        let is_on_loopback = is_on_loopback(self.ports.network.as_ref()).await;
        Ok(Ticket::parse(&ticket, is_on_loopback)?)
    }

    /// Records that the request for `talk` was sent now.
    async fn record_request(&self, talk: &Talk) -> Result<(), Failure> {
        let asked = Talk {
            asked_at: Some(self.now()),
            ..talk.clone()
        };
        Ok(self.local().store_talk(&asked).await?)
    }

    /// Chooses an unused local name for a talk with a person.
    async fn name_for(&self, person: AuthorId) -> Result<TopicName, Failure> {
        let stored = self.ports.store.profile(person).await?;
        let name = stored.as_ref().and_then(|stored| stored.profile.name());
        let joined = self.ports.book.list_joined().await?;
        let notes = notes_name(self.me());
        let is_free =
            |name: &TopicName| *name != notes && joined.iter().all(|topic| topic.name != *name);
        Ok(TopicName::of_talk_with(person, name, is_free))
    }

    /// Returns the talk if this topic is one with another person, and `None` for the notes and all other topics.
    async fn talk_of(&self, topic: &TopicHandle) -> Result<Option<Talk>, Failure> {
        if topic.group().is_none() {
            return Ok(None);
        }
        let talk = find_talk(self.ports.store.as_ref(), topic.keys().id).await?;
        Ok(talk.filter(|talk| talk.person != self.me()))
    }

    async fn carriers(&self) -> Result<Carriers, Failure> {
        Carriers::read(&self.engine, &self.ports, &self.recovery).await
    }

    fn local(&self) -> &LocalEntries {
        self.engine.local()
    }

    fn now(&self) -> UnixMs {
        self.ports.clock.now().unix
    }

    fn me(&self) -> AuthorId {
        self.ports.identity.author()
    }
}

/// Says whether this device is a member of a private topic, waits to be let in, or is out. `None` in a public topic.
fn standing_in(topic: &TopicHandle) -> Option<Standing> {
    topic.group().map(GroupHandle::standing)
}
