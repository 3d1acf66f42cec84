//! The ports: what the application asks of network, database, files, vault, signing key and clock.
//!
//! Owns one trait per consistency unit; one method is one transaction. The error variants are
//! what a caller can act on, everything else is `Other` with its cause; no adapter's type shows.
//! Must never name iroh, SQL or a keyring. Every port has a contract suite in
//! `testing::contract`, run against the in-memory fake and against the real adapter.

mod backup;
mod book;
pub mod circles;
mod file_network;
mod file_servers;
mod file_store;
mod group_questions;
mod groups;
pub mod meters;
mod network;
mod nostr_relays;
mod pairing;
mod pictures;
mod probe;
pub mod reason;
mod records;
mod salvage;
mod source;
mod status;
mod store;
pub mod sync_set;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
mod tunnel;
mod vault;

use std::error::Error as StdError;

use kukuri_domain::Now;

pub use backup::{BackupContents, BackupGroup, BackupKey, KeyParams};
pub use book::{JoinedTopic, KnownPeer, PeerContact, RememberedNames, TopicBook, changes_revision};
pub use file_network::{AcceptedFileStream, FileNetwork, FileStream, FrameSender, Metering, Route};
pub use file_servers::FileServers;
pub use file_store::{
    Cleaning, Examined, FileError, FileSource, FileStore, StagedFile, StoredFiles, UserFile,
};
pub use group_questions::{
    GroupAnswer, GroupAsked, GroupError, GroupLog, GroupQuestion, GroupReply, IncomingQuestion,
};
pub use groups::{
    BookChange, GroupChange, GroupSecret, GroupSecretName, StoredGroup, founded_name,
};
pub use network::{
    DialReport, IncomingSync, NetworkChanges, NetworkError, NetworkStatus, OtherCopy, PeerEvent,
    PeerPath, SyncAnswer, SyncRequest, TopicLink, TopicNetwork,
};
pub use nostr_relays::{
    FETCHED_PARCELS_MAX, FromRelay, NostrRelays, ParcelFilter, RelayConnection, RelayError,
    RequestId, ToRelay,
};
pub use pairing::{PairingGuest, PairingLink, PairingListener, PairingProvider};
pub use pictures::{Crop, NoPicture, Picture, Pictures, PreviewSize, Treatment};
pub use probe::{RelayKind, UdpTarget};
pub use reason::Reason;
pub use records::{RecordChanges, RecordKey, Records, apply_records};
pub use salvage::{Salvage, SalvagedEvents};
#[cfg(any(test, feature = "testing"))]
pub use source::MockPeerSource;
pub use source::{
    Announced, Announcement, CallStream, Candidate, CandidateStream, Finder, PeerSource, Priority,
    Query, SourceError,
};
pub use status::{DhtView, DiscoveryView, MdnsView, RelayView, TrafficView};
pub use store::{ARRIVALS_PER_MS, COPY_AFTER_MS, StoredArrivals, next_arrival};
pub use store::{
    AuthorBehind, BookmarkRecord, COMPLETE_SHOWN_MAX, Commit, DATED_AHEAD_COUNTED_MAX,
    DELETED_SHOWN_MS, EDITS_DELETED_MAX, Edited, EntryPage, EntryStore, EventLog, EventStore,
    ExpiringPost, InboxItem, InboxReason, LISTED_POSTS_MAX, LISTED_POSTS_MIN, LastReply, Limits,
    Origin, OwnEvents, Page, PostState, PreferenceStore, REACTIONS_COUNTED_MAX, REACTORS_NAMED_MAX,
    RECEIVED_SEARCHED_MAX, REPLIES_COUNTED_MAX, ReactionCount, Reading, Readings, Receipt,
    ReconcileError, ReplySummary, SearchHit, StoreError, StoreTrouble, StoredBookmark, StoredEntry,
    StoredEvent, StoredPost, StoredProfile, StoredQuote, Timeline, TopicSummary, Writer,
    horizon_max, kept_bytes, spared_authors,
};
pub use store::{
    ERASED_AFTER_MS, Erased, Erasing, QUEUED_MS_LEAST, erasable_until, is_long_expired,
};
pub use store::{
    FileChange, FileIndex, FileKey, FileRecord, FileStatus, FileUse, FileUseQuery, ForgottenFile,
    HOLDERS_MAX, UsedBy,
};
pub use store::{LOCAL_TOPIC, draft_keys};
pub use tunnel::{ByteStream, Tunnel, TunnelAddress, TunnelConnection, TunnelListener};
#[cfg(any(test, feature = "testing"))]
pub use vault::MockSecretVault;
pub use vault::{
    Identity, IdentityError, KeyStore, SecretBytes, SecretName, SecretVault, VaultError,
};

/// The cause of an error that no caller can act on.
pub type Source = Box<dyn StdError + Send + Sync>;

/// The source of the current time. Real nodes read the machine's clocks, and tests set the time
/// themselves.
pub trait Clock: Send + Sync {
    /// Wall and monotonic time.
    fn now(&self) -> Now;

    /// Whether the system says that the wall time follows a time server; `None` if it does not say.
    fn is_synchronised(&self) -> Option<bool> {
        None
    }
}
