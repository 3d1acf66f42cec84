//! Blanking the metadata of an MP4 or MOV (ISO/IEC 14496-12) while it is read.
//!
//! Cameras write the place, their model and the owner's name into boxes `udta` and `meta`, and editors
//! write XMP. Each such box becomes a box `free` of zeros, so all offsets stay right. Must never change
//! HEIC or AVIF, whose box `meta` describes the picture itself.

use std::{
    collections::VecDeque,
    io::{self, BufReader, Chain, Cursor, Read},
};

/// Bytes in which the box `ftyp` is looked for. It has a few dozen.
const HEAD_BYTES: u64 = 4_096;

/// Boxes that may hold metadata boxes.
const CONTAINERS: [&[u8]; 5] = [b"moov", b"trak", b"mdia", b"moof", b"traf"];

/// The deepest of them is `moov/trak/mdia`.
const DEPTH_MAX: usize = 3;

/// The extended type of a box `uuid` with XMP.
const XMP: [u8; 16] = 0xbe7a_cfcb_97a9_42e8_9c71_9994_91e3_afac_u128.to_be_bytes();

/// Brands of pictures and their sequences: HEIF, HEIC, AVIF and Canon's raw format.
const PICTURE_BRANDS: [&[u8]; 14] = [
    b"mif1", b"mif2", b"msf1", b"miaf", b"heic", b"heix", b"heim", b"heis", b"hevc", b"hevx",
    b"avif", b"avis", b"avio", b"crx ",
];

/// Reads a video without its metadata, and any other file as it is.
pub(crate) struct WithoutMetadata<R> {
    source: BufReader<Chain<Cursor<Vec<u8>>, R>>,
    size: u64,
    /// How many bytes were taken from the source.
    position: u64,
    /// The ends of the containers around the position, the innermost last.
    ends: Vec<u64>,
    /// What was taken of the current box, and not read yet.
    header: VecDeque<u8>,
    /// The end of the bytes that follow without being parsed.
    body_end: u64,
    is_blanked: bool,
}

impl<R: Read> WithoutMetadata<R> {
    /// Reads up to `size` bytes of `source`.
    pub(crate) fn new(mut source: R, size: u64) -> io::Result<Self> {
        let mut head = Vec::new();
        source.by_ref().take(HEAD_BYTES).read_to_end(&mut head)?;
        Ok(Self {
            body_end: if is_video(&head) { 0 } else { size },
            source: BufReader::new(Cursor::new(head).chain(source)),
            size,
            position: 0,
            ends: Vec::new(),
            header: VecDeque::new(),
            is_blanked: false,
        })
    }

    /// Takes the header of the next box. Bytes that are no box pass as they are, up to the end of their
    /// container.
    fn next_box(&mut self) -> io::Result<()> {
        let start = self.position;
        self.ends.retain(|end| *end > start);
        let limit = self.ends.last().copied().unwrap_or(self.size);
        (self.body_end, self.is_blanked) = (limit, false);
        let Some([a, b, c, d, kind @ ..]) = self.take_header::<8>(limit)? else {
            return Ok(());
        };
        let size = match u32::from_be_bytes([a, b, c, d]) {
            0 => limit - start,
            1 => self.take_header(limit)?.map_or(0, u64::from_be_bytes),
            size => size.into(),
        };
        if size < self.position - start {
            return Ok(());
        }
        // A file that was cut off ends within its last box.
        let end = start.saturating_add(size).min(limit);
        let size_and_kind = self.header.len();
        self.body_end = end;
        self.is_blanked = match &kind {
            b"udta" | b"meta" => true,
            b"uuid" => self.take_header(end)? == Some(XMP),
            _ => false,
        };
        if self.is_blanked {
            let header = self.header.make_contiguous();
            header[4..8].copy_from_slice(b"free");
            header[size_and_kind..].fill(0);
        } else if CONTAINERS.contains(&kind.as_slice()) && self.ends.len() < DEPTH_MAX {
            self.ends.push(end);
            self.body_end = self.position;
        }
        Ok(())
    }

    /// Adds the next bytes to the header. Returns `None` if fewer are left before `limit`.
    fn take_header<const N: usize>(&mut self, limit: u64) -> io::Result<Option<[u8; N]>> {
        if limit - self.position < N as u64 {
            return Ok(None);
        }
        let mut bytes = [0; N];
        self.source.read_exact(&mut bytes)?;
        self.position += N as u64;
        self.header.extend(bytes);
        Ok(Some(bytes))
    }
}

impl<R: Read> Read for WithoutMetadata<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.header.is_empty() && self.position == self.body_end {
            self.next_box()?;
        }
        if !self.header.is_empty() {
            return self.header.read(buffer);
        }
        let len = self
            .source
            .by_ref()
            .take(self.body_end - self.position)
            .read(buffer)?;
        self.position += len as u64;
        if self.is_blanked {
            buffer[..len].fill(0);
        }
        Ok(len)
    }
}

/// Whether a file that begins so is an MP4 or MOV. Old MOVs have no box `ftyp`.
fn is_video(head: &[u8]) -> bool {
    let [size, kind, brands @ ..] = head.as_chunks::<4>().0 else {
        return false;
    };
    match kind {
        b"ftyp" => {
            let words = (u32::from_be_bytes(*size) as usize / 4).saturating_sub(2);
            !brands
                .iter()
                .take(words)
                .any(|brand| PICTURE_BRANDS.contains(&brand.as_slice()))
        }
        b"moov" | b"mdat" | b"wide" | b"free" | b"skip" | b"pnot" => true,
        _ => false,
    }
}

#[cfg(test)]
mod tests;
