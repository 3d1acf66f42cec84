//! Restores a backup into a new profile, which becomes another device of the same person.
//!
//! `Restore::open` unpacks the database and the files into a staging area, so that the user can see what the backup
//! holds and name the devices that are lost. `Restore::finish` makes this device's keys, and adds it to the private
//! topics. Its last step *publishes* the database, which moves it into the profile. Until then the profile looks empty,
//! and the restore can be repeated.
//!
//! `check` and `unpack_for_reading` stop before that. They make no keys, so nothing can start and become a device.
//!
//! Must never touch a profile that was used, and never give this device the device keys of another one.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    io::{self, Write},
    sync::Arc,
};

use kukuri_domain::{
    AuthorId, DeviceId, FileId, PeerId, TopicId, TopicName,
    topic::{GroupId, Visibility},
};
use kukuri_protocol::membership::{Me, Membership};

use super::{
    files::{self, Inventory},
    packing::Unpacker,
    sealed_files,
};
use crate::{
    catalogue::{failure::Failure, problems::BackupProblem, size::size_text},
    engine::Roster,
    ports::{BackupContents, Clock, EventStore, GroupChange, StoreError, StoredGroup, TopicBook},
    use_cases::{
        account::{
            keys::{import_identity, of_setup, random_secret},
            profile::{FileCensus, ProfileFiles, QUOTAS, SavedKeys, StagedDatabase, StagedFiles},
        },
        devices::{Reports, device_names, record_lost},
        maintenance::{
            backup::{ArchiveReader, Extracted},
            operations::Progress,
        },
    },
    views::{
        AuthorView, BackupView, EarlierDeviceView, FileTotal, Loss, OpenedBackupView, RestoredView,
    },
};

/// Which existing profile a restore or a pairing may replace.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Replace {
    /// No existing profile may be replaced.
    Never,
    /// A profile may be replaced if it was created but never used, as at the desktop app's first start.
    Unused,
}

impl Replace {
    pub(crate) async fn allows(self, profile: &dyn ProfileFiles) -> Result<bool, Failure> {
        match self {
            Self::Never => profile
                .state()
                .map(|state| !state.has_database && !state.has_old_vault),
            Self::Unused => profile.is_unused().await,
        }
    }
}

/// Refuses a profile that a restore must not replace.
///
/// # Errors
/// [`Code::ProfileExists`](crate::Code::ProfileExists).
pub async fn check_restorable(profile: &dyn ProfileFiles, replace: Replace) -> Result<(), Failure> {
    if replace.allows(profile).await? {
        Ok(())
    } else {
        Err(exists(profile))
    }
}

/// Whether the profile has an account that nobody has used.
///
/// Keys without a database do not count: the database may have been lost, and the account been in use.
///
/// # Errors
/// If the profile cannot be read.
pub async fn is_never_used(profile: &dyn ProfileFiles) -> Result<bool, Failure> {
    Ok(profile.state()?.has_database && profile.is_unused().await?)
}

/// Moves a profile's unused account into a separate folder, so that a restore or a pairing can take its place.
///
/// Returns that folder. The caller holds the profile's lock.
///
/// # Errors
/// [`Code::ProfileExists`](crate::Code::ProfileExists) if the account was used.
pub async fn set_aside_unused(profile: &dyn ProfileFiles) -> Result<String, Failure> {
    if is_never_used(profile).await? {
        profile.set_aside()
    } else {
        Err(exists(profile))
    }
}

fn exists(profile: &dyn ProfileFiles) -> Failure {
    let folder = profile.folder();
    let profile = profile.name();
    BackupProblem::ProfileExists { profile, folder }.into()
}

/// Reads a whole backup as a restore would, and says what it holds. It changes nothing in `profile`, which need not
/// exist.
///
/// # Errors
/// Those of a restore, and [`BackupProblem::BackupLacksFiles`].
pub async fn check(
    profile: Arc<dyn ProfileFiles>,
    archive: Box<dyn ArchiveReader>,
    clock: Arc<dyn Clock>,
    progress: &Progress,
) -> Result<OpenedBackupView, Failure> {
    let staged = (profile.stage_scratch_database()?, Arc::new(Discarded) as _);
    let opened = Restore::unpack(profile, staged, archive, clock, progress).await?;
    let view = opened.view().await;
    opened.store.close().await?;
    match opened.lacking {
        FileTotal { count: 0, .. } => view,
        FileTotal { count, bytes } => {
            let file = opened.backup.file.clone();
            let size = size_text(bytes);
            Err(BackupProblem::BackupLacksFiles { file, count, size }.into())
        }
    }
}

