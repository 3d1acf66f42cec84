//! The hashes and the id of a file.

use std::{ops::Range, str::FromStr};

use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error as _};
use sha2::{Digest as _, Sha256};
use thiserror::Error;

use crate::{
    limits::{FILE_BYTES_MAX, PIECE_BYTES},
    text_form::{hex_id, serde_as_text_or_bytes},
};

/// BLAKE3 of a file, which can be checked piece by piece.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(type = "string"))]
pub struct FileHash(pub [u8; 32]);

/// SHA-256 of a file, by which other Nostr programs know it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Sha256Hash(pub [u8; 32]);

hex_id!(FileHash);
hex_id!(Sha256Hash);
serde_as_text_or_bytes!(FileHash);
serde_as_text_or_bytes!(Sha256Hash);

impl Sha256Hash {
    /// The hash of bytes in memory.
    pub fn of(bytes: &[u8]) -> Self {
        Self(Sha256::digest(bytes).into())
    }
}

/// A file of 1 to [`FILE_BYTES_MAX`] bytes. Its text is `<hash>-<size>`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, derive_more::Display)]
#[display("{hash}-{size}")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(type = "string"))]
pub struct FileId {
    hash: FileHash,
    size: u64,
}

/// Why a text names no file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("a file's id is 64 hexadecimal digits, a hyphen and a size of up to 4 GB")]
pub struct FileIdError;

impl FileId {
    /// Returns `None` if the size is 0 or above the limit.
    pub fn new(hash: FileHash, size: u64) -> Option<Self> {
        (1..=FILE_BYTES_MAX)
            .contains(&size)
            .then_some(Self { hash, size })
    }

    /// Its hash.
    pub fn hash(&self) -> FileHash {
        self.hash
    }

    /// Its size in bytes.
    pub fn size(&self) -> u64 {
        self.size
    }

    /// The number of its pieces.
    pub fn pieces(&self) -> u32 {
        self.size.div_ceil(PIECE_BYTES as u64) as u32
    }

    /// The bytes of a piece; empty beyond the last one.
    pub fn piece_range(&self, index: u32) -> Range<u64> {
        let start = (u64::from(index) * PIECE_BYTES as u64).min(self.size);
        start..(start + PIECE_BYTES as u64).min(self.size)
    }

    /// The length of a piece; 0 beyond the last one.
    pub fn piece_len(&self, index: u32) -> usize {
        let range = self.piece_range(index);
        (range.end - range.start) as usize
    }
}

impl FromStr for FileId {
    type Err = FileIdError;

    fn from_str(text: &str) -> Result<Self, FileIdError> {
        let (hash, size) = text.split_once('-').ok_or(FileIdError)?;
        let hash = hash.parse().map_err(|_| FileIdError)?;
        Self::new(hash, size.parse().map_err(|_| FileIdError)?).ok_or(FileIdError)
    }
}

impl Serialize for FileId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            serializer.collect_str(self)
        } else {
            (self.hash, self.size).serialize(serializer)
        }
    }
}

impl<'de> Deserialize<'de> for FileId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let id = if deserializer.is_human_readable() {
            String::deserialize(deserializer)?.parse()
        } else {
            let (hash, size) = Deserialize::deserialize(deserializer)?;
            Self::new(hash, size).ok_or(FileIdError)
        };
        id.map_err(D::Error::custom)
    }
}
