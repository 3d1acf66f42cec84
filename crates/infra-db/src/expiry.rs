//! Posts that expire (NIP-40), as SQL.
//!
//! Owns the conditions that find expired posts. `topic_events.until` has the time at which an event
//! ended, by its own expiration or by a deletion; the tags of the event tell which. Readers still see
//! the position of a deleted post for a while, and nothing of an expired one. Must never be asked about
//! entries: their own table has their end.

/// Whether an event has a tag that names its end. Tags are stored as JSON without blanks, where a
/// quotation mark inside a text has a backslash before it: this is found at the begin of a tag only.
macro_rules! has_end {
    ($event:literal) => {
        concat!("instr(", $event, "tags, '[\"expiration\",\"') > 0")
    };
}

/// That end, in seconds; 0 for what is no number, which `until` then does not confirm.
macro_rules! end {
    ($event:literal) => {
        concat!(
            "CAST(substr(",
            $event,
            "tags, instr(",
            $event,
            "tags, '[\"expiration\",\"') + 15, 20) AS INTEGER)"
        )
    };
}

/// Whether a post, a row of `events` with its row of `topic_events`, has expired at a time in
/// milliseconds. It may be null where it has not.
macro_rules! has_expired {
    ($event:literal, $position:literal, $now:literal) => {
        concat!(
            "(",
            $position,
            "until <= ",
            $now,
            " AND ",
            crate::expiry::has_end!($event),
            " AND ",
            crate::expiry::end!($event),
            " <= ",
            $now,
            " / 1000)"
        )
    };
}

/// Whether it has not.
macro_rules! is_there {
    ($event:literal, $position:literal, $now:literal) => {
        concat!(
            "COALESCE(",
            crate::expiry::has_expired!($event, $position, $now),
            ", 0) = 0"
        )
    };
}

/// Posts whose tags name an end before a time in milliseconds, by the index.
macro_rules! ended_posts {
    ($event:literal, $now:literal) => {
        concat!(
            $event,
            "kind IN ",
            crate::kinds::kinds!(posts),
            " AND ",
            crate::expiry::has_end!($event),
            " AND ",
            crate::expiry::end!($event),
            " <= ",
            $now,
            " / 1000"
        )
    };
}

pub(crate) use {end, ended_posts, has_end, has_expired, is_there};

/// Posts by their end, as schemas 7 to 19 have them. Schema 20 adds other kinds. A released migration
/// runs this text, so its kinds never change.
pub(crate) const INDEX: &str = concat!(
    "CREATE INDEX IF NOT EXISTS events_expiring ON events (",
    end!(""),
    ") WHERE kind IN (1, 9) AND ",
    has_end!("")
);

/// How many of a topic are still counted in its totals.
pub(crate) const COUNTED: &str = concat!(
    "SELECT COUNT(*)
    FROM events e
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    WHERE ",
    ended_posts!("e.", "?2"),
    " AND t.until <= ?2"
);

/// The posts of all topics that expire between two times, each with its end and its `until`.
pub(crate) const EXPIRING: &str = concat!(
    "SELECT t.topic, e.id, 1000 * ",
    end!("e."),
    ", t.until
    FROM events e
    CROSS JOIN topic_totals totals
    CROSS JOIN topic_events t
        ON t.topic = totals.topic AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    WHERE ",
    ended_posts!("e.", "?2"),
    " AND ",
    end!("e."),
    " > ?1 / 1000 AND t.until <= ?2"
);
