//! How members are found, as people and scripts see it.

use kukuri_domain::{
    PeerId, UnixMs,
    peer::{ConnectionState, SourceKind},
};
use serde::{Deserialize, Serialize};

use super::{PeerView, TopicView, json};
use crate::{
    catalogue::Words,
    causes::Conclusion,
    reasons::{Reason, SourceState},
};

/// How an attempt of discovery ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum AttemptResult {
    /// Still going on.
    Running,
    /// A member was found or reached.
    Found,
    /// It worked, but there was nobody.
    Nothing,
    /// It failed.
    Failed,
    /// It did not answer in time.
    TimedOut,
    /// Our own record was published.
    Published,
    /// It was not tried.
    Skipped,
}

impl AttemptResult {
    /// The name that JSON uses.
    pub fn code(self) -> &'static str {
        match self {
            AttemptResult::Running => "running",
            AttemptResult::Found => "found",
            AttemptResult::Nothing => "nothing",
            AttemptResult::Failed => "failed",
            AttemptResult::TimedOut => "timed_out",
            AttemptResult::Published => "published",
            AttemptResult::Skipped => "skipped",
        }
    }
}

/// One attempt of discovery.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct AttemptView {
    /// By which path.
    pub source: SourceKind,
    /// Which peer, where one is meant.
    pub peer: Option<PeerId>,
    /// When it began.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub started_at: UnixMs,
    /// Milliseconds from joining the topic to its begin.
    pub started_after_ms: u64,
    /// How long it took, once it ended.
    pub took_ms: Option<u64>,
    /// How it ended.
    pub result: AttemptResult,
    /// Why, in English.
    pub detail: String,
    /// The same as data. `None` while it goes on, and from a node of another version.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "json::known"
    )]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub reason: Option<Reason>,
    /// The same in every language. `None` while it goes on, and from an older node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub words: Option<Words>,
}

/// Where one path of discovery stands.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SourceView {
    /// Which path.
    pub source: SourceKind,
    /// Whether the configuration has it on.
    pub enabled: bool,
    /// In English: "tried at 0.0 s", "listening", "waits".
    pub state: String,
    /// In English: what came of it.
    pub result: String,
    /// Both as data. `None` from a node of another version.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "json::known"
    )]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub reasons: Option<SourceReasons>,
}

impl SourceView {
    /// A path that stands like this.
    pub fn new(source: SourceKind, enabled: bool, reasons: SourceReasons) -> Self {
        let result: Vec<String> = reasons.result.iter().map(Reason::to_string).collect();
        Self {
            source,
            enabled,
            state: reasons.state.to_string(),
            result: match result.is_empty() {
                true => "-".to_owned(),
                false => result.join("; "),
            },
            reasons: Some(reasons),
        }
    }
}

/// Where one path of discovery stands, as data.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SourceReasons {
    /// Where it stands.
    pub state: SourceState,
    /// What came of it; nothing if nothing has.
    pub result: Vec<Reason>,
}

/// Why a topic is connected the way it is.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ExplainView {
    /// The topic.
    pub topic: TopicView,
    /// Where it stands.
    pub state: Option<ConnectionState>,
    /// Each path, in a fixed order.
    pub sources: Vec<SourceView>,
    /// Attempts, oldest first.
    pub attempts: Vec<AttemptView>,
    /// Who is connected.
    pub peers: Vec<PeerView>,
    /// What keeps members away, or what they say from arriving; empty while everything works, and
    /// while not everybody was asked.
    #[serde(flatten)]
    pub conclusion: Conclusion,
}

impl ExplainView {
    /// The same with its reasons in English only, which is the form that `--json` prints.
    pub fn in_english(mut self) -> Self {
        for source in &mut self.sources {
            source.reasons = None;
        }
        for attempt in &mut self.attempts {
            attempt.reason = None;
            attempt.words = None;
        }
        self.conclusion = self.conclusion.in_english();
        self
    }
}
