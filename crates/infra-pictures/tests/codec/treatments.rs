//! Size, format and placeholder of what the codec makes.

use image::{AnimationDecoder as _, GenericImageView as _, ImageFormat, RgbaImage, codecs};
use kukuri_domain::limits::{PHOTO_BYTES_MAX, SMALL_COPY_BYTES_MAX};
use kukuri_infra_pictures::Codec;
use kukuri_ports::{Crop, Pictures as _, PreviewSize, Treatment};

use crate::{files::*, support::*};

#[test]
fn a_large_picture_is_scaled_into_its_box() {
    for (size, expected) in [((800, 600), (640, 480)), ((400, 1_200), (360, 1_080))] {
        let file = encode(&quarters(size.0, size.1, CARD), ImageFormat::Png);
        let picture = preview(&file).expect("a picture");
        assert_eq!((picture.width, picture.height), expected);
        assert_quarters(&picture, CARD, "scaled");
    }
    let file = encode(
        &image::GrayImage::new(2_080, 1_560).into(),
        ImageFormat::Png,
    );
    assert_eq!(pixels(&send(&file)).dimensions(), (2_048, 1_536));
}

#[test]
fn a_long_screenshot_keeps_its_width() {
    for size in [(72, 4_500), (4_500, 72), (1, 16_384), (16_384, 1), (1, 1)] {
        let file = encode(&quarters(size.0, size.1, CARD), ImageFormat::Png);
        let sent = send(&file);
        let large = block_on(Codec::new().preview(sent.bytes.clone(), PreviewSize::Large));
        for picture in [sent, large.expect("a picture")] {
            assert_eq!(pixels(&picture).dimensions(), size);
        }
    }
}

#[test]
fn only_transparency_and_small_lossless_files_give_a_png() {
    use ImageFormat::{Jpeg, Png};
    let formats = |file: &[u8]| {
        (
            format(&preview(file).expect("a picture")),
            format(&send(file)),
        )
    };
    assert_eq!(formats(&fixture("translucent.webp")), (Png, Png));
    assert_eq!(formats(&fixture("lossy.webp")), (Jpeg, Jpeg));
    assert_eq!(
        formats(&encode(&quarters(48, 32, CARD).into_rgba8().into(), Png)),
        (Jpeg, Png)
    );
    assert_eq!(
        format(&send(&encode(&noise(600, 600).into_rgb8().into(), Png))),
        Jpeg
    );
}

#[test]
fn a_screenshot_keeps_every_pixel() {
    // Few enough colours for a GIF.
    let screenshot = noise(16, 12).into_rgb8().into();
    for source in [ImageFormat::Png, ImageFormat::WebP, ImageFormat::Gif] {
        let sent = send(&encode(&screenshot, source));
        assert_eq!(format(&sent), ImageFormat::Png, "{source:?}");
        assert_eq!(pixels(&sent), screenshot, "{source:?}");
    }
}

#[test]
fn erased_pixels_leave_no_colour() {
    for treatment in [Treatment::Encode, Treatment::Photo(Crop::MIDDLE)] {
        let pixel = |x, _| {
            if x % 32 < 16 {
                [255, 0, 0, 255]
            } else {
                [0, 255, 0, 0]
            }
            .into()
        };
        let file = encode(
            &RgbaImage::from_fn(300, 300, pixel).into(),
            ImageFormat::Png,
        );
        let shown = pixels(&prepare(&file, treatment).expect("a picture")).into_rgba8();
        assert!(
            shown
                .pixels()
                .all(|pixel| matches!(pixel.0, [255, 0, 0, 1..=255] | [0, 0, 0, 0])),
            "{treatment:?}"
        );
    }
}

#[test]
fn a_transparent_picture_is_shown_on_a_ground_and_sent_without() {
    for (ink, ground) in [(0, 240), (255, 48)] {
        let pixel = |x: u32, _: u32| if x < 8 { [ink, ink, ink, 255] } else { [0; 4] }.into();
        let drawing = RgbaImage::from_fn(16, 16, pixel);
        let sent = send(&encode(&drawing.clone().into(), ImageFormat::Png));
        assert_eq!(pixels(&sent).into_rgba8(), drawing);
        let shown = pixels(&preview(&sent.bytes).expect("a picture"));
        assert_eq!(
            [shown.get_pixel(0, 0).0, shown.get_pixel(15, 0).0],
            [[ink, ink, ink, 255], [ground, ground, ground, 255]]
        );
    }
}

#[test]
fn an_original_keeps_its_bytes() {
    let file = fixture("located.jpg");
    let original = prepare(&file, Treatment::Original).expect("a picture");
    assert_eq!(original.bytes, file);
    assert_eq!(original.blurhash, send(&file).blurhash);
}

