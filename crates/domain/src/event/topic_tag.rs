//! The tags by which events name their topic.
//!
//! Owns both forms: an event of a public topic has the name of the topic, one of a private topic a
//! tag that only members can compute. Must never write the name of a private topic.

use super::{CHAT_KIND, NOTE_KIND, TOPIC_TAG, VerifiedEvent};
use crate::topic::{GroupId, TopicId, TopicKeys, TopicName, Visibility};

/// Tag that names the group of an event (NIP-29).
pub(super) const GROUP_TAG: &str = "h";

/// Tag that asks relays to refuse an event (NIP-70).
pub(crate) const PROTECTED_TAG: &str = "-";

/// Which topic an event is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, derive_more::From)]
pub enum TopicTag<'a> {
    /// A public topic: `["t", NAME]`.
    #[from]
    Public(&'a TopicName),
    /// A circle topic: as a public one, and its pages and labels have `["circle", ID]` instead.
    Circle(&'a TopicName, TopicId),
    /// A private topic: `["h", GROUP TAG]` and `["-"]`.
    Private(GroupId),
}

impl TopicKeys {
    /// How events name the topic.
    pub fn tag(&self) -> TopicTag<'_> {
        match self.visibility {
            Visibility::Public if self.founder().is_some() => TopicTag::Circle(&self.name, self.id),
            Visibility::Public => TopicTag::Public(&self.name),
            Visibility::Private => TopicTag::Private(self.group),
        }
    }
}

impl TopicTag<'_> {
    /// The tags of the topic's events.
    pub(crate) fn to_tags(self) -> Vec<Vec<String>> {
        match self {
            Self::Public(name) | Self::Circle(name, _) => {
                vec![vec![TOPIC_TAG.to_owned(), name.as_str().to_owned()]]
            }
            Self::Private(group) => vec![
                vec![GROUP_TAG.to_owned(), group.tag()],
                vec![PROTECTED_TAG.to_owned()],
            ],
        }
    }

    /// The kind of the topic's posts: short notes, or chat messages in a private topic.
    pub(super) fn post_kind(self) -> u16 {
        match self {
            Self::Public(_) | Self::Circle(..) => NOTE_KIND,
            Self::Private(_) => CHAT_KIND,
        }
    }

    /// Whether the event is for this topic. One that names a second group is not: members of that
    /// group would take it as well.
    pub(super) fn is_on(self, event: &VerifiedEvent) -> bool {
        let values = |name: &'static str| {
            let tags = event.tags().filter(move |tag| tag[0] == name);
            tags.map(|tag| tag.get(1).map(String::as_str))
        };
        match self {
            Self::Public(name) => values(TOPIC_TAG).any(|value| value == Some(name.as_str())),
            Self::Circle(name, id) => Self::Public(name).is_on(event) || event.circle() == Some(id),
            // What founds a topic cannot name its own hash.
            Self::Private(group) if event.id().0 == group.0 => true,
            Self::Private(group) => {
                let tag = group.tag();
                let mut groups = values(GROUP_TAG).peekable();
                groups.peek().is_some() && groups.all(|value| value == Some(tag.as_str()))
            }
        }
    }
}

/// Whether every tag of an event is one that statements about members have. An event of a public
/// topic has another one, its name.
pub(super) fn has_group_tags_only(event: &nostr::event::Event) -> bool {
    let mut tags = event.tags.iter().map(|tag| tag.as_slice());
    tags.all(|tag| tag[0] == GROUP_TAG || tag[0] == PROTECTED_TAG)
}
