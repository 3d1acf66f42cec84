//! A profile comes out of a backup.
//!
//! Owns the order: everything is made beside its place, and the database gets its name last. Until then
//! the profile is empty for everybody else, and the same command can be run again. Must never touch a
//! profile that is in use, and never give a device the keys of another one.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    io::{BufWriter, Write as _},
    path::Path,
    sync::Arc,
};

use kukuri_application::{
    membership::{Me, Membership, Refused},
    ports::{
        Clock, EventStore as _, GroupChange, GroupSecret, SecretBytes, StoreError, StoredGroup,
        Timeline as _, TopicBook as _,
    },
    views::{AuthorView, BackupView, EarlierDeviceView, OpenedBackupView, RestoredView},
};
use kukuri_domain::{
    AuthorId, DeviceId, PeerId, TopicId, TopicName,
    topic::{GroupId, Visibility},
};
use kukuri_infra_db::{Database, OpenOptions, bring_up_to_date};
use kukuri_infra_keyring::{BackupContents, BackupError, PassphraseSource};
use kukuri_node::{Code, Failure, home, platform::SystemClock};
use rand::{TryRngCore as _, rngs::OsRng};

use super::{Input, Part, Progress, Stage, blocking, not_restored, note, of_backup};
use crate::{
    Place,
    author_key::{Import, author_of, database_is_unused},
    keys,
};

/// A backup that was opened, whose profile has no name yet.
pub struct Restoring {
    place: Place,
    contents: BackupContents,
    author: AuthorId,
    // Closed before its file is removed.
    database: Database,
    part: Part,
    clock: Arc<dyn Clock>,
    names: HashMap<GroupId, TopicName>,
    /// The backup itself, which is the last one of the new profile.
    backup: BackupView,
}

/// Refuses a profile that is there already.
///
/// # Errors
/// [`Code::ProfileExists`].
pub fn check_unused(place: &Place) -> Result<(), Failure> {
    let has_database = place.home.database().symlink_metadata().is_ok();
    let is_old = keys::recorded(place)?.is_none() && keys::has_sealed_file(place);
    match has_database || is_old {
        true => Err(is_used(place)),
        false => Ok(()),
    }
}

fn is_used(place: &Place) -> Failure {
    let message = format!("profile \"{}\" is there already", place.home.profile());
    Failure::new(Code::ProfileExists, message)
        .detail(format!(
            "it is in {}, and is not replaced",
            place.shown_home()
        ))
        .hint("restore into a new profile: kukuri --profile NAME restore FILE")
}

impl Restoring {
    /// Opens a backup and brings its database into the folder of a profile that is not there yet. The
    /// caller holds the profile's lock.
    ///
    /// # Errors
    /// [`Failure`]; then nothing has changed.
    pub async fn begin(
        place: &Place,
        input: Input,
        source: PassphraseSource,
        progress: Progress,
    ) -> Result<Self, Failure> {
        check_unused(place)?;
        let restoring = Self::open(place, input, source, progress).await?;
        // A restore that was interrupted after it had made the keys.
        let known = keys::recorded(place)?.and_then(|file| file.keys);
        if known.is_some_and(|known| known.author != restoring.author) {
            return Err(is_used(place));
        }
        Ok(restoring)
    }

    /// The same for a profile that was made and never used. It gets the author of the backup.
    ///
    /// # Errors
    /// [`Failure`]; then nothing has changed. [`Code::ProfileExists`] if it was used.
    pub async fn begin_over_unused(
        place: &Place,
        file: &Path,
        source: PassphraseSource,
        progress: Progress,
    ) -> Result<Self, Failure> {
        if !database_is_unused(place).await? {
            return Err(is_used(place));
        }
        let file = file.to_owned();
        let input = blocking(move || Input::open(&file)).await?;
        Self::open(place, input, source, progress).await
    }

