//! Keeping topics to their ceiling.
//!
//! Owns the horizon of each topic, and the order of the steps that follow its move: counting what lies
//! behind it (`sizes`) and removing that (`sweep`). Steps run between
//! the commits, and each is one transaction. The file has the horizon before anything behind it goes, and
//! the next start goes on from there. Must never touch a horizon before it knows who the user is.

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

/// Events that are removed in one transaction, for which a local post may have to wait.
pub(super) const BATCH: u32 = 256;

/// Events that are measured at a time, at most.
const MEASURED_MAX: u64 = 4_096;

/// How long a topic is let be that is above its ceiling with nothing to remove, in milliseconds.
const QUIET_MS: u64 = 60_000;

/// What is being done about a topic.
enum Step {
    /// Looks in the file for what is to be done.
    Look,
    /// Finds the time before which there is as much as has to go.
    Measure(Measured),
    /// Removes what lies before the horizon.
    Sweep(Sweep),
}

/// What a horizon would free.
#[derive(Clone, Copy)]
struct Measured {
    horizon: UnixMs,
    freed: u64,
}

/// What a step came to.
pub(super) enum Outcome {
    Nothing,
    /// The topic has a new horizon.
    Moved(TopicId, UnixMs),
    /// Events went.
    Removed,
}

/// The topics that have to be kept to the ceiling.
pub(super) struct Retention {
    ceiling: u64,
    /// Whether private topics have no ceiling.
    exempts_private: bool,
    /// The topics above the ceiling that have turned out to be exempt from it.
    exempt: BTreeSet<TopicId>,
    user: Option<AuthorId>,
    work: Option<(TopicId, Step)>,
    /// Above the ceiling, or not swept up to the horizon.
    due: VecDeque<TopicId>,
    /// Let be until then.
    quiet: Vec<(TopicId, u64)>,
}

const LEFT_TO_DO: &str = "
    SELECT totals.topic FROM topic_totals totals
    WHERE totals.bytes - totals.current_bytes - totals.spared_bytes > ?1
        OR totals.swept_until < totals.horizon";

impl Retention {
    /// `ceiling` is `None` where horizons are to stay as they are.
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

    /// Finds what an earlier process left.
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

    /// Takes up the topics that were let be long enough: a flooded one gets no commit that would remind of
    /// it. Returns how long the next of the others still waits.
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

    /// The recent events of topics take this much now.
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

    /// Begins anew after an error, of which the caller has told.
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
            // It may have grown meanwhile, or what went was not enough.
            self.record([(topic, totals(conn, topic)?.recent_bytes)], now);
        }
        Ok(outcome)
    }

    /// Finishes with the present horizon before it looks for the next.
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

    /// Looks at the next events, and moves the horizon when it has seen enough or all.
    fn measure(
        &mut self,
        conn: &Connection,
        topic: TopicId,
        before: Measured,
        now: UnixMs,
    ) -> rusqlite::Result<(Outcome, Option<Step>)> {
        let totals = totals(conn, topic)?;
        // Small enough that no much more goes than has to.
        let page = (totals.events / 64).clamp(8, MEASURED_MAX);
        let (found, measured) = measure_page(conn, topic, before, page, horizon_max(now))?;
        let needed = totals.recent_bytes.saturating_sub(kept_bytes(self.ceiling));
        if found == page && measured.freed < needed {
            return Ok((Outcome::Nothing, Some(Step::Measure(measured))));
        }
        if measured.freed == 0 {
            // All that counts was written in the last minutes.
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
    /// What counts towards the ceiling.
    recent_bytes: u64,
    horizon: UnixMs,
    counted_until: UnixMs,
    swept_until: UnixMs,
}

/// A number that is never negative.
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

/// The number of the next events, the size of those that stand in no slot, and the time after the last.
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

/// Adds the next events before `latest`, and what they replaced. Returns how many it found. Of those of
/// one millisecond that do not fit into a page the rest is not counted, though it goes with them.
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
