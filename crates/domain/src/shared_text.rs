//! The title and the description that an admin gives a private topic for all members (ADR 0110).
//!
//! Each is an entry of the topic's key-value store. Every member can write any entry, so readers apply the same rules
//! as writers, and also check who wrote it. Must never depend on a clock.

use unicode_segmentation::UnicodeSegmentation as _;

use crate::{
    entry::{Entry, EntryKey, EntryValue},
    id::AuthorId,
    limits::{PAGE_DESCRIPTION_CHARS_MAX, TOPIC_TITLE_BYTES_MAX, TOPIC_TITLE_CHARS_MAX},
    text_form::is_deceptive,
};

/// The key of the title.
pub const TITLE_KEY: &str = ".kukuri/title";

/// The key of the description.
pub const DESCRIPTION_KEY: &str = ".kukuri/description";

/// One of the two texts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SharedText {
    /// One short line, which is shown in place of the topic's name.
    Title,
    /// A longer text, which may have several lines.
    Description,
}

impl SharedText {
    /// Both texts.
    pub const ALL: [Self; 2] = [Self::Title, Self::Description];

    /// The text that this key holds, if any.
    pub fn of_key(key: &EntryKey) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.key() == key.as_str())
    }

    /// The key of its entry.
    pub fn key(self) -> &'static str {
        match self {
            Self::Title => TITLE_KEY,
            Self::Description => DESCRIPTION_KEY,
        }
    }

    /// Returns the text as it is stored and shown, which may be empty. Returns `None` if it is too long, or is a title
    /// with a line break or another control character.
    ///
    /// A title loses the invisible characters that a name must not have. They could turn the direction of the text
    /// around it, or hide that it equals another topic's name.
    pub fn clean(self, text: &str) -> Option<String> {
        if self == Self::Description {
            let text = text.trim();
            let fits = text.chars().nth(PAGE_DESCRIPTION_CHARS_MAX).is_none();
            return fits.then(|| text.to_owned());
        }
        if text.trim().contains(char::is_control) {
            return None;
        }
        let visible = text.replace(is_deceptive, "");
        let title = Vec::from_iter(visible.split_whitespace()).join(" ");
        let fits = title.len() <= TOPIC_TITLE_BYTES_MAX
            && title.graphemes(true).nth(TOPIC_TITLE_CHARS_MAX).is_none();
        fits.then_some(title)
    }

    /// Reads the winning write of its key. Returns `None` unless one of `admins` has written a valid text.
    ///
    /// A copy in a recreated topic does not count, because the owner signs it whoever wrote the original. Nor does a
    /// write that expires, because members whose clocks differ would disagree about it.
    pub fn read(self, entry: &Entry<'_>, admins: &[AuthorId]) -> Option<String> {
        if !admins.contains(&entry.rank.author) || entry.is_copy || entry.expires_at.is_some() {
            return None;
        }
        let Some(EntryValue::Text(text)) = &entry.value else {
            return None;
        };
        self.clean(text).filter(|text| !text.is_empty())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_is_one_short_line_that_turns_no_other_text() {
        let longest = "👨\u{200d}👩\u{200d}👧\u{200d}👦".repeat(TOPIC_TITLE_CHARS_MAX);
        let tower = format!("a{}", "\u{301}".repeat(TOPIC_TITLE_BYTES_MAX));
        let too_long = format!("{longest}a");
        for (typed, expected) in [
            ("  Sato   Family\n", Some("Sato Family")),
            ("\u{202e}Sato\u{2069}", Some("Sato")),
            ("\u{200f}משפחה", Some("משפחה")),
            ("👩\u{200d}👧", Some("👩\u{200d}👧")),
            ("Sa\u{ad}to", Some("Sato")),
            ("\u{200b} ", Some("")),
            ("two\nlines", None),
            ("\u{1b}[2J", None),
            (longest.as_str(), Some(longest.as_str())),
            (too_long.as_str(), None),
            (tower.as_str(), None),
        ] {
            let title = SharedText::Title.clean(typed);
            assert_eq!(title.as_deref(), expected, "{typed:?}");
        }
    }
}
