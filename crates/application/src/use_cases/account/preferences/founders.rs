//! Syncs between a person's devices which founder, and so whose moderation, they follow in each public topic.
//!
//! The choice is stored in the `TopicBook`, and can be changed while no node runs. A copy goes into a *shared entry* of
//! the private topic through which the devices sync. When the two differ, either side may have changed. So a local
//! entry keeps the value of the last sync, and comparing with it shows which side did. If both did, this device wins.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, TopicId, topic::Visibility};

use super::{Writer, text_key, write};
use crate::{
    Failure,
    engine::TopicHandle,
    ports::{JoinedTopic, RecordKey, circles::Founders},
    views::TopicEvent,
};

/// The prefix of the shared entry; the public topic's id follows.
const PREFIX: &str = "founder/";

/// The shared entry's value at the last sync.
///
/// A damaged record may be dropped. The founder whom this device follows then counts as a new choice and is published,
/// and the user can change it again.
const LAST_SYNCED: RecordKey<String> = text_key(PREFIX).expendable();

/// The value of the entry if the user follows no founder. Otherwise the value is the founder's public key.
const NONE: &str = "none";

impl Writer {
    /// Follows this founder on this device, or with `None` nobody. The next sync tells the other devices.
    pub(crate) async fn set_founder(
        &self,
        topic: &JoinedTopic,
        founder: Option<AuthorId>,
    ) -> Result<(), Failure> {
        let _one_at_a_time = self.writing.lock().await;
        self.follow(topic, founder).await
    }

    /// Applies the choices of other devices, and publishes those of this one.
    pub(crate) async fn merge_founders(&self, shared: &TopicHandle) -> Result<(), Failure> {
        let _one_at_a_time = self.writing.lock().await;
        let reader = self.reader().await?;
        let theirs = reader.texts(Some(shared.keys().id), PREFIX).await?;
        let ours = Founders::all(self.ports.book.as_ref()).await?;
        let ids = theirs.keys().filter_map(|id| id.parse::<TopicId>().ok());
        let ids: BTreeSet<TopicId> = ids.chain(ours.keys().copied()).collect();
        for id in ids {
            // Skip a topic that this device has not joined. Its choice is applied by a sync after the join.
            let joined = self.ports.book.joined_topic(id).await?;
            let Some(topic) = joined.filter(|it| it.visibility == Visibility::Public) else {
                continue;
            };
            let key = format!("{PREFIX}{id}");
            let last = reader.local().get(LAST_SYNCED.join(id)).await?;
            let chosen = ours.get(&id).and_then(|founders| founders.chosen);
            let mut own = chosen.map_or(NONE.to_owned(), |founder| founder.to_string());
            let is_unchanged = last.as_deref().unwrap_or(NONE) == own;
            match theirs.get(&id.to_string()) {
                // The devices agree.
                Some(text) if *text == own => {}
                // Only another device has changed the choice, so adopt it.
                Some(text) if is_unchanged => {
                    let founder = text.parse::<AuthorId>().ok();
                    // Ignore a value that does not parse. A newer version may have written it in another format.
                    if founder.is_some() || text == NONE {
                        self.follow(&topic, founder).await?;
                        own.clone_from(text);
                    }
                }
                // This device has changed the choice, or none was shared yet, so publish ours.
                _ => {
                    let writes = vec![write(&key, Some(own.clone()))?];
                    shared.write_entries(writes).await?;
                }
            }
            if last.as_ref() != Some(&own) {
                self.set_local(LAST_SYNCED.join(id), Some(&own)).await?;
            }
        }
        Ok(())
    }

    async fn follow(&self, topic: &JoinedTopic, founder: Option<AuthorId>) -> Result<(), Failure> {
        self.engine.set_founder(&topic.name, founder).await?;
        if let Some(topic) = self.engine.topic(&topic.id) {
            topic.announce(TopicEvent::Community);
        }
        Ok(())
    }
}
