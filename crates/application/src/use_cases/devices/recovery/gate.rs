//! Decides through which topics an invite, a request for a direct message, or its first messages may be sent.
//!
//! These travel in a topic that the two people share, encrypted for their account keys. A stolen device has its
//! person's account key, so it can decrypt all that either of the two sends to the other. Nothing may therefore go
//! through a topic that a thief of either can read. The thief of a third person does not matter, because he cannot
//! decrypt it.

use std::collections::BTreeSet;

use futures_util::future::BoxFuture;
use kukuri_domain::{AuthorId, TopicId};
use kukuri_protocol::safeguard::Safeguard;

use super::Recovery;
use crate::{Failure, views::ChecklistLine};

/// A snapshot of where thieves may read, by all that this device knows.
#[derive(Debug)]
pub(crate) struct Gate {
    me: AuthorId,
    /// Private topics, each with a person whose thief may read it. If that person is the user, the topic may carry
    /// nothing for anybody.
    exposed: BTreeSet<(TopicId, AuthorId)>,
    /// The people from whom a device is known to have been stolen. Their thieves can read every public topic.
    robbed: BTreeSet<AuthorId>,
    /// The topics that were founded to replace others after a theft.
    new_topics: BTreeSet<TopicId>,
}

impl Gate {
    /// Whether a private topic may carry something between this person and `other`.
    pub(crate) fn is_open(&self, topic: TopicId, other: AuthorId) -> bool {
        [self.me, other]
            .iter()
            .all(|person| !self.exposed.contains(&(topic, *person)))
    }

    /// Whether a public topic may carry something between this person and `other` without asking the user first.
    pub(crate) fn is_open_in_public(&self, other: AuthorId) -> bool {
        !self.robbed.contains(&self.me) && !self.robbed.contains(&other)
    }

    /// Whether an invite to this topic may be sent to `other` through any topic at all.
    ///
    /// A topic that replaces another was founded to be rid of a thief, who may have put another identity of his into
    /// any topic before the theft was reported. So it is not offered this way if either person was robbed.
    pub(crate) fn allows_invite(&self, topic: TopicId, other: AuthorId) -> bool {
        !self.new_topics.contains(&topic) || self.is_open_in_public(other)
    }
}

impl Recovery {
    /// Collects every sign of a theft that this device knows into a `Gate`.
    pub(crate) fn read_gate(&self) -> BoxFuture<'_, Result<Gate, Failure>> {
        Box::pin(async move {
            let me = self.ports.identity.author();
            let mut gate = Gate {
                me,
                exposed: BTreeSet::new(),
                robbed: BTreeSet::new(),
                new_topics: BTreeSet::new(),
            };
            // Only a simulation switches this safeguard off.
            if !Safeguard::GateSealedEvents.is_on() {
                return Ok(gate);
            }
            let checklist = self.checklist().await?;
            // After a theft from the user, a topic is unsafe until its line on the checklist needs no more steps.
            if checklist.removed.iter().any(|device| !device.is_wiped) {
                gate.robbed.insert(me);
                let open = checklist.all_lines().filter(|line| line.is_open());
                gate.exposed.extend(open.map(|line| (line.topic_id, me)));
            }
            // Only the device that reported the theft names the people who may be the thief.
            let names_people = |line: &ChecklistLine| !line.newcomers.is_empty();
            let paired = self.list_paired_lines().await?.into_iter();
            gate.exposed
                .extend(paired.filter(names_people).map(|line| (line.topic_id, me)));
            // A topic is unsafe for a person whose removed device still has access to it, or whose devices have removed
            // each other there.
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
            for topic in self.devices.private_topics().await {
                let id = topic.id();
                let roster = &topic.roster;
                // A topic that its owner has recreated after a theft is unsafe even if the user chose to stay: the thief is
                // still in it. So is one in which this device waits for a new member key, or for a first answer after a
                // restore.
                let claims = notices.claims_on(id, &offers).await?;
                gate.robbed.extend(claims.iter().map(|claim| claim.by));
                if !claims.is_empty() || roster.is_unanswered || roster.key_request.is_some() {
                    gate.exposed.insert((id, me));
                }
                // A device that the user has yet to pair again may be the stolen one, if she has removed another.
                let mut lines = checklist.lines.iter();
                if lines.any(|line| line.topic_id == id && line.awaits_own_devices)
                    && topic
                        .own
                        .places()
                        .values()
                        .any(|it| checklist.unpaired.contains(it))
                {
                    gate.exposed.insert((id, me));
                }
                // The topic is also unsafe for people who are recovering from a loss: their request for a new member key is
                // not confirmed yet, or their restored device does not know this one yet.
                let askers = self.list_askers(&topic).await?.into_iter();
                let back = askers.chain(roster.unknown_to.iter().copied());
                gate.exposed.extend(back.map(|person| (id, person)));
            }
            // Record the topics that replace others. The old topic no longer runs once the user has moved to the new one,
            // so its owner is looked up through the recorded moves.
            gate.new_topics
                .extend(offers.iter().map(|offer| offer.new.id));
            let preferences = self.devices.preferences.reader().await?;
            let told = preferences.moves_of_all_devices().await?.0;
            for (new, moved) in told.iter().chain(&preferences.moves().await?.0) {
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
        })
    }
}
