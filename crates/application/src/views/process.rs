//! What the node's process takes, as `top` and monitoring systems show it.

use serde::{Deserialize, Serialize};

/// What the process of a node takes. `None` where the system does not say it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ProcessView {
    /// Resident memory.
    pub memory_bytes: Option<u64>,
    /// Processor time since its start.
    pub cpu_ms: Option<u64>,
}
