//! The folder of automatic backups on a disk of the user, and its settings in the profile.
//!
//! Must never create the folder of the device while it writes: where a disk is not mounted, that would
//! fill another one. Must never delete a file whose name kukuri has not chosen, nor open a link or a pipe
//! that has such a name. Must never write or delete through a link below the folder that the user has named.

use std::{
    fs::{self, File},
    io::{self, BufReader, BufWriter, Read, Write},
    path::{Path, PathBuf},
    sync::Arc,
};

use kukuri_application::{
    backup::{
        ArchiveWriter, AutoBackups, AutoSettings, AutoState, BackupFolder, BackupFolders,
        FileLedger, ListedArchive, OnBytes, SealedFiles,
    },
    catalogue::problems::{BackupProblem, KeyProblem, OperationProblem, UserFileProblem},
    ports::{BackupKey, KeyParams, VaultError},
};
use kukuri_domain::FileId;
use kukuri_infra_keyring::{
    BackupError, KdfCost, Passphrase, derive_backup_key, new_key_params, open_file, seal_file,
    sealed_file_bytes, sealed_file_name,
};
use kukuri_node::{
    Failure, Home,
    home::{self, in_home_folder, remove_if_there},
    platform::SystemClock,
};
use serde_json::{Value, json};

use super::{
    BackupOutput,
    listing::{FOLDER_PREFIX, is_regular_file, list_archives, names_in, read_header},
    not_opened,
};
use crate::{
    Place, keys,
    profile::not_restored,
    user_file::{self, StagedFile, not_written},
};

/// In the profile's folder.
const SETTINGS: &str = "auto_backup.json";
const STATE: &str = "auto_backup_state.json";
const LEDGER: &str = "auto_backup_files.json";

/// In the folder of the device.
const FILES: &str = "files";
const LOCK: &str = ".kukuri.lock";

/// The first digits of a sealed file's name are its folder, because FAT holds few names in one.
const FOLDER_DIGITS: usize = 2;

/// The automatic backups of a profile.
pub fn auto_backups(place: &Place) -> AutoBackups {
    AutoBackups {
        profile: Arc::new(place.clone()),
        folders: Arc::new(Folders(place.clone())),
        clock: Arc::new(SystemClock::start()),
    }
}

/// Removes all that the profile remembers of automatic backups, which switches them off.
pub(crate) fn remove_auto_settings(home: &Home) -> Result<(), Failure> {
    let mut records = [SETTINGS, STATE, LEDGER].into_iter();
    records.try_for_each(|name| remove_record(&home.folder().join(name)))
}

fn remove_record(path: &Path) -> Result<(), Failure> {
    for path in [path.with_added_extension("new"), path.to_owned()] {
        if path.is_file() {
            let removed = fs::remove_file(&path).and_then(|()| home::sync_folder(&path));
            user_file::if_supported(removed).map_err(|error| not_written(&path, &error))?;
        }
    }
    Ok(())
}

struct Folders(Place);

impl Folders {
    fn path(&self, name: &str) -> PathBuf {
        self.0.home.folder().join(name)
    }

    /// It is absent before the first backup, and a damaged one is worth no more.
    fn read_record(&self, name: &str) -> Vec<u8> {
        fs::read(self.path(name)).unwrap_or_default()
    }

    fn write_record(&self, name: &str, record: &Value) {
        if let Err(error) = home::replace_private(&self.path(name), record.to_string().as_bytes()) {
            tracing::warn!(%error, "failed to record the state of automatic backups");
        }
    }
}

impl BackupFolders for Folders {
    fn settings(&self) -> Result<Option<AutoSettings>, Failure> {
        let path = self.path(SETTINGS);
        let read = || -> io::Result<Option<AutoSettings>> {
            let bytes = home::read_if_present(&path)?;
            Ok(bytes.map(|it| serde_json::from_slice(&it)).transpose()?)
        };
        read().map_err(|error| {
            let file = path.display().to_string();
            let cause = error.to_string();
            BackupProblem::BackupSettingsUnreadable { file, cause }.into()
        })
    }

