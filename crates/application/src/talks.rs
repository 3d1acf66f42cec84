//! Talks and other private topics that people join by a request, sent through a shared topic.
//!
//! Ensures that two people have one talk, even if both send a request at the same time. Must never reveal
//! that a request was declined, and never repeat a request within a day.

#[cfg(test)]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use kukuri_domain::{
    AuthorId, EventId, TopicId, TopicName, UnixMs,
    limits::{ASKED_PER_DAY_MAX, INVITATION_MS, TOPIC_PERSONS_MAX},
    roster::Ticket,
};
use tokio::sync::{Mutex, Notify};
use zeroize::Zeroizing;

use crate::{
    Failure,
    catalogue::problems::TalkProblem,
    client::{add_addresses, is_on_loopback},
    engine::{Engine, GroupHandle, Ports, TopicHandle},
    invitations::{Answer, Notes, Received, Talk, all_received, all_talks, stays_mine},
    members,
    membership::{Command, Done},
    ports::Page,
    topic_names::Naming,
    views::{Standing, TopicEvent},
};

const DAY_MS: u64 = 24 * 60 * 60 * 1_000;

/// Most topics that carry a request to a person who is not connected.
const REQUEST_TOPICS_MAX: usize = 3;

/// The authors of this many newest events count as a public topic's members.
const RECENT_EVENTS: u32 = 2_000;

/// Most own posts that are moved when two talks merge.
const MOVED_POSTS_MAX: u32 = 1_000;

/// The talks of this profile. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Talks {
    engine: Engine,
    ports: Ports,
    /// Held while a talk is opened or a request answered, so that no person gets two talks.
    opening: Arc<Mutex<()>>,
}

impl Talks {
    pub(crate) fn new(engine: Engine, ports: Ports) -> Self {
        Self {
            engine,
            ports,
            opening: Arc::default(),
        }
    }

    fn notes(&self) -> &Notes {
        self.engine.notes()
    }

    fn now(&self) -> UnixMs {
        self.ports.clock.now().unix
    }

    fn me(&self) -> AuthorId {
        self.ports.identity.author()
    }

    /// Resolves incoming requests as they arrive, until the future is dropped.
    pub(crate) async fn run(self) {
        let changed = Arc::new(Notify::new());
        self.engine.notify_on(triggers_resolving, &changed);
        loop {
            if let Err(failure) = self.resolve_requests().await {
                tracing::info!(why = %failure.in_one_line(), "failed to resolve the requests for talks");
            }
            changed.notified().await;
        }
    }

