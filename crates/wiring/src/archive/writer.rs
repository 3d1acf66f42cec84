//! Writes a backup beside its file and names it last; a pipe or a device is written directly.
//!
//! Must never replace a file that the caller did not allow to be replaced.

use std::{
    fs::File,
    io::{self, BufReader, BufWriter, IsTerminal as _, Read, Seek as _, Write},
    path::PathBuf,
};

use kukuri_application::{
    backup::ArchiveWriter,
    catalogue::problems::BackupProblem,
    keys::check_new_passphrase,
    operations::Progress,
    ports::{BackupContents, BackupKey, VaultError},
    views::Step,
};
use kukuri_domain::words;
use kukuri_infra_keyring::{
    BackupError, KdfCost, OpenBackup, Passphrase, PassphraseSource, SealedBackup, write_backup,
    write_backup_with_key,
};
use kukuri_node::{Failure, Home};

use super::{folder::refuse_link, not_opened};
use crate::{
    keys,
    user_file::{self, StagedFile, not_written},
};

/// A backup that is to be written.
pub struct BackupOutput {
    path: PathBuf,
    may_replace: bool,
    /// The files of the profile itself, which a backup must not replace.
    own_files: [PathBuf; 2],
    source: PassphraseSource,
    /// The key of an automatic backup, or the passphrase once `begin` has obtained it.
    seal: Option<Seal>,
    output: Option<Output>,
}

/// What seals the backup.
enum Seal {
    Passphrase(Passphrase),
    Key(BackupKey),
}

impl Seal {
    fn unlock<R: Read>(&self, sealed: SealedBackup<R>) -> Result<OpenBackup<R>, BackupError> {
        match self {
            Self::Passphrase(given) => sealed.unlock(&PassphraseSource::Given(given.clone())),
            Self::Key(key) => sealed.unlock_with_key(key),
        }
    }
}

enum Output {
    Stream(File),
    File(StagedFile),
}

impl BackupOutput {
    /// Names a file, a pipe, a device or [`user_file::STANDARD_OUTPUT`]. Links are followed.
    pub fn new(home: &Home, path: PathBuf, may_replace: bool, source: PassphraseSource) -> Self {
        Self {
            path,
            may_replace,
            own_files: [home.database(), home.vault()],
            source,
            seal: None,
            output: None,
        }
    }

    /// Names the file of an automatic backup, which replaces whatever has its name. No link is followed.
    pub(super) fn with_key(home: &Home, path: PathBuf, key: BackupKey) -> Self {
        Self {
            seal: Some(Seal::Key(key)),
            ..Self::new(home, path, true, PassphraseSource::Nobody)
        }
    }

    fn failure(&self, error: &io::Error) -> Failure {
        match error.kind() {
            io::ErrorKind::AlreadyExists => {
                BackupProblem::BackupExists { file: self.name() }.into()
            }
            // FAT32, which many USB drives have, takes no file above 4 GiB.
            io::ErrorKind::FileTooLarge => {
                let error = io::Error::new(io::ErrorKind::StorageFull, error.to_string());
                not_written(&self.path, &error)
            }
            _ => not_written(&self.path, error),
        }
    }

    fn seal(&self) -> &Seal {
        self.seal.as_ref().expect("`begin` comes first")
    }

    /// Obtains the passphrase. One that opens the backup which is being replaced is not new, so it may be short, and
    /// need not be text.
    fn choose_passphrase(&self) -> Result<Seal, Failure> {
        let failed = |error: VaultError| {
            keys::of_passphrase(
                &error,
                words!(
                    "the backup needs a passphrase",
                    "バックアップにはパスフレーズが必要です"
                ),
            )
        };
        let passphrase = self.source.for_replacing().map_err(failed)?;
        let seal = Seal::Passphrase(passphrase.clone());
        let opens = || self.open_replaced().and_then(|it| seal.unlock(it)).is_ok();
        let checked = self.source.check_text(&passphrase).map_err(failed);
        match checked.and_then(|()| check_new_passphrase(passphrase.into_bytes())) {
            Err(refusal) if !opens() => Err(refusal),
            _ => Ok(seal),
        }
    }

    fn open_output(&mut self) -> Result<(), Failure> {
        // Free the room of an earlier attempt first.
        self.output = None;
        let is_automatic = matches!(self.seal, Some(Seal::Key(_)));
        if let (true, Some(folder)) = (is_automatic, self.path.parent()) {
            refuse_link(folder)?;
        }
        let output = if is_automatic {
            StagedFile::create_in_place(self.path.clone()).map(Output::File)
        } else if user_file::is_stream(&self.path) {
            user_file::open_stream(&self.path).map(Output::Stream)
        } else {
            StagedFile::create(&self.path).map(Output::File)
        };
        let output = output.map_err(|error| self.failure(&error))?;
        if matches!(&output, Output::Stream(stream) if stream.is_terminal()) {
            return Err(BackupProblem::BackupToTerminal.into());
        }
        self.output = Some(output);
        Ok(())
    }

    /// Reads the header of the backup that `publish` would replace.
    fn open_replaced(&self) -> Result<SealedBackup<BufReader<File>>, BackupError> {
        let path = &self.path;
        if !path.is_file() || user_file::is_stream(path) || user_file::is_open_database(path) {
            return Err(BackupError::NotABackup);
        }
        let file = File::open(path)?;
        let bytes = file.metadata()?.len();
        SealedBackup::read(BufReader::new(file), Some(bytes))
    }

