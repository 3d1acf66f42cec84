//! Schema 21: own events and their receipts are stored in the order of their topic.
//!
//! Owns its SQL, which never changes again. They used to be ordered by id. Ids are random, so each
//! event of a commit changed a different page when it was written, when it was sent, and at each
//! receipt.

pub(super) const SQL: &str = "
DROP INDEX own_events_unsent;
DROP INDEX own_events_unconfirmed;
ALTER TABLE own_events RENAME TO own_events_by_id;
ALTER TABLE receipts RENAME TO receipts_by_id;

-- Events written here. held_by counts their rows in receipts.
CREATE TABLE own_events (
    topic      BLOB    NOT NULL,
    created_at INTEGER NOT NULL,
    ms         INTEGER NOT NULL,
    id         BLOB    NOT NULL,
    sent_to    INTEGER NOT NULL DEFAULT 0,
    held_by    INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (topic, created_at, ms, id)
) STRICT, WITHOUT ROWID;

-- Unless it has every column, SQLite goes through the table instead, which has the same order.
CREATE INDEX own_events_unsent ON own_events (topic, created_at, ms, id, held_by) WHERE sent_to = 0;

CREATE TABLE receipts (
    topic      BLOB    NOT NULL,
    created_at INTEGER NOT NULL,
    ms         INTEGER NOT NULL,
    event      BLOB    NOT NULL,
    peer       BLOB    NOT NULL,
    at         INTEGER,
    PRIMARY KEY (topic, created_at, ms, event, peer)
) STRICT, WITHOUT ROWID;

INSERT INTO own_events (topic, created_at, ms, id, sent_to, held_by)
SELECT topic, created_at, ms, id, sent_to, held_by FROM own_events_by_id
ORDER BY topic, created_at, ms, id;

INSERT INTO receipts (topic, created_at, ms, event, peer, at)
SELECT o.topic, o.created_at, o.ms, o.id, r.peer, r.at
FROM own_events o CROSS JOIN receipts_by_id r ON r.topic = o.topic AND r.event = o.id;

DROP TABLE own_events_by_id;
DROP TABLE receipts_by_id;
";

/// A view that hides the table, for reading a file of an earlier schema. `$at` is the time of the receipt `r`.
macro_rules! receipts_view {
    ($at:literal) => {
        concat!(
            "
DROP VIEW IF EXISTS temp.receipts;
CREATE TEMP VIEW receipts AS
SELECT r.topic, e.created_at, e.ms, r.event, r.peer, ",
            $at,
            " AS at
FROM main.receipts r CROSS JOIN main.events e ON e.id = r.event;
"
        )
    };
}
pub(super) use receipts_view;

pub(super) const VIEW: &str = receipts_view!("r.at");
