//! Replaces the member keys that a thief has, on the device where the user reported the theft (ADR 0076).
//!
//! A member key gives a person's devices access to one private topic. If this device has the topic's *owner key*, which
//! names the admins, it *returns*: it joins with a new member key and removes the old one. Otherwise it publishes a
//! *request* for a new key. An admin confirms that after the user has read out its five safety words by voice. If the
//! thief has the owner key, only `recreating` helps.
//!
//! It decides from the membership logs each time, so a restart loses nothing. Must never act on a removal that it only
//! read in a log: two devices would then both replace the key, and remove each other's new one.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, DeviceId, SignedEvent, UnixMs, roster::KeyRequest, topic::GroupId};
use kukuri_protocol::membership::Command;

use super::Recovery;
use crate::{
    Failure,
    engine::{Roster, key_requests, members::members, talks::all_talks},
    use_cases::devices::{
        PrivateTopic,
        known_devices::{Record, Removal, SentRequest},
        lost_keys::{had_key, had_owner_key, is_exposed, was_on_device},
        own_keys::OwnKey,
        try_command,
    },
    views::Role,
};

/// How a stolen key is replaced in one topic. The first case that fits counts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Case {
    /// The thief has the owner key, so the topic must be recreated.
    Recreate,
    /// The owner key is on this device, which can admit a new member key by itself.
    Return,
    /// This person owns the topic, but must first import the owner key from elsewhere.
    FetchOwnerKey,
    /// This device has access, and one of these people can confirm its request for a new key.
    Request(Vec<AuthorId>),
}

/// A topic in which a thief has a key.
pub(crate) struct Exposed {
    pub(crate) topic: PrivateTopic,
    pub(crate) case: Case,
}

impl Exposed {
    /// Whether the owner has begun to replace the key by means of the owner key.
    pub(crate) fn is_returning(&self) -> bool {
        self.topic.roster.is_returning
    }

    /// Whether a device of another person than `me` has access to the topic.
    pub(crate) fn has_others(&self, me: AuthorId) -> bool {
        self.topic.roster.has_others(me)
    }

    /// The request that waits for an admin.
    pub(crate) fn request(&self) -> Option<&KeyRequest> {
        self.topic.roster.key_request.as_ref()
    }
}

impl Recovery {
    /// Starts replacing each stolen key that is due, by the owner key or by a request. Returns `false` to ask for a
    /// retry.
    pub(crate) async fn try_to_replace_keys(&self) -> bool {
        let replaced = self.replace_keys().await;
        replaced.unwrap_or_else(|failure| {
            tracing::info!(why = %failure.in_one_line(), "failed to replace a stolen member key");
            false
        })
    }

    /// Does the work of `try_to_replace_keys`. A failure in one topic does not stop the others.
    async fn replace_keys(&self) -> Result<bool, Failure> {
        let _one_at_a_time = self.replacing.lock().await;
        let record = self.devices.list_old_keys().await?;
        let Some(since) = last_theft(&record, self.devices.me()) else {
            return Ok(true);
        };
        // If the system clock is behind the time of the theft, a key that is made now would be dated before the theft
        // and count as stolen too. So try again later.
        if self.ports.clock.now().unix.secs() < since.secs() {
            return Ok(false);
        }
        let mut outcome = Ok(());
        for exposed in self.exposed_topics().await? {
            // A key that only came in under this person's identity may be another device's answer to the same theft.
            // Two devices must not remove each other's keys unasked, so only the user returns because of such a key.
            let is_stolen = match exposed.case {
                Case::Return => was_on_device,
                _ => had_key,
            };
            if !is_reported_here(&record, &exposed.topic, is_stolen) {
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

    /// Lists the running topics with a stolen key to which one of the `Case`s applies.
    ///
    /// In any other topic with a stolen key, an admin has to remove the user and invite them again.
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

    /// Lists the people whose request for a new key waits for an admin of the topic.
    pub(super) async fn list_askers(
        &self,
        topic: &PrivateTopic,
    ) -> Result<BTreeSet<AuthorId>, Failure> {
        let store = self.ports.store.as_ref();
        let mut requests = key_requests::list_received(store, topic.id(), None).await?;
        requests.retain(|event| open_request(event, &topic.roster).is_some());
        Ok(requests.iter().map(SignedEvent::author).collect())
    }

    /// Publishes the request for a new key, unless the topic still holds it.
    ///
    /// An earlier copy may have expired, or the thief may have deleted it. A request that is older than `since` is
    /// replaced by one with a new key.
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
        // If the thief may have the new key of the waiting request too, force another request, whatever its time.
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
            // A request that is dated in the future must be sent again, because no admin accepts it.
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

/// The time from which the keys that the device `me` makes are safe from all thieves.
///
/// Returns `None` if no theft was reported on this device.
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

/// Whether a theft that the user reported here includes a member key of the topic that is still valid.
fn is_reported_here(
    record: &Record,
    topic: &PrivateTopic,
    is_stolen: fn(&Record, DeviceId, &Removal, &OwnKey) -> bool,
) -> bool {
    record.reported_thefts().any(|(device, removal)| {
        let mut keys = topic.own.keys.values();
        keys.any(|key| key.is_in && is_stolen(record, device, removal, key))
    })
}

/// Chooses how a topic's stolen key is replaced.
///
/// Returns `None` if no key was stolen, or if none of the cases applies. The checklist then tells the user what to do.
fn case(record: &Record, topic: &PrivateTopic, is_talk: bool, me: AuthorId) -> Option<Case> {
    let PrivateTopic { own, roster, .. } = topic;
    // Skip a direct message that this person began. Its owner key is in every backup of theirs, so any full device may
    // have it, and `talks` begins the direct message anew instead.
    let is_own_talk = is_talk && (own.is_owner() || roster.has_owner_key);
    // No new key helps against a stolen shared secret.
    if topic.is_of_devices() || is_own_talk || own.has_shared_secret {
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
    // Only the owner can confirm an admin's new key. Roles sort from the highest, so `<=` means "at least this role".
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

/// Reads the request for a new key from an event. Returns `None` if it is invalid, or no longer waits for an admin.
pub(super) fn open_request(event: &SignedEvent, roster: &Roster) -> Option<KeyRequest> {
    let log = roster.log.as_ref()?;
    let group = GroupId(log.statements().next()?.id().0);
    KeyRequest::read(event, group).filter(|request| request.is_open(log, &roster.state))
}
