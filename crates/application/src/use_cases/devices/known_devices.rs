//! What this device remembers about the other devices of its person: their kinds, names and removals.
//!
//! `devices` and `recovery` keep their state in this one record of the profile. Backups carry it, and no other device
//! can write it. The *devices' topic* is the private topic through which the devices sync. A *full* device has its
//! member key, which unlocks the person's member keys of all other topics. A *limited* one does not. When a full device
//! is lost or any device is stolen, that topic is *closed*, and the next pairing founds a new one.
//!
//! Must never forget a removed device, nor that a device was full.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, PeerId, TopicId, TopicName, UnixMs, roster::MemberKey,
    topic::Visibility,
};
use kukuri_protocol::{json::record_key, safeguard::Safeguard};
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    ports::{JoinedTopic, RecordKey, TopicBook},
    views::{DeviceKind, Loss},
};

/// The time within which a theft must be reported, in milliseconds. The checklist distrusts what happened in so long
/// before the report.
pub(crate) const THEFT_REPORTED_WITHIN_MS: u64 = 30 * 24 * 60 * 60_000;

/// A damaged record must not be replaced by an empty one, which would trust the removed devices again.
const KEY: RecordKey<Record> = record_key("devices/record");

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Record {
    /// The devices' topic in use.
    pub(crate) current: Option<TopicId>,
    /// The state of the devices' topic in use, and of the earlier ones.
    pub(crate) topics: BTreeMap<TopicId, TopicRecord>,
    pub(crate) removed: BTreeMap<DeviceId, Removal>,
    /// The member keys that existed when each device was removed.
    ///
    /// They are listed by id, because their timestamps alone would mislead if the system clock was ever wrong.
    pub(crate) old_keys: BTreeMap<DeviceId, OldKeys>,
    pub(crate) names: BTreeMap<DeviceId, String>,
    /// Whether each device has ever said that it holds the owner key of a topic. Once `true`, it stays so.
    pub(crate) owner_keys: BTreeMap<DeviceId, bool>,
    /// When this device last took part in a pairing.
    pub(crate) paired_at: Option<UnixMs>,
    /// The removed devices whose loss the user reported here. Only this device replaces the keys that they had.
    pub(crate) reported: BTreeSet<DeviceId>,
    /// The thefts among them. One that version 0.4.0 or an earlier one has recorded has no entry at first.
    pub(crate) thefts: BTreeMap<DeviceId, Theft>,
    /// The stolen devices of whose theft this device has only heard, each with the device that has reported it.
    ///
    /// That is unknown if the theft is known from a backup, or if only a membership log has told of the removal of a
    /// full device, which counts as a theft.
    pub(crate) thefts_elsewhere: BTreeMap<DeviceId, Option<DeviceId>>,
    /// The stolen devices after whose theft this device has signed out its browsers.
    pub(crate) signed_out_for: BTreeSet<DeviceId>,
    /// When that last ended a session.
    pub(crate) signed_out_at: Option<UnixMs>,
    /// The last request for a new member key that this device sent in each topic.
    pub(crate) key_requests: BTreeMap<TopicId, SentRequest>,
    /// The topics that were recreated here, by the id of the old one.
    #[serde(rename = "remakes")]
    pub(crate) recreations: BTreeMap<TopicId, Recreation>,
}

/// A theft that the user has reported on this device.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Theft {
    /// The time of the report. That of the removal may come from a statement, which a thief can date as he likes.
    pub(crate) reported_at: Option<UnixMs>,
    /// The private topics that were left in the 30 days before it, until the user ends their lines.
    pub(crate) left: BTreeSet<TopicId>,
    /// The member keys that came in lately under this person's identity, and that this device does not hold. The thief
    /// has that identity, so they count as his.
    pub(crate) keys: BTreeSet<MemberKey>,
    /// How far the user has checked her other devices. `None` if version 0.5.0 or an earlier one has recorded the
    /// theft.
    pub(crate) check: Option<DeviceCheck>,
}

/// Which of the user's devices she has had in her hands since she reported a theft (see `devices::check`).
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct DeviceCheck {
    /// The devices that were already out, removed or known as stolen at the report.
    pub(crate) gone: BTreeSet<DeviceId>,
    /// The devices that have not been paired again, with their endpoints. Some may have been removed since.
    pub(crate) awaited: BTreeMap<DeviceId, PeerId>,
    /// The devices that have been paired again.
    pub(crate) paired: BTreeSet<DeviceId>,
    /// The last time at which one of those signed out a browser. The thief may have read in it until then.
    pub(crate) browsers_until: Option<UnixMs>,
}

