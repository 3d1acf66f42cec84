//! The name of a topic as its founder typed it, such as `Family Photos` with its capitals.
//!
//! The membership log has only the normalised name, and its rules refuse any other form
//! there. So a private topic keeps the spelling in its key-value store. Every member can write that entry, so a
//! spelling of another name must never be accepted.

use kukuri_domain::{TopicName, limits::TOPIC_NAME_CHARS_MAX};

/// The key of the entry. Lists of entries and their events leave it out.
pub const SPELLING_KEY: &str = ".kukuri/spelling";

/// The spelling to store for `name`: `typed` without a leading `#` and extra spaces. Returns `None` if it spells
/// another name, is too long, or equals the normalised name.
pub fn spelling_of(name: &TopicName, typed: &str) -> Option<String> {
    if typed.parse::<TopicName>().ok()? != name.current() {
        return None;
    }
    let typed = typed.trim();
    let typed = typed.strip_prefix(['#', '＃']).unwrap_or(typed);
    let spelling = Vec::from_iter(typed.split_whitespace()).join(" ");
    let fits = spelling.chars().nth(TOPIC_NAME_CHARS_MAX).is_none();
    (fits && spelling != name.as_str()).then_some(spelling)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_another_form_of_the_name_is_a_spelling() {
        let name = "kitamura family".parse().expect("a name");
        let padded = format!("Kitamura Family{}", "\u{FE0F}".repeat(64));
        for (typed, expected) in [
            ("Kitamura Family", Some("Kitamura Family")),
            (" #Kitamura\u{3000} FAMILY ", Some("Kitamura FAMILY")),
            ("#kitamura family", None),
            ("Kitamura Bank", None),
            ("Kitamura\u{202E} Family", None),
            (&padded, None),
        ] {
            assert_eq!(spelling_of(&name, typed).as_deref(), expected, "{typed}");
        }
    }
}
