//! Replaces the member keys that a thief has, on the device where the user reported the theft.
//!
//! Decides from the logs each time, so a restart loses nothing. Must never act on a removal that it only
//! read in a log: two devices would remove each other's new keys.

use kukuri_domain::{AuthorId, DeviceId, SignedEvent, UnixMs, roster::KeyRequest, topic::GroupId};
use kukuri_protocol::membership::Command;

use super::Recovery;
use crate::{
    Failure,
    engine::{Roster, members::members, talks::all_talks},
    use_cases::{
        device_record::{Record, SentRequest},
        devices::{
            PrivateTopic,
            lost_keys::{had_key, had_owner_key, is_exposed},
            try_command,
        },
    },
    views::Role,
};

/// How a stolen key is replaced in one topic. The first case that fits counts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Case {
    /// The thief has the owner key.
    Recreate,
    /// The owner key is here.
    Return,
    /// This person owns the topic, and the owner key is elsewhere.
    FetchOwnerKey,
    /// This device has a place, and one of these people can confirm a request.
    Request(Vec<AuthorId>),
}

/// A topic in which a thief has a key.
pub(crate) struct Exposed {
    pub(crate) topic: PrivateTopic,
    pub(crate) case: Case,
}

impl Exposed {
    /// Whether the owner's return has begun.
    pub(crate) fn is_returning(&self) -> bool {
        self.topic.roster.is_returning
    }

    /// Whether a device of another person than `me` has a place.
    pub(crate) fn has_others(&self, me: AuthorId) -> bool {
        self.topic.roster.has_others(me)
    }

    /// The request that waits for an admin.
    pub(crate) fn request(&self) -> Option<&KeyRequest> {
        self.topic.roster.key_request.as_ref()
    }
}

impl Recovery {
    /// Begins the returns and sends the requests that are due. Returns `false` if it needs a retry.
    pub(crate) async fn try_to_replace_keys(&self) -> bool {
        let replaced = Box::pin(self.replace_keys()).await;
        replaced.unwrap_or_else(|failure| {
            tracing::info!(why = %failure.in_one_line(), "failed to replace a stolen member key");
            false
        })
    }

    /// One topic's failure does not stop the others.
    async fn replace_keys(&self) -> Result<bool, Failure> {
        let _one_at_a_time = self.replacing.lock().await;
        let record = self.devices.list_old_keys().await?;
        let Some(since) = last_theft(&record, self.devices.me()) else {
            return Ok(true);
        };
        // The clock went back a little. A key that is made now would count as stolen too.
        if self.ports.clock.now().unix.secs() < since.secs() {
            return Ok(false);
        }
        let mut outcome = Ok(());
        for exposed in self.exposed_topics().await? {
            if !is_reported_here(&record, &exposed.topic) {
                continue;
            }
            outcome = outcome.and(match exposed.case {
                Case::Return if !exposed.is_returning() => {
                    try_command(&exposed.topic, Command::Return).await
                }
                Case::Request(_) => self.send_request(&record, &exposed.topic, since).await,
                Case::Return | Case::Recreate | Case::FetchOwnerKey => Ok(()),
            });
        }
        outcome.map(|()| true)
    }

    /// The running topics in which a stolen key can be replaced without a removal and a ticket.
    pub(crate) async fn exposed_topics(&self) -> Result<Vec<Exposed>, Failure> {
        let record = self.devices.record().await?;
        if record.removed.values().all(|removal| removal.is_wiped()) {
            return Ok(Vec::new());
        }
        let talks = all_talks(self.ports.store.as_ref()).await?;
        let me = self.ports.identity.author();
        let topics = self.devices.private_topics().await.into_iter();
        let exposed = topics.filter_map(|topic| {
            let is_talk = talks.iter().any(|talk| talk.topic == topic.id());
            let case = case(&record, &topic, is_talk, me)?;
            Some(Exposed { topic, case })
        });
        Ok(exposed.collect())
    }

