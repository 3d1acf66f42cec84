//! The relay as its clients see it, on loopback addresses with a DHT of its own.

mod http;
#[cfg(unix)]
mod program;
mod protocol;
mod with_dht;

use std::{env, time::Duration};

/// How long a test waits for anything: 60 s times `KUKURI_TEST_TIME_SCALE`, as in the other crates.
fn deadline() -> Duration {
    let scale = env::var("KUKURI_TEST_TIME_SCALE").map_or(Ok(1.0), |scale| scale.parse::<f64>());
    let scale = scale.ok().filter(|scale| scale.is_finite() && *scale > 0.0);
    Duration::from_secs(60).mul_f64(scale.expect("KUKURI_TEST_TIME_SCALE is a positive number"))
}
