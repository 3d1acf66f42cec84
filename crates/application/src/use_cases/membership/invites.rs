//! The requests that found a private topic, make and list its invites, and join a topic by an invite.
//!
//! A *ticket* is the text of an invite. This file adds to it the addresses at which the newcomer can reach members.
//! Each invite also has five *safety words*, which the two people compare by voice to rule out an impostor. Must never
//! put a ticket or a key into a log message or an error.

use kukuri_domain::{
    EventId, TopicName, TopicRef, UnixMs,
    roster::{Act, Statement, Ticket},
    topic::GroupId,
};
use kukuri_protocol::{
    json::record_key,
    membership::{Command, Done},
};

use crate::{
    Failure,
    catalogue::problems::TalkProblem,
    engine::{
        add_addresses, is_on_loopback,
        local::LocalReader,
        members,
        requests::INVITED,
        talks::all_talks,
        topic_names::{naming, naming_of_founded},
    },
    ports::RecordKey,
    use_cases::{
        account::preferences::InviteLabel,
        context::{Local, Running, apart, safety_words},
        lookup::{people::NameCache, rosters::group_of},
        mailbox::record::Proposal,
    },
    views::{AuthorView, InviteView, TicketView, TopicView},
};

/// The prefix of the record with the safety words of an invite that this device made; the invite's id follows.
///
/// The words are stored, and not derived from the membership log, because that log also has invites that stand for
/// members' requests for a new key after a theft. An admin must hear the words of those from the member, and never see
/// them on the screen. The record outlasts the invite, so that two people can compare the words after the join.
const WORDS: RecordKey<String> = record_key("invite-words/").expendable();

impl Local {
    /// Lists the invites of a topic that can still be used, or with `all` also the ended, used and revoked ones.
    pub(crate) async fn list_invites(
        &self,
        topic: &TopicRef,
        all: bool,
    ) -> Result<Vec<InviteView>, Failure> {
        let roster = self.find_readable_roster(topic).await?.1;
        let mut invites = members::invites(&roster);
        let mut names = NameCache::of(self.stored());
        invites.retain(|invite| all || !invite.is_closed);
        let preferences = self.stored().preferences().await?;
        let local = LocalReader::new(self.stored().store.as_ref());
        let me = self.stored().profile.author;
        // The id of the first statement is the group's.
        let founding = roster.log.as_ref().and_then(|log| log.statements().next());
        let group = founding.map(|it| GroupId(it.id().0));
        for invite in &mut invites {
            invite.label = preferences.invite_label(invite.id).await?;
            if !invite.is_closed || !invite.used_by.is_empty() {
                invite.words = local.get(WORDS.join(invite.id)).await?;
            }
            let statement = roster.log.as_ref().and_then(|log| log.get(invite.id));
            if let Some(Act::Invite { key, .. }) = statement.map(Statement::act) {
                invite.to = local.get(INVITED.join(key)).await?.map(AuthorView::from);
                let has_joined_by_it = invite.used_by.iter().any(|it| it.pubkey == me);
                if let Some(group) = group.filter(|_| has_joined_by_it) {
                    invite.words = Some(self.stored().safety_words.get(group, *key).await?);
                }
            }
            names.fill(&mut invite.by).await?;
            for author in invite.used_by.iter_mut().chain(&mut invite.to) {
                names.fill(author).await?;
            }
        }
        Ok(invites)
    }
}

impl Running {
    /// Founds a private topic called `name`.
    ///
    /// `local_name` is another name for it on this device, and `spelling` is the name as the user typed it.
    pub(crate) async fn create_private_topic(
        &self,
        name: TopicName,
        local_name: Option<TopicName>,
        spelling: Option<&str>,
    ) -> Result<TopicView, Failure> {
        let engine = self.engine.clone();
        let naming = naming_of_founded(&name, local_name)?;
        let founded = name.clone();
        let topic = apart(async move { Ok(engine.found_as(&founded, naming).await?) }).await?;
        self.keep_spelling(&topic, &name, spelling).await;
        self.build_topic_view(&topic).await
    }

