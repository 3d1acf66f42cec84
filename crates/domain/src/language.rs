//! Texts in the languages that kukuri speaks.

use serde::{Deserialize, Serialize};

/// A language that kukuri speaks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Language {
    /// English, which JSON and the log carry.
    #[serde(rename = "en")]
    English,
    /// Japanese.
    #[serde(rename = "ja")]
    Japanese,
}

/// One text in every language.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Words {
    /// In English.
    pub en: String,
    /// In Japanese.
    pub ja: String,
}

impl Words {
    /// A text from its English and its Japanese.
    pub fn new(en: impl Into<String>, ja: impl Into<String>) -> Self {
        let en = en.into();
        let ja = ja.into();
        Self { en, ja }
    }

    /// The text in one language.
    pub fn get(&self, language: Language) -> &str {
        match language {
            Language::English => &self.en,
            Language::Japanese => &self.ja,
        }
    }
}

/// [`Words`] from two format strings: English, then Japanese.
#[macro_export]
macro_rules! words {
    ($en:literal, $ja:literal $(,)?) => {
        $crate::language::Words::new(format!($en), format!($ja))
    };
}