/// A request to replace a stolen member key: the new key, and the event that carried the request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SentRequest {
    pub(crate) key: MemberKey,
    pub(crate) event: EventId,
}

/// A topic that the user replaced by a new one, because a thief has its owner key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Recreation {
    pub(crate) old_name: TopicName,
    pub(crate) new: TopicId,
    /// The other members of the old topic at that time.
    pub(crate) people: BTreeSet<AuthorId>,
    /// The members whose move to the new topic the user has chosen not to wait for.
    pub(crate) skipped: BTreeSet<AuthorId>,
    /// The people who had joined the old topic when the user reported the theft, as far as this device knew.
    #[serde(default)]
    pub(crate) known: BTreeSet<AuthorId>,
    /// Those of them who were still members then.
    #[serde(default)]
    pub(crate) members: BTreeSet<AuthorId>,
}

/// The state of one devices' topic.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct TopicRecord {
    status: Status,
    /// The kind of each device that was seen in the topic. A device that is missing here is not trusted to be limited.
    pub(crate) kinds: BTreeMap<DeviceId, DeviceKind>,
    /// The devices that had access to the topic when it was last in use.
    pub(crate) paired: BTreeSet<DeviceId>,
    /// The devices that were added to the topic, but have not confirmed their pairing.
    pub(crate) unconfirmed: BTreeSet<DeviceId>,
    /// The shortened ids of the topics and muted authors whose change by another device is being applied here.
    ///
    /// They stay until the sync has recorded its result. After an interruption, they keep the next sync from taking
    /// these changes for the user's own.
    pub(crate) applying: BTreeSet<String>,
    /// Whether the preferences that this topic held were copied to local storage after it was closed.
    pub(crate) has_copied_preferences: bool,
}

/// Whether the sync trusts a devices' topic.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Status {
    /// No full device is known to be lost, so the sync runs.
    #[default]
    Open,
    /// A full device may be lost. The sync pauses until the node knows.
    Suspended,
    /// A full device is lost, or any device is stolen. Only a pairing resumes the sync.
    Closed,
}

/// A removed device.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Removal {
    pub(crate) endpoint: PeerId,
    pub(crate) at: UnixMs,
    /// The user's answers about the loss, such as whether the device was wiped.
    ///
    /// `None` if the user did not remove it here, and the node learned of the removal from a membership log.
    pub(crate) loss: Option<Loss>,
}

/// The member keys that existed when a device was removed, and that it may therefore have had.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct OldKeys {
    pub(crate) keys: BTreeSet<MemberKey>,
    /// The device that made this list. It differs from this device if the record came from a backup.
    pub(crate) listed_by: DeviceId,
    /// The time of the removal, or that of the listing if the removal was dated in the future. A key that `listed_by`
    /// made from then on is newer than the removal, unless it is listed.
    pub(crate) until: UnixMs,
}

impl Record {
    pub(crate) async fn load(book: &dyn TopicBook) -> Result<Self, Failure> {
        Ok(book.record(KEY).await?.unwrap_or_default())
    }

    /// Applies `change` to the stored record. Returns the new record and the outcome.
    pub(crate) async fn update<T>(
        book: &dyn TopicBook,
        change: impl FnOnce(&mut Self) -> T,
    ) -> Result<(Self, T), Failure> {
        let updated = book.update_record(KEY, |record| {
            let outcome = change(record);
            (record.clone(), outcome)
        });
        Ok(updated.await?)
    }

    pub(crate) fn topic_mut(&mut self, id: TopicId) -> &mut TopicRecord {
        self.topics.entry(id).or_default()
    }

    pub(crate) fn status(&self, id: TopicId) -> Status {
        self.topics
            .get(&id)
            .map(TopicRecord::status)
            .unwrap_or_default()
    }

    /// Whether the device is full or limited in the devices' topic `id`. `None` if that is not known.
    pub(crate) fn kind(&self, id: TopicId, device: DeviceId) -> Option<DeviceKind> {
        self.topics.get(&id)?.kinds.get(&device).copied()
    }

    /// The device's kind in every devices' topic that knows it.
    pub(crate) fn kinds_of(&self, device: DeviceId) -> impl Iterator<Item = DeviceKind> {
        let topics = self.topics.values();
        topics.filter_map(move |topic| topic.kinds.get(&device).copied())
    }

