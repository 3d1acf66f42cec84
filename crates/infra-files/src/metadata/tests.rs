use std::io::Cursor;

use proptest::{prelude::*, sample::Index};

use super::*;

const XMP: &[u8] = br#"<rdf:Description exif:GPSLatitude="35,36.0N"/>"#;

/// The start of a motion photo's film, with its place.
const FILM: &[u8] = b"\0\0\0\x10ftypmp42\0\0\0\0\0\0\0\x1a\xa9xyz\0\x0e\x15\xc7+35.60+139.70/";

fn read(path: &str) -> Vec<u8> {
    std::fs::read(format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))).expect("a fixture")
}

fn fixture(name: &str) -> Vec<u8> {
    read(&format!("tests/fixtures/{name}"))
}

fn picture(name: &str) -> Vec<u8> {
    read(&format!("../infra-pictures/tests/fixtures/{name}"))
}

fn examined(file: &[u8]) -> (bool, Cleaning) {
    let found = examine(Cursor::new(file), file.len() as u64).expect("readable");
    (found.has_location, found.cleaning)
}

fn copy_of(file: &[u8]) -> Vec<u8> {
    let mut reader = cleaned(Cursor::new(file), file.len() as u64).expect("readable");
    let mut copy = Vec::new();
    reader.read_to_end(&mut copy).expect("readable");
    copy
}

fn find(bytes: &[u8], part: &[u8]) -> Option<usize> {
    memchr::memmem::find(bytes, part)
}

fn boxed(kind: &[u8], body: &[u8]) -> Vec<u8> {
    [&(body.len() as u32 + 8).to_be_bytes()[..], kind, body].concat()
}

/// A directory at `at` with a latitude, and its value.
fn gps_directory(at: u32, degrees: u32) -> Vec<u8> {
    let words = [3, at + 18, 0, degrees, 1, 0, 1, 0, 1].map(u32::to_le_bytes);
    [&[1, 0, 2, 0, 5, 0][..], words.as_flattened()].concat()
}

/// A TIFF whose directories follow so many bytes of pixels.
fn tiff(pixels: u32, degrees: u32) -> Vec<u8> {
    let page = 8 + pixels;
    let gps = 26 + pixels;
    let parts: [&[u8]; 7] = [
        b"II*\0",
        &page.to_le_bytes(),
        &vec![7; pixels as usize],
        &[1, 0, 0x25, 0x88, 4, 0, 1, 0, 0, 0],
        &gps.to_le_bytes(),
        &[0; 4],
        &gps_directory(gps, degrees),
    ];
    parts.concat()
}

fn cr3() -> Vec<u8> {
    let gps = [&b"II*\0\x08\0\0\0"[..], &gps_directory(8, 35)].concat();
    let canon = [&[0x85; 16][..], &boxed(b"CMT4", &gps)].concat();
    let movie = boxed(b"moov", &boxed(b"uuid", &canon));
    [boxed(b"ftyp", b"crx \0\0\0\x01crx isom"), movie].concat()
}

fn png(kind: &[u8], head: &[u8], text: &[u8]) -> Vec<u8> {
    let data = [head, &fdeflate::compress_to_vec(text)].concat();
    let len = (data.len() as u32).to_be_bytes();
    [&b"\x89PNG\r\n\x1a\n"[..], &len, kind, &data, &[0; 4]].concat()
}

fn branded(brand: &[u8]) -> Vec<u8> {
    let file = fixture("xavc.mp4");
    [&file[..8], brand, &file[12..]].concat()
}

/// Files with a location, and what a copy of each leaves out.
fn located() -> Vec<(&'static str, Vec<u8>, Cleaning)> {
    use Cleaning::{Location, Metadata, None as Nothing};

    let jpeg = picture("located.jpg");
    let plain = picture("progressive.jpg");
    let cut = jpeg[..find(&jpeg, b"\xff\xda").expect("a scan")].to_vec();
    let raw = format!("\nexif\n      68\n{}\n", hex::encode(tiff(0, 35)));
    let brob = boxed(b"brob", &[&b"xml "[..], &fixture("xmp.br")].concat());
    let jxl = [
        boxed(b"JXL ", b"\r\n\x87\n"),
        brob,
        boxed(b"jxlc", b"pixels"),
    ];
    let track = [fixture("film.mov"), boxed(b"mdat", b"GPS5l\x14\0\x01")];
    let webp = [
        picture("lossy.webp"),
        b"EXIF\x44\0\0\0".to_vec(),
        tiff(0, 35),
    ];
    let mut files = vec![
        ("3gp4", branded(b"3gp4"), Metadata),
        ("iso8", branded(b"iso8"), Metadata),
        ("hvc1", branded(b"hvc1"), Metadata),
        ("an unknown brand", branded(b"abcd"), Metadata),
        ("a GPS track", track.concat(), Nothing),
        ("HEIC", picture("located.heic"), Location),
        ("WebP", webp.concat(), Location),
        ("JPEG", jpeg.clone(), Location),
        ("a JPEG that was cut off", cut, Location),
        ("a second picture", [&plain[..], &jpeg].concat(), Location),
        ("a motion photo", [&plain[..], FILM].concat(), Location),
        (
            "XMP without its packet",
            [&plain[..], XMP].concat(),
            Nothing,
        ),
        ("CR3", cr3(), Nothing),
        ("a directory behind the pixels", tiff(70_000, 35), Nothing),
        ("JPEG XL with Brotli", jxl.concat(), Nothing),
        (
            "a raw profile",
            png(b"zTXt", b"Raw profile type exif\0\0", raw.as_bytes()),
            Nothing,
        ),
        (
            "compressed XMP",
            png(b"iTXt", b"XML:com.adobe.xmp\0\x01\0\0\0", XMP),
            Nothing,
        ),
        (
            "a photo in an archive",
            [&b"PK\x03\x04"[..], &jpeg].concat(),
            Nothing,
        ),
    ];
    for (name, cleaning) in [
        ("xavc.mp4", Metadata),
        ("film.mov", Metadata),
        ("keys.mov", Metadata),
        ("tone.m4a", Metadata),
        ("card.avif", Location),
        ("film.mkv", Nothing),
        ("film.webm", Nothing),
        ("film.wmv", Nothing),
        ("tone.mp3", Nothing),
        ("card.jxl", Nothing),
        ("card.tiff", Nothing),
    ] {
        files.push((name, fixture(name), cleaning));
    }
    files
}

