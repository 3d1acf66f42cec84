//! The list of a person's devices, and the checklist, as views.
//!
//! Only reads, and takes no lock: it answers while a sync waits for the network.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{AuthorId, DeviceId, PeerId};

use super::{
    Devices, PrivateTopic,
    checklist::{TopicFacts, cure},
    entries::Entries,
    evidence::{add_evidence, has_line},
    merge::Item,
    still_in::still_in,
};
use crate::{
    Failure,
    engine::invitations::{all_received, all_talks},
    use_cases::{
        device_record::{Record, Removal, Status},
        mailbox_record::{CHOICES, find_proposal},
    },
    views::{
        ChecklistLine, ChecklistView, Cure, DeviceKind, OwnDeviceView, OwnDevicesView,
        RemovedDeviceView,
    },
};

impl Devices {
    /// The devices that have a place in a private topic, this one first.
    pub(crate) async fn list(&self) -> Result<OwnDevicesView, Failure> {
        let topics = self.private_topics().await;
        let record = self.record().await?;
        let current = self
            .position_of_current(&record, &topics)
            .map(|at| &topics[at]);
        let open = current.filter(|topic| is_open(&record, topic));
        let entries = match open {
            Some(shared) => self.entries(shared).await?,
            None => Entries::default(),
        };
        let (missing, shared_topics) = missing_topics(&entries);
        let me = self.me();
        let can_add = open.is_none_or(|shared| shared.roster.has_member_key);
        let kind_of = |device: DeviceId| match current {
            Some(topic) if device == me && !topic.roster.has_member_key => {
                Some(DeviceKind::Limited)
            }
            _ if device == me => Some(DeviceKind::Full),
            _ => record.kind(current?.id(), device),
        };
        let mut devices: BTreeMap<PeerId, OwnDeviceView> = BTreeMap::new();
        for topic in &topics {
            for (device, peer_id) in places(&record, topic) {
                let since = topic.own.added(device).map(|added| added.at);
                let view = devices.entry(peer_id).or_insert_with(|| OwnDeviceView {
                    peer_id,
                    device,
                    is_this: device == me,
                    since,
                    last_seen: None,
                    topics: Vec::new(),
                    lacks: missing.get(&device).copied(),
                    name: self.name_of(&record, device),
                    kind: kind_of(device),
                    has_no_owner_keys: record.has_no_owner_keys(device),
                });
                view.since = view.since.min(since);
                view.last_seen = view
                    .last_seen
                    .max(topic.roster.seen_at.get(&peer_id).copied());
                if !topic.is_of_devices() {
                    view.topics.push(topic.topic.name());
                }
            }
        }
        let mut devices: Vec<OwnDeviceView> = devices.into_values().collect();
        devices.sort_by_key(|device| (!device.is_this, device.since, device.peer_id));
        // A thief can put this device out of a closed topic, which means nothing.
        let mut trusted = topics
            .iter()
            .filter(|topic| record.status(topic.id()) != Status::Closed);
        let is_removed = open.is_none()
            && trusted.any(|topic| {
                let mut removals = topic.own.removals();
                !topic.is_in() && removals.any(|(_, put_out)| put_out.device == me)
            });
        let mut checklist = match open {
            Some(shared) => {
                let known = self.with_reported(&record, shared, &entries, &topics);
                let own = self.checklist(&known, &topics).await?;
                ChecklistView {
                    elsewhere: self.lines_elsewhere(&record, shared, &entries, &topics),
                    ..own
                }
            }
            None => self.checklist(&record, &topics).await?,
        };
        checklist.still_in = still_in(&topics, self.ports.identity.author());
        Ok(OwnDevicesView {
            devices,
            topics: shared_topics,
            can_add,
            is_closed: current.is_some_and(|topic| record.status(topic.id()) != Status::Open),
            is_removed,
            paired_at: record.paired_at,
            checklist,
        })
    }

