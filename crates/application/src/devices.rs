//! The devices of one person, and what follows from one to the others.
//!
//! Owns the private topic that these devices share. What follows are entries in it, so it travels and is
//! kept like all entries. Must never share anything with a device of somebody else.

mod bookmarks;
mod keys;
mod merge;
mod names;
#[cfg(test)]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    str::FromStr,
    sync::Arc,
    time::Duration,
};

use kukuri_domain::{
    AuthorId, DeviceId, EntryKey, EntryValue, EventId, EventOrder, PeerId, SignedEvent, TopicId,
    TopicKeys, TopicName, UnixMs,
    roster::Act,
    topic::{GroupId, Visibility},
};
use serde::{Serialize, de::DeserializeOwned};
use tokio::{
    sync::{Mutex, Notify},
    time::sleep,
};

use crate::{
    Failure,
    catalogue::problems::TalkProblem,
    engine::{Engine, EntryWrite, GroupError, GroupHandle, Ports, Roster, TopicHandle},
    invitations::{Answer, Talk, all_received, all_talks},
    membership::{Command, Refused},
    ports::{
        BookmarkRecord, EntryPage, GroupAnswer, GroupLog, GroupQuestion, JoinedTopic, StoredEntry,
    },
    preferences,
    views::{Standing, TopicEvent},
};
use keys::{MEMBER, SealedKey};
use merge::{SharedTopic, Step, Thing, Things, steps};
use names::NAME;

/// The entry in which each device keeps what it had when it looked last, before the device's key.
const LAST: &str = "last/";

/// The entry that says up to where a topic was read, before its id.
const READ: &str = "read/";

/// The entry that says whether a post is kept, before its topic and its id.
const BOOKMARK: &str = "bookmark/";

/// Entries that are written at once.
const WRITES: usize = 256;
/// The entry that says that a request was declined, before its event.
const DECLINED: &str = "declined/";

/// Entries that are read at once.
const PAGE: u32 = 500;

/// Changes within this time are told together.
const GATHER: Duration = Duration::from_millis(100);

/// When it is tried again to enter a topic for which no other device answered. Doubled each time up to
/// the greatest.
const TRY_AGAIN_AFTER: Duration = Duration::from_secs(2);
const TRY_AGAIN_AFTER_MAX: Duration = Duration::from_secs(5 * 60);

/// Keeps this device in step with the others of its person. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Devices {
    engine: Engine,
    ports: Ports,
    pub(crate) preferences: preferences::Writer,
    /// There may be something to follow or to tell.
    changed: Arc<Notify>,
    /// Held during a look, so that nothing is done twice.
    looking: Arc<Mutex<()>>,
}

/// The topic that the devices share.
pub(crate) struct Shared {
    pub(crate) topic: TopicHandle,
    group: GroupHandle,
    pub(crate) roster: Roster,
}

/// What the entries of the topic say.
#[derive(Default)]
struct Entries {
    things: Things,
    /// The names that the user gave private topics by renaming them.
    names: BTreeMap<TopicId, TopicName>,
    /// Up to where each topic was read.
    read: BTreeMap<TopicId, EventOrder>,
    /// Which posts are kept, or were once.
    bookmarks: BTreeMap<(TopicId, EventId), BookmarkRecord>,
    /// What each device had when it looked last.
    last: BTreeMap<DeviceId, BTreeSet<String>>,
    /// Requests that were declined, and when.
    declined: BTreeMap<EventId, UnixMs>,
    /// The member keys of later devices, by their public halves.
    member_keys: BTreeMap<AuthorId, SealedKey>,
}

impl Devices {
    pub(crate) fn new(engine: Engine, ports: Ports) -> Self {
        Self {
            preferences: preferences::Writer::new(engine.clone(), ports.clone()),
            engine,
            ports,
            changed: Arc::default(),
            looking: Arc::default(),
        }
    }

    /// Says that something changed here that no event tells.
    pub(crate) fn changed(&self) {
        self.changed.notify_one();
    }

