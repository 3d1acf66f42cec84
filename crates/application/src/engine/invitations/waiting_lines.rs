//! What this person wrote in a talk while this device waited to be let in, as this profile has noted it.
//!
//! Each line is a note of its own, until it is a post.

use kukuri_domain::{AuthorId, EventId, SignedEvent, TopicId, UnixMs};
use serde::{Deserialize, Serialize};

use super::{Notes, Talk, notes::read};
use crate::ports::{EntryStore, StoreError};

/// Before the other person and the time.
const PREFIX: &str = "waiting-line/";

/// An own post that its talk does not take yet.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct WaitingLine {
    /// The other person.
    pub(crate) to: AuthorId,
    /// Its talk. `None` after the node has left that for a newer talk with the person, which gets the line.
    pub(crate) talk: Option<TopicId>,
    pub(crate) at: UnixMs,
    /// `None` if it was deleted.
    pub(crate) post: Option<SignedEvent>,
}

impl WaitingLine {
    pub(crate) fn is_in(&self, talk: &Talk) -> bool {
        self.to == talk.person && self.talk.is_none_or(|id| id == talk.topic)
    }

    pub(crate) fn id(&self) -> Option<EventId> {
        self.post.as_ref().map(SignedEvent::id)
    }

    fn key(&self) -> String {
        format!("{PREFIX}{}/{}", self.to, self.at.0)
    }
}

/// The waiting lines of all talks, oldest first.
pub(crate) async fn all_waiting(store: &dyn EntryStore) -> Result<Vec<WaitingLine>, StoreError> {
    let mut lines: Vec<WaitingLine> = read(store, PREFIX).await?;
    lines.sort_by_key(|line| line.at);
    Ok(lines)
}

/// The waiting lines of one talk, oldest first.
pub(crate) async fn waiting_in(
    store: &dyn EntryStore,
    talk: &Talk,
) -> Result<Vec<WaitingLine>, StoreError> {
    let mut lines = all_waiting(store).await?;
    lines.retain(|line| line.is_in(talk));
    Ok(lines)
}

impl Notes {
    /// Notes a line, in place of its earlier version.
    pub(crate) async fn note_waiting(&self, line: &WaitingLine) -> Result<(), StoreError> {
        let _one_at_a_time = self.friends.lock().await;
        self.write(&line.key(), line, None).await
    }

    pub(crate) async fn forget_waiting(&self, line: &WaitingLine) -> Result<(), StoreError> {
        let _one_at_a_time = self.friends.lock().await;
        self.remove(&line.key()).await
    }
}
