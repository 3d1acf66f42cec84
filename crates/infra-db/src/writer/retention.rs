//! Keeps topics within their quota.
//!
//! Owns each topic's horizon, and the order of the steps after it moves: count the events behind it
//! (`sizes`), then remove them (`sweep`). Each step is one transaction, and runs between commits.
//! The horizon is stored before anything behind it is removed, so the next start can continue the
//! work. Must never move a horizon before it knows who the user is.

use std::{
    collections::{BTreeSet, VecDeque},
    time::Duration,
};

use kukuri_domain::{AuthorId, TopicId, UnixMs};
use kukuri_ports::{horizon_max, kept_bytes};
use rusqlite::{Connection, Row, params};

use super::{
    membership::time,
    sizes::{self, size},
    sweep::{self, Sweep},
};
use crate::{convert::to_column, groups, sql};

/// The most events that one transaction removes. A local post may have to wait for it.
pub(super) const BATCH: u32 = 256;

/// Events that are measured at a time, at most.
const MEASURED_MAX: u64 = 4_096;

/// The time, in milliseconds, for which a topic is skipped if it exceeds its quota but has nothing
/// to remove.
const QUIET_MS: u64 = 60_000;

/// The current step of the work on a topic.
enum Step {
    /// Reads the topic's totals to decide the next step.
    Look,
    /// Finds the horizon that frees enough bytes.
    Measure(Measured),
    /// Removes what lies before the horizon.
    Sweep(Sweep),
}

/// A candidate horizon, and the bytes that it would free.
#[derive(Clone, Copy)]
struct Measured {
    horizon: UnixMs,
    freed: u64,
}

/// The result of a step.
pub(super) enum Outcome {
    Nothing,
    /// The topic has a new horizon.
    Moved(TopicId, UnixMs),
    /// Events were removed.
    Removed,
}

/// The state of the work on the topics that exceed their quota.
pub(super) struct Retention {
    ceiling: u64,
    /// Whether private topics have no quota.
    exempts_private: bool,
    /// The topics above the quota that have turned out to be exempt from it.
    exempt: BTreeSet<TopicId>,
    user: Option<AuthorId>,
    work: Option<(TopicId, Step)>,
    /// The topics that exceed their quota, or are not yet swept up to their horizon.
    due: VecDeque<TopicId>,
    /// The topics that are skipped, each until the given time.
    quiet: Vec<(TopicId, u64)>,
}

const LEFT_TO_DO: &str = "
    SELECT totals.topic FROM topic_totals totals
    WHERE totals.bytes - totals.current_bytes - totals.spared_bytes > ?1
        OR totals.swept_until < totals.horizon";

impl Retention {
    /// With a `ceiling` of `None`, no horizon moves.
    pub(super) fn new(ceiling: Option<u64>, exempts_private: bool) -> Self {
        Self {
            ceiling: ceiling.unwrap_or(u64::MAX),
            exempts_private,
            exempt: BTreeSet::new(),
            user: None,
            work: None,
            due: VecDeque::new(),
            quiet: Vec::new(),
        }
    }

    /// Finds the topics on which an earlier process left work unfinished.
    pub(super) fn load(&mut self, conn: &Connection) -> rusqlite::Result<()> {
        let read = |row: &Row<'_>| row.get(0).map(TopicId);
        self.due = sql::rows(conn, LEFT_TO_DO, [to_column(self.ceiling)], read)?.into();
        Ok(())
    }

    /// Lets the work on horizons begin.
    pub(super) fn set_user(&mut self, user: AuthorId) {
        self.user = Some(user);
    }

    pub(super) fn user(&self) -> Option<AuthorId> {
        self.user
    }

    /// Queues the skipped topics whose wait is over. A flooded topic refuses commits, so nothing
    /// else would queue it. Returns the time until the next of the others is due.
    pub(super) fn wake(&mut self, now: UnixMs) -> Option<Duration> {
        // After the clock was set back, `until` may lie far ahead.
        let waits = now.0 + 1..=now.0.saturating_add(QUIET_MS);
        let woken = self
            .quiet
            .extract_if(.., |(_, until)| !waits.contains(until));
        self.due.extend(woken.map(|(topic, _)| topic));
        let next = self.quiet.iter().map(|(_, until)| until - now.0).min();
        next.map(Duration::from_millis)
    }

    pub(super) fn has_work(&self) -> bool {
        self.user.is_some() && (self.work.is_some() || !self.due.is_empty())
    }

