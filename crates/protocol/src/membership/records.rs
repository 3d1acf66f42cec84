//! The local records of a membership: what it must remember and the log does not say.
//!
//! Each is JSON, and its key stands in the file that owns it. Backups carry them, so they must never hold a secret.

use kukuri_ports::{RecordKey, Records};
use serde::{Serialize, de::DeserializeOwned};

use crate::json::record_key;

/// Makes the key of a record. It is expendable, because the log alone says who belongs to the topic, and the
/// topic must still open.
pub(super) const fn make_key<T: Serialize + DeserializeOwned>(name: &'static str) -> RecordKey<T> {
    record_key(name).expendable()
}

/// Reads a record.
pub(super) fn read<T>(records: &Records, key: &RecordKey<T>) -> Option<T> {
    // This cannot fail, because every key here is expendable or a flag.
    key.find_in(records).ok().flatten()
}
