//! Why the keys of a profile could not be opened.

use std::error::Error;

use super::{Code, Failure};
use crate::{advice::Advice, keys::KeySetupError, ports::VaultError};

/// The settings that a vault needs without a terminal.
const PASSPHRASE_SETTINGS: &str = "put the passphrase into a file that only you can read, and set \
     KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file (or keyring.passphrase_file in config.toml)";

impl From<&VaultError> for Failure {
    fn from(error: &VaultError) -> Self {
        if was_interrupted(error) {
            return Failure::interrupted();
        }
        let failure = Failure::new(Code::Vault, error.to_string()).causes(error);
        match error {
            VaultError::PassphraseNeeded => failure
                .code(Code::MissingPassphrase)
                .detail(
                    "a passphrase seals the keys of this profile, and kukuri has no terminal to ask for it",
                )
                .hint(PASSPHRASE_SETTINGS),
            VaultError::WrongPassphrase => failure
                .code(Code::WrongPassphrase)
                .detail("kukuri has not changed the vault")
                .hint("try again, or check the file that keyring.passphrase_file names"),
            VaultError::PaddedPassphrase(file) => failure.code(Code::WrongPassphrase).hint(
                Advice::from("the first line of {file} begins or ends with blanks, which count as part of the passphrase: remove them").with("file", file.display()),
            ),
            VaultError::Corrupt(_) => failure
                .code(Code::VaultDamaged)
                .detail("kukuri has not changed the file")
                .hint("put a backup of the file 'vault' in its place"),
            VaultError::Locked(_) => failure.code(Code::VaultLocked).hint(
                "check that the file in keyring.passphrase_file exists, and that only you \
                 can read it",
            ),
            VaultError::Access(_) => {
                failure.hint("make the profile's folder readable and writable for this user")
            }
            VaultError::Unavailable(_)
            | VaultError::Refused(_)
            | VaultError::Slow { .. }
            | VaultError::NotAKey { .. }
            | VaultError::Exists
            | VaultError::Changed => failure,
        }
    }
}

/// Whether somebody pressed Ctrl-C when the passphrase was asked for.
fn was_interrupted(error: &VaultError) -> bool {
    let mut cause = error.source();
    while let Some(error) = cause {
        let io = error.downcast_ref::<std::io::Error>();
        if io.is_some_and(|error| error.kind() == std::io::ErrorKind::Interrupted) {
            return true;
        }
        cause = error.source();
    }
    false
}

impl From<&KeySetupError> for Failure {
    fn from(error: &KeySetupError) -> Self {
        match error {
            KeySetupError::Load { source, .. } | KeySetupError::Create { source, .. } => {
                source.into()
            }
            KeySetupError::Missing { .. } => Failure::new(Code::KeysMissing, error.to_string())
                .hint(
                    "put the profile's 'vault' file back beside its database, or use another \
                     profile with --profile NAME",
                ),
            KeySetupError::Random(_) => {
                Failure::new(Code::Unexpected, error.to_string()).causes(error)
            }
        }
    }
}
