//! Writes the report of a trial, in which two temporary nodes test whether kukuri works over the real network.
//!
//! Like the report of `doctor`, it is meant to be shared. It has only fixed words, codes and numbers.

use std::time::Duration;

use super::{Report, codes, describe_check, describe_conclusion, section};
use crate::{
    ports::{RelayError, meters::Times},
    use_cases::maintenance::doctor::NodeReports,
    views::ChecksView,
};

const INTRODUCTION: &str = "\
# Trial of kukuri on the internet

Two throw-away nodes on one machine. This report has no addresses or keys. Peers are numbered.
";

/// The report of a trial, while it is being collected.
#[derive(Default)]
pub struct Trial {
    report: Report,
    steps: Vec<String>,
    mailbox_servers: Vec<String>,
    file_servers: Vec<String>,
    /// The sections of the nodes.
    nodes: String,
}

/// What a node has counted on the DHT.
#[derive(Debug, Clone, Copy, Default)]
pub struct DhtFigures {
    /// The datagrams that it has sent. Each is a query.
    pub sent: u64,
    /// The datagrams that it has received.
    pub received: u64,
    /// How long its look-ups took.
    pub lookups: Times,
    /// How long its puts took.
    pub puts: Times,
}

impl Trial {
    /// Records how long a step took. `Err` means that the step failed after that time.
    pub fn record_step(&mut self, what: &'static str, took: Result<Duration, Duration>) {
        let (result, time) = match took {
            Ok(time) => ("ok", time),
            Err(time) => ("fails", time),
        };
        let ms = time.as_millis();
        self.steps.push(format!("{result:<6}{ms:>6} ms  {what}"));
    }

    /// Records whether a Nostr relay worked as a mailbox. `public_host` is `None` for one that the user has configured,
    /// whose name must not be shown.
    pub fn record_mailbox_server(&mut self, public_host: Option<&str>, error: Option<&RelayError>) {
        self.mailbox_servers
            .push(describe_server(public_host, error));
    }

    /// Does the same for a file server.
    pub fn record_file_server(&mut self, public_host: Option<&str>, error: Option<&RelayError>) {
        self.file_servers.push(describe_server(public_host, error));
    }

    /// Records what a running node says of itself and of its topic.
    pub async fn record_node(
        &mut self,
        name: &'static str,
        client: &dyn NodeReports,
        dht: DhtFigures,
    ) {
        let report = &mut self.report;
        if let Err(failure) = report.ask(client).await {
            report.record_failure(&failure);
        }
        let mut lines = dht.lines();
        lines.append(&mut report.node);
        lines.extend(report.topics.drain(..).flat_map(|(_, lines)| lines));
        section(&mut self.nodes, name, &lines);
    }

    /// The report in Markdown. The lines about the `system` are shown as they are.
    pub fn write(self, system: &[String], checks: &ChecksView) -> String {
        let mut text = INTRODUCTION.to_owned();
        section(&mut text, "System", system);
        let mut lines = Vec::from_iter(checks.checks.iter().map(describe_check));
        if checks.conclusion.cause.is_some() {
            lines.push(describe_conclusion(&checks.conclusion));
        }
        section(&mut text, "Checks", &lines);
        if !self.steps.is_empty() {
            section(&mut text, "Steps", &self.steps);
        }
        if !self.mailbox_servers.is_empty() {
            section(&mut text, "Mailbox servers", &self.mailbox_servers);
        }
        if !self.file_servers.is_empty() {
            section(&mut text, "File servers", &self.file_servers);
        }
        text + &self.nodes
    }
}

fn describe_server(public_host: Option<&str>, error: Option<&RelayError>) -> String {
    let host = public_host.unwrap_or("a configured one");
    match error {
        None => format!("ok    {host}"),
        Some(error) => format!("fails {host}: {}", codes(error)),
    }
}

impl DhtFigures {
    fn lines(&self) -> Vec<String> {
        let silent = self.sent.saturating_sub(self.received) * 100 / self.sent.max(1);
        vec![
            format!(
                "DHT: {} queries, {silent} % of them to silent nodes",
                self.sent
            ),
            format!("DHT look-ups: {}", summary(&self.lookups)),
            format!("DHT puts: {}", summary(&self.puts)),
        ]
    }
}

/// Formats a histogram as its count, its mean, and the upper bound of the slowest bucket that is not empty.
fn summary(times: &Times) -> String {
    let count: u64 = times.counts.iter().sum();
    let Some(slowest) = times.counts.iter().rposition(|count| *count > 0) else {
        return "none has ended".to_owned();
    };
    let mean = times.sum.as_millis() / u128::from(count);
    match Times::bounds().nth(slowest) {
        Some(bound) => {
            let bound = bound.as_millis().max(1);
            format!("{count}, mean {mean} ms, all within {bound} ms")
        }
        None => format!("{count}, mean {mean} ms"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ports::meters::TimeMeter;

    #[test]
    fn the_words_of_a_relay_are_left_out() {
        let mut trial = Trial::default();
        let refusal = RelayError::from_refusal("blocked: 203.0.113.7");
        trial.record_mailbox_server(Some("relay.example"), Some(&refusal));
        trial.record_mailbox_server(None, None);
        let [refused, passed] = &trial.mailbox_servers[..] else {
            panic!("two lines")
        };
        assert_eq!(refused, "fails relay.example: refused");
        assert_eq!(passed, "ok    a configured one");
    }

    #[test]
    fn the_figures_have_the_share_of_silence_and_the_times() {
        let lookups = TimeMeter::default();
        for ms in [200, 1_000] {
            lookups.record(Duration::from_millis(ms));
        }
        let figures = DhtFigures {
            sent: 200,
            received: 110,
            lookups: lookups.read(),
            puts: Times::default(),
        };
        let expected = [
            "DHT: 200 queries, 45 % of them to silent nodes",
            "DHT look-ups: 2, mean 600 ms, all within 1024 ms",
            "DHT puts: none has ended",
        ];
        assert_eq!(figures.lines(), expected);
    }
}
