//! Reads and changes what a profile knows about its person's devices, without a running node.
//!
//! A restore, a pairing, a backup and the rescue of a damaged database call this. The *devices' topic* is the private
//! topic through which the devices sync. A *full* device holds the key that controls that topic. So when a full device
//! is lost, the topic is *closed*: the remaining devices no longer trust it.
//!
//! Must never change the device record while a node runs, because the node relies on its own locks to order the
//! updates.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    AuthorId, DeviceId, PeerId, TopicId, UnixMs,
    roster::{Act, Statement},
    topic::GroupId,
};

use super::{check::Inventory, own_keys::OwnKeys};
use crate::{
    Failure,
    catalogue::problems::DeviceProblem,
    engine::Roster,
    ports::{GroupSecretName, TopicBook, founded_name},
    use_cases::devices::known_devices::{Record, Removal, Status, devices_topics},
    views::{DeviceKind, KeyKind, Loss, MissingKeyView},
};

/// The names that the profile knows for its person's devices.
pub(crate) async fn device_names(
    book: &dyn TopicBook,
) -> Result<BTreeMap<DeviceId, String>, Failure> {
    Ok(Record::load(book).await?.names)
}

/// The endpoints of this person's removed devices.
pub(crate) async fn removed_endpoints(book: &dyn TopicBook) -> Result<BTreeSet<PeerId>, Failure> {
    let removals = Record::load(book).await?.removed.into_values();
    Ok(removals.map(|removal| removal.endpoint).collect())
}

/// Records the devices that the user named as lost when restoring a profile.
///
/// A theft closes the devices' topic at once. If a wiped device was a full one, the node closes it before it gives any
/// device access or a key.
pub(crate) async fn record_lost(
    book: &dyn TopicBook,
    person: AuthorId,
    lost: &[(DeviceId, PeerId)],
    loss: Loss,
    now: UnixMs,
) -> Result<(), Failure> {
    let inventory = Inventory::take(book, person).await?;
    let recorded = Record::update(book, |record| {
        if lost.is_empty() {
            // The device that has `reported` a loss replaces the keys that the lost device held. No device is lost now,
            // so the one that made the backup still does that work, and this copy must not repeat it.
            let thefts = Vec::from_iter(record.reported_thefts().map(|(stolen, _)| (stolen, None)));
            record.thefts_elsewhere.extend(thefts);
            record.reported.clear();
        }
        for &(device, endpoint) in lost {
            let removal = Removal {
                endpoint,
                at: now,
                loss: Some(loss),
            };
            record.remove(device, removal);
            record.reported.insert(device);
            if !loss.is_wiped {
                inventory.begin_check(record, device);
            }
        }
    });
    recorded.await.map(drop)
}

/// Refuses to pair into a devices' topic that is not safe from a device which this one has removed.
///
/// That is so if the removed device still has access to the topic, or was a full device there and so has its key.
/// After a theft it is so for every topic from before the report, because the user may have removed the wrong device.
pub(crate) async fn check_devices_topic(
    book: &dyn TopicBook,
    roster: &Roster,
) -> Result<(), Failure> {
    let record = Record::load(book).await?;
    let id = id_of(roster)?;
    for (device, removal) in &record.removed {
        let mut places = roster.state.places.iter();
        if places.any(|place| place.device == *device)
            || record.kind(id, *device) == Some(DeviceKind::Full)
        {
            let peer_id = removal.endpoint;
            return Err(DeviceProblem::RemovedDeviceThere { peer_id }.into());
        }
    }
    let is_closed = record.status(id) == Status::Closed;
    let founded_at = statements(roster)
        .next()
        .and_then(|it| roster.written_at.get(&it.id()));
    let is_older = |stolen: DeviceId| {
        let reported_at = record.thefts[&stolen].reported_at;
        record.current != Some(id)
            && founded_at.map(|at| at.secs()) <= reported_at.map(UnixMs::secs)
    };
    if record
        .checked_thefts()
        .any(|(stolen, _)| is_closed || is_older(stolen))
    {
        return Err(DeviceProblem::SyncOlderThanTheft.into());
    }
    Ok(())
}

/// Switches to the devices' topic of the device with which this one has just paired, and closes all others.
pub(crate) async fn change_devices_topic(
    book: &dyn TopicBook,
    roster: &Roster,
    now: UnixMs,
) -> Result<(), Failure> {
    let id = id_of(roster)?;
    let joined = devices_topics(book).await?;
    let changed = Record::update(book, |record| {
        // Give every joined devices' topic a record, so that `switch_to` closes it.
        for topic in joined {
            record.topic_mut(topic.id);
        }
        record.switch_to(id);
        record.paired_at = Some(now);
        let topic = record.topic_mut(id);
        // A removed device of unknown kind counts as a lost full one, and would close the topic. The other device kept
        // the topic open after these removals, so record that the removed devices were limited ones.
        for statement in statements(roster) {
            if let Act::RemoveDevice(device) = statement.act() {
                topic.see(*device, DeviceKind::Limited);
            }
        }
    });
    changed.await.map(drop)
}

/// Lists the member keys and owner keys of this person that the profile lacks, for joined private topics.
///
/// The owner key of a direct message is not listed, because nobody needs it.
pub(crate) async fn missing_keys(
    book: &dyn TopicBook,
    person: AuthorId,
) -> Result<Vec<MissingKeyView>, Failure> {
    let mut groups = book.groups().await?;
    let mut missing = Vec::new();
    for topic in book.list_joined().await? {
        let at = groups
            .iter()
            .position(|group| group.group.local_id() == topic.id);
        let Some(at) = at.filter(|_| !topic.name.is_of_devices()) else {
            continue;
        };
        let group = groups.swap_remove(at);
        let held: BTreeSet<GroupSecretName> =
            group.secrets.iter().map(|secret| secret.name).collect();
        let is_talk = founded_name(&group).is_some_and(|name| name.invited_to_talk().is_some());
        let Some(roster) = Roster::stored(group, UnixMs::default()) else {
            continue;
        };
        let own = OwnKeys::of(&roster, person);
        // One usable member key is enough to add devices, so a member key is missing only if the profile holds none.
        let usable = own.keys.iter().filter(|(_, key)| key.is_usable());
        let usable: BTreeSet<_> = usable.map(|(id, _)| GroupSecretName::Member(*id)).collect();
        let lacks_member = !usable.is_empty() && usable.is_disjoint(&held);
        let lacks_owner = !is_talk && own.is_owner() && !held.contains(&GroupSecretName::Owner);
        for (key, lacks) in [
            (KeyKind::Member, lacks_member),
            (KeyKind::Owner, lacks_owner),
        ] {
            if lacks {
                let topic = topic.name.clone();
                missing.push(MissingKeyView { topic, key });
            }
        }
    }
    Ok(missing)
}

fn statements(roster: &Roster) -> impl Iterator<Item = &Statement> {
    roster.log.iter().flat_map(|log| log.statements())
}

/// Derives the topic's id from the first statement of its membership log.
fn id_of(roster: &Roster) -> Result<TopicId, Failure> {
    let found = statements(roster).next();
    let found = found.ok_or_else(|| Failure::unexpected("the devices' topic has no log"))?;
    Ok(GroupId(found.id().0).local_id())
}
