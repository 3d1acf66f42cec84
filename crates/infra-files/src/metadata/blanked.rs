//! Reading a file with some of its bytes overwritten. The file itself stays as it is.

use std::{
    io::{self, Read, Seek, SeekFrom},
    ops::Range,
};

/// Bytes to overwrite.
pub(super) struct Blank {
    pub range: Range<u64>,
    /// Is repeated until the range is full.
    pub filler: &'static [u8],
}

impl Blank {
    pub fn zeros(range: Range<u64>) -> Self {
        Self {
            range,
            filler: &[0],
        }
    }

    /// Turns a box into a box `free` of zeros.
    pub fn free_box(name_at: u64, body: Range<u64>) -> [Self; 2] {
        let name = Self {
            range: name_at..name_at + 4,
            filler: b"free",
        };
        [name, Self::zeros(body)]
    }
}

/// A source with its blanks applied.
pub(crate) struct Blanked<R> {
    source: R,
    position: u64,
    /// In order, and without overlaps.
    blanks: Vec<Blank>,
}

impl<R: Seek> Blanked<R> {
    /// Starts at the beginning. Of two blanks that overlap, only the earlier one counts.
    pub(super) fn new(mut source: R, mut blanks: Vec<Blank>) -> io::Result<Self> {
        source.rewind()?;
        blanks.retain(|blank| !blank.range.is_empty());
        blanks.sort_by_key(|blank| blank.range.start);
        blanks.dedup_by(|next, kept| next.range.start < kept.range.end);
        Ok(Self {
            source,
            position: 0,
            blanks,
        })
    }
}

impl<R: Read> Read for Blanked<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let len = self.source.read(buffer)?;
        let start = self.position;
        let end = self.position + len as u64;
        let first = self.blanks.partition_point(|it| it.range.end <= start);
        let blanks = self.blanks[first..].iter();
        for Blank { range, filler } in blanks.take_while(|it| it.range.start < end) {
            for at in range.start.max(start)..range.end.min(end) {
                buffer[(at - start) as usize] = filler[(at - range.start) as usize % filler.len()];
            }
        }
        self.position = end;
        Ok(len)
    }
}

impl<R: Seek> Seek for Blanked<R> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        self.position = self.source.seek(to)?;
        Ok(self.position)
    }
}
