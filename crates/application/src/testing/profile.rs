//! A whole profile in memory, for tests: its vault, database, files and backup archives, and a node that runs on them.
//!
//! [`FakeProfile::start`] returns a node with a real engine and real use cases on fake ports. A test can make one step
//! fail with [`FakeProfile::set_fault`], or copy a device with [`FakeProfile::fork`].

mod backup_disk;

use std::{
    collections::{BTreeMap, HashMap},
    io::{self, Cursor, Read, Write},
    sync::{
        Arc, Mutex, Weak,
        atomic::{AtomicU64, Ordering},
    },
};

use async_trait::async_trait;
use kukuri_domain::{AuthorId, DeviceId, FileId, TopicKeys, TopicName, UnixMs, event::Verifier};
use kukuri_protocol::membership::Me;
use tokio::{runtime::Handle, task::JoinSet};

use super::{
    book::MemoryBook,
    clock::TokioClock,
    export::MemoryDisk,
    files::{FakePictures, MemoryFiles},
    lock,
    network::Hub,
    pairing::FakeLink,
    pairing::peer_of,
    store::MemoryStore,
    vault::{FakeIdentity, FakeVault},
};
use crate::{
    catalogue::{
        failure::Failure,
        problems::{BackupProblem, FileProblem, KeyProblem},
    },
    client::{Client, Profile, Services},
    engine::{Engine, KnownPeersSource, Ports, Settings},
    ports::{
        BackupContents, BackupGroup, Clock, EventLog as _, EventStore, FileIndex as _, FileRecord,
        FileUseQuery, GroupChange, Identity as _, KeyStore, PeerSource, SecretBytes, SecretVault,
        StoreError, TopicBook,
    },
    use_cases::{
        account::{
            keys::{ProfileKeys, open_or_create_keys},
            profile::{
                FileCensus, ProfileFiles, ProfileState, SavedKeys, Snapshot, StagedDatabase,
                StagedFiles,
            },
        },
        devices::browsers::BrowserServices,
        files::{FileServerServices, FileServices, FileSettings},
        mailbox::MailboxServices,
        maintenance::{
            backup::{ArchiveReader, ArchiveWriter, Archives, Extracted, SealedFiles},
            operations::Progress,
        },
    },
    views::{BackupView, Step},
};
use backup_disk::{BackupDisk, FilesBeside};

pub use backup_disk::{BACKUP_DISK, BACKUP_PASSPHRASE};

/// The databases that were copied for a backup, by number. A fake database cannot be serialised, so the bytes of its
/// snapshot are only that number. A copy lives as long as its snapshot, or an archive that holds it.
static COPIES: Mutex<BTreeMap<u64, Weak<Database>>> = Mutex::new(BTreeMap::new());
static NEXT_COPY: AtomicU64 = AtomicU64::new(0);

/// A step of a profile or an archive that can be made to fail.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(missing_docs, reason = "each is named after its method")]
pub enum Fault {
    ChooseVault,
    RecordKeys,
    Snapshot,
    FinishSnapshot,
    OpenDatabase,
    PublishDatabase,
    Begin,
    Write,
    ReadBack,
    /// The archive returns other contents than were written.
    Garble,
    /// The archive returns other files than were written.
    GarbleFiles,
    PublishArchive,
    WriteFile,
    Extract,
    ReadBook,
    /// The database is deleted, and the record of the keys is not.
    Delete,
}

/// A profile whose folder is in memory. Clones share it.
#[derive(Clone)]
pub struct FakeProfile {
    /// Its vault.
    pub vault: Arc<FakeVault>,
    /// The clock of its machine.
    pub clock: Arc<dyn Clock>,
    /// How its next node handles files.
    pub file_settings: FileSettings,
    /// The ceiling of each topic, if it is set before the first start.
    pub topic_bytes_max: Option<u64>,
    /// The least limit of a public topic in its next node.
    pub limit_bytes_least: u64,
    /// How its next node serves browsers.
    pub browsers: Option<BrowserServices>,
    /// How its next node reaches the relays of mailboxes.
    pub mailbox: Option<MailboxServices>,
    /// How its next node reaches file servers. Without them, it treats files as version 0.5.0 does.
    pub file_servers: Option<FileServerServices>,
    /// Where its exports go.
    pub exports: MemoryDisk,
    folder: Arc<Mutex<Folder>>,
    backup_disk: Arc<Mutex<BackupDisk>>,
}

