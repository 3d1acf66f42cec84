//! Stores an *approval*: a message in which the founder of a moderated public topic says that they approved the user.
//!
//! The label that approves somebody is stored in a second topic. Only people who follow that founder's moderation
//! join it. Somebody who joined the public topic by its name alone never sees it. So the founder also sends that
//! person the topic's link, encrypted like an invite. Front ends show it as an offer to follow the founder. It must
//! never be followed automatically, because anybody can send such a link.

use kukuri_domain::{
    AuthorId, SignedEvent, TopicId, TopicKeys, UnixMs,
    limits::INVITATION_MS,
    topic::{TopicLink, Visibility},
};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};

use crate::{
    engine::local::{LocalEntries, LocalReader},
    ports::{EntryStore, RecordKey, StoreError},
};

/// The prefix of the entries' keys, followed by `topic/founder`. A damaged entry is ignored, because it is only an
/// offer, and opening the founder's link makes the same offer.
const APPROVAL: RecordKey<Approval> = record_key("welcome/").expendable();

/// The most founders whose approval is stored for one topic. Anybody can make new keys, so the number needs a limit.
const FOUNDERS_MAX: usize = 10;

/// A founder's message that they have approved the user.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(crate) struct Approval {
    pub(crate) topic: TopicId,
    pub(crate) founder: AuthorId,
    /// When it came, by the clock of this node.
    pub(crate) at: UnixMs,
}

/// The approvals of all topics, without those that have expired.
pub(crate) async fn all_approvals(store: &dyn EntryStore) -> Result<Vec<Approval>, StoreError> {
    LocalReader::new(store).list_values(APPROVAL).await
}

impl LocalEntries {
    /// Stores an approval if `event` is encrypted for the user and holds a link to this topic that names the event's
    /// author as the founder. Returns whether it is new.
    pub(super) async fn take_approval(
        &self,
        event: &SignedEvent,
        topic: &TopicKeys,
    ) -> Result<bool, StoreError> {
        if topic.visibility != Visibility::Public {
            return Ok(false);
        }
        let _one_at_a_time = self.writing.lock().await;
        let at = self.clock.now().unix;
        let Some((text, until)) = self.unseal(event, INVITATION_MS, at).await else {
            return Ok(false);
        };
        let founder = event.author();
        let is_own_link = |link: TopicLink| link.id() == topic.id && link.founder == Some(founder);
        if !text.parse().is_ok_and(is_own_link) {
            return Ok(false);
        }
        let topic = topic.id;
        let prefix = APPROVAL.join(format!("{topic}/"));
        let known = self.reader().list_values(prefix).await?;
        if known.len() >= FOUNDERS_MAX || known.iter().any(|one| one.founder == founder) {
            return Ok(false);
        }
        let approval = Approval { topic, founder, at };
        let key = APPROVAL.join(format!("{topic}/{founder}"));
        self.set(key, Some(&approval), Some(until)).await?;
        Ok(true)
    }
}
