//! Whether a relay can hold a mailbox.
//!
//! A throw-away key writes a parcel and overwrites it. A new connection must get only the second, also if it asks for
//! the first by its id. The deadlines are those of every connection.

use std::collections::VecDeque;

use kukuri_domain::{SignedEvent, TopicId, mailbox::ParcelLabel};
use kukuri_ports::{FromRelay, ParcelFilter, RelayError, ToRelay};

use super::{
    connection::{Connection, Report},
    packing::OwnParcel,
};

/// A trial belongs to no topic.
const NO_TOPIC: TopicId = TopicId([0; 32]);

/// What happens on one of the two connections of a trial.
#[derive(Debug)]
pub struct Trial {
    connection: Connection,
    overwritten: SignedEvent,
    /// The first is under way.
    steps: VecDeque<Step>,
}

#[derive(Debug)]
enum Step {
    /// A fetch, and what it must bring.
    Fetch(ParcelFilter, Option<SignedEvent>),
    Store(SignedEvent),
}

impl Trial {
    /// The connection that writes both parcels. It reads first, as a node does, so a greeting passes for no refusal.
    pub fn writing([first, second]: &[SignedEvent; 2], now_ms: u64) -> Self {
        let steps = [
            Step::Fetch(ParcelFilter::Stored(first.author()), None),
            Step::Store(first.clone()),
            Step::Store(second.clone()),
        ];
        Self::new(first, steps.into(), now_ms)
    }

    /// The connection that looks for them afterwards.
    pub fn reading([first, second]: &[SignedEvent; 2], now_ms: u64) -> Self {
        let steps = [
            Step::Fetch(ParcelFilter::Stored(first.author()), Some(second.clone())),
            Step::Fetch(ParcelFilter::Id(first.id()), None),
        ];
        Self::new(first, steps.into(), now_ms)
    }

    fn new(overwritten: &SignedEvent, steps: VecDeque<Step>, now_ms: u64) -> Self {
        let mut this = Self {
            connection: Connection::new(now_ms),
            overwritten: overwritten.clone(),
            steps,
        };
        this.begin_step(now_ms);
        this
    }

    /// Takes a message, or with `None` the time of [`wakes_at_ms`](Self::wakes_at_ms).
    ///
    /// # Errors
    /// Why the relay is unfit.
    pub fn handle(&mut self, message: Option<FromRelay>, now_ms: u64) -> Result<(), RelayError> {
        if let Some(message) = message {
            self.connection.receive(message, now_ms)?;
        }
        self.connection.advance(now_ms)?;
        for (_, report) in self.connection.take_reports() {
            match (report, self.steps.pop_front()) {
                (Report::NotStored(error), _) => return Err(error),
                (Report::NotFetched(_), _) => return Err(RelayError::RateLimited),
                (Report::Fetched(_, found), _) if found.contains(&self.overwritten) => {
                    return Err(RelayError::KeepsOverwritten);
                }
                (Report::Fetched(_, found), Some(Step::Fetch(_, Some(expected))))
                    if !found.contains(&expected) =>
                {
                    return Err(RelayError::NotKept);
                }
                _ => self.begin_step(now_ms),
            }
        }
        Ok(())
    }

    /// Whether the relay has passed.
    pub fn is_done(&self) -> bool {
        self.steps.is_empty()
    }

    /// What is to be sent.
    pub fn take_messages(&mut self) -> Vec<ToRelay> {
        self.connection.take_messages()
    }

    /// When it wants to be called without a message, in monotonic milliseconds.
    pub fn wakes_at_ms(&self) -> u64 {
        self.connection.wakes_at_ms()
    }

    fn begin_step(&mut self, now_ms: u64) {
        match self.steps.front() {
            Some(Step::Fetch(filter, _)) => {
                let address = self.overwritten.author();
                self.connection
                    .fetch(NO_TOPIC, address, filter.clone(), now_ms);
            }
            Some(Step::Store(event)) => {
                let label = ParcelLabel::of(event).expect("a trial is given parcels");
                self.connection.deposit(
                    NO_TOPIC,
                    OwnParcel::new(label, None),
                    event.clone(),
                    now_ms,
                );
            }
            None => {}
        }
    }
}