    pub(crate) async fn accept_ticket(
        &self,
        ticket: &str,
        local_name: Option<TopicName>,
    ) -> Result<TopicView, Failure> {
        let ticket = Ticket::parse(ticket, self.is_on_loopback().await)?;
        self.refuse_moved_from(ticket.group.local_id()).await?;
        let naming = naming(&ticket.name, local_name.clone())?;
        let engine = self.engine.clone();
        let group = ticket.group;
        let proposal = Proposal {
            by: ticket.inviter,
            relays: ticket.appendix.relays.clone(),
        };
        let topic = apart(async move { Ok(engine.accept_as(ticket, naming).await?) }).await?;
        self.record_invited_relays(group, proposal).await?;
        // Somebody who was removed and is invited again still has the topic under its old name, so rename it.
        if let Some(name) = local_name.filter(|name| *name != topic.name()) {
            self.devices.rename(&topic, name).await?;
        }
        self.build_topic_view(&topic).await
    }

    /// Makes an invite, and returns its ticket. With `once`, only one person can join by it.
    ///
    /// An invite for one person is *kept* if the mailbox can carry the admission: it stays out of the log, and only this
    /// device admits by it. Any other goes into the log, so that every member can admit by it.
    pub(crate) async fn create_invite(
        &self,
        topic: &TopicRef,
        once: bool,
        expires_at: Option<UnixMs>,
        label: Option<&str>,
    ) -> Result<TicketView, Failure> {
        let label = label.map(InviteLabel::new).transpose()?;
        let topic = self.resolve_handle(topic).await?;
        let group = group_of(&topic)?;
        let talks = all_talks(self.stored.store.as_ref()).await?;
        if talks.iter().any(|talk| talk.topic == topic.keys().id) {
            return Err(TalkProblem::InviteToTalk { talk: topic.name() }.into());
        }
        // The statement states its end in seconds, where 0 means never.
        let until = expires_at.map_or(0, UnixMs::secs);
        let (relays, can_admit) = self.plan_invite(&topic).await?;
        let is_kept = once && can_admit;
        let command = if is_kept {
            Command::KeepInvite { until }
        } else {
            Command::Invite { once, until }
        };
        let Done::Invited(mut ticket) = group.command(command).await? else {
            return Err(Failure::unexpected("no ticket was made"));
        };
        ticket.appendix.relays = relays;
        let is_on_loopback = self.is_on_loopback().await;
        add_addresses(self.network.as_ref(), &mut ticket.peers, is_on_loopback).await;
        let id = ticket.group;
        let invite = ticket.secret.key();
        let words = safety_words::derive(id, invite).await?;
        // The label and the safety words are stored under the invite's id: that of its `Invite` statement, or the key of
        // a kept one.
        let log = group.roster().await?.log;
        let statements = log.iter().flat_map(|log| log.statements());
        let mut invites = statements.filter(
            |statement| matches!(statement.act(), Act::Invite { key, .. } if *key == invite),
        );
        let id = invites.next().map(|statement| statement.id());
        let id = id.or(is_kept.then_some(EventId(invite.0)));
        let id = id.ok_or_else(|| Failure::unexpected("no invite was made"))?;
        if let Some(label) = label {
            self.label_invite(id, label).await?;
        }
        let expires_at = (until != 0).then(|| UnixMs(until * 1_000));
        let local = self.engine.local();
        local.set(WORDS.join(id), Some(&words), None).await?;
        let spelling = self
            .stored
            .spell_name(topic.keys().id, &ticket.name)
            .await?;
        ticket.appendix.title = topic.find_title().await?;
        let text = ticket.encode_spelled(&spelling, is_on_loopback)?;
        Ok(TicketView {
            ticket: text.as_str().to_owned(),
            id,
            once,
            expires_at,
            words,
            // Only an invite in the log that expires gets a rendezvous point, at which the newcomer can find any member.
            has_meeting_place: until != 0 && !is_kept,
            is_kept,
        })
    }

    /// Whether this node is on the loopback interface, as in tests. Only then may tickets name loopback addresses.
    pub(crate) async fn is_on_loopback(&self) -> bool {
        is_on_loopback(self.network.as_ref()).await
    }
}
