//! Decides when a topic's line is ticked after a theft that the user has reported on this device (ADR 0108).
//!
//! A tick promises that the thief is out, and that every device on the member list knows it. So all of these must hold
//! at once:
//!
//! 1. This device is in the topic, and no stolen device or key is (`cure`).
//! 2. Everybody who came in lately is removed, or has the user's all-clear (`newcomers`).
//! 3. Every invite is revoked, unless its author knew of every *taking*, which is a statement that took somebody out.
//!    The thief may have read the others. That one has ended is not enough, because a restored device overlooks that.
//!    The kept invites of other devices are in no log, but a taking or a revocation of all invites ends them.
//! 4. Every other device that is in has answered with a log that holds those statements. One of them must be another
//!    person's, because an old backup may know nobody.
//! 5. The user has paired each of her other devices again or removed it, and no other theft is open in the topic
//!    (`waits`).
//!
//! Waiting never ticks a line. The user can end it instead if only other people or devices can take the next step:
//! the last two conditions are missing, or an admin has to revoke the invites, who may be gone for good.
//!
//! A thief can also make the user's devices leave a topic. So one that was left shortly before the report has a line
//! too, which only the user can end.

use std::{collections::BTreeSet, mem};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, TopicId, UnixMs,
    roster::{Act, MemberKey},
};
use kukuri_protocol::{membership::Command, safeguard::Safeguard};

use super::{
    cure::{TopicFacts, cure, cure_for},
    evidence::{add_evidence, has_waited_long, is_asking_about_all},
    newcomers::Newcomers,
    ticks::{LineRecord, Tick},
    waits::Waits,
};
use crate::{
    Failure,
    catalogue::problems::MemberProblem,
    engine::{
        Roster, members,
        talks::{Talk, all_talks},
        topic_names::list_left,
    },
    use_cases::devices::{
        PrivateTopic,
        known_devices::{Record, Removal, THEFT_REPORTED_WITHIN_MS},
        lost_keys::is_from_before,
        own_keys::{OwnKey, OwnKeys},
        recovery::{Recovery, all_clear::code_of},
        try_command,
    },
    views::{AuthorView, ChecklistLine, Cure, LineState, OpenInvites, Role},
};

/// What the thefts that were reported on this device mean for one topic.
#[derive(Debug, Default)]
pub(super) struct Review {
    stored: LineRecord,
    /// The stolen devices that the line's tick does not settle.
    pub(super) open: Vec<DeviceId>,
    newcomers: Newcomers,
}

impl Review {
    /// Whether the line has yet to be ticked for a theft.
    pub(super) fn is_open(&self) -> bool {
        !self.open.is_empty()
    }

    pub(super) fn tick(&self) -> Option<&Tick> {
        self.stored.tick.as_ref()
    }

    /// Whether the user has removed a wiped device that the tick does not settle.
    pub(super) fn has_unticked_wiped(&self, record: &Record) -> bool {
        let mut removed = record.removed.values();
        removed.any(|removal| removal.is_wiped() && !self.stored.settles(removal))
    }
}

impl Recovery {
    /// Finds the thefts for which the line of `topic` is open, and whom it names.
    ///
    /// It records as stolen the keys of the user's own identity that it names.
    pub(super) async fn review_thefts(
        &self,
        record: &mut Record,
        topics: &[PrivateTopic],
        topic: &PrivateTopic,
        facts: &TopicFacts<'_>,
    ) -> Result<Review, Failure> {
        let mut review = Review::default();
        let shared = self.devices.find_shared(record, topics);
        let thefts = record.reported_thefts();
        let thefts = thefts.filter(|(device, it)| concerns(record, *device, it, topic, shared));
        review.open = thefts.map(|(device, _)| device).collect();
        if review.is_open() {
            review.stored = self.load_line(record, topic, facts).await?;
            let stored = &review.stored;
            review
                .open
                .retain(|it| !stored.settles(&record.removed[it]));
        }
        let reports = review
            .open
            .iter()
            .map(|it| reported_at(record, self.devices.me(), *it));
        if let Some(first) = reports.min() {
            let since = UnixMs(first.0.saturating_sub(THEFT_REPORTED_WITHIN_MS));
            let store = self.ports.store.as_ref();
            let me = self.ports.identity.author();
            let cleared = &review.stored.cleared;
            review.newcomers = Newcomers::find(store, topic, me, since, cleared).await?;
            self.record_own_newcomers(record, topic, &review).await?;
        }
        if review.is_open() != topic.roster.witnessed.of_every_device.is_some() {
            try_command(topic, Command::AwaitEveryDevice(review.is_open())).await?;
        }
        Ok(review)
    }

