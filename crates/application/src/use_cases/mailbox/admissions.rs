//! The mailbox's part in joining without a meeting (ADR 0133).
//!
//! A newcomer's request to join waits at the relays. The device that made her invite admits her once it has read
//! them, and then deposits what she needs first. `protocol::membership::kept_invites` has the rules.

use std::collections::BTreeSet;

use kukuri_domain::{
    DeviceId, SignedEvent, TopicId,
    event::{Draft, Meaning},
    limits::PARCEL_LIFE_MS,
    mailbox::PROPOSAL_KEY,
    roster::{Act, Statement},
    shared_text::{DESCRIPTION_KEY, TITLE_KEY},
    timer::TIMER_KEY,
};
use kukuri_protocol::{
    mailbox::Findings,
    membership::{Command, Members, Review},
};

use super::jobs::Jobs;
use crate::{
    Failure,
    engine::{reserved_keys::find_reserved, topic_names::SPELLING_KEY},
};

/// The entries that a newcomer gets whatever their age.
const WELCOME_KEYS: [&str; 5] = [
    TIMER_KEY,
    TITLE_KEY,
    SPELLING_KEY,
    DESCRIPTION_KEY,
    PROPOSAL_KEY,
];

impl Jobs {
    /// Lets the membership admit by the requests, and stores the profiles of those whom it admits.
    pub(super) async fn review(&self, id: TopicId, findings: Findings) -> Result<(), Failure> {
        let topic = self.engine.topic(&id).ok_or_else(Failure::closed)?;
        self.holds.end_exposed_invites().await?;
        let requests = findings.requests.into_iter();
        // Anybody who has the ticket can write a request.
        let requests = requests.filter_map(|event| event.verify().ok());
        let (joins, mut profiles): (Vec<_>, Vec<_>) = requests.partition(|it| it.is_statement());
        let group = topic.group().ok_or_else(Failure::closed)?;
        let askers =
            joins
                .iter()
                .filter_map(|join| match Statement::read(join, group.id()).ok()?.act() {
                    Act::Join(join) => Some(join.claim.person),
                    _ => None,
                });
        let askers = BTreeSet::from_iter(askers);
        profiles.retain(|event| {
            askers.contains(&event.author()) && matches!(event.meaning(), Meaning::Profile(_))
        });
        for event in &profiles {
            // Record the name first, so that the news of the admission can say who has joined.
            if let Meaning::Profile(profile) = event.meaning()
                && self.ports.store.profile(event.author()).await?.is_none()
            {
                let at = event.order().at().min(self.ports.clock.now().unix);
                self.ports
                    .store
                    .record_profile(event.author(), profile, at)
                    .await?;
            }
        }
        let review = Review {
            joins,
            may_admit: findings.may_admit,
            is_read: findings.is_read,
            expired: findings.expired,
            blanked: findings.blanked,
        };
        group.command(Command::ReviewInvites(review)).await?;
        // The topic refuses the profile of somebody who was not admitted.
        let profiles = profiles.into_iter().map(|it| it.into_signed());
        topic.take_events(profiles.collect()).await?;
        Ok(())
    }

    /// Lists the devices that may admit this one. Returns `None` unless it waits, and is no member.
    pub(super) async fn list_inviters(
        &self,
        topic: TopicId,
        members: &Members,
    ) -> Result<Option<BTreeSet<DeviceId>>, Failure> {
        match &members.invites.awaited {
            Some(awaited) if !members.is_in => Ok(Some([awaited.maker].into())),
            _ if members.log.is_empty() => self.talks.list_inviters(topic).await,
            _ => Ok(None),
        }
    }

    /// Signs the user's profile for the request of a device that waits. The event stays the same until she changes it.
    pub(super) async fn sign_profile(
        &self,
        id: TopicId,
        members: &Members,
    ) -> Result<Option<SignedEvent>, Failure> {
        let identity = &self.ports.identity;
        let Some(topic) = self
            .engine
            .topic(&id)
            .filter(|_| members.invites.awaited.is_some())
        else {
            return Ok(None);
        };
        let Some(own) = self.ports.store.profile(identity.author()).await? else {
            return Ok(None);
        };
        let draft = Draft::profile(topic.keys().tag(), &own.profile, own.at);
        Ok(Some(
            identity.sign(draft).await.map_err(Failure::unexpected)?,
        ))
    }

    /// Loads the topic's settings and the members' profiles, for 28 days after this device has admitted somebody.
    ///
    /// The newcomer would otherwise lack the older ones, and those of members who have not run since.
    pub(super) async fn load_welcome(&self, topic: TopicId) -> Result<Vec<SignedEvent>, Failure> {
        let Some(group) = self.engine.topic(&topic).and_then(|it| it.group().cloned()) else {
            return Ok(Vec::new());
        };
        let now = self.ports.clock.now().unix;
        let admitted_at = group.invite_news().admitted_at;
        if !admitted_at.is_some_and(|at| at.is_within(PARCEL_LIFE_MS, now)) {
            return Ok(Vec::new());
        }
        let store = self.ports.store.as_ref();
        let mut events = find_reserved(store, topic, &WELCOME_KEYS).await?;
        for person in group.roster().await?.people() {
            events.extend(store.profile_event(topic, person).await?);
        }
        Ok(events)
    }
}
