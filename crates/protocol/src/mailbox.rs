//! The mailboxes of a node: a pure, synchronous state machine (ADR 0093).
//!
//! Each device keeps its own recent events at a few Nostr relays, in 16 parcels that it overwrites. It stores
//! nothing about a relay: on each connection it reads what is there, and mends that.
//!
//! 1. It reads the parcels of every address that has access (`replica`).
//! 2. It gives their statements to the membership, and only then takes their events (`topic`).
//! 3. It writes only after reading, and seals for the devices that have access now (this file).
//! 4. It wants its statements, its recent events and the epoch's secret there (`wanted`).
//! 5. It overwrites the parcels that differ from that (`packing`), as fast as the `budget` allows.
//! 6. It counts a parcel only when the relay has given it back (`connection`), and tells the user no more (`status`).
//!
//! It also carries the `requests` of newcomers, and tells the membership when it may admit them. A device
//! whose address the others may not know is found by one of the `calls`.
//!
//! `link` pauses after a relay's failures, and a new relay must pass the `trial`. `uploads` has the rules by which the
//! files of posts wait at file servers.
//!
//! Must never do I/O, read a clock or hold a key.

mod backoff;
mod budget;
mod calls;
mod connection;
mod io;
mod link;
mod packing;
mod replica;
mod requests;
mod status;
mod topic;
mod trial;
pub mod uploads;
mod wanted;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    mem,
};

use kukuri_domain::{DeviceId, Now, SignedEvent, TopicId, mailbox::RelayUrl};
use kukuri_ports::{ParcelFilter, RelayError};

use crate::safeguard::Safeguard;
use budget::Urgency;
use connection::Report;
use link::{Link, Progress};
use topic::Topic;

pub use connection::ANSWER_MS;
pub use io::{
    Choice, ConnectionId, Effect, Findings, Input, Job, Mail, Parcel, Role, Snapshot, TopicInput,
    UnsealedParcel,
};
pub use link::Outcome;
pub use requests::RequestState;
pub use status::{Evidence, HeadReceipts, RelayEvidence, RelayState, Status};
pub use trial::Trial;
pub use wanted::{Pause, loaded_times};

/// The addresses that one connection subscribes to. Those of less active topics are only fetched.
const SUBSCRIBED_MAX: usize = 500;

/// The mailboxes of all topics of one device.
pub struct Mailboxes {
    device: DeviceId,
    topics: BTreeMap<TopicId, Topic>,
    links: BTreeMap<RelayUrl, Link>,
    last_connection: ConnectionId,
    effects: Vec<Effect>,
    wakes_at_ms: Option<u64>,
}

impl Mailboxes {
    /// Creates the state machine, with no mailboxes.
    pub fn new(device: DeviceId) -> Self {
        Self {
            device,
            topics: BTreeMap::new(),
            links: BTreeMap::new(),
            last_connection: 0,
            effects: Vec::new(),
            wakes_at_ms: None,
        }
    }

    /// Whether no topic has a mailbox.
    pub fn is_empty(&self) -> bool {
        self.topics.is_empty()
    }

    /// Takes one input and returns what is to be done, in order. `now.mono_ms` must not go back.
    #[must_use = "effects that are not carried out are lost"]
    pub fn handle(&mut self, input: Input, now: Now) -> Vec<Effect> {
        match input {
            Input::Chosen(choices) => self.choose(choices, now),
            Input::Topic(id, input) => {
                if let Some(topic) = self.topics.get_mut(&id) {
                    topic.handle(input, now);
                }
            }
            Input::NetworkChanged => {
                for url in Vec::from_iter(self.links.keys().cloned()) {
                    self.disconnect(&url, now);
                }
                self.links.values_mut().for_each(Link::end_pause);
                // The machine may have slept for weeks, in which events and parcels have aged.
                for topic in self.topics.values_mut() {
                    topic.handle(TopicInput::MembersChanged, now);
                }
            }
            Input::TryAgain => self.links.values_mut().for_each(Link::end_pause),
            Input::Hurry => {
                // Reload from the store: receipts and comparisons arrive without notice, and the
                // user is about to be told what is still undelivered.
                for topic in self.topics.values_mut() {
                    topic.handle(TopicInput::Committed, now);
                }
                let replicas = self.topics.values().flat_map(|topic| &topic.replicas);
                for (url, _) in
                    replicas.filter(|(_, it)| it.due.iter().any(|due| due.urgency >= Urgency::Post))
                {
                    self.links
                        .entry(url.clone())
                        .and_modify(|link| link.hurry(now));
                }
            }
            Input::Flush => self.topics.values_mut().for_each(Topic::release_receipts),
            Input::Connected(connection, relay_time) => {
                if let Some((_, link)) = self.find_link(connection) {
                    link.open(relay_time, now);
                }
            }
            Input::Received(connection, message) => {
                if let Some((url, link)) = self.find_link(connection)
                    && let Err(error) = link.receive(message, now)
                {
                    self.fail(&url, error, now);
                }
            }
            Input::Failed(connection, error) => {
                if let Some((url, _)) = self.find_link(connection) {
                    self.fail(&url, error, now);
                }
            }
            Input::Sealed(connection, parcel) => self.send(connection, parcel, now),
            Input::Tick => self.wakes_at_ms = None,
        }
        self.advance(now);
        mem::take(&mut self.effects)
    }