    /// Loads the record of a line. Its tick no longer settles a removal whose device or key is back in.
    async fn load_line(
        &self,
        record: &Record,
        topic: &PrivateTopic,
        facts: &TopicFacts<'_>,
    ) -> Result<LineRecord, Failure> {
        let book = self.ports.book.as_ref();
        let stored = LineRecord::load(book, topic.id()).await?;
        if !stored.is_upgraded {
            let tick = self.find_earlier_tick(record, topic, facts).await?;
            let keep = |line: &mut LineRecord| {
                if !mem::replace(&mut line.is_upgraded, true) {
                    line.tick = tick;
                }
            };
            return LineRecord::update(book, topic.id(), keep).await;
        }
        let is_still_settled = |settled: &(UnixMs, _)| {
            let removed = record.removed.iter();
            let mut removed = removed
                .filter(|(_, it)| (it.at, it.loss) == *settled)
                .peekable();
            removed.peek().is_some()
                && removed.all(|(device, it)| cure_for(record, *device, it, facts) == Cure::ShutOut)
        };
        let settled = stored.tick.iter().flat_map(|tick| &tick.removals);
        let reopened = Vec::from_iter(settled.filter(|it| !is_still_settled(it)).copied());
        if reopened.is_empty() {
            return Ok(stored);
        }
        let reopen = |line: &mut LineRecord| {
            if let Some(tick) = &mut line.tick {
                tick.removals.retain(|it| !reopened.contains(it));
            }
        };
        LineRecord::update(book, topic.id(), reopen).await
    }

    /// Counts the named keys of the user's own identity as stolen, until this device turns out to hold them.
    async fn record_own_newcomers(
        &self,
        record: &mut Record,
        topic: &PrivateTopic,
        review: &Review,
    ) -> Result<(), Failure> {
        let named = &review.newcomers.own_keys;
        let held = &topic.roster.member_keys;
        let is_recorded = |device: &DeviceId| match record.thefts.get(device) {
            Some(theft) => {
                named.is_subset(&theft.keys) && !held.iter().any(|it| theft.keys.contains(it))
            }
            None => named.is_empty(),
        };
        if review.open.iter().all(is_recorded) {
            return Ok(());
        }
        let change = |record: &mut Record| {
            for device in &review.open {
                let keys = &mut record.thefts.entry(*device).or_default().keys;
                keys.extend(named);
                keys.retain(|key| !held.contains(key));
            }
        };
        change(record);
        self.devices.update(change).await.map(drop)
    }

