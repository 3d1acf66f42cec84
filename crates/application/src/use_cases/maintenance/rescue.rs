//! Rescues a damaged database: what can still be read of it goes into a new one.
//!
//! A front end calls `rescue` while no node runs. It reads the old database through the port in `salvage`, writes the
//! membership logs of private topics, the joined topics and the events into a new one, and then moves the old one
//! aside. It trusts only events whose signatures are valid, and only membership logs that are consistent.
//!
//! Must never delete the damaged database or a file. Must never let a public topic take over the name of a private one,
//! because posts meant for the private topic would then be published.

mod salvage;

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    TopicId, TopicName, UnixMs,
    roster::{OwnerKey, OwnerSecret},
    topic::Visibility,
};
use kukuri_protocol::membership::{Me, Membership};
use serde::Serialize;

use crate::{
    catalogue::failure::Failure,
    engine::{Stopped, repairs::REMOVED_HERE},
    ports::{
        EventStore, FileChange, GroupChange, GroupSecretName, JoinedTopic, Origin, PeerContact,
        Salvage, SalvagedEvents, StoredGroup, TopicBook, founded_name,
    },
    use_cases::{
        account::{
            keys::{load_keys, random_secret},
            profile::ProfileFiles,
        },
        devices::missing_keys,
    },
    views::{BackupView, MissingKeyView},
};

pub use salvage::{Salvager, SetAside};

/// What came out of a damaged database.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct RescuedView {
    /// Where the damaged database lies now.
    pub damaged_database: String,
    /// The private topics to which this device still belongs.
    pub topics: Vec<TopicName>,
    /// The private topics to which this device has no access after the rescue.
    pub closed: Vec<TopicName>,
    /// The topics whose owner keys are in the new database.
    pub owner_keys: Vec<TopicName>,
    /// The user's member keys and owner keys that the new database lacks. The old one may have lacked them too.
    pub missing_keys: Vec<MissingKeyView>,
    /// The files to which owner keys were saved, because the membership logs of their topics could not be read.
    pub owner_key_files: Vec<String>,
    /// The number of posts in the joined topics.
    pub posts: u64,
    /// The number of files that the new database has records of.
    pub files: usize,
    /// The number of attached files that stay in a separate folder, because the new database has no record of them.
    pub saved_files: usize,
    /// That separate folder.
    pub saved_files_folder: String,
    /// The last backup, which may have what is missing.
    pub last_backup: Option<BackupView>,
}

/// Replaces a damaged database by one with all that can still be read. If it finds no damage, it leaves
/// the database as it is and returns `None`. Either way, the database's files come back from the folder to which
/// they were moved while it was gone. The caller holds the profile's lock.
///
/// # Errors
/// [`Failure`]; then nothing was deleted.
pub async fn rescue(
    profile: &dyn ProfileFiles,
    salvager: &dyn Salvager,
) -> Result<Option<RescuedView>, Failure> {
    let keys = load_keys(profile.vault()?.as_ref()).await?;
    let me = profile.record_keys(&keys)?;
    let (mut salvage, events) = salvager.salvage(&keys.database_key).await?;
    let mut database = profile.stage_database();
    let (store, book) = database.open().await?;
    database.unlock(&keys.database_key);

    let groups = write_groups(book.as_ref(), me, &mut salvage).await?;
    write_book(book.as_ref(), &salvage, &groups).await?;
    let has_lost_events = write_events(store.as_ref(), events).await?;
    for author in &salvage.muted {
        store.mute(*author).await?;
    }
    store.forget_files(salvage.forgotten.clone()).await?;
    store.change_files(salvage.files.clone()).await?;
    // A node deletes the files that no post uses. Here the post may merely have been lost by the damage. So drop the
    // records of those files, which keeps them in the folder that is set aside, out of the node's reach.
    let unused = store.unused_file_records().await?.into_iter();
    let removals = unused.map(|record| (record.key, FileChange::Remove));
    store.change_files(removals.collect()).await?;
    let records = store.all_file_records(None).await?;
    let files = BTreeSet::from_iter(records.iter().map(|record| record.key.file));
    if !salvage.is_damaged && !has_lost_events {
        store.close().await?;
        salvager.take_back(&files)?;
        return Ok(None);
    }

    let mut view = RescuedView {
        missing_keys: missing_keys(book.as_ref(), me.person).await?,
        ..topics_view(&salvage, &groups)
    };
    for topic in book.list_joined().await? {
        view.posts += store.summary(topic.id, me.person).await?.posts;
    }
    store.close().await?;
    for (id, group) in &groups {
        if let Some(key) = &group.loose_owner_key {
            let file = salvager.save_owner_key(*id, &key.encode())?;
            view.owner_key_files.push(file);
        }
    }
    // Move the old database and all files aside, put the new database in place, and move back the files that it knows.
    let aside = salvager.set_aside(salvage.has_all_names)?;
    database.publish()?;
    Ok(Some(RescuedView {
        saved_files: salvager.take_back(&files)?,
        saved_files_folder: aside.files,
        damaged_database: aside.database,
        files: files.len(),
        last_backup: profile.last_backup(),
        ..view
    }))
}