    fn choose(&mut self, choices: Vec<Choice>, now: Now) {
        let mut chosen = BTreeSet::new();
        for Choice { group, relays } in choices {
            let id = group.local_id();
            let Some(own) = group.mailbox_address(self.device) else {
                continue;
            };
            chosen.insert(id);
            let topic = self.topics.entry(id);
            let topic = topic.or_insert_with(|| Topic::new(group, own, now));
            for url in topic.set_relays(relays, now) {
                // The user has just added or removed this relay, so try it without a pause.
                self.links.entry(url).or_default().end_pause();
            }
        }
        for (id, topic) in &mut self.topics {
            if !chosen.contains(id) {
                topic.set_relays(BTreeMap::new(), now);
            }
        }
    }

    fn find_link(&mut self, connection: ConnectionId) -> Option<(RelayUrl, &mut Link)> {
        let mut links = self.links.iter_mut();
        let (url, link) = links.find(|(_, link)| link.id() == Some(connection))?;
        Some((url.clone(), link))
    }

    /// Passes the results of a relay's requests on to the topics.
    fn follow(&mut self, url: &RelayUrl, now: Now) {
        let Some((connection, link)) = self
            .links
            .get_mut(url)
            .and_then(|link| Some((link.id()?, link)))
        else {
            return;
        };
        if link.was_clock_set(now) {
            // Reconnect, so that the next read fetches the events that were refused under the wrong
            // clock.
            return self.disconnect(url, now);
        }
        let reports = match link.advance(now) {
            Ok(reports) => reports,
            Err(error) => return self.fail(url, error, now),
        };
        for (id, report) in reports {
            if matches!(&report, Report::NotStored(error) if *error != RelayError::RateLimited) {
                self.give_up_clearing(url);
            }
            if let Some(topic) = self.topics.get_mut(&id) {
                topic.take_report(url, connection, report, now);
            }
        }
    }

    /// Sends a sealed parcel, unless the members have changed while it was sealed.
    fn send(&mut self, connection: ConnectionId, parcel: Option<SignedEvent>, now: Now) {
        let mut links = self.links.iter_mut();
        let Some((url, link)) = links.find(|(_, link)| link.id() == Some(connection)) else {
            return;
        };
        let Some(sealing) = link.take_sealing() else {
            return;
        };
        match (self.topics.get_mut(&sealing.topic), parcel) {
            (Some(topic), None) => topic.retry_later(now),
            (Some(topic), Some(parcel)) if topic.version() == sealing.version => {
                if let Some(replica) = topic.replicas.get_mut(url)
                    && sealing.parcel.address.is_none()
                {
                    replica.record_sent(sealing.parcel.label, parcel.id());
                }
                link.deposit(sealing, parcel, now);
            }
            _ => {}
        }
    }

    fn fail(&mut self, url: &RelayUrl, error: RelayError, now: Now) {
        tracing::debug!(relay = url.host(), %error, "a relay of a mailbox has failed");
        if let Some(link) = self.links.get_mut(url) {
            link.fail(error, now);
        }
        self.disconnect(url, now);
        self.give_up_clearing(url);
    }

    /// Gives up clearing or leaving a relay, which gets only one try.
    fn give_up_clearing(&mut self, url: &RelayUrl) {
        for (id, topic) in &mut self.topics {
            if topic.remove_replica_if(url, |replica| replica.role != Role::Use) {
                self.effects.push(Effect::Cleared(*id, url.clone()));
            }
        }
    }

    fn disconnect(&mut self, url: &RelayUrl, now: Now) {
        let connection = self.links.get_mut(url).and_then(Link::close);
        self.effects.extend(connection.map(Effect::Disconnect));
        for topic in self.topics.values_mut() {
            topic.forget_read(url, now);
        }
    }

