//! The findings of `kukuri doctor`: what each of its checks saw, good or bad, as data.
//!
//! `words` has their texts. For a problem, a check also names a cause from `causes`, which has the remedy.

mod words;

use std::net::IpAddr;

use kukuri_domain::TopicName;
use kukuri_protocol::{mailbox::Pause as MailboxPause, membership::Standing};
use serde::{Deserialize, Serialize};

use crate::{
    catalogue::{Words, causes::Cause},
    ports::{Reason, RelayError},
};

pub use words::{explain_pause, remedy_for_copy};

/// What a check found, or why it was skipped. Sizes and times are texts such as "1.2 MB" and "58 min", which are the
/// same in every language.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Finding {
    /// A node runs.
    NodeRuns {
        /// Its version.
        version: String,
    },
    /// No node runs for this profile.
    NoNode,
    /// No node runs, and the last one did not shut down cleanly.
    NodeKilled,
    /// A node is coming up.
    NodeStarts,
    /// A node has the control socket, and does not answer on it.
    NodeSilent,
    /// The profile runs a second time, from a copy of its folder.
    NodeCopied {
        /// Where.
        address: String,
    },
    /// No node answers, and another process has the profile.
    ProfileHeld {
        /// Who, as far as it is known.
        holder: String,
    },

    /// Automatic backups are on, and nothing is wrong.
    BackupsOn {
        /// Where they go.
        folder: String,
    },
    /// The last automatic backup failed.
    BackupFailed {
        /// Why.
        why: Words,
        /// The number of days without a backup, if that is a week or more.
        #[cfg_attr(feature = "typescript", ts(type = "number | null"))]
        days: Option<u64>,
    },
    /// The keys of private topics are on this device only.
    BackupMissing {
        /// Of how many topics.
        topics: usize,
    },
    /// No automatic backup was tried for a week or more.
    BackupOverdue {
        /// For how many days.
        #[cfg_attr(feature = "typescript", ts(type = "number"))]
        days: u64,
    },

    /// The running node has its UDP port.
    Listens {
        /// Which.
        port: u16,
    },
    /// A node can have the configured ports.
    PortFree,
    /// Nothing is configured: a node takes any free port.
    AnyPort,
    /// Another program has a configured port.
    PortTaken {
        /// Which.
        port: u16,
    },
    /// No interface of this machine has the configured address.
    NoSuchAddress {
        /// Which.
        address: IpAddr,
    },
    /// The node listens where others do not reach it.
    BoundElsewhere {
        /// The only address on which it listens.
        address: IpAddr,
        /// The one by which this machine reaches others.
        usual: IpAddr,
    },

    /// The profile has no database yet.
    NoDatabase,
    /// The database is without damage.
    DatabaseSound {
        /// Its size.
        size: String,
        /// The topic that takes the most space, if topics have a quota.
        largest: Option<TopicRoom>,
    },
    /// The database opens, but checking all of it for damage took too long.
    DatabaseOpens {
        /// Its size.
        size: String,
        /// How long the check ran, in seconds.
        secs: u64,
    },
    /// The profile is on a network file system whose locks other machines do not see.
    LocalLocks {
        /// The type of the file system, and the mount option that keeps its locks local.
        file_system: String,
    },
    /// The profile is on a network file system, where SQLite's write-ahead log does not work.
    NetworkShare {
        /// The type of the file system.
        file_system: String,
    },
    /// Root uses another user's profile.
    RootInProfile,
    /// Other users of this machine can read a file that holds a passphrase or a shared secret.
    SecretFileReadable {
        /// Its path.
        file: String,
    },

    /// There is enough disk space for files.
    FilesFit {
        /// The space that they take.
        size: String,
        /// The quota for files, if there is one.
        most: Option<String>,
    },
    /// The user's own files, those marked as kept, and those of private topics have filled the quota, or nearly so.
    FilesAtCeiling {
        /// The space that all files take.
        size: String,
        /// The quota for files.
        most: String,
        /// The space that the user's own files take.
        #[serde(default)]
        own: String,
        /// The space that the kept files take.
        #[serde(default)]
        kept: String,
        /// The space that the other files of private topics take.
        #[serde(default)]
        private: String,
    },
    /// Files that may be on no other device will soon be evicted.
    LastCopiesAtRisk {
        /// The space that all files take.
        size: String,
        /// The quota for files.
        most: String,
        /// The size of the files whose author has no device left in the topic.
        last: String,
    },
    /// Automatic downloads wait, because the files would exceed the room that is left free on the disk.
    DownloadsPaused {
        /// The space that all files take.
        size: String,
    },
    /// The disk has too little room to fetch files.
    FilesDiskLow {
        /// The space that all files take.
        size: String,
        /// The free room.
        free: String,
        /// The free space that must remain. Below it, no file is fetched.
        least: String,
    },

    /// The system's keyring works.
    KeyringWorks {
        /// How long its self-test took.
        took_ms: u64,
    },
    /// The encrypted file that holds the keys can be read.
    SealedFile,
    /// The encrypted file for the keys does not exist yet.
    NoSealedFile,

    /// No member has reported the time of their clock.
    ClockNotCompared,
    /// No member has reported the time of their clock, and the system follows no time server.
    ClockAlone,
    /// The system follows a time server.
    ClockSynchronised,
    /// The clock agrees with those of the members.
    ClockAgrees {
        /// How many members have reported their time.
        members: u32,
    },
    /// Clocks of members differ, and are probably wrong.
    ClocksOfOthers {
        /// By how much.
        time: String,
        /// How many.
        members: u32,
        /// How many members have reported their time.
        of: u32,
    },
    /// Some of the user's posts are dated in the future, and no member has them.
    DatedAhead {
        /// How many, in all topics.
        posts: u64,
    },
    /// The clock is ahead of those of members.
    ClockAhead {
        /// By how much.
        time: String,
        /// How many members it is ahead of.
        members: u32,
        /// How many members have reported their time.
        of: u32,
        /// Whether this machine's clock is probably the wrong one.
        is_wrong: bool,
    },
    /// The clock is behind those of members.
    ClockBehind {
        /// By how much.
        time: String,
        /// How many members it is behind.
        members: u32,
        /// How many members have reported their time.
        of: u32,
        /// Whether this machine's clock is probably the wrong one.
        is_wrong: bool,
    },

    /// The subject of the check is switched off in the configuration.
    SwitchedOff,
    /// The running node knows nodes of the DHT.
    DhtKnown {
        /// How many.
        nodes: usize,
    },
    /// The DHT answers.
    DhtAnswers {
        /// How many of its nodes the check has learnt of.
        nodes: usize,
    },
    /// The bootstrap nodes of the DHT answer, but none of the nodes that they name does.
    OnlyBootstrapAnswers,
    /// No bootstrap node of the DHT answers.
    DhtSilent {
        /// How many were asked.
        asked: usize,
        /// How long the check waited, in seconds.
        secs: u64,
        /// What the last attempt failed with.
        why: Option<String>,
    },

    /// This machine sends and hears multicast.
    MulticastWorks,
    /// This machine can send no multicast.
    NoMulticast {
        /// Why.
        why: Reason,
    },

    /// UDP packets to the internet are answered.
    UdpWorks,
    /// UDP packets to the configured nodes of the DHT are answered.
    UdpWorksToConfigured,
    /// The configured nodes of the DHT do not answer, and nobody else is asked.
    ConfiguredSilent,
    /// The check contacted no host on the internet.
    InternetNotAsked,
    /// UDP packets are answered, although no node of the DHT answers.
    UdpWorksWithoutDht,
    /// The internet answers, and this machine has no IPv4 address.
    OnlyIpv6,
    /// The internet answers by TCP, and not by UDP.
    UdpBlocked,
    /// The name server gives an address for a name that does not exist.
    FalseNames,
    /// The internet answers neither by UDP nor by TCP.
    NoInternet {
        /// What the last attempt failed with.
        why: String,
    },

    /// The node is connected to a relay.
    RelayConnected,
    /// A relay has lately limited how fast the node sends.
    RelayLimits,
    /// A relay answers.
    RelayAnswers,
    /// A relay answers, and refuses the handshake.
    RelayRefuses {
        /// The reason that it gives.
        why: String,
    },
    /// No relay answers.
    NoRelay {
        /// What the last attempt failed with, where that is known.
        why: Option<String>,
    },
    /// The environment names a proxy. Name look-ups and direct connections to members always bypass it.
    ProxyBypassed {
        /// The variable. Its value may hold a password.
        variable: String,
        /// Whether a node can use such a proxy.
        is_usable: bool,
        /// Whether the DHT bypasses it.
        by_dht: bool,
        /// Whether relays and Pkarr relays do.
        by_relays: bool,
        /// Whether the relays of mailboxes do.
        by_mailboxes: bool,
    },

    /// Members are connected.
    MembersHere {
        /// In how many topics.
        topics: usize,
        /// Of how many that are joined.
        of: usize,
    },
    /// No member was found yet, and the search is not finished.
    StillLooking,
    /// Something keeps a topic from working.
    TopicTrouble {
        /// The cause, in one of the topics.
        cause: Cause,
        /// Which topic.
        topic: TopicName,
    },

    /// This device belongs to each private topic that the profile has joined.
    InPrivateTopics {
        /// How many there are.
        topics: usize,
    },
    /// This device is not a member of one of the joined private topics.
    NotInTopic {
        /// Which.
        topic: TopicName,
        /// Its state there, such as waiting or removed.
        standing: Standing,
    },
    /// One of the user's devices was removed, and the checklist for shutting it out has open steps.
    ChecklistOpen,
    /// Another member has removed one of their devices from one private topic, but it still has access to another.
    DeviceStillIn,
    /// This device is in a private topic, but no member has given it the secret yet.
    NoTopicSecret {
        /// Which.
        topic: TopicName,
    },

    /// Browsers are served.
    WebServed {
        /// Where.
        url: String,
    },
    /// Browsers are served on the loopback only.
    WebOnLoopback {
        /// The socket.
        address: String,
    },
    /// The certificate for browsers has expired.
    CertificateEnded {
        /// On which day.
        date: String,
    },
    /// The public address for browsers does not lead to this node.
    PublicUrlWrong {
        /// The address.
        url: String,
        /// What went wrong with a request to it, in English.
        cause: String,
    },
    /// A proxy at the public address asks for a password.
    PublicUrlLocked {
        /// The address.
        url: String,
    },
    /// Browsers have notifications switched on, and none has failed.
    PushOn {
        /// How many.
        count: usize,
    },
    /// No contact address is configured for push services.
    NoPushContact,
    /// The last notification of a browser failed.
    PushFailed {
        /// Its name.
        browser: String,
        /// Why, in English.
        text: String,
    },
    /// A Nostr relay of a mailbox, where messages wait for offline members, has answered and has not failed since.
    MailboxServerWorks {
        /// Its host. Its path may be a secret.
        host: String,
        /// How long ago it last answered.
        secs: u64,
    },
    /// A relay of a mailbox has neither answered nor failed yet.
    MailboxServerUntried {
        /// Its host.
        host: String,
    },
    /// A relay of a mailbox has failed, and not recovered.
    MailboxServerFailed {
        /// Its host.
        host: String,
        /// How long ago.
        secs: u64,
        /// What went wrong.
        error: RelayError,
    },
    /// A member proposes relays, and the user has not answered.
    MailboxProposed {
        /// In which topic.
        topic: TopicName,
    },
    /// The user's posts are not being uploaded to a mailbox.
    MailboxPaused {
        /// The topic of that mailbox.
        topic: TopicName,
        /// Why.
        pause: MailboxPause,
    },
    /// Some members use no relay of a mailbox.
    MailboxUnused {
        /// The topic of that mailbox.
        topic: TopicName,
        /// Their names, or the first digits of their keys.
        people: Vec<String>,
    },
    /// Encrypted messages wait to be uploaded to the relays of mailboxes.
    MailboxParcelsWait {
        /// How many.
        count: usize,
    },
    /// The host serves the web app for phones, and a relay answers.
    AppServed {
        /// The host.
        url: String,
        /// How many files were compared with the list that the host publishes.
        files: usize,
    },
    /// The host has the app of an earlier version, which still works.
    AppBehind {
        /// The host.
        url: String,
    },
    /// A new phone could not reach this node through the web app's host and a relay.
    AppUnusable {
        /// Why.
        why: Words,
    },

    /// The check was given up.
    Unfinished {
        /// After how long.
        secs: u64,
    },
    /// The check ran into an error, which a command would meet too.
    Failed {
        /// The code of the error, from which its text in other languages is chosen.
        code: String,
        /// Its exact words, in English.
        text: String,
    },
}

/// The disk space that a topic takes, and its quota.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TopicRoom {
    /// Which topic.
    pub topic: TopicName,
    /// What it takes.
    pub stored: String,
    /// What it may take.
    pub most: String,
}
