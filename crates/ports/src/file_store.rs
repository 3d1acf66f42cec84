//! The bytes of files in the profile's folder, and the files that a user names.

use std::path::{Path, PathBuf};

use async_trait::async_trait;
use bytes::Bytes;
use kukuri_domain::{
    FileId,
    file::{Digest, MediaType, Outline},
};
use serde::{Deserialize, Serialize};
use thiserror::Error;

use super::{FileKey, PreviewSize, Source};

/// The store of complete files, of parts of files that are being fetched, and of previews. A
/// complete file is stored once for all topics, and never changes. No method's memory use grows
/// with a file, unless the method returns its bytes.
#[async_trait]
pub trait FileStore: Send + Sync {
    /// The size and the type of a regular file of the user, and up to `head_max` of its first bytes.
    ///
    /// # Errors
    /// [`FileError::Unreadable`], also at once for a folder, a pipe, a device and a relative path;
    /// [`FileError::Changed`].
    async fn peek(&self, path: &Path, head_max: u64) -> Result<UserFile, FileError>;

    /// Searches a user's file of any type for location metadata. In a large file, it searches only
    /// both ends and the metadata to which the container points.
    ///
    /// # Errors
    /// Those of [`peek`](Self::peek).
    async fn examine(&self, path: &Path) -> Result<Examined, FileError>;

    /// Copies and hashes an own file, so that it survives a power cut once it is committed. Dropping the
    /// future or the result removes the copy.
    ///
    /// # Errors
    /// [`FileError::Unreadable`], also if the file is empty or too large; [`FileError::Changed`],
    /// [`FileError::DiskFull`].
    async fn stage(&self, source: FileSource) -> Result<Box<dyn StagedFile>, FileError>;

    /// Writes a piece into the partial file of `key`. The first write creates that file.
    ///
    /// # Errors
    /// [`FileError::DiskFull`].
    async fn write_piece(&self, key: FileKey, index: u32, bytes: Bytes) -> Result<(), FileError>;

    /// Makes the pieces that were written so far survive a power cut.
    ///
    /// # Errors
    /// [`FileError::Missing`], [`FileError::DiskFull`].
    async fn sync_part(&self, key: FileKey) -> Result<(), FileError>;

    /// Turns a partial file that has all its pieces into a complete file. If the file has more than
    /// one piece, it then survives a power cut.
    ///
    /// # Errors
    /// [`FileError::Missing`], [`FileError::DiskFull`].
    async fn complete(&self, key: FileKey, outline: &Outline) -> Result<(), FileError>;

    /// Reads a piece of the partial file of `key`. The caller must know that the piece was written.
    ///
    /// # Errors
    /// [`FileError::Missing`], also if the part is too short.
    async fn read_part(&self, key: FileKey, index: u32) -> Result<Vec<u8>, FileError>;

    /// Reads a piece of a complete file. Only a file of a single piece is verified, because a power
    /// cut may have damaged it.
    ///
    /// # Errors
    /// [`FileError::Missing`], also if the file is too short.
    async fn read_piece(&self, file: FileId, index: u32) -> Result<Vec<u8>, FileError>;

    /// Returns the outline of a complete file. A lost or damaged outline is computed again.
    ///
    /// # Errors
    /// [`FileError::Missing`], also if the file then turns out to be damaged.
    async fn outline(&self, file: FileId) -> Result<Outline, FileError>;

    /// Checks all bytes of a whole file against its hash, and returns its path.
    ///
    /// # Errors
    /// [`FileError::Missing`], also if it is damaged.
    async fn verify(&self, file: FileId) -> Result<PathBuf, FileError>;

    /// Copies a whole file under a safe name to where another program may open it: read-only and not
    /// executable. The copy lasts until the next [`clean_up`](Self::clean_up), or until the file is removed.
    ///
    /// # Errors
    /// [`FileError::Missing`], [`FileError::DiskFull`].
    async fn copy_for_opening(&self, file: FileId, name: &str) -> Result<PathBuf, FileError>;

