//! The keys of the profile, as far as the window has a say in them: where a new profile keeps them,
//! the passphrase that opens them, and the author's key on its way in and out.
//!
//! Must never write a typed passphrase to the disk, and never replace the key of an author who may
//! have signed something.

use std::path::PathBuf;

use kukuri_application::catalogue::problems::KeyProblem;
use kukuri_bridge::AppError;
use kukuri_bridge::start::{AppState, KeyStep};
use kukuri_infra_keyring::{Passphrase, WrittenKey, ncryptsec};
use kukuri_node::{Code, Exit, Failure, Home, config::KeyringStore};
use kukuri_window::settings;
use kukuri_wiring::{
    Place,
    author_key::{self, Import},
    keys,
};
use rand::RngExt as _;
use toml_edit::{Item, value};
use zeroize::Zeroizing;

use super::App;

/// Where the app puts the passphrase of a profile's vault, if it makes one.
fn made_passphrase_file(home: &Home) -> PathBuf {
    home.folder().join("passphrase")
}

/// What can be done about this failure.
pub(super) fn step_after(failure: &Failure, place: &Place) -> Option<KeyStep> {
    if failure.exit() != Exit::Vault {
        return None;
    }
    // A profile whose file cannot be read is left as it is.
    let recorded = keys::recorded(place).ok()?;
    let has_sealed_file = keys::has_sealed_file(place);
    let is_new = !has_sealed_file && recorded.as_ref().is_none_or(|file| file.keys.is_none());
    let of_file = matches!(
        failure.code,
        Code::MissingPassphrase | Code::WrongPassphrase | Code::VaultLocked
    );
    if is_new && failure.code != Code::KeysMissing {
        let file = made_passphrase_file(&place.home);
        return Some(KeyStep::KeepInFile {
            passphrase_file: file.display().to_string(),
        });
    }
    let is_in_file = match recorded {
        Some(file) => file.key_store == KeyringStore::File,
        None => has_sealed_file,
    };
    (is_in_file && of_file).then(|| KeyStep::TypePassphrase {
        vault: place.home.vault().display().to_string(),
        passphrase_file: (place.settings.keyring.passphrase_file.as_ref())
            .map(|file| file.display().to_string()),
    })
}

impl App {
    /// Keeps the keys of a profile that has none yet in a sealed file. Without a passphrase one is
    /// made and kept in another file, readable by its owner only.
    ///
    /// # Errors
    /// When the passphrase is too short, or a file cannot be written.
    pub async fn keep_keys_in_file(
        &self,
        passphrase: Option<String>,
    ) -> Result<AppState, AppError> {
        let mut wishes = vec![("keyring.store", value("file"))];
        let typed = match passphrase {
            Some(typed) => {
                wishes.push(("keyring.passphrase_file", Item::None));
                Some(new_passphrase(typed)?)
            }
            None => {
                let file = self.made_passphrase()?;
                wishes.push(("keyring.passphrase_file", value(file.display().to_string())));
                None
            }
        };
        self.home.create()?;
        settings::set_keys(&self.home, &self.flags, wishes)?;
        keys::choose_file(&self.place()?)?;
        self.person.type_passphrase(typed);
        self.open().await
    }

    fn made_passphrase(&self) -> Result<PathBuf, AppError> {
        let file = made_passphrase_file(&self.home);
        self.home.create()?;
        // Files that this program makes are readable by their owner only.
        if !file.exists() {
            let random: [u8; 32] = rand::rng().random();
            let passphrase = blake3::Hash::from_bytes(random).to_hex();
            std::fs::write(&file, passphrase.as_bytes())
                .map_err(|error| settings::not_written(&file, &error))?;
        }
        Ok(file)
    }

    /// Opens the profile with the passphrase of its sealed file.
    ///
    /// # Errors
    /// As [`App::open`]. A wrong passphrase is a state, not an error.
    pub async fn unlock(&self, passphrase: String) -> Result<AppState, AppError> {
        let typed = Passphrase::new(passphrase).map_err(|_| wrong_passphrase())?;
        self.person.type_passphrase(Some(typed));
        let state = self.open().await?;
        if let AppState::Blocked { .. } = state {
            self.person.type_passphrase(None);
        }
        Ok(state)
    }

    /// Makes a key that somebody has already the author of a profile that was never used.
    ///
    /// # Errors
    /// When the text is no key, its passphrase is missing or wrong, or the profile is in use.
    pub async fn import_key(
        &self,
        text: String,
        passphrase: Option<String>,
    ) -> Result<AppState, AppError> {
        let secret = read_key(Zeroizing::new(text), passphrase).await?;
        self.change_unused(async |place| {
            Import::begin(place).await?.finish(secret).await?;
            Ok(())
        })
        .await
    }

    /// The author's key, sealed with a passphrase (NIP-49).
    ///
    /// # Errors
    /// When the passphrase is too short, or the vault does not give the key.
    pub async fn export_key(&self, passphrase: String) -> Result<String, AppError> {
        let passphrase = new_passphrase(passphrase)?;
        let secret = author_key::read(&self.place()?).await?;
        let sealed = blocking(move || ncryptsec(&secret, &passphrase)).await?;
        let sealed = sealed.map_err(keys::of_key_text)?;
        Ok(sealed.to_string())
    }
}

pub(super) fn new_passphrase(typed: String) -> Result<Passphrase, AppError> {
    kukuri_application::keys::check_new_passphrase(&typed)?;
    Passphrase::new(typed).map_err(|error| {
        let cause = error.to_string();
        AppError::of(KeyProblem::UnusablePassphrase { cause })
    })
}

pub(super) fn wrong_passphrase() -> AppError {
    AppError::of(KeyProblem::WrongTypedPassphrase)
}

async fn read_key(
    text: Zeroizing<String>,
    passphrase: Option<String>,
) -> Result<kukuri_application::ports::SecretBytes, AppError> {
    let sealed = match WrittenKey::parse(&text).map_err(keys::of_key_text)? {
        WrittenKey::Plain(secret) => return Ok(secret),
        WrittenKey::Sealed(sealed) => sealed,
    };
    let typed = passphrase
        .filter(|typed| !typed.is_empty())
        .ok_or_else(|| AppError::of(KeyProblem::KeyPassphraseNeeded))?;
    let passphrase = Passphrase::new(typed).map_err(|_| wrong_passphrase())?;
    let opened = blocking(move || sealed.open(&passphrase)).await?;
    Ok(opened.map_err(keys::of_key_text)?)
}

/// Sealing and opening a key takes a good part of a second of a core.
async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, AppError> {
    let done = tokio::task::spawn_blocking(work).await;
    done.map_err(|panic| Failure::unexpected(panic).into())
}

#[cfg(test)]
mod tests;
