//! Keeps the deletions of posts that the user can still undo.
//!
//! The page waits a few seconds before it deletes a post, and registers the post here meanwhile. If the program ends
//! first, it calls `flush`, which deletes the posts before the node stops.

use std::{collections::BTreeSet, sync::Mutex, time::Duration};

use kukuri_domain::{EventId, TopicRef};

use crate::{Failure, client::Client, engine::lock, views::TopicEvent};

/// How long the program waits at most, before it exits, for members to confirm the deletions.
const CONFIRMATION_MAX: Duration = Duration::from_secs(3);

/// The posts to delete when the program ends.
#[derive(Debug, Default)]
pub struct PendingDeletions(Mutex<Vec<(TopicRef, EventId)>>);

impl PendingDeletions {
    /// Adds a post, or removes it because it was deleted or the user undid that.
    pub fn set(&self, topic: TopicRef, id: EventId, is_pending: bool) {
        let mut posts = lock(&self.0);
        posts.retain(|(_, other)| *other != id);
        if is_pending {
            posts.push((topic, id));
        }
    }

    /// Deletes the posts, and waits a moment until a connected member holds each deletion.
    ///
    /// # Errors
    /// When the node does not answer. The next start then deletes the posts.
    pub async fn flush(&self, client: &Client) -> Result<(), Failure> {
        let posts = std::mem::take(&mut *lock(&self.0));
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
}

async fn has_peers(client: &Client, topic: &TopicRef) -> bool {
    let peers = client.peers_of(Some(topic.clone())).await;
    peers.is_ok_and(|peers| !peers.is_empty())
}

#[cfg(test)]
mod tests {
    use tokio::time::Instant;

    use super::*;
    use crate::testing::{eventually, network::Hub, pairing::FakeLink, profile::FakeProfile};

    async fn is_deleted(client: &Client, topic: &TopicRef, id: EventId) -> Option<bool> {
        let posts = client.posts(topic, vec![id]).await.expect("readable");
        posts.first().map(|post| post.deleted_at.is_some())
    }

    #[tokio::test(start_paused = true)]
    async fn a_flush_deletes_what_was_not_undone_and_waits_for_nobody() {
        let profile = FakeProfile::default();
        let node = profile.start(&Hub::new(), &FakeLink::default()).await;
        let client = &node.client;
        let pending = PendingDeletions::default();
        let topic: TopicRef = "lobby".parse().expect("a name");
        client.join(&topic).await.expect("joined");
        // One deletion that fails does not stop the others.
        pending.set(topic.clone(), EventId([7; 32]), true);
        let mut ids = Vec::new();
        for text in ["deleted", "undone"] {
            let id = client.post(&topic, text).await.expect("posted").event.id();
            pending.set(topic.clone(), id, true);
            ids.push(id);
        }
        pending.set(topic.clone(), ids[1], false);

        let began = Instant::now();
        pending.flush(client).await.expect("flushed");
        assert!(began.elapsed() < CONFIRMATION_MAX);
        assert_eq!(is_deleted(client, &topic, ids[0]).await, Some(true));
        assert_eq!(is_deleted(client, &topic, ids[1]).await, Some(false));
    }

    #[tokio::test(start_paused = true)]
    async fn a_flush_returns_when_a_connected_member_has_the_deletion() {
        let hub = Hub::new();
        let link = FakeLink::default();
        let mika = FakeProfile::default().start(&hub, &link).await;
        let ken = FakeProfile::default().start(&hub, &link).await;
        let author = &mika.client;
        let member = &ken.client;
        let topic: TopicRef = "family".parse().expect("a name");
        let founded = author.create_private("family".parse().expect("a name"));
        founded.await.expect("founded");
        let invite = author.invite(&topic, true, None).await.expect("an invite");
        member.accept(&invite.ticket).await.expect("accepted");
        let post = author.post(&topic, "oops").await.expect("posted");
        let id = post.event.id();
        let has_post = async || is_deleted(member, &topic, id).await;
        eventually("Ken has the post", has_post).await;

        hub.set_message_delay(Duration::from_millis(200));
        let pending = PendingDeletions::default();
        pending.set(topic.clone(), id, true);
        pending.flush(author).await.expect("flushed");
        assert_eq!(is_deleted(member, &topic, id).await, Some(true));
    }
}
