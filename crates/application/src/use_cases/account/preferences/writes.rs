//! Builds the write of a key-value entry whose value is text or JSON.
//!
//! Preferences and device sync store their state this way. A few other use cases, such as the timer, use it too.

use kukuri_domain::{EntryKey, EntryValue};
use serde::Serialize;

use crate::{Failure, engine::EntryWrite};

/// Builds a write that sets `key` to a text. `None` deletes the entry.
pub(crate) fn write(key: &str, value: Option<String>) -> Result<EntryWrite, Failure> {
    let key: EntryKey = key.parse().map_err(Failure::unexpected)?;
    let value = value.map(|value| EntryValue::new(value.into_bytes()));
    Ok(EntryWrite::new(key, value.transpose()?))
}

pub(crate) fn json(value: &impl Serialize) -> Result<String, Failure> {
    serde_json::to_string(value).map_err(Failure::unexpected)
}
