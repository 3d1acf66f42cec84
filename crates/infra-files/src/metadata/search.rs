//! Searches a file for coordinates.
//!
//! Looks for the ways in which a location is written instead of following a container. That also works for
//! an unknown format, for a damaged file, and for the further pictures and the film that phones append.

use std::{
    io::{self, Cursor},
    ops::Range,
    sync::LazyLock,
};

use super::{blanked::Blank, exif, packed, view::View};

/// Bytes that are searched at each end of a file. Formats keep their metadata there.
const END_BYTES: u64 = 32 << 20;

/// Bytes that are searched at a time.
const CHUNK_BYTES: u64 = 1 << 20;

/// Bytes that tell what a marker is, from its start.
const MARKER_BYTES_MAX: usize = 128;

/// Markers for which more of the file is read. This bounds time and memory.
const PROBES_MAX: usize = 256;

/// Bytes on each side of a property in which its XMP packet is looked for.
const XMP_BYTES_MAX: u64 = 64 << 10;

/// The sizes of a box with a location.
const BOX_BYTES: Range<u64> = 12..1_024;

/// What may begin at some byte.
#[derive(Clone, Copy)]
enum Marker {
    /// The header of EXIF data or of a TIFF.
    Tiff,
    /// A property of XMP.
    Xmp,
    /// The name of a box of the ISO family.
    Box,
    /// A text chunk of a PNG.
    PngText,
    /// A compressed box of JPEG XL.
    Brotli,
    /// A location that cannot be blanked.
    Fixed,
}

const MARKERS: &[(&[u8], Marker)] = &[
    (b"II*\0", Marker::Tiff),
    (b"MM\0*", Marker::Tiff),
    // BigTIFF, and the raw formats of Olympus and Panasonic.
    (b"II+\0", Marker::Tiff),
    (b"MM\0+", Marker::Tiff),
    (b"IIRO", Marker::Tiff),
    (b"IIRS", Marker::Tiff),
    (b"MMOR", Marker::Tiff),
    (b"IIU\0", Marker::Tiff),
    (b":GPSLatitude", Marker::Xmp),
    // As drones spell it.
    (b":GpsLatitude", Marker::Xmp),
    // QuickTime and 3GPP.
    (b"\xa9xyz\0", Marker::Box),
    (b"loci\0\0\0\0", Marker::Box),
    (b"tEXt", Marker::PngText),
    (b"zTXt", Marker::PngText),
    (b"iTXt", Marker::PngText),
    (b"brobExif", Marker::Brotli),
    (b"brobxml ", Marker::Brotli),
    // The name of a tag of Matroska, and the id of its text.
    (b"LOCATION\x44\x87", Marker::Fixed),
    // The tracks of GoPro, of dashcams (NMEA) and of DJI.
    (b"GPS5l\x14", Marker::Fixed),
    (b"GPS9?\x20", Marker::Fixed),
    (b"$GPRMC,", Marker::Fixed),
    (b"$GNRMC,", Marker::Fixed),
    (b"[latitude: ", Marker::Fixed),
];

/// For each pair of bytes, whether a marker or coordinates may begin with it.
static STARTS: LazyLock<Vec<bool>> = LazyLock::new(|| {
    let mut starts = vec![false; 1 << 16];
    for (bytes, _) in MARKERS {
        starts[pair(bytes[0], bytes[1])] = true;
    }
    for next in *b"0123456789\0" {
        starts[pair(b'+', next)] = true;
        starts[pair(b'-', next)] = true;
    }
    starts
});

/// The result of a search.
#[derive(Default)]
pub(super) struct Found {
    pub has_location: bool,
    /// They remove those locations that can be blanked.
    pub blanks: Vec<Blank>,
}

/// Searches both ends of a file, and the ranges `also` between them.
pub(super) fn search(file: &mut View<'_>, also: &[Range<u64>]) -> io::Result<Found> {
    let head_end = file.size.min(END_BYTES);
    let tail_start = file.size.saturating_sub(END_BYTES).max(head_end);
    let between = also
        .iter()
        .map(|it| it.start.max(head_end)..it.end.min(tail_start));
    let ends = [0..head_end, tail_start..file.size];
    let mut search = Search::default();
    for range in ends.into_iter().chain(between) {
        search.scan(file, range)?;
    }
    Ok(search.found)
}

#[derive(Default)]
struct Search {
    found: Found,
    probes: usize,
    /// Whether the bytes were unpacked, so that their positions are not those of the file.
    is_unpacked: bool,
}

impl Search {
    fn scan(&mut self, file: &mut View<'_>, range: Range<u64>) -> io::Result<()> {
        let starts = STARTS.as_slice();
        let end = range.end;
        for start in range.step_by(CHUNK_BYTES as usize) {
            let len = (end - start).min(CHUNK_BYTES) as usize;
            let chunk = file.read(start, len + MARKER_BYTES_MAX)?;
            for (index, two) in chunk.windows(2).take(len).enumerate() {
                if starts[pair(two[0], two[1])]
                    && let Some(marker) = marker_at(&chunk[index..])
                {
                    self.probe(file, marker, start + index as u64)?;
                }
            }
        }
        Ok(())
    }

