//! A store of files in memory, and a decoder of make-believe pictures.

use std::{
    collections::{BTreeMap, HashMap},
    path::{Path, PathBuf},
    sync::{Arc, Mutex},
};

use async_trait::async_trait;
use bytes::Bytes;
use kukuri_domain::{
    FileId,
    file::{Digest, MediaType, Outline, safe_name},
    limits::SMALL_COPY_BYTES_MAX,
};

use super::lock;
use crate::{
    Cleaning, Examined, FileError, FileKey, FileSource, FileStore, NoPicture, Picture, Pictures,
    PreviewSize, StagedFile, StoredFiles, Treatment, UserFile,
};

/// Files in memory, and the files of its user.
#[derive(Default)]
pub struct MemoryFiles(Arc<Mutex<State>>);

#[derive(Clone, Default)]
struct State {
    user: HashMap<PathBuf, Bytes>,
    /// The bytes that replace a user's file after the next peek.
    rewrites: HashMap<PathBuf, Bytes>,
    whole: BTreeMap<FileId, (Bytes, Outline)>,
    parts: BTreeMap<FileKey, BTreeMap<u32, Vec<u8>>>,
    previews: HashMap<(FileId, PreviewSize), Bytes>,
    /// The size of the disk.
    room: Option<u64>,
    is_read_only: bool,
    pieces_read: usize,
    pieces_written: usize,
}

impl State {
    fn bytes(&self) -> u64 {
        let whole = self.whole.values().map(|(bytes, _)| bytes.len());
        let parts = self.parts.values().flat_map(BTreeMap::values).map(Vec::len);
        whole
            .chain(parts)
            .chain(self.previews.values().map(Bytes::len))
            .sum::<usize>() as u64
    }

    fn fit(&self, bytes: usize) -> Result<(), FileError> {
        match self.room {
            _ if self.is_read_only => Err(FileError::Other("the fake is read-only".into())),
            Some(room) if self.bytes() + bytes as u64 > room => {
                Err(FileError::DiskFull("the fake is full".into()))
            }
            _ => Ok(()),
        }
    }

    fn user_file(&self, path: &Path) -> Result<Bytes, FileError> {
        let mut whole = self.whole.iter();
        let stored = whole.find(|(file, _)| path == Path::new(&format!("/files/{file}")));
        self.user
            .get(path)
            .or(stored.map(|(_, (bytes, _))| bytes))
            .cloned()
            .ok_or_else(|| FileError::Unreadable("no such file".into()))
    }
}

impl MemoryFiles {
    /// Gives the user a file.
    pub fn add_user_file(&self, path: impl Into<PathBuf>, bytes: impl Into<Bytes>) {
        lock(&self.0).user.insert(path.into(), bytes.into());
    }

    /// Gives a file of the user other bytes as soon as somebody has peeked at it.
    pub fn rewrite_after_peek(&self, path: impl Into<PathBuf>, bytes: impl Into<Bytes>) {
        lock(&self.0).rewrites.insert(path.into(), bytes.into());
    }

    /// Sets the size of the disk; `None` for any size.
    pub fn set_room(&self, bytes: Option<u64>) {
        lock(&self.0).room = bytes;
    }

    /// Makes every write fail, or succeed again.
    pub fn set_read_only(&self, is_read_only: bool) {
        lock(&self.0).is_read_only = is_read_only;
    }

    /// A copy of all that is stored.
    #[must_use]
    pub fn fork(&self) -> Self {
        Self(Arc::new(Mutex::new(lock(&self.0).clone())))
    }

    /// The bytes of a whole file.
    pub fn bytes_of(&self, file: FileId) -> Option<Bytes> {
        lock(&self.0)
            .whole
            .get(&file)
            .map(|(bytes, _)| bytes.clone())
    }

    /// Whether any byte of a file is stored, whole or in a part.
    pub fn has_any_of(&self, file: FileId) -> bool {
        let state = lock(&self.0);
        state.whole.contains_key(&file) || state.parts.keys().any(|key| key.file == file)
    }

    /// Stores a whole file.
    ///
    /// # Panics
    /// If it is empty.
    pub fn insert(&self, bytes: Bytes) -> FileId {
        let outline = Digest::of(&bytes).expect("a file").outline;
        let file = outline.file();
        lock(&self.0).whole.insert(file, (bytes, outline));
        file
    }

