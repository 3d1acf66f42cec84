//! Counts the user's disappearing messages that expired before every member had confirmed them.
//!
//! The topic's view shows the count, so that the user knows that somebody may have missed them. A member confirms a
//! post with a *receipt*. Erasing a post also erases its receipts, so `erase_ended` calls this first.
//!
//! No post may be counted twice. The checked posts are remembered by id and not by time, because a post that was
//! written while the clock was behind may expire long before those that were checked already.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use kukuri_domain::{TopicId, UnixMs};
use tokio::{
    sync::Notify,
    time::{Instant, timeout_at},
};

use super::{NOTICES, update_notices};
use crate::{
    Failure,
    engine::{Engine, Ports, members},
    ports::ExpiringPost,
    use_cases::{mailbox::Mailboxes, messages::receipt_queries::has_confirmed},
    views::{Changed, NodeEvent, TopicEvent},
};

/// The longest wait for receipts that may lie in a mailbox, the Nostr relays that store messages for offline members.
/// Erasing waits for the count, so a relay that is down must not hold it up for long.
const MAILBOX_PATIENCE: Duration = Duration::from_secs(30);

pub(crate) struct UnconfirmedCounter {
    pub(crate) engine: Engine,
    pub(crate) ports: Ports,
    pub(crate) mailboxes: Option<Mailboxes>,
}

impl UnconfirmedCounter {
    /// Adds the posts that have expired by `now` to the counts of their topics.
    pub(crate) async fn count_until(&self, now: UnixMs) -> Result<(), Failure> {
        let deadline = Instant::now() + MAILBOX_PATIENCE;
        let store = &self.ports.store;
        let mut all = self.ports.book.record(NOTICES).await?.unwrap_or_default();
        let mut expired = BTreeMap::from_iter(all.keys().map(|topic| (*topic, Vec::new())));
        for post in store.expiring_posts(UnixMs(0), now).await? {
            if !post.is_deleted {
                expired.entry(post.topic).or_default().push(post);
            }
        }
        for (topic, mut posts) in expired {
            let old = all.remove(&topic).unwrap_or_default();
            // A post stays among the checked ones until it is erased, even if the clock goes back to before its expiry.
            // Otherwise it would be counted again.
            let ids = posts.iter().map(|post| &post.id).chain(&old.counted);
            let own = store.written_here(topic, ids.copied().collect()).await?;
            // Skip the topic if its record is up to date. `counted_until` is not 0 only in a record of release 0.4.0.
            if own == old.counted && old.counted_until == UnixMs(0) {
                continue;
            }
            posts.retain(|it| it.expires_at > old.counted_until && !old.counted.contains(&it.id));
            let mut count = self.count_among(topic, &posts).await?;
            if count > 0 && self.ports.book.joined_topic(topic).await?.is_some() {
                // The mailbox may hold further receipts. If it cannot be read in time, count with those that are here.
                let _ = timeout_at(deadline, self.read_mailbox(topic)).await;
                count = self.count_among(topic, &posts).await?;
            }
            update_notices(self.ports.book.as_ref(), topic, |notices| {
                notices.expired_unconfirmed += count;
                notices.counted = own;
                notices.counted_until = UnixMs(0);
            })
            .await?;
            if count > 0 {
                self.engine.broadcast(NodeEvent::changed(Changed::Names));
            }
        }
        Ok(())
    }

    /// Counts those of these posts that this device wrote, and that lack a member's receipt.
    async fn count_among(&self, topic: TopicId, posts: &[ExpiringPost]) -> Result<u64, Failure> {
        let ids = posts.iter().map(|post| post.id).collect();
        // The store returns receipts only for the events that were written on this device.
        let own = self.ports.store.receipts(topic, ids, u32::MAX).await?;
        let roster = self.engine.roster(topic).await?.unwrap_or_default();
        let mut others = members::members(&roster).members;
        others.retain(|member| member.author.pubkey != self.ports.identity.author());
        let unconfirmed = own
            .values()
            .filter(|receipts| !others.iter().all(|member| has_confirmed(member, receipts)));
        Ok(unconfirmed.count() as u64)
    }

    /// Waits until the topic runs and its mailbox has been read.
    async fn read_mailbox(&self, topic: TopicId) {
        let Some(mailboxes) = &self.mailboxes else {
            return;
        };
        let joined = Arc::new(Notify::new());
        self.engine
            .notify_on(|_, event| *event == TopicEvent::TopicJoined, &joined);
        while self.engine.topic(&topic).is_none() {
            joined.notified().await;
        }
        mailboxes.flush(Some(topic), MAILBOX_PATIENCE).await;
    }
}
