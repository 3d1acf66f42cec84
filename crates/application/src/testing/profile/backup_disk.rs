//! A fake of the disk to which a [`FakeProfile`] writes its automatic backups. A test can fill or unmount it.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    io::{Read, Write},
    mem,
    sync::{Arc, Mutex, MutexGuard},
};

use kukuri_domain::FileId;

use super::{FakeArchives, FakeProfile, Fault, Sealed, lock, read_section};
use crate::{
    catalogue::{
        failure::Failure,
        problems::{BackupProblem, OperationProblem, UserFileProblem},
    },
    client::Client,
    ports::{BackupKey, KeyParams, SecretBytes},
    use_cases::maintenance::backup::{
        ArchiveReader, ArchiveWriter, Archives as _, AutoBackups, AutoSettings, AutoState,
        BackupFolder, BackupFolders, FileLedger, ListedArchive, OnBytes, SealedFiles,
    },
};

/// The only folder of the disk.
pub const BACKUP_DISK: &str = "/media/usb";

/// The passphrase of [`FakeProfile::switch_on_backups`].
pub const BACKUP_PASSPHRASE: &str = "correct horse battery";

type Shared<T> = Arc<Mutex<T>>;

/// What a profile remembers of its automatic backups, and their disk.
#[derive(Default)]
pub(super) struct BackupDisk {
    pub(super) settings: Option<AutoSettings>,
    state: AutoState,
    ledger: FileLedger,
    is_unmounted: bool,
    /// The most bytes that it holds.
    capacity: Option<u64>,
    is_locked: bool,
    /// The passphrase of each salt that was drawn.
    passphrases: Vec<Vec<u8>>,
    /// The folders of the device, by name.
    folders: BTreeMap<String, Folder>,
    files_written: usize,
}

#[derive(Clone, Default)]
struct Folder {
    archives: Shared<HashMap<String, Sealed>>,
    files: Shared<BTreeMap<String, Vec<u8>>>,
}

impl BackupDisk {
    /// A copy that shares nothing with it.
    pub(super) fn fork(&self) -> Self {
        let fork = |(name, folder): (&String, &Folder)| {
            let copy = Folder {
                archives: Arc::new(Mutex::new(lock(&folder.archives).clone())),
                files: Arc::new(Mutex::new(lock(&folder.files).clone())),
            };
            (name.clone(), copy)
        };
        Self {
            settings: self.settings.clone(),
            state: self.state.clone(),
            ledger: self.ledger.clone(),
            is_locked: false,
            passphrases: self.passphrases.clone(),
            folders: self.folders.iter().map(fork).collect(),
            ..*self
        }
    }

    /// The folder of the first passphrase.
    fn first_folder(&self) -> Folder {
        self.folders.values().next().cloned().unwrap_or_default()
    }

    fn mounted_folder(&self, name: &str) -> Result<Folder, Failure> {
        let found = self.folders.get(name).filter(|_| !self.is_unmounted);
        let folder = name.to_owned();
        Ok(found
            .cloned()
            .ok_or(BackupProblem::NoBackupFolder { folder })?)
    }

    fn used_bytes(&self) -> u64 {
        let of_folder = |folder: &Folder| {
            let archives: u64 = lock(&folder.archives).values().map(Sealed::bytes).sum();
            let files: usize = lock(&folder.files).values().map(Vec::len).sum();
            archives + files as u64
        };
        self.folders.values().map(of_folder).sum()
    }

    fn free_bytes(&self) -> Option<u64> {
        Some(self.capacity?.saturating_sub(self.used_bytes()))
    }
}

fn key_of(passphrase: &[u8], params: KeyParams) -> BackupKey {
    let secret = blake3::hash(&[passphrase, &params.salt[..]].concat());
    let secret = SecretBytes::new(*secret.as_bytes());
    BackupKey { params, secret }
}

