//! What a node keeps in memory, so that a write need not read the database.
//!
//! The *topic book* is the port that stores the joined topics and their membership logs. It has a
//! [revision](TopicBook::revision), a number that changes with every commit that could outdate these values. Each value
//! is stamped with the revision from *before* it was read or committed, and is used only while the book still has that
//! revision. So nobody has to remember to clear the cache. It must never hold a value that can change while the
//! revision stays the same.

use std::{
    collections::{BTreeSet, HashMap},
    sync::{Arc, Mutex},
};

use kukuri_domain::{EventId, Hlc, SignedEvent, VerifiedEvent, timer::Timer};

use crate::{
    engine::{lock, rights::Rights},
    ports::TopicBook,
};

/// How long the user's own writes stay in `OwnWrites` at most. Members fetch a burst of writes within seconds.
pub(super) const OWN_WRITES_KEPT_MS: u64 = 10_000;

/// `OwnWrites` takes no further writes once it holds this many bytes, which is about 10,000 short ones.
const OWN_WRITES_BYTES_MAX: usize = 4 << 20;

/// The cached result of one read, with the book's revision from before that read.
#[derive(Default)]
pub(crate) struct Cached<T>(Mutex<Option<(u64, T)>>);

impl<T: Clone> Cached<T> {
    /// Returns the cached value, or calls `read` if the book has changed since.
    pub(crate) async fn get<E, F>(
        &self,
        book: &dyn TopicBook,
        read: impl FnOnce() -> F,
    ) -> Result<T, E>
    where
        F: Future<Output = Result<T, E>>,
    {
        let revision = book.revision();
        let cached = lock(&self.0).clone();
        if let Some((_, value)) = cached.filter(|(stamp, _)| Some(*stamp) == revision) {
            return Ok(value);
        }
        let value = read().await?;
        *lock(&self.0) = revision.map(|revision| (revision, value.clone()));
        Ok(value)
    }

    /// Changes the cached value, if there is one.
    pub(super) fn update(&self, change: impl FnOnce(&mut T)) {
        if let Some((_, value)) = &mut *lock(&self.0) {
            change(value);
        }
    }
}

/// The cached values of one topic, which its actor and its handles share.
#[derive(Default)]
pub(crate) struct TopicCache {
    /// The time after which new posts disappear, if the topic has such a timer.
    pub(crate) timer: Cached<Option<Timer>>,
    /// Whether anybody claims that the topic was replaced by a new one after its owner key was stolen.
    pub(crate) has_claims: Cached<bool>,
    /// The greatest logical timestamp among the key-value writes that the subscribers have been told of, or that were
    /// stored before this was read. A write with a greater one is the new value of its key, so the database need not be
    /// asked which write has won.
    pub(super) shown_clock: Cached<Hlc>,
    /// Whose key-value writes may stand in a private topic.
    pub(super) rights: Cached<Arc<Rights>>,
}

/// This device's latest committed key-value writes.
///
/// After a burst of writes in a private topic, every member fetches them by id. Those requests are answered from here
/// instead of from the database.
#[derive(Default)]
pub(super) struct OwnWrites {
    revision: Option<u64>,
    events: HashMap<EventId, SignedEvent>,
    bytes: usize,
}

impl OwnWrites {
    pub(super) fn is_empty(&self) -> bool {
        self.events.is_empty()
    }

    /// Keeps the writes of a commit that began at `revision`, and drops those of any other revision.
    pub(super) fn add(&mut self, revision: Option<u64>, writes: Vec<VerifiedEvent>) {
        if revision != self.revision {
            *self = Self::default();
            self.revision = revision;
        }
        for write in writes.into_iter().map(VerifiedEvent::into_signed) {
            if self.bytes < OWN_WRITES_BYTES_MAX {
                self.bytes += write.encoded_len();
                self.events.insert(write.id(), write);
            }
        }
    }

    /// The events with these ids, if all of them are cached. The caller need not limit their size, because the network
    /// truncates an answer that is too long.
    pub(super) fn get(&self, book: &dyn TopicBook, ids: &[EventId]) -> Option<Vec<SignedEvent>> {
        if book.revision()? != self.revision? {
            return None;
        }
        let ids = BTreeSet::from_iter(ids).into_iter();
        ids.map(|id| self.events.get(id).cloned()).collect()
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::TopicId;

    use super::*;
    use crate::testing::{book::MemoryBook, contract::events};

    #[tokio::test]
    async fn own_writes_are_not_served_after_the_book_has_changed() {
        let book = MemoryBook::default();
        let writes = events(2);
        let ids = [writes[0].id(), writes[1].id()];
        let mut kept = OwnWrites::default();
        kept.add(book.revision(), writes[..1].to_vec());
        let first = writes[0].clone().into_signed();
        assert_eq!(kept.get(&book, &ids[..1]), Some(vec![first]));
        assert_eq!(kept.get(&book, &ids), None, "the store has the second");

        book.erase(TopicId([1; 32])).await.expect("erased");
        assert_eq!(kept.get(&book, &ids[..1]), None);
        kept.add(book.revision(), writes[1..].to_vec());
        assert_eq!(kept.get(&book, &ids[..1]), None);
    }

    #[tokio::test]
    async fn a_value_is_read_again_if_the_book_changed_while_it_was_read() {
        let book = MemoryBook::default();
        let cached = Cached::default();
        let racing = || async { book.erase(TopicId([1; 32])).await.map(|()| "old") };
        assert_eq!(cached.get(&book, racing).await.expect("read"), "old");
        let read = |value| cached.get(&book, move || async move { Ok::<_, ()>(value) });
        assert_eq!(read("new").await, Ok("new"));
        assert_eq!(read("not read").await, Ok("new"));
    }
}
