//! The topic book: which topics this profile has joined, who belongs to the private ones, and which
//! peers it remembers.

use async_trait::async_trait;
use kukuri_domain::{
    Epoch, PeerAddress, PeerId, TopicId, TopicKeys, TopicName, UnixMs, VerifiedEvent,
    topic::Visibility,
};
use tokio::sync::Mutex;

use super::{GroupChange, GroupSecretName, RecordChanges, Records, StoreError, StoredGroup};

/// A topic that the profile has joined and not left.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JoinedTopic {
    /// Id in the current epoch.
    pub id: TopicId,
    /// Name.
    pub name: TopicName,
    /// Who may join.
    pub visibility: Visibility,
    /// Current epoch.
    pub epoch: Epoch,
    /// When it was joined.
    pub joined_at: UnixMs,
}

impl JoinedTopic {
    /// Returns the time before which posts count as history. That is when the topic was joined, or
    /// 0 if the clock was ahead then.
    pub fn history_end(&self, now: UnixMs) -> UnixMs {
        if self.joined_at.is_ahead_of(now) {
            UnixMs(0)
        } else {
            self.joined_at
        }
    }

    /// A private topic. Its current epoch is only in its membership log.
    pub fn private(id: TopicId, name: TopicName, joined_at: UnixMs) -> Self {
        Self {
            id,
            name,
            visibility: Visibility::Private,
            epoch: Epoch(0),
            joined_at,
        }
    }

    /// The topic of these keys.
    pub fn of(keys: &TopicKeys, joined_at: UnixMs) -> Self {
        Self {
            id: keys.id,
            name: keys.name.clone(),
            visibility: keys.visibility,
            epoch: keys.epoch,
            joined_at,
        }
    }
}

/// A peer that was a member of a topic before.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KnownPeer {
    /// The peer's id.
    pub peer: PeerId,
    /// Where it was reached, latest first.
    pub addresses: Vec<PeerAddress>,
    /// When a connection last worked.
    pub last_success: Option<UnixMs>,
    /// Higher is better: successes count for it, failures against it.
    pub score: i32,
}

/// How an attempt to reach a peer ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PeerContact {
    /// It became a neighbour, at these addresses.
    Reached(Vec<PeerAddress>),
    /// It did not answer.
    Failed,
}

/// The names of private topics as a profile keeps them outside its database.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RememberedNames {
    /// Every name of each topic, the founder's too, oldest first.
    pub names: Vec<(TopicId, TopicName)>,
    /// Whether a database was lost before its names were kept. Then any name may have been private.
    pub has_gaps: bool,
}

/// Whether the commit of this event changes the [revision](TopicBook::revision): it writes one of kukuri's own keys.
pub fn changes_revision(event: &VerifiedEvent) -> bool {
    let entry = event.entry();
    entry.is_some_and(|entry| entry.key.as_str().starts_with(".kukuri/"))
}

/// Topics and peers of one profile.
#[async_trait]
pub trait TopicBook: Send + Sync {
    /// Returns a revision number, by which a caller can tell without a read whether its cached data
    /// is still valid.
    ///
    /// It changes when a topic is joined, left, renamed or erased, with each [`GroupChange`], when
    /// entries are withdrawn or transferred, and with each commit that [`changes_revision`]. Other
    /// commits and receipts leave it as it is. It need not change with the profile's records, or
    /// when a write that has lost its key is removed.
    ///
    /// It is `None` while nothing may be cached: such a change is under way, or another process may
    /// write.
    fn revision(&self) -> Option<u64> {
        None
    }

    /// Records that the topic was joined. Joining again changes nothing. The name of a private topic is
    /// added to [`private_names`](Self::private_names).
    ///
    /// # Errors
    /// [`StoreError`].
    async fn join(&self, topic: JoinedTopic) -> Result<(), StoreError>;

    /// Records that the topic was left; its events stay. Returns whether it had been joined.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn leave(&self, topic: TopicId) -> Result<bool, StoreError>;

    /// The joined topics, by name.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn list_joined(&self) -> Result<Vec<JoinedTopic>, StoreError>;

    /// Returns one joined topic, or `None` if it is not joined.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn joined_topic(&self, topic: TopicId) -> Result<Option<JoinedTopic>, StoreError>;

