//! Invariant 20: a post that has arrived since a person last read is unread, and one that they have read is
//! not.
//!
//! A person reads all posts that their device holds at that moment. The model notes these, and never looks
//! at a read mark.

use std::iter::successors;

use kukuri_application::{Client, client::ReadQuery};

use super::*;
use crate::{clock::LASTING_MINUTES_MAX, disk::Post};

/// Devices tell each other of so many posts one by one. Nobody in a run reads a topic that has more.
const READ_POSTS_MAX: usize = 100;

#[derive(Default)]
pub(super) struct Reading {
    /// The posts that were read on each device.
    read_here: BTreeMap<(Device, TopicId), BTreeSet<EventId>>,
    /// The posts that were read on another device, which has synced with this one since.
    read_elsewhere: BTreeMap<(Device, TopicId), BTreeSet<EventId>>,
    /// The posts that any device of a person held when it read, or crashed at it.
    seen: BTreeSet<(Person, EventId)>,
    /// When each device joined a topic, was paired or was restored. Earlier posts may count as read.
    history_ends: BTreeMap<(Device, TopicId), UnixMs>,
}

/// The posts of a topic that must be unread on a device, and those that must not. It may count the others.
#[derive(Default)]
struct Bounds {
    unread: BTreeSet<EventId>,
    read: BTreeSet<EventId>,
    history_or_seen: usize,
}

impl Reading {
    pub(super) fn forget_topic(&mut self, device: Device, topic: TopicId) {
        self.read_here.remove(&(device, topic));
        self.read_elsewhere.remove(&(device, topic));
    }

    fn is_read(&self, device: Device, topic: TopicId, post: EventId) -> bool {
        let sets = [&self.read_here, &self.read_elsewhere].into_iter();
        let mut sets = sets.filter_map(|set| set.get(&(device, topic)));
        sets.any(|set| set.contains(&post))
    }
}

impl Simulation {
    /// Reads a topic to its end, as a front end does.
    pub(super) async fn read_topic(
        &mut self,
        device: Device,
        client: &Client,
        topic: TopicId,
    ) -> Result<(), Failure> {
        let held = self.read_disk(device).await.post_ids(topic);
        if held.len() > READ_POSTS_MAX {
            return Err(Failure::unexpected("too many posts to follow"));
        }
        let page = client.read(ReadQuery::newest(by_id(topic), 1)).await?;
        let Some(newest) = page.posts.first() else {
            return Ok(());
        };
        let marked = client.mark_read(by_id(topic), newest.event.id()).await;
        let disk = self.read_disk(device).await;
        let mut seen = disk.post_ids(topic);
        // The earlier posts are shown there too.
        for old in self.list_earlier(device, topic) {
            seen.extend(disk.post_ids(old));
        }
        let seen = seen.into_iter().map(|post| (device.person, post));
        self.reading.seen.extend(seen);
        marked?;
        let read = self.reading.read_here.entry((device, topic));
        read.or_default().extend(held);
        Ok(())
    }

    /// Records the topics that a device has joined since its disk was `before`.
    pub(super) fn record_joins(&mut self, device: Device, before: &Disk, now: &Disk) {
        for (topic, at) in &now.joined_at {
            if before.joined_at.get(topic) != Some(at) {
                self.end_history(device, *topic);
            }
        }
    }

    /// A device that was in use has been paired.
    pub(super) fn record_pairing(&mut self, guest: Device) {
        let topics = self.disks.get(&guest).map(|disk| disk.joined.clone());
        for topic in topics.unwrap_or_default() {
            self.end_history(guest, topic);
        }
    }

    /// A wrong clock does not make history of the posts of the next year.
    fn end_history(&mut self, device: Device, topic: TopicId) {
        let latest = UnixMs(self.world.now().0 + LASTING_MINUTES_MAX * 60_000);
        let end = self.world.now_at(device).min(latest);
        self.reading.history_ends.insert((device, topic), end);
    }

