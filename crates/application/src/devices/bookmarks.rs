//! The entry of a post that the reader keeps, or kept once.

use kukuri_domain::{EntryKey, TopicName, UnixMs};
use serde::{Deserialize, Serialize};

use super::BOOKMARK;
use crate::{Failure, engine::EntryWrite, ports::BookmarkRecord};

/// The value; the key says which post.
#[derive(Serialize, Deserialize)]
struct Value {
    /// Of the topic.
    name: TopicName,
    at: UnixMs,
    is_kept: bool,
}

/// What an entry says about a post; `None` if it is another one, or of a later version.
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

/// The write that tells the other devices.
pub(super) fn write(note: &BookmarkRecord) -> Result<EntryWrite, Failure> {
    let value = Value {
        name: note.name.clone(),
        at: note.at,
        is_kept: note.is_kept,
    };
    let key = format!("{BOOKMARK}{}/{}", note.topic, note.post);
    super::write(&key, Some(super::json(&value)?))
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{EntryValue, EventId, TopicId};

    use super::*;

    #[test]
    fn an_entry_says_which_post_is_kept() {
        let note = BookmarkRecord {
            topic: TopicId([1; 32]),
            name: "写真".parse().expect("a name"),
            post: EventId([2; 32]),
            at: UnixMs(7),
            is_kept: true,
        };
        let written = write(&note).expect("an entry");
        let Some(EntryValue::Text(value)) = &written.value else {
            panic!("it is no text: {written:?}");
        };
        assert_eq!(read(&written.key, value), Some(note));
        for (key, value) in [("read/1", &**value), ("bookmark/1/2", value)] {
            assert_eq!(read(&key.parse().expect("a key"), value), None, "{key}");
        }
        assert_eq!(read(&written.key, "{}"), None);
    }
}
