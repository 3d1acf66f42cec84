//! Invariant 21: a peer that a device calls "in sync" is a member, and has the posts of that device.

use kukuri_application::protocol::safeguard::Safeguard;

use super::*;

/// For so long a neighbour may lack a new post and still count.
const NEWS_GRACE: Duration = Duration::from_secs(60);

/// After the posts of a settle have arrived, members have this many steps to count a fellow.
const AGREEMENT_STEP: Duration = Duration::from_secs(5);
const AGREEMENT_STEPS: u32 = 12;

/// When each device got each post that it has, or once had.
pub(super) type Arrivals = BTreeMap<(Device, EventId), Instant>;

impl Simulation {
    /// Records the posts that a device has got since its disk was `before`. No act has set a clock since they
    /// came.
    pub(super) fn record_arrivals(&mut self, device: Device, before: &Disk, now: &Disk) {
        let time = self.world.now_at(device);
        for (topic, posts) in &now.posts {
            for (id, post) in posts
                .iter()
                .filter(|(id, _)| !before.has_post(*topic, **id))
            {
                let age = Duration::from_millis(time.0.saturating_sub(post.received_at.0));
                // The posts of a backup came to another machine.
                let age = age.min(self.disks_read_at.elapsed());
                self.arrivals.insert((device, *id), Instant::now() - age);
            }
        }
    }

    pub(super) fn check_in_step(&self, device: Device, view: &TopicView) -> Checked {
        let title = self.title(view.id);
        let count = view.in_step.len() as u64;
        ensure!(
            21,
            view.complete_with.unwrap_or(0) == count,
            "{device} counts {:?} in sync in {title}, and names {count}",
            view.complete_with
        );
        // Without this safeguard a key that has left counts at once, and the run would end before the leak.
        if count == 0 || !Safeguard::RefuseLeftKeys.is_on() {
            return Ok(());
        }
        let disk = &self.disks[&device];
        let roster = disk.roster(view.id, &self.statements);
        for peer in view.in_step.iter().map(|one| one.peer) {
            let other = self.world.device_at(peer).expect("it has run");
            ensure!(
                21,
                roster.as_ref().is_some_and(|roster| roster.serves(peer)),
                "{device} is in sync with {other}, which has no place in {title}"
            );
            for (post, _) in disk.live_posts(view.id) {
                let has_had = self.arrivals.contains_key(&(other, post))
                    || self.disks[&other].deleted.contains_key(&post);
                ensure!(
                    21,
                    has_had || self.may_be_on_its_way(post, device, other),
                    "{device} is in sync with {other} in {title}, which lacks the post {}",
                    post.short()
                );
            }
        }
        Ok(())
    }

    /// Whether a device has just got a post while it had a path to the other one, which still runs.
    fn may_be_on_its_way(&self, post: EventId, device: Device, other: Device) -> bool {
        let arrived = self.arrivals[&(device, post)];
        let history = &self.world.history;
        !self.is_dated_ahead(post)
            && arrived.elapsed() <= NEWS_GRACE
            && history.seemed_connected(device, other, arrived)
            && history.seemed_running(other, Instant::now())
    }

    /// Counting nobody does not do: each member that has a running fellow soon counts one.
    pub(super) async fn check_members_agree(&mut self) -> Checked {
        let groups = self.meetings.groups.iter();
        let groups = groups.filter(|group| group.devices.len() > 1);
        let members = groups.flat_map(|group| group.devices.iter().map(|one| (*one, group.topic)));
        let mut waiting: BTreeSet<(Device, TopicId)> = members.collect();
        for step in 0..=AGREEMENT_STEPS {
            if waiting.is_empty() {
                break;
            }
            if step > 0 {
                sleep(AGREEMENT_STEP).await;
            }
            for device in BTreeSet::from_iter(waiting.iter().map(|(device, _)| *device)) {
                for view in self.topics(device).await {
                    if !view.in_step.is_empty() {
                        waiting.remove(&(device, view.id));
                    }
                }
            }
        }
        if let Some((device, topic)) = waiting.first() {
            let title = self.title(*topic);
            ensure!(21, false, "{device} is in sync with nobody in {title}");
        }
        Ok(())
    }
}
