//! Keeps the devices of one person in sync: their topics, muted authors, keys and preferences (ADR 0043, ADR 0060).
//!
//! **A node gives another device access or a key only after it has checked that no full device is lost.**
//!
//! The devices share a hidden private topic, the *devices' topic*, which variables call `shared`. The synced state is a
//! set of key-value entries in it (`entries`), so it is replicated and stored like any other entries. A device's access
//! to a private topic is called its *place* there, and the person's *member key* of that topic gives and takes places.
//! A *full* device has the member key of the devices' topic, and can decrypt all the person's other member keys with
//! it. A *limited* device is sent no member keys, so it only reads and writes.
//!
//! 1. A pairing adds a device to the devices' topic (`admission`; the new device's side is `pairing`).
//! 2. Each sync first looks for removed devices in the membership logs (`own_keys`, `closing`). If a full device is
//!    lost or any device is stolen, the devices' topic is *closed*: steps 4 and 5 stop until the user pairs the devices
//!    again.
//! 3. It takes the removed devices out of every private topic (`places`).
//! 4. It adds the paired devices to those topics (`places`), sends the member keys to the full ones (`keys`), and
//!    publishes this device's name and kind (`descriptions`).
//! 5. It merges the joined topics and muted authors (`merge`, `topics`), the names of topics (`names`), what was read
//!    (`reading`), and the bookmarks and declined requests (`records`).
//! 6. When the user removes a device (`removal`), the node records which keys it may have had (`old_keys`,
//!    `lost_keys`). After a theft it also takes a snapshot of the user's own topics (`report`), and waits until she has
//!    paired each other device again (`check`). `recovery` goes on from there.
//!
//! This file has the loop that runs the sync, and step 5. `requests` and `overview` answer the front ends, and `stored`
//! works without a running node. Nothing here may ever share anything with another person's device. Some checks in
//! these modules depend on a `Safeguard`. Those are always on, except in simulations.
//!
//! Three related modules lie here too. `known_devices` is what this device remembers about the others, `recovery` shuts
//! out a lost one, and `browsers` has the browsers that operate this node.

mod admission;
mod bookmarks;
pub mod browsers;
mod check;
mod closing;
mod descriptions;
mod entries;
mod keys;
pub(crate) mod known_devices;
pub(crate) mod lost_keys;
mod merge;
mod names;
mod old_keys;
mod overview;
pub(crate) mod own_keys;
pub mod pairing;
mod places;
mod reading;
mod records;
pub(crate) mod recovery;
mod removal;
mod report;
pub(crate) mod requests;
mod stored;
#[cfg(test)]
pub(crate) mod tests;
mod topics;

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use futures_util::future::BoxFuture;
use kukuri_domain::{DeviceId, EventId, TopicId, TopicKeys, TopicName};
use tokio::{
    sync::{Mutex, Notify},
    time::sleep,
};

use crate::{
    Failure,
    engine::{
        Engine, EntryWrite, GroupHandle, Ports, Roster, Stopped, TopicHandle, talks::all_talks,
    },
    use_cases::{
        account::preferences::{self, json, write},
        devices::known_devices::{Record, Status},
    },
    views::{Standing, TopicEvent},
};
pub(crate) use entries::Entries;
use entries::LAST;
use merge::{Item, Items, Step, TopicEntry, steps, with_applied};
use names::NAME;
use own_keys::{OwnKey, OwnKeys};
pub(crate) use places::try_command;
pub(crate) use report::{Report, Reports};
pub(crate) use stored::{
    change_devices_topic, check_devices_topic, device_names, missing_keys, record_lost,
    removed_endpoints,
};

const WRITES_PER_BATCH: usize = 256;

/// Changes within this time are published together.
const DEBOUNCE: Duration = Duration::from_millis(100);

/// The delay before an incomplete sync is retried. It doubles each time, up to the maximum.
const RETRY_DELAY: Duration = Duration::from_secs(2);
const RETRY_DELAY_MAX: Duration = Duration::from_secs(5 * 60);

