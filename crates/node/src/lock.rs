//! One node per profile.
//!
//! Owns an advisory lock of the operating system on the profile's `lock` file, and the record in it
//! that says who holds it. Must never trust the record alone: a process that was killed leaves it
//! behind, but the system has released its lock.

use std::{
    fs::{File, OpenOptions, TryLockError},
    io::{self, Read as _, Seek as _, Write as _},
    path::{Path, PathBuf},
    time::{Duration, Instant},
};

use thiserror::Error;

use crate::home::{self, Home};

/// How often a lock that is held is tried again.
const RETRY: Duration = Duration::from_millis(50);

/// A holder that has left no record.
const UNKNOWN_HOLDER: &str = "another process";

/// Longest record that is read: a line about the process, and one with the path of its socket.
const RECORD_BYTES_MAX: u64 = 8 * 1024;

/// Why the profile cannot be taken.
#[derive(Debug, Error)]
pub enum LockError {
    /// Another process has it.
    #[error("profile \"{profile}\" is in use by {holder}")]
    InUse {
        /// Which profile.
        profile: String,
        /// "process 4121 (kukuri-desktop)", as far as it is known.
        holder: String,
    },
    /// The lock file cannot be made or written.
    #[error("{} cannot be written: {source}", path.display())]
    NotWritable {
        /// The lock file.
        path: PathBuf,
        /// Why.
        source: io::Error,
    },
}

/// Stands in the record where the path of the socket will be, while a node comes up. Earlier versions
/// pass over it, since it is no path.
const STARTING: &str = "starting";

/// The third line of the note of a node. It goes when the node ends in order, and so stays only if
/// something killed the node. Earlier versions do not write it.
const RUNNING: &str = "running";

/// A profile that is ours until this is dropped.
#[derive(Debug)]
pub struct ProfileLock {
    // The lock belongs to the open file.
    file: File,
    program: String,
}

/// The control socket that the holder of the profile has recorded; `None` without such a record.
pub(crate) fn recorded_socket(home: &Home) -> Option<PathBuf> {
    // Without a record the socket is at its usual path.
    let record = std::fs::read_to_string(home.lock_file()).ok()?;
    let path = record.lines().nth(1)?;
    Some(PathBuf::from(path)).filter(|path| path.is_absolute())
}

impl ProfileLock {
    /// Who holds the profile, in words, as far as the record says.
    pub fn holder(home: &Home) -> String {
        match File::open(home.lock_file()) {
            Ok(mut file) => holder(&mut file),
            // Without a record nobody is named.
            Err(_) => UNKNOWN_HOLDER.to_owned(),
        }
    }

    /// Whether a process has the profile.
    pub fn is_taken(home: &Home) -> bool {
        is_held(home)
    }

    /// Whether the last node of the profile was killed: it left its record, and nobody has the profile.
    pub fn was_killed(home: &Home) -> bool {
        // Without a record nobody was killed.
        let record = std::fs::read_to_string(home.lock_file()).unwrap_or_default();
        record.lines().nth(2) == Some(RUNNING) && !is_held(home)
    }

    /// Takes the profile, waiting up to `patience` for a process that holds it only briefly. It
    /// blocks the thread. The record names `program`, so that others learn who has the profile.
    ///
    /// # Errors
    /// [`LockError`].
    pub fn take(home: &Home, program: &str, patience: Duration) -> Result<Self, LockError> {
        let path = home.lock_file();
        let failed = |source| LockError::NotWritable {
            path: path.clone(),
            source,
        };
        let deadline = Instant::now() + patience;
        let mut file = loop {
            match try_lock(&path) {
                Ok(file) => break file,
                Err(TryLockError::Error(error)) => return Err(failed(error)),
                Err(TryLockError::WouldBlock) if Instant::now() >= deadline => {
                    return Err(LockError::InUse {
                        profile: home.profile().to_owned(),
                        holder: Self::holder(home),
                    });
                }
                Err(TryLockError::WouldBlock) => std::thread::sleep(RETRY),
            }
        };
        record(&mut file, program).map_err(failed)?;
        let program = program.to_owned();
        Ok(Self { file, program })
    }

