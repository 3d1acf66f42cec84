//! Parses a time in the many forms that people and other programs write, such as the expiry of an imported value.

use chrono::{DateTime, FixedOffset};

/// Parses a time with its UTC offset: RFC 3339, RFC 2822, and the forms of ISO 8601 that `date`,
/// databases and programming languages write. Returns `None` for a time without an offset.
pub fn parse_time(text: &str) -> Option<DateTime<FixedOffset>> {
    if let Ok(time) = DateTime::parse_from_rfc2822(text.trim()) {
        return Some(time);
    }
    let text = text.trim().to_ascii_uppercase().replace(',', ".");
    let text = text
        .replace("GMT", "UTC")
        .replace("UTC+", "+")
        .replace("UTC-", "-");
    // Go writes the name of the zone after the offset.
    let without_zone = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let texts = [text.replace("UTC", "Z"), without_zone.trim_end().to_owned()];
    let formats = [
        "%Y-%m-%dT%H:%M:%S%.f %#z",
        "%Y-%m-%d %H:%M:%S%.f %#z",
        "%Y-%m-%dT%H:%M %#z",
        "%Y-%m-%d %H:%M %#z",
        "%Y%m%dT%H%M%S%.f %#z",
    ];
    texts.iter().find_map(|text| {
        formats
            .iter()
            .find_map(|format| DateTime::parse_from_str(text, format).ok())
    })
}
