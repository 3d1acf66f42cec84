//! Automatic backups: one archive a day in a folder that the user chose, and each attached file once beside them.
//!
//! This file switches them on and off, and makes one backup. `schedule` decides when a node makes the next, and
//! `single_files` saves and reads one file in between. The vault, where the profile's secrets are, keeps the key that
//! was derived from the passphrase, and never the passphrase itself.
//!
//! Must never create the folder, except when the user switches backups on. While the backup's disk is not mounted, a
//! folder at its path would lie on the wrong disk and fill that.

mod schedule;
mod single_files;
#[cfg(test)]
mod tests;

use std::{collections::BTreeSet, sync::Arc};

use kukuri_domain::{AuthorId, UnixMs};
use zeroize::Zeroizing;

use super::{
    AutoSettings, AutoState, BackupFolder, BackupFolders, Packed, Plan, Topics,
    daily_archives::{self, archive_name},
    is_target_full,
    sealed_files::{self, Pass},
    write,
};
use crate::{
    Code,
    catalogue::{failure::Failure, problems::BackupProblem},
    ports::{BackupKey, Clock, GroupSecretName, SecretBytes, SecretName, SecretVault, TopicBook},
    use_cases::{
        account::{
            keys::{ProfileKeys, check_new_passphrase, load_keys, of_vault},
            profile::ProfileFiles,
        },
        maintenance::operations::Progress,
    },
    views::{AutoBackupView, BackupView},
};

pub(crate) use schedule::Schedule;
pub(crate) use single_files::BackedUpFiles;

const DAY_MS: u64 = 24 * 60 * 60 * 1_000;

/// The number of days without a backup after which the user is warned.
const OVERDUE_DAYS: u64 = 7;

/// The most backup folders that one device makes in the chosen folder. Each passphrase gets its own.
const FOLDERS_MAX: u32 = 100;

/// The most salts of a folder's archives with which a passphrase is tried. Each key derivation takes about a second.
const KEYS_TRIED_MAX: usize = 8;

/// Context for BLAKE3 `derive_key` of [`AutoSettings::key_hash`].
const KEY_HASH: &str = "kukuri v1 backup key hash";

/// The automatic backups of a profile, whether its node runs or not. Cheap to clone.
#[derive(Clone)]
pub struct AutoBackups {
    /// The profile.
    pub profile: Arc<dyn ProfileFiles>,
    /// The port to the settings and to the folders of the backups.
    pub folders: Arc<dyn BackupFolders>,
    /// The clock.
    pub clock: Arc<dyn Clock>,
}

/// The settings of automatic backups, with the keys from the vault that are needed to make one.
#[derive(Clone)]
pub struct Unlocked {
    settings: AutoSettings,
    key: BackupKey,
    keys: ProfileKeys,
}

impl AutoBackups {
    /// The state of automatic backups; `None` while they are off.
    ///
    /// # Errors
    /// If the settings cannot be read.
    pub fn view(&self) -> Result<Option<AutoBackupView>, Failure> {
        Ok(self.folders.settings()?.map(|it| self.view_of(it)))
    }

    /// Switches automatic backups on, or changes their folder or passphrase. Makes no backup yet.
    ///
    /// The backups go into a folder of this device inside `parent`. `passphrase` may block, and is called only after
    /// the vault and the folder were found to work. With the passphrase, it may return a refusal that applies unless the
    /// passphrase opens the backups in `parent`.
    ///
    /// # Errors
    /// [`Failure`]; automatic backups are then either as before, or off.
    pub async fn switch_on(
        &self,
        parent: &str,
        passphrase: impl FnOnce() -> Result<(Zeroizing<Vec<u8>>, Option<Failure>), Failure>
        + Send
        + 'static,
    ) -> Result<Unlocked, Failure> {
        let vault = self.profile.vault()?;
        if !self.profile.state()?.has_database {
            let profile = self.profile.name();
            return Err(BackupProblem::NothingToBackUp { profile }.into());
        }
        let keys = load_keys(vault.as_ref()).await?;
        let folders = self.folders.clone();
        let parent = parent.to_owned();
        let since = self.clock.now().unix;
        let preparing = tokio::task::spawn_blocking(move || {
            // Check that the folder can be written before asking for the passphrase.
            folders.create(&parent, 1)?;
            let (passphrase, refusal) = passphrase()?;
            let refusal = refusal.or_else(|| check_new_passphrase(&passphrase).err());
            choose_folder(
                folders.as_ref(),
                &parent,
                &passphrase,
                refusal.as_ref(),
                since,
            )
        });
        let (settings, key) = preparing.await.map_err(Failure::unexpected)??;
        let name = SecretName::Backup;
        let secret = key.secret.clone();
        let failed = |error| of_vault(vault.kind(), &error);
        match vault.load(name).await.map_err(failed)? {
            Some(earlier) if earlier == secret => {}
            Some(earlier) => {
                // Switch backups off first, so that a crash cannot leave the old settings with the new key.
                self.folders.set_settings(None)?;
                vault.replace(name, earlier, secret).await.map_err(failed)?;
            }
            None => vault.create(name, secret).await.map_err(failed)?,
        }
        self.folders.set_settings(Some(&settings))?;
        Ok(Unlocked {
            settings,
            key,
            keys,
        })
    }

