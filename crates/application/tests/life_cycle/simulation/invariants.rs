//! The checks of the invariants. `life_cycle/README.md` lists them by number.

use kukuri_application::views::{BackupView, KeyKind};

use super::*;
use crate::{acts::Size, model::Verdict};

/// After a settle, devices post. The posts have at least one step to leak, and all steps to arrive.
const PROBE_STEP: Duration = Duration::from_secs(15);
const PROBE_STEPS: u32 = 8;

impl Simulation {
    /// Invariants 1, 2, 3, 8 to 10, 12, 18, 23, 25 to 27, 36 to 39, 42, 43, 45, 46, 48, 49 and 51, which hold after every act.
    pub(super) async fn check_disks(&mut self) -> Checked {
        self.check_files_exist()?;
        self.record_copies();
        let devices = self.world.devices();
        let mut earlier = BTreeMap::new();
        for &device in &devices {
            let disk = self.read_disk(device).await;
            let before = self.disks.remove(&device).unwrap_or_default();
            self.record_misdated(device, &before, &disk);
            let before = self.follow_resending(device, before, &disk)?;
            self.check_nothing_is_erased_early(device, &before, &disk)?;
            self.check_nothing_lost(device, &before, &disk)?;
            self.check_files_stay(device, &before, &disk)?;
            self.check_last_copies_stay(device, &before, &disk)?;
            self.check_backup_disk(device, &before, &disk)?;
            self.record_arrivals(device, &before, &disk);
            self.record_joins(device, &before, &disk);
            self.record_notices(device, &disk);
            self.record_hidden_posts(device, &before, &disk);
            earlier.insert(device, before);
            let statements = disk.logs.values().flatten();
            self.received
                .extend(statements.map(|id| (device.person, *id)));
            self.disks.insert(device, disk);
        }
        self.disks_read_at = Instant::now();
        self.check_recreated_topics()?;
        self.check_promise()?;
        self.check_admissions(&earlier)?;
        self.follow_unsent(&earlier)?;
        for &device in &devices {
            self.follow_returns(device)?;
            self.check_new_files_were_given(device, &earlier)?;
        }
        for device in devices {
            let disk = &self.disks[&device];
            ensure!(
                8,
                disk.public_posts == 0,
                "{device} has a private post in a public topic"
            );
            self.named
                .extend(disk.joined.iter().map(|id| (device, *id)));
            for (topic, id) in &self.ids {
                if self.model.verdict(device, topic) != Verdict::MustNot {
                    self.barred.remove(&(device, topic));
                }
                let mut barred = self.barred.get(&(device, topic)).into_iter().flatten();
                let log = disk.logs.get(id).map_or(&[][..], Vec::as_slice);
                let has_leaked = barred.any(|new| disk.events.contains(new) || log.contains(new));
                ensure!(
                    2,
                    !has_leaked,
                    "{device} must not read {topic}, and got something new"
                );
                let is_excluded = self.model.is_excluded(device, topic);
                let has_any = disk.logs.contains_key(id) || !disk.post_ids(*id).is_empty();
                ensure!(
                    3,
                    !(is_excluded && has_any),
                    "{topic} has reached the removed {device}"
                );
            }
            self.check_no_file_leaked(device)?;
        }
        self.check_parcels(&earlier)?;
        self.check_uploads(&earlier)?;
        self.check_notes_are_private()?;
        self.check_talks_are_private()
    }

    /// Invariants 20 and 21, which hold after every act. Call it right after [`Self::check_disks`].
    pub(super) async fn check_topic_lists(&mut self) -> Checked {
        loop {
            let Err(violation) = self.compare_topic_lists().await else {
                return Ok(());
            };
            // A node may have stored something since its disk was read.
            let compared = self.disks.clone();
            self.check_disks().await?;
            if self.disks == compared {
                return Err(violation);
            }
        }
    }

    async fn compare_topic_lists(&self) -> Checked {
        for (&device, machine) in &self.world.machines {
            let disk = &self.disks[&device];
            if disk.logs.is_empty() {
                continue;
            }
            let client = self.world.client(device);
            let client = client.unwrap_or_else(|| machine.profile.offline());
            for view in client.topics().await.expect("what is stored can be read") {
                if disk.logs.contains_key(&view.id) {
                    self.check_unread(device, &view)?;
                    self.check_in_step(device, &view)?;
                }
            }
        }
        Ok(())
    }

