//! A backup that is open for reading: a file, a pipe, a device, or a folder of backups.
//!
//! Must never read a pipe twice, because it gives its bytes once.

use std::{
    fs::File,
    io::{BufReader, IsTerminal as _, Write},
    path::{Path, PathBuf},
};

use kukuri_application::{
    backup::{ArchiveReader, Extracted, SealedFiles},
    catalogue::problems::BackupProblem,
    operations::Progress,
    views::Step,
};
use kukuri_infra_keyring::{BackupError, PassphraseSource, SealedBackup};
use kukuri_node::Failure;

use super::{
    folder::FilesBeside,
    listing::{choose_newest, find_archives, read_header},
    not_opened,
};
use crate::user_file;

/// A backup whose header was read and checked, which needs no passphrase.
#[derive(Debug)]
pub struct BackupInput {
    /// How messages name it.
    name: String,
    kind: Kind,
}

#[derive(Debug)]
enum Kind {
    One {
        /// `None` for a stream that was open already.
        path: Option<PathBuf>,
        sealed: Box<SealedBackup<BufReader<File>>>,
    },
    /// The archives of a folder.
    Folder(Vec<PathBuf>),
}

impl BackupInput {
    /// Opens a backup, or a folder with backups. Blocks until a named pipe has a writer.
    ///
    /// # Errors
    /// If it is missing, damaged, cut short, or of a newer version.
    pub fn open(path: &Path) -> Result<Self, Failure> {
        let name = path.display().to_string();
        if path.is_dir() {
            let kind = Kind::Folder(find_archives(path)?);
            return Ok(Self { name, kind });
        }
        let open = || {
            if user_file::is_open_database(path) {
                return Err(BackupError::NotABackup);
            }
            let file = File::open(path)?;
            let found = file.metadata()?;
            Ok((file, found.is_file().then_some(found.len())))
        };
        let (file, bytes) = open().map_err(|error| not_opened(&name, &error))?;
        Self::read(name, Some(path.to_owned()), file, bytes)
    }

    /// Reads a backup from a stream that is already open, such as standard input.
    ///
    /// # Errors
    /// Those of [`Self::open`], and if the stream is a terminal.
    pub fn from_stream(name: &str, stream: File) -> Result<Self, Failure> {
        Self::read(name.to_owned(), None, stream, None)
    }

    /// Names where its passphrase comes from.
    pub fn with_passphrase(self, source: PassphraseSource) -> Box<dyn ArchiveReader> {
        let input = self;
        Box::new(Reader { input, source })
    }

    fn read(
        name: String,
        path: Option<PathBuf>,
        file: File,
        bytes: Option<u64>,
    ) -> Result<Self, Failure> {
        if file.is_terminal() {
            return Err(BackupProblem::BackupFromTerminal.into());
        }
        let sealed = SealedBackup::read(BufReader::new(file), bytes);
        let sealed = Box::new(sealed.map_err(|error| not_opened(&name, &error))?);
        let kind = Kind::One { path, sealed };
        Ok(Self { name, kind })
    }
}

struct Reader {
    input: BackupInput,
    source: PassphraseSource,
}

impl ArchiveReader for Reader {
    fn extract(
        self: Box<Self>,
        mut database: &mut dyn Write,
        mut files: &mut dyn Write,
        progress: &Progress,
    ) -> Result<Extracted, Failure> {
        let BackupInput { name, kind } = self.input;
        let (name, path, open) = match kind {
            Kind::One { path, sealed } => (name, path, sealed.unlock(&self.source)),
            Kind::Folder(paths) => {
                let newest = choose_newest(&name, &paths, &self.source, progress)?;
                let sealed = read_header(&newest.path);
                let open = sealed.and_then(|sealed| sealed.unlock_with_key(&newest.key));
                (newest.path.display().to_string(), Some(newest.path), open)
            }
        };
        let failed = |error: BackupError| not_opened(&name, &error);
        let open = open.map_err(failed)?;
        let file_bytes = open.file_bytes();
        let contents = open.contents.clone();
        let total = open.data_bytes();
        let beside = path.and_then(|path| FilesBeside::of(&path, open.key.clone()));
        let beside = beside.map(|files| Box::new(files) as Box<dyn SealedFiles>);
        let report = &mut |done| progress.report(Step::Restoring, done, total);
        let copied = open.copy_data(&mut database, &mut files, report);
        copied.map_err(failed)?;
        Ok(Extracted {
            file: name,
            file_bytes,
            contents,
            beside,
        })
    }
}
