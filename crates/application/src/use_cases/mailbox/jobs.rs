//! Does the jobs that the mailbox's state machine asks for. The state machine has no I/O, so it cannot itself reach the
//! store, the topics or the profile's records.
//!
//! A *parcel* is an encrypted Nostr event in which a device leaves its events at a relay for members who are offline.
//! The `driver` runs each job as a task. Three jobs receive parcels: `open` decrypts them, `merge` stores their
//! membership statements, and `take` stores their events. The fourth, `load`, reads this device's own events for
//! sending. `admissions` has the fifth.
//!
//! A load must never read the list of members before the events. Otherwise a post that was written after a removal
//! could be encrypted for the removed member. See [`Snapshot`].

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use kukuri_domain::{
    DeviceId, EventId, SignedEvent, TopicId, UnixMs,
    event::{INVITATION_KIND, Meaning, is_post},
    limits::{MAILBOX_BYTES_MAX, PARCEL_RECEIPTS_MAX},
    mailbox::{RelayUrl, SMALL_COPY_KIND, Tweak, find_post_of, is_small_copy},
    topic::GroupId,
};
use kukuri_protocol::{
    mailbox::{Job, Mail, Outcome, Snapshot, TopicInput, loaded_times},
    membership::Writer,
};

use super::{mutes, open_parcel, uploads::Uploads, warnings::Warnings};
use crate::{
    Failure,
    engine::{
        Engine, Ports, Stopped, members, resending::list_deletion_targets,
        reserved_keys::describes_topic, talks::find_talk,
    },
    ports::{Identity, OwnEvents, StoreError},
    use_cases::{
        devices::{
            Devices,
            recovery::{MailboxHolds, is_notice, is_warning},
        },
        mailbox::record::{CHOICES, Choices, OUTCOMES, TopicChoice},
        messages::receipt_queries::{CHECKED_BYTES_MAX, has_confirmed},
        talks::Talks,
    },
    views::{Changed, NodeEvent, TopicEvent},
};

#[derive(Clone)]
pub(super) struct Jobs {
    pub(super) engine: Engine,
    pub(super) ports: Ports,
    /// Says in which topics posts must be held back because of a lost device.
    pub(super) holds: Arc<MailboxHolds>,
    pub(super) talks: Talks,
    pub(super) devices: Devices,
    pub(super) uploads: Option<Arc<Uploads>>,
}

impl Jobs {
    /// Tells the uploads to file servers that a mailbox has news.
    pub(super) fn wake_uploads(&self) {
        self.uploads.iter().for_each(|it| it.wake());
    }

    /// The key with which this device signs and opens the parcels of a topic. It is derived from the device key.
    pub(super) fn address_key(&self, group: GroupId) -> Option<Arc<dyn Identity>> {
        let device = &self.ports.device;
        device.tweaked(&Tweak::for_address(group, DeviceId(device.author().0)))
    }

    /// Runs a job and returns its outcome. A load also returns the topics that a lost device may be able to read.
    pub(super) async fn run(
        &self,
        group: GroupId,
        job: Job,
    ) -> (TopicInput, Option<BTreeSet<TopicId>>) {
        let topic = group.local_id();
        let outcome = match job {
            Job::Open(parcels) => Ok((self.open(group, parcels).await, None)),
            Job::Merge { statements, writes } => {
                let merged = self.merge(topic, statements, writes).await;
                merged.map(|()| (TopicInput::Merged, None))
            }
            Job::Load(in_parcels) => {
                let loaded = self.load(group, in_parcels).await;
                loaded.map(|(snapshot, lost)| (TopicInput::Loaded(Box::new(snapshot)), Some(lost)))
            }
            Job::Review(findings) => {
                let reviewed = self.review(topic, findings).await;
                reviewed.map(|()| (TopicInput::Merged, None))
            }
            Job::Take(mail) => self.take(topic, mail).await.map(|outcome| (outcome, None)),
        };
        outcome.unwrap_or_else(|failure| {
            tracing::debug!(why = %failure.in_one_line(), "a mailbox tries again later");
            (TopicInput::Failed, None)
        })
    }

