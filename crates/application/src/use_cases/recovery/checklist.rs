//! The checklist that the user sees after removing a lost device: what each private topic needs to be safe again.
//!
//! Each topic that the device may know has a *line* on the checklist. The line's *cure* is the next step, such as
//! asking an admin for a new member key. The line stays *open* until the device is shut out and another person's
//! device, a *witness*, has confirmed that it knows of the removal.
//!
//! `cure` chooses the step by the membership log, `evidence` says who has confirmed, and `exposed_invites` finds
//! invites by which a thief could come back. The module `shared` exchanges open lines with the user's other devices; a
//! variable of that name is the private topic through which those devices sync.
//!
//! Building the checklist takes no lock, so it answers even while a sync waits for the network.

mod cure;
mod evidence;
mod exposed_invites;
mod shared;

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, EventId, TopicId};

use super::{Recovery, disputes::is_locked_out, still_in::still_in};
use crate::{
    Failure,
    engine::{requests::all_received, talks::all_talks},
    use_cases::{
        device_record::{Record, Removal},
        devices::PrivateTopic,
        mailbox_record::{CHOICES, find_proposal},
    },
    views::{ChecklistLine, ChecklistView, Cure, RemovedDeviceView},
};
use cure::{TopicFacts, cure};
use evidence::{add_evidence, await_witnesses, has_line};
use exposed_invites::ExposedInvites;

impl Recovery {
    /// Builds the checklist: what is left to do after devices were removed, here and on the paired devices.
    pub(crate) async fn checklist(&self) -> Result<ChecklistView, Failure> {
        let topics = self.devices.private_topics().await;
        let record = self.devices.record().await?;
        let mut checklist = match self.devices.find_shared(&record, &topics) {
            Some(shared) => {
                let entries = self.devices.entries(shared).await?;
                let known = self.with_reported(&record, shared, &entries, &topics);
                ChecklistView {
                    elsewhere: self.lines_elsewhere(&record, shared, &entries, &topics),
                    ..self.own_checklist(&known, &topics).await?
                }
            }
            None => self.own_checklist(&record, &topics).await?,
        };
        let me = self.ports.identity.author();
        checklist.still_in = still_in(&topics, me);
        let disputes = self.list_disputes_in(&topics).await?;
        checklist.disputes = disputes.iter().map(|it| it.view(me)).collect();
        checklist.is_locked_out = topics
            .iter()
            .any(|topic| is_locked_out(topic, self.devices.me()));
        Ok(checklist)
    }

    /// Makes each topic ask its members to confirm the removals, and sends the open lines to the paired devices.
    pub(super) async fn follow_checklist(&self) -> Result<(), Failure> {
        let mut record = self.devices.record().await?;
        let shared = self.devices.shared().await?;
        if record.removed.is_empty() && shared.is_none() {
            return Ok(());
        }
        let topics = self.devices.private_topics().await;
        let Some(shared) = shared else {
            return await_witnesses(&record, &topics, self.devices.me()).await;
        };
        record = self.with_reported(
            &record,
            &shared,
            &self.devices.entries(&shared).await?,
            &topics,
        );
        await_witnesses(&record, &topics, self.devices.me()).await?;
        let lines = self.lines(&record, &topics).await?;
        self.devices
            .share_open_lines(shared::to_share(lines)?)
            .await
    }

    /// Lists the `Join` statements of the people who joined a topic by an invite that a thief may have read.
    pub(super) async fn list_newcomers_joins(
        &self,
        topic: TopicId,
    ) -> Result<BTreeSet<EventId>, Failure> {
        let topics = self.devices.private_topics().await;
        let Some(found) = topics.iter().find(|it| it.id() == topic) else {
            return Ok(BTreeSet::new());
        };
        let mut record = self.devices.record().await?;
        if let Some(shared) = self.devices.find_shared(&record, &topics) {
            record = self.with_reported(
                &record,
                shared,
                &self.devices.entries(shared).await?,
                &topics,
            );
        }
        let dismissed = self.devices.preferences.reader().await?.dismissed().await?;
        let me = self.ports.identity.author();
        Ok(ExposedInvites::find(&record, &found.roster, &found.own, me, &dismissed).list_joins())
    }

