//! Finds what has happened since a backup was made: new posts, new private topics and new devices.
//!
//! Front ends show it so that the user can decide whether to make another one. It must never count what the backup has,
//! and never read a large profile to its end.

use kukuri_domain::{TopicRef, UnixMs};

use crate::{
    Failure,
    client::{Before, Client, ReadQuery},
    views::{BackupLacks, Standing},
};

/// The number of posts that one request reads.
const PAGE: u32 = 100;

/// Counting stops at this number. A larger one would not change the advice to make a new backup.
const POSTS_MAX: usize = 5_000;

/// Compares the profile with the time of a backup.
pub(crate) async fn lacks(client: &Client, since: UnixMs) -> Result<BackupLacks, Failure> {
    let mut lacks = BackupLacks::default();
    for view in client.topics().await? {
        let topic = TopicRef::IdPrefix(view.id.to_string());
        if view.posts > 0 {
            let most = POSTS_MAX - lacks.posts;
            lacks.posts += posts_since(client, &topic, since, most).await?;
        }
        if view.standing == Some(Standing::In) {
            let members = client.members(&topic).await?.members;
            let mut own = members
                .iter()
                .filter(|one| one.author.pubkey == client.author());
            if own.any(|one| one.since > since) {
                lacks.topics.push(view.name);
            }
        }
    }
    if client.has_node() {
        let own = client.own_devices().await?;
        // Skip this device. If it was restored from the backup, it is always newer than that.
        let mut others = own.devices.iter().filter(|device| !device.is_this);
        let is_added = others.any(|device| device.since > Some(since));
        lacks.has_new_device = is_added || own.paired_at > Some(since);
    }
    Ok(lacks)
}

/// Counts the posts that arrived after `since`, up to `most`. It reads from the newest post, and stops at the first
/// page that has an earlier one.
async fn posts_since(
    client: &Client,
    topic: &TopicRef,
    since: UnixMs,
    most: usize,
) -> Result<usize, Failure> {
    let mut count = 0;
    let mut before = None;
    while count < most {
        let query = ReadQuery {
            topic: topic.clone(),
            limit: PAGE,
            before,
            author: None,
            roots: false,
        };
        let posts = client.read(&query).await?.posts;
        let new = posts.iter().filter(|post| post.received_at > since).count();
        count += new;
        if new < PAGE as usize {
            break;
        }
        before = posts.last().map(|post| Before::Event(post.event.id()));
    }
    Ok(count.min(most))
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{DeviceId, PeerId, TopicName};

    use super::*;
    use crate::{
        ports::Identity as _,
        testing::{
            eventually, network::Hub, pairing::FakeLink, profile::FakeProfile, vault::FakeIdentity,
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
        let after = found("after", PAGE + 1).await;
        let lacks = client.backup_lacks(made_at).await.expect("it is counted");
        assert_eq!(
            (lacks.topics, lacks.posts),
            (vec![after], PAGE as usize + 1)
        );
        assert!(!lacks.has_new_device);

        let phone = DeviceId(FakeIdentity::from_seed(7).author().0);
        let added = client.add_device(phone, PeerId([8; 32])).await;
        added.expect("added");
        let lacks = client.backup_lacks(made_at).await.expect("it is counted");
        assert!(lacks.has_new_device);
    }
}
