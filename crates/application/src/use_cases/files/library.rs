//! The files that this device has: their records in the database (`index`), and their bytes on the disk (`store`).
//!
//! It works with or without a running node. A file has one record for each topic through which it was obtained, but its
//! bytes are stored once. A *part* is an unfinished download. An *own* file is one that the user has posted. A
//! *forgotten* file is one that the user has removed for good, and is not fetched again.
//!
//! Bytes are added before their record and removed after it, so a crash leaves at most bytes without a record. Must
//! never remove bytes that a record of any topic still needs.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::PathBuf,
    sync::Arc,
};

use bytes::Bytes;
use kukuri_domain::{
    FileId, PeerId, TopicId, UnixMs,
    file::{FileHash, MediaKind, MediaType, Outline, PieceSet, with_ending},
    limits::PICTURE_BYTES_MAX,
};
use kukuri_protocol::safeguard::Safeguard;
use tokio::sync::{OnceCell, RwLock, Semaphore};

use super::{
    FileServices, FileSettings,
    authors::Authors,
    inventory::{self, Inventory},
    lock,
    photos::NO_TOPIC,
    room::{Need, Room},
};
use crate::{
    Failure,
    catalogue::problems::AttachmentProblem,
    engine::reserve::DiskReserve,
    ports::{
        Clock, EventStore, FileChange, FileError, FileKey, FileRecord, FileStatus, FileStore,
        FileUseQuery, ForgottenFile, NoPicture, Pictures, PreviewSize, StagedFile, TopicBook,
        Treatment,
    },
    use_cases::maintenance::backup::BackedUpFiles,
    views::{Availability, FileState, FileUsage},
};

/// The precision of a file's time of last use. A finer one would cost a database write for each view.
const USE_RESOLUTION_MS: u64 = 60 * 60 * 1_000;

/// The most pictures that are read and decoded at the same time.
const DECODES_MAX: usize = 2;

pub(crate) struct Library {
    pub(super) index: Arc<dyn EventStore>,
    pub(super) book: Arc<dyn TopicBook>,
    pub(crate) store: Arc<dyn FileStore>,
    pub(crate) pictures: Arc<dyn Pictures>,
    pub(super) clock: Arc<dyn Clock>,
    pub(super) settings: FileSettings,
    /// Keeps track of the disk space that files take, within their quota.
    pub(super) room: Room,
    /// Caches who is still a member of each private topic, which affects the order of eviction.
    authors: Authors,
    /// The automatic backups of a running node.
    pub(super) backup: Option<BackedUpFiles>,
    /// The evicted files that the user has asked for again since the node started.
    ///
    /// Asking overwrites the status `Evicted` in the record. But `backed_up` must know that the file was once here for
    /// that topic before it restores the file from the backup.
    pub(super) wanted_again: std::sync::Mutex<BTreeSet<FileKey>>,
    pub(super) disk_reserve: DiskReserve,
    /// Keeps the removal of files from interleaving with their addition.
    ///
    /// It is held for reading while bytes and their record are added, and for writing while they are removed.
    pub(super) gate: RwLock<()>,
    decoding: Semaphore,
    /// Set once `recover` has succeeded.
    recovered: OnceCell<()>,
}

/// The result of a search for files that no event names.
pub(super) struct Sweep {
    pub(super) removed: Vec<FileKey>,
    /// Whether one of the user's own files is unused but still in its grace period, so that another sweep is needed.
    pub(super) is_waiting: bool,
}

impl Library {
    pub(crate) fn new(
        index: Arc<dyn EventStore>,
        book: Arc<dyn TopicBook>,
        clock: Arc<dyn Clock>,
        services: FileServices,
        backup: Option<BackedUpFiles>,
    ) -> Self {
        let disk_reserve = services.reserve();
        let FileServices {
            store,
            pictures,
            settings,
            ..
        } = services;
        Self {
            index,
            book,
            store,
            pictures,
            clock,
            settings,
            room: Room::default(),
            authors: Authors::default(),
            backup,
            wanted_again: Default::default(),
            disk_reserve,
            gate: RwLock::default(),
            decoding: Semaphore::new(DECODES_MAX),
            recovered: OnceCell::new(),
        }
    }

