//! The title of a topic, which front ends show in place of its name.
//!
//! A name is normalised, so that `Rust` and `rust` are one topic. The *original title* is the one that an admin has set
//! for all members, or else the name as somebody spelled it, or the other person's name in a direct message (a *talk*).
//! The user may have chosen another title, such as a nickname.
//!
//! Must never change the name by which requests find a topic.

use kukuri_domain::{EntryKey, TopicId, TopicName, topic::Visibility};

use super::shared_texts::comparable;
use crate::{
    Failure,
    engine::topic_names::{SPELLING_KEY, spelling_of},
    use_cases::{
        account::preferences::{Named, Names},
        context::Stored,
        lookup::scope::Scope,
    },
    views::{
        Standing, TalkView,
        topic_parts::{SharedTexts, TopicState},
    },
};

impl Stored {
    /// Returns the original title, and the one that the user has chosen, if any.
    pub(super) async fn find_titles(
        &self,
        topic: &TopicState,
        talk: Option<&TalkView>,
        has_founder: bool,
        texts: &SharedTexts,
        names: &Names,
    ) -> Result<(String, Option<String>), Failure> {
        let name = topic.name.to_string();
        if let Some(talk) = talk {
            let nickname = names.get(Named::Person(talk.with.pubkey));
            return Ok((talk.with.name.clone().unwrap_or(name), nickname));
        }
        let nickname = names.get(Named::Topic(topic.id));
        if topic.visibility == Visibility::Private {
            // The topic may have another name on this profile than its founder gave it. That counts as a nickname.
            let founded = self.founded_names.get(topic.id);
            let founded = founded.map_or_else(|| topic.name.clone(), |founding| founding.name);
            let Some(shared) = &texts.title else {
                let renamed = (founded != topic.name).then_some(name);
                let original = self.spell_name(topic.id, &founded).await?;
                return Ok((original, nickname.or(renamed)));
            };
            // The user's name for the topic is unique, so it tells two topics of one title apart.
            let original = if texts.has_namesake && comparable(&shared.text) != name {
                format!("{} ({name})", shared.text)
            } else {
                shared.text.clone()
            };
            let renamed = is_chosen(&topic.name, &founded).then_some(name);
            return Ok((original, nickname.or(renamed)));
        }
        // In a community, the spelling that its founder has published comes before the one that the user typed.
        let mut typed = vec![names.get(Named::Spelling(topic.id))];
        if has_founder {
            let source = self.load_source(topic.id, &topic.name, Scope::Circle);
            let circle = source.await?.circle;
            typed.insert(0, circle.and_then(|it| it.page().spelling.clone()));
        }
        let mut typed = typed.iter().flatten();
        let spelling = typed.find_map(|typed| spelling_of(&topic.name, typed));
        Ok((spelling.unwrap_or(name), nickname))
    }

    /// Reads from the membership logs the names under which `groups` were founded, unless the cache has them. `groups`
    /// are those of `topics` that are private and not talks.
    pub(super) async fn cache_founded_names(
        &self,
        topics: &[TopicState],
        groups: &[TopicId],
    ) -> Result<(), Failure> {
        for topic in topics {
            // A device that was never let in has no log, so reading it would not find the name.
            let has_log = matches!(topic.standing, None | Some(Standing::In | Standing::Out));
            if has_log
                && groups.contains(&topic.id)
                && self.founded_names.get(topic.id).is_none()
                && let Some(group) = self.book.group(topic.id).await?
            {
                self.founded_names.insert(&group);
            }
        }
        Ok(())
    }

    /// Returns the name of a private topic as its founder spelled it, which an entry of the topic records.
    pub(crate) async fn spell_name(
        &self,
        topic: TopicId,
        founded: &TopicName,
    ) -> Result<String, Failure> {
        let key = EntryKey::new(SPELLING_KEY).map_err(Failure::unexpected)?;
        let stored = self.store.entries_of(topic, vec![key]).await?.pop();
        let spelling = stored.and_then(|stored| {
            let value = stored.event.entry()?.value?;
            spelling_of(founded, &String::from_utf8_lossy(value.as_bytes()))
        });
        Ok(spelling.unwrap_or_else(|| founded.to_string()))
    }
}

/// Whether the user has chosen `name`. They have not if it is the founder's, even with the number that kukuri adds to a
/// name that is taken, as in `family-2`.
fn is_chosen(name: &TopicName, founded: &TopicName) -> bool {
    let is_numbered = name
        .as_str()
        .rsplit_once('-')
        .is_some_and(|(stem, number)| stem == founded.as_str() && number.parse::<u8>().is_ok());
    name != founded && !is_numbered
}