fn sealed_name(passphrase: &str, file: FileId) -> String {
    format!("{passphrase} {file}")
}

fn params_of(salt: usize) -> KeyParams {
    KeyParams {
        memory_kib: 0,
        passes: 0,
        lanes: 0,
        salt: (salt as u128).to_be_bytes(),
    }
}

impl FakeProfile {
    /// Its automatic backups.
    pub fn auto_backups(&self) -> AutoBackups {
        AutoBackups {
            profile: Arc::new(self.clone()),
            folders: Arc::new(self.clone()),
            clock: self.clock.clone(),
        }
    }

    /// Switches automatic backups on through the client of its node, which makes the first one 5 s later.
    ///
    /// # Panics
    /// If the vault or a fault refuses.
    pub async fn switch_on_backups(&self, client: &Client) {
        let switched = client.start_auto_backups(BACKUP_DISK, BACKUP_PASSPHRASE);
        switched.await.expect("automatic backups are switched on");
    }

    /// Opens its newest automatic backup, with the files beside it, on the machine of the profile `on`. The
    /// disk outlasts the profile's erasure.
    pub fn newest_auto_backup(&self, on: &Self) -> Option<Box<dyn ArchiveReader>> {
        self.newest_auto_backup_under(BACKUP_PASSPHRASE, on)
    }

    /// The same for the folder of any passphrase.
    pub fn newest_auto_backup_under(
        &self,
        passphrase: &str,
        on: &Self,
    ) -> Option<Box<dyn ArchiveReader>> {
        let folders = lock(&self.backup_disk).folders.clone();
        let now = on.clock.now().unix;
        folders.into_values().find_map(|folder| {
            // As in the restore of a folder, one that is dated ahead comes last.
            let (_, name) = lock(&folder.archives)
                .iter()
                .filter(|(_, sealed)| sealed.passphrase == passphrase)
                .map(|(name, sealed)| (!sealed.contents.made_at.is_ahead_of(now), name.clone()))
                .max()?;
            folder.archives_on(on).open(&name, passphrase).ok()
        })
    }

    /// The names of its automatic backups.
    pub fn auto_backup_names(&self) -> BTreeSet<String> {
        let folder = lock(&self.backup_disk).first_folder();
        lock(&folder.archives).keys().cloned().collect()
    }

    /// How many sealed files the disk has, and how many were ever written.
    pub fn sealed_file_counts(&self) -> (usize, usize) {
        let disk = lock(&self.backup_disk);
        let count = lock(&disk.first_folder().files).len();
        (count, disk.files_written)
    }

    /// Whether the disk has an intact copy of a file under [`BACKUP_PASSPHRASE`].
    pub fn has_sealed_file(&self, file: FileId) -> bool {
        self.has_sealed_file_under(BACKUP_PASSPHRASE, file)
    }

    /// The same under any passphrase.
    pub fn has_sealed_file_under(&self, passphrase: &str, file: FileId) -> bool {
        let name = sealed_name(passphrase, file);
        let is_intact =
            |packed: &Vec<u8>| packed.len() as u64 > file.size() && packed.ends_with(&[1]);
        let disk = lock(&self.backup_disk);
        let mut folders = disk.folders.values();
        folders.any(|folder| lock(&folder.files).get(&name).is_some_and(is_intact))
    }

    /// Changes the bytes of every sealed file.
    pub fn damage_sealed_files(&self, damage: fn(&mut Vec<u8>)) {
        let folder = lock(&self.backup_disk).first_folder();
        lock(&folder.files).values_mut().for_each(damage);
    }

    /// Fills the disk until only so many bytes are free. `None` gives it room without end.
    pub fn fill_backup_disk(&self, free_bytes: Option<u64>) {
        let mut disk = lock(&self.backup_disk);
        disk.capacity = free_bytes.map(|free| disk.used_bytes() + free);
    }

