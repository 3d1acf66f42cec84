//! An event as a script gets it, whether from a command or from the control socket.

use kukuri_domain::{AuthorId, EventId};
use serde::Serialize;

use super::{NodeEvent, TopicEvent};

/// An event with the fields that a script would otherwise have to work out.
#[derive(Debug, Serialize)]
pub struct ScriptEvent<'a> {
    #[serde(flatten)]
    event: &'a NodeEvent,
    /// The id of a post or a write.
    #[serde(skip_serializing_if = "Option::is_none")]
    id: Option<EventId>,
    /// Whether the user wrote it, and no thief in their name.
    #[serde(skip_serializing_if = "Option::is_none")]
    is_own: Option<bool>,
    /// The text of a post as a person sees it now. A deleted one has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<&'a str>,
}

impl NodeEvent {
    /// This event for a script of the user `me`.
    pub fn for_script(&self, me: AuthorId) -> ScriptEvent<'_> {
        let (id, is_own, text) = match &self.event {
            TopicEvent::Post { post, .. } => (
                Some(post.event.id()),
                Some(post.author.pubkey == me && !post.is_doubtful),
                post.deleted_at.is_none().then(|| post.text()),
            ),
            TopicEvent::Entry { entry } => {
                (Some(entry.revision), Some(entry.author.pubkey == me), None)
            }
            _ => (None, None, None),
        };
        ScriptEvent {
            event: self,
            id,
            is_own,
            text,
        }
    }
}