    /// Switches automatic backups off, and removes their key from the vault.
    ///
    /// The existing backups stay. Returns their folder if they were on.
    ///
    /// # Errors
    /// [`Failure`]; then they may be on still, and the call can be repeated.
    pub async fn switch_off(&self) -> Result<Option<String>, Failure> {
        let vault = self.profile.vault()?;
        let name = SecretName::Backup;
        let failed = |error| of_vault(vault.kind(), &error);
        let key = vault.load(name).await.map_err(failed)?;
        // Damaged settings are removed like any others.
        let settings = self.folders.settings().ok().flatten();
        self.folders.set_settings(None)?;
        if let Some(key) = key {
            vault.remove(name, key).await.map_err(failed)?;
        }
        Ok(settings.map(|settings| settings.folder))
    }

    /// Makes or replaces today's backup, and records how that went.
    ///
    /// # Errors
    /// [`Failure`]; then the earlier backups are as they were, or today's lacks some files.
    pub async fn make(
        &self,
        unlocked: &Unlocked,
        progress: &Progress,
    ) -> Result<BackupView, Failure> {
        let made = self.write_all(unlocked, progress).await;
        made.inspect_err(|failure| self.record_failure(failure))
    }

    /// The view of the settings that [`switch_on`](Self::switch_on) has made.
    pub fn view_after(&self, unlocked: &Unlocked) -> AutoBackupView {
        self.view_of(unlocked.settings.clone())
    }

    fn view_of(&self, settings: AutoSettings) -> AutoBackupView {
        let state = self.folders.recorded_state();
        let now = self.clock.now().unix;
        // Count the days since the last backup that is not dated in the future, or since backups were switched on.
        let mut times = [state.made_at, state.earlier_made_at].into_iter().flatten();
        let since = times.find(|at| !at.is_ahead_of(now));
        let days = now.0.saturating_sub(since.unwrap_or(settings.since).0) / DAY_MS;
        AutoBackupView {
            folder: settings.folder,
            made_at: state.made_at,
            is_complete: state.fingerprint.is_some(),
            overdue_days: (days >= OVERDUE_DAYS).then_some(days),
            failure: state.failure,
            is_on_profile_disk: settings.is_on_profile_disk,
            earlier_folder: settings.earlier_folder,
        }
    }