    /// Returns how much this device has of each file, according to the records.
    pub(crate) async fn availability(
        &self,
        keys: &[FileKey],
    ) -> Result<Vec<Availability>, Failure> {
        if keys.is_empty() {
            return Ok(Vec::new());
        }
        let records = self.index.file_records(keys.to_vec()).await?;
        let records = BTreeMap::from_iter(records.iter().map(|record| (record.key, record)));
        // A forgotten file has no record.
        let unknown = keys.iter().filter(|key| !records.contains_key(key));
        let forgotten = self
            .forgotten_among(&Vec::from_iter(unknown.copied()))
            .await?;
        let claims = self.claims().await?;
        let now = self.now();
        let of = |key: &FileKey| match records.get(key) {
            Some(record) => Availability {
                unconfirmed_since: (record.holders.iter())
                    .filter_map(|holder| claims.unconfirmed_since(record, *holder, now))
                    .min(),
                ..Availability::from(*record)
            },
            None if forgotten.contains(&key.file.hash()) => Availability {
                state: FileState::Forgotten,
                ..Availability::default()
            },
            None => Availability::default(),
        };
        Ok(keys.iter().map(of).collect())
    }

    pub(crate) async fn usage(&self) -> Result<FileUsage, Failure> {
        let free_bytes = self.store.free_bytes().await;
        Ok(self.inventory().await?.usage(&self.settings, free_bytes))
    }

    pub(super) async fn inventory(&self) -> Result<Inventory, Failure> {
        let preview_bytes = self.store.preview_bytes().await?;
        Inventory::read(
            self.index.as_ref(),
            self.book.as_ref(),
            &self.authors,
            preview_bytes,
        )
        .await
    }

    pub(super) async fn private_topics(&self) -> Result<BTreeSet<TopicId>, Failure> {
        inventory::private_topics(self.book.as_ref()).await
    }

    /// Marks a file for download because the user asks for it. With `is_kept`, the file is also exempt from eviction.
    pub(crate) async fn want(&self, key: FileKey, is_kept: bool) -> Result<(), Failure> {
        let _adding = self.gate.read().await;
        if !self.forgotten_among(&[key]).await?.is_empty() {
            return Err(AttachmentProblem::FileForgotten.into());
        }
        let record = self.record(key).await?;
        if record.is_some_and(|record| record.status == FileStatus::Evicted) {
            lock(&self.wanted_again).insert(key);
        }
        let changes = [
            Some(FileChange::Want(self.now())),
            is_kept.then_some(FileChange::Keep(true)),
        ];
        self.change(
            changes
                .into_iter()
                .flatten()
                .map(|change| (key, change))
                .collect(),
        )
        .await
    }

    /// Removes files, each given with its name, and blocks them from being fetched again.
    ///
    /// Returns the keys of the records that were removed.
    pub(crate) async fn forget(
        &self,
        files: Vec<(FileId, String)>,
    ) -> Result<Vec<FileKey>, Failure> {
        let _removing = self.gate.write().await;
        let at = self.now();
        let mut keys = Vec::new();
        for (file, _) in &files {
            let records = self.index.all_file_records(Some(file.hash())).await?;
            keys.extend(records.iter().map(|record| record.key));
        }
        // Remove the files before marking them as forgotten, so that a crash never leaves a forgotten file that is
        // still served.
        self.discard(&keys, FileChange::Remove).await?;
        let files = files
            .into_iter()
            .map(|(file, name)| ForgottenFile { file, name, at });
        self.index.forget_files(files.collect()).await?;
        Ok(keys)
    }

    /// Removes the files of a topic that no event names, after the user has deleted something there.
    pub(crate) async fn release(&self, topic: TopicId) -> Result<Vec<FileKey>, Failure> {
        let grace_ms = |key: FileKey| (key.topic == topic).then_some(0);
        let removed = self.remove_unused(grace_ms).await?.removed;
        if !removed.is_empty() {
            self.tidy_claims(&self.index.all_file_records(None).await?)
                .await?;
        }
        Ok(removed)
    }