    fn check_nothing_lost(&self, device: Device, before: &Disk, now: &Disk) -> Checked {
        let lost: Vec<_> = before.keys.difference(&now.keys).collect();
        ensure!(1, lost.is_empty(), "{device} lost {lost:?}");
        for (topic, posts) in &before.posts {
            for (id, post) in posts.iter().filter(|(id, _)| !now.has_post(*topic, **id)) {
                // The posts of somebody who turns out never to have come in are only hidden.
                let roster = now.roster(*topic, &self.statements);
                let is_hidden =
                    roster.is_some_and(|roster| !roster.state.authors.contains(&post.author));
                let end = before.unerased.get(id).copied().flatten();
                let has_expired = end.is_some_and(|end| end <= self.world.now_at(device));
                ensure!(
                    1,
                    is_hidden || has_expired || self.may_be_deleted(*id),
                    "{device} lost the post {}",
                    id.short()
                );
            }
        }
        Ok(())
    }

    /// Invariants 2, 4, 5, 9, 11, 13, 14, 17, 19 to 22, 41 and 51 after a settle.
    pub(super) async fn check_settled(&mut self) -> Checked {
        for topic in Vec::from_iter(self.ids.keys().copied()) {
            for device in self.world.devices() {
                let verdict = self.model.verdict(device, topic);
                if self.model.has_come(device.person, topic) && !self.model.is_away(device) {
                    self.tally.add(match verdict {
                        Verdict::Must => Finding::Must,
                        Verdict::May => Finding::May,
                        Verdict::MustNot => Finding::MustNot,
                    });
                }
                self.check_standing(device, topic, verdict).await?;
            }
        }
        self.check_moves().await?;
        self.check_unsent_are_posted()?;
        let mut posts = Vec::new();
        for index in 0..self.meetings.groups.len() {
            posts.push(self.post_to_group(index).await?);
        }
        for step in 1..=PROBE_STEPS {
            sleep(PROBE_STEP).await;
            self.check_disks().await?;
            match self.check_arrived(&posts).await {
                Ok(()) => break,
                Err(violation) if step == PROBE_STEPS => return Err(violation),
                Err(_) => {}
            }
        }
        self.check_notifications().await?;
        self.check_members_agree().await?;
        for device in self.world.devices() {
            self.check_heard(device).await?;
            self.check_ticks(device).await?;
        }
        self.check_leaks_are_told(&posts).await?;
        self.check_requests().await
    }

    /// Lets each device of a group post. In a topic, the first post has a file. A device that knows that the topic is
    /// replaced must refuse (invariant 22).
    async fn post_to_group(&mut self, index: usize) -> Checked<Vec<EventId>> {
        let group = &self.meetings.groups[index];
        let id = group.topic;
        let devices = group.devices.clone();
        let topic = self.topic_with(id);
        let mut posts = Vec::new();
        for device in devices {
            let client = self.world.start(device).await;
            let post = if topic.is_some() && posts.is_empty() {
                self.post_file(device, &client, id, None, Size::Small).await
            } else {
                let post = client.post(by_id(id), USUAL_TEXT).await;
                post.map(|post| post.event.id())
            };
            let title = self.title(id);
            if self.knows_recreated(device, id) {
                ensure!(
                    22,
                    post.is_err(),
                    "{device} posts to {title}, which is replaced"
                );
                continue;
            }
            if post.is_err() && self.may_warn(device, id) {
                continue;
            }
            if post.as_ref().is_err_and(|why| {
                self.keeps_note_from_thief(device, id, why)
                    || self.refuses_ended_talk(device, id, why)
            }) {
                continue;
            }
            ensure!(4, post.is_ok(), "{device} cannot post to {title}: {post:?}");
            let post = post.expect("it was checked");
            match topic {
                Some(topic) => self.record_post(device, topic, post),
                None => self.record_written(device, id, post, None),
            }
            posts.push(post);
        }
        Ok(posts)
    }

    /// `posts` are the new ones of each group.
    async fn check_arrived(&self, posts: &[Vec<EventId>]) -> Checked {
        self.check_equal()?;
        for (group, posts) in self.meetings.groups.iter().zip(posts) {
            for device in &group.devices {
                let has = |post: &EventId| self.disks[device].has_post(group.topic, *post);
                ensure!(
                    4,
                    posts.iter().all(has),
                    "{device} lacks a new post of {:?} in {}",
                    group.devices,
                    self.title(group.topic)
                );
            }
        }
        self.check_files_are_shared()?;
        self.check_ended_posts_are_erased()?;
        self.check_deleted_files_are_gone().await?;
        self.check_holders().await
    }

    async fn check_standing(&mut self, device: Device, topic: Topic, verdict: Verdict) -> Checked {
        let standing = self.standing(device, self.ids[topic]).await;
        let is_in = standing == Some(Standing::In);
        match verdict {
            Verdict::Must => {
                self.check_roster(device, topic)?;
                if self.meetings.group_of(device, self.ids[topic]).is_none() {
                    ensure!(
                        4,
                        standing == Some(Standing::Waiting)
                            && self.model.is_alone(device, topic)
                            && self.has_accepted_unknown_invite(device, topic),
                        "{device} must read {topic}, has no place there, and says {standing:?}"
                    );
                    self.record_limit(Limit::NobodyToConfirm, &device.to_string(), self.ids[topic]);
                }
            }
            Verdict::MustNot if is_in && !self.meetings.forgers.contains(&device) => {
                let mut known = self.named_by(device, topic).into_iter().flatten();
                let knows_member =
                    known.any(|other| self.model.verdict(other, topic) == Verdict::Must);
                ensure!(
                    4,
                    !knows_member,
                    "{device} is out of {topic}, and says that it is in"
                );
            }
            _ => {}
        }
        Ok(())
    }

