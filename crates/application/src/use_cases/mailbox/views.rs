//! Builds what front ends show of a topic's mailbox, the Nostr relays at which its posts wait for offline members.
//!
//! That is the state of each Nostr relay, the warnings about messages that may not arrive, and the relays that another
//! member has proposed. Without a running node, it shows what was last stored.

use std::collections::BTreeMap;

use kukuri_domain::TopicId;
use kukuri_protocol::mailbox::Status;

use super::{uploads::LAST_LIST, warnings::Warnings};
use crate::{
    Failure,
    engine::{Roster, talks::all_talks},
    use_cases::{
        context::Stored,
        files::HEALTH,
        mailbox::record::{
            CHOICES, Choices, OUTCOMES, Proposal, file_servers::read_answer, find_proposal,
        },
    },
    views::{
        FileServerView, FileServersView, Hold, MailboxFailure, MailboxProposal, MailboxRelay,
        MailboxRelayState, MailboxView, TopicView,
    },
};

impl Stored {
    /// Returns the mailbox of each of these private topics that has a relay or a proposal.
    pub(crate) async fn load_mailbox_views(
        &self,
        private: &[TopicId],
    ) -> Result<BTreeMap<TopicId, Box<MailboxView>>, Failure> {
        let mut views = BTreeMap::new();
        if !private.is_empty() {
            let choices = self.load_choices().await?;
            for &topic in private {
                let mailbox = self.build_mailbox(&choices, topic).await?;
                if mailbox != MailboxView::default() {
                    views.insert(topic, Box::new(mailbox));
                }
            }
        }
        Ok(views)
    }

    pub(crate) async fn load_mailbox(&self, topic: TopicId) -> Result<MailboxView, Failure> {
        self.build_mailbox(&self.load_choices().await?, topic).await
    }

    /// Whether `topic` is a direct message that has not opened, and can do so without a meeting.
    ///
    /// Its own mailbox must take messages, and nothing but their number or size may hold them back. The other person
    /// must also use the mailboxes of the topics that the two share, because the request travels through those.
    pub(crate) async fn opens_by_mailbox(&self, topic: &TopicView) -> Result<bool, Failure> {
        let Some((talk, mailboxes)) = topic.unopened_talk().zip(self.mailboxes.as_ref()) else {
            return Ok(false);
        };
        let mailbox = topic.mailbox.as_deref();
        let is_working = mailbox.is_some_and(|it| it.is_on() && it.pause.is_none());
        if !is_working || talk.hold.is_some_and(|hold| hold != Hold::OverLimit) {
            return Ok(false);
        }
        let talks = all_talks(self.store.as_ref()).await?;
        let choices = self.load_choices().await?;
        for choice in choices.all() {
            if talks.iter().all(|it| it.topic != choice.id())
                && let Some(status) = mailboxes.status(choice.id()).await
                && let Some(missing) = status.evidence.missing
                && missing.contains(&talk.with.pubkey)
            {
                return Ok(false);
            }
        }
        Ok(true)
    }

    pub(super) async fn load_choices(&self) -> Result<Choices, Failure> {
        Ok(self.book.record(CHOICES).await?.unwrap_or_default())
    }

    /// Builds the view of a mailbox from the user's choices, the live status and the stored results of each relay.
    async fn build_mailbox(
        &self,
        choices: &Choices,
        topic: TopicId,
    ) -> Result<MailboxView, Failure> {
        let mut view = self.show_proposal(choices, topic).await?;
        view.files = self.show_file_servers(choices, topic, &view).await?;
        let Some(choice) = choices.get(topic).filter(|choice| choice.has_relays()) else {
            return Ok(view);
        };
        let Status {
            mut relays,
            read,
            waiting,
            evidence,
        } = match &self.mailboxes {
            Some(mailboxes) => mailboxes.status(topic).await.unwrap_or_default(),
            None => Status::default(),
        };
        let mut saved = self.book.record(OUTCOMES).await?.unwrap_or_default();
        // List the relays in use and those from which this device still has to erase its posts. The states given here
        // apply only to relays without a live status, as when no node runs.
        let used = choice
            .relays()
            .into_iter()
            .map(|url| (url, MailboxRelayState::Idle));
        let clearing = choice
            .clearing()
            .iter()
            .map(|url| (url.clone(), MailboxRelayState::Clearing));
        let relays = Vec::from_iter(used.chain(clearing).map(|(url, state)| {
            let (state, outcome) = relays.remove(&url).unwrap_or((state, Default::default()));
            let outcome = outcome.after(saved.remove(&url).unwrap_or_default());
            (url, state, outcome)
        }));
        for (url, state, outcome) in relays.iter().cloned() {
            let is_inherited = choice.is_inherited(&url);
            // Offer to replace a relay only if it has failed for a week while another one worked, so that this device
            // being offline does not count against it.
            let is_outlived = relays
                .iter()
                .any(|(.., other)| outcome.is_outlived_by(other));
            view.relays.push(MailboxRelay {
                is_inherited,
                is_read: read.contains(&url),
                is_replaceable: is_outlived
                    && !is_inherited
                    && state != MailboxRelayState::Clearing,
                url,
                state,
                read_at: outcome.read_at,
                stored_at: outcome.stored_at,
                failure: outcome
                    .failure
                    .map(|(error, at)| MailboxFailure { error, at }),
            });
        }
        // `missing` are the members who have written to none of the relays, and is `None` until a relay was read.
        if let Some(people) = evidence.missing {
            let missing = view.missing.insert(Vec::new());
            for person in people {
                missing.push(self.get_profile(person).await?.author);
            }
        }
        // `unaware` are the members who write there, but do not encrypt for this device.
        for person in evidence.unaware {
            view.unaware.push(self.get_profile(person).await?.author);
        }
        let warnings = Warnings::load(self.book.as_ref(), self.engine.as_ref(), topic).await?;
        // Warn of a period of possibly missed messages only if this device is a member and the topic has another
        // device, which could have written some.
        if let Some(gap) = warnings.gap(self.now()).filter(|_| view.is_on()) {
            let has_others = |roster: Roster| roster.is_in && roster.state.places.len() > 1;
            view.gap = self
                .find_roster(topic)
                .await?
                .is_some_and(has_others)
                .then_some(gap);
        }
        Ok(MailboxView {
            unsent: evidence.unsent,
            left_out: warnings.count_left_out(&evidence.left_out),
            runs_twice: evidence.runs_twice,
            is_clock_doubted: evidence.is_clock_doubted,
            pause: evidence.pause,
            waiting,
            has_log: evidence.has_log,
            ..view
        })
    }