    fn set_settings(&self, settings: Option<&AutoSettings>) -> Result<(), Failure> {
        let Some(settings) = settings else {
            remove_record(&self.path(SETTINGS))?;
            return remove_record(&self.path(STATE));
        };
        remove_record(&self.path(STATE))?;
        let path = self.path(SETTINGS);
        let json = json!(settings).to_string();
        home::replace_private(&path, json.as_bytes()).map_err(|error| not_written(&path, &error))
    }

    fn recorded_state(&self) -> AutoState {
        serde_json::from_slice(&self.read_record(STATE)).unwrap_or_default()
    }

    fn record_state(&self, state: &AutoState) {
        self.write_record(STATE, &json!(state));
    }

    fn recorded_ledger(&self) -> FileLedger {
        serde_json::from_slice(&self.read_record(LEDGER)).unwrap_or_default()
    }

    fn record_ledger(&self, ledger: &FileLedger) {
        self.write_record(LEDGER, &json!(ledger));
    }

    fn derive_key(
        &self,
        passphrase: &[u8],
        params: Option<KeyParams>,
    ) -> Result<BackupKey, Failure> {
        let passphrase = Passphrase::new(passphrase);
        let passphrase = passphrase.map_err(|_empty| KeyProblem::WrongTypedPassphrase)?;
        let params = params.map_or_else(|| new_key_params(KdfCost::PRODUCTION), Ok);
        let key = params.and_then(|params| derive_backup_key(&passphrase, params));
        key.map_err(|error: VaultError| Failure::from(&error))
    }

    fn create(&self, parent: &str, number: u32) -> Result<String, Failure> {
        let parent = in_home_folder(parent.as_ref());
        check_folder(&parent)?;
        // A node deletes what it does not know among its files.
        if let (Ok(real), Ok(own)) = (parent.canonicalize(), self.0.home.folder().canonicalize())
            && real.starts_with(own)
        {
            let folder = parent.display().to_string();
            return Err(BackupProblem::BackupFolderInProfile { folder }.into());
        }
        let keys = keys::recorded(&self.0)?.and_then(|file| file.keys);
        let keys = keys.ok_or_else(|| keys::no_keys(&self.0))?;
        let device = keys.peer_id.short();
        let folder = parent.join(match number {
            1 => format!("{FOLDER_PREFIX}{device}"),
            _ => format!("{FOLDER_PREFIX}{device}-{number}"),
        });
        let failed = |error: io::Error| not_written(&folder, &error);
        refuse_link(&folder)?;
        make_folder(&folder).map_err(failed)?;
        StagedFile::create_in_place(folder.join(LOCK)).map_err(failed)?;
        let whole = std::path::absolute(&folder).map_err(failed)?;
        whole.into_os_string().into_string().map_err(|file| {
            let file = file.display().to_string();
            UserFileProblem::FileNameNotText { file }.into()
        })
    }

    fn is_on_profile_disk(&self, folder: &str) -> bool {
        user_file::is_same_disk(folder.as_ref(), self.0.home.folder())
    }

    fn list_key_params(&self, folder: &str) -> Result<Vec<KeyParams>, Failure> {
        let folder = Path::new(folder);
        let paths = list_archives(folder).map_err(|error| not_written(folder, &error))?;
        let whole = paths.iter().rev().filter_map(|path| read_header(path).ok());
        Ok(whole.map(|sealed| sealed.key_params()).collect())
    }

    fn open(&self, folder: &str, key: &BackupKey) -> Result<Box<dyn BackupFolder>, Failure> {
        let path = PathBuf::from(folder);
        refuse_link(&path)?;
        check_folder(&path)?;
        Ok(Box::new(OpenFolder {
            home: self.0.home.clone(),
            files: FilesBeside {
                path: path.join(FILES),
                key: key.clone(),
            },
            path,
            lock: None,
        }))
    }
}

