//! The port [`ProfileFiles`] over a profile's folder, its vault and SQLite.

mod files;
mod loss;
mod quotas;
mod scratch;
mod staged;
mod stored_files;
#[cfg(test)]
mod tests;

use std::{
    fs::File,
    io::{self, Read},
    sync::Arc,
};

use async_trait::async_trait;
use kukuri_application::{
    catalogue::problems::{BackupProblem, BackupRemedy},
    keys::ProfileKeys,
    operations::Progress,
    ports::{
        BackupGroup, Clock as _, EventStore, FileIndex as _, FileRecord, SecretBytes, SecretName,
        SecretVault, StoreError, TopicBook, VaultError,
    },
    profile::{
        FileCensus, ProfileFiles, ProfileState, QUOTAS, Quotas, SavedKeys, Snapshot, StagedDatabase,
    },
    protocol::membership::Me,
    views::{BackupView, Step},
};
use kukuri_domain::{AuthorId, FileId};
use kukuri_infra_db::DatabaseCopy;
use kukuri_infra_keyring::{FileVault, PassphraseSource};
use kukuri_node::{Failure, IdentityFile, config::KeyringStore, home, platform::SystemClock};

use crate::{Place, Reason, author_key::author_of, keys, start};

pub(crate) use loss::before_creating_database;
pub(crate) use scratch::Scratch;
pub(crate) use staged::not_restored;

#[async_trait]
impl ProfileFiles for Place {
    fn name(&self) -> String {
        self.home.profile().to_owned()
    }

    fn folder(&self) -> String {
        self.shown_home()
    }

    fn state(&self) -> Result<ProfileState, Failure> {
        let recorded = keys::recorded(self)?;
        let keys = recorded.as_ref().and_then(|file| file.keys);
        Ok(ProfileState {
            has_database: self.home.database().symlink_metadata().is_ok(),
            has_old_vault: recorded.is_none() && keys::has_sealed_file(self),
            author: keys.map(|keys| keys.author),
            device: keys.map(|keys| keys.device),
            endpoint: keys.map(|keys| keys.peer_id),
        })
    }

    async fn is_unused(&self) -> Result<bool, Failure> {
        if !self.home.database().exists() {
            return Ok(true);
        }
        let database = start::open_database(self, true, Arc::new(SystemClock::start())).await?;
        let is_unused = database.is_unused().await;
        let closed = database.close().await;
        Ok(is_unused.and_then(|is_unused| closed.map(|()| is_unused))?)
    }

    fn vault(&self) -> Result<Arc<dyn SecretVault>, Failure> {
        Ok(keys::existing(self)?.vault)
    }

    async fn choose_vault(&self) -> Result<Arc<dyn SecretVault>, Failure> {
        let chosen = keys::choose(self, true).await?;
        chosen.file.write(&self.home)?;
        Ok(chosen.vault)
    }

    fn public_key(&self, secret: &SecretBytes) -> Result<[u8; 32], Failure> {
        Ok(author_of(secret)?.0)
    }

    fn record_keys(&self, keys: &ProfileKeys) -> Result<Me, Failure> {
        let public = keys::public_keys(keys)?;
        let file = keys::recorded(self)?.ok_or_else(|| keys::no_keys(self))?;
        keys::record(self, file, public)?;
        Ok(Me {
            person: public.author,
            device: public.device,
            endpoint: public.peer_id,
        })
    }

    fn record_backup(&self, backup: &BackupView) {
        if let Err(error) = self.home.record_backup(backup) {
            tracing::warn!(%error, "failed to record the time of the backup");
        }
    }

    fn last_backup(&self) -> Option<BackupView> {
        self.home.last_backup()
    }

    fn record_saved_keys(&self, saved: &SavedKeys) -> Result<(), Failure> {
        let recorded = self.home.record_saved_keys(saved);
        recorded.map_err(|error| crate::user_file::not_written(self.home.folder(), &error))
    }

    fn adopt_quotas(&self, quotas: &Quotas) -> Result<(), Failure> {
        quotas::adopt(&self.home, quotas)
    }

    fn saved_keys(&self) -> Option<SavedKeys> {
        self.home.saved_keys()
    }

    fn snapshot(
        &self,
        key: &SecretBytes,
        author: AuthorId,
        progress: &Progress,
    ) -> Result<Snapshot, Failure> {
        self.home.check_links()?;
        // A mistake that was made in the configuration while the node runs must not stop its backups.
        let quotas = quotas::read(&self.home).inspect_err(|failure| {
            tracing::warn!(why = %failure.in_one_line(), "the backup lacks the quotas");
        });
        let quotas = quotas.ok().filter(|quotas| !quotas.is_empty());
        let copy = || {
            let go_on = |done, total| progress.report(Step::Copying, done, total).is_ok();
            let (copy, secrets) = DatabaseCopy::make(&self.home.database(), key, &go_on)?;
            copy.change_records(&[QUOTAS.change_to(quotas.as_ref())].into())?;
            let (files, own_uses) = copy.files(author, SystemClock::start().now().unix)?;
            let (file, bytes) = copy.open().map_err(store_error)?;
            let group = |(group, secrets)| BackupGroup { group, secrets };
            Ok(Snapshot {
                database: Box::new(OpenCopy { file, _copy: copy }),
                bytes,
                groups: secrets.into_iter().map(group).collect(),
                files,
                own_uses,
            })
        };
        copy().map_err(|error| match error {
            StoreError::DiskFull(_) => Failure::from(BackupProblem::NoRoomForCopy).causes(&error),
            StoreError::ReadOnly(_) => Failure::from(error).remedy(BackupRemedy::MakeRoomForCopy),
            other => other.into(),
        })
    }

