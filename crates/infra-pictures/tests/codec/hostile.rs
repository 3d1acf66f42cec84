//! Files that are made to harm a decoder get a refusal or a picture, in little memory.

use std::sync::{
    LazyLock, Once,
    atomic::{AtomicBool, Ordering::Relaxed},
};

use image::ImageFormat::{self, Gif, Jpeg, Png, WebP};
use kukuri_domain::limits::PICTURE_BYTES_MAX;
use kukuri_ports::{NoPicture, Picture, Treatment};
use proptest::{prelude::*, sample::Index, test_runner::RngSeed};

use crate::{files::*, support::*};

/// Far less than any of the bombs would take, and more than the other tests of this program hold.
const PEAK_BYTES_MAX: usize = 128 << 20;

#[track_caller]
fn preview_in_little_memory(file: &[u8]) -> Result<Picture, NoPicture> {
    let (result, peak) = with_peak_bytes(|| preview(file));
    assert!(peak < PEAK_BYTES_MAX, "it took {peak} bytes");
    result
}

/// Changes the size that the header of a JPEG, PNG or GIF claims, or the bitstream of a lossy WebP.
fn claiming(file: &[u8], width: u16, height: u16) -> Vec<u8> {
    let little = [width.to_le_bytes(), height.to_le_bytes()].concat();
    match image::guess_format(file).expect("a picture") {
        Jpeg => {
            let frame = file
                .windows(2)
                .position(|marker| matches!(marker, [0xff, 0xc0 | 0xc2]));
            let size = [height.to_be_bytes(), width.to_be_bytes()].concat();
            overwrite(file, frame.expect("a frame") + 5, &size)
        }
        Png => {
            let size = [width, height]
                .map(|side| u32::from(side).to_be_bytes())
                .concat();
            overwrite(
                file,
                8,
                &png_chunk(b"IHDR", &[&size, &file[24..29]].concat()),
            )
        }
        Gif => overwrite(file, 6, &little),
        _ => overwrite(file, position(file, b"\x9d\x01\x2a") + 3, &little),
    }
}

#[test]
fn false_sizes_are_refused_before_decoding() {
    for file in [card(Jpeg), card(Png), card(Gif)] {
        for (width, height) in [(65_535, 65_535), (16_385, 1), (1, 16_385), (8_000, 7_000)] {
            assert_eq!(
                preview_in_little_memory(&claiming(&file, width, height)),
                Err(NoPicture::TooLarge)
            );
        }
        assert_eq!(preview(&claiming(&file, 48, 0)), Err(NoPicture::Damaged));
    }
    let lossy = claiming(&fixture("lossy.webp"), 16_383, 16_383);
    let canvas = overwrite(&fixture("animated.webp"), 24, &[0xff; 6]);
    for file in [lossy, canvas] {
        assert_eq!(preview_in_little_memory(&file), Err(NoPicture::TooLarge));
    }
}

#[test]
fn the_memory_of_the_decoder_counts_too() {
    let deep = encode(&noise(2, 2).into_rgba16().into(), Png);
    let full_chroma = claiming(&fixture("progressive.jpg"), 8_000, 6_000);
    let full_chroma = overwrite(
        &full_chroma,
        position(&full_chroma, b"\xff\xc2") + 11,
        &[0x11],
    );
    let gif = card(Gif);
    let frame = overwrite(
        &gif,
        position(&gif, b"\x2c\0\0\0\0\x30\0") + 5,
        &[0, 40, 0, 40],
    );
    for file in [claiming(&deep, 6_000, 5_000), full_chroma, frame] {
        assert_eq!(preview_in_little_memory(&file), Err(NoPicture::TooLarge));
    }
}

#[test]
fn a_small_webp_cannot_hide_a_large_bitstream() {
    for name in ["translucent.webp", "animated.webp"] {
        let file = claiming(&fixture(name), 16_383, 16_383);
        assert_eq!(
            preview_in_little_memory(&file),
            Err(NoPicture::Damaged),
            "{name}"
        );
    }
}

