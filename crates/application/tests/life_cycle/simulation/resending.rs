//! Invariant 4 for posts that a wrong clock has dated ahead: the device names them, and sends them again when
//! a second clock agrees with its own or its user asks.

use super::*;

impl Simulation {
    /// The user of each member sends again what the device says is dated ahead.
    pub(super) async fn resend_misdated(&mut self) -> Checked {
        for device in self.present_devices() {
            for view in self.topics(device).await {
                let is_member = self.meetings.group_of(device, view.id).is_some();
                let Some(topic) = self.topic_with(view.id).filter(|_| is_member) else {
                    continue;
                };
                let count = self.posts_dated_ahead(&self.disks[&device], view.id).len() as u64;
                ensure!(
                    4,
                    view.dated_ahead == count,
                    "{device} has {count} posts dated ahead in {topic}, and names {}",
                    view.dated_ahead
                );
                if count > 0 {
                    let is_sent = self.step(format!("{device} resend {topic}")).await?;
                    ensure!(
                        4,
                        is_sent,
                        "{device} cannot send its posts to {topic} again"
                    );
                }
            }
        }
        Ok(())
    }

    /// Records the posts that a device has just dated ahead. Its node writes some by itself, as when a topic is recreated.
    pub(super) fn record_misdated(&mut self, device: Device, before: &Disk, now: &Disk) {
        if !self.world.has_wrong_clock(device) {
            return;
        }
        let author = self.world.authors.get(device.person).copied();
        for (topic, posts) in &now.posts {
            for (id, post) in posts
                .iter()
                .filter(|(id, _)| !before.has_post(*topic, **id))
            {
                if Some(post.author) == author && post.at > self.world.now() {
                    self.misdated.insert(*id, post.at);
                }
            }
        }
    }

    /// Each misdated post that a device has withdrawn by itself has a copy. Returns `before` without those posts.
    pub(super) fn follow_resending(
        &mut self,
        device: Device,
        mut before: Disk,
        now: &Disk,
    ) -> Checked<Disk> {
        let author = self.world.authors.get(device.person).copied();
        for (topic, id) in self.ids.clone() {
            let mut old = self.posts_dated_ahead(&before, id);
            old.retain(|post| now.deleted.contains_key(post) && !now.has_post(id, *post));
            let new = now.live_posts(id);
            let new =
                new.filter(|(new, it)| Some(it.author) == author && !before.has_post(id, *new));
            let new = Vec::from_iter(new.map(|(new, _)| new));
            ensure!(
                4,
                new.len() >= old.len(),
                "{device} has withdrawn {} posts in {topic}, and wrote {}",
                old.len(),
                new.len()
            );
            for (old, new) in old.into_iter().zip(new) {
                before.posts.entry(id).or_default().remove(&old);
                before.unerased.remove(&old);
                if self.latest_posts.get(topic) == Some(&old) {
                    self.latest_posts.insert(topic, new);
                }
            }
        }
        Ok(before)
    }

    /// A `resend` has replaced each post that was dated ahead by a new one.
    pub(super) fn check_resent(
        &mut self,
        device: Device,
        topic: Topic,
        before: &Disk,
        after: &Disk,
    ) -> Checked {
        let id = self.ids[topic];
        let author = self.world.authors[device.person];
        let old = self.posts_dated_ahead(before, id);
        let left = self.posts_dated_ahead(after, id).len();
        let new = after.live_posts(id);
        let new = new.filter(|(new, post)| post.author == author && !before.has_post(id, *new));
        let new = Vec::from_iter(new.map(|(new, _)| new));
        ensure!(
            4,
            left == 0 && new.len() == old.len(),
            "{device} had {} posts dated ahead in {topic}, still has {left}, and wrote {}",
            old.len(),
            new.len()
        );
        for post in new {
            self.record_post(device, topic, post);
        }
        // The old ones are replaced, not lost.
        let posts = &mut self.disks.entry(device).or_default().posts;
        posts
            .entry(id)
            .or_default()
            .retain(|post, _| !old.contains(post));
        Ok(())
    }

    fn posts_dated_ahead(&self, disk: &Disk, topic: TopicId) -> Vec<EventId> {
        let posts = disk.live_posts(topic).map(|(post, _)| post);
        posts.filter(|post| self.is_dated_ahead(*post)).collect()
    }
}
