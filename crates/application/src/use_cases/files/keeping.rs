//! Marks many files as *kept* at once, or removes that mark.
//!
//! A kept file is fetched whatever the policy says, and is never evicted. `requests::keep_topic` uses this for all
//! files of a topic.

use std::collections::BTreeSet;

use super::{Files, Library};
use crate::{
    Failure,
    ports::{FileChange, FileKey, FileRecord},
};

impl Library {
    /// Marks files for download and as kept, and returns their keys. It skips those that the user has removed for good.
    pub(crate) async fn keep_all(&self, mut keys: Vec<FileKey>) -> Result<Vec<FileKey>, Failure> {
        let _adding = self.gate.read().await;
        let forgotten = self.forgotten_among(&keys).await?;
        let now = self.now();
        keys.retain(|key| !forgotten.contains(&key.file.hash()));
        let keep =
            |key: &FileKey| [FileChange::Want(now), FileChange::Keep(true)].map(|it| (*key, it));
        self.change(keys.iter().flat_map(keep).collect()).await?;
        Ok(keys)
    }

    /// Removes the mark from files, and returns those that had it.
    ///
    /// Other people's files that have not arrived yet lose their records, so that the policy decides on them again.
    pub(crate) async fn unkeep_all(&self, keys: Vec<FileKey>) -> Result<Vec<FileKey>, Failure> {
        let _removing = self.gate.write().await;
        let mut kept = self.index.file_records(keys).await?;
        kept.retain(|record| record.is_kept);
        let changes = kept
            .iter()
            .map(|record| (record.key, FileChange::Keep(false)));
        self.change(changes.collect()).await?;
        let missing = kept
            .iter()
            .filter(|record| !record.is_whole() && !record.is_own);
        let missing = Vec::from_iter(missing.map(|record| record.key));
        self.discard(&missing, FileChange::Remove).await?;
        Ok(kept.iter().map(|record| record.key).collect())
    }
}

impl Files {
    /// Updates the download queue and the front ends after the records of `keys` have changed.
    ///
    /// `records` are those that remain. Files marked for download are fetched in the background, and the downloads of
    /// keys that have no record any more are cancelled.
    pub(crate) async fn follow_records(&self, keys: &[FileKey], records: &[FileRecord]) {
        let recorded = BTreeSet::from_iter(records.iter().map(|record| record.key));
        let removed = keys.iter().filter(|key| !recorded.contains(key));
        removed.for_each(|key| self.queue.cancel(key));
        records.iter().for_each(|record| self.queue.resume(record));
        self.announce(keys).await;
    }
}