    async fn open(
        place: &Place,
        input: Input,
        source: PassphraseSource,
        progress: Progress,
    ) -> Result<Self, Failure> {
        let (shown, file_bytes) = (input.name.clone(), input.sealed.file_bytes());
        let part = Part::beside(&place.home.database());
        let into = part.path().to_owned();
        let opened = blocking(move || {
            let opened = extract(input, &into, &source, &progress);
            opened.map_err(|failure| progress.or_stopped(failure))
        });
        let contents = opened.await?;
        let author = author_of(&contents.identity)?;
        let clock: Arc<dyn Clock> = Arc::new(SystemClock::start());
        let database = Database::open(part.path(), OpenOptions::default(), clock.clone()).await?;
        let joined = database.joined().await?;
        let names = joined.into_iter().map(|topic| (topic.id, topic.name));
        let names: BTreeMap<TopicId, TopicName> = names.collect();
        let groups = contents.groups.iter().map(|group| group.group);
        let names = groups.filter_map(|id| Some((id, names.get(&id.local_id())?.clone())));
        Ok(Self {
            place: place.clone(),
            names: names.collect(),
            backup: BackupView {
                file: shown,
                file_bytes,
                made_at: contents.made_at,
            },
            contents,
            author,
            part,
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
            author: self.author_view().await?,
            made_at: self.contents.made_at,
            topics: 0,
            private_topics: 0,
            posts: 0,
            devices: self.devices().await?,
        };
        let joined = self.database.joined().await?;
        for topic in joined.iter().filter(|topic| !topic.name.is_of_devices()) {
            view.topics += 1;
            view.private_topics += u32::from(topic.visibility == Visibility::Private);
            view.posts += self.database.summary(topic.id, self.author).await?.posts;
        }
        Ok(view)
    }

    async fn author_view(&self) -> Result<AuthorView, Failure> {
        let told = self.database.profile(self.author).await?;
        Ok(AuthorView {
            pubkey: self.author,
            name: told.and_then(|told| told.profile.name().map(str::to_owned)),
        })
    }

    /// The earlier devices of this person that can read private topics.
    ///
    /// # Errors
    /// [`Failure`] when the database cannot be read.
    pub async fn devices(&self) -> Result<Vec<EarlierDeviceView>, Failure> {
        // A device that is in no topic: this one has no keys yet.
        let nobody = Me {
            person: self.author,
            device: DeviceId([0; 32]),
            endpoint: PeerId([0; 32]),
        };
        let mut devices: BTreeMap<(DeviceId, PeerId), Vec<TopicName>> = BTreeMap::new();
        for group in self.groups().await? {
            let Some(name) = self.names.get(&group.group) else {
                continue;
            };
            for device in self.membership(nobody, group)?.other_devices() {
                let topics = devices.entry(device).or_default();
                topics.extend(shown(name));
            }
        }
        let devices = devices
            .into_iter()
            .map(|((device, peer_id), topics)| EarlierDeviceView {
                peer_id,
                device,
                made_backup: device == self.contents.device,
                topics,
            });
        Ok(devices.collect())
    }

    /// Makes the keys of this device, brings it into the private topics in place of the lost ones, and
    /// gives the profile its name. `lost` are some of [`devices`](Self::devices).
    ///
    /// # Errors
    /// [`Failure`]; then the same backup can be restored again.
    pub async fn finish(self, lost: &[EarlierDeviceView]) -> Result<RestoredView, Failure> {
        if !database_is_unused(&self.place).await? {
            return Err(is_used(&self.place));
        }
        let import = Import::begin(self.place.clone()).await?;
        let identity = self.contents.identity.clone();
        let (_, keys) = import.finish_with_keys(identity).await?;
        let public = keys::public_keys(&keys)?;
        self.database.unlock(&keys.database_key);
        let me = Me {
            person: public.author,
            device: public.device,
            endpoint: public.peer_id,
        };
        let mut restored = RestoredView {
            author: self.author_view().await?,
            made_at: self.contents.made_at,
            topics: Vec::new(),
            closed: Vec::new(),
            lost: lost.iter().map(|device| device.peer_id).collect(),
        };
        let lost: BTreeSet<DeviceId> = lost.iter().map(|device| device.device).collect();
        for group in self.groups().await? {
            let (id, secrets) = (group.group, group.secrets.clone());
            let learned = GroupChange {
                learned: secrets,
                ..GroupChange::new(id)
            };
            self.database.change_group(learned).await?;
            // One that was left has no secrets, and needs no device.
            let Some(name) = self.names.get(&id).cloned() else {
                continue;
            };
            let mut membership = self.membership(me, group)?;
            match membership.restore(&lost, self.clock.now()) {
                Ok(change) => {
                    self.database.change_group(change).await?;
                    restored.topics.extend(shown(&name));
                }
                Err(Refused::NotTheFirstDevice) => restored.closed.extend(shown(&name)),
                Err(refused) => return Err(Failure::new(Code::Refused, refused.to_string())),
            }
        }
        self.database.close().await?;
        self.part.publish(&self.place.home.database())?;
        note(&self.place, &self.backup);
        Ok(restored)
    }

    /// The private topics with their secrets, which are not in the database yet.
    async fn groups(&self) -> Result<Vec<StoredGroup>, Failure> {
        let secrets: HashMap<GroupId, &Vec<GroupSecret>> = self
            .contents
            .groups
            .iter()
            .map(|group| (group.group, &group.secrets))
            .collect();
        let groups = self.database.groups().await?.into_iter();
        let with_secrets = groups.map(|group| StoredGroup {
            secrets: secrets
                .get(&group.group)
                .map_or_else(Vec::new, |secrets| (*secrets).clone()),
            ..group
        });
        Ok(with_secrets.collect())
    }

    fn membership(&self, me: Me, group: StoredGroup) -> Result<Membership, Failure> {
        let cause = "the log of a private topic does not fit together";
        let membership = Membership::stored(me, group, &drawn()?);
        Ok(membership.ok_or_else(|| StoreError::Corrupt(cause.into()))?)
    }
}

/// The topic that the devices share is not shown.
fn shown(name: &TopicName) -> Option<TopicName> {
    (!name.is_of_devices()).then(|| name.clone())
}

/// Checks the whole file, and writes the database that is in it.
fn extract(
    input: Input,
    into: &Path,
    source: &PassphraseSource,
    progress: &Progress,
) -> Result<BackupContents, Failure> {
    let Input { name, sealed } = input;
    let failed = |error: BackupError| of_backup(&name, &error);
    let open = sealed.unlock(source).map_err(failed)?;
    let contents = open.contents.clone();
    let all = open.database_bytes();
    let part = home::private_options()
        .write(true)
        .create(true)
        .truncate(true)
        .open(into);
    let mut out = BufWriter::new(part.map_err(|error| not_restored(&error))?);
    let step = &mut |done| progress.step(Stage::Restoring, done, all);
    open.copy_database(&mut out, step).map_err(failed)?;
    let kept = out.flush().and_then(|()| out.get_ref().sync_all());
    kept.map_err(|error| not_restored(&error))?;
    drop(out);
    bring_up_to_date(into)?;
    Ok(contents)
}

fn drawn() -> Result<SecretBytes, Failure> {
    let mut bytes = [0; 32];
    let drawn = OsRng.try_fill_bytes(&mut bytes);
    drawn.map_err(|error| Failure::new(Code::Vault, error.to_string()))?;
    Ok(SecretBytes::new(bytes))
}
