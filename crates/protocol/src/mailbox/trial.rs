//! Tests whether a relay can hold a mailbox.
//!
//! A throw-away key writes a parcel and overwrites it. A new connection must then get only the
//! second parcel, even if it asks for the first by its id. The usual deadlines of a connection
//! apply.

use std::collections::VecDeque;

use kukuri_domain::{SignedEvent, TopicId, mailbox::ParcelLabel};
use kukuri_ports::{FromRelay, ParcelFilter, RelayError, ToRelay};

use super::{
    connection::{Connection, Report},
    packing::OwnParcel,
};

/// A trial belongs to no topic.
const NO_TOPIC: TopicId = TopicId([0; 32]);

/// The state of one of a trial's two connections.
#[derive(Debug)]
pub struct Trial {
    connection: Connection,
    overwritten: SignedEvent,
    /// The remaining steps. The first one is running.
    steps: VecDeque<Step>,
}

#[derive(Debug)]
enum Step {
    /// A fetch, and the parcel that it must return.
    Fetch(ParcelFilter, Option<SignedEvent>),
    Store(SignedEvent),
}

impl Trial {
    /// Starts the connection that writes both parcels. It reads first, as a node does, so that a
    /// relay's greeting is not mistaken for a refusal.
    pub fn writing([first, second]: &[SignedEvent; 2], now_ms: u64) -> Self {
        let steps = [
            Step::Fetch(ParcelFilter::Stored(first.author()), None),
            Step::Store(first.clone()),
            Step::Store(second.clone()),
        ];
        Self::new(first, steps.into(), now_ms)
    }

    /// Starts the connection that reads the parcels back.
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

    /// Handles a message, or with `None` the timer from [`wakes_at_ms`](Self::wakes_at_ms).
    ///
    /// # Errors
    /// The reason why the relay is unfit.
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

    /// Takes the messages that are to be sent.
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
