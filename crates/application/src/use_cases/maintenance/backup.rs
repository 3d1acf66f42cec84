//! Backup and restore: a profile goes into one encrypted file, and comes out of it on another machine (ADR 0077).
//!
//! **A backup gets its final file name only after it was read back, and a restored database is used only once it is
//! complete.**
//!
//! 1. `make`, in this file, copies the database and takes out the secrets of invites, which would let whoever finds the
//!    backup into those topics.
//! 2. `files` chooses the attached files to include, and `packing` turns them into one stream.
//! 3. The `archive` seals (encrypts) the secrets, the database and the files with a passphrase, and is read back. A new
//!    backup does not replace one with files that it lacks and that are still needed (`replacing`).
//! 4. With `automatic` backups on, a node does this every day, into a `folder`. It keeps the newest archives
//!    (`daily_archives`), and stores each file once beside them (`sealed_files`).
//! 5. While they are off, `missing` finds the topics whose keys are in no backup, so that the user is warned.
//! 6. `restore` opens a backup in a new profile, which becomes another device of the same person. It can also
//!    check one, or unpack it for reading, which makes no device.
//!
//! Front ends send `requests` to a running node, or call `make`, `AutoBackups` and `Restore`, which need none.

mod archive;
mod automatic;
mod daily_archives;
mod files;
mod folder;
mod missing;
mod packing;
mod replacing;
mod requests;
mod restore;
mod sealed_files;
#[cfg(test)]
mod tests;

use std::{collections::BTreeSet, sync::Arc};

use kukuri_domain::{AuthorId, DeviceId, FileId, TopicId, UnixMs};

