//! Makes the messages of a private topic disappear after a set time (ADR 0101).
//!
//! Any member can set a private topic's *timer*, the lifetime of its new messages (`requests`). A device that writes a
//! post reads the timer (`views`), and puts the time of expiry into the signed post. When that time comes, the task in
//! this file tells the subscribers, and `erase_ended` removes the post from the disk.
//!
//! This file also stores the state of the two *notices* that a topic shows to the user. One says that the timer has
//! changed. The other counts the user's posts that expired before every member had confirmed them
//! (`expired_unconfirmed`).
//!
//! A stored post's expiry must never be derived from the topic's timer. Only the time that its author has signed
//! counts.

pub(crate) mod expired_unconfirmed;
mod requests;
mod views;

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use kukuri_domain::{EventId, TopicId, UnixMs};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};
use tokio::time::sleep;

use crate::{
    engine::{Engine, Ports},
    ports::{RecordKey, StoreError, TopicBook},
    views::TopicEvent,
};

/// The notices of all topics. A damaged record counts as empty: the user then misses a notice, or is asked about the
/// clock again.
const NOTICES: RecordKey<BTreeMap<TopicId, Notices>> = record_key("timer/notices").expendable();

/// The longest time between two queries for posts that expire. The task cannot simply sleep until the next known
/// expiry: a post that expires sooner may arrive meanwhile, and the system clock may jump.
const LOOK_AHEAD_MS: u64 = 60_000;

/// The state of a topic's notices on this device.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
struct Notices {
    /// The last write to the timer that the user has seen.
    seen_change: Option<EventId>,
    /// How many of the user's posts expired unconfirmed, minus those whose notice the user has dismissed.
    expired_unconfirmed: u64,
    /// The expired own posts that were checked for that count, and are not erased yet.
    #[serde(default)]
    counted: BTreeSet<EventId>,
    /// Release 0.4.0 had no `counted`, and stored here the latest expiry among the checked posts. The next count skips
    /// the posts up to that time, and then sets this to 0.
    counted_until: UnixMs,
    /// When the user said that this device's clock is right, although the clocks of others say that it is behind.
    #[serde(default)]
    clock_trusted_at: Option<UnixMs>,
}

/// Tells the subscribers of a topic whenever one of its posts expires. Runs until the future is dropped.
pub(crate) async fn announce_ends(engine: Engine, ports: Ports) {
    let mut announced_until = ports.clock.now().unix;
    loop {
        let now = ports.clock.now().unix;
        let mut next = UnixMs(now.0.saturating_add(LOOK_AHEAD_MS));
        match ports
            .store
            .expiring_posts(announced_until.min(now), next)
            .await
        {
            Ok(posts) => {
                for post in posts {
                    if post.expires_at > now {
                        next = next.min(post.expires_at);
                    } else if let Some(topic) = engine.topic(&post.topic) {
                        topic.announce(TopicEvent::PostChanged { id: post.id });
                    }
                }
                announced_until = now;
            }
            Err(error) => tracing::debug!(%error, "failed to read which posts expire"),
        }
        sleep(Duration::from_millis(next.0 - now.0)).await;
    }
}

async fn update_notices(
    book: &dyn TopicBook,
    topic: TopicId,
    change: impl FnOnce(&mut Notices),
) -> Result<(), StoreError> {
    book.update_record(NOTICES, |all| change(all.entry(topic).or_default()))
        .await
}
