//! The file of `--cursor`: a line that says whose it is, and then a line of JSON for each position.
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
use kukuri_domain::{TopicId, TopicName, words};
use kukuri_node::{Code, Failure};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::json;
use tempfile::NamedTempFile;

/// Lines that may be appended beyond as many as were saved, before the file is written anew.
const SPARE_LINES: usize = 1_000;

/// How far a follower has come.
pub(in crate::commands) trait Position: Serialize + DeserializeOwned {
    /// The command that records it.
    const COMMAND: &str;
}

/// The first line.
#[derive(Serialize, Deserialize)]
struct Header {
    kukuri_cursor: String,
    topic: TopicName,
    topic_id: TopicId,
}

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
        if fs::metadata(path).is_ok_and(|found| !found.is_file()) {
            return Err(foreign(path));
        }
        let mut lock_path = path.as_os_str().to_owned();
        lock_path.push(".lock");
        let lock = File::options()
            .append(true)
            .read(true)
            .create(true)
            .open(lock_path);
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
    pub(super) fn load(&self, topic: &NamedTopic) -> Result<Option<Vec<P>>, Failure> {
        let bytes = match fs::read(&self.path) {
            Ok(bytes) if bytes.is_empty() => return Ok(None),
            Ok(bytes) => bytes,
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
            Err(error) => return Err(unusable(&self.path, &error)),
        };
        let positions = parse(&bytes, topic).ok_or_else(|| foreign(&self.path))?;
        Ok(Some(positions))
    }

    /// Replaces the file, as a whole or not at all.
    pub(super) fn save(
        &mut self,
        topic: &NamedTopic,
        positions: impl Iterator<Item = P>,
    ) -> Result<(), Failure> {
        let header = Header {
            kukuri_cursor: P::COMMAND.to_owned(),
            topic: topic.name.clone(),
            topic_id: topic.id,
        };
        let mut lines = vec![line_of(&header)];
        lines.extend(positions.map(|position| line_of(&position)));
        // Windows replaces no file that is open.
        self.file = None;
        let file = replace(&self.path, &lines.concat());
        self.file = Some(file.map_err(|error| unusable(&self.path, &error))?);
        self.saved_lines = lines.len();
        self.appended_lines = 0;
        Ok(())
    }

    pub(super) fn append(&mut self, position: &P) -> Result<(), Failure> {
        self.appended_lines += 1;
        self.with_file(|file| file.write_all(line_of(position).as_bytes()))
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

/// Returns `None` unless it is a cursor of this command and topic. A topic keeps its id when it is renamed, and its
/// name when it is recreated. The positions end at a line that a crash has damaged.
fn parse<P: Position>(bytes: &[u8], topic: &NamedTopic) -> Option<Vec<P>> {
    let mut lines = bytes.split(|byte| *byte == b'\n');
    let header: Header = serde_json::from_slice(lines.next()?).ok()?;
    let is_same_topic = header.topic_id == topic.id || header.topic == topic.name;
    let positions = lines.map_while(|line| serde_json::from_slice(line).ok());
    (is_same_topic && header.kukuri_cursor == P::COMMAND).then(|| positions.collect())
}

fn line_of(value: &impl Serialize) -> String {
    format!("{}\n", json!(value))
}

fn replace(path: &Path, text: &str) -> io::Result<File> {
    let folder = path.parent().filter(|it| !it.as_os_str().is_empty());
    let mut new = NamedTempFile::new_in(folder.unwrap_or(Path::new(".")))?;
    new.write_all(text.as_bytes())?;
    new.as_file().sync_all()?;
    let file = new.persist(path)?;
    kukuri_node::home::sync_folder(path)?;
    Ok(file)
}

fn unusable(path: &Path, error: &io::Error) -> Failure {
    let path = path.display();
    let message = words!(
        "failed to use the cursor {path}: {error}",
        "カーソル {path} を使えません: {error}"
    );
    Failure::new(Code::Database, message)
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

#[cfg(test)]
mod tests {
    use super::*;

    impl Position for Vec<u32> {
        const COMMAND: &str = "test";
    }

    #[test]
    fn a_line_that_a_crash_has_cut_loses_only_itself() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let path = folder.path().join("cursor");
        let topic = NamedTopic {
            id: TopicId([1; 32]),
            name: "lobby".parse().expect("a name"),
        };
        let mut cursor = CursorFile::<Vec<u32>>::lock(&path).expect("free");
        assert_eq!(cursor.load(&topic).expect("readable"), None);
        cursor.save(&topic, [vec![1]].into_iter()).expect("saved");
        for n in [2, 345] {
            cursor.append(&vec![n]).expect("appended");
        }
        let bytes = fs::read(&path).expect("readable");
        let cut = parse::<Vec<u32>>(&bytes[..bytes.len() - 3], &topic);
        assert_eq!(cut, Some(vec![vec![1], vec![2]]));
    }
}
