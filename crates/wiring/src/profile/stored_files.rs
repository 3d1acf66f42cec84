//! The folders with a profile's files, as a restore, a pairing or an erasure needs them.
//!
//! Their names are common ones, and the user may have named a folder that had them before. So this must
//! never delete what kukuri has not named, and never follow a link in order to delete.

use std::{
    collections::BTreeSet,
    fs::{self, File},
    io::{self, Write},
    path::{Path, PathBuf},
};

use kukuri_application::profile::StagedFiles;
use kukuri_domain::{FileId, TopicId};
use kukuri_infra_files::{FOLDERS, Folder};
use kukuri_node::{Failure, home};

use super::files::{entries, not_erased, remove_if_empty};

/// Where restored files wait: on the disk of the others, and where a node cleans up at its start.
const STAGED: &str = "files/staged";

/// Where whole files lie whose database was lost. No node looks there.
pub(super) const SAVED: &str = "files.saved";

/// The files of a staged database, in the folder of this profile.
#[derive(Clone)]
pub(super) struct Staging(pub(super) PathBuf);

impl Staging {
    /// Replaces the profile's files by the staged ones, so that they survive a power cut.
    pub(super) fn publish(&self) -> io::Result<()> {
        // A node removes bytes without a record at its start, too.
        warn_if_failed(delete_all_but(&self.0, Some(&self.folder())));
        let store = Folder::new(&self.0);
        let mut folders = BTreeSet::new();
        for path in entries(&self.folder()) {
            let Some(file) = name(&path).and_then(|name| name.parse().ok()) else {
                continue;
            };
            let target = store.path_of(file);
            make_folder_of(&target)?;
            fs::rename(&path, &target)?;
            let above = target.ancestors().skip(1);
            folders.extend(
                above
                    .take_while(|one| one.starts_with(&self.0))
                    .map(Path::to_owned),
            );
        }
        let sync = |folder: &PathBuf| home::sync_folder(&folder.join("any"));
        folders.iter().try_for_each(sync)
    }

    /// Deletes the files that were published for a database that was not.
    pub(super) fn withdraw(&self) {
        warn_if_failed(delete(&self.0));
    }

    /// Deletes the staged files.
    pub(super) fn clear(&self) {
        warn_if_failed(delete_in(&self.folder(), 0, None));
        remove_if_empty(&self.0.join(FOLDERS[0]));
    }

    fn folder(&self) -> PathBuf {
        self.0.join(STAGED)
    }

    fn path_of(&self, file: FileId) -> PathBuf {
        self.folder().join(file.to_string())
    }
}

impl StagedFiles for Staging {
    fn create(&self, file: FileId) -> io::Result<Box<dyn Write + Send>> {
        let path = self.path_of(file);
        make_folder_of(&path)?;
        let file = home::create_new_private(&path)?;
        Ok(Box::new(SyncedOnFlush(file)))
    }

    fn remove(&self, file: FileId) -> io::Result<()> {
        fs::remove_file(self.path_of(file))
    }
}

struct SyncedOnFlush(File);

impl Write for SyncedOnFlush {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.sync_all()
    }
}

/// Opens a whole file, if it has its length.
pub(super) fn open(profile: &Path, file: FileId) -> io::Result<File> {
    let path = Folder::new(profile).path_of(file);
    if path.metadata()?.len() == file.size() {
        File::open(path)
    } else {
        Err(io::Error::other("it has another length"))
    }
}

/// Moves all whole files to [`SAVED`].
pub(super) fn set_aside(profile: &Path) -> io::Result<()> {
    let store = Folder::new(profile);
    let folders = entries(&profile.join(FOLDERS[0]));
    for (file, path) in folders.iter().flat_map(|folder| named_files(folder)) {
        if path == store.path_of(file) {
            let target = profile.join(SAVED).join(file.to_string());
            make_folder_of(&target)?;
            fs::rename(path, target)?;
        }
    }
    Ok(())
}

/// Moves these files back from [`SAVED`]. Returns how many others stay there.
pub(super) fn take_back(profile: &Path, files: &BTreeSet<FileId>) -> io::Result<usize> {
    let store = Folder::new(profile);
    let saved = profile.join(SAVED);
    let mut others = 0;
    for (file, path) in named_files(&saved) {
        if files.contains(&file) {
            let target = store.path_of(file);
            make_folder_of(&target)?;
            fs::rename(path, target)?;
        } else {
            others += 1;
        }
    }
    remove_if_empty(&saved);
    Ok(others)
}

/// Deletes the files in [`SAVED`].
pub(super) fn delete_saved(profile: &Path) -> Result<(), Failure> {
    delete_in(&profile.join(SAVED), 0, None)
}

/// The entries of a folder that are named like a whole file.
fn named_files(folder: &Path) -> Vec<(FileId, PathBuf)> {
    let named = |path: PathBuf| Some((name(&path)?.parse().ok()?, path));
    entries(folder).into_iter().filter_map(named).collect()
}

