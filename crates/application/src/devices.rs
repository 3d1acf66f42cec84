//! Sync between the devices of one person.
//!
//! Owns the devices' topic, a private topic that only they share. The synced state is a set of entries in
//! it, so it is replicated and stored like any other entries. Must never share anything with another
//! person's device.

mod bookmarks;
mod entries;
mod keys;
mod merge;
mod names;
mod records;
#[cfg(test)]
mod tests;
mod topics;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::Duration,
};

use kukuri_domain::{DeviceId, EventId, PeerId, SignedEvent, TopicKeys, TopicName};
use tokio::{
    sync::{Mutex, Notify},
    time::sleep,
};

use crate::{
    Failure,
    engine::{Engine, GroupHandle, Ports, Roster, TopicHandle},
    invitations::all_talks,
    membership::Command,
    preferences,
    views::{Standing, TopicEvent},
};
use entries::{Entries, LAST};
pub(crate) use entries::{json, write};
use merge::{Item, Items, Step, TopicEntry, steps};
use names::NAME;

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
}

/// The private topic that the devices share.
pub(crate) struct DevicesTopic {
    pub(crate) topic: TopicHandle,
    group: GroupHandle,
    pub(crate) roster: Roster,
}

impl Devices {
    pub(crate) fn new(engine: Engine, ports: Ports) -> Self {
        Self {
            preferences: preferences::Writer::new(engine.clone(), ports.clone()),
            engine,
            ports,
            changed: Arc::default(),
            syncing: Arc::default(),
        }
    }

    /// Triggers a sync after a local change that emits no event.
    pub(crate) fn changed(&self) {
        self.changed.notify_one();
    }

    /// Syncs after each change and retries with backoff, until the future is dropped.
    pub(crate) async fn run(self) {
        self.engine.notify_on(triggers_sync, &self.changed);
        let mut delay = RETRY_DELAY;
        loop {
            let is_synced = self.sync_once().await.unwrap_or_else(|failure| {
                tracing::info!(why = %failure.in_one_line(), "failed to sync with the other devices");
                false
            });
            delay = match is_synced {
                true => RETRY_DELAY,
                false => RETRY_DELAY_MAX.min(delay * 2),
            };
            tokio::select! {
                () = self.changed.notified() => {}
                () = sleep(delay), if !is_synced => {}
            }
            sleep(DEBOUNCE).await;
        }
    }

    /// The devices' topic, if it exists and this device is a member.
    pub(crate) async fn shared(&self) -> Result<Option<DevicesTopic>, Failure> {
        for topic in self.engine.topics_with(TopicKeys::is_of_devices) {
            let Some(group) = topic.group().cloned() else {
                continue;
            };
            if group.standing() != Standing::In {
                continue;
            }
            let roster = group.roster().await?;
            let me = self.ports.identity.author();
            let members = roster.state.members.values();
            // Somebody else may have founded one under this name.
            if members
                .flat_map(|member| &member.people)
                .all(|one| *one == me)
            {
                return Ok(Some(DevicesTopic {
                    topic,
                    group,
                    roster,
                }));
            }
        }
        Ok(None)
    }

    /// Admits a device to every private topic of this person. Returns the membership log of the devices'
    /// topic.
    pub(crate) async fn admit(
        &self,
        device: DeviceId,
        endpoint: PeerId,
    ) -> Result<Vec<SignedEvent>, Failure> {
        if self.shared().await?.is_none() {
            self.engine.found(TopicName::of_devices()).await?;
        }
        let shared = self.shared().await?.ok_or_else(Failure::closed)?;
        let add = Command::AddDevice { device, endpoint };
        shared.group.command(add).await?;
        self.sync_once().await?;
        let groups = self.ports.book.groups().await?;
        let group = groups
            .into_iter()
            .find(|stored| stored.group == shared.group.id());
        Ok(group.map_or_else(Vec::new, |group| group.statements))
    }