use crate::{
    catalogue::{
        failure::Failure,
        problems::{BackupProblem, Problem, UserFileProblem},
        size::size_text,
    },
    ports::{BackupContents, Clock, GroupSecretName},
    use_cases::{
        account::{
            keys::{ProfileKeys, load_keys},
            profile::{ProfileFiles, SavedKeys},
        },
        devices,
        maintenance::operations::Progress,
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
pub use restore::{
    Replace, Restore, check, check_restorable, is_never_used, set_aside_unused, unpack_for_reading,
};

/// What the user has chosen for a backup.
#[derive(Debug, Clone, Copy, Default)]
pub struct Options {
    /// Also include other people's files in public topics.
    pub all_files: bool,
    /// Replace an earlier backup even if it has files that the new one lacks.
    pub allow_fewer_files: bool,
}

/// Makes a backup of a profile, whether its node runs or not.
///
/// # Errors
/// [`BackupProblem::BackupWithoutOthersFiles`] after it has written a backup, because the disk had no room for other
/// people's files. After any other failure, the file is an intact backup or does not exist.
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
    let Topics { missing_keys, private } = Topics::read(profile.as_ref(), &keys).await.unwrap_or_else(|failure| {
        tracing::warn!(why = %failure.in_one_line(), "failed to list the keys that a backup lacks");
        Topics::default()
    });
    let packed = if options.all_files {
        Packed::All
    } else {
        Packed::Private(private)
    };
    let steps = move |progress: &Progress| {
        archive.begin()?;
        let required = if options.allow_fewer_files {
            BTreeSet::new()
        } else {
            let author = AuthorId(profile.public_key(&keys.identity_secret)?);
            replacing::list_required(profile.as_ref(), author, archive.as_ref(), progress)?
        };
        let plan = Plan {
            made_at: clock.now().unix,
            packed,
            required,
        };
        let attempt = |archive: &mut dyn ArchiveWriter, plan: &Plan| {
            let made = BackupView {
                missing_keys: missing_keys.clone(),
                ..write(profile.as_ref(), &keys, archive, plan, progress)?
            };
            tracing::info!(made.file_bytes, "a backup was made");
            profile.record_backup(&made);
            Ok(made)
        };
        write_what_fits(archive.as_mut(), &plan, attempt)
    };
    progress.blocking(steps).await
}

/// Makes an `attempt` with `plan`. If the disk is too small for that, it saves at least the keys, the messages and the
/// user's own files.
fn write_what_fits(
    archive: &mut dyn ArchiveWriter,
    plan: &Plan,
    attempt: impl Fn(&mut dyn ArchiveWriter, &Plan) -> Result<BackupView, Failure>,
) -> Result<BackupView, Failure> {
    match attempt(archive, plan) {
        Err(failure) if is_target_full(&failure) && archive.restart()? => {}
        made => return made,
    }
    let smaller = Plan {
        made_at: plan.made_at,
        packed: Packed::OwnAndKept,
        required: plan.required.clone(),
    };
    let file = attempt(archive, &smaller)?.file;
    // The smaller backup may have replaced a large one, whose room is free now.
    let made = archive.restart().and_then(|_| attempt(archive, plan));
    // Whatever has failed, the user must learn that the file is the smaller backup now.
    made.map_err(|failure| {
        let partial = Failure::from(BackupProblem::BackupWithoutOthersFiles { file });
        if is_target_full(&failure) {
            partial
        } else {
            partial.detail(failure.in_one_line())
        }
    })
}

/// The facts about the private topics that a backup needs.
#[derive(Default)]
struct Topics {
    /// The user's member keys and owner keys that are not on this device, so that the backup cannot have them.
    missing_keys: Vec<MissingKeyView>,
    /// The private topics, joined or left.
    private: BTreeSet<TopicId>,
}

impl Topics {
    async fn read(profile: &dyn ProfileFiles, keys: &ProfileKeys) -> Result<Self, Failure> {
        let person = AuthorId(profile.public_key(&keys.identity_secret)?);
        let book = profile.read_book(Some(&keys.database_key)).await?;
        let names = book.private_names().await?;
        Ok(Self {
            missing_keys: devices::missing_keys(book.as_ref(), person).await?,
            private: names.into_iter().map(|(topic, _)| topic).collect(),
        })
    }
}

/// Which files go into the archive itself.
enum Packed {
    /// No files. An automatic backup stores them beside the archive instead.
    Nothing,
    /// The files that the user posted or chose to keep. This is the last resort on a full disk.
    OwnAndKept,
    /// Those, and all files of these private topics.
    Private(BTreeSet<TopicId>),
    All,
}

/// What is decided before a backup is written.
struct Plan {
    made_at: UnixMs,
    packed: Packed,
    /// The files of the replaced backup that are still needed. If the new backup lacks one of them, it fails, and the
    /// old stays.
    required: BTreeSet<FileId>,
}

/// Fails if `files` lacks a required file. `file` is the archive's name, for the message.
fn check_required(
    required: &BTreeSet<FileId>,
    files: &BTreeSet<FileId>,
    file: &str,
) -> Result<(), Failure> {
    match FileTotal::of(required.difference(files)) {
        FileTotal { count: 0, .. } => Ok(()),
        FileTotal { count, bytes } => {
            let file = file.to_owned();
            let size = size_text(bytes);
            Err(BackupProblem::BackupHasMoreFiles { file, count, size }.into())
        }
    }
}

/// Whether a failure means that the disk of the backup is full, and not that of the profile.
fn is_target_full(failure: &Failure) -> bool {
    matches!(
        failure.problem.as_deref(),
        Some(Problem::UserFile(UserFileProblem::NoRoomForFile { .. }))
    )
}

/// Writes an archive, reads it back, and gives it its final name. Blocks.
fn write(
    profile: &dyn ProfileFiles,
    keys: &ProfileKeys,
    archive: &mut dyn ArchiveWriter,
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
    let with_secrets = snapshot.groups.iter().map(|it| it.group.local_id());
    let with_secrets = BTreeSet::from_iter(with_secrets);
    let contents = BackupContents {
        made_at: plan.made_at,
        device: DeviceId(profile.public_key(&keys.device_key)?),
        identity: keys.identity_secret.clone(),
        groups: snapshot.groups,
    };
    let file = archive.name();
    let inventory = Inventory::new(&snapshot.files, &snapshot.own_uses);
    let mut required = plan.required.clone();
    let packed = match &plan.packed {
        Packed::Nothing => BTreeSet::new(),
        Packed::OwnAndKept => {
            // The attempt with all files has shown that this device still has the other required ones.
            required = &required & &inventory.own_and_kept();
            inventory.own_and_kept()
        }
        Packed::Private(topics) => {
            // `topics` is empty if the database is yet to be migrated. The secrets show the private topics then.
            let private = files::in_topics(&snapshot.files, &(topics | &with_secrets));
            &inventory.own_and_kept() | &private
        }
        Packed::All => inventory.whole().clone(),
    };
    let mut packer = Packer::new(profile, packed);
    check_required(&required, packer.waiting(), &file)?;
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
    check_required(&required, &included, &file)?;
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