    /// Adds what is left to do after a theft to a line that has its cure, and stores the tick if nothing is.
    pub(super) async fn judge_theft(
        &self,
        line: &mut ChecklistLine,
        record: &Record,
        topic: &PrivateTopic,
        review: &Review,
        waits: &Waits,
    ) -> Result<(), Failure> {
        // It does not matter who is in a topic that has to be recreated, and a device that is out does not learn it.
        if line.cure != Cure::FoundAnew && topic.roster.is_in {
            review.newcomers.show(line, topic);
        }
        // Only a simulation switches the safeguards off.
        if line.cure != Cure::ShutOut || !Safeguard::TickOnEvidence.is_on() {
            return Ok(());
        }
        let me = self.ports.identity.author();
        let roster = &topic.roster;
        let has_answer = if Safeguard::AwaitEveryDevice.is_on() {
            self.add_witnesses(line, record, roster)
        } else {
            add_evidence(line, record, roster, me);
            !line.heard.is_empty()
        };
        let names_people = !line.newcomers.is_empty();
        // Revoking invites shuts out everybody whose `Join` this device has not seen yet. So suggest that only after it
        // has compared logs with another member, whom the user trusts.
        let is_alone = !roster.has_others(me) && !roster.is_unanswered;
        if roster.is_in && !names_people && (has_answer || is_alone) {
            let count = count_exposed_invites(record, topic, &review.open);
            let has_unseen = self.may_have_unseen_invites(record, topic, &review.open);
            line.open_invites = (count > 0 || has_unseen).then(|| open_invites(roster, count, me));
        }
        let has_step = names_people || line.open_invites.is_some();
        if has_step || !has_answer || !roster.is_in {
            line.cure = Cure::KeepRunning;
            line.is_quiet = !has_step && has_waited_long(record, roster);
        } else {
            waits.apply_to(line, me);
        }
        line.can_end = line.state() == LineState::Partly || !line.awaited_admins().is_empty();
        if line.state() == LineState::Done {
            self.store_tick(line, record).await?;
        }
        Ok(())
    }

    /// Whether another device may hold a kept invite that the thief of one of the `stolen` devices has read.
    ///
    /// The removal of a device ends the kept invites from before it. That is not enough if the device was not in the
    /// topic, or if the thief could read on in a browser. Then only a later revocation of all invites ends them.
    fn may_have_unseen_invites(
        &self,
        record: &Record,
        topic: &PrivateTopic,
        stolen: &[DeviceId],
    ) -> bool {
        let roster = &topic.roster;
        let find_read_until = |device: &DeviceId| {
            // A statement that only reports the loss takes nobody out, and so ends no invite.
            let mut removals = topic.own.removals();
            let was_in =
                removals.any(|(key, it)| it.device == *device && key.added.contains_key(device));
            let reported_at =
                record.new_keys_since(self.devices.me(), *device, &record.removed[device]);
            let elsewhere = (!was_in).then_some(reported_at.secs());
            elsewhere.max(find_browsers_end(record, *device))
        };
        let read_until = stolen.iter().filter_map(find_read_until).max();
        let (Some(read_until), Some(log)) = (read_until, &roster.log) else {
            return false;
        };
        let is_admin =
            |key: &MemberKey| roster.state.members.get(key).is_some_and(|it| it.is_admin);
        let mut places = roster.state.places.iter();
        let has_other_admin =
            places.any(|it| it.device != self.devices.me() && is_admin(&it.member));
        let is_revoked = log.statements().any(|one| {
            *one.act() == Act::Revoke(None)
                && is_admin(&MemberKey(one.by().0))
                && roster
                    .written_at
                    .get(&one.id())
                    .is_some_and(|at| at.secs() >= read_until)
        });
        // Two people make no invites. Only a simulation switches the safeguard off.
        let is_talk = log.statements().any(
            |one| matches!(one.act(), Act::Found { name, .. } if name.invited_to_talk().is_some()),
        );
        has_other_admin && !is_revoked && !is_talk && Safeguard::RevokeUnseenInvites.is_on()
    }

    /// Adds whose devices have all answered, and whose have not. Returns whether a device of another person has.
    fn add_witnesses(&self, line: &mut ChecklistLine, record: &Record, roster: &Roster) -> bool {
        let me = self.ports.identity.author();
        let this = self.ports.network.local_peer();
        let witnesses = roster.witnessed.of_every_device.as_ref();
        let witnesses = witnesses.filter(|_| is_asking_about_all(record, roster));
        let has_answered = |peer| witnesses.is_some_and(|all| all.contains(&peer));
        let mut has_answer = false;
        for person in roster.people() {
            let mut devices = Vec::from_iter(roster.state.places_of(person).map(|it| it.endpoint));
            devices.retain(|peer| *peer != this);
            has_answer |= person != me && devices.iter().copied().any(has_answered);
            if !devices.into_iter().all(has_answered) {
                line.unheard.push(person.into());
            } else if person != me {
                line.heard.push(AuthorView::from(person));
            }
        }
        has_answer
    }

