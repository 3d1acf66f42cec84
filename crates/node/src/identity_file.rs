//! What a profile says about its own keys: which store holds them, and the public halves.
//!
//! Owns the file `identity` beside the database: JSON with a version, readable by its owner only,
//! replaced in one step. It is written before the first key is made, so that a key is never in a
//! store that the profile does not name, and it wins over the configuration. Must never hold a
//! secret; where it and the vault disagree about a public key, the vault is right.

use std::{fs, io, path::Path};

use kukuri_application::{
    catalogue::problems::{FileProblem, KeyProblem, KeyRemedy},
    ports::KeyStore,
};
use kukuri_domain::{AuthorId, DeviceId, PeerId};
use rand::{TryRng as _, rngs::SysRng};
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    config::{ChosenStore, ConfigError, KeyringStore},
    home::{self, Home},
};

/// Version of the file.
const VERSION: u32 = 1;

/// Greatest size of the file; what is larger is another one.
const FILE_BYTES_MAX: u64 = 16 * 1024;

/// The public halves of a profile's keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublicKeys {
    /// The person.
    pub author: AuthorId,
    /// The device.
    pub device: DeviceId,
    /// The endpoint.
    pub peer_id: PeerId,
}

/// The content of the file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IdentityFile {
    /// Which store holds the keys.
    pub key_store: KeyringStore,
    /// Names the entries in a keyring that other profiles use too: 32 hex digits.
    pub vault_id: String,
    /// `None` until the keys were made or read for the first time.
    pub keys: Option<PublicKeys>,
}

/// The form on the disk.
#[derive(Serialize, Deserialize)]
struct Form {
    version: u32,
    key_store: KeyStore,
    vault_id: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    author: Option<AuthorId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    device: Option<DeviceId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    peer_id: Option<PeerId>,
}

/// Only this much is read of a version that is not known.
#[derive(Deserialize)]
struct Versioned {
    version: u32,
}

impl IdentityFile {
    /// For a profile whose keys will be in this store, with an id of its own.
    ///
    /// # Errors
    /// When the operating system gives no random bytes.
    pub fn new(key_store: KeyringStore) -> Result<Self, Failure> {
        let mut id = [0; 16];
        SysRng
            .try_fill_bytes(&mut id)
            .map_err(|error| Failure::from(KeyProblem::NoRandomBytes).detail(error.to_string()))?;
        Ok(Self {
            key_store,
            vault_id: id.iter().map(|byte| format!("{byte:02x}")).collect(),
            keys: None,
        })
    }

    /// What the profile says, or `None` when it definitely says nothing.
    ///
    /// # Errors
    /// When the file cannot be read, is damaged, or is of a newer version.
    pub fn read(home: &Home) -> Result<Option<Self>, Failure> {
        let path = home.identity_file();
        let text = match read_text(&path) {
            Ok(text) => text,
            Err(source) if source.kind() == io::ErrorKind::NotFound => return Ok(None),
            Err(source) if source.kind() == io::ErrorKind::InvalidData => {
                return Err(damaged(&path, source));
            }
            Err(source) => return Err(inaccessible(&path, &source)),
        };
        Self::parse(&text, &path).map(Some)
    }

    fn parse(text: &str, path: &Path) -> Result<Self, Failure> {
        let of_json = |error: serde_json::Error| damaged(path, error);
        let Versioned { version } = serde_json::from_str(text).map_err(of_json)?;
        if version > VERSION {
            return Err(Failure::from(FileProblem::NewerProfileFile {
                path: path.display().to_string(),
                found: version,
                known: VERSION,
            }));
        }
        let form: Form = serde_json::from_str(text).map_err(of_json)?;
        let key_store = match form.key_store {
            KeyStore::Os => KeyringStore::Os,
            KeyStore::File => KeyringStore::File,
            KeyStore::Memory => return Err(damaged(path, "no profile keeps its keys in memory")),
        };
        let is_id = form.vault_id.len() == 32
            && form
                .vault_id
                .bytes()
                .all(|b| b.is_ascii_digit() || (b'a'..=b'f').contains(&b));
        if !is_id {
            return Err(damaged(path, "its vault_id is not 32 hex digits"));
        }
        let keys = match (form.author, form.device, form.peer_id) {
            (Some(author), Some(device), Some(peer_id)) => Some(PublicKeys {
                author,
                device,
                peer_id,
            }),
            (None, None, None) => None,
            _ => return Err(damaged(path, "some of its public keys are missing")),
        };
        Ok(Self {
            key_store,
            vault_id: form.vault_id,
            keys,
        })
    }