/// Puts the database and the files of a backup into `empty`, a temporary profile, and none of its keys.
///
/// # Errors
/// Those of [`Restore::open`].
pub async fn unpack_for_reading(
    empty: Arc<dyn ProfileFiles>,
    archive: Box<dyn ArchiveReader>,
    clock: Arc<dyn Clock>,
    progress: &Progress,
) -> Result<OpenedBackupView, Failure> {
    let opened = Restore::open(empty, Replace::Never, archive, clock, progress).await?;
    let view = opened.view().await?;
    opened.store.close().await?;
    opened.database.publish()?;
    Ok(view)
}

/// Takes the files of a backup that is only checked.
struct Discarded;

impl StagedFiles for Discarded {
    fn create(&self, _: FileId) -> io::Result<Box<dyn Write + Send>> {
        Ok(Box::new(io::sink()))
    }

    fn remove(&self, _: FileId) -> io::Result<()> {
        Ok(())
    }
}

/// An opened backup whose database is staged. Dropping it leaves the profile as it was.
pub struct Restore {
    profile: Arc<dyn ProfileFiles>,
    contents: BackupContents,
    author: AuthorId,
    // These two are dropped before `database` deletes their file.
    store: Arc<dyn EventStore>,
    book: Arc<dyn TopicBook>,
    database: Box<dyn StagedDatabase>,
    clock: Arc<dyn Clock>,
    /// The names of the private topics that are joined in the backup. Topics that were left are missing here.
    names: HashMap<GroupId, TopicName>,
    /// The description of this backup, which the profile records as its last one.
    backup: BackupView,
    /// The files that the device had and that belong into this backup, but did not come out of it.
    lacking: FileTotal,
}

impl Restore {
    /// Opens a backup and stages its database and its files. The caller holds the profile's lock.
    ///
    /// # Errors
    /// [`Failure`]; then nothing has changed.
    pub async fn open(
        profile: Arc<dyn ProfileFiles>,
        replace: Replace,
        archive: Box<dyn ArchiveReader>,
        clock: Arc<dyn Clock>,
        progress: &Progress,
    ) -> Result<Self, Failure> {
        check_restorable(profile.as_ref(), replace).await?;
        let database = profile.stage_database();
        let files = database.files().into();
        let opened = Self::unpack(profile, (database, files), archive, clock, progress).await?;
        // An interrupted restore leaves keys behind. Only a backup of the same author continues it.
        let known = opened.profile.state()?.author;
        if replace == Replace::Never && known.is_some_and(|known| known != opened.author) {
            opened.store.close().await?;
            return Err(exists(opened.profile.as_ref()));
        }
        Ok(opened)
    }

