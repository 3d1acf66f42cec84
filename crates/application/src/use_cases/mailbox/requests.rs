//! The requests with which front ends show a topic's mailbox and add, replace or drop its Nostr relays.
//!
//! A mailbox is the set of relays at which a private topic's posts wait for members who are offline. Each device has
//! its own list of relays. Adding relays also writes a *proposal*, an entry in the topic's key-value store, which the
//! other members accept or decline here. A new relay must first pass the test in `trial`.
//!
//! In these functions, `by` is the signed-in browser that makes the request, if one does. Its changes are recorded so
//! that the user can revert them.

mod changing;
mod file_servers;

use std::{collections::BTreeSet, time::Duration};

use futures_util::future::try_join_all;
use kukuri_domain::{
    TopicId, TopicName, TopicRef,
    limits::{MAILBOX_DEVICES_MAX, MAILBOX_STATEMENT_BYTES_MAX, PROPOSED_RELAYS_MAX},
    mailbox::{RelayUrl, packed_len},
    topic::{GroupId, Visibility},
};
use kukuri_protocol::{membership::Refused, safeguard::Safeguard};

use super::{Mailboxes, warnings::Warnings};
use crate::{
    Failure,
    catalogue::problems::MailboxProblem,
    engine::{GroupError, TopicHandle, talks::all_talks},
    use_cases::{
        context::{Local, Running, Stored},
        mailbox::record::{CHOICES, Choices, Proposal, find_proposal},
    },
    views::{BrowserId, Changed, MailboxView, NodeEvent, Standing, SwitchedOnView, UnfitRelay},
};

/// How long an invite waits for the mailbox to be read.
const READ_BEFORE_INVITE: Duration = Duration::from_secs(5);

/// The size of a log from which invites are no longer kept. A newcomer needs the whole log from the mailbox, with her
/// admission.
const KEPT_LOG_BYTES_MAX: usize = MAILBOX_STATEMENT_BYTES_MAX - 8 * 1024;

/// A topic that can have a mailbox.
struct Target {
    topic: TopicHandle,
    group: GroupId,
    /// Whether the topic is a direct message.
    is_talk: bool,
}

impl Target {
    /// Fails unless this device is currently a member of the topic.
    fn check_is_in(&self) -> Result<(), GroupError> {
        match self.topic.group().map(|group| group.standing()) {
            Some(Standing::In) => Ok(()),
            _ => Err(Refused::NotAMember.into()),
        }
    }
}

impl Local {
    pub(crate) async fn show_mailbox(&self, topic: &TopicRef) -> Result<MailboxView, Failure> {
        let stored = self.stored();
        let topic = stored.find_topic(topic).await?;
        stored
            .check_mailbox_topic(topic.id, topic.name, topic.visibility)
            .await?;
        stored.load_mailbox(topic.id).await
    }
}

impl Running {
    pub(crate) async fn suggest_relays(&self) -> Result<Vec<RelayUrl>, Failure> {
        Ok(self.mailboxes()?.services.suggested.clone())
    }

