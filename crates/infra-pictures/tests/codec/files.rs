//! Generates the files of the tests.

use std::io::Cursor;

use image::{DynamicImage, ImageFormat, RgbImage, RgbaImage};

/// The quarters of the test card, row by row.
pub const CARD: [[u8; 3]; 4] = [[255, 0, 0], [0, 255, 0], [0, 0, 255], [255, 255, 0]];

/// The formats that can hold EXIF data and a profile.
pub const TAGGED: [ImageFormat; 3] = [ImageFormat::Jpeg, ImageFormat::Png, ImageFormat::WebP];

pub fn fixture(name: &str) -> Vec<u8> {
    std::fs::read(format!(
        "{}/tests/fixtures/{name}",
        env!("CARGO_MANIFEST_DIR")
    ))
    .expect("a fixture")
}

pub fn quarters(width: u32, height: u32, colours: [[u8; 3]; 4]) -> DynamicImage {
    let colour = |x, y| colours[(y * 2 / height * 2 + x * 2 / width) as usize].into();
    RgbImage::from_fn(width, height, colour).into()
}

/// The test card, 48 by 32 pixels.
pub fn card(format: ImageFormat) -> Vec<u8> {
    encode(&quarters(48, 32, CARD), format)
}

/// Pixels that do not compress, in all four channels.
pub fn noise(width: u32, height: u32) -> DynamicImage {
    let mut state = 1_u32;
    let next = |_, _| {
        state ^= state << 13;
        state ^= state >> 17;
        state ^= state << 5;
        state.to_le_bytes().into()
    };
    RgbaImage::from_fn(width, height, next).into()
}

pub fn encode(image: &DynamicImage, format: ImageFormat) -> Vec<u8> {
    let mut file = Cursor::new(Vec::new());
    image.write_to(&mut file, format).expect("it encodes");
    file.into_inner()
}

/// An APNG of the card and its mirror image.
pub fn apng() -> Vec<u8> {
    let still = card(ImageFormat::Png);
    let mirrored = encode(&quarters(48, 32, CARD).fliph(), ImageFormat::Png);
    let control = |number: u32| {
        let place = [number, 48, 32, 0, 0].map(u32::to_be_bytes).concat();
        png_chunk(b"fcTL", &[&place[..], &[0, 1, 0, 2, 0, 0]].concat())
    };
    let frame = [&[0, 0, 0, 2][..], &mirrored[41..mirrored.len() - 16]].concat();
    let second = [control(1), png_chunk(b"fdAT", &frame)].concat();
    let first = [png_chunk(b"acTL", &[0, 0, 0, 2, 0, 0, 0, 0]), control(0)].concat();
    insert(&insert(&still, still.len() - 12, &second), 33, &first)
}

/// Good pictures of the card: every format in its kinds.
pub fn good() -> Vec<(&'static str, Vec<u8>)> {
    let names = [
        "progressive.jpg",
        "ycck.jpg",
        "located.jpg",
        "interlaced.png",
        "lossy.webp",
        "palette.webp",
        "grainy.webp",
        "translucent.webp",
        "animated.gif",
        "animated.webp",
    ];
    let generated = [
        ("baseline JPEG", card(ImageFormat::Jpeg)),
        (
            "16-bit PNG",
            encode(
                &quarters(48, 32, CARD).into_rgba16().into(),
                ImageFormat::Png,
            ),
        ),
        ("APNG", apng()),
        ("still GIF", card(ImageFormat::Gif)),
        ("lossless WebP", card(ImageFormat::WebP)),
    ];
    names
        .map(|name| (name, fixture(name)))
        .into_iter()
        .chain(generated)
        .collect()
}

pub fn position(bytes: &[u8], part: &[u8]) -> usize {
    memchr::memmem::find(bytes, part).expect("the part is there")
}

pub fn insert(file: &[u8], at: usize, part: &[u8]) -> Vec<u8> {
    [&file[..at], part, &file[at..]].concat()
}

pub fn overwrite(file: &[u8], at: usize, part: &[u8]) -> Vec<u8> {
    [&file[..at], part, &file[at + part.len()..]].concat()
}

pub fn jpeg_segment(marker: u8, body: &[u8]) -> Vec<u8> {
    [
        &[0xff, marker],
        &(body.len() as u16 + 2).to_be_bytes(),
        body,
    ]
    .concat()
}

pub fn png_chunk(kind: &[u8], data: &[u8]) -> Vec<u8> {
    let body = [kind, data].concat();
    let checksum = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(&body);
    [
        &(data.len() as u32).to_be_bytes(),
        &body[..],
        &checksum.to_be_bytes(),
    ]
    .concat()
}

