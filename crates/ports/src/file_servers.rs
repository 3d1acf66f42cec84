//! Requests to file servers, which hold the encrypted parts of files for members who are offline.
//!
//! The requests are those of Blossom. A server is trusted for nothing: an adapter does not check that the bytes match
//! their hash. Each request ends by itself, after 30 s without progress or after five minutes.

use async_trait::async_trait;
use bytes::Bytes;
use kukuri_domain::{file::Sha256Hash, mailbox::FileServerUrl};

use crate::{Identity, RelayError};

/// Reaches file servers. They fail in the ways in which a relay does, so the errors are the same.
#[async_trait]
pub trait FileServers: Send + Sync {
    /// Uploads a part whose hash is `hash`, with a token that `owner` signs. Success is only the server's claim.
    ///
    /// # Errors
    /// [`RelayError::NotAllowed`], [`RelayError::FakeAddress`] or [`RelayError::SwitchedOff`] before any connection is
    /// made; [`RelayError::Refused`], [`RelayError::RateLimited`], [`RelayError::Unreachable`], [`RelayError::Silent`].
    async fn put(
        &self,
        server: &FileServerUrl,
        hash: Sha256Hash,
        part: Bytes,
        owner: &dyn Identity,
    ) -> Result<(), RelayError>;

    /// Downloads a part of at most `len_max` bytes. Returns `None` if the server does not have it.
    ///
    /// # Errors
    /// [`RelayError::Flooding`] if it is longer, and those of [`put`](Self::put).
    async fn get(
        &self,
        server: &FileServerUrl,
        hash: Sha256Hash,
        len_max: usize,
    ) -> Result<Option<Bytes>, RelayError>;

    /// Asks whether the server has a part, and names no other length than `len` for it.
    ///
    /// # Errors
    /// Those of [`put`](Self::put).
    async fn has(
        &self,
        server: &FileServerUrl,
        hash: Sha256Hash,
        len: usize,
    ) -> Result<bool, RelayError>;

    /// Asks the server to delete a part. It also succeeds if asking again is pointless, because the server does not
    /// have the part or forbids `owner` to delete it.
    ///
    /// # Errors
    /// Those of [`put`](Self::put).
    async fn delete(
        &self,
        server: &FileServerUrl,
        hash: Sha256Hash,
        owner: &dyn Identity,
    ) -> Result<(), RelayError>;
}