#[derive(Default)]
struct Folder {
    database: Option<Database>,
    me: Option<Me>,
    files: Arc<MemoryFiles>,
    last_backup: Option<BackupView>,
    saved_keys: Option<SavedKeys>,
    fault: Option<Fault>,
}

#[derive(Clone)]
struct Database {
    store: Arc<MemoryStore>,
    book: Arc<MemoryBook>,
}

impl Database {
    fn fork(&self, clock: &Arc<dyn Clock>) -> Self {
        let store = Arc::new(self.store.fork(clock.clone()));
        store.reopen();
        let book = Arc::new(self.book.fork(store.clone()));
        Self { store, book }
    }

    /// The copy that the bytes of a snapshot name.
    fn copy_named(bytes: &[u8]) -> Option<Arc<Self>> {
        let number = u64::from_be_bytes(bytes.try_into().ok()?);
        lock(&COPIES).get(&number)?.upgrade()
    }
}

/// Reads the number of a copy, and keeps the copy alive.
struct OpenCopy {
    number: Cursor<[u8; 8]>,
    _copy: Arc<Database>,
}

impl OpenCopy {
    fn new(copy: Database) -> Self {
        let copy = Arc::new(copy);
        let number = NEXT_COPY.fetch_add(1, Ordering::Relaxed);
        let mut copies = lock(&COPIES);
        copies.retain(|_, copy| copy.strong_count() > 0);
        copies.insert(number, Arc::downgrade(&copy));
        Self {
            number: Cursor::new(number.to_be_bytes()),
            _copy: copy,
        }
    }
}

impl Read for OpenCopy {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.number.read(buffer)
    }
}

/// A node over fakes. Dropping it ends its tasks.
pub struct FakeNode {
    /// Its API.
    pub client: Client,
    /// Its archives.
    pub archives: FakeArchives,
    engine: Engine,
    tasks: JoinSet<()>,
}

impl FakeNode {
    /// Stops the node in order. Its store stays open.
    pub async fn stop(mut self) {
        self.client.stop_operations().await;
        self.tasks.shutdown().await;
        self.engine.shutdown().await;
    }
}

impl Default for FakeProfile {
    fn default() -> Self {
        Self {
            vault: Arc::default(),
            clock: Arc::new(TokioClock::new(UnixMs(1_795_252_400_000))),
            folder: Arc::default(),
            backup_disk: Arc::default(),
            file_settings: FileSettings::default(),
            topic_bytes_max: None,
            limit_bytes_least: Settings::default().limit_bytes_least,
            browsers: None,
            mailbox: None,
            file_servers: None,
            exports: MemoryDisk::default(),
        }
    }
}

impl FakeProfile {
    /// A new profile on a machine with this clock.
    pub fn with_clock(clock: Arc<dyn Clock>) -> Self {
        Self {
            clock,
            ..Self::default()
        }
    }

    /// A copy of the whole device that shares only the clock with it, and has no fault.
    pub fn fork(&self) -> Self {
        let folder = lock(&self.folder);
        let folder = Folder {
            database: folder.database.as_ref().map(|one| one.fork(&self.clock)),
            me: folder.me,
            files: Arc::new(folder.files.fork()),
            last_backup: folder.last_backup.clone(),
            saved_keys: folder.saved_keys.clone(),
            fault: None,
        };
        Self {
            vault: Arc::new(self.vault.fork()),
            file_settings: self.file_settings,
            topic_bytes_max: self.topic_bytes_max,
            limit_bytes_least: self.limit_bytes_least,
            browsers: None,
            mailbox: self.mailbox.clone(),
            file_servers: self.file_servers.clone(),
            exports: MemoryDisk::default(),
            clock: self.clock.clone(),
            folder: Arc::new(Mutex::new(folder)),
            backup_disk: Arc::new(Mutex::new(lock(&self.backup_disk).fork())),
        }
    }

    /// A client of the profile without a node.
    ///
    /// # Panics
    /// If the profile has no keys or no database yet.
    pub fn offline(&self) -> Client {
        let me = lock(&self.folder).me.expect("the profile has keys");
        let store = self.store();
        store.reopen();
        Client::offline(
            store,
            self.book(),
            self.clock.clone(),
            self.profile(me),
            Some(self.file_services()),
            self.browsers.clone(),
        )
    }

