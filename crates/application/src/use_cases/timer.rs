//! Disappearing messages (ADR 0101).
//!
//! Any member can set a private topic's *timer* (`requests`). A device that writes a post reads the timer (`views`),
//! and signs the post with the time at which it expires, its *end*. When that time comes, the task in this file tells
//! the subscribers, and `erasing` removes the post from the disk. This file also stores the *notices* of each topic:
//! that the timer has changed, and that own posts expired `unconfirmed`.
//!
//! Must never derive an end from a topic's timer: only the tag that the writer has signed counts.

mod requests;
pub(crate) mod unconfirmed;
mod views;

use std::{collections::BTreeMap, time::Duration};

use kukuri_domain::{EventId, TopicId, UnixMs};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};
use tokio::time::sleep;

use crate::{
    engine::{Engine, Ports},
    ports::{RecordKey, StoreError, TopicBook},
    views::TopicEvent,
};

/// The notices of all topics. A damaged record counts as empty, because it only decides what is shown.
const NOTICES: RecordKey<BTreeMap<TopicId, Notices>> = record_key("timer/notices").expendable();

/// The longest time between two searches for posts that expire. A post may arrive just before that, and the clock may
/// jump.
const LOOK_AHEAD_MS: u64 = 60_000;

/// The state of a topic's notices on this device.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
struct Notices {
    /// The last write to the timer that the user has seen.
    seen_change: Option<EventId>,
    /// The own posts that expired unconfirmed, without those that the user has dismissed.
    expired_unconfirmed: u64,
    /// The latest end among the own posts that were checked for that count.
    counted_until: UnixMs,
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
