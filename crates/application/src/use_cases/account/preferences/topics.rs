//! Stores which topics the user has muted or marked as unread, and which posts of each topic cause a notification.
//!
//! Mutes and marks are synced between the user's devices. The notification level is chosen on each device by itself.
//!
//! Nothing is written when a timed mute ends. Each reader compares it with its own clock, so the mute also ends while
//! no node runs (ADR 0111). If a wrong clock has dated its start, each device notes for itself when the mute began.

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
pub(crate) const MUTED: &str = "muted-topic/";

/// The prefix of the shared entry that marks a topic as unread. The topic's id follows.
pub(super) const UNREAD: &str = "unread-topic/";

/// The longest timed mute: a week.
const MUTE_MS_MAX: u64 = 7 * 24 * 60 * 60 * 1_000;

/// The prefix of the local entry with a topic's notification level; the topic's id follows.
///
/// An entry that does not parse, such as a level that only a newer version knows, is dropped, and the topic has its
/// default level.
const NOTIFY: RecordKey<NotifyLevel> = record_key("notify/").expendable();

/// The prefix of the local entry that corrects the start of a topic's timed mute; the topic's id follows.
const MUTE_START: RecordKey<MuteStart> = record_key("mute-start/").expendable();

/// The start of a timed mute by this device's clock, where that is not the `since` of its entry.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
struct MuteStart {
    /// The `since` of the mute that is meant.
    since: UnixMs,
    /// 0 once the mute has ended for certain, so that a clock that is set back does not revive it.
    start: UnixMs,
}

/// What has happened to this device's clock since the timed mutes were last checked.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ClockChange {
    /// How far it has jumped, as far as the running node saw that. A sleep looks like a jump forward.
    pub(crate) jump_ms: i64,
    /// Whether it was behind another clock, and no longer is.
    pub(crate) has_caught_up: bool,
    /// Whether a second clock agrees with it now.
    pub(crate) is_confirmed: bool,
}

impl ClockChange {
    /// The start of a timed mute by the clock as it is now.
    fn correct(self, start: UnixMs, duration_ms: u64, now: UnixMs) -> UnixMs {
        let shifted = UnixMs(start.0.saturating_add_signed(self.jump_ms));
        if start.is_ahead_of(now) {
            // If the node did not see the jump, nobody knows how much of the mute has passed.
            shifted.min(now)
        } else if self.has_caught_up && self.jump_ms > 0 && shifted.is_within(duration_ms, now) {
            shifted
        } else if self.is_confirmed && !start.is_within(duration_ms, now) {
            UnixMs(0)
        } else {
            start
        }
    }
}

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
    starts: BTreeMap<String, MuteStart>,
    unread: BTreeMap<String, String>,
    levels: BTreeMap<String, NotifyLevel>,
    now: UnixMs,
}

impl Choices {
    /// The mute that applies to a topic now. An entry that does not parse mutes nothing.
    pub(crate) fn mute(&self, topic: TopicId) -> Mute {
        let topic = topic.to_string();
        match self.parse_mute(&topic) {
            Some(Mute::Timed { since, duration_ms }) => {
                let mut since = self.find_start(&topic, since);
                // A start in the future counts as now, until the node has noted one with `correct_mutes`.
                if since.is_ahead_of(self.now) {
                    since = self.now;
                }
                if since.is_within(duration_ms, self.now) {
                    Mute::Timed { since, duration_ms }
                } else {
                    Mute::OFF
                }
            }
            lasting => lasting.unwrap_or(Mute::OFF),
        }
    }

    fn parse_mute(&self, topic: &str) -> Option<Mute> {
        serde_json::from_str(self.muted.get(topic)?).ok()
    }

    fn find_start(&self, topic: &str, since: UnixMs) -> UnixMs {
        let noted = self.starts.get(topic).filter(|it| it.since == since);
        noted.map_or(since, |it| it.start)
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
            starts: self.local().list(MUTE_START).await?,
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

    /// Notes when each timed mute began by this device's present clock, so that a wrong clock neither ends a mute nor
    /// lets it last for years.
    pub(crate) async fn correct_mutes(&self, change: ClockChange) -> Result<(), Failure> {
        let _one_at_a_time = self.writing.lock().await;
        let choices = self.reader().await?.choices().await?;
        for topic in choices.muted.keys() {
            let Some(Mute::Timed { since, duration_ms }) = choices.parse_mute(topic) else {
                continue;
            };
            let before = choices.find_start(topic, since);
            let start = change.correct(before, duration_ms, choices.now);
            if start != before {
                self.set_local(MUTE_START.join(topic), Some(&MuteStart { since, start }))
                    .await?;
                self.notify(Changed::Preferences);
            }
        }
        Ok(())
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