    /// Removes a whole file with its outline, previews and copies, if it is there.
    ///
    /// # Errors
    /// [`FileError::Other`].
    async fn remove(&self, file: FileId) -> Result<(), FileError>;

    /// Removes a part, if it is there.
    ///
    /// # Errors
    /// [`FileError::Other`].
    async fn remove_part(&self, key: FileKey) -> Result<(), FileError>;

    /// Returns the path of a preview, if it exists.
    async fn preview(&self, file: FileId, size: PreviewSize) -> Option<PathBuf>;

    /// Stores a preview atomically, and returns its path.
    ///
    /// # Errors
    /// [`FileError::DiskFull`].
    async fn put_preview(
        &self,
        file: FileId,
        size: PreviewSize,
        bytes: Bytes,
    ) -> Result<PathBuf, FileError>;

    /// Removes all previews.
    ///
    /// # Errors
    /// [`FileError::Other`].
    async fn clear_previews(&self) -> Result<(), FileError>;

    /// The bytes of all previews.
    ///
    /// # Errors
    /// [`FileError::Other`].
    async fn preview_bytes(&self) -> Result<u64, FileError>;

    /// Removes what an earlier process staged, or copied for opening, and lists what is stored. Nothing may
    /// be staged meanwhile.
    ///
    /// # Errors
    /// [`FileError::Other`].
    async fn clean_up(&self) -> Result<StoredFiles, FileError>;

    /// The free bytes of the disk; `None` if the system does not say.
    async fn free_bytes(&self) -> Option<u64>;
}

/// An own file that is copied and hashed, but not stored yet.
#[async_trait]
pub trait StagedFile: Send + Sync {
    /// Its hashes.
    fn digest(&self) -> &Digest;

    /// Stores it as a complete file.
    ///
    /// # Errors
    /// [`FileError::DiskFull`].
    async fn commit(self: Box<Self>) -> Result<(), FileError>;
}

/// Where the bytes of an own file come from.
#[derive(Debug, Clone)]
pub enum FileSource {
    /// A file of the user, byte for byte.
    Path(PathBuf),
    /// A user's file whose metadata is overwritten in place. [`FileStore::examine`] says which
    /// metadata.
    Cleaned(PathBuf),
    /// Bytes in memory.
    Bytes(Bytes),
}

/// A file of the user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UserFile {
    /// Its size.
    pub size: u64,
    /// Its type, by its bytes.
    pub media: MediaType,
    /// Its first bytes.
    pub head: Bytes,
}

/// The result of searching a user's file for metadata.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Examined {
    /// Whether the metadata contains a location.
    pub has_location: bool,
    /// What [`FileSource::Cleaned`] leaves out. [`Cleaning::None`] if a location would stay.
    pub cleaning: Cleaning,
}

/// What is taken out of a file before it is sent.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Cleaning {
    /// Nothing: it is sent as it is.
    #[default]
    None,
    /// Its location. Camera and time stay.
    Location,
    /// Its metadata, with location and camera.
    Metadata,
}

/// The files in a store, in any order.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct StoredFiles {
    /// The whole files.
    pub whole: Vec<FileId>,
    /// The parts.
    pub parts: Vec<FileKey>,
}

/// An error of the file store.
#[derive(Debug, Error)]
pub enum FileError {
    /// The user's file cannot be read.
    #[error(transparent)]
    Unreadable(Source),
    /// The user's file changed while it was read.
    #[error("the file changed while it was read")]
    Changed,
    /// The stored bytes are not there, or damaged.
    #[error("the file is missing or damaged")]
    Missing,
    /// The disk is full or a quota is reached.
    #[error("the disk is full")]
    DiskFull(#[source] Source),
    /// Anything else.
    #[error(transparent)]
    Other(Source),
}
