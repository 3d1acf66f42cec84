//! Reserves the names that begin with `@` for direct messages (*talks*), and `@me` for the user's notes to self.
//!
//! Earlier releases let an invite give such a name to any topic, even `@me`, so another person's topic could pass for a
//! talk or the notes. Must never rename a topic that the user has named or founded: their scripts may use that name.

use super::Talks;
use crate::{
    Failure,
    engine::{
        PrivateError, members,
        talks::all_talks,
        topic_names::{self, Naming, is_talk_name},
    },
    ports::founded_name,
};

impl Talks {
    /// Renames each private topic that is no talk, but whose name begins with `@` because another person founded it
    /// under that name.
    pub(super) async fn free_talk_names(&self) -> Result<(), Failure> {
        let talks = all_talks(self.ports.store.as_ref()).await?;
        let book = self.ports.book.as_ref();
        for topic in self.engine.all_topics().await {
            let id = topic.keys().id;
            let name = topic.name();
            if !is_talk_name(&name) || talks.iter().any(|talk| talk.topic == id) {
                continue;
            }
            let founded = book.group(id).await?.as_ref().and_then(founded_name);
            let roster = self.engine.roster(id).await?.unwrap_or_default();
            if founded.as_ref() != Some(&name) || members::owners(&roster).contains(&self.me()) {
                continue;
            }
            let naming = Naming::of_group(None, &name)?;
            let free = topic_names::choose(&book.list_joined().await?, id, naming);
            self.engine
                .rename(&topic, free.map_err(PrivateError::Name)?)
                .await?;
        }
        Ok(())
    }
}