#[test]
fn the_blurhash_shows_where_the_colours_are() {
    let hash = send(&card(ImageFormat::Png)).blurhash;
    assert_eq!(hash.len(), 28);
    let blurred = RgbaImage::from_raw(
        8,
        8,
        blurhash::decode(&hash, 8, 8, 1.0).expect("a blurhash"),
    );
    let blurred = blurred.expect("8 by 8");
    let strongest = |x, y| (0..3).max_by_key(|channel| blurred.get_pixel(x, y)[*channel]);
    assert_eq!(
        [strongest(1, 1), strongest(6, 1), strongest(1, 6)],
        [Some(0), Some(1), Some(2)]
    );
}

#[test]
fn a_photo_is_the_square_in_the_middle() {
    for side in [32, 300] {
        let mut wide = quarters(side * 3, side, [[0; 3]; 4]);
        image::imageops::replace(&mut wide, &quarters(side, side, CARD), side.into(), 0);
        let photo = prepare(
            &encode(&wide, ImageFormat::Png),
            Treatment::Photo(Crop::MIDDLE),
        )
        .expect("a photo");
        assert_eq!((photo.width, photo.height), (256, 256));
        assert_quarters(&photo, CARD, "the middle");
    }
}

#[test]
fn a_photo_is_the_chosen_square() {
    let mut wide = quarters(1_600, 600, [[0; 3]; 4]);
    image::imageops::replace(&mut wide, &quarters(400, 400, CARD), 300, 150);
    let file = encode(&wide, ImageFormat::Png);
    let photo = |x, y, side| {
        let photo = prepare(&file, Treatment::Photo(Crop { x, y, side })).expect("a photo");
        assert_eq!((photo.width, photo.height), (256, 256));
        photo
    };
    assert_quarters(&photo(0.25, 0.75, 2.0 / 3.0), CARD, "the card");
    assert_quarters(&photo(0.25, 0.3, 0.0), [CARD[0]; 4], "one pixel");
    assert_eq!(photo(-3.0, 9.0, f64::INFINITY), photo(0.0, 1.0, 1.0));
}

#[test]
fn a_photo_gives_up_transparency_rather_than_its_limit() {
    let photo = |file: &[u8]| prepare(file, Treatment::Photo(Crop::MIDDLE)).expect("a photo");
    assert_eq!(
        format(&photo(&fixture("translucent.webp"))),
        ImageFormat::Png
    );
    let noisy = photo(&encode(&noise(256, 256), ImageFormat::Png));
    assert_eq!(format(&noisy), ImageFormat::Jpeg);
    assert!((noisy.bytes.len() as u64) < PHOTO_BYTES_MAX);
}

#[test]
fn an_animation_keeps_its_frames_and_their_times() {
    let frames = |file: &[u8]| {
        let reader = std::io::Cursor::new(file.to_vec());
        let frames = match image::guess_format(file).expect("a format") {
            ImageFormat::Gif => codecs::gif::GifDecoder::new(reader)
                .expect("a GIF")
                .into_frames(),
            ImageFormat::Png => codecs::png::PngDecoder::new(reader)
                .and_then(codecs::png::PngDecoder::apng)
                .expect("an APNG")
                .into_frames(),
            _ => codecs::webp::WebPDecoder::new(reader)
                .expect("a WebP")
                .into_frames(),
        };
        let frames = frames.collect_frames().expect("frames").into_iter();
        frames
            .map(|frame| (frame.delay(), frame.into_buffer()))
            .collect::<Vec<_>>()
    };
    for file in [fixture("animated.gif"), fixture("animated.webp"), apng()] {
        assert_eq!(frames(&file).len(), 2);
        assert_eq!(frames(&send(&file).bytes), frames(&file));
        assert_eq!(
            format(&preview(&file).expect("a picture")),
            ImageFormat::Jpeg
        );
    }
    assert!(contains(
        &send(&fixture("animated.gif")).bytes,
        b"NETSCAPE2.0\x03\x01\0\0\0"
    ));
}

#[test]
fn a_small_copy_is_a_jpeg_that_shrinks_until_it_fits() {
    let copy = |image: image::DynamicImage| {
        let file = encode(&image, ImageFormat::Png);
        let copy = prepare(&file, Treatment::SmallCopy).expect("a small copy");
        assert_eq!(format(&copy), ImageFormat::Jpeg);
        assert!(copy.bytes.len() <= SMALL_COPY_BYTES_MAX);
        copy
    };
    let calm = copy(quarters(800, 600, CARD));
    assert_eq!((calm.width, calm.height), (480, 360));
    assert_quarters(&calm, CARD, "calm");

    let noisy = copy(noise(480, 480).into_rgb8().into());
    assert_eq!(noisy.width, noisy.height);
    assert!((200..480).contains(&noisy.width), "{}", noisy.width);

    assert_eq!(pixels(&copy(noise(40, 30))).dimensions(), (40, 30));
    let long = copy(quarters(1, 4_000, CARD));
    assert_eq!(pixels(&long).dimensions(), (1, 480));
}
