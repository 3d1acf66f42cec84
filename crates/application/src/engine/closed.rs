//! The error of a handle whose topic has ended.

use thiserror::Error;

/// The topic was left, or the node is stopping.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("the topic was left")]
pub struct TopicClosed;