    /// Puts this in place of what the profile said. When it returns, it is on the disk.
    ///
    /// # Errors
    /// When the file cannot be written.
    pub fn write(&self, home: &Home) -> Result<(), Failure> {
        let path = home.identity_file();
        let form = Form {
            version: VERSION,
            key_store: self.key_store.kind(),
            vault_id: self.vault_id.clone(),
            author: self.keys.map(|keys| keys.author),
            device: self.keys.map(|keys| keys.device),
            peer_id: self.keys.map(|keys| keys.peer_id),
        };
        let mut text =
            serde_json::to_vec_pretty(&form).expect("strings and numbers are what JSON holds");
        text.push(b'\n');
        home::replace_private(&path, &text).map_err(|source| inaccessible(&path, &source))
    }
}

fn read_text(path: &Path) -> io::Result<String> {
    if home::is_absent(path)? {
        return Err(io::ErrorKind::NotFound.into());
    }
    if fs::metadata(path)?.len() > FILE_BYTES_MAX {
        let why = "it is much larger than an identity file";
        return Err(io::Error::new(io::ErrorKind::InvalidData, why));
    }
    fs::read_to_string(path)
}

fn damaged(path: &Path, why: impl ToString) -> Failure {
    let path = path.display().to_string();
    let cause = why.to_string();
    FileProblem::ProfileFileDamaged { path, cause }.into()
}

fn inaccessible(path: &Path, error: &io::Error) -> Failure {
    let path = path.display().to_string();
    Failure::from(FileProblem::ProfileFileInaccessible { path }).detail(error.to_string())
}

/// Where a profile's keys are, or will be.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum KeyLocation {
    /// The profile says so.
    Recorded(IdentityFile),
    /// A profile of a version that wrote no such file: its keys are in the sealed file.
    OldFile,
    /// A profile without keys, and the store that it is to have.
    New(KeyringStore),
}

impl KeyLocation {
    /// Puts together what the profile says, whether it has a sealed file, and what was chosen.
    ///
    /// # Errors
    /// [`ConfigError::Contradiction`] when another store was chosen than the one that holds the
    /// keys.
    pub fn find(
        recorded: Option<IdentityFile>,
        has_sealed_file: bool,
        chosen: Option<&ChosenStore>,
    ) -> Result<Self, ConfigError> {
        // A first start that came no further than the file may be begun anew elsewhere.
        let is_binding = |recorded: &IdentityFile| {
            recorded.keys.is_some()
                || chosen.is_none_or(|chosen| chosen.store == recorded.key_store)
        };
        let location = match recorded.filter(is_binding) {
            Some(recorded) => KeyLocation::Recorded(recorded),
            None if has_sealed_file => KeyLocation::OldFile,
            None => KeyLocation::New(chosen.map(|chosen| chosen.store).unwrap_or_default()),
        };
        match chosen {
            Some(chosen) if chosen.store != location.store() => {
                Err(contradiction(chosen, location.store()))
            }
            _ => Ok(location),
        }
    }

    /// Which store.
    pub fn store(&self) -> KeyringStore {
        match self {
            KeyLocation::Recorded(recorded) => recorded.key_store,
            KeyLocation::OldFile => KeyringStore::File,
            KeyLocation::New(store) => *store,
        }
    }
}

fn contradiction(chosen: &ChosenStore, holds: KeyringStore) -> ConfigError {
    let location = match holds {
        KeyringStore::Os => "the system's keyring",
        KeyringStore::File => "a file encrypted with a passphrase",
    };
    ConfigError::Contradiction {
        key: "keyring.store".to_owned(),
        origin: chosen.origin.clone(),
        problem: format!(
            "expected '{}', found '{}': the keys of this profile are in {location}",
            holds.word(),
            chosen.store.word()
        ),
        remedy: Box::new(
            KeyRemedy::MoveKeys {
                store: chosen.store.kind(),
            }
            .into(),
        ),
    }
}

#[cfg(test)]
mod tests;
