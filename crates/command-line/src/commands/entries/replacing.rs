//! `kukuri kv put --dir`, `kukuri kv revert`
//!
//! Both depend on what the key holds, so they sync before they write, as an import does.

use std::{path::Path, time::Duration};

use kukuri_application::views::{EntryView, Outcome};
use kukuri_domain::{EntryKey, TopicRef};
use kukuri_node::{Failure, client::Earlier};
use kukuri_terminal::{asking::has_terminal, render::mirrors as lines};
use serde_json::json;

use super::{KvTopic, exchange::Exchange, key_of, value::folder_write_of};
use crate::{
    args::{ProfileArgs, PutArgs, SYNC_WAIT_SECS, WriteSyncArgs},
    commands::{
        sending::{self, Sent},
        with_node,
    },
};

/// `kukuri kv put --dir`
pub(super) async fn put_folder(
    args: &ProfileArgs,
    topic: &str,
    put: &PutArgs,
    folder: &Path,
    sync: WriteSyncArgs,
) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    let (write, archive) = folder_write_of(args, put, folder).await?;
    let key = write.entry.key.clone();
    let is_plain = write.entry.ttl_ms.is_none() && write.entry.only_if.is_none();
    replace(args, &topic, sync, async |kv| {
        let current = kv.client.entry(&kv.topic, key).await?;
        // A mirror may not trust whoever else has written the same.
        let equal = current.filter(|it| {
            let is_own = it.author.pubkey == kv.client.author() && !it.is_copy;
            let is_lasting = it.outcome == Outcome::Won && it.expires_at.is_none();
            is_plain && is_own && is_lasting && it.holds_whole(archive)
        });
        if let Some(entry) = equal {
            return Ok((lines::unchanged(&entry), entry, false));
        }
        kv.check_location(&write, has_terminal()).await?;
        let entry = kv.write(write).await?;
        Ok((lines::stored(&entry, None), entry, true))
    })
    .await
}

/// `kukuri kv revert`
pub(super) async fn revert(
    args: &ProfileArgs,
    topic: &str,
    key: &str,
    to: Earlier,
    sync: WriteSyncArgs,
) -> Result<(), Failure> {
    let (topic, key): (TopicRef, EntryKey) = (topic.parse()?, key_of(key)?);
    let patience = Duration::from_secs(sync.wait.unwrap_or(SYNC_WAIT_SECS));
    replace(args, &topic, sync, async |kv| {
        let (earlier, entry) = kv.client.revert_entry(&topic, &key, to, patience).await?;
        Ok((lines::stored(&entry, Some(&earlier)), entry, true))
    })
    .await
}

/// Runs `write` between two syncs. It returns what to say, the key's current write, and whether that is new.
async fn replace(
    args: &ProfileArgs,
    topic: &TopicRef,
    sync: WriteSyncArgs,
    write: impl AsyncFnOnce(&KvTopic<'_>) -> Result<(String, EntryView, bool), Failure>,
) -> Result<(), Failure> {
    with_node(args, async |access, console| {
        let kv = KvTopic::open(access.client(), console, topic).await?;
        let mut exchange = Exchange::begin(access, console, topic, sync).await?;
        let (words, entry, is_new) = Box::pin(write(&kv)).await?;
        let file = entry.file.as_ref().map(|file| file.id);
        let sent = is_new.then(|| Sent::Entry(entry.key.clone(), entry.revision));
        exchange.hand_over(sent, file.as_slice()).await?;
        sending::warn_of_only_here(access, console, topic, file).await;
        let mut form = kv.with_topic(&entry);
        form["written"] = json!(is_new);
        exchange.answer(form, words)
    })
    .await
}
