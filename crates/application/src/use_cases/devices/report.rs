//! A snapshot, called a *report*, of each topic that this person owns, taken when the user reports a stolen device.
//!
//! If the thief has the topic's owner key, which cannot be revoked, `recovery` founds a new topic and copies the old
//! one's key-value entries and photo. The thief can sign as the owner, admit further accounts of his own, and date his
//! writes as he likes. But he cannot change what had arrived before the report. So the new topic gets only what the
//! report lists, and must never get more because of a write's author or time (ADR 0099).
//!
//! The user's notes, and the direct messages that she began, are replaced and copied in the same way.
//!
//! The time of the report, and the topics that were left shortly before it, go into the device record.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, DeviceId, EventId, TopicId, UnixMs, event::PhotoOf};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};

use super::{lost_keys::open_thefts, own_keys::OwnKeys};
use crate::{
    Failure,
    engine::{Roster, members, topic_names::list_left},
    ports::{EventStore, RecordKey, TopicBook},
    use_cases::devices::known_devices::{Record, THEFT_REPORTED_WITHIN_MS},
    views::Role,
};

/// The number of keys that are read at once.
const KEYS_PER_BATCH: usize = 256;

/// The prefix of a report's record; the topic's id follows. A damaged record may be dropped: without it, the owner
/// copies only what this device wrote.
const KEY: RecordKey<Report> = record_key("recovery/report/").expendable();

/// What one topic held when a theft was reported.
///
/// If a second theft is reported before the keys of the first are replaced, the first snapshot is kept.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct Report {
    /// The stolen devices for which the report is valid. Empty if the user recreated the topic without reporting any.
    devices: BTreeSet<DeviceId>,
    /// When the snapshot was taken. This only affects what screens show, and never what is copied.
    pub(crate) at: Option<UnixMs>,
    /// The winning write of each key of the key-value store, including deletions.
    pub(crate) writes: Vec<EventId>,
    /// The events by which admins had set the topic's photo.
    pub(crate) photos: BTreeSet<EventId>,
    /// Everybody who had joined.
    pub(crate) people: BTreeSet<AuthorId>,
    /// The other people who were still members.
    #[serde(default)]
    pub(crate) members: BTreeSet<AuthorId>,
}

/// Makes and finds reports. It needs no node.
#[derive(Clone, Copy)]
pub(crate) struct Reports<'a> {
    pub(crate) store: &'a dyn EventStore,
    pub(crate) book: &'a dyn TopicBook,
    pub(crate) me: AuthorId,
    pub(crate) now: UnixMs,
}

