//! Pictures come out right as cameras, phones and editors save them.

use image::ImageFormat;
use kukuri_ports::{Crop, NoPicture, Treatment};
use moxcms::ColorProfile;

use crate::{files::*, support::*};

/// The colours of the card in Display P3.
const CARD_IN_P3: [[u8; 3]; 4] = [[234, 51, 35], [117, 251, 76], [0, 0, 245], [255, 255, 84]];

/// Colours in Adobe RGB that become those of the card.
const CARD_IN_ADOBE_RGB: [[u8; 3]; 4] = [[219, 0, 0], [136, 255, 48], [0, 0, 250], [255, 255, 48]];

#[test]
fn every_kind_of_file_shows_the_card() {
    for (name, file) in good() {
        for picture in [preview(&file).expect(name), send(&file)] {
            assert_eq!((picture.width, picture.height), (48, 32), "{name}");
        }
        assert_quarters(&send(&file), CARD, name);
        // The ground of its preview shows through.
        if name != "translucent.webp" {
            assert_quarters(&preview(&file).expect(name), CARD, name);
        }
    }
}

#[test]
fn all_eight_orientations_are_made_upright() {
    let orders = [
        [0, 1, 2, 3],
        [1, 0, 3, 2],
        [3, 2, 1, 0],
        [2, 3, 0, 1],
        [0, 2, 1, 3],
        [2, 0, 3, 1],
        [3, 1, 2, 0],
        [1, 3, 0, 2],
    ];
    for format in TAGGED {
        for (orientation, order) in (1..).zip(orders) {
            let case = format!("{format:?} {orientation}");
            let file = with(&card(format), Block::Exif, &exif(orientation, 0));
            let sent = send(&file);
            assert_quarters(&sent, order.map(|quarter| CARD[quarter]), &case);
            for ((x, y), quarter) in [(0., 0.), (1., 0.), (0., 1.), (1., 1.)]
                .into_iter()
                .zip(order)
            {
                let corner = Treatment::Photo(Crop { x, y, side: 0.25 });
                let photo = prepare(&file, corner).expect("a photo");
                assert_quarters(&photo, [CARD[quarter]; 4], &case);
            }
            let size = if orientation < 5 { (48, 32) } else { (32, 48) };
            for picture in [
                sent,
                prepare(&file, Treatment::Original).expect("a picture"),
            ] {
                assert_eq!((picture.width, picture.height), size, "{case}");
            }
        }
    }
}

#[test]
fn a_webp_may_begin_its_exif_as_a_jpeg_does() {
    let file = with(
        &card(ImageFormat::WebP),
        Block::Exif,
        &[b"Exif\0\0", &exif(6, 0)[..]].concat(),
    );
    assert_eq!(send(&file).width, 32);
}

#[test]
fn grey_stays_grey_at_any_depth() {
    let greys = [[0; 3], [80; 3], [160; 3], [255; 3]];
    let image = quarters(48, 32, greys);
    for (case, file) in [
        ("JPEG", encode(&image.to_luma8().into(), ImageFormat::Jpeg)),
        (
            "16 bits",
            encode(&image.to_luma16().into(), ImageFormat::Png),
        ),
        (
            "with alpha",
            encode(&image.to_luma_alpha16().into(), ImageFormat::Png),
        ),
    ] {
        assert_quarters(&preview(&file).expect(case), greys, case);
    }
}

#[test]
fn a_grey_profile_is_applied() {
    let linear = ColorProfile::new_gray_with_gamma(1.0)
        .encode()
        .expect("a profile");
    let image = quarters(48, 32, [[0; 3], [55; 3], [128; 3], [255; 3]])
        .into_luma8()
        .into();
    let file = with(&encode(&image, ImageFormat::Png), Block::Profile, &linear);
    assert_quarters(
        &send(&file),
        [[0; 3], [128; 3], [188; 3], [255; 3]],
        "linear",
    );
}

#[test]
fn display_p3_becomes_srgb() {
    let profile = ColorProfile::new_display_p3().encode().expect("a profile");
    let image = quarters(48, 32, CARD_IN_P3);
    for format in TAGGED {
        let file = with(&encode(&image, format), Block::Profile, &profile);
        assert_quarters(&send(&file), CARD, &format!("{format:?}"));
    }
    let screenshot = encode(&image.into_rgba16().into(), ImageFormat::Png);
    assert_quarters(
        &send(&with(&screenshot, Block::Profile, &profile)),
        CARD,
        "16 bits",
    );
    assert_quarters(
        &send(&with_png_chunk(&screenshot, b"cICP", &[12, 13, 0, 1])),
        CARD,
        "cICP",
    );
}

#[test]
fn adobe_rgb_that_only_exif_names_becomes_srgb() {
    let srgb = ColorProfile::new_srgb().encode().expect("a profile");
    let image = quarters(48, 32, CARD_IN_ADOBE_RGB);
    for format in TAGGED {
        for (is_big_endian, space, index, expected) in [
            (false, 0xffff, b"R03\0", CARD),
            (true, 0xffff, b"R03\0", CARD),
            (true, 2, b"R98\0", CARD),
            (false, 0xffff, b"R98\0", CARD_IN_ADOBE_RGB),
            (true, 1, b"R03\0", CARD_IN_ADOBE_RGB),
        ] {
            let exif = exif_of_colours(is_big_endian, space, index);
            let file = with(&encode(&image, format), Block::Exif, &exif);
            assert_quarters(
                &send(&file),
                expected,
                &format!("{format:?} {space} {index:?}"),
            );
        }
    }
    let exif = exif_of_colours(false, 0xffff, b"R03\0");
    let file = with(&encode(&image, ImageFormat::Jpeg), Block::Exif, &exif);
    let edited = with(&file, Block::Profile, &srgb);
    assert_quarters(&send(&edited), CARD_IN_ADOBE_RGB, "a profile counts more");
}

