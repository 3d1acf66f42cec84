//! Schema 8: private topics: the statements about their members, and the secrets that this profile
//! has of them.
//!
//! Owns its SQL, which never changes again. Earlier programs knew no private topics.

/// Creates the tables. `$kind` makes them permanent or temporary.
macro_rules! tables {
    ($kind:literal) => {
        concat!(
            "
-- The id of a topic derives from that of the group, and not the other way round.
CREATE ",
            $kind,
            " private_topics (
    topic    BLOB NOT NULL PRIMARY KEY,
    group_id BLOB NOT NULL
) STRICT, WITHOUT ROWID;

-- Events that entered the log of statements, in this order: parents first. Others may claim to be
-- statements.
CREATE ",
            $kind,
            " statements (
    topic BLOB    NOT NULL,
    place INTEGER NOT NULL,
    id    BLOB    NOT NULL,
    PRIMARY KEY (topic, place),
    UNIQUE (topic, id)
) STRICT, WITHOUT ROWID;

-- People who never came in, as the statements say. Their events are beside the topic.
CREATE ",
            $kind,
            " shut_out (
    topic  BLOB NOT NULL,
    author BLOB NOT NULL,
    PRIMARY KEY (topic, author)
) STRICT, WITHOUT ROWID;

-- Each sealed with the profile's database key. The name is the id of the epoch or the public key;
-- the owner key has none.
CREATE ",
            $kind,
            " topic_secrets (
    topic  BLOB NOT NULL,
    kind   TEXT NOT NULL, -- epoch, owner, member, ticket
    name   BLOB NOT NULL,
    sealed BLOB NOT NULL, -- nonce, secret, tag
    PRIMARY KEY (topic, kind, name)
) STRICT, WITHOUT ROWID;
"
        )
    };
}

pub(super) const SQL: &str = tables!("TABLE");

/// Empty temporary tables, for reading a file of schema 7.
pub(super) const EMPTY: &str = tables!("TEMP TABLE");
