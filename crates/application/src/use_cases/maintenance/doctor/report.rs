//! Writes a report about a profile that is safe to post in public, for a user who asks others for help.
//!
//! It has the checks of `doctor`, the settings, the state of the topics and the end of the log. Posts, values, secrets
//! and names are never in it, and ids, addresses and paths become placeholders. Every text that this file does not
//! write itself must pass through `placeholders`.

mod log;
mod placeholders;
mod trial;

use std::{io, net::SocketAddr};

use kukuri_domain::topic::Visibility;
use serde_json::Value;

use crate::{
    Failure,
    catalogue::{causes::Conclusion, findings::Finding, size::size_text},
    ports::RelayError,
    use_cases::maintenance::doctor::NodeReports,
    views::{CheckResult, ChecksView, ExplainView, PeerView, StatusView, TopicView},
};
use placeholders::{Kind, Placeholders};

pub use trial::{DhtFigures, Trial};

/// The most lines of the node's log in a report.
const LOG_LINES_MAX: usize = 200;

/// The most topics that get a section of their own. More would mostly repeat each other.
const EXPLAINED_MAX: usize = 20;

/// The number of a topic's latest attempts to find members that are shown.
const ATTEMPTS_MAX: usize = 40;

/// The text at the top of the report.
const INTRODUCTION: &str = "\
# Report of kukuri

Read this before you share it. It has no messages, values, names or secrets. Stand-ins such as `topic-1`,
`person-1`, `peer-1` and `address-1` are the same for the same thing; `…` is a text that was left out.
";

/// What a report says about the machine and the profile's files.
#[derive(Debug)]
pub struct Environment {
    /// Lines about the program and the system. They are not redacted.
    pub system: Vec<String>,
    /// The settings that are not the defaults.
    pub settings: Vec<Setting>,
    /// The end of the log file.
    pub log: io::Result<String>,
}

/// A setting that is not the default.
#[derive(Debug)]
pub struct Setting {
    /// Its key.
    pub key: &'static str,
    /// Its value.
    pub value: SettingValue,
    /// Where it was set, such as "file".
    pub origin: &'static str,
}

/// The value of a setting, by how it is redacted.
#[derive(Debug)]
pub enum SettingValue {
    /// Sockets of this machine.
    Sockets(Vec<SocketAddr>),
    /// Peers, relays, servers or topics. The report only says that there are some.
    List,
    /// Anything else.
    Text(String),
}

/// A report that is being collected. `ask` gathers the answers of the node or the database, and `write` redacts them.
#[derive(Default)]
pub struct Report {
    placeholders: Placeholders,
    status: Option<StatusView>,
    peers: Vec<PeerView>,
    explained: Vec<ExplainView>,
    /// The errors of the requests that failed.
    failures: Vec<Failure>,
}

impl Report {
    /// Records a failure to open, ask or close the profile.
    pub fn record_failure(&mut self, failure: Failure) {
        self.failures.push(failure);
    }

    /// Asks the profile about its status, its peers and its topics.
    ///
    /// # Errors
    /// That of the first request that fails. The report can still be written.
    pub async fn ask(&mut self, client: &dyn NodeReports) -> Result<(), Failure> {
        let status = client.status().await?;
        self.know(&status);
        // Register every known name and id first, so that each gets the same placeholder wherever a later text has it.
        for author in client.muted().await? {
            self.know_person(
                &author.pubkey.to_string(),
                &author.pubkey.npub(),
                author.name,
            );
        }
        if client.has_node() {
            self.peers = client.all_peers().await?;
            for peer in self.peers.clone() {
                self.placeholders.of(Kind::Peer, &[&peer.id.to_string()]);
                if let Some(author) = peer.author {
                    let key = author.pubkey.to_string();
                    let npub = author.pubkey.npub();
                    self.know_person(&key, &npub, author.name.or(peer.name));
                }
            }
            for topic in status.topics.iter().take(EXPLAINED_MAX) {
                match client.explain((&topic.name).into()).await {
                    Ok(explained) => self.explained.push(explained),
                    Err(failure) => {
                        // A topic that was left meanwhile has nothing to say.
                        let joined = client.status().await?.topics;
                        if joined.iter().any(|it| it.id == topic.id) {
                            return Err(failure);
                        }
                    }
                }
            }
        }
        self.status = Some(status);
        Ok(())
    }

