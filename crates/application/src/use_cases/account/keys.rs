//! Loads, creates and imports the secrets of a profile, which are kept in a *vault*: the keyring or a sealed file.
//!
//! Every profile has two. The *identity* is the account key, which signs the person's events on all their devices. The
//! *root* secret belongs to this device, and its endpoint, device and database keys derive from it. A node's start, a
//! pairing, a backup and a restore get their keys here. `moving` moves them to another vault, and `failures` turns the
//! errors into messages for the user.
//!
//! A secret is made only when the vault says that it definitely has no such entry, and the profile was never used. A
//! vault that is merely locked or unreachable can look empty, and a secret made then would cut the profile off from
//! everything that it has ever signed and encrypted. So nothing is written until the vault has answered for every
//! entry. Only [`import_identity`] and a failed pairing of an unused profile overwrite an entry. [`move_keys`] removes
//! one only after it has read the same secrets back from the other vault.

mod failures;
mod moving;

pub use failures::{of_first_start, of_move, of_passphrase, of_setup, of_vault};
pub use moving::{MoveError, Moved, clear_leftovers, move_keys};

use rand::{TryRng as _, rngs::SysRng};
use thiserror::Error;

use crate::{
    catalogue::{failure::Failure, problems::KeyProblem},
    ports::{SecretBytes, SecretName, SecretVault, Source, VaultError},
};

/// The minimum length, in characters, of a new passphrase for something that leaves the machine, and of any that is
/// chosen in the desktop app.
pub const PASSPHRASE_CHARS_MIN: usize = 12;

/// Contexts for BLAKE3 `derive_key` over the root secret, one per derived key.
pub mod label {
    /// Secret key of the QUIC endpoint (ed25519 seed).
    pub const ENDPOINT_KEY: &str = "kukuri v1 endpoint key";
    /// Secret key of the endpoint for browsers (ed25519 seed).
    pub const WEB_ENDPOINT_KEY: &str = "kukuri v1 web endpoint key";
    /// Secret key of the device. It identifies the device in private topics, and signs their changes of secret.
    pub const DEVICE_KEY: &str = "kukuri v1 device key";
    /// Key that seals the secrets of private topics in the database.
    pub const DATABASE_KEY: &str = "kukuri v1 database key";
    /// The root secret that replaces the present one after a failed pairing.
    pub const NEXT_ROOT: &str = "kukuri v1 next root";
}

/// The secret keys of a profile.
///
/// Each purpose has its own key, so that a signature for one cannot be mistaken for a signature for another.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProfileKeys {
    /// The account's secret key (secp256k1), for the adapter behind [`Identity`](crate::ports::Identity). That adapter
    /// refuses the one value in about 2^128 that is no valid key.
    pub identity_secret: SecretBytes,
    /// Seed of the endpoint's ed25519 key.
    pub endpoint_key: SecretBytes,
    /// Seed of the ed25519 key of the endpoint for browsers.
    pub web_endpoint_key: SecretBytes,
    /// The key that identifies this device in private topics.
    pub device_key: SecretBytes,
    /// Key that seals the secrets of private topics in the database.
    pub database_key: SecretBytes,
    /// Whether a secret was made just now, so that people can be told of their new identity.
    pub created: bool,
}

/// Why a profile's keys could not be loaded or created.
///
/// Nothing was written, unless the vault itself failed while an entry was being created.
#[derive(Debug, Error)]
pub enum KeySetupError {
    /// The vault did not answer the question whether it has the entry.
    #[error("cannot read the secret '{}' from the vault", .name.code())]
    Load {
        /// Which entry.
        name: SecretName,
        /// The vault's error.
        #[source]
        source: VaultError,
    },
    /// The vault did not take a new entry.
    #[error("cannot create the secret '{}' in the vault", .name.code())]
    Create {
        /// Which entry.
        name: SecretName,
        /// The vault's error.
        #[source]
        source: VaultError,
    },
    /// The vault has no such entry, although the profile was used before and so must have had one.
    #[error(
        "the vault has no secret '{}', but this profile was used before, so a new one is not made",
        .name.code()
    )]
    Missing {
        /// Which entry.
        name: SecretName,
    },
    /// The operating system gave no random bytes.
    #[error("the operating system gives no random bytes")]
    Random(#[source] Source),
}

