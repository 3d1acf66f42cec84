//! Builds the write of a key-value entry whose value is text or JSON.
//!
//! Preferences and device sync store their state this way, and a few other use cases their entries of a topic.

use kukuri_domain::{EntryKey, EntryValue};
use serde::Serialize;

use crate::{Failure, engine::EntryWrite};

/// A write of a text entry. No value deletes the entry.
pub(crate) fn write(key: &str, value: Option<String>) -> Result<EntryWrite, Failure> {
    let key: EntryKey = key.parse().map_err(Failure::unexpected)?;
    let value = value.map(|value| EntryValue::new(value.into_bytes()));
    Ok(EntryWrite::new(key, value.transpose()?))
}

pub(crate) fn json(value: &impl Serialize) -> Result<String, Failure> {
    serde_json::to_string(value).map_err(Failure::unexpected)
}
