//! What a topic counted of the messages that came.

use serde::{Deserialize, Serialize};

/// What a session counted since it started. Nothing that a peer sends is an error.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Counters {
    /// Messages that are not ours (stock peers).
    pub foreign: u64,
    /// Frames of a version that we do not know.
    pub other_version: u64,
    /// Frames that do not decode or break a limit.
    pub malformed: u64,
    /// Events whose id or signature is false.
    pub forged: u64,
    /// Events that the topic's rules refuse.
    pub refused: u64,
    /// Events that are older than what is kept here.
    #[serde(default)]
    pub outdated: u64,
    /// Events that were known already.
    pub duplicates: u64,
    /// Events that waited for a token bucket.
    pub delayed: u64,
    /// Events or ids dropped because too much was waiting.
    pub dropped: u64,
    /// Times that the network lost messages before they reached us.
    pub lagged: u64,
    /// Times that this member seemed deaf: others wrote, and nothing came through.
    pub deaf: u64,
    /// Events stored.
    pub stored: u64,
    /// Events that the store failed to take; peers still have theirs.
    pub not_stored: u64,
}
