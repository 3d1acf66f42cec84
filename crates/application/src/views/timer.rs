//! The view of a private topic's timer, the time after which its new messages disappear.

use kukuri_domain::EventId;
use serde::{Deserialize, Serialize};

use super::AuthorView;

/// A setting of the timer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TimerView {
    /// The lifetime of new messages; 0 if the timer was switched off.
    pub duration_ms: u64,
    /// The member who chose it.
    pub by: AuthorView,
    /// The id of the key-value write that set it.
    pub revision: EventId,
    /// In a `timer_change`: those of the user's latest posts that have missed a timer, newest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub missed_posts: Vec<EventId>,
}