/// The result of rescuing one private topic.
#[derive(Default)]
struct Group {
    /// The name that the founder gave the topic. `None` if the log's founding statement is lost.
    founded: Option<TopicName>,
    /// Whether its membership log was usable, and is in the new database.
    is_written: bool,
    /// Whether this device has access according to that log.
    is_in: bool,
    /// Whether the topic had been left or stopped before the damage.
    is_stopped: bool,
    has_owner_key: bool,
    /// An owner key whose membership log is lost. The database cannot store it alone, so it is saved to a file.
    loose_owner_key: Option<OwnerKey>,
}

/// Writes the membership log and the secrets of each private topic whose log is still usable.
async fn write_groups(
    book: &dyn TopicBook,
    me: Me,
    salvage: &mut Salvage,
) -> Result<BTreeMap<TopicId, Group>, Failure> {
    let mut groups = BTreeMap::new();
    for mut stored in std::mem::take(&mut salvage.groups) {
        let id = stored.group.local_id();
        let found = stored.clone();
        trim(&mut stored);
        salvage.is_damaged |= stored != found;
        let seed = random_secret().map_err(|error| Failure::from(&error))?;
        // Replay the log, to learn whether it is consistent and still gives this device access.
        let membership = Membership::stored(me, stored.clone(), &seed);
        let mut group = Group {
            founded: founded_name(&stored),
            is_stopped: Stopped::of(&stored.records).is_some(),
            ..Group::default()
        };
        let mut secrets = found.secrets.iter();
        let owner = secrets.find(|secret| secret.name == GroupSecretName::Owner);
        let owner = owner.and_then(|secret| OwnerSecret::new(*secret.bytes.expose()));
        match membership.filter(|_| group.founded.is_some()) {
            Some(membership) => {
                let shut_out = salvage.shut_out.iter().filter(|(topic, _)| *topic == id);
                // The rescued writes all arrive anew, so each one of a removed member would be undone as late.
                stored.records.remove(REMOVED_HERE.name());
                let records = stored.records.into_iter();
                let change = GroupChange {
                    statements: stored.statements,
                    learned: stored.secrets,
                    shut_out: shut_out.map(|(_, author)| *author).collect(),
                    records: records.map(|(name, value)| (name, Some(value))).collect(),
                    ..GroupChange::new(stored.group)
                };
                book.change_group(change).await?;
                (group.is_written, group.is_in) = (true, membership.is_in());
                group.has_owner_key = owner.is_some();
            }
            None => {
                group.loose_owner_key = owner.map(|secret| OwnerKey {
                    group: stored.group,
                    secret,
                    way_back: None,
                });
            }
        }
        groups.insert(id, group);
    }
    Ok(groups)
}

/// Cuts a membership log off before its first forged or damaged statement, and drops the secrets of later ones.
fn trim(stored: &mut StoredGroup) {
    let statements = stored.statements.iter();
    let genuine = statements.take_while(|event| (*event).clone().verify().is_ok());
    let ids = Vec::from_iter(genuine.map(|event| event.id()));
    stored.statements.truncate(ids.len());
    let group = stored.group;
    let has_statement =
        |name: GroupSecretName| name.statement(group).is_none_or(|id| ids.contains(&id));
    stored.secrets.retain(|secret| has_statement(secret.name));
}