    /// After a settle, the devices of a person that sync know what each has read in their common topics.
    pub(super) fn share_reading(&mut self) {
        for ((reader, topic), posts) in &self.reading.read_here {
            for (device, _) in self.model.devices_of(reader.person) {
                let is_member = |one: Device| self.meetings.group_of(one, *topic).is_some();
                if self.model.sync_together(*reader, device)
                    && is_member(*reader)
                    && is_member(device)
                {
                    let known = self.reading.read_elsewhere.entry((device, *topic));
                    known.or_default().extend(posts);
                }
            }
        }
    }

    /// The count of a topic lies within its bounds.
    pub(super) fn check_unread(&self, device: Device, view: &TopicView) -> Checked {
        let bounds = self.bounds(device, view.id);
        let least = bounds.unread.len() as u64;
        let mut open = bounds.history_or_seen;
        for earlier in self.list_earlier(device, view.id) {
            let earlier = self.bounds(device, earlier);
            open += earlier.unread.len() + earlier.history_or_seen;
        }
        let most = least + open as u64;
        ensure!(
            20,
            (least..=most).contains(&view.unread),
            "{device} counts {} unread posts in {}, and has {least} to {most}",
            view.unread,
            self.title(view.id)
        );
        Ok(())
    }

    /// The topics whose posts a device may show above those of `topic`: those that it continues, or the talks with
    /// the same person that the device has left.
    fn list_earlier(&self, device: Device, topic: TopicId) -> Vec<TopicId> {
        if self.ids.values().any(|id| *id == topic) {
            let chain = successors(self.earlier_topic(topic), |new| self.earlier_topic(*new));
            return chain.collect();
        }
        // After a theft a node founds a talk by itself. No act says with whom, so any talk may be its earlier one.
        let people = self.talks.get(&topic).map(|it| BTreeSet::from(it.people));
        let joined = &self.disks[&device].joined;
        let others = self.talks.iter().filter(|(id, other)| {
            let theirs = BTreeSet::from(other.people);
            **id != topic && !joined.contains(*id) && people.as_ref().is_none_or(|it| *it == theirs)
        });
        others.map(|(id, _)| *id).collect()
    }

    /// After a settle, each post that the model decides is new or old to a notification as well.
    pub(super) async fn check_notifications(&mut self) -> Checked {
        for group in &self.meetings.groups {
            for &device in &group.devices {
                // Nothing but history is old to somebody who has never read.
                if !self
                    .reading
                    .seen
                    .iter()
                    .any(|(one, _)| *one == device.person)
                {
                    continue;
                }
                let bounds = self.bounds(device, group.topic);
                let ids = Vec::from_iter(bounds.unread.union(&bounds.read).copied());
                let client = self.world.client(device).expect("it is in a group");
                let views = client.notifications(by_id(group.topic), ids).await;
                let views = views.expect("the node answers");
                for (posts, is_old) in [(&bounds.unread, false), (&bounds.read, true)] {
                    for &post in posts {
                        let view = views.iter().find(|view| view.post.event.id() == post);
                        let found = view.map(|view| view.is_old);
                        ensure!(
                            20,
                            found == Some(is_old),
                            "{device} says is_old: {found:?} of the post {} in {}",
                            post.short(),
                            self.title(group.topic)
                        );
                    }
                }
                if !bounds.read.is_empty() {
                    self.tally.add(if bounds.history_or_seen == 0 {
                        Finding::UnreadExact
                    } else {
                        Finding::UnreadBounded
                    });
                }
            }
        }
        Ok(())
    }

    fn bounds(&self, device: Device, topic: TopicId) -> Bounds {
        let own = self.world.authors[device.person];
        let history_end = self.reading.history_ends.get(&(device, topic));
        let is_history = |post: &Post| history_end.is_some_and(|end| post.at < *end);
        let mut bounds = Bounds::default();
        let posts = self.disks[&device].live_posts(topic);
        for (id, post) in posts.filter(|(_, post)| post.author != own) {
            if self.reading.is_read(device, topic, id) {
                bounds.read.insert(id);
            } else if is_history(&post) || self.reading.seen.contains(&(device.person, id)) {
                bounds.history_or_seen += 1;
            } else {
                bounds.unread.insert(id);
            }
        }
        bounds
    }
}
