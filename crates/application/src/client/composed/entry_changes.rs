//! Follows the changes of a topic's key-value store, for `kukuri kv watch` and for Rust programs.
//!
//! An [`EntryWatch`] remembers the last handled write of each key. [`EntryChanges`] first compares it with the store,
//! and then follows the topic's events. After missed events it compares again.
//!
//! It must never return a write twice, nor an older write of a key after a newer one that is still current.

mod watch;

use std::{collections::VecDeque, time::Duration};

use kukuri_domain::{EntryKey, TopicRef, UnixMs};
use tokio::time::sleep;

pub use self::watch::{EntryPosition, EntryWatch};
use crate::{
    Failure,
    client::{Client, Pending, TopicEvents, Trust, Trusted},
    views::{EntryView, Outcome, TopicEvent},
};

/// The longest sleep while waiting for a value to expire. The wall time can jump meanwhile, because the machine is
/// suspended or its clock is set.
const SLEEP_MAX: Duration = Duration::from_secs(60);

/// How soon to check again a value that has expired by this process's clock, but not yet by the node's.
const LOOK_AGAIN_MS: u64 = 100;

/// An item of [`EntryChanges`].
#[derive(Debug)]
pub enum Watched {
    /// A key was written, was deleted or has expired. Save the position once that is handled.
    Change(Box<EntryView>, Box<EntryPosition>),
    /// All changes from before the start have now been returned. What follows is live.
    CaughtUp,
    /// Something else has happened in the topic.
    Event(Box<TopicEvent>),
}

/// A stream of the changes that an [`EntryWatch`] has not recorded yet.
pub struct EntryChanges<'a> {
    client: &'a Client,
    topic: TopicRef,
    watch: &'a mut EntryWatch,
    events: TopicEvents,
    steps: VecDeque<Step>,
    /// The position of the change that the caller is handling.
    returned: Option<EntryPosition>,
    skips_replaced: bool,
    /// The check that each write must pass, if the caller believes only some writers.
    trust: Option<Trust>,
}

/// Queued work, which is done before the topic's next event is read.
enum Step {
    /// Read the page of entries after this key, or with `None` the first page.
    List(Option<EntryKey>),
    /// Compare all watched keys with the store.
    CatchUp,
    /// Check the writers of all watched keys again, because events were missed.
    CheckTrust,
    /// Return `Watched::CaughtUp`.
    CaughtUp,
    /// Return this write, unless the watch has handled it.
    Write(Box<EntryView>),
    /// Report this key as deleted, because the store no longer has any write to it.
    Missing(EntryKey),
    /// Read this key again, because its value should have expired.
    CheckExpiry(EntryKey),
}

impl Client {
    /// Follows the entries of a topic: first what differs from `watch`, in the order of arrival, then each change.
    ///
    /// # Errors
    /// Those of [`subscribe`](Self::subscribe).
    pub async fn watch_entries<'a>(
        &'a self,
        topic: impl Into<TopicRef>,
        watch: &'a mut EntryWatch,
    ) -> Result<EntryChanges<'a>, Failure> {
        let topic = topic.into();
        Ok(EntryChanges {
            client: self,
            events: self.subscribe(&topic).await?,
            topic,
            watch,
            steps: VecDeque::from([Step::CatchUp, Step::CaughtUp]),
            returned: None,
            skips_replaced: false,
            trust: None,
        })
    }

    /// Records the present values in `watch` as handled, so that it reports only later changes.
    ///
    /// # Errors
    /// Those of [`entries`](Self::entries).
    pub async fn skip_present_entries(
        &self,
        topic: impl Into<TopicRef>,
        watch: &mut EntryWatch,
    ) -> Result<(), Failure> {
        let prefix = watch.prefix.clone();
        let record = |entry| watch.record(EntryPosition::of(&entry));
        self.visit_entries(&topic.into(), &prefix, record).await
    }
}

