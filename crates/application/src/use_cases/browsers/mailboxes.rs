//! Remembers what each browser changes of mailboxes, so that the user can revert it after a loss.
//!
//! Must never let a browser make a change that is not on the disk first, or after it was signed out.

use tokio::sync::MutexGuard;

use super::{BrowserRecord, Browsers};
use crate::{Failure, use_cases::mailbox_record::MailboxChanges, views::BrowserId};

impl Browsers {
    /// Keeps other changes of mailboxes, and signing out, waiting.
    pub(crate) async fn lock_mailboxes(&self) -> MutexGuard<'_, ()> {
        self.changing_mailbox.lock().await
    }

    /// Records a step that a browser is about to make.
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

    /// Takes the values that the user has changed in a step out of the changes of all browsers.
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

    /// The changes of a browser that can be reverted, also if it is no longer listed.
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