    /// Flips a bit in each piece of a file, whole or in a part.
    pub fn damage(&self, file: FileId) {
        let mut state = lock(&self.0);
        if let Some((bytes, _)) = state.whole.get_mut(&file) {
            let mut damaged = bytes.to_vec();
            (0..file.pieces())
                .for_each(|index| damaged[file.piece_range(index).start as usize] ^= 1);
            *bytes = damaged.into();
        }
        let parts = state.parts.iter_mut().filter(|(key, _)| key.file == file);
        parts
            .flat_map(|(_, part)| part.values_mut())
            .for_each(|piece| piece[0] ^= 1);
    }

    /// The bytes of all that is stored.
    pub fn stored_bytes(&self) -> u64 {
        lock(&self.0).bytes()
    }

    /// How many pieces were read so far, and how many written.
    pub fn pieces_moved(&self) -> (usize, usize) {
        let state = lock(&self.0);
        (state.pieces_read, state.pieces_written)
    }
}

#[async_trait]
impl FileStore for MemoryFiles {
    async fn peek(&self, path: &Path, head_max: u64) -> Result<UserFile, FileError> {
        let mut state = lock(&self.0);
        let bytes = state.user_file(path)?;
        if let Some(next) = state.rewrites.remove(path) {
            state.user.insert(path.to_owned(), next);
        }
        let size = bytes.len() as u64;
        Ok(UserFile {
            size,
            media: MediaType::sniff(&bytes),
            head: bytes.slice(..size.min(head_max) as usize),
        })
    }

    async fn examine(&self, path: &Path) -> Result<Examined, FileError> {
        let bytes = lock(&self.0).user_file(path)?;
        Ok(Examined {
            has_location: bytes.ends_with(FakePictures::LOCATION),
            cleaning: Cleaning::None,
        })
    }

    async fn stage(&self, source: FileSource) -> Result<Box<dyn StagedFile>, FileError> {
        let state = lock(&self.0);
        let bytes = match source {
            FileSource::Path(path) | FileSource::Cleaned(path) => state.user_file(&path)?,
            FileSource::Bytes(bytes) => bytes,
        };
        state.fit(bytes.len())?;
        let digest =
            Digest::of(&bytes).ok_or_else(|| FileError::Unreadable("it is empty".into()))?;
        Ok(Box::new(Staged {
            state: self.0.clone(),
            bytes,
            digest,
        }))
    }

    async fn write_piece(&self, key: FileKey, index: u32, bytes: Bytes) -> Result<(), FileError> {
        let mut state = lock(&self.0);
        state.fit(bytes.len())?;
        state.pieces_written += 1;
        state
            .parts
            .entry(key)
            .or_default()
            .insert(index, bytes.into());
        Ok(())
    }

    async fn sync_part(&self, key: FileKey) -> Result<(), FileError> {
        lock(&self.0)
            .parts
            .get(&key)
            .map(drop)
            .ok_or(FileError::Missing)
    }

    async fn complete(&self, key: FileKey, outline: &Outline) -> Result<(), FileError> {
        let mut state = lock(&self.0);
        let last = key.file.pieces() - 1;
        let part = state.parts.get(&key).filter(|p| p.contains_key(&last));
        let pieces = Vec::from_iter(part.ok_or(FileError::Missing)?.values().cloned());
        state.parts.remove(&key);
        state
            .whole
            .insert(key.file, (pieces.concat().into(), outline.clone()));
        Ok(())
    }

    async fn read_part(&self, key: FileKey, index: u32) -> Result<Vec<u8>, FileError> {
        let state = lock(&self.0);
        state
            .parts
            .get(&key)
            .and_then(|part| part.get(&index))
            .cloned()
            .ok_or(FileError::Missing)
    }

    async fn read_piece(&self, file: FileId, index: u32) -> Result<Vec<u8>, FileError> {
        let bytes = self.bytes_of(file).ok_or(FileError::Missing)?;
        let range = file.piece_range(index);
        lock(&self.0).pieces_read += 1;
        let piece = bytes
            .get(range.start as usize..range.end as usize)
            .filter(|piece| !piece.is_empty());
        piece.map(<[u8]>::to_vec).ok_or(FileError::Missing)
    }

    async fn outline(&self, file: FileId) -> Result<Outline, FileError> {
        lock(&self.0)
            .whole
            .get(&file)
            .map(|(_, outline)| outline.clone())
            .ok_or(FileError::Missing)
    }

