//! The port to a profile as a whole: the folder with one device's database, its files and the record of its keys.
//!
//! A backup, a restore, a pairing, a rescue and an erasure use it, because they must copy, replace or delete these
//! parts together, mostly while no node runs. A replacement is first built beside the profile as a *staged* database,
//! and *published*, which means moved into place, in one last step. The adapter is in `wiring`.
//!
//! The secret keys are in a *vault*: the system's keyring, or an encrypted file. The *record of the keys* is a file
//! that says which vault that is, and has the public keys.

use std::{
    collections::{BTreeMap, BTreeSet},
    io::{self, Read, Write},
    sync::Arc,
};

use async_trait::async_trait;
use kukuri_domain::{AuthorId, DeviceId, FileId, PeerId, TopicId};
use kukuri_protocol::json::record_key;
use kukuri_protocol::membership::Me;
use serde::{Deserialize, Serialize};

use crate::{
    catalogue::failure::Failure,
    ports::{
        BackupGroup, EventStore, FileRecord, FileUse, FileUseQuery, RecordKey, SecretBytes,
        SecretVault, TopicBook, UsedBy,
    },
    use_cases::{account::keys::ProfileKeys, maintenance::operations::Progress},
    views::BackupView,
};

/// The quotas that the user has set: the keys of the configuration, each with its value as text.
pub type Quotas = std::collections::BTreeMap<String, String>;

/// The record in which a [snapshot](ProfileFiles::snapshot) has them. Without it the defaults hold, which remove
/// nothing of private topics.
pub const QUOTAS: RecordKey<Quotas> = record_key("backup/quotas").expendable();

/// The folder of a profile, whose node may or may not run. Whoever changes it holds its lock.
#[async_trait]
pub trait ProfileFiles: Send + Sync {
    /// The profile's name.
    fn name(&self) -> String;

    /// The path of its folder, for messages to the user.
    fn folder(&self) -> String;

    /// What the folder holds.
    ///
    /// # Errors
    /// If the record of the keys cannot be read.
    fn state(&self) -> Result<ProfileState, Failure>;

    /// Whether the database is absent, or holds nothing that a user made.
    ///
    /// # Errors
    /// If the database cannot be read.
    async fn is_unused(&self) -> Result<bool, Failure>;

    /// The vault of a profile that has keys.
    ///
    /// # Errors
    /// [`Code::NoIdentity`](crate::Code::NoIdentity) if it has none.
    fn vault(&self) -> Result<Arc<dyn SecretVault>, Failure>;

    /// Chooses the vault of an unused profile. A second call returns the same one.
    ///
    /// # Errors
    /// If there is no keyring and the user wants no file instead.
    async fn choose_vault(&self) -> Result<Arc<dyn SecretVault>, Failure>;

    /// The public key of an author's or a device's secret key.
    ///
    /// # Errors
    /// If the secret is no valid key, which is so for one value in about 2^128.
    fn public_key(&self, secret: &SecretBytes) -> Result<[u8; 32], Failure>;

    /// Records and returns the public halves of the keys in the chosen vault.
    ///
    /// # Errors
    /// If the folder cannot be written.
    fn record_keys(&self, keys: &ProfileKeys) -> Result<Me, Failure>;

    /// Records the last backup. A failure is only logged, because the backup exists anyway.
    fn record_backup(&self, backup: &BackupView);

    /// The backup that was recorded last.
    fn last_backup(&self) -> Option<BackupView>;

    /// Records which keys the last backup holds.
    ///
    /// # Errors
    /// If the folder cannot be written.
    fn record_saved_keys(&self, saved: &SavedKeys) -> Result<(), Failure>;

    /// Sets those of a backup's quotas that the profile's configuration does not set yet.
    ///
    /// # Errors
    /// If the configuration cannot be read or written.
    fn adopt_quotas(&self, quotas: &Quotas) -> Result<(), Failure>;

    /// Which keys the last backup holds, as recorded. `None` if no backup was made, or only by an older version.
    fn saved_keys(&self) -> Option<SavedKeys>;

    /// Copies the database as of this moment, also while a node writes to it. Blocks.
    ///
    /// `key` decrypts the secrets of private topics, and `author` is the user's account.
    ///
    /// # Errors
    /// If the disk fails, or `progress` is cancelled.
    fn snapshot(
        &self,
        key: &SecretBytes,
        author: AuthorId,
        progress: &Progress,
    ) -> Result<Snapshot, Failure>;