    /// Adds the relays that the user typed, which must all pass the trial.
    ///
    /// If none were typed and the topic has none, it adds the first suggested relays that pass. A direct message first
    /// inherits the relays of shared topics again.
    pub(crate) async fn add_relays(
        &self,
        topic: &TopicRef,
        typed: &[String],
        by: Option<&BrowserId>,
    ) -> Result<SwitchedOnView, Failure> {
        let typed = parse_relays(typed)?;
        let target = self.resolve_mailbox(topic).await?;
        let mailboxes = self.mailboxes()?;
        let group = target.group;
        let id = group.local_id();
        target.check_is_in()?;
        if typed.is_empty() && target.is_talk {
            let allow = |choices: &mut Choices| {
                choices.allow_inheriting(group);
                Ok(())
            };
            self.change_choices(by, group, allow).await?;
        }
        let choices = self.stored.load_choices().await?;
        let used = choices.relays_of(id);
        let mut unfit = Vec::new();
        let added = if !typed.is_empty() {
            // Check the limits on a copy first, so that no relay is contacted in vain.
            choices.clone().add(group, &typed)?;
            let new = Vec::from_iter(typed.iter().filter(|it| !used.contains(it)).cloned());
            if let Some(UnfitRelay { url, error }) =
                try_relays(mailboxes, &new).await?.into_iter().next()
            {
                let relay = url.host().to_owned();
                return Err(MailboxProblem::RelayUnfit { relay, why: error }.into());
            }
            typed
        } else if used.is_empty() {
            find_fit_relays(
                mailboxes,
                choices,
                group,
                PROPOSED_RELAYS_MAX,
                |_| true,
                &mut unfit,
            )
            .await?
        } else {
            Vec::new()
        };
        if !added.is_empty() {
            let new = Vec::from_iter(added.iter().filter(|it| !used.contains(it)).cloned());
            mailboxes.accept_file_servers(&new).await?;
            self.change_choices(by, group, |choices| choices.add(group, &added))
                .await?;
            self.propose_first(by, &target.topic, &added).await?;
        }
        let mailbox = self.announce_mailbox(id).await?;
        Ok(SwitchedOnView { mailbox, unfit })
    }

    /// Replaces the relays that have failed for a week with as many suggested ones.
    pub(crate) async fn replace_relays(
        &self,
        topic: &TopicRef,
        by: Option<&BrowserId>,
    ) -> Result<SwitchedOnView, Failure> {
        let target = self.resolve_mailbox(topic).await?;
        let group = target.group;
        let id = group.local_id();
        target.check_is_in()?;
        let failing = BTreeSet::from_iter(self.stored.load_mailbox(id).await?.replaceable());
        if failing.is_empty() {
            return Err(MailboxProblem::NoRelayToReplace {
                topic: target.topic.name(),
            }
            .into());
        }
        let choices = self.stored.load_choices().await?;
        let mut without = choices.clone();
        without.drop_relays(group, &failing);
        let is_new = |url: &RelayUrl| !choices.has_answered(id, url);
        let mut unfit = Vec::new();
        let added = find_fit_relays(
            self.mailboxes()?,
            without,
            group,
            failing.len(),
            is_new,
            &mut unfit,
        )
        .await?;
        let replace = |choices: &mut Choices| {
            choices.drop_relays(group, &failing);
            choices.add(group, &added)
        };
        self.change_choices(by, group, replace).await?;
        self.propose_first(by, &target.topic, &added).await?;
        let mailbox = self.announce_mailbox(id).await?;
        Ok(SwitchedOnView { mailbox, unfit })
    }

    pub(crate) async fn try_suggested_relays(&self) -> Result<Vec<UnfitRelay>, Failure> {
        let mailboxes = self.mailboxes()?;
        try_relays(mailboxes, &mailboxes.services.suggested).await
    }

    /// Hides the current warnings about missed messages, and about the user's messages that are not in the mailbox.
    pub(crate) async fn dismiss_mailbox_warnings(
        &self,
        topic: &TopicRef,
    ) -> Result<MailboxView, Failure> {
        let id = self.resolve_mailbox(topic).await?.group.local_id();
        if let Some(status) = self.mailboxes()?.status(id).await {
            let dismiss = |warnings: &mut Warnings| {
                warnings.dismiss(&status.evidence.left_out, self.stored.now())
            };
            Warnings::update(self.stored.book.as_ref(), &self.engine, id, dismiss).await?;
        }
        self.announce_mailbox(id).await
    }

