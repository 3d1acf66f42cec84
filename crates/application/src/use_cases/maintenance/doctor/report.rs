//! Writes a report about a profile that is safe to post in public, for a user who asks others for help.
//!
//! It has the checks of `doctor`, the settings, the state of the topics and a summary of the log. Nothing is redacted,
//! because no text of a user, a peer or a library is ever copied: the report consists of fixed words, codes and numbers.
//! Topics and peers are numbered.

mod log;
mod trial;

use std::io;

use kukuri_domain::{PeerId, topic::Visibility};
use serde::Serialize;
use serde_json::Value;

use crate::{
    Failure,
    catalogue::{causes::Conclusion, size::size_text},
    use_cases::maintenance::doctor::NodeReports,
    views::{CheckResult, CheckView, ChecksView, ExplainView, StatusView, TopicView},
};

pub use trial::{DhtFigures, Trial};

/// The most topics that get a section of their own. More would mostly repeat each other.
const EXPLAINED_MAX: usize = 20;

/// The number of a topic's latest attempts to find members that are shown.
const ATTEMPTS_MAX: usize = 40;

/// The text at the top of the report.
const INTRODUCTION: &str = "\
# Report of kukuri

Read this before you share it. It has codes and numbers, and no messages, values, names, addresses or secrets.
Topics and peers are numbered, as in `topic-1` and `peer-1`.
";

/// What a report says about the machine and the profile's files.
#[derive(Debug)]
pub struct Environment {
    /// Lines about the program and the system. They are shown as they are.
    pub system: Vec<String>,
    /// A line for each setting that is not the default. They are shown as they are.
    pub settings: Vec<String>,
    /// The end of the log file.
    pub log: io::Result<String>,
}

/// A report that is being collected.
#[derive(Default)]
pub struct Report {
    /// The lines of the section "Node": its state, its topics, and the requests that failed.
    node: Vec<String>,
    /// The title and the lines of each topic's section.
    topics: Vec<(String, Vec<String>)>,
    /// The peers in the order of their numbers.
    peers: Vec<PeerId>,
}

impl Report {
    /// Records a failure to open, ask or close the profile.
    pub fn record_failure(&mut self, failure: &Failure) {
        let code = failure.code.as_str();
        self.node
            .push(format!("error {code}: {}", codes(&failure.problem)));
    }

    /// Asks the profile about its status and its topics.
    ///
    /// # Errors
    /// That of the first request that fails. The report can still be written.
    pub async fn ask(&mut self, client: &dyn NodeReports) -> Result<(), Failure> {
        let status = client.status().await?;
        self.node.extend(describe_node(&status, client.version()));
        if !client.has_node() {
            return Ok(());
        }
        for (number, topic) in (1..=EXPLAINED_MAX).zip(&status.topics) {
            match client.explain((&topic.name).into()).await {
                Ok(explained) => {
                    let lines = self.describe_search(&explained);
                    self.topics.push((format!("topic-{number}"), lines));
                }
                Err(failure) => {
                    // A topic that was left meanwhile has nothing to say.
                    let joined = client.status().await?.topics;
                    if joined.iter().any(|it| it.id == topic.id) {
                        return Err(failure);
                    }
                }
            }
        }
        Ok(())
    }

    /// The report in Markdown.
    pub fn write(self, checks: &ChecksView, environment: &Environment) -> String {
        let mut text = INTRODUCTION.to_owned();
        section(&mut text, "System", &environment.system);
        section(
            &mut text,
            "To mend",
            &[describe_conclusion(&checks.conclusion)],
        );
        section(
            &mut text,
            "Checks",
            &Vec::from_iter(checks.checks.iter().map(describe_check)),
        );
        section(&mut text, "Settings", &environment.settings);
        section(&mut text, "Node", &self.node);
        for (title, lines) in &self.topics {
            section(&mut text, title, lines);
        }
        let log = match &environment.log {
            Ok(log) => log::summarise(log),
            Err(error) => vec![format!("none: {}", error.kind())],
        };
        section(&mut text, "Log", &log);
        text
    }

    /// The lines of one topic's section: the conclusion, the sources of members, the peers and the latest attempts.
    fn describe_search(&mut self, explained: &ExplainView) -> Vec<String> {
        let mut lines = vec![describe_conclusion(&explained.conclusion)];
        for source in &explained.sources {
            lines.push(format!(
                "{:<9} {}",
                source.source.code(),
                codes(&source.reasons)
            ));
        }
        for peer in &explained.peers {
            lines.push(format!(
                "{}: {}, {} ms, found by {} after {} ms, clock {} ms ahead",
                self.number_peer(peer.id),
                peer.path.code(),
                or_unknown(peer.rtt_ms),
                peer.found_by.code(),
                peer.found_after_ms,
                or_unknown(peer.clock_skew_ms)
            ));
        }
        let skipped = explained.attempts.len().saturating_sub(ATTEMPTS_MAX);
        for attempt in &explained.attempts[skipped..] {
            let who = attempt.peer.map(|peer| self.number_peer(peer));
            lines.push(format!(
                "{} ms {} {}: {} in {} ms; {}",
                attempt.started_after_ms,
                attempt.source.code(),
                who.as_deref().unwrap_or("-"),
                attempt.result.code(),
                or_unknown(attempt.took_ms),
                codes(&attempt.reason)
            ));
        }
        lines
    }

