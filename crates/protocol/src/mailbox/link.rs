//! The link to one relay: when it is dialled, read and written, and its latest results.
//!
//! A failure to store a parcel pauses only the writing. The relay is still read.

use kukuri_domain::{Now, SignedEvent, TopicId, UnixMs, limits::EVENT_FUTURE_MS_MAX};
use kukuri_ports::{FromRelay, RelayError};
use serde::{Deserialize, Serialize};

use super::{
    ConnectionId, Effect, UnsealedParcel,
    backoff::{Backoff, EarlyDials},
    budget::{Budget, RATE_LIMITED_MS, Urgency},
    connection::{ANSWER_MS, Connection, Report},
    packing::OwnParcel,
};

/// The age of a connection at which the backoff is reset, in milliseconds.
const STEADY_MS: u64 = 15 * 60_000;

/// How long a relay fails before the user is offered another, in milliseconds.
const REPLACE_AFTER_MS: u64 = 7 * 24 * 60 * 60_000;

/// The latest results of a relay.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outcome {
    /// When it last answered a fetch.
    pub read_at: Option<UnixMs>,
    /// When it last gave back a parcel that it had been sent.
    pub stored_at: Option<UnixMs>,
    /// Its last failure with the time, unless it has recovered.
    pub failure: Option<(RelayError, UnixMs)>,
    /// The time of its first failure since it last completed all requests.
    #[serde(default)]
    pub failing_since: Option<UnixMs>,
    /// Whether it has completed all requests at some point in this run of the node.
    #[serde(skip)]
    has_worked: bool,
}

impl Outcome {
    /// Merges in the outcome from an earlier run of the node. That run's failure stands until the
    /// relay answers a fetch.
    pub fn after(self, earlier: Self) -> Self {
        Self {
            failure: self
                .failure
                .or(earlier.failure.filter(|_| self.read_at.is_none())),
            failing_since: earlier
                .failing_since
                .filter(|_| !self.has_worked)
                .or(self.failing_since),
            read_at: self.read_at.or(earlier.read_at),
            stored_at: self.stored_at.or(earlier.stored_at),
            has_worked: self.has_worked,
        }
    }

    /// Whether it has failed for a week, at the end of which `other` still worked.
    pub fn is_outlived_by(&self, other: &Self) -> bool {
        let week_later = self
            .failing_since
            .map(|since| UnixMs(since.0.saturating_add(REPLACE_AFTER_MS)));
        week_later.is_some_and(|end| {
            self.failure.as_ref().is_some_and(|(_, at)| *at >= end)
                && other.failure.is_none()
                && other.read_at >= Some(end)
        })
    }

    fn fail(&mut self, error: RelayError, now: Now) {
        self.failure = Some((error, now.unix));
        self.failing_since.get_or_insert(now.unix);
    }
}

/// A parcel that is being sealed.
#[derive(Debug)]
pub(super) struct Sealing {
    pub(super) topic: TopicId,
    /// The version of the topic's members for which it is sealed.
    pub(super) version: u64,
    pub(super) parcel: OwnParcel,
}

#[derive(Debug, Default)]
pub(super) struct Link {
    dial: Option<Dial>,
    dialling: Backoff,
    early_dials: EarlyDials,
    /// Whether the last connection ended by an outage, so that it may be dialled early.
    may_hurry: bool,
    /// Whether the current or next dial is an early one.
    is_hurried: bool,
    /// The end of the pause after the relay has rate-limited a fetch.
    reads_at_ms: u64,
    writing: Backoff,
    budget: Budget,
    /// Whether it has failed, and has answered no fetch since. Nothing waits for such a relay.
    has_failed: bool,
    /// When its last connection opened, if the clocks differed then.
    clock_differed_at: Option<UnixMs>,
    outcome: Outcome,
    shown_failure: Option<RelayError>,
}

#[derive(Debug)]
struct Dial {
    id: ConnectionId,
    at_ms: u64,
    /// `None` until it is open.
    connection: Option<Connection>,
    /// The relay's time, and the monotonic time at which it reported that.
    relay_clock: Option<(UnixMs, u64)>,
    /// Whether all topics were read on it.
    was_read: bool,
    sealing: Option<Sealing>,
}

/// The progress of a topic at a relay, the least advanced first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Progress {
    Reading,
    Writing,
    Done,
}

impl Dial {
    fn clock_differs(&self, now: Now) -> bool {
        self.relay_clock.is_some_and(|(time, told_ms)| {
            let relay_now_ms = time.0.saturating_add(now.mono_ms - told_ms);
            relay_now_ms.abs_diff(now.unix.0) > EVENT_FUTURE_MS_MAX
        })
    }
}

impl Link {
    pub(super) fn id(&self) -> Option<ConnectionId> {
        self.dial.as_ref().map(|dial| dial.id)
    }

