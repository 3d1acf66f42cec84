//! Checks the limits and decodes. Must never allocate for pixels before all limits are checked: a failed
//! allocation ends the process.

use std::io::Cursor;

use image::{
    DynamicImage, ImageDecoder as _, ImageError, ImageReader, Limits, RgbImage, RgbaImage,
};
use kukuri_ports::NoPicture;
use zune_jpeg::{
    JpegDecoder,
    zune_core::{bytestream::ZCursor, colorspace::ColorSpace, options::DecoderOptions},
};

use crate::{colour::Conversion, container::Parts, raster::Raster};

/// Greatest size of the decoded pixels.
const OUTPUT_BYTES_MAX: u64 = 200 << 20;

/// Greatest size of pixels, scratch memory and stripped file together. A progressive JPEG of 48 megapixels
/// just fits if its chroma is subsampled.
const MEMORY_BYTES_MAX: u64 = 320 << 20;

/// What a decoder may allocate while it reads the headers.
const ALLOCATION_BYTES_MAX: u64 = 256 << 20;

/// Decodes the first frame.
pub(crate) fn decode(parts: Parts) -> Result<Raster, NoPicture> {
    let conversion = parts.profile.as_ref().and_then(Conversion::to_srgb);
    // Without a profile, the plain formula of `image` converts the inks.
    let conversion = conversion.filter(|conversion| conversion.takes_inks() == parts.is_cmyk);
    let keeps_inks = parts.is_cmyk && conversion.is_some();
    check_limits(&parts, keeps_inks)?;
    let image = if keeps_inks || parts.lacks_end {
        decode_jpeg(&parts, keeps_inks)?
    } else {
        image::load_from_memory_with_format(&parts.stripped, parts.format).map_err(refusal)?
    };
    drop(parts.stripped);
    Ok(Raster::new(image, parts.orientation, conversion))
}

fn check_limits(parts: &Parts, keeps_inks: bool) -> Result<(), NoPicture> {
    let mut limits = Limits::default();
    limits.max_alloc = Some(ALLOCATION_BYTES_MAX);
    let mut reader = ImageReader::with_format(Cursor::new(&parts.stripped[..]), parts.format);
    reader.limits(limits);
    let headers = reader.into_decoder().map_err(refusal)?;
    if headers.dimensions() != parts.size || parts.pixels() == 0 {
        return Err(NoPicture::Damaged);
    }
    let output = if keeps_inks {
        parts.pixels() * 4
    } else {
        headers.total_bytes()
    };
    let memory = output + parts.scratch_bytes + parts.stripped.len() as u64;
    if output > OUTPUT_BYTES_MAX || memory > MEMORY_BYTES_MAX {
        return Err(NoPicture::TooLarge);
    }
    Ok(())
}

/// Decodes a JPEG in the two ways that `image` does not offer: to its inks, or strictly.
///
/// Some cameras leave out the end marker. Strict decoding tells their files from those that were cut off,
/// whose missing rows would be filled with grey.
fn decode_jpeg(parts: &Parts, keeps_inks: bool) -> Result<DynamicImage, NoPicture> {
    let options = DecoderOptions::default()
        .set_strict_mode(parts.lacks_end)
        .jpeg_set_out_colorspace(if keeps_inks {
            ColorSpace::CMYK
        } else {
            ColorSpace::RGB
        });
    let end: &[u8] = if parts.lacks_end { b"\xff\xd9" } else { b"" };
    let file = [&parts.stripped, end].concat();
    let decoded = JpegDecoder::new_with_options(ZCursor::new(&file[..]), options).decode();
    let samples = decoded.map_err(|error| {
        tracing::debug!(%error, "a picture does not decode");
        NoPicture::Damaged
    })?;
    let (width, height) = parts.size;
    let image = if keeps_inks {
        RgbaImage::from_raw(width, height, samples).map(DynamicImage::from)
    } else {
        RgbImage::from_raw(width, height, samples).map(DynamicImage::from)
    };
    image.ok_or(NoPicture::Damaged)
}

fn refusal(error: ImageError) -> NoPicture {
    tracing::debug!(%error, "a picture does not decode");
    match error {
        ImageError::Limits(_) => NoPicture::TooLarge,
        _ => NoPicture::Damaged,
    }
}
