//! Lists the members and the log of a private topic, and runs the commands that change them.

use std::collections::HashMap;

use kukuri_domain::{AuthorId, TopicId, TopicName, TopicRef, topic::Visibility};
use kukuri_protocol::membership::Command;

use crate::{
    Code, Failure,
    engine::{GroupHandle, Roster, TopicHandle, members, topic_names::Naming},
    use_cases::{
        context::{Local, Running, Stored},
        topics::rename::check_name,
    },
    views::{AuthorView, LogView, LogWhat, MemberWarning, MembersView, RemovalView},
};

impl Local {
    pub(crate) async fn list_removals(
        &self,
        topic: &TopicRef,
    ) -> Result<Option<Vec<RemovalView>>, Failure> {
        let stored = self.stored();
        let topic = stored.find_readable(topic).await?;
        if topic.visibility == Visibility::Public {
            return Ok(None);
        }
        let roster = match self
            .node()
            .ok()
            .and_then(|node| node.engine.topic(&topic.id))
        {
            Some(running) => Some(group_of(&running)?.roster().await?),
            None => {
                let mut groups = stored.book.groups().await?.into_iter();
                let group = groups.find(|group| group.group.local_id() == topic.id);
                group.and_then(|group| Roster::stored(group, stored.now()))
            }
        };
        // Without a log, as on a device that still awaits admission, no removal is known.
        let removals = roster.map(|roster| members::removals(&roster, stored.profile.peer_id));
        Ok(Some(removals.unwrap_or_default()))
    }

    pub(crate) async fn list_members(&self, topic: &TopicRef) -> Result<MembersView, Failure> {
        let (id, roster) = self.find_readable_roster(topic).await?;
        let me = &self.stored().profile;
        let mut view = members::members(&roster);
        view.access = Some(members::access(&roster, me.author, me.peer_id));
        let seen = self.node()?.engine.presence().last_seen_in(id);
        for device in view.members.iter_mut().flat_map(|it| &mut it.devices) {
            device.last_seen = device.last_seen.max(seen.get(&device.peer_id).copied());
        }
        let mut names = NameCache::of(self.stored());
        let members = view.members.iter_mut().map(|member| &mut member.author);
        for author in members.chain(&mut view.left) {
            names.fill(author).await?;
        }
        for warning in view.warnings.iter_mut().chain(&mut view.loss_warnings) {
            let named = match warning {
                MemberWarning::OverQuota { member } | MemberWarning::UnknownTo { member } => {
                    std::slice::from_mut(member)
                }
                MemberWarning::InviteReused { members } => members,
                MemberWarning::Stranger { .. }
                | MemberWarning::Unanswered
                | MemberWarning::ReturnWaits => continue,
            };
            for author in named {
                names.fill(author).await?;
            }
        }
        Ok(view)
    }

    pub(crate) async fn read_topic_log(&self, topic: &TopicRef) -> Result<LogView, Failure> {
        let mut view = members::log(&self.find_readable_roster(topic).await?.1);
        let mut names = NameCache::of(self.stored());
        for entry in &mut view.log {
            let other = match &mut entry.what {
                LogWhat::NamedAdmin { member } | LogWhat::Removed { member } => member.as_mut(),
                _ => None,
            };
            for author in entry.by.as_mut().into_iter().chain(other) {
                names.fill(author).await?;
            }
        }
        Ok(view)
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

impl Running {
    pub(crate) async fn run_command(
        &self,
        topic: &TopicRef,
        command: Command,
    ) -> Result<(), Failure> {
        let topic = self.resolve_handle(topic).await?;
        group_of(&topic)?.command(command).await?;
        Ok(())
    }
}

pub(crate) fn group_of(topic: &TopicHandle) -> Result<&GroupHandle, Failure> {
    topic
        .group()
        .ok_or_else(|| Failure::not_private(&topic.name()))
}

/// The name on this profile for a topic that its founder calls `name`.
pub(crate) fn naming(name: &TopicName, local_name: Option<TopicName>) -> Result<Naming, Failure> {
    local_name.iter().chain([name]).try_for_each(check_name)?;
    Naming::of_group(local_name, name)
}

/// A cache of authors' names.
pub(crate) struct NameCache<'a> {
    stored: &'a Stored,
    known: HashMap<AuthorId, Option<String>>,
}

impl<'a> NameCache<'a> {
    pub(crate) fn of(stored: &'a Stored) -> Self {
        let known = HashMap::new();
        Self { stored, known }
    }

    pub(crate) async fn fill(&mut self, author: &mut AuthorView) -> Result<(), Failure> {
        if let Some(name) = self.known.get(&author.pubkey) {
            author.name.clone_from(name);
            return Ok(());
        }
        *author = self.stored.get_profile(author.pubkey).await?.author;
        self.known.insert(author.pubkey, author.name.clone());
        Ok(())
    }
}