    /// Makes one step fail as on a full disk, or none.
    pub fn set_fault(&self, fault: Option<Fault>) {
        lock(&self.folder).fault = fault;
    }

    /// The event store of its database.
    ///
    /// # Panics
    /// If the profile has no database yet.
    pub fn store(&self) -> Arc<MemoryStore> {
        self.database().expect("the profile has a database").store
    }

    /// The topic book of its database.
    ///
    /// # Panics
    /// If the profile has no database yet.
    pub fn book(&self) -> Arc<MemoryBook> {
        self.database().expect("the profile has a database").book
    }

    /// Removes all events from a public topic, as a flood that exceeds its quota does. Its circle topics, which hold
    /// the events of approved people, keep theirs.
    ///
    /// # Panics
    /// If the profile has no database yet.
    pub async fn push_out(&self, name: &TopicName) {
        let store = self.store();
        let plain = TopicKeys::public(name.clone()).id;
        let stored = store.newest(plain, u32::MAX, None).await.expect("read");
        let events = Verifier::default().genuine(stored.into_iter().map(|it| it.event).collect());
        let moved = store.transfer(plain, plain.aside(), events, true).await;
        moved.expect("moved");
    }

    /// The bytes of its files, and the files of its user.
    pub fn files(&self) -> Arc<MemoryFiles> {
        lock(&self.folder).files.clone()
    }

    fn file_services(&self) -> FileServices {
        FileServices {
            store: self.files(),
            pictures: Arc::new(FakePictures),
            settings: self.file_settings,
            exports: Some(Arc::new(self.exports.clone())),
        }
    }

    /// New, empty archives that fail with this profile's fault.
    pub fn archives(&self) -> FakeArchives {
        FakeArchives {
            files: Arc::default(),
            profile: self.clone(),
            beside: None,
        }
    }

    /// Starts the profile's node with its topics. The first start makes the keys and the database.
    ///
    /// # Panics
    /// If the vault or a fault refuses.
    pub async fn start(&self, hub: &Hub, link: &FakeLink) -> FakeNode {
        self.start_with(hub, link, Vec::new()).await
    }

    /// Like `start`, with further sources of peers beside the remembered ones.
    ///
    /// # Panics
    /// If the vault or a fault refuses.
    pub async fn start_with(
        &self,
        hub: &Hub,
        link: &FakeLink,
        mut sources: Vec<Arc<dyn PeerSource>>,
    ) -> FakeNode {
        let keys = open_or_create_keys(self.vault.as_ref(), true).await;
        let keys = keys.expect("the vault works");
        let me = self.record_keys(&keys).expect("no fault is set");
        let database = self.open_or_create_database();
        sources.insert(0, Arc::new(KnownPeersSource::new(database.book.clone())));
        let ports = Ports {
            store: database.store,
            book: database.book,
            network: hub.network(me.endpoint),
            sources,
            identity: Arc::new(FakeIdentity::from_secret(&keys.identity_secret)),
            device: Arc::new(FakeIdentity::from_secret(&keys.device_key)),
            clock: self.clock.clone(),
        };
        let profile = self.profile(me);
        let archives = self.archives();
        let services = Services {
            profile: Some(Arc::new(self.clone())),
            archives: Some(Arc::new(archives.clone())),
            auto_backups: Some((self.auto_backups(), self.vault.clone())),
            pairing: Some(Arc::new(link.clone())),
            files: Some(self.file_services()),
            file_network: Some(hub.network(me.endpoint)),
            browsers: self.browsers.clone(),
            mailbox: self.mailbox.clone(),
            file_servers: self.file_servers.clone(),
            ..Services::default()
        };
        let settings = Settings {
            limit_bytes_least: self.limit_bytes_least,
            ..Settings::default()
        };
        let engine = Engine::start(ports.clone(), settings);
        let mut tasks = JoinSet::new();
        let client = Client::start(engine.clone(), &ports, profile, services, &mut tasks);
        engine.join_recorded().await.expect("the topics are joined");
        FakeNode {
            client,
            archives,
            engine,
            tasks,
        }
    }

