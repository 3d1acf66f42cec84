//! The chunks of a PNG.

use moxcms::ColorProfile;

use super::{Parts, big_endian};
use crate::colour;

const SIGNATURE: &[u8] = b"\x89PNG\r\n\x1a\n";
const END: &[u8] = b"\0\0\0\0IEND\xae\x42\x60\x82";

/// A `cICP` chunk that says Display P3 (ITU-T H.273).
const DISPLAY_P3: [u8; 4] = [12, 13, 0, 1];

struct Chunk<'a> {
    kind: &'a [u8],
    data: &'a [u8],
    /// With length, kind and checksum.
    whole: &'a [u8],
}

/// Reads a PNG. Of an animated one only the default image is kept.
pub(super) fn read(bytes: &[u8], parts: &mut Parts) -> Option<()> {
    let header = chunks(bytes)
        .next()
        .filter(|chunk| chunk.kind == b"IHDR")?
        .data;
    parts.size = (big_endian(header.get(..4)?), big_endian(header.get(4..8)?));
    parts.stripped.extend_from_slice(SIGNATURE);
    let mut profile = None;
    let mut is_p3 = false;
    let mut is_srgb = false;
    let mut gamma = None;
    let mut chromaticities = None;
    for Chunk { kind, data, whole } in chunks(bytes) {
        match kind {
            b"IHDR" | b"PLTE" | b"tRNS" | b"IDAT" => parts.stripped.extend_from_slice(whole),
            b"IEND" => break,
            b"fdAT" => parts.is_animated = true,
            b"eXIf" => parts.read_exif(data),
            b"iCCP" => profile = profile.or(Some(data)),
            b"cICP" => is_p3 = data == DISPLAY_P3,
            b"sRGB" => is_srgb = true,
            b"gAMA" => gamma = fractions::<1>(data).map(|[gamma]| gamma),
            b"cHRM" => chromaticities = fractions(data),
            _ => {}
        }
    }
    parts.stripped.extend_from_slice(END);
    let is_grey = matches!(header.get(9), Some(0 | 4));
    parts.set_profile(if is_p3 {
        Some(ColorProfile::new_display_p3())
    } else if profile.is_some() || is_srgb {
        profile.and_then(read_profile)
    } else {
        colour::from_numbers(gamma, chromaticities, is_grey)
    });
    Some(())
}

/// An animated PNG with only its frames and the numbers that describe their colours.
pub(crate) fn animation(bytes: &[u8]) -> Vec<u8> {
    let mut file = SIGNATURE.to_vec();
    for chunk in chunks(bytes).take_while(|chunk| chunk.kind != b"IEND") {
        // A longer chunk could hold anything.
        let is_kept = matches!(
            (chunk.kind, chunk.data.len()),
            (b"IHDR" | b"PLTE" | b"tRNS" | b"IDAT" | b"fdAT", _)
                | (b"acTL", 8)
                | (b"fcTL", 26)
                | (b"sRGB", 1)
                | (b"gAMA" | b"cICP", 4)
                | (b"cHRM", 32)
        );
        if is_kept {
            file.extend_from_slice(chunk.whole);
        }
    }
    file.extend_from_slice(END);
    file
}

/// Reads exactly `N` numbers, which are stored times 100,000.
fn fractions<const N: usize>(data: &[u8]) -> Option<[f32; N]> {
    let fraction = |at: usize| big_endian(&data[4 * at..][..4]) as f32 / 100_000.0;
    (data.len() == 4 * N).then(|| std::array::from_fn(fraction))
}

fn read_profile(chunk: &[u8]) -> Option<ColorProfile> {
    let (_name, rest) = split_at_nul(chunk)?;
    colour::parse(&inflate(rest.get(1..)?, colour::PROFILE_BYTES_MAX)?)
}

/// Returns `None` for data that is damaged or too long: the picture is good without it.
fn inflate(data: &[u8], bytes_max: usize) -> Option<Vec<u8>> {
    fdeflate::decompress_to_vec_bounded(data, bytes_max).ok()
}

fn split_at_nul(data: &[u8]) -> Option<(&[u8], &[u8])> {
    memchr::memchr(0, data).map(|at| (&data[..at], &data[at + 1..]))
}

/// The chunks up to the first that is cut off.
fn chunks(bytes: &[u8]) -> impl Iterator<Item = Chunk<'_>> {
    let mut rest = bytes.strip_prefix(SIGNATURE).unwrap_or_default();
    std::iter::from_fn(move || {
        let length = big_endian(rest.get(..4)?) as usize;
        let whole = rest.split_off(..length.checked_add(12)?)?;
        Some(Chunk {
            kind: &whole[4..8],
            data: &whole[8..8 + length],
            whole,
        })
    })
}
