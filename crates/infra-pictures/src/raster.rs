//! Scales, turns and converts decoded pixels. Scaling comes first, so that the rest has few pixels to visit.

use image::{ColorType, DynamicImage, imageops::FilterType, metadata::Orientation};
use kukuri_ports::Crop;

use crate::colour::Conversion;

/// Greatest number of pixels that the filter holds between its two passes, at 16 bytes each.
const FILTER_PIXELS_MAX: u32 = 8 << 20;

/// A decoded picture, not yet upright or in sRGB.
pub(crate) struct Raster {
    /// Grey, RGB or RGBA, with 8 bits a channel.
    image: DynamicImage,
    orientation: Orientation,
    conversion: Option<Conversion>,
    /// Whether the fourth channel is alpha, and below 255 somewhere.
    is_transparent: bool,
}

impl Raster {
    pub fn new(
        image: DynamicImage,
        orientation: Option<Orientation>,
        conversion: Option<Conversion>,
    ) -> Self {
        let has_colour = image.color().has_color();
        let conversion = conversion.filter(|conversion| conversion.takes_colour() == has_colour);
        let image: DynamicImage = match image.color() {
            ColorType::L8 | ColorType::L16 => image.into_luma8().into(),
            colour if colour.has_alpha() => image.into_rgba8().into(),
            _ => image.into_rgb8().into(),
        };
        let is_transparent = !conversion.as_ref().is_some_and(Conversion::takes_inks)
            && image.has_alpha()
            && image
                .as_bytes()
                .as_chunks::<4>()
                .0
                .iter()
                .any(|pixel| pixel[3] < u8::MAX);
        let orientation = orientation.unwrap_or(Orientation::NoTransforms);
        Self {
            image,
            orientation,
            conversion,
            is_transparent,
        }
    }

    /// Width and height after turning.
    pub fn upright_size(&self) -> (u32, u32) {
        use Orientation::{Rotate90, Rotate90FlipH, Rotate270, Rotate270FlipH};
        let (width, height) = self.size();
        match self.orientation {
            Rotate90 | Rotate270 | Rotate90FlipH | Rotate270FlipH => (height, width),
            _ => (width, height),
        }
    }

    /// The finished picture, with no side longer than `side`. It has alpha only if it is transparent.
    ///
    /// That would make a long screenshot unreadable. So a picture that is longer than 16:9 may be as wide as
    /// one of 16:9, and have the pixels of two and a half squares of that side.
    pub fn fit(self, side: u32) -> DynamicImage {
        let (width, height) = self.size();
        let length = fitted_length(width.max(height), width.min(height), side);
        self.shrink(width.max(height), length).finish()
    }

    /// A square of the finished picture, scaled to this side.
    pub fn square(self, crop: Crop, side: u32) -> DynamicImage {
        let part = |share: f64, of: u32| (share.clamp(0.0, 1.0) * f64::from(of)).round() as u32;
        let cropped = |(width, height): (u32, u32)| part(crop.side, width.min(height)).max(1);
        let (x, y) = self.before_turning(crop.x, crop.y);
        let from = cropped(self.size());
        let mut raster = self.shrink(from, side);
        let (width, height) = raster.size();
        let length = cropped((width, height));
        let left = part(x, width - length);
        let top = part(y, height - length);
        raster.image = raster.image.crop_imm(left, top, length, length);
        raster.scale(side, side).finish()
    }

    /// Where a place of the upright picture lies in the stored one, both from 0 to 1.
    fn before_turning(&self, x: f64, y: f64) -> (f64, f64) {
        match self.orientation {
            Orientation::NoTransforms => (x, y),
            Orientation::FlipHorizontal => (1.0 - x, y),
            Orientation::FlipVertical => (x, 1.0 - y),
            Orientation::Rotate180 => (1.0 - x, 1.0 - y),
            Orientation::Rotate90 => (y, 1.0 - x),
            Orientation::Rotate270 => (1.0 - y, x),
            Orientation::Rotate90FlipH => (y, x),
            Orientation::Rotate270FlipH => (1.0 - y, 1.0 - x),
        }
    }

    fn size(&self) -> (u32, u32) {
        (self.image.width(), self.image.height())
    }

    /// Scales so that a length of `from` becomes `to`, unless that would enlarge.
    fn shrink(self, from: u32, to: u32) -> Self {
        let (width, height) = self.size();
        let scaled = |side: u32| ((side * to.min(from) + from / 2) / from).max(1);
        self.scale(scaled(width), scaled(height))
    }

    fn scale(mut self, width: u32, height: u32) -> Self {
        if self.size() == (width, height) {
            return self;
        }
        // Premultiplied alpha keeps the colour of invisible pixels out of their neighbours.
        self.map_translucent(|colour, alpha| (colour * alpha + 127) / 255);
        // The filter needs 16 bytes for each pixel of the old width and the new height. Averaging blocks
        // first saves most of that, and of the time.
        let averaged = |from: u32, to: u32| match from / to {
            0 | 1 => from,
            ratio => from / (ratio / 2).max(2),
        };
        let mut coarse = (
            averaged(self.image.width(), width),
            averaged(self.image.height(), height),
        );
        if coarse.0 * height > FILTER_PIXELS_MAX {
            coarse = (width, height);
        }
        if coarse != self.size() {
            self.image = self.image.thumbnail_exact(coarse.0, coarse.1);
        }
        self.image = self
            .image
            .resize_exact(width, height, FilterType::CatmullRom);
        self.map_translucent(|colour, alpha| {
            (colour * 255 + alpha / 2).checked_div(alpha).unwrap_or(0)
        });
        self
    }

    fn finish(mut self) -> DynamicImage {
        // An editor that erases often only clears alpha, and leaves the colours for anybody to recover.
        self.map_translucent(|colour, alpha| if alpha == 0 { 0 } else { colour });
        let mut image = match self.conversion {
            Some(conversion) => conversion.apply(self.image),
            None => self.image,
        };
        if image.has_alpha() && !self.is_transparent {
            image = image.into_rgb8().into();
        }
        image.apply_orientation(self.orientation);
        image
    }

    /// Replaces each colour sample of the pixels that are not opaque with a function of it and their alpha.
    fn map_translucent(&mut self, map: impl Fn(u32, u32) -> u32) {
        let Some(image) = self.image.as_mut_rgba8().filter(|_| self.is_transparent) else {
            return;
        };
        for [colours @ .., alpha] in image.as_chunks_mut::<4>().0 {
            if *alpha < u8::MAX {
                *colours = colours.map(|colour| map(colour.into(), (*alpha).into()).min(255) as u8);
            }
        }
    }
}

/// The length of the long side after [`Raster::fit`].
fn fitted_length(long: u32, short: u32, side: u32) -> u32 {
    let shape = f64::from(long) / f64::from(short);
    let square = f64::from(side);
    let by_width = square * 9.0 / 16.0 * shape;
    let by_pixels = square * (2.5 * shape).sqrt();
    (by_width.min(by_pixels) as u32).max(side).min(long)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_long_picture_may_pass_the_side() {
        for (long, short, length) in [
            (4_032, 3_024, 2_048),
            (4_000, 4_000, 2_048),
            (3_840, 2_160, 2_048),
            (9_000, 1_080, 9_000),
            (9_000, 2_250, 4_608),
            (16_000, 1_600, 10_240),
            (16_384, 1, 16_384),
        ] {
            assert_eq!(
                fitted_length(long, short, 2_048),
                length,
                "{long} by {short}"
            );
        }
    }
}
