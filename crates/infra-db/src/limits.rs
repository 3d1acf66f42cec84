//! Enforces the hard limits of topics.
//!
//! Tracks whether each limited topic is full. The writer checks before every transaction, so a
//! topic exceeds a limit by one transaction at most. Must never refuse the user's own events.

use std::collections::HashMap;

use kukuri_domain::{AuthorId, TopicId, VerifiedEvent};
use kukuri_ports::{Limits, StoreError};
use parking_lot::Mutex;
use rusqlite::{Connection, Row};
use tokio::sync::watch;

use crate::{convert::number, sql};

// During a sweep, `spared_bytes` still has the events that are about to go.
const SIZES: &str = "
    SELECT MAX(0, bytes - current_bytes - IIF(swept_until < horizon, 0, spared_bytes)), current_bytes
    FROM topic_totals WHERE topic = ?1";

/// The sizes of a topic that its limits apply to.
#[derive(Default)]
pub(crate) struct Sizes {
    recent_bytes: u64,
    current_bytes: u64,
}

pub(crate) fn sizes(conn: &Connection, topic: TopicId) -> rusqlite::Result<Sizes> {
    let read = |row: &Row<'_>| {
        Ok(Sizes {
            recent_bytes: number(row, 0)?,
            current_bytes: number(row, 1)?,
        })
    };
    Ok(sql::first(conn, SIZES, [topic.0], read)?.unwrap_or_default())
}

struct Limited {
    limits: Limits,
    ceiling: Option<u64>,
    is_full: watch::Sender<bool>,
}

/// The limits of each topic that has some.
#[derive(Default)]
pub(crate) struct TopicLimits(Mutex<HashMap<TopicId, Limited>>);

impl TopicLimits {
    /// Returns whether the topic is full.
    pub(crate) fn set(
        &self,
        topic: TopicId,
        limits: Limits,
        ceiling: Option<u64>,
        sizes: &Sizes,
    ) -> watch::Receiver<bool> {
        let (is_full, receiver) = watch::channel(limits.is_full(ceiling, sizes.current_bytes));
        let limited = Limited {
            limits,
            ceiling,
            is_full,
        };
        self.0.lock().insert(topic, limited);
        receiver
    }

    pub(crate) fn has(&self, topic: TopicId) -> bool {
        self.0.lock().contains_key(&topic)
    }

    /// Removes from a peer's `events` those that the topic's limits refuse.
    ///
    /// # Errors
    /// [`StoreError::Flooded`].
    pub(crate) fn admit(
        &self,
        topic: TopicId,
        sizes: &Sizes,
        events: &mut Vec<VerifiedEvent>,
        user: Option<AuthorId>,
    ) -> Result<(), StoreError> {
        let Some((limits, ceiling)) = self.0.lock().get(&topic).map(|it| (it.limits, it.ceiling))
        else {
            return Ok(());
        };
        let is_own = |event: &VerifiedEvent| Some(event.author()) == user;
        // Always admit a moderator's label, because it may end the flood.
        let passes = |event: &VerifiedEvent| is_own(event) || event.circle().is_some();
        if limits.is_flooded(ceiling, sizes.recent_bytes) && !events.iter().all(passes) {
            return Err(StoreError::Flooded);
        }
        if limits.is_full(ceiling, sizes.current_bytes) {
            events.retain(|event| is_own(event) || !event.member().is_keyed());
        }
        Ok(())
    }

    /// Reports whether a topic is full, after a commit.
    pub(crate) fn record(&self, topic: TopicId, sizes: &Sizes) {
        if let Some(it) = self.0.lock().get(&topic) {
            let is_full = it.limits.is_full(it.ceiling, sizes.current_bytes);
            it.is_full
                .send_if_modified(|was| std::mem::replace(was, is_full) != is_full);
        }
    }
}
