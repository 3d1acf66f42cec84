//! Keys under which this node shows itself on the LAN without having joined a topic: the meeting places
//! of invites.
//!
//! Owns how long each is shown. Must never fill the record, which also has the tags of the joined topics.

use std::sync::Arc;

use kukuri_domain::TopicKeys;
use tokio::sync::watch;

/// Adverts in one record, of its 20 tags. The newest win.
const SHOWN_MAX: usize = 8;

/// The current adverts, oldest first. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub(super) struct Adverts(watch::Sender<Vec<Arc<TopicKeys>>>);

/// One advert. Dropping it ends it.
#[derive(Debug)]
pub(super) struct Advert {
    adverts: Adverts,
    keys: Arc<TopicKeys>,
}

impl Adverts {
    pub(super) fn add(&self, keys: Arc<TopicKeys>) -> Advert {
        self.0.send_modify(|all| all.push(keys.clone()));
        Advert {
            adverts: self.clone(),
            keys,
        }
    }

    /// The adverts that fit into the record, newest first.
    pub(super) fn shown(&self) -> Vec<Arc<TopicKeys>> {
        let all = self.0.borrow();
        all.iter().rev().take(SHOWN_MAX).cloned().collect()
    }

    /// Changes whenever an advert begins or ends.
    pub(super) fn changes(&self) -> watch::Receiver<Vec<Arc<TopicKeys>>> {
        self.0.subscribe()
    }
}

impl Drop for Advert {
    fn drop(&mut self) {
        self.adverts.0.send_modify(|all| {
            if let Some(at) = all.iter().position(|keys| *keys == self.keys) {
                all.remove(at);
            }
        });
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::topic::GroupId;

    use super::*;

    #[test]
    fn the_newest_adverts_are_shown_until_they_are_dropped() {
        let keys = |n: u8| Arc::new(TopicKeys::of_invite(GroupId([1; 32]), &[n; 32]));
        let adverts = Adverts::default();
        let mut held: Vec<Advert> = (0..9).map(|n| adverts.add(keys(n))).collect();
        assert_eq!(adverts.shown(), Vec::from_iter((1..9).rev().map(keys)));

        // A task that restarts adds its advert before the old one is dropped.
        let _again = adverts.add(keys(8));
        let changes = adverts.changes();
        held.truncate(1);
        assert!(changes.has_changed().expect("the sender lives"));
        assert_eq!(adverts.shown(), [keys(8), keys(0)]);
    }
}
