//! The profile photos of people, and the photos of private topics.
//!
//! A photo is published as an event in a private topic, and the latest one counts. The user's profile photo is the
//! latest that any of their devices has set, and each device publishes it in the private topics that lack it. Must
//! never publish a photo in a public topic.
//!
//! A device whose system clock is ahead dates its photos in the future. Other members refuse such a photo for now, and
//! it would outrank later ones, so several functions here handle that case.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use kukuri_domain::{
    Attachment, AuthorId, SignedEvent, TopicId, UnixMs,
    event::{Draft, PhotoOf},
    topic::Visibility,
};
use kukuri_protocol::json::record_key;
use tokio::time::sleep;

use super::Files;
use crate::{
    Failure,
    catalogue::problems::AttachmentProblem,
    engine::{Roster, TopicHandle, members},
    ports::{Crop, FileChange, FileKey, RecordKey},
    views::{Changed, NodeEvent, PersonPhoto, PhotosView, Standing, TopicEvent, TopicPhoto},
};

/// The placeholder topic under which a profile photo that was set on this device is stored.
///
/// The user may set a photo before they have any private topic.
pub(super) const NO_TOPIC: TopicId = TopicId([0; 32]);

/// The local record of that photo: when it was set, and its attachment tag, or `None` if the user removed it.
///
/// A damaged record may be dropped, because the topics still have the photo.
const RECORD: RecordKey<(UnixMs, Option<Vec<String>>)> = record_key("photo").expendable();

/// The shortest pause between two checks for changed photos.
const PAUSE: Duration = Duration::from_millis(250);

/// The setting of a photo, or its removal if `file` is `None`.
#[derive(Debug, Clone)]
struct Photo {
    at: UnixMs,
    topic: TopicId,
    file: Option<Attachment>,
}

impl Photo {
    fn of(topic: TopicId, event: &SignedEvent) -> Self {
        Self {
            at: event.order().at(),
            topic,
            file: event.files().pop(),
        }
    }

    fn key(&self) -> Option<FileKey> {
        self.file.as_ref().map(|file| FileKey {
            topic: self.topic,
            file: file.id,
        })
    }

    /// Returns the sort key by which all devices agree on the latest photo. The file's id breaks ties.
    fn rank(&self) -> (UnixMs, Option<kukuri_domain::FileId>) {
        (self.at, self.file.as_ref().map(|file| file.id))
    }
}

impl Files {
    /// Returns the current photo of each person and topic, if its file is on this device.
    pub(crate) async fn photos(&self) -> Result<PhotosView, Failure> {
        let mut events = self.photo_events().await?;
        // A topic that was left keeps its own photo, but the photos of its people no longer count.
        events.retain(|(_, event)| event.photo_of() == Some(PhotoOf::Person));
        let all = self.ports.store.photo_events().await?.into_iter();
        events.extend(all.filter(|(_, event)| event.photo_of() == Some(PhotoOf::Topic)));
        let muted = self.ports.store.muted().await?;
        let mut people = BTreeMap::<AuthorId, Vec<Photo>>::new();
        let mut topics = BTreeMap::<TopicId, Vec<Photo>>::new();
        people.insert(
            self.ports.identity.author(),
            Vec::from_iter(self.local_photo().await?),
        );
        for (id, event) in events
            .iter()
            .filter(|(_, event)| !muted.contains(&event.author()))
        {
            let photos = if event.photo_of() == Some(PhotoOf::Person) {
                people.entry(event.author()).or_default()
            } else if self.list_editors(*id).await?.contains(&event.author()) {
                topics.entry(*id).or_default()
            } else {
                continue;
            };
            photos.push(Photo::of(*id, event));
        }
        let mut view = PhotosView::default();
        for (author, photos) in people {
            let photo = self.latest_here(&photos).await?;
            view.people.extend(photo.map(|key| PersonPhoto {
                author,
                photo: key.into(),
            }));
        }
        for (topic_id, photos) in topics {
            let photo = self.latest_here(&photos).await?;
            view.topics.extend(photo.map(|key| TopicPhoto {
                topic_id,
                photo: key.into(),
            }));
        }
        Ok(view)
    }

    /// Sets or removes the user's profile photo in every private topic, including those that they join later.
    pub(crate) async fn set_own_photo(&self, picture: Option<(&str, Crop)>) -> Result<(), Failure> {
        let _one_at_a_time = self.publishing_photos.lock().await;
        let earlier = self.own_photos(&self.photo_events().await?).await?;
        let at = self.after(earlier.iter().map(|photo| photo.at));
        let (file, _pin) = match picture {
            Some((path, crop)) => {
                let prepared = self.library.prepare_photo(path, crop).await?;
                Some(self.library.import(NO_TOPIC, prepared).await?).unzip()
            }
            None => (None, None),
        };
        self.delete_own_photos_ahead().await?;
        self.set_local_photo(at, file.as_ref()).await?;
        self.photos_changed.notify_one();
        self.spread_own_photo().await
    }

