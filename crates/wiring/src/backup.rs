//! A profile goes into one sealed file, and comes out of it on another machine.
//!
//! Owns the steps of a backup: copy the database, seal it with the secrets, read the file back, and only
//! then give it its name. `restoring` has the way back. Must never replace a file that the caller did
//! not allow to be replaced, and never leave half a file under its name.

mod part;
mod progress;
mod restoring;

use std::{
    fs::File,
    io::{self, BufReader, BufWriter, Write as _},
    path::{Path, PathBuf},
};

use kukuri_application::{
    keys::{ProfileKeys, open_or_create_keys},
    ports::{Clock as _, GroupSecretName, StoreError, VaultError},
    views::BackupView,
};
use kukuri_domain::{DeviceId, UnixMs};
use kukuri_infra_db::DatabaseCopy;
use kukuri_infra_keyring::{
    BackupContents, BackupError, BackupGroup, KdfCost, Passphrase, PassphraseSource, SealedBackup,
    write_backup,
};
use kukuri_node::{Code, Failure, home, platform::SystemClock};
use tempfile::NamedTempFile;

use crate::{
    Place,
    keys::{self, ProfileVault},
};

pub(crate) use part::Part;
pub use progress::{Progress, Stage};
pub use restoring::{Restoring, check_file, check_unused};

/// Where a backup goes.
#[derive(Debug, Clone)]
pub struct Target {
    /// The file.
    pub file: PathBuf,
    /// Whether a file that is there may be replaced.
    pub may_replace: bool,
}

/// Makes a backup of a profile, whether its node runs or not. `source` says the passphrase of the
/// backup.
///
/// # Errors
/// [`Failure`]; then there is no new file, and an old one is as it was.
pub async fn make(
    place: &Place,
    target: Target,
    source: PassphraseSource,
    progress: Progress,
) -> Result<BackupView, Failure> {
    let ProfileVault { vault, .. } = keys::existing(place)?;
    let database = place.home.database();
    if !database.exists() {
        let message = format!("profile \"{}\" is empty", place.home.profile());
        return Err(Failure::new(Code::NotFound, message)
            .hint("copy your key alone: kukuri identity export"));
    }
    // A file that cannot be written is told before anybody types a passphrase.
    drop(begin(&target.file)?);
    let found = open_or_create_keys(vault.as_ref(), false).await;
    let keys = found.map_err(|error| keys::of_setup(vault.kind(), &error))?;
    let device = keys::public_keys(&keys)?.device;
    let making = Making {
        database,
        keys,
        device,
        target,
        progress,
    };
    let made = blocking(move || making.run(&source)).await?;
    note(place, &made);
    Ok(made)
}

/// Notes how old the last backup is.
fn note(place: &Place, made: &BackupView) {
    if let Err(error) = place.home.note_backup(made) {
        tracing::warn!(%error, "when the backup was made is not noted");
    }
}

/// A file beside the place of the backup, which only its user can read.
fn begin(target: &Path) -> Result<NamedTempFile, Failure> {
    let folder = target
        .parent()
        .filter(|folder| !folder.as_os_str().is_empty());
    let part = tempfile::Builder::new()
        .prefix(".kukuri-backup-")
        .suffix(".part")
        // `tempfile_in` would name the file beside the target in its errors, which nobody knows.
        .make_in(folder.unwrap_or(Path::new(".")), |path| {
            let mut options = File::options();
            options.read(true).write(true).create_new(true);
            #[cfg(unix)]
            std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
            options.open(path)
        });
    part.map_err(|error| not_written(target, &error))
}

struct Making {
    database: PathBuf,
    keys: ProfileKeys,
    device: DeviceId,
    target: Target,
    progress: Progress,
}

impl Making {
    fn run(&self, source: &PassphraseSource) -> Result<BackupView, Failure> {
        let passphrase = source
            .for_creating()
            .map_err(|error| keys::of_passphrase(&error, "the backup needs a passphrase"))?;
        let made_at = SystemClock::start().now().unix;
        let mut part = begin(&self.target.file)?;
        let contents = self.write(&mut part, &passphrase, made_at);
        let contents = contents.map_err(|failure| self.progress.or_stopped(failure))?;
        let checked = self.check(&part, passphrase, &contents);
        let file_bytes = checked.map_err(|failure| self.progress.or_stopped(failure))?;
        let file = self.target.file.display().to_string();
        self.publish(part)?;
        tracing::info!(file_bytes, "a backup was made and read back");
        Ok(BackupView {
            file,
            file_bytes,
            made_at,
        })
    }

    fn write(
        &self,
        part: &mut NamedTempFile,
        passphrase: &Passphrase,
        made_at: UnixMs,
    ) -> Result<BackupContents, Failure> {
        let progress = &self.progress;
        let copying = |done, all| progress.step(Stage::Copying, done, all).is_ok();
        let copied = DatabaseCopy::make(&self.database, &self.keys.database_key, &copying);
        let (copy, secrets) = copied.map_err(of_copying)?;
        let groups = secrets.into_iter().map(|(group, mut secrets)| {
            // A ticket lets somebody in, and is of no use in a restored profile.
            secrets.retain(|secret| !matches!(secret.name, GroupSecretName::Ticket(_)));
            BackupGroup { group, secrets }
        });
        let contents = BackupContents {
            made_at,
            device: self.device,
            identity: self.keys.identity_secret.clone(),
            groups: groups.collect(),
        };
        let (mut database, bytes) = copy
            .open()
            .map_err(|error| of_copying(store_error(error)))?;
        let mut out = BufWriter::new(part.as_file_mut());
        let written = write_backup(
            &mut out,
            (passphrase, KdfCost::PRODUCTION),
            &contents,
            (&mut database, bytes),
            &mut |done| progress.step(Stage::Writing, done, bytes),
        );
        let written = written.and_then(|()| {
            out.flush()?;
            // The memory of the machine must not say that all is well in place of the disk.
            Ok(out.get_ref().sync_all()?)
        });
        written.map_err(|error| match error {
            BackupError::Access(error) => not_written(&self.target.file, &error),
            other => of_backup(&self.target.file, &other),
        })?;
        Ok(contents)
    }

