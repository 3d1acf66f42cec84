//! Converts an error of the vault, which holds a profile's keys, into a [`Failure`].

use std::error::Error;

use super::Failure;
use crate::{
    catalogue::problems::{KeyProblem, KeyRemedy},
    ports::VaultError,
};

impl From<&VaultError> for Failure {
    fn from(error: &VaultError) -> Self {
        if was_interrupted(error) {
            return Failure::interrupted();
        }
        let problem = match error {
            VaultError::PassphraseNeeded => KeyProblem::PassphraseNeeded,
            VaultError::WrongPassphrase => KeyProblem::WrongPassphrase,
            VaultError::PaddedPassphrase(file) => {
                let file = file.display().to_string();
                let failure = Self::from(KeyProblem::PaddedPassphrase);
                return failure.remedy(KeyRemedy::TrimPassphrase { file });
            }
            VaultError::Corrupt(cause) => KeyProblem::VaultDamaged {
                cause: cause.clone(),
            },
            VaultError::Locked(_) => KeyProblem::VaultLocked,
            VaultError::Access(_) => KeyProblem::VaultInaccessible,
            VaultError::Exists => KeyProblem::VaultEntryExists,
            VaultError::Changed => KeyProblem::VaultEntryChanged,
            // Only the system's keyring fails in these ways. The code that opens it chooses a more specific problem, so
            // this is just a fallback.
            VaultError::Unavailable(_)
            | VaultError::Refused(_)
            | VaultError::Slow { .. }
            | VaultError::NotAKey { .. } => KeyProblem::VaultFailed {
                cause: error.to_string(),
            },
        };
        Self::caused(problem, error)
    }
}

/// Whether somebody pressed Ctrl-C when the passphrase was asked for.
fn was_interrupted(error: &VaultError) -> bool {
    std::iter::successors(error.source(), |cause| (*cause).source())
        .filter_map(|cause| cause.downcast_ref::<std::io::Error>())
        .any(|cause| cause.kind() == std::io::ErrorKind::Interrupted)
}
