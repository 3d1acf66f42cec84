//! Backup and restore: a profile goes into one encrypted file, and comes out of it on another machine (ADR 0077).
//!
//! **A backup gets its final file name only after it was read back, and a restored database is used only once it is
//! complete.**
//!
//! 1. `make`, in this file, copies the database and takes out the secrets of invites, which would let whoever finds the
//!    backup into those topics.
//! 2. `files` chooses the attached files to include, and `packing` turns them into one stream.
//! 3. The `archive` seals (encrypts) the secrets, the database and the files with a passphrase, and is read back. A new
//!    backup never replaces one that has files which the new one lacks, unless the user allows that.
//! 4. With `automatic` backups on, a node does this every day, into a `folder`. It keeps the newest archives
//!    (`daily_archives`), and stores each file once beside them (`sealed_files`).
//! 5. While they are off, `missing` finds the topics whose keys are in no backup, so that the user is warned.
//! 6. `restore` opens a backup in a new profile, which becomes another device of the same person.
//!
//! Front ends send `requests` to a running node, or call `make`, `AutoBackups` and `Restore`, which need none.

mod archive;
mod automatic;
mod daily_archives;
mod files;
mod folder;
mod missing;
mod packing;
mod requests;
mod restore;
mod sealed_files;
#[cfg(test)]
mod tests;

use std::{collections::BTreeSet, sync::Arc};

use kukuri_domain::{AuthorId, DeviceId, FileId, TopicId, UnixMs};

use crate::{
    catalogue::{failure::Failure, problems::BackupProblem, size::size_text},
    engine::topic_names::list_left,
    ports::{BackupContents, Clock, FileRecord, GroupSecretName},
    use_cases::{
        devices,
        keys::{ProfileKeys, load_keys},
        last_copies::files_where,
        operations::Progress,
        profile::{ProfileFiles, SavedKeys},
    },
    views::{BackupView, FileTotal, MissingKeyView},
};

pub use archive::{ArchiveReader, ArchiveWriter, Archives, Extracted};
pub use automatic::{AutoBackups, Unlocked};
pub(crate) use automatic::{BackedUpFiles, Schedule};
use files::Inventory;
pub use folder::{
    AutoSettings, AutoState, BackupFolder, BackupFolders, FileLedger, ListedArchive, OnBytes,
    SealedFiles,
};
use packing::{Packer, Unpacker};
pub use restore::{Replace, Restore, check_restorable, is_never_used, set_aside_unused};

/// What the user has chosen for a backup.
#[derive(Debug, Clone, Copy, Default)]
pub struct Options {
    /// Include everybody's files, not only those that the user posted or chose to keep.
    pub all_files: bool,
    /// Replace an earlier backup even if it has files that the new one lacks.
    pub allow_fewer_files: bool,
}

/// Makes a backup of a profile, whether its node runs or not.
///
/// # Errors
/// [`Failure`]; then there is no new file, and an old one is as it was.
pub async fn make(
    profile: Arc<dyn ProfileFiles>,
    mut archive: Box<dyn ArchiveWriter>,
    options: Options,
    clock: Arc<dyn Clock>,
    progress: &Progress,
) -> Result<BackupView, Failure> {
    let vault = profile.vault()?;
    if !profile.state()?.has_database {
        let profile = profile.name();
        return Err(BackupProblem::NothingToBackUp { profile }.into());
    }
    // Fail before anybody types a passphrase.
    archive.check()?;
    let keys = load_keys(vault.as_ref()).await?;
    // Only warn if this fails. A database that an older version wrote cannot be read before its migration, but can
    // still be backed up.
    let Topics { missing_keys, replaced } = Topics::read(profile.as_ref(), &keys).await.unwrap_or_else(|failure| {
        tracing::warn!(why = %failure.in_one_line(), "failed to list the keys that a backup lacks");
        Topics::default()
    });
    let packed = if options.all_files {
        Packed::All
    } else {
        Packed::OwnAndKept { replaced }
    };
    let steps = move |progress: &Progress| {
        archive.begin()?;
        let required = if options.allow_fewer_files {
            BTreeSet::new()
        } else {
            replaced_files(archive.as_ref(), progress)?
        };
        let plan = Plan {
            made_at: clock.now().unix,
            packed,
            required,
        };
        let made = BackupView {
            missing_keys,
            ..write(profile.as_ref(), &keys, archive, &plan, progress)?
        };
        tracing::info!(made.file_bytes, "a backup was made");
        profile.record_backup(&made);
        Ok(made)
    };
    progress.blocking(steps).await
}

/// The facts about the private topics that a backup needs.
#[derive(Default)]
struct Topics {
    /// The user's member keys and owner keys that are not on this device, so that the backup cannot have them.
    missing_keys: Vec<MissingKeyView>,
    /// The topics that their owners replaced by new ones after a theft, and that the user has given up for those.
    replaced: BTreeSet<TopicId>,
}

