//! The results of the checks that `kukuri doctor` makes, as screens and scripts get them.

use serde::{Deserialize, Serialize};

use super::json;
use crate::catalogue::{Words, causes::Conclusion, findings::Finding};

/// The outcome of one check.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum CheckResult {
    /// The check passed.
    Ok,
    /// There is a problem that does not stop the node, such as one of several ways to find members being unavailable.
    Warn,
    /// It does not work.
    Fails,
    /// The check did not run.
    Skipped,
}

/// The subject of a check: something that a node needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum CheckName {
    /// A running node, if there is one.
    Node,
    /// The database.
    Database,
    /// The disk space for files. It is checked only if there are files, or no room is left.
    Files,
    /// Automatic backups, if they are on.
    Backups,
    /// Where the keys are.
    Keyring,
    /// The clock.
    Clock,
    /// The Mainline DHT.
    #[serde(rename = "DHT")]
    Dht,
    /// Multicast on the local network.
    #[serde(rename = "LAN")]
    Lan,
    /// UDP to the internet.
    #[serde(rename = "UDP")]
    Udp,
    /// The UDP port on which members reach the node.
    Port,
    /// A relay, by which members behind NATs are reached.
    Relay,
    /// A Pkarr relay, if one is configured.
    PkarrRelay,
    /// Whether somebody is connected in the topics that the profile has joined.
    Members,
    /// Whether this device belongs to the private topics that the profile has joined.
    PrivateTopics,
    /// The port for browsers, if any needs it, and their notifications.
    Web,
    /// The static host and the relay through which phones reach this node from anywhere, if `web.app_url` is set.
    App,
}

/// One check with its result.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct CheckView {
    /// The subject of the check.
    pub name: CheckName,
    /// How it ended.
    pub result: CheckResult,
    /// What was found, or why the check was skipped, in English.
    pub detail: String,
    /// How long it took.
    pub took_ms: u64,
    /// What was found, as data. `None` if a node of a newer version sent a finding that this program does not know.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "json::known"
    )]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub finding: Option<Finding>,
    /// The finding, briefly and in every language. `None` in the form that `--json` prints.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub words: Option<Words>,
}

impl CheckView {
    /// The view of a check that ended with this finding.
    pub fn new(name: CheckName, result: CheckResult, finding: Finding, took_ms: u64) -> Self {
        Self {
            name,
            result,
            detail: finding.to_string(),
            took_ms,
            words: Some(finding.brief()),
            finding: Some(finding),
        }
    }
}

/// The results of all checks, with their conclusion.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ChecksView {
    /// In the order in which they were made.
    pub checks: Vec<CheckView>,
    /// The first thing that has to be mended; empty if nothing has to.
    #[serde(flatten)]
    pub conclusion: Conclusion,
}

impl ChecksView {
    /// Removes the translations and the structured findings, which gives the form that `--json` prints.
    pub fn in_english(mut self) -> Self {
        for check in &mut self.checks {
            check.finding = None;
            check.words = None;
        }
        self.conclusion = self.conclusion.in_english();
        self
    }
}
