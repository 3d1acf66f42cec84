//! The SQL that finds expired posts (NIP-40).
//!
//! `topic_events.until` holds the time at which an event ended, either because it expired or
//! because its author deleted it. Only the event's `expiration` tag tells the two cases apart. The
//! difference matters because readers see a placeholder for a deleted post for a while, but nothing
//! of an expired one. These conditions must never be used for entries, whose own table holds their
//! expiration.
//!
//! The statements read the tag from the JSON text in `events.tags`, with two expressions:
//!
//! - `instr(tags, '["expiration","') > 0` tests whether the event has the tag. The JSON has no
//!   white space, and a quotation mark inside a string is escaped, so only the start of a tag can
//!   match.
//! - `CAST(substr(tags, instr(…) + 15, 20) AS INTEGER)` reads the tag's value, in seconds. The
//!   prefix has 15 characters, and a 64-bit number at most 20 digits. A value that is not a number
//!   gives 0, but `until` then does not confirm that the post has expired.
//!
//! SQLite uses the index `events_expiring` only if a query repeats both expressions exactly.
//!
//! The macros are conditions for the statements of other modules. Their arguments name the aliases
//! of `events` and `topic_events` that the statement uses, and its parameter for the current time
//! in milliseconds.

/// Tests whether an event has an `expiration` tag.
macro_rules! has_end {
    ("e.") => {
        r#"instr(e.tags, '["expiration","') > 0"#
    };
}

/// Reads the value of an event's `expiration` tag, in seconds.
macro_rules! end {
    ("e.") => {
        r#"CAST(substr(e.tags, instr(e.tags, '["expiration","') + 15, 20) AS INTEGER)"#
    };
}

/// Tests whether a post has expired. The result can be NULL instead of false if `until` is NULL.
macro_rules! has_expired {
    ("e.", "t.", "?3") => {
        r#"(t.until <= ?3
            AND instr(e.tags, '["expiration","') > 0
            AND CAST(substr(e.tags, instr(e.tags, '["expiration","') + 15, 20) AS INTEGER)
                <= ?3 / 1000)"#
    };
    ("r.", "p.", "?8") => {
        r#"(p.until <= ?8
            AND instr(r.tags, '["expiration","') > 0
            AND CAST(substr(r.tags, instr(r.tags, '["expiration","') + 15, 20) AS INTEGER)
                <= ?8 / 1000)"#
    };
}

/// Tests whether a post has not expired. This negates `has_expired`, and is never NULL.
macro_rules! is_there {
    ("e.", "t.", $now:literal) => {
        concat!(
            "COALESCE((t.until <= ",
            $now,
            r#"
            AND instr(e.tags, '["expiration","') > 0
            AND CAST(substr(e.tags, instr(e.tags, '["expiration","') + 15, 20) AS INTEGER)
                <= "#,
            $now,
            " / 1000), 0) = 0"
        )
    };
}

/// Selects the posts whose `expiration` tag has passed, through the index `events_expiring`.
macro_rules! ended_posts {
    ("e.", "?2") => {
        r#"e.kind IN (1, 9)
            AND instr(e.tags, '["expiration","') > 0
            AND CAST(substr(e.tags, instr(e.tags, '["expiration","') + 15, 20) AS INTEGER)
                <= ?2 / 1000"#
    };
    ("x.", "?8") => {
        r#"x.kind IN (1, 9)
            AND instr(x.tags, '["expiration","') > 0
            AND CAST(substr(x.tags, instr(x.tags, '["expiration","') + 15, 20) AS INTEGER)
                <= ?8 / 1000"#
    };
}

pub(crate) use {end, ended_posts, has_end, has_expired, is_there};

/// The index of posts by their expiration, as schemas 7 to 19 have it. Schema 20 replaces it with
/// one that covers more kinds. A released migration runs this text, so it must never change.
pub(crate) const INDEX: &str = concat!(
    "CREATE INDEX IF NOT EXISTS events_expiring ON events ",
    r#"(CAST(substr(tags, instr(tags, '["expiration","') + 15, 20) AS INTEGER)) "#,
    r#"WHERE kind IN (1, 9) AND instr(tags, '["expiration","') > 0"#
);

/// Counts the posts of topic `?1` that have expired by the time `?2` but are still stored, and so
/// still count in the topic's totals.
pub(crate) const COUNTED: &str = r#"
    SELECT COUNT(*)
    FROM events e
    CROSS JOIN topic_events t
        ON t.topic = ?1 AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    WHERE e.kind IN (1, 9)
        AND instr(e.tags, '["expiration","') > 0
        AND CAST(substr(e.tags, instr(e.tags, '["expiration","') + 15, 20) AS INTEGER) <= ?2 / 1000
        AND t.until <= ?2"#;

/// Lists the posts of all topics that expire after the time `?1` and by the time `?2`. Each row has
/// the topic, the post's id, its expiration in milliseconds, and its `until`.
pub(crate) const EXPIRING: &str = r#"
    SELECT t.topic, e.id,
        1000 * CAST(substr(e.tags, instr(e.tags, '["expiration","') + 15, 20) AS INTEGER), t.until
    FROM events e
    CROSS JOIN topic_totals totals
    CROSS JOIN topic_events t
        ON t.topic = totals.topic AND t.created_at = e.created_at AND t.ms = e.ms AND t.id = e.id
    WHERE e.kind IN (1, 9)
        AND instr(e.tags, '["expiration","') > 0
        AND CAST(substr(e.tags, instr(e.tags, '["expiration","') + 15, 20) AS INTEGER) <= ?2 / 1000
        AND CAST(substr(e.tags, instr(e.tags, '["expiration","') + 15, 20) AS INTEGER) > ?1 / 1000
        AND t.until <= ?2"#;

#[cfg(test)]
mod tests {
    use super::{COUNTED, EXPIRING};
    use crate::kinds::kinds;

    /// The statements spell out the kinds of posts, which `kinds` compares with the domain's rule.
    #[test]
    fn each_statement_selects_the_kinds_of_posts() {
        let condition = concat!(".kind IN ", kinds!(posts));
        for sql in [
            COUNTED,
            EXPIRING,
            ended_posts!("e.", "?2"),
            ended_posts!("x.", "?8"),
        ] {
            assert!(sql.contains(condition), "{sql}");
        }
    }
}