    /// Registers the names and ids of the topics, the user and this device, so that later texts get placeholders for
    /// them.
    fn know(&mut self, status: &StatusView) {
        for topic in &status.topics {
            let name = topic.name.to_string();
            let id = topic.id.to_string();
            self.placeholders.of(Kind::Topic, &[&name, &id]);
        }
        let author = &status.author;
        let key = author.pubkey.to_string();
        let npub = author.pubkey.npub();
        self.know_person(&key, &npub, author.name.clone());
        self.placeholders
            .of(Kind::Peer, &[&status.peer_id.to_string()]);
    }

    /// Registers a person's key in both of its forms, and their name, under one placeholder.
    fn know_person(&mut self, key: &str, npub: &str, name: Option<String>) {
        let name = name.unwrap_or_default();
        self.placeholders.of(Kind::Person, &[key, npub, &name]);
    }

    /// The report in Markdown.
    pub fn write(mut self, checks: &ChecksView, environment: &Environment) -> String {
        let mut text = INTRODUCTION.to_owned();
        section(&mut text, "System", &environment.system);
        section(&mut text, "To mend", &self.conclusion(&checks.conclusion));
        let lines = self.checks(checks);
        section(&mut text, "Checks", &lines);
        let lines = self.settings(&environment.settings);
        section(&mut text, "Settings", &lines);
        let lines = self.node();
        section(&mut text, "Node", &lines);
        for explained in std::mem::take(&mut self.explained) {
            let title = self.topic_name(&explained.topic);
            let lines = self.explained(&explained);
            section(&mut text, &title, &lines);
        }
        let lines = self.log(&environment.log);
        section(&mut text, "Log", &lines);
        text
    }

    fn conclusion(&mut self, found: &Conclusion) -> Vec<String> {
        let Some(cause) = &found.cause else {
            return vec!["nothing is wrong".to_owned()];
        };
        let mut lines = vec![format!("cause  {}", self.placeholders.text(cause))];
        if let Some(remedy) = &found.remedy {
            lines.push(format!("do     {}", self.placeholders.text(remedy)));
        }
        lines
    }

    fn checks(&mut self, checks: &ChecksView) -> Vec<String> {
        let checks = checks.checks.iter().map(|check| {
            let result = match check.result {
                CheckResult::Ok => "ok",
                CheckResult::Warn => "warn",
                CheckResult::Fails => "fails",
                CheckResult::Skipped => "-",
            };
            let name = json_word(&check.name);
            let named = check.finding.as_ref().and_then(|it| self.rename(it));
            let detail = named.map_or_else(|| check.detail.clone(), |it| it.to_string());
            let detail = self.placeholders.text(&detail);
            format!("{result:<6} {name:<14} {detail} ({} ms)", check.took_ms)
        });
        checks.collect()
    }

    /// Puts placeholders for the host or the people in a finding about a mailbox. Returns `None` for any other finding.
    ///
    /// Redacting the finished text would not be enough: a host such as `relay.local` consists of harmless words, which
    /// the redaction keeps.
    fn rename(&mut self, finding: &Finding) -> Option<Finding> {
        let mut finding = finding.clone();
        match &mut finding {
            Finding::MailboxServerFailed {
                host,
                error: RelayError::Unreachable { detail } | RelayError::Refused { detail },
                ..
            } => {
                let name = host.rsplit_once(':').map_or(host.as_str(), |(it, _)| it);
                let placeholder = self.placeholders.of(Kind::Address, &[host]);
                *detail = detail.replace(name, &placeholder);
                *host = placeholder;
            }
            Finding::MailboxServerFailed { host, .. }
            | Finding::MailboxServerWorks { host, .. }
            | Finding::MailboxServerUntried { host } => {
                *host = self.placeholders.of(Kind::Address, &[host]);
            }
            Finding::MailboxUnused { people, .. } => {
                for name in people {
                    *name = self.placeholders.of(Kind::Person, &[name]);
                }
            }
            _ => return None,
        }
        Some(finding)
    }

    /// The lines of the section "Node": its state, one line for each topic, and the requests that failed.
    fn node(&mut self) -> Vec<String> {
        let mut lines = Vec::new();
        if let Some(status) = self.status.take() {
            lines.push(match status.pid {
                Some(_) => format!("runs for {} s", status.uptime_ms / 1_000),
                None => "no node is running".to_owned(),
            });
            let relay = status.discovery.relay;
            let dht = &status.discovery.dht;
            lines.push(format!(
                "DHT: enabled {}, bootstrapped {}, {} nodes",
                dht.enabled, dht.bootstrapped, dht.table_nodes
            ));
            lines.push(format!(
                "relay: enabled {}, connected {}; mDNS: enabled {}",
                relay.enabled, relay.connected, status.discovery.mdns.enabled
            ));
            lines.push(format!(
                "keys: {}; {} local sockets, {} addresses for others; {} peers",
                status.key_store.code(),
                status.listen.len(),
                status.addresses.len(),
                self.peers.len()
            ));
            for topic in &status.topics {
                lines.push(self.topic(topic));
            }
        }
        let failures = std::mem::take(&mut self.failures);
        for failure in failures {
            let said = self.placeholders.text(&failure.in_one_line());
            lines.push(format!("error {}: {said}", failure.code.as_str()));
        }
        lines
    }