    /// Opens a completely downloaded file, without verifying its hash. Blocks.
    ///
    /// Returns `None` if the file cannot be opened, or has the wrong length.
    fn open_file(&self, file: FileId) -> Option<Box<dyn Read + Send>>;

    /// Begins a database that will replace the profile's.
    fn stage_database(&self) -> Box<dyn StagedDatabase>;

    /// Begins a database that is only read, and never published. It changes nothing in the profile, and needs neither
    /// its lock nor that it exists.
    ///
    /// # Errors
    /// If the disk fails.
    fn stage_scratch_database(&self) -> Result<Box<dyn StagedDatabase>, Failure>;

    /// Opens the database for writing, and creates it if it is absent. No node runs. The caller closes
    /// the store.
    ///
    /// # Errors
    /// If the disk fails.
    async fn open_database(
        &self,
        key: &SecretBytes,
    ) -> Result<(Arc<dyn EventStore>, Arc<dyn TopicBook>), Failure>;

    /// Opens the stored topics and memberships for reading, also while a node writes to them.
    ///
    /// Without the database `key`, the secrets of private topics cannot be read.
    ///
    /// # Errors
    /// If there is no database, or no node of this version has migrated it yet.
    async fn read_book(&self, key: Option<&SecretBytes>) -> Result<Arc<dyn TopicBook>, Failure>;

    /// Opens the stored events for reading, also while a node writes to them. The caller closes the store.
    ///
    /// # Errors
    /// Those of [`read_book`](Self::read_book).
    async fn read_store(&self) -> Result<Arc<dyn EventStore>, Failure>;

    /// Reads the records of all files, also while a node writes to them.
    ///
    /// # Errors
    /// Those of [`read_book`](Self::read_book).
    async fn file_records(&self) -> Result<Vec<FileRecord>, Failure>;

    /// Builds a [`FileCensus`] from the database, also while a node writes to it.
    ///
    /// # Errors
    /// Those of [`read_book`](Self::read_book).
    async fn file_census(&self, author: AuthorId) -> Result<FileCensus, Failure>;

    /// The vault outside the folder that holds the profile's secrets, if there is one.
    ///
    /// # Errors
    /// If the record of the keys cannot be read.
    fn keyring(&self) -> Result<Option<Arc<dyn SecretVault>>, Failure>;

    /// The keyring in which an interrupted move of the keys to another vault may have left a copy of the secrets.
    fn former_keyring(&self) -> Option<Arc<dyn SecretVault>>;

    /// Whether kukuri has made a profile here, or has begun to.
    ///
    /// A foreign file that merely has the name of a vault's file does not count as a profile.
    ///
    /// # Errors
    /// If the record of the keys cannot be read.
    async fn exists(&self) -> Result<bool, Failure>;

    /// Moves the database and the keys of an [unused](Self::is_unused) profile into a new folder.
    ///
    /// It also signs the profile's browsers out, so the profile is new afterwards. Returns the folder's path, for
    /// messages.
    ///
    /// # Errors
    /// If a file cannot be moved; a second call finishes the work.
    fn set_aside(&self) -> Result<String, Failure>;

    /// Deletes the files that kukuri made, the record of the keys last. Returns the paths of the other
    /// files in the profile's folders.
    ///
    /// # Errors
    /// If a file cannot be deleted; then the profile still [`exists`](Self::exists).
    async fn delete(&self) -> Result<Vec<String>, Failure>;
}

/// What the folder of a profile holds.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ProfileState {
    /// Whether it has a database.
    pub has_database: bool,
    /// The account in the record of the keys. `None` if there is no such record.
    pub author: Option<AuthorId>,
    /// The device in the record of the keys.
    pub device: Option<DeviceId>,
    /// Its endpoint.
    pub endpoint: Option<PeerId>,
    /// Whether it has the encrypted key file of an early version, which kept no record of the keys.
    pub has_old_vault: bool,
}

/// Which keys of private topics the last backup of this device holds. It contains no secret.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedKeys {
    /// The names of the saved keys, by topic.
    pub keys: BTreeMap<TopicId, BTreeSet<String>>,
    /// Whether the user has said since that they want no backup.
    pub is_declined: bool,
}

