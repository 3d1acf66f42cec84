//! The outline of a file: the values of its pieces in BLAKE3's own tree.
//!
//! The outline is checked against the file's hash once. From then on each piece can be checked by itself,
//! whoever sends it. Must never hand out an [`Outline`] that does not belong to its file.

use std::sync::Arc;

use blake3::hazmat::{HasherExt as _, Mode, merge_subtrees_non_root, merge_subtrees_root};
use sha2::{Digest as _, Sha256};

use super::{FileHash, FileId, Sha256Hash};
use crate::limits::PIECE_BYTES;

/// The chaining value of a piece.
pub type PieceValue = [u8; 32];

/// The checked values of a file's pieces. Cheap to clone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Outline {
    file: FileId,
    values: Arc<[PieceValue]>,
}

impl Outline {
    /// Checks the values against the file's hash. A file of one piece has no values.
    pub fn verify(file: FileId, values: Vec<PieceValue>) -> Option<Self> {
        let is_genuine = match file.pieces() {
            1 => values.is_empty(),
            pieces => values.len() == pieces as usize && root(&values) == file.hash(),
        };
        is_genuine.then(|| Self {
            file,
            values: values.into(),
        })
    }

    /// The file.
    pub fn file(&self) -> FileId {
        self.file
    }

    /// The values, in the order of the pieces.
    pub fn values(&self) -> &[PieceValue] {
        &self.values
    }

    /// Whether `bytes` are the piece with this index.
    pub fn is_piece(&self, index: u32, bytes: &[u8]) -> bool {
        if bytes.is_empty() || bytes.len() != self.file.piece_len(index) {
            return false;
        }
        match self.values.get(index as usize) {
            Some(value) => *value == piece_value(index as usize, bytes),
            None => FileHash(blake3::hash(bytes).into()) == self.file.hash(),
        }
    }
}

/// What reading a file once tells of it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Digest {
    /// The outline, with the file's id.
    pub outline: Outline,
    /// The other hash.
    pub sha256: Sha256Hash,
}

impl Digest {
    /// The digest of bytes in memory; `None` if there are none or too many.
    pub fn of(bytes: &[u8]) -> Option<Self> {
        let mut hasher = FileHasher::default();
        hasher.update(bytes);
        hasher.finish()
    }
}

/// Computes both hashes and the outline in one pass.
#[derive(Debug, Default)]
pub struct FileHasher {
    values: Vec<PieceValue>,
    piece: blake3::Hasher,
    sha256: Sha256,
    size: u64,
}

impl FileHasher {
    /// Adds the next bytes.
    pub fn update(&mut self, mut bytes: &[u8]) {
        self.sha256.update(bytes);
        while !bytes.is_empty() {
            let filled = (self.size % PIECE_BYTES as u64) as usize;
            // A full piece is closed only now: if it is the only one, it is the root.
            if filled == 0 && self.size > 0 {
                self.values.push(self.piece.finalize_non_root());
                self.piece = blake3::Hasher::new();
                self.piece.set_input_offset(self.size);
            }
            let (head, rest) = bytes.split_at(bytes.len().min(PIECE_BYTES - filled));
            self.piece.update(head);
            self.size += head.len() as u64;
            bytes = rest;
        }
    }

    /// Returns `None` if there were no bytes, or more than a file may have.
    pub fn finish(mut self) -> Option<Digest> {
        let hash = if self.values.is_empty() {
            FileHash(self.piece.finalize().into())
        } else {
            self.values.push(self.piece.finalize_non_root());
            root(&self.values)
        };
        Some(Digest {
            outline: Outline {
                file: FileId::new(hash, self.size)?,
                values: self.values.into(),
            },
            sha256: Sha256Hash(self.sha256.finalize().into()),
        })
    }
}

fn piece_value(index: usize, bytes: &[u8]) -> PieceValue {
    let mut hasher = blake3::Hasher::new();
    hasher.set_input_offset(index as u64 * PIECE_BYTES as u64);
    hasher.update(bytes).finalize_non_root()
}

/// The hash of a file of at least two pieces.
fn root(values: &[PieceValue]) -> FileHash {
    let (left, right) = halves(values);
    FileHash(merge_subtrees_root(&subtree(left), &subtree(right), Mode::Hash).into())
}

fn subtree(values: &[PieceValue]) -> PieceValue {
    if let [value] = values {
        return *value;
    }
    let (left, right) = halves(values);
    merge_subtrees_non_root(&subtree(left), &subtree(right), Mode::Hash)
}

