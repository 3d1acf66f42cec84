//! How members are found, as people and scripts see it.

use kukuri_domain::peer::ConnectionState;
use serde::{Deserialize, Serialize};

use super::{AttemptView, PeerView, SourceView, TopicView};
use crate::catalogue::causes::Conclusion;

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