    /// Sets or removes the photo of a private topic.
    pub(crate) async fn set_topic_photo(
        &self,
        topic: &TopicHandle,
        picture: Option<(&str, Crop)>,
    ) -> Result<(), Failure> {
        let _one_at_a_time = self.publishing_photos.lock().await;
        let id = topic.keys().id;
        if !admins(topic).await.contains(&self.ports.identity.author()) {
            return Err(AttachmentProblem::PhotoOnlyByAdmin.into());
        }
        let mut earlier = self.photo_events().await?;
        earlier.retain(|(topic, event)| *topic == id && event.photo_of() == Some(PhotoOf::Topic));
        let times = Vec::from_iter(earlier.iter().map(|(_, event)| event.order().at()));
        let at = topic.present_after(self.library.now(), &times);
        let prepared = match picture {
            Some((path, crop)) => vec![self.library.prepare_photo(path, crop).await?],
            None => Vec::new(),
        };
        let publish = |files: Vec<Attachment>| async move {
            self.publish_photo(topic, PhotoOf::Topic, files.first(), at, &earlier)
                .await
        };
        self.publish_with(id, prepared, publish).await
    }

    /// Sets the topic's photo in the user's name if `admin` has set it, so that it outlasts her removal. If she has
    /// removed the photo, that is repeated too, or an older one would come back.
    pub(crate) async fn adopt_topic_photo(
        &self,
        topic: &TopicHandle,
        admin: AuthorId,
        editors: &[AuthorId],
    ) -> Result<(), Failure> {
        let _one_at_a_time = self.publishing_photos.lock().await;
        let id = topic.keys().id;
        let mut earlier = self.photo_events().await?;
        earlier.retain(|(topic, event)| *topic == id && event.photo_of() == Some(PhotoOf::Topic));
        let events = earlier.iter().map(|(_, event)| event);
        let counting = events.filter(|event| editors.contains(&event.author()));
        let latest = counting.max_by_key(|event| Photo::of(id, event).rank());
        let Some(latest) = latest.filter(|event| event.author() == admin) else {
            return Ok(());
        };
        let photo = Photo::of(id, latest);
        let at = topic.present_after(self.library.now(), &[photo.at]);
        self.publish_photo(topic, PhotoOf::Topic, photo.file.as_ref(), at, &earlier)
            .await
    }

    /// Copies the photo of the topic `from` to the topic that replaces it after a theft.
    ///
    /// Does nothing if the new topic has ever had a photo, or if this device lacks the file.
    pub(crate) async fn copy_topic_photo(
        &self,
        from: TopicId,
        photo: &SignedEvent,
        to: &TopicHandle,
    ) -> Result<(), Failure> {
        let _one_at_a_time = self.publishing_photos.lock().await;
        let mut events = self.ports.store.photo_events().await?.into_iter();
        let has_had_one = events.any(|(topic, event)| {
            topic == to.keys().id && event.photo_of() == Some(PhotoOf::Topic)
        });
        let Some(file) = photo.files().pop().filter(|_| !has_had_one) else {
            return Ok(());
        };
        let source = FileKey {
            topic: from,
            file: file.id,
        };
        let key = FileKey {
            topic: to.keys().id,
            ..source
        };
        let _pin = self.library.room.pin(key);
        if self.library.share(source, key.topic).await? {
            self.publish_photo(to, PhotoOf::Topic, Some(&file), self.library.now(), &[])
                .await?;
            self.hand_out(key);
        }
        Ok(())
    }

    /// Publishes the user's profile photo in new topics, and tells the front ends when any photo has changed.
    pub(super) async fn follow_photos(&self) {
        let filter = |_: &_, event: &TopicEvent| {
            use TopicEvent::{Member, PostChanged, Resync, Standing, TopicJoined, TopicLeft};
            matches!(
                event,
                PostChanged { .. }
                    | Member { .. }
                    | Standing { .. }
                    | TopicJoined
                    | TopicLeft
                    | Resync
            )
        };
        self.engine.notify_on(filter, &self.photos_changed);
        let mut shown = PhotosView::default();
        loop {
            let spread = async {
                let _one_at_a_time = self.publishing_photos.lock().await;
                self.spread_own_photo().await?;
                self.repeat_early_photos().await
            };
            if let Err(failure) = spread.await {
                tracing::debug!(why = %failure.in_one_line(), "failed to publish the own photo");
            }
            match self.photos().await {
                Ok(photos) if photos == shown => {}
                Ok(photos) => {
                    shown = photos;
                    self.engine.broadcast(NodeEvent::changed(Changed::Photos));
                }
                Err(failure) => {
                    tracing::debug!(why = %failure.in_one_line(), "failed to read the photos")
                }
            }
            sleep(PAUSE).await;
            self.photos_changed.notified().await;
        }
    }