/// Syncs this device with the person's other devices. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Devices {
    engine: Engine,
    ports: Ports,
    pub(crate) preferences: preferences::Writer,
    /// Wakes the sync loop.
    changed: Arc<Notify>,
    /// Held during a sync, so that no change is applied twice.
    syncing: Arc<Mutex<()>>,
    /// Held from the check for lost devices until the paired devices have been given access and keys, so that no
    /// removal falls in between. Never held while waiting for the network.
    placing: Arc<Mutex<()>>,
    /// This device's name until the user chooses another.
    host_name: Option<String>,
}

/// A running private topic, with a snapshot of its membership and of this person's keys in it.
pub(crate) struct PrivateTopic {
    pub(crate) topic: TopicHandle,
    pub(crate) group: GroupHandle,
    pub(crate) roster: Roster,
    pub(crate) own: OwnKeys,
}

impl PrivateTopic {
    pub(crate) fn id(&self) -> TopicId {
        self.topic.keys().id
    }

    /// Whether this is a devices' topic: the one in use, or an earlier one that was closed.
    pub(crate) fn is_of_devices(&self) -> bool {
        self.topic.keys().is_of_devices()
    }

    /// Whether this device has access to the topic.
    pub(crate) fn is_in(&self) -> bool {
        self.roster.standing == Standing::In
    }

    /// Whether a device has access to this devices' topic, and has confirmed its pairing.
    fn has_paired(&self, record: &Record, device: DeviceId) -> bool {
        self.own.has_place(device) && !record.is_unconfirmed(self.id(), device)
    }

    /// The member keys whose secrets are on this device.
    fn held_keys(&self) -> impl Iterator<Item = &OwnKey> {
        self.roster
            .member_keys
            .iter()
            .filter_map(|id| self.own.keys.get(id))
    }

    async fn write_entries(&self, mut writes: Vec<EntryWrite>) -> Result<(), Failure> {
        while !writes.is_empty() {
            let next = writes.split_off(WRITES_PER_BATCH.min(writes.len()));
            self.topic.write_entries(writes).await?;
            writes = next;
        }
        Ok(())
    }
}

impl Devices {
    pub(crate) fn new(engine: Engine, ports: Ports, host_name: Option<&str>) -> Self {
        Self {
            preferences: preferences::Writer::new(engine.clone(), ports.clone()),
            engine,
            ports,
            changed: Arc::default(),
            syncing: Arc::default(),
            placing: Arc::default(),
            // A host name that is no valid name leaves the device unnamed.
            host_name: host_name.and_then(|name| descriptions::checked_name(name).ok()),
        }
    }

    /// Triggers a sync after a local change that emits no event.
    pub(crate) fn changed(&self) {
        self.changed.notify_one();
    }

    /// Syncs after each change and retries with backoff, until the future is dropped.
    ///
    /// `after_sync` runs after each sync, and returns `false` if it needs a retry too.
    pub(crate) async fn run<F: Future<Output = bool>>(&self, after_sync: impl Fn() -> F) {
        self.engine.notify_on(triggers_sync, &self.changed);
        self.engine.notify_on_log_change(&self.changed);
        let mut delay = RETRY_DELAY;
        loop {
            let is_synced = self.sync_once().await.unwrap_or_else(|failure| {
                tracing::info!(why = %failure.in_one_line(), "failed to sync with the other devices");
                false
            });
            let is_synced = after_sync().await && is_synced;
            delay = if is_synced {
                RETRY_DELAY
            } else {
                RETRY_DELAY_MAX.min(delay * 2)
            };
            tokio::select! {
                biased;
                () = self.changed.notified() => {}
                () = sleep(delay), if !is_synced => {}
            }
            sleep(DEBOUNCE).await;
        }
    }

    /// Returns the devices' topic, if this device is a member of it and no lost device has suspended or closed it.
    pub(crate) async fn shared(&self) -> Result<Option<PrivateTopic>, Failure> {
        let mut topics = self
            .load(self.engine.topics_with(TopicKeys::is_of_devices))
            .await;
        if topics.is_empty() {
            return Ok(None);
        }
        let record = self.record().await?;
        let current = self
            .position_of_current(&record, &topics)
            .map(|at| topics.swap_remove(at));
        Ok(current.filter(|topic| topic.is_in() && record.status(topic.id()) == Status::Open))
    }