/// A black lossless bitstream without its header, whose only block names this group of prefix codes.
fn lossless_with_group(last: u16) -> Vec<u8> {
    let mut bits = Vec::new();
    let mut write =
        |value: u16, count: u32| bits.extend((0..count).map(|bit| (value >> bit & 1) as u8));
    // No transform and no cache, groups for blocks of 512 pixels, no cache for their image.
    write(0b0_111_100, 7);
    let groups = std::iter::repeat_n([0; 5], usize::from(last) + 1);
    for symbol in [[last & 255, last >> 8, 0, 0, 0]]
        .into_iter()
        .chain(groups)
        .flatten()
    {
        // A code of one symbol.
        write(symbol << 3 | 0b101, 11);
    }
    bits.chunks(8)
        .map(|bits| bits.iter().rfold(0, |byte, bit| byte << 1 | bit))
        .collect()
}

#[test]
fn a_lossless_webp_cannot_declare_endless_tables() {
    let header = card(WebP)[20..25].to_vec();
    let lossy = fixture("lossy.webp");
    for (last, expected) in [(300, None), (20_000, Some(NoPicture::TooLarge))] {
        let stream = lossless_with_group(last);
        let colours = webp(&[&webp_chunk(b"VP8L", &[&header[..], &stream].concat())]);
        let alpha = webp(&[
            &webp_header(0x10),
            &webp_chunk(b"ALPH", &[&[1], &stream[..]].concat()),
            &lossy[12..],
        ]);
        assert_eq!(
            [preview(&colours).err(), preview(&alpha).err()],
            [expected; 2]
        );
    }
}

#[test]
fn a_file_over_the_limit_is_refused() {
    let mut file = card(Jpeg);
    file.extend(vec![0; PICTURE_BYTES_MAX as usize + 1 - file.len()]);
    assert_eq!(preview(&file), Err(NoPicture::TooLarge));
}

/// A zlib stream of some 260 MB of zeros. It has no end, which a decoder notices too late.
fn zlib_bomb() -> Vec<u8> {
    // A block with the fixed codes: a zero, and then 13 bits for each copy of 258 bytes.
    let copies = [
        0x05, 0xa3, 0x60, 0x14, 0x8c, 0x82, 0x51, 0x30, 0x0a, 0x46, 0xc1, 0x28, 0x18,
    ];
    [&[0x78, 0x01, 0x63, 0x18][..], &copies.repeat(125_000)].concat()
}

#[test]
fn bombs_in_profiles_and_texts_are_not_inflated() {
    let bomb = zlib_bomb();
    let inflated = fdeflate::decompress_to_vec_bounded(&bomb, 1 << 20);
    assert!(matches!(
        inflated,
        Err(fdeflate::BoundedDecompressionError::OutputTooLarge { .. })
    ));
    for (kind, head) in [
        (b"iCCP", &b"a\0\0"[..]),
        (b"zTXt", b"a\0\0"),
        (b"iTXt", b"a\0\x01\0\0\0"),
    ] {
        let file = with_png_chunk(&card(Png), kind, &[head, &bomb].concat());
        assert_quarters(
            &preview_in_little_memory(&file).expect("a picture"),
            CARD,
            "bomb",
        );
    }
}

#[test]
fn the_texts_of_a_profile_are_not_parsed() {
    // 8,000 translations, each of which is the whole tag.
    let record = [*b"enUS", 96_000_u32.to_be_bytes(), [0; 4]].concat();
    let text = [
        &b"mluc\0\0\0\0"[..],
        &8_000_u32.to_be_bytes(),
        &[0, 0, 0, 12],
        &record.repeat(8_000),
    ]
    .concat();
    let file = with(
        &card(Png),
        Block::Profile,
        &cmyk_profile(&[(b"desc", &text)]),
    );
    assert_quarters(
        &preview_in_little_memory(&file).expect("a picture"),
        CARD,
        "texts",
    );
}

