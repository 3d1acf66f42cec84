//! Metadata that a search of the bytes cannot see: the texts of a PNG, and the compressed boxes of JPEG XL.
//!
//! Must never inflate without a bound. Damaged data gives no bytes, or those before the damage.

use std::io::{self, Read as _};

use brotli_decompressor::Decompressor;

use super::view::View;

/// Greatest size of such metadata, packed and unpacked.
const BYTES_MAX: usize = 1 << 20;

/// How a Brotli stream begins that asks for a window of up to 1 GiB. JPEG XL has none.
const LARGE_WINDOW: u8 = 0x11;

/// Unpacks the chunk `tEXt`, `zTXt` or `iTXt` whose name stands at `at`.
pub(super) fn png_text(file: &mut View<'_>, at: u64) -> io::Result<Vec<u8>> {
    let len = file.length_before(at)?.min(BYTES_MAX as u64) as usize;
    Ok(text_of(&file.read(at, 4 + len)?).unwrap_or_default())
}

/// Unpacks the box `brob` whose name stands at `at`.
pub(super) fn brotli_box(file: &mut View<'_>, at: u64) -> io::Result<Vec<u8>> {
    let packed = file.read(at + 8, BYTES_MAX)?;
    let mut bytes = Vec::new();
    if packed.first() != Some(&LARGE_WINDOW) {
        let mut reader = Decompressor::new(packed.as_slice(), 4_096).take(BYTES_MAX as u64);
        // The next box follows the stream, which the decoder may report as damage.
        let _ = reader.read_to_end(&mut bytes);
    }
    Ok(bytes)
}

fn text_of(chunk: &[u8]) -> Option<Vec<u8>> {
    let (kind, data) = chunk.split_first_chunk::<4>()?;
    let rest = after_nul(data)?;
    let (is_compressed, text) = match (kind, rest) {
        (b"zTXt", [_method, text @ ..]) => (true, text),
        // A language and a translated keyword come first.
        (b"iTXt", [flag, _method, rest @ ..]) => (*flag != 0, after_nul(after_nul(rest)?)?),
        _ => (false, rest),
    };
    let text = if is_compressed {
        fdeflate::decompress_to_vec_bounded(text, BYTES_MAX).ok()?
    } else {
        text.to_vec()
    };
    if !data.starts_with(b"Raw profile type") {
        return Some(text);
    }
    // ImageMagick and GIMP write a name, a length, and lines of hex digits.
    let lines = str::from_utf8(&text).ok()?.split_ascii_whitespace().skip(2);
    hex::decode(lines.collect::<String>()).ok()
}

fn after_nul(data: &[u8]) -> Option<&[u8]> {
    data.splitn(2, |byte| *byte == 0).nth(1)
}
