//! Backups that make themselves: an archive a day in a folder, and each file once beside them.
//!
//! The vault keeps the key that the passphrase gave, and never the passphrase. Must never make the folder
//! except when the user switches backups on: on an unmounted disk it would fill the wrong one.

mod schedule;
#[cfg(test)]
mod tests;

use std::{collections::BTreeSet, sync::Arc};

use chrono::{DateTime, NaiveDate};
use kukuri_domain::{AuthorId, UnixMs};
use zeroize::Zeroizing;

use super::{
    AutoSettings, AutoState, BackupFolder, BackupFolders, Packed, Plan, missing_keys, sealed_files,
    write,
};
use crate::{
    Code,
    catalogue::{failure::Failure, problems::BackupProblem},
    ports::{BackupKey, Clock, GroupSecretName, SecretBytes, SecretName, SecretVault, TopicBook},
    use_cases::{
        keys::{ProfileKeys, load_keys, of_vault},
        operations::Progress,
        profile::ProfileFiles,
    },
    views::{AutoBackupView, BackupView},
};

pub(crate) use schedule::Schedule;

const DAY_MS: u64 = 24 * 60 * 60 * 1_000;

/// The archives that stay.
const ARCHIVES_KEPT: usize = 7;

/// The days without a backup from which the user is warned.
const OVERDUE_DAYS: u64 = 7;

const ARCHIVE_ENDING: &str = ".backup";

/// Context for BLAKE3 `derive_key` of [`AutoSettings::key_hash`].
const KEY_HASH: &str = "kukuri v1 backup key hash";

/// The automatic backups of a profile, whether its node runs or not. Cheap to clone.
#[derive(Clone)]
pub struct AutoBackups {
    /// The profile.
    pub profile: Arc<dyn ProfileFiles>,
    /// Their settings and their folder.
    pub folders: Arc<dyn BackupFolders>,
    /// The clock.
    pub clock: Arc<dyn Clock>,
}

/// What it takes to make automatic backups with one set of settings.
#[derive(Clone)]
pub struct Unlocked {
    settings: AutoSettings,
    key: BackupKey,
    keys: ProfileKeys,
}

impl AutoBackups {
    /// Their state; `None` while they are off.
    ///
    /// # Errors
    /// If the settings cannot be read.
    pub fn view(&self) -> Result<Option<AutoBackupView>, Failure> {
        Ok(self.folders.settings()?.map(|it| self.view_of(it)))
    }

    /// Switches them on, or changes their folder or passphrase. Makes no backup yet. `passphrase` may block,
    /// and is called only when the vault and the folder are in order.
    ///
    /// # Errors
    /// [`Failure`]; then they are as before, or off.
    pub async fn switch_on(
        &self,
        parent: &str,
        passphrase: impl FnOnce() -> Result<Zeroizing<Vec<u8>>, Failure> + Send + 'static,
    ) -> Result<Unlocked, Failure> {
        let vault = self.profile.vault()?;
        if !self.profile.state()?.has_database {
            let profile = self.profile.name();
            return Err(BackupProblem::NothingToBackUp { profile }.into());
        }
        let keys = load_keys(vault.as_ref()).await?;
        let (folders, parent) = (self.folders.clone(), parent.to_owned());
        let preparing = tokio::task::spawn_blocking(move || {
            let folder = folders.create(&parent)?;
            Ok::<_, Failure>((folder, derive_key(folders.as_ref(), &passphrase()?)?))
        });
        let (folder, key) = preparing.await.map_err(Failure::unexpected)??;
        let (name, secret) = (SecretName::Backup, key.secret.clone());
        let failed = |error| of_vault(vault.kind(), &error);
        match vault.load(name).await.map_err(failed)? {
            Some(earlier) if earlier == secret => {}
            Some(earlier) => {
                self.folders.set_settings(None)?;
                vault.replace(name, earlier, secret).await.map_err(failed)?;
            }
            None => vault.create(name, secret).await.map_err(failed)?,
        }
        let settings = AutoSettings {
            folder,
            since: self.clock.now().unix,
            params: key.params,
            key_hash: key_hash(&key.secret),
        };
        self.folders.set_settings(Some(&settings))?;
        Ok(Unlocked {
            settings,
            key,
            keys,
        })
    }