/// Splits as BLAKE3 does: the left part is the greatest power of two that is less than their number.
fn halves(values: &[PieceValue]) -> (&[PieceValue], &[PieceValue]) {
    values.split_at(values.len().next_power_of_two() / 2)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn bytes(len: usize) -> Vec<u8> {
        let period: Vec<u8> = (0..251).collect();
        let mut bytes = period.repeat(len.div_ceil(251));
        bytes.truncate(len);
        bytes
    }

    fn outline(bytes: &[u8]) -> Outline {
        Digest::of(bytes).expect("a file").outline
    }

    fn check(bytes: &[u8]) {
        let outline = outline(bytes);
        let file = outline.file();
        assert_eq!(
            file.hash().0,
            *blake3::hash(bytes).as_bytes(),
            "{}",
            bytes.len()
        );
        assert_eq!(
            Outline::verify(file, outline.values().to_vec()).as_ref(),
            Some(&outline)
        );
        for (index, piece) in (0..).zip(bytes.chunks(PIECE_BYTES)) {
            assert!(outline.is_piece(index, piece), "{index} of {}", bytes.len());
        }
    }

    #[test]
    fn the_test_vector_holds() {
        let Digest { outline, sha256 } = Digest::of(&bytes(600_000)).expect("a file");
        assert_eq!(
            Vec::from_iter(outline.values().iter().map(hex::encode)),
            [
                "69febc864103726f98eba5f7437ed4da193c9d6cb02d46036729c1ea9dc3ffad",
                "fbdad66a00633e69d549ba33eea2a863640581ce5e5f58b15125cc71f674a33c",
                "299b8218a2413dcf13b05179e60b11b4685ce1c3c36cfb609b04a52141653c79",
            ]
        );
        assert_eq!(
            outline.file().to_string(),
            "5a87d7360a75bf0ee79f9ba8c5c4904ad4f60d8579da8d150979400a618c7e93-600000"
        );
        assert_eq!(
            sha256.to_string(),
            "3eec6f2df36b88a1a97c03224253e9d0c59f2696ff7b145203a5d43c736bc7e0"
        );
    }

    #[test]
    #[ignore = "slow: cargo xtask test slow"]
    fn slow_every_length_has_the_hash_of_blake3() {
        let all = bytes(33 * PIECE_BYTES + 1);
        let small = (1..3 * PIECE_BYTES + 2_048).step_by(1_023);
        let edges = (1..=33).flat_map(|n| n * PIECE_BYTES - 1..=n * PIECE_BYTES + 1);
        small.chain(edges).for_each(|len| check(&all[..len]));
        assert_eq!(Digest::of(&[]), None);
    }

    #[test]
    fn every_change_is_found() {
        let all = bytes(3 * PIECE_BYTES + 5);
        let outline = outline(&all);
        let file = outline.file();
        let pieces = Vec::from_iter(all.chunks(PIECE_BYTES));
        let mut flipped = pieces[1].to_vec();
        flipped[77] ^= 1;
        assert!(!outline.is_piece(1, &flipped));
        assert!(
            !outline.is_piece(2, pieces[1]),
            "a piece in another's place"
        );
        assert!(!outline.is_piece(4, pieces[3]) && !outline.is_piece(4, &[]));

        let mut swapped = outline.values().to_vec();
        swapped.swap(0, 1);
        assert_eq!(Outline::verify(file, swapped), None);
        assert_eq!(Outline::verify(file, Vec::new()), None);

        let sized = |size| FileId::new(file.hash(), size).expect("a size");
        let values = || outline.values().to_vec();
        assert_eq!(
            Outline::verify(sized(file.size() + PIECE_BYTES as u64), values()),
            None
        );
        let longer = Outline::verify(sized(file.size() + 1), values()).expect("as many pieces");
        assert!(!longer.is_piece(3, pieces[3]));
        assert!(!longer.is_piece(3, &[pieces[3], &[0]].concat()));
    }

    proptest! {
        #[test]
        fn the_digest_does_not_depend_on_how_bytes_arrive(
            len in 1..6 * PIECE_BYTES,
            step in 4_000..2 * PIECE_BYTES,
        ) {
            let all = bytes(len);
            let mut hasher = FileHasher::default();
            all.chunks(step).for_each(|chunk| hasher.update(chunk));
            let file = hasher.finish().expect("a file").outline.file();
            prop_assert_eq!(file.hash().0, *blake3::hash(&all).as_bytes());
        }
    }
}
