//! The handle through which a long operation, such as a backup, reports its progress and learns that it is cancelled.
//!
//! The operation and whoever watches it each hold a clone. Cancelling is cooperative: the operation checks between its
//! steps, and undoes what it began.

use std::io;

use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use crate::{
    catalogue::failure::Failure,
    views::{ProgressView, Step},
};

/// The progress of one operation, and the request to cancel it. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub struct Progress {
    state: watch::Sender<ProgressView>,
    cancel: CancellationToken,
}

impl Progress {
    /// Asks the operation to undo what it began, and to fail as interrupted.
    pub fn cancel(&self) {
        self.cancel.cancel();
    }

    /// How far the operation is.
    pub fn get(&self) -> ProgressView {
        self.state.borrow().clone()
    }

    /// Answers yes to the question that the operation asks now. It never counts for a later question.
    pub fn allow(&self) {
        self.state.send_if_modified(|state| {
            let is_asking = state.step == Step::Asking;
            if is_asking {
                *state = ProgressView::default();
            }
            is_asking
        });
    }

    /// Waits until a pairing shows its three words, and returns them.
    pub async fn wait_for_words(&self) -> String {
        let shown = self.wait_until(|state| state.words.is_some()).await;
        shown.words.unwrap_or_default()
    }

    /// Reports how far a step is.
    ///
    /// # Errors
    /// Fails once the operation is cancelled, so that a loop that copies data stops between two chunks.
    pub fn report(&self, step: Step, done: u64, total: u64) -> io::Result<()> {
        self.set(step, done, total);
        if self.cancel.is_cancelled() {
            Err(io::Error::other("the operation was cancelled"))
        } else {
            Ok(())
        }
    }

    /// Lets an operation end between two steps.
    ///
    /// # Errors
    /// [`Code::Interrupted`](crate::Code::Interrupted) once it is cancelled.
    pub fn check_cancelled(&self) -> Result<(), Failure> {
        if self.cancel.is_cancelled() {
            return Err(Failure::interrupted());
        }
        Ok(())
    }

    /// Reports how far a step is, without checking for a cancellation.
    pub(crate) fn set(&self, step: Step, done: u64, total: u64) {
        self.state.send_replace(ProgressView {
            step,
            done,
            total,
            words: None,
        });
    }

    /// Reports a step of a pairing in which the user compares three words.
    pub(crate) fn show_words(&self, step: Step, words: String) {
        self.state.send_replace(ProgressView {
            step,
            words: Some(words),
            ..ProgressView::default()
        });
    }

    /// Shows three words, and waits until [`allow`](Self::allow) is called.
    pub(crate) async fn ask(&self, words: String) {
        self.show_words(Step::Asking, words);
        self.wait_until(|state| state.step != Step::Asking).await;
    }

    async fn wait_until(&self, is_reached: impl FnMut(&ProgressView) -> bool) -> ProgressView {
        let mut changes = self.watch();
        let reached = changes.wait_for(is_reached).await;
        reached.expect("this handle keeps the sender").clone()
    }

    pub(crate) fn watch(&self) -> watch::Receiver<ProgressView> {
        self.state.subscribe()
    }

    /// Runs `work`, and drops it when the operation is cancelled.
    pub(crate) async fn unless_cancelled<T>(
        &self,
        work: impl Future<Output = Result<T, Failure>>,
    ) -> Result<T, Failure> {
        let done = self.cancel.run_until_cancelled(work).await;
        done.unwrap_or_else(|| Err(Failure::interrupted()))
    }

    /// Runs `work` on the blocking pool. After a cancellation, its failure counts as an interruption.
    pub(crate) async fn blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Self) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let progress = self.clone();
        let done = tokio::task::spawn_blocking(move || work(&progress)).await;
        let done = done.map_err(Failure::unexpected)?;
        done.map_err(|failure| {
            if self.cancel.is_cancelled() {
                Failure::interrupted()
            } else {
                failure
            }
        })
    }
}
