//! The requests that list the members and the membership log of a private topic, and run commands that change them.
//!
//! The *roster* is the state that follows from the log's signed statements. A command, such as naming an admin,
//! is passed to the running topic, which checks that the user may give it.

use kukuri_domain::{AuthorId, TopicRef, topic::Visibility};
use kukuri_protocol::membership::Command;

use crate::{
    Failure,
    catalogue::problems::TrustProblem,
    engine::members,
    use_cases::{
        context::{Local, Running},
        lookup::{people::NameCache, rosters::group_of},
    },
    views::{LogView, LogWhat, MemberWarning, MembersView, RemovalView},
};

impl Local {
    /// Lists the removals in a private topic's membership log, also without a running node. `None` for a public topic.
    pub(crate) async fn list_removals(
        &self,
        topic: &TopicRef,
    ) -> Result<Option<Vec<RemovalView>>, Failure> {
        let topic = self.stored().find_readable(topic).await?;
        if topic.visibility == Visibility::Public {
            return Ok(None);
        }
        self.load_removals(topic.id).await.map(Some)
    }

    /// Lists the present owners and admins, also without a running node. There are none before this device is let in.
    ///
    /// It refuses a topic in which the role proves nothing, because there is none or every machine has it.
    pub(crate) async fn list_admins(&self, topic: &TopicRef) -> Result<Vec<AuthorId>, Failure> {
        let topic = self.stored().find_readable(topic).await?;
        if topic.visibility == Visibility::Public {
            return Err(TrustProblem::NoAdminsInPublicTopic { topic: topic.name }.into());
        }
        let roster = self.load_roster(topic.id).await?.unwrap_or_default();
        if roster.has_shared_secret() {
            return Err(TrustProblem::EverybodyIsAdmin { topic: topic.name }.into());
        }
        Ok(members::admins(&roster))
    }

    pub(crate) async fn list_members(&self, topic: &TopicRef) -> Result<MembersView, Failure> {
        let (id, roster) = self.find_readable_roster(topic).await?;
        let me = &self.stored().profile;
        let mut view = members::members(&roster);
        view.access = Some(members::access(&roster, me.author, me.peer_id));
        // The presence service may have seen a device more recently than the topic has.
        let seen = self.node()?.engine.presence().last_seen_in(id);
        for device in view.members.iter_mut().flat_map(|it| &mut it.devices) {
            device.last_seen = device.last_seen.max(seen.get(&device.peer_id).copied());
        }
        // The rest fills in the display name of every person whom the view mentions.
        let mut names = NameCache::of(self.stored());
        let members = view.members.iter_mut().map(|member| &mut member.author);
        for author in members.chain(&mut view.left).chain(&mut view.locked_out) {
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
