//! What discovery reports about its topic: its neighbours, its attempts and its sources.

use kukuri_domain::{
    PeerId, UnixMs,
    language::Words,
    peer::{ConnectionState, FoundBy, SourceKind},
    worded, words,
};
use kukuri_ports::{Reason, reason::seconds};
use serde::{Deserialize, Serialize};

use crate::json;

/// What happened to the neighbours, for whoever listens to the topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Event {
    /// A peer became a neighbour.
    PeerJoined {
        /// Who.
        peer: PeerId,
        /// How it was found.
        found_by: FoundBy,
        /// Milliseconds since the topic was joined.
        after_ms: u64,
        /// Milliseconds that the successful search and dial took. `None` if this node did not dial it.
        search_ms: Option<u64>,
    },
    /// A neighbour is gone.
    PeerLeft {
        /// Who.
        peer: PeerId,
    },
    /// The topic is connected in another way.
    State {
        /// In which.
        state: ConnectionState,
    },
}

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
    /// The reason in every language. `None` while the attempt runs, and in the form that `--json` prints.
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
            result: if result.is_empty() {
                "-".to_owned()
            } else {
                result.join("; ")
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

worded! {
    /// Where a source of members stands.
    #[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(tag = "kind", rename_all = "snake_case")]
    #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
    pub enum SourceState {
        /// The configuration names nobody to ask.
        NotConfigured => "-", "-";
        /// The configuration has it off.
        Off => "off", "オフ";
        /// It found a peer, `after_ms` after the topic was joined.
        FoundAt { after_ms: u64 } as {
            let secs = seconds(*after_ms);
            words!("found at {secs} s", "{secs} 秒で発見")
        };
        /// It reports peers without being asked.
        Listening => "listening", "待ち受け中";
        /// It is asked only if the other sources find nobody.
        Waits => "waits", "待機中";
        /// Another source has found a peer.
        NotNeeded => "not needed", "不要";
        /// It is being asked. The start of that attempt is no longer recorded.
        Asking => "asking", "問い合わせ中";
        /// It has been asked since `after_ms` after the topic was joined.
        AskingSince { after_ms: u64 } as {
            let secs = seconds(*after_ms);
            words!("asking since {secs} s", "{secs} 秒から問い合わせ中")
        };
        /// No attempt with it is recorded.
        NotTried => "not tried yet", "未実施";
        /// It was last asked `after_ms` after the topic was joined.
        TriedAt { after_ms: u64 } as {
            let secs = seconds(*after_ms);
            words!("tried at {secs} s", "{secs} 秒に確認")
        };
    }
}
