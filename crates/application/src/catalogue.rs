//! The one place where problems and findings are worded, for every front end.
//!
//! A front end keeps no copy of these texts: it receives [`Words`] and shows the chosen language.

mod causes;
mod findings;
pub mod problems;
mod reasons;

use serde::{Deserialize, Serialize};

pub use problems::{Problem, Remedy};

/// [`Words`] from two format strings: English, then Japanese.
macro_rules! words {
    ($en:literal, $ja:literal $(,)?) => {
        $crate::catalogue::Words::new(format!($en), format!($ja))
    };
}
use words;

/// A language of the catalogue.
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
        let (en, ja) = (en.into(), ja.into());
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
