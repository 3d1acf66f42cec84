//! Files that a user of the tests has.

use rand::{Rng as _, SeedableRng as _, rngs::StdRng};

/// Bytes of no known type. Each length gives other ones.
pub fn noise(bytes: usize) -> Vec<u8> {
    let mut noise = vec![0; bytes];
    StdRng::seed_from_u64(bytes as u64).fill_bytes(&mut noise);
    noise
}

/// What [`picture`] says of its place.
pub const LOCATION: &str = "exif:GPSLatitude=\"35,41.37N\"";

/// A grey PNG of 48 by 32 pixels, with [`LOCATION`] in its metadata if that is wanted.
pub fn picture(has_location: bool) -> Vec<u8> {
    const WIDTH: u8 = 48;
    const HEIGHT: u8 = 32;
    // Each row begins with its filter, which is none.
    let rows = (0..HEIGHT).flat_map(|y| (0..=WIDTH).map(move |x| x.min(1) * (3 * x + 2 * y)));
    let rows: Vec<u8> = rows.collect();
    let mut png = b"\x89PNG\r\n\x1a\n".to_vec();
    push_chunk(
        &mut png,
        b"IHDR",
        &[0, 0, 0, WIDTH, 0, 0, 0, HEIGHT, 8, 0, 0, 0, 0],
    );
    if has_location {
        let xmp = format!("XML:com.adobe.xmp\0\0\0\0\0<rdf:Description {LOCATION}/>");
        push_chunk(&mut png, b"iTXt", xmp.as_bytes());
    }
    push_chunk(&mut png, b"IDAT", &stored(&rows));
    push_chunk(&mut png, b"IEND", &[]);
    png
}

/// A file that says where it was taken, from the fixtures of an adapter.
pub fn located(name: &str) -> Vec<u8> {
    let adapter = if name.starts_with("located.") {
        "pictures"
    } else {
        "files"
    };
    let crates = env!("CARGO_MANIFEST_DIR");
    std::fs::read(format!("{crates}/../infra-{adapter}/tests/fixtures/{name}")).expect("a fixture")
}

/// A zlib stream of one block that is not compressed.
fn stored(bytes: &[u8]) -> Vec<u8> {
    let length = u16::try_from(bytes.len()).expect("one block");
    let (low, high) = bytes.iter().fold((1, 0), |(low, high): (u32, u32), byte| {
        let low = (low + u32::from(*byte)) % 65_521;
        (low, (high + low) % 65_521)
    });
    let lengths = [length, !length].map(u16::to_le_bytes);
    let adler = high << 16 | low;
    [
        &[0x78, 0x01, 0x01],
        lengths.as_flattened(),
        bytes,
        &adler.to_be_bytes(),
    ]
    .concat()
}

fn push_chunk(png: &mut Vec<u8>, name: &[u8; 4], data: &[u8]) {
    let crc = name.iter().chain(data).fold(u32::MAX, |crc, byte| {
        (0..8).fold(crc ^ u32::from(*byte), |crc, _| {
            (crc >> 1) ^ ((crc & 1) * 0xEDB8_8320)
        })
    });
    png.extend(u32::try_from(data.len()).expect("small").to_be_bytes());
    png.extend(name.iter().chain(data));
    png.extend((!crc).to_be_bytes());
}