    /// Returns the talk with a person. If there is none, accepts their request, or founds one and sends
    /// them a request.
    pub(crate) async fn open(&self, person: AuthorId) -> Result<TopicHandle, Failure> {
        if person == self.me() {
            return Err(TalkProblem::TalkWithSelf.into());
        }
        let _one_at_a_time = self.opening.lock().await;
        self.engine.all_topics().await;
        Box::pin(self.resume_talks_with(person)).await?;
        if let Some((talk, topic, group)) = self.current(person).await? {
            match group.standing() {
                Standing::In => {
                    let is_due = |at: UnixMs| at.0.saturating_add(DAY_MS) <= self.now().0;
                    if !is_member(&group, person).await?
                        && talk.asked_at.is_none_or(is_due)
                        && Box::pin(self.send_request(person, &topic, &group)).await?
                    {
                        self.record_request(&talk).await?;
                    }
                    return Ok(topic);
                }
                Standing::Waiting => return Ok(topic),
                // This person cannot re-enter that talk. Its posts stay in the database.
                _ => drop(Box::pin(self.engine.leave(talk.topic)).await?),
            }
        }
        let now = self.now();
        let received = all_received(self.ports.store.as_ref()).await?;
        let theirs = received
            .iter()
            .find(|one| one.by == person && one.is_talk() && one.until > now);
        // Accept their request even if it was declined earlier.
        if let Some(theirs) = theirs.filter(|one| one.answer != Some(Answer::Accepted)) {
            return Box::pin(self.join(theirs, None)).await;
        }
        if self.request_topics(person).await?.is_empty() {
            return Err(TalkProblem::NoSharedTopic.into());
        }
        let talks = all_talks(self.ports.store.as_ref()).await?;
        let asked = talks.iter().filter_map(|talk| talk.asked_at);
        let asked = asked.filter(|at| at.0.saturating_add(DAY_MS) > now.0);
        if asked.count() >= ASKED_PER_DAY_MAX {
            let limit = ASKED_PER_DAY_MAX;
            return Err(TalkProblem::TooManyRequests { limit }.into());
        }
        let (founded, name) = (TopicName::of_talk(person), self.name_for(person).await?);
        let topic = Box::pin(self.engine.found_as(&founded, Naming::Like(name))).await?;
        let talk = Talk {
            topic: topic.keys().id,
            person,
            asked_at: None,
            moved_from: None,
        };
        let group = topic.group().cloned().ok_or_else(Failure::closed)?;
        let sending = async {
            self.notes().note_talk(&talk).await?;
            self.send_request(person, &topic, &group).await
        };
        match Box::pin(sending).await {
            Ok(true) => self.record_request(&talk).await?,
            Ok(false) => {}
            Err(failure) => {
                // Show no talk that the other person will never hear of.
                if let Err(error) = Box::pin(self.engine.leave(talk.topic)).await {
                    tracing::warn!(%error, "failed to leave a talk whose request was not sent");
                }
                return Err(failure);
            }
        }
        Ok(topic)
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

    /// Joins the topic to which a request invites.
    pub(crate) async fn accept(
        &self,
        id: EventId,
        local_name: Option<TopicName>,
    ) -> Result<TopicHandle, Failure> {
        let _one_at_a_time = self.opening.lock().await;
        let received = self.received(id).await?;
        Box::pin(self.join(&received, local_name)).await
    }

    /// Declines a request. The sender is not notified.
    pub(crate) async fn decline(&self, id: EventId) -> Result<(), Failure> {
        let _one_at_a_time = self.opening.lock().await;
        let received = self.received(id).await?;
        let answer = Answer::Declined(self.now());
        Ok(self.notes().answer(&received, answer).await?)
    }

    async fn received(&self, id: EventId) -> Result<Received, Failure> {
        let now = self.now();
        let all = all_received(self.ports.store.as_ref()).await?;
        let mut all = all.into_iter();
        let received = all.find(|one| one.id == id && one.until > now);
        received.ok_or_else(|| TalkProblem::NoRequest.into())
    }

    /// Founds a private topic and invites the members of `from`, except those in `without`. Returns the
    /// topic, and each invited person with whether they are connected.
    pub(crate) async fn found_from(
        &self,
        name: &TopicName,
        naming: Naming,
        from: &TopicHandle,
        without: &[AuthorId],
    ) -> Result<(TopicHandle, Vec<(AuthorId, bool)>), Failure> {
        let mut people = self.people_of(from).await?;
        people.retain(|person| !without.contains(person));
        people.truncate(TOPIC_PERSONS_MAX - 1);
        if people.is_empty() {
            return Err(TalkProblem::NobodyToInvite { topic: from.name() }.into());
        }
        let topic = Box::pin(self.engine.found_as(name, naming)).await?;
        let group = topic.group().cloned().ok_or_else(Failure::closed)?;
        let (ticket, until) = self.ticket(&group, false).await?;
        for person in &people {
            from.send_invite(*person, &ticket, until).await?;
        }
        let online = connected(from).await?;
        let people = people.into_iter();
        Ok((
            topic,
            people.map(|one| (one, online.contains(&one))).collect(),
        ))
    }

    /// The other members of a topic. In a public topic, these are the recent or connected authors who are
    /// not muted.
    async fn people_of(&self, topic: &TopicHandle) -> Result<Vec<AuthorId>, Failure> {
        let store = &self.ports.store;
        let mut people: Vec<AuthorId> = match topic.group() {
            Some(group) => {
                let members = members::members(&group.roster().await?).members.into_iter();
                members.map(|member| member.author.pubkey).collect()
            }
            None => {
                let newest = store.newest(topic.keys().id, RECENT_EVENTS, None).await?;
                let authors = newest.iter().map(|stored| stored.event.author());
                let (online, muted) = (connected(topic).await?, store.muted().await?);
                let all = online.into_iter().chain(authors);
                all.filter(|person| !muted.contains(person)).collect()
            }
        };
        let mut seen = BTreeSet::from([self.me()]);
        people.retain(|person| seen.insert(*person));
        Ok(people)
    }

    /// The joined talk with a person, if any.
    async fn current(
        &self,
        person: AuthorId,
    ) -> Result<Option<(Talk, TopicHandle, GroupHandle)>, Failure> {
        let talks = all_talks(self.ports.store.as_ref()).await?.into_iter();
        let joined = talks
            .filter(|talk| talk.person == person)
            .filter_map(|talk| {
                let topic = self.engine.topic(&talk.topic)?;
                let group = topic.group()?.clone();
                Some((talk, topic, group))
            });
        // If there are several, prefer a usable one, then the one requested last.
        Ok(joined.max_by_key(|(talk, _, group)| {
            let works = matches!(group.standing(), Standing::In | Standing::Waiting);
            (works, talk.asked_at)
        }))
    }

    /// Chooses an unused local name for a talk with a person.
    async fn name_for(&self, person: AuthorId) -> Result<TopicName, Failure> {
        let stored = self.ports.store.profile(person).await?;
        let name = stored.as_ref().and_then(|stored| stored.profile.name());
        let joined = self.ports.book.joined().await?;
        let is_free = |name: &TopicName| joined.iter().all(|topic| topic.name != *name);
        Ok(TopicName::of_talk_with(person, name, is_free))
    }

    /// Creates an invite. Returns its ticket and its expiry.
    async fn ticket(
        &self,
        group: &GroupHandle,
        once: bool,
    ) -> Result<(Zeroizing<String>, UnixMs), Failure> {
        let until = UnixMs(self.now().0 + INVITATION_MS);
        let invite = Command::Invite {
            once,
            until: until.secs(),
        };
        let Done::Invited(mut ticket) = group.command(invite).await? else {
            return Err(Failure::unexpected("no ticket was made"));
        };
        let network = self.ports.network.as_ref();
        let is_on_loopback = is_on_loopback(network).await;
        add_addresses(network, &mut ticket.peers, is_on_loopback).await;
        Ok((ticket.encode(is_on_loopback)?, until))
    }

    /// Sends `person` a request through shared topics. Returns `false` if there is no shared topic, and
    /// fails only if it sent nothing.
    async fn send_request(
        &self,
        person: AuthorId,
        topic: &TopicHandle,
        group: &GroupHandle,
    ) -> Result<bool, Failure> {
        let through = self.request_topics(person).await?;
        let Some((first, others)) = through.split_first() else {
            tracing::info!(topic = %topic.name(), "no shared topic is left for a request");
            return Ok(false);
        };
        let (ticket, until) = self.ticket(group, true).await?;
        first.send_invite(person, &ticket, until).await?;
        for other in others {
            if let Err(error) = other.send_invite(person, &ticket, until).await {
                tracing::warn!(%error, "failed to send a request through a further topic");
            }
        }
        Ok(true)
    }

    /// Records that the request for `talk` was sent now.
    async fn record_request(&self, talk: &Talk) -> Result<(), Failure> {
        let asked = Talk {
            asked_at: Some(self.now()),
            ..talk.clone()
        };
        Ok(self.notes().note_talk(&asked).await?)
    }

    /// The topics that should carry a request to a person: one in which they are connected, or else a few
    /// in which they were seen. Private topics come first, because fewer people see the request there.
    async fn request_topics(&self, person: AuthorId) -> Result<Vec<TopicHandle>, Failure> {
        let store = &self.ports.store;
        let talks = all_talks(store.as_ref()).await?;
        let is_talk = |id: TopicId| talks.iter().any(|talk| talk.topic == id);
        let mut found = Vec::new();
        for topic in self.engine.all_topics().await {
            let (id, is_private) = (topic.keys().id, topic.group().is_some());
            if topic.keys().is_of_devices() || is_talk(id) {
                continue;
            }
            let is_connected = connected(&topic).await?.contains(&person);
            let is_known = match topic.group() {
                Some(group) => group.standing() == Standing::In && is_member(group, person).await?,
                None => {
                    is_connected
                        || store.profile_in(id, person).await?.is_some()
                        || !store
                            .authors_within(id, person..=person, 1)
                            .await?
                            .is_empty()
                }
            };
            if is_known {
                found.push((!is_connected, !is_private, topic));
            }
        }
        found.sort_by_key(|(is_away, is_public, _)| (*is_away, *is_public));
        let limit = match found.first() {
            Some((false, ..)) => 1,
            _ => REQUEST_TOPICS_MAX,
        };
        let found = found.into_iter().take(limit);
        Ok(found.map(|(_, _, topic)| topic).collect())
    }

    async fn join(
        &self,
        received: &Received,
        local_name: Option<TopicName>,
    ) -> Result<TopicHandle, Failure> {
        let ticket = self.notes().ticket(received).await?;
        let ticket = ticket.ok_or(TalkProblem::RequestGone)?;
        let is_on_loopback = is_on_loopback(self.ports.network.as_ref()).await;
        let ticket = Ticket::parse(&ticket, is_on_loopback)?;
        let name = match received.is_talk() {
            true => self.name_for(received.by).await?,
            false => ticket.name.clone(),
        };
        let naming = Naming::chosen_or(local_name, &name);
        let mut joined = None;
        if received.is_talk() {
            // Record the talk first, so that a failure leaves no topic that is not known as a talk.
            let talk = Talk {
                topic: ticket.group.local_id(),
                person: received.by,
                asked_at: None,
                moved_from: None,
            };
            self.notes().note_talk(&talk).await?;
            // An earlier try may have joined it and then failed to record the answer.
            let is_in = |topic: &TopicHandle| {
                topic.group().map(GroupHandle::standing) == Some(Standing::In)
            };
            joined = self.engine.topic(&talk.topic).filter(is_in);
        }
        let topic = match joined {
            Some(topic) => topic,
            None => Box::pin(self.engine.accept_as(ticket, naming)).await?,
        };
        self.notes().answer(received, Answer::Accepted).await?;
        Ok(topic)
    }

    /// Resolves the requests that need no answer from the user, who has joined that talk already or has
    /// sent the same person a request.
    async fn resolve_requests(&self) -> Result<(), Failure> {
        let _one_at_a_time = self.opening.lock().await;
        self.engine.all_topics().await;
        let now = self.now();
        let received = all_received(self.ports.store.as_ref()).await?;
        for theirs in received
            .iter()
            .filter(|one| one.is_talk() && one.is_open(now))
        {
            let Some((talk, topic, group)) = self.current(theirs.by).await? else {
                continue;
            };
            let is_in = matches!(group.standing(), Standing::In | Standing::Waiting);
            if group.id().0 == theirs.group.0 {
                match is_in {
                    true => self.notes().answer(theirs, Answer::Accepted).await?,
                    // The earlier invite had expired.
                    false => drop(Box::pin(self.join(theirs, None)).await?),
                }
                continue;
            }
            let Some(asked_at) = talk.asked_at else {
                continue;
            };
            if is_member(&group, theirs.by).await? {
                continue;
            }
            // Both have sent a request, and only one of the two talks stays.
            let is_asked = asked_at.0.saturating_add(INVITATION_MS) > now.0;
            if is_asked && stays_mine(self.me(), theirs.by) {
                self.notes().answer(theirs, Answer::Accepted).await?;
                continue;
            }
            let old = topic.keys().id;
            Box::pin(self.engine.leave(old)).await?;
            let joined = Box::pin(self.join(theirs, None)).await?;
            let moved = Talk {
                topic: joined.keys().id,
                person: theirs.by,
                asked_at: None,
                moved_from: Some(old),
            };
            self.notes().note_talk(&moved).await?;
        }
        Box::pin(self.move_posts()).await
    }

    /// Copies this person's posts from an abandoned talk into the one that replaced it.
    async fn move_posts(&self) -> Result<(), Failure> {
        for talk in all_talks(self.ports.store.as_ref()).await? {
            let Some(old) = talk.moved_from else { continue };
            let Some(topic) = self.engine.topic(&talk.topic) else {
                continue;
            };
            if topic.group().map(GroupHandle::standing) != Some(Standing::In) {
                continue;
            }
            let page = Page {
                author: Some(self.me()),
                ..Page::newest(MOVED_POSTS_MAX)
            };
            let posts = self.ports.store.posts(old, page, self.me()).await?;
            let posts = posts.iter().rev().filter(|post| post.deleted_at.is_none());
            for post in posts {
                topic
                    .post_again(post.text(), post.event.order().at())
                    .await?;
            }
            let done = Talk {
                moved_from: None,
                ..talk
            };
            self.notes().note_talk(&done).await?;
        }
        Ok(())
    }

    /// Returns for each joined talk whether the other person has joined it too.
    pub(crate) async fn joined_by_other(&self) -> Result<BTreeMap<TopicId, bool>, Failure> {
        let mut joined = BTreeMap::new();
        for talk in all_talks(self.ports.store.as_ref()).await? {
            let topic = self.engine.topic(&talk.topic);
            if let Some(group) = topic.as_ref().and_then(TopicHandle::group) {
                joined.insert(talk.topic, is_member(group, talk.person).await?);
            }
        }
        Ok(joined)
    }
}

/// Whether a person is a member of the private topic.
async fn is_member(group: &GroupHandle, person: AuthorId) -> Result<bool, Failure> {
    let members = members::members(&group.roster().await?).members;
    Ok(members.iter().any(|member| member.author.pubkey == person))
}

/// The authors of a topic's connected peers.
async fn connected(topic: &TopicHandle) -> Result<BTreeSet<AuthorId>, Failure> {
    let peers = topic.peers().await?.into_iter();
    let authors = peers.filter_map(|peer| peer.author);
    Ok(authors.map(|author| author.pubkey).collect())
}

/// Whether an event may leave a request to resolve.
fn triggers_resolving(_topic: &TopicName, event: &TopicEvent) -> bool {
    matches!(
        event,
        TopicEvent::Invited { .. } | TopicEvent::Standing { .. } | TopicEvent::Resync
    )
}