    /// Adds `name` to the [`private_names`](Self::private_names) of a private topic, and renames the topic
    /// if it is joined.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn name_private(&self, topic: TopicId, name: TopicName) -> Result<(), StoreError>;

    /// Every name that a private topic has or had on this profile, in the order in which they were last
    /// given. Leaving a topic removes none.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn private_names(&self) -> Result<Vec<(TopicId, TopicName)>, StoreError>;

    /// The private names that outlast the loss of the database. A book without a folder has none.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn remembered_names(&self) -> Result<RememberedNames, StoreError> {
        Ok(RememberedNames::default())
    }

    /// Records how an attempt to reach `peer` for `topic` ended at `at`.
    ///
    /// A peer is remembered once it has been reached. It is forgotten after 30 days without
    /// success, after 20 failures in a row, or when 200 better peers are known. That happens only
    /// at the moment when another peer of the topic is reached, because after a long absence the
    /// old peers are the only ones known. The 20 peers that were reached last are never forgotten
    /// for their age.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn record_contact(
        &self,
        topic: TopicId,
        peer: PeerId,
        contact: PeerContact,
        at: UnixMs,
    ) -> Result<(), StoreError>;

    /// The remembered peers of a topic, best first, at most `limit`.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn known_peers(&self, topic: TopicId, limit: u32) -> Result<Vec<KnownPeer>, StoreError>;

    /// Remembers addresses of DHT nodes that answered, replacing the earlier list.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn remember_dht_nodes(&self, nodes: Vec<String>) -> Result<(), StoreError>;

    /// The remembered DHT nodes as `ip:port`.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn dht_nodes(&self) -> Result<Vec<String>, StoreError>;

    /// Changes what the profile keeps of a private topic, in one transaction that survives a power
    /// cut. What is there already stays as it is.
    ///
    /// Statements are events of the topic
    /// [`GroupId::local_id`](kukuri_domain::topic::GroupId::local_id):
    /// [`EventLog`](super::EventLog) has them too, members compare them, and only
    /// [`erase`](Self::erase) removes them.
    ///
    /// Returns whether events were set aside or brought back, because their authors were shut out
    /// or let in.
    ///
    /// # Errors
    /// [`StoreError`]; then nothing has changed. It is [`StoreError::Other`] if a statement is not
    /// genuine, or if a secret comes without the statement to which it belongs.
    async fn change_group(&self, change: GroupChange) -> Result<bool, StoreError>;

    /// Returns the stored state of all private topics, including those that were left. Statements
    /// come in the order in which [`change_group`](Self::change_group) stored them, so parents come
    /// first. An event that was only given to [`EventLog`](super::EventLog) is not among them.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn groups(&self) -> Result<Vec<StoredGroup>, StoreError>;

    /// One of the [`groups`](Self::groups).
    ///
    /// # Errors
    /// [`StoreError`].
    async fn group(&self, topic: TopicId) -> Result<Option<StoredGroup>, StoreError>;

    /// Which secrets of a private topic are stored, in order. Needs no database key.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn secret_names(&self, topic: TopicId) -> Result<Vec<GroupSecretName>, StoreError>;

    /// The records of a private topic, without reading its log. Empty for an unknown topic.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn group_records(&self, topic: TopicId) -> Result<Records, StoreError>;

    /// The bytes of one record of the profile. Use cases call `record` with a [`RecordKey`](super::RecordKey).
    ///
    /// # Errors
    /// [`StoreError`].
    async fn record_bytes(&self, name: &str) -> Result<Option<Vec<u8>>, StoreError>;

    /// The records of the profile whose names begin with `prefix`.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn list_records(&self, prefix: &str) -> Result<Records, StoreError>;

    /// The lock that makes `update_record` atomic. One process writes a profile, so a lock in memory is enough.
    fn record_lock(&self) -> &Mutex<()>;

    /// Changes several records of the profile, in one transaction that survives a power cut.
    ///
    /// # Errors
    /// [`StoreError`]; then nothing has changed.
    async fn change_records(&self, changes: RecordChanges) -> Result<(), StoreError>;

    /// Deletes a topic in one transaction: its events with all that derives from them, its bookmarks and
    /// peers, and the log, secrets and records of a private one. Its
    /// [`private_names`](Self::private_names) stay. The topic must not be running.
    ///
    /// # Errors
    /// [`StoreError`]; then nothing has changed.
    async fn erase(&self, topic: TopicId) -> Result<(), StoreError>;
}
