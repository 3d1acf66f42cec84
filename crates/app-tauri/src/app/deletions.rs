//! Deletions that the user can still undo. The page carries them out after a few seconds; if the
//! program ends first, this module does, before the node stops.

use std::{
    collections::BTreeSet,
    sync::{Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use kukuri_application::views::TopicEvent;
use kukuri_domain::{EventId, TopicRef};
use kukuri_node::{Client, Failure};

/// Longest that the program waits at its end for members to confirm the deletions.
const CONFIRMATION_MAX: Duration = Duration::from_secs(3);

/// The posts to delete when the program ends.
#[derive(Debug, Default)]
pub struct PendingDeletions(Mutex<Vec<(TopicRef, EventId)>>);

impl PendingDeletions {
    /// Adds a post, or removes it because it was deleted or the user undid that.
    pub fn set(&self, topic: TopicRef, id: EventId, is_pending: bool) {
        let mut posts = self.lock();
        posts.retain(|(_, other)| *other != id);
        if is_pending {
            posts.push((topic, id));
        }
    }

    /// Deletes the posts, and waits a moment until a connected member holds each deletion.
    ///
    /// # Errors
    /// When the node does not answer. The next start then deletes the posts.
    pub(super) async fn flush(&self, client: &Client) -> Result<(), Failure> {
        let posts = std::mem::take(&mut *self.lock());
        if posts.is_empty() {
            return Ok(());
        }
        let mut events = client.subscribe_all().await?;
        let mut unconfirmed = BTreeSet::new();
        for (topic, id) in posts {
            match client.delete(&topic, id).await {
                Ok(sent) if sent.state.held_by == 0 && has_peers(client, &topic).await => {
                    unconfirmed.insert(sent.id);
                }
                Ok(_) => {}
                Err(failure) => {
                    tracing::warn!(error = failure.in_one_line(), "failed to delete a post");
                }
            }
        }
        let confirmed = async {
            while !unconfirmed.is_empty()
                && let Some(next) = events.next().await
            {
                if let TopicEvent::PostState { id, state } = next.event
                    && state.held_by > 0
                {
                    unconfirmed.remove(&id);
                }
            }
        };
        // The deletions are stored either way, and members get them at the next sync.
        let _ = tokio::time::timeout(CONFIRMATION_MAX, confirmed).await;
        Ok(())
    }

    fn lock(&self) -> MutexGuard<'_, Vec<(TopicRef, EventId)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

async fn has_peers(client: &Client, topic: &TopicRef) -> bool {
    let peers = client.peers_of(Some(topic.clone())).await;
    peers.is_ok_and(|peers| !peers.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::tests::app;

    #[tokio::test(flavor = "multi_thread")]
    async fn closing_deletes_the_pending_posts_and_not_the_undone_ones() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let topic: TopicRef = "lobby".parse().expect("a name");
        let first = app(&folder, &[]);
        first.open().await.expect("it opens");
        let client = first.client().await.expect("it is open");
        client.join(&topic).await.expect("joined");
        let mut ids = Vec::new();
        for text in ["deleted", "undone"] {
            let id = client.post(&topic, text).await.expect("posted").event.id();
            first.deletions.set(topic.clone(), id, true);
            ids.push(id);
        }
        first.deletions.set(topic.clone(), ids[1], false);
        first.close().await;

        let again = app(&folder, &[]);
        again.open().await.expect("it opens");
        let client = again.client().await.expect("it is open");
        for (id, is_deleted) in ids.into_iter().zip([true, false]) {
            let posts = client.posts(&topic, vec![id]).await.expect("posts");
            assert_eq!(posts[0].deleted_at.is_some(), is_deleted);
        }
        again.close().await;
    }
}