    /// Accepts or declines the relays that a member has proposed.
    ///
    /// `seen` are the relays that the user was shown, and may be empty. The request fails if the proposal has changed
    /// and no longer has all of them.
    pub(crate) async fn answer_proposal(
        &self,
        topic: &TopicRef,
        is_accepted: bool,
        seen: &[String],
        by: Option<&BrowserId>,
    ) -> Result<MailboxView, Failure> {
        let seen = parse_relays(seen)?;
        let Target { topic, group, .. } = self.resolve_mailbox(topic).await?;
        let id = group.local_id();
        let choices = self.stored.load_choices().await?;
        let Some(proposal) = self.stored.find_proposal_to_answer(&choices, id).await? else {
            return Err(MailboxProblem::NoMailboxProposal {
                topic: topic.name(),
            }
            .into());
        };
        if !seen.iter().all(|relay| proposal.relays.contains(relay)) {
            return Err(MailboxProblem::MailboxProposalChanged {
                topic: topic.name(),
            }
            .into());
        }
        let used = self.stored.load_choices().await?.relays_of(id);
        let answer = |choices: &mut Choices| {
            // The answer applies to the relays that the user saw, or else to the unanswered ones. If all were answered
            // before, it applies to the whole proposal, so that the user can take back an earlier refusal.
            let open = proposal
                .relays
                .iter()
                .filter(|relay| !choices.has_answered(id, relay));
            let candidates = [
                seen.clone(),
                open.cloned().collect(),
                proposal.relays.clone(),
            ];
            let relays = candidates
                .into_iter()
                .find(|relays| !relays.is_empty())
                .unwrap_or_default();
            if !is_accepted {
                choices.decline(group, &relays);
                return Ok(());
            }
            // Accepting only adds relays, so that a forged proposal cannot lead members away from those they use. Only
            // simulations switch this safeguard off.
            if !Safeguard::AcceptOnlyAdds.is_on() {
                choices.switch_off(group);
            }
            choices.add(group, &relays)
        };
        // The yes covers the file servers too. It is recorded first, so that the first head names them.
        let mut answered = self.stored.load_choices().await?;
        answer(&mut answered)?;
        let new = Vec::from_iter(&answered.relays_of(id) - &used);
        self.mailboxes()?.accept_file_servers(&new).await?;
        self.change_choices(by, group, answer).await?;
        self.announce_mailbox(id).await
    }

    /// Stops using the relays in `typed`. If that is empty, it switches the mailbox off and declines the proposal.
    pub(crate) async fn drop_relays(
        &self,
        topic: &TopicRef,
        typed: &[String],
        by: Option<&BrowserId>,
    ) -> Result<MailboxView, Failure> {
        let typed = BTreeSet::from_iter(parse_relays(typed)?);
        let Target { topic, group, .. } = self.resolve_mailbox(topic).await?;
        let id = group.local_id();
        let choices = self.stored.load_choices().await?;
        if let Some(unknown) = typed.iter().find(|relay| !choices.has_answered(id, relay)) {
            let relay = unknown.to_string();
            return Err(MailboxProblem::RelayNotUsed {
                topic: topic.name(),
                relay,
            }
            .into());
        }
        let proposal = find_proposal(self.stored.store.as_ref(), id, self.stored.now()).await?;
        let proposal = proposal.or_else(|| choices.find_invited(id));
        let drop = |choices: &mut Choices| {
            if typed.is_empty() {
                choices.switch_off(group);
                choices.decline(group, proposal.as_ref().map_or(&[], |it| &it.relays));
            } else {
                choices.drop_relays(group, &typed);
            }
            Ok(())
        };
        self.change_choices(by, group, drop).await?;
        self.trim_proposal(by, &topic, None).await?;
        self.announce_mailbox(id).await
    }

    pub(crate) async fn flush_mailbox(
        &self,
        topic: &TopicRef,
        timeout_ms: u64,
    ) -> Result<MailboxView, Failure> {
        let id = self.stored.find_readable(topic).await?.id;
        self.flush_parcels(Some(id), Duration::from_millis(timeout_ms))
            .await;
        self.stored.load_mailbox(id).await
    }

