//! Schema 17: posts that arrived behind the read mark, and own events in the order of time.
//!
//! Owns its SQL, which never changes again. No stored post becomes unread.

pub(super) const SQL: &str = "
ALTER TABLE own_events ADD COLUMN created_at INTEGER NOT NULL DEFAULT 0;
ALTER TABLE own_events ADD COLUMN ms INTEGER NOT NULL DEFAULT 0;
DROP INDEX own_events_unsent;

-- An event with a receipt counts as sent.
UPDATE own_events SET
    created_at = e.created_at, ms = e.ms, sent_to = max(sent_to, held_by > 0)
FROM events e WHERE e.id = own_events.id;

CREATE INDEX own_events_unsent ON own_events (topic, created_at, ms, id) WHERE sent_to = 0;
";

/// For reading a file of an earlier schema: a view that hides the table.
pub(super) const TEMPORARY: &str = "
CREATE TEMP VIEW own_events AS
SELECT o.*,
    (SELECT e.created_at FROM main.events e WHERE e.id = o.id) AS created_at,
    (SELECT e.ms FROM main.events e WHERE e.id = o.id) AS ms
FROM main.own_events o;
";
