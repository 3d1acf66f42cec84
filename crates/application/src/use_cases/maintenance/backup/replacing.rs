//! Decides which files of an earlier backup the new one must have too, before it may take that one's place.
//!
//! A file whose message was deleted, or whose value was replaced or deleted, has *ended*, and never keeps a backup from
//! being replaced. Any other file does, because the earlier backup may have its last copy.
//!
//! The profile keeps no trace of an erased message. Nor does it keep one of a topic that the user has erased, or that
//! was lost with the database, but the files of such a topic have not ended. To tell the two apart, this module looks up
//! a file's topic in the database of the earlier backup.
//!
//! All functions block.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, FileId};
use tokio::runtime::Handle;

use super::{ArchiveWriter, packing::Unpacker};
use crate::{
    Failure,
    engine::topic_names::list_left,
    use_cases::{
        account::profile::ProfileFiles, files::last_copies::files_where,
        maintenance::operations::Progress,
    },
};

/// Lists the files that have not ended, of the backup that `archive` would replace. `author` is the user's account.
pub(super) fn list_required(
    profile: &dyn ProfileFiles,
    author: AuthorId,
    archive: &dyn ArchiveWriter,
    progress: &Progress,
) -> Result<BTreeSet<FileId>, Failure> {
    let mut unpacker = Unpacker::checking();
    let has_files = archive.read_replaced(&mut unpacker, progress)?;
    // Nobody can restore a damaged backup, so replacing it loses no file.
    let Some(files) = unpacker.finish().filter(|_| has_files) else {
        return Ok(BTreeSet::new());
    };
    // A backup is also made of a database that is yet to be migrated, and from a full disk. All files count then.
    let ended = list_ended(profile, author, &files, archive, progress).unwrap_or_else(|failure| {
        tracing::warn!(why = %failure.in_one_line(), "failed to see which files of a backup have ended");
        BTreeSet::new()
    });
    Ok(&files - &ended)
}

fn list_ended(
    profile: &dyn ProfileFiles,
    author: AuthorId,
    files: &BTreeSet<FileId>,
    archive: &dyn ArchiveWriter,
    progress: &Progress,
) -> Result<BTreeSet<FileId>, Failure> {
    let runtime = Handle::current();
    let census = runtime.block_on(profile.file_census(author))?;
    let unattached = files - &census.attached;
    // A file that still has a record is in a topic that the profile has.
    if unattached.is_subset(&files_where(&census.records, |_| true)) {
        return Ok(unattached);
    }
    let mut earlier = profile.stage_scratch_database()?;
    archive.read_replaced_database(&mut earlier, progress)?;
    earlier.finish_snapshot()?;
    runtime.block_on(async {
        let (store, _) = earlier.open().await?;
        let records = store.all_file_records(None).await;
        store.close().await?;
        let book = profile.read_book(None).await?;
        let mut topics = BTreeSet::from_iter(book.list_joined().await?.iter().map(|it| it.id));
        topics.extend(list_left(book.as_ref()).await?.iter().map(|it| it.id));
        let in_known_topics = files_where(&records?, |it| topics.contains(&it.key.topic));
        Ok(&unattached & &in_known_topics)
    })
}
