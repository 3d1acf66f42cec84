//! Nothing but pixels leaves the codec.

use image::ImageFormat;
use kukuri_ports::{Crop, Treatment};

use crate::{files::*, support::*};

const MARKER: &[u8] = b"a heron on the weir";

const XMP: &[u8] = br#"<rdf:Description exif:GPSLatitude="35,36.0N"/>"#;

/// The start of a motion photo's film, with its place.
const FILM: &[u8] = b"\0\0\0\x10ftypmp42\0\0\0\0\0\0\0\x1a\xa9xyz\0\x0e\x15\xc7+35.60+139.70/";

/// Pairs of a file, and the same with the marker in every place for metadata and behind its end.
fn marked() -> Vec<(Vec<u8>, Vec<u8>)> {
    let exif = [&exif(1, 35), MARKER].concat();
    let mut pairs = Vec::new();
    for format in TAGGED {
        for (block, data) in [
            (Block::Exif, &exif[..]),
            (Block::Profile, MARKER),
            (Block::Xmp, MARKER),
        ] {
            pairs.push((card(format), with(&card(format), block, data)));
        }
    }

    let jpeg = fixture("progressive.jpg");
    let segments: Vec<u8> = (0xe0..=0xef)
        .chain([0xfe])
        .flat_map(|marker| jpeg_segment(marker, MARKER))
        .collect();
    pairs.push((
        jpeg.clone(),
        insert(&insert(&jpeg, jpeg.len() - 2, &segments), 2, &segments),
    ));

    let text = [b"Author\0", MARKER].concat();
    let chunks = [
        b"tEXt", b"zTXt", b"tIME", b"sPLT", b"prVt", b"acTL", b"gAMA",
    ]
    .map(|kind| png_chunk(kind, &text))
    .concat();
    for png in [card(ImageFormat::Png), apng()] {
        let marked = insert(&insert(&png, png.len() - 12, &chunks), 33, &chunks);
        pairs.push((png, marked));
    }

    let gif = fixture("animated.gif");
    let extensions = [
        gif_extension(0xfe, &[MARKER]),
        gif_extension(0x01, &[&[0; 12], MARKER]),
        gif_extension(0xff, &[b"XMP DataXMP", MARKER, XMP]),
    ];
    let marked = insert(&gif, gif.len() - 1, &extensions.concat());
    // A further sub-block of an extension that is kept.
    let sub_block = [&[MARKER.len() as u8], MARKER].concat();
    let marked = insert(&marked, position(&gif, b"NETSCAPE") + 15, &sub_block);
    pairs.push((gif, marked));

    let animation = fixture("animated.webp");
    let last = memchr::memmem::rfind(&animation, b"ANMF").expect("a frame");
    let unknown = webp_chunk(b"note", MARKER);
    let marked = webp(&[
        &webp_header(animation[20] | 0x2c),
        &webp_chunk(b"ICCP", MARKER),
        &animation[30..last],
        &webp_chunk(b"ANMF", &[&animation[last + 8..], &unknown].concat()),
        &webp_chunk(b"EXIF", &exif),
        &webp_chunk(b"XMP ", XMP),
        &unknown,
    ]);
    pairs.push((animation, marked));

    pairs
        .into_iter()
        .map(|(plain, marked)| (plain, [&marked, MARKER, FILM].concat()))
        .collect()
}

#[test]
fn metadata_changes_no_byte_of_a_preview_or_of_what_is_sent() {
    for (case, (plain, marked)) in marked().iter().enumerate() {
        assert!(contains(marked, MARKER), "{case}");
        let made = |file| [preview(file).expect("a picture"), send(file)];
        assert_eq!(made(marked), made(plain), "{case}");
        for picture in made(marked) {
            assert!(!contains(&picture.bytes, MARKER), "{case}");
        }
    }
}

#[test]
fn place_and_camera_are_in_no_photo() {
    let file = fixture("located.jpg");
    assert!(contains(&file, b"Heron"));
    for picture in [
        send(&file),
        prepare(&file, Treatment::Photo(Crop::MIDDLE)).expect("a photo"),
        prepare(&file, Treatment::SmallCopy).expect("a small copy"),
    ] {
        assert!(!contains(&picture.bytes, b"Heron"));
    }
}

#[test]
fn bytes_among_the_pixels_reach_no_preview() {
    // Stored without compression, the pixels spell the marker.
    let mut compressor =
        fdeflate::StoredOnlyCompressor::new(std::io::Cursor::new(Vec::new())).expect("memory");
    compressor
        .write_data(&[&[0], MARKER, &[0]].concat())
        .expect("memory");
    let data = compressor.finish().expect("memory").into_inner();
    let template = encode(&noise(5, 1), ImageFormat::Png);
    let file = [
        &template[..33],
        &png_chunk(b"IDAT", &data),
        &png_chunk(b"IEND", &[]),
    ]
    .concat();
    assert!(contains(&file, MARKER));
    assert!(!contains(&preview(&file).expect("a picture").bytes, MARKER));
}