impl Reports<'_> {
    /// Takes a report of each topic that this person owns. Call it before the theft of these devices is recorded.
    pub(crate) async fn record_theft(&self, devices: &BTreeSet<DeviceId>) -> Result<(), Failure> {
        if devices.is_empty() {
            return Ok(());
        }
        let record = Record::load(self.book).await?;
        let same_thefts = devices
            .iter()
            .filter_map(|it| record.find_theft_awaiting(*it));
        let same_thefts: BTreeSet<DeviceId> = same_thefts.collect();
        for topic in self.book.list_joined().await? {
            let Some(roster) = self
                .find_own_topic(topic.id)
                .await?
                .filter(|_| !topic.name.is_of_devices())
            else {
                continue;
            };
            // If an earlier thief still has a valid key, keep the report of that theft: he may have written since.
            // The same holds if the user has at first removed the wrong device.
            let stored = self.book.record(KEY.join(topic.id)).await?;
            let same = stored.filter(|report| !report.devices.is_disjoint(&same_thefts));
            let mut report = match self.find_for_open_thefts(topic.id, &roster).await?.or(same) {
                Some(earlier) => earlier,
                None => self.make(topic.id, &roster).await?,
            };
            report.devices.extend(devices);
            self.book
                .set_record(KEY.join(topic.id), Some(&report))
                .await?;
        }
        let left = self.list_left_lately().await?;
        let recorded = Record::update(self.book, |record| {
            for device in devices {
                let theft = record.thefts.entry(*device).or_default();
                if theft.reported_at.is_none() {
                    theft.reported_at = Some(self.now);
                    theft.left.clone_from(&left);
                }
            }
        });
        recorded.await.map(drop)
    }

    /// Lists the topics with other members that this person has left lately, perhaps because a thief did so.
    async fn list_left_lately(&self) -> Result<BTreeSet<TopicId>, Failure> {
        let mut topics = BTreeSet::new();
        for topic in list_left(self.book).await? {
            let group = self.book.group(topic.id).await?;
            let roster = group.and_then(|it| Roster::stored(it, self.now));
            let Some(roster) = roster.filter(|it| !topic.is_replaced && it.has_others(self.me))
            else {
                continue;
            };
            // A leave is written as the removal of each device. Its key stays in until an admin removes it.
            let own = OwnKeys::of(&roster, self.me);
            let keys = own.keys.values().filter(|key| key.is_in && key.has_left);
            let leave = keys.flat_map(|key| &key.device_removals).map(|it| it.id);
            let stored = self.store.get(topic.id, leave.collect()).await?;
            let since = self.now.0.saturating_sub(THEFT_REPORTED_WITHIN_MS);
            if stored.iter().any(|it| it.received_at.0 >= since) {
                topics.insert(topic.id);
            }
        }
        Ok(topics)
    }

    /// Returns the report that says what to copy when a topic is recreated.
    ///
    /// If no theft is known, the first call takes the report and later calls return the same one.
    pub(crate) async fn find_or_make(
        &self,
        topic: TopicId,
        roster: &Roster,
    ) -> Result<Report, Failure> {
        if let Some(report) = self.find_for_open_thefts(topic, roster).await? {
            return Ok(report);
        }
        let stored = self.book.record(KEY.join(topic)).await?;
        if let Some(report) = stored.filter(|report| report.devices.is_empty()) {
            return Ok(report);
        }
        let report = self.make(topic, roster).await?;
        self.book.set_record(KEY.join(topic), Some(&report)).await?;
        Ok(report)
    }

    /// Returns the report for the thieves who still have a key of the topic, or `None` if there is no such thief.
    ///
    /// The report is empty if the theft was reported on another device, or before this device had the topic.
    pub(crate) async fn find_for_open_thefts(
        &self,
        topic: TopicId,
        roster: &Roster,
    ) -> Result<Option<Report>, Failure> {
        let thefts = open_thefts(&Record::load(self.book).await?, roster, self.me);
        if thefts.is_empty() {
            return Ok(None);
        }
        let stored = self.book.record(KEY.join(topic)).await?;
        Ok(Some(
            stored
                .filter(|report| !report.devices.is_disjoint(&thefts))
                .unwrap_or_default(),
        ))
    }

    /// Returns the membership of a topic if this person owns it: they founded it, or joined by means of its owner key.
    async fn find_own_topic(&self, topic: TopicId) -> Result<Option<Roster>, Failure> {
        let roster = self
            .book
            .group(topic)
            .await?
            .and_then(|it| Roster::stored(it, self.now));
        Ok(roster.filter(|roster| members::owners(roster).contains(&self.me)))
    }

    /// Takes a snapshot of the topic as it is now.
    async fn make(&self, topic: TopicId, roster: &Roster) -> Result<Report, Failure> {
        let mut writes = Vec::new();
        for keys in self.store.entry_keys(topic).await?.chunks(KEYS_PER_BATCH) {
            let winners = self.store.entries_of(topic, keys.to_vec()).await?;
            writes.extend(winners.iter().map(|winner| winner.event.id()));
        }
        let mut admins = members::owners(roster);
        let members = members::members(roster).members.into_iter();
        admins.extend(
            members
                .filter(|it| it.role != Role::Member)
                .map(|it| it.author.pubkey),
        );
        let mut photos = self.store.photo_events().await?;
        photos.retain(|(of, event)| {
            *of == topic
                && event.photo_of() == Some(PhotoOf::Topic)
                && admins.contains(&event.author())
        });
        Ok(Report {
            devices: BTreeSet::new(),
            at: Some(self.now),
            writes,
            photos: photos.iter().map(|(_, event)| event.id()).collect(),
            people: members::first_invites(roster).into_keys().collect(),
            members: roster.others(self.me),
        })
    }
}