/// Adds a chunk behind the header of a PNG.
pub fn with_png_chunk(file: &[u8], kind: &[u8], data: &[u8]) -> Vec<u8> {
    insert(file, 33, &png_chunk(kind, data))
}

/// The data of an `iCCP` or `zTXt` chunk.
pub fn deflated(keyword: &str, data: &[u8]) -> Vec<u8> {
    [
        keyword.as_bytes(),
        &[0, 0],
        &fdeflate::compress_to_vec(data),
    ]
    .concat()
}

pub fn webp_chunk(kind: &[u8], data: &[u8]) -> Vec<u8> {
    [
        kind,
        &(data.len() as u32).to_le_bytes(),
        data,
        &[0][..data.len() % 2],
    ]
    .concat()
}

pub fn webp(chunks: &[&[u8]]) -> Vec<u8> {
    webp_chunk(b"RIFF", &[b"WEBP", &chunks.concat()[..]].concat())
}

/// The `VP8X` chunk of a WebP with the size of the card.
pub fn webp_header(flags: u8) -> Vec<u8> {
    webp_chunk(b"VP8X", &[flags, 0, 0, 0, 47, 0, 0, 31, 0, 0])
}

pub fn gif_extension(label: u8, blocks: &[&[u8]]) -> Vec<u8> {
    let blocks = blocks
        .iter()
        .flat_map(|block| [&[block.len() as u8], *block].concat());
    [0x21, label].into_iter().chain(blocks).chain([0]).collect()
}

#[derive(Debug, Clone, Copy)]
pub enum Block {
    Exif,
    Profile,
    Xmp,
}

/// Adds metadata where the format keeps it. A WebP must have the size of the card, and no metadata yet.
pub fn with(file: &[u8], block: Block, data: &[u8]) -> Vec<u8> {
    let jpeg =
        |marker, prefix: &[u8]| insert(file, 2, &jpeg_segment(marker, &[prefix, data].concat()));
    let riff = |flag, kind| webp(&[&webp_header(flag), &file[12..], &webp_chunk(kind, data)]);
    match (image::guess_format(file).expect("a picture"), block) {
        (ImageFormat::Jpeg, Block::Exif) => jpeg(0xe1, b"Exif\0\0"),
        (ImageFormat::Jpeg, Block::Xmp) => jpeg(0xe1, b"http://ns.adobe.com/xap/1.0/\0"),
        (ImageFormat::Jpeg, Block::Profile) => {
            // In two segments, as a large profile is.
            let (first, second) = data.split_at(data.len() / 2);
            let segment = |number, half| {
                jpeg_segment(0xe2, &[b"ICC_PROFILE\0", &[number, 2][..], half].concat())
            };
            insert(file, 2, &[segment(1, first), segment(2, second)].concat())
        }
        (ImageFormat::Png, Block::Exif) => with_png_chunk(file, b"eXIf", data),
        (ImageFormat::Png, Block::Profile) => with_png_chunk(file, b"iCCP", &deflated("icc", data)),
        (ImageFormat::Png, Block::Xmp) => with_png_chunk(
            file,
            b"iTXt",
            &[b"XML:com.adobe.xmp\0\0\0\0\0", data].concat(),
        ),
        (_, Block::Exif) => riff(0x08, b"EXIF"),
        (_, Block::Profile) => riff(0x20, b"ICCP"),
        (_, Block::Xmp) => riff(0x04, b"XMP "),
    }
}

/// EXIF data with an orientation and a latitude.
pub fn exif(orientation: u8, degrees: u8) -> Vec<u8> {
    let parts: [&[u8]; 7] = [
        b"II*\0\x08\0\0\0\x02\0",
        &[0x12, 0x01, 3, 0, 1, 0, 0, 0, orientation, 0, 0, 0],
        &[0x25, 0x88, 4, 0, 1, 0, 0, 0, 38, 0, 0, 0],
        b"\0\0\0\0\x01\0",
        &[2, 0, 5, 0, 1, 0, 0, 0, 56, 0, 0, 0],
        b"\0\0\0\0",
        &[degrees, 0, 0, 0, 1, 0, 0, 0],
    ];
    parts.concat()
}

