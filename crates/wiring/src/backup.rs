//! A profile goes into one sealed file, and comes out of it on another machine.
//!
//! Owns the steps of a backup: copy the database, seal it with the secrets, read the file back, and only
//! then give it its name. A pipe or a device is written directly. `restoring` has the way back. Must never
//! replace a file that the caller did not allow to be replaced, and never leave half a file under its name.

mod input;
mod part;
mod progress;
mod restoring;

use std::{
    fs::File,
    io::{self, BufReader, BufWriter, IsTerminal as _, Seek as _, Write as _},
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

use crate::{
    Place,
    keys::{self, ProfileVault},
    user_file::{self, StagedFile, not_written},
};

pub use input::{Input, check_file};
pub(crate) use part::Part;
pub use progress::{Progress, Stage};
pub use restoring::{Restoring, check_unused};

/// Where a backup goes.
#[derive(Debug, Clone)]
pub struct Target {
    /// A file, a pipe, a device or [`user_file::STANDARD_OUTPUT`]. Links are followed.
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
    // Fail before anybody types a passphrase.
    check_target(place, &target)?;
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

fn check_target(place: &Place, target: &Target) -> Result<(), Failure> {
    let file = &target.file;
    let is_target = |own: &PathBuf| user_file::is_same_file(file, own);
    if [place.home.database(), place.home.vault()]
        .iter()
        .any(is_target)
    {
        let message = format!("{} is a part of the profile itself", file.display());
        return Err(Failure::new(Code::Usage, message).hint("name a new file"));
    }
    if !target.may_replace && user_file::is_occupied(file) {
        return Err(is_there(file));
    }
    if user_file::is_standard_output(file) && io::stdout().is_terminal() {
        return Err(is_terminal());
    }
    user_file::check_writable(file)
}

fn is_terminal() -> Failure {
    Failure::new(Code::Usage, "kukuri does not write a backup to a terminal")
        .hint("name a file, or use a pipe")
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
        let written = match user_file::is_stream(&self.target.file) {
            true => self.to_stream(&passphrase, made_at),
            false => self.to_file(&passphrase, made_at),
        };
        let file_bytes = written.map_err(|failure| self.progress.or_stopped(failure))?;
        tracing::info!(file_bytes, "a backup was made");
        Ok(BackupView {
            file: self.target.file.display().to_string(),
            file_bytes,
            made_at,
        })
    }

    fn to_stream(&self, passphrase: &Passphrase, made_at: UnixMs) -> Result<u64, Failure> {
        let path = &self.target.file;
        let stream = user_file::open_stream(path).map_err(|error| not_written(path, &error))?;
        if stream.is_terminal() {
            return Err(is_terminal());
        }
        let (_, file_bytes) = self.write(&stream, passphrase, made_at)?;
        Ok(file_bytes)
    }

    fn to_file(&self, passphrase: &Passphrase, made_at: UnixMs) -> Result<u64, Failure> {
        let Target { file, may_replace } = &self.target;
        let failed = |error: io::Error| match error.kind() {
            io::ErrorKind::AlreadyExists => is_there(file),
            _ => not_written(file, &error),
        };
        let staged = StagedFile::create(file).map_err(failed)?;
        let (contents, file_bytes) = self.write(staged.file(), passphrase, made_at)?;
        self.check(staged.file(), passphrase, &contents)?;
        staged.publish(*may_replace).map_err(failed)?;
        Ok(file_bytes)
    }

    /// Writes the backup, and returns its secrets and its length.
    fn write(
        &self,
        file: &File,
        passphrase: &Passphrase,
        made_at: UnixMs,
    ) -> Result<(BackupContents, u64), Failure> {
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
        let mut out = BufWriter::new(file);
        let written = write_backup(
            &mut out,
            (passphrase, KdfCost::PRODUCTION),
            &contents,
            (&mut database, bytes),
            &mut |done| progress.step(Stage::Writing, done, bytes),
        );
        let written = written.and_then(|file_bytes| {
            out.flush()?;
            // Some disks report an error only now.
            user_file::if_supported(file.sync_all())?;
            Ok((contents, file_bytes))
        });
        written.map_err(|error| match error {
            BackupError::Access(error) => not_written(&self.target.file, &error),
            other => of_backup(&self.target.file.display().to_string(), &other),
        })
    }

    /// Opens what was written with the same passphrase, and reads all of it.
    fn check(
        &self,
        mut file: &File,
        passphrase: &Passphrase,
        contents: &BackupContents,
    ) -> Result<(), Failure> {
        let mut read = || {
            file.rewind()?;
            let bytes = file.metadata()?.len();
            let sealed = SealedBackup::read(BufReader::new(file), Some(bytes))?;
            let open = sealed.unlock(&PassphraseSource::Given(passphrase.clone()))?;
            if open.contents != *contents {
                return Err(BackupError::Damaged);
            }
            let all = open.database_bytes();
            let step = &mut |done| self.progress.step(Stage::Checking, done, all);
            open.copy_database(&mut io::sink(), step)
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
}

/// There is a file already where the backup should go.
pub fn is_there(file: &Path) -> Failure {
    let message = format!("{} is there already", file.display());
    Failure::new(Code::Usage, message).hint("name a new file, or add --yes to replace this one")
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
fn of_backup(name: &str, error: &BackupError) -> Failure {
    let message = format!("{name}: {error}");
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
            let message = format!("the passphrase does not open {name}");
            Failure::new(Code::WrongPassphrase, message).detail("kukuri has changed nothing")
        }
        BackupError::Passphrase(error) => {
            keys::of_passphrase(error, "the backup needs its passphrase")
        }
        BackupError::Output(error) => not_restored(error),
        BackupError::Access(error) => {
            let message = format!("failed to read {name}: {error}");
            match error.kind() {
                io::ErrorKind::NotFound => Failure::new(Code::NotFound, message)
                    .hint("name a file that `kukuri backup` made"),
                _ => Failure::new(Code::Database, message),
            }
        }
    }
}

/// The failure when the disk of the new profile does not take the database.
fn not_restored(error: &io::Error) -> Failure {
    let message = format!("failed to write the database of the profile: {error}");
    match home::is_full(error) {
        true => Failure::new(Code::DiskFull, message)
            .hint("make room on the disk of the profile, then restore the same backup again"),
        false => Failure::new(Code::ReadOnly, message)
            .hint("make the profile's folder and files writable for this user"),
    }
}

async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
) -> Result<T, Failure> {
    match tokio::task::spawn_blocking(work).await {
        Ok(done) => done,
        Err(panic) => Err(Failure::new(Code::Unexpected, panic.to_string())),
    }
}
