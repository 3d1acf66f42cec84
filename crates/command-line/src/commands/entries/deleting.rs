//! `kukuri kv delete --prefix`

use std::time::Duration;

use kukuri_domain::TopicRef;
use kukuri_node::Failure;
use kukuri_terminal::{language::say, render};
use serde_json::{Value, json};

use super::{KvTopic, exchange::Exchange, key_of};
use crate::{
    args::{DeletionArgs, ProfileArgs, WriteSyncArgs},
    commands::{
        sending::{Sending, Sent},
        with_node,
    },
};

pub(super) async fn run(
    args: &ProfileArgs,
    topic: &str,
    deletion: &DeletionArgs,
    sync: WriteSyncArgs,
) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    // A wrong prefix is refused before a node starts.
    key_of(&deletion.key)?;
    with_node(args, async |access, console| {
        Sending::begin(access, &topic, Duration::ZERO).await?;
        let kv = KvTopic::open(access.client(), console, &topic).await?;
        let mut exchange = Exchange::begin(access, console, &topic, sync).await?;
        let deleted = kv.delete_all(deletion).await?;
        exchange.hand_over(deleted.last, &[]).await?;
        exchange.answer(deleted.form, deleted.words)
    })
    .await
}

/// The result of deleting the keys with a prefix.
pub struct Deleted {
    /// The answer as JSON.
    pub form: Value,
    /// The answer for people.
    pub words: String,
    /// The last deletion.
    pub last: Option<Sent>,
}

impl KvTopic<'_> {
    /// Deletes the keys that begin with the prefix.
    pub async fn delete_all(&self, deletion: &DeletionArgs) -> Result<Deleted, Failure> {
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
        let last = last.map(|entry| Sent::Entry(entry.key, entry.revision));
        Ok(Deleted { form, words, last })
    }
}