    /// Switches them off, and removes their key from the vault. The backups stay. Returns the folder if they
    /// were on.
    ///
    /// # Errors
    /// [`Failure`]; then they may be on still, and the call can be repeated.
    pub async fn switch_off(&self) -> Result<Option<String>, Failure> {
        let (vault, name) = (self.profile.vault()?, SecretName::Backup);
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
        let made = Box::pin(self.write_all(unlocked, progress)).await;
        made.inspect_err(|failure| self.record_failure(failure))
    }

    /// The view of the settings that [`switch_on`](Self::switch_on) has made.
    pub fn view_after(&self, unlocked: &Unlocked) -> AutoBackupView {
        self.view_of(unlocked.settings.clone())
    }

    fn view_of(&self, settings: AutoSettings) -> AutoBackupView {
        let state = self.folders.recorded_state();
        let now = self.clock.now().unix;
        let mut times = [state.made_at, state.earlier_made_at].into_iter().flatten();
        let since = times.find(|at| !at.is_ahead_of(now));
        let days = now.0.saturating_sub(since.unwrap_or(settings.since).0) / DAY_MS;
        AutoBackupView {
            folder: settings.folder,
            made_at: state.made_at,
            is_complete: state.fingerprint.is_some(),
            overdue_days: (days >= OVERDUE_DAYS).then_some(days),
            failure: state.failure,
        }
    }

    async fn write_all(
        &self,
        unlocked: &Unlocked,
        progress: &Progress,
    ) -> Result<BackupView, Failure> {
        let (folders, opened) = (self.folders.clone(), unlocked.clone());
        let opening = move |_: &Progress| folders.open(&opened.settings.folder, &opened.key);
        let folder: Arc<dyn BackupFolder> = progress.blocking(opening).await?.into();
        // Before the copy, so that a key which comes meanwhile makes this backup outdated.
        let book = self.profile.read_book(None).await?;
        let fingerprint = fingerprint(&unlocked.settings, book.as_ref()).await?;
        drop(book);
        let missing_keys = missing_keys(self.profile.as_ref(), &unlocked.keys).await?;
        let (made_at, keys) = (self.clock.now().unix, unlocked.keys.clone());
        let author = AuthorId(self.profile.public_key(&keys.identity_secret)?);

        // The keys come first: the files may take hours, or not fit.
        let (profile, open) = (self.profile.clone(), folder.clone());
        let writing = progress.blocking(move |progress| {
            write_archive(profile.as_ref(), &keys, open.as_ref(), made_at, progress)
        });
        let mut made = BackupView {
            missing_keys,
            files: None,
            ..writing.await?
        };
        self.profile.record_backup(&made);
        let mut state = self.folders.recorded_state();
        if !state.is_of_day(made_at) {
            state.earlier_made_at = state.made_at;
        }
        state.made_at = Some(made_at);
        state.fingerprint = None;
        self.record_state(&state);

        let census = Arc::new(self.profile.file_census(author).await?);
        let (open, counted) = (folder.clone(), census.clone());
        let removing = progress.blocking(move |_| {
            sealed_files::remove_unneeded(open.as_ref(), &counted, &mut state, made_at)?;
            Ok(state)
        });
        let mut state = removing.await?;
        self.record_state(&state);
        let (profile, counted) = (self.profile.clone(), census.clone());
        let writing = progress.blocking(move |progress| {
            sealed_files::write_missing(folder.as_ref(), profile.as_ref(), &counted, progress)
        });
        made.files = sealed_files::summary(&census, &writing.await?);
        self.profile.record_backup(&made);
        (state.fingerprint, state.failure) = (Some(fingerprint), None);
        self.record_state(&state);
        tracing::info!(made.file_bytes, "an automatic backup was made");
        Ok(made)
    }

