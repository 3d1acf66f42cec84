//! Converts colours from an ICC profile to sRGB. A picture whose profile is unusable counts as sRGB.

use std::sync::Arc;

use image::{DynamicImage, RgbaImage};
use moxcms::{
    Chromaticity, ColorPrimaries, ColorProfile, DataColorSpace, Layout, Transform8BitExecutor,
    TransformOptions, XyY, curve_from_gamma,
};

/// Greatest size of a profile. Those of printing presses have up to 3 MB, those of screens under 1 kB.
pub(crate) const PROFILE_BYTES_MAX: usize = 4 << 20;

/// Where the number of tags stands. The table of tags follows.
const TAG_COUNT_AT: usize = 128;

/// The tags that describe colours.
const COLOUR_TAGS: [&[u8]; 13] = [
    b"rXYZ", b"gXYZ", b"bXYZ", b"rTRC", b"gTRC", b"bTRC", b"kTRC", b"wtpt", b"chad", b"cicp",
    b"A2B0", b"A2B1", b"A2B2",
];

/// The gamma that programs write into a PNG to say sRGB.
const SRGB_GAMMA: f32 = 1.0 / 2.2;

/// x and y of white, red, green and blue in sRGB.
const SRGB_CHROMATICITIES: [f32; 8] = [0.3127, 0.329, 0.64, 0.33, 0.3, 0.6, 0.15, 0.06];

/// The profile that a PNG's `gAMA` and `cHRM` describe. Returns `None` for sRGB, whose pixels must not change.
/// Impossible numbers are ignored.
pub(crate) fn from_numbers(
    gamma: Option<f32>,
    chromaticities: Option<[f32; 8]>,
    is_grey: bool,
) -> Option<ColorProfile> {
    let differs = |a: f32, b: f32| (a - b).abs() > 0.005;
    let gamma = gamma.filter(|gamma| (0.1..=10.0).contains(gamma));
    let is_srgb_gamma = gamma.is_none_or(|gamma| !differs(gamma, SRGB_GAMMA));
    if is_grey {
        return gamma
            .filter(|_| !is_srgb_gamma)
            .map(|gamma| ColorProfile::new_gray_with_gamma(gamma.recip()));
    }
    let chromaticities = chromaticities.filter(|all| {
        all.iter().all(|one| *one > 0.0 && *one < 1.0)
            && all
                .iter()
                .zip(SRGB_CHROMATICITIES)
                .any(|(a, b)| differs(*a, b))
    });
    if is_srgb_gamma && chromaticities.is_none() {
        return None;
    }
    let mut profile = ColorProfile::new_srgb();
    // It would override the curves.
    profile.cicp = None;
    if let Some(gamma) = gamma {
        let curve = Some(curve_from_gamma(gamma.recip()));
        profile.red_trc = curve.clone();
        profile.green_trc = curve.clone();
        profile.blue_trc = curve;
    }
    if let Some(all) = chromaticities {
        let [white, red, green, blue] = [0, 2, 4, 6].map(|at: usize| Chromaticity {
            x: all[at],
            y: all[at + 1],
        });
        let white = XyY {
            x: white.x.into(),
            y: white.y.into(),
            yb: 1.0,
        };
        profile.update_rgb_colorimetry(white, ColorPrimaries { red, green, blue });
    }
    Some(profile)
}

/// Parses a profile.
///
/// The parser sees each colour tag once and no other. It would copy a text for each record that points at
/// it, which makes gigabytes of a small profile.
pub(crate) fn parse(icc: &[u8]) -> Option<ColorProfile> {
    let mut icc = (icc.len() <= PROFILE_BYTES_MAX).then(|| icc.to_vec())?;
    let (count, table) = icc.get_mut(TAG_COUNT_AT..)?.split_first_chunk_mut::<4>()?;
    let mut unseen = COLOUR_TAGS.to_vec();
    let (tags, _) = table.as_chunks_mut::<12>();
    for tag in tags.iter_mut().take(u32::from_be_bytes(*count) as usize) {
        match unseen.iter().position(|name| tag.starts_with(name)) {
            Some(at) => _ = unseen.swap_remove(at),
            None => tag[..4].fill(0),
        }
    }
    ColorProfile::new_from_slice(&icc)
        .inspect_err(|error| tracing::debug!(%error, "a colour profile does not parse"))
        .ok()
}

/// The conversion of one profile's colours to sRGB.
pub(crate) struct Conversion {
    from: DataColorSpace,
    transform: Arc<Transform8BitExecutor>,
}

impl Conversion {
    /// Returns `None` if the profile does not describe RGB, grey or CMYK completely.
    pub fn to_srgb(profile: &ColorProfile) -> Option<Self> {
        let from = profile.color_space;
        let layout = match from {
            DataColorSpace::Rgb | DataColorSpace::Cmyk => Layout::Rgba,
            DataColorSpace::Gray => Layout::GrayAlpha,
            _ => return None,
        };
        let srgb = ColorProfile::new_srgb();
        let options = TransformOptions::default();
        let transform = profile
            .create_transform_8bit(layout, &srgb, Layout::Rgba, options)
            .inspect_err(|error| tracing::debug!(%error, "a colour profile is unusable"))
            .ok()?;
        Some(Self { from, transform })
    }

    /// Whether it reads the four channels of a picture as inks, inverted as a JPEG stores them.
    pub fn takes_inks(&self) -> bool {
        self.from == DataColorSpace::Cmyk
    }

    /// Whether it is meant for a picture in colour, or else for a grey one.
    pub fn takes_colour(&self) -> bool {
        self.from != DataColorSpace::Gray
    }

    /// Converts a picture.
    pub fn apply(&self, image: DynamicImage) -> DynamicImage {
        let mut converted = RgbaImage::new(image.width(), image.height());
        let mut samples = if self.takes_colour() {
            image.into_rgba8().into_raw()
        } else {
            image.into_luma_alpha8().into_raw()
        };
        if self.takes_inks() {
            samples.iter_mut().for_each(|ink| *ink = !*ink);
        }
        self.transform
            .transform(&samples, &mut converted)
            .expect("both have the same number of pixels");
        converted.into()
    }
}
