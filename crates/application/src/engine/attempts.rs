//! Counts the attempts of all topics to find members, for a monitoring system.

use std::{
    collections::HashMap,
    sync::{Mutex, PoisonError},
};

use kukuri_protocol::discovery::EndedAttempt;

/// Counts the attempts of discovery in all topics.
#[derive(Debug, Default)]
pub struct AttemptMeter(Mutex<HashMap<EndedAttempt, u64>>);

impl AttemptMeter {
    /// Counts one attempt.
    pub fn record(&self, attempt: EndedAttempt) {
        let mut counts = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        *counts.entry(attempt).or_default() += 1;
    }

    /// How many attempts ended in each way so far.
    pub fn read(&self) -> HashMap<EndedAttempt, u64> {
        let counts = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        counts.clone()
    }
}
