//! A profile whose database is damaged or gone: the port [`Salvager`], and the steps before a new
//! database takes its place.
//!
//! A node deletes the files of which its database knows nothing. So this moves them aside first, and must
//! never delete any of them.

use std::{
    collections::BTreeSet,
    fs,
    io::Write as _,
    path::{Path, PathBuf},
    sync::Arc,
};

use async_trait::async_trait;
use kukuri_application::{
    catalogue::problems::{FileProblem, Problem},
    ports::{EventStore as _, Salvage, SalvagedEvents, SecretBytes},
    rescue::{Salvager, SetAside},
};
use kukuri_domain::{FileId, TopicId};
use kukuri_infra_db::{NamesFile, salvage};
use kukuri_node::{Failure, Home, home, platform::SystemClock};

use super::{store_error, stored_files};
use crate::{Place, archive::remove_auto_settings, keys, start};

/// What the name of a damaged database gets, before a number.
pub(super) const DAMAGED: &str = ".damaged-";

/// Whether the profile has keys and no database.
pub(super) fn lacks_database(place: &Place) -> bool {
    // Whoever opens the keys reports a record that cannot be read.
    let has_keys = keys::recorded(place).is_ok_and(|file| file.is_some_and(|it| it.keys.is_some()));
    let is_gone = match place.home.database().metadata() {
        Ok(found) => found.is_file() && found.len() == 0,
        Err(error) => error.kind() == std::io::ErrorKind::NotFound,
    };
    has_keys && is_gone
}

/// Comes before anything that would create the profile's database. The caller holds the lock.
pub(crate) fn before_creating_database(place: &Place) -> Result<(), Failure> {
    if lacks_database(place) {
        record_loss(&place.home)
    } else {
        Ok(())
    }
}

/// Saves the files and the private names of a profile that has keys and no database.
pub(super) fn record_loss(home: &Home) -> Result<(), Failure> {
    // Within a week, backups of the empty database would replace the good ones.
    remove_auto_settings(home)?;
    // Only a node leaves a port. Without one, the profile has merely imported its identity.
    let had_database = home.folder().join("port").exists();
    NamesFile(home.names_file()).begin(had_database)?;
    Ok(stored_files::set_aside(home.folder()).map_err(store_error)?)
}

#[async_trait]
impl Salvager for Place {
    async fn salvage(&self, key: &SecretBytes) -> Result<(Salvage, SalvagedEvents), Failure> {
        let database = self.home.database();
        let key = key.clone();
        if !database.exists() {
            let profile = self.home.profile().to_owned();
            let folder = self.shown_home();
            return Err(FileProblem::EmptyProfile { profile, folder }.into());
        }
        let is_sound = match check_integrity(self).await {
            Ok(()) => true,
            Err(failure) if may_be_damage(&failure) => {
                tracing::warn!(why = %failure.in_one_line(), "the database is not sound");
                false
            }
            Err(failure) => return Err(failure),
        };
        let names = NamesFile(self.home.names_file());
        let reading = tokio::task::spawn_blocking(move || salvage(&database, &names, &key));
        let (mut salvage, events) = reading.await.map_err(Failure::unexpected)??;
        salvage.is_damaged |= !is_sound;
        Ok((salvage, events))
    }

    fn save_owner_key(&self, topic: TopicId, text: &str) -> Result<String, Failure> {
        let name = format!("owner-{}-", topic.short());
        let path = first_free(&self.home.folder().join(name), ".key");
        let mut file = home::create_new_private(&path).map_err(store_error)?;
        let written = writeln!(file, "{text}").and_then(|()| file.sync_all());
        written.map_err(store_error)?;
        Ok(path.display().to_string())
    }

    fn set_aside(&self, has_all_names: bool) -> Result<SetAside, Failure> {
        let folder = self.home.folder();
        let database = self.home.database();
        NamesFile(self.home.names_file()).begin(!has_all_names)?;
        stored_files::set_aside(folder).map_err(store_error)?;
        let damaged = first_free(&extended(&database, DAMAGED), "");
        fs::rename(&database, &damaged).map_err(store_error)?;
        let log = extended(&database, "-wal");
        if log.metadata().is_ok_and(|found| found.len() > 0) {
            fs::rename(log, extended(&damaged, "-wal")).map_err(store_error)?;
        }
        Ok(SetAside {
            database: damaged.display().to_string(),
            files: folder.join(stored_files::SAVED).display().to_string(),
        })
    }

    fn take_back(&self, files: &BTreeSet<FileId>) -> Result<usize, Failure> {
        Ok(stored_files::take_back(self.home.folder(), files).map_err(store_error)?)
    }
}

async fn check_integrity(place: &Place) -> Result<(), Failure> {
    let database = start::open_database(place, true, Arc::new(SystemClock::start())).await?;
    let checked = database.check_integrity().await;
    database.close().await?;
    Ok(checked?)
}

/// A page that the disk does not give, or an unknown format, is a mere failure to SQLite.
fn may_be_damage(failure: &Failure) -> bool {
    use FileProblem::{DatabaseDamaged, DatabaseFailed};
    let problem = failure.problem.as_deref();
    matches!(
        problem,
        Some(Problem::File(DatabaseDamaged | DatabaseFailed))
    )
}

fn extended(path: &Path, ending: &str) -> PathBuf {
    let mut path = path.as_os_str().to_owned();
    path.push(ending);
    path.into()
}

/// The first of `stem` with 1, 2 and so on, and then `ending`, that does not exist.
fn first_free(stem: &Path, ending: &str) -> PathBuf {
    let mut paths = (1..=u32::MAX).map(|number| extended(stem, &format!("{number}{ending}")));
    let free = paths.find(|path| path.symlink_metadata().is_err());
    free.expect("no folder has so many files")
}
