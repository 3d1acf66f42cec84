//! Looks up the roster of a private topic, the snapshot of who belongs to it.
//!
//! It comes from the running node if there is one, and otherwise from the membership log in the database.

use kukuri_domain::{TopicId, TopicRef};

use crate::{
    Code, Failure,
    engine::{GroupHandle, Roster, TopicHandle, members},
    ports::StoredGroup,
    use_cases::context::{Local, Stored},
    views::RemovalView,
};

impl Local {
    /// Loads the roster of a private topic, joined or left.
    ///
    /// Returns `None` for a public topic, and if the membership log is damaged.
    pub(crate) async fn load_roster(&self, id: TopicId) -> Result<Option<Roster>, Failure> {
        self.stored().load_roster(id).await
    }

    /// The removals in a topic, joined or left. None is known without a log, as on a device that awaits admission.
    pub(crate) async fn load_removals(&self, id: TopicId) -> Result<Vec<RemovalView>, Failure> {
        if let Some(topic) = self.running().and_then(|node| node.engine.topic(&id)) {
            return Ok(topic.removals().await?);
        }
        let stored = self.stored();
        let group = stored.book.group(id).await?;
        let roster = group.and_then(|group| Roster::stored(group, stored.now()));
        let removals = roster.map(|roster| members::removals(&roster, stored.profile.peer_id));
        Ok(removals.unwrap_or_default())
    }

    /// The id and the roster of a private topic, joined or left.
    pub(crate) async fn find_readable_roster(
        &self,
        topic: &TopicRef,
    ) -> Result<(TopicId, Roster), Failure> {
        let not_joined = match self.node()?.resolve_handle(topic).await {
            Ok(joined) => return Ok((joined.keys().id, group_of(&joined)?.roster().await?)),
            Err(failure) if failure.code == Code::NotJoined => failure,
            Err(failure) => return Err(failure),
        };
        let id = self.stored().find_readable(topic).await?.id;
        Ok((id, self.load_roster(id).await?.ok_or(not_joined)?))
    }
}

impl Stored {
    /// Like [`Local::load_roster`], for a caller that has only the database.
    pub(crate) async fn load_roster(&self, id: TopicId) -> Result<Option<Roster>, Failure> {
        if let Some(engine) = &self.engine
            && let Some(roster) = engine.running_roster(id).await
        {
            return Ok(Some(roster));
        }
        let group = self.book.group(id).await?;
        Ok(group.and_then(|group| self.read_roster(group)))
    }

    /// Builds the roster from a stored membership log. It needs none of the profile's keys.
    pub(crate) fn read_roster(&self, group: StoredGroup) -> Option<Roster> {
        Roster::of_locked(self.profile.author, self.profile.peer_id, group, self.now())
    }
}

/// Returns the handle for the membership of a private topic. Fails for a public topic.
pub(crate) fn group_of(topic: &TopicHandle) -> Result<&GroupHandle, Failure> {
    topic
        .group()
        .ok_or_else(|| Failure::not_private(&topic.name()))
}
