//! Whose events a private topic takes.
//!
//! Owns the answer for one event. Must never decide who belongs to the topic: its membership does.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, VerifiedEvent};

use super::Session;

/// What the statements of a private topic say about its writers.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Writers {
    /// Members, and people who were removed: their earlier posts stay.
    pub authors: BTreeSet<AuthorId>,
    /// Whether this device is in.
    pub are_we_in: bool,
}

impl Session {
    pub(super) fn is_private(&self) -> bool {
        self.writers.is_some()
    }

    /// Whether the topic takes events of this author.
    pub(super) fn takes_from(&self, author: AuthorId) -> bool {
        let writers = self.writers.as_ref();
        writers.is_none_or(|writers| writers.authors.contains(&author))
    }

    /// Whether this device may post.
    pub(super) fn may_write(&self) -> bool {
        self.writers
            .as_ref()
            .is_none_or(|writers| writers.are_we_in)
    }

    /// Whether the membership decides about this event.
    pub(super) fn is_of_membership(&self, event: &VerifiedEvent) -> bool {
        self.is_private() && event.is_statement()
    }
}