    /// Removes the files that no event names.
    ///
    /// Other people's files are removed at once. One of the user's own files first stays for the grace period that
    /// `grace_ms` returns for it, and for good if that is `None`.
    pub(super) async fn remove_unused(
        &self,
        grace_ms: impl Fn(FileKey) -> Option<u64>,
    ) -> Result<Sweep, Failure> {
        let now = self.now();
        let mut due = Vec::new();
        let mut noticed = Vec::new();
        let mut is_waiting = false;
        for FileRecord {
            key,
            is_own,
            unused_since,
            ..
        } in self.index.unused_file_records().await?
        {
            match (grace_ms(key), unused_since) {
                // No event refers to the local copy of the user's profile photo, nor to a file that is just being
                // posted, but both are needed.
                _ if key.topic == NO_TOPIC || self.room.is_pinned(&key) => {}
                (grace, _) if !is_own || grace == Some(0) => due.push(key),
                (None, _) => {}
                (Some(grace), Some(since)) if now.0.abs_diff(since.0) >= grace => due.push(key),
                (Some(_), Some(_)) => is_waiting = true,
                // This sweep is the first to find the file unused, so its grace period starts now.
                (Some(_), None) => noticed.push((key, FileChange::Unused(Some(now)))),
            }
        }
        is_waiting |= !noticed.is_empty();
        self.change(noticed).await?;
        let mut removed = Vec::new();
        // The safeguard is always on, except in simulations that test what happens without it.
        if !due.is_empty() && Safeguard::RemoveUnusedFiles.is_on() {
            let _removing = self.gate.write().await;
            for key in due {
                // Check again under the lock, because the user may have posted the file meanwhile.
                if !self.room.is_pinned(&key)
                    && self
                        .index
                        .file_uses(FileUseQuery::Of(key))
                        .await?
                        .is_empty()
                {
                    removed.push(key);
                }
            }
            self.discard(&removed, FileChange::Remove).await?;
        }
        Ok(Sweep {
            removed,
            is_waiting,
        })
    }

    /// Verifies a file that this device has for the key's topic, and returns its path.
    pub(crate) async fn locate(&self, key: FileKey) -> Result<PathBuf, Failure> {
        self.touch(key).await?;
        self.verify(key.file).await
    }

    /// Detects the type of a stored file from its first bytes.
    pub(crate) async fn media_type(&self, file: FileId) -> Result<MediaType, Failure> {
        Ok(MediaType::sniff(&self.store.read_piece(file, 0).await?))
    }

    /// Makes a copy of a file for another program to open, and returns its path. Refuses types that may be harmful.
    pub(crate) async fn copy_for_opening(
        &self,
        key: FileKey,
        name: &str,
    ) -> Result<PathBuf, Failure> {
        self.locate(key).await?;
        let media = self.media_type(key.file).await?;
        if media.kind() == MediaKind::Other {
            return Err(AttachmentProblem::NotOpened {
                name: name.to_owned(),
            }
            .into());
        }
        self.disk_reserve.check(key.file.size()).await?;
        Ok(self
            .store
            .copy_for_opening(key.file, &with_ending(name, media.ending))
            .await?)
    }

    /// Returns the path of a picture's preview, and makes it if needed.
    ///
    /// The node encodes the preview itself, so that no screen decodes a stranger's bytes.
    pub(crate) async fn preview(
        &self,
        key: FileKey,
        size: PreviewSize,
    ) -> Result<PathBuf, Failure> {
        self.touch(key).await?;
        if let Some(path) = self.store.preview(key.file, size).await {
            return Ok(path);
        }
        // Take a permit before reading, so that only the pictures that are being decoded are in memory.
        let _turn = self.decoding.acquire().await;
        let bytes = self.read_picture(key.file).await?;
        let picture = self.pictures.preview(bytes, size).await?;
        let reservation = self
            .reserve(Need::of(key, picture.bytes.len() as u64, false))
            .await;
        if reservation.is_err() {
            // The quota is full, but a picture that is here must still be shown. Make room by dropping the other
            // previews.
            self.store.clear_previews().await?;
        }
        let _adding = self.gate.read().await;
        // Fail if the file was removed during the decoding, so that no preview of it stays behind.
        self.whole_record(key).await?;
        Ok(self
            .store
            .put_preview(key.file, size, picture.bytes)
            .await?)
    }

    /// Scales a picture down to a JPEG that fits into an event, and so can reach offline members through Nostr relays.
    pub(super) async fn scale_down(&self, file: FileId) -> Result<Bytes, Failure> {
        let _turn = self.decoding.acquire().await;
        let bytes = self.read_picture(file).await?;
        let picture = self.pictures.prepare(bytes, Treatment::SmallCopy).await?;
        Ok(picture.bytes)
    }

