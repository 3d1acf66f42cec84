//! The ISO family (ISO/IEC 14496-12): MP4, MOV, M4A, 3GP and others, and the tracks of such a file.
//!
//! Brands tell pictures from movies, but not sound from video: Android records sound as `mp42`. Only the
//! box `moov` lists the tracks, and most recorders write it last.

use super::media::{MediaType, Tracks};

/// The boxes around the box `hdlr` that names the kind of a track, the outermost first.
const PATH: [&[u8]; 3] = [b"moov", b"trak", b"mdia"];

/// Boxes that are read until the tracks are known. A track takes about ten.
const BOXES_MAX: usize = 4_096;

/// The longest header of a box, and a box `hdlr` up to the kind of its track.
const HEADER_BYTES: u64 = 16 + 12;

/// Brands of pictures and their sequences: HEIF, HEIC and AVIF.
const HEIF_BRANDS: [&[u8; 4]; 13] = [
    b"mif1", b"mif2", b"msf1", b"miaf", b"heic", b"heix", b"heim", b"heis", b"hevc", b"hevx",
    b"avif", b"avis", b"avio",
];

/// The brand of Canon's raw format.
const CR3_BRAND: &[u8; 4] = b"crx ";

/// Whether a file that begins so may be video or sound, whatever its brand. Old MOVs have no box `ftyp`.
pub fn is_movie(head: &[u8]) -> bool {
    let [_size, kind, ..] = head.as_chunks::<4>().0 else {
        return false;
    };
    match kind {
        b"ftyp" => !is_heif(head) && !brands(head).contains(CR3_BRAND),
        b"styp" | b"moov" | b"moof" | b"mdat" | b"wide" | b"free" | b"skip" | b"pnot" => true,
        _ => false,
    }
}

/// Whether a file that begins so is a HEIC or an AVIF.
pub fn is_heif(head: &[u8]) -> bool {
    brands(head).iter().any(|it| HEIF_BRANDS.contains(&it))
}

fn brands(head: &[u8]) -> &[[u8; 4]] {
    match head.as_chunks::<4>().0 {
        [size, [b'f', b't', b'y', b'p'], brands @ ..] => {
            let words = (u32::from_be_bytes(*size) as usize / 4).saturating_sub(2);
            &brands[..words.min(brands.len())]
        }
        _ => &[],
    }
}

/// The sizes of a box's header and of the whole box. A box may claim more than the `room` that is left.
pub fn box_sizes(header: &[u8], room: u64) -> Option<(usize, u64)> {
    let ([size, _kind], rest) = header.as_chunks::<4>().0.split_first_chunk()?;
    let (header_len, size) = match u32::from_be_bytes(*size) {
        0 => (8, room),
        1 => (16, u64::from_be_bytes(*rest.as_flattened().first_chunk()?)),
        size => (8, u64::from(size)),
    };
    (size >= header_len as u64).then_some((header_len, size))
}

/// The type of a movie. Its brand decides only if its tracks are unknown.
pub(super) fn media_type(head: &[u8], tracks: Option<Tracks>) -> Option<MediaType> {
    let brand = brands(head).first();
    let tracks = tracks.or(brand.map(|brand| match brand {
        b"M4A " | b"M4B " => Tracks::Sound,
        _ => Tracks::Video,
    }))?;
    Some(match (tracks, brand) {
        (Tracks::Neither, _) => MediaType::UNKNOWN,
        (Tracks::Sound, _) => MediaType::new("audio/mp4", "m4a"),
        (Tracks::Video, None | Some(b"qt  ")) => MediaType::new("video/quicktime", "mov"),
        (Tracks::Video, _) => MediaType::new("video/mp4", "mp4"),
    })
}