    pub(super) fn check_backup_room(&self, bytes: u64) -> Result<(), Failure> {
        if lock(&self.backup_disk)
            .free_bytes()
            .is_some_and(|free| free < bytes)
        {
            let file = BACKUP_DISK.to_owned();
            let cause = "no space left".to_owned();
            return Err(UserFileProblem::NoRoomForFile { file, cause }.into());
        }
        Ok(())
    }

    /// Mounts or unmounts the disk.
    pub fn mount_backup_disk(&self, is_mounted: bool) {
        lock(&self.backup_disk).is_unmounted = !is_mounted;
    }

    /// The archives on the disk, as the machine of the profile `on` reads them.
    pub fn disk_archives(&self, on: &Self) -> FakeArchives {
        lock(&self.backup_disk).first_folder().archives_on(on)
    }
}

impl Folder {
    fn archives_on(self, profile: &FakeProfile) -> FakeArchives {
        FakeArchives {
            files: self.archives,
            profile: profile.clone(),
            beside: Some(self.files),
        }
    }
}

impl BackupFolders for FakeProfile {
    fn settings(&self) -> Result<Option<AutoSettings>, Failure> {
        Ok(lock(&self.backup_disk).settings.clone())
    }

    fn set_settings(&self, settings: Option<&AutoSettings>) -> Result<(), Failure> {
        let mut disk = lock(&self.backup_disk);
        disk.settings = settings.cloned();
        disk.state = AutoState::default();
        Ok(())
    }

    fn recorded_state(&self) -> AutoState {
        lock(&self.backup_disk).state.clone()
    }

    fn record_state(&self, state: &AutoState) {
        lock(&self.backup_disk).state = state.clone();
    }

    fn recorded_ledger(&self) -> FileLedger {
        lock(&self.backup_disk).ledger.clone()
    }

    fn record_ledger(&self, ledger: &FileLedger) {
        lock(&self.backup_disk).ledger = ledger.clone();
    }

    fn derive_key(
        &self,
        passphrase: &[u8],
        params: Option<KeyParams>,
    ) -> Result<BackupKey, Failure> {
        let params = params.unwrap_or_else(|| {
            let mut disk = lock(&self.backup_disk);
            disk.passphrases.push(passphrase.to_vec());
            params_of(disk.passphrases.len() - 1)
        });
        Ok(key_of(passphrase, params))
    }

    fn create(&self, parent: &str, number: u32) -> Result<String, Failure> {
        let mut disk = lock(&self.backup_disk);
        if disk.is_unmounted || parent != BACKUP_DISK {
            let folder = parent.to_owned();
            return Err(BackupProblem::NoBackupFolder { folder }.into());
        }
        let name = format!("{parent}/kukuri-{number}");
        disk.folders.entry(name.clone()).or_default();
        Ok(name)
    }

    fn is_on_profile_disk(&self, _: &str) -> bool {
        false
    }

    fn list_key_params(&self, folder: &str) -> Result<Vec<KeyParams>, Failure> {
        let disk = lock(&self.backup_disk);
        let folder = disk.mounted_folder(folder)?;
        let salt_of = |sealed: &Sealed| {
            let mut drawn = disk.passphrases.iter();
            drawn.position(|passphrase| passphrase == sealed.passphrase.as_bytes())
        };
        let archives = lock(&folder.archives);
        Ok(archives
            .values()
            .filter_map(salt_of)
            .map(params_of)
            .collect())
    }

    fn open(&self, folder: &str, key: &BackupKey) -> Result<Box<dyn BackupFolder>, Failure> {
        let disk = lock(&self.backup_disk);
        let folder = disk.mounted_folder(folder)?;
        let drawn = &disk.passphrases[u128::from_be_bytes(key.params.salt) as usize];
        // A key from another passphrase opens nothing.
        let passphrase = if key_of(drawn, key.params) == *key {
            String::from_utf8_lossy(drawn).into_owned()
        } else {
            String::new()
        };
        Ok(Box::new(OpenDisk {
            beside: FilesBeside {
                files: folder.files.clone(),
                passphrase,
            },
            archives: folder.archives_on(self),
            has_lock: false,
        }))
    }
}