impl Topics {
    async fn read(profile: &dyn ProfileFiles, keys: &ProfileKeys) -> Result<Self, Failure> {
        let person = AuthorId(profile.public_key(&keys.identity_secret)?);
        let book = profile.read_book(Some(&keys.database_key)).await?;
        let left = list_left(book.as_ref()).await?;
        let replaced = left.iter().filter(|topic| topic.is_replaced);
        Ok(Self {
            missing_keys: devices::missing_keys(book.as_ref(), person).await?,
            replaced: replaced.map(|topic| topic.id).collect(),
        })
    }
}

/// The files in the backup that `archive` would replace.
fn replaced_files(
    archive: &dyn ArchiveWriter,
    progress: &Progress,
) -> Result<BTreeSet<FileId>, Failure> {
    let mut unpacker = Unpacker::checking();
    // Nobody can restore a damaged backup, so replacing it loses no file.
    Ok(if archive.read_replaced(&mut unpacker, progress)? {
        unpacker.finish().unwrap_or_default()
    } else {
        BTreeSet::new()
    })
}

/// Which files go into the archive itself.
enum Packed {
    /// No files. An automatic backup stores them beside the archive instead.
    Nothing,
    /// The files that the user posted or chose to keep, and all files of the `replaced` topics, which no member serves
    /// any more.
    OwnAndKept {
        replaced: BTreeSet<TopicId>,
    },
    All,
}

/// What is decided before a backup is written.
struct Plan {
    made_at: UnixMs,
    packed: Packed,
    /// The files of the backup that this one replaces. If the new backup lacks one of them, it fails, and the old
    /// stays.
    required: BTreeSet<FileId>,
}

impl Plan {
    /// Fails if `files` lacks a required file. `file` is the archive's name, for the message.
    fn check(&self, files: &BTreeSet<FileId>, file: &str) -> Result<(), Failure> {
        match FileTotal::of(self.required.difference(files)) {
            FileTotal { count: 0, .. } => Ok(()),
            FileTotal { count, bytes } => {
                let file = file.to_owned();
                let size = size_text(bytes);
                Err(BackupProblem::BackupHasMoreFiles { file, count, size }.into())
            }
        }
    }
}

/// Writes an archive, reads it back, and gives it its final name. Blocks.
fn write(
    profile: &dyn ProfileFiles,
    keys: &ProfileKeys,
    mut archive: Box<dyn ArchiveWriter>,
    plan: &Plan,
    progress: &Progress,
) -> Result<BackupView, Failure> {
    let author = AuthorId(profile.public_key(&keys.identity_secret)?);
    let mut snapshot = profile.snapshot(&keys.database_key, author, progress)?;
    for group in &mut snapshot.groups {
        // The secret of an invite would let whoever finds the file into the topic, and a restored profile does not need
        // it.
        let secrets = &mut group.secrets;
        secrets.retain(|secret| !matches!(secret.name, GroupSecretName::Ticket(_)));
    }
    let contents = BackupContents {
        made_at: plan.made_at,
        device: DeviceId(profile.public_key(&keys.device_key)?),
        identity: keys.identity_secret.clone(),
        groups: snapshot.groups,
    };
    let file = archive.name();
    let inventory = Inventory::new(&snapshot.files, &snapshot.own_uses);
    let packed = match &plan.packed {
        Packed::Nothing => BTreeSet::new(),
        Packed::OwnAndKept { replaced } => {
            let is_earlier = |it: &FileRecord| it.is_whole() && replaced.contains(&it.key.topic);
            &inventory.to_back_up(false) | &files_where(&snapshot.files, is_earlier)
        }
        Packed::All => inventory.to_back_up(true),
    };
    let mut packer = Packer::new(profile, packed);
    plan.check(packer.waiting(), &file)?;
    let packed_bytes = packer.bytes();
    let file_bytes = archive.write(
        &contents,
        (&mut snapshot.database, snapshot.bytes),
        (&mut packer, packed_bytes),
        progress,
    )?;
    // Delete the copy of the database now, to free its disk space during the slow check.
    drop(snapshot.database);
    let included = packer.finish();
    let mut unpacker = Unpacker::checking();
    // Check again, because a file may have turned out to be damaged while it was packed.
    plan.check(&included, &file)?;
    let read = archive.read_back(&mut unpacker, progress)?;
    // `read` is `None` if the output is a pipe, which cannot be read back.
    if read.is_some_and(|read| read != contents || unpacker.finish().as_ref() != Some(&included)) {
        return Err(BackupProblem::BackupNotKept { file }.into());
    }
    archive.publish()?;
    if let Err(failure) = profile.record_saved_keys(&SavedKeys::of(&contents)) {
        // Only warn, because the backup itself has succeeded.
        tracing::warn!(why = %failure.in_one_line(), "failed to record the keys of a backup");
    }
    Ok(BackupView {
        file,
        file_bytes,
        made_at: plan.made_at,
        missing_keys: Vec::new(),
        files: inventory.summary(&included),
    })
}
