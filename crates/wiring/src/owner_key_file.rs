//! The file with a topic's owner key, which a passphrase seals.
//!
//! Must never write a key unsealed. Earlier versions did, so such a file is still read.

use std::{
    path::PathBuf,
    sync::{Arc, Mutex, PoisonError},
};

use async_trait::async_trait;
use kukuri_application::{
    catalogue::problems::KeyProblem, client::OwnerKeyFile, keys::check_new_passphrase,
    ports::VaultError,
};
use kukuri_domain::{TopicId, UnixMs, roster::OwnerKey, words};
use kukuri_infra_keyring::{KdfCost, PassphraseSource, open_secret, seal_secret};
use kukuri_node::{Failure, Home};
use tokio::task::spawn_blocking;

use crate::{
    keys,
    secret_file::{check_new, read_key_text, write_new},
    user_file,
};

/// The port [`OwnerKeyFile`] over a path.
pub struct KeyFile {
    path: PathBuf,
    home: Home,
    /// After `create`, this holds the chosen passphrase, so that reading the key back asks for nothing.
    source: Arc<Mutex<PassphraseSource>>,
}

impl KeyFile {
    /// Names a file, or `-` for standard input or output. `home` is the profile that records a move.
    pub fn new(path: PathBuf, home: Home, source: PassphraseSource) -> Self {
        let source = Arc::new(Mutex::new(source));
        Self { path, home, source }
    }

    /// Finds the owner key in a text, and opens it with this file's passphrase if it is sealed.
    ///
    /// # Errors
    /// If the text holds no owner key, or the passphrase does not open it.
    pub async fn open(&self, text: &str) -> Result<OwnerKey, Failure> {
        let Some(sealed) = OwnerKey::find_sealed(text) else {
            return Ok(OwnerKey::parse(text)?);
        };
        let opening = self.with_source(move |source| {
            let opened = source.unlock(|passphrase| open_secret(&sealed, passphrase));
            opened.map_err(|error| of_passphrase(&error))
        });
        Ok(OwnerKey::from_bytes(&opening.await?)?)
    }

    /// Runs `work` on the blocking pool, because it may prompt the user, and derives a key.
    async fn with_source<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut PassphraseSource) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let source = self.source.clone();
        let run = move || work(&mut source.lock().unwrap_or_else(PoisonError::into_inner));
        spawn_blocking(run).await.map_err(Failure::unexpected)?
    }
}

#[async_trait]
impl OwnerKeyFile for KeyFile {
    fn name(&self) -> String {
        self.path.display().to_string()
    }

    fn is_stream(&self) -> bool {
        user_file::is_stream(user_file::dash_as_output(&self.path))
    }

    async fn create(&self, key: &OwnerKey) -> Result<(), Failure> {
        let path = user_file::dash_as_output(&self.path);
        // Fail before anybody types a passphrase.
        check_new(path)?;
        let secret = key.to_bytes();
        let sealing = self.with_source(move |source| {
            let failed = |error| of_passphrase(&error);
            let passphrase = source.for_creating().map_err(failed)?;
            check_new_passphrase(passphrase.clone().into_bytes())?;
            let sealed = seal_secret(&secret, &passphrase, KdfCost::PRODUCTION);
            *source = PassphraseSource::Given(passphrase);
            sealed.map_err(failed)
        });
        write_new(path, &OwnerKey::encode_sealed(&sealing.await?))
    }

    async fn read(&self) -> Result<OwnerKey, Failure> {
        self.open(&read_key_text(&self.path)?).await
    }

    fn record_move(&self, topic: TopicId, at: UnixMs) {
        if let Err(error) = self.home.record_moved_owner_key(topic, at) {
            tracing::warn!(%error, "failed to record when the owner key moved");
        }
    }
}

fn of_passphrase(error: &VaultError) -> Failure {
    // The usual error is about the profile's own passphrase.
    if matches!(error, VaultError::WrongPassphrase) {
        return KeyProblem::WrongTypedPassphrase.into();
    }
    let need = words!(
        "the file of the owner key needs a passphrase",
        "所有者の鍵のファイルにはパスフレーズが必要です"
    );
    keys::of_passphrase(error, need)
}

#[cfg(test)]
mod tests {
    use std::fs;

    use kukuri_application::{Code, testing::owner_key_file::check_owner_key_file};
    use kukuri_domain::roster::OwnerKeyError;
    use kukuri_infra_keyring::Passphrase;

    use super::*;

    #[tokio::test]
    async fn a_key_is_written_only_under_a_long_passphrase_and_an_unsealed_one_is_read() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let home = Home::locate(Some(folder.path()), "default").expect("a home");
        let path = folder.path().join("owner.key");
        let with = |passphrase: &str| {
            let given = Passphrase::new(passphrase).map(PassphraseSource::Given);
            let source = given.unwrap_or(PassphraseSource::Nobody);
            KeyFile::new(path.clone(), home.clone(), source)
        };
        let code = |failure: Failure| failure.code;
        let key = OwnerKey::from_bytes(&[7; 64]).expect("a key");
        for (passphrase, expected) in [("", Code::MissingPassphrase), ("elevenchars", Code::Usage)]
        {
            let refused = with(passphrase).create(&key).await;
            assert_eq!(refused.map_err(code), Err(expected));
        }

        check_owner_key_file(&with("twelve chars")).await;
        let text = fs::read_to_string(&path).expect("it is there");
        assert_eq!(OwnerKey::parse(&text), Err(OwnerKeyError::Sealed));
        let refused = with("another").read().await;
        assert_eq!(refused.map_err(code), Err(Code::WrongPassphrase));

        fs::write(&path, &*key.encode()).expect("written");
        assert_eq!(with("").read().await, Ok(key));
    }
}
