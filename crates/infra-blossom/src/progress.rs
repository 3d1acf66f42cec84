//! Notices when a request has stalled, in either direction.

use std::{
    convert::Infallible,
    sync::{Arc, Mutex},
};

use bytes::Bytes;
use futures_util::stream;
use tokio::time::{Instant, sleep_until};

use crate::{Patience, lock};

/// The size of the slices in which a body is handed to the connection.
const SLICE_BYTES: usize = 16 << 10;

/// When a request began, and when it last made progress.
#[derive(Clone)]
pub(crate) struct Progress {
    began: Instant,
    last: Arc<Mutex<Instant>>,
}

impl Progress {
    pub(crate) fn start() -> Self {
        let began = Instant::now();
        let last = Arc::new(Mutex::new(began));
        Self { began, last }
    }

    pub(crate) fn record(&self) {
        *lock(&self.last) = Instant::now();
    }

    /// Makes a body that records progress whenever the connection takes a slice of it.
    pub(crate) fn track_body(&self, bytes: Bytes) -> reqwest::Body {
        let progress = self.clone();
        let slices = (0..bytes.len()).step_by(SLICE_BYTES).map(move |start| {
            progress.record();
            Ok::<_, Infallible>(bytes.slice(start..bytes.len().min(start + SLICE_BYTES)))
        });
        reqwest::Body::wrap_stream(stream::iter(slices))
    }

    /// Returns once one of the limits is exceeded.
    pub(crate) async fn wait_for_stall(&self, patience: Patience) {
        loop {
            let end = (*lock(&self.last) + patience.silence).min(self.began + patience.request);
            if end <= Instant::now() {
                return;
            }
            sleep_until(end).await;
        }
    }
}
