//! The segments of a JPEG (ITU-T T.81, annex B).

use std::{collections::BTreeMap, io::BufRead as _};

use super::{EXIF_PREFIX, Parts, big_endian};
use crate::colour;

const SOF_BASELINE: u8 = 0xc0;
const SOF_PROGRESSIVE: u8 = 0xc2;
const DHT: u8 = 0xc4;
const EOI: u8 = 0xd9;
const SOS: u8 = 0xda;
const DQT: u8 = 0xdb;
const DRI: u8 = 0xdd;
const APP0: u8 = 0xe0;
const APP1: u8 = 0xe1;
const APP2: u8 = 0xe2;
const APP14: u8 = 0xee;

/// A scan of a few bytes makes the decoder visit the whole picture. Encoders write about ten.
const SCANS_MAX: usize = 40;

/// The frame header.
struct Frame {
    is_progressive: bool,
    components: u8,
    /// Samples of all components together.
    samples: u64,
}

pub(super) fn read(bytes: &[u8], parts: &mut Parts) -> Option<()> {
    let mut rest = bytes.strip_prefix(b"\xff\xd8")?;
    parts.stripped.extend_from_slice(b"\xff\xd8");
    parts.lacks_end = true;
    let mut frame = None;
    let mut scans = 0;
    let mut profile = BTreeMap::new();
    loop {
        take_until_marker(&mut rest);
        if rest.get(1) == Some(&EOI) {
            parts.stripped.extend_from_slice(&rest[..2]);
            parts.lacks_end = false;
            break;
        }
        let Some(segment) = take_segment(&mut rest) else {
            break;
        };
        let marker = segment[1];
        let body = &segment[4..];
        match marker {
            // The limits are checked for one frame.
            SOF_BASELINE..=SOF_PROGRESSIVE if frame.is_some() => break,
            SOF_BASELINE..=SOF_PROGRESSIVE => frame = Some(read_frame(marker, body, parts)?),
            SOS if scans == SCANS_MAX => return None,
            SOS => {
                if scans == 0 {
                    parts.scratch_bytes = frame.as_ref()?.coefficient_bytes(*body.first()?);
                }
                scans += 1;
            }
            DHT | DQT | DRI => {}
            // These two say whether the components are YCbCr, RGB, YCCK or CMYK.
            APP0 if body.starts_with(b"JFIF\0") => {}
            APP14 if body.starts_with(b"Adobe") => {}
            _ => {
                if marker == APP1 && body.starts_with(EXIF_PREFIX) {
                    parts.read_exif(body);
                } else if marker == APP2
                    && let Some([number, _count, data @ ..]) = body.strip_prefix(b"ICC_PROFILE\0")
                {
                    profile.insert(*number, data);
                }
                continue;
            }
        }
        parts.stripped.extend_from_slice(segment);
        if marker == SOS {
            parts
                .stripped
                .extend_from_slice(take_until_marker(&mut rest));
        }
    }
    parts.set_profile(colour::parse(
        &profile.into_values().collect::<Vec<_>>().concat(),
    ));
    // The decoder copies the file.
    parts.scratch_bytes += parts.stripped.len() as u64;
    (scans > 0).then_some(())
}

fn read_frame(marker: u8, body: &[u8], parts: &mut Parts) -> Option<Frame> {
    let (header, components) = body.split_at_checked(6)?;
    parts.size = (big_endian(&header[3..5]), big_endian(&header[1..3]));
    parts.is_cmyk = header[5] == 4;
    let factors = components.as_chunks::<3>().0.iter();
    let factors = factors.map(|[_, factors, _]| (u64::from(factors >> 4), u64::from(factors & 15)));
    let finest = factors.clone().map(|(x, _)| x).max()? * factors.clone().map(|(_, y)| y).max()?;
    let samples =
        (parts.pixels() * factors.map(|(x, y)| x * y).sum::<u64>()).checked_div(finest)?;
    Some(Frame {
        is_progressive: marker == SOF_PROGRESSIVE,
        components: header[5],
        samples,
    })
}

impl Frame {
    /// The decoder keeps all coefficients unless one scan holds the whole picture.
    fn coefficient_bytes(&self, components_in_first_scan: u8) -> u64 {
        if self.is_progressive {
            // 16 bits and a flag for each.
            self.samples * 17 / 8
        } else if components_in_first_scan == self.components {
            0
        } else {
            self.samples * 4
        }
    }
}

/// Takes a marker with its length and body.
fn take_segment<'a>(rest: &mut &'a [u8]) -> Option<&'a [u8]> {
    let length = big_endian(rest.get(2..4)?) as usize;
    rest.split_off(..2 + length.max(2))
}

/// Takes the entropy-coded data, or the padding, before the next marker that is no restart.
fn take_until_marker<'a>(rest: &mut &'a [u8]) -> &'a [u8] {
    let start = *rest;
    while rest.skip_until(0xff).is_ok() && !rest.is_empty() {
        if !matches!(rest[0], 0 | 0xd0..=0xd7 | 0xff) {
            let (data, marker) = start.split_at(start.len() - rest.len() - 1);
            *rest = marker;
            return data;
        }
    }
    start
}