    /// What is left to do after devices were removed.
    async fn checklist(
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
                name: self.name_of(record, *device),
                is_wiped: removal.is_wiped(),
                has_no_owner_keys: record.has_no_owner_keys(*device),
            });
        let removed = removed.collect();
        Ok(ChecklistView {
            removed,
            unpaired: self.unpaired(record, topics),
            lines,
            open_requests: self.exposed_requests(record, topics).await?,
            ..ChecklistView::default()
        })
    }

    /// One line for each private topic that a removed device may know.
    pub(super) async fn lines(
        &self,
        record: &Record,
        topics: &[PrivateTopic],
    ) -> Result<Vec<ChecklistLine>, Failure> {
        let mut lines = Vec::new();
        if record.removed.is_empty() {
            return Ok(lines);
        }
        let talks = all_talks(self.ports.store.as_ref()).await?;
        let mailboxes = self.ports.book.record(CHOICES).await?.unwrap_or_default();
        for topic in topics {
            if !has_line(record, topic, self.me()) {
                continue;
            }
            let talk = talks.iter().find(|talk| talk.topic == topic.id());
            let facts = TopicFacts {
                own: &topic.own,
                talk_with: talk.map(|talk| talk.person),
                has_owner_key: topic.roster.has_owner_key,
            };
            let mut line = ChecklistLine::new(topic.topic.name(), topic.id(), cure(record, &facts));
            // No other person is in the notes to oneself, so none could ever be a witness.
            if line.cure == Cure::ShutOut && facts.talk_with == Some(self.ports.identity.author()) {
                continue;
            }
            add_evidence(&mut line, record, topic, self.ports.identity.author());
            // A device that is out removes nobody and gets no answers. Its person was removed before the
            // loss, and may have joined again on the lost device.
            if !topic.is_in() {
                let can_return = facts.has_owner_key && talk.is_none();
                let cure = match line.cure {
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

    /// The other devices that act as this person, and are neither paired nor removed.
    fn unpaired(&self, record: &Record, topics: &[PrivateTopic]) -> Vec<PeerId> {
        let current = self
            .position_of_current(record, topics)
            .map(|at| &topics[at]);
        let open = current.filter(|topic| is_open(record, topic));
        let all = topics.iter().flat_map(|topic| places(record, topic));
        let unpaired = all.filter(|(device, _)| {
            *device != self.me()
                && !record.removed.contains_key(device)
                && !open.is_some_and(|shared| shared.own.has_place(*device))
        });
        let unpaired: BTreeSet<PeerId> = unpaired.map(|(_, endpoint)| endpoint).collect();
        unpaired.into_iter().collect()
    }

    /// The senders of open requests that a thief can read: older ones, and those in public topics.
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

/// Returns how many of this person's topics each device lacks, and their total. Omits a device that has
/// never synced.
fn missing_topics(entries: &Entries) -> (BTreeMap<DeviceId, u64>, u64) {
    let items = entries.items.keys();
    let topics: Vec<String> = items
        .filter(|item| matches!(item, Item::Topic(_)))
        .map(Item::short)
        .collect();
    let lacks = |last: &BTreeSet<String>| topics.iter().filter(|id| !last.contains(*id)).count();
    let missing = entries.last.iter();
    let missing = missing.map(|(device, last)| (*device, lacks(last) as u64));
    (missing.collect(), topics.len() as u64)
}

fn is_open(record: &Record, topic: &PrivateTopic) -> bool {
    topic.is_in() && record.status(topic.id()) == Status::Open
}

/// This person's devices in a topic. In a closed devices' topic only those count that were paired before:
/// the thief can add any number.
fn places(record: &Record, topic: &PrivateTopic) -> BTreeMap<DeviceId, PeerId> {
    let mut places = topic.own.places();
    if let Some(known) = record.topics.get(&topic.id())
        && known.status() == Status::Closed
    {
        places.retain(|device, _| {
            known.paired.contains(device) && !record.removed.contains_key(device)
        });
    }
    places
}