    /// Waits until this device has sent what it can to the relays of a topic, or of all topics if `topic` is `None`.
    ///
    /// It first waits for the scaled-down copies of pictures that are being made, since those go there too. Both waits
    /// together take at most `patience`.
    pub(crate) async fn flush_parcels(&self, topic: Option<TopicId>, patience: Duration) {
        if let Some(mailboxes) = &self.stored.mailboxes {
            let began = tokio::time::Instant::now();
            if let Some(files) = &self.files {
                files.finish_small_copies(patience).await;
            }
            let rest = patience.saturating_sub(began.elapsed());
            mailboxes.flush(topic, rest).await;
        }
    }

    /// Returns the relays that an invite to a topic names, and whether the mailbox can carry an admission.
    ///
    /// It first reads the mailbox if that is still to be done, so that the invite does not end at an old removal.
    pub(crate) async fn plan_invite(
        &self,
        topic: &TopicHandle,
    ) -> Result<(Vec<RelayUrl>, bool), Failure> {
        let id = topic.keys().id;
        let mut relays = Vec::from_iter(self.stored.load_choices().await?.relays_of(id));
        let Some(mailboxes) = self
            .stored
            .mailboxes
            .as_ref()
            .filter(|_| !relays.is_empty())
        else {
            return Ok((Vec::new(), false));
        };
        if mailboxes
            .status(id)
            .await
            .is_none_or(|it| it.read.is_empty())
        {
            mailboxes.flush(Some(id), READ_BEFORE_INVITE).await;
        }
        let status = mailboxes.status(id).await.unwrap_or_default();
        let proposal = find_proposal(self.stored.store.as_ref(), id, self.stored.now()).await?;
        let proposed = proposal.map(|it| it.relays).unwrap_or_default();
        relays.sort_by_key(|it| (!proposed.contains(it), !status.read.contains(it)));
        relays.truncate(PROPOSED_RELAYS_MAX);
        let log = self.stored.book.group(id).await?.map(|it| it.statements);
        let log_bytes: usize = log.iter().flatten().map(packed_len).sum();
        let devices = topic.group().map_or(0, |it| it.endpoints().len());
        let can_admit = status.evidence.pause.is_none()
            && devices < MAILBOX_DEVICES_MAX
            && log_bytes < KEPT_LOG_BYTES_MAX;
        Ok((relays, can_admit))
    }

    /// Records the relays that an accepted invite names, so that the user can accept them while this device waits.
    pub(crate) async fn record_invited_relays(
        &self,
        group: GroupId,
        proposal: Proposal,
    ) -> Result<(), Failure> {
        if !proposal.relays.is_empty() {
            let record = |choices: &mut Choices| choices.record_invited(group, proposal);
            self.stored.book.update_record(CHOICES, record).await?;
        }
        Ok(())
    }

    /// Proposes to the other members the relays that were just added, followed by as many other used ones as fit.
    async fn propose_first(
        &self,
        by: Option<&BrowserId>,
        topic: &TopicHandle,
        added: &[RelayUrl],
    ) -> Result<(), Failure> {
        let mut others = self.stored.load_choices().await?.relays_of(topic.keys().id);
        others.retain(|relay| !added.contains(relay));
        let proposed = added
            .iter()
            .cloned()
            .chain(others)
            .take(PROPOSED_RELAYS_MAX);
        self.propose(by, topic, proposed.collect()).await
    }

    pub(super) fn mailboxes(&self) -> Result<&Mailboxes, Failure> {
        self.stored.mailboxes.as_ref().ok_or_else(Failure::no_node)
    }

    async fn resolve_mailbox(&self, topic: &TopicRef) -> Result<Target, Failure> {
        let topic = self.resolve_handle(topic).await?;
        let keys = topic.keys();
        let is_talk = self
            .stored
            .check_mailbox_topic(keys.id, topic.name(), keys.visibility)
            .await?;
        let group = keys.group;
        Ok(Target {
            topic,
            group,
            is_talk,
        })
    }