/// Loads the profile's keys from `vault`, and makes the secrets that are missing.
///
/// It makes them only if `profile_is_unused` is set, and only after the vault has answered for all of them. So an
/// interrupted first start continues where it ended.
///
/// # Errors
/// [`KeySetupError`]; the vault's own error is its source.
///
/// # Example
///
/// A use case knows only ports, so a test can give it a mock. Here the vault is locked, and no secret is made.
///
/// ```
/// use kukuri_application::keys::{KeySetupError, open_or_create_keys};
/// use kukuri_ports::{MockSecretVault, VaultError};
///
/// # #[tokio::main(flavor = "current_thread")]
/// # async fn main() {
/// let mut vault = MockSecretVault::new();
/// vault.expect_load().returning(|_| Err(VaultError::PassphraseNeeded));
/// vault.expect_create().never();
///
/// let keys = open_or_create_keys(&vault, true).await;
/// assert!(matches!(keys, Err(KeySetupError::Load { .. })));
/// # }
/// ```
pub async fn open_or_create_keys(
    vault: &dyn SecretVault,
    profile_is_unused: bool,
) -> Result<ProfileKeys, KeySetupError> {
    let root = load(vault, SecretName::Root).await?;
    let identity = load(vault, SecretName::Identity).await?;
    let created = root.is_none() || identity.is_none();
    for (name, entry) in [(SecretName::Root, &root), (SecretName::Identity, &identity)] {
        if entry.is_none() && !profile_is_unused {
            return Err(KeySetupError::Missing { name });
        }
    }

    let root = existing_or_new(vault, SecretName::Root, root).await?;
    let identity = existing_or_new(vault, SecretName::Identity, identity).await?;
    Ok(ProfileKeys::new(&root, identity, created))
}

/// Loads the keys of an existing profile. It never makes one.
///
/// # Errors
/// If the vault lacks a secret, or does not give it.
pub(crate) async fn load_keys(vault: &dyn SecretVault) -> Result<ProfileKeys, Failure> {
    let keys = open_or_create_keys(vault, false).await;
    keys.map_err(|error| of_setup(vault.kind(), &error))
}

/// Loads the account's secret key.
///
/// # Errors
/// If the vault has none, or does not give it.
pub async fn load_identity(vault: &dyn SecretVault) -> Result<SecretBytes, Failure> {
    let name = SecretName::Identity;
    let loaded = load(vault, name).await;
    let found = loaded.and_then(|found| found.ok_or(KeySetupError::Missing { name }));
    found.map_err(|error| of_setup(vault.kind(), &error))
}

/// Refuses a passphrase that is too short to seal a key or a backup.
///
/// # Errors
/// [`KeyProblem::WeakPassphrase`].
pub fn check_new_passphrase(passphrase: impl AsRef<[u8]>) -> Result<(), Failure> {
    let chars_min = PASSPHRASE_CHARS_MIN;
    // Only text counts. A file that is not text is refused as a new passphrase before this check.
    let chunks = passphrase.as_ref().utf8_chunks();
    let chars = chunks.map(|chunk| chunk.valid().chars().count());
    if chars.sum::<usize>() < chars_min {
        Err(KeyProblem::WeakPassphrase { chars_min }.into())
    } else {
        Ok(())
    }
}

/// What [`import_identity`] did.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Imported {
    /// The profile had no identity; it begins with this one.
    Created,
    /// This identity took the place of another, which is gone from the vault.
    Replaced,
    /// The profile had this identity already.
    Same,
}

/// Makes `identity` the profile's account key, in place of the one that it may have.
///
/// The root secret stays, or is made under the rule of [`open_or_create_keys`]. The caller must have asked the user,
/// because a replaced identity that was not exported is lost.
///
/// # Errors
/// [`KeySetupError`]; the vault holds the old identity or the new one, never neither.
pub async fn import_identity(
    vault: &dyn SecretVault,
    profile_is_unused: bool,
    identity: SecretBytes,
) -> Result<(ProfileKeys, Imported), KeySetupError> {
    const NAME: SecretName = SecretName::Identity;
    let root = load(vault, SecretName::Root).await?;
    let present = load(vault, NAME).await?;
    if root.is_none() && !profile_is_unused {
        let name = SecretName::Root;
        return Err(KeySetupError::Missing { name });
    }

    let root = existing_or_new(vault, SecretName::Root, root).await?;
    let (written, imported) = match present {
        Some(present) if present == identity => (Ok(()), Imported::Same),
        Some(present) => (
            vault.replace(NAME, present, identity.clone()).await,
            Imported::Replaced,
        ),
        None => (
            vault.create(NAME, identity.clone()).await,
            Imported::Created,
        ),
    };
    written.map_err(|source| KeySetupError::Create { name: NAME, source })?;
    tracing::info!(
        store = vault.kind().code(),
        ?imported,
        "an identity was imported"
    );
    let keys = ProfileKeys::new(&root, identity, imported == Imported::Created);
    Ok((keys, imported))
}