    /// Follows the other devices, and tells them what happens here, until it is dropped.
    pub(crate) async fn run(self) {
        self.engine.notify_on(concerns, &self.changed);
        let mut again = TRY_AGAIN_AFTER;
        loop {
            let is_in_step = self.agree().await.unwrap_or_else(|failure| {
                tracing::info!(why = %failure.in_one_line(), "not in step with the other devices yet");
                false
            });
            again = match is_in_step {
                true => TRY_AGAIN_AFTER,
                false => TRY_AGAIN_AFTER_MAX.min(again * 2),
            };
            tokio::select! {
                () = self.changed.notified() => {}
                () = sleep(again), if !is_in_step => {}
            }
            sleep(GATHER).await;
        }
    }

    /// The topic that the devices share, if there is one and this device is in.
    pub(crate) async fn shared(&self) -> Result<Option<Shared>, Failure> {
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
                return Ok(Some(Shared {
                    topic,
                    group,
                    roster,
                }));
            }
        }
        Ok(None)
    }

    /// Gives a device a place in every private topic of this person. Returns the statements of the topic
    /// that the devices share.
    pub(crate) async fn bring(
        &self,
        device: DeviceId,
        endpoint: PeerId,
    ) -> Result<Vec<SignedEvent>, Failure> {
        if self.shared().await?.is_none() {
            self.engine.found(TopicName::of_devices()).await?;
        }
        let shared = self.shared().await?.ok_or_else(Failure::closed)?;
        let bring = Command::AddDevice { device, endpoint };
        shared.group.command(bring).await?;
        self.agree().await?;
        let groups = self.ports.book.groups().await?;
        let group = groups
            .into_iter()
            .find(|stored| stored.group == shared.group.id());
        Ok(group.map_or_else(Vec::new, |group| group.statements))
    }

    /// How many joined topics of this person each device lacks that has looked yet, and how many there
    /// are.
    pub(crate) async fn behind(
        &self,
        shared: &Shared,
    ) -> Result<(BTreeMap<DeviceId, u64>, u64), Failure> {
        let entries = self.entries(shared).await?;
        let things = entries.things.keys();
        let topics: Vec<String> = things
            .filter(|thing| matches!(thing, Thing::Topic(_)))
            .map(Thing::short)
            .collect();
        let lacks =
            |last: &BTreeSet<String>| topics.iter().filter(|id| !last.contains(*id)).count();
        let behind = entries.last.iter();
        let behind = behind.map(|(device, last)| (*device, lacks(last) as u64));
        Ok((behind.collect(), topics.len() as u64))
    }

    /// One look at what the devices share. Returns whether nothing has to be tried again.
    async fn agree(&self) -> Result<bool, Failure> {
        let _one_at_a_time = self.looking.lock().await;
        let Some(shared) = self.shared().await? else {
            return Ok(true);
        };
        let put_out = self.share_places(&shared).await?;
        let Entries {
            things,
            names,
            read,
            bookmarks,
            mut last,
            declined,
            member_keys,
        } = self.entries(&shared).await?;
        let (mut here, unsettled) = self.here().await?;
        let me = DeviceId(self.ports.device.author().0);
        let before = last.remove(&me);
        let (mut writes, mut is_in_step) = (Vec::new(), true);
        // A device with a member key that this one lacks hears of it by this.
        for device in last.keys().filter(|device| put_out.contains(device)) {
            writes.push(write(&format!("{LAST}{device}"), None)?);
        }
        let nothing = BTreeSet::new();
        for (thing, step) in steps(&here, &things, before.as_ref().unwrap_or(&nothing)) {
            let value = things.get(&thing);
            match step {
                // Nobody could follow there.
                Step::Tell if unsettled.contains(&thing) => drop(here.remove(&thing)),
                Step::Tell => {
                    writes.push(write(&thing.to_string(), here.get(&thing).cloned())?);
                    // A topic that is joined again gets a new name.
                    if let Thing::Topic(id) = thing
                        && !here.contains_key(&thing)
                        && names.contains_key(&id)
                    {
                        writes.push(write(&format!("{NAME}{id}"), None)?);
                    }
                }
                Step::Follow => match self.follow(thing, value, &shared).await {
                    Ok(()) => {
                        match value.cloned() {
                            Some(value) => here.insert(thing, value),
                            None => here.remove(&thing),
                        };
                    }
                    Err(failure) => {
                        tracing::info!(%thing, why = %failure.in_one_line(), "another device is not followed yet");
                        is_in_step = false;
                    }
                },
            }
        }
        self.follow_names(&names).await?;
        writes.extend(self.exchange_member_keys(&member_keys, &shared).await?);
        writes.extend(self.compare_read_marks(&read, &shared).await?);
        writes.extend(self.compare_bookmarks(&bookmarks, &shared).await?);
        writes.extend(self.compare_declined(&declined).await?);
        let now: BTreeSet<String> = here.keys().map(Thing::short).collect();
        if before.as_ref() != Some(&now) {
            writes.push(write(&format!("{LAST}{me}"), Some(json(&now)?))?);
        }
        while !writes.is_empty() {
            let next = writes.split_off(WRITES.min(writes.len()));
            shared.topic.write_entries(writes).await?;
            writes = next;
        }
        self.preferences.share_pending(&shared.topic).await?;
        Ok(is_in_step)
    }

    async fn entries(&self, shared: &Shared) -> Result<Entries, Failure> {
        let (mut all, mut after) = (Entries::default(), None);
        loop {
            let page = EntryPage {
                prefix: String::new(),
                after: after.take(),
                limit: PAGE,
            };
            let id = shared.topic.keys().id;
            let entries: Vec<StoredEntry> = self.ports.store.entries(id, page).await?;
            for entry in entries.iter().filter_map(|stored| stored.event.entry()) {
                let Some(EntryValue::Text(value)) = &entry.value else {
                    continue;
                };
                if let Some(thing) = Thing::of(&entry.key) {
                    all.things.insert(thing, value.to_string());
                } else if let Some((topic, name)) = pair(NAME, &entry.key, value) {
                    all.names.insert(topic, name);
                } else if let Some((topic, mark)) = pair(READ, &entry.key, value) {
                    all.read.insert(topic, mark);
                } else if let Some(note) = bookmarks::read(&entry.key, value) {
                    all.bookmarks.insert((note.topic, note.post), note);
                } else if let Some((device, last)) = pair(LAST, &entry.key, value) {
                    all.last.insert(device, last);
                } else if let Some((request, at)) = pair(DECLINED, &entry.key, value) {
                    all.declined.insert(request, at);
                } else if let Some((member, key)) = pair(MEMBER, &entry.key, value) {
                    all.member_keys.insert(member, key);
                }
                // Others are of a later version.
            }
            match entries.last().and_then(|stored| stored.event.entry()) {
                Some(last) if entries.len() == PAGE as usize => after = Some(last.key.clone()),
                _ => return Ok(all),
            }
        }
    }

    /// A read mark only goes forward, so the greatest counts. Returns what the others do not know.
    async fn compare_read_marks(
        &self,
        theirs: &BTreeMap<TopicId, EventOrder>,
        shared: &Shared,
    ) -> Result<Vec<EntryWrite>, Failure> {
        let ours: BTreeMap<TopicId, EventOrder> =
            self.ports.store.read_marks().await?.into_iter().collect();
        let topics = self.engine.topics().into_iter();
        let topics = topics.map(|topic| (topic.keys().id, topic));
        let topics: BTreeMap<TopicId, TopicHandle> = topics.collect();
        for (id, mark) in theirs {
            if let Some(topic) = topics.get(id)
                && ours.get(id) < Some(mark)
            {
                topic.mark_read(*mark).await?;
            }
        }
        // Without another device nobody needs them.
        let is_alone = shared.roster.state.places.len() < 2;
        let ours = ours.iter().filter(|(id, mark)| {
            !is_alone && topics.contains_key(id) && theirs.get(id) < Some(*mark)
        });
        ours.map(|(id, mark)| write(&format!("{READ}{id}"), Some(json(mark)?)))
            .collect()
    }

    /// Of two notes about a post the later counts. Returns what the others do not know.
    async fn compare_bookmarks(
        &self,
        theirs: &BTreeMap<(TopicId, EventId), BookmarkRecord>,
        shared: &Shared,
    ) -> Result<Vec<EntryWrite>, Failure> {
        let ours = self.ports.store.bookmark_records().await?;
        let by_post = ours.iter().map(|note| ((note.topic, note.post), note));
        let by_post: BTreeMap<(TopicId, EventId), &BookmarkRecord> = by_post.collect();
        for (post, note) in theirs {
            if by_post.get(post).is_none_or(|known| note.replaces(known)) {
                match self.engine.topic(&note.topic) {
                    Some(topic) => topic.set_bookmark(note.clone()).await?,
                    None => self.ports.store.set_bookmark(note.clone()).await?,
                };
            }
        }
        // Without another device nobody needs them.
        if shared.roster.state.places.len() < 2 {
            return Ok(Vec::new());
        }
        let untold = ours.iter().filter(|note| {
            let known = theirs.get(&(note.topic, note.post));
            known.is_none_or(|known| note.replaces(known))
        });
        untold.map(bookmarks::write).collect()
    }

    /// A request that was declined on one device is declined on all. Returns what the others do not know.
    async fn compare_declined(
        &self,
        theirs: &BTreeMap<EventId, UnixMs>,
    ) -> Result<Vec<EntryWrite>, Failure> {
        let (notes, now) = (self.engine.notes(), self.ports.clock.now().unix);
        let mut writes = Vec::new();
        for request in all_received(self.ports.store.as_ref()).await? {
            match (request.answer, theirs.get(&request.id)) {
                (None, Some(at)) => notes.answer(&request, Answer::Declined(*at)).await?,
                (Some(Answer::Declined(at)), None) if request.until > now => {
                    let declined = write(&format!("{DECLINED}{}", request.id), Some(json(&at)?))?;
                    writes.push(EntryWrite {
                        ttl_ms: Some(request.until.0 - now.0),
                        ..declined
                    });
                }
                _ => {}
            }
        }
        Ok(writes)
    }

    /// What this device has, and which private topics of these it is not in, or not yet.
    async fn here(&self) -> Result<(Things, BTreeSet<Thing>), Failure> {
        let (mut things, mut unsettled) = (Things::new(), BTreeSet::new());
        for author in self.ports.store.muted().await? {
            things.insert(Thing::Muted(author), "1".to_owned());
        }
        let talks = all_talks(self.ports.store.as_ref()).await?;
        for topic in self.engine.all_topics().await {
            let keys = topic.keys();
            if keys.is_of_devices() {
                continue;
            }
            let shared = SharedTopic {
                name: topic.name(),
                found: topic.group().map(|group| EventId(group.id().0)),
                with: talks
                    .iter()
                    .find(|talk| talk.topic == keys.id)
                    .map(|talk| talk.person),
            };
            let thing = Thing::Topic(keys.id);
            let mut group = topic.group().into_iter();
            if group.any(|group| group.standing() != Standing::In) {
                unsettled.insert(thing);
            }
            things.insert(thing, json(&shared)?);
        }
        // A topic that does not run here was not left, and the other devices must not leave it.
        for topic in self.ports.book.joined().await? {
            let thing = Thing::Topic(topic.id);
            if !topic.name.is_of_devices() && !things.contains_key(&thing) {
                things.insert(thing, String::new());
                unsettled.insert(thing);
            }
        }
        Ok((things, unsettled))
    }

    /// Does here what was done elsewhere. Without a value the thing is gone there.
    async fn follow(
        &self,
        thing: Thing,
        value: Option<&String>,
        shared: &Shared,
    ) -> Result<(), Failure> {
        match (thing, value) {
            (Thing::Muted(author), Some(_)) => drop(self.engine.mute(author).await?),
            (Thing::Muted(author), None) => drop(self.engine.unmute(author).await?),
            (Thing::Topic(id), None) => drop(self.engine.leave(id).await?),
            (Thing::Topic(_), Some(topic)) => {
                let topic = serde_json::from_str::<SharedTopic>(topic);
                let topic = topic.map_err(Failure::unexpected)?;
                self.join(topic, shared).await?;
            }
        }
        Ok(())
    }

    async fn join(&self, topic: SharedTopic, shared: &Shared) -> Result<(), Failure> {
        let Some(found) = topic.found else {
            let keys = TopicKeys::public(topic.name);
            let noted = JoinedTopic {
                id: keys.id,
                name: keys.name,
                visibility: Visibility::Public,
                epoch: keys.epoch,
                joined_at: self.ports.clock.now().unix,
            };
            self.ports.book.join(noted).await?;
            self.engine.resume(keys.id).await?;
            return Ok(());
        };
        let group = GroupId(found.0);
        // The name must not join a public topic while this device waits for the log.
        let reserved = self
            .ports
            .book
            .name_private(group.local_id(), topic.name.clone());
        reserved.await?;
        let log = self.log_of(group, shared).await?;
        if let Some(person) = topic.with {
            let talk = Talk {
                topic: group.local_id(),
                person,
                asked_at: None,
                moved_from: None,
            };
            self.engine.notes().note_talk(&talk).await?;
        }
        Ok(self.engine.enter_as_device(group, topic.name, log).await?)
    }

    /// The log of a private topic, from another device that has added this one there.
    async fn log_of(&self, group: GroupId, shared: &Shared) -> Result<Vec<SignedEvent>, Failure> {
        let me = self.ports.network.local_peer();
        let others = shared.roster.state.places.iter();
        for peer in others
            .map(|place| place.endpoint)
            .filter(|peer| *peer != me)
        {
            let question = GroupQuestion::Log(GroupLog::default());
            let network = &self.ports.network;
            match network.ask_group(group, peer, Vec::new(), question).await {
                Ok(GroupAnswer::Log { lacked, .. }) if !lacked.is_empty() => return Ok(lacked),
                Ok(_) => {}
                Err(error) => tracing::debug!(%error, peer = %peer.short(), "no log of a topic"),
            }
        }
        Err(TalkProblem::DevicesSilent.into())
    }

    /// Gives the other devices a place wherever this one has the member key, and takes it from those that
    /// were put out. Returns these.
    async fn share_places(&self, shared: &Shared) -> Result<BTreeSet<DeviceId>, Failure> {
        let devices = shared.roster.state.places.iter();
        let devices: BTreeMap<DeviceId, PeerId> = devices
            .map(|place| (place.device, place.endpoint))
            .collect();
        let put_out = acts(&shared.roster).filter_map(|act| match act {
            Act::PutOut(device) => Some(*device),
            _ => None,
        });
        let put_out: BTreeSet<DeviceId> = put_out.collect();
        for topic in self.engine.all_topics().await {
            let Some(group) = topic.group().filter(|_| !topic.keys().is_of_devices()) else {
                continue;
            };
            let roster = group.roster().await?;
            if !roster.has_member_key || group.standing() != Standing::In {
                continue;
            }
            // One that was put out stays out.
            let known = acts(&roster).filter_map(|act| match act {
                Act::Device { device, .. } => Some(*device),
                Act::Join(join) => Some(join.claim.device),
                _ => None,
            });
            let known: BTreeSet<DeviceId> = known.collect();
            let add = devices.iter().filter(|(device, _)| !known.contains(device));
            let add = add.map(|(device, endpoint)| Command::AddDevice {
                device: *device,
                endpoint: *endpoint,
            });
            let places = roster.state.places.iter().map(|place| place.device);
            let remove = places.filter(|device| put_out.contains(device));
            for command in add.chain(remove.map(Command::PutOut)) {
                match group.command(command).await {
                    Ok(_) => {}
                    // It is a device of somebody else, or there is no room.
                    Err(GroupError::Refused(Refused::NoSuchThing | Refused::Full)) => {}
                    Err(error) => return Err(error.into()),
                }
            }
        }
        Ok(put_out)
    }
}

/// What an entry under such a key says about which thing; `None` if it is another one, or of a later
/// version.
fn pair<K: FromStr, V: DeserializeOwned>(
    prefix: &str,
    key: &EntryKey,
    value: &str,
) -> Option<(K, V)> {
    let key = key.as_str().strip_prefix(prefix)?.parse().ok()?;
    Some((key, serde_json::from_str(value).ok()?))
}

fn acts(roster: &Roster) -> impl Iterator<Item = &Act> {
    let statements = roster.log.iter().flat_map(|log| log.statements());
    statements.map(|statement| statement.act())
}

/// Whether there may be something to follow or to tell.
fn concerns(topic: &TopicName, event: &TopicEvent) -> bool {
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

pub(crate) fn write(key: &str, value: Option<String>) -> Result<EntryWrite, Failure> {
    let key: EntryKey = key.parse().map_err(Failure::unexpected)?;
    let value = value.map(|value| EntryValue::new(value.into_bytes()));
    Ok(EntryWrite::new(key, value.transpose()?))
}

pub(crate) fn json(value: &impl Serialize) -> Result<String, Failure> {
    serde_json::to_string(value).map_err(Failure::unexpected)
}