    /// Whether the process that holds the profile is starting a node, which will serve its socket.
    pub fn is_starting(home: &Home) -> bool {
        // Without a record nobody has said so.
        let record = std::fs::read_to_string(home.lock_file()).unwrap_or_default();
        record.lines().nth(1) == Some(STARTING) && is_held(home)
    }

    /// Records that a node starts, so that others wait for it.
    ///
    /// # Errors
    /// [`LockError::NotWritable`].
    pub fn record_starting(&mut self, home: &Home) -> Result<(), LockError> {
        let path = home.lock_file();
        let recorded =
            writeln!(self.file, "{STARTING}\n{RUNNING}").and_then(|()| self.file.flush());
        recorded.map_err(|source| LockError::NotWritable { path, source })
    }

    /// Records where the control socket is, so that others use the node.
    ///
    /// # Errors
    /// When the record cannot be written.
    pub(crate) fn record_socket(&mut self, path: &Path) -> io::Result<()> {
        record(&mut self.file, &self.program)?;
        writeln!(self.file, "{}\n{RUNNING}", path.display())?;
        self.file.flush()
    }
}

impl Drop for ProfileLock {
    fn drop(&mut self) {
        // A note that stays says no more than that something went wrong, and it did.
        let _ = self.file.set_len(0);
    }
}

fn options() -> OpenOptions {
    let mut options = home::private_options();
    options.read(true).write(true).create(true).truncate(false);
    options
}

#[cfg(unix)]
fn try_lock(path: &Path) -> Result<File, TryLockError> {
    let file = options().open(path).map_err(TryLockError::Error)?;
    home::close_to_others(&file).map_err(TryLockError::Error)?;
    file.try_lock().map(|()| file)
}

/// A lock of Windows would keep others from reading the record. The holder is whoever has the file open for
/// writing, which it does not share.
#[cfg(windows)]
fn try_lock(path: &Path) -> Result<File, TryLockError> {
    open_without_writers(&mut options(), path)
}

/// Whether somebody has the lock. Nobody has one that cannot be opened.
fn is_held(home: &Home) -> bool {
    #[cfg(unix)]
    let tried = File::open(home.lock_file())
        .map_err(TryLockError::Error)
        .and_then(|file| file.try_lock_shared());
    #[cfg(windows)]
    let tried = open_without_writers(File::options().read(true), &home.lock_file());
    matches!(tried, Err(TryLockError::WouldBlock))
}

/// A file lock of Windows would keep others from reading who holds it.
#[cfg(windows)]
fn open_without_writers(options: &mut OpenOptions, path: &Path) -> Result<File, TryLockError> {
    use std::os::windows::fs::OpenOptionsExt as _;
    use windows_sys::Win32::{
        Foundation::ERROR_SHARING_VIOLATION,
        Storage::FileSystem::{FILE_SHARE_DELETE, FILE_SHARE_READ},
    };

    let opened = options
        .share_mode(FILE_SHARE_READ | FILE_SHARE_DELETE)
        .open(path);
    opened.map_err(|error| match error.raw_os_error().map(i32::cast_unsigned) {
        Some(ERROR_SHARING_VIOLATION) => TryLockError::WouldBlock,
        _ => TryLockError::Error(error),
    })
}

fn record(file: &mut File, program: &str) -> io::Result<()> {
    file.set_len(0)?;
    file.rewind()?;
    writeln!(file, "{} {program}", std::process::id())?;
    file.flush()
}

