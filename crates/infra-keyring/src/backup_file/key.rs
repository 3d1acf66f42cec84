//! The key of automatic backups, and the files that it seals one by one.
//!
//! A sealed file is 32 random bytes, then pieces. Their key derives from the backup's key, those bytes and
//! the file's id, so no two files share a key, and none opens under the name of another.

use std::io::{Read, Write};

use kukuri_domain::FileId;
use kukuri_ports::{BackupKey, KeyParams, SecretBytes, VaultError};
use zeroize::Zeroizing;

use super::{
    BackupError, Rest, Step,
    pieces::{Pieces, Section, sealed_bytes},
};
use crate::{
    kdf::{KdfCost, PassphraseKey, SALT_BYTES, random, salt},
    passphrase::Passphrase,
};

/// Contexts for BLAKE3 `derive_key`.
const NAME_KEY: &str = "kukuri v1 backup file name";
const FILE_KEY: &str = "kukuri v1 backup file key";

const SEED_BYTES: usize = 32;

/// Hexadecimal digits of a name: 128 bits.
const NAME_DIGITS: usize = 32;

/// A new salt, with this cost.
///
/// # Errors
/// If the system gives no random bytes.
pub fn new_key_params(cost: KdfCost) -> Result<KeyParams, VaultError> {
    Ok(params_of(cost, salt(random()?)))
}

/// Runs Argon2id. Blocks.
///
/// # Errors
/// If `params` name an impossible cost.
pub fn derive_backup_key(
    passphrase: &Passphrase,
    params: KeyParams,
) -> Result<BackupKey, VaultError> {
    let (cost, salt) = cost_and_salt(params);
    if !cost.is_sane() {
        let cause = "the cost of the key derivation is impossible";
        return Err(VaultError::Corrupt(cause.to_owned()));
    }
    let key = PassphraseKey::derive(passphrase.expose(), cost, salt)?;
    Ok(to_backup_key(&key))
}

/// The name of a sealed file, which tells nothing without the key.
pub fn sealed_file_name(key: &BackupKey, file: FileId) -> String {
    let name_key = Zeroizing::new(blake3::derive_key(NAME_KEY, key.secret.expose()));
    blake3::keyed_hash(&name_key, &id_bytes(file)).to_hex()[..NAME_DIGITS].to_owned()
}

/// The length of the sealed file for a stream of `bytes`.
pub fn sealed_file_bytes(bytes: u64) -> u64 {
    SEED_BYTES as u64 + sealed_bytes(bytes)
}

/// Seals a stream that has exactly `bytes`, and at least one.
///
/// # Errors
/// [`BackupError::Access`]; what was written then is worthless.
pub fn seal_file(
    out: &mut impl Write,
    key: &BackupKey,
    file: FileId,
    (from, bytes): (&mut impl Read, u64),
    step: Step<'_>,
) -> Result<(), BackupError> {
    let seed: [u8; SEED_BYTES] = random()?;
    out.write_all(&seed)?;
    Pieces::new(&file_key(key, &seed, file), Section::Files, bytes).seal(from, out, step)
}

/// Opens a sealed file of `sealed_bytes`. Each piece was checked before it goes out, but only `Ok` says
/// that all of them came.
///
/// # Errors
/// [`BackupError::Damaged`], [`BackupError::CutShort`], [`BackupError::Access`],
/// [`BackupError::Output`].
pub fn open_file(
    (from, sealed_bytes): (impl Read, u64),
    key: &BackupKey,
    file: FileId,
    out: &mut impl Write,
    step: Step<'_>,
) -> Result<(), BackupError> {
    let mut rest = Rest {
        reader: from.take(sealed_bytes),
        file_bytes: sealed_bytes,
    };
    let mut seed = [0; SEED_BYTES];
    rest.read_exact(&mut seed)?;
    let key = file_key(key, &seed, file);
    let pieces = Pieces::of_sealed(&key, Section::Files, sealed_bytes - SEED_BYTES as u64);
    let mut pieces = pieces.ok_or(BackupError::Damaged)?;
    pieces.open(&mut rest, out, step)
}

