//! A follower's positions as text: a line that says whose they are, and then a line of JSON for each.
//!
//! Must never take the cursor of another topic or command.

use kukuri_domain::{TopicId, TopicName};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::json;

use super::Cursor;
use crate::views::NamedTopic;

/// How far a follower has come.
pub trait Position: Serialize + DeserializeOwned {
    /// The command that records it.
    const COMMAND: &str;
}

impl Position for Cursor {
    const COMMAND: &str = "read";
}

/// The first line.
#[derive(Serialize, Deserialize)]
struct Header {
    kukuri_cursor: String,
    topic: TopicName,
    topic_id: TopicId,
}

/// A whole cursor.
pub fn encode<P: Position>(topic: &NamedTopic, positions: impl Iterator<Item = P>) -> String {
    let header = Header {
        kukuri_cursor: P::COMMAND.to_owned(),
        topic: topic.name.clone(),
        topic_id: topic.id,
    };
    let mut text = format!("{}\n", json!(header));
    text.extend(positions.map(|position| encode_position(&position)));
    text
}

/// A line to append to a cursor.
pub fn encode_position(position: &impl Position) -> String {
    format!("{}\n", json!(position))
}

/// Returns `None` unless it is a cursor of this command and topic. A topic keeps its id when it is renamed, and its
/// name when it is recreated. The positions end at a line that a crash has damaged.
pub fn decode<P: Position>(bytes: &[u8], topic: &NamedTopic) -> Option<Vec<P>> {
    let mut lines = bytes.split(|byte| *byte == b'\n');
    let header: Header = serde_json::from_slice(lines.next()?).ok()?;
    let is_same_topic = header.topic_id == topic.id || header.topic == topic.name;
    let positions = lines.map_while(|line| serde_json::from_slice(line).ok());
    (is_same_topic && header.kukuri_cursor == P::COMMAND).then(|| positions.collect())
}