    /// Sends the request, unless the topic holds it. It may have ended, or the thief may have deleted it.
    async fn send_request(
        &self,
        record: &Record,
        topic: &PrivateTopic,
        since: UnixMs,
    ) -> Result<(), Failure> {
        let is_stolen = |request: &KeyRequest| {
            let mut removed = record.removed.iter();
            removed.any(|(device, removal)| {
                !removal.is_wiped() && record.is_old_key(*device, request.key())
            })
        };
        // The thief may have the key of the waiting request, whatever its time says.
        let since = if topic.roster.key_request.as_ref().is_some_and(is_stolen) {
            UnixMs(u64::MAX)
        } else {
            since
        };
        try_command(topic, Command::RequestKey { since }).await?;
        let Some(request) = topic.group.roster().await?.key_request else {
            return Ok(());
        };
        let id = topic.id();
        let key = request.key();
        if let Some(sent) = record.key_requests.get(&id).filter(|sent| sent.key == key) {
            let held = self.ports.store.get_live(id, vec![sent.event]).await?;
            let now = self.ports.clock.now().unix;
            // No admin takes one that is dated ahead.
            if held
                .iter()
                .any(|it| !it.event.order().at().is_ahead_of(now))
            {
                return Ok(());
            }
        }
        let event = topic.topic.send_key_request(&request).await?.id;
        let sent = SentRequest { key, event };
        self.devices
            .update(|record| record.key_requests.insert(id, sent))
            .await
            .map(drop)
    }
}

/// From when on no thief has a key that `me` makes, if the user reported any theft here.
fn last_theft(record: &Record, me: DeviceId) -> Option<UnixMs> {
    let stolen = || {
        let removed = record.removed.iter();
        removed.filter(|(_, removal)| !removal.is_wiped())
    };
    let is_reported = stolen().any(|(device, _)| record.reported.contains(device));
    let last = stolen()
        .map(|(device, removal)| record.new_keys_since(me, *device, removal))
        .max();
    last.filter(|_| is_reported)
}

/// Whether a device whose theft the user reported here had a key that is in.
fn is_reported_here(record: &Record, topic: &PrivateTopic) -> bool {
    record.removed.iter().any(|(device, removal)| {
        let mut keys = topic.own.keys.values();
        record.reported.contains(device)
            && !removal.is_wiped()
            && keys.any(|key| key.is_in && had_key(record, *device, removal, key))
    })
}

/// `None` if no key was stolen, and where only the line's cure helps.
fn case(record: &Record, topic: &PrivateTopic, is_talk: bool, me: AuthorId) -> Option<Case> {
    let PrivateTopic { own, roster, .. } = topic;
    // A talk's owner key is in every backup of its founder and in no file, so any full device may have it.
    let is_own_talk = is_talk && (own.is_owner() || roster.has_owner_key);
    if topic.is_of_devices() || is_own_talk {
        return None;
    }
    let removed = record.removed.iter();
    let mut stolen = removed.filter(|(_, removal)| !removal.is_wiped());
    let has_owner_key = roster.has_owner_key;
    if stolen.any(|(device, removal)| had_owner_key(record, *device, removal, own, has_owner_key)) {
        return Some(Case::Recreate);
    }
    let keys = || own.keys.values().filter(|key| key.is_in);
    if !keys().any(|key| is_exposed(record, key)) {
        return None;
    }
    if has_owner_key {
        return Some(Case::Return);
    }
    if own.is_owner() {
        return Some(Case::FetchOwnerKey);
    }
    let least = if keys().any(|key| key.is_admin) {
        Role::Owner
    } else {
        Role::Admin
    };
    let people = members(roster).members.into_iter();
    let people = people.filter(|member| member.role <= least && member.author.pubkey != me);
    let people: Vec<AuthorId> = people.map(|member| member.author.pubkey).collect();
    (roster.is_in && !people.is_empty()).then_some(Case::Request(people))
}

/// The request in an event, unless it was confirmed or has ended.
pub(super) fn open_request(event: &SignedEvent, roster: &Roster) -> Option<KeyRequest> {
    let log = roster.log.as_ref()?;
    let group = GroupId(log.statements().next()?.id().0);
    KeyRequest::read(event, group).filter(|request| request.is_open(log, &roster.state))
}