    /// Makes other screens read the topics again, and returns the mailbox.
    pub(super) async fn announce_mailbox(&self, topic: TopicId) -> Result<MailboxView, Failure> {
        self.engine.broadcast(NodeEvent::changed(Changed::Names));
        self.stored.load_mailbox(topic).await
    }
}

impl Stored {
    /// Refuses a topic that can have no mailbox. Returns whether the topic is a direct message.
    async fn check_mailbox_topic(
        &self,
        id: TopicId,
        name: TopicName,
        visibility: Visibility,
    ) -> Result<bool, Failure> {
        if visibility == Visibility::Public {
            return Err(MailboxProblem::MailboxNeedsPrivateTopic { topic: name }.into());
        }
        let talks = all_talks(self.store.as_ref()).await?;
        let with = talks
            .iter()
            .find(|talk| talk.topic == id)
            .map(|talk| talk.person);
        // The topic that the user's devices share, and their notes to themselves, have no other member.
        if name.is_of_devices() || with == Some(self.profile.author) {
            return Err(MailboxProblem::NoMailboxForOneself.into());
        }
        Ok(with.is_some())
    }
}

/// Parses the URLs that the user typed, and removes duplicates.
fn parse_relays(typed: &[String]) -> Result<Vec<RelayUrl>, MailboxProblem> {
    let mut seen = BTreeSet::new();
    let mut relays = Vec::new();
    for text in typed {
        let relay: RelayUrl = text.parse().map_err(|_| MailboxProblem::InvalidRelayUrl)?;
        if seen.insert(relay.clone()) {
            relays.push(relay);
        }
    }
    Ok(relays)
}

/// Tests relays concurrently, and returns those that fail.
async fn try_relays(
    mailboxes: &Mailboxes,
    relays: &[RelayUrl],
) -> Result<Vec<UnfitRelay>, Failure> {
    let errors = try_join_all(Vec::from_iter(
        relays.iter().map(|url| mailboxes.try_relay(url)),
    ))
    .await?;
    let outcomes = relays.iter().cloned().zip(errors);
    Ok(outcomes
        .filter_map(|(url, error)| Some(UnfitRelay { url, error: error? }))
        .collect())
}

/// Returns the first `count` suggested relays that satisfy `is_wanted`, fit the limits and pass the trial.
///
/// It contacts no more relays than it has to, and adds those that fail to `unfit`.
async fn find_fit_relays(
    mailboxes: &Mailboxes,
    choices: Choices,
    group: GroupId,
    count: usize,
    is_wanted: impl Fn(&RelayUrl) -> bool,
    unfit: &mut Vec<UnfitRelay>,
) -> Result<Vec<RelayUrl>, Failure> {
    let mut candidates = mailboxes.services.suggested.iter();
    let mut fit: Vec<RelayUrl> = Vec::new();
    // Each round fills `fit` up with new candidates, tests those, and drops the ones that fail. The first `passed`
    // relays have passed in earlier rounds.
    loop {
        let passed = fit.len();
        while fit.len() < count
            && let Some(candidate) = candidates.find(|url| is_wanted(url))
        {
            fit.push(candidate.clone());
            if choices.clone().add(group, &fit).is_err() {
                fit.pop();
            }
        }
        if fit.len() == passed {
            break;
        }
        unfit.extend(try_relays(mailboxes, &fit[passed..]).await?);
        fit.retain(|url| unfit.iter().all(|it| it.url != *url));
    }
    match (fit.is_empty(), unfit.first()) {
        (false, _) => Ok(fit),
        (true, None) => Err(MailboxProblem::NoRelaySuggested.into()),
        (true, Some(first)) => {
            let relay = first.url.host().to_owned();
            let why = first.error.clone();
            Err(MailboxProblem::NoRelayFit { relay, why }.into())
        }
    }
}
