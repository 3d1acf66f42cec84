//! Where something that is sealed to an identity may go: tickets, requests and first messages.
//!
//! A stolen device has its person's identity, and opens all that either of the two seals for the other. So nothing goes
//! through a topic in which a thief of either may read. A third person's thief cannot open it.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, SignedEvent, TopicId};
use kukuri_protocol::safeguard::Safeguard;

use super::{Recovery, new_keys::open_request};
use crate::{Failure, engine::key_requests, use_cases::devices::PrivateTopic};

/// What this device knows of thieves at one moment.
#[derive(Debug)]
pub(crate) struct Gate {
    me: AuthorId,
    /// Private topics, each with a person whose thief may read it. One with this person is closed for every pair.
    exposed: BTreeSet<(TopicId, AuthorId)>,
    /// The people of whom a theft is known. Their thieves read every public topic.
    robbed: BTreeSet<AuthorId>,
    /// The topics that were founded in place of others.
    new_topics: BTreeSet<TopicId>,
}

impl Gate {
    /// Whether a private topic may carry something between this person and `other`.
    pub(crate) fn is_open(&self, topic: TopicId, other: AuthorId) -> bool {
        [self.me, other]
            .iter()
            .all(|person| !self.exposed.contains(&(topic, *person)))
    }

    /// Whether a public topic may do so without the user's yes.
    pub(crate) fn is_open_in_public(&self, other: AuthorId) -> bool {
        !self.robbed.contains(&self.me) && !self.robbed.contains(&other)
    }

    /// Whether an invite to this topic may be sealed at all. The thief may have let a profile into any topic before
    /// the report, and must never come into the one that was founded to be rid of him.
    pub(crate) fn allows_invite(&self, topic: TopicId, other: AuthorId) -> bool {
        !self.new_topics.contains(&topic) || self.is_open_in_public(other)
    }
}

impl Recovery {
    pub(crate) async fn read_gate(&self) -> Result<Gate, Failure> {
        let me = self.ports.identity.author();
        let mut gate = Gate {
            me,
            exposed: BTreeSet::new(),
            robbed: BTreeSet::new(),
            new_topics: BTreeSet::new(),
        };
        if !Safeguard::GateSealedEvents.is_on() {
            return Ok(gate);
        }
        let checklist = Box::pin(self.checklist()).await?;
        if checklist.removed.iter().any(|device| !device.is_wiped) {
            gate.robbed.insert(me);
            let open = checklist
                .all_lines()
                .filter(|line| line.is_open() || !line.newcomers.is_empty());
            gate.exposed.extend(open.map(|line| (line.topic_id, me)));
        }
        gate.exposed.extend(
            checklist
                .still_in
                .iter()
                .map(|it| (it.topic_id, it.person.pubkey)),
        );
        gate.exposed.extend(
            checklist
                .disputes
                .iter()
                .map(|it| (it.topic_id, it.person.pubkey)),
        );
        let talks = self.list_talks_with_lost_device().await?;
        gate.exposed
            .extend(talks.iter().map(|talk| (talk.topic, talk.person)));
        let notices = self.notices();
        let offers = notices.list_offers().await?;
        for PrivateTopic { topic, roster, .. } in self.devices.private_topics().await {
            let id = topic.keys().id;
            // The user may have chosen to stay, but that does not put the thief out.
            let claims = notices.claims_on(id, &offers).await?;
            gate.robbed.extend(claims.iter().map(|claim| claim.by));
            if !claims.is_empty() || roster.is_unanswered || roster.key_request.is_some() {
                gate.exposed.insert((id, me));
            }
            // These are back after a loss, and not accepted yet.
            let requests = key_requests::list_received(self.ports.store.as_ref(), id, None).await?;
            let askers = requests
                .iter()
                .filter(|event| open_request(event, &roster).is_some());
            let back = askers
                .map(SignedEvent::author)
                .chain(roster.unknown_to.iter().copied());
            gate.exposed.extend(back.map(|person| (id, person)));
        }
        gate.new_topics
            .extend(offers.iter().map(|offer| offer.new.id));
        for (new, moved) in &self.list_moves().await?.0 {
            gate.new_topics.insert(*new);
            gate.robbed.extend(
                notices
                    .list(moved.old)
                    .await?
                    .iter()
                    .map(|notice| notice.by),
            );
        }
        Ok(gate)
    }
}
