//! What the last backup lacks.
//!
//! Must never count what the backup has, and never read a large profile to its end.

use kukuri_application::views::Standing;
use kukuri_domain::{TopicName, TopicRef, UnixMs};
use kukuri_node::{
    Client, Failure,
    client::{Before, ReadQuery},
};
use serde::Serialize;

use super::App;
use crate::error::AppError;

/// Posts that are read at once.
const PAGE: u32 = 100;

/// The count ends here: a larger number would give no other advice.
const POSTS_MAX: usize = 5_000;

/// What came after the last backup.
#[derive(Debug, Clone, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BackupLacks {
    /// The private topics that this person has entered since.
    pub topics: Vec<TopicName>,
    /// At least so many posts have come since.
    pub posts: usize,
}

impl App {
    /// Compares the profile with the time of its last backup.
    ///
    /// # Errors
    /// As the client's.
    pub async fn backup_lacks(&self) -> Result<BackupLacks, AppError> {
        let mut lacks = BackupLacks::default();
        let Some(backup) = self.home.last_backup() else {
            return Ok(lacks);
        };
        let client = self.client().await?;
        for view in client.topics().await? {
            let topic = TopicRef::IdPrefix(view.id.to_string());
            if view.posts > 0 {
                let most = POSTS_MAX - lacks.posts;
                lacks.posts += posts_since(&client, &topic, backup.made_at, most).await?;
            }
            if view.standing == Some(Standing::In) {
                let members = client.members(&topic).await?.members;
                let own = members
                    .iter()
                    .find(|one| one.author.pubkey == client.author());
                if own.is_some_and(|own| own.since > backup.made_at) {
                    lacks.topics.push(view.name);
                }
            }
        }
        Ok(lacks)
    }
}

/// Counts from the newest post, up to the first page with a post that was here before.
async fn posts_since(
    client: &Client,
    topic: &TopicRef,
    since: UnixMs,
    most: usize,
) -> Result<usize, Failure> {
    let (mut count, mut before) = (0, None);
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
    use super::*;
    use crate::app::tests::app;

    #[tokio::test(flavor = "multi_thread")]
    async fn a_backup_lacks_what_came_after_it() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let app = app(&folder, &[]);
        app.open().await.expect("it opens");
        let client = app.client().await.expect("it is open");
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
        let file = folder.path().join("kukuri.backup").display().to_string();
        let made_at = crate::app::setup::tests::back_up(&app, &file).await.made_at;
        // The log of a topic counts in seconds.
        let is_later = async || (client.now().0 / 1_000 > made_at.0 / 1_000).then_some(());
        kukuri_application::testing::eventually("the next second", is_later).await;
        let after = found("after", PAGE + 1).await;
        let lacks = app.backup_lacks().await.expect("it is counted");
        assert_eq!(
            (lacks.topics, lacks.posts),
            (vec![after], PAGE as usize + 1)
        );
        app.close().await;
    }
}