    /// Builds the view of the file servers that go with a topic's relays, and with those that `view` says are proposed.
    async fn show_file_servers(
        &self,
        choices: &Choices,
        topic: TopicId,
        view: &MailboxView,
    ) -> Result<Option<FileServersView>, Failure> {
        let used = choices.relays_of(topic);
        let proposal = view.proposal.as_ref().or(view.declined.as_ref());
        if used.is_empty() && proposal.is_none() {
            return Ok(None);
        }
        let list = match self.mailboxes.as_ref().and_then(|it| it.uploads.as_ref()) {
            Some(uploads) => uploads.services.list.clone(),
            None => self.book.record(LAST_LIST).await?.unwrap_or_default(),
        };
        let is_accepted = read_answer(self.book.as_ref()).await?;
        let mut health = self.book.record(HEALTH).await?.unwrap_or_default();
        let servers = Vec::from_iter(list.list_for(&used).iter().map(|url| {
            let health = health.remove(url).unwrap_or_default();
            FileServerView {
                url: url.clone(),
                worked_at: health.worked_at,
                failure: (health.failure).map(|(error, at)| MailboxFailure { error, at }),
            }
        }));
        let proposed = proposal.filter(|_| is_accepted != Some(false));
        let with_proposal = list
            .list_for(proposed.iter().flat_map(|it| &it.relays))
            .to_vec();
        let has_any = !servers.is_empty() || !with_proposal.is_empty();
        Ok(has_any.then_some(FileServersView {
            is_accepted,
            servers,
            with_proposal,
        }))
    }

    /// Builds a view that has only the relays that a member has proposed.
    ///
    /// They appear as `proposal` while the user has not answered some of them, and as `declined` if the user has
    /// declined all. Otherwise the view is empty.
    async fn show_proposal(
        &self,
        choices: &Choices,
        topic: TopicId,
    ) -> Result<MailboxView, Failure> {
        let mut view = MailboxView {
            is_off: choices.is_off(topic),
            ..MailboxView::default()
        };
        let used = choices.relays_of(topic);
        let is_open = |it: &Proposal| {
            it.relays
                .iter()
                .any(|relay| !choices.has_answered(topic, relay))
        };
        let is_shown =
            |it: &Proposal| is_open(it) || it.relays.iter().all(|relay| !used.contains(relay));
        let entry = find_proposal(self.store.as_ref(), topic, self.now()).await?;
        // Whether the proposal's author is still a member is checked last, because that reads the membership log.
        if !entry
            .iter()
            .chain(&choices.find_invited(topic))
            .any(is_shown)
        {
            return Ok(view);
        }
        let proposal = self.find_proposal_to_answer(choices, topic).await?;
        let Some(proposal) = proposal.filter(is_shown) else {
            return Ok(view);
        };
        let is_open = is_open(&proposal);
        let Proposal { by, mut relays } = proposal;
        let by = self.get_profile(by).await?.author;
        if is_open {
            relays.retain(|relay| !choices.has_answered(topic, relay));
            view.proposal = Some(MailboxProposal { by, relays });
        } else {
            view.declined = Some(MailboxProposal { by, relays });
        }
        Ok(view)
    }

    /// Returns the members' proposal, or else that of the invite by which this device came.
    pub(super) async fn find_proposal_to_answer(
        &self,
        choices: &Choices,
        topic: TopicId,
    ) -> Result<Option<Proposal>, Failure> {
        let proposal = self.find_members_proposal(topic).await?;
        Ok(proposal.or_else(|| choices.find_invited(topic)))
    }

    /// Returns the topic's proposal of relays, if both its author and the user are still members.
    pub(super) async fn find_members_proposal(
        &self,
        topic: TopicId,
    ) -> Result<Option<Proposal>, Failure> {
        let Some(proposal) = find_proposal(self.store.as_ref(), topic, self.now()).await? else {
            return Ok(None);
        };
        let roster = self.find_roster(topic).await?;
        let people = roster.map(|roster| roster.people()).unwrap_or_default();
        Ok(
            (people.contains(&proposal.by) && people.contains(&self.profile.author))
                .then_some(proposal),
        )
    }

    async fn find_roster(&self, topic: TopicId) -> Result<Option<Roster>, Failure> {
        Ok(match &self.engine {
            Some(engine) => engine.roster(topic).await?,
            None => self
                .book
                .group(topic)
                .await?
                .and_then(|group| self.read_roster(group)),
        })
    }
}