    pub(crate) fn me(&self) -> DeviceId {
        DeviceId(self.ports.device.author().0)
    }

    /// Loads what this device remembers about the person's other devices.
    pub(crate) async fn record(&self) -> Result<Record, Failure> {
        Record::load(self.ports.book.as_ref()).await
    }

    /// Applies `change` to that record and stores it. Returns the new record, and the result of `change`.
    pub(crate) async fn update<T>(
        &self,
        change: impl FnOnce(&mut Record) -> T,
    ) -> Result<(Record, T), Failure> {
        Record::update(self.ports.book.as_ref(), change).await
    }

    /// Returns the running private topics, sorted by name. They include the devices' topics.
    pub(crate) async fn private_topics(&self) -> Vec<PrivateTopic> {
        self.load(self.engine.all_topics().await).await
    }

    async fn load(&self, topics: Vec<TopicHandle>) -> Vec<PrivateTopic> {
        let mut loaded = Vec::new();
        for topic in topics {
            // A topic that has ended meanwhile has no roster.
            if let Some(group) = topic.group().cloned()
                && let Ok(roster) = group.roster().await
            {
                loaded.push(PrivateTopic {
                    own: OwnKeys::of(&roster, self.ports.identity.author()),
                    topic,
                    group,
                    roster,
                });
            }
        }
        // Earlier devices' topics stay joined under the same name, so the id breaks the tie.
        loaded.sort_by_cached_key(|topic| (topic.topic.name(), topic.id()));
        loaded
    }

    /// The index in `topics` of the devices' topic that is in use.
    ///
    /// A profile that an older version wrote has not recorded which one that is. Then it is the first one of which this
    /// device is a member.
    fn position_of_current(&self, record: &Record, topics: &[PrivateTopic]) -> Option<usize> {
        let person = self.ports.identity.author();
        topics.iter().position(|topic| {
            let members = topic.roster.state.members.values();
            // Somebody else may have founded a topic under the reserved name, so all its members must be this person.
            let is_own = members
                .flat_map(|member| &member.people)
                .all(|one| *one == person);
            let is_meant = record.current.map_or(topic.is_in(), |id| id == topic.id());
            topic.is_of_devices() && is_own && is_meant
        })
    }

