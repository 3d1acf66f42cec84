//! The names that only the user sees: nicknames of people and topics, and the spelling of public topics.
//!
//! A public topic's name is normalised, so its *spelling* keeps it as the user typed it. These names are synced between
//! the user's own devices.

use std::collections::BTreeMap;

use kukuri_domain::{AuthorId, TopicId};

use super::{Reader, Writer};
use crate::{Failure, catalogue::problems::PostProblem, engine::TopicHandle};

/// The prefix of a shared entry, before [`Named::key`].
pub(super) const PREFIX: &str = "shown-as/";

const NICKNAME_CHARS_MAX: usize = 64;

/// What a name is for.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Named {
    /// The nickname of a person.
    Person(AuthorId),
    /// The nickname of a topic.
    Topic(TopicId),
    /// The name of a public topic, as the user typed it.
    Spelling(TopicId),
}

impl Named {
    fn key(self) -> String {
        match self {
            Self::Person(author) => format!("person/{author}"),
            Self::Topic(topic) => format!("topic/{topic}"),
            Self::Spelling(topic) => format!("spelling/{topic}"),
        }
    }
}

/// One short line of text.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Nickname<'a>(&'a str);

impl<'a> Nickname<'a> {
    /// Trims the text. Returns `None` if nothing is left.
    pub(crate) fn new(text: Option<&'a str>) -> Result<Option<Self>, Failure> {
        let text = text.unwrap_or_default().trim();
        let limit = NICKNAME_CHARS_MAX;
        if text.chars().nth(limit).is_some() || text.contains(char::is_control) {
            return Err(PostProblem::BadNickname { limit }.into());
        }
        Ok((!text.is_empty()).then_some(Self(text)))
    }

    pub(crate) fn as_str(self) -> &'a str {
        self.0
    }
}

/// All nicknames and spellings that the user has set.
pub(crate) struct Names(BTreeMap<String, String>);

impl Names {
    pub(crate) fn get(&self, named: Named) -> Option<String> {
        self.0.get(&named.key()).cloned()
    }

    /// The people who have a nickname.
    pub(crate) fn people(&self) -> impl Iterator<Item = AuthorId> {
        let keys = self.0.keys();
        keys.filter_map(|key| key.strip_prefix("person/")?.parse().ok())
    }
}

impl Reader<'_> {
    pub(crate) async fn names(&self) -> Result<Names, Failure> {
        let mut names = self.current(PREFIX).await?;
        // Skip invalid names, since a script or another device may have written the entry without this check.
        names.retain(|_, text| matches!(Nickname::new(Some(text)), Ok(Some(_))));
        Ok(Names(names))
    }
}

impl Writer {
    /// Sets a name on all of the user's devices. `None` removes it.
    pub(crate) async fn set_name(
        &self,
        shared: Option<&TopicHandle>,
        named: Named,
        name: Option<Nickname<'_>>,
    ) -> Result<(), Failure> {
        let text = name.map(Nickname::as_str);
        if self.reader().await?.names().await?.get(named).as_deref() == text {
            return Ok(());
        }
        let key = format!("{PREFIX}{}", named.key());
        self.set(shared, &key, text.unwrap_or_default()).await
    }
}