    pub(crate) async fn read_picture(&self, file: FileId) -> Result<Bytes, Failure> {
        if file.size() > PICTURE_BYTES_MAX {
            return Err(NoPicture::TooLarge.into());
        }
        self.verify(file).await?;
        let mut bytes = Vec::with_capacity(file.size() as usize);
        for index in 0..file.pieces() {
            bytes.extend(self.store.read_piece(file, index).await?);
        }
        Ok(bytes.into())
    }

    pub(crate) async fn change(&self, changes: Vec<(FileKey, FileChange)>) -> Result<(), Failure> {
        if !changes.is_empty() {
            self.index.change_files(changes).await?;
        }
        Ok(())
    }

    pub(super) async fn record(&self, key: FileKey) -> Result<Option<FileRecord>, Failure> {
        Ok(self.index.file_records(vec![key]).await?.pop())
    }

    /// Returns the hashes of those of these files that the user has removed for good.
    pub(super) async fn forgotten_among(
        &self,
        keys: &[FileKey],
    ) -> Result<BTreeSet<FileHash>, Failure> {
        if keys.is_empty() {
            return Ok(BTreeSet::new());
        }
        let hashes = keys.iter().map(|key| key.file.hash()).collect();
        let forgotten = self.index.forgotten_files(Some(hashes)).await?;
        Ok(forgotten.iter().map(|one| one.file.hash()).collect())
    }

    /// Repairs what a crash has left, so that records and bytes agree. It runs once, before anything is added.
    pub(super) async fn recover(&self) -> Result<(), Failure> {
        let recover = async || {
            let _removing = self.gate.write().await;
            // First correct the records whose bytes are missing, and then remove the bytes that no record needs.
            let stored = self.store.clean_up().await?;
            let whole = BTreeSet::from_iter(stored.whole);
            let parts = BTreeSet::from_iter(stored.parts);
            let mut needed = BTreeSet::new();
            let mut begun = BTreeSet::new();
            let mut changes = Vec::new();
            for record in self.index.all_file_records(None).await? {
                let key = record.key;
                if record.is_whole() {
                    needed.insert(key.file);
                    changes.extend((!whole.contains(&key.file)).then_some((key, FileChange::Lose)));
                } else if !record.pieces.is_empty() {
                    begun.insert(key);
                    let reset = (key, FileChange::Progress(PieceSet::empty(key.file)));
                    changes.extend((!parts.contains(&key)).then_some(reset));
                }
            }
            self.change(changes).await?;
            for file in whole.difference(&needed) {
                self.store.remove(*file).await?;
            }
            for key in parts.difference(&begun) {
                self.store.remove_part(*key).await?;
            }
            Ok::<_, Failure>(())
        };
        self.recovered.get_or_try_init(recover).await.copied()
    }

    /// Stores a file that the user posts in a topic. If the user had removed it for good, posting it lifts that block.
    pub(super) async fn add_own(
        &self,
        key: FileKey,
        staged: Box<dyn StagedFile>,
    ) -> Result<(), Failure> {
        let _adding = self.gate.read().await;
        if !self.forgotten_among(&[key]).await?.is_empty() {
            self.index.unforget_file(key.file.hash()).await?;
        }
        staged.commit().await?;
        self.change(vec![(
            key,
            FileChange::Complete {
                at: self.now(),
                is_own: true,
            },
        )])
        .await
    }

    /// Makes a stored file available in the topic `to` as well, because the user posts it there.
    ///
    /// Returns `false`, and changes nothing, if this device does not have the whole file.
    pub(crate) async fn share(&self, from: FileKey, to: TopicId) -> Result<bool, Failure> {
        let _adding = self.gate.read().await;
        let is_here = self
            .record(from)
            .await?
            .is_some_and(|record| record.is_whole());
        if is_here {
            let key = FileKey { topic: to, ..from };
            let complete = FileChange::Complete {
                at: self.now(),
                is_own: true,
            };
            self.change(vec![(key, complete)]).await?;
        }
        Ok(is_here)
    }

