//! The format in which a bookmark is synced: one entry of the topic that a person's devices share.
//!
//! A removed bookmark keeps its entry, with `is_kept` false, so that the removal reaches the other devices.

use kukuri_domain::{EntryKey, TopicName, UnixMs};
use serde::{Deserialize, Serialize};

use super::entries::BOOKMARK;
use crate::{Failure, engine::EntryWrite, ports::BookmarkRecord};

/// The entry's value. Its key names the post.
#[derive(Serialize, Deserialize)]
struct Value {
    /// The topic's name.
    name: TopicName,
    at: UnixMs,
    is_kept: bool,
}

/// Parses a bookmark entry. Returns `None` for another key or an unknown format.
pub(super) fn read(key: &EntryKey, value: &str) -> Option<BookmarkRecord> {
    let (topic, post) = key.as_str().strip_prefix(BOOKMARK)?.split_once('/')?;
    let Value { name, at, is_kept } = serde_json::from_str(value).ok()?;
    Some(BookmarkRecord {
        topic: topic.parse().ok()?,
        name,
        post: post.parse().ok()?,
        at,
        is_kept,
    })
}

/// The write that publishes a bookmark to the other devices.
pub(super) fn write(record: &BookmarkRecord) -> Result<EntryWrite, Failure> {
    let value = Value {
        name: record.name.clone(),
        at: record.at,
        is_kept: record.is_kept,
    };
    let key = format!("{BOOKMARK}{}/{}", record.topic, record.post);
    super::write(&key, Some(super::json(&value)?))
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{EntryValue, EventId, TopicId};

    use super::*;

    #[test]
    fn a_bookmark_survives_the_round_trip_through_its_entry() {
        let record = BookmarkRecord {
            topic: TopicId([1; 32]),
            name: "写真".parse().expect("a name"),
            post: EventId([2; 32]),
            at: UnixMs(7),
            is_kept: true,
        };
        let written = write(&record).expect("an entry");
        let Some(EntryValue::Text(value)) = &written.value else {
            panic!("it is no text: {written:?}");
        };
        assert_eq!(read(&written.key, value), Some(record));
        for (key, value) in [("read/1", &**value), ("bookmark/1/2", value)] {
            assert_eq!(read(&key.parse().expect("a key"), value), None, "{key}");
        }
        assert_eq!(read(&written.key, "{}"), None);
    }
}
