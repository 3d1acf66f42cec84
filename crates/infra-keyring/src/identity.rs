//! The author of a profile: signs with a key that never leaves this module.
//!
//! Owns the secp256k1 key pair. Must never hand out the secret key, nor one that it shares with
//! somebody, or sign anything but an event. Signing takes less than 0.1 ms (the test `signing_is_quick`
//! prints it), too little to be worth the blocking pool.

use std::sync::Arc;

use async_trait::async_trait;
use kukuri_domain::{AuthorId, VerifiedEvent, event::Draft, mailbox::Tweak};
use kukuri_ports::{Identity, IdentityError, SecretBytes};
use nostr::{
    key::{Keys, PublicKey, SecretKey},
    nips::nip44,
};
use thiserror::Error;
use zeroize::Zeroizing;

use crate::kdf;

/// The bytes are no secp256k1 secret key: zero, or beyond the order of the curve.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("the stored identity is no valid secret key")]
pub struct InvalidSecret;

/// The public half (BIP-340, x only) of a secret key: of an author's, or of a device's.
///
/// # Errors
/// [`InvalidSecret`] for zero and for bytes beyond the order of the curve.
pub fn public_key_of(secret: &SecretBytes) -> Result<[u8; 32], InvalidSecret> {
    Ok(LocalIdentity::from_secret(secret)?.author().0)
}

/// An author whose key is in this process. The key is wiped on drop.
#[derive(Debug)]
pub struct LocalIdentity {
    keys: Keys,
}

impl LocalIdentity {
    /// The author with this secret key.
    ///
    /// # Errors
    /// [`InvalidSecret`] for zero and for bytes beyond the order of the curve.
    pub fn from_secret(secret: &SecretBytes) -> Result<Self, InvalidSecret> {
        let secret = SecretKey::from_slice(secret.expose()).map_err(|_| InvalidSecret)?;
        Ok(Self {
            keys: Keys::new(secret),
        })
    }
}

#[async_trait]
impl Identity for LocalIdentity {
    fn author(&self) -> AuthorId {
        AuthorId(self.keys.public_key().to_bytes())
    }

    async fn sign_verified(&self, draft: Draft) -> Result<VerifiedEvent, IdentityError> {
        let noise = kdf::random().map_err(|error| IdentityError::Key(Box::new(error)))?;
        Ok(draft.signed_by(&self.keys, &noise)?)
    }

    async fn seal(&self, text: &str, other: AuthorId) -> Result<String, IdentityError> {
        let secret = self.keys.secret_key();
        let other = PublicKey::from_byte_array(other.0);
        let sealed = nip44::encrypt(secret, &other, text, nip44::Version::V2);
        sealed.map_err(|error| IdentityError::Key(Box::new(error)))
    }

    async fn open(&self, sealed: &str, other: AuthorId) -> Option<Zeroizing<String>> {
        let secret = self.keys.secret_key();
        let other = PublicKey::from_byte_array(other.0);
        // It may be sealed for somebody else.
        let text = nip44::decrypt(secret, &other, sealed).ok()?;
        Some(Zeroizing::new(text))
    }

    fn tweaked(&self, tweak: &Tweak) -> Option<Arc<dyn Identity>> {
        let own = Zeroizing::new(self.keys.secret_key().to_secret_bytes());
        let secret = SecretBytes::new(*tweak.apply_to_secret(&own)?);
        // The sum was just made from a valid key.
        Some(Arc::new(Self::from_secret(&secret).ok()?))
    }
}

#[cfg(test)]
mod tests {
    use kukuri_ports::testing::contract_vault::check_identity;

    use super::*;

    fn identity(byte: u8) -> LocalIdentity {
        LocalIdentity::from_secret(&SecretBytes::new([byte; 32])).expect("a valid key")
    }

    #[tokio::test]
    async fn it_keeps_the_identity_contract() {
        check_identity(&identity(1)).await;
    }

    #[test]
    fn the_author_is_the_public_key_of_the_secret() {
        // Secret key 3 of the BIP-340 test vectors, index 0.
        let mut secret = [0; 32];
        secret[31] = 3;
        let identity = LocalIdentity::from_secret(&SecretBytes::new(secret)).expect("a valid key");
        assert_eq!(
            identity.author().to_string(),
            "f9308a019258c31049344f85f89d5229b531c845836f99b08601f113bce036f9"
        );
    }

    #[test]
    fn bytes_that_are_no_key_are_refused() {
        for byte in [0, 0xff] {
            let result = LocalIdentity::from_secret(&SecretBytes::new([byte; 32]));
            assert_eq!(result.err(), Some(InvalidSecret));
        }
    }

    #[test]
    fn debug_shows_no_secret() {
        assert!(!format!("{:?}", identity(0x42)).contains("4242"));
    }
}
