//! The file `kukuri.db.part`, which becomes the database of a new profile, and its files.
//!
//! Must never leave half a database behind.

use std::{
    fs::{self, File},
    io::{self, Write},
    path::{Path, PathBuf},
    sync::Arc,
};

use async_trait::async_trait;
use kukuri_application::{
    catalogue::problems::BackupProblem,
    ports::{EventStore, SecretBytes, TopicBook},
    profile::{StagedDatabase, StagedFiles},
};
use kukuri_infra_db::{Database, NamesFile, OpenOptions, bring_up_to_date};
use kukuri_node::{Failure, Home, home, platform::SystemClock};

use super::{Scratch, loss, store_error, stored_files::Staging};

/// The endings of a database's files: the database, its log and its shared memory.
const ENDINGS: [&str; 3] = ["", "-wal", "-shm"];

pub(super) struct Staged {
    path: PathBuf,
    target: PathBuf,
    /// Created by the first write, so that an interrupted prompt for the passphrase leaves no file.
    file: Option<File>,
    database: Option<Arc<Database>>,
    files: Staging,
    home: Home,
    /// Whether the profile has keys and no database.
    lacks_database: bool,
    /// The temporary folder of a database that is only read.
    scratch: Option<Scratch>,
}

impl Staged {
    /// Deletes what a crash may have left. The caller holds the profile's lock.
    pub(super) fn begin(home: &Home, lacks_database: bool) -> Self {
        let target = home.database();
        let files = Staging(home.folder().to_owned());
        files.clear();
        let mut path = target.as_os_str().to_owned();
        path.push(".part");
        remove(path.as_ref(), &ENDINGS);
        Self {
            path: path.into(),
            target,
            file: None,
            database: None,
            files,
            home: home.clone(),
            lacks_database,
            scratch: None,
        }
    }

    pub(super) fn in_scratch(scratch: Scratch) -> Self {
        let mut staged = Self::begin(&scratch.home, false);
        staged.scratch = Some(scratch);
        staged
    }

    fn file(&mut self) -> io::Result<&File> {
        let file = match self.file.take() {
            Some(file) => file,
            None => home::create_new_private(&self.path)?,
        };
        Ok(self.file.insert(file))
    }
}

impl Write for Staged {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.file()?.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.file()?.sync_all()
    }
}

#[async_trait]
impl StagedDatabase for Staged {
    fn finish_snapshot(&mut self) -> Result<(), Failure> {
        self.flush().map_err(|error| not_restored(&error))?;
        self.file = None;
        Ok(bring_up_to_date(&self.path)?)
    }

    fn files(&self) -> Box<dyn StagedFiles> {
        Box::new(self.files.clone())
    }

    async fn open(&mut self) -> Result<(Arc<dyn EventStore>, Arc<dyn TopicBook>), Failure> {
        let clock = Arc::new(SystemClock::start());
        let database = Database::open(&self.path, OpenOptions::default(), clock).await?;
        let database = self.database.insert(Arc::new(database));
        Ok((database.clone(), database.clone()))
    }

    fn unlock(&self, key: &SecretBytes) {
        if let Some(database) = &self.database {
            database.unlock(key);
        }
    }

    fn publish(self: Box<Self>) -> Result<(), Failure> {
        if self.lacks_database {
            loss::record_loss(&self.home)?;
        }
        // The log of an unused database must not be applied to this one.
        remove(&self.target, &ENDINGS[1..]);
        let renamed = self
            .files
            .publish()
            .and_then(|()| fs::rename(&self.path, &self.target));
        let renamed = renamed.inspect_err(|_| self.files.withdraw());
        let synced = renamed.and_then(|()| home::sync_folder(&self.target));
        synced.map_err(store_error)?;
        // The database has them, and whoever opens it for writing tries again.
        if let Err(error) = NamesFile(self.home.names_file()).add_from(&self.target) {
            tracing::warn!(%error, "failed to keep the names of private topics outside the database");
        }
        Ok(())
    }
}

impl Drop for Staged {
    fn drop(&mut self) {
        // Windows deletes no file that SQLite has open. Closing waits only for threads of the database.
        #[cfg(windows)]
        if let Some(database) = &self.database
            && let Err(error) =
                futures_executor::block_on(tokio::task::unconstrained(database.close()))
        {
            tracing::debug!(%error, "a database that is discarded did not close in order");
        }
        (self.file, self.database) = (None, None);
        remove(&self.path, &ENDINGS);
        self.files.clear();
    }
}

/// The failure when the disk of the new profile does not take the database or a file.
pub(crate) fn not_restored(error: &io::Error) -> Failure {
    let cause = error.to_string();
    if home::is_full(error) {
        BackupProblem::NoRoomToRestore { cause }.into()
    } else {
        BackupProblem::RestoreNotWritten { cause }.into()
    }
}

/// Removes the files of this name with these endings.
fn remove(path: &Path, endings: &[&str]) {
    for ending in endings {
        let mut file = path.as_os_str().to_owned();
        file.push(ending);
        match fs::remove_file(&file) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => {
                tracing::warn!(%error, "a part of a new profile stays behind");
            }
            _ => {}
        }
    }
}
