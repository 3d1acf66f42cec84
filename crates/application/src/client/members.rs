//! The requests for private topics: founding, inviting, joining and listing members.
//!
//! Owns how a ticket gets the addresses of its peers. Must never put a ticket or a key into a log or an
//! error.

use std::collections::HashMap;

use kukuri_domain::{
    AuthorId, TopicId, TopicName, TopicRef, UnixMs,
    roster::{Act, Ticket},
    topic::Visibility,
};
use kukuri_protocol::membership::{Command, Done};

use super::{Local, Running, Stored, apart, names::check_name, safety_words};
use crate::{
    Code, Failure,
    catalogue::{
        causes::{Cause, Conclusion, Diagnosis},
        problems::TalkProblem,
    },
    engine::{
        GroupHandle, Roster, TopicHandle, add_addresses, invitations::all_talks, is_on_loopback,
        members, topic_names::Naming,
    },
    use_cases::preferences::InviteLabel,
    views::{
        AuthorView, ExplainView, InviteView, LeavePreview, LogView, LogWhat, MemberWarning,
        MembersView, RemovalView, TicketView, TopicView,
    },
};

impl Local {
    pub(super) async fn removals(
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

    pub(super) async fn invites(
        &self,
        topic: &TopicRef,
        all: bool,
    ) -> Result<Vec<InviteView>, Failure> {
        let mut invites = members::invites(&self.readable_roster(topic).await?.1);
        let mut names = NameCache::of(self.stored());
        invites.retain(|invite| all || !invite.is_closed);
        let preferences = self.stored().preferences().await?;
        for invite in &mut invites {
            invite.label = preferences.invite_label(invite.id).await?;
            names.fill(&mut invite.by).await?;
            for author in &mut invite.used_by {
                names.fill(author).await?;
            }
        }
        Ok(invites)
    }

    pub(super) async fn members(&self, topic: &TopicRef) -> Result<MembersView, Failure> {
        let (id, roster) = self.readable_roster(topic).await?;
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

    pub(super) async fn topic_log(&self, topic: &TopicRef) -> Result<LogView, Failure> {
        let mut view = members::log(&self.readable_roster(topic).await?.1);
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
    async fn readable_roster(&self, topic: &TopicRef) -> Result<(TopicId, Roster), Failure> {
        let not_joined = match self.node()?.handle(topic).await {
            Ok(joined) => return Ok((joined.keys().id, group_of(&joined)?.roster().await?)),
            Err(failure) if failure.code == Code::NotJoined => failure,
            Err(failure) => return Err(failure),
        };
        let id = self.stored().find_readable(topic).await?.id;
        Ok((id, self.roster(id).await?.ok_or(not_joined)?))
    }
}

impl Running {
    pub(super) async fn create_private(
        &self,
        name: TopicName,
        local_name: Option<TopicName>,
        spelling: Option<&str>,
    ) -> Result<TopicView, Failure> {
        let engine = self.engine.clone();
        let naming = naming(&name, local_name)?;
        let founded = name.clone();
        let topic = apart(async move { Ok(engine.found_as(&founded, naming).await?) }).await?;
        self.keep_spelling(&topic, &name, spelling).await;
        self.view(&topic).await
    }

    pub(super) async fn accept(
        &self,
        ticket: &str,
        local_name: Option<TopicName>,
    ) -> Result<TopicView, Failure> {
        let ticket = Ticket::parse(ticket, self.is_on_loopback().await)?;
        Box::pin(self.refuse_moved_from(ticket.group.local_id())).await?;
        let naming = naming(&ticket.name, local_name.clone())?;
        let engine = self.engine.clone();
        let topic = apart(async move { Ok(engine.accept_as(ticket, naming).await?) }).await?;
        // Somebody who was removed still has the topic under its old name.
        if let Some(name) = local_name.filter(|name| *name != topic.name()) {
            self.devices.rename(&topic, name).await?;
        }
        self.view(&topic).await
    }

    pub(super) async fn leave_preview(&self, topic: &TopicRef) -> Result<LeavePreview, Failure> {
        let topic = self.handle(topic).await?;
        Ok(self.engine.leave_preview(&topic).await?)
    }

    pub(super) async fn run_command(
        &self,
        topic: &TopicRef,
        command: Command,
    ) -> Result<(), Failure> {
        let topic = self.handle(topic).await?;
        group_of(&topic)?.command(command).await?;
        Ok(())
    }

    pub(super) async fn invite(
        &self,
        topic: &TopicRef,
        once: bool,
        expires_at: Option<UnixMs>,
        label: Option<&str>,
    ) -> Result<TicketView, Failure> {
        let label = label.map(InviteLabel::new).transpose()?;
        let topic = self.handle(topic).await?;
        let group = group_of(&topic)?;
        let talks = all_talks(self.stored.store.as_ref()).await?;
        if talks.iter().any(|talk| talk.topic == topic.keys().id) {
            return Err(TalkProblem::InviteToTalk { talk: topic.name() }.into());
        }
        let until = expires_at.map_or(0, UnixMs::secs);
        let Done::Invited(mut ticket) = group.command(Command::Invite { once, until }).await?
        else {
            return Err(Failure::unexpected("no ticket was made"));
        };
        let is_on_loopback = self.is_on_loopback().await;
        add_addresses(self.network.as_ref(), &mut ticket.peers, is_on_loopback).await;
        let id = ticket.group;
        let invite = ticket.secret.key();
        let words = safety_words::derive(id, invite).await?;
        let log = group.roster().await?.log;
        let statements = log.iter().flat_map(|log| log.statements());
        let mut invites = statements.filter(
            |statement| matches!(statement.act(), Act::Invite { key, .. } if *key == invite),
        );
        let id = invites.next().map(|statement| statement.id());
        let id = id.ok_or_else(|| Failure::unexpected("no invite was made"))?;
        if let Some(label) = label {
            self.label_invite(id, label).await?;
        }
        Ok(TicketView {
            ticket: ticket.encode(is_on_loopback)?.as_str().to_owned(),
            id,
            once,
            expires_at: (until != 0).then(|| UnixMs(until * 1_000)),
            words,
            has_meeting_place: until != 0,
        })
    }

    pub(super) async fn is_on_loopback(&self) -> bool {
        is_on_loopback(self.network.as_ref()).await
    }

    /// Why a topic is connected the way it is. Only the roster says whether members have lost each other.
    pub(super) async fn explain_topic(&self, topic: &TopicRef) -> Result<ExplainView, Failure> {
        let mut explained = self.explain(topic).await?;
        if let Some(group) = self.handle(topic).await?.group() {
            let roster = group.roster().await?;
            let found = explained.conclusion.diagnosis.take();
            // Without a cause it is connected, or not everybody was asked yet.
            let is_unanswered = roster.is_unanswered && found.is_some();
            // Nobody has the secret yet: a restored device begins an epoch a moment after its start.
            let found = found.filter(|it| !(is_unanswered && it.cause == Cause::NoSecretYet));
            let of_loss = [
                (!roster.unknown_to.is_empty()).then_some(Cause::UnknownToMember),
                is_unanswered.then_some(Cause::Unanswered),
            ];
            let of_loss = of_loss.into_iter().flatten().map(Diagnosis::from);
            explained.conclusion = Conclusion::of(of_loss.chain(found));
        }
        Ok(explained)
    }
}

pub(super) fn group_of(topic: &TopicHandle) -> Result<&GroupHandle, Failure> {
    topic
        .group()
        .ok_or_else(|| Failure::not_private(&topic.name()))
}

/// The name on this profile for a topic that its founder calls `name`.
pub(super) fn naming(name: &TopicName, local_name: Option<TopicName>) -> Result<Naming, Failure> {
    local_name.iter().chain([name]).try_for_each(check_name)?;
    Naming::of_group(local_name, name)
}

/// A cache of authors' names.
pub(super) struct NameCache<'a> {
    stored: &'a Stored,
    known: HashMap<AuthorId, Option<String>>,
}

impl<'a> NameCache<'a> {
    pub(super) fn of(stored: &'a Stored) -> Self {
        let known = HashMap::new();
        Self { stored, known }
    }

    pub(super) async fn fill(&mut self, author: &mut AuthorView) -> Result<(), Failure> {
        if let Some(name) = self.known.get(&author.pubkey) {
            author.name.clone_from(name);
            return Ok(());
        }
        *author = self.stored.profile_of(author.pubkey).await?.author;
        self.known.insert(author.pubkey, author.name.clone());
        Ok(())
    }
}