    async fn store_tick(&self, line: &ChecklistLine, record: &Record) -> Result<(), Failure> {
        let tick = Tick::of(line, record);
        let book = self.ports.book.as_ref();
        LineRecord::update(book, line.topic_id, |it| it.tick = Some(tick)).await?;
        // The next sync stops the search for witnesses, and tells the paired devices.
        self.devices.changed();
        Ok(())
    }

    /// Builds the lines of the topics that were left shortly before a theft was reported, and not joined again.
    pub(super) async fn lines_of_left_topics(
        &self,
        record: &Record,
        talks: &[Talk],
    ) -> Result<Vec<ChecklistLine>, Failure> {
        let book = self.ports.book.as_ref();
        let thefts = record.reported_thefts();
        let thefts = thefts.filter_map(|(device, _)| record.thefts.get(&device));
        let left = BTreeSet::from_iter(thefts.flat_map(|theft| &theft.left).copied());
        let mut lines = Vec::new();
        // Only a simulation switches the safeguard off.
        if left.is_empty() || !Safeguard::KeepLinesOfLeftTopics.is_on() {
            return Ok(lines);
        }
        for topic in list_left(book).await? {
            if left.contains(&topic.id)
                && !topic.is_replaced
                && let Some(roster) = self.engine.roster(topic.id).await?
            {
                let own = OwnKeys::of(&roster, self.ports.identity.author());
                let facts = TopicFacts::of(topic.id, &own, &roster, talks);
                let cure = match (facts.talk_with, cure(record, &facts)) {
                    (Some(with), _) => Cure::TalkAnew { with },
                    (None, Cure::FoundAnew) => Cure::FoundAnew,
                    (None, _) => Cure::AskAdmin,
                };
                lines.push(ChecklistLine {
                    has_shared_secret: own.has_shared_secret,
                    is_left: true,
                    can_end: true,
                    ..ChecklistLine::new(topic.name, topic.id, cure)
                });
            }
        }
        Ok(lines)
    }

    /// Ends a line that waits only for devices or an admin, or whose topic was left.
    pub(crate) async fn end_line(&self, topic: TopicId) -> Result<(), Failure> {
        let record = self.devices.record().await?;
        let mut lines = self.checklist().await?.lines.into_iter();
        let line = lines.find(|line| line.topic_id == topic && line.can_end);
        let line = line.ok_or(MemberProblem::NoLineToEnd)?;
        if !line.is_left {
            return self.store_tick(&line, &record).await;
        }
        let forget = |record: &mut Record| {
            for theft in record.thefts.values_mut() {
                theft.left.remove(&topic);
            }
        };
        self.devices.update(forget).await?;
        self.devices.changed();
        Ok(())
    }

    /// Gives the all-clear for the people whom a topic's line names. Returns `false` if the line has another `code`.
    pub(crate) async fn clear_newcomers(&self, id: TopicId, code: &str) -> Result<bool, Failure> {
        let topics = self.devices.private_topics().await;
        let Some(topic) = topics.iter().find(|it| it.id() == id) else {
            return Ok(false);
        };
        let talks = all_talks(self.ports.store.as_ref()).await?;
        let facts = TopicFacts::of(id, &topic.own, &topic.roster, &talks);
        let mut record = self.devices.record().await?;
        let review = self
            .review_thefts(&mut record, &topics, topic, &facts)
            .await?;
        let joins: BTreeSet<EventId> = review.newcomers.joins.into_keys().collect();
        if joins.is_empty() || code_of(&joins) != code {
            return Ok(false);
        }
        LineRecord::update(self.ports.book.as_ref(), id, |it| it.cleared.extend(joins)).await?;
        Ok(true)
    }
}

