//! The archive port over files, pipes and devices, in the format of `kukuri-infra-keyring`.

mod folder;
mod listing;
mod reader;
mod writer;

use std::io;

use kukuri_application::{
    backup::{ArchiveReader, ArchiveWriter, Archives},
    catalogue::problems::{BackupProblem, KeyProblem},
    ports::VaultError,
};
use kukuri_domain::words;
use kukuri_infra_keyring::{BackupError, Passphrase, PassphraseSource};
use kukuri_node::{Failure, Home, home::in_home_folder};

use crate::{keys, profile::not_restored, user_file};

pub use folder::auto_backups;
pub(crate) use folder::remove_auto_settings;
pub use reader::BackupInput;
pub use writer::BackupOutput;

/// The backup files of one profile. A name may begin with `~`.
pub struct BackupFiles(pub Home);

impl Archives for BackupFiles {
    fn create(&self, file: &str, passphrase: &str) -> Result<Box<dyn ArchiveWriter>, Failure> {
        let path = in_home_folder(file.as_ref());
        // Nobody could cancel the wait for a pipe's reader, and a node's output is its log.
        if user_file::is_stream(&path) || path.file_name().is_none() {
            let file = file.to_owned();
            return Err(BackupProblem::NotARegularFile { file }.into());
        }
        let source = given(passphrase)?;
        Ok(Box::new(BackupOutput::new(&self.0, path, false, source)))
    }

    fn open(&self, file: &str, passphrase: &str) -> Result<Box<dyn ArchiveReader>, Failure> {
        // Check the header first: no passphrase fits a file that is no backup.
        let input = BackupInput::open(&in_home_folder(file.as_ref()))?;
        Ok(input.with_passphrase(given(passphrase)?))
    }
}

fn given(passphrase: &str) -> Result<PassphraseSource, Failure> {
    let passphrase = Passphrase::new(passphrase).map_err(|_empty| KeyProblem::WrongTypedPassphrase);
    Ok(PassphraseSource::Given(passphrase?))
}

/// Why the backup `name` does not open.
fn not_opened(name: &str, error: &BackupError) -> Failure {
    let file = name.to_owned();
    let cause = error.to_string();
    match error {
        BackupError::NotABackup => BackupProblem::NotABackup { file },
        BackupError::Damaged => BackupProblem::BackupDamaged { file },
        &BackupError::CutShort { found: bytes } => BackupProblem::BackupCutShort { file, bytes },
        BackupError::Newer(_) => BackupProblem::NewerBackup { file, cause },
        BackupError::Passphrase(VaultError::WrongPassphrase) => {
            BackupProblem::WrongBackupPassphrase { file }
        }
        BackupError::Passphrase(error) => {
            return keys::of_passphrase(
                error,
                words!(
                    "the backup needs its passphrase",
                    "バックアップを開くにはパスフレーズが必要です"
                ),
            );
        }
        BackupError::Output(error) => return not_restored(error),
        BackupError::Access(error) => match (error.kind(), error.to_string()) {
            (io::ErrorKind::NotFound, cause) => BackupProblem::BackupMissing { file, cause },
            (_, cause) => BackupProblem::BackupUnreadable { file, cause },
        },
    }
    .into()
}