    /// Writes today's archive, and then the attached files that the folder lacks.
    async fn write_all(
        &self,
        unlocked: &Unlocked,
        progress: &Progress,
    ) -> Result<BackupView, Failure> {
        let folders = self.folders.clone();
        let opened = unlocked.clone();
        let opening = move |_: &Progress| {
            let mut folder = folders.open(&opened.settings.folder, &opened.key)?;
            folder.lock().map(|()| folder)
        };
        let folder: Arc<dyn BackupFolder> = progress.blocking(opening).await?.into();
        // The fingerprint is a hash of which keys the profile holds. Take it before the database is copied. A key that
        // arrives in between then changes the fingerprint, and causes another backup.
        let book = self.profile.read_book(None).await?;
        let fingerprint = fingerprint(&unlocked.settings, book.as_ref()).await?;
        drop(book);
        let Topics { missing_keys, .. } =
            Topics::read(self.profile.as_ref(), &unlocked.keys).await?;
        let made_at = self.clock.now().unix;
        let keys = unlocked.keys.clone();
        let author = AuthorId(self.profile.public_key(&keys.identity_secret)?);

        // Write the archive with the keys first, because the files may take hours, or not fit.
        let profile = self.profile.clone();
        let open = folder.clone();
        let writing = progress.blocking(move |progress| {
            write_archive(profile.as_ref(), &keys, open.as_ref(), made_at, progress)
        });
        let mut made = BackupView {
            missing_keys,
            files: None,
            ..writing.await?
        };
        self.profile.record_backup(&made);
        // Record the archive now, but without the fingerprint. That marks the backup as incomplete until its files are
        // written too.
        let mut state = self.folders.recorded_state();
        if !state.is_of_day(made_at) {
            state.earlier_made_at = state.made_at;
        }
        state.made_at = Some(made_at);
        state.fingerprint = None;
        self.record_state(&state);

        // Now bring the attached files beside the archives up to date.
        let census = self.profile.file_census(author).await?;
        let pass = Pass {
            now: made_at,
            earlier_made_at: state.earlier_made_at,
            archive_bytes: made.file_bytes,
            reads_all: !state.has_checked_files,
        };
        let backups = self.clone();
        let writing = progress.blocking(move |progress| {
            let folder = folder.as_ref();
            sealed_files::remove_unneeded(backups.folders.as_ref(), folder, &census, &pass)?;
            let profile = backups.profile.as_ref();
            let sealed = sealed_files::write_missing(folder, profile, &census, &pass, progress)?;
            Ok(sealed_files::summary(&census, &sealed))
        });
        made.files = writing.await?;
        self.profile.record_backup(&made);
        state.fingerprint = Some(fingerprint);
        state.failure = None;
        state.has_checked_files = true;
        self.record_state(&state);
        tracing::info!(made.file_bytes, "an automatic backup was made");
        Ok(made)
    }

    fn record_failure(&self, failure: &Failure) {
        // A cancellation, or another backup that is running, is no failure of the backups.
        if matches!(failure.code, Code::Interrupted | Code::Busy) {
            return;
        }
        tracing::warn!(why = %failure.in_one_line(), "failed to make an automatic backup");
        self.record_state(&AutoState {
            failure: Some(failure.heading()),
            ..self.folders.recorded_state()
        });
    }

    /// Records the state, unless automatic backups were switched off meanwhile.
    fn record_state(&self, state: &AutoState) {
        if matches!(self.folders.settings(), Ok(Some(_))) {
            self.folders.record_state(state);
        }
    }
}

impl AutoState {
    /// Whether the newest backup was made on the day of `at`, by UTC.
    fn is_of_day(&self, at: UnixMs) -> bool {
        self.made_at
            .is_some_and(|made_at| made_at.0 / DAY_MS == at.0 / DAY_MS)
    }
}

impl Unlocked {
    /// Reads the keys from the vault. Fails if its backup key is missing, or is not the one that `settings` describe.
    async fn from_vault(vault: &dyn SecretVault, settings: AutoSettings) -> Result<Self, Failure> {
        let secret = vault.load(SecretName::Backup).await;
        let secret = secret.map_err(|error| of_vault(vault.kind(), &error))?;
        let secret = secret.filter(|secret| key_hash(secret) == settings.key_hash);
        let key = BackupKey {
            params: settings.params,
            secret: secret.ok_or(BackupProblem::BackupKeyMissing)?,
        };
        Ok(Self {
            settings,
            key,
            keys: load_keys(vault).await?,
        })
    }
}

/// Chooses the folder in `parent` and the key for a passphrase.
///
/// If the passphrase opens the archives of an existing folder, that folder and its key are used again, so that its
/// files need not be written anew. Another passphrase gets a folder of its own, because the earlier folder may hold the
/// only copy of a file.
fn choose_folder(
    folders: &dyn BackupFolders,
    parent: &str,
    passphrase: &[u8],
    refusal: Option<&Failure>,
    since: UnixMs,
) -> Result<(AutoSettings, BackupKey), Failure> {
    let mut earlier_folder = None;
    for number in 1..=FOLDERS_MAX {
        let folder = folders.create(parent, number)?;
        let Some(key) = find_key(folders, &folder, passphrase, refusal)? else {
            earlier_folder = Some(folder);
            continue;
        };
        let settings = AutoSettings {
            is_on_profile_disk: folders.is_on_profile_disk(&folder),
            folder,
            since,
            params: key.params,
            key_hash: key_hash(&key.secret),
            earlier_folder,
        };
        return Ok((settings, key));
    }
    let folder = parent.to_owned();
    Err(BackupProblem::TooManyBackupFolders { folder }.into())
}

