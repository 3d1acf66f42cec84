//! *Opens* a direct message (a *talk*), which means that it makes the invited person a member, although the two people
//! are never online together (ADR 0044).
//!
//! Usually a device is let in when it meets a member. Here the same exchange is made by two encrypted events in a
//! private topic that both people are in, and so it passes through that topic's mailbox. `mailbox::opening` decides
//! when to take a step.
//!
//! 1. The device that has accepted the invite sends its `Join`, the signed statement with which it asks to be let in.
//! 2. The device that sent the invite admits it, and answers with the talk's membership log.
//! 3. The waiting device checks that log against its invite. The talk's own mailbox then brings the talk's secret and
//!    the posts.
//!
//! While it waits, the device already uses the talk's own mailbox. That shows the other person that their posts will be
//! picked up there, and brings the log even if the answer of step 2 does not arrive (ADR 0112).
//!
//! Must never send or accept such an event while `holds` finds a reason to keep the talk's messages back, such as a
//! lost device. Must never admit a device that is no member of the shared topic, because a thief can sign with the
//! person's account key too.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    DeviceId, EventId, SignedEvent, TopicId, UnixMs, VerifiedEvent,
    roster::{Act, Statement},
};
use kukuri_protocol::{
    json::record_key,
    membership::{Command, Done},
};
use serde::{Deserialize, Serialize};

use super::{Talks, carriers::Carrier, joined::Phase, standing_in};
use crate::{
    Failure,
    engine::{
        GroupError, GroupHandle, TopicHandle,
        talks::{
            Talk, all_talks,
            opening::{OPENING_BYTES_MAX, OPENING_MS, Opening, ReceivedOpening},
        },
    },
    ports::RecordKey,
    use_cases::account::preferences::json,
    views::Standing,
};

/// The last `Join` that was sent for each talk. A damaged record counts as empty, and the `Join` is then sent once
/// more.
const SENT: RecordKey<BTreeMap<TopicId, SentJoin>> = record_key("talks/sent-joins").expendable();

/// The age at which a `Join` is sent again, in milliseconds. The other person then has three weeks to find it.
const RENEW_MS: u64 = OPENING_MS / 4;

#[derive(Serialize, Deserialize)]
struct SentJoin {
    join: EventId,
    through: TopicId,
    at: UnixMs,
}

impl Talks {
    /// Lists the running talks in which this device waits to be let in, or has received an event of step 1 or 2.
    pub(crate) async fn list_opening(&self) -> Result<Vec<Talk>, Failure> {
        let received = self.local().list_openings().await?;
        let mut talks = all_talks(self.ports.store.as_ref()).await?;
        talks.retain(|talk| {
            let topic = self.engine.topic(&talk.topic);
            let standing = topic.as_ref().and_then(standing_in);
            let has_event = received.iter().any(|it| it.talk == talk.topic);
            talk.person != self.me()
                && standing.is_some_and(|standing| standing == Standing::Waiting || has_event)
        });
        Ok(talks)
    }

    /// Lists the other person's devices that may let this device into a talk through the mailbox. There are none while
    /// the talk's messages are held back. Returns `None` if the topic is no running talk with another person.
    pub(crate) async fn list_inviters(
        &self,
        talk: TopicId,
    ) -> Result<Option<BTreeSet<DeviceId>>, Failure> {
        let is_meant = |it: &Talk| it.topic == talk && it.person != self.me();
        let Some(joined) = self.list_joined(is_meant).await?.pop() else {
            return Ok(None);
        };
        let person = joined.talk.person;
        let mut inviters = BTreeSet::new();
        if joined.phase == Phase::Waiting && self.hold_for(person).await?.is_none() {
            for carrier in self.carriers().await?.list_open(person) {
                let roster = self.engine.roster(carrier.topic.keys().id).await?;
                let state = roster.unwrap_or_default().state;
                inviters.extend(state.places_of(person).map(|place| place.device));
            }
        }
        Ok(Some(inviters))
    }

    /// Takes the next step through one of the `shared` topics. Returns whether there was one.
    pub(crate) async fn go_on_opening(
        &self,
        talk: &Talk,
        shared: &BTreeSet<TopicId>,
    ) -> Result<bool, Failure> {
        let _one_at_a_time = self.opening.lock().await;
        let Some(joined) = self.list_joined(|it| it.topic == talk.topic).await?.pop() else {
            return Ok(false);
        };
        let Some(group) = joined.topic.group().filter(|_| joined.phase != Phase::Over) else {
            return Ok(false);
        };
        if self.hold_for(talk.person).await?.is_some() {
            return Ok(false);
        }
        let mut carriers = self.carriers().await?.list_open(talk.person);
        carriers.retain(|carrier| shared.contains(&carrier.topic.keys().id));
        let mut received = self.local().list_openings().await?;
        received.retain(|it| it.talk == talk.topic);
        for one in &received {
            if let Some(carrier) = carriers.iter().find(|it| it.topic.keys().id == one.through) {
                let has_changed = self.take_opening(talk, group, one, &carrier.topic).await?;
                self.local().finish_opening(one).await?;
                if has_changed {
                    return Ok(true);
                }
            }
        }
        match joined.phase {
            Phase::Waiting => self.send_join(talk, group, &carriers).await,
            _ => Ok(false),
        }
    }

