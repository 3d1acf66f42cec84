//! Calls the codec, and looks at what it returns.

use std::{
    alloc::{GlobalAlloc, Layout, System},
    sync::atomic::{AtomicUsize, Ordering::Relaxed},
};

use image::{DynamicImage, GenericImageView as _, ImageFormat};
use kukuri_infra_pictures::Codec;
use kukuri_ports::{NoPicture, Picture, Pictures as _, PreviewSize, Treatment};

pub fn preview(file: &[u8]) -> Result<Picture, NoPicture> {
    block_on(Codec::new().preview(file.to_vec().into(), PreviewSize::Small))
}

pub fn prepare(file: &[u8], treatment: Treatment) -> Result<Picture, NoPicture> {
    block_on(Codec::new().prepare(file.to_vec().into(), treatment))
}

pub fn send(file: &[u8]) -> Picture {
    prepare(file, Treatment::Encode).expect("a picture")
}

pub fn block_on<T>(future: impl Future<Output = T>) -> T {
    tokio::runtime::Builder::new_current_thread()
        .build()
        .expect("a runtime")
        .block_on(future)
}

pub fn format(picture: &Picture) -> ImageFormat {
    image::guess_format(&picture.bytes).expect("a known format")
}

/// Decodes a picture, and checks the size that it states.
pub fn pixels(picture: &Picture) -> DynamicImage {
    let image = image::load_from_memory(&picture.bytes).expect("it decodes");
    assert_eq!(image.dimensions(), (picture.width, picture.height));
    image
}

/// Checks the colours in the middle of the four quarters, row by row.
#[track_caller]
pub fn assert_quarters(picture: &Picture, expected: [[u8; 3]; 4], case: &str) {
    let image = pixels(picture);
    let found = [(1, 1), (3, 1), (1, 3), (3, 3)].map(|(x, y)| {
        let [colour @ .., _] = image
            .get_pixel(picture.width * x / 4, picture.height * y / 4)
            .0;
        colour
    });
    let mut samples = found.as_flattened().iter().zip(expected.as_flattened());
    assert!(
        samples.all(|(a, b)| a.abs_diff(*b) <= 16),
        "{case}: {found:?} is not {expected:?}"
    );
}

pub fn contains(bytes: &[u8], part: &[u8]) -> bool {
    memchr::memmem::find(bytes, part).is_some()
}

/// Runs a job, and returns the most bytes that the process had allocated meanwhile.
pub fn with_peak_bytes<T>(job: impl FnOnce() -> T) -> (T, usize) {
    PEAK.store(0, Relaxed);
    (job(), PEAK.load(Relaxed))
}

static ALLOCATED: AtomicUsize = AtomicUsize::new(0);
static PEAK: AtomicUsize = AtomicUsize::new(0);

struct Counting;

#[global_allocator]
static ALLOCATOR: Counting = Counting;

#[expect(
    unsafe_code,
    reason = "only an allocator sees memory that is reserved and never touched"
)]
// SAFETY: both methods pass their arguments on to the system's allocator.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        PEAK.fetch_max(
            ALLOCATED.fetch_add(layout.size(), Relaxed) + layout.size(),
            Relaxed,
        );
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        ALLOCATED.fetch_sub(layout.size(), Relaxed);
        unsafe { System.dealloc(pointer, layout) }
    }
}