    /// Whether the device was seen as limited, and never as full.
    pub(crate) fn is_limited(&self, device: DeviceId) -> bool {
        self.kinds_of(device).next().is_some()
            && self
                .kinds_of(device)
                .all(|kind| kind == DeviceKind::Limited)
    }

    /// Whether the device was always limited, and has always said that it holds no owner key.
    pub(crate) fn has_no_owner_keys(&self, device: DeviceId) -> bool {
        self.is_limited(device) && self.owner_keys.get(&device) == Some(&false)
    }

    /// Makes `id` the devices' topic in use, and closes all others.
    pub(crate) fn switch_to(&mut self, id: TopicId) {
        for (_, topic) in self.topics.iter_mut().filter(|(other, _)| **other != id) {
            topic.status = Status::Closed;
        }
        let topic = self.topic_mut(id);
        topic.status = Status::Open;
        topic.has_copied_preferences = false;
        self.current = Some(id);
    }

    /// The time from which a key that the device `maker` made counts as newer than the removal of `device`.
    pub(crate) fn new_keys_since(
        &self,
        maker: DeviceId,
        device: DeviceId,
        removal: &Removal,
    ) -> UnixMs {
        let old = self.old_keys.get(&device);
        old.filter(|old| old.listed_by == maker)
            .map_or(removal.at, |old| old.until)
    }

    /// Whether a key is listed as older than the removal of `device`.
    pub(crate) fn is_old_key(&self, device: DeviceId, key: MemberKey) -> bool {
        let old = self.old_keys.get(&device);
        old.is_some_and(|old| old.keys.contains(&key))
    }

    /// The stolen devices whose theft the user has reported here.
    pub(crate) fn reported_thefts(&self) -> impl Iterator<Item = (DeviceId, &Removal)> {
        let removed = self.removed.iter().map(|(device, it)| (*device, it));
        removed.filter(|(device, removal)| self.reported.contains(device) && !removal.is_wiped())
    }

    /// Those of the reported thefts for which the user checks her other devices.
    pub(crate) fn checked_thefts(&self) -> impl Iterator<Item = (DeviceId, &DeviceCheck)> {
        let thefts = self.reported_thefts();
        thefts.filter_map(|(device, _)| Some((device, self.thefts.get(&device)?.check.as_ref()?)))
    }

    /// The devices besides `me` that the user has neither paired again nor removed since she reported a theft.
    pub(crate) fn awaited_devices(&self, me: DeviceId) -> BTreeMap<DeviceId, PeerId> {
        let mut awaited = BTreeMap::new();
        for (_, check) in self.checked_thefts() {
            awaited.extend(&check.awaited);
        }
        awaited.retain(|device, _| *device != me && !self.removed.contains_key(device));
        awaited
    }

    /// The latest theft that waits for the user to pair `device` again or to remove it.
    pub(crate) fn find_theft_awaiting(&self, device: DeviceId) -> Option<DeviceId> {
        let thefts = self.checked_thefts();
        let thefts = thefts.filter(|(_, check)| check.awaited.contains_key(&device));
        let stolen = thefts.map(|(stolen, _)| stolen);
        stolen.max_by_key(|stolen| self.removed[stolen].at)
    }

    /// Lists the device that has reported each theft which this device's checklist does not cover, if it is known.
    ///
    /// The checklist covers a loss that the user has reported here too, or that was known when she reported a theft.
    pub(crate) fn other_reporters(&self) -> impl Iterator<Item = Option<DeviceId>> {
        let thefts = self.thefts_elsewhere.iter().filter(|(stolen, _)| {
            let mut checks = self.checked_thefts();
            !self.reported.contains(stolen) && !checks.any(|(_, it)| it.gone.contains(stolen))
        });
        thefts.map(|(_, reporter)| *reporter)
    }

    /// The stolen devices after whose theft this device has yet to sign out its browsers.
    ///
    /// A removal that is known only from a log does not count, because that device may have been wiped.
    pub(crate) fn due_sign_outs(&self) -> BTreeSet<DeviceId> {
        let told = self.thefts_elsewhere.iter();
        let told = told.filter_map(|(stolen, reporter)| reporter.and(Some(*stolen)));
        let stolen = self.checked_thefts().map(|(stolen, _)| stolen).chain(told);
        &stolen.collect() - &self.signed_out_for
    }