/// The keys of a device that is about to get its identity from another one of the same person.
#[derive(Debug)]
pub struct DeviceKeys {
    /// Seed of the endpoint's ed25519 key.
    pub endpoint_key: SecretBytes,
    /// The key that identifies this device in private topics.
    pub device_key: SecretBytes,
}

/// Loads or makes the root secret under the rule of [`open_or_create_keys`], but makes no identity.
///
/// A pairing calls this, and then [`import_identity`]. If that never happens, the profile's next start makes an
/// identity.
///
/// # Errors
/// [`KeySetupError`].
pub async fn open_or_create_device_keys(
    vault: &dyn SecretVault,
    profile_is_unused: bool,
) -> Result<DeviceKeys, KeySetupError> {
    const NAME: SecretName = SecretName::Root;
    let root = load(vault, NAME).await?;
    if root.is_none() && !profile_is_unused {
        return Err(KeySetupError::Missing { name: NAME });
    }
    let root = existing_or_new(vault, NAME, root).await?;
    Ok(DeviceKeys {
        endpoint_key: derived(label::ENDPOINT_KEY, &root),
        device_key: derived(label::DEVICE_KEY, &root),
    })
}

/// Gives a profile that was never used new device and endpoint keys, after a pairing has failed.
///
/// The other device may have recorded the old keys as removed, and would refuse them in the next pairing.
///
/// # Errors
/// [`VaultError`]; then it keeps its keys.
pub(crate) async fn renew_device_keys(vault: &dyn SecretVault) -> Result<(), VaultError> {
    let Some(root) = vault.load(SecretName::Root).await? else {
        return Ok(());
    };
    let next = derived(label::NEXT_ROOT, &root);
    vault.replace(SecretName::Root, root, next).await
}

impl ProfileKeys {
    fn new(root: &SecretBytes, identity_secret: SecretBytes, created: bool) -> Self {
        Self {
            identity_secret,
            endpoint_key: derived(label::ENDPOINT_KEY, root),
            web_endpoint_key: derived(label::WEB_ENDPOINT_KEY, root),
            device_key: derived(label::DEVICE_KEY, root),
            database_key: derived(label::DATABASE_KEY, root),
            created,
        }
    }
}

async fn load(
    vault: &dyn SecretVault,
    name: SecretName,
) -> Result<Option<SecretBytes>, KeySetupError> {
    vault
        .load(name)
        .await
        .map_err(|source| KeySetupError::Load { name, source })
}

async fn existing_or_new(
    vault: &dyn SecretVault,
    name: SecretName,
    entry: Option<SecretBytes>,
) -> Result<SecretBytes, KeySetupError> {
    if let Some(secret) = entry {
        return Ok(secret);
    }
    let secret = random_secret()?;
    let stored = vault.create(name, secret.clone()).await;
    stored.map_err(|source| KeySetupError::Create { name, source })?;
    tracing::info!(
        entry = name.code(),
        store = vault.kind().code(),
        "made a new secret"
    );
    Ok(secret)
}

pub(crate) fn random_secret() -> Result<SecretBytes, KeySetupError> {
    let mut bytes = zeroize::Zeroizing::new([0; 32]);
    SysRng
        .try_fill_bytes(bytes.as_mut())
        .map_err(|e| KeySetupError::Random(Box::new(e)))?;
    Ok(SecretBytes::new(*bytes))
}

fn derived(context: &str, root: &SecretBytes) -> SecretBytes {
    SecretBytes::new(blake3::derive_key(context, root.expose()))
}

#[cfg(test)]
mod tests;
