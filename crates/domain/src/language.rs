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

/// Declares an enum whose variants have [`Words`], with a method `words`, and a `Display` that writes the English.
///
/// A row gives two format strings, English first, which may name the variant's fields. If that is not enough, it gives
/// an expression instead, in which the fields are references:
///
/// ```text
/// NoAnswer { secs: u64 } => "no answer in {secs} s", "{secs} 秒以内に応答なし";
/// Other { text: String } as Words::new(text, text);
/// ```
#[macro_export]
macro_rules! worded {
    ($(#[$meta:meta])* pub enum $name:ident {$(
        $(#[$variant_meta:meta])*
        $variant:ident $({ $($(#[$field_meta:meta])* $field:ident: $type:ty),* $(,)? })?
        $(=> $en:literal, $ja:literal)? $(as $words:expr)?;
    )*}) => {
        $(#[$meta])*
        #[allow(missing_docs, reason = "a row's texts show what its fields mean")]
        pub enum $name {
            $($(#[$variant_meta])* $variant $({ $($(#[$field_meta])* $field: $type),* })?,)*
        }

        impl $name {
            /// The text in every language.
            pub fn words(&self) -> $crate::language::Words {
                match self {
                    $(Self::$variant $({ $($field),* })? => {
                        $($crate::language::Words::new(format!($en), format!($ja)))? $($words)?
                    })*
                }
            }
        }

        impl ::std::fmt::Display for $name {
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                f.write_str(&self.words().en)
            }
        }
    };
}