#[test]
fn of_endless_frames_only_the_first_is_decoded() {
    let gif = fixture("animated.gif");
    let frames = &gif[position(&gif, b"\x21\xf9\x04")..gif.len() - 1];
    let endless_gif = insert(
        &gif,
        gif.len() - 1,
        &frames.repeat((4 << 20) / frames.len() + 1),
    );
    let animation = fixture("animated.webp");
    let frames = &animation[position(&animation, b"ANMF")..];
    let endless_webp = webp(&[
        &animation[12..],
        &frames.repeat((4 << 20) / frames.len() + 1),
    ]);
    for file in [endless_gif, endless_webp] {
        let (sent, peak) = with_peak_bytes(|| send(&file));
        assert!(peak < PEAK_BYTES_MAX);
        assert!(sent.bytes == file, "all frames are sent");
        assert_quarters(&sent, CARD, "first frame");
    }
}

#[test]
fn endless_scans_are_refused() {
    let file = fixture("progressive.jpg");
    let last = memchr::memmem::rfind(&file, b"\xff\xda").expect("a scan");
    let file = insert(&file, last, &file[last..file.len() - 2].repeat(50));
    assert_eq!(preview(&file), Err(NoPicture::Damaged));
}

#[test]
fn a_wrong_checksum_is_damage() {
    let file = card(Png);
    for at in [29, file.len() - 16] {
        assert_eq!(
            preview(&overwrite(&file, at, &[0; 4])),
            Err(NoPicture::Damaged)
        );
    }
}

#[test]
fn markup_is_no_picture_and_the_first_of_two_formats_counts() {
    let page = b"<!DOCTYPE html><script>alert(1)</script>";
    for file in [
        &b"<svg xmlns='http://www.w3.org/2000/svg'/>"[..],
        page,
        b"%PDF-1.7",
        b"",
    ] {
        assert_eq!(preview(file), Err(NoPicture::Format));
    }
    assert_eq!(
        preview(&[&page[..], &card(Png)].concat()),
        Err(NoPicture::Format)
    );
    for format in [Jpeg, Png, Gif, WebP] {
        let both = [&card(format), &page[..], &fixture("located.jpg")].concat();
        assert_eq!(preview(&both), preview(&card(format)), "{format:?}");
    }
}

/// Checks that a file gives a refusal or a picture of our own. The codec would hide a panic of this crate
/// as a refusal, so a hook looks for those.
fn check(file: &[u8]) {
    static HOOK: Once = Once::new();
    static PANICKED: AtomicBool = AtomicBool::new(false);
    HOOK.call_once(|| {
        let report = std::panic::take_hook();
        std::panic::set_hook(Box::new(move |panic| {
            let file = panic.location().map_or("", |location| location.file());
            PANICKED.fetch_or(file.contains("infra-pictures/src"), Relaxed);
            report(panic);
        }));
    });
    if let Ok(picture) = preview(file) {
        assert!(matches!(
            format(&picture),
            ImageFormat::Jpeg | ImageFormat::Png
        ));
        assert!(pixels(&picture).width() * picture.height <= 1 << 20);
    }
    assert!(!PANICKED.swap(false, Relaxed));
}

#[test]
fn a_file_that_is_cut_anywhere_does_no_harm() {
    for (name, file) in good() {
        for part in 0..64 {
            check(&file[..file.len() * part / 64]);
        }
        assert!(
            prepare(&file[..file.len() / 8], Treatment::Original).is_err(),
            "{name}"
        );
    }
}

static GOOD: LazyLock<Vec<Vec<u8>>> = LazyLock::new(|| {
    let profile = moxcms::ColorProfile::new_display_p3()
        .encode()
        .expect("a profile");
    let profiled = with(&card(WebP), Block::Profile, &profile);
    let named = with(
        &card(Jpeg),
        Block::Exif,
        &exif_of_colours(true, 0xffff, b"R03\0"),
    );
    let numbered = with_png_numbers(&card(Png), b"cHRM", &ADOBE_CHROMATICITIES);
    good()
        .into_iter()
        .map(|(_, file)| file)
        .chain([profiled, named, numbered])
        .collect()
});

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(9), ..ProptestConfig::default() })]

    #[test]
    fn parser_a_changed_picture_does_no_harm(
        file in any::<Index>(),
        changes in prop::collection::vec((any::<Index>(), any::<u8>()), 1..4),
    ) {
        let mut file = file.get(&GOOD).clone();
        for (at, byte) in changes {
            *at.get_mut(&mut file) = byte;
        }
        check(&file);
    }
}
