//! The GPS directory of EXIF data, of a TIFF and of the raw formats that build on it.
//!
//! Follows offsets in the file, since a directory may lie behind all pixels.

use std::{io, ops::Range};

use super::{
    blanked::Blank,
    view::{View, big_endian},
};

/// The tag that points to the GPS directory.
const GPS_POINTER: u64 = 0x8825;

/// The tags of latitude and longitude.
const COORDINATES: [u64; 2] = [2, 4];

/// The types of fractions, unsigned and signed.
const RATIONALS: [u64; 2] = [5, 10];

/// The type of text, which some programs write in place of fractions.
const ASCII: u64 = 2;

/// Pages of a TIFF that are looked at.
const PAGES_MAX: usize = 16;

/// Entries of a directory. Cameras write a few dozen, so more mean that an offset is wrong.
const ENTRIES_MAX: u64 = 512;

/// No value of the GPS directory is longer.
const VALUE_BYTES_MAX: u64 = 1_024;

/// Returns the blanks that empty the GPS directories of the TIFF header at `start`. There are none unless a
/// directory holds coordinates.
pub(super) fn gps_blanks(file: &mut View<'_>, start: u64) -> io::Result<Vec<Blank>> {
    let header = file.read(start, 16)?;
    let is_big_tiff = header.starts_with(b"II+\0") || header.starts_with(b"MM\0+");
    let tiff = Tiff {
        start,
        is_big_endian: header.starts_with(b"MM"),
        word: if is_big_tiff { 8 } else { 4 },
    };
    let first = header.get(tiff.word..2 * tiff.word).unwrap_or_default();
    let mut offset = tiff.number(first);
    let mut blanks = Vec::new();
    for _ in 0..PAGES_MAX {
        if offset == 0 {
            break;
        }
        let page = tiff.directory(file, offset)?;
        offset = page.next;
        let gps = match page.entries.iter().find(|it| it.tag == GPS_POINTER) {
            Some(pointer) => tiff.directory(file, pointer.offset)?,
            // Canon's CR3 gives the GPS directory a header of its own.
            None if page.entries.iter().any(Entry::is_angle) => page,
            None => continue,
        };
        if gps.has_coordinates(file)? {
            // Zeros are a directory without entries.
            blanks.push(Blank::zeros(gps.range));
            blanks.extend(gps.entries.into_iter().map(|it| Blank::zeros(it.value)));
        }
    }
    Ok(blanks)
}

struct Tiff {
    /// Where offsets count from.
    start: u64,
    is_big_endian: bool,
    /// Bytes of an offset.
    word: usize,
}

struct Directory {
    range: Range<u64>,
    entries: Vec<Entry>,
    /// The offset of the next page, or 0.
    next: u64,
}

struct Entry {
    tag: u64,
    kind: u64,
    count: u64,
    /// The last field, read as an offset.
    offset: u64,
    /// Where the value lies in the file. Empty if it is too long.
    value: Range<u64>,
}

impl Tiff {
    fn number(&self, bytes: &[u8]) -> u64 {
        if self.is_big_endian {
            big_endian(bytes)
        } else {
            bytes
                .iter()
                .rfold(0, |number, byte| (number << 8) | u64::from(*byte))
        }
    }

    /// The position of an offset in the file, at most its end.
    fn position(&self, file: &View<'_>, offset: u64) -> u64 {
        self.start.saturating_add(offset).min(file.size)
    }

    fn directory(&self, file: &mut View<'_>, offset: u64) -> io::Result<Directory> {
        let word = self.word;
        let start = self.position(file, offset);
        let count_len = if word == 8 { 8 } else { 2 };
        let entry_len = 4 + 2 * word;
        let count = self.number(&file.read(start, count_len)?);
        let count = if count <= ENTRIES_MAX {
            count as usize
        } else {
            0
        };
        let mut end = start + count_len as u64;
        let bytes = file.read(end, count * entry_len + word)?;
        let mut entries = Vec::new();
        for entry in bytes.chunks_exact(entry_len) {
            end += entry_len as u64;
            let kind = self.number(&entry[2..4]);
            let count = self.number(&entry[4..4 + word]);
            let offset = self.number(&entry[4 + word..]);
            let len = count.saturating_mul(bytes_of_type(kind));
            // A short value stands in place of the offset.
            let at = if len <= word as u64 {
                end - word as u64
            } else {
                self.position(file, offset)
            };
            entries.push(Entry {
                tag: self.number(&entry[..2]),
                kind,
                count,
                offset,
                value: at..at + if len <= VALUE_BYTES_MAX { len } else { 0 },
            });
        }
        Ok(Directory {
            range: start..end,
            entries,
            next: self.number(bytes.get(count * entry_len..).unwrap_or_default()),
        })
    }
}

impl Directory {
    fn has_coordinates(&self, file: &mut View<'_>) -> io::Result<bool> {
        for entry in &self.entries {
            let is_rational = RATIONALS.contains(&entry.kind);
            if !(COORDINATES.contains(&entry.tag) && (is_rational || entry.kind == ASCII)) {
                continue;
            }
            let len = (entry.value.end - entry.value.start) as usize;
            // A phone without a fix writes zeros as numerators.
            let step = if is_rational { 2 } else { 1 };
            let value = file.read(entry.value.start, len)?;
            if value.chunks(4).step_by(step).flatten().any(|it| *it != 0) {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

impl Entry {
    /// Whether it is a coordinate in degrees, minutes and seconds.
    fn is_angle(&self) -> bool {
        COORDINATES.contains(&self.tag) && RATIONALS.contains(&self.kind) && self.count == 3
    }
}

/// The size of one value of a type (TIFF 6.0, section 2).
fn bytes_of_type(kind: u64) -> u64 {
    match kind {
        3 | 8 => 2,
        4 | 9 | 11 => 4,
        5 | 10 | 12 => 8,
        _ => 1,
    }
}