    /// Takes the new sizes of topics, and queues those that exceed their quota.
    pub(super) fn record(&mut self, totals: impl IntoIterator<Item = (TopicId, u64)>, now: UnixMs) {
        self.wake(now);
        for (topic, bytes) in totals {
            if bytes > self.ceiling
                && !self.exempt.contains(&topic)
                && !self.due.contains(&topic)
                && self.work.as_ref().is_none_or(|(begun, _)| *begun != topic)
                && self.quiet.iter().all(|(quiet, _)| *quiet != topic)
            {
                self.due.push_back(topic);
            }
        }
    }

    /// Drops the work on a topic that was erased.
    pub(super) fn forget(&mut self, topic: TopicId) {
        self.work.take_if(|(begun, _)| *begun == topic);
    }

    /// Drops what was measured of a topic, because events leave it.
    pub(super) fn forget_measure(&mut self, topic: TopicId) {
        if let Some((begun, step @ Step::Measure(_))) = &mut self.work
            && *begun == topic
        {
            *step = Step::Look;
        }
    }

    /// Drops the current step after an error, which the caller has logged, and skips its topic for
    /// a while.
    pub(super) fn give_up(&mut self, now: UnixMs) {
        if let Some((topic, _)) = self.work.take() {
            self.quiet.push((topic, now.0.saturating_add(QUIET_MS)));
        }
    }

    /// Does one step in the transaction `conn`.
    pub(super) fn advance(&mut self, conn: &Connection, now: UnixMs) -> rusqlite::Result<Outcome> {
        let Some(user) = self.user else {
            return Ok(Outcome::Nothing);
        };
        let next = || Some((self.due.pop_front()?, Step::Look));
        let Some((topic, step)) = self.work.take().or_else(next) else {
            return Ok(Outcome::Nothing);
        };
        // After an error, `give_up` finds the topic here.
        self.work = Some((topic, Step::Look));
        let (outcome, next) = match step {
            Step::Look => self.look(conn, topic, user)?,
            Step::Measure(measured) => self.measure(conn, topic, measured, now)?,
            Step::Sweep(mut sweep) => {
                let has_ended = sweep.advance(conn)?;
                (Outcome::Removed, (!has_ended).then_some(Step::Sweep(sweep)))
            }
        };
        self.work = next.map(|step| (topic, step));
        if self.work.is_none() {
            // Check the size again: the topic may have grown meanwhile, or too little was removed.
            self.record([(topic, totals(conn, topic)?.recent_bytes)], now);
        }
        Ok(outcome)
    }

    /// Chooses the next step. It finishes the work on the current horizon before it measures a new
    /// one.
    fn look(
        &mut self,
        conn: &Connection,
        topic: TopicId,
        user: AuthorId,
    ) -> rusqlite::Result<(Outcome, Option<Step>)> {
        if self.exempts_private && groups::holds_private_events(conn, topic)? {
            self.exempt.insert(topic);
            return Ok((Outcome::Nothing, None));
        }
        let totals = totals(conn, topic)?;
        let horizon = totals.horizon;
        if totals.counted_until < horizon {
            sizes::count_behind(conn, topic, totals.counted_until, horizon)?;
            return Ok((Outcome::Nothing, Some(Step::Look)));
        }
        if sweep::remove_replaced(conn, topic, horizon)? {
            return Ok((Outcome::Removed, Some(Step::Look)));
        }
        if totals.swept_until < horizon {
            let sweep = Sweep::begin(conn, (topic, horizon), user, self.ceiling)?;
            return Ok((Outcome::Nothing, Some(Step::Sweep(sweep))));
        }
        let measure = Step::Measure(Measured { horizon, freed: 0 });
        let is_above = totals.recent_bytes > self.ceiling;
        Ok((Outcome::Nothing, is_above.then_some(measure)))
    }

