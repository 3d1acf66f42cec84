//! Finds the private topics whose keys are in no backup of this device, so that the user can be warned.
//!
//! These keys are the user's *member keys*, which give their devices access to a topic, and the *owner keys* of the
//! topics that they founded. Each backup records the names of the keys that it holds (`SavedKeys`), and those are
//! compared with the profile's. A restored device counts as having made no backup, because the passphrase and the
//! folder of the backup that it came from may be lost or stolen.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{DeviceId, TopicId, TopicName};

use super::AutoBackups;
use crate::{
    Failure,
    catalogue::problems::BackupProblem,
    ports::{BackupContents, GroupSecretName, TopicBook, founded_name},
    use_cases::{
        account::profile::SavedKeys,
        devices::known_devices::{Record, Status},
    },
    views::DeviceKind,
};

/// The name of an owner key among the [`SavedKeys`].
const OWNER_KEY: &str = "owner";

/// A private topic with a key that the last backup lacks.
struct Unsaved {
    topic: TopicName,
    /// Whether no other device has that key.
    is_only_here: bool,
}

impl AutoBackups {
    /// Lists the private topics with a key that is neither in a backup nor on another device.
    ///
    /// The list is empty if the user wants no backup, and while automatic backups are on, which have warnings of their
    /// own.
    ///
    /// # Errors
    /// If the database or the settings cannot be read.
    pub async fn list_unsaved(&self) -> Result<Vec<TopicName>, Failure> {
        if self.folders.settings()?.is_some() || self.is_declined() {
            return Ok(Vec::new());
        }
        let unsaved = self.find_unsaved().await?.into_iter();
        Ok(unsaved
            .filter(|it| it.is_only_here)
            .map(|it| it.topic)
            .collect())
    }

    /// Whether the last backup has all keys of this device. `None` if the user wants no backup, or there is neither
    /// a backup nor a key.
    ///
    /// # Errors
    /// If the database cannot be read.
    pub async fn has_all_keys(&self) -> Result<Option<bool>, Failure> {
        if self.is_declined() {
            return Ok(None);
        }
        let has_all = self.find_unsaved().await?.is_empty();
        let has_backup = self
            .profile
            .saved_keys()
            .is_some_and(|it| !it.keys.is_empty());
        Ok((has_backup || !has_all).then_some(has_all))
    }

    /// Ends the warnings of a missing backup, until the user makes one.
    ///
    /// # Errors
    /// If the profile's folder cannot be written.
    pub fn decline(&self) -> Result<(), Failure> {
        if !self.profile.state()?.has_database {
            let profile = self.profile.name();
            return Err(BackupProblem::NothingToBackUp { profile }.into());
        }
        self.profile.record_saved_keys(&SavedKeys {
            is_declined: true,
            ..self.profile.saved_keys().unwrap_or_default()
        })
    }

    /// Whether the user wants no backup.
    pub fn is_declined(&self) -> bool {
        self.profile.saved_keys().is_some_and(|it| it.is_declined)
    }

    async fn find_unsaved(&self) -> Result<Vec<Unsaved>, Failure> {
        let state = self.profile.state()?;
        if !state.has_database {
            return Ok(Vec::new());
        }
        let book = self.profile.read_book(None).await?;
        let saved = self.profile.saved_keys();
        let last_made_at = self.profile.last_backup().map(|backup| backup.made_at);
        let is_paired = has_other_full_device(&Record::load(book.as_ref()).await?, state.device);
        let mut unsaved = Vec::new();
        for topic in book.list_joined().await? {
            let mut keys = names_of_keys(book.secret_names(topic.id).await?);
            match &saved {
                Some(saved) => keys.retain(|key| !saved.has(topic.id, key)),
                // Older versions recorded only the time of the last backup. If the topic was joined before it, that
                // backup has the owner key and one member key. Any further member key came later.
                None if Some(topic.joined_at) <= last_made_at => {
                    keys.remove(OWNER_KEY);
                    keys.pop_first();
                }
                None => {}
            }
            if keys.contains(OWNER_KEY) && is_talk(book.as_ref(), topic.id).await? {
                keys.remove(OWNER_KEY);
            }
            if !keys.is_empty() && !topic.name.is_of_devices() {
                unsaved.push(Unsaved {
                    topic: topic.name,
                    // A paired full device has a copy of the member keys, but owner keys are never synced.
                    is_only_here: !is_paired || keys.contains(OWNER_KEY),
                });
            }
        }
        Ok(unsaved)
    }
}

impl SavedKeys {
    /// The keys that a backup holds.
    pub(super) fn of(contents: &BackupContents) -> Self {
        let mut keys = BTreeMap::new();
        for group in &contents.groups {
            let names = group.secrets.iter().map(|secret| secret.name);
            keys.insert(group.group.local_id(), names_of_keys(names.collect()));
        }
        Self {
            keys,
            is_declined: false,
        }
    }

    fn has(&self, topic: TopicId, key: &str) -> bool {
        self.keys.get(&topic).is_some_and(|keys| keys.contains(key))
    }
}

/// Names the owner key and the member keys among a topic's secrets.
///
/// Returns an empty set until the device was admitted and has received a secret with which the topic is encrypted (an
/// epoch's secret), since a member key is of no use before that. With the owner key, a device admits itself.
fn names_of_keys(secrets: Vec<GroupSecretName>) -> BTreeSet<String> {
    if !secrets
        .iter()
        .any(|name| matches!(name, GroupSecretName::Epoch(_) | GroupSecretName::Owner))
    {
        return BTreeSet::new();
    }
    let keys = secrets.into_iter().filter_map(|name| match name {
        GroupSecretName::Owner => Some(OWNER_KEY.to_owned()),
        GroupSecretName::Member(key) => Some(key.to_string()),
        GroupSecretName::Epoch(_) | GroupSecretName::Ticket(_) => None,
    });
    keys.collect()
}

/// Whether the topic is a direct message, whose owner key nobody needs.
async fn is_talk(book: &dyn TopicBook, topic: TopicId) -> Result<bool, Failure> {
    let name = book.group(topic).await?.as_ref().and_then(founded_name);
    Ok(name.is_some_and(|name| name.invited_to_talk().is_some()))
}

/// Whether this device syncs with another full device, which is one that gets copies of all the user's member keys.
fn has_other_full_device(record: &Record, me: Option<DeviceId>) -> bool {
    let Some(id) = record
        .current
        .filter(|id| record.status(*id) == Status::Open)
    else {
        return false;
    };
    let mut paired = record
        .topics
        .get(&id)
        .into_iter()
        .flat_map(|topic| &topic.paired);
    paired.any(|device| Some(*device) != me && record.kind(id, *device) == Some(DeviceKind::Full))
}