    fn probe(&mut self, file: &mut View<'_>, marker: Marker, at: u64) -> io::Result<()> {
        let may_read = self.probes < PROBES_MAX;
        let may_unpack = may_read && !self.is_unpacked;
        self.probes += 1;
        match marker {
            Marker::Tiff if may_read => {
                let blanks = exif::gps_blanks(file, at)?;
                if !blanks.is_empty() {
                    self.add(blanks);
                }
            }
            Marker::Xmp if may_read => self.add(xmp_blank(file, at)?),
            Marker::Box if may_read => {
                let size = file.length_before(at)?;
                if BOX_BYTES.contains(&size) {
                    self.add(Blank::free_box(at, at + 4..at + size - 4));
                }
            }
            Marker::PngText if may_unpack => self.scan_unpacked(packed::png_text(file, at)?)?,
            Marker::Brotli if may_unpack => self.scan_unpacked(packed::brotli_box(file, at)?)?,
            Marker::Xmp | Marker::Box | Marker::Fixed => self.found.has_location = true,
            Marker::Tiff | Marker::PngText | Marker::Brotli => {}
        }
        Ok(())
    }

    fn scan_unpacked(&mut self, bytes: Vec<u8>) -> io::Result<()> {
        let size = bytes.len() as u64;
        self.is_unpacked = true;
        self.scan(&mut View::new(&mut Cursor::new(bytes), size), 0..size)?;
        self.is_unpacked = false;
        Ok(())
    }

    /// Records a location, and the blanks that remove it.
    fn add(&mut self, blanks: impl IntoIterator<Item = Blank>) {
        self.found.has_location = true;
        if !self.is_unpacked {
            self.found.blanks.extend(blanks);
        }
    }
}

fn pair(first: u8, second: u8) -> usize {
    usize::from(u16::from_le_bytes([first, second]))
}

fn marker_at(bytes: &[u8]) -> Option<Marker> {
    if matches!(bytes, [b'+' | b'-', ..]) {
        return begins_with_coordinates(bytes).then_some(Marker::Fixed);
    }
    let known = MARKERS.iter().find(|(it, _)| bytes.starts_with(it));
    known.map(|(_, marker)| *marker)
}

/// Recognises ISO 6709, such as `+35.6+139.7/` or `+35.6+139.7+040.0/`. Phones and ffmpeg write it into the
/// tags of any container, and into those of WMV as UTF-16.
fn begins_with_coordinates(bytes: &[u8]) -> bool {
    let step = if bytes.get(1) == Some(&0) { 2 } else { 1 };
    let text = bytes.iter().take(MARKER_BYTES_MAX).step_by(step);
    let mut text = text.copied().peekable();
    let mut numbers = 0;
    while text.next_if(|it| b"+-".contains(it)).is_some() {
        let whole = std::iter::from_fn(|| text.next_if(u8::is_ascii_digit)).count();
        let has_point = text.next_if_eq(&b'.').is_some();
        let fraction = std::iter::from_fn(|| text.next_if(u8::is_ascii_digit)).count();
        // Without a fraction it could be a date. Only the altitude may lack one.
        if whole == 0 || (numbers < 2 && (!has_point || fraction == 0)) {
            return false;
        }
        numbers += 1;
    }
    // The name of a reference system may stand before the slash.
    let is_ended = text.peek() == Some(&b'/') || text.take(3).eq(*b"CRS");
    matches!(numbers, 2 | 3) && is_ended
}

/// Empties the XMP packet around a property: it may also name the street and the town.
fn xmp_blank(file: &mut View<'_>, at: u64) -> io::Result<Option<Blank>> {
    let start = at.saturating_sub(XMP_BYTES_MAX);
    let bytes = file.read(start, 2 * XMP_BYTES_MAX as usize)?;
    let content = rdf_content(&bytes, (at - start) as usize);
    Ok(content.map(|content| Blank {
        range: start + content.start as u64..start + content.end as u64,
        filler: b" ",
    }))
}

/// The content of the element `rdf:RDF` around `at`, unless other bytes interrupt it, as the segments of a
/// JPEG do.
fn rdf_content(bytes: &[u8], at: usize) -> Option<Range<usize>> {
    let open = memchr::memmem::rfind(&bytes[..at], b"<rdf:RDF")?;
    let start = open + memchr::memchr(b'>', &bytes[open..])? + 1;
    let end = start + memchr::memmem::find(&bytes[start..], b"</rdf:RDF>")?;
    (end > at && str::from_utf8(&bytes[start..end]).is_ok()).then_some(start..end)
}
