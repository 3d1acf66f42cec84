//! The one deadline of tests that run in real time, and loops that wait with it.
//!
//! A test asserts that something happens, not how fast: the deadline only turns a hang into a
//! failure with a name. Set `KUKURI_TEST_TIME_SCALE` to stretch it on a slow machine.

use std::{
    env,
    time::{Duration, Instant},
};

/// The environment variable that multiplies the deadline.
const SCALE: &str = "KUKURI_TEST_TIME_SCALE";

/// The deadline at scale 1.
const UNSCALED: Duration = Duration::from_secs(60);

/// The pause between two checks of a condition.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// How long a test waits for anything: 60 s times `KUKURI_TEST_TIME_SCALE` (default 1).
///
/// # Panics
///
/// If the variable is set and is not a positive number.
pub fn deadline() -> Duration {
    let Some(scale) = env::var_os(SCALE) else {
        return UNSCALED;
    };
    scale
        .to_str()
        .and_then(scaled)
        .unwrap_or_else(|| panic!("{SCALE} must be a positive number such as 2, not {scale:?}"))
}

/// Awaits `work`.
///
/// # Panics
///
/// At the [`deadline`], with the caller's location.
#[track_caller]
pub fn within<T>(work: impl Future<Output = T>) -> impl Future<Output = T> {
    let caller = std::panic::Location::caller();
    async move {
        tokio::time::timeout(deadline(), work)
            .await
            .unwrap_or_else(|_| panic!("timed out after {:?} at {caller}", deadline()))
    }
}

/// Polls `check` until it returns a value.
///
/// # Panics
///
/// At the [`deadline`], naming `what` was awaited.
pub async fn eventually<T>(what: &str, mut check: impl AsyncFnMut() -> Option<T>) -> T {
    let poll = async {
        loop {
            if let Some(found) = check().await {
                return found;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    };
    tokio::time::timeout(deadline(), poll)
        .await
        .unwrap_or_else(|_| panic!("timed out after {:?}: {what}", deadline()))
}

/// Like [`eventually`], but blocks the thread.
///
/// # Panics
///
/// At the [`deadline`], naming `what` was awaited.
#[track_caller]
pub fn eventually_blocking<T>(what: &str, mut check: impl FnMut() -> Option<T>) -> T {
    let end = Instant::now() + deadline();
    loop {
        if let Some(found) = check() {
            return found;
        }
        assert!(
            Instant::now() < end,
            "timed out after {:?}: {what}",
            deadline()
        );
        std::thread::sleep(POLL_INTERVAL);
    }
}

/// Returns `None` unless `scale` is a positive number.
fn scaled(scale: &str) -> Option<Duration> {
    let scale: f64 = scale.parse().ok()?;
    Duration::try_from_secs_f64(UNSCALED.as_secs_f64() * scale)
        .ok()
        .filter(|deadline| !deadline.is_zero())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_scale_is_a_positive_number() {
        assert_eq!(scaled("2"), Some(Duration::from_secs(120)));
        assert_eq!(scaled("0.5"), Some(Duration::from_secs(30)));
        for wrong in ["", "0", "-1", "slow", "NaN", "inf", "1e300"] {
            assert_eq!(scaled(wrong), None, "{wrong:?}");
        }
    }

    #[tokio::test(start_paused = true)]
    #[should_panic(expected = "the end of time")]
    async fn a_condition_that_never_holds_fails_with_its_name() {
        eventually("the end of time", async || None::<()>).await;
    }
}