    fn open_file(&self, file: FileId) -> Option<Box<dyn Read + Send>> {
        match stored_files::open(self.home.folder(), file) {
            Ok(file) => Some(Box::new(file)),
            Err(error) => {
                tracing::warn!(%error, "failed to open a file for the backup");
                None
            }
        }
    }

    fn stage_database(&self) -> Box<dyn StagedDatabase> {
        Box::new(staged::Staged::begin(
            &self.home,
            loss::lacks_database(self),
        ))
    }

    fn stage_scratch_database(&self) -> Result<Box<dyn StagedDatabase>, Failure> {
        let scratch = Scratch::create(&self.home)?;
        Ok(Box::new(staged::Staged::in_scratch(scratch)))
    }

    async fn open_database(
        &self,
        key: &SecretBytes,
    ) -> Result<(Arc<dyn EventStore>, Arc<dyn TopicBook>), Failure> {
        let database = start::open_database(self, false, Arc::new(SystemClock::start())).await?;
        database.unlock(key);
        Ok((database.clone(), database))
    }

    async fn read_book(&self, key: Option<&SecretBytes>) -> Result<Arc<dyn TopicBook>, Failure> {
        let database = start::open_database(self, true, Arc::new(SystemClock::start())).await?;
        if let Some(key) = key {
            database.unlock(key);
        }
        Ok(database)
    }

    async fn read_store(&self) -> Result<Arc<dyn EventStore>, Failure> {
        let database = start::open_database(self, true, Arc::new(SystemClock::start())).await?;
        Ok(database)
    }

    async fn file_records(&self) -> Result<Vec<FileRecord>, Failure> {
        let database = start::open_database(self, true, Arc::new(SystemClock::start())).await?;
        let records = database.all_file_records(None).await;
        database.close().await?;
        Ok(records?)
    }

    async fn file_census(&self, author: AuthorId) -> Result<FileCensus, Failure> {
        let database = start::open_database(self, true, Arc::new(SystemClock::start())).await?;
        let census = FileCensus::of(database.as_ref(), database.as_ref(), author).await;
        database.close().await?;
        census
    }

    fn keyring(&self) -> Result<Option<Arc<dyn SecretVault>>, Failure> {
        keyring_if(self, KeyringStore::Os)
    }

    fn former_keyring(&self) -> Option<Arc<dyn SecretVault>> {
        // `keyring` reports a record that cannot be read.
        keyring_if(self, KeyringStore::File).ok()?
    }

    async fn exists(&self) -> Result<bool, Failure> {
        let is_recorded = keys::recorded(self)?.is_some();
        Ok(is_recorded || self.home.database().is_file() || has_vault_file(self).await)
    }

    fn set_aside(&self) -> Result<String, Failure> {
        files::set_aside(&self.home).map(|folder| folder.display().to_string())
    }

    async fn delete(&self) -> Result<Vec<String>, Failure> {
        let is_in_file = |file: IdentityFile| file.key_store == KeyringStore::File;
        let has_vault = keys::recorded(self)?.is_some_and(is_in_file) || has_vault_file(self).await;
        let home = self.home.clone();
        let deleted = tokio::task::spawn_blocking(move || files::delete(&home, has_vault));
        deleted.await.map_err(Failure::unexpected)?
    }
}

/// The profile's entries in the system's keyring, if its record names this store.
fn keyring_if(place: &Place, store: KeyringStore) -> Result<Option<Arc<dyn SecretVault>>, Failure> {
    let file = keys::recorded(place)?.filter(|file| file.key_store == store);
    Ok(file.map(|file| keys::vault(place, &file, KeyringStore::Os, Reason::Move)))
}

/// Whether the file with the name of the vault has the form of one. Asks for no passphrase.
async fn has_vault_file(place: &Place) -> bool {
    let vault = FileVault::new(place.home.vault(), PassphraseSource::Nobody);
    let loaded = vault.load(SecretName::Root).await;
    matches!(loaded, Err(VaultError::PassphraseNeeded))
}

/// Reads a copy of the database, which is deleted with this.
struct OpenCopy {
    file: File,
    _copy: DatabaseCopy,
}

impl Read for OpenCopy {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.file.read(buffer)
    }
}

fn store_error(error: io::Error) -> StoreError {
    if home::is_full(&error) {
        StoreError::DiskFull(Box::new(error))
    } else {
        StoreError::Other(Box::new(error))
    }
}
