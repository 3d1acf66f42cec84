//! Schema 16: the sizes of the events that do not count towards a topic's quota.
//!
//! Owns its SQL, which never changes again. Earlier programs let entries and profiles move a
//! horizon, so every horizon is reset, and topics fetch what they forgot.

pub(super) const SQL: &str = "
-- Parts of bytes: the latest event of each place, and the events before counted_until that stand in none.
ALTER TABLE topic_totals ADD COLUMN current_bytes INTEGER NOT NULL DEFAULT 0;
ALTER TABLE topic_totals ADD COLUMN spared_bytes INTEGER NOT NULL DEFAULT 0;

-- Both follow the horizon, in milliseconds. Before swept_until, all that has to go is gone.
ALTER TABLE topic_totals ADD COLUMN counted_until INTEGER NOT NULL DEFAULT 0;
ALTER TABLE topic_totals ADD COLUMN swept_until INTEGER NOT NULL DEFAULT 0;

-- Each author's share of spared_bytes.
CREATE TABLE spared (
    topic  BLOB    NOT NULL,
    author BLOB    NOT NULL,
    bytes  INTEGER NOT NULL,
    PRIMARY KEY (topic, author)
) STRICT, WITHOUT ROWID;

CREATE INDEX topic_events_replaced ON topic_events (topic, replaced_at)
    WHERE replaced_at IS NOT NULL;

UPDATE topic_totals SET horizon = 0, current_bytes = (
    SELECT COALESCE(SUM(
        512 + octet_length(e.tags) + octet_length(e.content) * (1 + (e.kind IN (1, 9)))), 0)
    FROM topic_events t CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = topic_totals.topic AND t.keyed AND t.replaced_at IS NULL);

DELETE FROM first_seen
WHERE NOT EXISTS (SELECT 1 FROM author_posts p
        WHERE p.topic = first_seen.topic AND p.author = first_seen.author)
    AND NOT EXISTS (SELECT 1 FROM places p
        WHERE p.topic = first_seen.topic AND p.author = first_seen.author);
";

/// A view that hides the table, for reading a file of an earlier schema, where everything counted.
pub(super) const VIEW: &str = "
CREATE TEMP VIEW topic_totals AS
SELECT *, 0 AS current_bytes, 0 AS spared_bytes FROM main.topic_totals;
";
