//! The answer of `kukuri explain`: how a topic's members were searched for, and why none is connected.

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
    /// The state of its connection.
    pub state: Option<ConnectionState>,
    /// Each way of finding members, such as the DHT, in a fixed order.
    pub sources: Vec<SourceView>,
    /// The attempts to find and reach members, oldest first.
    pub attempts: Vec<AttemptView>,
    /// Who is connected.
    pub peers: Vec<PeerView>,
    /// The reason why members or their posts do not reach this node, with its remedy. Empty while everything works, and
    /// while the search is not finished.
    #[serde(flatten)]
    pub conclusion: Conclusion,
}

impl ExplainView {
    /// Removes the translations and the structured reasons, which gives the form that `--json` prints.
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
