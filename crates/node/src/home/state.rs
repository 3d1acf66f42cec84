//! What a profile can do without: its logs, the lines that were typed in its shell, and when its last
//! backup was made and its owner keys moved to files.
//!
//! Owns their folder, that of the XDG specification for state, and the move of what earlier
//! versions kept beside the database. Must never replace a file that is there already.

use std::{
    collections::BTreeMap,
    fs, io,
    path::{Path, PathBuf},
};

use kukuri_application::{profile::SavedKeys, views::BackupView};
use kukuri_domain::{TopicId, UnixMs};
use serde::{Serialize, de::DeserializeOwned};

use super::{Home, make_folder, not_writable};
use crate::Failure;

const LOGS: &str = "logs";
const SHELL_HISTORY: &str = "shell_history";
const LAST_BACKUP: &str = "backup.json";
const SAVED_KEYS: &str = "backup_keys.json";
const MOVED_OWNER_KEYS: &str = "owner_keys.json";

impl Home {
    /// The folder of logs.
    pub fn logs(&self) -> PathBuf {
        self.state.join(LOGS)
    }

    /// Makes the folder of logs, and moves earlier logs there.
    ///
    /// # Errors
    /// When a file is in the way, or the folder cannot be written.
    pub fn create_logs(&self) -> Result<PathBuf, Failure> {
        let logs = self.logs();
        make_folder(&logs)?;
        let earlier = self.data.join(LOGS);
        if self.state != self.data && earlier.is_dir() {
            let moved = move_files(&earlier, &logs);
            moved.map_err(not_writable(&logs))?;
        }
        Ok(logs)
    }

    /// The file of the lines that were typed in a shell. Its folder is made, and an earlier file is
    /// moved there.
    ///
    /// # Errors
    /// When a file is in the way, or the folder cannot be written.
    pub fn shell_history(&self) -> Result<PathBuf, Failure> {
        make_folder(&self.state)?;
        let history = self.state.join(SHELL_HISTORY);
        let earlier = self.data.join(SHELL_HISTORY);
        if self.state != self.data && earlier.is_file() {
            move_file(&earlier, &history).map_err(not_writable(&history))?;
        }
        Ok(history)
    }

    /// Records a backup, to say later how old the last one is.
    ///
    /// # Errors
    /// The system's error; then the earlier record stays.
    pub fn record_backup(&self, made: &BackupView) -> io::Result<()> {
        self.write_record(LAST_BACKUP, made)
    }

    /// The last backup that was recorded.
    pub fn last_backup(&self) -> Option<BackupView> {
        self.read_record(LAST_BACKUP)
    }

    /// Records which keys the last backup holds.
    ///
    /// # Errors
    /// The system's error; then the earlier record stays.
    pub fn record_saved_keys(&self, saved: &SavedKeys) -> io::Result<()> {
        self.write_record(SAVED_KEYS, saved)
    }

    /// The keys that were recorded last.
    pub fn saved_keys(&self) -> Option<SavedKeys> {
        self.read_record(SAVED_KEYS)
    }

    /// Records when the owner key of a topic moved to a file.
    ///
    /// # Errors
    /// The system's error; then the earlier records stay.
    pub fn record_moved_owner_key(&self, topic: TopicId, at: UnixMs) -> io::Result<()> {
        let mut moved = self.moved_owner_keys();
        moved.insert(topic, at);
        self.write_record(MOVED_OWNER_KEYS, &moved)
    }

    /// When each owner key last moved from this device to a file.
    pub fn moved_owner_keys(&self) -> BTreeMap<TopicId, UnixMs> {
        self.read_record(MOVED_OWNER_KEYS).unwrap_or_default()
    }

    fn write_record(&self, name: &str, record: &impl Serialize) -> io::Result<()> {
        fs::create_dir_all(&self.state)?;
        let part = self.state.join(format!("{name}.part"));
        fs::write(&part, serde_json::to_vec(record)?)?;
        fs::rename(part, self.state.join(name))
    }

