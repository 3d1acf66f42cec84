//! The six ports of the store, one file each.
//!
//! A method goes to a reader's thread once, however many statements it runs there: the hop takes
//! longer than most statements.

mod entries;
mod erasing;
mod files;
mod log;
mod preferences;
mod timeline;

use async_trait::async_trait;
use kukuri_ports::{EventStore, StoreError};

use crate::database::Database;

#[async_trait]
impl EventStore for Database {
    async fn close(&self) -> Result<(), StoreError> {
        self.shut().await
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use kukuri_ports::testing::clock::ManualClock;

    use super::*;
    use crate::{
        bookmarks, circles, database::OpenOptions, edits, expiry, files, first_seen, inbox, posts,
        quotes, search, sets, writer,
    };

    /// No statement may walk through a table: with a million events that takes a second.
    #[tokio::test]
    async fn every_query_is_answered_by_an_index() {
        let home = tempfile::tempdir().expect("a temporary folder");
        let clock = Arc::new(ManualClock::default());
        let path = home.path().join("kukuri.db");
        let db = Database::open(&path, OpenOptions::default(), clock)
            .await
            .expect("opens");
        let queries = [
            log::NEWEST,
            log::NEWEST_BEFORE,
            sets::MEMBERS,
            log::GET,
            log::GET_LIVE,
            log::HELD,
            log::COUNT,
            expiry::COUNTED,
            expiry::EXPIRING,
            log::UNSENT,
            log::OWN,
            log::OLDEST_UNCONFIRMED,
            log::OWN_EVENTS,
            log::SMALL_COPIES,
            log::POINTERS,
            log::RECEIVED,
            log::RECEIPTS,
            posts::POSTS,
            posts::POSTS_FROM,
            posts::POSTS_OF_AUTHOR,
            posts::THREAD,
            posts::BY_ID,
            posts::WITHIN,
            posts::NAMES,
            posts::ANSWERS,
            posts::REACTIONS,
            posts::REACTED,
            posts::TARGETS,
            edits::EDITED,
            edits::EDITS_OF,
            posts::PROFILE,
            posts::PROFILE_IN,
            posts::PROFILE_EVENT,
            posts::ALL_NAMES,
            entries::PAGE,
            entries::WINNERS,
            entries::OF_KEYS,
            entries::WRITES,
            entries::OWN_WRITES,
            entries::EXPIRED,
            entries::CLOCK,
            log::DATED_AHEAD,
            timeline::LAST_POST,
            timeline::TOTALS,
            preferences::MUTED,
            bookmarks::KEPT,
            bookmarks::SINCE,
            quotes::TOPICS,
            quotes::IS_MUTED,
            quotes::DELETED,
            inbox::QUOTES,
            inbox::ANSWERS,
            inbox::REACTIONS,
            inbox::OWN,
            search::TAIL,
            search::INDEXED,
            search::EDITED,
            search::EDITED_WITH_FILES,
            search::WAITING,
        ];
        let more = [
            crate::arrivals::QUERIES,
            circles::QUERIES,
            crate::erasing::QUERIES,
            files::QUERIES,
            files::records::QUERIES,
            files::forgotten::QUERIES,
            files::values::QUERIES,
            first_seen::QUERIES,
            crate::records::QUERIES,
            crate::unread::QUERIES,
            &writer::queries(),
        ]
        .concat();
        for sql in queries.into_iter().chain(more) {
            let plan = format!("EXPLAIN QUERY PLAN {sql}");
            let steps = db.read(move |conn| {
                let mut statement = conn.prepare(&plan)?;
                // Its parameters have no values.
                let steps = statement.raw_query().mapped(|row| row.get("detail"));
                steps.collect::<rusqlite::Result<Vec<String>>>()
            });
            let steps = steps.await.expect("a plan");
            // The totals of topics are as few as topics are.
            // `wanted` is a list given by the caller; the index of terms is asked by terms (M).
            // The few authors that are muted are gone through as a whole.
            let walks = |step: &&String| {
                step.starts_with("SCAN")
                    && !step.contains("wanted")
                    && !step.contains(":M1<")
                    && !step.contains("muted")
                    && !step.contains("SCAN m")
                    && !step.contains("SCAN totals")
                    // Answers of one thread, counted up to a limit.
                    && !step.contains("(subquery")
                    && *step != "SCAN CONSTANT ROW"
                    // The caller asks for all photos, or all records of files.
                    && !["SCAN photo", "SCAN record"].iter().any(|all| step.split(" USING").next() == Some(all))
                    // What one author wrote, up to a limit, and a page of answers to that.
                    && !["SCAN threads", "SCAN w", "SCAN n"].contains(&step.as_str())
            };
            assert_eq!(steps.iter().find(walks), None, "{sql}\n{steps:#?}");
            // All of a topic is as much as a scan, unless a page of it is asked for; totals have one
            // row for each. Only the uses of files are asked for as a whole.
            let walks_topic = |step: &&String| {
                step.ends_with("(topic=?)")
                    && !sql.contains("LIMIT")
                    && !sql.contains("_totals")
                    && sql != files::IN_TOPIC
            };
            assert_eq!(steps.iter().find(walks_topic), None, "{sql}\n{steps:#?}");
            let sorts = steps.iter().any(|step| step.contains("TEMP B-TREE"));
            let may_sort = [inbox::ANSWERS, inbox::REACTIONS].contains(&sql);
            assert_eq!(sorts, may_sort, "{sql}\n{steps:#?}");
            // Without its partial index, each of these would go through many rows to find few.
            let indexes = [
                (log::UNSENT, "own_events_unsent"),
                (crate::unread::ENDED_AFTER_MARK, "topic_events_ending"),
            ];
            for (_, index) in indexes.iter().filter(|(query, _)| *query == sql) {
                let is_used = steps.iter().any(|step| step.contains(index));
                assert!(is_used, "{sql}\n{steps:#?}");
            }
        }
    }
}
