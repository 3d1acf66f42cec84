//! The sources through which discovery finds members.

use std::sync::{
    Arc,
    atomic::{AtomicBool, Ordering},
};

use async_trait::async_trait;
use futures_util::stream::{self, BoxStream};
use kukuri_domain::{PeerAddress, PeerId, TopicKeys, UnixMs, peer::SourceKind, roster::Call};
use thiserror::Error;
use tokio::sync::mpsc;

use super::Source;
use crate::{DiscoveryView, Reason};

/// Whether the user is viewing a topic. Clones share the value, so a request that waits in a
/// source's queue moves up when the user opens its topic.
#[derive(Debug, Clone)]
pub struct Priority(Arc<AtomicBool>);

impl Priority {
    /// The priority of a topic that the user is viewing.
    pub fn foreground() -> Self {
        Self(Arc::new(true.into()))
    }

    /// The priority of a topic that the user is not viewing.
    pub fn background() -> Self {
        Self(Arc::new(false.into()))
    }

    /// Returns whether the user is viewing the topic now.
    pub fn is_foreground(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }

    /// Changes the priority of all clones.
    pub fn set_foreground(&self, is_foreground: bool) {
        self.0.store(is_foreground, Ordering::Relaxed);
    }
}

/// One question to a source.
#[derive(Debug, Clone)]
pub struct Query {
    /// The topic whose members are wanted.
    pub topic: Arc<TopicKeys>,
    /// The current time, for the slots and tags that depend on it.
    pub now: UnixMs,
    /// How long one attempt may take, in milliseconds; a source that watches ignores it.
    pub timeout_ms: u64,
    /// The priority of the topic.
    pub priority: Priority,
}

/// Somebody who may be a member.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Candidate {
    /// The peer's id.
    pub peer: PeerId,
    /// The addresses that the source knows. The network may know more.
    pub addresses: Vec<PeerAddress>,
    /// Members that the candidate listed as its neighbours (tracker records).
    pub listed: Vec<PeerId>,
    /// The minute of the tracker record, where there is one.
    pub minute: Option<u64>,
    /// Whether the source knows that the candidate is in this topic (a matching tag, a verified
    /// record). Otherwise the network checks that with the meeting protocol before it dials.
    pub is_member: bool,
}

impl Candidate {
    /// A candidate that does not come from a tracker record.
    pub fn new(peer: PeerId, addresses: Vec<PeerAddress>, is_member: bool) -> Self {
        Self {
            peer,
            addresses,
            listed: Vec::new(),
            minute: None,
            is_member,
        }
    }
}

/// Candidates as they are found. Dropping it cancels the search. The stream of a source that
/// watches (mDNS) never ends by itself.
pub type CandidateStream = BoxStream<'static, Result<Candidate, SourceError>>;

/// Calls as they are found. No signature was checked. Dropping it cancels the search.
pub type CallStream = BoxStream<'static, Result<Call, SourceError>>;

/// A channel for the members that a source finds by the way. If it is full, the member is dropped
/// and found again later.
pub type Finder = mpsc::Sender<(SourceKind, Candidate)>;

/// What a source is to publish about this node.
#[derive(Debug, Clone)]
pub struct Announcement {
    /// The topic.
    pub topic: Arc<TopicKeys>,
    /// Neighbours to list, at most [`kukuri_domain::limits::RECORD_PEERS_MAX`].
    pub neighbours: Vec<PeerId>,
    /// The slot, in whole minutes since the Unix epoch; readers look at the last minute and
    /// this one.
    pub minute: u64,
    /// The current time, for records that carry it.
    pub now: UnixMs,
    /// How long one attempt may take, in milliseconds.
    pub timeout_ms: u64,
    /// The priority of the topic.
    pub priority: Priority,
    /// A source that reads before it writes sends the members that it finds to this channel.
    pub finder: Finder,
}

/// The result of an announcement.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Announced {
    /// Others can find it: the source has read this member's record back.
    Published,
    /// kukuri's nodes find the record in the topic's directory. The minute's slot, which other
    /// tracker programs read, shows somebody else's record.
    InDirectory,
    /// It was read back from the slot of the minute, and not from the directory.
    InMinuteSlot,
    /// The source publishes nothing, or does so by itself.
    NotNeeded,
    /// The rate limit put it off; ask again after this many milliseconds.
    RateLimited {
        /// Milliseconds until there is room.
        retry_after_ms: u64,
    },
}

/// Why a source found or published nothing.
#[derive(Debug, Error)]
pub enum SourceError {
    /// No answer in the time given.
    #[error("no answer in {0} ms")]
    Timeout(u64),
    /// The source cannot be reached at the moment (no route, no name resolution, no node).
    #[error("not reachable: {0}")]
    Unreachable(Reason),
    /// Switched off by configuration, or not possible here.
    #[error("not available: {0}")]
    Unavailable(Reason),
    /// It failed, and it is known why.
    #[error("failed: {0}")]
    Failed(Reason),
    /// Anything else.
    #[error("failed")]
    Other(#[source] Source),
}

/// One path by which members of a topic are found.
#[cfg_attr(any(test, feature = "testing"), mockall::automock)]
#[async_trait]
pub trait PeerSource: Send + Sync {
    /// Returns the kind of this source.
    fn kind(&self) -> SourceKind;

    /// Whether the stream of [`PeerSource::find`] goes on for ever (mDNS). Most end by themselves.
    fn watches(&self) -> bool {
        false
    }

    /// Whether requests may wait for their turn in this source. It then applies `timeout_ms` itself,
    /// from the start of each attempt.
    fn queues(&self) -> bool {
        false
    }

    /// Fills in this source's node-wide status. Most sources have none.
    async fn describe(&self, _view: &mut DiscoveryView) {}

    /// Returns the number of kukuri nodes that this source sees outside the topic. Most sources
    /// cannot know.
    fn strangers(&self, _topic: &TopicKeys) -> usize {
        0
    }

    /// Looks for members once (or watches for them) and yields them as they are found. An item
    /// that is an error ends the attempt.
    fn find(&self, query: Query) -> CandidateStream;

    /// Makes this node findable for others in the topic. Most sources have nothing to do for that.
    ///
    /// # Errors
    /// [`SourceError`].
    async fn announce(&self, _announcement: Announcement) -> Result<Announced, SourceError> {
        Ok(Announced::NotNeeded)
    }

    /// Advertises this node under keys that belong to no joined topic, until the future is dropped.
    /// Only a source that watches does so; the others need [`PeerSource::announce`], and return at
    /// once.
    async fn advertise(&self, _keys: Arc<TopicKeys>) {}

    /// The calls of other nodes. The keys of the query are [`TopicKeys::of_calls`]. The network finds a
    /// caller's addresses by itself.
    ///
    /// A source that watches yields the calls that are there, then each one that appears, and never
    /// ends. Any other reads once and ends; an error is its last item. Most sources carry no calls,
    /// and end at once.
    fn calls(&self, _query: Query) -> CallStream {
        Box::pin(stream::empty())
    }

    /// Writes this node's call where [`PeerSource::calls`] reads it. It lasts for at least an hour,
    /// unless nine others call. A source that watches, or carries no calls, does nothing.
    ///
    /// # Errors
    /// [`SourceError`], unless the call was read back.
    async fn write_call(&self, _query: Query, _call: Call) -> Result<(), SourceError> {
        Ok(())
    }

    /// Shows this node's call until the future is dropped. Only a source that watches does so; the
    /// others need [`PeerSource::write_call`], and return at once.
    async fn offer_call(&self, _keys: Arc<TopicKeys>, _call: Call) {}
}