#[test]
fn the_gamma_and_the_primaries_of_a_png_are_applied() {
    let linear = [[0; 3], [55; 3], [128; 3], [255; 3]];
    let image = quarters(48, 32, linear);
    for image in [image.to_luma8().into(), image] {
        let file = with_png_numbers(&encode(&image, ImageFormat::Png), b"gAMA", &[100_000]);
        assert_quarters(
            &send(&file),
            [[0; 3], [128; 3], [188; 3], [255; 3]],
            "linear",
        );
        let overridden = with_png_chunk(&file, b"sRGB", &[0]);
        assert_quarters(&send(&overridden), linear, "sRGB counts more");
    }
    let file = encode(&quarters(48, 32, CARD_IN_ADOBE_RGB), ImageFormat::Png);
    let file = with_png_numbers(&file, b"gAMA", &[45_471]);
    let file = with_png_numbers(&file, b"cHRM", &ADOBE_CHROMATICITIES);
    assert_quarters(&send(&file), CARD, "Adobe RGB");
}

#[test]
fn the_numbers_of_srgb_and_impossible_ones_change_no_pixel() {
    let file = encode(&noise(16, 16), ImageFormat::Png);
    let srgb = [
        31_270, 32_900, 64_000, 33_000, 30_000, 60_000, 15_000, 6_000,
    ];
    for (gamma, chromaticities) in [(45_455, srgb), (0, [0; 8]), (u32::MAX, [u32::MAX; 8])] {
        let tagged = with_png_numbers(&file, b"gAMA", &[gamma]);
        let tagged = with_png_numbers(&tagged, b"cHRM", &chromaticities);
        assert_eq!(send(&tagged), send(&file), "{gamma}");
    }
}

#[test]
fn a_profile_that_does_not_fit_is_ignored() {
    let grey = ColorProfile::new_gray_with_gamma(1.0)
        .encode()
        .expect("a profile");
    for (case, profile) in [
        ("grey", grey),
        ("press", press()),
        ("empty", cmyk_profile(&[])),
        ("junk", vec![7; 300]),
    ] {
        assert_quarters(
            &send(&with(&card(ImageFormat::Jpeg), Block::Profile, &profile)),
            CARD,
            case,
        );
    }
}

/// The profile of a press whose inks are all grey: cyan takes 10 of the lightness, magenta 20, yellow 40,
/// and black all.
fn press() -> Vec<u8> {
    let identity = [1_u32, 0, 0, 0, 1, 0, 0, 0, 1]
        .map(|one| (one << 16).to_be_bytes())
        .concat();
    let curves = |count| (0..count).flat_map(|_| 0..=255_u8).collect::<Vec<_>>();
    let grid = (0..16_u32).flat_map(|inks| {
        let [cyan, magenta, yellow, black] = [3, 2, 1, 0].map(|bit| inks >> bit & 1);
        let lightness = (100 - 10 * cyan - 20 * magenta - 40 * yellow) * (1 - black);
        [(lightness * 255 / 100) as u8, 128, 128]
    });
    let table = [
        b"mft1\0\0\0\0\x04\x03\x02\0".to_vec(),
        identity,
        curves(4),
        grid.collect(),
        curves(3),
    ];
    cmyk_profile(&[(b"A2B0", &table.concat())])
}

#[test]
fn inks_are_converted_by_their_profile_or_else_plainly() {
    let file = cmyk_jpeg([
        [255, 0, 0, 0],
        [0, 255, 0, 0],
        [0, 0, 255, 0],
        [0, 0, 0, 255],
    ]);
    assert_quarters(
        &send(&file),
        [[0, 255, 255], [255, 0, 255], [255, 255, 0], [0; 3]],
        "plain",
    );
    let pressed = send(&with(&file, Block::Profile, &press()));
    assert_quarters(&pressed, [[226; 3], [198; 3], [145; 3], [0; 3]], "CMYK");
    let pressed = send(&with(&fixture("ycck.jpg"), Block::Profile, &press()));
    assert_quarters(&pressed, [[94; 3], [119; 3], [171; 3], [145; 3]], "YCCK");
    assert_eq!(format(&pressed), ImageFormat::Jpeg);
}

#[test]
fn a_jpeg_may_lack_its_end_marker_but_no_rows() {
    for file in [card(ImageFormat::Jpeg), fixture("progressive.jpg")] {
        assert_quarters(&send(&file[..file.len() - 2]), CARD, "without its end");
    }
    let file = encode(&noise(64, 64).into_rgb8().into(), ImageFormat::Jpeg);
    assert_eq!(preview(&file[..file.len() / 2]), Err(NoPicture::Damaged));
}

#[test]
fn a_heic_is_named_as_such() {
    assert_eq!(preview(&fixture("located.heic")), Err(NoPicture::Heic));
    assert_eq!(
        prepare(&fixture("located.heic"), Treatment::Original),
        Err(NoPicture::Heic)
    );
}
