//! Writes an earlier value of a key again, as a new revision.
//!
//! Readers then believe the value as they believe the user. So a time must never choose the write of somebody else.

use std::time::Duration;

use kukuri_domain::{EntryKey, EntryValue, EventRef, TopicRef, UnixMs};

use crate::{
    Code, Failure,
    catalogue::problems::MirrorProblem,
    client::{Client, EntryWrite, PAGE_ENTRIES_MAX},
    views::EntryView,
};

/// Names an earlier value of a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Earlier {
    /// The value of this write.
    Revision(EventRef),
    /// The value that the key had at this time.
    At(UnixMs),
}

impl Client {
    /// Writes an earlier value again, without an expiry. Returns the earlier write and the new one. If the value is a
    /// file that is not here, it is fetched until none of it has come for `patience`.
    ///
    /// # Errors
    /// [`Code::NoEntry`] if there is no such value or it was erased; [`Code::Network`] if nobody gives its file;
    /// [`Code::Refused`] if a time names the write of somebody else; those of [`write_entries`](Self::write_entries).
    pub async fn revert_entry(
        &self,
        topic: &TopicRef,
        key: &EntryKey,
        to: Earlier,
        patience: Duration,
    ) -> Result<(EntryView, EntryView), Failure> {
        let writes = self.entry_history(topic, key.clone(), PAGE_ENTRIES_MAX);
        let is_meant = |write: &EntryView| match to {
            Earlier::Revision(revision) => revision.ids().contains(&write.revision),
            Earlier::At(at) => write.written_at <= at,
        };
        let has_lasted = |write: &EntryView| match (to, write.expires_at) {
            (Earlier::At(at), Some(end)) => at < end,
            _ => true,
        };
        let found = writes.await?.into_iter().find(is_meant).filter(has_lasted);
        let Some((bytes, earlier)) = found.and_then(|it| Some((it.bytes()?, it))) else {
            return Err(MirrorProblem::EarlierValueGone { key: key.clone() }.into());
        };
        let revision = earlier.revision;
        let is_own = earlier.author.pubkey == self.author() && !earlier.is_copy;
        if !is_own && matches!(to, Earlier::At(_)) {
            return Err(MirrorProblem::EarlierValueOfOther { revision }.into());
        }
        let Some(file) = &earlier.file else {
            let write = EntryWrite::new(key.clone(), Some(EntryValue::new(bytes)?));
            let written = self.write_entries(topic, vec![write]).await?.pop();
            return Ok((earlier, written.ok_or_else(Failure::closed)?));
        };
        self.fetch_while_it_comes(topic, file.id, patience).await?;
        let path = match self.locate_file(topic, file.id).await {
            Err(failure) if failure.code == Code::FileNotHere => {
                return Err(MirrorProblem::EarlierFileGone { revision }.into());
            }
            located => located?,
        };
        let writing = self.write_file_entry(topic, key.clone(), &path, None, None);
        Ok((earlier, writing.await?))
    }
}