    fn profile(&self, me: Me) -> Profile {
        Profile {
            name: self.name(),
            home: self.folder(),
            version: "1.2.3".to_owned(),
            author: me.person,
            peer_id: me.endpoint,
            key_store: KeyStore::Memory,
        }
    }

    fn open_or_create_database(&self) -> Database {
        let mut folder = lock(&self.folder);
        let database = folder.database.get_or_insert_with(|| self.new_database());
        database.store.reopen();
        database.clone()
    }

    fn new_database(&self) -> Database {
        let store = MemoryStore::new(self.clock.clone());
        let store = Arc::new(match self.topic_bytes_max {
            Some(bytes) => store.with_ceiling(bytes),
            None => store,
        });
        let book = Arc::new(MemoryBook::beside(store.clone()));
        Database { store, book }
    }

    fn database(&self) -> Option<Database> {
        lock(&self.folder).database.clone()
    }

    fn pass(&self, step: Fault) -> Result<(), Failure> {
        if lock(&self.folder).fault == Some(step) {
            Err(StoreError::DiskFull(format!("at {step:?}").into()).into())
        } else {
            Ok(())
        }
    }
}

#[async_trait]
impl ProfileFiles for FakeProfile {
    fn name(&self) -> String {
        "default".to_owned()
    }

    fn folder(&self) -> String {
        "~/kukuri".to_owned()
    }

    fn state(&self) -> Result<ProfileState, Failure> {
        let folder = lock(&self.folder);
        Ok(ProfileState {
            has_database: folder.database.is_some(),
            author: folder.me.map(|me| me.person),
            device: folder.me.map(|me| me.device),
            endpoint: folder.me.map(|me| me.endpoint),
            has_old_vault: false,
        })
    }

    async fn is_unused(&self) -> Result<bool, Failure> {
        match self.database() {
            Some(database) => Ok(database.book.list_joined().await?.is_empty()),
            None => Ok(true),
        }
    }

    fn vault(&self) -> Result<Arc<dyn SecretVault>, Failure> {
        let profile = self.name();
        let author = self.state()?.author;
        author.ok_or(KeyProblem::NoIdentity { profile })?;
        Ok(self.vault.clone())
    }

    async fn choose_vault(&self) -> Result<Arc<dyn SecretVault>, Failure> {
        self.pass(Fault::ChooseVault)?;
        Ok(self.vault.clone())
    }

    fn public_key(&self, secret: &SecretBytes) -> Result<[u8; 32], Failure> {
        Ok(FakeIdentity::from_secret(secret).author().0)
    }

    fn record_keys(&self, keys: &ProfileKeys) -> Result<Me, Failure> {
        self.pass(Fault::RecordKeys)?;
        let me = Me {
            person: AuthorId(self.public_key(&keys.identity_secret)?),
            device: DeviceId(self.public_key(&keys.device_key)?),
            endpoint: peer_of(&keys.endpoint_key),
        };
        lock(&self.folder).me = Some(me);
        Ok(me)
    }

    fn record_backup(&self, backup: &BackupView) {
        lock(&self.folder).last_backup = Some(backup.clone());
    }

    /// A fake has no configuration file, and so its snapshots have no quotas.
    fn adopt_quotas(&self, _: &crate::profile::Quotas) -> Result<(), Failure> {
        Ok(())
    }

    fn record_saved_keys(&self, saved: &SavedKeys) -> Result<(), Failure> {
        lock(&self.folder).saved_keys = Some(saved.clone());
        Ok(())
    }

    fn saved_keys(&self) -> Option<SavedKeys> {
        lock(&self.folder).saved_keys.clone()
    }

    fn last_backup(&self) -> Option<BackupView> {
        lock(&self.folder).last_backup.clone()
    }

    fn snapshot(
        &self,
        _: &SecretBytes,
        author: AuthorId,
        progress: &Progress,
    ) -> Result<Snapshot, Failure> {
        self.pass(Fault::Snapshot)?;
        report(progress, Step::Copying)?;
        let database = self.database().expect("the profile has a database");
        let copy = database.fork(&self.clock);
        copy.store.prepare_backup();
        let mut groups = Vec::new();
        let (files, own_uses) = Handle::current().block_on(async {
            for stored in copy.book.groups().await? {
                let group = stored.group;
                let secrets = stored.secrets;
                let change = GroupChange {
                    forgotten: secrets.iter().map(|secret| secret.name).collect(),
                    ..GroupChange::new(group)
                };
                copy.book.change_group(change).await?;
                groups.push(BackupGroup { group, secrets });
            }
            let own_uses = copy.store.file_uses(FileUseQuery::By(author)).await?;
            Ok::<_, Failure>((copy.store.all_file_records(None).await?, own_uses))
        })?;
        Ok(Snapshot {
            bytes: size_of::<u64>() as u64,
            database: Box::new(OpenCopy::new(copy)),
            groups,
            files,
            own_uses,
        })
    }

