//! The key under which a device writes into the mailbox of one topic.
//!
//! It is the device key plus t × G, as in BIP-341. Every member computes it from the log, only the device can
//! sign with it, and nobody without the group id can tell whose it is.

use secp256k1::{Keypair, Scalar, Secp256k1, XOnlyPublicKey};
use zeroize::Zeroizing;

use crate::{
    event::{AuthorId, DeviceId},
    topic::{GroupId, label},
};

/// The public key of a device in the mailbox of one topic. It is the author of the device's parcels.
pub type Address = AuthorId;

/// The number t that is added to a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Tweak(pub [u8; 32]);

impl Tweak {
    /// The tweak from a device's key to its address in a topic.
    pub fn for_address(group: GroupId, device: DeviceId) -> Self {
        let material = [group.0, device.0].concat();
        Self(blake3::derive_key(label::MAILBOX_ADDRESS, &material))
    }

    /// Adds it to a public key. Returns `None` if `key` or the sum is no key.
    pub fn apply(&self, key: AuthorId) -> Option<Address> {
        // Each error says only that some bytes are no key.
        let key = XOnlyPublicKey::from_slice(&key.0).ok()?;
        let context = Secp256k1::verification_only();
        let (sum, _) = key.add_tweak(&context, &self.scalar()?).ok()?;
        Some(AuthorId(sum.serialize()))
    }

    /// Returns the secret key that belongs to the result of [`apply`](Self::apply).
    pub fn apply_to_secret(&self, secret: &[u8; 32]) -> Option<Zeroizing<[u8; 32]>> {
        let context = Secp256k1::new();
        let mut pair = Keypair::from_seckey_slice(&context, secret).ok()?;
        let sum = pair.add_xonly_tweak(&context, &self.scalar()?);
        pair.non_secure_erase();
        let mut sum = sum.ok()?;
        let secret = Zeroizing::new(sum.secret_bytes());
        sum.non_secure_erase();
        Some(secret)
    }

    fn scalar(&self) -> Option<Scalar> {
        Scalar::from_be_bytes(self.0).ok()
    }
}

impl GroupId {
    /// The address of a device in this topic's mailbox; `None` if its key is invalid.
    pub fn mailbox_address(&self, device: DeviceId) -> Option<Address> {
        Tweak::for_address(*self, device).apply(AuthorId(device.0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::roster::MemberSecret;

    fn public(secret: [u8; 32]) -> [u8; 32] {
        MemberSecret::new(secret).expect("a key").key().0
    }

    #[test]
    fn a_device_has_the_secret_of_the_address_that_others_compute() {
        let group = GroupId([7; 32]);
        // About half of these keys have an odd y.
        for secret in (1..=16).map(|byte| [byte; 32]) {
            let device = DeviceId(public(secret));
            let tweaked = Tweak::for_address(group, device).apply_to_secret(&secret);
            let address = AuthorId(public(*tweaked.expect("a key")));
            assert_eq!(group.mailbox_address(device), Some(address));
            assert_ne!(GroupId([8; 32]).mailbox_address(device), Some(address));
        }
    }

    #[test]
    fn bytes_that_are_no_key_have_no_address() {
        assert_eq!(GroupId([7; 32]).mailbox_address(DeviceId([0xff; 32])), None);
    }
}