    /// Whether a device was added to the devices' topic `id`, but has not confirmed its pairing.
    pub(crate) fn is_unconfirmed(&self, id: TopicId, device: DeviceId) -> bool {
        let topic = self.topics.get(&id);
        topic.is_some_and(|topic| topic.unconfirmed.contains(&device))
    }

    /// The devices that have access to the topic `id` according to its log, which lists `places`.
    ///
    /// In a closed devices' topic, only those count that were paired before it closed, because a thief can add any
    /// number.
    pub(crate) fn trusted_places(
        &self,
        id: TopicId,
        mut places: BTreeMap<DeviceId, PeerId>,
    ) -> BTreeMap<DeviceId, PeerId> {
        if let Some(known) = self
            .topics
            .get(&id)
            .filter(|it| it.status == Status::Closed)
        {
            places.retain(|device, _| {
                known.paired.contains(device) && !self.removed.contains_key(device)
            });
        }
        places
    }

    /// Records a removal. If the device was removed before, it keeps the earlier time, and the user's latest answers.
    pub(crate) fn remove(&mut self, device: DeviceId, removal: Removal) {
        let known = self.removed.entry(device).or_insert(removal);
        known.loss = removal.loss.or(known.loss);
    }
}

impl TopicRecord {
    pub(crate) fn status(&self) -> Status {
        self.status
    }

    /// Changes the status, unless the topic is closed. Only a simulation switches the safeguard off.
    pub(crate) fn set_status(&mut self, status: Status) {
        if Safeguard::CloseDevicesTopic.is_on() && self.status != Status::Closed {
            self.status = status;
        }
    }

    /// Records a device's kind. A full device stays full, because it keeps the key.
    pub(crate) fn see(&mut self, device: DeviceId, kind: DeviceKind) {
        let known = self.kinds.entry(device).or_insert(kind);
        if kind == DeviceKind::Full {
            *known = kind;
        }
    }
}

impl Removal {
    /// Returns the removal without the user's answers about the loss, as it is shared with other devices.
    pub(crate) fn without_answers(self) -> Self {
        Self { loss: None, ..self }
    }

    /// Whether the user said that nobody can get into the device. Otherwise it counts as stolen.
    pub(crate) fn is_wiped(&self) -> bool {
        self.loss.is_some_and(|loss| loss.is_wiped)
    }
}

/// The devices' topic in use. Closed ones stay joined under the same name.
pub(crate) async fn current_topic(book: &dyn TopicBook) -> Result<Option<TopicId>, Failure> {
    current_of(&Record::load(book).await?, book).await
}

/// Returns the devices' topic from which the synced preferences are read.
///
/// A closed one is read only until the node has copied the preferences out of it, because a thief can write there.
pub(crate) async fn preferences_topic(book: &dyn TopicBook) -> Result<Option<TopicId>, Failure> {
    let record = Record::load(book).await?;
    let is_copied = |id: &TopicId| {
        let topic = record.topics.get(id);
        topic.is_some_and(|topic| topic.has_copied_preferences)
    };
    Ok(current_of(&record, book).await?.filter(|id| !is_copied(id)))
}

/// Returns the recorded devices' topic if it is joined, or else the one that was joined last.
async fn current_of(record: &Record, book: &dyn TopicBook) -> Result<Option<TopicId>, Failure> {
    let joined = devices_topics(book).await?.into_iter();
    let rank = |topic: &JoinedTopic| (record.current == Some(topic.id), topic.joined_at);
    Ok(joined.max_by_key(rank).map(|topic| topic.id))
}

pub(crate) async fn devices_topics(book: &dyn TopicBook) -> Result<Vec<JoinedTopic>, Failure> {
    let mut joined = book.list_joined().await?;
    joined.retain(|topic| topic.visibility == Visibility::Private && topic.name.is_of_devices());
    Ok(joined)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Code, testing::book::MemoryBook};

    #[tokio::test]
    async fn a_damaged_record_never_becomes_an_empty_one() {
        let book = MemoryBook::default();
        let damage = [("devices/record".to_owned(), Some(b"{".to_vec()))];
        book.change_records(damage.into()).await.expect("stored");
        let failure = Record::load(&book).await.expect_err("damaged");
        assert_eq!(failure.code, Code::Corrupt);
        let updated = Record::update(&book, |record| record.switch_to(TopicId([1; 32])));
        updated.await.expect_err("damaged");
    }
}