    pub(super) fn is_open(&self) -> bool {
        self.connection().is_some()
    }

    pub(super) fn has_failed(&self) -> bool {
        self.has_failed
    }

    pub(super) fn is_hurried(&self) -> bool {
        self.is_hurried
    }

    pub(super) fn outcome(&self) -> &Outcome {
        &self.outcome
    }

    fn connection(&self) -> Option<&Connection> {
        self.dial.as_ref()?.connection.as_ref()
    }

    fn connection_mut(&mut self) -> Option<&mut Connection> {
        self.dial.as_mut()?.connection.as_mut()
    }

    // --- dialling ----------------------------------------------------------------------------

    pub(super) fn may_dial(&self, now: Now) -> bool {
        self.dial.is_none() && self.dialling.ends_at_ms() <= now.mono_ms
    }

    pub(super) fn dial(&mut self, id: ConnectionId, now: Now) {
        self.dial = Some(Dial {
            id,
            at_ms: now.mono_ms,
            connection: None,
            relay_clock: None,
            was_read: false,
            sealing: None,
        });
    }

    pub(super) fn open(&mut self, relay_time: Option<UnixMs>, now: Now) {
        let Some(dial) = &mut self.dial else {
            return;
        };
        dial.connection = Some(Connection::new(now.mono_ms));
        dial.relay_clock = relay_time.map(|time| (time, now.mono_ms));
        self.clock_differed_at = dial.clock_differs(now).then_some(now.unix);
        if self.clock_differs() {
            self.outcome.failure = Some((RelayError::ClockDiffers, now.unix));
        }
    }

    /// Returns whether the relay's clock differs from ours. The relay is still read and written,
    /// since its clock may be the wrong one.
    pub(super) fn clock_differs(&self) -> bool {
        self.clock_differed_at.is_some()
    }

    /// Whether this device's clock has become right or wrong since the connection opened.
    pub(super) fn was_clock_set(&self, now: Now) -> bool {
        let dial = self.dial.as_ref().filter(|_| self.is_open());
        dial.is_some_and(|it| it.clock_differs(now) != self.clock_differs())
    }

    pub(super) fn close(&mut self) -> Option<ConnectionId> {
        self.dial.take().map(|dial| dial.id)
    }

    /// Records a failure, and starts a pause. The backoff is reset first if the connection lasted
    /// long, or if an outage came after a complete read.
    pub(super) fn fail(&mut self, error: RelayError, now: Now) {
        self.may_hurry = error.is_outage();
        let is_forgiven = self.dial.as_ref().is_some_and(|dial| {
            let saves_time = dial.was_read && self.may_hurry && self.dialling.has_failed();
            dial.at_ms + STEADY_MS <= now.mono_ms
                || saves_time && self.early_dials.take(now.mono_ms)
        });
        if is_forgiven {
            self.dialling = Backoff::default();
        }
        self.dialling.fail(now.mono_ms);
        self.has_failed = true;
        self.is_hurried = false;
        self.outcome.fail(error, now);
    }

    /// Cuts the pause after an outage short, unless that was done too often.
    pub(super) fn hurry(&mut self, now: Now) {
        let pauses = self.dial.is_none() && !self.may_dial(now);
        if pauses && self.may_hurry && self.early_dials.take(now.mono_ms) {
            self.dialling.cut_short();
            self.is_hurried = true;
        }
    }

    /// Resets all backoffs, because the user asked for a retry or the network has changed.
    pub(super) fn end_pause(&mut self) {
        self.dialling = Backoff::default();
        self.writing = Backoff::default();
        self.has_failed = false;
    }

    // --- reading and writing -----------------------------------------------------------------

    /// Returns the connection, unless fetches are paused.
    pub(super) fn reader(&mut self, now: Now) -> Option<&mut Connection> {
        let may_ask = self.reads_at_ms <= now.mono_ms;
        self.connection_mut().filter(|_| may_ask)
    }

    /// Returns the earliest time at which a parcel of this urgency may be sent.
    pub(super) fn writes_at_ms(&self, urgency: Urgency) -> u64 {
        self.budget
            .allows_at_ms(urgency)
            .max(self.writing.ends_at_ms())
    }

    /// Whether writing pauses because a parcel was not stored.
    pub(super) fn has_refused(&self, now: Now) -> bool {
        now.mono_ms < self.writing.ends_at_ms()
    }

    pub(super) fn may_seal(&self) -> bool {
        self.is_open() && self.sealing_for().is_none()
    }

    /// The topic of the parcel that is being sealed.
    pub(super) fn sealing_for(&self) -> Option<TopicId> {
        Some(self.dial.as_ref()?.sealing.as_ref()?.topic)
    }