#[test]
fn a_location_is_found_and_blanked_where_that_is_possible() {
    for (name, file, cleaning) in located() {
        assert_eq!(examined(&file), (true, cleaning), "{name}");
        let copy = copy_of(&file);
        assert_eq!(copy.len(), file.len(), "{name}");
        assert_eq!(examined(&copy).0, cleaning == Cleaning::None, "{name}");
    }
}

#[test]
fn a_picture_loses_its_coordinates_and_keeps_its_pixels() {
    // 139 degrees and 41 minutes, as ExifTool writes them.
    let longitude = b"\0\0\0\x8b\0\0\0\x01\0\0\0\x29";
    for (file, pixel_bytes) in [
        (picture("located.jpg"), 300),
        (picture("located.heic"), 0x45),
        (fixture("card.avif"), 0x8c),
    ] {
        let copy = copy_of(&file);
        let pixels = file.len() - pixel_bytes;
        assert!(find(&file, longitude).is_some() && find(&copy, longitude).is_none());
        assert_eq!(copy[pixels..], file[pixels..]);
        // The first directory has the orientation.
        let exif = find(&file, b"MM\0*").expect("EXIF data");
        assert_eq!(copy[exif..][..60], file[exif..][..60]);
    }
    let avif = fixture("card.avif");
    assert!(find(&avif, b"Kyoto").is_some() && find(&copy_of(&avif), b"Kyoto").is_none());
}

#[test]
fn no_location_is_found_where_there_is_none() {
    for file in [
        picture("progressive.jpg"),
        picture("lossy.webp"),
        picture("interlaced.png"),
        tiff(9, 0),
        b"The free loci of 2026-07-04/05 are -1.5+2.5, and +1-2/3.".to_vec(),
        Vec::new(),
    ] {
        assert_eq!(examined(&file), (false, Cleaning::None), "{file:?}");
        assert_eq!(copy_of(&file), file);
    }
    let film = copy_of(&fixture("film.mov"));
    assert_eq!(examined(&film), (false, Cleaning::Metadata));
}

#[test]
fn a_location_is_found_across_chunks_and_deep_in_a_large_file() {
    for before in (1 << 20) - 12..=1 << 20 {
        let file = [&vec![0; before][..], b"+35.0+139.0/"].concat();
        assert!(examined(&file).0, "{before}");
    }
    let frames = boxed(b"mdat", &vec![0; 33 << 20]);
    let film = fixture("film.mov");
    let movie = find(&film, b"moov").expect("a movie") - 4;
    let middle = [&film[..movie], &frames, &film[movie..], &frames].concat();
    assert_eq!(examined(&middle), (true, Cleaning::Metadata));
    assert!(examined(&[&frames[..], &frames, &fixture("film.mkv")].concat()).0);
}

#[test]
fn a_text_is_not_inflated_beyond_its_bound() {
    let text = |zeros: usize| [&vec![0; zeros][..], XMP].concat();
    assert!(examined(&png(b"zTXt", b"a\0\0", &text(1 << 19))).0);
    assert!(!examined(&png(b"zTXt", b"a\0\0", &text(1 << 20))).0);
}

static FILES: std::sync::LazyLock<Vec<Vec<u8>>> =
    std::sync::LazyLock::new(|| located().into_iter().map(|(_, file, _)| file).collect());

proptest! {
    #[test]
    fn parser_a_cleaned_copy_of_a_changed_file_has_no_location(
        file in any::<Index>(),
        changes in prop::collection::vec((any::<Index>(), any::<u8>()), 1..9),
    ) {
        let mut file = file.get(FILES.as_slice()).clone();
        for (at, byte) in changes {
            *at.get_mut(&mut file) = byte;
        }
        let copy = copy_of(&file);
        prop_assert_eq!(copy.len(), file.len());
        prop_assert!(examined(&file).1 == Cleaning::None || !examined(&copy).0);
    }
}