    /// Verifies fetched parcels, and decrypts those that are meant for this device.
    async fn open(&self, group: GroupId, parcels: Vec<SignedEvent>) -> TopicInput {
        let key = self.address_key(group);
        let mut opened = Vec::new();
        for parcel in parcels {
            opened.push(match &key {
                Some(key) => open_parcel(key.as_ref(), parcel).await,
                None => None,
            });
            // Opening a parcel takes up to a few milliseconds, so let other tasks run in between.
            tokio::task::yield_now().await;
        }
        TopicInput::Opened(opened)
    }

    /// Merges the membership statements of fetched parcels into the topic's membership log.
    ///
    /// `writes` are the key-value writes in the same parcels. Normally `take` stores them later, but it gets no events
    /// of a device that was removed. That matters if two devices have removed each other (`crossed_writers`), as when a
    /// thief uses a stolen device to remove the victim's other one. If the victim owns the topic, their device may have
    /// written the notice that they have recreated it, and the members must still get that. So this function stores
    /// such notices, and no other write.
    async fn merge(
        &self,
        id: TopicId,
        statements: BTreeMap<Writer, Vec<SignedEvent>>,
        mut writes: BTreeMap<DeviceId, Vec<SignedEvent>>,
    ) -> Result<(), Failure> {
        let members = self
            .engine
            .take_statements(id, statements, Vec::new())
            .await?;
        writes.retain(|writer, _| members.crossed_writers.contains(writer));
        let notices = Vec::from_iter(writes.into_values().flatten().filter(is_notice));
        if let Some(topic) = self.engine.topic(&id).filter(|_| !notices.is_empty()) {
            topic.take_events(notices).await?;
        }
        Ok(())
    }

    /// Stores the epoch secrets, events and delivery receipts of fetched parcels.
    ///
    /// The outcome lists the events that the topic has refused.
    async fn take(&self, id: TopicId, mail: Mail) -> Result<TopicInput, Failure> {
        let topic = self.engine.topic(&id).ok_or_else(Failure::closed)?;
        if !mail.secrets.is_empty() {
            self.engine
                .take_statements(id, BTreeMap::new(), mail.secrets)
                .await?;
        }
        // Not every relay tells its time. A parcel that a member has just written confirms this device's clock too.
        let now = self.ports.clock.now();
        for written_at in mail.heard_at.values() {
            self.engine.second_clock().record_parcel(*written_at, now);
        }
        let ids = mail.events.iter().map(SignedEvent::id).collect();
        if !topic.take_events(mail.events).await? {
            return Ok(TopicInput::Failed);
        }
        for (peer, ids) in mail.receipts.into_iter().filter(|(_, ids)| !ids.is_empty()) {
            topic.take_receipts(peer, Vec::from_iter(ids)).await?;
        }
        topic
            .confirm_statements(mail.held_statements, mail.has_same_devices)
            .await?;
        mutes::take(&self.devices, mail.for_own_devices).await?;
        self.engine
            .presence()
            .record_heard(id, mail.heard_at)
            .await?;
        let refused = self.ports.store.missing(id, ids).await?;
        Ok(TopicInput::Taken(BTreeSet::from_iter(refused)))
    }