struct OpenFolder {
    home: Home,
    path: PathBuf,
    files: FilesBeside,
    lock: Option<File>,
}

impl OpenFolder {
    /// The path of a sealed file, if no folder on the way is a link. A backup takes long, so each write and each
    /// deletion looks again.
    fn checked_path_of(&self, file: FileId) -> Result<PathBuf, Failure> {
        let path = self.files.path_of(file);
        refuse_link(&self.path)?;
        refuse_link(&self.files.path)?;
        path.parent().map_or(Ok(()), refuse_link)?;
        Ok(path)
    }

    fn open_lock(&self) -> io::Result<File> {
        let path = self.path.join(LOCK);
        if is_regular_file(&path) {
            return File::options().write(true).open(path);
        }
        remove_if_there(&path)?;
        File::create_new(path)
    }
}

impl SealedFiles for OpenFolder {
    fn read(
        &self,
        file: FileId,
        packed: &mut dyn Write,
        on_bytes: OnBytes<'_>,
    ) -> Result<bool, Failure> {
        self.files.read(file, packed, on_bytes)
    }
}

impl BackupFolder for OpenFolder {
    fn lock(&mut self) -> Result<(), Failure> {
        let failed = |error: io::Error| match error.kind() {
            // Another backup has just made the lock.
            io::ErrorKind::AlreadyExists => OperationProblem::BackupRuns.into(),
            _ => not_written(&self.path, &error),
        };
        let lock = self.open_lock().map_err(failed)?;
        // Some network file systems cannot lock.
        if matches!(lock.try_lock(), Err(fs::TryLockError::WouldBlock)) {
            return Err(OperationProblem::BackupRuns.into());
        }
        let mut folders = self.files.folders().map_err(failed)?;
        folders.push(self.path.clone());
        for folder in folders {
            user_file::remove_staged_files(&folder).map_err(failed)?;
        }
        self.lock = Some(lock);
        Ok(())
    }

    fn free_bytes(&self) -> Option<u64> {
        kukuri_infra_files::free_bytes(&self.path)
    }

    fn archive(&self, name: &str) -> Box<dyn ArchiveWriter> {
        let path = self.path.join(name);
        let key = self.files.key.clone();
        Box::new(BackupOutput::with_key(&self.home, path, key))
    }

    fn archives(&self) -> Result<Vec<ListedArchive>, Failure> {
        let paths = list_archives(&self.path).map_err(|error| not_written(&self.path, &error))?;
        let open = |path: &PathBuf| {
            // What does not open is not ours.
            let sealed = read_header(path).ok()?;
            let bytes = sealed.file_bytes();
            let open = sealed.unlock_with_key(&self.files.key).ok()?;
            Some(ListedArchive {
                name: path.file_name()?.to_str()?.to_owned(),
                made_at: open.contents.made_at,
                bytes,
            })
        };
        Ok(paths.iter().filter_map(open).collect())
    }

    fn remove_archive(&self, name: &str) -> Result<(), Failure> {
        refuse_link(&self.path)?;
        let path = self.path.join(name);
        fs::remove_file(&path).map_err(|error| not_written(&path, &error))
    }

    fn has_file(&self, file: FileId, packed_bytes: u64) -> bool {
        // Writing it will name the link.
        let Ok(path) = self.checked_path_of(file) else {
            return false;
        };
        let found = path.symlink_metadata();
        found.is_ok_and(|found| found.is_file() && found.len() == sealed_file_bytes(packed_bytes))
    }