    /// The name of a peer in the whole report, such as `peer-1`.
    fn number_peer(&mut self, peer: PeerId) -> String {
        if !self.peers.contains(&peer) {
            self.peers.push(peer);
        }
        let before = self.peers.iter().take_while(|it| **it != peer).count();
        format!("peer-{}", before + 1)
    }
}

fn describe_conclusion(found: &Conclusion) -> String {
    match (&found.diagnosis, &found.cause) {
        (Some(found), _) => format!("cause  {}: {}", found.cause.code(), found.cause),
        (None, Some(_)) => "cause  unknown to this version".to_owned(),
        (None, None) => "nothing is wrong".to_owned(),
    }
}

fn describe_check(check: &CheckView) -> String {
    let result = match check.result {
        CheckResult::Ok => "ok",
        CheckResult::Warn => "warn",
        CheckResult::Fails => "fails",
        CheckResult::Skipped => "-",
    };
    let name = json_word(&check.name);
    let finding = codes(&check.finding);
    format!("{result:<6} {name:<14} {finding} ({} ms)", check.took_ms)
}

/// The node's state, and one line for each topic.
fn describe_node(status: &StatusView, version: &str) -> Vec<String> {
    let mut lines = vec![
        match status.pid {
            Some(_) => format!("{version} runs for {} s", status.uptime_ms / 1_000),
            None => "no node is running".to_owned(),
        },
        format!("DHT: {}", codes(&status.discovery.dht)),
        format!("relay: {}", codes(&status.discovery.relay)),
        format!("mDNS: {}", codes(&status.discovery.mdns)),
        format!(
            "keys: {}; {} local sockets, {} addresses for others",
            status.key_store.code(),
            status.listen.len(),
            status.addresses.len()
        ),
    ];
    for (number, topic) in (1..).zip(&status.topics) {
        lines.push(format!("topic-{number}: {}", describe_topic(topic)));
    }
    lines
}

fn describe_topic(topic: &TopicView) -> String {
    let kind = match topic.visibility {
        Visibility::Public => "public",
        Visibility::Private => "private",
    };
    let mut parts = vec![kind.to_owned(), format!("epoch {}", topic.epoch.0)];
    parts.extend(topic.standing.map(|standing| json_word(&standing)));
    parts.extend(topic.state.map(|state| state.code().to_owned()));
    parts.push(format!("{} members", topic.neighbours));
    parts.push(format!("{} messages", topic.posts));
    parts.push(size_text(topic.stored_bytes));
    parts.push(format!("same as {}", topic.complete_with.unwrap_or(0)));
    if let Some(stalled) = &topic.stalled {
        parts.push(format!("stalled: {}", json_word(&stalled.reason)));
    }
    if let Some(dispute) = &topic.clock.dispute {
        parts.push(format!(
            "clock {} ms ahead of {} of {} members",
            dispute.ahead_ms, dispute.members, topic.clock.members
        ));
    }
    parts.extend(counts(&topic.counters));
    parts.join(", ")
}

/// Formats the variants, numbers and flags of a value, as in `mailbox_server_failed secs=3 error=(unreachable)`.
///
/// Every string is left out except the tag `kind`, in which serde names the variant of an enum.
fn codes(value: &impl Serialize) -> String {
    fn of_json(value: &Value) -> Option<String> {
        let parts: Vec<String> = match value {
            Value::Null | Value::String(_) => return None,
            Value::Bool(_) | Value::Number(_) => return Some(value.to_string()),
            Value::Array(items) => items.iter().filter_map(of_json).collect(),
            Value::Object(fields) => {
                let kind = value["kind"].as_str().map(str::to_owned);
                let fields = fields.iter().filter_map(|(name, field)| match field {
                    Value::Array(_) | Value::Object(_) => {
                        Some(format!("{name}=({})", of_json(field)?))
                    }
                    _ => Some(format!("{name}={}", of_json(field)?)),
                });
                kind.into_iter().chain(fields).collect()
            }
        };
        (!parts.is_empty()).then(|| parts.join(" "))
    }
    // The views are plain data, which always has a form in JSON.
    let json = serde_json::to_value(value).unwrap_or_default();
    of_json(&json).unwrap_or_else(|| "-".to_owned())
}

/// Appends a heading and its lines. The lines are indented, so that Markdown shows them as they are.
fn section(text: &mut String, title: &str, lines: &[String]) {
    text.push_str(&format!("\n## {title}\n\n"));
    for line in lines {
        text.push_str(&format!("    {line}\n"));
    }
}

/// The string that an enum's variant has in JSON.
fn json_word(value: &impl Serialize) -> String {
    // Serialising a plain variant cannot fail.
    match serde_json::to_value(value) {
        Ok(Value::String(word)) => word,
        Ok(_) | Err(_) => "-".to_owned(),
    }
}

/// Formats the counters that are not zero, as in "12 stored".
fn counts(counters: &impl Serialize) -> Vec<String> {
    let Ok(Value::Object(counters)) = serde_json::to_value(counters) else {
        return Vec::new();
    };
    let counted = counters
        .iter()
        .filter(|(_, count)| count.as_u64() != Some(0));
    counted
        .map(|(name, count)| format!("{count} {name}"))
        .collect()
}

fn or_unknown(value: Option<impl ToString>) -> String {
    value.map_or_else(|| "?".to_owned(), |value| value.to_string())
}
