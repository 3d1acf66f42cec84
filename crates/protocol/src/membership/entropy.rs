//! Derives secrets from the operating system's randomness.
//!
//! Each secret is derived from the current bytes with a one-way function, and fresh bytes are
//! requested after each use. Must never return the same secret twice.

use kukuri_domain::roster::{InviteSecret, MemberSecret, OwnerSecret};
use kukuri_ports::SecretBytes;
use zeroize::Zeroizing;

const SECRET: &str = "kukuri v1 drawn secret";
const REST: &str = "kukuri v1 drawn rest";

/// Random bytes.
#[derive(Debug)]
pub(super) struct Entropy {
    bytes: SecretBytes,
    is_used: bool,
}

impl Entropy {
    pub(super) fn new(random: &SecretBytes) -> Self {
        Self {
            bytes: random.clone(),
            is_used: false,
        }
    }

    /// Mixes fresh bytes into the current ones.
    pub(super) fn add(&mut self, random: &SecretBytes) {
        let both = [*self.bytes.expose(), *random.expose()];
        let both = Zeroizing::new(both.concat());
        self.bytes = SecretBytes::new(blake3::derive_key(REST, &both));
    }

    /// Returns whether a secret was drawn since the last call.
    pub(super) fn is_used(&mut self) -> bool {
        std::mem::take(&mut self.is_used)
    }

    pub(super) fn draw(&mut self) -> [u8; 32] {
        let secret = blake3::derive_key(SECRET, self.bytes.expose());
        self.bytes = SecretBytes::new(blake3::derive_key(REST, self.bytes.expose()));
        self.is_used = true;
        secret
    }

    pub(super) fn owner(&mut self) -> OwnerSecret {
        self.key(OwnerSecret::new)
    }

    pub(super) fn member(&mut self) -> MemberSecret {
        self.key(MemberSecret::new)
    }

    pub(super) fn invite(&mut self) -> InviteSecret {
        self.key(InviteSecret::new)
    }

    /// Draws until the bytes are a valid key. One draw in 2^128 is not.
    fn key<T>(&mut self, make: impl Fn([u8; 32]) -> Option<T>) -> T {
        loop {
            if let Some(key) = make(self.draw()) {
                return key;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_secret_comes_twice() {
        let random = SecretBytes::new([1; 32]);
        let mut entropy = Entropy::new(&random);
        let first = entropy.draw();
        assert!(entropy.is_used() && !entropy.is_used());
        let second = entropy.draw();
        entropy.add(&random);
        let third = entropy.draw();
        assert!(first != second && second != third && first != third);
    }
}