/// Deletes the files, parts, previews and opened copies, and the folders that are empty then.
pub(super) fn delete(profile: &Path) -> Result<(), Failure> {
    delete_all_but(profile, None)
}

fn delete_all_but(profile: &Path, spared: Option<&Path>) -> Result<(), Failure> {
    let delete = |folder: &&str| delete_in(&profile.join(folder), 1, spared);
    FOLDERS.iter().try_for_each(delete)
}

/// Deletes what kukuri has named in a folder, and in `depth` levels of folders below it.
fn delete_in(folder: &Path, depth: u8, spared: Option<&Path>) -> Result<(), Failure> {
    if !is_folder(folder) || spared == Some(folder) {
        return Ok(());
    }
    for path in entries(folder) {
        let removed = match (name(&path).is_some_and(is_ours), is_folder(&path)) {
            (true, true) => fs::remove_dir_all(&path),
            (true, false) => fs::remove_file(&path),
            (false, true) if depth > 0 => {
                delete_in(&path, depth - 1, spared)?;
                continue;
            }
            (false, _) => continue,
        };
        removed.map_err(|error| not_erased(&path, &error))?;
    }
    remove_if_empty(folder);
    Ok(())
}

/// Whether the store gives this name: `[TOPIC-]FILE[.ENDING]`, or that of a temporary file.
fn is_ours(name: &str) -> bool {
    let is_file = |text: &str| text.parse::<FileId>().is_ok();
    let is_part = |(topic, file): (&str, &str)| topic.parse::<TopicId>().is_ok() && is_file(file);
    let is_random = |text: &str| text.len() == 6 && text.chars().all(|c| c.is_ascii_alphanumeric());
    let stem = name.split_once('.').map_or(name, |(stem, _)| stem);
    is_file(stem)
        || name.split_once('-').is_some_and(is_part)
        || name.strip_prefix(".tmp").is_some_and(is_random)
}

fn name(path: &Path) -> Option<&str> {
    path.file_name()?.to_str()
}

fn is_folder(path: &Path) -> bool {
    path.symlink_metadata().is_ok_and(|found| found.is_dir())
}

fn make_folder_of(file: &Path) -> io::Result<()> {
    let folder = file.parent().expect("it lies in the profile's folder");
    home::private_folder_builder()
        .recursive(true)
        .create(folder)
}

fn warn_if_failed(deleted: Result<(), Failure>) {
    if let Err(failure) = deleted {
        tracing::warn!(why = %failure.in_one_line(), "files without a record stay behind");
    }
}

#[cfg(test)]
mod tests {
    use kukuri_application::ports::{FileKey, FileSource, FileStore as _, PreviewSize};

    use super::*;

    /// Fills a folder with all that a store makes.
    async fn fill(profile: &Path) {
        let store = Folder::new(profile);
        let source = || FileSource::Bytes(vec![7; 300_000].into());
        let staged = store.stage(source()).await.expect("staged");
        let topic = TopicId([1; 32]);
        let file = staged.digest().outline.file();
        staged.commit().await.expect("stored");
        let part = store.write_piece(FileKey { topic, file }, 0, vec![7; 262_144].into());
        part.await.expect("written");
        let preview = store.put_preview(file, PreviewSize::ALL[0], vec![1].into());
        preview.await.expect("written");
        store.copy_for_opening(file, "a.txt").await.expect("copied");
        // As after a crash.
        std::mem::forget(store.stage(source()).await.expect("staged"));
    }

    #[tokio::test]
    async fn all_that_the_store_makes_is_deleted() {
        let profile = tempfile::tempdir().expect("a temporary folder");
        fill(profile.path()).await;
        assert_eq!(entries(profile.path()).len(), FOLDERS.len());
        assert_eq!(delete(profile.path()), Ok(()));
        assert_eq!(entries(profile.path()), Vec::<PathBuf>::new());
    }

    #[cfg(unix)]
    #[tokio::test]
    async fn files_of_the_user_stay_and_no_link_is_followed() {
        let [profile, other] = [(); 2].map(|()| tempfile::tempdir().expect("a temporary folder"));
        let profile = profile.path();
        let other = other.path();
        fill(other).await;
        std::os::unix::fs::symlink(other.join("opened"), profile.join("opened")).expect("linked");
        let theirs = ["files/2024-12.txt", "files/ab/notes", "previews/.tmp"];
        let theirs = theirs.map(|name| profile.join(name));
        for path in &theirs {
            make_folder_of(path).expect("made");
            fs::write(path, "mine").expect("written");
        }
        assert_eq!(delete(profile), Ok(()));
        assert!(theirs.iter().all(|path| path.exists()));
        assert_eq!(entries(&profile.join("opened")).len(), 1);
    }
}