/// Who holds the lock, in words. While the record is being written, nobody is named.
fn holder(file: &mut File) -> String {
    let mut record = String::new();
    let read = file
        .rewind()
        .and_then(|()| file.take(RECORD_BYTES_MAX).read_to_string(&mut record));
    if read.is_err() {
        return UNKNOWN_HOLDER.to_owned();
    }
    match record.lines().next().unwrap_or_default().split_once(' ') {
        Some((pid, program)) if pid.parse::<u32>().is_ok() => format!("process {pid} ({program})"),
        _ => UNKNOWN_HOLDER.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::home::DEFAULT_PROFILE;

    fn home(folder: &Path) -> Home {
        let home = Home::locate(Some(folder), DEFAULT_PROFILE).expect("a valid profile");
        home.create().expect("created");
        home
    }

    #[test]
    fn the_second_is_told_who_is_first_and_gets_it_afterwards() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let home = home(folder.path());
        let first = ProfileLock::take(&home, "first", Duration::ZERO).expect("free");
        match ProfileLock::take(&home, "second", Duration::ZERO) {
            Err(LockError::InUse { profile, holder }) => {
                assert_eq!(profile, "default");
                assert_eq!(holder, format!("process {} (first)", std::process::id()));
            }
            other => panic!("expected InUse, got {other:?}"),
        }
        drop(first);
        ProfileLock::take(&home, "second", Duration::ZERO).expect("free again");
    }

    #[test]
    fn a_short_holder_is_waited_for() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let home = home(folder.path());
        let first = ProfileLock::take(&home, "first", Duration::ZERO).expect("free");
        let (waiting, is_waiting) = std::sync::mpsc::channel();
        let waiter = std::thread::spawn({
            let home = home.clone();
            move || {
                waiting.send(()).expect("the test listens");
                ProfileLock::take(&home, "second", Duration::from_secs(10)).is_ok()
            }
        });
        is_waiting.recv().expect("the waiter started");
        drop(first);
        assert!(waiter.join().expect("no panic"));
    }

    #[test]
    fn a_node_that_starts_is_told_from_one_that_serves_or_died() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let home = home(folder.path());
        let mut lock = ProfileLock::take(&home, "kukuri", Duration::ZERO).expect("free");
        assert!(!ProfileLock::is_starting(&home));
        lock.record_starting(&home).expect("recorded");
        assert!(ProfileLock::is_starting(&home));
        assert_eq!(recorded_socket(&home), None);
        drop(lock);
        assert!(!ProfileLock::is_starting(&home));

        let mut lock = ProfileLock::take(&home, "kukuri", Duration::ZERO).expect("free again");
        lock.record_starting(&home).expect("recorded");
        let socket = folder.path().join("control.sock");
        lock.record_socket(&socket).expect("recorded");
        assert!(!ProfileLock::is_starting(&home));
        assert_eq!(recorded_socket(&home), Some(socket));
        let holder = ProfileLock::holder(&home);
        assert_eq!(holder, format!("process {} (kukuri)", std::process::id()));
    }

    #[test]
    fn a_node_that_was_killed_is_told_from_one_that_ended() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let home = home(folder.path());
        assert!(!ProfileLock::was_killed(&home));
        let mut lock = ProfileLock::take(&home, "kukuri", Duration::ZERO).expect("free");
        lock.record_socket(&folder.path().join("control.sock"))
            .expect("recorded");
        assert!(!ProfileLock::was_killed(&home), "it runs");
        let left = std::fs::read(home.lock_file()).expect("a note");
        drop(lock);
        assert!(!ProfileLock::was_killed(&home), "it ended in order");
        std::fs::write(home.lock_file(), left).expect("written");
        assert!(ProfileLock::was_killed(&home));
        // A command beside it was no node, and an earlier version says nothing about its end.
        for record in ["4121 kukuri\n", "4121 kukuri\n/run/control.sock\n"] {
            std::fs::write(home.lock_file(), record).expect("written");
            assert!(!ProfileLock::was_killed(&home), "{record}");
        }
    }

    #[test]
    fn a_stale_record_does_not_lock() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let home = home(folder.path());
        std::fs::write(home.lock_file(), "4121 kukuri-desktop\n").expect("written");
        let _lock = ProfileLock::take(&home, "kukuri", Duration::ZERO).expect("nobody holds it");
        let record = std::fs::read_to_string(home.lock_file()).expect("readable");
        assert_eq!(record, format!("{} kukuri\n", std::process::id()));
    }
}
