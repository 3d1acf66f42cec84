//! Where a profile's secrets are kept, and the author's key that signs.
//!
//! Owns the adapters of the ports `SecretVault` (the operating system's keyring; a file sealed
//! with a passphrase; memory for throw-away homes) and `Identity`, and the form of a backup. Must
//! never log, print or write a secret in the clear, must never take "cannot be read" for "is not
//! there", and never changes an entry that the caller has not seen. When a secret may be made is decided in
//! `kukuri_application::keys`, not here.

mod backup_file;
mod file_vault;
mod identity;
mod kdf;
mod key_text;
mod memory_vault;
mod os_vault;
mod passphrase;
mod sealed_secret;

pub use backup_file::{
    BackupError, OpenBackup, SealedBackup, derive_backup_key, new_key_params, open_file, seal_file,
    sealed_file_bytes, sealed_file_name, write_backup, write_backup_with_key,
};
pub use file_vault::FileVault;
pub use identity::{InvalidSecret, LocalIdentity, public_key_of};
pub use kdf::KdfCost;
pub use key_text::{KeyTextError, SealedKey, WrittenKey, ncryptsec, nsec};
pub use memory_vault::MemoryVault;
pub use os_vault::OsVault;
pub use passphrase::{
    Ask, PROMPT_ATTEMPTS_MAX, Passphrase, PassphraseError, PassphraseSource, Prompt,
    mode_if_others_can_write,
};
pub use sealed_secret::{open_secret, seal_secret};
