//! What this node shows on the LAN beside its joined topics: the rendezvous points of invites, and calls.
//!
//! Owns how long each is shown. Must never fill the record, which also has the tags of the joined topics.

use tokio::sync::watch;

/// Adverts in one record, of its 20 tags. The newest win.
const SHOWN_MAX: usize = 8;

/// The current adverts, oldest first. Cheap to clone.
#[derive(Debug, Clone)]
pub(super) struct Adverts<T>(watch::Sender<Vec<T>>);

/// One advert. Dropping it ends it.
#[derive(Debug)]
pub(super) struct Advert<T: PartialEq> {
    adverts: Adverts<T>,
    shown: T,
}

impl<T: Clone + PartialEq> Adverts<T> {
    pub(super) fn new() -> Self {
        Self(watch::Sender::default())
    }

    pub(super) fn add(&self, shown: T) -> Advert<T> {
        self.0.send_modify(|all| all.push(shown.clone()));
        Advert {
            adverts: self.clone(),
            shown,
        }
    }

    /// All of them, oldest first.
    pub(super) fn all(&self) -> Vec<T> {
        self.0.borrow().clone()
    }

    /// The adverts that fit into the record, newest first.
    pub(super) fn shown(&self) -> Vec<T> {
        let all = self.0.borrow();
        all.iter().rev().take(SHOWN_MAX).cloned().collect()
    }

    /// Changes whenever an advert begins or ends.
    pub(super) fn changes(&self) -> watch::Receiver<Vec<T>> {
        self.0.subscribe()
    }
}

impl<T: PartialEq> Drop for Advert<T> {
    fn drop(&mut self) {
        self.adverts.0.send_modify(|all| {
            if let Some(at) = all.iter().position(|one| *one == self.shown) {
                all.remove(at);
            }
        });
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use kukuri_domain::{TopicKeys, topic::GroupId};

    use super::*;

    #[test]
    fn the_newest_adverts_are_shown_until_they_are_dropped() {
        let keys = |n: u8| Arc::new(TopicKeys::of_invite(GroupId([1; 32]), &[n; 32]));
        let adverts = Adverts::new();
        let mut held: Vec<_> = (0..9).map(|n| adverts.add(keys(n))).collect();
        assert_eq!(adverts.shown(), Vec::from_iter((1..9).rev().map(keys)));

        // A task that restarts adds its advert before the old one is dropped.
        let _again = adverts.add(keys(8));
        let changes = adverts.changes();
        held.truncate(1);
        assert!(changes.has_changed().expect("the sender lives"));
        assert_eq!(adverts.shown(), [keys(8), keys(0)]);
    }
}
