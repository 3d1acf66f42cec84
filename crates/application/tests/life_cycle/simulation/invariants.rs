//! The checks of the invariants. ADR 0062 lists them by number.

use kukuri_application::views::{BackupView, Cure, KeyKind};

use super::*;
use crate::{
    acts::Size,
    model::{Names, Verdict},
};

/// After a settle, devices post. The posts have at least one step to leak, and all steps to arrive.
const PROBE_STEP: Duration = Duration::from_secs(15);
const PROBE_STEPS: u32 = 8;

impl Simulation {
    /// Invariants 1, 2, 3, 8 to 10 and 12, which hold after every act.
    pub(super) async fn check_disks(&mut self) -> Checked {
        self.check_files_exist()?;
        self.record_copies();
        for device in self.world.devices() {
            let disk = self.read_disk(device).await;
            let before = self.disks.insert(device, disk.clone()).unwrap_or_default();
            self.check_nothing_lost(device, &before, &disk)?;
            self.check_files_stay(device, &before, &disk)?;
            ensure!(
                8,
                disk.public_posts == 0,
                "{device} has a private post in a public topic"
            );
            let statements = disk.logs.values().flatten();
            self.received
                .extend(statements.map(|id| (device.person, *id)));
            self.named
                .extend(disk.joined.iter().map(|id| (device, *id)));
            for (topic, id) in &self.ids {
                if self.model.verdict(device, topic) != Verdict::MustNot {
                    self.barred.remove(&(device, topic));
                }
                let mut barred = self.barred.get(&(device, topic)).into_iter().flatten();
                let has_leaked = barred.any(|post| disk.events.contains(post));
                ensure!(
                    2,
                    !has_leaked,
                    "{device} must not read {topic}, and got a new post"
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
        self.check_talks_are_private()
    }

    fn check_nothing_lost(&self, device: Device, before: &Disk, now: &Disk) -> Checked {
        let lost: Vec<_> = before.keys.difference(&now.keys).collect();
        ensure!(1, lost.is_empty(), "{device} lost {lost:?}");
        for (topic, posts) in &before.posts {
            for (id, author) in posts.iter().filter(|(id, _)| !now.has_post(*topic, **id)) {
                // The posts of somebody who turns out never to have come in are only hidden.
                let roster = now.roster(*topic, &self.statements);
                let is_hidden = roster.is_some_and(|roster| !roster.authors.contains(author));
                ensure!(
                    1,
                    is_hidden || self.may_be_deleted(*id),
                    "{device} lost the post {}",
                    id.short()
                );
            }
        }
        Ok(())
    }

    /// Invariants 2, 4, 5, 9, 11, 13 and 14 after a settle. The first post to each topic has a file.
    pub(super) async fn check_settled(&mut self) -> Checked {
        for (topic, id) in self.ids.clone() {
            let mut file = Some(Size::Small);
            for device in self.world.devices() {
                let verdict = self.model.verdict(device, topic);
                let has_come = u64::from(self.model.has_come(device.person, topic));
                match verdict {
                    Verdict::Must => self.verdicts.must += has_come,
                    Verdict::May => self.verdicts.may += has_come,
                    Verdict::MustNot => self.verdicts.must_not += has_come,
                }
                self.check_standing(device, topic, verdict).await?;
                if verdict == Verdict::Must {
                    let client = self.world.start(device).await;
                    let post = match file.take() {
                        Some(size) => self.post_file(device, &client, id, None, size).await,
                        None => {
                            let post = client.post(by_id(id), "a private post").await;
                            post.map(|post| post.event.id())
                        }
                    };
                    match post {
                        Ok(post) => self.record_post(device, topic, post),
                        Err(failure) => ensure!(
                            4,
                            false,
                            "{device} cannot post to {topic}: {}",
                            failure.message
                        ),
                    }
                }
            }
        }
        self.post_to_talks().await;
        for step in 1..=PROBE_STEPS {
            sleep(PROBE_STEP).await;
            self.check_disks().await?;
            match self.check_arrived().await {
                Ok(()) => break,
                Err(violation) if step == PROBE_STEPS => return Err(violation),
                Err(_) => {}
            }
        }
        for device in self.world.devices() {
            self.check_heard(device).await?;
            self.check_shut_out(device).await?;
        }
        Ok(())
    }

    async fn check_arrived(&self) -> Checked {
        self.check_equal()?;
        self.check_talks_are_equal()?;
        self.check_files_are_shared()?;
        self.check_deleted_files_are_gone().await?;
        self.check_holders().await
    }

    async fn check_standing(&self, device: Device, topic: Topic, verdict: Verdict) -> Checked {
        let standing = self.standing(device, self.ids[topic]).await;
        let is_in = standing == Some(Standing::In);
        match verdict {
            Verdict::Must => ensure!(
                4,
                is_in,
                "{device} must read {topic}, and says {standing:?}"
            ),
            Verdict::MustNot if is_in => {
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

    fn check_equal(&self) -> Checked {
        for (topic, id) in &self.ids {
            let mut readers = self.world.devices();
            readers.retain(|device| self.model.verdict(*device, topic) == Verdict::Must);
            for pair in readers.windows(2) {
                let (one, other) = (&self.disks[&pair[0]], &self.disks[&pair[1]]);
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

    /// "Shut out" means that no removed device has a place, or a member key that is in.
    async fn check_shut_out(&mut self, device: Device) -> Checked {
        let client = self.world.start(device).await;
        let checklist = client
            .own_devices()
            .await
            .expect("the node answers")
            .checklist;
        for line in checklist
            .lines
            .iter()
            .filter(|line| line.cure == Cure::ShutOut)
        {
            let mut topics = self.ids.iter();
            let is_current = topics
                .any(|(topic, id)| *id == line.topic_id && self.model.is_current(device, topic));
            let roster = self.disks[&device].roster(line.topic_id, &self.statements);
            let Some(roster) = roster.filter(|_| is_current) else {
                continue;
            };
            for lost in &self.model.devices[&device].has_removed {
                let has_place = roster.has_place(self.world.peers[lost]);
                let mut keys = self.disks[lost].member_keys(line.topic_id);
                let has_key = !self.model.devices[lost].is_gone
                    && keys.any(|key| roster.places.iter().any(|place| place.member == key));
                ensure!(
                    5,
                    !has_place && !has_key,
                    "{device} calls {lost} shut out of {} (place: {has_place}, key: {has_key})",
                    line.topic
                );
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
            let has_key = keys.any(|key| roster.places.iter().any(|place| place.member == key));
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

    pub(super) fn names(&self) -> Names {
        let devices = self.world.devices().into_iter();
        let pairs = devices.flat_map(|device| self.ids.keys().map(move |topic| (device, *topic)));
        let named = pairs.filter_map(|pair| Some((pair, self.named_by(pair.0, pair.1)?)));
        named.collect()
    }

    /// The devices that have a place by this device's log. `None` without a log.
    pub(super) fn named_by(&self, device: Device, topic: Topic) -> Option<BTreeSet<Device>> {
        let roster = self.disks[&device].roster(self.ids[topic], &self.statements)?;
        let mut devices = self.world.devices();
        devices.retain(|other| roster.has_place(self.world.peers[other]));
        Some(devices.into_iter().collect())
    }
}

/// Lets a node store what it has just received.
async fn finish_writes() {
    sleep(Duration::from_millis(1)).await;
}