    fn write_file(
        &self,
        file: FileId,
        (mut packed, bytes): (&mut dyn Read, u64),
        on_bytes: OnBytes<'_>,
    ) -> Result<(), Failure> {
        let path = self.checked_path_of(file)?;
        let mut write = || -> Result<(), BackupError> {
            make_folder(&self.files.path)?;
            path.parent().map_or(Ok(()), make_folder)?;
            let staged = StagedFile::create_in_place(path.clone())?;
            let mut out = BufWriter::new(staged.file());
            let key = &self.files.key;
            seal_file(&mut out, key, file, (&mut packed, bytes), &mut *on_bytes)?;
            out.flush()?;
            drop(out);
            user_file::if_supported(staged.file().sync_all())?;
            Ok(staged.publish(true)?)
        };
        write().map_err(|error| match error {
            BackupError::Access(error) => not_written(&self.files.path, &error),
            other => not_opened(&path.display().to_string(), &other),
        })
    }

    fn remove_file(&self, file: FileId) -> Result<(), Failure> {
        let path = self.checked_path_of(file)?;
        remove_if_there(&path).map_err(|error| not_written(&path, &error))
    }
}

/// The folder of sealed files, with their key.
pub(super) struct FilesBeside {
    path: PathBuf,
    key: BackupKey,
}

impl FilesBeside {
    /// Those beside this archive, if there is such a folder.
    pub(super) fn of(archive: &Path, key: BackupKey) -> Option<Self> {
        // The user may have named a link to it.
        let path = archive.canonicalize().ok()?.with_file_name(FILES);
        path.is_dir().then_some(Self { path, key })
    }

    fn path_of(&self, file: FileId) -> PathBuf {
        let name = sealed_file_name(&self.key, file);
        self.path.join(&name[..FOLDER_DIGITS]).join(&name)
    }

    /// The folders of sealed files. It passes over links, which must not keep the keys from being saved.
    fn folders(&self) -> io::Result<Vec<PathBuf>> {
        if self.path.is_symlink() || !self.path.exists() {
            return Ok(Vec::new());
        }
        let names = names_in(&self.path)?.into_iter();
        let names = names.filter(|name| is_hex(name, FOLDER_DIGITS));
        let paths = names.map(|name| self.path.join(name));
        Ok(paths
            .filter(|path| !path.is_symlink() && path.is_dir())
            .collect())
    }
}

impl SealedFiles for FilesBeside {
    fn read(
        &self,
        file: FileId,
        mut packed: &mut dyn Write,
        on_bytes: OnBytes<'_>,
    ) -> Result<bool, Failure> {
        let path = self.path_of(file);
        if !path.is_file() {
            return Ok(false);
        }
        let mut read = || -> Result<(), BackupError> {
            let sealed = File::open(&path)?;
            let bytes = sealed.metadata()?.len();
            let from = (BufReader::new(sealed), bytes);
            open_file(from, &self.key, file, &mut packed, &mut *on_bytes)
        };
        match read() {
            Ok(()) => Ok(true),
            Err(BackupError::Output(error)) => Err(not_restored(&error)),
            Err(error) => {
                tracing::warn!(%error, "failed to read a file beside the backup");
                Ok(false)
            }
        }
    }
}

fn check_folder(path: &Path) -> Result<(), Failure> {
    let folder = path.display().to_string();
    if path.is_dir() {
        Ok(())
    } else {
        Err(BackupProblem::NoBackupFolder { folder }.into())
    }
}

/// Fails for a symbolic link, also one that leads nowhere, and on Windows for a junction.
pub(super) fn refuse_link(path: &Path) -> Result<(), Failure> {
    if path.is_symlink() {
        let path = path.display().to_string();
        return Err(BackupProblem::LinkInBackupFolder { path }.into());
    }
    Ok(())
}

/// Makes one folder unless it exists, and none above it.
fn make_folder(path: &Path) -> io::Result<()> {
    if path.is_dir() {
        return Ok(());
    }
    home::private_folder_builder().create(path)?;
    user_file::if_supported(home::sync_folder(path))
}

fn is_hex(name: &str, digits: usize) -> bool {
    name.len() == digits
        && name
            .bytes()
            .all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
}