    /// Decrypts a backup into `database` and `staged`.
    async fn unpack(
        profile: Arc<dyn ProfileFiles>,
        (mut database, staged): (Box<dyn StagedDatabase>, Arc<dyn StagedFiles>),
        archive: Box<dyn ArchiveReader>,
        clock: Arc<dyn Clock>,
        progress: &Progress,
    ) -> Result<Self, Failure> {
        let mut unpacker = Unpacker::staging(staged.clone());
        let extracting = progress.blocking(move |progress| {
            let extracted = archive.extract(&mut database, &mut unpacker, progress)?;
            let file = extracted.file.clone();
            let included = unpacker
                .finish()
                .ok_or(BackupProblem::BackupDamaged { file })?;
            database.finish_snapshot()?;
            Ok((extracted, included, database))
        });
        let (extracted, included, mut database) = extracting.await?;
        let Extracted {
            file,
            file_bytes,
            contents,
            beside,
        } = extracted;
        let author = AuthorId(profile.public_key(&contents.identity)?);
        let (store, book) = database.open().await?;
        let census = FileCensus::of(store.as_ref(), book.as_ref(), author).await?;
        // An automatic backup keeps its attached files beside the archive, while any other has them inside. In both
        // cases, the database's file records must then be made to match the files that were restored.
        let (changes, files, lacking) = match beside.filter(|_| included.is_empty()) {
            Some(beside) => {
                let staging = progress.blocking(move |progress| {
                    let staged = sealed_files::stage(&*beside, &census, staged, progress)?;
                    let changes = sealed_files::changes_after_staging(&census, &staged);
                    let lacking = &sealed_files::wanted(&census) - &staged;
                    Ok((changes, sealed_files::summary(&census, &staged), lacking))
                });
                staging.await?
            }
            None => (
                files::changes_after_restore(&census.records, &included),
                Inventory::new(&census.records, &census.own_uses).summary(&included),
                // Other people's files do not count, because earlier versions left them out.
                &sealed_files::inventory(&census).own_and_kept() - &included,
            ),
        };
        store.change_files(changes).await?;
        let joined = book.list_joined().await?;
        let names = joined.into_iter().map(|topic| (topic.id, topic.name));
        let names: BTreeMap<TopicId, TopicName> = names.collect();
        let groups = contents.groups.iter().map(|group| group.group);
        let names = groups.filter_map(|id| Some((id, names.get(&id.local_id())?.clone())));
        Ok(Self {
            profile,
            names: names.collect(),
            backup: BackupView {
                file,
                file_bytes,
                made_at: contents.made_at,
                missing_keys: Vec::new(),
                files,
            },
            lacking: FileTotal::of(&lacking),
            contents,
            author,
            store,
            book,
            database,
            clock,
        })
    }

    /// What the backup holds.
    ///
    /// # Errors
    /// [`Failure`] when the database cannot be read.
    pub async fn view(&self) -> Result<OpenedBackupView, Failure> {
        let mut view = OpenedBackupView {
            file: self.backup.file.clone(),
            author: self.author_view().await?,
            made_at: self.contents.made_at,
            topics: 0,
            private_topics: 0,
            posts: 0,
            devices: self.devices().await?,
            files: self.backup.files,
        };
        let joined = self.book.list_joined().await?;
        for topic in joined.iter().filter(|topic| !topic.name.is_of_devices()) {
            view.topics += 1;
            view.private_topics += u32::from(topic.visibility == Visibility::Private);
            view.posts += self.store.summary(topic.id, self.author).await?.posts;
        }
        Ok(view)
    }

    async fn author_view(&self) -> Result<AuthorView, Failure> {
        let stored = self.store.profile(self.author).await?;
        Ok(AuthorView {
            pubkey: self.author,
            name: stored.and_then(|stored| stored.profile.name().map(str::to_owned)),
        })
    }

    /// Lists the user's devices that have access to a private topic in the backup. The user picks the lost ones.
    ///
    /// # Errors
    /// [`Failure`] when the database cannot be read.
    pub async fn devices(&self) -> Result<Vec<EarlierDeviceView>, Failure> {
        let mut devices: BTreeMap<(DeviceId, PeerId), Vec<TopicName>> = BTreeMap::new();
        for group in self.book.groups().await? {
            let Some(name) = self.names.get(&group.group) else {
                continue;
            };
            // A topic that has not admitted the device yet has no log.
            let Some(roster) = Roster::stored(group, self.contents.made_at) else {
                continue;
            };
            for own in roster.state.places_of(self.author) {
                let topics = devices.entry((own.device, own.endpoint)).or_default();
                let name = shown(name).filter(|name| !topics.contains(name));
                topics.extend(name);
            }
        }
        // Do not list this device itself. A profile that has lost only its database still has the same keys.
        let this = self.profile.state()?.device;
        devices.retain(|(device, _), _| Some(*device) != this);
        let names = device_names(self.book.as_ref()).await?;
        let devices = devices
            .into_iter()
            .map(|((device, peer_id), topics)| EarlierDeviceView {
                peer_id,
                device,
                name: names.get(&device).cloned(),
                made_backup: device == self.contents.device,
                topics,
            });
        Ok(devices.collect())
    }

