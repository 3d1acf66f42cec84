//! From a passphrase to a key, for every file that this program seals.
//!
//! Owns the key derivation with its costs and limits, the salt, and the sealing with the key. Must
//! never run a derivation whose cost a damaged header names before its limits were checked.

use argon2::{Algorithm, Argon2, Block, Params, Version};
use chacha20poly1305::{
    KeyInit as _, XChaCha20Poly1305, XNonce,
    aead::{Aead as _, Payload},
};
use kukuri_ports::VaultError;
use rand::{TryRng as _, rngs::SysRng};
use zeroize::Zeroizing;

pub(crate) const SALT_BYTES: usize = 16;
pub(crate) const NONCE_BYTES: usize = 24;
pub(crate) const TAG_BYTES: usize = 16;

/// Random bytes of a salt. With 96 bits no two files share one.
const SALT_RANDOM_BYTES: usize = 12;

/// Context for BLAKE3 `derive_key` of the other bytes of a salt.
const PLAIN_FORM: &str = "kukuri v1 vault sealed with the plain form of its passphrase";

/// How much work Argon2id is. It is written into the file, so that a later default does not
/// shut out earlier files.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct KdfCost {
    /// Memory in KiB.
    pub memory_kib: u32,
    /// Passes over the memory.
    pub passes: u32,
    /// Lanes.
    pub lanes: u32,
}

impl KdfCost {
    /// What files are made with: 64 MiB, 3 passes, one lane.
    pub const PRODUCTION: KdfCost = KdfCost {
        memory_kib: 64 * 1024,
        passes: 3,
        lanes: 1,
    };

    /// The least that Argon2 takes. For tests only: it protects nothing.
    pub const WORTHLESS: KdfCost = KdfCost {
        memory_kib: 8,
        passes: 1,
        lanes: 1,
    };

    /// The most that a file may ask for, so that a damaged header cannot take the machine's
    /// memory: 1 GiB, 64 passes, 16 lanes.
    pub(crate) const MAX: KdfCost = KdfCost {
        memory_kib: 1024 * 1024,
        passes: 64,
        lanes: 16,
    };

    pub(crate) fn is_sane(self) -> bool {
        let max = Self::MAX;
        (1..=max.lanes).contains(&self.lanes)
            && (1..=max.passes).contains(&self.passes)
            && (8 * self.lanes..=max.memory_kib).contains(&self.memory_kib)
    }
}

/// The salt of a new file, which is sealed with the plain form of its passphrase.
pub(crate) fn salt(random: [u8; SALT_RANDOM_BYTES]) -> [u8; SALT_BYTES] {
    let mut salt = [0; SALT_BYTES];
    let (start, rest) = salt.split_at_mut(SALT_RANDOM_BYTES);
    start.copy_from_slice(&random);
    rest.copy_from_slice(
        &blake3::derive_key(PLAIN_FORM, &random)[..SALT_BYTES - SALT_RANDOM_BYTES],
    );
    salt
}

/// Whether a file with this salt was sealed with the plain form of its passphrase.
pub(crate) fn has_plain_form(of: &[u8; SALT_BYTES]) -> bool {
    let random = of.first_chunk();
    random.is_some_and(|random| salt(*random) == *of)
}

/// Random bytes of the operating system.
pub(crate) fn random<const N: usize>() -> Result<[u8; N], VaultError> {
    let mut bytes = [0; N];
    SysRng
        .try_fill_bytes(&mut bytes)
        .map_err(|e| VaultError::Access(Box::new(e)))?;
    Ok(bytes)
}

/// What the passphrase gave for one salt and cost. It is wiped on drop.
pub(crate) struct PassphraseKey {
    pub(crate) cost: KdfCost,
    pub(crate) salt: [u8; SALT_BYTES],
    key: Zeroizing<[u8; 32]>,
}

impl PassphraseKey {
    /// Runs Argon2id: a good part of a second of one core, and the memory that `cost` names.
    pub(crate) fn derive(
        passphrase: &[u8],
        cost: KdfCost,
        salt: [u8; SALT_BYTES],
    ) -> Result<Self, VaultError> {
        let mut key = Zeroizing::new([0; 32]);
        let params = Params::new(cost.memory_kib, cost.passes, cost.lanes, Some(key.len()))
            .map_err(|e| VaultError::Corrupt(format!("its key derivation is impossible: {e}")))?;
        // The key follows from the last blocks, and `argon2` would free its own buffer unwiped.
        let mut memory =
            Zeroizing::new(vec![Block::new(); params.block_count()].into_boxed_slice());
        Argon2::new(Algorithm::Argon2id, Version::V0x13, params)
            .hash_password_into_with_memory(passphrase, &salt, key.as_mut(), &mut memory[..])
            .map_err(|e| VaultError::Access(e.to_string().into()))?;
        Ok(Self { cost, salt, key })
    }

    /// A key that was derived earlier with this cost and salt.
    pub(crate) fn known(cost: KdfCost, salt: [u8; SALT_BYTES], key: &[u8; 32]) -> Self {
        let key = Zeroizing::new(*key);
        Self { cost, salt, key }
    }

    pub(crate) fn expose(&self) -> &[u8; 32] {
        &self.key
    }

    /// Seals with XChaCha20-Poly1305. `nonce` must never have been used with this key.
    pub(crate) fn encrypt(&self, nonce: &[u8; NONCE_BYTES], aad: &[u8], msg: &[u8]) -> Vec<u8> {
        XChaCha20Poly1305::new(self.expose().into())
            .encrypt(&XNonce::from(*nonce), Payload { msg, aad })
            .expect("what lies in memory is far below the cipher's limit")
    }

    /// What was sealed; `None` if the key does not fit.
    pub(crate) fn decrypt(
        &self,
        nonce: &[u8; NONCE_BYTES],
        aad: &[u8],
        msg: &[u8],
    ) -> Option<Zeroizing<Vec<u8>>> {
        let opened = XChaCha20Poly1305::new(self.expose().into())
            .decrypt(&XNonce::from(*nonce), Payload { msg, aad });
        // There is one way to fail.
        opened.ok().map(Zeroizing::new)
    }
}
