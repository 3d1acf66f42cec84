//! Schema 14: the time of each receipt.
//!
//! Owns its SQL, which never changes again. Earlier receipts have no time.

pub(super) const SQL: &str = "ALTER TABLE receipts ADD COLUMN at INTEGER;";

/// A view that hides the table, for reading a file of an earlier schema.
pub(super) const VIEW: &str = "
CREATE TEMP VIEW receipts AS SELECT topic, event, peer, NULL AS at FROM main.receipts;
";
