//! The author's secret key on its way into a profile and out of it.
//!
//! Owns the steps that the command line and the window share. Must never ask anybody, and never
//! show a key: who may see it or replace it is decided by the program.

use kukuri_application::{
    catalogue::problems::KeyProblem,
    keys::{Imported, import_identity, load_identity},
    ports::SecretBytes,
    profile::ProfileFiles as _,
};
use kukuri_domain::AuthorId;
use kukuri_infra_keyring::public_key_of;
pub use kukuri_infra_keyring::{KeyTextError, SealedKey, WrittenKey, ncryptsec, nsec};
use kukuri_node::Failure;

use crate::{
    Place,
    keys::{self, ProfileVault},
};

/// A profile that is about to get another author. The caller holds the profile's lock.
pub struct Import {
    place: Place,
    found: ProfileVault,
    is_unused: bool,
}

impl Import {
    /// Finds the vault; the first start of a profile chooses it here.
    ///
    /// # Errors
    /// [`Failure`] when the database or the vault cannot be read.
    pub async fn begin(place: Place) -> Result<Self, Failure> {
        let is_unused = place.is_unused().await?;
        let found = keys::choose(&place, is_unused).await?;
        Ok(Self {
            place,
            found,
            is_unused,
        })
    }

    /// The author that the profile names now.
    pub fn before(&self) -> Option<AuthorId> {
        self.found.file.keys.map(|keys| keys.author)
    }

    /// Makes this key the author of the profile.
    ///
    /// # Errors
    /// [`Failure`]; the vault holds the old key or the new one, never neither.
    pub async fn finish(self, secret: SecretBytes) -> Result<Imported, Failure> {
        let ProfileVault { file, vault } = self.found;
        let is_unused = self.is_unused && file.keys.is_none();
        let imported = import_identity(vault.as_ref(), is_unused, secret).await;
        let (found, imported) = imported.map_err(|error| keys::of_setup(vault.kind(), &error))?;
        keys::record(&self.place, file, keys::public_keys(&found)?)?;
        Ok(imported)
    }
}

/// The author that a secret key makes.
///
/// # Errors
/// [`Failure`] with [`Code::Usage`](kukuri_node::Code::Usage) for the one value in 2^128 that is no key.
pub fn author_of(secret: &SecretBytes) -> Result<AuthorId, Failure> {
    let public = public_key_of(secret).map(AuthorId);
    public.map_err(|error| Failure::caused(KeyProblem::NoSecretKey, &error))
}

/// The secret key of the profile's author.
///
/// # Errors
/// [`Failure`] when the profile has none or the vault does not give it.
pub async fn read(place: &Place) -> Result<SecretBytes, Failure> {
    load_identity(place.vault()?.as_ref()).await
}
