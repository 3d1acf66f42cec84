//! The text format of a cursor file, in which a script that follows posts or values saves how far it has come.
//!
//! The first line names the command and the topic, and each further line is a position in JSON. The cursor of another
//! topic or command must never be accepted. A damaged one is an error too, and never counts as a fresh start.

use kukuri_domain::{
    TopicId, TopicName,
    encoding::{lossy_text_of, with_plain_line_ends},
};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::json;

use super::{Cursor, FeedPosition};
use crate::views::NamedTopic;

/// A position that a command saves in a cursor file, to continue from there.
pub trait Position: Serialize + DeserializeOwned {
    /// The command that records it.
    const COMMAND: &str;
    /// Whether a cursor without a position is damaged.
    const IS_REQUIRED: bool = false;
}

impl Position for Cursor {
    const COMMAND: &str = "read";
    const IS_REQUIRED: bool = true;
}

impl Position for FeedPosition {
    const COMMAND: &str = "read";
    const IS_REQUIRED: bool = true;
}

/// The first line of a cursor file. `kukuri_cursor` holds the name of the command. A cursor of all topics names none.
#[derive(Serialize, Deserialize)]
struct Header {
    kukuri_cursor: String,
    topic: Option<TopicName>,
    topic_id: Option<TopicId>,
}

/// Returns the text of a whole cursor file with these positions.
pub fn encode<P: Position>(
    topic: Option<&NamedTopic>,
    positions: impl Iterator<Item = P>,
) -> String {
    let header = Header {
        kukuri_cursor: P::COMMAND.to_owned(),
        topic: topic.map(|it| it.name.clone()),
        topic_id: topic.map(|it| it.id),
    };
    let mut text = format!("{}\n", json!(header));
    text.extend(positions.map(|position| encode_position(&position)));
    text
}

/// Returns the line that appends one position to a cursor file.
pub fn encode_position(position: &impl Position) -> String {
    format!("{}\n", json!(position))
}

/// Why a cursor cannot be used.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum CursorError {
    /// The file is not a cursor, or belongs to another command or topic.
    #[error("it is not a cursor of this command and topic")]
    Foreign,
    /// The line with this number is not a valid position.
    #[error("line {0} is no position")]
    Damaged(u64),
}

/// Parses a cursor, and returns its positions, oldest first. A last line that a crash has cut off is ignored.
///
/// # Errors
/// [`CursorError`].
pub fn decode<P: Position>(
    bytes: &[u8],
    topic: Option<&NamedTopic>,
) -> Result<Vec<P>, CursorError> {
    // A crash may have cut the last line within a character.
    let text = lossy_text_of(bytes);
    let text = with_plain_line_ends(&text);
    let lines = text.lines().zip(1_u64..);
    let mut lines = lines.filter(|(line, _)| !line.trim().is_empty()).peekable();
    let (header, first) = lines.next().ok_or(CursorError::Foreign)?;
    let header: Header = serde_json::from_str(header).map_err(|_| CursorError::Foreign)?;
    // Either may match. A renamed topic keeps its id, and one that was recreated after a theft keeps its name.
    let is_same_topic = header.topic_id == topic.map(|it| it.id)
        || header.topic.as_ref() == topic.map(|it| &it.name);
    if !is_same_topic || header.kukuri_cursor != P::COMMAND {
        return Err(CursorError::Foreign);
    }
    let mut positions = Vec::new();
    while let Some((line, number)) = lines.next() {
        match serde_json::from_str(line) {
            Ok(position) => positions.push(position),
            // A power cut can leave zeros in place of the last bytes.
            Err(error) if lines.peek().is_none() && (error.is_eof() || line.contains('\0')) => {}
            Err(_) => return Err(CursorError::Damaged(number)),
        }
    }
    if positions.is_empty() && P::IS_REQUIRED {
        return Err(CursorError::Damaged(first + 1));
    }
    Ok(positions)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::client::EntryPosition;

    impl Position for Vec<u32> {
        const COMMAND: &str = "test";
    }

    fn lobby() -> NamedTopic {
        NamedTopic {
            id: TopicId([1; 32]),
            name: "lobby".parse().expect("a name"),
        }
    }

    fn header<P: Position>() -> String {
        encode::<P>(Some(&lobby()), std::iter::empty())
    }

    #[test]
    fn only_a_torn_last_line_is_dropped() {
        for (lines, expected) in [
            ("[1]\n[2]\n[34", Ok(vec![1, 2])),
            ("[1]\n[2\0\0", Ok(vec![1])),
            ("\n[1]\r\n \r\n[2]\r[3]", Ok(vec![1, 2, 3])),
            ("[1]\n[2\n[3]\n", Err(CursorError::Damaged(3))),
            ("[1]\n[\"2\"]\n", Err(CursorError::Damaged(3))),
        ] {
            let text = format!("\u{FEFF}{}{lines}", header::<Vec<u32>>());
            let positions = decode::<Vec<u32>>(text.as_bytes(), Some(&lobby()));
            assert_eq!(positions.map(|it| it.concat()), expected, "{lines:?}");
        }
    }

    #[test]
    fn only_a_watch_may_have_no_position() {
        let of_watch = header::<EntryPosition>();
        assert!(decode::<EntryPosition>(of_watch.as_bytes(), Some(&lobby())).is_ok());
        for (text, expected) in [
            (of_watch, CursorError::Foreign),
            (header::<Cursor>(), CursorError::Damaged(2)),
            (header::<Cursor>() + "{\"sou", CursorError::Damaged(2)),
        ] {
            assert_eq!(
                decode::<Cursor>(text.as_bytes(), Some(&lobby())),
                Err(expected)
            );
        }
    }

    proptest! {
        #[test]
        fn parser_a_cut_cursor_keeps_its_whole_lines(numbers: Vec<u32>, cut: prop::sample::Index) {
            let text = encode(Some(&lobby()), numbers.iter().map(|n| vec![*n]));
            let cut = cut.index(text.len() - header::<Vec<u32>>().len() + 1);
            let text = &text[..text.len() - cut];
            let positions = decode::<Vec<u32>>(text.as_bytes(), Some(&lobby()))?;
            prop_assert_eq!(positions.concat(), &numbers[..text.matches(']').count()]);
        }
    }
}
