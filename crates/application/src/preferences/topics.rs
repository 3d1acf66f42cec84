//! Which topics are muted, and which of their posts notify.

use std::collections::BTreeSet;

use kukuri_domain::TopicId;

use super::{PENDING, Reader, Writer};
use crate::{
    Failure,
    devices::json,
    engine::TopicHandle,
    invitations::NOTES,
    views::{Changed, NotifyLevel, TopicPreferences},
};

/// The prefix of a shared entry, before the topic's id: two devices may call a topic by different names.
pub(super) const MUTED: &str = "muted-topic/";

/// The prefix of a note, before the topic's id.
const NOTIFY: &str = "notify/";

impl Reader<'_> {
    /// The preferences of each topic for which the person has ever chosen any, by id.
    pub(crate) async fn topics(&self) -> Result<Vec<TopicPreferences>, Failure> {
        let mut muted = self.texts(self.shared, MUTED).await?;
        let pending = format!("{PENDING}{MUTED}");
        muted.extend(self.texts(Some(NOTES), &pending).await?);
        let levels = self.texts(Some(NOTES), NOTIFY).await?;
        let ids: BTreeSet<&String> = muted.keys().chain(levels.keys()).collect();
        let preferences = ids.into_iter().filter_map(|id| {
            // A later version may know more levels.
            let level = levels
                .get(id)
                .and_then(|text| serde_json::from_str(text).ok());
            Some(TopicPreferences {
                topic_id: id.parse().ok()?,
                is_muted: muted.get(id).is_some_and(|text| text == "true"),
                notify: level.unwrap_or_default(),
            })
        });
        Ok(preferences.collect())
    }

    /// Which posts of a topic notify: none while it is muted.
    pub(crate) async fn notify_level(&self, topic: TopicId) -> Result<NotifyLevel, Failure> {
        let mut all = self.topics().await?.into_iter();
        Ok(match all.find(|chosen| chosen.topic_id == topic) {
            Some(chosen) if chosen.is_muted => NotifyLevel::None,
            Some(chosen) => chosen.notify,
            None => NotifyLevel::default(),
        })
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
        let key = format!("{NOTIFY}{topic}");
        self.keep(&key, Some(&json(&level)?)).await?;
        self.notify(Changed::Preferences);
        Ok(())
    }
}
