//! Keeps all files of a topic, or ends that.
//!
//! Must never change whether a photo is kept: nobody could ask for it again.

use std::collections::BTreeSet;

use kukuri_domain::{FileId, TopicId, TopicRef};

use super::{EntryQuery, Local, PAGE_ENTRIES_MAX, Stored};
use crate::{
    Failure,
    ports::{FileKey, FileUse, FileUseQuery, UsedBy},
    views::KeptFiles,
};

/// Uses that are read at once.
const PAGE_USES: u32 = 4_096;

impl Local {
    pub(super) async fn keep_topic_files(
        &self,
        topic: &TopicRef,
        is_kept: bool,
    ) -> Result<KeptFiles, Failure> {
        let stored = self.stored();
        let topic = stored.find_readable(topic).await?.id;
        let mut uses = stored.uses_in(topic).await?;
        if is_kept {
            let (muted, values) = (stored.store.muted().await?, stored.values(topic).await?);
            uses.retain(|named| match named.by {
                UsedBy::Post => !muted.contains(&named.author),
                _ => values.contains(&named.key.file),
            });
        }
        let keys = Vec::from_iter(BTreeSet::from_iter(uses.iter().map(|named| named.key)));
        let library = stored.library()?;
        let keys: Vec<FileKey> = match is_kept {
            true => Box::pin(library.keep_all(keys)).await?,
            false => Box::pin(library.unkeep_all(keys)).await?,
        };
        let records = stored.store.file_records(keys.clone()).await?;
        if let Some(files) = self.running().and_then(|node| node.files.as_deref()) {
            Box::pin(files.follow_records(&keys, &records)).await;
        }
        let here = records.iter().filter(|record| record.is_whole()).count();
        Ok(KeptFiles {
            count: keys.len() as u64,
            bytes: keys.iter().map(|key| key.file.size()).sum(),
            missing: (keys.len() - here) as u64,
        })
    }
}

impl Stored {
    /// The uses by the posts and writes of a topic.
    async fn uses_in(&self, topic: TopicId) -> Result<Vec<FileUse>, Failure> {
        let (mut all, mut sequence, limit) = (Vec::new(), 0, PAGE_USES);
        loop {
            let query = FileUseQuery::After { sequence, limit };
            let mut page = self.store.file_uses(query).await?;
            let Some(last) = page.last() else {
                return Ok(all);
            };
            sequence = last.sequence;
            page.retain(|named| named.key.topic == topic && named.by != UsedBy::Photo);
            all.append(&mut page);
        }
    }

    /// The files that the entries of a topic hold now.
    async fn values(&self, topic: TopicId) -> Result<BTreeSet<FileId>, Failure> {
        let mut files = BTreeSet::new();
        let mut query = EntryQuery {
            topic: super::browsers::by_id(topic),
            prefix: String::new(),
            after: None,
            limit: PAGE_ENTRIES_MAX,
        };
        loop {
            let page = self.entries(&query).await?;
            let held = page.entries.into_iter().filter_map(|entry| entry.file);
            files.extend(held.map(|file| file.id));
            query.after = page.next;
            if query.after.is_none() {
                return Ok(files);
            }
        }
    }
}
