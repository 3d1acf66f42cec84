//! The port through which a mirror changes its machine.

use std::path::PathBuf;

use async_trait::async_trait;
use kukuri_domain::EventId;

use crate::Failure;

/// A tar archive of a folder, as a key holds it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FolderArchive {
    /// A small value.
    Bytes(Vec<u8>),
    /// A file that the node has checked.
    File(PathBuf),
}

/// A symbolic link, the folders of revisions beside it, and the shell.
#[async_trait]
pub trait MirrorSite: Send + Sync {
    /// The last good revision, if its folder is there.
    async fn find_live(&self) -> Option<EventId>;

    /// Unpacks an archive into a new folder, with `hosts/HOST/` laid over the rest, and without `hosts/`.
    ///
    /// # Errors
    /// [`Code::Refused`](crate::Code::Refused) if the archive is at fault. No folder is left after an error.
    async fn unpack(
        &self,
        revision: EventId,
        archive: FolderArchive,
        host: Option<String>,
    ) -> Result<(), Failure>;

    /// Points the link at the folder of a revision, in one step.
    async fn switch_to(&self, revision: EventId) -> Result<(), Failure>;

    /// Records a revision as good, so that this outlasts a power cut. Deletes all folders but its own and that of the
    /// good revision before.
    async fn mark_good(&self, revision: EventId) -> Result<(), Failure>;

    /// Points the link at the last good revision, or removes it if there is none. Returns whether the link has changed.
    async fn switch_back(&self) -> Result<bool, Failure>;

    /// Runs a command in the shell for a limited time. An error says why it failed, the cause in its first line.
    async fn run(&self, command: &str) -> Result<(), String>;
}