pub(super) fn to_backup_key(key: &PassphraseKey) -> BackupKey {
    BackupKey {
        params: params_of(key.cost, key.salt),
        secret: SecretBytes::new(*key.expose()),
    }
}

pub(super) fn from_backup_key(key: &BackupKey) -> PassphraseKey {
    let (cost, salt) = cost_and_salt(key.params);
    PassphraseKey::known(cost, salt, key.secret.expose())
}

pub(super) fn params_of(cost: KdfCost, salt: [u8; SALT_BYTES]) -> KeyParams {
    KeyParams {
        memory_kib: cost.memory_kib,
        passes: cost.passes,
        lanes: cost.lanes,
        salt,
    }
}

fn cost_and_salt(params: KeyParams) -> (KdfCost, [u8; SALT_BYTES]) {
    let cost = KdfCost {
        memory_kib: params.memory_kib,
        passes: params.passes,
        lanes: params.lanes,
    };
    (cost, params.salt)
}

fn file_key(key: &BackupKey, seed: &[u8; SEED_BYTES], file: FileId) -> Zeroizing<[u8; 32]> {
    let material =
        Zeroizing::new([&key.secret.expose()[..], &seed[..], &id_bytes(file)[..]].concat());
    Zeroizing::new(blake3::derive_key(FILE_KEY, &material))
}

fn id_bytes(file: FileId) -> Vec<u8> {
    [&file.hash().0[..], &file.size().to_be_bytes()].concat()
}

#[cfg(test)]
mod tests {
    use kukuri_domain::file::FileHash;
    use proptest::prelude::*;

    use super::*;

    fn key(byte: u8) -> BackupKey {
        BackupKey {
            params: params_of(KdfCost::WORTHLESS, [0; SALT_BYTES]),
            secret: SecretBytes::new([byte; 32]),
        }
    }

    fn file(byte: u8) -> FileId {
        FileId::new(FileHash([byte; 32]), 3).expect("a size")
    }

    fn sealed(plain: &[u8]) -> Vec<u8> {
        let mut out = Vec::new();
        let mut from = plain;
        let from = (&mut from, plain.len() as u64);
        seal_file(&mut out, &key(1), file(1), from, &mut |_| Ok(())).expect("sealed");
        out
    }

    fn opened(sealed: &[u8], key: &BackupKey, file: FileId) -> Option<Vec<u8>> {
        let mut out = Vec::new();
        let from = (sealed, sealed.len() as u64);
        open_file(from, key, file, &mut out, &mut |_| Ok(())).ok()?;
        Some(out)
    }

    #[test]
    fn a_file_opens_only_whole_and_under_its_key_and_id() {
        let plain = vec![7; 70_000];
        let bytes = sealed(&plain);
        assert_ne!(bytes[SEED_BYTES..], sealed(&plain)[SEED_BYTES..]);
        assert_eq!(opened(&bytes, &key(1), file(1)), Some(plain));
        assert_eq!(opened(&bytes, &key(2), file(1)), None);
        assert_eq!(opened(&bytes, &key(1), file(2)), None);
        let first_piece = &bytes[..SEED_BYTES + 65_536 + 16];
        assert_eq!(opened(first_piece, &key(1), file(1)), None);
    }

    #[test]
    fn a_name_depends_on_the_key_and_the_file() {
        let name = sealed_file_name(&key(1), file(1));
        assert_eq!(name.len(), NAME_DIGITS);
        assert_ne!(name, sealed_file_name(&key(2), file(1)));
        assert_ne!(name, sealed_file_name(&key(1), file(2)));
    }

    proptest! {
        #[test]
        fn parser_of_sealed_files_refuses_other_bytes(
            bytes in prop::collection::vec(any::<u8>(), 0..100),
        ) {
            prop_assert_eq!(opened(&bytes, &key(1), file(1)), None);
        }
    }
}
