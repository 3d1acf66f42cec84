//! Schema 11: a search index that takes terms as they are.
//!
//! Owns its SQL, which never changes again. The earlier index holds the terms of another tokenizer, so
//! its posts return to the queue. Searches find them there until the writer has indexed them.

pub(super) const SQL: &str = "
DROP TABLE terms;

-- Terms by place. The texts are split and folded before. This tokenizer only cuts them at the spaces.
CREATE VIRTUAL TABLE terms USING fts5 (
    words,
    content = '', detail = none, columnsize = 0, tokenize = ascii
);

-- The index merges its parts later: that costs each post less, and a search little more.
INSERT INTO terms (terms, rank) VALUES ('automerge', 16);

INSERT INTO unindexed (topic, id) SELECT topic, id FROM indexed ORDER BY place;
DELETE FROM indexed;
";