    /// Whether the device has accepted a ticket whose invite its log lacks.
    fn has_accepted_unknown_invite(&self, device: Device, topic: Topic) -> bool {
        let roster = self.disks[&device].roster(self.ids[topic], &self.statements);
        let mut invites = self
            .model
            .accepted_tickets(device, topic)
            .filter_map(|id| Some(self.tickets.get(&id)?.invite));
        roster.is_some_and(|roster| invites.any(|invite| !roster.has_invite(invite)))
    }

    /// The log of a device that must read gives no place to one that must not.
    fn check_roster(&self, device: Device, topic: Topic) -> Checked {
        let roster = self.disks[&device].roster(self.ids[topic], &self.statements);
        for (other, peer) in &self.world.peers {
            ensure!(
                4,
                self.model.verdict(*other, topic) != Verdict::MustNot
                    || !roster.as_ref().is_some_and(|roster| roster.serves(*peer)),
                "{other} is out of {topic}, and has a place at {device}"
            );
        }
        Ok(())
    }

    fn check_equal(&self) -> Checked {
        for (topic, id) in &self.ids {
            let mut readers = self.world.devices();
            readers.retain(|device| self.model.verdict(*device, topic) == Verdict::Must);
            for pair in readers.windows(2) {
                let one = &self.disks[&pair[0]];
                let other = &self.disks[&pair[1]];
                ensure!(
                    4,
                    one.log(*id) == other.log(*id),
                    "{pair:?} differ in the log of {topic}"
                );
                ensure!(
                    4,
                    one.post_ids(*id) == other.post_ids(*id),
                    "{pair:?} differ in the posts of {topic}"
                );
            }
        }
        Ok(())
    }

    /// "Heard" means that a device of another person has received the statements.
    pub(super) async fn check_heard(&mut self, device: Device) -> Checked {
        let Some(client) = self.world.client(device) else {
            return Ok(());
        };
        for (topic, id) in self.ids.clone() {
            let Some(news) = self.news.get(&(device, topic)).cloned() else {
                continue;
            };
            if client
                .heard(by_id(id))
                .await
                .is_ok_and(|view| view.heard && view.has_others)
            {
                finish_writes().await;
                self.check_disks().await?;
                let mut others = self
                    .world
                    .authors
                    .keys()
                    .filter(|one| **one != device.person);
                let is_heard =
                    others.any(|one| news.iter().all(|id| self.received.contains(&(one, *id))));
                ensure!(
                    5,
                    is_heard,
                    "{device} says \"heard\" in {topic}, and nobody else has the news"
                );
                self.news.remove(&(device, topic));
            }
        }
        Ok(())
    }

    /// A backup names exactly the keys that it lacks.
    pub(super) async fn check_backup(
        &self,
        device: Device,
        disk: &Disk,
        made: &BackupView,
    ) -> Checked {
        for view in self.topics(device).await {
            let topic = self.ids.iter().find(|(_, id)| **id == view.id);
            let roster = disk.roster(view.id, &self.statements);
            let (Some((topic, _)), Some(roster), Some(Standing::In)) =
                (topic, roster, view.standing)
            else {
                continue;
            };
            let is_named = |key| {
                let mut missing = made.missing_keys.iter();
                missing.any(|missing| missing.topic == view.name && missing.key == key)
            };
            let mut keys = disk.member_keys(view.id);
            let places = &roster.state.places;
            let has_key = keys.any(|key| places.iter().any(|place| place.member == key));
            ensure!(
                5,
                is_named(KeyKind::Member) != has_key,
                "the backup errs on the member key of {topic}"
            );
            let lacks =
                self.model.topics[topic].founder == device.person && !disk.has_owner_key(view.id);
            ensure!(
                5,
                is_named(KeyKind::Owner) == lacks,
                "the backup errs on the owner key of {topic}"
            );
        }
        Ok(())
    }

    /// The devices that have a place by this device's log. `None` without a log.
    fn named_by(&self, device: Device, topic: Topic) -> Option<BTreeSet<Device>> {
        let roster = self.disks[&device].roster(self.ids[topic], &self.statements)?;
        let mut devices = self.world.devices();
        devices.retain(|other| roster.state.has_place(self.world.peers[other]));
        Some(devices.into_iter().collect())
    }
}