    /// Loads the events that this device's parcels of a topic should hold, and the members for whom they are encrypted.
    ///
    /// `in_parcels` are the events that the parcels hold now. The function also returns the topics that a lost device
    /// may be able to read.
    async fn load(
        &self,
        group: GroupId,
        in_parcels: BTreeSet<EventId>,
    ) -> Result<(Snapshot, BTreeSet<TopicId>), Failure> {
        let topic = group.local_id();
        let mut is_clock_doubted = false;
        if let Some(running) = self.engine.topic(&topic) {
            // A relay may just have confirmed the clock, and a node that runs for one command ends soon.
            running.correct_dates().await;
            is_clock_doubted = running.is_clock_doubted().await;
        }
        let for_own_devices = mutes::load(&self.devices, &self.ports, topic).await?;
        let store = &self.ports.store;
        let query = |are_small_copies, bytes_max| OwnEvents {
            written: loaded_times(self.ports.clock.now().unix),
            also: in_parcels.clone(),
            are_small_copies,
            bytes_max,
        };
        let mut events = store
            .own_events(topic, query(false, CHECKED_BYTES_MAX))
            .await?;
        // The notices that the topic was recreated after a theft are always sent, whoever wrote them. Keep them apart
        // from `events`, which may be held back below.
        let mut notices = self.holds.list_notices(topic).await?;
        events.retain(|event| !notices.contains(event));
        self.add_pointers(topic, &mut events).await?;
        // Small copies are scaled-down pictures inside events. They have a size limit of their own.
        let mut small_copies = store
            .own_events(topic, query(true, MAILBOX_BYTES_MAX))
            .await?;
        let orphans = self.find_orphans(topic, &small_copies).await?;
        small_copies.retain(|copy| is_small_copy(copy) && !orphans.contains(&copy.id()));
        // Of the events that the parcels hold but that were not loaded now, find those that were deleted or have
        // expired, so that they are erased from the relays.
        let mut unwanted = in_parcels;
        for event in notices.iter().chain(&events).chain(&small_copies) {
            unwanted.remove(&event.id());
        }
        // An event that was sent again with a corrected date is no longer stored, but a deletion names it.
        let mut ended = &unwanted & &list_deletion_targets(&events);
        ended.extend(self.find_ended(topic, unwanted).await?);
        ended.extend(orphans);
        events.append(&mut small_copies);
        let confirmed = self.find_confirmed(topic, &events).await?;
        // List the messages that some member has not confirmed, so that the user can be warned if they are not in the
        // mailbox.
        let messages = events
            .iter()
            .filter(|event| is_message(event) && !confirmed.contains(&event.id()));
        let messages = messages
            .map(|event| (event.id(), event.order().at()))
            .collect();
        // Record when this device first used the mailbox. The warning that it was not read for weeks counts from then.
        self.update_warnings(topic, |it| it.begin(self.ports.clock.now().unix))
            .await;
        let mut receipts = store
            .newest_received(topic, PARCEL_RECEIPTS_MAX as u32)
            .await?;
        if let Some(uploads) = &self.uploads {
            receipts.extend(uploads.files.list_head_receipts(group).await?);
        }
        let newest = store.newest(topic, 1, None).await?.pop();
        let mut welcome = self.load_welcome(topic).await?;

        // Read the members only now, after the events (see the top of this file). `take_statements` returns them, and
        // changes nothing when it is given no statements.
        let members = self
            .engine
            .take_statements(topic, BTreeMap::new(), Vec::new())
            .await?;
        let lost = self.holds.find().await?;
        let has_lost_device = lost.contains(&topic) || self.holds.is_recreated(topic).await?;
        // A thief may be able to decrypt the parcels, so keep this device's events out of them. The exception, which
        // `is_warning` selects, is a request for a new member key: it helps to shut the stolen device out.
        if has_lost_device {
            events.retain(is_warning);
            welcome.clear();
        }
        notices.append(&mut events);
        let snapshot = Snapshot {
            inviters: self.list_inviters(topic, &members).await?,
            profile: self.sign_profile(topic, &members).await?,
            welcome,
            events: notices,
            confirmed,
            messages,
            ended,
            receipts,
            active_at: newest.map(|it| it.event.order().at()).unwrap_or_default(),
            members,
            has_lost_device,
            for_own_devices,
            is_clock_doubted,
        };
        Ok((snapshot, lost))
    }

