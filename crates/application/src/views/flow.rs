//! What goes through a topic and through the node, as `top` and monitoring systems show it.

use serde::{Deserialize, Serialize};

/// How fast posts arrive in a topic, and what waits in it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FlowView {
    /// Posts of others that came by gossip since the topic was joined.
    pub delivered: u64,
    /// Milliseconds from writing a post until it was stored here, by the clocks of both: the median of
    /// the latest ones. `None` before the first.
    pub delivery_ms: Option<u64>,
    /// The same of the slowest twentieth of them.
    pub delivery_slow_ms: Option<u64>,
    /// Events that have come and are not stored yet.
    pub incoming: u64,
    /// Events that members have and that are still to be fetched.
    pub missing: u64,
}

/// What the process of a node takes. `None` where the system does not say it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ProcessView {
    /// Resident memory.
    pub memory_bytes: Option<u64>,
    /// Processor time since its start.
    pub cpu_ms: Option<u64>,
}
