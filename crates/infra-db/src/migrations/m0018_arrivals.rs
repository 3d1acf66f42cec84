//! Schema 18: the order in which the posts of a topic arrived.
//!
//! Owns its SQL, which never changes again. Stored posts get no number: no cursor is older than they are.

pub(super) const SQL: &str = "
ALTER TABLE topic_events ADD COLUMN arrival INTEGER;
CREATE INDEX topic_events_arrival ON topic_events (topic, arrival) WHERE arrival IS NOT NULL;

ALTER TABLE topic_totals ADD COLUMN last_arrival INTEGER NOT NULL DEFAULT 0;
UPDATE topic_totals SET last_arrival =
    COALESCE((SELECT received_at * 1000 FROM events ORDER BY rowid DESC LIMIT 1), 0);
";
