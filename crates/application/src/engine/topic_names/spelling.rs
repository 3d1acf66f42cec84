//! The name of a topic as its maker typed it, with its capitals.
//!
//! The log and the ticket have only the normalised name, and released nodes refuse any other form. So a
//! private topic carries its spelling in an entry. Must never accept a spelling of another name: every
//! member can write that entry.

use kukuri_domain::{TopicName, limits::TOPIC_NAME_CHARS_MAX};

/// The key of the entry. Lists of entries and their events leave it out.
pub const SPELLING_KEY: &str = ".kukuri/spelling";

/// Tidies `typed`. Returns `None` if it spells another name, or says no more than the name does.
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
