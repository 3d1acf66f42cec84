//! The time at which the sync of one topic gives up. Progress can postpone it, so that a slow line is only slow.

use std::{sync::Mutex, time::Duration};

use kukuri_domain::topic::Visibility;
use tokio::time::{Instant, timeout_at};

use crate::engine::lock;

/// An exchange has stalled after this time without progress. On a slow line, the pieces of several files share the
/// line, and one can take most of a minute.
const STALLED_AFTER: Duration = Duration::from_secs(60);

/// The most that progress adds in a public topic, where a stranger could send old events drop by drop for ever.
const PUBLIC_EXTENSION_MAX: Duration = Duration::from_secs(60 * 60);

pub(super) struct Deadline {
    end: Mutex<Instant>,
    /// The latest that `end` can become, if there is a limit.
    latest: Option<Instant>,
}

impl Deadline {
    /// Makes a deadline at `end`, which stays there unless it `extends`.
    pub(super) fn new(end: Instant, extends: bool, visibility: Visibility) -> Self {
        let latest = match visibility {
            _ if !extends => Some(end),
            Visibility::Public => end.checked_add(PUBLIC_EXTENSION_MAX),
            Visibility::Private => None,
        };
        let end = Mutex::new(end);
        Self { end, latest }
    }

    /// Records that the exchange has made progress.
    pub(super) fn extend(&self) {
        let stalled = Instant::now() + STALLED_AFTER;
        let mut end = lock(&self.end);
        *end = stalled.min(self.latest.unwrap_or(stalled)).max(*end);
    }

    /// Runs `work`. Returns `None` if the deadline comes first.
    pub(super) async fn run<T>(&self, mut work: impl Future<Output = T> + Unpin) -> Option<T> {
        loop {
            let end = *lock(&self.end);
            match timeout_at(end, &mut work).await {
                Ok(done) => return Some(done),
                Err(_) if *lock(&self.end) == end => return None,
                Err(_) => {}
            }
        }
    }
}
