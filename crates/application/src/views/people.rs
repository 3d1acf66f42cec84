//! The views of other people: one person's details, the user's contacts, and the marks that warn of a misleading name.

use kukuri_domain::{TopicId, TopicName};
use serde::{Deserialize, Serialize};

use super::AuthorView;

/// What is known about a person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PersonView {
    /// Who, and how they want to be called.
    pub author: AuthorView,
    /// What they say about themselves: a few lines.
    pub about: Option<String>,
    /// The reader's topics in which this person is or was seen, by name.
    pub topics: Vec<TopicName>,
    /// The ids of those topics, in the same order.
    pub topic_ids: Vec<TopicId>,
    /// Whether the reader has muted them.
    pub is_muted: bool,
    /// Whether the reader has no direct message with them, and cannot begin one because the two share no topic. Only a
    /// running node knows that.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub is_unreachable: bool,
}

/// Somebody whom the user knows, or has given a nickname. Everybody else is a stranger.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ContactView {
    /// Who, and what they call themselves.
    pub author: AuthorView,
    /// The name that only the user sees.
    pub nickname: Option<String>,
    /// Whether they share a private topic or a direct message with the user.
    pub is_known: bool,
    /// Whether the user, or another known person, is shown under the same name.
    pub has_namesake: bool,
}

/// The warning that a front end shows beside a name, because anybody can take any name.
///
/// A *known* person shares a private topic or a direct message with the user. Everybody else is a stranger.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum NameMark {
    /// No mark is needed: it is the user, somebody without a name, or the only known person of that name.
    Plain,
    /// A known person with the name of the user or of another known person.
    Namesake,
    /// A stranger.
    Stranger,
    /// A stranger with the name of another stranger.
    StrangerWithNamesake,
    /// A stranger with the name of the user, of a known person, or of a moderator or approved person in a moderated
    /// topic. A known person's nickname counts too.
    Lookalike,
}

impl NameMark {
    /// Whether somebody else has the name.
    pub fn is_shared(self) -> bool {
        !matches!(self, Self::Plain | Self::Stranger)
    }
}