/// EXIF data in either byte order, with a colour space and an index of interoperability.
pub fn exif_of_colours(is_big_endian: bool, space: u16, index: &[u8; 4]) -> Vec<u8> {
    let short = |number: u16| {
        if is_big_endian {
            number.to_be_bytes()
        } else {
            number.to_le_bytes()
        }
    };
    let long = |number: u32| {
        if is_big_endian {
            number.to_be_bytes()
        } else {
            number.to_le_bytes()
        }
    };
    let field = |tag: u16, kind: u16, count: u32, value: &[u8]| {
        [&short(tag)[..], &short(kind), &long(count), value].concat()
    };
    let directory =
        |fields: &[Vec<u8>]| [&short(fields.len() as u16)[..], &fields.concat(), &[0; 4]].concat();
    let order = if is_big_endian { b"MM" } else { b"II" };
    [
        [&order[..], &short(42), &long(8)].concat(),
        directory(&[field(0x8769, 4, 1, &long(26))]),
        directory(&[
            field(0xa001, 3, 1, &[short(space), [0; 2]].concat()),
            field(0xa005, 4, 1, &long(56)),
        ]),
        directory(&[field(1, 2, 4, index)]),
    ]
    .concat()
}

/// Adds a `gAMA` or `cHRM` chunk with these numbers to a PNG.
pub fn with_png_numbers(file: &[u8], kind: &[u8], numbers: &[u32]) -> Vec<u8> {
    let data = numbers.iter().flat_map(|number| number.to_be_bytes());
    with_png_chunk(file, kind, &data.collect::<Vec<u8>>())
}

/// The numbers of the `cHRM` chunk for Adobe RGB.
pub const ADOBE_CHROMATICITIES: [u32; 8] = [
    31_270, 32_900, 64_000, 33_000, 21_000, 71_000, 15_000, 6_000,
];

/// An ICC profile for a press with these tags.
pub fn cmyk_profile(tags: &[(&[u8; 4], &[u8])]) -> Vec<u8> {
    let mut profile = moxcms::ColorProfile::new_srgb()
        .encode()
        .expect("a profile")[..128]
        .to_vec();
    profile[12..24].copy_from_slice(b"prtrCMYKLab ");
    profile.extend((tags.len() as u32).to_be_bytes());
    let mut at = 132 + 12 * tags.len();
    for (name, data) in tags {
        profile.extend(
            [
                **name,
                (at as u32).to_be_bytes(),
                (data.len() as u32).to_be_bytes(),
            ]
            .concat(),
        );
        at += data.len();
    }
    profile.extend(tags.iter().flat_map(|(_, data)| *data));
    overwrite(&profile, 0, &(at as u32).to_be_bytes())
}

/// A CMYK JPEG of 16 by 16 pixels with these inks in its quarters, which ImageMagick would write as YCCK.
pub fn cmyk_jpeg(quarters: [[u8; 4]; 4]) -> Vec<u8> {
    // Each block has only a DC coefficient. Its category has a code of four bits, the end of a block of one.
    let mut bits = String::new();
    let mut previous = [0; 4];
    for inks in quarters {
        for (ink, previous) in inks.iter().zip(&mut previous) {
            let value = 127 - i32::from(*ink);
            let step = value - std::mem::replace(previous, value);
            let category = 32 - step.unsigned_abs().leading_zeros() as usize;
            let extra = format!("{:032b}", step - i32::from(step < 0));
            bits += &format!("{category:04b}{}0", &extra[32 - category..]);
        }
    }
    let scan = bits.as_bytes().chunks(8).flat_map(|bits| {
        let byte = (0..8).fold(0, |byte, at| {
            byte << 1 | bits.get(at).map_or(1, |bit| bit & 1)
        });
        if byte == 0xff {
            vec![byte, 0]
        } else {
            vec![byte]
        }
    });
    [
        vec![0xff, 0xd8],
        jpeg_segment(0xee, b"Adobe\0\x64\0\0\0\0\0"),
        jpeg_segment(0xdb, &[&[0][..], &[8; 64]].concat()),
        jpeg_segment(
            0xc0,
            &[
                8, 0, 16, 0, 16, 4, 1, 0x11, 0, 2, 0x11, 0, 3, 0x11, 0, 4, 0x11, 0,
            ],
        ),
        jpeg_segment(
            0xc4,
            &[&[0, 0, 0, 0, 9][..], &[0; 12], &[0, 1, 2, 3, 4, 5, 6, 7, 8]].concat(),
        ),
        jpeg_segment(0xc4, &[&[0x10, 1][..], &[0; 16]].concat()),
        jpeg_segment(0xda, &[4, 1, 0, 2, 0, 3, 0, 4, 0, 0, 63, 0]),
        scan.collect(),
        vec![0xff, 0xd9],
    ]
    .concat()
}
