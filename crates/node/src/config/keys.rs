//! The macro in which the settings are declared, and look-ups in the list of keys that it makes.

use ::config::Value;

use super::{document::toml_of, settings::KEYS};

/// The type of a key's value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// Text, such as an address.
    Text,
    /// One of a few fixed words.
    Word,
    /// A file or folder; a relative one begins at the working directory.
    Path,
    /// `true` or `false`.
    Switch,
    /// A whole number.
    Number,
    /// Several texts; separated by commas where only text can be given.
    List,
}

/// A configuration key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Key {
    /// Dotted name, as in the file.
    pub name: &'static str,
    /// Type of its value.
    pub kind: Kind,
    /// A sentence on what it decides.
    pub meaning: &'static str,
    /// Its default as a TOML value; empty where the default is that nothing is set.
    pub default: String,
}

impl Key {
    pub(super) fn new(
        name: &'static str,
        kind: Kind,
        comment: &'static str,
        default: &Value,
    ) -> Self {
        let default = Some(toml_of(default)).filter(|toml| toml != "\"\"");
        Self {
            name,
            kind,
            meaning: comment.trim(),
            default: default.unwrap_or_default(),
        }
    }
}

/// Converts the default of a key, which is declared as JSON. The value has no origin.
pub(super) fn default_value(json: serde_json::Value) -> Value {
    serde_json::from_value(json).expect("any JSON is a value")
}

/// Declares structs of settings, each with `read` and `Default`, and `KEYS`, which lists the keys of all of them.
///
/// A field is a `#[key(NAME, default = JSON, form = FORM)]`, where `FORM` is a `forms::Form` of the field's type, or a
/// `#[table]`, whose type is another of these structs. The tables of a struct come last.
macro_rules! settings {
    ($(
        #[doc = $title:literal]
        pub struct $name:ident {
            $(
                $(#[doc = $meaning:literal])+
                #[key($key:literal, default = $default:tt, form = $form:expr)]
                pub $field:ident: $type:ty,
            )*
            $(#[table] pub $table:ident: $table_type:ident,)*
        }
    )*) => {
        $(
            #[doc = $title]
            #[derive(Debug, Clone, PartialEq, Eq)]
            pub struct $name {
                $($(#[doc = $meaning])+ pub $field: $type,)*
                $(#[doc = concat!("The table `", stringify!($table), "`.")] pub $table: $table_type,)*
            }

            impl $name {
                fn read(values: &Values) -> Result<Self, ConfigError> {
                    Ok(Self {
                        $($field: $form.read_key(values, $key, serde_json::json!($default))?,)*
                        $($table: $table_type::read(values)?,)*
                    })
                }
            }

            impl Default for $name {
                fn default() -> Self {
                    Self::read(&Values::new()).expect("each default has the form of its key")
                }
            }
        )*

        /// Every key.
        pub static KEYS: std::sync::LazyLock<Vec<Key>> = std::sync::LazyLock::new(|| {
            vec![$($({
                let form: Form<$type> = $form;
                let default = $crate::config::keys::default_value(serde_json::json!($default));
                Key::new($key, form.kind, concat!($($meaning),+), &default)
            },)*)*]
        });
    };
}

pub(super) use settings;

/// The type of the key of this name.
pub(super) fn kind_of(name: &str) -> Option<Kind> {
    KEYS.iter().find(|key| key.name == name).map(|key| key.kind)
}

/// Whether keys belong to the table of this name; the empty name is the whole file.
pub(super) fn is_table(name: &str) -> bool {
    let belongs = |key: &Key| {
        key.name
            .strip_prefix(name)
            .is_some_and(|rest| rest.starts_with('.'))
    };
    name.is_empty() || KEYS.iter().any(belongs)
}

/// The key that may have been meant by `name`: one that differs in at most three places.
pub(super) fn similar_to(name: &str) -> Option<&'static str> {
    const EDITS_MAX: usize = 3;
    KEYS.iter()
        .map(|key| (strsim::levenshtein(name, key.name), key.name))
        .filter(|(edits, _)| *edits <= EDITS_MAX)
        .min_by_key(|(edits, _)| *edits)
        .map(|(_, name)| name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tables_are_what_stands_before_a_dot() {
        for table in ["", "network", "discovery", "discovery.dht"] {
            assert!(is_table(table), "{table}");
        }
        for other in ["net", "network.mode", "colour"] {
            assert!(!is_table(other), "{other}");
        }
    }

    #[test]
    fn a_slip_of_the_finger_is_recognised() {
        assert_eq!(similar_to("network.mod"), Some("network.mode"));
        assert_eq!(
            similar_to("discovery.dht.enabeld"),
            Some("discovery.dht.enabled")
        );
        assert_eq!(similar_to("colour"), None);
    }
}
