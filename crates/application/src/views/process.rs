//! The memory and processor time of the node's process, for `top` and for monitoring systems.

use serde::{Deserialize, Serialize};

/// The resources that a node's process uses. A field is `None` if the system does not report it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ProcessView {
    /// Resident memory.
    pub memory_bytes: Option<u64>,
    /// Processor time since its start.
    pub cpu_ms: Option<u64>,
}
