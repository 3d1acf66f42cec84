//! Seals the secrets of private topics for storage.
//!
//! It uses XChaCha20-Poly1305 with the profile's database key. The topic and the secret's name are
//! the associated data, so one secret cannot be swapped for another. Must never return a secret
//! that fails authentication.

use chacha20poly1305::{AeadInOut as _, KeyInit as _, Tag, XChaCha20Poly1305, XNonce};
use kukuri_domain::topic::GroupId;
use kukuri_ports::{GroupSecretName, SecretBytes, StoreError};
use rand::{TryRng as _, rngs::SysRng};
use zeroize::Zeroizing;

use crate::convert::secret_columns;

const NONCE_BYTES: usize = 24;
const SECRET_BYTES: usize = 32;
const TAG_BYTES: usize = 16;

/// A nonce, the secret and its tag.
pub(crate) const SEALED_BYTES: usize = NONCE_BYTES + SECRET_BYTES + TAG_BYTES;

/// The database key, ready for use. It is wiped on drop.
pub(crate) struct Sealer(XChaCha20Poly1305);

impl Sealer {
    pub(crate) fn new(key: &SecretBytes) -> Self {
        Self(XChaCha20Poly1305::new(key.expose().into()))
    }

    /// Seals a secret with a fresh nonce.
    pub(crate) fn seal(
        &self,
        group: GroupId,
        name: &GroupSecretName,
        secret: &SecretBytes,
    ) -> Result<[u8; SEALED_BYTES], StoreError> {
        let mut sealed = [0; SEALED_BYTES];
        let (nonce, rest) = sealed.split_at_mut(NONCE_BYTES);
        let (body, tag) = rest.split_at_mut(SECRET_BYTES);
        SysRng
            .try_fill_bytes(nonce)
            .map_err(|error| StoreError::Other(Box::new(error)))?;
        body.copy_from_slice(secret.expose());
        let nonce = XNonce::try_from(&*nonce).expect("it has the length of a nonce");
        let made = self
            .0
            .encrypt_inout_detached(&nonce, &bound_to(group, name), body.into())
            .expect("32 bytes are far below the cipher's limit");
        tag.copy_from_slice(&made);
        Ok(sealed)
    }

    /// The secret; `None` if it was sealed with another key, or as another secret.
    pub(crate) fn open(
        &self,
        group: GroupId,
        name: &GroupSecretName,
        sealed: &[u8; SEALED_BYTES],
    ) -> Option<SecretBytes> {
        let (nonce, rest) = sealed.split_at(NONCE_BYTES);
        let (body, tag) = rest.split_at(SECRET_BYTES);
        let mut secret = Zeroizing::new([0; SECRET_BYTES]);
        secret.copy_from_slice(body);
        let nonce = XNonce::try_from(nonce).ok()?;
        let tag = Tag::try_from(tag).ok()?;
        let bound_to = bound_to(group, name);
        self.0
            .decrypt_inout_detached(&nonce, &bound_to, secret.as_mut_slice().into(), &tag)
            // The cipher's error carries no detail.
            .ok()?;
        Some(SecretBytes::new(*secret))
    }
}

/// The associated data: the topic and the name of the secret.
fn bound_to(group: GroupId, name: &GroupSecretName) -> Vec<u8> {
    let (kind, name) = secret_columns(name);
    [kind.as_bytes(), &group.0, name].concat()
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{EventId, roster::InviteKey, roster::MemberKey};

    use super::*;

    const GROUP: GroupId = GroupId([1; 32]);
    const NAMES: [GroupSecretName; 4] = [
        GroupSecretName::Epoch(EventId([2; 32])),
        GroupSecretName::Owner,
        GroupSecretName::Member(MemberKey([2; 32])),
        GroupSecretName::Ticket(InviteKey([2; 32])),
    ];

    fn sealer(key: u8) -> Sealer {
        Sealer::new(&SecretBytes::new([key; 32]))
    }

    #[test]
    fn a_secret_opens_as_what_it_was_sealed_as() {
        let secret = SecretBytes::new([7; 32]);
        for name in &NAMES {
            let sealed = sealer(1).seal(GROUP, name, &secret).expect("random bytes");
            let again = sealer(1).seal(GROUP, name, &secret).expect("random bytes");
            assert_ne!(sealed, again, "each has its own nonce");
            for other in &NAMES {
                let opened = sealer(1).open(GROUP, other, &sealed);
                assert_eq!(opened, (other == name).then(|| secret.clone()), "{other:?}");
            }
            assert_eq!(sealer(2).open(GROUP, name, &sealed), None);
            assert_eq!(sealer(1).open(GroupId([9; 32]), name, &sealed), None);
        }
    }

    #[test]
    fn no_changed_byte_opens() {
        let sealer = sealer(1);
        let name = &NAMES[0];
        let secret = SecretBytes::new([7; 32]);
        let sealed = sealer.seal(GROUP, name, &secret).expect("random bytes");
        for position in 0..SEALED_BYTES {
            let mut changed = sealed;
            changed[position] ^= 1;
            assert_eq!(sealer.open(GROUP, name, &changed), None, "byte {position}");
        }
    }

    /// Profiles have secrets that were sealed so.
    #[test]
    fn a_sealed_secret_of_an_earlier_program_opens() {
        let digits = include_str!("sealing/golden.txt").trim();
        let sealed: [u8; SEALED_BYTES] = hex::decode(digits)
            .expect("hexadecimal digits")
            .try_into()
            .expect("one sealed secret");
        let opened = sealer(1).open(GROUP, &NAMES[0], &sealed);
        assert_eq!(opened, Some(SecretBytes::new([7; 32])));
    }
}