    /// Returns how many of this person's topics each device lacks, and their total. Omits a device that
    /// has never synced.
    pub(crate) async fn missing_topics(
        &self,
        shared: &DevicesTopic,
    ) -> Result<(BTreeMap<DeviceId, u64>, u64), Failure> {
        let entries = self.entries(shared).await?;
        let items = entries.items.keys();
        let topics: Vec<String> = items
            .filter(|item| matches!(item, Item::Topic(_)))
            .map(Item::short)
            .collect();
        let lacks =
            |last: &BTreeSet<String>| topics.iter().filter(|id| !last.contains(*id)).count();
        let missing = entries.last.iter();
        let missing = missing.map(|(device, last)| (*device, lacks(last) as u64));
        Ok((missing.collect(), topics.len() as u64))
    }

    /// Applies the changes of other devices and publishes the local ones. Returns `false` if a change
    /// needs a retry.
    async fn sync_once(&self) -> Result<bool, Failure> {
        let _one_at_a_time = self.syncing.lock().await;
        let Some(shared) = self.shared().await? else {
            return Ok(true);
        };
        let removed = self.sync_membership(&shared).await?;
        let Entries {
            items,
            names,
            read,
            bookmarks,
            mut last,
            declined,
            member_keys,
        } = self.entries(&shared).await?;
        let (mut local, unsettled) = self.local_items().await?;
        let me = DeviceId(self.ports.device.author().0);
        let before = last.remove(&me);
        let (mut writes, mut is_synced) = (Vec::new(), true);
        // Deleting a removed device's entry wakes the other devices, which may hold member keys that
        // this one lacks.
        for device in last.keys().filter(|device| removed.contains(device)) {
            writes.push(write(&format!("{LAST}{device}"), None)?);
        }
        let nothing = BTreeSet::new();
        for (item, step) in steps(&local, &items, before.as_ref().unwrap_or(&nothing)) {
            let value = items.get(&item);
            match step {
                // No other device could join this topic yet.
                Step::Publish if unsettled.contains(&item) => drop(local.remove(&item)),
                Step::Publish => {
                    writes.push(write(&item.to_string(), local.get(&item).cloned())?);
                    // A topic that is joined again gets a new name.
                    if let Item::Topic(id) = item
                        && !local.contains_key(&item)
                        && names.contains_key(&id)
                    {
                        writes.push(write(&format!("{NAME}{id}"), None)?);
                    }
                }
                Step::Apply => match self.apply(item, value, &shared).await {
                    Ok(()) => {
                        match value.cloned() {
                            Some(value) => local.insert(item, value),
                            None => local.remove(&item),
                        };
                    }
                    Err(failure) => {
                        tracing::info!(%item, why = %failure.in_one_line(), "failed to apply a change of another device");
                        is_synced = false;
                    }
                },
            }
        }
        self.apply_names(&names).await?;
        writes.extend(self.exchange_member_keys(&member_keys, &shared).await?);
        writes.extend(self.merge_read_marks(&read, &shared).await?);
        writes.extend(self.merge_bookmarks(&bookmarks, &shared).await?);
        writes.extend(self.merge_declined(&declined).await?);
        let now: BTreeSet<String> = local.keys().map(Item::short).collect();
        if before.as_ref() != Some(&now) {
            writes.push(write(&format!("{LAST}{me}"), Some(json(&now)?))?);
        }
        while !writes.is_empty() {
            let next = writes.split_off(WRITES_PER_BATCH.min(writes.len()));
            shared.topic.write_entries(writes).await?;
            writes = next;
        }
        self.preferences.share_pending(&shared.topic).await?;
        Ok(is_synced)
    }

    /// Returns this device's items, and the topics among them that do not run or have not admitted it.
    async fn local_items(&self) -> Result<(Items, BTreeSet<Item>), Failure> {
        let (mut items, mut unsettled) = (Items::new(), BTreeSet::new());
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
        for topic in self.ports.book.joined().await? {
            let item = Item::Topic(topic.id);
            if !topic.name.is_of_devices() && !items.contains_key(&item) {
                items.insert(item, String::new());
                unsettled.insert(item);
            }
        }
        Ok((items, unsettled))
    }

    /// Applies a change of another device. No value means that it removed the item.
    async fn apply(
        &self,
        item: Item,
        value: Option<&String>,
        shared: &DevicesTopic,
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
