//! A set of tasks that all end with the same type.
//!
//! Tokio compiles its whole task machinery for each type of future. This set boxes them, so it compiles once.

use futures_util::FutureExt as _;
use tokio::task::{JoinError, JoinSet};

/// Running tasks. Dropping the set aborts them.
pub(super) struct TaskSet<T>(JoinSet<T>);

impl<T: Send + 'static> TaskSet<T> {
    pub(super) fn new() -> Self {
        Self(JoinSet::new())
    }

    /// How many tasks nobody has joined yet.
    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    pub(super) fn spawn(&mut self, task: impl Future<Output = T> + Send + 'static) {
        self.0.spawn(task.boxed());
    }

    /// Runs `work` on a thread that may block.
    pub(super) fn spawn_blocking(&mut self, work: impl FnOnce() -> T + Send + 'static) {
        self.0.spawn_blocking(work);
    }

    /// Waits for the next task to end; `None` if there is no task.
    pub(super) async fn join_next(&mut self) -> Option<Result<T, JoinError>> {
        self.0.join_next().await
    }
}