    /// Builds the part of the checklist for the topics that run on this device.
    async fn own_checklist(
        &self,
        record: &Record,
        topics: &[PrivateTopic],
    ) -> Result<ChecklistView, Failure> {
        if record.removed.is_empty() {
            return Ok(ChecklistView::default());
        }
        let lines = self.lines(record, topics).await?;
        let removed = record
            .removed
            .iter()
            .map(|(device, removal)| RemovedDeviceView {
                peer_id: removal.endpoint,
                name: self.devices.name_of(record, *device),
                is_wiped: removal.is_wiped(),
                has_no_owner_keys: record.has_no_owner_keys(*device),
            });
        let removed = removed.collect();
        Ok(ChecklistView {
            removed,
            unpaired: self.devices.unpaired(record, topics),
            lines,
            open_requests: self.exposed_requests(record, topics).await?,
            ..ChecklistView::default()
        })
    }

    /// Builds one line for each private topic that a removed device may know.
    async fn lines(
        &self,
        record: &Record,
        topics: &[PrivateTopic],
    ) -> Result<Vec<ChecklistLine>, Failure> {
        let mut lines = Vec::new();
        if record.removed.is_empty() {
            return Ok(lines);
        }
        let talks = all_talks(self.ports.store.as_ref()).await?;
        let dismissed = self.devices.preferences.reader().await?.dismissed().await?;
        let mailboxes = self.ports.book.record(CHOICES).await?.unwrap_or_default();
        for topic in topics {
            if !has_line(record, topic, self.devices.me()) {
                continue;
            }
            let talk = talks.iter().find(|talk| talk.topic == topic.id());
            let facts = TopicFacts {
                own: &topic.own,
                talk_with: talk.map(|talk| talk.person),
                has_owner_key: topic.roster.has_owner_key,
            };
            let mut line = ChecklistLine::new(topic.topic.name(), topic.id(), cure(record, &facts));
            // The user's notes are a topic without another person, so no witness could ever close its line.
            if line.cure == Cure::ShutOut && facts.talk_with == Some(self.ports.identity.author()) {
                continue;
            }
            add_evidence(
                &mut line,
                record,
                topic,
                self.ports.identity.author(),
                &dismissed,
            );
            // Without access to the topic, this device can neither remove the lost one nor get a confirmation. The lost
            // device may still have access: the user may have been removed from the topic earlier, and have joined
            // again on that device. So replace a step that waits for this device by one that gets the user back into
            // the topic.
            if !topic.is_in() {
                let can_return = facts.has_owner_key && talk.is_none();
                let cure = match line.cure {
                    // No device was stolen, so there is no thief to shut out.
                    Cure::KeepRunning if record.removed.values().all(Removal::is_wiped) => continue,
                    Cure::KeepRunning | Cure::UseFullDevice if can_return => {
                        Some(Cure::ReturnAsOwner)
                    }
                    Cure::KeepRunning => Some(match facts.talk_with {
                        Some(with) => Cure::TalkAnew { with },
                        None => Cure::AskAdmin,
                    }),
                    _ => None,
                };
                if let Some(cure) = cure {
                    line = ChecklistLine::new(line.topic, line.topic_id, cure);
                }
            }
            // Tell the user if the topic has a mailbox (relays that store posts for offline devices), because a thief
            // can read there without meeting a member.
            if line.is_open() {
                let now = self.ports.clock.now().unix;
                let proposal = find_proposal(self.ports.store.as_ref(), topic.id(), now).await?;
                line.has_mailbox =
                    proposal.is_some() || !mailboxes.relays_of(topic.id()).is_empty();
            }
            lines.push(line);
        }
        Ok(lines)
    }

    /// Lists the senders of unanswered requests, such as for a direct message, whose invites a thief can read.
    ///
    /// Those are the requests from before the removal, and all that came through public topics.
    async fn exposed_requests(
        &self,
        record: &Record,
        topics: &[PrivateTopic],
    ) -> Result<Vec<AuthorId>, Failure> {
        let stolen = record
            .removed
            .values()
            .filter(|removal| !removal.is_wiped());
        let Some(removed_at) = stolen.map(|removal| removal.at).max() else {
            return Ok(Vec::new());
        };
        let mut requests = all_received(self.ports.store.as_ref()).await?;
        let now = self.ports.clock.now().unix;
        requests.retain(|request| {
            let is_private = topics.iter().any(|topic| topic.id() == request.through);
            request.is_open(now) && (request.at <= removed_at || !is_private)
        });
        let senders: BTreeSet<AuthorId> = requests.iter().map(|request| request.by).collect();
        Ok(senders.into_iter().collect())
    }
}
