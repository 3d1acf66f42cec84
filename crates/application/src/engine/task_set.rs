//! The set in which an actor holds its running tasks. Dropping it aborts them.

use tokio::task::{JoinError, JoinSet};
use tracing::{Instrument as _, Span};

/// A [`JoinSet`] whose tasks stay in the span in which they were spawned, so their log lines name the topic.
pub(super) struct TaskSet<T>(JoinSet<T>);

impl<T: Send + 'static> TaskSet<T> {
    pub(super) fn new() -> Self {
        Self(JoinSet::new())
    }

    pub(super) fn spawn(&mut self, task: impl Future<Output = T> + Send + 'static) {
        self.0.spawn(task.in_current_span());
    }

    pub(super) fn spawn_blocking(&mut self, work: impl FnOnce() -> T + Send + 'static) {
        let span = Span::current();
        self.0.spawn_blocking(move || span.in_scope(work));
    }

    /// Waits for a task to end. `None` if there is none. Cancel safe.
    pub(super) async fn join_next(&mut self) -> Option<Result<T, JoinError>> {
        self.0.join_next().await
    }

    pub(super) fn len(&self) -> usize {
        self.0.len()
    }
}
