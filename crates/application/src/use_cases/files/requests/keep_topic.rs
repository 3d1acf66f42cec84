//! The request that marks all files which a topic shows as *kept*, or removes that mark.
//!
//! A kept file is fetched, and never evicted. Must never change whether a profile or topic photo is kept: the node
//! keeps those by itself, because the user has no way to ask for an evicted one again.

use std::collections::BTreeSet;

use kukuri_domain::TopicRef;

use crate::{
    Failure,
    ports::{FileUse, FileUseQuery, UsedBy},
    use_cases::{context::Local, lookup::scope::Scope},
    views::KeptFiles,
};

impl Local {
    pub(crate) async fn keep_topic_files(
        &self,
        topic: &TopicRef,
        is_kept: bool,
        scope: Scope,
    ) -> Result<KeptFiles, Failure> {
        let stored = self.stored();
        let (_, source) = stored.resolve_source(topic, scope).await?;
        let uses = stored
            .store
            .file_uses(FileUseQuery::In(source.topic))
            .await?;
        let keys_of = |is_meant: &dyn Fn(&FileUse) -> bool| {
            BTreeSet::from_iter(uses.iter().filter(|it| is_meant(it)).map(|it| it.key))
        };
        let library = stored.library()?;
        let keys = if is_kept {
            let me = stored.profile.author;
            let muted = stored.store.muted().await?;
            // In a moderated topic, `lacks` is true for an author whose posts this view leaves out.
            let is_shown =
                |author| author == me || !source.lacks(author) && !muted.contains(&author);
            let shown = keys_of(&|named| match named.by {
                UsedBy::Post => is_shown(named.author) && !source.hides(named.event.id),
                UsedBy::Entry => !named.is_overwritten,
                UsedBy::Photo => false,
            });
            library.keep_all(Vec::from_iter(shown)).await?
        } else {
            // Go by the file records, not by the posts that are shown. A file stays marked after a moderator has hidden
            // its post, and must lose the mark too.
            let photos = keys_of(&|named| named.by == UsedBy::Photo);
            let records = stored
                .store
                .file_records_in(source.topic)
                .await?
                .into_iter();
            let keys = records.map(|record| record.key);
            let keys = keys.filter(|key| !photos.contains(key));
            library.unkeep_all(keys.collect()).await?
        };
        let records = stored.store.file_records(keys.clone()).await?;
        if let Some(files) = self.running().and_then(|node| node.files.as_deref()) {
            files.follow_records(&keys, &records).await;
        }
        let here = records.iter().filter(|record| record.is_whole()).count();
        Ok(KeptFiles {
            count: keys.len() as u64,
            bytes: keys.iter().map(|key| key.file.size()).sum(),
            missing: (keys.len() - here) as u64,
        })
    }
}