    /// Syncs an unfinished download to the disk, and records its pieces.
    ///
    /// If the download was removed or evicted meanwhile, it deletes the pieces instead.
    pub(super) async fn checkpoint(&self, key: FileKey, pieces: PieceSet) -> Result<(), Failure> {
        if !self.is_unfinished(key).await? {
            return Ok(self.store.remove_part(key).await?);
        }
        match self.store.sync_part(key).await {
            Ok(()) => self.change(vec![(key, FileChange::Progress(pieces))]).await,
            Err(FileError::Missing) => {
                self.change(vec![(key, FileChange::Progress(PieceSet::empty(key.file)))])
                    .await
            }
            Err(error) => Err(error.into()),
        }
    }

    /// Turns a finished download into a complete file. Returns whether the file is here now.
    ///
    /// The pieces from `earlier` attempts are checked again, because they may have been damaged on the disk since.
    pub(super) async fn complete(
        &self,
        key: FileKey,
        outline: &Outline,
        earlier: &PieceSet,
        holders: &[PeerId],
    ) -> Result<bool, Failure> {
        let mut sound = PieceSet::empty(key.file);
        for index in 0..key.file.pieces() {
            if !earlier.contains(index)
                || self
                    .store
                    .read_part(key, index)
                    .await
                    .is_ok_and(|bytes| outline.is_piece(index, &bytes))
            {
                sound.insert(index);
            }
        }
        let _adding = self.gate.read().await;
        if !sound.is_full() || !self.is_unfinished(key).await? {
            return self.checkpoint(key, sound).await.map(|()| false);
        }
        self.store.complete(key, outline).await?;
        self.open_claims(key.topic, holders).await?;
        let holders = holders.iter().map(|peer| FileChange::Holder(*peer));
        let changes = holders.chain([FileChange::Complete {
            at: self.now(),
            is_own: false,
        }]);
        self.change(changes.map(|change| (key, change)).collect())
            .await?;
        Ok(true)
    }

    /// Checks a complete file against its hash, and returns its path.
    ///
    /// A damaged file is removed, so that it can be fetched again.
    pub(super) async fn verify(&self, file: FileId) -> Result<PathBuf, Failure> {
        let verified = self.store.verify(file).await;
        if matches!(verified, Err(FileError::Missing)) {
            let _removing = self.gate.write().await;
            let records = self.index.all_file_records(Some(file.hash())).await?;
            let whole = records
                .iter()
                .filter(|record| record.key.file == file && record.is_whole());
            if let Err(failure) = self
                .discard(&Vec::from_iter(whole.map(|it| it.key)), FileChange::Lose)
                .await
            {
                tracing::debug!(why = %failure.in_one_line(), "failed to remove a damaged file");
            }
        }
        Ok(verified?)
    }

    /// Applies `change` (a removal, an eviction or a loss) to the records, and deletes the bytes that no other topic
    /// needs.
    ///
    /// The caller must hold the write lock of `Library::gate`.
    pub(super) async fn discard(
        &self,
        keys: &[FileKey],
        change: FileChange,
    ) -> Result<(), Failure> {
        self.change(keys.iter().map(|key| (*key, change.clone())).collect())
            .await?;
        for key in keys {
            self.store.remove_part(*key).await?;
            let others = self.index.all_file_records(Some(key.file.hash())).await?;
            if !others
                .iter()
                .any(|other| other.key.file == key.file && other.is_whole())
            {
                self.store.remove(key.file).await?;
            }
            self.room.freed(*key, change == FileChange::Evict);
        }
        Ok(())
    }

    pub(super) fn now(&self) -> UnixMs {
        self.clock.now().unix
    }

    /// Updates a file's time of last use, which decides the order of eviction. Fails if the file is not complete.
    async fn touch(&self, key: FileKey) -> Result<(), Failure> {
        let record = self.whole_record(key).await?;
        let now = self.now();
        if now.0.abs_diff(record.used_at.0) >= USE_RESOLUTION_MS {
            // A database that cannot be written only makes eviction less fair.
            let _ = self.change(vec![(key, FileChange::Use(now))]).await;
        }
        Ok(())
    }

    async fn whole_record(&self, key: FileKey) -> Result<FileRecord, Failure> {
        let record = self.record(key).await?.filter(FileRecord::is_whole);
        record.ok_or_else(|| AttachmentProblem::FileNotHere.into())
    }

    async fn is_unfinished(&self, key: FileKey) -> Result<bool, Failure> {
        let status = self.record(key).await?.map(|record| record.status);
        Ok(matches!(
            status,
            Some(FileStatus::Wanted | FileStatus::Stopped)
        ))
    }
}
