//! Reads an import that is one plain JSON object, in which each field is a key with its value.
//!
//! A mistyped line of an export must never be taken for such an object. A value that is not a string is kept as the
//! JSON text that it was, so a number never loses a digit.

use std::fmt;

use serde::{
    Deserialize, Deserializer,
    de::{MapAccess, Visitor},
};
use serde_json::value::RawValue;

/// An object with one of these fields is a single exported entry, and not a plain object. The last field is Consul's.
const ENTRY_FIELDS: [&str; 4] = ["key", "value", "value_base64", "ModifyIndex"];

/// Returns the keys and values if the text is one plain object, and otherwise `None`.
///
/// # Errors
/// If a plain object holds a string that is not valid Unicode, or an object of several lines is not valid JSON.
pub(super) fn read(text: &str) -> serde_json::Result<Option<Vec<(String, String)>>> {
    let mut json = serde_json::Deserializer::from_str(text);
    let fields = match Fields::deserialize(&mut json) {
        Ok(Fields(fields)) => fields,
        // This is one object over several lines. Parsing it as JSON lines instead would report an error in every line.
        Err(error) if text.trim_start().lines().next().map(str::trim) == Some("{") => {
            return Err(error);
        }
        Err(_) => return Ok(None),
    };
    let is_entry = fields
        .iter()
        .any(|(name, _)| ENTRY_FIELDS.contains(&name.as_str()));
    if is_entry || json.end().is_err() {
        return Ok(None);
    }
    let with_text = |(name, value): (String, &RawValue)| match value.get() {
        string if string.starts_with('"') => Ok((name, serde_json::from_str(string)?)),
        other => Ok((name, other.to_owned())),
    };
    let pairs: serde_json::Result<_> = fields.into_iter().map(with_text).collect();
    pairs.map(Some)
}

/// The fields in their order. A map would hide a name that comes twice.
struct Fields<'a>(Vec<(String, &'a RawValue)>);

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
