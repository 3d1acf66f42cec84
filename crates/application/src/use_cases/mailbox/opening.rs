//! Tells the talks that have not opened through which shared topics they may do so without a meeting.
//!
//! Opening ends the first messages. So it must never happen unless the other person uses a relay of the talk.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use kukuri_domain::{AuthorId, TopicId, mailbox::RelayUrl};
use tokio::{sync::Notify, time::timeout};

use super::Mailboxes;
use crate::{
    Failure,
    use_cases::mailbox_record::{CHOICES, Choices},
};

/// Most time between two passes while a talk has not opened. No event tells that a hold has ended.
const RECHECK: Duration = Duration::from_secs(60);

/// What a pass has found.
#[derive(Default)]
pub(super) struct Pass {
    /// Whether it has sent or taken anything.
    pub(super) has_changed: bool,
    has_waiting: bool,
}

impl Mailboxes {
    /// Opens talks whenever they can, until the future is dropped.
    pub(super) async fn follow_openings(self, changed: Arc<Notify>) {
        self.engine.notify_on_log_change(&changed);
        loop {
            if Box::pin(self.open_talks()).await.has_waiting {
                // Either outcome is a reason for a pass.
                let _ = timeout(RECHECK, changed.notified()).await;
            } else {
                changed.notified().await;
            }
        }
    }

    /// Takes the next step of each talk that has one.
    pub(super) async fn open_talks(&self) -> Pass {
        let mut pass = Pass::default();
        let passing = async {
            let Some(choices) = self.ports.book.record(CHOICES).await? else {
                return Ok(());
            };
            for talk in self.talks.list_opening().await? {
                pass.has_waiting = true;
                let shared = self
                    .list_ways(&choices, choices.relays_of(talk.topic), talk.person)
                    .await;
                if !shared.is_empty() {
                    pass.has_changed |= Box::pin(self.talks.go_on_opening(&talk, &shared)).await?;
                }
            }
            Ok::<_, Failure>(())
        };
        if let Err(failure) = passing.await {
            tracing::info!(why = %failure.in_one_line(), "failed to open a talk through the mailbox");
        }
        pass
    }

    /// The topics in which one of these relays has the head of a person.
    async fn list_ways(
        &self,
        choices: &Choices,
        relays: BTreeSet<RelayUrl>,
        person: AuthorId,
    ) -> BTreeSet<TopicId> {
        let mut ways = BTreeSet::new();
        for choice in choices.all() {
            let readers = self
                .status(choice.id())
                .await
                .unwrap_or_default()
                .evidence
                .readers;
            if readers
                .iter()
                .any(|(relay, people)| relays.contains(relay) && people.contains(&person))
            {
                ways.insert(choice.id());
            }
        }
        ways
    }
}
