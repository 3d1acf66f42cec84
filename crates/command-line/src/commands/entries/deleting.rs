//! `kukuri kv delete --prefix`

use std::time::Duration;

use kukuri_domain::TopicRef;
use kukuri_node::Failure;
use kukuri_terminal::{language::say, render};
use serde_json::json;

use super::{KvTopic, key_of};
use crate::{
    args::{DeletionArgs, ProfileArgs},
    commands::{
        sending::{Sending, Sent},
        with_node,
    },
};

pub(super) async fn run(
    args: &ProfileArgs,
    topic: &str,
    deletion: &DeletionArgs,
    wait_secs: u64,
) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    // A wrong prefix is refused before a node starts.
    key_of(&deletion.key)?;
    with_node(args, async |access, console| {
        // The node looks for members while the keys are deleted.
        Sending::begin(access, &topic, Duration::ZERO).await?;
        let kv = KvTopic::open(access.client(), console, &topic).await?;
        let Some(last) = kv.delete_all(deletion).await? else {
            return Ok(());
        };
        let wait = Duration::from_secs(wait_secs);
        Sending::hand_over(access, console, &topic, last, wait).await
    })
    .await
}

impl KvTopic<'_> {
    /// Deletes the keys that begin with the prefix, and prints their number. Returns the last deletion.
    pub async fn delete_all(&self, deletion: &DeletionArgs) -> Result<Option<Sent>, Failure> {
        let prefix = key_of(&deletion.key)?;
        let (count, last) = match self.trust(&deletion.except).await? {
            Some(trust) => trust.delete_failing(&prefix).await?,
            None => self.client.delete_entries(&self.topic, &prefix).await?,
        };
        let form = json!({ "topic": self.topic.name, "prefix": prefix, "deleted": count });
        let words = say!(
            "{n} deleted",
            "{n} 件を削除しました",
            n = render::grouped(count)
        );
        self.console.answer(&form, |_| words)?;
        Ok(last.map(|entry| Sent::Entry(entry.key, entry.revision)))
    }
}
