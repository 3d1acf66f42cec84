//! The names of entries.
//!
//! Owns what a key may be. Must never change one: keys differ where their bytes do.

use std::str::FromStr;

use serde::{Deserialize, Serialize};
use thiserror::Error;
use unicode_normalization::UnicodeNormalization as _;

use crate::limits::ENTRY_KEY_BYTES_MAX;

/// A key: 1 to 256 bytes of UTF-8, any characters, compared by bytes.
#[derive(
    Debug,
    Clone,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    derive_more::Display,
    derive_more::Into,
)]
#[serde(try_from = "String", into = "String")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(type = "string"))]
pub struct EntryKey(String);

/// Why a text is no key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum EntryKeyError {
    /// There is nothing in it.
    #[error("a key has at least one character")]
    Empty,
    /// It has more than [`ENTRY_KEY_BYTES_MAX`] bytes.
    #[error("a key has at most {ENTRY_KEY_BYTES_MAX} bytes in UTF-8, this one has {0}")]
    TooLong(usize),
}

impl EntryKey {
    /// Takes a text as it is.
    ///
    /// # Errors
    /// [`EntryKeyError`].
    pub fn new(text: impl Into<String>) -> Result<Self, EntryKeyError> {
        let text = text.into();
        match text.len() {
            0 => Err(EntryKeyError::Empty),
            1..=ENTRY_KEY_BYTES_MAX => Ok(Self(text)),
            bytes => Err(EntryKeyError::TooLong(bytes)),
        }
    }

    /// The text.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// What a reader sees of it. Keys with the same look are different keys, and easily taken for each
    /// other: an accent may be a character of its own, a letter full-width, a character invisible.
    pub fn look(&self) -> String {
        if self.0.bytes().all(|byte| byte.is_ascii_graphic()) {
            return self.0.clone();
        }
        let visible: String = self.0.chars().filter(|c| !is_unseen(*c)).nfkc().collect();
        let words: Vec<&str> = visible.split_whitespace().collect();
        words.join(" ")
    }

    /// The beginning that it has in common with most keys of the same look: what stands before the
    /// first character that may be written in another way.
    pub fn look_prefix(&self) -> &str {
        let plain = self.0.bytes().take_while(u8::is_ascii_graphic).count();
        if plain == self.0.len() {
            &self.0
        } else {
            // The character before may be the letter of an accent.
            &self.0[..plain.saturating_sub(1)]
        }
    }
}

/// Characters without a picture: selectors, joiners, marks of direction, and control characters that are
/// no white space.
fn is_unseen(c: char) -> bool {
    let is_format = matches!(
        c,
        '\u{AD}' | '\u{61C}' | '\u{180E}' | '\u{200B}'..='\u{200F}' | '\u{202A}'..='\u{202E}'
            | '\u{2060}'..='\u{206F}' | '\u{FE00}'..='\u{FE0F}' | '\u{FEFF}'
    );
    is_format || c.is_control() && !c.is_whitespace()
}

impl FromStr for EntryKey {
    type Err = EntryKeyError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Self::new(text)
    }
}

impl TryFrom<String> for EntryKey {
    type Error = EntryKeyError;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        Self::new(text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(text: &str) -> EntryKey {
        EntryKey::new(text).expect("a key")
    }

    #[test]
    fn keys_that_look_the_same_have_one_look() {
        for (one, other) in [
            ("café", "cafe\u{301}"),
            ("☕", "☕\u{FE0F}"),
            ("a/b", "a/b\u{200B}"),
            ("a/b", "ａ/ｂ"),
            ("a b", "a\u{A0} b "),
            ("ガ", "ｶﾞ"),
        ] {
            assert_eq!(key(one).look(), key(other).look(), "{one} {other:?}");
        }
        for (one, other) in [("a", "A"), ("a", "b"), ("cafe", "café"), ("a/b", "a b")] {
            assert_ne!(key(one).look(), key(other).look(), "{one} {other}");
        }
    }

    #[test]
    fn the_other_spelling_begins_with_the_same_prefix() {
        for (one, other) in [
            ("menu/café", "menu/cafe\u{301}"),
            ("menu/cafe\u{301}", "menu/café"),
            ("a/b", "a/b\u{200B}"),
            ("é", "e\u{301}"),
        ] {
            assert!(
                other.starts_with(key(one).look_prefix()),
                "{one:?} {other:?}"
            );
        }
        assert_eq!(key("menu/café").look_prefix(), "menu/ca");
    }
}
