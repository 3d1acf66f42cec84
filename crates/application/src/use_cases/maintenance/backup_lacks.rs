//! Finds what has happened since a backup was made: new posts, new private topics and new devices.
//!
//! Front ends show it so that the user can decide whether to make another one. It must never count what the backup has,
//! and never read a large profile to its end.

use std::collections::BTreeSet;

use kukuri_domain::{EventOrder, TopicId, UnixMs, topic::Visibility};

use crate::{
    Failure,
    engine::members::members,
    ports::next_arrival,
    use_cases::context::{Local, Stored},
    views::BackupLacks,
};

/// Counting stops at this number. A larger one would not change the advice to make a new backup.
const POSTS_MAX: usize = 5_000;

impl Local {
    /// Compares the profile with the time of a backup.
    pub(crate) async fn find_backup_lacks(&self, since: UnixMs) -> Result<BackupLacks, Failure> {
        let stored = self.stored();
        let mut lacks = BackupLacks::default();
        for topic in stored.list_joined().await? {
            let most = POSTS_MAX - lacks.posts;
            lacks.posts += stored.count_posts_since(topic.id, since, most).await?;
            if topic.visibility == Visibility::Private
                && !topic.name.is_of_devices()
                && stored.has_joined_since(topic.id, since).await?
            {
                lacks.topics.push(topic.name);
            }
        }
        if let Some(node) = self.running() {
            let own = node.list_own_devices().await?;
            // Skip this device. If it was restored from the backup, it is always newer than that.
            let mut others = own.devices.iter().filter(|device| !device.is_this);
            let is_added = others.any(|device| device.since > Some(since));
            lacks.has_new_device = is_added || own.paired_at > Some(since);
        }
        Ok(lacks)
    }
}

impl Stored {
    /// Counts the posts that arrived after `since`, up to `most`.
    async fn count_posts_since(
        &self,
        topic: TopicId,
        since: UnixMs,
        most: usize,
    ) -> Result<usize, Failure> {
        let after = next_arrival(0, since);
        let arrived = self.store.arrivals(topic, after, most as u32).await?;
        let ids = Vec::from_iter(arrived.posts.into_iter().map(|(_, id)| id));
        // Arrival numbers stay ahead of a clock that was put back, so they only narrow the search.
        let posts = self.store.get(topic, ids).await?;
        let mut new = BTreeSet::from_iter(
            (posts.iter().filter(|it| it.received_at > since)).map(|it| it.event.id()),
        );
        // Posts from before schema 18 have no number. The backup can lack such posts only if it has no numbered one.
        let first = self.store.arrivals(topic, 0, 1).await?.posts.pop();
        if new.len() < most && first.is_none_or(|(arrival, _)| arrival > after) {
            let from = EventOrder::before(since);
            let me = self.profile.author;
            let written = self
                .store
                .posts_with_muted_from(topic, from, most as u32, me);
            let written = written.await?.into_iter();
            new.extend((written.filter(|it| it.received_at > since)).map(|it| it.event.id()));
        }
        Ok(new.len().min(most))
    }

    /// Whether the user is a member of this private topic, and became one after `since`.
    async fn has_joined_since(&self, topic: TopicId, since: UnixMs) -> Result<bool, Failure> {
        let roster = self.load_roster(topic).await?;
        let mut members = roster.iter().flat_map(|roster| members(roster).members);
        Ok(members.any(|one| one.author.pubkey == self.profile.author && one.since > since))
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use kukuri_domain::{DeviceId, PeerId, TopicName, UnixMs};

    use crate::{
        ports::Identity as _,
        testing::{
            clock::TokioClock, eventually, network::Hub, pairing::FakeLink, profile::FakeProfile,
            vault::FakeIdentity,
        },
    };

    #[tokio::test(start_paused = true)]
    async fn a_backup_lacks_what_came_after_it() {
        let profile = FakeProfile::default();
        let hub = Hub::new();
        let link = FakeLink::default();
        let node = profile.start(&hub, &link).await;
        let client = &node.client;
        let found = async |name: &str, posts: u32| {
            let name: TopicName = name.parse().expect("a name");
            client.create_private(name.clone()).await.expect("founded");
            for n in 0..posts {
                client
                    .post(&name, &format!("post {n}"))
                    .await
                    .expect("posted");
            }
            name
        };
        found("before", 2).await;
        let made_at = client.now();
        // The log of a topic counts in seconds.
        let is_later = async || (client.now().0 / 1_000 > made_at.0 / 1_000).then_some(());
        eventually("the next second", is_later).await;
        let after = found("after", 3).await;
        let lacks = client.backup_lacks(made_at).await.expect("it is counted");
        assert_eq!((lacks.topics, lacks.posts), (vec![after], 3));
        assert!(!lacks.has_new_device);

        let phone = DeviceId(FakeIdentity::from_seed(7).author().0);
        let added = client.add_device(phone, PeerId([8; 32])).await;
        added.expect("added");
        let lacks = client.backup_lacks(made_at).await.expect("it is counted");
        assert!(lacks.has_new_device);
    }

    #[tokio::test(start_paused = true)]
    async fn a_post_from_before_the_backup_does_not_count_after_the_clock_was_put_back() {
        let clock = TokioClock::new(FakeProfile::default().clock.now().unix);
        let profile = FakeProfile::with_clock(Arc::new(clock.clone()));
        let node = profile.start(&Hub::new(), &FakeLink::default()).await;
        let client = &node.client;
        let name: TopicName = "home".parse().expect("a name");
        client.create_private(name.clone()).await.expect("founded");
        let count = async |since| client.backup_lacks(since).await.expect("counted").posts;
        clock.set_ahead_ms(60_000);
        client.post(&name, "ahead").await.expect("posted");
        clock.set_ahead_ms(0);
        let made_at = UnixMs(client.now().0 + 1_000);
        let before = count(made_at).await;
        client.post(&name, "saved").await.expect("posted");
        assert_eq!(count(made_at).await, before);
    }
}
