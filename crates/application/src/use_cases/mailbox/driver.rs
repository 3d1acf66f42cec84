//! Runs `protocol::mailbox`, the state machine that decides what to fetch from Nostr relays and what to send there.
//!
//! Each effect of the machine becomes a task, such as a connection or a job in the store, and the result of that task
//! becomes its next input. The driver owns the connections and the tasks. Its loop waits only for the next input, so a
//! slow relay or disk cannot hold it up, and it makes no decision of the protocol itself.
//!
//! A *parcel* is an encrypted Nostr event in which a device leaves its posts at a relay for members who are offline.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::Duration,
};

use kukuri_domain::{DeviceId, TopicId, mailbox::RelayUrl};
use kukuri_protocol::mailbox::{
    Choice, ConnectionId, Effect, Input, Mailboxes, Outcome, Status, TopicInput,
};
use tokio::{
    sync::{Notify, mpsc, oneshot},
    task::{AbortHandle, JoinSet},
    time::{Instant, sleep_until},
};
use tracing::{Instrument as _, error_span};

use super::{jobs::Jobs, parcels::seal_parcel};
use crate::{
    ports::{NostrRelays, RelayError, ToRelay},
    views::{Changed, NodeEvent},
};

/// The capacity of the channel for messages from relays, each up to 128 KiB. When it is full, TCP slows the relays
/// down.
const RECEIVED_CAPACITY: usize = 16;

/// The capacity of the channel for messages to one relay: several times what a connection has outstanding.
const OUTGOING_CAPACITY: usize = 256;

/// What the use cases ask of the driver.
pub(super) enum Request {
    /// Replaces the list of topics that have a mailbox, and their relays.
    Choose(Vec<Choice>),
    /// Replaces the set of topics whose posts are held back because a lost device may be able to read them.
    Lost(BTreeSet<TopicId>),
    /// Asks for the status of a topic's mailbox.
    Status(TopicId, oneshot::Sender<Option<Status>>),
    /// Asks for a reply once the topic has read its relays and sent what it can. `None` stands for every topic.
    Flush(Option<TopicId>, oneshot::Sender<()>),
    /// Loads a topic again, because something that its mailbox depends on was stored without an event.
    Reload(TopicId),
    /// Retries the failed relays at once.
    TryAgain,
}

/// The result of one of the driver's tasks.
enum Ended {
    Input(Input),
    /// The outcome of a job. A job that loads events also returns the topics that a lost device may be able to read.
    Job(TopicId, TopicInput, Option<BTreeSet<TopicId>>),
    Nothing,
}

pub(super) struct Driver {
    machine: Mailboxes,
    jobs: Jobs,
    relays: Arc<dyn NostrRelays>,
    requests: mpsc::Receiver<Request>,
    /// Notified when the status of a mailbox has changed, which may let a waiting direct message go on.
    has_news: Arc<Notify>,
    /// For each connection: its queue, its task, and the relay's host.
    connections: BTreeMap<ConnectionId, (mpsc::Sender<ToRelay>, AbortHandle, String)>,
    /// The channel on which the connection tasks report to the driver. `received` is its other end.
    to_driver: mpsc::Sender<Input>,
    received: mpsc::Receiver<Input>,
    tasks: JoinSet<Ended>,
    /// The running writes to the database. A flush waits for them.
    writes: JoinSet<()>,
    /// The successes and failures of each relay, as they were last written to the database.
    saved: BTreeMap<RelayUrl, Outcome>,
    /// Whether the relays' latest outcomes still have to be stored. They wait for the running writes, so that an older
    /// outcome cannot overwrite a newer one.
    has_unsaved_outcomes: bool,
    /// The topics whose posts are held back because a lost device may be able to read them.
    lost: BTreeSet<TopicId>,
    /// The callers of `Request::Flush` who wait for their reply.
    flushes: Vec<(Option<TopicId>, oneshot::Sender<()>)>,
    /// When the state machine needs its next `Input::Tick`.
    wakes_at: Option<Instant>,
}

impl Driver {
    pub(super) fn new(
        jobs: Jobs,
        relays: Arc<dyn NostrRelays>,
        requests: mpsc::Receiver<Request>,
        has_news: Arc<Notify>,
    ) -> Self {
        let (to_driver, received) = mpsc::channel(RECEIVED_CAPACITY);
        Self {
            machine: Mailboxes::new(DeviceId(jobs.ports.device.author().0)),
            jobs,
            relays,
            requests,
            has_news,
            connections: BTreeMap::new(),
            to_driver,
            received,
            tasks: JoinSet::new(),
            writes: JoinSet::new(),
            saved: BTreeMap::new(),
            has_unsaved_outcomes: false,
            lost: BTreeSet::new(),
            flushes: Vec::new(),
            wakes_at: None,
        }
    }