    async fn verify(&self, file: FileId) -> Result<PathBuf, FileError> {
        let bytes = self
            .bytes_of(file)
            .filter(|bytes| *blake3::hash(bytes).as_bytes() == file.hash().0);
        bytes
            .map(|_| format!("/files/{file}").into())
            .ok_or(FileError::Missing)
    }

    async fn copy_for_opening(&self, file: FileId, name: &str) -> Result<PathBuf, FileError> {
        self.bytes_of(file).ok_or(FileError::Missing)?;
        Ok(format!("/opened/{file}/{}", safe_name(name)).into())
    }

    async fn remove(&self, file: FileId) -> Result<(), FileError> {
        let mut state = lock(&self.0);
        state.whole.remove(&file);
        state.previews.retain(|(of, _), _| *of != file);
        Ok(())
    }

    async fn remove_part(&self, key: FileKey) -> Result<(), FileError> {
        lock(&self.0).parts.remove(&key);
        Ok(())
    }

    async fn preview(&self, file: FileId, size: PreviewSize) -> Option<PathBuf> {
        lock(&self.0)
            .previews
            .contains_key(&(file, size))
            .then(|| preview_path(file, size))
    }

    async fn put_preview(
        &self,
        file: FileId,
        size: PreviewSize,
        bytes: Bytes,
    ) -> Result<PathBuf, FileError> {
        let mut state = lock(&self.0);
        state.fit(bytes.len())?;
        state.previews.insert((file, size), bytes);
        Ok(preview_path(file, size))
    }

    async fn clear_previews(&self) -> Result<(), FileError> {
        lock(&self.0).previews.clear();
        Ok(())
    }

    async fn preview_bytes(&self) -> Result<u64, FileError> {
        Ok(lock(&self.0)
            .previews
            .values()
            .map(|bytes| bytes.len() as u64)
            .sum())
    }

    async fn clean_up(&self) -> Result<StoredFiles, FileError> {
        let state = lock(&self.0);
        Ok(StoredFiles {
            whole: state.whole.keys().copied().collect(),
            parts: state.parts.keys().copied().collect(),
        })
    }

    async fn free_bytes(&self) -> Option<u64> {
        let state = lock(&self.0);
        state.room.map(|room| room.saturating_sub(state.bytes()))
    }
}

fn preview_path(file: FileId, size: PreviewSize) -> PathBuf {
    format!("/previews/{file}.{}", size.side()).into()
}

struct Staged {
    state: Arc<Mutex<State>>,
    bytes: Bytes,
    digest: Digest,
}

#[async_trait]
impl StagedFile for Staged {
    fn digest(&self) -> &Digest {
        &self.digest
    }

    async fn commit(self: Box<Self>) -> Result<(), FileError> {
        let outline = self.digest.outline;
        lock(&self.state)
            .whole
            .insert(outline.file(), (self.bytes, outline));
        Ok(())
    }
}

/// A fake decoder. It treats anything that begins like a JPEG as a picture of 4 by 3 pixels.
/// Encoding it again removes [`Self::LOCATION`] from its end.
#[derive(Debug, Default)]
pub struct FakePictures;

impl FakePictures {
    /// The first bytes of a fake picture.
    pub const JPEG: &[u8] = b"\xff\xd8\xff\xe0";

    /// The last bytes of a fake file that has a location.
    pub const LOCATION: &[u8] = b"+35.0+135.8/";
}

#[async_trait]
impl Pictures for FakePictures {
    async fn preview(&self, bytes: Bytes, _: PreviewSize) -> Result<Picture, NoPicture> {
        self.prepare(bytes, Treatment::Encode).await
    }

    async fn prepare(&self, mut bytes: Bytes, treatment: Treatment) -> Result<Picture, NoPicture> {
        if !bytes.starts_with(Self::JPEG) {
            return Err(NoPicture::Format);
        }
        if treatment != Treatment::Original && bytes.ends_with(Self::LOCATION) {
            bytes.truncate(bytes.len() - Self::LOCATION.len());
        }
        if treatment == Treatment::SmallCopy {
            bytes.truncate(SMALL_COPY_BYTES_MAX);
        }
        Ok(Picture {
            bytes,
            width: 4,
            height: 3,
            blurhash: "L00000fQfQfQfQfQfQfQfQfQfQfQ".to_owned(),
        })
    }
}
