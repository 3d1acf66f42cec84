//! Stores changes to a topic's mailbox: the relays that this device uses, and those that it proposes to others.
//!
//! A signed-in browser can make such changes too, and the user can revert all that one browser did, for example after
//! losing a phone. So every request that changes a mailbox writes through here, where a browser's change is recorded.

use kukuri_domain::{
    TopicRef,
    mailbox::{PROPOSAL_KEY, RelayUrl},
    topic::GroupId,
};
use tokio::sync::MutexGuard;

use crate::{
    Failure,
    catalogue::problems::MailboxProblem,
    engine::TopicHandle,
    use_cases::{
        context::Running,
        mailbox_record::{CHOICES, Choices, MailboxChanges, find_proposal},
        preferences::{json, write},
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

    /// Changes the choices for a topic, and acts on them. `by` is the browser that asks, if one does.
    pub(super) async fn change_choices(
        &self,
        by: Option<&BrowserId>,
        group: GroupId,
        change: impl Fn(&mut Choices) -> Result<(), MailboxProblem>,
    ) -> Result<(), Failure> {
        let mailboxes = self.mailboxes()?;
        let lock = self.lock_mailboxes().await;
        let before = self.stored.load_choices().await?;
        let mut after = before.clone();
        change(&mut after)?;
        let step = MailboxChanges::between(group, &before, &after);
        let commit = async { Ok(self.stored.book.update_record(CHOICES, change).await??) };
        self.make_step(by, step, commit).await?;
        drop(lock);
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

    /// Takes the relays that this device does not use out of the user's own proposal.
    ///
    /// If the present proposal was written by the browser whose changes are being `reverted`, it starts from the
    /// proposal that the browser replaced.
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
    /// A browser's change is recorded before the commit, so that it can always be reverted. Any other change takes the
    /// values that it touches out of the browsers' records.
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

    async fn lock_mailboxes(&self) -> Option<MutexGuard<'_, ()>> {
        Some(self.stored.browsers.as_ref()?.lock_mailboxes().await)
    }
}