    /// Does what is due.
    fn advance(&mut self, now: Now) {
        let urls = Vec::from_iter(self.links.keys().cloned());
        for url in &urls {
            self.follow(url, now);
        }
        let mut has_news = false;
        for (id, topic) in &mut self.topics {
            let job = topic.next_job(&self.links, now);
            let group = topic.group();
            self.effects.extend(job.map(|job| Effect::Job(group, job)));
            let changes = topic.review(&self.links, now);
            has_news |= changes.is_status_changed;
            if !changes.dots.is_empty() {
                self.effects.push(Effect::DotsChanged(*id, changes.dots));
            }
            if changes.was_read {
                let is_in = topic.wanted.as_ref().is_some_and(|it| it.members.is_in);
                self.effects.push(Effect::Read { topic: *id, is_in });
            }
            for url in topic.replicas.keys().filter(|_| changes.has_new_post) {
                self.links
                    .entry(url.clone())
                    .and_modify(|link| link.hurry(now));
            }
            let cleared = changes.cleared.into_iter();
            self.effects
                .extend(cleared.map(|url| Effect::Cleared(*id, url)));
        }
        self.topics.retain(|_, topic| !topic.is_over());
        let mut wakes = Vec::new();
        for url in &urls {
            self.keep_connected(url, now);
            self.read(url, now);
        }
        // Write nothing while any read is awaited. Any relay may hold a removal, and any topic may
        // report a lost device that has access to another topic.
        let is_reading = self
            .topics
            .values()
            .any(|it| it.is_awaited(&self.links, now));
        for topic in self.topics.values_mut().filter(|_| !is_reading) {
            let job = topic.next_review(&self.links, now);
            let group = topic.group();
            self.effects.extend(job.map(|job| Effect::Job(group, job)));
        }
        for url in &urls {
            if !is_reading || !Safeguard::ReadBeforeWriting.is_on() {
                wakes.extend(self.write(url, now));
            }
            let progress = self
                .topics
                .values()
                .map(|topic| topic.progress_at(url))
                .min();
            if let Some(link) = self.links.get_mut(url) {
                has_news |= link.review(progress.unwrap_or(Progress::Done), now);
                self.effects.extend(link.take_messages());
                wakes.extend(link.wakes_at_ms(now));
            }
        }
        let topics = &self.topics;
        self.links
            .retain(|url, _| topics.values().any(|topic| topic.replica(url).is_some()));
        if has_news {
            self.effects.push(Effect::StatusChanged);
        }
        wakes.extend(topics.values().filter_map(|topic| topic.wakes_at_ms(now)));
        let next = wakes.into_iter().min();
        if let Some(at_ms) = next
            && self.wakes_at_ms != next
        {
            self.wakes_at_ms = next;
            self.effects.push(Effect::Wake { at_ms });
        }
    }

    fn keep_connected(&mut self, url: &RelayUrl, now: Now) {
        let is_needed = self.topics.values().any(|topic| topic.uses(url));
        let Some(link) = self.links.get_mut(url) else {
            return;
        };
        if is_needed && link.may_dial(now) {
            self.last_connection += 1;
            link.dial(self.last_connection, now);
            self.effects
                .push(Effect::Connect(self.last_connection, url.clone()));
            for topic in self.topics.values_mut() {
                topic.forget_read(url, now);
            }
        } else if !is_needed && link.id().is_some() {
            self.disconnect(url, now);
        }
    }

    /// Subscribes first and fetches afterwards, so that a parcel written in between is not missed.
    fn read(&mut self, url: &RelayUrl, now: Now) {
        let Some(link) = self.links.get_mut(url) else {
            return;
        };
        let dial = link.id();
        let sealing_for = link.sealing_for();
        let Some(connection) = link.reader(now) else {
            return;
        };
        let mut topics = Vec::from_iter(self.topics.iter_mut());
        topics.sort_by_key(|(_, topic)| Reverse(topic.active_at()));
        for (id, topic) in &mut topics {
            if topic.begin_read_if_due(url, dial, now) {
                connection.unmute(**id);
            }
        }
        let addresses = topics.iter().flat_map(|(id, topic)| {
            let addresses = topic.subscribed_at(url);
            addresses.map(|address| (address, **id))
        });
        connection.subscribe(addresses.take(SUBSCRIBED_MAX).collect());
        for (id, topic) in topics {
            // A fetch could miss a parcel that is on its way.
            let is_writing = sealing_for == Some(*id) || connection.is_storing(*id);
            while connection.may_fetch()
                && !is_writing
                && let Some(address) = topic.take_unread(url)
            {
                connection.fetch(*id, address, ParcelFilter::Stored(address), now.mono_ms);
            }
        }
    }

    /// Asks the driver to seal the most urgent parcel for a relay. If the budget does not allow
    /// that yet, returns the time at which it will.
    fn write(&mut self, url: &RelayUrl, now: Now) -> Option<u64> {
        let link = self.links.get(url).filter(|link| link.may_seal())?;
        let idle = self.topics.iter().filter(|(id, _)| !link.is_writing(**id));
        let candidates = idle.filter_map(|(id, topic)| {
            let (due, since_ms) = topic.next_due(url, now)?;
            Some((
                (due.urgency, Reverse(since_ms), topic.active_at()),
                *id,
                due,
            ))
        });
        let (_, id, due) = candidates.max_by_key(|(rank, ..)| *rank)?;
        let at_ms = link.writes_at_ms(due.urgency);
        if at_ms > now.mono_ms {
            return Some(at_ms);
        }
        let topic = &self.topics[&id];
        let unsealed = topic.compose(url, due, now)?;
        let group = topic.group();
        let link = self.links.get_mut(url)?;
        let connection = link.begin_sealing(id, topic.version(), &unsealed)?;
        self.effects
            .push(Effect::Seal(connection, group, Box::new(unsealed)));
        None
    }
}
