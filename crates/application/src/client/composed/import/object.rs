//! The fields of a JSON object in an import, as they were written.
//!
//! A value that is not a string is kept as the JSON text that it was, so a number never loses a digit.

use std::fmt;

use kukuri_domain::{encoding::is_word, words};
use serde::{
    Deserialize, Deserializer,
    de::{MapAccess, Visitor},
};
use serde_json::value::RawValue;

use super::lines::untranslated;
use crate::catalogue::Words;

/// The fields in their order. A map would hide a name that comes twice.
pub(super) struct Fields<'a>(pub(super) Vec<(String, &'a RawValue)>);

impl<'a> Fields<'a> {
    /// Returns `None` if the JSON is no object.
    pub(super) fn of(json: &'a RawValue) -> Option<Self> {
        serde_json::from_str(json.get()).ok()
    }

    /// Finds the first field that has one of these names in any letter case, and returns its name as it was written.
    pub(super) fn find_name(&self, names: &[&str]) -> Option<&str> {
        let mut written = self.0.iter().map(|(name, _)| name.as_str());
        written.find(|it| names.iter().any(|name| is_word(it, name)))
    }

    /// The field of this name in any letter case, unless it is `null`.
    ///
    /// # Errors
    /// If there are two.
    pub(super) fn get(&self, name: &str) -> Result<Option<&'a RawValue>, Words> {
        let mut found = self.0.iter().filter(|(it, _)| is_word(it, name));
        match (found.next(), found.next()) {
            (first, None) => Ok(first.map(|(_, json)| *json).filter(|it| it.get() != "null")),
            _ => Err(words!(
                "the field '{name}' comes twice",
                "項目 '{name}' が二つあります"
            )),
        }
    }
}

/// The content of a string, or the JSON text of any other value.
///
/// # Errors
/// If a string is not valid Unicode.
pub(super) fn to_text(json: &RawValue) -> Result<String, Words> {
    match json.get() {
        string if string.starts_with('"') => serde_json::from_str(string).map_err(untranslated),
        other => Ok(other.to_owned()),
    }
}

impl<'de> Deserialize<'de> for Fields<'de> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Fields(Vec::new()))
    }
}

impl<'de> Visitor<'de> for Fields<'de> {
    type Value = Self;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<Self, A::Error> {
        while let Some(field) = map.next_entry()? {
            self.0.push(field);
        }
        Ok(self)
    }
}