    fn record_failure(&self, failure: &Failure) {
        // Neither says anything about the folder.
        if matches!(failure.code, Code::Interrupted | Code::Busy) {
            return;
        }
        tracing::warn!(why = %failure.in_one_line(), "failed to make an automatic backup");
        self.record_state(&AutoState {
            failure: Some(failure.heading()),
            ..self.folders.recorded_state()
        });
    }

    /// Leaves nothing behind if they were switched off meanwhile.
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

/// The same passphrase keeps its key, so that no file is written again. Another gets a new salt.
fn derive_key(folders: &dyn BackupFolders, passphrase: &[u8]) -> Result<BackupKey, Failure> {
    if let Ok(Some(earlier)) = folders.settings()
        && let Ok(key) = folders.derive_key(passphrase, Some(earlier.params))
        && key_hash(&key.secret) == earlier.key_hash
    {
        return Ok(key);
    }
    folders.derive_key(passphrase, None)
}

fn key_hash(key: &SecretBytes) -> String {
    data_encoding::HEXLOWER.encode(&blake3::derive_key(KEY_HASH, key.expose()))
}

/// Changes with the settings, the member keys and the owner keys. It also changes when a device or a further key is
/// let in, because a member key is of no use without the log that admits it.
async fn fingerprint(settings: &AutoSettings, book: &dyn TopicBook) -> Result<String, Failure> {
    let mut hasher = blake3::Hasher::new();
    hasher.update(settings.key_hash.as_bytes());
    hasher.update(&settings.since.0.to_be_bytes());
    let names = book.private_names().await?;
    for topic in BTreeSet::from_iter(names.into_iter().map(|(topic, _)| topic)) {
        let mut held = BTreeSet::<(u8, [u8; 32])>::new();
        for name in book.secret_names(topic).await? {
            held.extend(match name {
                GroupSecretName::Epoch(_) => Some((0, [0; 32])),
                GroupSecretName::Owner => Some((1, [0; 32])),
                GroupSecretName::Member(key) => Some((2, key.0)),
                GroupSecretName::Ticket(_) => None,
            });
        }
        // A first key is in when the first epoch comes. Only the log tells it of a further one.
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

/// Writes the archive of this day, and then removes the oldest ones.
fn write_archive(
    profile: &dyn ProfileFiles,
    keys: &ProfileKeys,
    folder: &dyn BackupFolder,
    made_at: UnixMs,
    progress: &Progress,
) -> Result<BackupView, Failure> {
    let name = archive_name(made_at);
    let mut archive = folder.archive(&name);
    archive.begin()?;
    let plan = Plan {
        made_at,
        packed: Packed::Nothing,
        required: BTreeSet::new(),
    };
    let made = write(profile, keys, archive, &plan, progress)?;
    // One of the two clocks was wrong if an archive is of a later day. It stays, and does not count.
    let mut others = folder.archives()?;
    others.retain(|other| *other < name && is_archive_name(other));
    for old in others.iter().rev().skip(ARCHIVES_KEPT - 1) {
        folder.remove_archive(old)?;
    }
    Ok(made)
}

/// `2026-11-21.backup`, by UTC.
fn archive_name(at: UnixMs) -> String {
    let at = i64::try_from(at.0).ok();
    let at = at.and_then(DateTime::from_timestamp_millis);
    format!("{}{ARCHIVE_ENDING}", at.unwrap_or_default().date_naive())
}

fn is_archive_name(name: &str) -> bool {
    let is_date = |text: &str| {
        let date = text.parse::<NaiveDate>();
        date.is_ok_and(|date| date.to_string() == text)
    };
    name.strip_suffix(ARCHIVE_ENDING).is_some_and(is_date)
}
