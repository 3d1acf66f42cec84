//! Separates the pixels of a file from its metadata, without decoding them.
//!
//! A decoder must never see metadata: it would inflate profiles and texts without a bound. Each format's
//! reader copies the blocks that it knows to hold pixels, so an unknown block is left out too.

mod exif;
mod gif;
mod jpeg;
pub(crate) mod png;
mod webp;

use image::{ImageFormat, metadata::Orientation};
use kukuri_domain::{
    file::MediaType,
    limits::{PICTURE_BYTES_MAX, PICTURE_SIDE_MAX},
};
use kukuri_ports::NoPicture;
use moxcms::ColorProfile;

/// What precedes EXIF data in a JPEG, and by mistake in some other files.
const EXIF_PREFIX: &[u8] = b"Exif\0\0";

/// The "50 megapixels" of phones are up to 8,192 by 6,144.
const PIXELS_MAX: u64 = 50 << 20;

/// A file, taken apart.
pub(crate) struct Parts {
    pub format: ImageFormat,
    /// A file of the same format with only what the decoder needs.
    pub stripped: Vec<u8>,
    /// Width and height as the header gives them, before the picture is turned.
    pub size: (u32, u32),
    /// Memory that the decoder needs beside its output.
    pub scratch_bytes: u64,
    pub orientation: Option<Orientation>,
    pub profile: Option<ColorProfile>,
    /// Whether it has more than one frame. `stripped` has them all, except of a PNG.
    pub is_animated: bool,
    /// Whether its format keeps every pixel, as screenshots and drawings need.
    pub is_lossless: bool,
    /// Whether it is a JPEG of four inks.
    pub is_cmyk: bool,
    /// Whether it is a JPEG without its end marker.
    pub lacks_end: bool,
}

/// Tells the format by the first bytes, and refuses a file that is too long.
pub(crate) fn format_of(bytes: &[u8]) -> Result<ImageFormat, NoPicture> {
    let format = match MediaType::sniff(bytes).mime {
        "image/jpeg" => ImageFormat::Jpeg,
        "image/png" => ImageFormat::Png,
        "image/gif" => ImageFormat::Gif,
        "image/webp" => ImageFormat::WebP,
        "image/heif" => return Err(NoPicture::Heic),
        _ => return Err(NoPicture::Format),
    };
    if bytes.len() as u64 > PICTURE_BYTES_MAX {
        return Err(NoPicture::TooLarge);
    }
    Ok(format)
}

impl Parts {
    /// Takes a file apart, and refuses one that claims too many pixels.
    pub fn read(bytes: &[u8], format: ImageFormat) -> Result<Self, NoPicture> {
        let mut parts = Self {
            format,
            stripped: Vec::with_capacity(bytes.len()),
            size: (0, 0),
            scratch_bytes: 0,
            orientation: None,
            profile: None,
            is_animated: false,
            is_lossless: matches!(format, ImageFormat::Png | ImageFormat::Gif),
            is_cmyk: false,
            lacks_end: false,
        };
        let read = match format {
            ImageFormat::Jpeg => jpeg::read,
            ImageFormat::Png => png::read,
            ImageFormat::Gif => gif::read,
            _ => webp::read,
        };
        match read(bytes, &mut parts) {
            _ if parts.is_too_large() => Err(NoPicture::TooLarge),
            None => Err(NoPicture::Damaged),
            Some(()) => Ok(parts),
        }
    }

    fn is_too_large(&self) -> bool {
        self.size.0.max(self.size.1) > PICTURE_SIDE_MAX || self.pixels() > PIXELS_MAX
    }

    /// Width times height.
    pub fn pixels(&self) -> u64 {
        u64::from(self.size.0) * u64::from(self.size.1)
    }

    /// Takes the orientation and the colour space from EXIF data, unless earlier data had them.
    fn read_exif(&mut self, exif: &[u8]) {
        let tiff = exif.strip_prefix(EXIF_PREFIX).unwrap_or(exif);
        self.orientation = self
            .orientation
            .or_else(|| Orientation::from_exif_chunk(tiff));
        if self.profile.is_none() && exif::is_adobe_rgb(tiff) == Some(true) {
            self.profile = Some(ColorProfile::new_adobe_rgb());
        }
    }

    /// Takes the profile that the file itself has, if any. It counts more than EXIF data.
    fn set_profile(&mut self, profile: Option<ColorProfile>) {
        if profile.is_some() {
            self.profile = profile;
        }
    }
}

/// Reads a big-endian number of up to four bytes.
fn big_endian(bytes: &[u8]) -> u32 {
    bytes
        .iter()
        .fold(0, |number, byte| number << 8 | u32::from(*byte))
}

/// Reads a little-endian number of up to four bytes.
fn little_endian(bytes: &[u8]) -> u32 {
    bytes
        .iter()
        .rfold(0, |number, byte| number << 8 | u32::from(*byte))
}
