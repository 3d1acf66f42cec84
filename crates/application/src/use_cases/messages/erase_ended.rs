//! Erases deleted and expired messages and values from this device's disk, with their files, and replaced drafts (ADR
//! 0100). Values go by the same steps as deleted messages (ADR 0119).
//!
//! **Erasing cannot be undone, so it waits until neither a wrong clock nor a thief can be the cause.**
//!
//! A message is hidden as soon as it is deleted or expires. This task of a running node then erases it, in a round once
//! a minute:
//!
//! 1. It asks whether a second clock, such as a member's or a relay's, agrees with this device's
//!    (`engine::second_clock`). Without one, expired messages stay hidden but are not erased.
//! 2. It counts the user's expired posts whose receipt a member has not confirmed, so that the user can be told after
//!    the posts are gone (`timer::expired_unconfirmed`).
//! 3. A stolen device can delete messages in its person's name. So it asks who has been robbed (`recovery::deletions`),
//!    and takes their deletions out of the store's queue. Those deletions then only hide their messages.
//! 4. The store erases what is due (`EventStore::erase_ended`). If an erased note to self was copied from an earlier
//!    topic of notes, its original is deleted too (`talks`). The mailboxes, which keep recent events at relays for
//!    offline members, are told to drop the erased events.
//! 5. The files that only the erased messages used are removed (`files`).
//! 6. The user's edits of deleted posts are deleted, and once an hour replaced drafts are erased (`preferences`).
//!
//! To erase a whole profile, see `account::erase_profile`.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use futures_util::FutureExt as _;
use kukuri_domain::UnixMs;
use kukuri_protocol::safeguard::Safeguard;
use tokio::{
    sync::Notify,
    time::{Instant, sleep},
};

use crate::{
    Failure,
    engine::{Engine, Ports, unsent::MESSAGE_PREFIXES},
    ports::erasable_until,
    use_cases::{
        devices::recovery::Recovery, files::Files,
        messages::timer::expired_unconfirmed::UnconfirmedCounter, talks::Talks,
    },
    views::TopicEvent,
};

/// The time between two rounds.
const PERIOD: Duration = Duration::from_secs(60);

/// The time between two searches for overwritten drafts and local records (`erase_entries`).
const ENTRIES_PERIOD: Duration = Duration::from_secs(60 * 60);

/// The longest duration of a round. The next round then checks for thieves again.
///
/// This is well below the minute that a deletion waits in the store's queue, so none is erased unchecked.
const ROUND_MAX: Duration = Duration::from_secs(5);

/// The task that erases, with the services that it asks.
pub(crate) struct Eraser {
    pub(crate) engine: Engine,
    pub(crate) ports: Ports,
    pub(crate) recovery: Recovery,
    pub(crate) talks: Talks,
    pub(crate) unconfirmed: UnconfirmedCounter,
    pub(crate) files: Option<Arc<Files>>,
}

/// How a round has ended.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Round {
    Done,
    /// The round ran out of time, and more is due.
    Unfinished,
    /// Nothing was erased, because not all private topics run yet, and the membership log of any of them may show a
    /// theft.
    TooEarly,
}

impl Eraser {
    /// Erases what is due, until the future is dropped.
    pub(crate) async fn run(self) {
        let joined = Arc::new(Notify::new());
        self.engine
            .notify_on(|_, event| *event == TopicEvent::TopicJoined, &joined);
        let changed = Arc::new(Notify::new());
        self.engine
            .notify_on(|_, event| may_leave_stray_edits(event), &changed);
        let mut entries_due_at = Instant::now();
        // This is an endless loop, because only a simulation switches the safeguard off.
        while Safeguard::EraseEnded.is_on() {
            let round = log_failure(self.erase_messages().await);
            if round == Some(Round::Unfinished) {
                continue;
            }
            if round == Some(Round::Done) && changed.notified().now_or_never().is_some() {
                log_failure(self.delete_stray_edits().await);
            }
            if entries_due_at <= Instant::now() {
                log_failure(self.erase_entries().await);
                entries_due_at = Instant::now() + ENTRIES_PERIOD;
            }
            // Do not wait for the whole period if a second clock has just agreed, or an awaited topic has started.
            tokio::select! {
                biased;
                () = self.engine.second_clock().caught_up() => entries_due_at = Instant::now(),
                () = joined.notified(), if round == Some(Round::TooEarly) => {}
                () = sleep(PERIOD) => {}
            }
        }
    }