    /// Whether the disk is known to have less room than `bytes`. Some network file systems always report none.
    fn lacks_room(&self, bytes: u64) -> bool {
        let Some(Output::File(staged)) = &self.output else {
            return false;
        };
        let free = kukuri_infra_files::free_bytes(staged.folder());
        free.is_some_and(|free| (1..bytes).contains(&free))
    }
}

impl ArchiveWriter for BackupOutput {
    fn name(&self) -> String {
        self.path.display().to_string()
    }

    fn check(&self) -> Result<(), Failure> {
        let path = &self.path;
        let file = self.name();
        let is_target = |own: &PathBuf| user_file::is_same_file(path, own);
        if self.own_files.iter().any(is_target) {
            return Err(BackupProblem::PartOfProfile { file }.into());
        }
        if !self.may_replace && user_file::is_occupied(path) {
            return Err(BackupProblem::BackupExists { file }.into());
        }
        if user_file::is_standard_output(path) && io::stdout().is_terminal() {
            return Err(BackupProblem::BackupToTerminal.into());
        }
        user_file::check_writable(path)
    }

    fn begin(&mut self) -> Result<(), Failure> {
        if self.seal.is_none() {
            self.seal = Some(self.choose_passphrase()?);
        }
        self.open_output()
    }

    fn restart(&mut self) -> Result<bool, Failure> {
        if matches!(self.output, Some(Output::Stream(_))) {
            return Ok(false);
        }
        self.open_output().map(|()| true)
    }

    fn read_replaced(
        &self,
        mut files: &mut dyn Write,
        progress: &Progress,
    ) -> Result<bool, Failure> {
        let mut read = || {
            let sealed = self.open_replaced()?;
            if !sealed.has_files() {
                return Ok(false);
            }
            let open = self.seal().unlock(sealed)?;
            let total = open.data_bytes();
            let report = &mut |done| progress.report(Step::Checking, done, total);
            open.copy_data(&mut io::sink(), &mut files, report)?;
            Ok(true)
        };
        read().or_else(|error| match error {
            BackupError::NotABackup | BackupError::Damaged | BackupError::CutShort { .. } => {
                Ok(false)
            }
            error => {
                let file = self.name();
                let cause = error.to_string();
                Err(BackupProblem::BackupNotCompared { file, cause }.into())
            }
        })
    }

    fn read_replaced_database(
        &self,
        mut database: &mut dyn Write,
        progress: &Progress,
    ) -> Result<(), Failure> {
        let mut read = || {
            let open = self.seal().unlock(self.open_replaced()?)?;
            let total = open.data_bytes();
            let report = &mut |done| progress.report(Step::Checking, done, total);
            open.copy_database(&mut database, report)
        };
        read().map_err(|error| not_opened(&self.name(), &error))
    }

    fn write(
        &mut self,
        contents: &BackupContents,
        (mut database, database_bytes): (&mut dyn Read, u64),
        (mut files, files_bytes): (&mut dyn Read, u64),
        progress: &Progress,
    ) -> Result<u64, Failure> {
        // Do not spend hours on filling a disk that is too small for the files.
        if files_bytes > 0 && self.lacks_room(database_bytes + files_bytes) {
            return Err(self.failure(&io::ErrorKind::StorageFull.into()));
        }
        let file = match self.output.as_ref().expect("`begin` comes first") {
            Output::Stream(stream) => stream,
            Output::File(staged) => staged.file(),
        };
        let mut out = BufWriter::new(file);
        let database = (&mut database, database_bytes);
        let files = (&mut files, files_bytes);
        let report = &mut |done| progress.report(Step::Writing, done, database_bytes + files_bytes);
        let written = match self.seal() {
            Seal::Passphrase(passphrase) => {
                let sealing = (passphrase, KdfCost::PRODUCTION);
                write_backup(&mut out, sealing, contents, database, files, report)
            }
            Seal::Key(key) => {
                write_backup_with_key(&mut out, key, contents, database, files, report)
            }
        };
        let written = written.and_then(|file_bytes| {
            out.flush()?;
            // Some disks report an error only now.
            user_file::if_supported(file.sync_all())?;
            Ok(file_bytes)
        });
        written.map_err(|error| match error {
            BackupError::Access(error) => self.failure(&error),
            other => not_opened(&self.name(), &other),
        })
    }

    fn read_back(
        &mut self,
        mut files: &mut dyn Write,
        progress: &Progress,
    ) -> Result<Option<BackupContents>, Failure> {
        let Some(Output::File(staged)) = &self.output else {
            return Ok(None);
        };
        let mut file = staged.file();
        let mut read = || {
            file.rewind()?;
            let bytes = file.metadata()?.len();
            let sealed = SealedBackup::read(BufReader::new(file), Some(bytes))?;
            let open = self.seal().unlock(sealed)?;
            let contents = open.contents.clone();
            let total = open.data_bytes();
            let report = &mut |done| progress.report(Step::Checking, done, total);
            open.copy_data(&mut io::sink(), &mut files, report)?;
            Ok(Some(contents))
        };
        read().map_err(|error: BackupError| {
            let failure = Failure::from(BackupProblem::BackupNotKept { file: self.name() });
            failure.causes(&error).detail(error.to_string())
        })
    }

    fn publish(&mut self) -> Result<(), Failure> {
        let Some(Output::File(staged)) = self.output.take() else {
            return Ok(());
        };
        let published = staged.publish(self.may_replace);
        published.map_err(|error| self.failure(&error))?;
        self.may_replace = true;
        Ok(())
    }
}
