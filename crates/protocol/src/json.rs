//! Forms in JSON that differ from the type in memory, and the keys of records in JSON.
//!
//! Times are RFC 3339 in UTC with milliseconds.

use std::{any::type_name, borrow::Cow};

use chrono::{DateTime, SecondsFormat};
use kukuri_domain::UnixMs;
use kukuri_ports::RecordKey;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

/// Makes the key of a record whose value is JSON. The keys of its maps must be strings in JSON.
pub const fn record_key<T: Serialize + de::DeserializeOwned>(name: &'static str) -> RecordKey<T> {
    RecordKey::new(Cow::Borrowed(name), encode_record, decode_record)
}

/// Makes the key of a record whose presence is its only information, whatever its bytes.
pub const fn flag_key(name: &'static str) -> RecordKey<()> {
    RecordKey::new(Cow::Borrowed(name), |()| b"true".to_vec(), |_| Some(()))
}

fn encode_record<T: Serialize>(value: &T) -> Vec<u8> {
    serde_json::to_vec(value).expect("the maps of records have strings as keys")
}

fn decode_record<T: de::DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    // The key decides whether the damage is an error.
    serde_json::from_slice(bytes)
        .inspect_err(
            |error| tracing::warn!(%error, record = type_name::<T>(), "a record is damaged"),
        )
        .ok()
}

/// Formats a time. Returns `None` for one beyond the calendar's range, which is written as null.
fn text_of(at: UnixMs) -> Option<String> {
    // A time that does not fit an `i64` is beyond the calendar's range too.
    let at = DateTime::from_timestamp_millis(i64::try_from(at.0).ok()?)?;
    Some(at.to_rfc3339_opts(SecondsFormat::Millis, true))
}

fn time_of(text: &str) -> Option<UnixMs> {
    // The caller reports the text that does not parse.
    let at = DateTime::parse_from_rfc3339(text).ok()?;
    // A time before 1970 cannot be one of ours.
    u64::try_from(at.timestamp_millis()).ok().map(UnixMs)
}

/// A value that a newer version may say in a way that is not known here: then it is none.
///
/// # Errors
/// Only if the input is no JSON.
pub fn known<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    deserializer: D,
) -> Result<Option<T>, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged)]
    enum Form<T> {
        Known(T),
        Other(de::IgnoredAny),
    }
    Ok(match Form::deserialize(deserializer)? {
        Form::Known(value) => Some(value),
        Form::Other(_) => None,
    })
}

/// A point in time.
pub mod time {
    use super::*;

    /// Serialises the time.
    ///
    /// # Errors
    /// Those of the serializer.
    pub fn serialize<S: Serializer>(at: &UnixMs, serializer: S) -> Result<S::Ok, S::Error> {
        time_option::serialize(&Some(*at), serializer)
    }

    /// Deserialises a time.
    ///
    /// # Errors
    /// If the text is not an RFC 3339 time.
    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<UnixMs, D::Error> {
        let at = time_option::deserialize(deserializer)?;
        // A time beyond the calendar was written as null.
        Ok(at.unwrap_or(UnixMs(u64::MAX)))
    }
}

/// A point in time, or none.
pub mod time_option {
    use super::*;

    /// Serialises the time.
    ///
    /// # Errors
    /// Those of the serializer.
    pub fn serialize<S: Serializer>(at: &Option<UnixMs>, serializer: S) -> Result<S::Ok, S::Error> {
        match at.and_then(text_of) {
            Some(text) => serializer.serialize_some(&text),
            None => serializer.serialize_none(),
        }
    }

    /// Deserialises a time, or null.
    ///
    /// # Errors
    /// If the text is not an RFC 3339 time.
    pub fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Option<UnixMs>, D::Error> {
        let text = Option::<String>::deserialize(deserializer)?;
        let parse = |text: String| {
            time_of(&text).ok_or_else(|| de::Error::custom(format!("'{text}' is no time")))
        };
        text.map(parse).transpose()
    }
}
#[cfg(test)]
mod tests {
    use kukuri_domain::UnixMs;

    use super::{text_of, time_of};

    #[test]
    fn times_are_utc_with_milliseconds() {
        let at = UnixMs(1_795_253_201_114);
        let text = text_of(at).expect("within the calendar");
        assert_eq!(text, "2026-11-21T09:26:41.114Z");
        assert_eq!(time_of(&text), Some(at));
        assert_eq!(time_of("2026-11-21T10:26:41.114+01:00"), Some(at));
        assert_eq!(time_of("yesterday"), None);
        assert_eq!(text_of(UnixMs(u64::MAX)), None);
    }
}
