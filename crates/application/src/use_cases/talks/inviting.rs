//! Sends *requests*, which invite one person to a direct message (a *talk*) or to another private topic.
//!
//! A request holds a *ticket*, the secret text of an invite. It is encrypted for that person, and posted in topics that
//! both are in, its *carriers*. Must never send two people the same ticket, or one that works twice: a request cannot
//! be taken back.

use std::collections::BTreeSet;

use kukuri_domain::{
    AuthorId, TopicName, UnixMs,
    limits::{INVITATION_MS, TOPIC_PERSONS_MAX},
};
use kukuri_protocol::membership::{Command, Done};

use super::{
    Talks,
    carriers::{Carrier, Route},
    joined::Phase,
};
use crate::{
    Failure,
    catalogue::problems::TalkProblem,
    engine::{
        TopicHandle, add_addresses, is_on_loopback,
        requests::{Attempt, INVITED, SentRequest},
        talks::all_talks,
        topic_names::Naming,
    },
    use_cases::devices::Devices,
    views::TopicEvent,
};

/// The authors of this many newest events count as a public topic's members.
const RECENT_EVENTS: u32 = 2_000;

impl Talks {
    /// Founds a private topic and invites the members of `from`, except those in `without`. Returns the topic, and each
    /// invited person with whether they are connected. `through_public` allows a request to go through a public topic
    /// although a thief could decrypt it there.
    pub(crate) async fn found_from(
        &self,
        name: &TopicName,
        naming: Naming,
        from: TopicHandle,
        without: &[AuthorId],
        through_public: bool,
    ) -> Result<(TopicHandle, Vec<(AuthorId, bool)>), Failure> {
        let from = Carrier::read(from).await?;
        let mut people = self.people_of(&from).await?;
        people.retain(|person| !without.contains(person));
        people.truncate(TOPIC_PERSONS_MAX - 1);
        if people.is_empty() {
            let topic = from.topic.name();
            return Err(TalkProblem::NobodyToInvite { topic }.into());
        }
        let carriers = self.carriers().await?;
        let mut routes = Vec::new();
        for person in people {
            let through = carriers.route_from(person, &from).choose(through_public)?;
            routes.push((person, through));
        }
        let topic = self.engine.found_as(name, naming).await?;
        share_places(&self.recovery.devices).await;
        let mut invited = Vec::new();
        for (person, through) in routes {
            self.send_ticket(person, &topic, &through, None).await?;
            let is_here = through.iter().any(|one| one.connected.contains(&person));
            invited.push((person, is_here));
        }
        Ok((topic, invited))
    }

    /// Sends `person` a request to join `topic`: through their talk, or else through a topic that both share.
    /// Returns whether they are connected there.
    pub(crate) async fn invite(
        &self,
        person: AuthorId,
        topic: &TopicHandle,
    ) -> Result<bool, Failure> {
        if topic.group().is_none() {
            return Err(Failure::not_private(&topic.name()));
        }
        let talks = all_talks(self.ports.store.as_ref()).await?;
        if talks.iter().any(|talk| talk.topic == topic.keys().id) {
            return Err(TalkProblem::InviteToTalk { talk: topic.name() }.into());
        }
        if person == self.me() || Carrier::read(topic.clone()).await?.has_member(person) {
            return Err(TalkProblem::AlreadyMember {
                topic: topic.name(),
            }
            .into());
        }
        let through = match self.route_of_invite(person, topic).await? {
            Route::Through(carriers) => carriers,
            Route::Closed | Route::Exposed(_) => {
                return Err(TalkProblem::NoSafeTopic {
                    topic: topic.name(),
                }
                .into());
            }
            Route::None => return Err(TalkProblem::NoSharedTopic.into()),
        };
        self.send_request(person, topic, &through).await?;
        Ok(through.iter().any(|one| one.connected.contains(&person)))
    }

    /// Chooses the carriers of an invite to `topic`: the talk with `person` if both are its members, or else the topics
    /// that both share.
    pub(super) async fn route_of_invite(
        &self,
        person: AuthorId,
        topic: &TopicHandle,
    ) -> Result<Route, Failure> {
        let carriers = self.carriers().await?;
        if !carriers.gate.allows_invite(topic.keys().id, person) {
            return Ok(Route::Closed);
        }
        let talk = self.joined_with(person).await?.into_iter().next();
        match talk.filter(|talk| talk.phase == Phase::Live) {
            Some(talk) => Ok(carriers.route_from(person, &Carrier::read(talk.topic).await?)),
            None => carriers.route_to(person).await,
        }
    }

