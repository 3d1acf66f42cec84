//! Converts the errors of a vault, which holds a profile's secrets, into failures with advice for the user.
//!
//! A vault that is a file and one that is the system's keyring fail with the same variants of one error, but need
//! different advice.

use kukuri_domain::words;

use crate::{
    Code, Failure,
    catalogue::{
        Words,
        problems::{KeyProblem, KeyRemedy},
    },
    ports::{KeyStore, VaultError},
    use_cases::account::keys::{KeySetupError, MoveError},
};

/// Converts a vault's error into a failure whose advice fits that kind of vault.
pub fn of_vault(store: KeyStore, error: &VaultError) -> Failure {
    if store != KeyStore::Os {
        return error.into();
    }
    let problem = match error {
        VaultError::Unavailable(_) => KeyProblem::NoKeyring,
        VaultError::Locked(_) => KeyProblem::KeyringLocked,
        VaultError::Refused(_) => KeyProblem::KeyringRefused,
        VaultError::Slow { waited_ms } => KeyProblem::KeyringSlow {
            waited_s: waited_ms / 1_000,
        },
        VaultError::NotAKey { entry, why } => KeyProblem::NotAKey {
            entry: entry.clone(),
            cause: why.clone(),
        },
        VaultError::Access(_) => KeyProblem::KeyringUnreachable,
        VaultError::PassphraseNeeded
        | VaultError::WrongPassphrase
        | VaultError::PaddedPassphrase(_)
        | VaultError::Exists
        | VaultError::Changed
        | VaultError::Corrupt(_) => return error.into(),
    };
    Failure::caused(problem, error)
}

/// Converts the keyring's error while a new profile is made. The advice adds that a file can hold the keys instead.
pub fn of_first_start(error: &VaultError) -> Failure {
    if let VaultError::Unavailable(_) = error {
        return Failure::caused(KeyProblem::NoKeyringForNewProfile, error);
    }
    let mut failure = of_vault(KeyStore::Os, error);
    match failure.remedy.take() {
        Some(repair) => failure.remedy(KeyRemedy::RepairOrAvoidKeyring { repair }),
        None => failure.remedy(KeyRemedy::KeepKeysInFile),
    }
}

/// Converts an error of loading or creating a profile's keys into a failure.
pub fn of_setup(store: KeyStore, error: &KeySetupError) -> Failure {
    if store != KeyStore::Os {
        return error.into();
    }
    match error {
        KeySetupError::Load { source, .. } | KeySetupError::Create { source, .. } => {
            of_vault(store, source)
        }
        KeySetupError::Missing { .. } => Failure::from(error).remedy(KeyRemedy::LogInToKeyring),
        KeySetupError::Random(_) => error.into(),
    }
}

/// Converts an error of moving the keys to another vault into a failure.
pub fn of_move(error: &MoveError) -> Failure {
    let problem = match *error {
        MoveError::Load {
            store, ref source, ..
        }
        | MoveError::Create {
            store, ref source, ..
        } => {
            return of_vault(store, source).detail("no key was moved");
        }
        MoveError::Leftover { store, ref source } => {
            return of_vault(store, source).context(KeyProblem::KeysLeftOver { store });
        }
        MoveError::Occupied { store, name } => KeyProblem::StoreOccupied {
            store,
            secret: name.code().to_owned(),
        },
        MoveError::Missing { store, name } => KeyProblem::NothingToMove {
            store,
            secret: name.code().to_owned(),
        },
        MoveError::NotKept { store, name } => KeyProblem::KeyNotKept {
            store,
            secret: name.code().to_owned(),
        },
        MoveError::Record(_) => KeyProblem::StoreNotRecorded,
    };
    Failure::caused(problem, error)
}

/// Converts an error about the passphrase of a backup or an exported key. `need` says what needs the passphrase.
pub fn of_passphrase(error: &VaultError, need: Words) -> Failure {
    if let VaultError::PassphraseNeeded = error {
        // Only a command can get here, because the desktop app always asks for the passphrase.
        let Words { en, ja } = need;
        let message = words!(
            "{en}, and there is no terminal to ask on",
            "{ja}が、入力できるターミナルがありません"
        );
        return Failure::new(Code::MissingPassphrase, message)
            .remedy(KeyRemedy::GivePassphraseFile);
    }
    let failure = Failure::from(error);
    match failure.code {
        // The usual advice is about the profile's own passphrase, and would point to the wrong file.
        Code::VaultLocked => Failure::caused(KeyProblem::PassphraseUnreadable, error),
        _ => failure,
    }
}

impl From<&KeySetupError> for Failure {
    fn from(error: &KeySetupError) -> Self {
        match error {
            KeySetupError::Load { source, .. } | KeySetupError::Create { source, .. } => {
                source.into()
            }
            KeySetupError::Missing { name } => {
                let secret = name.code().to_owned();
                KeyProblem::KeysMissing { secret }.into()
            }
            KeySetupError::Random(_) => Self::caused(KeyProblem::NoRandomBytes, error),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::failure::Exit;

    fn all() -> Vec<VaultError> {
        vec![
            VaultError::Unavailable("no bus".into()),
            VaultError::Locked("dismissed".into()),
            VaultError::Refused("access denied".into()),
            VaultError::Slow { waited_ms: 30_000 },
            VaultError::NotAKey {
                entry: "root@1".into(),
                why: "7 bytes".into(),
            },
            VaultError::Access("gone".into()),
        ]
    }

    #[test]
    fn each_way_of_a_keyring_to_fail_has_its_own_words_and_advice() {
        let failures: Vec<Failure> = all()
            .iter()
            .map(|error| of_vault(KeyStore::Os, error))
            .collect();
        for (index, failure) in failures.iter().enumerate() {
            assert_eq!(failure.exit(), Exit::Vault);
            assert!(failure.message.contains("keyring"), "{failure:?}");
            assert!(failure.hint.is_some(), "{failure:?}");
            for other in &failures[index + 1..] {
                assert_ne!(failure.message, other.message);
            }
        }
        assert_eq!(failures[0].details, ["no bus"]);
        assert_eq!(failures[3].message, "the keyring has not answered for 30 s");
    }

    #[test]
    fn a_new_profile_is_told_the_exact_settings() {
        for error in all() {
            let hint = of_first_start(&error).hint.expect("there is one");
            assert!(hint.contains("KUKURI_KEYRING__STORE=file"), "{hint}");
            assert!(hint.contains("KUKURI_KEYRING__PASSPHRASE_FILE="), "{hint}");
        }
    }

    #[test]
    fn a_profile_with_keys_is_not_sent_elsewhere() {
        for error in all() {
            let hint = of_vault(KeyStore::Os, &error).hint.expect("there is one");
            assert!(!hint.contains("STORE=file"), "{hint}");
        }
    }

    #[test]
    fn a_file_keeps_its_own_advice() {
        let failure = of_vault(KeyStore::File, &VaultError::WrongPassphrase);
        assert!(failure.message.contains("passphrase"), "{failure:?}");
    }

    #[test]
    fn what_is_left_in_a_store_is_named() {
        let failure = of_move(&MoveError::Leftover {
            store: KeyStore::Os,
            source: VaultError::Locked("dismissed".into()),
        });
        assert!(
            failure.message.contains("'os' may still hold a copy"),
            "{failure:?}"
        );
        assert_eq!(failure.details[0], "the keyring is locked");
        assert_eq!(failure.code, Code::VaultLocked);
    }
}
