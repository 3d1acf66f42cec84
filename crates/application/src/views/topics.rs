//! Smaller views about whole topics: links, left topics, storage limits, and the result of a sync.
//!
//! The main view of a topic, [`TopicView`], is in the parent module.

use kukuri_domain::{EventId, TopicId, TopicName, TopicRef, shared_text::SharedText};
use serde::{Deserialize, Serialize};

use super::{AuthorView, Standing, TalkView, TopicView};
use crate::catalogue::causes::Cause;

/// What a link to a public topic names.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct LinkPreview {
    /// The name of the topic.
    pub name: TopicName,
    /// The id of the public topic.
    pub id: TopicId,
    /// The founder whose moderation the link suggests, with the name by which this device knows them.
    pub founder: Option<AuthorView>,
    /// The post to show.
    pub post: Option<EventId>,
}

/// The title or the description of a private topic, which all members see.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SharedTextView {
    /// The text, which is never empty.
    pub text: String,
    /// The admin who set it.
    pub by: AuthorView,
    /// The id of the write that set it.
    pub revision: EventId,
}

/// A topic's id and name, for a front end that refers to the topic again later.
///
/// It prints as the name, but requests use the id, because the name may pass to another topic meanwhile.
#[derive(Debug, Clone, PartialEq, Eq, derive_more::Display)]
#[display("{name}")]
pub struct NamedTopic {
    /// Id.
    pub id: TopicId,
    /// Name.
    pub name: TopicName,
}

impl TopicView {
    /// The lifetime of new messages; 0 without a timer.
    pub fn timer_ms(&self) -> u64 {
        self.timer.as_ref().map_or(0, |timer| timer.duration_ms)
    }

    /// The title or the description that an admin has set.
    pub fn shared_text(&self, which: SharedText) -> Option<&SharedTextView> {
        match which {
            SharedText::Title => self.shared_title.as_deref(),
            SharedText::Description => self.description.as_deref(),
        }
    }

    /// The direct message, if it has not opened: this device waits to be let in, or the other person has not joined.
    pub fn unopened_talk(&self) -> Option<&TalkView> {
        let is_waiting = self.standing == Some(Standing::Waiting);
        let talk = self.talk.as_ref();
        talk.filter(|talk| !talk.is_over && (is_waiting || talk.has_come == Some(false)))
    }

    /// Its id and name.
    pub fn named(&self) -> NamedTopic {
        NamedTopic {
            id: self.id,
            name: self.name.clone(),
        }
    }
}

impl From<&NamedTopic> for TopicRef {
    fn from(topic: &NamedTopic) -> Self {
        Self::IdPrefix(topic.id.to_string())
    }
}

/// The storage limits that a public topic has reached. The user's own events are stored all the same.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct LimitsView {
    /// Too many events came at once, so the topic accepts none from others for up to about 20 minutes.
    pub is_flooded: bool,
    /// Its key-value entries and profiles have filled its quota, so it accepts no more of those from others.
    pub is_full: bool,
    /// The circle topic, which has only the events of approved people, is flooded.
    pub is_circle_flooded: bool,
}

impl LimitsView {
    /// Returns `None` if neither is reached.
    pub fn reached(is_flooded: bool, is_full: bool) -> Option<Self> {
        (is_flooded || is_full).then_some(Self {
            is_flooded,
            is_full,
            is_circle_flooded: false,
        })
    }
}

/// A private topic that the profile has left.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct LeftTopicView {
    /// Id.
    pub id: TopicId,
    /// Its latest name on this profile.
    pub name: TopicName,
    /// Whether this device has its owner key, which founded it and names its admins.
    pub has_owner_key: bool,
    /// Whether it was a direct message.
    pub is_talk: bool,
    /// Whether the user has moved to a topic that replaces it. That topic then shows this one's posts too. Absent if
    /// not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_replaced: bool,
    /// What to call it, as in the view of a joined topic. Absent unless an admin has set a title.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub title: Option<String>,
    /// The title that an admin has set.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub shared_title: Option<Box<SharedTextView>>,
    /// The description that an admin has set.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub description: Option<Box<SharedTextView>>,
}

/// What the other members lose if the user leaves a topic. All false in a public topic and in a direct message.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct LeavePreview {
    /// Whether this person founded the topic, or has its owner key here.
    pub is_owner: bool,
    /// Whether this device has the owner key. It keeps the key after leaving.
    pub has_owner_key: bool,
    /// Whether this person is the only one who can invite and remove people.
    pub is_last_admin: bool,
    /// How many other people are members.
    pub others: u32,
}

impl LeavePreview {
    /// Whether a front end should ask the user to confirm before leaving.
    pub fn needs_confirmation(&self) -> bool {
        self.is_owner || self.is_last_admin
    }
}

/// The result of syncing one topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SyncView {
    /// The topic.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// Whether a member answered.
    pub met: bool,
    /// Why no member answered, if the node knows it: this device is no longer a member, or a clock is far off.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "kukuri_protocol::json::known"
    )]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub cause: Option<Cause>,
    /// Whether that member and this device each have all events that the other had when the sync began.
    pub complete: bool,
    /// The same, apart from the values and profiles that a full topic refuses, and from the events in `dated_ahead`.
    #[serde(default)]
    pub same_posts: bool,
    /// In a private topic with other people, how many of this device's writes and of the user's files no other device
    /// is known to have.
    #[serde(default)]
    pub undelivered: u64,
    /// Whether the time ran out while files were being transferred, or a download broke off.
    #[serde(default)]
    pub files_cut_off: bool,
    /// How many of the user's events are dated in the future by a wrong clock, and have reached no member. Absent if
    /// there are none.
    #[serde(default, skip_serializing_if = "super::is_zero")]
    pub dated_ahead: u64,
    /// The limits that the topic has reached; absent while it has reached none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub limits: Option<LimitsView>,
    /// The state of the topic's mailbox (its Nostr relays) after the sync; absent if this device uses none. It changes
    /// neither `met` nor `complete`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub mailbox: Option<super::MailboxView>,
    /// The files that were not transferred.
    #[serde(flatten)]
    pub missing: super::MissingFiles,
}

/// The writes in one private topic that would be lost with this device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct UndeliveredView {
    /// The topic.
    pub topic: TopicName,
    /// Its id.
    pub topic_id: TopicId,
    /// How many messages, values and other changes from this device no other device is known to have.
    pub count: u64,
}
