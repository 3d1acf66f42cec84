//! The port through which a rescue reaches a damaged database.

use std::collections::BTreeSet;

use async_trait::async_trait;
use kukuri_domain::{FileId, TopicId};

use crate::{
    Failure,
    ports::{Salvage, SalvagedEvents, SecretBytes},
};

/// The folder of a profile whose database may be damaged. The caller holds its lock. No method deletes
/// anything.
#[async_trait]
pub trait Salvager: Send + Sync {
    /// Reads what it can of the database, and leaves the file as it is. Secrets that `key` does not open
    /// count as damaged.
    ///
    /// # Errors
    /// If there is no database, a newer version made it, or the disk has no room for a copy.
    async fn salvage(&self, key: &SecretBytes) -> Result<(Salvage, SalvagedEvents), Failure>;

    /// Writes the text of an owner key into a new file that only the user can read, and returns its path.
    ///
    /// # Errors
    /// If the disk fails.
    fn save_owner_key(&self, topic: TopicId, text: &str) -> Result<String, Failure>;

    /// Moves the database and all complete files out of the way.
    ///
    /// `has_all_names` says whether the names of all private topics could be read. If not, and the profile has no
    /// separate copy of them, it records that some private names are unknown. The node needs to know that, because it
    /// must not take a private topic's name for that of a public topic.
    fn set_aside(&self, has_all_names: bool) -> Result<SetAside, Failure>;

    /// Moves back those of `files` that were ever set aside. Returns how many others stay aside.
    ///
    /// # Errors
    /// If the disk fails.
    fn take_back(&self, files: &BTreeSet<FileId>) -> Result<usize, Failure>;
}

/// Where a damaged database and its files went.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SetAside {
    /// The path of the database.
    pub database: String,
    /// The folder of the files.
    pub files: String,
}
