//! Private topics to which people invite each other through a topic that they share.
//!
//! Owns that two people have one talk, also if both ask at the same time. Must never tell anybody that a
//! request was declined, and never ask somebody again on the same day.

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

/// Topics through which somebody is asked who is in none of them now.
const THROUGH_MAX: usize = 3;

/// The newest events of a topic, whose authors count as its people.
const EVENTS_OF_PEOPLE: u32 = 2_000;

/// Own posts that are brought along if two talks become one.
const BROUGHT_POSTS: u32 = 1_000;

/// The talks of this profile. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Talks {
    engine: Engine,
    ports: Ports,
    /// Held while a talk begins, so that nobody has two with the same person.
    beginning: Arc<Mutex<()>>,
}

impl Talks {
    pub(crate) fn new(engine: Engine, ports: Ports) -> Self {
        Self {
            engine,
            ports,
            beginning: Arc::default(),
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

    /// Does what follows from the requests of others, until it is dropped.
    pub(crate) async fn run(self) {
        let changed = Arc::new(Notify::new());
        self.engine.notify_on(concerns, &changed);
        loop {
            if let Err(failure) = self.settle().await {
                tracing::info!(why = %failure.in_one_line(), "a talk is not settled yet");
            }
            changed.notified().await;
        }
    }

    /// The talk with a person: the one that there is, or a new one to which they are invited.
    pub(crate) async fn open(&self, person: AuthorId) -> Result<TopicHandle, Failure> {
        if person == self.me() {
            return Err(TalkProblem::TalkWithSelf.into());
        }
        let _one_at_a_time = self.beginning.lock().await;
        self.engine.all_topics().await;
        Box::pin(self.resume_talks_with(person)).await?;
        if let Some((talk, topic, group)) = self.current(person).await? {
            match group.standing() {
                Standing::In => {
                    let is_due = |at: UnixMs| at.0.saturating_add(DAY_MS) <= self.now().0;
                    if !has_come(&group, person).await?
                        && talk.asked_at.is_none_or(is_due)
                        && Box::pin(self.send_request(person, &topic, &group)).await?
                    {
                        self.record_request(&talk).await?;
                    }
                    return Ok(topic);
                }
                Standing::Waiting => return Ok(topic),
                // Nobody can come back there; what was written stays in the database.
                _ => drop(Box::pin(self.engine.leave(talk.topic)).await?),
            }
        }
        let now = self.now();
        let received = all_received(self.ports.store.as_ref()).await?;
        let theirs = received
            .iter()
            .find(|one| one.by == person && one.is_talk() && one.until > now);
        // Also one that was declined before.
        if let Some(theirs) = theirs.filter(|one| one.answer != Some(Answer::Accepted)) {
            return Box::pin(self.join(theirs, None)).await;
        }
        if self.topics_with(person).await?.is_empty() {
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
        let _one_at_a_time = self.beginning.lock().await;
        let received = self.received(id).await?;
        Box::pin(self.join(&received, local_name)).await
    }

    /// Declines a request. The sender is not told.
    pub(crate) async fn decline(&self, id: EventId) -> Result<(), Failure> {
        let _one_at_a_time = self.beginning.lock().await;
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

    /// Founds a private topic and invites everybody who is in another one but those `without`. Returns whom
    /// it invited, and whether they are connected now.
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
        let here = connected(from).await?;
        let people = people.into_iter();
        Ok((
            topic,
            people.map(|one| (one, here.contains(&one))).collect(),
        ))
    }

    /// Everybody else in a topic, as far as this node knows: its members, or in a public one who wrote there
    /// lately or is connected, and is not muted.
    async fn people_of(&self, topic: &TopicHandle) -> Result<Vec<AuthorId>, Failure> {
        let store = &self.ports.store;
        let mut people: Vec<AuthorId> = match topic.group() {
            Some(group) => {
                let members = members::members(&group.roster().await?).members.into_iter();
                members.map(|member| member.author.pubkey).collect()
            }
            None => {
                let newest = store
                    .newest(topic.keys().id, EVENTS_OF_PEOPLE, None)
                    .await?;
                let authors = newest.iter().map(|stored| stored.event.author());
                let (here, muted) = (connected(topic).await?, store.muted().await?);
                let all = here.into_iter().chain(authors);
                all.filter(|person| !muted.contains(person)).collect()
            }
        };
        let mut seen = BTreeSet::from([self.me()]);
        people.retain(|person| seen.insert(*person));
        Ok(people)
    }

    /// The talk with a person that is joined here.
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
        // Of several the one that works.
        Ok(joined.max_by_key(|(talk, _, group)| {
            let works = matches!(group.standing(), Standing::In | Standing::Waiting);
            (works, talk.asked_at)
        }))
    }

    /// What a talk with a person is called here.
    async fn name_for(&self, person: AuthorId) -> Result<TopicName, Failure> {
        let told = self.ports.store.profile(person).await?;
        let name = told.as_ref().and_then(|told| told.profile.name());
        let joined = self.ports.book.joined().await?;
        let is_free = |name: &TopicName| joined.iter().all(|topic| topic.name != *name);
        Ok(TopicName::of_talk_with(person, name, is_free))
    }

    /// A ticket of a topic, and when it ends.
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
        let through = self.topics_with(person).await?;
        let Some((first, others)) = through.split_first() else {
            tracing::info!(topic = %topic.name(), "the other one shares no topic any more");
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

    /// Where a person can be asked: the one topic in which they are now, or some in which they were.
    /// Private topics come first, because fewer people see that somebody is asked.
    async fn topics_with(&self, person: AuthorId) -> Result<Vec<TopicHandle>, Failure> {
        let store = &self.ports.store;
        let talks = all_talks(store.as_ref()).await?;
        let is_talk = |id: TopicId| talks.iter().any(|talk| talk.topic == id);
        let mut found = Vec::new();
        for topic in self.engine.all_topics().await {
            let (id, is_private) = (topic.keys().id, topic.group().is_some());
            if topic.keys().is_of_devices() || is_talk(id) {
                continue;
            }
            let is_here = connected(&topic).await?.contains(&person);
            let is_known = match topic.group() {
                Some(group) => group.standing() == Standing::In && has_come(group, person).await?,
                None => {
                    is_here
                        || store.profile_in(id, person).await?.is_some()
                        || !store
                            .authors_within(id, person..=person, 1)
                            .await?
                            .is_empty()
                }
            };
            if is_known {
                found.push((!is_here, !is_private, topic));
            }
        }
        found.sort_by_key(|(is_away, is_public, _)| (*is_away, *is_public));
        let most = match found.first() {
            Some((false, ..)) => 1,
            _ => THROUGH_MAX,
        };
        let found = found.into_iter().take(most);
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

    /// Answers the requests that this person has answered already, by asking the same or by joining.
    async fn settle(&self) -> Result<(), Failure> {
        let _one_at_a_time = self.beginning.lock().await;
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
                    // The earlier invite had ended.
                    false => drop(Box::pin(self.join(theirs, None)).await?),
                }
                continue;
            }
            let Some(asked_at) = talk.asked_at else {
                continue;
            };
            if has_come(&group, theirs.by).await? {
                continue;
            }
            // Both have asked.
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
        Box::pin(self.bring_posts()).await
    }

    /// Posts once more what was written while both people had a topic of their own.
    async fn bring_posts(&self) -> Result<(), Failure> {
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
                ..Page::newest(BROUGHT_POSTS)
            };
            let posts = self.ports.store.posts(old, page, self.me()).await?;
            let posts = posts.iter().rev().filter(|post| post.deleted_at.is_none());
            for post in posts {
                topic
                    .post_again(post.text(), post.event.order().at())
                    .await?;
            }
            let settled = Talk {
                moved_from: None,
                ..talk
            };
            self.notes().note_talk(&settled).await?;
        }
        Ok(())
    }