    /// Makes this device's keys, adds it to the private topics, removes the lost devices, and publishes the database.
    ///
    /// `lost` is a selection from [`devices`](Self::devices), and `loss` has the user's answers about what happened to
    /// them. The profile remembers these devices, and its node also removes them from topics whose member key it gets
    /// later.
    ///
    /// # Errors
    /// [`Failure`]; then the same backup can be restored again.
    pub async fn finish(
        self,
        lost: &[EarlierDeviceView],
        loss: Loss,
    ) -> Result<RestoredView, Failure> {
        check_restorable(self.profile.as_ref(), Replace::Unused).await?;
        let vault = self.profile.choose_vault().await?;
        let is_new = self.profile.state()?.author.is_none();
        let imported = import_identity(vault.as_ref(), is_new, self.contents.identity.clone());
        let imported = imported.await;
        let (keys, _) = imported.map_err(|error| of_setup(vault.kind(), &error))?;
        let me = self.profile.record_keys(&keys)?;
        self.database.unlock(&keys.database_key);
        let mut restored = RestoredView {
            file: self.backup.file.clone(),
            author: self.author_view().await?,
            made_at: self.contents.made_at,
            topics: Vec::new(),
            closed: Vec::new(),
            lost: lost.iter().map(|device| device.peer_id).collect(),
            files: self.backup.files,
        };
        // The archive keeps the secrets of private topics outside its database. Store them under this device's key.
        for group in &self.contents.groups {
            let learned = GroupChange {
                learned: group.secrets.clone(),
                ..GroupChange::new(group.group)
            };
            self.book.change_group(learned).await?;
        }
        let now = self.clock.now();
        // Count the posts up to now as history, not as unread: the user may have read them on the earlier device.
        for topic in self.book.list_joined().await? {
            self.store.end_history(topic.id, now.unix).await?;
        }
        let lost = Vec::from_iter(lost.iter().map(|one| (one.device, one.peer_id)));
        // After a theft, take a snapshot of the user's own topics. If one must be replaced because the thief has its
        // owner key, only what the snapshot lists is copied.
        if !loss.is_wiped {
            let reports = Reports {
                store: self.store.as_ref(),
                book: self.book.as_ref(),
                me: self.author,
                now: now.unix,
            };
            reports
                .record_theft(&lost.iter().map(|(device, _)| *device).collect())
                .await?;
        }
        record_lost(self.book.as_ref(), self.author, &lost, loss, now.unix).await?;
        let lost: BTreeSet<DeviceId> = lost.into_iter().map(|(device, _)| device).collect();
        for group in self.book.groups().await? {
            // A topic that was left needs no device.
            let Some(name) = self.names.get(&group.group) else {
                continue;
            };
            // Use the member key from the backup to add this device to the topic, and to remove the lost ones.
            let mut membership = membership(me, group)?;
            membership.assume_compared_at(self.contents.made_at);
            match membership.restore(&lost, now) {
                Ok(change) => {
                    self.book.change_group(change).await?;
                }
                Err(refused) => {
                    tracing::info!(%refused, "the backup does not open a private topic")
                }
            }
            if membership.is_in() {
                restored.topics.extend(shown(name))
            } else {
                restored.closed.extend(shown(name))
            }
        }
        restored.topics.sort();
        restored.closed.sort();
        // The defaults remove nothing of private topics, so a configuration that cannot be written stops no restore.
        if let Some(quotas) = self.book.record(QUOTAS).await?
            && let Err(failure) = self.profile.adopt_quotas(&quotas)
        {
            tracing::warn!(why = %failure.in_one_line(), "failed to set the quotas of the backup");
        }
        self.store.close().await?;
        // Record that no key is backed up, because the passphrase of this backup may be lost or stolen.
        self.profile.record_saved_keys(&SavedKeys::default())?;
        self.database.publish()?;
        self.profile.record_backup(&self.backup);
        Ok(restored)
    }
}

fn membership(me: Me, group: StoredGroup) -> Result<Membership, Failure> {
    let cause = "the log of a private topic does not fit together";
    let seed = random_secret().map_err(|error| Failure::from(&error))?;
    let membership = Membership::stored(me, group, &seed);
    Ok(membership.ok_or_else(|| StoreError::Corrupt(cause.into()))?)
}

/// The topic's name, unless it is the hidden topic through which a person's devices sync.
fn shown(name: &TopicName) -> Option<TopicName> {
    (!name.is_of_devices()).then(|| name.clone())
}