    /// Updates the devices' access to the private topics, and then the shared state. Returns `false` if something needs
    /// a retry.
    fn sync_once(&self) -> BoxFuture<'_, Result<bool, Failure>> {
        Box::pin(async move {
            let _one_at_a_time = self.syncing.lock().await;
            if self.engine.topics_with(TopicKeys::is_of_devices).is_empty()
                && self.record().await?.removed.is_empty()
            {
                return Ok(true);
            }
            let mut reviewed = self.update_places(&BTreeSet::new()).await?;
            // A doubt is a statement that may remove a device, or may only be a part of leaving a topic. Ask other members
            // for the rest of the membership log, and decide again.
            if !reviewed.doubts.is_empty() {
                let compared = self.resolve(&reviewed.doubts, &reviewed.others).await?;
                reviewed = self.update_places(&compared).await?;
            }
            // A thief can write to a closed devices' topic, so copy the preferences out of it once, and stop reading it.
            for (id, topic) in &reviewed.record.topics {
                if topic.status() == Status::Closed && !topic.has_copied_preferences {
                    self.preferences.keep_locally(*id).await?;
                    self.update(|record| record.topic_mut(*id).has_copied_preferences = true)
                        .await?;
                }
            }
            match reviewed.open {
                Some((shared, entries)) => {
                    self.sync_entries(&reviewed.record, &shared, entries).await
                }
                None => Ok(reviewed.doubts.is_empty()),
            }
        })
    }

    /// Applies the changes of other devices and publishes the local ones. Returns `false` if something needs a retry.
    ///
    /// An *item* is a joined topic or a muted author. Each device publishes the items that it had after its last sync,
    /// in its `last/` entry. That is the base of a three-way merge between its present items and the synced ones.
    async fn sync_entries(
        &self,
        record: &Record,
        shared: &PrivateTopic,
        entries: Entries,
    ) -> Result<bool, Failure> {
        let me = self.me();
        let id = shared.id();
        let Entries {
            items, names, last, ..
        } = &entries;
        let before = last.get(&me);
        let (mut local, unsettled) = self.local_items().await?;
        let out = self.keep_stopped_topics(&mut local, items, before).await?;
        let applying = record.topics.get(&id).map(|topic| topic.applying.clone());
        let base = with_applied(
            before.cloned().unwrap_or_default(),
            &applying.unwrap_or_default(),
            &local,
        );
        let steps = steps(&local, items, &base);
        let mut to_apply: BTreeSet<String> = steps
            .iter()
            .filter(|(_, step)| *step == Step::Apply)
            .map(|(item, _)| item.short())
            .collect();
        // Record which items are about to be applied. If this sync is interrupted, the next one then does not take them
        // for changes that the user made here.
        let begun = to_apply.clone();
        self.update(|record| record.topic_mut(id).applying.extend(begun))
            .await?;

        let mut writes = Vec::new();
        // Delete the `last/` entry of each removed device. That change wakes the sync of the other devices, which may
        // hold member keys that this one lacks and so can remove the device from further topics.
        for device in last
            .keys()
            .filter(|device| record.removed.contains_key(device))
        {
            writes.push(write(&format!("{LAST}{device}"), None)?);
        }
        for (item, step) in steps {
            let value = items.get(&item);
            match step {
                // The topic does not run or has not admitted this device, so no other device could join it yet.
                Step::Publish if unsettled.contains(&item) => drop(local.remove(&item)),
                Step::Publish => {
                    writes.push(write(&item.to_string(), local.get(&item).cloned())?);
                    // The topic was left here. Delete its synced name, so that it does not apply to a later join.
                    if let Item::Topic(id) = item
                        && !local.contains_key(&item)
                        && names.contains_key(&id)
                    {
                        writes.push(write(&format!("{NAME}{id}"), None)?);
                    }
                }
                // An earlier step may have waited for the network while the user removed a device. If that has closed
                // the devices' topic, its entries can no longer be trusted.
                Step::Apply if !self.is_open(id).await? => return Ok(true),
                Step::Apply => match self.apply(item, value, shared).await {
                    Ok(()) => {
                        to_apply.remove(&item.short());
                        match value.cloned() {
                            Some(value) => local.insert(item, value),
                            None => local.remove(&item),
                        };
                    }
                    Err(failure) => {
                        tracing::info!(item = %item.short(), why = %failure.in_one_line(), "failed to apply a change of another device");
                    }
                },
            }
        }
        if !self.is_open(id).await? {
            return Ok(true);
        }
        // The remaining state is not made of items. Each kind has a merge rule of its own.
        self.apply_names(names).await?;
        self.preferences.merge_founders(&shared.topic).await?;
        writes.extend(self.merge_readings(&entries, shared).await?);
        writes.extend(self.merge_bookmarks(&entries.bookmarks, shared).await?);
        writes.extend(self.merge_declined(&entries.declined_requests).await?);
        // Publish the base for this device's next merge.
        let now: BTreeSet<String> = local.keys().map(Item::short).collect();
        if before != Some(&now) {
            writes.push(write(&format!("{LAST}{me}"), Some(json(&now)?))?);
        }
        shared.write_entries(writes).await?;
        let is_applied = to_apply.is_empty();
        self.update(|record| record.topic_mut(id).applying = to_apply)
            .await?;
        self.preferences.share_pending(&shared.topic).await?;
        Ok(self.return_to_topics(&out, &entries, shared).await? && is_applied)
    }

    /// Whether the devices' topic `id` is still trusted: no lost device has suspended or closed it.
    async fn is_open(&self, id: TopicId) -> Result<bool, Failure> {
        Ok(self.record().await?.status(id) == Status::Open)
    }

    /// Adds to `local` the private topics that this device stopped or erased without leaving them.
    ///
    /// That happens where the device had lost its access. If these topics were missing from `local`, the merge would
    /// make the other devices leave them. Returns their ids, together with those of the running topics to which this
    /// device has no access.
    async fn keep_stopped_topics(
        &self,
        local: &mut Items,
        shared: &Items,
        last: Option<&BTreeSet<String>>,
    ) -> Result<BTreeSet<TopicId>, Failure> {
        let mut out = BTreeSet::new();
        for (item, value) in shared {
            let Item::Topic(id) = *item else { continue };
            if local.contains_key(item) {
                let topic = self.engine.topic(&id);
                let standing = topic.and_then(|topic| topic.group().map(GroupHandle::standing));
                if standing
                    .is_some_and(|standing| ![Standing::In, Standing::Left].contains(&standing))
                {
                    out.insert(id);
                }
            } else if last.is_some_and(|last| last.contains(&item.short()))
                && TopicEntry::is_private(value)
                && self.engine.stopped(id).await? != Some(Stopped::Left)
            {
                local.insert(*item, value.clone());
                out.insert(id);
            }
        }
        Ok(out)
    }

    /// Returns the topics and muted authors of this device, and separately those topics that must not be published yet
    /// because they do not run or have not admitted it.
    async fn local_items(&self) -> Result<(Items, BTreeSet<Item>), Failure> {
        let mut items = Items::new();
        let mut unsettled = BTreeSet::new();
        for author in self.ports.store.muted().await? {
            items.insert(Item::Muted(author), "1".to_owned());
        }
        let talks = all_talks(self.ports.store.as_ref()).await?;
        for topic in self.engine.all_topics().await {
            let keys = topic.keys();
            if keys.is_of_devices() {
                continue;
            }
            let entry = TopicEntry {
                name: topic.name(),
                found: topic.group().map(|group| EventId(group.id().0)),
                with: talks
                    .iter()
                    .find(|talk| talk.topic == keys.id)
                    .map(|talk| talk.person),
            };
            let item = Item::Topic(keys.id);
            let mut group = topic.group().into_iter();
            if group.any(|group| group.standing() != Standing::In) {
                unsettled.insert(item);
            }
            items.insert(item, json(&entry)?);
        }
        // A joined topic that does not run is still joined. Omitting it would make the others leave it.
        for topic in self.ports.book.list_joined().await? {
            let item = Item::Topic(topic.id);
            if !topic.name.is_of_devices() && !items.contains_key(&item) {
                items.insert(item, String::new());
                unsettled.insert(item);
            }
        }
        Ok((items, unsettled))
    }

    /// Applies a change of another device. `None` as the value means that it left the topic or unmuted the author.
    async fn apply(
        &self,
        item: Item,
        value: Option<&String>,
        shared: &PrivateTopic,
    ) -> Result<(), Failure> {
        match (item, value) {
            (Item::Muted(author), Some(_)) => drop(self.engine.mute(author).await?),
            (Item::Muted(author), None) => drop(self.engine.unmute(author).await?),
            (Item::Topic(id), None) => drop(self.engine.leave(id).await?),
            (Item::Topic(_), Some(topic)) => {
                let topic = serde_json::from_str::<TopicEntry>(topic);
                let topic = topic.map_err(Failure::unexpected)?;
                self.join(topic, shared).await?;
            }
        }
        Ok(())
    }
}

/// Whether an event may mean a change to apply or to publish.
fn triggers_sync(topic: &TopicName, event: &TopicEvent) -> bool {
    match event {
        TopicEvent::Entry { .. } | TopicEvent::PeerJoined { .. } => topic.is_of_devices(),
        TopicEvent::TopicJoined
        | TopicEvent::TopicLeft
        | TopicEvent::Standing { .. }
        | TopicEvent::Read
        | TopicEvent::Resync => true,
        _ => false,
    }
}
