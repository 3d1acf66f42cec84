//! The macros that turn tables of problems and remedies into enums, and read their JSON.
//!
//! `Deserialize` is not derived: serde would make visitors for each of some hundred rows, and compile
//! them again in each crate that reads a failure.

use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::catalogue::Words;

/// Converts the `kind` of this JSON object to the name of its variant, such as `no_event` to `NoEvent`.
pub(super) fn read_variant_name(json: &Value) -> Option<String> {
    let mut name = String::new();
    for word in json["kind"].as_str()?.split('_') {
        let (first, rest) = word.split_at_checked(1)?;
        name.push_str(&first.to_ascii_uppercase());
        name.push_str(rest);
    }
    Some(name)
}

/// Reads a field of a row. A missing field counts as `null`, and a value of the wrong type gives `None`.
pub(super) fn read_field<T: DeserializeOwned>(json: &Value, name: &str) -> Option<T> {
    T::deserialize(&json[name]).ok()
}

/// Turns `#@ken` into `@ken` in a text. The rows put `#` before every topic, but the name of a direct message has `@`
/// instead.
pub(super) fn without_hash(mut words: Words, fields: &[String]) -> Words {
    for name in fields {
        if name.starts_with('@') {
            let signed = format!("#{name}");
            words.en = words.en.replace(&signed, name);
            words.ja = words.ja.replace(&signed, name);
        }
    }
    words
}

