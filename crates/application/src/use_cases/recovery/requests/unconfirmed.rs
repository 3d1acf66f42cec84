//! Finds what a member has written into the old topic, and would leave behind by a move.

use std::collections::BTreeSet;

use kukuri_domain::{SignedEvent, TopicId, UnixMs, event::is_post};

use crate::{
    Failure,
    engine::reserved_keys::describes_topic,
    ports::OwnEvents,
    use_cases::{context::Running, delivery::Deliveries},
    views::Reach,
};

/// Size of the newest own events that are checked: some thousand short posts.
const CHECKED_BYTES_MAX: usize = 1 << 20;

impl Running {
    /// The texts of own posts and the keys of own entries that no other member has confirmed, newest first.
    pub(super) async fn list_unconfirmed(&self, topic: TopicId) -> Result<Vec<String>, Failure> {
        let query = OwnEvents {
            written: UnixMs(0)..UnixMs(u64::MAX),
            also: BTreeSet::new(),
            are_small_copies: false,
            bytes_max: CHECKED_BYTES_MAX,
        };
        let mut events = self.stored.store.own_events(topic, query).await?;
        let deliveries = Deliveries::new(&self.stored, Some(self));
        let deliveries = deliveries.of(topic, events.clone()).await?;
        events.retain(|event| {
            deliveries
                .get(&event.id())
                .is_some_and(|it| it.reach == Reach::Waiting)
        });
        Ok(events.iter().filter_map(text_or_key).collect())
    }
}

fn text_or_key(event: &SignedEvent) -> Option<String> {
    match event.entry() {
        Some(entry) => (!describes_topic(&entry.key)).then(|| entry.key.to_string()),
        None => is_post(event.kind()).then(|| event.content().to_owned()),
    }
}
