//! Writes finished pixels as a JPEG or a PNG. Must never write metadata.

use image::{
    DynamicImage, ImageEncoder, RgbImage,
    codecs::{
        jpeg::JpegEncoder,
        png::{CompressionType, FilterType, PngEncoder},
    },
    imageops,
};
use kukuri_domain::limits::SMALL_COPY_BYTES_MAX;
use kukuri_ports::{NoPicture, Picture};

const JPEG_QUALITY: u8 = 85;

/// A small copy has a fixed number of bytes, and shows more with more pixels than with finer ones.
const SMALL_COPY_QUALITY: u8 = 55;

/// Longest side of a small copy, in pixels.
pub(crate) const SMALL_COPY_SIDE: u32 = 480;

/// An opaque PNG stays a PNG below this size.
const SCREENSHOT_BYTES_MAX: usize = 1 << 20;

/// Side of the thumbnail from which the blurhash is computed, in pixels.
const BLURHASH_SIDE: u32 = 32;

const WHITE: u8 = 255;

/// The greys on which a transparent picture is shown.
const LIGHT_GROUND: u8 = 240;
const DARK_GROUND: u8 = 48;

/// A picture whose visible samples average more than this would vanish on the light ground.
const LIGHTNESS_MAX: u64 = 224;

/// A JPEG, or a PNG if the picture has alpha.
pub(crate) fn picture(image: &DynamicImage) -> Result<Picture, NoPicture> {
    Ok(describe(
        image,
        if image.has_alpha() {
            png(image)?
        } else {
            jpeg(image, JPEG_QUALITY)?
        },
    ))
}

/// Like [`picture`], but a PNG also if that is small or no larger, so that writing stays sharp.
pub(crate) fn screenshot(image: &DynamicImage) -> Result<Picture, NoPicture> {
    let png = png(image)?;
    if image.has_alpha() || png.len() < SCREENSHOT_BYTES_MAX {
        return Ok(describe(image, png));
    }
    Ok(describe(
        image,
        std::cmp::min_by_key(png, jpeg(image, JPEG_QUALITY)?, Vec::len),
    ))
}

/// A picture without transparency, so that it shows in any theme.
pub(crate) fn preview(image: &DynamicImage) -> Result<Picture, NoPicture> {
    match flatten(image) {
        Some(flat) => screenshot(&flat),
        None => picture(image),
    }
}

/// A JPEG that fits into a small copy. Each try has an eighth less on a side, and even noise fits after ten.
pub(crate) fn small_copy(image: DynamicImage) -> Result<Picture, NoPicture> {
    let image = flatten(&image).unwrap_or(image);
    let mut side = image.width().max(image.height()).min(SMALL_COPY_SIDE);
    loop {
        let scaled = image.resize(side, side, imageops::FilterType::CatmullRom);
        let file = jpeg(&scaled, SMALL_COPY_QUALITY)?;
        if file.len() <= SMALL_COPY_BYTES_MAX {
            return Ok(describe(&scaled, file));
        }
        side = side * 7 / 8;
    }
}

/// Puts a transparent picture on a light ground, unless it is nearly white itself. `None` for an opaque one.
fn flatten(image: &DynamicImage) -> Option<DynamicImage> {
    let rgba = image.as_rgba8()?;
    let mut light = 0;
    let mut visible = 0;
    for pixel in rgba.pixels() {
        let [red, green, blue, alpha] = pixel.0.map(u64::from);
        light += (red + green + blue) * alpha;
        visible += 3 * alpha;
    }
    let is_light = light > LIGHTNESS_MAX * visible;
    Some(on_ground(
        image,
        if is_light { DARK_GROUND } else { LIGHT_GROUND },
    ))
}

/// Encodes a picture so, or as a JPEG if receivers would refuse the size of that.
pub(crate) fn within(
    bytes_max: u64,
    image: &DynamicImage,
    encode: fn(&DynamicImage) -> Result<Picture, NoPicture>,
) -> Result<Picture, NoPicture> {
    let encoded = encode(image)?;
    if (encoded.bytes.len() as u64) < bytes_max {
        Ok(encoded)
    } else {
        picture(&on_ground(image, WHITE))
    }
}

/// The placeholder of 4 by 3 components.
pub(crate) fn blurhash(image: &DynamicImage) -> String {
    let width = image.width().min(BLURHASH_SIDE);
    let height = image.height().min(BLURHASH_SIDE);
    let thumbnail = on_ground(&image.thumbnail_exact(width, height), WHITE).into_rgba8();
    blurhash::encode(4, 3, width, height, &thumbnail).expect("4 by 3 components are allowed")
}

fn describe(image: &DynamicImage, bytes: Vec<u8>) -> Picture {
    let width = image.width();
    let height = image.height();
    Picture {
        bytes: bytes.into(),
        width,
        height,
        blurhash: blurhash(image),
    }
}

fn jpeg(image: &DynamicImage, quality: u8) -> Result<Vec<u8>, NoPicture> {
    let mut file = Vec::new();
    let encoder = JpegEncoder::new_with_quality(&mut file, quality);
    write(image, encoder)?;
    Ok(file)
}

fn png(image: &DynamicImage) -> Result<Vec<u8>, NoPicture> {
    let mut file = Vec::new();
    let encoder =
        PngEncoder::new_with_quality(&mut file, CompressionType::Default, FilterType::Adaptive);
    write(image, encoder)?;
    Ok(file)
}

fn write(image: &DynamicImage, encoder: impl ImageEncoder) -> Result<(), NoPicture> {
    let colour = image.color().into();
    let written = encoder.write_image(image.as_bytes(), image.width(), image.height(), colour);
    written.map_err(failure)
}

fn failure(error: image::ImageError) -> NoPicture {
    tracing::warn!(%error, "failed to encode a picture");
    NoPicture::Damaged
}

fn on_ground(image: &DynamicImage, grey: u8) -> DynamicImage {
    let rgba = image.to_rgba8();
    let blend = |x, y| {
        let [colours @ .., alpha] = rgba.get_pixel(x, y).0.map(u32::from);
        colours
            .map(|colour| (colour * alpha + u32::from(grey) * (255 - alpha)).div_ceil(255) as u8)
            .into()
    };
    RgbImage::from_fn(rgba.width(), rgba.height(), blend).into()
}
