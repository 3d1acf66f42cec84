//! Finds the archives in a folder, and for a restore the newest one that opens.
//!
//! Must never trust a name: only the sealed contents say when an archive was made, and by which device.

use std::{
    cmp::Reverse,
    collections::BTreeSet,
    fs::{self, File},
    io::{self, BufReader},
    path::{Path, PathBuf},
};

use kukuri_application::{
    catalogue::problems::BackupProblem,
    operations::Progress,
    ports::{BackupKey, Clock as _, VaultError},
    views::Step,
};
use kukuri_domain::{DeviceId, UnixMs};
use kukuri_infra_keyring::{
    BackupError, Passphrase, PassphraseSource, SealedBackup, derive_backup_key,
};
use kukuri_node::{Failure, platform::SystemClock};

use super::not_opened;

/// The start of the name of a device's folder.
pub(super) const FOLDER_PREFIX: &str = "kukuri-";

const ARCHIVE_ENDING: &str = ".backup";

/// An archive that the passphrase opens.
pub(super) struct Unlocked {
    pub(super) path: PathBuf,
    pub(super) key: BackupKey,
    made_at: UnixMs,
    device: DeviceId,
}

/// The names in a folder that are text.
pub(super) fn names_in(folder: &Path) -> io::Result<BTreeSet<String>> {
    let mut names = BTreeSet::new();
    for entry in fs::read_dir(folder)? {
        names.extend(entry?.file_name().into_string());
    }
    Ok(names)
}

/// Whether `path` itself is a file, and no link or pipe.
pub(super) fn is_regular_file(path: &Path) -> bool {
    path.symlink_metadata().is_ok_and(|found| found.is_file())
}

/// The files in a folder that are named like archives, by name.
pub(super) fn list_archives(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let names = names_in(folder)?.into_iter();
    let names = names.filter(|name| name.ends_with(ARCHIVE_ENDING));
    let paths = names.map(|name| folder.join(name));
    Ok(paths.filter(|path| is_regular_file(path)).collect())
}

/// Opens an archive, and checks its header and its length.
pub(super) fn read_header(path: &Path) -> Result<SealedBackup<BufReader<File>>, BackupError> {
    let file = File::open(path)?;
    let bytes = file.metadata()?.len();
    SealedBackup::read(BufReader::new(file), Some(bytes))
}

/// The whole archives in a folder, and in the folders of devices there.
pub(super) fn find_archives(folder: &Path) -> Result<Vec<PathBuf>, Failure> {
    let name = folder.display().to_string();
    let failed = |error: io::Error| not_opened(&name, &error.into());
    let mut paths = list_archives(folder).map_err(failed)?;
    for inner in names_in(folder).map_err(failed)? {
        if inner.starts_with(FOLDER_PREFIX) {
            // It may be no folder, or another user's.
            paths.extend(list_archives(&folder.join(inner)).unwrap_or_default());
        }
    }
    let mut failure = BackupProblem::NoBackupInFolder { folder: name }.into();
    let mut whole = Vec::new();
    for path in paths {
        let name = path.display().to_string();
        match read_header(&path) {
            Ok(_) => whole.push(path),
            // An older backup would lose what this one has.
            Err(error @ BackupError::Newer(_)) => return Err(not_opened(&name, &error)),
            Err(error) => failure = not_opened(&name, &error),
        }
    }
    if whole.is_empty() {
        return Err(failure);
    }
    Ok(whole)
}

/// The newest of these archives of `folder` that the passphrase opens, and that is intact to its end.
pub(super) fn choose_newest(
    folder: &str,
    paths: &[PathBuf],
    source: &PassphraseSource,
    progress: &Progress,
) -> Result<Unlocked, Failure> {
    let unlocked = source.unlock(|passphrase| unlock_all(paths, passphrase, progress));
    let mut unlocked = unlocked.map_err(|error| not_opened(folder, &error.into()))?;
    // One that is dated ahead is from a wrong clock, and may be older than all the others.
    let now = SystemClock::start().now().unix;
    unlocked.sort_by_key(|archive| (archive.made_at.is_ahead_of(now), Reverse(archive.made_at)));
    check_one_device(folder, &unlocked)?;
    let mut failure = Failure::interrupted();
    for archive in unlocked {
        match read_through(&archive, progress) {
            Ok(()) => return Ok(archive),
            Err(error) => failure = not_opened(&archive.path.display().to_string(), &error),
        }
    }
    Err(failure)
}

fn unlock_all(
    paths: &[PathBuf],
    passphrase: &Passphrase,
    progress: &Progress,
) -> Result<Vec<Unlocked>, VaultError> {
    let mut keys: Vec<BackupKey> = Vec::new();
    let mut unlocked = Vec::new();
    for path in paths {
        if progress.report(Step::Checking, 0, 0).is_err() {
            return Ok(Vec::new());
        }
        let Ok(sealed) = read_header(path) else {
            continue;
        };
        let params = sealed.key_params();
        let key = match keys.iter().find(|key| key.params == params) {
            Some(key) => key.clone(),
            None => derive_backup_key(passphrase, params)?,
        };
        keys.push(key.clone());
        if let Ok(open) = sealed.unlock_with_key(&key) {
            unlocked.push(Unlocked {
                path: path.clone(),
                key,
                made_at: open.contents.made_at,
                device: open.contents.device,
            });
        }
    }
    if unlocked.is_empty() {
        return Err(VaultError::WrongPassphrase);
    }
    Ok(unlocked)
}

/// Leaves the choice among devices to the user: the newest backup may be another person's, or lack the keys.
fn check_one_device(folder: &str, newest_first: &[Unlocked]) -> Result<(), Failure> {
    let mut devices = BTreeSet::new();
    let newest = newest_first
        .iter()
        .filter(|archive| devices.insert(archive.device));
    let newest = Vec::from_iter(newest.map(|archive| archive.path.display().to_string()));
    if newest.len() > 1 {
        let folder = folder.to_owned();
        let newest = newest.join(", ");
        return Err(BackupProblem::BackupsOfSeveralDevices { folder, newest }.into());
    }
    Ok(())
}

fn read_through(archive: &Unlocked, progress: &Progress) -> Result<(), BackupError> {
    let open = read_header(&archive.path)?.unlock_with_key(&archive.key)?;
    let total = open.data_bytes();
    let report = &mut |done| progress.report(Step::Checking, done, total);
    open.copy_data(&mut io::sink(), &mut io::sink(), report)
}
