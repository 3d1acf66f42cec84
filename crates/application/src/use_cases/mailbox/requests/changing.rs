//! Stores changes to a topic's mailbox: the relays that this device uses, and those that it proposes to others.
//!
//! A mailbox is the set of Nostr relays at which a topic's posts wait for members who are offline. A signed-in browser
//! can change it too, and the user can revert all that one browser did, for example after losing a phone. So every
//! request that changes a mailbox writes through here, where a browser's change is recorded.

use kukuri_domain::{
    TopicRef,
    mailbox::{PROPOSAL_KEY, RelayUrl},
    topic::GroupId,
};
use kukuri_protocol::membership::Command;
use tokio::sync::MutexGuard;

use crate::{
    Failure,
    catalogue::problems::MailboxProblem,
    engine::TopicHandle,
    use_cases::{
        account::preferences::{json, write},
        context::Running,
        mailbox::record::{CHOICES, Choices, MailboxChanges, find_proposal},
    },
    views::{BrowserId, MailboxChangeView, Standing},
};

impl Running {
    /// Reverts what a browser has changed in a topic's mailbox, and returns those changes.
    ///
    /// The relays that come back are not tested again, because the user had chosen them before.
    pub(crate) async fn revert_mailbox(
        &self,
        topic: &TopicRef,
        browser: &str,
    ) -> Result<MailboxChangeView, Failure> {
        let id = self.stored.find_readable(topic).await?.id;
        let browser = BrowserId(browser.to_owned());
        let all = self
            .stored
            .browsers()?
            .list_mailbox_changes(&browser)
            .await?;
        let changes = all.into_iter().find(|changes| changes.topic() == id);
        let views = self.stored.show_mailbox_changes(&browser).await?;
        let view = views.into_iter().find(|view| view.topic_id == id);
        let (changes, view) = changes.zip(view).ok_or(MailboxProblem::NothingToRevert)?;
        let group = changes.group();
        self.change_choices(None, group, |choices| changes.revert(choices))
            .await?;
        if let Some(topic) = self.engine.topic(&id) {
            self.trim_proposal(None, &topic, Some(&changes)).await?;
        }
        self.announce_mailbox(id).await?;
        Ok(view)
    }

    /// Applies `change` to the stored choice of relays, and starts or stops using relays accordingly.
    ///
    /// `by` is the browser that asks for the change, if one does.
    pub(super) async fn change_choices(
        &self,
        by: Option<&BrowserId>,
        group: GroupId,
        change: impl Fn(&mut Choices) -> Result<(), MailboxProblem>,
    ) -> Result<(), Failure> {
        let mailboxes = self.mailboxes()?;
        let lock = self.lock_mailboxes().await;
        // Run the change on a copy first to learn what it alters, since a browser's change is recorded before its
        // commit.
        let before = self.stored.load_choices().await?;
        let mut after = before.clone();
        change(&mut after)?;
        let step = MailboxChanges::between(group, &before, &after);
        let commit = async { Ok(self.stored.book.update_record(CHOICES, change).await??) };
        self.make_step(by, step, commit).await?;
        drop(lock);
        // Only the mailbox admits by a kept invite.
        let id = group.local_id();
        if after.relays_of(id).is_empty()
            && let Some(group) = self.engine.topic(&id).and_then(|it| it.group().cloned())
        {
            group.command(Command::EndKeptInvites).await?;
        }
        mailboxes.review().await
    }

    /// Writes the entry that proposes `relays` to the other members, if it differs. An empty list deletes the entry.
    pub(super) async fn propose(
        &self,
        by: Option<&BrowserId>,
        topic: &TopicHandle,
        relays: Vec<RelayUrl>,
    ) -> Result<(), Failure> {
        let _lock = self.lock_mailboxes().await;
        let current = self.stored.find_members_proposal(topic.keys().id).await?;
        let current = current.map(|it| it.relays).unwrap_or_default();
        if current == relays {
            return Ok(());
        }
        let value = (!relays.is_empty()).then(|| json(&relays)).transpose()?;
        let writes = vec![write(PROPOSAL_KEY, value)?];
        let step = MailboxChanges::of_proposal(topic.keys().group, current, relays);
        let commit = async {
            topic.write_entries(writes).await?;
            Ok(())
        };
        self.make_step(by, step, commit).await
    }

    /// Removes from the topic's proposal the relays that this device does not use. Another member's proposal is left
    /// alone.
    ///
    /// If `reverted` holds a browser's changes that are being undone, and that browser wrote the current proposal, the
    /// proposal that it replaced is restored and trimmed instead.
    pub(super) async fn trim_proposal(
        &self,
        by: Option<&BrowserId>,
        topic: &TopicHandle,
        reverted: Option<&MailboxChanges>,
    ) -> Result<(), Failure> {
        let id = topic.keys().id;
        let is_in = topic
            .group()
            .is_some_and(|it| it.standing() == Standing::In);
        let proposal = find_proposal(self.stored.store.as_ref(), id, self.stored.now()).await?;
        if !is_in
            || proposal
                .as_ref()
                .is_some_and(|it| it.by != self.stored.profile.author)
        {
            return Ok(());
        }
        let own = proposal.map(|it| it.relays).unwrap_or_default();
        let earlier = reverted.and_then(|changes| changes.find_earlier_proposal(&own));
        let mut relays = earlier.unwrap_or(&own).to_vec();
        let used = self.stored.load_choices().await?.relays_of(id);
        relays.retain(|relay| used.contains(relay));
        self.propose(by, topic, relays).await
    }

    /// Commits one change, and keeps the record of what browsers have changed up to date.
    ///
    /// A browser's change is recorded before the commit, so that it can always be reverted. A change that the user
    /// makes outside a browser removes the values that it touches from the browsers' records, so that no revert undoes
    /// it.
    async fn make_step(
        &self,
        by: Option<&BrowserId>,
        step: MailboxChanges,
        commit: impl Future<Output = Result<(), Failure>>,
    ) -> Result<(), Failure> {
        if let Some(browser) = by {
            self.stored
                .browsers()?
                .record_mailbox_step(browser, step)
                .await?;
            return commit.await;
        }
        commit.await?;
        if let Some(browsers) = &self.stored.browsers
            && let Err(failure) = browsers.yield_to_mailbox_step(&step).await
        {
            // The change is committed, so do not fail. A stale record is harmless: a value is reverted only while it is
            // still what the browser set.
            tracing::warn!(why = %failure.in_one_line(), "failed to update what browsers have changed");
        }
        Ok(())
    }

    /// Takes the lock that serialises changes of mailboxes. Returns `None` if this node has no support for browsers.
    async fn lock_mailboxes(&self) -> Option<MutexGuard<'_, ()>> {
        Some(self.stored.browsers.as_ref()?.lock_mailboxes().await)
    }
}