    /// Whether the other one is in, for each talk that is joined.
    pub(crate) async fn who_has_come(&self) -> Result<BTreeMap<TopicId, bool>, Failure> {
        let mut come = BTreeMap::new();
        for talk in all_talks(self.ports.store.as_ref()).await? {
            let topic = self.engine.topic(&talk.topic);
            if let Some(group) = topic.as_ref().and_then(TopicHandle::group) {
                come.insert(talk.topic, has_come(group, talk.person).await?);
            }
        }
        Ok(come)
    }
}

/// Whether a person is in the private topic.
async fn has_come(group: &GroupHandle, person: AuthorId) -> Result<bool, Failure> {
    let members = members::members(&group.roster().await?).members;
    Ok(members.iter().any(|member| member.author.pubkey == person))
}

/// Who is connected in a topic.
async fn connected(topic: &TopicHandle) -> Result<BTreeSet<AuthorId>, Failure> {
    let peers = topic.peers().await?.into_iter();
    let authors = peers.filter_map(|peer| peer.author);
    Ok(authors.map(|author| author.pubkey).collect())
}

/// Whether there may be something to settle.
fn concerns(_topic: &TopicName, event: &TopicEvent) -> bool {
    matches!(
        event,
        TopicEvent::Invited { .. } | TopicEvent::Standing { .. } | TopicEvent::Resync
    )
}
