//! Counts the warnings and errors in the node's log, for the public report of `doctor`.
//!
//! A line may hold anything, because libraries write to the log too. So the result consists only of this file's own
//! words and of counts.

use std::collections::BTreeMap;

use serde_json::Value;

/// The beginnings of the log's targets that are told apart. The first one that fits counts.
const TARGETS: [&str; 13] = [
    "kukuri_application",
    "kukuri_protocol",
    "kukuri_infra_blossom",
    "kukuri_infra_db",
    "kukuri_infra_files",
    "kukuri_infra_iroh",
    "kukuri_infra_keyring",
    "kukuri_infra_nostr",
    "kukuri_node",
    "kukuri_web",
    "kukuri",
    "iroh_gossip",
    "iroh",
];

/// Returns the number of lines, and a count for each level and target. The log may be text or JSON.
pub(super) fn summarise(log: &str) -> Vec<String> {
    let mut counts = BTreeMap::new();
    for kind in log.lines().filter_map(classify) {
        *counts.entry(kind).or_insert(0_usize) += 1;
    }
    let mut lines = vec![format!("in its last {} lines:", log.lines().count())];
    lines.extend(
        counts
            .iter()
            .map(|((level, target), count)| format!("{count} {level} of {target}")),
    );
    if counts.is_empty() {
        lines.push("no warning and no error".to_owned());
    }
    lines
}

/// The level and the target of a warning or an error.
fn classify(line: &str) -> Option<(&'static str, &'static str)> {
    // A line that is not JSON has the time, the level, the spans and the target as its first words.
    let json: Value = serde_json::from_str(line).unwrap_or_default();
    let words: Vec<&str> = match (json["level"].as_str(), json["target"].as_str()) {
        (Some(level), Some(target)) => vec![level, target],
        _ => line.split_whitespace().skip(1).collect(),
    };
    let level = ["ERROR", "WARN"]
        .into_iter()
        .find(|level| words.first() == Some(level))?;
    let target = words
        .iter()
        .find_map(|word| TARGETS.into_iter().find(|target| word.starts_with(target)));
    Some((level, target.unwrap_or("another library")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_formats_are_counted_and_no_word_of_a_line_is_repeated() {
        let log = [
            "2026-12-23T16:50:29Z  INFO kukuri_node::node: the network is open",
            "2026-12-23T16:50:29Z  WARN serve{topic=aa11bb22 peer=3f2a0001}: kukuri_node::node: not joined",
            r#"{"level":"WARN","fields":{"message":"plans for Zoë"},"target":"kukuri_node::node"}"#,
            "2026-12-23T16:50:29Z ERROR kukuri_diary::zoe: hello",
            "2026-12-23T16:50:29Z  WARN diary::zoe: hello",
            "Mallory: Zoë's diary",
        ];
        let expected = [
            "in its last 6 lines:",
            "1 ERROR of kukuri",
            "1 WARN of another library",
            "2 WARN of kukuri_node",
        ];
        assert_eq!(summarise(&log.join("\n")), expected);
    }
}