    /// Sends `person` a request for `topic`. Fails only if it sent nothing.
    pub(super) async fn send_request(
        &self,
        person: AuthorId,
        topic: &TopicHandle,
        through: &[Carrier],
    ) -> Result<(), Failure> {
        share_places(&self.recovery.devices).await;
        self.send_ticket(person, topic, through, None).await
    }

    /// Makes a ticket for one person, and sends it through each carrier. If `through` is empty, it only stores the
    /// request as waiting for a topic that no thief can read. Fails only if it sent nothing. `renewed` is the request
    /// that it repeats.
    pub(super) async fn send_ticket(
        &self,
        person: AuthorId,
        topic: &TopicHandle,
        through: &[Carrier],
        renewed: Option<&SentRequest>,
    ) -> Result<(), Failure> {
        let now = self.now();
        let first_at = renewed.map_or(now, |earlier| earlier.first_at);
        let network = self.ports.network.as_ref();
        let waiting = SentRequest::waiting(topic.keys().id, person, network.local_peer(), first_at);
        let Some((first, others)) = through.split_first() else {
            self.local().store_sent(&waiting).await?;
            // This event wakes the task of `resending`, which sends the request once a topic is safe.
            topic.announce(TopicEvent::TopicJoined);
            return Ok(());
        };
        let group = topic.group().ok_or_else(Failure::closed)?;
        let until = UnixMs(now.0 + INVITATION_MS);
        let invite = Command::Invite {
            once: true,
            until: until.secs(),
        };
        let Done::Invited(mut ticket) = group.command(invite).await? else {
            return Err(Failure::unexpected("no ticket was made"));
        };
        let is_on_loopback = is_on_loopback(network).await;
        // Add the network addresses at which the invited person can reach the devices that the ticket names.
        add_addresses(network, &mut ticket.peers, is_on_loopback).await;
        let key = ticket.secret.key();
        let invite = Some(key);
        // A talk has no title, and no list of invites.
        if ticket.name.invited_to_talk().is_none() {
            let local = self.local();
            local
                .set(INVITED.join(key), Some(&person), Some(until))
                .await?;
            ticket.appendix.title = topic.find_title().await?;
        }
        let ticket = ticket.encode(is_on_loopback)?;
        let posted = first.topic.send_invite(person, &ticket, until).await?;
        let mut events = vec![(first.topic.keys().id, posted.id)];
        for other in others {
            match other.topic.send_invite(person, &ticket, until).await {
                Ok(posted) => events.push((other.topic.keys().id, posted.id)),
                Err(error) => {
                    tracing::warn!(%error, "failed to send a request through a further topic");
                }
            }
        }
        let devices = through.iter().flat_map(|one| one.devices_of(person));
        let sent = SentRequest {
            attempt: Attempt::Made { invite, until },
            events,
            is_private: first.members.is_some(),
            devices: devices.collect(),
            is_held: false,
            has_arrived: renewed.is_some_and(|earlier| earlier.has_arrived),
            ..waiting
        };
        let sent = self.plan_redating(&sent).unwrap_or(sent);
        if let Err(error) = self.local().store_sent(&sent).await {
            tracing::warn!(%error, "failed to store a request that was sent");
        }
        Ok(())
    }

    /// The other members of a topic. A public topic has no list of members, so there these are the recent or connected
    /// authors who are not muted. In a community they must be approved too.
    async fn people_of(&self, from: &Carrier) -> Result<Vec<AuthorId>, Failure> {
        let store = &self.ports.store;
        let mut people = match from.members.clone() {
            Some(members) => members,
            None => {
                let circle = from.topic.circle();
                let id = circle.as_ref().map_or(from.topic.keys().id, |it| it.id());
                let newest = store.newest(id, RECENT_EVENTS, None).await?;
                let muted = store.muted().await?;
                let authors = newest.iter().map(|stored| stored.event.author());
                let all = from.connected.iter().copied().chain(authors);
                let is_in = |person: &AuthorId| circle.as_ref().is_none_or(|it| it.is_in(*person));
                all.filter(|it| !muted.contains(it) && is_in(it)).collect()
            }
        };
        let mut seen = BTreeSet::from([self.me()]);
        people.retain(|person| seen.insert(*person));
        Ok(people)
    }
}

/// Adds the user's paired devices to the private topics now. The ticket then names them too, so any of them can let the
/// invited person in.
async fn share_places(devices: &Devices) {
    // The request works without them, and the device sync tries again.
    if let Err(failure) = devices.share_places().await {
        tracing::warn!(why = %failure.in_one_line(), "failed to add the other devices before a request");
    }
    devices.changed();
}