/// Whether a thief may have been in the topic.
///
/// He has not if the user came in only after the report, on this device or one that is paired with it through the
/// topic `shared`. Otherwise every topic that she joins in later years would have a line.
fn concerns(
    record: &Record,
    device: DeviceId,
    removal: &Removal,
    topic: &PrivateTopic,
    shared: Option<&PrivateTopic>,
) -> bool {
    let is_safe = |key: &OwnKey| {
        let is_by_paired = shared.is_some_and(|it| it.own.has_place(key.made_by));
        key.made_by != device
            && !is_from_before(record, key, device, removal)
            && (topic.roster.member_keys.contains(&key.id) || is_by_paired)
    };
    !topic.own.keys.values().all(is_safe)
}

/// When the user reported the theft of a removed device, or when it was removed if that is earlier.
///
/// A removal that was dated in the future counts from when the device `me` noticed that.
fn reported_at(record: &Record, me: DeviceId, device: DeviceId) -> UnixMs {
    let removed_at = record.new_keys_since(me, device, &record.removed[&device]);
    let reported_at = record.thefts.get(&device).and_then(|it| it.reported_at);
    reported_at.map_or(removed_at, |at| at.min(removed_at))
}

/// Counts the unrevoked invites that the thief of one of the `stolen` devices may have read.
fn count_exposed_invites(record: &Record, topic: &PrivateTopic, stolen: &[DeviceId]) -> usize {
    let roster = &topic.roster;
    // Only a simulation switches the safeguard off.
    let Some(log) = roster
        .log
        .as_ref()
        .filter(|_| Safeguard::CountOpenInvites.is_on())
    else {
        return 0;
    };
    let mut takings = roster.state.takings.clone();
    let mut read_until = None;
    for device in stolen {
        let removals = list_removals(&topic.own, *device);
        // A device that was never in the topic may have read an invite elsewhere. Only its time can tell then.
        if removals.is_empty() {
            read_until = read_until.max(Some(record.removed[device].at.secs()));
        }
        takings.extend(removals);
        read_until = read_until.max(find_browsers_end(record, *device));
    }
    let is_exposed = |invite: &&EventId| {
        let is_earlier = |at: &UnixMs| read_until.is_some_and(|until| at.secs() < until);
        roster.written_at.get(*invite).is_some_and(is_earlier)
            || !takings.is_subset(&log.history(**invite))
    };
    roster.state.open_invites.iter().filter(is_exposed).count()
}

/// The first second in which the thief of `device` had no browser. He may have read or made an invite in one, until
/// the device that served it heard of the theft.
fn find_browsers_end(record: &Record, device: DeviceId) -> Option<u64> {
    let check = record.thefts.get(&device)?.check.as_ref()?;
    Some(check.browsers_until?.secs() + 1)
}

/// Lists the statements by which the user's member keys have removed `device`.
pub(super) fn list_removals(own: &OwnKeys, device: DeviceId) -> Vec<EventId> {
    let removals = own.keys.values().flat_map(|key| &key.device_removals);
    let removals = removals.filter(|it| it.device == device);
    removals.map(|it| it.id).collect()
}

/// Says how many invites are exposed, and who can revoke them.
fn open_invites(roster: &Roster, count: usize, me: AuthorId) -> OpenInvites {
    let members = members::members(roster).members.into_iter();
    let admins = members.filter(|member| member.role != Role::Member);
    let (own, others): (Vec<_>, Vec<_>) = admins.partition(|admin| admin.author.pubkey == me);
    OpenInvites {
        count,
        can_revoke: !own.is_empty() && roster.has_member_key,
        admins: others.into_iter().map(|admin| admin.author).collect(),
    }
}
