//! What is left of a deleted event after a store has erased it.
//!
//! It has its id, author, time and references, so threads and counts stay. Its signature is all zeros, which no
//! genuine event has. So it can be told apart without a flag, and never verifies.

use std::sync::Arc;

use nostr::event::{Event, Signature, Tags};

use super::{
    CHAT_KIND, EDIT_KIND, EXPIRATION_TAG, INVITATION_KIND, MS_TAG, NOTE_KIND, SMALL_COPY_KIND,
    SignedEvent, has_words,
};

const REACTION_KIND: u16 = 7;

/// The kinds that are erased after their end.
pub const ERASABLE_KINDS: [u16; 6] = [
    NOTE_KIND,
    REACTION_KIND,
    CHAT_KIND,
    EDIT_KIND,
    INVITATION_KIND,
    SMALL_COPY_KIND,
];

/// The tags that hold only times and references. Any other may hold text, or name a file.
const KEPT_TAGS: [&str; 4] = [MS_TAG, EXPIRATION_TAG, "e", "q"];

const NO_SIGNATURE: [u8; 64] = [0; 64];

impl SignedEvent {
    /// The event without its content, its signature, and the tags that may hold text or name files.
    #[must_use]
    pub fn erased(&self) -> Self {
        let event = &self.0;
        let tags = event.tags.iter();
        let kept = tags.filter(|tag| KEPT_TAGS.contains(&tag.as_slice()[0].as_str()));
        let erased = Event::new(
            event.id,
            event.pubkey,
            event.created_at,
            event.kind,
            Tags::from_list(kept.cloned().collect()),
            String::new(),
            Signature::from_byte_array(NO_SIGNATURE),
        );
        Self(Arc::new(erased), self.1)
    }

    /// Whether this stored event was [erased](Self::erased).
    pub fn is_erased(&self) -> bool {
        is_erased(&self.0)
    }

    /// Whether it is a post, an edit or a reaction. These have an end only if their message disappears.
    pub fn is_message_part(&self) -> bool {
        is_message_part(self.kind())
    }
}

/// Whether events of this kind are posts, edits or reactions.
pub fn is_message_part(kind: u16) -> bool {
    has_words(kind) || kind == REACTION_KIND
}

pub(super) fn is_erased(event: &Event) -> bool {
    event.content.is_empty() && *event.sig.as_bytes() == NO_SIGNATURE
}
