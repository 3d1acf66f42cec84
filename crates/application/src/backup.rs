//! Backup and restore: a profile goes into one sealed file, and comes out of it on another machine.
//!
//! Owns the steps of a backup: copy the database, seal it with the secrets and the files, read the
//! archive back, and only then give it its name. Must never put a ticket into a backup.

mod files;
mod lacks;
mod packing;
mod restore;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use kukuri_domain::{AuthorId, DeviceId, UnixMs};

use crate::{
    catalogue::problems::BackupProblem,
    devices,
    failure::Failure,
    keys::{ProfileKeys, load_keys},
    operations::Progress,
    ports::{ArchiveWriter, BackupContents, Clock, GroupSecretName, ProfileFiles},
    views::{BackupView, MissingKeyView},
};

pub(crate) use lacks::lacks;
use packing::{Packer, Unpacker};
pub use restore::{Replace, Restore, check_restorable};

/// Makes a backup of a profile, whether its node runs or not.
///
/// # Errors
/// [`Failure`]; then there is no new file, and an old one is as it was.
pub async fn make(
    profile: Arc<dyn ProfileFiles>,
    mut archive: Box<dyn ArchiveWriter>,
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
    let missing_keys = missing_keys(profile.as_ref(), &keys).await;
    // A database of an earlier release cannot be read before its migration, and still deserves a backup.
    let missing_keys = missing_keys.unwrap_or_else(|failure| {
        tracing::warn!(why = %failure.in_one_line(), "failed to list the keys that a backup lacks");
        Vec::new()
    });
    let steps = move |progress: &Progress| {
        archive.begin()?;
        let made = BackupView {
            missing_keys,
            ..write(profile.as_ref(), &keys, archive, clock.now().unix, progress)?
        };
        tracing::info!(made.file_bytes, "a backup was made");
        profile.record_backup(&made);
        Ok(made)
    };
    progress.blocking(steps).await
}

/// The keys of the person that are not on this device.
async fn missing_keys(
    profile: &dyn ProfileFiles,
    keys: &ProfileKeys,
) -> Result<Vec<MissingKeyView>, Failure> {
    let person = AuthorId(profile.public_key(&keys.identity_secret)?);
    let book = profile.read_book(Some(&keys.database_key)).await?;
    devices::missing_keys(book.as_ref(), person).await
}

fn write(
    profile: &dyn ProfileFiles,
    keys: &ProfileKeys,
    mut archive: Box<dyn ArchiveWriter>,
    made_at: UnixMs,
    progress: &Progress,
) -> Result<BackupView, Failure> {
    let mut snapshot = profile.snapshot(&keys.database_key, progress)?;
    for group in &mut snapshot.groups {
        // A ticket would let a finder of the file in, and is of no use in a restored profile.
        let secrets = &mut group.secrets;
        secrets.retain(|secret| !matches!(secret.name, GroupSecretName::Ticket(_)));
    }
    let contents = BackupContents {
        made_at,
        device: DeviceId(profile.public_key(&keys.device_key)?),
        identity: keys.identity_secret.clone(),
        groups: snapshot.groups,
    };
    let file = archive.name();
    let mut packer = Packer::new(profile, files::to_back_up(&snapshot.files));
    let packed_bytes = packer.bytes();
    let file_bytes = archive.write(
        &contents,
        (&mut snapshot.database, snapshot.bytes),
        (&mut packer, packed_bytes),
        progress,
    )?;
    // Free the room of the copy before the slow check.
    drop(snapshot.database);
    let (included, mut unpacker) = (packer.finish(), Unpacker::checking());
    let read = archive.read_back(&mut unpacker, progress)?;
    if read.is_some_and(|read| read != contents || unpacker.finish().as_ref() != Some(&included)) {
        return Err(BackupProblem::BackupNotKept { file }.into());
    }
    archive.publish()?;
    Ok(BackupView {
        file,
        file_bytes,
        made_at,
        missing_keys: Vec::new(),
        files: files::summary(&snapshot.files, &included),
    })
}
