//! The file of `--cursor`.
//!
//! A position is appended, so a crash can lose only the last ones. Must never replace a file that is no cursor, or
//! the cursor of another topic or command.

use std::{
    fs::{self, File, TryLockError},
    io::{self, Write as _},
    marker::PhantomData,
    path::{Path, PathBuf},
};

use kukuri_application::views::NamedTopic;
use kukuri_domain::words;
use kukuri_node::{
    Code, Failure,
    client::cursors::{self, CursorError, Position},
    home,
    replacement::Replacement,
};
use kukuri_terminal::{console::Console, language::say};

/// Lines that may be appended beyond as many as were saved, before the file is written anew.
const SPARE_LINES: usize = 1_000;

/// A cursor that no other process uses.
pub(super) struct CursorFile<P> {
    path: PathBuf,
    /// Open at its end, once it was saved.
    file: Option<File>,
    saved_lines: usize,
    appended_lines: usize,
    /// A file of its own, because saving replaces the cursor.
    _lock: File,
    _position: PhantomData<P>,
}

impl<P: Position> CursorFile<P> {
    pub(super) fn lock(path: &Path) -> Result<Self, Failure> {
        // Standard input cannot keep a position.
        if path == Path::new("-") || fs::metadata(path).is_ok_and(|found| !found.is_file()) {
            return Err(foreign(path));
        }
        let mut lock_path = path.as_os_str().to_owned();
        lock_path.push(".lock");
        let lock = File::options()
            .append(true)
            .read(true)
            .create(true)
            .open(&lock_path);
        let lock = lock.or_else(|error| match error.kind() {
            // In such a folder the cursor is never replaced. A lock of Windows would keep our own writes out.
            io::ErrorKind::PermissionDenied | io::ErrorKind::ReadOnlyFilesystem
                if cfg!(unix) && path.is_file() && !Path::new(&lock_path).exists() =>
            {
                File::open(path)
            }
            _ => Err(error),
        });
        let lock = lock.map_err(|error| unusable(path, &error))?;
        match lock.try_lock() {
            Ok(()) => Ok(Self {
                path: path.to_owned(),
                file: None,
                saved_lines: 0,
                appended_lines: 0,
                _lock: lock,
                _position: PhantomData,
            }),
            Err(TryLockError::Error(error)) => Err(unusable(path, &error)),
            Err(TryLockError::WouldBlock) => {
                let path = path.display();
                let message = words!(
                    "another process uses the cursor {path}",
                    "カーソル {path} はほかのプロセスが使っています"
                );
                Err(with_own_file_hint(Failure::new(Code::InUse, message)))
            }
        }
    }

    /// The positions, oldest first; `None` if the file is missing or empty.
    pub(super) fn load(
        &self,
        topic: Option<&NamedTopic>,
        console: Console,
    ) -> Result<Option<Vec<P>>, Failure> {
        let bytes =
            home::read_if_present(&self.path).map_err(|error| unusable(&self.path, &error))?;
        let Some(bytes) = bytes else {
            return Ok(None);
        };
        // `mktemp` and a mount of a single file begin so.
        if bytes.is_empty() {
            console.warn(&say!(
                "the cursor {path} is empty, so this counts as a first start",
                "カーソル {path} が空のため、初回の起動として扱います",
                path = self.path.display()
            ));
            return Ok(None);
        }
        match cursors::decode(&bytes, topic) {
            Ok(positions) => Ok(Some(positions)),
            Err(CursorError::Foreign) => Err(foreign(&self.path)),
            Err(CursorError::Damaged(line)) => Err(damaged(&self.path, line)),
        }
    }

    /// Replaces the file, as a whole or not at all.
    pub(super) fn save(
        &mut self,
        topic: Option<&NamedTopic>,
        positions: impl Iterator<Item = P>,
    ) -> Result<(), Failure> {
        let text = cursors::encode(topic, positions);
        // Windows replaces no file that is open.
        self.file = None;
        let replaced = Replacement::write(&self.path, &text).and_then(Replacement::commit);
        replaced.map_err(with_writable_hint)?;
        let file = home::sync_folder(&self.path)
            .and_then(|()| File::options().append(true).open(&self.path));
        self.file = Some(file.map_err(|error| unusable(&self.path, &error))?);
        self.saved_lines = text.lines().count();
        self.appended_lines = 0;
        Ok(())
    }

    pub(super) fn append(&mut self, position: &P) -> Result<(), Failure> {
        self.appended_lines += 1;
        self.with_file(|file| file.write_all(cursors::encode_position(position).as_bytes()))
    }

    /// Waits until the appended positions are on the disk.
    pub(super) fn sync(&mut self) -> Result<(), Failure> {
        self.with_file(|file| file.sync_data())
    }

    pub(super) fn is_long(&self) -> bool {
        self.appended_lines > self.saved_lines + SPARE_LINES
    }

    fn with_file(&mut self, act: impl FnOnce(&mut File) -> io::Result<()>) -> Result<(), Failure> {
        let unsaved = || io::Error::from(io::ErrorKind::NotFound);
        let done = self.file.as_mut().ok_or_else(unsaved).and_then(act);
        done.map_err(|error| unusable(&self.path, &error))
    }
}

fn unusable(path: &Path, error: &io::Error) -> Failure {
    let path = path.display();
    let message = words!(
        "failed to use the cursor {path}: {error}",
        "カーソル {path} を使えません: {error}"
    );
    Failure::new(Code::Database, message)
}

fn damaged(path: &Path, line: u64) -> Failure {
    let path = path.display();
    let message = words!(
        "the cursor {path} is damaged: line {line} has no position",
        "カーソル {path} が壊れています。{line} 行目から位置を読み取れません"
    );
    Failure::new(Code::Usage, message).hint(
        "correct that line or put a copy back; deleting the file skips all that came meanwhile",
        "その行を直すか、控えから戻してください。ファイルを削除すると、その間に届いたものは処理されません",
    )
}

fn foreign(path: &Path) -> Failure {
    let path = path.display();
    let message = words!(
        "{path} is not a cursor of this command and topic",
        "{path} は、このコマンドとトピックのカーソルではありません"
    );
    with_own_file_hint(Failure::new(Code::Usage, message))
}

fn with_own_file_hint(failure: Failure) -> Failure {
    failure.hint(
        "give each script a file of its own with --cursor",
        "スクリプトごとに別のファイルを --cursor で指定してください",
    )
}

fn with_writable_hint(failure: Failure) -> Failure {
    failure.hint(
        "name a file that this user can write with --cursor, on a disk with room",
        "空きのあるディスクの、このユーザーが書き込めるファイルを --cursor で指定してください",
    )
}