    /// Adds the pointers of the posts among `events`, which have the keys of their files at file servers. They rank like
    /// posts, so the events stay in order, newest first.
    async fn add_pointers(
        &self,
        topic: TopicId,
        events: &mut Vec<SignedEvent>,
    ) -> Result<(), StoreError> {
        let posts = events.iter();
        let posts = posts.filter(|it| is_post(it.kind()) && !it.files().is_empty());
        let posts = Vec::from_iter(posts.map(|post| (post.order(), post.author())));
        if !posts.is_empty() {
            events.extend(self.ports.store.pointers(topic, posts).await?);
            events.sort_by_key(|event| Reverse(event.order()));
            events.dedup();
        }
        Ok(())
    }

    /// Returns those of `events` whose receipt has been confirmed by everybody who was a member when they were written.
    ///
    /// In a direct message, the other person must confirm even what was written before they joined.
    async fn find_confirmed(
        &self,
        topic: TopicId,
        events: &[SignedEvent],
    ) -> Result<BTreeSet<EventId>, Failure> {
        let store = self.ports.store.as_ref();
        let roster = self.engine.roster(topic).await?.unwrap_or_default();
        let mut others = members::members(&roster).members;
        others.retain(|member| member.author.pubkey != self.ports.identity.author());
        if find_talk(store, topic).await?.is_some() {
            others
                .iter_mut()
                .for_each(|member| member.since = UnixMs(0));
        }
        let receipts = store
            .receipts(
                topic,
                events.iter().map(SignedEvent::id).collect(),
                u32::MAX,
            )
            .await?;
        let confirmed = events.iter().filter(|event| {
            let receipts = receipts.get(&event.id()).map_or(&[][..], Vec::as_slice);
            let mut of_its_time = others
                .iter()
                .filter(|member| member.since <= event.order().at());
            of_its_time.all(|member| has_confirmed(member, receipts))
        });
        Ok(confirmed.map(SignedEvent::id).collect())
    }

    /// Changes the stored warnings of a topic. A failure is only logged, because the next load or read tries again.
    pub(super) async fn update_warnings(&self, topic: TopicId, change: impl FnOnce(&mut Warnings)) {
        match Warnings::update(self.ports.book.as_ref(), &self.engine, topic, change).await {
            Ok(true) => self.engine.broadcast(NodeEvent::changed(Changed::Names)),
            Ok(false) => {}
            Err(error) => tracing::debug!(%error, "failed to store when a mailbox was read"),
        }
    }

    /// Returns those of the events that are stored but no longer live, such as deleted or expired ones.
    async fn find_ended(
        &self,
        topic: TopicId,
        mut ids: BTreeSet<EventId>,
    ) -> Result<BTreeSet<EventId>, StoreError> {
        let store = &self.ports.store;
        for live in store.get_live(topic, ids.iter().copied().collect()).await? {
            ids.remove(&live.event.id());
        }
        for missing in store.missing(topic, ids.iter().copied().collect()).await? {
            ids.remove(&missing);
        }
        Ok(ids)
    }

    /// Returns the small copies and the pointers whose posts have been deleted or have expired.
    ///
    /// A small copy is a scaled-down picture in an event of its own. Stored deletions of older versions name only the
    /// post, so its small copies would otherwise stay in the mailbox.
    async fn find_orphans(
        &self,
        topic: TopicId,
        copies: &[SignedEvent],
    ) -> Result<BTreeSet<EventId>, StoreError> {
        let copies = Vec::from_iter(
            copies
                .iter()
                .filter_map(|it| Some((it.id(), find_post_of(it)?))),
        );
        let posts = copies.iter().map(|(_, post)| *post).collect();
        let ended = self.find_ended(topic, posts).await?;
        let orphans = copies.iter().filter(|(_, post)| ended.contains(post));
        Ok(orphans.map(|(id, _)| *id).collect())
    }