/// Defines the enum of one table, and the words of its rows.
macro_rules! table {
    ($(#[$doc:meta])* $table:ident {
        $($name:ident $({ $($field:ident: $type:ty),* })? => $en:literal, $ja:literal;)*
    }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
        #[serde(tag = "kind", rename_all = "snake_case")]
        #[allow(missing_docs, reason = "a variant's text explains its fields")]
        pub enum $table {
            $(#[doc = $en] $name $({ $($field: $type),* })?,)*
        }

        impl $table {
            /// The name and the two texts of each row.
            #[cfg(test)]
            pub(super) const ROWS: &[[&str; 3]] = &[$([stringify!($name), $en, $ja]),*];

            /// Reads the fields of the row `name`. Returns `None` if the table has no such row, or if
            /// a field has another form.
            #[allow(unused_variables, reason = "not every table has fields")]
            pub(super) fn read_row(name: &str, json: &serde_json::Value) -> Option<Self> {
                match name {
                    $(stringify!($name) => Some(Self::$name $({$(
                        $field: super::table::read_field(json, stringify!($field))?
                    ),*})?),)*
                    _ => None,
                }
            }
        }
    };
}

/// Defines the problems of one area.
macro_rules! problems {
    ($(#[$doc:meta])* $table:ident {$(
        $name:ident $({ $($field:ident: $type:ty),* })? => $code:ident, $en:literal, $ja:literal
        $(, remedy = $remedy:expr)? $(, note = ($note_en:literal, $note_ja:literal))?;
    )*}) => {
        table! { $(#[$doc])* $table { $($name $({ $($field: $type),* })? => $en, $ja;)* } }

        #[allow(unused_imports, unused_variables, reason = "not every row has every column")]
        impl $table {
            pub(super) fn code(&self) -> $crate::catalogue::failure::Code {
                match self {
                    $(Self::$name { .. } => $crate::catalogue::failure::Code::$code,)*
                }
            }

            pub(super) fn words(&self) -> $crate::catalogue::Words {
                use $crate::catalogue::{Language::*, Words, problems::fields::Field as _};
                // `format!` refuses a named argument that its text does not use. So a row compiles only if both of its
                // texts use every field.
                match self {$(
                    Self::$name { $($($field),*)? } => {
                        let words = Words {
                            en: format!($en $($(, $field = $field.text(English))*)?),
                            ja: format!($ja $($(, $field = $field.text(Japanese))*)?),
                        };
                        super::table::without_hash(words, &[$($($field.text(English)),*)?])
                    }
                )*}
            }

            pub(super) fn remedy(&self) -> Option<$crate::catalogue::Remedy> {
                match self {
                    $(Self::$name { $($($field),*)? } => optional!($($remedy.into())?),)*
                }
            }

            pub(super) fn note(&self) -> Option<$crate::catalogue::Words> {
                use $crate::catalogue::Words;
                match self {
                    $(Self::$name { .. } => optional!($(Words::new($note_en, $note_ja))?),)*
                }
            }
        }
    };
}

/// Defines the remedies of one area. A text may leave out a field, since some are needed only for the command that the
/// terminal suggests.
macro_rules! remedies {
    ($(#[$doc:meta])* $table:ident {
        $($name:ident $({ $($field:ident: $type:ty),* })? => $en:literal, $ja:literal;)*
    }) => {
        table! { $(#[$doc])* $table { $($name $({ $($field: $type),* })? => $en, $ja;)* } }

        #[allow(unused_imports, unused_variables, reason = "not every text has every field")]
        impl $table {
            pub(super) fn words(&self) -> $crate::catalogue::Words {
                use $crate::catalogue::{Language::*, Words, problems::fields::Field as _};
                match self {$(
                    Self::$name { $($($field),*)? } => Words {
                        en: { $($(let $field = $field.text(English);)*)? format!($en) },
                        ja: { $($(let $field = $field.text(Japanese);)*)? format!($ja) },
                    },
                )*}
            }
        }
    };
}

/// Turns an optional column of a row into an `Option`.
macro_rules! optional {
    () => {
        None
    };
    ($value:expr) => {
        Some($value)
    };
}

/// Joins the tables of all areas into one enum. JSON does not show the area.
macro_rules! areas {
    ($(#[$doc:meta])* $all:ident { $($area:ident($table:ident),)* }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, PartialEq, Eq, serde::Serialize)]
        #[serde(untagged)]
        pub enum $all {
            $(#[doc = concat!("See [`", stringify!($table), "`].")] $area($table),)*
        }

        $(impl From<$table> for $all {
            fn from(row: $table) -> Self {
                Self::$area(row)
            }
        })*

        impl<'de> serde::Deserialize<'de> for $all {
            fn deserialize<D: serde::Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                let json = <serde_json::Value as serde::Deserialize>::deserialize(from)?;
                Self::read_json(&json)
                    .ok_or_else(|| serde::de::Error::custom("an unknown kind, or other fields"))
            }
        }

        impl $all {
            #[cfg(test)]
            const TABLES: &[&[[&str; 3]]] = &[$($table::ROWS),*];

            /// Returns `None` for a kind or a form that this version does not know.
            fn read_json(json: &serde_json::Value) -> Option<Self> {
                let name = table::read_variant_name(json)?;
                $(if let Some(row) = $table::read_row(&name, json) {
                    return Some(Self::$area(row));
                })*
                None
            }

            /// The text in every language.
            pub fn words(&self) -> $crate::catalogue::Words {
                match self {
                    $(Self::$area(row) => row.words(),)*
                }
            }

            /// The name of the variant, as `kind` in JSON.
            pub fn kind(&self) -> String {
                let json = serde_json::json!(self);
                json["kind"].as_str().unwrap_or_default().to_owned()
            }
        }
    };
}

/// Defines `Problem`, the enum over the problems of all areas.
macro_rules! problem_areas {
    ($($area:ident($table:ident),)*) => {
        areas! {
            /// Why something was not done.
            Problem { $($area($table),)* }
        }

        $(impl From<$table> for $crate::catalogue::failure::Failure {
            fn from(problem: $table) -> Self {
                Problem::from(problem).into()
            }
        })*

        impl Problem {
            /// The public code, which also decides the exit code.
            pub fn code(&self) -> $crate::catalogue::failure::Code {
                match self {
                    $(Self::$area(row) => row.code(),)*
                }
            }

            /// The usual remedy. A failure may carry another one.
            pub fn remedy(&self) -> Option<Remedy> {
                match self {
                    $(Self::$area(row) => row.remedy(),)*
                }
            }

            /// A second sentence, such as that nothing was changed.
            pub fn note(&self) -> Option<$crate::catalogue::Words> {
                match self {
                    $(Self::$area(row) => row.note(),)*
                }
            }
        }
    };
}

/// Defines `Remedy`, the enum over the remedies of all areas.
macro_rules! remedy_areas {
    ($($areas:tt)*) => {
        areas! {
            /// What the user can do about a problem.
            Remedy { $($areas)* }
        }
    };
}
