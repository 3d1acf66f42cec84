//! The encrypted *parts* in which a file lies at a file server.
//!
//! Part i seals the file's outline, its pieces 8i to 8i + 7, and zeros up to a multiple of 16 KiB. The nonce is i, so a
//! key must never seal two different texts as one part: each key serves one file, and only pieces that match the
//! outline are sealed. Must never panic on any input.

use std::{fmt, ops::Range};

use chacha20poly1305::{KeyInit as _, XChaCha20Poly1305, XNonce, aead::Aead as _};
use zeroize::{Zeroize, ZeroizeOnDrop};

use crate::{
    file::{FileId, Outline, PieceValue},
    topic::secret_bytes,
};

/// The pieces in one part, which make 2 MiB.
const PART_PIECES: u32 = 8;

/// The size of a sealed part is a multiple of this.
const PADDED_BYTES: usize = 16 << 10;

/// The size of Poly1305's tag.
const MAC_BYTES: usize = 16;

secret_bytes! {
    /// The key of one file in one upload.
    PartKey
}

/// One part of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Part {
    file: FileId,
    index: u32,
}

impl Part {
    /// The parts of a file, in order.
    pub fn all_of(file: FileId) -> impl ExactSizeIterator<Item = Self> {
        (0..file.pieces().div_ceil(PART_PIECES)).map(move |index| Self { file, index })
    }

    /// Its file.
    pub fn file(&self) -> FileId {
        self.file
    }

    /// The indices of its pieces.
    pub fn pieces(&self) -> Range<u32> {
        let first = self.index * PART_PIECES;
        first..self.file.pieces().min(first + PART_PIECES)
    }

    /// Its size at a server.
    pub fn sealed_len(&self) -> usize {
        let pieces: usize = self.pieces().map(|it| self.file.piece_len(it)).sum();
        (self.outline_len() + pieces + MAC_BYTES).next_multiple_of(PADDED_BYTES)
    }

    /// Encrypts its pieces. Returns `None` unless they are the right ones.
    pub fn seal(&self, key: &PartKey, outline: &Outline, pieces: Vec<Vec<u8>>) -> Option<Vec<u8>> {
        if outline.file() != self.file || pieces.len() != self.pieces().len() {
            return None;
        }
        let mut text = Vec::with_capacity(self.sealed_len());
        text.extend_from_slice(outline.values().as_flattened());
        for (index, piece) in self.pieces().zip(pieces) {
            if !outline.is_piece(index, &piece) {
                return None;
            }
            text.extend_from_slice(&piece);
        }
        text.resize(self.sealed_len() - MAC_BYTES, 0);
        // It fails only for a text of many gigabytes.
        cipher(key).encrypt(&self.nonce(), text.as_slice()).ok()
    }

    /// Decrypts it, and checks the outline and each piece against the file's hash. Returns `None` if anything is wrong.
    pub fn open(&self, key: &PartKey, sealed: &[u8]) -> Option<(Outline, Vec<Vec<u8>>)> {
        if sealed.len() != self.sealed_len() {
            return None;
        }
        // The error says nothing more.
        let text = cipher(key).decrypt(&self.nonce(), sealed).ok()?;
        let (values, mut rest) = text.split_at_checked(self.outline_len())?;
        let outline = Outline::verify(self.file, values.as_chunks().0.to_vec())?;
        let mut pieces = Vec::new();
        for index in self.pieces() {
            let piece = rest.split_off(..self.file.piece_len(index))?;
            pieces.push(outline.is_piece(index, piece).then(|| piece.to_vec())?);
        }
        Some((outline, pieces))
    }

    /// A file of one piece has no values in its outline.
    fn outline_len(&self) -> usize {
        match self.file.pieces() {
            1 => 0,
            pieces => pieces as usize * size_of::<PieceValue>(),
        }
    }

    fn nonce(&self) -> XNonce {
        let mut nonce = [0; 24];
        nonce[20..].copy_from_slice(&self.index.to_be_bytes());
        nonce.into()
    }
}

fn cipher(key: &PartKey) -> XChaCha20Poly1305 {
    XChaCha20Poly1305::new(key.expose().into())
}

#[cfg(test)]
mod tests {
    use proptest::{collection::vec, prelude::*};

    use super::*;
    use crate::{file::Digest, limits::PIECE_BYTES};

    fn key(byte: u8) -> PartKey {
        PartKey::from_bytes([byte; 32])
    }

    fn outline_of(bytes: &[u8]) -> Outline {
        Digest::of(bytes).expect("a file").outline
    }

    fn only_part(outline: &Outline) -> Part {
        Part::all_of(outline.file()).next().expect("a part")
    }

    #[test]
    fn a_part_opens_only_under_its_key_and_at_its_place() {
        let bytes = Vec::from_iter((0..8 * PIECE_BYTES + 5).map(|at| (at / 999) as u8));
        let outline = outline_of(&bytes);
        let parts = Vec::from_iter(Part::all_of(outline.file()));
        let lens = Vec::from_iter(parts.iter().map(Part::sealed_len));
        assert_eq!(lens, [(2 << 20) + PADDED_BYTES, PADDED_BYTES]);
        let pieces = vec![bytes[8 * PIECE_BYTES..].to_vec()];
        let sealed = parts[1].seal(&key(1), &outline, pieces.clone());
        let sealed = sealed.expect("the right pieces");
        assert_eq!(parts[1].open(&key(1), &sealed), Some((outline, pieces)));
        assert_eq!(parts[1].open(&key(2), &sealed), None);
        assert_eq!(parts[0].open(&key(1), &sealed), None);
    }

    #[test]
    fn a_damaged_piece_is_never_sealed() {
        let outline = outline_of(b"words");
        for pieces in [vec![b"wordz".to_vec()], Vec::new()] {
            assert_eq!(only_part(&outline).seal(&key(1), &outline, pieces), None);
        }
    }

    proptest! {
        /// The author has the key, and can seal anything.
        #[test]
        fn parser_opens_only_the_files_own_bytes(mut text in vec(0..2u8, 1..4), len in 0..3usize) {
            let outline = outline_of(&[1, 1]);
            let part = only_part(&outline);
            let is_right = text.starts_with(&[1, 1]) && len == 2;
            text.resize([0, 100, PADDED_BYTES - MAC_BYTES][len], 0);
            let sealed = cipher(&key(1)).encrypt(&part.nonce(), text.as_slice()).expect("sealed");
            prop_assert_eq!(part.open(&key(1), &sealed), is_right.then(|| (outline, vec![vec![1, 1]])));
        }
    }
}
