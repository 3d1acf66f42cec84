//! What is told when keys cannot be had: for each store what is so and what to do.
//!
//! A vault that is a file and one that is a keyring fail with the same variants of one error, and
//! need different advice. All of these end with the exit code of vaults.

use kukuri_application::{
    advice::Advice,
    keys::{KeySetupError, MoveError},
    ports::{KeyStore, VaultError},
};
use kukuri_node::{Code, Failure};

/// The settings that keep keys in a file, word by word.
const FILE_SETTINGS: &str = "set KUKURI_KEYRING__STORE=file and \
     KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file, a file with a passphrase that only you can \
     read (in config.toml: keyring.store and keyring.passphrase_file)";

/// What a vault of this kind said.
pub fn of_vault(store: KeyStore, error: &VaultError) -> Failure {
    if store != KeyStore::Os {
        return error.into();
    }
    let failure = |message: &str| Failure::new(Code::NoKeyring, message).causes(error);
    match error {
        VaultError::Unavailable(_) => failure("no keyring is available here").hint(
            "start the keyring of this desktop session (the Secret Service on the bus that \
             DBUS_SESSION_BUS_ADDRESS names) and try again",
        ),
        VaultError::Locked(_) => failure("the keyring is locked")
            .code(Code::VaultLocked)
            .detail("nothing was changed in it")
            .hint("unlock it, by logging in to the desktop or in its own program, and try again"),
        VaultError::Refused(_) => failure("the keyring refuses to work")
            .code(Code::VaultRefused)
            .detail("kukuri has not changed the keys in it")
            .hint(
                "look into the keyring's own program (for example Passwords and Keys), and try again",
            ),
        VaultError::Slow { waited_ms } => {
            let waited = waited_ms / 1_000;
            failure(&format!("the keyring has not answered for {waited} s"))
                .code(Code::VaultSlow)
                .detail("kukuri has not changed the keys in it")
                .hint(
                    "look for a window of the keyring that waits for you, or restart the keyring, \
                     and try again",
                )
        }
        VaultError::NotAKey { entry, why } => {
            failure(&format!("the keyring's entry '{entry}' is not a key: {why}"))
                .code(Code::NotAKey)
                .detail("kukuri has not changed it")
                .hint(
                    "open the keyring's own program, look at the entry of the service 'kukuri', \
                     and put back the right one or remove it",
                )
        }
        VaultError::Access(_) => failure("the keyring could not be reached")
            .code(Code::VaultUnreachable)
            .detail("kukuri has not changed the keys in it")
            .hint("try again"),
        VaultError::PassphraseNeeded
        | VaultError::WrongPassphrase
        | VaultError::PaddedPassphrase(_)
        | VaultError::Exists
        | VaultError::Changed
        | VaultError::Corrupt(_) => error.into(),
    }
}

/// What the keyring said when a profile was to be made: there is another way for it.
pub fn of_first_start(error: &VaultError) -> Failure {
    let failure = of_vault(KeyStore::Os, error);
    match error {
        VaultError::Unavailable(_) => failure
            .detail("the keys of a new profile are kept in the system's keyring, unless you say otherwise")
            .hint(
                Advice::from("to keep them in a file sealed with a passphrase, {settings}")
                    .with_text("settings", FILE_SETTINGS),
            ),
        _ => {
            let other = match failure.hint.clone() {
                Some(hint) => Advice::from("{hint}; or to do without the keyring, {settings}")
                    .with_text("hint", hint),
                None => Advice::from("to do without the keyring, {settings}"),
            };
            failure.hint(other.with_text("settings", FILE_SETTINGS))
        }
    }
}

/// Why the keys of a start are not there.
pub fn of_setup(store: KeyStore, error: &KeySetupError) -> Failure {
    if store != KeyStore::Os {
        return error.into();
    }
    match error {
        KeySetupError::Load { source, .. } | KeySetupError::Create { source, .. } => {
            of_vault(store, source)
        }
        KeySetupError::Missing { .. } => Failure::from(error).hint(
            "log in to the desktop whose keyring has these keys, as the same user, or use another \
             profile with --profile NAME",
        ),
        KeySetupError::Random(_) => error.into(),
    }
}

/// Why keys were not moved.
pub fn of_move(error: &MoveError) -> Failure {
    match error {
        MoveError::Load { store, source, .. } | MoveError::Create { store, source, .. } => {
            of_vault(*store, source).detail("no key was moved")
        }
        MoveError::Leftover { store, source } => {
            let cause = of_vault(*store, source);
            Failure {
                message: error.to_string(),
                details: [vec![cause.message], cause.details].concat(),
                ..cause
            }
        }
        MoveError::Occupied { .. } => Failure::new(Code::StoreOccupied, error.to_string())
            .detail("kukuri changed nothing there, and moved no key")
            .hint(
                "this may be the only copy of another identity: move it away before you try again",
            ),
        MoveError::Missing { .. } | MoveError::NotKept { .. } | MoveError::Record(_) => {
            Failure::new(Code::Vault, error.to_string()).causes(error)
        }
    }
}

/// For a passphrase that only a backup or a copy of a key has. `need` says who needs it.
pub fn of_passphrase(error: &VaultError, need: &str) -> Failure {
    match error {
        VaultError::PassphraseNeeded => Failure::new(
            Code::MissingPassphrase,
            format!("{need}, and there is no terminal to ask on"),
        )
        .hint("put it into a file that only you can read, and name it with --passphrase-file FILE"),
        other => {
            let failure = Failure::from(other);
            match failure.code {
                // Advice about the passphrase of the profile would lead to another file.
                Code::VaultLocked => Failure {
                    message: "kukuri could not read the passphrase".to_owned(),
                    ..failure
                }
                .hint(
                    "check that the file of --passphrase-file exists, and that only you can read it",
                ),
                _ => failure,
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use kukuri_node::Exit;

    use super::*;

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
            let hint = of_first_start(&error)
                .hint
                .expect("there is one")
                .to_string();
            assert!(hint.contains("KUKURI_KEYRING__STORE=file"), "{hint}");
            assert!(hint.contains("KUKURI_KEYRING__PASSPHRASE_FILE="), "{hint}");
        }
    }

    #[test]
    fn a_profile_with_keys_is_not_sent_elsewhere() {
        for error in all() {
            let hint = of_vault(KeyStore::Os, &error)
                .hint
                .expect("there is one")
                .to_string();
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
