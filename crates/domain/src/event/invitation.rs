//! Invites to private topics that travel through a topic which both people share.
//!
//! Owns the form of the event. Everybody in the topic keeps it and passes it on, and only the invited
//! person can read it: the ticket is sealed, and nothing says for whom. Must never name the invited person.

use super::{Draft, EXPIRATION_TAG, TopicTag, expiration};
use crate::time::UnixMs;

/// Kind of these events: regular (NIP-01), and of our own.
pub const INVITATION_KIND: u16 = 9_479;

/// An invite that one member of a topic can open.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Invitation<'a> {
    /// A ticket, sealed for its author and the invited person (NIP-44).
    pub sealed: &'a str,
    /// When it ends.
    pub until: UnixMs,
}

impl Draft {
    /// An invite (kind 9479) for the person who can open `sealed`. It leaves the topic at `until`.
    pub fn invitation<'a>(
        topic: impl Into<TopicTag<'a>>,
        sealed: &str,
        until: UnixMs,
        at: UnixMs,
    ) -> Self {
        let mut draft = Self::new(INVITATION_KIND, topic, sealed, at);
        let end = vec![EXPIRATION_TAG.to_owned(), until.secs().to_string()];
        draft.tags.push(end);
        draft
    }
}

/// `None` if it has no end: such an event would stay in the topic for ever.
pub(super) fn read(event: &nostr::event::Event) -> Option<Invitation<'_>> {
    Some(Invitation {
        sealed: &event.content,
        until: expiration(event)?,
    })
}