    fn topic_name(&mut self, topic: &TopicView) -> String {
        let name = topic.name.to_string();
        let id = topic.id.to_string();
        self.placeholders.of(Kind::Topic, &[&name, &id])
    }

    fn topic(&mut self, topic: &TopicView) -> String {
        let kind = match topic.visibility {
            Visibility::Public => "public",
            Visibility::Private => "private",
        };
        let mut parts = vec![
            format!("{}: {kind}", self.topic_name(topic)),
            format!("epoch {}", topic.epoch.0),
        ];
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

    /// The lines of one topic's section: the conclusion, the sources of members, the peers and the latest attempts.
    fn explained(&mut self, explained: &ExplainView) -> Vec<String> {
        let mut lines = self.conclusion(&explained.conclusion);
        for source in &explained.sources {
            let state = &source.state;
            let result = &source.result;
            lines.push(format!(
                "{:<9} {}; {}",
                source.source.code(),
                self.placeholders.text(state),
                self.placeholders.text(result)
            ));
        }
        for peer in &explained.peers {
            let name = self.placeholders.of(Kind::Peer, &[&peer.id.to_string()]);
            lines.push(format!(
                "{name}: {}, {} ms, found by {} after {} ms, clock {} ms ahead",
                peer.path.code(),
                or_unknown(peer.rtt_ms),
                peer.found_by.code(),
                peer.found_after_ms,
                or_unknown(peer.clock_skew_ms)
            ));
        }
        let skipped = explained.attempts.len().saturating_sub(ATTEMPTS_MAX);
        for attempt in &explained.attempts[skipped..] {
            let who = match attempt.peer {
                Some(peer) => self.placeholders.of(Kind::Peer, &[&peer.to_string()]),
                None => "-".to_owned(),
            };
            lines.push(format!(
                "{} ms {} {who}: {} in {} ms; {}",
                attempt.started_after_ms,
                attempt.source.code(),
                attempt.result.code(),
                or_unknown(attempt.took_ms),
                self.placeholders.text(&attempt.detail)
            ));
        }
        lines
    }

    fn settings(&mut self, settings: &[Setting]) -> Vec<String> {
        let mut lines = Vec::new();
        for Setting { key, value, origin } in settings {
            let shown = match value {
                SettingValue::Sockets(sockets) => {
                    let redact =
                        |socket: &SocketAddr| self.placeholders.address(&socket.to_string());
                    sockets.iter().map(redact).collect::<Vec<_>>().join(", ")
                }
                SettingValue::List => "set".to_owned(),
                SettingValue::Text(text) => self.placeholders.text(text),
            };
            lines.push(format!("{key} = {shown} ({origin})"));
        }
        lines.push("everything else has its default".to_owned());
        lines
    }

    fn log(&mut self, log: &io::Result<String>) -> Vec<String> {
        match log {
            Ok(log) => {
                let lines: Vec<&str> = log.lines().filter(|line| !line.trim().is_empty()).collect();
                let last = lines[lines.len().saturating_sub(LOG_LINES_MAX)..].iter();
                last.map(|line| log::line(line, &mut self.placeholders))
                    .collect()
            }
            Err(error) => vec![format!(
                "none: {}",
                self.placeholders.text(&error.to_string())
            )],
        }
    }
}

/// Appends a heading and its lines. The lines are indented, so that Markdown shows them as they are.
fn section(text: &mut String, title: &str, lines: &[String]) {
    text.push_str(&format!("\n## {title}\n\n"));
    for line in lines {
        text.push_str(&format!("    {line}\n"));
    }
}

/// The string that an enum's variant has in JSON.
fn json_word(value: &impl serde::Serialize) -> String {
    // Serialising a plain variant cannot fail.
    match serde_json::to_value(value) {
        Ok(Value::String(word)) => word,
        Ok(_) | Err(_) => "-".to_owned(),
    }
}

/// Formats the counters that are not zero, as in "12 stored".
fn counts(counters: &impl serde::Serialize) -> Vec<String> {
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