    pub(super) async fn run(mut self) {
        let engine = self.jobs.engine.clone();
        loop {
            let wakes_at = self.wakes_at;
            tokio::select! {
                biased;
                // Handle changes of membership first, so that no parcel is encrypted for a member who was just removed.
                () = engine.changes().wait(), if !self.machine.is_empty() => self.take_changes(),
                Some(request) = self.requests.recv() => self.on_request(request),
                Some(ended) = self.tasks.join_next() => match ended {
                    Ok(ended) => self.on_ended(ended),
                    Err(error) if error.is_cancelled() => {}
                    Err(error) => tracing::error!(%error, "a task of a mailbox failed"),
                },
                Some(_) = self.writes.join_next() => if self.has_unsaved_outcomes {
                    self.save_outcomes();
                },
                Some(input) = self.received.recv() => self.drive(input),
                () = sleep_until(wakes_at.unwrap_or_else(Instant::now)), if wakes_at.is_some() => {
                    self.wakes_at = None;
                    self.drive(Input::Tick);
                }
            }
            self.answer_flushes();
        }
    }

    /// Passes the changes that the engine has collected to the state machine: of members, the network and new events.
    fn take_changes(&mut self) {
        let changes = self.jobs.engine.changes().take();
        for topic in changes.members {
            self.drive(Input::Topic(topic, TopicInput::MembersChanged));
        }
        if changes.has_new_network {
            self.jobs.uploads.iter().for_each(|it| it.try_again());
            self.drive(Input::NetworkChanged);
        }
        for topic in changes.events {
            self.drive(Input::Topic(topic, TopicInput::Committed));
        }
    }

    fn on_request(&mut self, request: Request) {
        match request {
            Request::Choose(choices) => {
                // Drain the pending changes first. A newly chosen topic loads everything, and needs none of them.
                self.take_changes();
                self.drive(Input::Chosen(choices));
            }
            Request::Lost(lost) => self.set_lost(lost),
            Request::Status(topic, reply) => {
                // The asker may have gone.
                let _ = reply.send(self.machine.status(topic));
            }
            Request::Flush(topic, reply) => {
                self.flushes.push((topic, reply));
                self.drive(Input::Hurry);
            }
            Request::Reload(topic) => self.drive(Input::Topic(topic, TopicInput::Committed)),
            Request::TryAgain => self.drive(Input::TryAgain),
        }
    }

    fn on_ended(&mut self, ended: Ended) {
        match ended {
            Ended::Input(input) => self.drive(input),
            Ended::Job(topic, outcome, lost) => {
                if let Some(lost) = lost {
                    self.set_lost(lost);
                }
                self.drive(Input::Topic(topic, outcome));
                self.jobs.wake_uploads();
            }
            Ended::Nothing => {}
        }
    }

    /// Stores which topics a lost device may be able to read, and reloads those for which this has changed.
    ///
    /// A device's removal in one topic can affect a second topic that the device is in. The second topic's membership
    /// log has not changed, so nothing else would trigger its reload.
    fn set_lost(&mut self, lost: BTreeSet<TopicId>) {
        let changed = &self.lost ^ &lost;
        self.lost = lost;
        for topic in changed {
            self.drive(Input::Topic(topic, TopicInput::MembersChanged));
        }
    }

    /// Answers the waiting flushes whose topics have nothing left to do, once all database writes have finished.
    fn answer_flushes(&mut self) {
        self.flushes.retain(|(_, reply)| !reply.is_closed());
        if self.flushes.is_empty() {
            return;
        }
        // A write that has just ended may have posted the messages that waited.
        self.take_changes();
        self.drive(Input::Flush);
        let now = self.jobs.ports.clock.now();
        if self
            .flushes
            .iter()
            .any(|(topic, _)| self.machine.is_settled(*topic, now))
        {
            self.save_outcomes();
        }
        if self.writes.is_empty() {
            let settled = self
                .flushes
                .extract_if(.., |(topic, _)| self.machine.is_settled(*topic, now));
            for (_, reply) in settled {
                // The caller may have gone.
                let _ = reply.send(());
            }
        }
    }

    /// Stores the relays' latest successes and failures if they have changed, or defers that while a write is running.
    fn save_outcomes(&mut self) {
        let outcomes = self.machine.outcomes();
        self.has_unsaved_outcomes = outcomes != self.saved && !self.writes.is_empty();
        if outcomes != self.saved && self.writes.is_empty() {
            self.saved.clone_from(&outcomes);
            self.writes
                .spawn(self.jobs.clone().save_outcomes(outcomes).in_current_span());
        }
    }