    /// Runs steps 1 to 5 of this module's header.
    async fn erase_messages(&self) -> Result<Round, Failure> {
        let agreed_now = self.agreed_now();
        if let Some(now) = agreed_now {
            // Only log a failure: a count that cannot be stored must not keep posts on the disk.
            log_failure(self.unconfirmed.count_until(now).await);
        }
        let began = Instant::now();
        let store = &self.ports.store;
        let deleters = store.list_deleters().await?;
        let Some(robbed) = self.recovery.find_robbed(deleters).await? else {
            return Ok(Round::TooEarly);
        };
        for (topic, author) in robbed {
            store.cancel_erasing(topic, author).await?;
        }
        // The store erases in batches. Collect the files that the erased messages referred to.
        let mut named = BTreeSet::new();
        let round = loop {
            let erased = store.erase_ended(agreed_now).await?;
            if erased.topics.is_empty() {
                break Round::Done;
            }
            named.extend(erased.files);
            self.talks.delete_originals(erased.deleted_posts).await?;
            // Tell the mailboxes, because the relays may still hold a copy of an event that was erased.
            self.engine
                .changes()
                .add(|changes| changes.events.extend(erased.topics));
            if began.elapsed() >= ROUND_MAX {
                break Round::Unfinished;
            }
        };
        if let Some(files) = self.files.as_ref().filter(|_| !named.is_empty()) {
            files.remove_erased(&named).await?;
        }
        Ok(round)
    }

    /// Deletes the user's edits of posts that are deleted.
    ///
    /// Deleting a post also deletes its edits, but only those that had reached the deleting device.
    async fn delete_stray_edits(&self) -> Result<(), Failure> {
        let me = self.ports.identity.author();
        for topic in self.engine.topics() {
            for id in topic.stored_ids() {
                for edit in self.ports.store.list_stray_edits(id, me).await? {
                    if let Err(error) = topic.delete(edit).await {
                        tracing::debug!(%error, "failed to delete an edit of a deleted post");
                    }
                }
            }
        }
        Ok(())
    }

    /// Erases old copies of message text that are stored as key-value entries.
    ///
    /// These are overwritten local records, such as of unsent messages, that a crash has left behind, and overwritten
    /// drafts that the user's devices no longer sync.
    async fn erase_entries(&self) -> Result<(), Failure> {
        for prefix in MESSAGE_PREFIXES {
            self.engine.local().erase_replaced(prefix).await?;
        }
        let until = self.agreed_now().map(erasable_until);
        let preferences = &self.recovery.devices.preferences;
        preferences.erase_replaced_drafts(until).await
    }

    /// The present time, if a second clock confirms it. Only a simulation switches that safeguard off.
    fn agreed_now(&self) -> Option<UnixMs> {
        let clock = self.ports.clock.as_ref();
        if !Safeguard::RequireSecondClock.is_on() {
            return Some(clock.now().unix);
        }
        self.engine.second_clock().agreed_now(clock)
    }
}

/// Whether an event may have brought an edit of a deleted post, or the deletion of an edited one.
fn may_leave_stray_edits(event: &TopicEvent) -> bool {
    matches!(
        event,
        TopicEvent::Post { .. }
            | TopicEvent::PostChanged { .. }
            | TopicEvent::Resync
            | TopicEvent::TopicJoined
            | TopicEvent::Standing { .. }
    )
}

/// Logs a failure and goes on, because a later round tries again.
fn log_failure<T>(outcome: Result<T, Failure>) -> Option<T> {
    let log = |failure: &Failure| tracing::info!(why = %failure.in_one_line(), "failed to erase what has ended");
    outcome.inspect_err(log).ok()
}
