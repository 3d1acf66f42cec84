//! A profile in one sealed file: its secrets, and its database and its files as streams.
//!
//! Owns the layout and the sealing. A passphrase seals the secrets, and a key among them seals the
//! streams piece by piece, so that a profile of any size takes little memory. Must never give out a
//! piece that was not checked, and never hold the root secret of a profile: who opens the file is
//! another device. Layout, all integers big-endian:
//!
//! | offset | bytes | content |
//! |---|---|---|
//! | 0 | 8 | magic `kukbakup` |
//! | 8 | 1 | version: 1 without files, 2 with files |
//! | 9 | 4 | Argon2id memory in KiB |
//! | 13 | 4 | Argon2id passes |
//! | 17 | 4 | Argon2id lanes |
//! | 21 | 16 | salt, as in a vault |
//! | 37 | 24 | XChaCha20-Poly1305 nonce of the secrets |
//! | 61 | 8 | length of the whole file |
//! | 69 | 4 | n, length of the sealed secrets |
//! | 73 | 16 | start of the BLAKE3 hash of the sealed secrets |
//! | 89 | 16 | start of the BLAKE3 hash of all bytes before |
//! | 105 | n | sealed secrets and their tag; associated data: bytes 0 to 73 |
//! | 105 + n | | the database in pieces of 65,536 bytes, the last one shorter, each with its tag |
//! | | | version 2: the files, in such pieces |
//!
//! The hashes protect against accidents, not against people: they tell a damaged file from a wrong
//! passphrase. The length tells a file that was cut short from both.

mod contents;
mod key;
mod pieces;

use std::io::{self, Read, Write};

use kukuri_ports::{BackupContents, BackupKey, KeyParams, VaultError};
use thiserror::Error;

use crate::{
    kdf::{KdfCost, NONCE_BYTES, PassphraseKey, SALT_BYTES, TAG_BYTES, random},
    passphrase::{Passphrase, PassphraseSource},
};
use key::{from_backup_key, params_of, to_backup_key};
use pieces::{Pieces, Section, sealed_bytes};

pub use key::{
    derive_backup_key, new_key_params, open_file, seal_file, sealed_file_bytes, sealed_file_name,
};

const MAGIC: [u8; 8] = *b"kukbakup";
/// The newest version. Only a backup with files needs it.
const VERSION: u8 = 2;
const VERSION_WITHOUT_FILES: u8 = 1;
const HASH_BYTES: usize = 16;

/// The part of the header that the sealing of the secrets covers.
const BOUND_BYTES: usize = 8 + 1 + 3 * 4 + SALT_BYTES + NONCE_BYTES + 8 + 4;
const HEADER_BYTES: usize = BOUND_BYTES + 2 * HASH_BYTES;

/// More than the secrets of 10,000 private topics.
const SECRETS_BYTES_MAX: u32 = 16 * 1024 * 1024;

