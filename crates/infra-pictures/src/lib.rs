//! Decodes pictures and encodes them anew: the adapter of [`Pictures`].
//!
//! A picture passes four steps. `container` separates its pixels from its metadata, `decode` checks the
//! limits and decodes, `raster` scales and converts, and `encode` writes a file that holds only pixels.
//!
//! Tests optimise only `image` and `zune-jpeg`, and not what this crate instantiates of them. So whatever
//! touches every pixel of a large picture calls their non-generic functions where there are any.

mod colour;
mod container;
mod decode;
mod encode;
mod raster;

use std::sync::Arc;

use async_trait::async_trait;
use bytes::Bytes;
use image::ImageFormat;
use kukuri_domain::limits::{PHOTO_BYTES_MAX, PICTURE_BYTES_MAX};
use kukuri_ports::{NoPicture, Picture, Pictures, PreviewSize, Treatment};
use tokio::sync::Semaphore;

use crate::{container::Parts, decode::decode};

/// Each decode may take some 300 MiB.
const DECODES_MAX: usize = 2;

/// Longest side of a picture that is sent, in pixels, unless it is a long one (see `Raster::fit`).
const SENT_SIDE_MAX: u32 = 2_048;

/// Side of the photo of a person or a topic, in pixels.
const PHOTO_SIDE: u32 = 256;

/// Side to which a picture is scaled when only its blurhash is needed, in pixels.
const THUMBNAIL_SIDE: u32 = 64;

/// Decodes JPEG, PNG, GIF and WebP on the blocking pool. Clones share the limit of two pictures at once.
#[derive(Debug, Clone)]
pub struct Codec {
    slots: Arc<Semaphore>,
}

impl Codec {
    /// Creates a codec.
    pub fn new() -> Self {
        Self {
            slots: Arc::new(Semaphore::new(DECODES_MAX)),
        }
    }

    /// Runs a job when a slot is free. Returns `None` if it panics.
    async fn run<T: Send + 'static>(&self, job: impl FnOnce() -> T + Send + 'static) -> Option<T> {
        let slot = self
            .slots
            .clone()
            .acquire_owned()
            .await
            .expect("the semaphore is never closed");
        // The job holds the slot: it runs on when its caller gives up.
        let task = tokio::task::spawn_blocking(move || {
            let _slot = slot;
            job()
        });
        task.await
            .inspect_err(|error| tracing::debug!(%error, "a picture job did not finish"))
            .ok()
    }
}

impl Default for Codec {
    fn default() -> Self {
        Self::new()
    }
}

#[async_trait]
impl Pictures for Codec {
    async fn preview(&self, bytes: Bytes, size: PreviewSize) -> Result<Picture, NoPicture> {
        let format = container::format_of(&bytes)?;
        let job = move || encode::preview(&decode(Parts::read(&bytes, format)?)?.fit(size.side()));
        self.run(job).await.ok_or(NoPicture::Damaged)?
    }

    async fn prepare(&self, bytes: Bytes, treatment: Treatment) -> Result<Picture, NoPicture> {
        let format = container::format_of(&bytes)?;
        self.run(move || prepare(bytes, format, treatment))
            .await
            .ok_or(NoPicture::Damaged)?
    }
}

fn prepare(bytes: Bytes, format: ImageFormat, treatment: Treatment) -> Result<Picture, NoPicture> {
    let parts = Parts::read(&bytes, format)?;
    match treatment {
        Treatment::Original => describe(bytes, parts),
        Treatment::Photo(crop) => {
            let square = decode(parts)?.square(crop, PHOTO_SIDE);
            encode::within(PHOTO_BYTES_MAX, &square, encode::picture)
        }
        Treatment::SmallCopy => encode::small_copy(decode(parts)?.fit(encode::SMALL_COPY_SIDE)),
        Treatment::Encode if parts.is_animated => {
            let animation = match format {
                ImageFormat::Png => container::png::animation(&bytes),
                _ => parts.stripped,
            };
            let parts = Parts::read(&animation, format)?;
            describe(animation.into(), parts)
        }
        Treatment::Encode if parts.is_lossless => {
            let image = decode(parts)?.fit(SENT_SIDE_MAX);
            encode::within(PICTURE_BYTES_MAX, &image, encode::screenshot)
        }
        Treatment::Encode => {
            let image = decode(parts)?.fit(SENT_SIDE_MAX);
            encode::within(PICTURE_BYTES_MAX, &image, encode::picture)
        }
    }
}

/// Adds size and blurhash to a file that is not encoded anew.
fn describe(bytes: Bytes, parts: Parts) -> Result<Picture, NoPicture> {
    let raster = decode(parts)?;
    let (width, height) = raster.upright_size();
    Ok(Picture {
        bytes,
        width,
        height,
        blurhash: encode::blurhash(&raster.fit(THUMBNAIL_SIDE)),
    })
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;

    use tokio::{sync::oneshot, task::JoinSet};

    use super::*;

    #[tokio::test]
    async fn a_panic_is_caught_and_frees_its_slot() {
        let codec = Codec::default();
        for _ in 0..=DECODES_MAX {
            assert_eq!(codec.run::<()>(|| panic!("a decoder's defect")).await, None);
        }
        assert_eq!(codec.run(|| 7).await, Some(7));
    }

    #[tokio::test]
    async fn two_jobs_take_all_slots_even_after_their_callers_gave_up() {
        let codec = Codec::new();
        let mut callers = JoinSet::new();
        let mut gates = Vec::new();
        for _ in 0..2 {
            let (gate, wait) = mpsc::channel::<()>();
            let (start, started) = oneshot::channel();
            let codec = codec.clone();
            callers.spawn(async move { codec.run(move || (start.send(()), wait.recv())).await });
            started.await.expect("the job starts");
            gates.push(gate);
        }
        callers.shutdown().await;
        assert_eq!(codec.slots.available_permits(), 0);
        gates.pop();
        assert_eq!(codec.run(|| 7).await, Some(7));
    }
}
