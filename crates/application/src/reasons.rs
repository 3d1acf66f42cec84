//! Where each source of members stands.

use std::fmt;

use kukuri_domain::{language::Words, words};
pub use kukuri_ports::Reason;
use kukuri_ports::reason::seconds;
use serde::{Deserialize, Serialize};

/// Where a source of members stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum SourceState {
    /// The configuration names nobody to ask.
    NotConfigured,
    /// The configuration has it off.
    Off,
    /// It found somebody.
    FoundAt {
        /// Milliseconds from joining the topic.
        after_ms: u64,
    },
    /// It tells by itself who is there.
    Listening,
    /// It is asked when nothing else has helped.
    Waits,
    /// Others have found somebody.
    NotNeeded,
    /// It is being asked, and it is not known any more since when.
    Asking,
    /// It is being asked.
    AskingSince {
        /// Milliseconds from joining the topic.
        after_ms: u64,
    },
    /// It was not asked, or so long ago that it is not known any more.
    NotTried,
    /// It was asked.
    TriedAt {
        /// Milliseconds from joining the topic.
        after_ms: u64,
    },
}

impl SourceState {
    /// The state in every language.
    pub fn words(&self) -> Words {
        match self {
            SourceState::NotConfigured => words!("-", "-"),
            SourceState::Off => words!("off", "オフ"),
            SourceState::FoundAt { after_ms } => {
                let secs = seconds(*after_ms);
                words!("found at {secs} s", "{secs} 秒で発見")
            }
            SourceState::Listening => words!("listening", "待ち受け中"),
            SourceState::Waits => words!("waits", "待機中"),
            SourceState::NotNeeded => words!("not needed", "不要"),
            SourceState::Asking => words!("asking", "問い合わせ中"),
            SourceState::AskingSince { after_ms } => {
                let secs = seconds(*after_ms);
                words!("asking since {secs} s", "{secs} 秒から問い合わせ中")
            }
            SourceState::NotTried => words!("not tried yet", "未実施"),
            SourceState::TriedAt { after_ms } => {
                let secs = seconds(*after_ms);
                words!("tried at {secs} s", "{secs} 秒に確認")
            }
        }
    }
}

impl fmt::Display for SourceState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words().en)
    }
}