/// Writes the joined topics, their names, the profile's records and the known peers.
async fn write_book(
    book: &dyn TopicBook,
    salvage: &Salvage,
    groups: &BTreeMap<TopicId, Group>,
) -> Result<(), Failure> {
    for (id, name) in &salvage.names {
        book.name_private(*id, name.clone()).await?;
    }
    let joined = salvage.joined.iter();
    let (private, public): (Vec<_>, Vec<_>) =
        joined.partition(|topic| topic.visibility == Visibility::Private);
    let mut kept = BTreeSet::new();
    for topic in private {
        book.name_private(topic.id, topic.name.clone()).await?;
        if groups.get(&topic.id).is_some_and(|group| group.is_written) {
            book.join(topic.clone()).await?;
            kept.insert(topic.id);
        }
    }
    // If the list of joined topics is damaged, also join each topic whose membership log gives this device access.
    for (id, name) in latest_names(salvage, groups) {
        let is_in = groups.get(&id).is_some_and(|it| it.is_in && !it.is_stopped);
        if !salvage.has_all_names && is_in && kept.insert(id) {
            let topic = JoinedTopic::private(id, name, UnixMs::default());
            book.join(topic).await?;
        }
    }
    // Do not join a public topic that has the name of a private topic which is no longer joined. Posts meant for the
    // private topic would go to the public one.
    let names = book.private_names().await?;
    let names = names.iter().chain(&salvage.remembered.names);
    let reserved = names.filter(|(id, _)| !kept.contains(id));
    let reserved = BTreeSet::from_iter(reserved.map(|(_, name)| name.current()));
    for topic in public {
        if !reserved.contains(&topic.name.current()) {
            book.join(topic.clone()).await?;
        }
    }
    let records = salvage.records.clone().into_iter();
    let records = records.map(|(name, value)| (name, Some(value)));
    book.change_records(records.collect()).await?;
    for (topic, known) in &salvage.peers {
        if let Some(at) = known.last_success {
            let contact = PeerContact::Reached(known.addresses.clone());
            book.record_contact(*topic, known.peer, contact, at).await?;
        }
    }
    Ok(())
}

/// Verifies the salvaged events and stores them. Returns whether any was unreadable or had a wrong signature.
async fn write_events(store: &dyn EventStore, mut events: SalvagedEvents) -> Result<bool, Failure> {
    let mut has_lost = false;
    loop {
        let reading = tokio::task::spawn_blocking(move || {
            let batch = events.next().map(|(topic, mut batch)| {
                // An erased event has lost its signature on purpose, so skip it instead of counting it as damage.
                batch.retain(|event| event.as_ref().is_none_or(|event| !event.is_erased()));
                let verified = batch.into_iter().map(|event| event?.verify().ok());
                (topic, Vec::from_iter(verified))
            });
            (events, batch)
        });
        let batch;
        (events, batch) = reading.await.map_err(Failure::unexpected)?;
        let Some((topic, batch)) = batch else {
            return Ok(has_lost);
        };
        has_lost |= batch.iter().any(Option::is_none);
        let genuine = batch.into_iter().flatten();
        let (lasting, ending): (Vec<_>, Vec<_>) =
            genuine.partition(|it| it.member().until.is_none());
        store.commit(topic, lasting, Origin::Peer).await?;
        if !ending.is_empty() {
            // These events have an expiry time. `commit` would drop those that have expired by the system clock, which
            // may be wrong. `transfer` keeps them, and `erase_ended` removes them once another machine's clock agrees.
            store.transfer(topic, topic, ending, false).await?;
        }
    }
}

/// The latest name of each private topic, except direct messages and the topic that syncs the user's devices.
fn latest_names(
    salvage: &Salvage,
    groups: &BTreeMap<TopicId, Group>,
) -> BTreeMap<TopicId, TopicName> {
    let founded = groups.iter();
    let founded = founded.filter_map(|(id, group)| Some((*id, group.founded.clone()?)));
    let private = salvage.joined.iter();
    let private = private.filter(|topic| topic.visibility == Visibility::Private);
    // Each source replaces the names of those before it.
    let mut names = BTreeMap::from_iter(founded);
    names.extend(salvage.remembered.names.clone());
    names.extend(salvage.names.clone());
    names.extend(private.map(|topic| (topic.id, topic.name.clone())));
    names.retain(|_, name| !name.is_of_devices() && name.invited_to_talk().is_none());
    names
}

/// Fills in the result's lists of private topics: those with access, those without, and those with an owner key.
fn topics_view(salvage: &Salvage, groups: &BTreeMap<TopicId, Group>) -> RescuedView {
    let mut view = RescuedView::default();
    let unknown = Group::default();
    for (id, name) in latest_names(salvage, groups) {
        let group = groups.get(&id).unwrap_or(&unknown);
        let may_be_joined = !salvage.has_all_names || salvage.joined.iter().any(|it| it.id == id);
        if group.has_owner_key {
            view.owner_keys.push(name.clone());
        }
        if may_be_joined && !group.is_stopped {
            if group.is_in {
                view.topics.push(name)
            } else {
                view.closed.push(name)
            }
        }
    }
    for names in [&mut view.topics, &mut view.closed, &mut view.owner_keys] {
        names.sort();
    }
    view
}
