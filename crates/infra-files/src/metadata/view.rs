//! Reading any part of a file, at offsets that the file itself names.

use std::io::{self, Read, Seek, SeekFrom};

/// A file, its blanked copy, or bytes in memory.
pub(super) trait Seekable: Read + Seek {}

impl<T: Read + Seek> Seekable for T {}

/// The first `size` bytes of a source.
pub(super) struct View<'a> {
    source: &'a mut dyn Seekable,
    pub size: u64,
}

impl<'a> View<'a> {
    pub fn new(source: &'a mut dyn Seekable, size: u64) -> Self {
        Self { source, size }
    }

    /// Returns fewer than `len` bytes at the end of the file, and none behind it.
    pub fn read(&mut self, at: u64, len: usize) -> io::Result<Vec<u8>> {
        let mut bytes = vec![0; self.size.saturating_sub(at).min(len as u64) as usize];
        if !bytes.is_empty() {
            self.source.seek(SeekFrom::Start(at))?;
            self.source.read_exact(&mut bytes)?;
        }
        Ok(bytes)
    }

    /// The length in front of the name of a box or of a PNG's chunk.
    pub fn length_before(&mut self, name_at: u64) -> io::Result<u64> {
        match name_at.checked_sub(4) {
            Some(at) => Ok(big_endian(&self.read(at, 4)?)),
            None => Ok(0),
        }
    }
}

/// Reads a big-endian number of up to eight bytes.
pub(super) fn big_endian(bytes: &[u8]) -> u64 {
    bytes
        .iter()
        .fold(0, |number, byte| (number << 8) | u64::from(*byte))
}
