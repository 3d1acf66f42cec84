//! The views of machines that mirror a folder from a key of the key-value store.

use kukuri_domain::{EventId, UnixMs};
use serde::{Deserialize, Serialize};

use super::{AuthorView, json};

/// What a machine tells the members after it has tried to apply a revision.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MirrorReport {
    /// The revision that its link points at, if any.
    pub live: Option<EventId>,
    /// The revision that it has tried last. `None` if it knows no write to the key.
    pub tried: Option<EventId>,
    /// The first line of the reason for which it has refused that revision.
    pub error: Option<String>,
}

impl MirrorReport {
    /// Where the machine stands with `revision`.
    pub fn judge(&self, revision: EventId) -> MirrorState {
        match self {
            _ if self.tried != Some(revision) => MirrorState::Silent,
            Self { error: Some(_), .. } => MirrorState::Refused,
            _ if self.live == self.tried => MirrorState::Current,
            _ => MirrorState::Behind,
        }
    }
}

/// Where a machine stands with the current revision of a key, by its own report.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MirrorState {
    /// It has applied the revision.
    Current,
    /// It knows the revision, and still lacks its archive.
    Behind,
    /// It has refused the revision, and keeps the one before.
    Refused,
    /// It has said nothing about the revision. It may be switched off.
    Silent,
}

/// One machine that mirrors a key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MirrorView {
    /// Its account.
    pub author: AuthorView,
    /// Where it stands.
    pub state: MirrorState,
    /// Its latest report.
    #[serde(flatten)]
    pub report: MirrorReport,
    /// When it wrote that.
    #[serde(with = "json::time")]
    pub reported_at: UnixMs,
}

/// The machines that mirror a key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MirrorsView {
    /// The key's current write.
    pub revision: EventId,
    /// The members who have ever reported on the key, in the order of their names.
    pub mirrors: Vec<MirrorView>,
}

impl MirrorsView {
    /// The number of machines in this state.
    pub fn count(&self, state: MirrorState) -> usize {
        self.mirrors.iter().filter(|it| it.state == state).count()
    }

    /// Whether there are machines, and each has applied or refused the revision.
    pub fn is_settled(&self) -> bool {
        let answers = self.count(MirrorState::Current) + self.count(MirrorState::Refused);
        answers > 0 && answers == self.mirrors.len()
    }
}
