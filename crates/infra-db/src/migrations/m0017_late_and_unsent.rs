//! Schema 17: posts that arrived behind the read mark, and own events in the order of time.
//!
//! Owns its SQL, which never changes again. No stored post becomes unread.

/// The tables, where `$kind` says whose they are.
macro_rules! tables {
    ($kind:literal) => {
        concat!(
            "
-- Unread posts at or before the read mark.
CREATE ",
            $kind,
            " late_posts (
    topic      BLOB    NOT NULL,
    created_at INTEGER NOT NULL,
    ms         INTEGER NOT NULL,
    id         BLOB    NOT NULL,
    PRIMARY KEY (topic, created_at, ms, id)
) STRICT, WITHOUT ROWID;

CREATE ",
            $kind,
            " late_totals (
    topic       BLOB    NOT NULL PRIMARY KEY,
    posts       INTEGER NOT NULL DEFAULT 0,
    history_end INTEGER NOT NULL DEFAULT 0 -- no post from before it becomes late
) STRICT, WITHOUT ROWID;

CREATE ",
            $kind,
            " readings (
    topic   BLOB NOT NULL,
    device  BLOB NOT NULL, -- empty for this one
    reading TEXT NOT NULL, -- JSON
    PRIMARY KEY (topic, device)
) STRICT, WITHOUT ROWID;
"
        )
    };
}

pub(super) const SQL: &str = concat!(
    tables!("TABLE"),
    "
INSERT INTO late_totals (topic, history_end) SELECT id, joined_at FROM topics;

-- Posts that were deleted or will expire.
CREATE INDEX topic_events_ending ON topic_events (topic, created_at, ms, id, until, is_post)
    WHERE is_post AND until IS NOT NULL;

ALTER TABLE own_events ADD COLUMN created_at INTEGER NOT NULL DEFAULT 0;
ALTER TABLE own_events ADD COLUMN ms INTEGER NOT NULL DEFAULT 0;
DROP INDEX own_events_unsent;

-- An event with a receipt counts as sent.
UPDATE own_events SET
    created_at = e.created_at, ms = e.ms, sent_to = max(sent_to, held_by > 0)
FROM events e WHERE e.id = own_events.id;

CREATE INDEX own_events_unsent ON own_events (topic, created_at, ms, id) WHERE sent_to = 0;
CREATE INDEX own_events_unconfirmed ON own_events (topic, created_at, ms, id) WHERE held_by = 0;
"
);

/// For reading a file of an earlier schema: the tables without rows, and a view that hides `own_events`.
pub(super) const TEMPORARY: &str = concat!(
    tables!("TEMP TABLE"),
    "
CREATE TEMP VIEW own_events AS
SELECT o.*,
    (SELECT e.created_at FROM main.events e WHERE e.id = o.id) AS created_at,
    (SELECT e.ms FROM main.events e WHERE e.id = o.id) AS ms
FROM main.own_events o;
"
);
