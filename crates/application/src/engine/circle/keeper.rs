//! Keeps the events of a circle topic in step with who is approved.
//!
//! The circle topic of a moderated public topic holds only the events of the *circle*: the founder, the moderators and
//! the people whom they have approved with labels. The plain topic holds everybody's.
//!
//! - When a person leaves the circle, their events are moved *aside*, into a stored topic that nobody joins. So are the
//!   labels of a former moderator.
//! - When a person enters, their events are moved back from there, and copied from the plain topic.
//!
//! A record says for whom this has been done, so the next start continues after a crash.
//!
//! The order matters, or an event that is being processed would end up in the wrong topic. Events are moved only after
//! the circle topic's actor accepts events by the new roles, and its earlier commits have ended. They are copied only
//! after the plain topic has begun to hand over new events by the new roles.

use std::{
    collections::BTreeSet,
    sync::{Arc, atomic::Ordering},
    time::Duration,
};

use kukuri_domain::{
    AuthorId, SignedEvent, TopicId, TopicKeys, VerifiedEvent,
    circle::{Circle, CircleRole},
    event::Verifier,
};
use tokio::{sync::oneshot, task::spawn_blocking, time::sleep};

use crate::{
    engine::{
        NEWEST,
        handle::{Command, Keeper, TopicHandle},
    },
    ports::{
        Reading, StoreError,
        circles::{CircleWriters, copied_record, read_circle},
    },
    views::{Arrival, TopicEvent},
};

/// The number of events that are moved in one transaction. A post of the user may have to wait for one of them.
const BATCH: u32 = 256;

/// How long the keeper waits after the store has failed.
const RETRY_DELAY: Duration = Duration::from_secs(20);

impl Keeper {
    /// Applies each new label of the circle topic `topic`, until the future is dropped. The plain topic has only a weak
    /// reference to `topic`, which this future keeps alive.
    pub(in crate::engine) async fn run(self: Arc<Self>, topic: Arc<TopicHandle>) {
        while let Err(error) = self.keep(&topic).await {
            tracing::debug!(%error, "failed to follow the labels of a circle");
            sleep(RETRY_DELAY).await;
        }
    }

    /// Catches up with the stored labels, and then applies each new one. Returns only with an error.
    async fn keep(&self, topic: &TopicHandle) -> Result<(), StoreError> {
        topic.follow_labels().await?;
        // An event is committed in the plain topic first, and here afterwards. The last process may have ended in
        // between, so hand over the newest events again.
        let store = &topic.ports.store;
        let newest = store.newest(self.plain.keys.id, NEWEST, None).await?;
        let newest = genuine(newest.into_iter().map(|stored| stored.event).collect()).await?;
        self.plain.hand_to_circle(newest, Arrival::Fetched).await;
        loop {
            if let Err(error) = topic.repeat_early_events(self).await {
                tracing::debug!(%error, "failed to repeat a label or a page that is dated ahead");
            }
            self.labelled.notified().await;
            topic.follow_labels().await?;
        }
    }

    /// Brings the circle topic in line with the stored labels.
    ///
    /// Two steps alternate until neither changes anything: move the events to match the roles, and compute the roles
    /// from the labels again. Moving a moderator's labels in or out can change the roles once more.
    async fn follow(&self, topic: &TopicHandle) -> Result<(), StoreError> {
        let mut copied = self.copied.lock().await;
        if copied.is_none() {
            *copied = Some(self.read_copied().await?);
        }
        let copied = copied.get_or_insert_default();
        let mut has_changed = false;
        loop {
            let circle = self.circle();
            let writers = writers_of(&circle);
            if *copied != writers {
                if !hosts_of(copied).eq(hosts_of(&writers)) {
                    self.mark_stale();
                }
                self.sort(&circle, copied, &writers).await?;
                let key = copied_record(self.plain.keys.id);
                topic.ports.book.set_record(key, Some(&writers)).await?;
                let has_grown = !gained(copied, &writers).is_empty();
                (*copied, has_changed) = (writers, true);
                if has_grown {
                    send(topic, Command::CircleGrew).await?;
                }
            }
            // Read the roles again if new labels have arrived, or if the step above has moved a moderator's labels.
            let version = self.stored_version.load(Ordering::SeqCst);
            if version == self.read_version.load(Ordering::SeqCst) {
                break;
            }
            let store = topic.ports.store.as_ref();
            let next = read_circle(store, &topic.keys.name, circle.founder()).await?;
            if next != *circle {
                // Give the new roles to the actor, and wait for the commits that it began under the old ones.
                let next = Arc::new(next);
                let (reply, answer) = oneshot::channel();
                let circle = next.clone();
                send(topic, Command::Circle { circle, reply }).await?;
                let commits = answer.await.map_err(|_| StoreError::Closed)?;
                commits.closed().await;
                self.circle.send_replace(next);
                has_changed = true;
            }
            self.read_version.store(version, Ordering::SeqCst);
        }
        if has_changed {
            topic.announce(TopicEvent::Resync);
        }
        Ok(())
    }

