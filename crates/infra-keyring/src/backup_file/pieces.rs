//! The database and the files as they lie in a backup: pieces, each sealed by itself.
//!
//! Owns the nonces. They are those of the STREAM construction with a counter of 32 bits
//! (<https://eprint.iacr.org/2015/189>): the section and 18 zeros, since each key seals one backup, then
//! the number of the piece and whether it is the last. So no piece can be left out, moved or taken for
//! the last one.

use std::io::{self, Read, Write};

use chacha20poly1305::{AeadInOut as _, KeyInit as _, XChaCha20Poly1305, XNonce};
use zeroize::Zeroizing;

use super::{BackupError, Rest, Step};
use crate::kdf::{NONCE_BYTES, TAG_BYTES};

/// Bytes of a section in a piece.
const PIECE_BYTES: usize = 64 * 1024;

const SEALED_PIECE_BYTES: u64 = (PIECE_BYTES + TAG_BYTES) as u64;

/// A stream of a backup, with the first byte of its nonces.
#[derive(Clone, Copy)]
pub(super) enum Section {
    Database = 0,
    Files = 1,
}

/// Seals or opens one section.
pub(super) struct Pieces {
    cipher: XChaCha20Poly1305,
    section: Section,
    bytes: u64,
    number: u32,
}

/// How long a section is with its tags.
pub(super) fn sealed_bytes(bytes: u64) -> u64 {
    bytes.saturating_add(bytes.div_ceil(PIECE_BYTES as u64) * TAG_BYTES as u64)
}

impl Pieces {
    pub(super) fn new(key: &Zeroizing<[u8; 32]>, section: Section, bytes: u64) -> Self {
        Self {
            cipher: XChaCha20Poly1305::new((&**key).into()),
            section,
            bytes,
            number: 0,
        }
    }

    /// For a section that is not empty and has this length with its tags; `None` if none has.
    pub(super) fn of_sealed(
        key: &Zeroizing<[u8; 32]>,
        section: Section,
        sealed: u64,
    ) -> Option<Self> {
        let tags = sealed.div_ceil(SEALED_PIECE_BYTES) * TAG_BYTES as u64;
        let bytes = sealed.checked_sub(tags).filter(|bytes| *bytes > 0)?;
        (sealed_bytes(bytes) == sealed).then(|| Self::new(key, section, bytes))
    }

    pub(super) fn bytes(&self) -> u64 {
        self.bytes
    }

    pub(super) fn seal(
        mut self,
        from: &mut impl Read,
        out: &mut impl Write,
        step: Step<'_>,
    ) -> Result<(), BackupError> {
        let mut piece = Vec::with_capacity(PIECE_BYTES + TAG_BYTES);
        let mut done = 0;
        while done < self.bytes {
            let length = self.next_length(done);
            piece.resize(length, 0);
            from.read_exact(&mut piece)?;
            done += length as u64;
            let nonce = self.nonce(done == self.bytes)?;
            self.cipher
                .encrypt_in_place(&XNonce::from(nonce), b"", &mut piece)
                .expect("a piece is far below the cipher's limit, and a Vec grows");
            out.write_all(&piece)?;
            step(done)?;
        }
        Ok(())
    }

    pub(super) fn open(
        &mut self,
        from: &mut Rest<impl Read>,
        out: &mut impl Write,
        step: Step<'_>,
    ) -> Result<(), BackupError> {
        let mut piece = Vec::with_capacity(PIECE_BYTES + TAG_BYTES);
        let mut done = 0;
        while done < self.bytes {
            let length = self.next_length(done);
            piece.resize(length + TAG_BYTES, 0);
            from.read_exact(&mut piece)?;
            done += length as u64;
            let nonce = self.nonce(done == self.bytes)?;
            let opened = self
                .cipher
                .decrypt_in_place(&XNonce::from(nonce), b"", &mut piece);
            // There is one way to fail.
            opened.map_err(|_| BackupError::Damaged)?;
            out.write_all(&piece).map_err(BackupError::Output)?;
            step(done)?;
        }
        Ok(())
    }

    fn next_length(&self, done: u64) -> usize {
        let left = self.bytes - done;
        usize::try_from(left).map_or(PIECE_BYTES, |left| left.min(PIECE_BYTES))
    }

    /// The nonce of the next piece.
    fn nonce(&mut self, is_last: bool) -> io::Result<[u8; NONCE_BYTES]> {
        let mut nonce = [0; NONCE_BYTES];
        nonce[0] = self.section as u8;
        nonce[NONCE_BYTES - 5..NONCE_BYTES - 1].copy_from_slice(&self.number.to_be_bytes());
        nonce[NONCE_BYTES - 1] = u8::from(is_last);
        // After 256 TiB.
        let next = self.number.checked_add(1);
        self.number = next.ok_or(io::ErrorKind::FileTooLarge)?;
        Ok(nonce)
    }
}
