//! Makes the key file of a test's profile cheap to open.
//!
//! The program makes the file at full cost, and each later command would derive its key for a tenth of a
//! second. A key file names its own cost, so the same program opens the cheap one.

use std::{fs, path::Path};

use kukuri_application::ports::{SecretName, SecretVault as _};
use kukuri_infra_keyring::{FileVault, KdfCost, PassphraseSource};

/// Seals the same keys again at the least cost. False if the passphrase opens no complete file there.
pub fn cheapen(file: &Path, passphrase: &Path) -> bool {
    let source = || PassphraseSource::File(passphrase.to_owned());
    let copy = file.with_extension("cheap");
    let runtime = tokio::runtime::Builder::new_current_thread().build();
    runtime.expect("a runtime").block_on(async {
        let costly = FileVault::new(file, source());
        let mut secrets = Vec::new();
        for name in [SecretName::Root, SecretName::Identity] {
            match costly.load(name).await {
                Ok(Some(secret)) => secrets.push((name, secret)),
                Ok(None) | Err(_) => return false,
            }
        }
        let cheap = FileVault::with_cost(&copy, source(), KdfCost::WORTHLESS);
        for (name, secret) in secrets {
            cheap.create(name, secret).await.expect("it is written");
        }
        fs::rename(&copy, file).expect("it is replaced");
        true
    })
}
