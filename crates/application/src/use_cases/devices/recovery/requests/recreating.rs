//! The requests of an owner whose owner key was stolen: recreate the private topic, and stop waiting for a member.
//!
//! The owner key names a topic's admins and cannot be revoked, so recreating founds a new topic in place of the old
//! one. The answer says which members have yet to join it, and which key-value entries were not copied because the
//! thief may have written them.

use kukuri_domain::{AuthorId, TopicName, TopicRef, topic::Visibility};

use crate::{
    Failure,
    catalogue::{
        Language,
        problems::{MemberProblem, MoveProblem, TalkProblem},
    },
    engine::{
        TopicHandle,
        members::first_invites,
        talks::all_talks,
        topic_names::{check_group_name, check_name},
    },
    ports::JoinedTopic,
    use_cases::{
        context::{Running, apart},
        devices::recovery::{new_keys::Case, recreating::Recreated},
    },
    views::{JoinedView, RemadeView},
};

/// The most keys that the answer of `topic.remake` lists as changed in the old topic but not copied.
const DOUBTFUL_ENTRIES_MAX: usize = 100;

impl Running {
    /// Recreates a private topic, or returns the progress of an earlier recreation.
    ///
    /// Without `name`, the new topic takes over the old one's name. `language` is that of the post that warns the
    /// members.
    pub(crate) async fn recreate_topic(
        &self,
        topic: &TopicRef,
        name: Option<TopicName>,
        language: Option<Language>,
    ) -> Result<RemadeView, Failure> {
        let old = self.resolve_recreated(topic, name.as_ref()).await?;
        if old.visibility == Visibility::Public {
            return Err(Failure::not_private(&old.name));
        }
        let roster = self.engine.roster(old.id).await?;
        if roster.is_some_and(|roster| roster.has_shared_secret()) {
            return Err(MoveProblem::SharedSecretNotRecreated { topic: old.name }.into());
        }
        let talks = all_talks(self.stored.store.as_ref()).await?;
        if talks.iter().any(|talk| talk.topic == old.id) {
            return Err(TalkProblem::InviteToTalk { talk: old.name }.into());
        }
        name.iter().try_for_each(check_group_name)?;
        let keeps_names = name.as_ref().is_some_and(|name| *name != old.name);
        let name = name.unwrap_or_else(|| old.name.clone());
        [&old.name, &name].into_iter().try_for_each(check_name)?;
        let recovery = self.recovery.clone();
        let recreated = apart(async move {
            let recreated = recovery.found_again(old.id, old.name, name).await?;
            let language = language.unwrap_or(Language::English);
            recovery.announce(&recreated, keeps_names, language).await?;
            Ok(recreated)
        })
        .await?;
        let new = recreated.new.keys().id;
        let mut doubtful_entries = Vec::new();
        // Entries were copied only if the user is an owner of the old topic. In that case the new topic has an offer,
        // the entry that names the old one.
        if self.recovery.notices().has_offer(new).await? {
            let changed =
                self.recovery
                    .list_changed_keys(recreated.old_id, new, DOUBTFUL_ENTRIES_MAX);
            doubtful_entries = changed.await?;
        }
        Ok(RemadeView {
            joined: self.list_joined_members(&recreated.new).await?,
            doubtful_entries,
            ..self.build_recreated_view(&recreated).await?
        })
    }

    /// Stops waiting for `person` to join the new topic. If nobody else is missing, the old topic stops.
    pub(crate) async fn skip_member(
        &self,
        topic: &TopicRef,
        person: AuthorId,
    ) -> Result<RemadeView, Failure> {
        let old = self.resolve_recreated(topic, None).await?;
        self.recovery.skip(old.id, person).await?;
        let recreated = self.recovery.find_recreated(old.id).await?;
        let recreated = recreated.ok_or(MemberProblem::NotRemade { topic: old.name })?;
        self.recovery.finish(&recreated).await?;
        self.build_recreated_view(&recreated).await
    }

    pub(crate) async fn build_recreated_view(
        &self,
        recreated: &Recreated,
    ) -> Result<RemadeView, Failure> {
        let missing = self.stored.name_authors(&recreated.missing).await?;
        let newcomers = missing
            .iter()
            .filter(|one| recreated.newcomers.contains(&one.pubkey));
        Ok(RemadeView {
            topic: recreated.new.name(),
            topic_id: recreated.new.keys().id,
            newcomers: newcomers.cloned().collect(),
            missing,
            removed: self.stored.name_authors(&recreated.removed).await?,
            old_topic_id: Some(recreated.old_id),
            is_finished: recreated.missing.is_empty()
                && self.engine.topic(&recreated.old_id).is_none(),
            joined: Vec::new(),
            doubtful_entries: Vec::new(),
        })
    }

    /// Resolves the topic to recreate.
    ///
    /// After a recreation the new topic has the old name. Repeating the request with that name then means the same
    /// recreation, unless the user gives another name for the result, or a thief has the new topic's keys too.
    async fn resolve_recreated(
        &self,
        topic: &TopicRef,
        name: Option<&TopicName>,
    ) -> Result<JoinedTopic, Failure> {
        let found = self.stored.find_readable(topic).await?;
        let moves = self.recovery.list_moves().await?;
        let Some(moved) = moves.move_into(found.id) else {
            return Ok(found);
        };
        let is_stolen = self.recovery.exposed_topics().await?.iter().any(|it| {
            it.topic.topic.keys().id == found.id
                && matches!(it.case, Case::Recreate | Case::FetchOwnerKey)
        });
        // If the request repeats an earlier one, return the old topic. Otherwise the new one is to be recreated in
        // turn.
        let is_further = is_stolen || name.is_some_and(|name| *name != found.name);
        if is_further || self.recovery.find_recreated(moved.old).await?.is_none() {
            return Ok(found);
        }
        Ok(JoinedTopic {
            id: moved.old,
            name: moved.after.old.clone(),
            ..found
        })
    }

    /// Lists the other members of the new topic, each with the safety words to compare with them by voice.
    async fn list_joined_members(&self, new: &TopicHandle) -> Result<Vec<JoinedView>, Failure> {
        let roster = self.engine.roster(new.keys().id).await?.unwrap_or_default();
        let others = roster.others(self.stored.profile.author);
        let mut joined = Vec::new();
        for (person, invite) in first_invites(&roster) {
            if others.contains(&person) {
                joined.push(JoinedView {
                    person: self.stored.get_author(person).await?,
                    words: self
                        .stored
                        .safety_words
                        .get(new.keys().group, invite)
                        .await?,
                });
            }
        }
        Ok(joined)
    }
}