    /// Makes screens refresh the delivery icon (the *dot*) of these events, whose state in the mailbox has changed.
    ///
    /// An event may carry copies of the user's posts in a direct message that the other person has not joined yet. Then
    /// the icons of those posts are refreshed too.
    pub(super) async fn announce_dots(self, id: TopicId, events: Vec<EventId>) {
        let announcing = async {
            for (talk, posts) in self.talks.list_posts_sent_in(&events).await? {
                self.announce_states(talk, posts).await?;
                self.engine.broadcast(NodeEvent::changed(Changed::Inbox));
            }
            self.announce_states(id, events).await
        };
        if let Err(failure) = announcing.await {
            tracing::debug!(why = %failure.in_one_line(), "screens do not learn what is in the mailbox");
        }
    }

    /// Makes screens refresh the delivery state of these events, except small copies and invitations.
    async fn announce_states(&self, id: TopicId, events: Vec<EventId>) -> Result<(), Failure> {
        let Some(topic) = self.engine.topic(&id) else {
            return Ok(());
        };
        for stored in self.ports.store.get(id, events).await? {
            if ![SMALL_COPY_KIND, INVITATION_KIND].contains(&stored.event.kind()) {
                let id = stored.event.id();
                let state = stored.state;
                topic.announce(TopicEvent::PostState { id, state });
            }
        }
        Ok(())
    }

    /// Records that this device has finished with a relay which a topic no longer uses. The record is `Choices`, which
    /// lists the relays that the user has chosen for each topic.
    ///
    /// Usually the device has *cleared* the relay, which means that it has erased its parcels there. If the user has
    /// left the topic, the device has uploaded that news instead, and its posts stay at the relay.
    pub(super) async fn forget_cleared(self, topic: TopicId, relay: RelayUrl) {
        let book = &self.ports.book;
        let forgetting = async {
            let stopped = self.engine.stopped(topic).await?;
            // Keep the rest of the topic's record while the topic is joined, or while the user may move back to it from
            // the topic that has replaced it.
            let is_kept =
                book.joined_topic(topic).await?.is_some() || stopped == Some(Stopped::Moved);
            let forget = |choices: &mut Choices| {
                if !is_kept && stopped == Some(Stopped::Left) {
                    // Remember the relay, so that the posts can be erased there if the user erases the topic.
                    choices.keep_after_leave(topic, &relay);
                } else {
                    choices.forget_cleared(topic, &relay, is_kept);
                }
                choices.relays_of(topic).is_empty()
            };
            // If the topic has no relay left, its warnings about the mailbox end too.
            if book.update_record(CHOICES, forget).await? {
                Warnings::forget(book.as_ref(), topic).await?;
            }
            Ok::<_, StoreError>(())
        };
        match forgetting.await {
            Ok(()) => self.engine.broadcast(NodeEvent::changed(Changed::Names)),
            Err(error) => tracing::warn!(%error, "a relay will be cleared once more"),
        }
    }

    /// Stores the latest successes and failures of each relay, and forgets the relays that no topic uses.
    pub(super) async fn save_outcomes(self, outcomes: BTreeMap<RelayUrl, Outcome>) {
        let book = &self.ports.book;
        let saving = async {
            let choices = book.record(CHOICES).await?.unwrap_or_default();
            let used = BTreeSet::from_iter(choices.all().flat_map(TopicChoice::relays));
            let update = |saved: &mut BTreeMap<RelayUrl, Outcome>| {
                for (relay, outcome) in outcomes {
                    let earlier = saved.remove(&relay).unwrap_or_default();
                    saved.insert(relay, outcome.after(earlier));
                }
                saved.retain(|relay, _| used.contains(relay));
            };
            book.update_record(OUTCOMES, update).await
        };
        if let Err(error) = saving.await {
            tracing::debug!(%error, "failed to store what the relays of mailboxes last did");
        }
    }
}

/// Whether the user would miss an event: a post, an edit, or a key-value write that is not one of kukuri's own entries.
fn is_message(event: &SignedEvent) -> bool {
    is_post(event.kind())
        || matches!(event.meaning(), Meaning::Edit { .. })
        || event
            .entry()
            .is_some_and(|entry| !describes_topic(&entry.key))
}
