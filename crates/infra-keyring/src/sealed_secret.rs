//! A short secret, such as an owner key, sealed with a passphrase in the same way as a vault.

use kukuri_ports::VaultError;
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use crate::{
    kdf::{KdfCost, NONCE_BYTES, PassphraseKey, SALT_BYTES, random, salt},
    passphrase::Passphrase,
};

/// The associated data, which keeps the result from opening as anything else.
const CONTEXT: &[u8] = b"kukuri v1 sealed secret";

/// The layout, in postcard. A change to any field gives another key or nonce, so the secret does not open.
#[derive(Serialize, Deserialize)]
struct Sealed {
    memory_kib: u32,
    passes: u32,
    lanes: u32,
    salt: [u8; SALT_BYTES],
    nonce: [u8; NONCE_BYTES],
    ciphertext: Vec<u8>,
}

/// Seals a secret. Blocks.
///
/// # Errors
/// If the system gives no random bytes.
pub fn seal_secret(
    secret: &[u8],
    passphrase: &Passphrase,
    cost: KdfCost,
) -> Result<Vec<u8>, VaultError> {
    let key = PassphraseKey::derive(passphrase.expose(), cost, salt(random()?))?;
    let nonce = random()?;
    let sealed = Sealed {
        memory_kib: cost.memory_kib,
        passes: cost.passes,
        lanes: cost.lanes,
        salt: key.salt,
        nonce,
        ciphertext: key.encrypt(&nonce, CONTEXT, secret),
    };
    Ok(postcard::to_vec(&sealed).expect("a vector has room"))
}

/// Opens what [`seal_secret`] has made. Blocks.
///
/// # Errors
/// [`VaultError::WrongPassphrase`], [`VaultError::Corrupt`].
pub fn open_secret(
    sealed: &[u8],
    passphrase: &Passphrase,
) -> Result<Zeroizing<Vec<u8>>, VaultError> {
    let damaged = || VaultError::Corrupt("the encrypted key is damaged".to_owned());
    let sealed: Sealed = postcard::from_bytes(sealed).map_err(|_| damaged())?;
    let cost = KdfCost {
        memory_kib: sealed.memory_kib,
        passes: sealed.passes,
        lanes: sealed.lanes,
    };
    if !cost.is_sane() {
        return Err(damaged());
    }
    let key = PassphraseKey::derive(passphrase.expose(), cost, sealed.salt)?;
    let opened = key.decrypt(&sealed.nonce, CONTEXT, &sealed.ciphertext);
    opened.ok_or(VaultError::WrongPassphrase)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn passphrase(text: &str) -> Passphrase {
        Passphrase::new(text).expect("not empty")
    }

    #[test]
    fn only_its_passphrase_opens_a_secret_and_an_absurd_cost_is_not_tried() {
        let right = passphrase("right");
        let sealed = seal_secret(b"the key", &right, KdfCost::WORTHLESS).expect("sealed");
        assert_eq!(*open_secret(&sealed, &right).expect("opened"), b"the key");
        let wrong = open_secret(&sealed, &passphrase("wrong"));
        assert!(matches!(wrong, Err(VaultError::WrongPassphrase)));
        let mut absurd: Sealed = postcard::from_bytes(&sealed).expect("it is ours");
        absurd.memory_kib = u32::MAX;
        let absurd = open_secret(&postcard::to_vec(&absurd).expect("written"), &right);
        assert!(matches!(absurd, Err(VaultError::Corrupt(_))));
    }

    proptest! {
        // The bytes are too few for a whole header, so that no case runs a costly derivation.
        #[test]
        fn parser_of_sealed_secrets_refuses_rubbish(bytes in prop::collection::vec(any::<u8>(), 0..44)) {
            prop_assert!(open_secret(&bytes, &passphrase("any")).is_err());
        }
    }
}