    /// Opens what was written with the same passphrase, and reads all of it. Returns its length.
    fn check(
        &self,
        part: &NamedTempFile,
        passphrase: Passphrase,
        contents: &BackupContents,
    ) -> Result<u64, Failure> {
        let read = || {
            let file = part.reopen()?;
            let bytes = file.metadata()?.len();
            let sealed = SealedBackup::read(BufReader::new(file), bytes)?;
            let open = sealed.unlock(&PassphraseSource::Given(passphrase.clone()))?;
            if open.contents != *contents {
                return Err(BackupError::Damaged);
            }
            let all = open.database_bytes();
            let step = &mut |done| self.progress.step(Stage::Checking, done, all);
            open.copy_database(&mut io::sink(), step)?;
            Ok(bytes)
        };
        read().map_err(|error: BackupError| {
            let message = format!(
                "{} does not keep what is written",
                self.target.file.display()
            );
            Failure::new(Code::Database, message)
                .causes(&error)
                .detail(error.to_string())
                .hint("name a file on another disk")
        })
    }

    /// Gives the file its name in one step.
    fn publish(&self, part: NamedTempFile) -> Result<(), Failure> {
        let Target { file, may_replace } = &self.target;
        let named = match may_replace {
            true => part.persist(file),
            false => part.persist_noclobber(file),
        };
        named.map_err(|error| match error.error.kind() {
            io::ErrorKind::AlreadyExists => is_there(file),
            _ => not_written(file, &error.error),
        })?;
        home::sync_folder(file).map_err(|error| not_written(file, &error))
    }
}

/// There is a file already where the backup should go.
pub fn is_there(file: &Path) -> Failure {
    let message = format!("{} is there already", file.display());
    Failure::new(Code::Usage, message).hint("name a new file, or add --yes to replace this one")
}

fn not_written(file: &Path, error: &io::Error) -> Failure {
    let code = match home::is_full(error) {
        true => Code::DiskFull,
        false => Code::ReadOnly,
    };
    let message = format!("failed to write {}: {error}", file.display());
    let failure = Failure::new(code, message);
    match code {
        Code::DiskFull => failure.hint("make room on this disk, or name a file on another one"),
        _ => failure.hint("name a file in a folder that you can write to"),
    }
}

fn store_error(error: io::Error) -> StoreError {
    match home::is_full(&error) {
        true => StoreError::DiskFull(Box::new(error)),
        false => StoreError::Other(Box::new(error)),
    }
}

/// The copy lies beside the database for a while.
fn of_copying(error: StoreError) -> Failure {
    let is_full = matches!(error, StoreError::DiskFull(_));
    let failure = Failure::from(error);
    match is_full {
        true => failure.hint(
            "make room on the disk of the profile: a backup needs as much as the database for a moment",
        ),
        false => failure,
    }
}

/// Why a backup does not open.
fn of_backup(file: &Path, error: &BackupError) -> Failure {
    let message = format!("{}: {error}", file.display());
    match error {
        BackupError::NotABackup => {
            Failure::new(Code::Corrupt, message).hint("name a file that `kukuri backup` made")
        }
        BackupError::Damaged => Failure::new(Code::Corrupt, message)
            .detail("kukuri has changed nothing")
            .hint("use another copy of the backup, or an older one"),
        BackupError::CutShort { .. } => Failure::new(Code::CutShort, message)
            .detail("kukuri has changed nothing")
            .hint("copy the whole file again, or use an older backup"),
        BackupError::Newer(_) => {
            Failure::new(Code::NewerSchema, message).hint("use the newer version of kukuri")
        }
        BackupError::Passphrase(VaultError::WrongPassphrase) => {
            let message = format!("the passphrase does not open {}", file.display());
            Failure::new(Code::WrongPassphrase, message).detail("kukuri has changed nothing")
        }
        BackupError::Passphrase(error) => {
            keys::of_passphrase(error, "the backup needs its passphrase")
        }
        BackupError::Access(error) => {
            let message = format!("failed to read {}: {error}", file.display());
            match error.kind() {
                io::ErrorKind::NotFound => Failure::new(Code::NotFound, message)
                    .hint("name a file that `kukuri backup` made"),
                _ => Failure::new(Code::Database, message),
            }
        }
    }
}

fn open_file(file: &Path) -> Result<(File, u64), BackupError> {
    // Before the file is opened: a named pipe would wait for a writer there.
    if !file.metadata()?.is_file() {
        return Err(BackupError::NotABackup);
    }
    let opened = File::open(file)?;
    let bytes = opened.metadata()?.len();
    Ok((opened, bytes))
}

async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
) -> Result<T, Failure> {
    match tokio::task::spawn_blocking(work).await {
        Ok(done) => done,
        Err(panic) => Err(Failure::new(Code::Unexpected, panic.to_string())),
    }
}
