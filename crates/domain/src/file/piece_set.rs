//! Which pieces of a file somebody has.

use super::FileId;

/// A set of pieces. Piece `i` is bit `i` mod 8, lowest first, of byte `i` / 8.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PieceSet {
    file: FileId,
    bitmap: Vec<u8>,
    len: u32,
}

impl PieceSet {
    /// No piece.
    pub fn empty(file: FileId) -> Self {
        Self::from_bitmap(file, &[])
    }

    /// Every piece.
    pub fn full(file: FileId) -> Self {
        Self::from_bitmap(file, &vec![u8::MAX; file.pieces().div_ceil(8) as usize])
    }

    /// Reads a bitmap of any length. Missing bits are 0, and bits beyond the last piece are ignored.
    pub fn from_bitmap(file: FileId, bitmap: &[u8]) -> Self {
        let bytes = file.pieces().div_ceil(8) as usize;
        let mut bitmap = bitmap[..bitmap.len().min(bytes)].to_vec();
        bitmap.resize(bytes, 0);
        bitmap[bytes - 1] &= u8::MAX >> (bytes as u32 * 8 - file.pieces());
        let len = bitmap.iter().map(|byte| byte.count_ones()).sum();
        Self { file, bitmap, len }
    }

    /// The bitmap.
    pub fn bitmap(&self) -> &[u8] {
        &self.bitmap
    }

    /// Whether it has this piece.
    pub fn contains(&self, index: u32) -> bool {
        let byte = self.bitmap.get(index as usize / 8);
        byte.is_some_and(|byte| byte & (1 << (index % 8)) != 0)
    }

    /// Adds a piece of the file. Returns whether it was missing.
    pub fn insert(&mut self, index: u32) -> bool {
        let is_new = index < self.file.pieces() && !self.contains(index);
        if is_new {
            self.bitmap[index as usize / 8] |= 1 << (index % 8);
            self.len += 1;
        }
        is_new
    }

    /// The number of its pieces.
    pub fn len(&self) -> u32 {
        self.len
    }

    /// Whether it has no piece.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Whether it has every piece.
    pub fn is_full(&self) -> bool {
        self.len == self.file.pieces()
    }

    /// The pieces that it lacks, in order.
    pub fn missing(&self) -> impl Iterator<Item = u32> {
        (0..self.file.pieces()).filter(|index| !self.contains(*index))
    }

    /// The bytes of its pieces together.
    pub fn bytes(&self) -> u64 {
        let last = self.file.pieces() - 1;
        let full_len = self.file.piece_len(0) as u64;
        let last_len = self.file.piece_len(last) as u64;
        if self.contains(last) {
            u64::from(self.len - 1) * full_len + last_len
        } else {
            u64::from(self.len) * full_len
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{file::FileHash, limits::PIECE_BYTES};

    #[test]
    fn a_set_has_only_pieces_of_its_file() {
        let file = FileId::new(FileHash([1; 32]), 9 * PIECE_BYTES as u64 + 7).expect("a file");
        let mut set = PieceSet::from_bitmap(file, &[0b101, 0b1111_1110, 0xff]);
        assert_eq!(set.bitmap(), [0b101, 0b10]);
        assert_eq!((set.len(), set.bytes()), (3, 2 * PIECE_BYTES as u64 + 7));
        assert_eq!(
            [set.insert(1), set.insert(1), set.insert(10)],
            [true, false, false]
        );
        assert_eq!(Vec::from_iter(set.missing()), [3, 4, 5, 6, 7, 8]);
        assert!(PieceSet::full(file).is_full() && PieceSet::empty(file).is_empty());
        assert_eq!(PieceSet::full(file).bytes(), file.size());
    }
}
