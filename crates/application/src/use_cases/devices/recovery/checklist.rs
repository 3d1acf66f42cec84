//! The checklist that the user sees after removing a lost device: what each private topic needs to be safe again.
//!
//! Each topic that the device may know has a *line* on the checklist. The line's *cure* is the next step, such as
//! asking an admin for a new member key. When no step is left, other devices must confirm that they know of the
//! removal. Such a device is a *witness*.
//!
//! A line is ticked only on the device on which the user reported the loss. Her other devices lack her
//! answers and all-clears, so they show a line only while the lost device or one of its keys is in. A device that knows
//! of a theft which was reported elsewhere shows no tick at all, not even for an earlier loss.
//!
//! `cure` chooses the step by the membership log. `evidence` decides when the line of a wiped device is ticked, and
//! `theft` that of a stolen one, with the people whom `newcomers` names and the devices and thefts that `waits` finds.
//! `ticks` stores the outcome, and `upgrade` keeps the ticks of version 0.4.0.
//!
//! The module `shared` exchanges open lines with the user's other devices; a variable of that name is the private topic
//! through which those devices sync.
//!
//! Building the checklist takes no lock, so it answers even while a sync waits for the network.

mod cure;
mod evidence;
mod newcomers;
mod shared;
mod theft;
mod ticks;
mod upgrade;
mod waits;

use std::collections::BTreeSet;

use futures_util::future::BoxFuture;
use kukuri_domain::{AuthorId, PeerId};
use kukuri_protocol::safeguard::Safeguard;

use super::{Recovery, disputes::is_locked_out, still_in::still_in};
use crate::{
    Failure,
    engine::{requests::all_received, talks::all_talks},
    use_cases::{
        devices::{PrivateTopic, known_devices::Record},
        mailbox::record::{CHOICES, find_proposal},
    },
    views::{ChecklistLine, ChecklistView, Cure, LineState, RemovedDeviceView},
};
use cure::{TopicFacts, cure};
use evidence::{add_evidence, await_witnesses, has_line};
use theft::Review;
use waits::Waits;

impl Recovery {
    /// Builds the checklist: what is left to do after devices were removed, here and on the paired devices.
    pub(crate) async fn checklist(&self) -> Result<ChecklistView, Failure> {
        let topics = self.devices.private_topics().await;
        let record = self.devices.record().await?;
        let reported_on = find_reporter(&record, &topics);
        let mut checklist = match self.devices.find_shared(&record, &topics) {
            Some(shared) => {
                let entries = self.devices.entries(shared).await?;
                let known = self.with_reported(&record, shared, &entries, &topics);
                ChecklistView {
                    elsewhere: self.lines_elsewhere(&record, shared, &entries, &topics),
                    ..self.own_checklist(known, &topics).await?
                }
            }
            None => self.own_checklist(record, &topics).await?,
        };
        let me = self.ports.identity.author();
        checklist.reported_on = reported_on;
        checklist.still_in = still_in(&topics, me);
        let disputes = self.list_disputes_in(&topics).await?;
        checklist.disputes = disputes.iter().map(|it| it.view(me)).collect();
        checklist.is_locked_out = topics
            .iter()
            .any(|topic| is_locked_out(topic, self.devices.me()));
        Ok(checklist)
    }

    /// Signs out the browsers after a theft, makes each topic ask its members to confirm the removals, and sends the
    /// open lines to the paired devices.
    pub(super) async fn follow_checklist(&self) -> Result<(), Failure> {
        self.sign_out_browsers().await?;
        let mut record = self.devices.record().await?;
        let shared = self.devices.shared().await?;
        if record.removed.is_empty() && shared.is_none() {
            return Ok(());
        }
        let topics = self.devices.private_topics().await;
        if let Some(shared) = &shared {
            let entries = self.devices.entries(shared).await?;
            record = self.with_reported(&record, shared, &entries, &topics);
        }
        // Build the lines first: `upgrade` needs the witnesses that an earlier version has found.
        let lines = self.lines(&mut record, &topics).await?;
        await_witnesses(&record, &topics, self.devices.me()).await?;
        self.devices
            .share_open_lines(shared::to_share(lines)?)
            .await
    }