/// Finds the tracks of a file of `size` bytes. Returns `None` if it has no whole box `moov`.
pub(super) fn find_tracks<E>(
    size: u64,
    mut read: impl FnMut(u64, usize) -> Result<Vec<u8>, E>,
) -> Result<Option<Tracks>, E> {
    let mut tracks = Tracks::Neither;
    // The ends of the boxes around `start`, the innermost last.
    let mut ends: Vec<u64> = Vec::new();
    let mut start = 0;
    for _ in 0..BOXES_MAX {
        if ends.first() == Some(&start) {
            return Ok(Some(tracks));
        }
        ends.retain(|end| *end > start);
        let room = ends.last().unwrap_or(&size) - start;
        let header = read(start, room.min(HEADER_BYTES) as usize)?;
        let Some((header_len, len)) = box_sizes(&header, room).filter(|(_, len)| *len <= room)
        else {
            if ends.is_empty() {
                break;
            }
            // QuickTime may end a list of boxes with four zeros.
            start += room;
            continue;
        };
        let kind = &header[4..8];
        if PATH.get(ends.len()) == Some(&kind) {
            ends.push(start + len);
            start += header_len as u64;
            continue;
        }
        if ends.len() == PATH.len() && kind == b"hdlr" {
            tracks = tracks.max(match header.get(header_len + 8..header_len + 12) {
                Some(b"vide") => Tracks::Video,
                Some(b"soun") => Tracks::Sound,
                _ => Tracks::Neither,
            });
        }
        start += len;
    }
    Ok(None)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn boxed(kind: &[u8], body: &[u8]) -> Vec<u8> {
        [&(body.len() as u32 + 8).to_be_bytes(), kind, body].concat()
    }

    /// A movie whose tracks stand behind so many bytes of data.
    fn movie(brand: &str, data_bytes: usize, tracks: &[&str]) -> Vec<u8> {
        let tracks = tracks.iter().flat_map(|kind| {
            let handler = boxed(b"hdlr", &[&[0; 8], kind.as_bytes()].concat());
            boxed(b"trak", &boxed(b"mdia", &handler))
        });
        [
            boxed(b"ftyp", &[brand.as_bytes(), &[0; 4]].concat()),
            boxed(b"mdat", &vec![0; data_bytes]),
            boxed(b"moov", &Vec::from_iter(tracks)),
        ]
        .concat()
    }

    #[test]
    fn the_tracks_decide_and_not_the_brand() {
        let cases: [(&str, &[&str], &str); 8] = [
            ("mp42", &["soun"], "m4a"),
            ("qt  ", &["soun", "text"], "m4a"),
            ("M4A ", &["soun", "vide"], "mp4"),
            ("XAVC", &["vide", "soun", "meta"], "mp4"),
            ("3gp5", &["vide"], "mp4"),
            ("qt  ", &["vide"], "mov"),
            ("isom", &["sbtl"], "bin"),
            ("avif", &["vide"], "avif"),
        ];
        for (brand, tracks, ending) in cases {
            let file = movie(brand, 100_000, tracks);
            assert_eq!(MediaType::sniff(&file).ending, ending, "{brand} {tracks:?}");
        }
    }

    #[test]
    fn a_video_that_is_cut_off_within_its_tracks_is_no_sound() {
        let file = movie("mp42", 0, &["soun", "vide"]);
        assert_eq!(MediaType::sniff(&file[..file.len() - 9]).ending, "mp4");
    }

    proptest! {
        #[test]
        fn parser_a_changed_movie_is_read_only_within_its_size(
            changes in prop::collection::vec((any::<prop::sample::Index>(), any::<u8>()), 0..9),
            end in any::<prop::sample::Index>(),
        ) {
            let mut file = movie("mp42", 8, &["soun", "vide"]);
            for (at, byte) in changes {
                *at.get_mut(&mut file) = byte;
            }
            for file in [&file[..], &file[..end.index(file.len())]] {
                let read = |at: u64, len: usize| file.get(at as usize..at as usize + len).map(Vec::from).ok_or(at);
                prop_assert!(find_tracks(file.len() as u64, read).is_ok());
            }
        }
    }
}
