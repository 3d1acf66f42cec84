//! Sets up new direct messages through the mailbox, so that their two people need not be online at the same time.
//!
//! A direct message (a *talk*) begins as a request in a topic that both people share, and that request carries the
//! first messages. It is *open* once it has become a private topic of both people. The mailbox is the set of Nostr
//! relays at which a topic's events wait for offline members. This file finds the shared topics whose mailbox the other
//! person reads, and `talks` sends the next step of the setup through those topics.
//!
//! Once the direct message is open, messages no longer travel with the request. So it must never be opened this way
//! unless the other person uses one of the direct message's own relays, or later messages would not reach them.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use kukuri_domain::{AuthorId, TopicId, mailbox::RelayUrl};
use tokio::{sync::Notify, time::timeout};

use super::{Mailboxes, driver::Request};
use crate::{
    Failure,
    use_cases::mailbox::record::{CHOICES, Choices},
};

/// The longest time between two passes while a direct message waits to open.
///
/// Polling is needed because a mailbox holds posts back while a lost device could read them, and no event says when
/// that ends.
const RECHECK: Duration = Duration::from_secs(60);

/// The result of one pass through the direct messages that wait to open.
#[derive(Default)]
pub(super) struct Pass {
    /// Whether any direct message has advanced by a step.
    pub(super) has_changed: bool,
    /// Whether any direct message was waiting to open.
    has_waiting: bool,
}

impl Mailboxes {
    /// Opens direct messages whenever that becomes possible, until the future is dropped.
    pub(super) async fn follow_openings(self, changed: Arc<Notify>) {
        self.engine.notify_on_log_change(&changed);
        loop {
            if self.open_talks().await.has_waiting {
                // A change and the timeout are both reasons for another pass.
                let _ = timeout(RECHECK, changed.notified()).await;
            } else {
                changed.notified().await;
            }
        }
    }

    /// Takes the next step for each direct message that waits to open and can go on.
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
                if !shared.is_empty() && self.talks.go_on_opening(&talk, &shared).await? {
                    pass.has_changed = true;
                    // A hold that kept this device from writing its head may have ended.
                    self.send(Request::Reload(talk.topic)).await;
                }
            }
            Ok::<_, Failure>(())
        };
        if let Err(failure) = passing.await {
            tracing::info!(why = %failure.in_one_line(), "failed to open a talk through the mailbox");
        }
        pass
    }

    /// Lists the topics in whose mailbox `person` is seen to take part at one of these relays.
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
