//! Erases deleted and expired messages from this device, with their files, and replaced drafts (ADR 0100).
//!
//! The store knows what has ended. This adds what only a node knows: whose deletions a thief may have written, and whether
//! a second clock agrees. Must never erase before it has looked for thieves.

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
    engine::{Engine, Ports, talks::MESSAGE_PREFIXES},
    ports::erasable_until,
    use_cases::{
        files::Files, recovery::Recovery, talks::Talks, timer::unconfirmed::UnconfirmedCounter,
    },
    views::TopicEvent,
};

/// The time between two rounds.
const PERIOD: Duration = Duration::from_secs(60);

/// The time between two searches for replaced entries.
const ENTRIES_PERIOD: Duration = Duration::from_secs(60 * 60);

/// After this long a round ends, and the next one looks for thieves again. Well below the least time in the store's queue.
const ROUND_MAX: Duration = Duration::from_secs(5);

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
    /// More is due.
    Unfinished,
    /// Not all private topics run yet, and any of them may tell of a theft.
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
        while Safeguard::EraseEnded.is_on() {
            let round = log_failure(Box::pin(self.erase_messages()).await);
            if round == Some(Round::Unfinished) {
                continue;
            }
            if round == Some(Round::Done) && changed.notified().now_or_never().is_some() {
                log_failure(Box::pin(self.delete_stray_edits()).await);
            }
            if entries_due_at <= Instant::now() {
                log_failure(Box::pin(self.erase_entries()).await);
                entries_due_at = Instant::now() + ENTRIES_PERIOD;
            }
            tokio::select! {
                biased;
                () = self.engine.second_clock().caught_up() => entries_due_at = Instant::now(),
                () = joined.notified(), if round == Some(Round::TooEarly) => {}
                () = sleep(PERIOD) => {}
            }
        }
    }

    async fn erase_messages(&self) -> Result<Round, Failure> {
        let agreed_now = self.agreed_now();
        if let Some(now) = agreed_now {
            // A count that cannot be stored must not keep posts on the disk.
            log_failure(Box::pin(self.unconfirmed.count_until(now)).await);
        }
        let began = Instant::now();
        let store = &self.ports.store;
        let deleters = store.list_deleters().await?;
        let Some(robbed) = Box::pin(self.recovery.find_robbed(deleters)).await? else {
            return Ok(Round::TooEarly);
        };
        for (topic, author) in robbed {
            store.cancel_erasing(topic, author).await?;
        }
        let mut named = BTreeSet::new();
        let round = loop {
            let erased = store.erase_ended(agreed_now).await?;
            if erased.topics.is_empty() {
                break Round::Done;
            }
            named.extend(erased.files);
            Box::pin(self.talks.delete_originals(erased.deleted_posts)).await?;
            // A parcel may still hold an event that has expired.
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

    /// Deletes the user's edits that the deletion of their post did not name, because they had not reached that device.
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

    /// Erases the shared drafts that have left the sync set, and the replaced local entries that a crash has left.
    async fn erase_entries(&self) -> Result<(), Failure> {
        for prefix in MESSAGE_PREFIXES {
            self.engine.local().erase_replaced(prefix).await?;
        }
        let until = self.agreed_now().map(erasable_until);
        let preferences = &self.recovery.devices.preferences;
        preferences.erase_replaced_drafts(until).await
    }

    fn agreed_now(&self) -> Option<UnixMs> {
        let clock = self.ports.clock.as_ref();
        if !Safeguard::RequireSecondClock.is_on() {
            return Some(clock.now().unix);
        }
        self.engine.second_clock().agreed_now(clock)
    }
}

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

/// A later round tries again.
fn log_failure<T>(outcome: Result<T, Failure>) -> Option<T> {
    let log = |failure: &Failure| tracing::info!(why = %failure.in_one_line(), "failed to erase what has ended");
    outcome.inspect_err(log).ok()
}
