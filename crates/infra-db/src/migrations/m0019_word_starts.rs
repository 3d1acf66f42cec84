//! Schema 19: a search index of the starts of words, without accents.
//!
//! Owns its SQL, which never changes again. The earlier index holds other terms, so its posts return to
//! the queue. Searches find them there until the writer has indexed them.

pub(super) const SQL: &str = "
DROP TABLE terms;

CREATE VIRTUAL TABLE terms USING fts5 (
    words,
    content = '', detail = none, columnsize = 0, tokenize = \"ascii tokenchars '@'\"
);
INSERT INTO terms (terms, rank) VALUES ('automerge', 16);

INSERT INTO unindexed (topic, id) SELECT topic, id FROM indexed ORDER BY place;
DELETE FROM indexed;
";

/// For reading a file of an earlier schema: all its posts count as waiting. No position is negative.
/// Without the cast, SQLite would sort all of them for each page.
pub(super) const VIEW: &str = "
CREATE TEMP VIEW unindexed AS
SELECT place AS seq, topic, id FROM main.indexed
UNION ALL
SELECT CAST(-seq AS INTEGER), topic, id FROM main.unindexed;
";
