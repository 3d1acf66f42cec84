//! Reads the title and the description that admins have given private topics.
//!
//! `kukuri_domain::shared_text` has the rule by which a write counts. A text stays when its admin leaves, and stops
//! counting when she is removed.

use std::{collections::BTreeMap, sync::Arc};

use kukuri_domain::{
    EntryKey, TopicId, TopicName,
    shared_text::{DESCRIPTION_KEY, SharedText, TITLE_KEY},
    topic::Visibility,
};

use crate::{
    Failure,
    engine::{members, talks::all_talks, topic_names::is_talk_name},
    use_cases::{
        account::preferences::{Named, Names},
        context::{Naming, Stored},
    },
    views::{SharedTextView, topic_parts::SharedTexts},
};

impl Stored {
    /// Returns the texts of each of `groups`, which are private topics that are not direct messages.
    pub(super) async fn load_shared_texts(
        &self,
        groups: &[TopicId],
        names: &Names,
    ) -> Result<BTreeMap<TopicId, SharedTexts>, Failure> {
        let mut all = BTreeMap::new();
        for &topic in groups {
            let texts = self.find_shared_texts(topic, &[TITLE_KEY, DESCRIPTION_KEY]);
            all.insert(topic, texts.await?);
        }
        if all.values().all(|texts| texts.title.is_none()) {
            return Ok(all);
        }
        // An admin could give a topic the title of another of the user's topics, and so get messages that were meant
        // for that one. Collect what all topics are called, to find such namesakes. The view of a single topic needs
        // this too, because front ends show its title.
        let read = || self.read_namings();
        let namings = self.namings.get(self.book.as_ref(), read).await?;
        let mut called = Vec::new();
        for Naming { topic, name, title } in namings.iter() {
            let nickname = names.get(Named::Topic(*topic));
            let shown = nickname.map(|it| comparable(&it)).or_else(|| title.clone());
            called.extend(shown.map(|shown| (*topic, shown)));
            called.push((*topic, name.clone()));
        }
        // A direct message is shown under the name of its person.
        for talk in all_talks(self.store.as_ref()).await? {
            let nickname = names.get(Named::Person(talk.person));
            let shown = nickname.or(self.get_author(talk.person).await?.name);
            called.extend(shown.map(|shown| (talk.topic, comparable(&shown))));
        }
        for (topic, texts) in &mut all {
            let title = texts.title.as_ref().map(|title| comparable(&title.text));
            texts.has_namesake = called
                .iter()
                .any(|(other, text)| other != topic && Some(text) == title.as_ref());
        }
        Ok(all)
    }

    async fn read_namings(&self) -> Result<Arc<[Naming]>, Failure> {
        let mut namings = Vec::new();
        let key = EntryKey::new(TITLE_KEY).map_err(Failure::unexpected)?;
        let titled = self.store.topics_with_key(key).await?;
        for topic in self.list_joined().await? {
            let is_group = topic.visibility == Visibility::Private && !is_talk_name(&topic.name);
            let mut title = None;
            if is_group && titled.contains(&topic.id) {
                title = self.find_shared_texts(topic.id, &[TITLE_KEY]).await?.title;
            }
            namings.push(Naming {
                topic: topic.id,
                name: comparable(topic.name.as_str()),
                title: title.map(|title| comparable(&title.text)),
            });
        }
        Ok(namings.into())
    }

    /// Reads only the texts whose keys are `wanted`.
    async fn find_shared_texts(
        &self,
        topic: TopicId,
        wanted: &[&str],
    ) -> Result<SharedTexts, Failure> {
        let mut keys = Vec::new();
        for &key in wanted {
            keys.push(EntryKey::new(key).map_err(Failure::unexpected)?);
        }
        let writes = self.store.entries_of(topic, keys).await?;
        let mut texts = SharedTexts::default();
        if writes.is_empty() {
            return Ok(texts);
        }
        let admins = members::editors(&self.load_roster(topic).await?.unwrap_or_default());
        for write in &writes {
            let Some(entry) = write.event.entry() else {
                continue;
            };
            let (which, field) = if entry.key.as_str() == TITLE_KEY {
                (SharedText::Title, &mut texts.title)
            } else {
                (SharedText::Description, &mut texts.description)
            };
            if let Some(text) = which.read(&entry, &admins) {
                let by = self.get_author(entry.rank.author).await?;
                let revision = write.event.id();
                *field = Some(Box::new(SharedTextView { text, by, revision }));
            }
        }
        Ok(texts)
    }
}

/// Normalises a title as a name is, so that capitals and a leading `#` or `@` make no difference.
pub(super) fn comparable(text: &str) -> String {
    let text = text.trim_start_matches('@');
    let name = text.parse::<TopicName>();
    name.map_or_else(|_| text.to_lowercase(), |name| name.to_string())
}