    /// Passes an input to the state machine, and carries out its effects.
    fn drive(&mut self, input: Input) {
        let now = self.jobs.ports.clock.now();
        // A relay may report its time when it connects. The engine uses that to cross-check the system clock.
        if let Input::Connected(id, Some(date)) = &input
            && let Some((_, _, host)) = self.connections.get(id)
        {
            let second_clock = self.jobs.engine.second_clock();
            second_clock.record_relay(host, *date, now);
        }
        for effect in self.machine.handle(input, now) {
            self.carry_out(effect);
        }
    }

    fn carry_out(&mut self, effect: Effect) {
        let jobs = &self.jobs;
        match effect {
            Effect::Connect(id, url) => {
                let (sender, outgoing) = mpsc::channel(OUTGOING_CAPACITY);
                let host = url.host().to_owned();
                let span = error_span!("relay", host);
                let talking = converse(
                    self.relays.clone(),
                    url,
                    id,
                    outgoing,
                    self.to_driver.clone(),
                );
                let task = self.tasks.spawn(talking.instrument(span));
                self.connections.insert(id, (sender, task, host));
            }
            Effect::Disconnect(id) => {
                if let Some((_, task, _)) = self.connections.remove(&id) {
                    task.abort();
                }
            }
            Effect::Send(id, message) => {
                let sender = self.connections.get(&id).map(|(sender, ..)| sender);
                // A relay whose queue is full counts as failed. A closed queue needs nothing: its task has reported the
                // failure.
                if let Some(Err(mpsc::error::TrySendError::Full(_))) =
                    sender.map(|it| it.try_send(message))
                {
                    self.tasks
                        .spawn(async move { Ended::Input(Input::Failed(id, RelayError::Silent)) });
                }
            }
            Effect::Job(group, job) => {
                let topic = group.local_id();
                let jobs = jobs.clone();
                let running = async move {
                    let (outcome, lost) = jobs.run(group, job).await;
                    Ended::Job(topic, outcome, lost)
                };
                self.tasks
                    .spawn(running.instrument(error_span!("topic", id = %topic.short())));
            }
            Effect::Seal(id, group, unsealed) => {
                let key = jobs.address_key(group);
                self.tasks.spawn(async move {
                    let sealing = async { seal_parcel(key?.as_ref(), &unsealed).await };
                    Ended::Input(Input::Sealed(id, sealing.await))
                });
            }
            // This device has finished with a relay that it no longer uses.
            Effect::Cleared(topic, url) => {
                self.writes
                    .spawn(jobs.clone().forget_cleared(topic, url).in_current_span());
            }
            Effect::Read { topic, is_in } => {
                jobs.wake_uploads();
                let jobs = jobs.clone();
                let now = jobs.ports.clock.now().unix;
                let recording = async move {
                    jobs.update_warnings(topic, |it| it.record_read(now)).await;
                    if is_in {
                        jobs.engine.post_unsent_or_log(Some(topic)).await;
                    }
                };
                self.writes.spawn(recording.in_current_span());
            }
            // These events have reached the mailbox or are no longer known to be there, so their delivery icons (dots)
            // change.
            Effect::DotsChanged(topic, ids) => {
                jobs.wake_uploads();
                let announcing = jobs.clone().announce_dots(topic, ids).in_current_span();
                self.tasks.spawn(async {
                    announcing.await;
                    Ended::Nothing
                });
            }
            Effect::StatusChanged => {
                // `Changed::Names` makes screens read their topics again. It stands in for an event about mailboxes,
                // which the pages of 0.5.0 would not know.
                jobs.engine.broadcast(NodeEvent::changed(Changed::Names));
                self.has_news.notify_one();
                jobs.wake_uploads();
                self.save_outcomes();
            }
            Effect::Wake { at_ms } => {
                let after_ms = at_ms.saturating_sub(jobs.ports.clock.now().mono_ms);
                self.wakes_at = Some(Instant::now() + Duration::from_millis(after_ms));
            }
        }
    }
}

/// Dials a relay, and passes messages both ways until the connection fails.
async fn converse(
    relays: Arc<dyn NostrRelays>,
    url: RelayUrl,
    id: ConnectionId,
    mut outgoing: mpsc::Receiver<ToRelay>,
    driver: mpsc::Sender<Input>,
) -> Ended {
    let report = async |input: Input| {
        // The driver owns this task, and outlives it.
        let _ = driver.send(input).await;
    };
    let talking = async {
        let mut connection = relays.connect(&url).await?;
        report(Input::Connected(id, connection.opened_at())).await;
        loop {
            tokio::select! {
                biased;
                message = outgoing.recv() => connection.send(message.ok_or(RelayError::Closed)?).await?,
                message = connection.receive() => report(Input::Received(id, message?)).await,
            }
        }
    };
    let Err::<std::convert::Infallible, RelayError>(error) = talking.await;
    // Report the failure through the channel, not as the task's result, so that it arrives after the last message.
    report(Input::Failed(id, error)).await;
    Ended::Nothing
}