    /// Measures the next page of events. Moves the horizon once enough bytes are found, or no
    /// events are left.
    fn measure(
        &mut self,
        conn: &Connection,
        topic: TopicId,
        before: Measured,
        now: UnixMs,
    ) -> rusqlite::Result<(Outcome, Option<Step>)> {
        let totals = totals(conn, topic)?;
        // Keep the page small, so that little more is removed than necessary.
        let page = (totals.events / 64).clamp(8, MEASURED_MAX);
        let (found, measured) = measure_page(conn, topic, before, page, horizon_max(now))?;
        let needed = totals.recent_bytes.saturating_sub(kept_bytes(self.ceiling));
        if found == page && measured.freed < needed {
            return Ok((Outcome::Nothing, Some(Step::Measure(measured))));
        }
        if measured.freed == 0 {
            // Everything that counts towards the quota was written in the last few minutes.
            self.quiet.push((topic, now.0.saturating_add(QUIET_MS)));
            return Ok((Outcome::Nothing, None));
        }
        let horizon = measured.horizon;
        let values = params![topic.0, to_column(horizon.0), to_column(self.ceiling)];
        sql::execute(conn, SET_HORIZON, values)?;
        Ok((Outcome::Moved(topic, horizon), Some(Step::Look)))
    }
}

const SET_HORIZON: &str =
    "UPDATE topic_totals SET horizon = ?2, horizon_ceiling = ?3 WHERE topic = ?1";

const TOTALS: &str = "
    SELECT events, bytes - current_bytes - spared_bytes, horizon, counted_until, swept_until
    FROM topic_totals WHERE topic = ?1";

#[derive(Default)]
struct Totals {
    events: u64,
    /// The bytes that count towards the quota.
    recent_bytes: u64,
    horizon: UnixMs,
    counted_until: UnixMs,
    swept_until: UnixMs,
}

/// Reads a column as an unsigned number. A negative value becomes 0.
fn number(row: &Row<'_>, column: usize) -> rusqlite::Result<u64> {
    let number: i64 = row.get(column)?;
    Ok(u64::try_from(number).unwrap_or(0))
}

fn totals(conn: &Connection, topic: TopicId) -> rusqlite::Result<Totals> {
    let read = |row: &Row<'_>| {
        Ok(Totals {
            events: number(row, 0)?,
            recent_bytes: number(row, 1)?,
            horizon: time(row, 2)?,
            counted_until: time(row, 3)?,
            swept_until: time(row, 4)?,
        })
    };
    Ok(sql::first(conn, TOTALS, [topic.0], read)?.unwrap_or_default())
}

/// Measures the next page of events. It selects their number, the size of those that are in no
/// slot, and the time just after the last one.
const MEASURE: &str = concat!(
    "
    SELECT COUNT(*), COALESCE(SUM(size), 0), COALESCE(MAX(at) + 1, ?2) FROM (
        SELECT t.created_at * 1000 + t.ms AS at, IIF(t.keyed, 0, ",
    size!(),
    ") AS size
        FROM topic_events t CROSS JOIN events e ON e.id = t.id
        WHERE t.topic = ?1 AND (t.created_at, t.ms) >= (?2 / 1000, ?2 % 1000)
            AND (t.created_at, t.ms) < (?3 / 1000, ?3 % 1000)
        ORDER BY t.created_at, t.ms, t.id
        LIMIT ?4)"
);

const MEASURE_REPLACED: &str = concat!(
    "
    SELECT COALESCE(SUM(",
    size!(),
    "), 0)
    FROM topic_events t INDEXED BY topic_events_replaced CROSS JOIN events e ON e.id = t.id
    WHERE t.topic = ?1 AND t.replaced_at >= ?2 AND t.replaced_at < ?3"
);

/// Extends `before` by the next page of events before `latest`, and by the events that they
/// replaced. Returns the number of events found. If a page ends within a millisecond, the remaining
/// events of that millisecond are not counted, although they will be removed too.
fn measure_page(
    conn: &Connection,
    topic: TopicId,
    before: Measured,
    page: u64,
    latest: UnixMs,
) -> rusqlite::Result<(u64, Measured)> {
    let from = to_column(before.horizon.0);
    let values = params![topic.0, from, to_column(latest.0), to_column(page)];
    let read = |row: &Row<'_>| Ok((number(row, 0)?, number(row, 1)?, time(row, 2)?));
    let (found, bytes, horizon) = conn.prepare_cached(MEASURE)?.query_row(values, read)?;
    let values = params![topic.0, from, to_column(horizon.0)];
    let replaced = sql::first(conn, MEASURE_REPLACED, values, |row| number(row, 0))?;
    let freed = before.freed + bytes + replaced.unwrap_or(0);
    Ok((found, Measured { horizon, freed }))
}

#[cfg(test)]
pub(super) const QUERIES: &[&str] = &[LEFT_TO_DO, SET_HORIZON, TOTALS, MEASURE, MEASURE_REPLACED];