/// Why a backup was not written or read.
#[derive(Debug, Error)]
pub enum BackupError {
    /// The file begins like another one.
    #[error("it is not a backup made by kukuri")]
    NotABackup,
    /// A newer program made it.
    #[error("a newer version of kukuri made it (format {0}; this version knows {VERSION})")]
    Newer(u8),
    /// The end is missing.
    #[error("it ends too early, after {found} bytes")]
    CutShort {
        /// How many bytes there are.
        found: u64,
    },
    /// The bytes are not those that were written.
    #[error("its bytes have changed since it was written")]
    Damaged,
    /// The passphrase is wrong, or there is none.
    #[error(transparent)]
    Passphrase(#[from] VaultError),
    /// A file cannot be read or written.
    #[error("{0}")]
    Access(#[from] io::Error),
    /// What comes out of the backup cannot be written.
    #[error("{0}")]
    Output(io::Error),
}

/// Called with the number of bytes of the database and the files that are done. An error ends the work.
pub type Step<'a> = &'a mut dyn FnMut(u64) -> io::Result<()>;

/// Writes a backup and returns its length. `database` has exactly `database_bytes`, and at least one.
/// `files` has exactly `files_bytes`; with none, the backup has the first version.
///
/// # Errors
/// [`BackupError::Access`]; what was written then is worthless.
pub fn write_backup(
    out: &mut impl Write,
    (passphrase, cost): (&Passphrase, KdfCost),
    contents: &BackupContents,
    database: (&mut impl Read, u64),
    files: (&mut impl Read, u64),
    step: Step<'_>,
) -> Result<u64, BackupError> {
    let key = derive_backup_key(passphrase, new_key_params(cost)?)?;
    write_backup_with_key(out, &key, contents, database, files, step)
}

/// [`write_backup`] with a key that was derived earlier. The nonce and the key of the data are new.
///
/// # Errors
/// Those of [`write_backup`].
pub fn write_backup_with_key(
    out: &mut impl Write,
    key: &BackupKey,
    contents: &BackupContents,
    (database, database_bytes): (&mut impl Read, u64),
    (files, files_bytes): (&mut impl Read, u64),
    step: Step<'_>,
) -> Result<u64, BackupError> {
    let key = from_backup_key(key);
    let nonce = random()?;
    let data_key = random()?.into();
    let (version, stated_bytes) = match files_bytes {
        0 => (VERSION_WITHOUT_FILES, None),
        _ => (VERSION, Some(files_bytes)),
    };
    let secrets = contents::encode(contents, &data_key, stated_bytes);
    let rest_bytes = sealed_bytes(database_bytes) + sealed_bytes(files_bytes);
    let head = head(version, &key, nonce, &secrets, rest_bytes);
    out.write_all(&head)?;
    Pieces::new(&data_key, Section::Database, database_bytes).seal(database, out, step)?;
    let step = &mut |done| step(database_bytes + done);
    Pieces::new(&data_key, Section::Files, files_bytes).seal(files, out, step)?;
    Ok(head.len() as u64 + rest_bytes)
}

/// Everything before the database.
fn head(
    version: u8,
    key: &PassphraseKey,
    nonce: [u8; NONCE_BYTES],
    secrets: &[u8],
    rest_bytes: u64,
) -> Vec<u8> {
    let secrets_bytes = secrets.len() + TAG_BYTES;
    let whole = (HEADER_BYTES + secrets_bytes) as u64 + rest_bytes;
    let mut head = Vec::with_capacity(HEADER_BYTES + secrets_bytes);
    head.extend_from_slice(&MAGIC);
    head.push(version);
    for number in [key.cost.memory_kib, key.cost.passes, key.cost.lanes] {
        head.extend_from_slice(&number.to_be_bytes());
    }
    head.extend_from_slice(&key.salt);
    head.extend_from_slice(&nonce);
    head.extend_from_slice(&whole.to_be_bytes());
    // More secrets than fit into 4 GiB are in no profile.
    head.extend_from_slice(&(secrets_bytes as u32).to_be_bytes());
    let sealed = key.encrypt(&nonce, &head, secrets);
    head.extend_from_slice(&hash(&sealed));
    head.extend_from_slice(&hash(&head));
    head.extend_from_slice(&sealed);
    head
}

/// A backup whose outside is in order.
#[derive(Debug)]
pub struct SealedBackup<R> {
    cost: KdfCost,
    salt: [u8; SALT_BYTES],
    nonce: [u8; NONCE_BYTES],
    bound: [u8; BOUND_BYTES],
    secrets: Vec<u8>,
    /// Of the database and the files with their tags.
    sealed_bytes: u64,
    rest: Rest<R>,
}

/// The part of a backup that has not been read yet.
#[derive(Debug)]
struct Rest<R> {
    reader: io::Take<R>,
    /// Length of the whole backup, according to its header.
    file_bytes: u64,
}

impl<R: Read> Rest<R> {
    fn read_exact(&mut self, buffer: &mut [u8]) -> Result<(), BackupError> {
        let read = self.reader.read_exact(buffer);
        read.map_err(|error| match error.kind() {
            io::ErrorKind::UnexpectedEof => BackupError::CutShort {
                found: self.file_bytes - self.reader.limit(),
            },
            _ => BackupError::Access(error),
        })
    }
}

impl<R: Read> SealedBackup<R> {
    /// Reads the header and the sealed secrets; asks for no passphrase. `file_bytes` is the length
    /// of a file, or `None` for a stream, whose early end shows only when it is reached.
    ///
    /// # Errors
    /// [`BackupError`], but not for a wrong passphrase.
    pub fn read(mut from: R, file_bytes: Option<u64>) -> Result<Self, BackupError> {
        let mut header = Vec::with_capacity(HEADER_BYTES);
        from.by_ref()
            .take(HEADER_BYTES as u64)
            .read_to_end(&mut header)?;
        let start = header.len().min(MAGIC.len());
        if start == 0 || header[..start] != MAGIC[..start] {
            return Err(BackupError::NotABackup);
        }
        if let Some(version) = header.get(MAGIC.len()).filter(|found| **found > VERSION) {
            return Err(BackupError::Newer(*version));
        }
        let found = header.len() as u64;
        let Some((header, [])) = header.split_first_chunk::<HEADER_BYTES>() else {
            return Err(BackupError::CutShort { found });
        };
        let (covered, sum) = header.split_at(HEADER_BYTES - HASH_BYTES);
        if hash(covered) != sum {
            return Err(BackupError::Damaged);
        }
        let (bound, secrets_sum) = covered.split_first_chunk().ok_or(BackupError::Damaged)?;
        let mut fields = &bound[MAGIC.len() + 1..];
        let cost = KdfCost {
            memory_kib: u32::from_be_bytes(take(&mut fields)?),
            passes: u32::from_be_bytes(take(&mut fields)?),
            lanes: u32::from_be_bytes(take(&mut fields)?),
        };
        let salt = take(&mut fields)?;
        let nonce = take(&mut fields)?;
        let whole = u64::from_be_bytes(take(&mut fields)?);
        let secrets_bytes = u32::from_be_bytes(take(&mut fields)?);
        let before = HEADER_BYTES as u64 + u64::from(secrets_bytes);
        let sealed_bytes = whole.checked_sub(before).ok_or(BackupError::Damaged)?;
        let found = file_bytes.unwrap_or(whole);
        if !cost.is_sane() || secrets_bytes > SECRETS_BYTES_MAX || found > whole {
            return Err(BackupError::Damaged);
        }
        if found < whole {
            return Err(BackupError::CutShort { found });
        }
        let mut secrets = vec![0; secrets_bytes as usize];
        let mut rest = Rest {
            reader: from.take(whole - HEADER_BYTES as u64),
            file_bytes: whole,
        };
        rest.read_exact(&mut secrets)?;
        if hash(&secrets) != secrets_sum {
            return Err(BackupError::Damaged);
        }
        Ok(Self {
            cost,
            salt,
            nonce,
            bound: *bound,
            secrets,
            sealed_bytes,
            rest,
        })
    }

    /// Length of the whole backup.
    pub fn file_bytes(&self) -> u64 {
        self.rest.file_bytes
    }

    /// How its key derives from the passphrase.
    pub fn key_params(&self) -> KeyParams {
        params_of(self.cost, self.salt)
    }

    /// Whether it holds any file.
    pub fn has_files(&self) -> bool {
        self.bound[MAGIC.len()] != VERSION_WITHOUT_FILES
    }

    /// Opens the secrets; a person is asked for the passphrase as often as is worth it.
    ///
    /// # Errors
    /// [`BackupError::Passphrase`].
    pub fn unlock(self, source: &PassphraseSource) -> Result<OpenBackup<R>, BackupError> {
        let (key, secrets) = source.unlock(|passphrase| {
            let key = PassphraseKey::derive(passphrase.expose(), self.cost, self.salt)?;
            let opened = key.decrypt(&self.nonce, &self.bound, &self.secrets);
            Ok((key, opened.ok_or(VaultError::WrongPassphrase)?))
        })?;
        self.opened(to_backup_key(&key), &secrets)
    }

    /// Opens the secrets with a key that was derived earlier.
    ///
    /// # Errors
    /// [`BackupError::Passphrase`] if it is another one.
    pub fn unlock_with_key(self, key: &BackupKey) -> Result<OpenBackup<R>, BackupError> {
        let secrets = from_backup_key(key).decrypt(&self.nonce, &self.bound, &self.secrets);
        let secrets = secrets.ok_or(VaultError::WrongPassphrase)?;
        self.opened(key.clone(), &secrets)
    }

    fn opened(self, key: BackupKey, secrets: &[u8]) -> Result<OpenBackup<R>, BackupError> {
        let decoded = contents::decode(secrets, self.has_files());
        let (contents, data_key, files_bytes) = decoded.ok_or(BackupError::Damaged)?;
        let database = self.sealed_bytes.checked_sub(sealed_bytes(files_bytes));
        let database =
            database.and_then(|sealed| Pieces::of_sealed(&data_key, Section::Database, sealed));
        Ok(OpenBackup {
            contents,
            key,
            database: database.ok_or(BackupError::Damaged)?,
            files: Pieces::new(&data_key, Section::Files, files_bytes),
            rest: self.rest,
        })
    }
}

/// A backup whose passphrase was right.
pub struct OpenBackup<R> {
    /// The secrets.
    pub contents: BackupContents,
    /// What the passphrase gave. It opens the files beside an automatic backup.
    pub key: BackupKey,
    database: Pieces,
    files: Pieces,
    rest: Rest<R>,
}

impl<R: Read> OpenBackup<R> {
    /// Length of the whole backup.
    pub fn file_bytes(&self) -> u64 {
        self.rest.file_bytes
    }

    /// How large the database and the files are together.
    pub fn data_bytes(&self) -> u64 {
        self.database.bytes() + self.files.bytes()
    }

    /// Writes only the database.
    ///
    /// # Errors
    /// Those of [`copy_data`](Self::copy_data).
    pub fn copy_database(
        mut self,
        out: &mut impl Write,
        step: Step<'_>,
    ) -> Result<(), BackupError> {
        self.database.open(&mut self.rest, out, step)
    }

    /// Writes the database, and then the files. Each piece was checked before it goes out, but only `Ok`
    /// says that all of them came.
    ///
    /// # Errors
    /// [`BackupError::Damaged`], [`BackupError::CutShort`], [`BackupError::Access`],
    /// [`BackupError::Output`].
    pub fn copy_data(
        mut self,
        database: &mut impl Write,
        files: &mut impl Write,
        step: Step<'_>,
    ) -> Result<(), BackupError> {
        self.database.open(&mut self.rest, database, step)?;
        let before = self.database.bytes();
        let step = &mut |done| step(before + done);
        self.files.open(&mut self.rest, files, step)
    }
}

fn take<const N: usize>(fields: &mut &[u8]) -> Result<[u8; N], BackupError> {
    let (field, rest) = fields.split_first_chunk().ok_or(BackupError::Damaged)?;
    *fields = rest;
    Ok(*field)
}

fn hash(bytes: &[u8]) -> [u8; HASH_BYTES] {
    let mut sum = [0; HASH_BYTES];
    sum.copy_from_slice(&blake3::hash(bytes).as_bytes()[..HASH_BYTES]);
    sum
}

#[cfg(test)]
mod tests;
