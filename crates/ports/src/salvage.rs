//! What can still be read of a damaged database.

use kukuri_domain::{AuthorId, SignedEvent, TopicId, TopicName};

use crate::{
    FileChange, FileKey, ForgottenFile, JoinedTopic, KnownPeer, Records, RememberedNames,
    StoredGroup,
};

/// The readable part of a database, without the events of its topics.
#[derive(Debug, Default)]
pub struct Salvage {
    /// Whether any damage was found.
    pub is_damaged: bool,
    /// The private topics. Each log ends before its first unreadable statement, and is not verified.
    pub groups: Vec<StoredGroup>,
    /// The people who are shut out of a private topic, because they turned out never to have been
    /// members.
    pub shut_out: Vec<(TopicId, AuthorId)>,
    /// The joined topics.
    pub joined: Vec<JoinedTopic>,
    /// The names of private topics, oldest first.
    pub names: Vec<(TopicId, TopicName)>,
    /// Whether `joined` and `names` are complete.
    pub has_all_names: bool,
    /// The names that the profile kept outside the database.
    pub remembered: RememberedNames,
    /// The records of the profile.
    pub records: Records,
    /// The former neighbours of each topic.
    pub peers: Vec<(TopicId, KnownPeer)>,
    /// The muted authors.
    pub muted: Vec<AuthorId>,
    /// The changes that rebuild the records of the complete files.
    pub files: Vec<(FileKey, FileChange)>,
    /// The forgotten files.
    pub forgotten: Vec<ForgottenFile>,
}

/// The events of each topic, in batches, not verified. `None` stands for one that cannot be read. Blocks.
pub type SalvagedEvents = Box<dyn Iterator<Item = (TopicId, Vec<Option<SignedEvent>>)> + Send>;