/// The key of a folder's archives, or a new one if it has none. `None` if the passphrase opens none of them.
///
/// `refusal` says why the passphrase is unfit. It stops only a new key, so that the folders of earlier versions stay
/// in use.
fn find_key(
    folders: &dyn BackupFolders,
    folder: &str,
    passphrase: &[u8],
    refusal: Option<&Failure>,
) -> Result<Option<BackupKey>, Failure> {
    let mut used = folders.list_key_params(folder)?;
    if used.is_empty() {
        if let Some(refusal) = refusal {
            return Err(refusal.clone());
        }
        return folders.derive_key(passphrase, None).map(Some);
    }
    used.dedup();
    for params in used.into_iter().take(KEYS_TRIED_MAX) {
        let key = folders.derive_key(passphrase, Some(params))?;
        if !folders.open(folder, &key)?.archives()?.is_empty() {
            return Ok(Some(key));
        }
    }
    Ok(None)
}

fn key_hash(key: &SecretBytes) -> String {
    data_encoding::HEXLOWER.encode(&blake3::derive_key(KEY_HASH, key.expose()))
}

/// A hash that changes whenever a new backup is needed for the sake of the keys.
///
/// It covers the settings, and the keys of private topics: the *member keys*, which give the user's devices access, and
/// the *owner keys*. It also changes when this device or a further member key is admitted to a topic, because a
/// restored member key is of no use without the membership log that admits it.
async fn fingerprint(settings: &AutoSettings, book: &dyn TopicBook) -> Result<String, Failure> {
    let mut hasher = blake3::Hasher::new();
    hasher.update(settings.key_hash.as_bytes());
    hasher.update(&settings.since.0.to_be_bytes());
    let names = book.private_names().await?;
    for topic in BTreeSet::from_iter(names.into_iter().map(|(topic, _)| topic)) {
        // Each fact is a tag and a key: 0 for "has the topic's secret", 1 for the owner key, 2 for a member key, and 3
        // for a member key that was admitted. A topic changes its secret (its epoch) often, so which secrets it has is
        // left out.
        let mut held = BTreeSet::<(u8, [u8; 32])>::new();
        for name in book.secret_names(topic).await? {
            held.extend(match name {
                GroupSecretName::Epoch(_) => Some((0, [0; 32])),
                GroupSecretName::Owner => Some((1, [0; 32])),
                GroupSecretName::Member(key) => Some((2, key.0)),
                GroupSecretName::Ticket(_) => None,
            });
        }
        // The first member key is known to be admitted once a secret of the topic has arrived. For a further key, only
        // the membership log shows that: it then has a statement by that key.
        if held.iter().filter(|(kind, _)| *kind == 2).count() > 1
            && let Some(group) = book.group(topic).await?
        {
            let writers = group.statements.iter().map(|event| event.author().0);
            let admitted = Vec::from_iter(writers.filter(|key| held.contains(&(2, *key))));
            held.extend(admitted.into_iter().map(|key| (3, key)));
        }
        for (kind, key) in held {
            hasher.update(&topic.0).update(&[kind]).update(&key);
        }
    }
    Ok(hasher.finalize().to_hex().to_string())
}

/// Writes today's archive, and then removes the oldest ones. If the disk is full, it removes old ones until it fits.
fn write_archive(
    profile: &dyn ProfileFiles,
    keys: &ProfileKeys,
    folder: &dyn BackupFolder,
    made_at: UnixMs,
    progress: &Progress,
) -> Result<BackupView, Failure> {
    let plan = Plan {
        made_at,
        packed: Packed::Nothing,
        required: BTreeSet::new(),
    };
    let try_to_write = || {
        let mut archive = folder.archive(&archive_name(made_at));
        archive.begin()?;
        write(profile, keys, archive.as_mut(), &plan, progress)
    };
    loop {
        match try_to_write() {
            Ok(made) => return daily_archives::remove_old(folder, made_at).map(|()| made),
            Err(failure) => {
                if !is_target_full(&failure) || !daily_archives::remove_oldest(folder, made_at)? {
                    return Err(failure);
                }
            }
        }
    }
}