    fn open_file(&self, file: FileId) -> Option<Box<dyn Read + Send>> {
        Some(Box::new(Cursor::new(self.files().bytes_of(file)?)))
    }

    fn stage_scratch_database(&self) -> Result<Box<dyn StagedDatabase>, Failure> {
        Ok(self.stage_database())
    }

    fn stage_database(&self) -> Box<dyn StagedDatabase> {
        Box::new(Staged {
            database: self.new_database(),
            profile: self.clone(),
            written: Vec::new(),
            files: FilesInMemory::default(),
        })
    }

    async fn open_database(
        &self,
        _: &SecretBytes,
    ) -> Result<(Arc<dyn EventStore>, Arc<dyn TopicBook>), Failure> {
        self.pass(Fault::OpenDatabase)?;
        let Database { store, book } = self.open_or_create_database();
        Ok((store, book))
    }

    async fn read_book(&self, _: Option<&SecretBytes>) -> Result<Arc<dyn TopicBook>, Failure> {
        self.pass(Fault::ReadBook)?;
        let profile = self.name();
        let folder = self.folder();
        let database = self.database();
        let database = database.ok_or(FileProblem::EmptyProfile { profile, folder })?;
        Ok(database.book)
    }

    async fn read_store(&self) -> Result<Arc<dyn EventStore>, Failure> {
        self.read_book(None).await?;
        // The store of a profile without a node is closed.
        let store = self.store().fork(self.clock.clone());
        store.reopen();
        Ok(Arc::new(store))
    }

    async fn file_records(&self) -> Result<Vec<FileRecord>, Failure> {
        Ok(self.read_store().await?.all_file_records(None).await?)
    }

    async fn file_census(&self, author: AuthorId) -> Result<FileCensus, Failure> {
        self.read_book(None).await?;
        // The store of a profile without a node is closed.
        let database = self.database().expect("its book was read");
        let Database { store, book } = database.fork(&self.clock);
        FileCensus::of(store.as_ref(), book.as_ref(), author).await
    }

    fn keyring(&self) -> Result<Option<Arc<dyn SecretVault>>, Failure> {
        Ok(Some(self.vault.clone()))
    }

    fn former_keyring(&self) -> Option<Arc<dyn SecretVault>> {
        None
    }

    async fn exists(&self) -> Result<bool, Failure> {
        let folder = lock(&self.folder);
        Ok(folder.me.is_some() || folder.database.is_some() || !self.vault.is_empty())
    }

    fn set_aside(&self) -> Result<String, Failure> {
        *lock(&self.folder) = Folder::default();
        Ok(format!("{}/unused-1", self.folder()))
    }

    async fn delete(&self) -> Result<Vec<String>, Failure> {
        lock(&self.folder).database = None;
        self.pass(Fault::Delete)?;
        *lock(&self.folder) = Folder::default();
        lock(&self.backup_disk).settings = None;
        Ok(Vec::new())
    }
}

struct Staged {
    profile: FakeProfile,
    written: Vec<u8>,
    database: Database,
    files: FilesInMemory,
}

/// The files of a staged database. Clones share them.
#[derive(Clone, Default)]
struct FilesInMemory(Arc<Mutex<BTreeMap<FileId, Vec<u8>>>>);

/// Writes one of the files.
struct FileInMemory(FilesInMemory, FileId);

impl StagedFiles for FilesInMemory {
    fn create(&self, file: FileId) -> io::Result<Box<dyn Write + Send>> {
        Ok(Box::new(FileInMemory(self.clone(), file)))
    }

    fn remove(&self, file: FileId) -> io::Result<()> {
        lock(&self.0).remove(&file);
        Ok(())
    }
}