    /// Whether a parcel of this topic is on its way.
    pub(super) fn is_writing(&self, topic: TopicId) -> bool {
        self.sealing_for() == Some(topic)
            || self.connection().is_some_and(|it| it.is_storing(topic))
    }

    pub(super) fn begin_sealing(
        &mut self,
        topic: TopicId,
        version: u64,
        unsealed: &UnsealedParcel,
    ) -> Option<ConnectionId> {
        let dial = self.dial.as_mut()?;
        let contents = (!unsealed.readers.is_empty()).then_some(&unsealed.contents);
        dial.sealing = Some(Sealing {
            topic,
            version,
            parcel: OwnParcel {
                address: unsealed.writer.as_ref().map(|key| key.key()),
                ..OwnParcel::new(unsealed.label, contents)
            },
        });
        Some(dial.id)
    }

    pub(super) fn take_sealing(&mut self) -> Option<Sealing> {
        self.dial.as_mut()?.sealing.take()
    }

    pub(super) fn deposit(&mut self, sealing: Sealing, event: SignedEvent, now: Now) {
        self.budget.spend(now.mono_ms);
        if let Some(connection) = self.connection_mut() {
            connection.deposit(sealing.topic, sealing.parcel, event, now.mono_ms);
        }
    }

    /// Takes a message. An error ends the connection.
    pub(super) fn receive(&mut self, message: FromRelay, now: Now) -> Result<(), RelayError> {
        self.connection_mut()
            .map_or(Ok(()), |it| it.receive(message, now.mono_ms))
    }

    /// Does what is due, and returns the results of the requests. An error ends the connection.
    pub(super) fn advance(&mut self, now: Now) -> Result<Vec<(TopicId, Report)>, RelayError> {
        let Some(connection) = self.connection_mut() else {
            let is_late = self
                .dial
                .as_ref()
                .is_some_and(|it| it.at_ms + ANSWER_MS <= now.mono_ms);
            return if is_late {
                Err(RelayError::Silent)
            } else {
                Ok(Vec::new())
            };
        };
        connection.advance(now.mono_ms)?;
        let reports = connection.take_reports();
        for (_, report) in &reports {
            self.record(report, now);
        }
        Ok(reports)
    }

    fn record(&mut self, report: &Report, now: Now) {
        match report {
            Report::Fetched(..) => {
                self.has_failed = false;
                self.is_hurried = false;
                self.outcome.read_at = Some(now.unix);
            }
            Report::NotFetched(_) => {
                self.reads_at_ms = now.mono_ms + RATE_LIMITED_MS;
                self.outcome.fail(RelayError::RateLimited, now);
            }
            Report::Live(_) => {}
            Report::Stored(_) => {
                self.writing = Backoff::default();
                self.outcome.stored_at = Some(now.unix);
                self.clear_failure();
            }
            Report::NotStored(error) => {
                if *error == RelayError::RateLimited {
                    self.budget.slow_down(now.mono_ms);
                } else if !self.has_refused(now) {
                    self.writing.fail(now.mono_ms);
                }
                self.outcome.fail(error.clone(), now);
            }
        }
    }

    /// Clears the last failure. A difference of the clocks is still reported.
    fn clear_failure(&mut self) {
        self.outcome.failure = self
            .clock_differed_at
            .map(|at| (RelayError::ClockDiffers, at));
        self.outcome.failing_since = None;
        self.outcome.has_worked = true;
    }

    /// Returns whether the relay has failed or recovered since the last call.
    pub(super) fn review(&mut self, progress: Progress, now: Now) -> bool {
        if let Some(dial) = self.dial.as_mut().filter(|it| it.connection.is_some()) {
            dial.was_read |= progress > Progress::Reading;
        }
        if progress == Progress::Done && self.reader(now).is_some_and(|it| it.is_idle()) {
            self.clear_failure();
        }
        let failure = self.outcome.failure.as_ref().map(|(error, _)| error);
        let has_changed = failure != self.shown_failure.as_ref();
        if has_changed {
            self.shown_failure = failure.cloned();
        }
        has_changed
    }

    pub(super) fn take_messages(&mut self) -> Vec<Effect> {
        let Some((id, connection)) = self.id().zip(self.connection_mut()) else {
            return Vec::new();
        };
        let messages = connection.take_messages().into_iter();
        messages.map(|message| Effect::Send(id, message)).collect()
    }

    pub(super) fn wakes_at_ms(&self, now: Now) -> Option<u64> {
        let next_ms = match (&self.dial, self.connection()) {
            (None, _) => self.dialling.ends_at_ms(),
            (Some(dial), None) => dial.at_ms + ANSWER_MS,
            (_, Some(connection)) => connection.wakes_at_ms(),
        };
        let times = [next_ms, self.reads_at_ms].into_iter();
        times.filter(|at_ms| *at_ms > now.mono_ms).min()
    }
}