struct OpenDisk {
    archives: FakeArchives,
    beside: FilesBeside,
    has_lock: bool,
}

impl OpenDisk {
    fn disk(&self) -> MutexGuard<'_, BackupDisk> {
        lock(&self.archives.profile.backup_disk)
    }
}

impl Drop for OpenDisk {
    fn drop(&mut self) {
        if self.has_lock {
            self.disk().is_locked = false;
        }
    }
}

impl SealedFiles for OpenDisk {
    fn read(
        &self,
        file: FileId,
        packed: &mut dyn Write,
        on_bytes: OnBytes<'_>,
    ) -> Result<bool, Failure> {
        self.beside.read(file, packed, on_bytes)
    }
}

impl BackupFolder for OpenDisk {
    fn lock(&mut self) -> Result<(), Failure> {
        if mem::replace(&mut self.disk().is_locked, true) {
            return Err(OperationProblem::BackupRuns.into());
        }
        self.has_lock = true;
        Ok(())
    }

    fn free_bytes(&self) -> Option<u64> {
        self.disk().free_bytes()
    }

    fn archive(&self, name: &str) -> Box<dyn ArchiveWriter> {
        self.archives.replace(name, &self.beside.passphrase)
    }

    fn archives(&self) -> Result<Vec<ListedArchive>, Failure> {
        let mut listed = Vec::new();
        for (name, sealed) in lock(&self.archives.files).iter() {
            if sealed.passphrase == self.beside.passphrase {
                listed.push(ListedArchive {
                    name: name.clone(),
                    made_at: sealed.contents.made_at,
                    bytes: sealed.bytes(),
                });
            }
        }
        listed.sort_by(|a, b| a.name.cmp(&b.name));
        Ok(listed)
    }

    fn remove_archive(&self, name: &str) -> Result<(), Failure> {
        lock(&self.archives.files).remove(name);
        Ok(())
    }

    fn has_file(&self, file: FileId, packed_bytes: u64) -> bool {
        let files = lock(&self.beside.files);
        let found = files.get(&self.beside.name_of(file));
        found.is_some_and(|packed| packed.len() as u64 == packed_bytes)
    }

    fn write_file(
        &self,
        file: FileId,
        packed: (&mut dyn Read, u64),
        on_bytes: OnBytes<'_>,
    ) -> Result<(), Failure> {
        let profile = &self.archives.profile;
        profile.pass(Fault::WriteFile)?;
        profile.check_backup_room(packed.1)?;
        let packed = read_section(packed)?;
        on_bytes(packed.len() as u64).map_err(Failure::unexpected)?;
        lock(&self.beside.files).insert(self.beside.name_of(file), packed);
        lock(&profile.backup_disk).files_written += 1;
        Ok(())
    }

    fn remove_file(&self, file: FileId) -> Result<(), Failure> {
        lock(&self.beside.files).remove(&self.beside.name_of(file));
        Ok(())
    }
}

/// The sealed files of a disk, as one passphrase names them.
pub(super) struct FilesBeside {
    pub(super) files: Shared<BTreeMap<String, Vec<u8>>>,
    pub(super) passphrase: String,
}

impl FilesBeside {
    fn name_of(&self, file: FileId) -> String {
        sealed_name(&self.passphrase, file)
    }
}

impl SealedFiles for FilesBeside {
    fn read(&self, file: FileId, packed: &mut dyn Write, _: OnBytes<'_>) -> Result<bool, Failure> {
        let Some(bytes) = lock(&self.files).get(&self.name_of(file)).cloned() else {
            return Ok(false);
        };
        packed.write_all(&bytes).map_err(Failure::unexpected)?;
        Ok(true)
    }
}
