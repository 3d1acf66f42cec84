use std::io::{Cursor, Read as _};

use proptest::prelude::*;

use super::XMP;
use crate::metadata::cleaned;

/// How a box states its size.
#[derive(Debug, Clone, Copy)]
enum Size {
    Short,
    Long,
    ToTheEnd,
}

fn sized(size: Size, kind: &[u8; 4], body: &[u8]) -> Vec<u8> {
    let len = body.len() as u32;
    let (short, long) = match size {
        Size::Short => (len + 8, Vec::new()),
        Size::Long => (1, u64::from(len + 16).to_be_bytes().to_vec()),
        Size::ToTheEnd => (0, Vec::new()),
    };
    [&short.to_be_bytes()[..], kind, &long, body].concat()
}

fn boxed(kind: &[u8; 4], parts: &[&[u8]]) -> Vec<u8> {
    sized(Size::Short, kind, &parts.concat())
}

fn read_in_steps(bytes: &[u8], step: usize) -> Vec<u8> {
    let mut reader = cleaned(Cursor::new(bytes), bytes.len() as u64).expect("readable");
    let mut read = Vec::new();
    let mut buffer = vec![0; step];
    loop {
        match reader.read(&mut buffer).expect("readable") {
            0 => return read,
            len => read.extend(&buffer[..len]),
        }
    }
}

/// A file with metadata in every place, or with what is to be left of it.
fn video(start: &[u8], size: Size, is_blanked: bool) -> Vec<u8> {
    let place = boxed(b"\xa9xyz", &[b"+35.6586+139.7454/"]);
    video_at(start, size, is_blanked, &place)
}

fn video_at(start: &[u8], size: Size, is_blanked: bool, place: &[u8]) -> Vec<u8> {
    let metadata = |size, kind, body: &[u8]| {
        if is_blanked {
            sized(size, b"free", &vec![0; body.len()])
        } else {
            sized(size, kind, body)
        }
    };
    let place = metadata(Size::Short, b"udta", place);
    let camera = metadata(Size::Long, b"meta", b"com.apple.quicktime.model");
    let media = boxed(b"mdia", &[&camera, &boxed(b"minf", &[b"samples"])]);
    let track = sized(
        Size::Long,
        b"trak",
        &[&boxed(b"tkhd", &[b"size"])[..], &place, &media, &camera].concat(),
    );
    [
        start,
        &boxed(
            b"mdat",
            &[
                &boxed(b"udta", &[b"frames that look like a box"]),
                &[7; 9_000],
            ],
        ),
        &boxed(
            b"moov",
            &[
                &boxed(b"mvhd", &[b"length"]),
                &track,
                &track,
                &place,
                &camera,
                &[0; 4],
            ],
        ),
        &boxed(b"moof", &[&boxed(b"traf", &[&place])]),
        &boxed(b"uuid", &[&[9; 16], b"spherical"]),
        &camera,
        &metadata(size, b"uuid", &[&XMP[..], b"<dc:creator>Aya"].concat()),
    ]
    .concat()
}

#[test]
fn place_camera_and_name_are_blanked_and_nothing_moves() {
    let starts = [
        boxed(b"ftyp", &[b"isom\0\0\0\0mp42"]),
        boxed(b"ftyp", &[b"qt  "]),
        Vec::new(),
    ];
    for start in starts {
        for size in [Size::Short, Size::Long, Size::ToTheEnd] {
            for step in [1, 7, 100_000] {
                let read = read_in_steps(&video(&start, size, false), step);
                assert!(
                    read == video(&start, size, true),
                    "{start:?}, {size:?}, {step}"
                );
            }
        }
    }
}

#[test]
fn a_video_that_was_cut_off_tells_nothing_either() {
    let start = boxed(b"ftyp", &[b"mp42"]);
    let whole = video(&start, Size::Short, false);
    for len in 9_000..whole.len() {
        let read = read_in_steps(&whole[..len], 4_096);
        assert_eq!(read.len(), len);
        for told in [b"+35.", b"com.", b"<dc:"] {
            assert!(
                !read[9_000..].windows(4).any(|bytes| bytes == told),
                "{len}"
            );
        }
    }
}

#[test]
fn pictures_and_other_files_stay_as_they_are() {
    let starts = [
        boxed(b"ftyp", &[b"heic\0\0\0\0mif1heic"]),
        boxed(b"ftyp", &[b"avif\0\0\0\0"]),
        boxed(b"ftyp", &[b"iso8\0\0\0\0mp41msf1"]),
        boxed(b"JXL ", &[b"\r\n\x87\n"]),
    ];
    for start in starts {
        // Its boxes are those of a video, but it has no place to blank.
        let file = video_at(&start, Size::Short, false, b"");
        assert!(read_in_steps(&file, 4_096) == file, "{start:?}");
    }
}

/// Boxes within boxes, with right and wrong sizes, and bytes between them.
fn boxes() -> impl Strategy<Value = Vec<u8>> {
    let kinds: &[&[u8; 4]] = &[
        b"moov", b"trak", b"mdia", b"udta", b"meta", b"uuid", b"mdat", b"ftyp",
    ];
    let leaf = prop_oneof![
        prop::collection::vec(any::<u8>(), 0..20),
        Just(XMP.to_vec())
    ];
    leaf.prop_recursive(5, 24, 4, move |inner| {
        let size = prop::sample::select(&[Size::Short, Size::Long, Size::ToTheEnd][..]);
        let wrong_size = prop::option::weighted(0.1, prop_oneof![0..40_u32, Just(u32::MAX)]);
        let parts = (
            size,
            wrong_size,
            prop::sample::select(kinds),
            prop::collection::vec(inner, 0..4),
        );
        parts.prop_map(|(size, wrong_size, kind, children)| {
            let mut bytes = sized(size, kind, &children.concat());
            if let Some(size) = wrong_size {
                bytes[..4].copy_from_slice(&size.to_be_bytes());
            }
            bytes
        })
    })
}

proptest! {
    #[test]
    fn parser_any_boxes_are_only_blanked(body in boxes(), has_brand: bool, step in 1..64_usize) {
        let start = if has_brand { boxed(b"ftyp", &[b"isom"]) } else { Vec::new() };
        let file = [start, body].concat();
        let read = read_in_steps(&file, step);
        prop_assert_eq!(read.len(), file.len());
        let is_kept_or_blank = |(read, was): (&u8, &u8)| read == was || b"free\0".contains(read);
        prop_assert!(read.iter().zip(&file).all(is_kept_or_blank));
        prop_assert_eq!(&read_in_steps(&file, 4_096), &read);
        prop_assert_eq!(&read_in_steps(&read, step), &read);
    }
}
