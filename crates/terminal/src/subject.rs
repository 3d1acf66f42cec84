//! The topic and the key that the running command is about. Hints show them in place of `TOPIC` and `KEY`.
//!
//! Must never fill in a text that some shell would read as more than that text: the placeholder stays.

use kukuri_domain::TopicRef;
use parking_lot::Mutex;

use crate::quoting::{argument, key_argument};

static OF_PROCESS: Mutex<Subject> = Mutex::new(Subject {
    topic: None,
    key: None,
});

/// A topic and a key, each quoted for a command line.
#[derive(Debug, Clone)]
pub struct Subject {
    topic: Option<String>,
    key: Option<String>,
}

impl Subject {
    /// Quotes those that are known.
    pub fn new(topic: Option<&TopicRef>, key: Option<&str>) -> Self {
        let topic = topic.map(|topic| match topic {
            TopicRef::Name(name) => argument(name),
            TopicRef::IdPrefix(_) => topic.to_string(),
        });
        let key = key.map(key_argument);
        Self { topic, key }
    }

    /// Makes it the subject of all hints from now on.
    pub fn install(self) {
        *OF_PROCESS.lock() = self;
    }

    pub(crate) fn of_process() -> Self {
        let subject = OF_PROCESS.lock();
        subject.clone()
    }

    /// Replaces the placeholders in the program's own text. A filled value is not read again.
    pub(crate) fn fill(&self, text: &str) -> String {
        let is_separator = |c: char| !c.is_ascii_alphanumeric() && c != '_';
        let mut filled = String::new();
        for piece in text.split_inclusive(is_separator) {
            let word = piece.trim_end_matches(is_separator);
            let value = match word {
                "TOPIC" => self.topic.as_deref(),
                "KEY" => self.key.as_deref(),
                _ => None,
            };
            filled += value.unwrap_or(word);
            filled += &piece[word.len()..];
        }
        filled
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_placeholder_becomes_one_argument_or_stays() {
        for (topic, key, expected) in [
            ("#Lab", None, "`kv get lab KEY` か KEY_FILE"),
            (
                "id:3f3f3f3f",
                Some("a/b"),
                "`kv get id:3f3f3f3f a/b` か KEY_FILE",
            ),
            (
                "a b",
                Some("$(TOPIC)"),
                "`kv get \"a b\" '$(TOPIC)'` か KEY_FILE",
            ),
            ("it's $a", Some("it's $a"), "`kv get TOPIC KEY` か KEY_FILE"),
        ] {
            let topic: TopicRef = topic.parse().expect("a topic");
            let subject = Subject::new(Some(&topic), key);
            assert_eq!(subject.fill("`kv get TOPIC KEY` か KEY_FILE"), expected);
        }
    }
}