    /// Builds the part of the checklist for the topics that run on this device.
    async fn own_checklist(
        &self,
        mut record: Record,
        topics: &[PrivateTopic],
    ) -> Result<ChecklistView, Failure> {
        if record.removed.is_empty() {
            return Ok(ChecklistView::default());
        }
        let lines = self.lines(&mut record, topics).await?;
        let record = &record;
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
    ///
    /// It stores what it finds after a theft: the ticks, and in the device record, also in `record`, further stolen
    /// keys and the devices to wait for.
    fn lines<'a>(
        &'a self,
        record: &'a mut Record,
        topics: &'a [PrivateTopic],
    ) -> BoxFuture<'a, Result<Vec<ChecklistLine>, Failure>> {
        Box::pin(async move {
            let mut lines = Vec::new();
            if record.removed.is_empty() {
                return Ok(lines);
            }
            let talks = all_talks(self.ports.store.as_ref()).await?;
            let mailboxes = self.ports.book.record(CHOICES).await?.unwrap_or_default();
            // Review every topic first, because one may show a device for which the lines of all others must wait.
            let mut reviews = Vec::new();
            for topic in topics {
                if has_line(record, topic, self.devices.me()) {
                    let facts = TopicFacts::of(topic.id(), &topic.own, &topic.roster, &talks);
                    let review = self.review_thefts(record, topics, topic, &facts).await?;
                    reviews.push((topic, review));
                }
            }
            let waits = self.find_waits(record, topics, &reviews).await?;
            // Only a simulation switches the safeguard off.
            let is_reported_elsewhere = record.other_reporters().next().is_some()
                && Safeguard::TickOnlyWhereReported.is_on();
            for (topic, review) in &reviews {
                let facts = TopicFacts::of(topic.id(), &topic.own, &topic.roster, &talks);
                let line = self.line(record, topic, &facts, review, &waits).await?;
                let Some(mut line) = line.filter(|line| line.is_open() || !is_reported_elsewhere)
                else {
                    continue;
                };
                line.has_shared_secret = topic.own.has_shared_secret;
                // Tell the user if the topic has a mailbox (relays that store posts for offline devices), because a
                // thief can read there without meeting a member.
                if line.is_open() {
                    let now = self.ports.clock.now().unix;
                    let store = self.ports.store.as_ref();
                    line.has_mailbox = find_proposal(store, topic.id(), now).await?.is_some()
                        || !mailboxes.relays_of(topic.id()).is_empty();
                }
                lines.push(line);
            }
            lines.extend(self.lines_of_left_topics(record, &talks).await?);
            Ok(lines)
        })
    }

    /// Builds the line of a running topic. Returns `None` if this device has nothing to say about it.
    async fn line(
        &self,
        record: &Record,
        topic: &PrivateTopic,
        facts: &TopicFacts<'_>,
        review: &Review,
        waits: &Waits,
    ) -> Result<Option<ChecklistLine>, Failure> {
        let me = self.ports.identity.author();
        let mut line = ChecklistLine::new(topic.topic.name(), topic.id(), cure(record, facts));
        let is_cured = line.cure == Cure::ShutOut;
        // The user's notes are a topic without another person, so no witness could ever close its line.
        if is_cured && facts.talk_with == Some(me) {
            return Ok(None);
        }
        if review.is_open() {
            self.judge_theft(&mut line, record, topic, review, waits)
                .await?;
        } else if is_cured {
            let has_wiped = review.has_unticked_wiped(record);
            if has_wiped {
                add_evidence(&mut line, record, &topic.roster, me);
            }
            if !has_wiped || line.state() == LineState::Done {
                match review.tick() {
                    Some(tick) => tick.show(&mut line),
                    None if has_wiped => {}
                    None => return Ok(None),
                }
            }
            // The user has come into this topic after reporting a theft, so nothing has checked that the thief is out.
            // He may have an earlier invite, unless she founded the topic. So the line of a wiped device must not say
            // "shut out" here: it disappears instead.
            let is_theft_unchecked = review.tick().is_none()
                && record.reported_thefts().next().is_some()
                && !topic.own.is_founded_by(|_| true);
            if is_theft_unchecked && !line.is_open() {
                return Ok(None);
            }
        }
        // Without access to the topic, this device can neither remove the lost one nor get a confirmation. The lost
        // device may still have access: the user may have been removed from the topic earlier, and have joined again on
        // that device. So replace a step that waits for this device by one that gets the user back into the topic.
        if !topic.is_in() {
            let can_return = facts.has_owner_key && facts.talk_with.is_none();
            let cure = match line.cure {
                // No device was stolen, so there is no thief to shut out.
                Cure::KeepRunning if !review.is_open() => return Ok(None),
                Cure::KeepRunning | Cure::UseFullDevice if can_return => Cure::ReturnAsOwner,
                Cure::KeepRunning => match facts.talk_with {
                    Some(with) => Cure::TalkAnew { with },
                    None => Cure::AskAdmin,
                },
                _ => return Ok(Some(line)),
            };
            line = ChecklistLine::new(line.topic, line.topic_id, cure);
        }
        Ok(Some(line))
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

/// Finds the device that has the checklist for a theft which was not reported here, unless it is lost itself.
fn find_reporter(record: &Record, topics: &[PrivateTopic]) -> Option<PeerId> {
    let mut reporters = record.other_reporters().flatten();
    let reporter = reporters
        .find(|it| !record.removed.contains_key(it) && !record.thefts_elsewhere.contains_key(it))?;
    let added = topics.iter().find_map(|topic| topic.own.added(reporter))?;
    Some(added.endpoint)
}