    /// Publishes the user's latest profile photo in each private topic that lacks it.
    async fn spread_own_photo(&self) -> Result<(), Failure> {
        let mut events = self.photo_events().await?;
        let photos = self.own_photos(&events).await?;
        let Some(latest) = photos.iter().max_by_key(|photo| photo.rank()) else {
            return Ok(());
        };
        let source = self.latest_here(&photos).await?;
        // If another device has set a newer photo, delete the file of the one that was set here.
        let outdated = photos
            .iter()
            .filter(|photo| photo.topic == NO_TOPIC && photo.key().is_some());
        for local in outdated.filter(|photo| photo.rank() < latest.rank()) {
            self.set_local_photo(local.at, None).await?;
        }
        // Other members would refuse a photo that is dated in the future. In that case, a topic without a photo of the
        // user gets it with the current time instead, and the other topics keep the photo that they have.
        let now = self.library.now();
        let is_early = latest.at.is_ahead_of(now);
        let at = if is_early { now } else { latest.at };
        events.retain(|(_, event)| event.photo_of() == Some(PhotoOf::Person));
        for topic in self.engine.topics() {
            let id = topic.keys().id;
            let is_due = match photos.iter().find(|photo| photo.topic == id) {
                Some(there) => !is_early && there.rank() < latest.rank(),
                None => latest.file.is_some(),
            };
            // Skip public topics, and private ones of which this device is not currently a member.
            if !is_due || !is_in_private(&topic) {
                continue;
            }
            let key = source.map(|source| FileKey {
                topic: id,
                ..source
            });
            let _pin = key.map(|key| self.library.room.pin(key));
            // Publishing a photo needs its file, which may not have arrived yet. Publishing a removal needs none.
            let is_here = match source {
                Some(source) => self.library.share(source, id).await?,
                None => latest.file.is_none(),
            };
            if is_here {
                self.publish_photo(&topic, PhotoOf::Person, latest.file.as_ref(), at, &events)
                    .await?;
                key.into_iter().for_each(|key| self.hand_out(key));
            }
        }
        Ok(())
    }

    /// Publishes again, with the current time, each of the user's photo events that is dated in the future.
    ///
    /// Other members do not accept the original until its time has come.
    async fn repeat_early_photos(&self) -> Result<(), Failure> {
        let me = self.ports.identity.author();
        let events = self.photo_events().await?;
        for (id, event) in &events {
            if event.author() == me
                && event.order().at().is_ahead_of(self.library.now())
                && let Some(of) = event.photo_of()
                && let Some(topic) = self.engine.topic(id)
                && is_in_private(&topic)
            {
                let there = events.iter().filter(|(topic, _)| topic == id);
                let times = Vec::from_iter(there.map(|(_, event)| event.order().at()));
                let at = topic.present_after(self.library.now(), &times);
                let copy = Draft::photo(topic.keys().tag(), of, event.files().first(), at);
                topic.repeat_once(event.order(), copy).await?;
            }
        }
        Ok(())
    }

    /// Deletes the user's profile photos that are dated in the future, because they would outrank a new one.
    async fn delete_own_photos_ahead(&self) -> Result<(), Failure> {
        let me = self.ports.identity.author();
        for (id, event) in self.photo_events().await? {
            if event.author() == me
                && event.photo_of() == Some(PhotoOf::Person)
                && event.order().at().is_ahead_of(self.library.now())
                && let Some(topic) = self.engine.topic(&id)
                && is_in_private(&topic)
            {
                topic.delete(event.id()).await?;
            }
        }
        Ok(())
    }

    /// Publishes a photo, and deletes the user's own events among the `earlier` photos of that topic.
    async fn publish_photo(
        &self,
        topic: &TopicHandle,
        of: PhotoOf,
        file: Option<&Attachment>,
        at: UnixMs,
        earlier: &[(TopicId, SignedEvent)],
    ) -> Result<(), Failure> {
        let id = topic.keys().id;
        let me = self.ports.identity.author();
        topic.set_photo(of, file, at).await?;
        // Exempt the file from eviction.
        let kept = file.map(|file| {
            (
                FileKey {
                    topic: id,
                    file: file.id,
                },
                FileChange::Keep(true),
            )
        });
        self.library.change(Vec::from_iter(kept)).await?;
        for (_, event) in earlier
            .iter()
            .filter(|(topic, event)| *topic == id && event.author() == me)
        {
            topic.delete(event.id()).await?;
            self.release(id).await;
        }
        Ok(())
    }

