//! Removes a person from a private topic, and looks after what they have written there (ADR 0117).
//!
//! An admin's title, description and photo stop counting at her removal, so the remover first sets them again. Nothing
//! here may keep the removal itself from happening.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, EventId, TopicRef};
use kukuri_protocol::membership::Command;

use crate::{
    Failure,
    engine::{TopicHandle, members},
    use_cases::{context::Running, lookup::rosters::group_of},
};

impl Running {
    pub(crate) async fn remove_member(
        &self,
        topic: &TopicRef,
        person: AuthorId,
        since: Option<EventId>,
    ) -> Result<(), Failure> {
        let topic = self.resolve_handle(topic).await?;
        let group = group_of(&topic)?;
        // With `since`, the user says that the admin has misused the role, so nothing of hers is kept.
        if since.is_none()
            && let Err(failure) = Box::pin(self.adopt_settings(&topic, person)).await
        {
            tracing::warn!(why = %failure.in_one_line(), "what a removed admin had set was not kept");
        }
        group.command(Command::Remove { person, since }).await?;
        if let Err(error) = topic.record_removal(person).await {
            tracing::warn!(%error, "later writes of a removed member will not be undone");
        }
        Ok(())
    }

    /// Sets again what `person` has set as an admin, unless a thief may have set it in her name.
    async fn adopt_settings(&self, topic: &TopicHandle, person: AuthorId) -> Result<(), Failure> {
        let roster = group_of(topic)?.roster().await?;
        let editors = members::editors(&roster);
        let me = self.stored.profile.author;
        // Only the owner key removes an admin, so without it the removal will be refused.
        let may_adopt = roster.has_owner_key && person != me && editors.contains(&me);
        if !may_adopt || !editors.contains(&person) {
            return Ok(());
        }
        // A thief of the owner's device could have named an admin of his own, so ask about the user too.
        let asked = BTreeSet::from([person, me].map(|who| (topic.keys().id, who)));
        let robbed = self.recovery.find_robbed(asked).await?;
        if robbed.is_none_or(|robbed| !robbed.is_empty()) {
            return Ok(());
        }
        topic.adopt_texts(person).await?;
        match &self.files {
            Some(files) => files.adopt_topic_photo(topic, person, &editors).await,
            None => Ok(()),
        }
    }
}
