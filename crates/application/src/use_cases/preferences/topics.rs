//! Stores which topics the user has muted, and which posts of each topic cause a notification.
//!
//! Muting is synced between the user's devices. The notification level is chosen on each device by itself.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{TopicId, topic::Visibility};
use kukuri_protocol::json::record_key;

use super::{Reader, Writer};
use crate::{
    Failure,
    engine::TopicHandle,
    ports::{JoinedTopic, RecordKey},
    views::{Changed, NotifyLevel, TopicPreferences},
};

/// The prefix of the shared entry that mutes a topic. The topic's id follows, since its name may differ between
/// devices.
pub(super) const MUTED: &str = "muted-topic/";

/// The prefix of the local entry with a topic's notification level; the topic's id follows.
///
/// An entry that does not parse, such as a level that only a newer version knows, is dropped, and the topic has its
/// default level.
const NOTIFY: RecordKey<NotifyLevel> = record_key("notify/").expendable();

/// The muted topics and the notification levels that the user has chosen, by topic id.
pub(crate) struct Choices {
    muted: BTreeMap<String, String>,
    levels: BTreeMap<String, NotifyLevel>,
}

impl Choices {
    pub(crate) fn is_muted(&self, topic: TopicId) -> bool {
        let text = self.muted.get(&topic.to_string());
        text.is_some_and(|text| text == "true")
    }

    /// The chosen level of a topic, or its default.
    pub(crate) fn level(&self, topic: TopicId, visibility: Visibility) -> NotifyLevel {
        let chosen = self.levels.get(&topic.to_string()).copied();
        chosen.unwrap_or(NotifyLevel::default_for(visibility))
    }

    /// Which posts of a topic cause a notification now. None do while the topic is muted.
    pub(crate) fn notifying(&self, topic: &JoinedTopic) -> NotifyLevel {
        if self.is_muted(topic.id) {
            NotifyLevel::None
        } else {
            self.level(topic.id, topic.visibility)
        }
    }
}

impl Reader<'_> {
    pub(crate) async fn choices(&self) -> Result<Choices, Failure> {
        Ok(Choices {
            muted: self.current(MUTED).await?,
            levels: self.local().list(NOTIFY).await?,
        })
    }

    /// The preferences of each topic for which the person has ever chosen any, by id.
    pub(crate) async fn topics(&self) -> Result<Vec<TopicPreferences>, Failure> {
        let choices = self.choices().await?;
        let joined = self.book.list_joined().await?.into_iter();
        let joined: BTreeMap<_, _> = joined.map(|topic| (topic.id, topic.visibility)).collect();
        let ids = choices.muted.keys().chain(choices.levels.keys());
        let ids: BTreeSet<TopicId> = ids.filter_map(|id| id.parse().ok()).collect();
        let preferences = ids.into_iter().map(|id| {
            let visibility = joined.get(&id).copied().unwrap_or(Visibility::Public);
            TopicPreferences {
                topic_id: id,
                is_muted: choices.is_muted(id),
                notify: choices.level(id, visibility),
            }
        });
        Ok(preferences.collect())
    }
}

impl Writer {
    pub(crate) async fn set_muted(
        &self,
        shared: Option<&TopicHandle>,
        topic: TopicId,
        is_muted: bool,
    ) -> Result<(), Failure> {
        let key = format!("{MUTED}{topic}");
        self.set(shared, &key, &is_muted.to_string()).await
    }

    pub(crate) async fn set_notify_level(
        &self,
        topic: TopicId,
        level: NotifyLevel,
    ) -> Result<(), Failure> {
        let _one_at_a_time = self.writing.lock().await;
        self.set_local(NOTIFY.join(topic), Some(&level)).await?;
        self.notify(Changed::Preferences);
        Ok(())
    }
}