/// A copy of a database, without the secrets of its private topics.
pub struct Snapshot {
    /// The copy.
    pub database: Box<dyn Read + Send>,
    /// Its size.
    pub bytes: u64,
    /// The secrets that were taken out.
    pub groups: Vec<BackupGroup>,
    /// The records of files in the copy.
    pub files: Vec<FileRecord>,
    /// Where the user's own events in the copy refer to a file.
    pub own_uses: Vec<FileUse>,
}

/// A snapshot of the file records in a database, from which a backup or a restore chooses its files.
#[derive(Debug)]
pub struct FileCensus {
    /// The records of all files.
    pub records: Vec<FileRecord>,
    /// Where the user's own events refer to a file, except in disappearing messages.
    pub own_uses: Vec<FileUse>,
    /// The files that are still needed, because an event other than a disappearing message refers to them.
    ///
    /// This leaves out the files of deleted posts, those that the user told kukuri to forget, and those of overwritten
    /// key-value entries unless the user chose to keep them.
    pub named: BTreeSet<FileId>,
    /// Those of `named` that belong to a post or a current value. This leaves out the photos of people and topics,
    /// which stay named after they were replaced.
    pub attached: BTreeSet<FileId>,
    /// The private topics, joined or left.
    pub private: BTreeSet<TopicId>,
}

impl FileCensus {
    /// Reads the census from a database. `author` is the user's account.
    ///
    /// # Errors
    /// If it cannot be read.
    pub async fn of(
        store: &dyn EventStore,
        book: &dyn TopicBook,
        author: AuthorId,
    ) -> Result<Self, Failure> {
        let records = store.all_file_records(None).await?;
        let mut uses = store.file_uses(FileUseQuery::ALL).await?;
        uses.retain(|one| !one.is_disappearing);
        let forgotten = store.forgotten_files(None).await?;
        let forgotten = BTreeSet::from_iter(forgotten.iter().map(|one| one.file.hash().0));
        let kept = records.iter().filter(|record| record.is_kept);
        let kept = BTreeSet::from_iter(kept.map(|record| record.key));
        let mut named = BTreeSet::new();
        let mut attached = BTreeSet::new();
        for one in &uses {
            let counts = !one.is_overwritten || kept.contains(&one.key);
            if counts && !forgotten.contains(&one.key.file.hash().0) {
                named.insert(one.key.file);
                attached.extend((one.by != UsedBy::Photo).then_some(one.key.file));
            }
        }
        uses.retain(|one| one.author == author);
        let private = book.private_names().await?;
        Ok(Self {
            records,
            own_uses: uses,
            named,
            attached,
            private: private.into_iter().map(|(topic, _)| topic).collect(),
        })
    }
}

/// A database that the profile does not use yet. It is empty, unless a [`Snapshot`] is written into it.
/// Dropping it before `publish` deletes it and its files.
#[async_trait]
pub trait StagedDatabase: Write + Send + Sync {
    /// Flushes a snapshot that was written into this database to the disk, and migrates it to the present schema.
    /// Blocks.
    ///
    /// # Errors
    /// If the disk fails, or a newer version made the snapshot.
    fn finish_snapshot(&mut self) -> Result<(), Failure>;

    /// Where the files that belong to it are written.
    fn files(&self) -> Box<dyn StagedFiles>;

    /// Opens it.
    ///
    /// # Errors
    /// If the disk fails.
    async fn open(&mut self) -> Result<(Arc<dyn EventStore>, Arc<dyn TopicBook>), Failure>;

    /// Gives the open database the key that seals the secrets of private topics.
    fn unlock(&self, key: &SecretBytes);

    /// Makes the closed database and its files the profile's, and deletes the files that the profile had.
    ///
    /// # Errors
    /// If the disk fails.
    fn publish(self: Box<Self>) -> Result<(), Failure>;
}

/// The files of a [`StagedDatabase`]. Its methods block.
pub trait StagedFiles: Send + Sync {
    /// Creates a file. Flushing the writer makes it durable on the disk.
    ///
    /// # Errors
    /// If the disk fails.
    fn create(&self, file: FileId) -> io::Result<Box<dyn Write + Send>>;

    /// Deletes a file that `create` made. Its writer must have been dropped.
    ///
    /// # Errors
    /// If the disk fails.
    fn remove(&self, file: FileId) -> io::Result<()>;
}
