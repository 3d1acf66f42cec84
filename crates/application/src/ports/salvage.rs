//! A damaged database, and what can still be read of it.

use std::collections::BTreeSet;

use async_trait::async_trait;
use kukuri_domain::{AuthorId, FileId, SignedEvent, TopicId, TopicName};

use super::{
    FileChange, FileKey, ForgottenFile, JoinedTopic, KnownPeer, Records, RememberedNames,
    SecretBytes, StoredGroup,
};
use crate::failure::Failure;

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

    /// Moves the database and all whole files out of the way. Unless `has_all_names`, a profile that has
    /// not remembered its names yet records that some are missing.
    ///
    /// # Errors
    /// If the disk fails.
    fn set_aside(&self, has_all_names: bool) -> Result<SetAside, Failure>;

    /// Moves back those of `files` that were ever set aside. Returns how many others stay aside.
    ///
    /// # Errors
    /// If the disk fails.
    fn take_back(&self, files: &BTreeSet<FileId>) -> Result<usize, Failure>;
}

/// The readable part of a database, without the events of its topics.
#[derive(Debug, Default)]
pub struct Salvage {
    /// Whether any damage was found.
    pub is_damaged: bool,
    /// The private topics. Each log ends before its first unreadable statement, and is not verified.
    pub groups: Vec<StoredGroup>,
    /// The people who never came into a private topic.
    pub shut_out: Vec<(TopicId, AuthorId)>,
    /// The joined topics.
    pub joined: Vec<JoinedTopic>,
    /// The names of private topics, oldest first.
    pub names: Vec<(TopicId, TopicName)>,
    /// Whether `joined` and `names` lack nothing.
    pub has_all_names: bool,
    /// The names that the profile kept outside the database.
    pub remembered: RememberedNames,
    /// The records of the profile.
    pub records: Records,
    /// The former neighbours of each topic.
    pub peers: Vec<(TopicId, KnownPeer)>,
    /// The muted authors.
    pub muted: Vec<AuthorId>,
    /// The changes that make the records of the whole files anew.
    pub files: Vec<(FileKey, FileChange)>,
    /// The forgotten files.
    pub forgotten: Vec<ForgottenFile>,
}

/// The events of each topic, in batches, not verified. `None` stands for one that cannot be read. Blocks.
pub type SalvagedEvents = Box<dyn Iterator<Item = (TopicId, Vec<Option<SignedEvent>>)> + Send>;

/// Where a damaged database and its files went.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SetAside {
    /// The path of the database.
    pub database: String,
    /// The folder of the files.
    pub files: String,
}
