//! Saves a single file to the folder of automatic backups, or reads one back from there.
//!
//! `use_cases::files` saves a private topic's file here before it evicts it to free disk space, and reads it back when
//! it is needed again. This takes no lock on the folder, so it also works during the daily backup. Must never wait
//! without a time limit for the backup's disk, which may hang.

use std::{
    io::{self, Write},
    sync::Arc,
    time::Duration,
};

use kukuri_domain::FileId;
use tokio::{
    sync::{Mutex, mpsc},
    task::spawn_blocking,
    time::timeout,
};

use super::{AutoBackups, Unlocked};
use crate::{
    Failure,
    ports::SecretVault,
    use_cases::{
        account::profile::StagedFiles,
        maintenance::backup::{
            AutoSettings, BackupFolder,
            packing::{Unpacker, packed_bytes},
            sealed_files,
        },
    },
};

/// How long a disk may take to wake up and answer.
const ANSWER_WITHIN: Duration = Duration::from_secs(30);

/// The lowest disk speed that the time limit for saving a file allows for.
const BYTES_PER_SECOND_LEAST: u64 = 1 << 20;

/// The chunks of a file that are buffered between the backup's disk and the profile's: about 1 MB.
const CHUNKS_AHEAD: usize = 16;

/// Gives a running node access to the encrypted files in the folder of its automatic backups. Cheap to clone.
#[derive(Clone)]
pub(crate) struct BackedUpFiles {
    backups: AutoBackups,
    /// The vault that the node opened at its start, so that nobody has to type its passphrase again.
    vault: Arc<dyn SecretVault>,
    /// The keys, read from the vault once, because a keyring may be locked later.
    unlocked: Arc<Mutex<Option<Unlocked>>>,
}

/// The bytes of a file on their way out of the backup. They end early if it is damaged.
pub(crate) struct Chunks(mpsc::Receiver<Vec<u8>>);

impl Chunks {
    pub(crate) async fn next(&mut self) -> Option<Vec<u8>> {
        // A disk that hangs counts as a damaged file.
        timeout(ANSWER_WITHIN, self.0.recv()).await.ok()?
    }
}

impl BackedUpFiles {
    pub(super) fn new(backups: AutoBackups, vault: Arc<dyn SecretVault>) -> Self {
        Self {
            backups,
            vault,
            unlocked: Arc::default(),
        }
    }

    /// Makes sure that the backup has an intact copy of a file on this device. Does nothing while backups are off.
    ///
    /// # Errors
    /// If the backup's disk is absent, full or too slow.
    pub(crate) async fn save(&self, file: FileId) -> Result<(), Failure> {
        let Some(folder) = self.open().await? else {
            return Ok(());
        };
        let profile = self.backups.profile.clone();
        let now = self.backups.clock.now().unix;
        let saving = move || {
            if sealed_files::is_intact(folder.as_ref(), file, &mut |_| Ok(()))? {
                return Ok(());
            }
            sealed_files::save_one(folder.as_ref(), profile.as_ref(), file, now)
        };
        let transfer = Duration::from_secs(file.size() / BYTES_PER_SECOND_LEAST);
        within(ANSWER_WITHIN + transfer, saving).await
    }

    /// Begins to read a file from the backup. Returns `None` if backups are off, or the backup lacks the file.
    ///
    /// # Errors
    /// If the backup's disk is absent.
    pub(crate) async fn read(&self, file: FileId) -> Result<Option<Chunks>, Failure> {
        let Some(folder) = self.open().await? else {
            return Ok(None);
        };
        let looking = move || Ok(folder.has_file(file, packed_bytes(file)).then_some(folder));
        let Some(folder) = within(ANSWER_WITHIN, looking).await? else {
            return Ok(None);
        };
        let (sender, receiver) = mpsc::channel(CHUNKS_AHEAD);
        // The task ends when the receiver is dropped. If it fails, the receiver sees the chunks end early.
        spawn_blocking(move || {
            let unpacker = Unpacker::staging(Arc::new(ChunkWriter(sender)));
            sealed_files::unpack(folder.as_ref(), file, unpacker, &mut |_| Ok(()))
        });
        Ok(Some(Chunks(receiver)))
    }

    /// Returns the keys for these settings, and reads them from the vault if they are not cached.
    pub(super) async fn unlock(&self, settings: AutoSettings) -> Result<Unlocked, Failure> {
        let mut kept = self.unlocked.lock().await;
        let unlocked = match kept.take_if(|it| it.settings == settings) {
            Some(unlocked) => unlocked,
            None => Unlocked::from_vault(self.vault.as_ref(), settings).await?,
        };
        Ok(kept.insert(unlocked).clone())
    }

    /// Drops the key from memory.
    pub(super) async fn forget_key(&self) {
        self.unlocked.lock().await.take();
    }

    async fn open(&self) -> Result<Option<Box<dyn BackupFolder>>, Failure> {
        let folders = self.backups.folders.clone();
        let Some(settings) = folders.settings()? else {
            return Ok(None);
        };
        let Unlocked { settings, key, .. } = self.unlock(settings).await?;
        let opening = move || folders.open(&settings.folder, &key).map(Some);
        within(ANSWER_WITHIN, opening).await
    }
}

/// Runs `work` on the blocking pool, and stops waiting for it after `limit`.
async fn within<T: Send + 'static>(
    limit: Duration,
    work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
) -> Result<T, Failure> {
    let done = timeout(limit, spawn_blocking(work)).await;
    done.map_err(Failure::unexpected)?
        .map_err(Failure::unexpected)?
}

/// Sends what is unpacked into it to the [`Chunks`].
#[derive(Clone)]
struct ChunkWriter(mpsc::Sender<Vec<u8>>);

impl StagedFiles for ChunkWriter {
    fn create(&self, _: FileId) -> io::Result<Box<dyn Write + Send>> {
        Ok(Box::new(self.clone()))
    }

    /// Does nothing: the chunks are already sent, and their reader checks the file's hash itself.
    fn remove(&self, _: FileId) -> io::Result<()> {
        Ok(())
    }
}

impl Write for ChunkWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0
            .blocking_send(bytes.to_vec())
            .map_err(io::Error::other)?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