    /// Lists the people whose photo of a topic counts. The topic may have been left. A public topic has none.
    async fn list_editors(&self, id: TopicId) -> Result<Vec<AuthorId>, Failure> {
        let mut roster = self.engine.running_roster(id).await;
        if roster.is_none() {
            let stored = self.ports.book.group(id).await?;
            roster = stored.and_then(|stored| Roster::stored(stored, self.library.now()));
        }
        Ok(members::editors(&roster.unwrap_or_default()))
    }

    /// The photo events of the joined private topics.
    async fn photo_events(&self) -> Result<Vec<(TopicId, SignedEvent)>, Failure> {
        let mut events = self.ports.store.photo_events().await?;
        if !events.is_empty() {
            let joined = self.ports.book.list_joined().await?.into_iter();
            let private = BTreeSet::from_iter(
                joined
                    .filter(|it| it.visibility == Visibility::Private)
                    .map(|it| it.id),
            );
            events.retain(|(topic, _)| private.contains(topic));
        }
        Ok(events)
    }

    /// Returns the user's profile photos among `events`, and the one that was set on this device.
    async fn own_photos(&self, events: &[(TopicId, SignedEvent)]) -> Result<Vec<Photo>, Failure> {
        let me = self.ports.identity.author();
        let own = events
            .iter()
            .filter(|(_, event)| event.author() == me && event.photo_of() == Some(PhotoOf::Person));
        let local = self.local_photo().await?;
        Ok(own
            .map(|(topic, event)| Photo::of(*topic, event))
            .chain(local)
            .collect())
    }

    /// Replaces the photo that was set on this device, and removes the file of the old one.
    async fn set_local_photo(&self, at: UnixMs, file: Option<&Attachment>) -> Result<(), Failure> {
        let old = self.local_photo().await?.and_then(|photo| photo.key());
        let record = (at, file.map(Attachment::to_tag));
        self.ports.book.set_record(RECORD, Some(&record)).await?;
        if let Some(old) = old.filter(|old| Some(old.file) != file.map(|file| file.id)) {
            let _removing = self.library.gate.write().await;
            self.library.discard(&[old], FileChange::Remove).await?;
        }
        Ok(())
    }

    async fn local_photo(&self) -> Result<Option<Photo>, Failure> {
        let record = self.ports.book.record(RECORD).await?;
        Ok(record.map(|(at, tag)| Photo {
            at,
            topic: NO_TOPIC,
            file: tag.and_then(|tag| Attachment::from_tag(&tag)),
        }))
    }

    /// Returns the key of the latest of these photos, in a topic for which this device has the complete file.
    ///
    /// Returns `None` if the latest is a removal, or its file has not arrived.
    async fn latest_here(&self, photos: &[Photo]) -> Result<Option<FileKey>, Failure> {
        let latest = photos.iter().map(Photo::rank).max();
        let keys = Vec::from_iter(
            photos
                .iter()
                .filter(|photo| Some(photo.rank()) == latest)
                .filter_map(Photo::key),
        );
        if keys.is_empty() {
            return Ok(None);
        }
        let records = self.ports.store.file_records(keys).await?;
        Ok(records
            .iter()
            .filter(|record| record.is_whole())
            .map(|record| record.key)
            .max())
    }

    /// The time for a new photo: now, or just after the latest of `times`.
    ///
    /// Times in the future are ignored, because no topic would accept a photo that is dated after them.
    fn after(&self, times: impl Iterator<Item = UnixMs>) -> UnixMs {
        let now = self.library.now();
        let trusted = times.filter(|at| !at.is_ahead_of(now));
        trusted.fold(now, |at, earlier| {
            at.max(UnixMs(earlier.0.saturating_add(1)))
        })
    }
}

/// Lists the owners and admins of a topic. A public topic, or one that has ended, has none.
async fn admins(topic: &TopicHandle) -> Vec<AuthorId> {
    let Some(group) = topic.group() else {
        return Vec::new();
    };
    members::admins(&group.roster().await.unwrap_or_default())
}

/// Whether the topic is private, and this device is one of its members.
fn is_in_private(topic: &TopicHandle) -> bool {
    let group = topic.group();
    group.is_some_and(|group| group.standing() == Standing::In)
}
