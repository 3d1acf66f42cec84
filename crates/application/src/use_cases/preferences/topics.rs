//! Stores which topics the user has muted or marked as unread, and which posts of each topic cause a notification.
//!
//! Mutes and marks are synced between the user's devices. The notification level is chosen on each device by itself.
//!
//! Nothing is written when a timed mute ends. Each reader compares it with its own clock, so the mute also ends while
//! no node runs (ADR 0111).

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{TopicId, UnixMs, topic::Visibility};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};

use super::{Reader, Writer, json};
use crate::{
    Failure,
    catalogue::problems::PostProblem,
    engine::TopicHandle,
    ports::{JoinedTopic, RecordKey},
    views::{Changed, NotifyLevel, TopicPreferences},
};

/// The prefix of the shared entry that mutes a topic. The topic's id follows, since its name may differ between
/// devices.
pub(super) const MUTED: &str = "muted-topic/";

/// The prefix of the shared entry that marks a topic as unread. The topic's id follows.
pub(super) const UNREAD: &str = "unread-topic/";

/// The longest timed mute: a week.
const MUTE_MS_MAX: u64 = 7 * 24 * 60 * 60 * 1_000;

/// The prefix of the local entry with a topic's notification level; the topic's id follows.
///
/// An entry that does not parse, such as a level that only a newer version knows, is dropped, and the topic has its
/// default level.
const NOTIFY: RecordKey<NotifyLevel> = record_key("notify/").expendable();

/// Whether a topic is muted, and for how long. Its entry has this in JSON.
///
/// Released versions mute a topic only for the text `true`. So they take a timed mute for none, and never for one
/// without an end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub(crate) enum Mute {
    /// Muted (`true`) or not (`false`) until the user changes that.
    Lasting(bool),
    /// Muted for `duration_ms` from `since` on.
    Timed { since: UnixMs, duration_ms: u64 },
}

impl Mute {
    const OFF: Self = Self::Lasting(false);

    /// Makes a timed mute. Fails for a duration of 0, or of more than a week.
    pub(crate) fn timed(since: UnixMs, duration_ms: u64) -> Result<Self, Failure> {
        if !(1..=MUTE_MS_MAX).contains(&duration_ms) {
            return Err(PostProblem::InvalidMute.into());
        }
        Ok(Self::Timed { since, duration_ms })
    }

    /// Whether it silences its topic now. A mute that begins in the future does not: a clock is wrong then, and an
    /// hour's mute could otherwise last for years.
    fn applies(self, now: UnixMs) -> bool {
        match self {
            Self::Lasting(is_muted) => is_muted,
            Self::Timed { since, duration_ms } => since.is_within(duration_ms, now),
        }
    }

    fn end(self) -> Option<UnixMs> {
        match self {
            Self::Lasting(_) => None,
            Self::Timed { since, duration_ms } => Some(UnixMs(since.0.saturating_add(duration_ms))),
        }
    }
}

/// The mutes, the unread marks and the notification levels that the user has chosen, by topic id.
pub(crate) struct Choices {
    muted: BTreeMap<String, String>,
    unread: BTreeMap<String, String>,
    levels: BTreeMap<String, NotifyLevel>,
    now: UnixMs,
}

impl Choices {
    /// The mute that applies to a topic now. An entry that does not parse mutes nothing.
    pub(crate) fn mute(&self, topic: TopicId) -> Mute {
        let text = self.muted.get(&topic.to_string());
        text.and_then(|text| serde_json::from_str::<Mute>(text).ok())
            .filter(|mute| mute.applies(self.now))
            .unwrap_or(Mute::OFF)
    }

    fn is_muted(&self, topic: TopicId) -> bool {
        self.mute(topic) != Mute::OFF
    }

    pub(crate) fn is_marked_unread(&self, topic: TopicId) -> bool {
        let text = self.unread.get(&topic.to_string());
        text.is_some_and(|text| !text.is_empty())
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
            unread: self.current(UNREAD).await?,
            levels: self.local().list(NOTIFY).await?,
            now: self.now,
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
                muted_until: choices.mute(id).end(),
                notify: choices.level(id, visibility),
            }
        });
        Ok(preferences.collect())
    }
}

impl Writer {
    pub(crate) async fn set_mute(
        &self,
        shared: Option<&TopicHandle>,
        topic: TopicId,
        mute: Mute,
    ) -> Result<(), Failure> {
        let key = format!("{MUTED}{topic}");
        self.set(shared, &key, &json(&mute)?).await
    }

    pub(crate) async fn set_marked_unread(
        &self,
        shared: Option<&TopicHandle>,
        topic: TopicId,
        is_marked: bool,
    ) -> Result<(), Failure> {
        let text = if is_marked { "yes" } else { "" };
        self.set(shared, &format!("{UNREAD}{topic}"), text).await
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
