//! Remembers what each browser changes in the mailboxes of topics, so that the user can revert it after losing a phone.
//!
//! A mailbox is the list of relays at which a topic's posts wait for members who are offline. `mailbox` calls this
//! around each change, which is called a *step*. A browser's change must be recorded on the disk before it is made, and
//! must be refused once that browser is signed out.

use tokio::sync::MutexGuard;

use super::{BrowserRecord, Browsers};
use crate::{Failure, use_cases::mailbox::record::MailboxChanges, views::BrowserId};

impl Browsers {
    /// Takes the lock that makes other changes of mailboxes, and the signing out of browsers, wait.
    pub(crate) async fn lock_mailboxes(&self) -> MutexGuard<'_, ()> {
        self.changing_mailbox.lock().await
    }

    /// Records a change that a browser is about to make. Fails if the browser is signed out.
    pub(crate) async fn record_mailbox_step(
        &self,
        browser: &BrowserId,
        step: MailboxChanges,
    ) -> Result<(), Failure> {
        self.update_record(browser, |record| {
            let all = &mut record.mailboxes;
            match all.iter_mut().find(|it| it.topic() == step.topic()) {
                Some(earlier) => earlier.append(step),
                None => all.push(step),
            }
            all.retain(|changes| !changes.is_empty());
        })
        .await
    }

    /// Removes from all browsers' records the values that the user has just changed outside a browser.
    ///
    /// Reverting a browser's changes then leaves those values alone.
    pub(crate) async fn yield_to_mailbox_step(&self, step: &MailboxChanges) -> Result<(), Failure> {
        let is_concerned = |changes: &MailboxChanges| changes.topic() == step.topic();
        let mut state = self.state().await?;
        if !state
            .records
            .iter()
            .any(|it| it.mailboxes.iter().any(is_concerned))
        {
            return Ok(());
        }
        let forget = |records: &mut Vec<BrowserRecord>| {
            for record in records {
                record.mailboxes.retain_mut(|changes| {
                    if is_concerned(changes) {
                        changes.yield_to(step);
                    }
                    !changes.is_empty()
                });
            }
            Ok(())
        };
        self.update(&mut state, forget).await
    }

    /// Lists the changes of a browser that can be reverted, even if the user has removed it from the list of browsers.
    pub(crate) async fn list_mailbox_changes(
        &self,
        browser: &BrowserId,
    ) -> Result<Vec<MailboxChanges>, Failure> {
        let now = self.clock.now().unix;
        let state = self.state().await?;
        let record = state.records.iter().find(|record| record.id == *browser);
        let record = record.filter(|record| record.is_revertible(now));
        Ok(record.map(|it| it.mailboxes.clone()).unwrap_or_default())
    }
}