    /// Takes step 1, unless the same `Join` was sent recently. Returns whether it sent one.
    async fn send_join(
        &self,
        talk: &Talk,
        group: &GroupHandle,
        carriers: &[Carrier],
    ) -> Result<bool, Failure> {
        let mut joins = ask(group, Command::CopyJoin).await?.unwrap_or_default();
        let Some((join, carrier)) = joins.pop().zip(carriers.first()) else {
            return Ok(false);
        };
        let book = &self.ports.book;
        let now = self.now();
        let is_on_its_way = |sent: &SentJoin| {
            sent.join == join.id()
                && sent.at.is_within(RENEW_MS, now)
                && carriers.iter().any(|it| it.topic.keys().id == sent.through)
        };
        let earlier = book.record(SENT).await?.unwrap_or_default();
        if earlier.get(&talk.topic).is_some_and(is_on_its_way) {
            return Ok(false);
        }
        let sent = SentJoin {
            join: join.id(),
            through: carrier.topic.keys().id,
            at: now,
        };
        self.send_opening(talk, &carrier.topic, Some(join), Vec::new())
            .await?;
        let remember = |all: &mut BTreeMap<TopicId, SentJoin>| {
            all.retain(|_, one| one.at.is_within(RENEW_MS, now));
            all.insert(talk.topic, sent);
        };
        book.update_record(SENT, remember).await?;
        Ok(true)
    }

    /// Takes step 2 if the event has a `Join`, or else step 3. Returns whether the event was accepted.
    async fn take_opening(
        &self,
        talk: &Talk,
        group: &GroupHandle,
        received: &ReceivedOpening,
        shared: &TopicHandle,
    ) -> Result<bool, Failure> {
        let (join, log) = self.local().read_opening(received).await?;
        let Some(join) = join else {
            let is_waiting = group.standing() == Standing::Waiting;
            return Ok(is_waiting && ask(group, Command::TakeAdmission(log)).await?.is_some());
        };
        if talk.asked_at.is_none() || !self.may_admit(talk, group, &join, shared).await? {
            return Ok(false);
        }
        let Some(log) = ask(group, Command::Admit(join)).await? else {
            return Ok(false);
        };
        self.send_opening(talk, shared, None, log).await?;
        Ok(true)
    }

    /// Whether a `Join` comes from a device that the other person has in the shared topic, and the answer will be small
    /// enough for a mailbox.
    async fn may_admit(
        &self,
        talk: &Talk,
        group: &GroupHandle,
        join: &VerifiedEvent,
        shared: &TopicHandle,
    ) -> Result<bool, Failure> {
        let statement = Statement::read(join, group.id());
        let Ok(Act::Join(said)) = statement.as_ref().map(Statement::act) else {
            return Ok(false);
        };
        let claim = said.claim;
        let shared = shared.keys().id;
        let roster = self.engine.roster(shared).await?.unwrap_or_default();
        let mut places = roster.state.places_of(talk.person);
        let has_place =
            places.any(|place| (place.device, place.endpoint) == (claim.device, claim.endpoint));
        let stored = self.ports.book.group(talk.topic).await?;
        let mut log = stored.map(|it| it.statements).unwrap_or_default();
        log.push(join.clone().into_signed());
        let answer = Opening {
            talk: talk.topic,
            join: None,
            log,
        };
        Ok(claim.person == talk.person && has_place && json(&answer)?.len() <= OPENING_BYTES_MAX)
    }

    async fn send_opening(
        &self,
        talk: &Talk,
        through: &TopicHandle,
        join: Option<SignedEvent>,
        log: Vec<SignedEvent>,
    ) -> Result<(), Failure> {
        let text = json(&Opening {
            talk: talk.topic,
            join,
            log,
        })?;
        through
            .send_invite(talk.person, &text, UnixMs(self.now().0 + OPENING_MS))
            .await?;
        Ok(())
    }
}

/// Gives a command to the talk's membership protocol. Returns the statements of its answer, or `None` if it refuses.
async fn ask(
    group: &GroupHandle,
    command: Command,
) -> Result<Option<Vec<SignedEvent>>, GroupError> {
    match group.command(command).await {
        Ok(Done::Statements(events)) => Ok(Some(
            events.into_iter().map(VerifiedEvent::into_signed).collect(),
        )),
        Ok(_) => Ok(Some(Vec::new())),
        Err(GroupError::Refused(_)) => Ok(None),
        Err(error) => Err(error),
    }
}
