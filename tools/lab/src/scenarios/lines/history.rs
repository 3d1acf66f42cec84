//! A newcomer fetches a topic's history across the line.

use std::{sync::Arc, time::Instant};

use kukuri_application::ports::{EventLog as _, EventStore as _, Origin};
use kukuri_domain::{TopicKeys, TopicName, VerifiedEvent, wire::SyncFrame};
use kukuri_harness::{
    node::{eventually, fresh_topic},
    posts::{Writers, verified},
    program::Kukuri,
    stats::{Report, millis},
};
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_node::platform::SystemClock;

use super::Ends;
use crate::scenarios::post_limit;

/// Posts of the history.
const POSTS: u64 = 30_000;

/// The posts of a public topic.
pub(super) struct History {
    topic: TopicName,
    posts: Vec<VerifiedEvent>,
    /// The size of its events on a sync stream.
    bytes: usize,
}

impl History {
    pub(super) async fn write() -> anyhow::Result<Self> {
        let topic = fresh_topic();
        let posts = verified(&Arc::new(Writers::new(topic.clone())), 0..POSTS).await?;
        let signed = posts.iter().map(|post| post.clone().into_signed());
        let frames = signed.map(|post| SyncFrame::Event(post.to_wire()).encode());
        let bytes = frames.map(|frame| frame.len()).sum();
        Ok(Self {
            topic,
            posts,
            bytes,
        })
    }

    /// A running node that holds the history.
    async fn member(&self, ends: &Ends) -> anyhow::Result<Kukuri> {
        let mut member = ends.profile(&ends.far)?;
        // A node makes no keys beside a database that is not its own.
        member.up().await?;
        member.stop().await?;
        let path = member.home().join("kukuri.db");
        let clock = SystemClock::start();
        let database = Database::open(&path, OpenOptions::default(), Arc::new(clock)).await?;
        let id = TopicKeys::public(self.topic.clone()).id;
        database
            .commit(id, self.posts.clone(), Origin::Peer)
            .await?;
        database.close().await?;
        member.up().await?;
        member.join(&self.topic).await?;
        Ok(member)
    }

    /// Compares the time from the first post to the last with TCP's from the first byte to the last.
    pub(super) async fn measure(&self, ends: &Ends, report: &mut Report) -> anyhow::Result<()> {
        let member = self.member(ends).await?;
        let mut newcomer = ends.profile(&ends.near.machine)?;
        newcomer.set("network.peers", &member.spec().await?);
        newcomer.up().await?;
        let tcp = ends.download(self.bytes).await?;

        let client = newcomer.client()?;
        let started = Instant::now();
        let has = async |least: u64| {
            let look = || async {
                let posts = client.topic(&self.topic).await?.posts;
                Ok((posts >= least).then(|| started.elapsed()))
            };
            eventually(post_limit(), look).await
        };
        newcomer.join(&self.topic).await?;
        let first = has(1).await?;
        let last = has(POSTS).await?;
        report.remark(format!(
            "{}: a newcomer has its first post after {}, and all after {}; TCP {} and {}",
            ends.line,
            millis(first),
            millis(last),
            millis(tcp.first_byte),
            millis(tcp.last_byte),
        ));
        let what = format!("{POSTS} posts, {} MB,", self.bytes / 1_000_000);
        report.check(ends.compare(&what, last - first, tcp.last_byte - tcp.first_byte));
        Ok(())
    }
}
