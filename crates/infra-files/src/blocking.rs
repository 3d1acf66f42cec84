//! Work on the blocking pool that can stop when nobody waits for it.

use std::sync::{Arc, Weak};

use kukuri_ports::FileError;

/// The future that waits for some work.
pub(crate) struct Waiter(Weak<()>);

impl Waiter {
    /// Fails once the future was dropped. Long work asks between its steps.
    pub(crate) fn check_waiting(&self) -> Result<(), FileError> {
        match self.0.strong_count() {
            0 => Err(FileError::Other("nobody waits for the result".into())),
            _ => Ok(()),
        }
    }
}

/// Runs `work` on a thread where it may wait for the disk.
pub(crate) async fn run<T: Send + 'static>(
    work: impl FnOnce(&Waiter) -> Result<T, FileError> + Send + 'static,
) -> Result<T, FileError> {
    let waiting = Arc::new(());
    let caller = Waiter(Arc::downgrade(&waiting));
    let done = tokio::task::spawn_blocking(move || work(&caller)).await;
    done.map_err(|panic| FileError::Other(Box::new(panic)))?
}