impl Write for FileInMemory {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let Self(FilesInMemory(files), file) = self;
        lock(files).entry(*file).or_default().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Write for Staged {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.written.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[async_trait]
impl StagedDatabase for Staged {
    fn finish_snapshot(&mut self) -> Result<(), Failure> {
        self.profile.pass(Fault::FinishSnapshot)?;
        let copy = Database::copy_named(&self.written);
        let copy = copy.ok_or_else(|| StoreError::Corrupt("it is no snapshot".into()))?;
        self.database = copy.fork(&self.profile.clock);
        Ok(())
    }

    fn files(&self) -> Box<dyn StagedFiles> {
        Box::new(self.files.clone())
    }

    async fn open(&mut self) -> Result<(Arc<dyn EventStore>, Arc<dyn TopicBook>), Failure> {
        self.profile.pass(Fault::OpenDatabase)?;
        let Database { store, book } = self.database.clone();
        Ok((store, book))
    }

    fn unlock(&self, _: &SecretBytes) {}

    fn publish(self: Box<Self>) -> Result<(), Failure> {
        self.profile.pass(Fault::PublishDatabase)?;
        self.database.store.reopen();
        let mut folder = lock(&self.profile.folder);
        (folder.database, folder.files) = (Some(self.database), Arc::default());
        for bytes in lock(&self.files.0).values() {
            folder.files.insert(bytes.clone().into());
        }
        Ok(())
    }
}

/// Archives in memory, by name. Clones share them.
#[derive(Clone)]
pub struct FakeArchives {
    files: Arc<Mutex<HashMap<String, Sealed>>>,
    profile: FakeProfile,
    /// The sealed files beside them.
    beside: Option<SealedByName>,
}

type SealedByName = Arc<Mutex<BTreeMap<String, Vec<u8>>>>;

#[derive(Clone)]
struct Sealed {
    passphrase: String,
    contents: BackupContents,
    database: Vec<u8>,
    files: Vec<u8>,
    _copy: Option<Arc<Database>>,
}

impl Sealed {
    fn bytes(&self) -> u64 {
        (self.database.len() + self.files.len()) as u64
    }
}

struct Archive {
    archives: FakeArchives,
    file: String,
    passphrase: String,
    may_replace: bool,
    sealed: Option<Sealed>,
}

impl FakeArchives {
    /// The same archives, read on the machine of another profile and failing with its fault.
    pub fn on(&self, profile: &FakeProfile) -> Self {
        Self {
            profile: profile.clone(),
            ..self.clone()
        }
    }

    /// The secrets in an archive, if it exists.
    pub fn contents(&self, file: &str) -> Option<BackupContents> {
        Some(lock(&self.files).get(file)?.contents.clone())
    }

    /// Prepares to write an archive that may replace an existing one.
    pub fn replace(&self, file: &str, passphrase: &str) -> Box<dyn ArchiveWriter> {
        let mut archive = self.archive(file, passphrase);
        archive.may_replace = true;
        archive
    }

    fn archive(&self, file: &str, passphrase: &str) -> Box<Archive> {
        Box::new(Archive {
            archives: self.clone(),
            file: file.to_owned(),
            passphrase: passphrase.to_owned(),
            may_replace: false,
            sealed: lock(&self.files).get(file).cloned(),
        })
    }
}

impl Archives for FakeArchives {
    fn create(&self, file: &str, passphrase: &str) -> Result<Box<dyn ArchiveWriter>, Failure> {
        Ok(self.archive(file, passphrase))
    }

    fn open(&self, file: &str, passphrase: &str) -> Result<Box<dyn ArchiveReader>, Failure> {
        let archive = self.archive(file, passphrase);
        let file = file.to_owned();
        let cause = "no such file".to_owned();
        match archive.sealed {
            Some(_) => Ok(archive),
            None => Err(BackupProblem::BackupMissing { file, cause }.into()),
        }
    }
}

impl Archive {
    fn copy_files(&self, out: &mut dyn Write) -> Result<(), Failure> {
        let mut files = self.sealed.as_ref().expect("it exists").files.clone();
        if self.archives.profile.pass(Fault::GarbleFiles).is_err() {
            files[0] ^= 1;
        }
        out.write_all(&files).map_err(Failure::unexpected)
    }
}

impl ArchiveWriter for Archive {
    fn name(&self) -> String {
        self.file.clone()
    }

    fn check(&self) -> Result<(), Failure> {
        let file = self.file.clone();
        match self.archives.contents(&file) {
            Some(_) if !self.may_replace => Err(BackupProblem::BackupExists { file }.into()),
            _ => Ok(()),
        }
    }

    fn begin(&mut self) -> Result<(), Failure> {
        self.archives.profile.pass(Fault::Begin)
    }

    fn restart(&mut self) -> Result<bool, Failure> {
        Ok(true)
    }

    fn read_replaced_database(&self, out: &mut dyn Write, _: &Progress) -> Result<(), Failure> {
        let database = &self.sealed.as_ref().expect("it exists").database;
        out.write_all(database).map_err(Failure::unexpected)
    }

    fn read_replaced(&self, files: &mut dyn Write, _: &Progress) -> Result<bool, Failure> {
        let Some(replaced) = self.sealed.as_ref().filter(|one| !one.files.is_empty()) else {
            return Ok(false);
        };
        if replaced.passphrase != self.passphrase {
            let file = self.file.clone();
            let cause = "the passphrase is wrong".to_owned();
            return Err(BackupProblem::BackupNotCompared { file, cause }.into());
        }
        self.copy_files(files).map(|()| true)
    }

    fn write(
        &mut self,
        contents: &BackupContents,
        database: (&mut dyn Read, u64),
        files: (&mut dyn Read, u64),
        progress: &Progress,
    ) -> Result<u64, Failure> {
        self.archives.profile.pass(Fault::Write)?;
        report(progress, Step::Writing)?;
        let bytes = database.1 + files.1;
        self.archives.profile.check_backup_room(bytes)?;
        let database = read_section(database)?;
        let files = read_section(files)?;
        self.sealed = Some(Sealed {
            passphrase: self.passphrase.clone(),
            contents: contents.clone(),
            _copy: Database::copy_named(&database),
            database,
            files,
        });
        Ok(bytes)
    }

    fn read_back(
        &mut self,
        files: &mut dyn Write,
        progress: &Progress,
    ) -> Result<Option<BackupContents>, Failure> {
        self.archives.profile.pass(Fault::ReadBack)?;
        report(progress, Step::Checking)?;
        self.copy_files(files)?;
        let mut contents = self.sealed.clone().expect("it was written").contents;
        if self.archives.profile.pass(Fault::Garble).is_err() {
            contents.identity = SecretBytes::new([1; 32]);
        }
        Ok(Some(contents))
    }

    fn publish(&mut self) -> Result<(), Failure> {
        self.archives.profile.pass(Fault::PublishArchive)?;
        self.check()?;
        let sealed = self.sealed.take().expect("it was written");
        lock(&self.archives.files).insert(self.file.clone(), sealed);
        self.may_replace = true;
        Ok(())
    }
}

impl ArchiveReader for Archive {
    fn extract(
        self: Box<Self>,
        database: &mut dyn Write,
        files: &mut dyn Write,
        progress: &Progress,
    ) -> Result<Extracted, Failure> {
        let sealed = self.sealed.as_ref().expect("it exists");
        if sealed.passphrase != self.passphrase {
            return Err(BackupProblem::WrongBackupPassphrase { file: self.file }.into());
        }
        self.archives.profile.pass(Fault::Extract)?;
        report(progress, Step::Restoring)?;
        let written = database.write_all(&sealed.database);
        written.map_err(Failure::unexpected)?;
        self.copy_files(files)?;
        let beside = self.archives.beside.clone().map(|files| {
            let passphrase = self.passphrase.clone();
            Box::new(FilesBeside { files, passphrase }) as Box<dyn SealedFiles>
        });
        let contents = sealed.contents.clone();
        Ok(Extracted {
            file_bytes: sealed.bytes(),
            file: self.file,
            contents,
            beside,
        })
    }
}

fn read_section((from, bytes): (&mut dyn Read, u64)) -> Result<Vec<u8>, Failure> {
    let mut section = vec![0; usize::try_from(bytes).map_err(Failure::unexpected)?];
    from.read_exact(&mut section).map_err(Failure::unexpected)?;
    Ok(section)
}

fn report(progress: &Progress, step: Step) -> Result<(), Failure> {
    progress.report(step, 1, 1).map_err(Failure::unexpected)
}