impl EntryChanges<'_> {
    /// Makes the stream begin with the present values in the order of their keys. Unlike the order of arrival, that
    /// needs only one page in memory at a time.
    pub fn list_present_first(&mut self) {
        self.steps.push_front(Step::List(None));
    }

    /// Skips values that were replaced before their turn, for a caller that is slow to handle each change.
    pub fn skip_replaced(&mut self) {
        self.skips_replaced = true;
    }

    /// Checks that all watched keys were last written by the `trusted`, and makes the stream fail at any other write
    /// from now on. Such a write is neither returned nor recorded.
    ///
    /// # Errors
    /// Those of [`Trust::check_prefix`]; then drop the stream.
    pub async fn trust_only(&mut self, trusted: &[Trusted]) -> Result<(), Failure> {
        let trust = self.client.trust(&self.topic, trusted).await?;
        let trust = self.trust.insert(trust);
        trust.check_prefix(&self.watch.prefix).await
    }

    /// The watch. The change that was returned last is not recorded in it until the next call of `next_item`.
    pub fn watch(&self) -> &EntryWatch {
        self.watch
    }

    /// The next item; `None` once the topic was left or the node is gone. The call records the previous change as
    /// handled. After an error or a cancelled call, drop this stream and get a new one from [`Client::watch_entries`].
    ///
    /// # Errors
    /// Those of [`Client::entries`], and after [`trust_only`](Self::trust_only) those of [`Trust::entry`].
    pub fn next_item(&mut self) -> Pending<'_, Option<Watched>> {
        if let Some(handled) = self.returned.take() {
            self.watch.record(handled);
        }
        Box::pin(async move {
            loop {
                while let Some(step) = self.steps.pop_front() {
                    if let Some(item) = self.take_step(step).await? {
                        return Ok(Some(item));
                    }
                }
                // A value expires without an event. So wait for the next event or the next expiry, whichever comes
                // first.
                let due = self.watch.next_end();
                let ms = due.map_or(0, |at| at.0.saturating_sub(self.client.now().0));
                let event = tokio::select! {
                    event = self.events.next() => event,
                    () = sleep(Duration::from_millis(ms).min(SLEEP_MAX)), if due.is_some() => {
                        let ended = self.watch.take_ended(self.client.now());
                        self.steps.extend(ended.into_iter().map(Step::CheckExpiry));
                        continue;
                    }
                };
                if event == Some(TopicEvent::Resync) {
                    self.steps.extend([Step::CheckTrust, Step::CatchUp]);
                }
                match event {
                    Some(TopicEvent::Entry { entry }) if self.watch.is_wanted(&entry.key) => {
                        self.prepend_writes(vec![entry])
                    }
                    other => return Ok(other.map(Box::new).map(Watched::Event)),
                }
            }
        })
    }

    async fn take_step(&mut self, step: Step) -> Result<Option<Watched>, Failure> {
        let mut change = None;
        match step {
            Step::CaughtUp => return Ok(Some(Watched::CaughtUp)),
            Step::CatchUp => self.catch_up().await?,
            Step::CheckTrust => {
                if let Some(trust) = &self.trust {
                    trust.check_prefix(&self.watch.prefix).await?;
                }
            }
            Step::List(after) => {
                let page = self
                    .client
                    .read_entry_page(&self.topic, &self.watch.prefix, after)
                    .await?;
                if page.next.is_some() {
                    self.steps.push_front(Step::List(page.next));
                }
                self.prepend_writes(page.entries);
            }
            Step::CheckExpiry(key) => self.check_expiry(key).await?,
            Step::Missing(key) => change = self.watch.report_missing(&key, self.client.now()),
            Step::Write(entry) => change = self.check_write(*entry).await?,
        }
        Ok(change.map(|(entry, position)| {
            self.returned = Some(position.clone());
            Watched::Change(Box::new(entry), Box::new(position))
        }))
    }

    fn prepend_writes(&mut self, entries: Vec<EntryView>) {
        for entry in entries.into_iter().rev() {
            self.steps.push_front(Step::Write(Box::new(entry)));
        }
    }

    /// Reads all watched keys, and queues the writes that the watch has not seen, in the order of their arrival.
    async fn catch_up(&mut self) -> Result<(), Failure> {
        let mut gone = self.watch.live_keys();
        let mut news = Vec::new();
        let prefix = self.watch.prefix.clone();
        let compare = |entry: EntryView| {
            gone.remove(&entry.key);
            if self.watch.differs_from(&entry) {
                news.push(entry);
            }
        };
        self.client
            .visit_entries(&self.topic, &prefix, compare)
            .await?;
        // A key that had a value and is no longer listed was deleted or has expired.
        let mut missing = Vec::new();
        for key in gone {
            match self.client.entry(&self.topic, key.clone()).await? {
                Some(entry) if self.watch.differs_from(&entry) => news.push(entry),
                Some(_) => {}
                None => missing.push(key),
            }
        }
        news.sort_by_key(|entry| (entry.received_at, entry.rank()));
        self.prepend_writes(news);
        for key in missing.into_iter().rev() {
            self.steps.push_front(Step::Missing(key));
        }
        Ok(())
    }

    /// Reads a key whose value should have expired. If the node still has it as live, checks again shortly.
    async fn check_expiry(&mut self, key: EntryKey) -> Result<(), Failure> {
        match self.client.entry(&self.topic, key.clone()).await? {
            Some(entry) => {
                if entry.outcome == Outcome::Won {
                    self.watch
                        .look_again(&key, UnixMs(self.client.now().0 + LOOK_AGAIN_MS));
                }
                self.prepend_writes(vec![entry]);
            }
            None => self.steps.push_front(Step::Missing(key)),
        }
        Ok(())
    }

    /// Returns the write and its position, if the watch has not handled it yet.
    async fn check_write(
        &mut self,
        mut entry: EntryView,
    ) -> Result<Option<(EntryView, EntryPosition)>, Failure> {
        self.watch.adopt_copy(&entry);
        if self.skips_replaced && self.watch.is_news(&entry) {
            let present = self.client.entry(&self.topic, entry.key.clone()).await?;
            entry = present.unwrap_or(entry);
        }
        // Also check a write that changes nothing here. A deletion may have beaten a value that this watch never saw.
        if let Some(trust) = &self.trust {
            trust.check(Some(&entry)).await?;
        }
        let position = self
            .watch
            .is_news(&entry)
            .then(|| EntryPosition::of(&entry));
        Ok(position.map(|position| (entry, position)))
    }
}
