//! Ends the process on Ctrl-C and other signals.
//!
//! A dedicated task watches for them, so that the process ends even when everything else hangs, for
//! example on a pipe that takes no output. The first signal asks for an orderly shutdown. A second
//! signal, or a shutdown that takes too long, ends the process at once. Must never leave the
//! terminal in raw mode.

use std::{sync::Arc, time::Duration};

use kukuri_domain::words;
use kukuri_node::{
    Code, Exit, Failure,
    node::SHUTDOWN_MAX,
    platform::{StopSignal, StopSignals},
};
use parking_lot::Mutex;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

use crate::screen;

/// The time that an orderly shutdown may take in addition to the node's own.
const MARGIN: Duration = Duration::from_millis(500);

/// Watches for signals until it is dropped.
#[derive(Debug)]
pub struct StopGuard {
    asked: CancellationToken,
    part: Part,
    _task: JoinSet<()>,
}

/// The token that Ctrl-C cancels instead of ending the process, if there is one.
type Part = Arc<Mutex<Option<CancellationToken>>>;

impl StopGuard {
    /// Takes over the signals of this process.
    ///
    /// # Errors
    /// [`Code::Unexpected`] if the system does not let us.
    pub fn watch() -> Result<Self, Failure> {
        let mut signals = StopSignals::listen().map_err(|error| {
            let message = words!(
                "failed to listen to signals: {error}",
                "シグナルを受け取る準備ができません: {error}"
            );
            Failure::new(Code::Unexpected, message)
        })?;
        let asked = CancellationToken::new();
        let mut task = JoinSet::new();
        let part = Part::default();
        let first = asked.clone();
        let ending = part.clone();
        task.spawn(async move {
            loop {
                let signal = signals.next().await;
                match take(&ending).filter(|_| signal == StopSignal::Interrupt) {
                    Some(part) => part.cancel(),
                    None => break,
                }
            }
            first.cancel();
            grace_period(signals.next()).await;
            end_now();
        });
        Ok(Self {
            asked,
            part,
            _task: task,
        })
    }

    /// Returns a token that the next Ctrl-C cancels instead of ending the process, until
    /// [`Self::part_is_over`].
    pub fn begin_part(&self) -> CancellationToken {
        let part = CancellationToken::new();
        let mut slot = self.part.lock();
        *slot = Some(part.clone());
        part
    }

    /// From now on Ctrl-C asks for the end of the process again.
    pub fn part_is_over(&self) {
        take(&self.part);
    }

    /// Whether an orderly end was asked for.
    pub fn is_asked(&self) -> bool {
        self.asked.is_cancelled()
    }

    /// Waits until an orderly end is asked for. Cancel-safe.
    pub async fn asked(&self) {
        self.asked.cancelled().await;
    }
}

/// Gives an orderly shutdown its time, unless a second signal comes first.
async fn grace_period(second_signal: impl Future) {
    // Either way the process exits next.
    let _ = tokio::time::timeout(SHUTDOWN_MAX + MARGIN, second_signal).await;
}

fn take(part: &Part) -> Option<CancellationToken> {
    part.lock().take()
}

/// Ends the process without waiting for anything. What was acknowledged is on the disk.
pub fn end_now() -> ! {
    #[cfg(unix)]
    kukuri_node::platform::job::terminate();
    screen::restore();
    std::process::exit(Exit::Interrupted as i32)
}

#[cfg(test)]
mod tests {
    use tokio::time::{Instant, sleep};

    use super::*;

    async fn check(second_signal: impl Future, expected: Duration) {
        let started = Instant::now();
        grace_period(second_signal).await;
        assert_eq!(started.elapsed(), expected);
    }

    #[tokio::test(start_paused = true)]
    async fn a_second_signal_ends_the_grace_period_at_once() {
        let after = Duration::from_secs(1);
        check(sleep(after), after).await;
    }

    #[tokio::test(start_paused = true)]
    async fn without_a_second_signal_the_grace_period_runs_out() {
        check(std::future::pending::<()>(), Duration::from_millis(5_500)).await;
    }
}