    /// A record that is missing or damaged only costs a date on the screen.
    fn read_record<T: DeserializeOwned>(&self, name: &str) -> Option<T> {
        let record = fs::read(self.state.join(name)).ok()?;
        serde_json::from_slice(&record).ok()
    }
}

/// Moves the files of a folder, and removes it once it is empty.
fn move_files(from: &Path, to: &Path) -> io::Result<()> {
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        if entry.file_type()?.is_file() {
            move_file(&entry.path(), &to.join(entry.file_name()))?;
        }
    }
    match fs::read_dir(from)?.next() {
        None => fs::remove_dir(from),
        Some(_) => Ok(()),
    }
}

/// Moves a file, also to another disk. Where there is one already, it stays where it is.
fn move_file(from: &Path, to: &Path) -> io::Result<()> {
    if to.symlink_metadata().is_ok() {
        return Ok(());
    }
    match fs::rename(from, to) {
        Err(error) if error.kind() == io::ErrorKind::CrossesDevices => {
            // The mode is copied with the content.
            fs::copy(from, to)?;
            fs::remove_file(from)
        }
        moved => moved,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A profile whose folders are apart, as they are without `--home`.
    fn apart(base: &Path) -> Home {
        let home = Home {
            profile: "default".to_owned(),
            data: base.join("data"),
            config: base.join("config"),
            state: base.join("state"),
        };
        home.create().expect("created");
        home
    }

    #[test]
    fn what_earlier_versions_kept_beside_the_database_moves() {
        let base = tempfile::tempdir().expect("a temporary folder");
        let home = apart(base.path());
        let earlier = home.folder().join("logs");
        fs::create_dir(&earlier).expect("made");
        for (file, text) in [("logs/kukuri.log", "new"), ("logs/kukuri.log.1", "old")] {
            fs::write(home.folder().join(file), text).expect("written");
        }
        fs::write(home.folder().join("shell_history"), "post hi\n").expect("written");

        let logs = home.create_logs().expect("moved");
        let history = home.shell_history().expect("moved");

        let read = |path: PathBuf| fs::read_to_string(path).expect("readable");
        assert_eq!(logs, base.path().join("state/logs"));
        assert_eq!(read(logs.join("kukuri.log")), "new");
        assert_eq!(read(logs.join("kukuri.log.1")), "old");
        assert!(!earlier.exists());
        assert_eq!(history, base.path().join("state/shell_history"));
        assert_eq!(read(history), "post hi\n");
        assert!(!home.folder().join("shell_history").exists());
    }

    #[test]
    fn the_last_backup_is_recorded() {
        let base = tempfile::tempdir().expect("a temporary folder");
        let home = apart(base.path());
        assert_eq!(home.last_backup(), None);
        for made_at in [1_000, 2_000] {
            let made = BackupView {
                file: "/media/usb/kukuri.backup".to_owned(),
                file_bytes: 7,
                made_at: kukuri_domain::UnixMs(made_at),
                missing_keys: Vec::new(),
                files: None,
            };
            home.record_backup(&made).expect("recorded");
            assert_eq!(home.last_backup(), Some(made));
        }
        fs::write(base.path().join("state/backup.json"), "{").expect("written");
        assert_eq!(home.last_backup(), None);
    }

    #[test]
    fn what_is_there_already_stays() {
        let base = tempfile::tempdir().expect("a temporary folder");
        let home = apart(base.path());
        let history = home.shell_history().expect("a place");
        fs::write(&history, "today").expect("written");
        let earlier = home.folder().join("shell_history");
        fs::write(&earlier, "yesterday").expect("written");
        home.shell_history().expect("a place");
        assert_eq!(fs::read_to_string(history).expect("readable"), "today");
        assert_eq!(fs::read_to_string(earlier).expect("readable"), "yesterday");
    }

    #[test]
    fn one_folder_that_was_named_holds_everything() {
        let base = tempfile::tempdir().expect("a temporary folder");
        let home = Home::locate(Some(base.path()), "default").expect("a valid profile");
        home.create().expect("created");
        assert_eq!(home.create_logs().expect("made"), base.path().join("logs"));
        let history = home.shell_history().expect("a place");
        assert_eq!(history, base.path().join("shell_history"));
    }
}
