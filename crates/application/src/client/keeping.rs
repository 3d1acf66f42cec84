//! Keeps all files of a topic, or ends that.
//!
//! Must never change whether a photo is kept: nobody could ask for it again.

use std::collections::BTreeSet;

use kukuri_domain::TopicRef;

use super::Local;
use crate::{
    Failure,
    ports::{FileKey, FileUseQuery, UsedBy},
    views::KeptFiles,
};

impl Local {
    pub(super) async fn keep_topic_files(
        &self,
        topic: &TopicRef,
        is_kept: bool,
    ) -> Result<KeptFiles, Failure> {
        let stored = self.stored();
        let topic = stored.find_readable(topic).await?.id;
        let mut uses = stored.store.file_uses(FileUseQuery::ALL).await?;
        uses.retain(|named| named.key.topic == topic && named.by != UsedBy::Photo);
        if is_kept {
            let muted = stored.store.muted().await?;
            uses.retain(|named| match named.by {
                UsedBy::Post => !muted.contains(&named.author),
                _ => !named.is_overwritten,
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
