//! Redacts lines of the node's log for the public report of `doctor`.
//!
//! A line is split into its time, level, spans and fields, and each part is redacted. No line may be passed on as it
//! is, because the libraries that kukuri uses write to the log too.

use serde_json::Value;

use super::placeholders::{Kind, Placeholders};

/// The greatest length of the timestamp at the start of a line.
const TIME_CHARS_MAX: usize = 32;

/// Redacts one line, which may be in the log's text format or its JSON format.
pub(super) fn line(line: &str, placeholders: &mut Placeholders) -> String {
    let as_text = of_json(line);
    let line = as_text.as_deref().unwrap_or(line);
    let (time, rest) = line.split_once(' ').unwrap_or((line, ""));
    // A line without a timestamp continues an earlier one, or is not from the logger. Redact all of it.
    if !is_time(time) {
        return fields(line, placeholders);
    }
    let (level, mut rest) = rest.trim_start().split_once(' ').unwrap_or((rest, ""));
    let mut spans = String::new();
    while let Some((name, values, after)) = span_of(rest) {
        let name = placeholders.text(name);
        let values = fields(values, placeholders);
        spans.push_str(&format!("{name}{{{values}}}:"));
        rest = after;
    }
    if !spans.is_empty() && rest.starts_with(' ') {
        spans.push(' ');
    }
    let level = placeholders.text(level);
    let rest = fields(rest.trim_start(), placeholders);
    format!("{time} {level} {spans}{rest}")
}

/// Splits a text that begins with `name{fields}:` into the name, the fields and the rest. Spans without
/// fields count as a part of the next name.
fn span_of(text: &str) -> Option<(&str, &str, &str)> {
    let (name, rest) = text.split_once('{')?;
    let (values, after) = rest.split_once("}:")?;
    (!name.contains(' ')).then_some((name, values, after))
}

/// Converts a line of the JSON format to the text format. Returns `None` for any other line.
fn of_json(line: &str) -> Option<String> {
    // A line that is not JSON is in the text format already.
    let line: Value = serde_json::from_str(line).ok()?;
    let text = |value: &Value| match value {
        Value::String(text) => text.clone(),
        other => other.to_string(),
    };
    let of = |name: &str| line.get(name).map(text).unwrap_or_default();
    let mut shown = format!("{} {} ", of("timestamp"), of("level"));
    let spans = line.get("spans").and_then(Value::as_array);
    for span in spans.into_iter().flatten().filter_map(Value::as_object) {
        let values: Vec<String> = span
            .iter()
            .filter(|(name, _)| *name != "name")
            .map(|(name, value)| format!("{name}={}", text(value)))
            .collect();
        shown.push_str(&span.get("name").map(text).unwrap_or_default());
        if !values.is_empty() {
            shown.push_str(&format!("{{{}}}", values.join(" ")));
        }
        shown.push(':');
    }
    shown.push_str(&format!(" {}:", of("target")));
    let fields = line.get("fields")?.as_object()?;
    if let Some(message) = fields.get("message") {
        shown.push_str(&format!(" {}", text(message)));
    }
    for (name, value) in fields.iter().filter(|(name, _)| *name != "message") {
        shown.push_str(&format!(" {name}={}", text(value)));
    }
    Some(shown)
}

fn is_time(text: &str) -> bool {
    let is_part = |c: char| c.is_ascii_digit() || matches!(c, '-' | ':' | '.' | '+' | 'T' | 'Z');
    text.len() <= TIME_CHARS_MAX && text.starts_with("20") && text.chars().all(is_part)
}

/// Redacts a message and the `name=value` fields after it. A value ends where the next name begins.
fn fields(text: &str, placeholders: &mut Placeholders) -> String {
    let mut begins: Vec<usize> = text
        .match_indices(' ')
        .map(|(at, _)| at + 1)
        .filter(|at| name_of(&text[*at..]).is_some())
        .collect();
    begins.insert(0, 0);
    begins.dedup();
    let ends = begins.iter().skip(1).copied().chain([text.len()]);
    let parts = begins.iter().zip(ends).map(|(begin, end)| {
        let part = text[*begin..end].trim();
        let Some(name) = name_of(part) else {
            return placeholders.text(part);
        };
        let value = &part[name.len() + 1..];
        // The values of these fields always become placeholders, even if they consist of harmless words.
        let kind = match name {
            "topic" => Kind::Topic,
            "peer" => Kind::Peer,
            "host" | "relay" => Kind::Address,
            "author" | "name" => Kind::Person,
            _ => return format!("{}={}", placeholders.text(name), placeholders.text(value)),
        };
        format!("{name}={}", placeholders.of(kind, &[value]))
    });
    parts.collect::<Vec<_>>().join(" ")
}

/// The field's name, if `text` begins with `name=`.
fn name_of(text: &str) -> Option<&str> {
    let (name, _) = text.split_once('=')?;
    let is_name = |c: char| c.is_ascii_lowercase() || matches!(c, '_' | '.');
    (!name.is_empty() && name.chars().all(is_name)).then_some(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(text: &str, expected: &str) {
        assert_eq!(line(text, &mut Placeholders::default()), expected);
    }

    #[test]
    fn a_line_keeps_what_happened_and_when() {
        check(
            "2026-12-23T16:50:29.123456Z  INFO kukuri_infra_iroh::network: the network is open \
             peer=3f2a0001 listen=[0.0.0.0:4001, 192.168.1.7:4001]",
            "2026-12-23T16:50:29.123456Z INFO kukuri_infra_iroh::network: the network is open \
             peer=peer-1 listen=[0.0.0.0:4001, address-1]",
        );
        check(
            "2026-12-23T16:50:29Z  WARN kukuri_node::node: a topic was not joined \
             topic=secret meeting error=the disk is full",
            "2026-12-23T16:50:29Z WARN kukuri_node::node: a topic was not joined topic=topic-1 \
             error=the disk is full",
        );
    }

    #[test]
    fn a_line_in_json_says_the_same() {
        check(
            r#"{"timestamp":"2026-12-23T16:50:29Z","level":"WARN","fields":{"message":"a topic was not joined","topic":"plans for Zoë"},"target":"kukuri_node::node"}"#,
            "2026-12-23T16:50:29Z WARN kukuri_node::node: a topic was not joined topic=topic-1",
        );
    }

    #[test]
    fn spans_stay_with_placeholders_for_their_ids() {
        let expected = "2026-12-23T16:50:29Z WARN topic{id=id-1}:membership:dial{peer=peer-1}: \
                        kukuri_node::node: a topic was not joined";
        check(
            "2026-12-23T16:50:29Z  WARN topic{id=aa11bb22}:membership:dial{peer=3f2a0001}: \
             kukuri_node::node: a topic was not joined",
            expected,
        );
        check(
            r#"{"timestamp":"2026-12-23T16:50:29Z","level":"WARN","fields":{"message":"a topic was not joined"},"target":"kukuri_node::node","spans":[{"id":"aa11bb22","name":"topic"},{"name":"membership"},{"peer":"3f2a0001","name":"dial"}]}"#,
            expected,
        );
        check(
            "2026-12-23 INFO serve{topic=aa11bb22 peer=3f2a0001}:zoe{diary=Mallory}: hello",
            "2026-12-23 INFO serve{topic=topic-1 peer=peer-1}:…{…=…}: hello",
        );
    }

    #[test]
    fn a_line_that_somebody_smuggled_in_says_nothing() {
        check("Mallory: Zoë's diary", "…: …");
        check(
            "2026-12-23 INFO diary::zoe: hello",
            "2026-12-23 INFO …: hello",
        );
    }
}
