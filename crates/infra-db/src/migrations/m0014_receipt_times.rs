//! Schema 14: the time of each receipt.
//!
//! Owns its SQL, which never changes again. Earlier receipts have no time.

use super::m0021_own_events_by_time::receipts_view;

pub(super) const SQL: &str = "ALTER TABLE receipts ADD COLUMN at INTEGER;";

/// A view that hides the table, for reading a file of an earlier schema.
pub(super) const VIEW: &str = receipts_view!("NULL");
