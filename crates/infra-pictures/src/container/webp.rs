//! The chunks of a WebP (RFC 9649).

mod lossless;

use super::{Parts, little_endian};
use crate::colour;

/// The flags of `VP8X` for transparency and animation. The others announce metadata.
const PIXEL_FLAGS: u8 = 0x12;
const ANIMATION_FLAG: u8 = 0x02;

/// Bytes of an `ANMF` chunk before its own chunks.
const FRAME_HEADER_BYTES: usize = 16;

pub(super) fn read(bytes: &[u8], parts: &mut Parts) -> Option<()> {
    let body = bytes.get(12..)?;
    let length = (little_endian(&bytes[4..8]) as usize).saturating_sub(4);
    let body = body.get(..length).unwrap_or(body);
    parts.stripped.extend_from_slice(b"RIFF\0\0\0\0WEBP");

    let (kind, first) = chunks(body).next()?;
    if kind == b"VP8X" {
        let header = first.get(..10)?;
        parts.size = size_at(header, 4);
        let stripped = [&[header[0] & PIXEL_FLAGS, 0, 0, 0], &header[4..]].concat();
        write_chunk(&mut parts.stripped, kind, &stripped);
    } else {
        parts.size = bitstream_size(kind, first)?;
    }
    if parts.is_too_large() {
        return None;
    }
    if kind == b"VP8X" && first[0] & ANIMATION_FLAG != 0 {
        read_frames(body, parts)?;
    } else {
        let frame = Frame::find(body, parts.size)?;
        frame.write(&mut parts.stripped);
        parts.scratch_bytes = frame.scratch_bytes()?;
        parts.is_lossless = frame.is_lossless;
    }
    let length = parts.stripped.len() as u32 - 8;
    parts.stripped[4..8].copy_from_slice(&length.to_le_bytes());

    parts.read_exif(find(body, b"EXIF").unwrap_or_default());
    parts.set_profile(find(body, b"ICCP").and_then(colour::parse));
    Some(())
}

fn read_frames(body: &[u8], parts: &mut Parts) -> Option<()> {
    write_chunk(&mut parts.stripped, b"ANIM", find(body, b"ANIM")?.get(..6)?);
    for (number, (_, data)) in chunks(body).filter(|(kind, _)| kind == b"ANMF").enumerate() {
        let (header, body) = data.split_at_checked(FRAME_HEADER_BYTES)?;
        let (width, height) = size_at(header, 6);
        if width > parts.size.0 || height > parts.size.1 {
            return None;
        }
        let frame = Frame::find(body, (width, height))?;
        if number == 0 {
            // The decoder holds the canvas and the frame as well.
            parts.scratch_bytes = parts.pixels() * 8 + frame.scratch_bytes()?;
        }
        let mut stripped = header.to_vec();
        frame.write(&mut stripped);
        write_chunk(&mut parts.stripped, b"ANMF", &stripped);
        parts.is_animated = number > 0;
    }
    Some(())
}

/// The chunks with the pixels of a still picture, or of one frame.
struct Frame<'a> {
    size: (u32, u32),
    is_lossless: bool,
    bitstream: &'a [u8],
    alpha: Option<&'a [u8]>,
}

impl<'a> Frame<'a> {
    /// Returns `None` if the bitstream claims another size than its container: the decoder would allocate
    /// for that size before it compares the two.
    fn find(body: &'a [u8], size: (u32, u32)) -> Option<Self> {
        let (kind, bitstream) =
            chunks(body).find(|(kind, _)| matches!(*kind, b"VP8 " | b"VP8L"))?;
        let is_lossless = kind == b"VP8L";
        let alpha = find(body, b"ALPH").filter(|_| !is_lossless);
        (bitstream_size(kind, bitstream)? == size).then_some(Self {
            size,
            is_lossless,
            bitstream,
            alpha,
        })
    }

    fn write(&self, to: &mut Vec<u8>) {
        if let Some(alpha) = self.alpha {
            write_chunk(to, b"ALPH", alpha);
        }
        write_chunk(
            to,
            if self.is_lossless { b"VP8L" } else { b"VP8 " },
            self.bitstream,
        );
    }

    /// Lossy planes take up to two bytes a pixel, a lossless image with its transforms five.
    fn scratch_bytes(&self) -> Option<u64> {
        let tables = |stream| lossless::table_bytes(stream, self.size);
        let (bytes_per_pixel, tables) = match self.alpha {
            None if self.is_lossless => (5, tables(&self.bitstream[5..])?),
            None => (2, 0),
            Some([flags, stream @ ..]) if flags & 3 != 0 => (2 + 5, tables(stream)?),
            Some(_) => (2 + 1, 0),
        };
        Some(u64::from(self.size.0) * u64::from(self.size.1) * bytes_per_pixel + tables)
    }
}

fn find<'a>(body: &'a [u8], wanted: &[u8]) -> Option<&'a [u8]> {
    chunks(body)
        .find(|(kind, _)| *kind == wanted)
        .map(|(_, data)| data)
}

fn bitstream_size(kind: &[u8], data: &[u8]) -> Option<(u32, u32)> {
    const SIDE: u32 = 0x3fff;
    match kind {
        b"VP8 " => data
            .get(6..10)
            .map(little_endian)
            .map(|bits| (bits & SIDE, bits >> 16 & SIDE)),
        b"VP8L" => {
            let bits = little_endian(data.get(1..5)?);
            Some(((bits & SIDE) + 1, (bits >> 14 & SIDE) + 1))
        }
        _ => None,
    }
}

/// Reads width and height, which are stored less one in three bytes each.
fn size_at(header: &[u8], at: usize) -> (u32, u32) {
    (
        little_endian(&header[at..at + 3]) + 1,
        little_endian(&header[at + 3..at + 6]) + 1,
    )
}

/// The kind and data of each chunk up to the first that is cut off.
fn chunks(mut rest: &[u8]) -> impl Iterator<Item = (&[u8], &[u8])> {
    std::iter::from_fn(move || {
        let (kind, length) = rest.split_off(..8)?.split_at(4);
        let data = rest.split_off(..little_endian(length) as usize)?;
        rest = rest.get(data.len() % 2..).unwrap_or_default();
        Some((kind, data))
    })
}

fn write_chunk(to: &mut Vec<u8>, kind: &[u8], data: &[u8]) {
    to.extend_from_slice(kind);
    to.extend_from_slice(&(data.len() as u32).to_le_bytes());
    to.extend_from_slice(data);
    to.resize(to.len() + data.len() % 2, 0);
}
