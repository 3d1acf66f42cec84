//! Makes the writes of entries in the devices' topic.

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