    /// Moves and copies the events of the people whose role differs between `before` and `now`.
    async fn sort(
        &self,
        circle: &Circle,
        before: &CircleWriters,
        now: &CircleWriters,
    ) -> Result<(), StoreError> {
        let id = circle.id();
        let aside = circle.id().aside();
        let is_in = |event: &VerifiedEvent| circle.takes(event);
        // With its arguments swapped, `gained` returns the people who may write less than before.
        let leaving = gained(now, before);
        let mut entering = gained(before, now);
        // Move events back in first. Moving a spammer's many events aside could exceed the quota there, and so drop the
        // events that wait to come back.
        self.transfer((aside, id), &entering, true, is_in).await?;
        self.transfer((id, aside), &leaving, true, |event| !is_in(event))
            .await?;
        // An approved person who became a moderator has their posts here already. Only their labels were missing, and
        // those have just been moved back.
        entering.retain(|key| !before.contains_key(key));
        // Copy the events of the newly approved people from the plain topic, and from the circle topics of the founders
        // whom the user followed before.
        let keys = &self.plain.keys;
        let mut sources = vec![keys.id];
        for founder in &self.earlier_founders {
            sources.push(TopicKeys::of_circle(keys.name.clone(), *founder).id);
        }
        for source in sources {
            self.transfer((source, id), &entering, false, is_in).await?;
        }
        Ok(())
    }

    /// Copies the events of these authors that `is_meant` accepts from one stored topic to another. With `is_move`,
    /// also removes them from the first.
    async fn transfer(
        &self,
        (from, to): (TopicId, TopicId),
        authors: &BTreeSet<AuthorId>,
        is_move: bool,
        is_meant: impl Fn(&VerifiedEvent) -> bool,
    ) -> Result<(), StoreError> {
        let store = &self.plain.ports.store;
        let mut after = None;
        let mut goes_on = !authors.is_empty();
        while goes_on {
            let batch = store.events_by(from, authors.clone(), after, BATCH).await?;
            after = batch.last().map(|event| event.order());
            goes_on = batch.len() == BATCH as usize;
            let mut events = genuine(batch).await?;
            events.retain(&is_meant);
            if !events.is_empty() {
                store.transfer(from, to, events, is_move).await?;
            }
        }
        Ok(())
    }

    /// Reads the record of whose events the circle topic holds. Without a record the circle topic is new, and starts
    /// with the plain topic's read mark, so that copied posts do not all become unread.
    async fn read_copied(&self) -> Result<CircleWriters, StoreError> {
        let ports = &self.plain.ports;
        let plain = self.plain.keys.id;
        let Some(writers) = ports.book.record(copied_record(plain)).await? else {
            let marks = ports.store.read_marks().await?;
            if let Some((_, mark)) = marks.into_iter().find(|(topic, _)| *topic == plain) {
                let reading = Reading::of_mark(mark);
                ports
                    .store
                    .merge_reading(self.circle().id(), None, reading)
                    .await?;
            }
            return Ok(CircleWriters::new());
        };
        Ok(writers)
    }
}

impl TopicHandle {
    /// Brings the roles and the events of a circle topic up to its stored labels.
    pub(super) async fn follow_labels(&self) -> Result<(), StoreError> {
        match self.keeper() {
            Some(keeper) => keeper.follow(self).await,
            None => Ok(()),
        }
    }
}

/// Verifies stored events again, because the store takes only verified ones. Leaves out any that were damaged on the
/// disk.
async fn genuine(events: Vec<SignedEvent>) -> Result<Vec<VerifiedEvent>, StoreError> {
    let checked = spawn_blocking(move || Verifier::default().genuine(events)).await;
    checked.map_err(|error| StoreError::Other(Box::new(error)))
}

async fn send(topic: &TopicHandle, command: Command) -> Result<(), StoreError> {
    let sent = topic.commands.send(command).await;
    sent.map_err(|_| StoreError::Closed)
}

/// The people whose events belong in the circle topic. The value is `true` for the founder and the moderators.
fn writers_of(circle: &Circle) -> CircleWriters {
    let roles = circle.roles();
    let writers = roles.filter(|(_, role)| *role != CircleRole::Hidden);
    writers
        .map(|(key, role)| (key, role == CircleRole::Host))
        .collect()
}

/// The founder and the moderators among `writers`.
fn hosts_of(writers: &CircleWriters) -> impl Iterator<Item = &AuthorId> {
    let hosts = writers.iter().filter(|(_, is_host)| **is_host);
    hosts.map(|(key, _)| key)
}

/// The people who may write more in `now` than in `before`: those who were approved, or became moderators.
fn gained(before: &CircleWriters, now: &CircleWriters) -> BTreeSet<AuthorId> {
    let keys = now.keys().filter(|&key| now.get(key) > before.get(key));
    keys.copied().collect()
}
