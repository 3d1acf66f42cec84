//! The vault of secrets, and the identity whose key never leaves it.

use std::sync::Arc;

use async_trait::async_trait;
use kukuri_domain::{AuthorId, SignedEvent, VerifiedEvent, event::Draft, mailbox::Tweak};
use serde::{Deserialize, Serialize};
use thiserror::Error;
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

use super::Source;

/// 32 secret bytes. They are wiped on drop and never shown.
#[derive(derive_more::Debug, Clone, PartialEq, Eq, Zeroize, ZeroizeOnDrop)]
#[debug("SecretBytes(..)")]
pub struct SecretBytes([u8; 32]);

impl SecretBytes {
    /// Wraps secret bytes.
    pub fn new(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    /// The bytes. The caller must not log, print or store them in the clear.
    pub fn expose(&self) -> &[u8; 32] {
        &self.0
    }
}

/// The entries of a vault.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum SecretName {
    /// The secret from which the endpoint key, the device key and the database key derive.
    Root,
    /// Secret key of the author (secp256k1).
    Identity,
    /// The key of automatic backups, while they are on.
    Backup,
}

impl SecretName {
    /// The name of the entry in the vault.
    pub fn code(self) -> &'static str {
        match self {
            SecretName::Root => "root",
            SecretName::Identity => "identity",
            SecretName::Backup => "backup",
        }
    }
}

/// The kind of place where a profile's secrets are kept.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum KeyStore {
    /// The operating system's keyring.
    Os,
    /// A file sealed with a passphrase.
    File,
    /// Memory, for throw-away homes only.
    Memory,
}

impl KeyStore {
    /// The name that configuration and JSON use.
    pub fn code(self) -> &'static str {
        match self {
            KeyStore::Os => "os",
            KeyStore::File => "file",
            KeyStore::Memory => "memory",
        }
    }
}

/// An error of the vault. Its contents are unchanged.
#[derive(Debug, Error)]
pub enum VaultError {
    /// The vault is locked and could not be unlocked. Whether an entry exists is not known.
    #[error("the vault is locked")]
    Locked(#[source] Source),
    /// A passphrase is needed and there is nobody to ask.
    #[error("the vault needs a passphrase")]
    PassphraseNeeded,
    /// The passphrase does not open the vault.
    #[error("the passphrase is wrong")]
    WrongPassphrase,
    /// The passphrase from this file does not open the vault, and it begins or ends with white space.
    #[error("the passphrase is wrong")]
    PaddedPassphrase(std::path::PathBuf),
    /// This machine has no such vault, because no keyring is running. It cannot hold any entry.
    #[error("no keyring is available here")]
    Unavailable(#[source] Source),
    /// The vault exists, but refused the request. Whether an entry exists is not known.
    #[error("the vault refuses to work")]
    Refused(#[source] Source),
    /// The vault did not answer in time. Whether an entry exists is not known.
    #[error("the vault has not answered for {} s", .waited_ms / 1_000)]
    Slow {
        /// The time waited, in milliseconds.
        waited_ms: u64,
    },
    /// The entry exists already and is not overwritten.
    #[error("the vault has an entry of this name already")]
    Exists,
    /// The entry differs from the value that the caller expected. It was left as it is.
    #[error("the entry in the vault has changed meanwhile")]
    Changed,
    /// The entry with our name holds something other than one of our keys. It was left as it is.
    #[error("the entry '{entry}' of the vault is not a key: {why}")]
    NotAKey {
        /// What the entry is called in the vault.
        entry: String,
        /// What is wrong with it.
        why: String,
    },
    /// The content is no vault of ours, or a damaged one. It was left as it is.
    #[error("the vault is damaged: {0}")]
    Corrupt(String),
    /// The vault or its folder cannot be read or written.
    #[error("the vault cannot be read or written")]
    Access(#[source] Source),
}

/// A place for secrets.
///
/// The example of `kukuri_application::keys::open_or_create_keys` runs a use case against a mock of it.
#[cfg_attr(any(test, feature = "testing"), mockall::automock)]
#[async_trait]
pub trait SecretVault: Send + Sync {
    /// Returns the kind of this vault.
    fn kind(&self) -> KeyStore;

    /// The entry, or `None` when the vault definitely has no such entry. A locked or failing
    /// vault is an error, never `None`: a caller may create what is missing.
    ///
    /// # Errors
    /// [`VaultError`].
    async fn load(&self, name: SecretName) -> Result<Option<SecretBytes>, VaultError>;

    /// Creates an entry. When it returns, the entry is on the disk.
    ///
    /// # Errors
    /// [`VaultError::Exists`] when there is one; it is never overwritten.
    async fn create(&self, name: SecretName, secret: SecretBytes) -> Result<(), VaultError>;

    /// Replaces `seen` with `new` atomically. When it returns, the new one is on the disk.
    ///
    /// # Errors
    /// [`VaultError::Changed`] when the entry is missing or not `seen`; it stays as it is.
    async fn replace(
        &self,
        name: SecretName,
        seen: SecretBytes,
        new: SecretBytes,
    ) -> Result<(), VaultError>;

    /// Removes the entry if its value is `seen`. It also succeeds if the entry definitely does not
    /// exist.
    ///
    /// # Errors
    /// [`VaultError::Changed`] when the entry has another value; it stays as it is.
    async fn remove(&self, name: SecretName, seen: SecretBytes) -> Result<(), VaultError>;
}

/// Why something was not signed.
#[derive(Debug, Error)]
pub enum IdentityError {
    /// The draft cannot be an event.
    #[error(transparent)]
    Draft(#[from] kukuri_domain::event::ShapeError),
    /// The key could not be used.
    #[error("signing failed")]
    Key(#[source] Source),
}

/// The author of this profile. The secret key stays behind this port.
#[async_trait]
pub trait Identity: Send + Sync {
    /// The public key.
    fn author(&self) -> AuthorId;

    /// Signs a draft as this author.
    ///
    /// # Errors
    /// [`IdentityError`].
    async fn sign_verified(&self, draft: Draft) -> Result<VerifiedEvent, IdentityError>;

    /// Like [`sign_verified`](Self::sign_verified), for an event that is not stored at once.
    ///
    /// # Errors
    /// [`IdentityError`].
    async fn sign(&self, draft: Draft) -> Result<SignedEvent, IdentityError> {
        Ok(self.sign_verified(draft).await?.into_signed())
    }

    /// Seals a text so that only this author and `other` can read it (NIP-44).
    ///
    /// # Errors
    /// [`IdentityError::Key`], also if `other` is no key.
    async fn seal(&self, text: &str, other: AuthorId) -> Result<String, IdentityError>;

    /// Decrypts a text that `other` sealed for this author, or this author for `other`. Returns
    /// `None` if it was not sealed between these two.
    async fn open(&self, sealed: &str, other: AuthorId) -> Option<Zeroizing<String>>;

    /// The identity whose public key is [`Tweak::apply`] of this one's; `None` if that is no key.
    fn tweaked(&self, tweak: &Tweak) -> Option<Arc<dyn Identity>>;
}
