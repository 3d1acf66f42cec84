//! The fake store's quotes.

use kukuri_domain::{AuthorId, EventId, SignedEvent, UnixMs};

use super::{State, Topic};
use crate::{PostState, ReplySummary, StoredPost, StoredQuote};

impl State {
    /// Returns the post that a post of this topic quotes.
    pub(super) fn quote(
        &self,
        t: &Topic,
        event: &SignedEvent,
        received_at: UnixMs,
        reader: AuthorId,
    ) -> Option<StoredQuote> {
        let id = event.quote()?.id;
        let (found, from) = match t.post(&id) {
            Some(row) => (Some(self.seen_alone(t, row, reader)), None),
            None => match event.brought() {
                Some((event, topic)) => {
                    let event = event.into_signed();
                    let there = self.topics.values().find_map(|t| Some((t, t.post(&id)?)));
                    let found = match there {
                        Some((t, row)) => self.seen_alone(t, row, reader),
                        None => self.bare(event, received_at),
                    };
                    (Some(found), Some(topic))
                }
                None => (None, None),
            },
        };
        let author = found.as_ref().map(|post| post.event.author());
        let is_muted = author.is_some_and(|author| self.muted.contains(&author));
        Some(StoredQuote {
            id,
            from,
            post: found.filter(|_| !is_muted).map(Box::new),
            is_muted,
        })
    }

    fn bare(&self, event: SignedEvent, received_at: UnixMs) -> StoredPost {
        let id: EventId = event.id();
        let author: AuthorId = event.author();
        let deletions = self.topics.values();
        let deletions = deletions.filter_map(|t| t.deleted_at(id, author));
        StoredPost {
            name: self.name(author),
            event,
            received_at,
            state: PostState::default(),
            answers: ReplySummary::default(),
            reactions: Vec::new(),
            deleted_at: deletions.min(),
            edited: None,
            bookmarked_at: None,
            quote: None,
        }
    }
}
