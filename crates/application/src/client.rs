//! The one API by which commands and desktop use a profile: in this process, over the control
//! socket of the process that runs its node, or, without a node, on its database alone.
//!
//! Owns requests and their answers as plain data, so that all three ways answer the same. Must
//! never hand out a port, an engine handle or a closure.

mod alerts;
mod authors;
mod backup_lacks;
mod bookmarks;
mod browser_requests;
mod browsers;
mod community;
mod composed;
mod contacts;
mod delivery;
mod devices;
mod doctor;
mod entries;
mod events;
mod files;
mod first_lines;
mod forwarding;
mod front_end;
mod hosting;
mod keeping;
mod last_copies;
mod leaving;
mod links;
mod local;
mod members;
mod moves;
mod names;
mod new_keys;
mod operations;
mod owner_key_files;
mod owner_keys;
pub mod pairing;
mod pending_deletions;
mod people;
mod pins;
mod posts;
mod preferences;
mod presence;
mod quotes;
mod redaction;
mod remote;
mod request;
mod running;
mod safety_words;
mod scope;
mod stored;
mod sync;
mod table;
mod talks;
#[cfg(test)]
mod tests;
mod titles;
mod unread;

use std::sync::{Arc, Weak};

pub use crate::{
    engine::EntryWrite,
    use_cases::{
        files::{FileForm, Playback},
        preferences::INBOX_MARKS_MAX,
    },
};
use kukuri_domain::{AuthorId, EventId, PeerId, TopicName, TopicRef, UnixMs};
use serde::{Deserialize, Serialize};
use tokio::task::JoinSet;
use tracing::{Instrument as _, error_span};

#[cfg(doc)]
use crate::Code;
use crate::{
    Failure,
    engine::{Engine, Ports},
    ports::{Clock, EventStore, KeyStore, TopicBook},
    use_cases::{
        browsers::{BrowserServices, Browsers},
        files::{FileServices, Library},
    },
    views::{InviteView, PeerView, PostView, TicketView, TopicView},
};
use local::Local;

pub use alerts::Alerts;
pub use bookmarks::BookmarkQuery;
pub use devices::DeviceAdmission;
pub use entries::{Entries, EntryForm, EntryQuery, PAGE_ENTRIES_MAX, WRITES_MAX};

pub use events::{NodeEvents, TopicEvents};
pub use front_end::FrontEnd;
pub use owner_key_files::{OwnerAct, OwnerKeyFile};
pub use pending_deletions::PendingDeletions;
pub use redaction::redact_deleted;
pub use remote::{RemoteEvents, RemoteNode, parse_answer};
pub use request::Request;
pub use running::Services;
pub use scope::Scope;
pub use stored::PAGE_POSTS_MAX;
pub use table::{Method, Params, Pending};

use running::Running;
use stored::Stored;

/// What is known about a profile without its secrets.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Profile {
    /// Name of the profile.
    pub name: String,
    /// Its folder, for people.
    pub home: String,
    /// Version of the program that answers.
    pub version: String,
    /// The author of what is posted here.
    pub author: AuthorId,
    /// The endpoint.
    pub peer_id: PeerId,
    /// Where the secrets are.
    pub key_store: KeyStore,
}

/// Where a page of posts ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Before {
    /// Before this event.
    Event(EventId),
    /// Before this time, by the clocks of the authors.
    Time(UnixMs),
}

/// Which posts are wanted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ReadQuery {
    /// In which topic.
    pub topic: TopicRef,
    /// How many at most, up to [`PAGE_POSTS_MAX`].
    pub limit: u32,
    /// Only those before; all when `None`.
    #[serde(default)]
    pub before: Option<Before>,
    /// Only those of this author.
    #[serde(default)]
    pub author: Option<AuthorId>,
    /// Only the first posts of threads, and answers to posts that are not here.
    #[serde(default)]
    pub roots: bool,
}

impl ReadQuery {
    /// The newest posts of a topic.
    pub fn newest(topic: impl Into<TopicRef>, limit: u32) -> Self {
        Self {
            topic: topic.into(),
            limit,
            before: None,
            author: None,
            roots: false,
        }
    }
}

/// What is searched for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FindQuery {
    /// Words that must all occur.
    pub text: String,
    /// Where; in all joined topics when `None`.
    #[serde(default)]
    pub topic: Option<TopicRef>,
    /// How many at most, up to [`PAGE_POSTS_MAX`].
    pub limit: u32,
    /// Only posts before this time.
    #[serde(default)]
    pub before: Option<UnixMs>,
}

/// What of the inbox is wanted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct InboxQuery {
    /// How much at most, up to [`PAGE_POSTS_MAX`].
    pub limit: u32,
    /// Only what was written before this time.
    #[serde(default)]
    pub before: Option<UnixMs>,
}

/// Posts of a topic, newest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Posts {
    /// The topic.
    pub topic: TopicView,
    /// Its posts.
    pub posts: Vec<PostView>,
    /// With the newest page of everybody's posts: the late posts that lie before it, oldest first, up to the
    /// same limit. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<Vec<PostView>>", optional))]
    pub earlier: Vec<PostView>,
}

/// A user of one profile. Cheap to clone.
///
/// # Example
///
/// A whole node on fake ports, which the feature `testing` provides. `kukuri-wiring` starts a real one.
///
/// ```
/// use kukuri_application::{
///     client::ReadQuery,
///     testing::{network::Hub, pairing::FakeLink, profile::FakeProfile},
/// };
/// use kukuri_domain::TopicName;
///
/// # #[tokio::main(flavor = "current_thread")]
/// # async fn main() -> Result<(), kukuri_application::Failure> {
/// let profile = FakeProfile::default();
/// let network = Hub::new();
/// let node = profile.start(&network, &FakeLink::default()).await;
/// let lobby: TopicName = "lobby".parse().expect("a valid name");
///
/// node.client.join(&lobby).await?;
/// node.client.post(&lobby, "hello").await?;
///
/// let page = node.client.read(ReadQuery::newest(&lobby, 10)).await?;
/// assert_eq!(page.posts[0].event.content(), "hello");
/// node.stop().await;
/// # Ok(())
/// # }
/// ```
#[derive(Clone)]
pub struct Client {
    way: Way,
    scope: Scope,
}

#[derive(Clone)]
enum Way {
    /// The profile is open in this process.
    Local(Local),
    /// The node runs in another process.
    Remote(Arc<dyn RemoteNode>),
}

/// A [`Client`] that does not keep its node alive, for a server that the node itself holds.
#[derive(Clone, Default)]
pub struct WeakClient(Weak<Running>);

impl WeakClient {
    /// The client; `None` once the node is gone.
    pub fn upgrade(&self) -> Option<Client> {
        Some(Local::Running(self.0.upgrade()?).client())
    }
}

impl Client {
    /// The same client in another scope. A new one has [`Scope::Plain`].
    #[must_use]
    pub fn in_scope(&self, scope: Scope) -> Self {
        let way = self.way.clone();
        Self { way, scope }
    }

    /// What the name of a topic with a founder means to this client.
    pub fn scope(&self) -> Scope {
        self.scope
    }

    /// A weak handle to a node in this process. That of any other client never upgrades.
    pub fn downgrade(&self) -> WeakClient {
        match &self.way {
            Way::Local(Local::Running(node)) => WeakClient(Arc::downgrade(node)),
            _ => WeakClient::default(),
        }
    }

    /// Whether the node ran in another process that has ended. Every request fails from then on.
    pub fn is_lost(&self) -> bool {
        match &self.way {
            Way::Remote(remote) => remote.is_lost(),
            Way::Local(_) => false,
        }
    }

    /// Checks that a front end may write so many more bytes into the profile's folder. Only a node in this
    /// process can tell.
    ///
    /// # Errors
    /// [`Code::DiskFull`] if they would take from the disk's reserve.
    pub async fn check_disk(&self, bytes: u64) -> Result<(), Failure> {
        let node = match &self.way {
            Way::Local(local) => local.running(),
            Way::Remote(_) => None,
        };
        match node.and_then(|node| node.engine.reserve()) {
            Some(reserve) => reserve.check(bytes).await,
            None => Ok(()),
        }
    }

    /// The client of a node in this process. It spawns the tasks that sync a person's devices,
    /// keep their talks, collect receipts, move files and notify browsers into `tasks`.
    pub fn start(
        engine: Engine,
        ports: &Ports,
        profile: Profile,
        services: Services,
        tasks: &mut JoinSet<()>,
    ) -> Self {
        let running = Running::start(engine, ports, profile, services, tasks);
        let browsers = running.stored.browsers.clone();
        let client = Local::Running(Arc::new(running)).client();
        if let Some(browsers) = browsers {
            let client = client.clone();
            let run = browsers.run(move || {
                let client = client.clone();
                Box::pin(async move { Ok(client.alerts().await?.0) })
            });
            tasks.spawn(run.instrument(error_span!("browsers")));
        }
        client
    }

    /// A client of a profile whose node does not run: it reads, and notes what the next node is
    /// to do, as far as the database is open for writing.
    pub fn offline(
        store: Arc<dyn EventStore>,
        book: Arc<dyn TopicBook>,
        clock: Arc<dyn Clock>,
        profile: Profile,
        files: Option<FileServices>,
        browsers: Option<BrowserServices>,
    ) -> Self {
        let stored = Stored {
            browsers: browsers.map(|browsers| Arc::new(Browsers::new(browsers, clock.clone()))),
            library: files.map(|files| {
                Arc::new(Library::new(
                    store.clone(),
                    book.clone(),
                    clock.clone(),
                    files,
                    None,
                ))
            }),
            store,
            book,
            clock,
            profile,
            engine: None,
            safety_words: Default::default(),
            founded_names: Default::default(),
        };
        Local::Stored(Arc::new(stored)).client()
    }

    /// The client of a node in another process.
    pub fn remote(remote: impl RemoteNode) -> Self {
        Self {
            way: Way::Remote(Arc::new(remote)),
            scope: Scope::Plain,
        }
    }

    /// Joins a public topic by its name, or opens the private topic that has the name; see
    /// [`join_topic`](Self::join_topic).
    ///
    /// # Errors
    /// Those of [`join_topic`](Self::join_topic).
    pub async fn join(&self, topic: impl Into<TopicRef>) -> Result<TopicView, Failure> {
        self.join_topic(topic, false, None).await
    }

    /// Joins the public topic of this name, also if a private topic has or had the name.
    ///
    /// # Errors
    /// Those of [`join_topic`](Self::join_topic).
    pub async fn join_public(&self, topic: impl Into<TopicRef>) -> Result<TopicView, Failure> {
        self.join_topic(topic, true, None).await
    }

    /// [`create_as`](Self::create_as) under the default name.
    ///
    /// # Errors
    /// Those of [`create_as`](Self::create_as).
    pub async fn create_private(&self, name: TopicName) -> Result<TopicView, Failure> {
        self.create_as(name, None, None).await
    }

    /// [`accept_as`](Self::accept_as) under the default name.
    ///
    /// # Errors
    /// Those of [`accept_as`](Self::accept_as).
    pub async fn accept(&self, ticket: &str) -> Result<TopicView, Failure> {
        self.accept_as(ticket, None).await
    }

    /// [`invite_labelled`](Self::invite_labelled) without a label.
    ///
    /// # Errors
    /// Those of [`invite_labelled`](Self::invite_labelled).
    pub async fn invite(
        &self,
        topic: impl Into<TopicRef>,
        once: bool,
        expires_at: Option<UnixMs>,
    ) -> Result<TicketView, Failure> {
        self.invite_labelled(topic, once, expires_at, None).await
    }

    /// The open invites of a private topic.
    ///
    /// # Errors
    /// Those of [`list_invites`](Self::list_invites).
    pub async fn invites(&self, topic: impl Into<TopicRef>) -> Result<Vec<InviteView>, Failure> {
        self.list_invites(topic, false).await
    }

    /// Signs and stores a post and hands it to the members that are connected. When it returns
    /// `Ok`, the post is on the disk.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::NotJoined`], [`Code::TooLong`], [`Code::Empty`],
    /// [`Code::Refused`], [`Code::DiskFull`] and its kin; then the post is not stored.
    pub async fn post(&self, topic: impl Into<TopicRef>, text: &str) -> Result<PostView, Failure> {
        self.publish(topic, text, None, Vec::new()).await
    }

    /// Answers a post of the topic; otherwise as [`post`](Self::post).
    ///
    /// # Errors
    /// [`Code::NoEvent`], and those of [`post`](Self::post).
    pub async fn reply(
        &self,
        topic: impl Into<TopicRef>,
        to: EventId,
        text: &str,
    ) -> Result<PostView, Failure> {
        self.publish(topic, text, Some(to), Vec::new()).await
    }

    /// A topic for a caller that only reads: a joined one, or one that was left and is not erased.
    ///
    /// # Errors
    /// Those of [`read`](Self::read).
    pub async fn readable_topic(&self, topic: impl Into<TopicRef>) -> Result<TopicView, Failure> {
        Ok(self.read(ReadQuery::newest(topic, 0)).await?.topic)
    }

    /// What happens in the topic from now on.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::NotJoined`].
    pub async fn subscribe(&self, topic: impl Into<TopicRef>) -> Result<TopicEvents, Failure> {
        let topic = topic.into();
        match &self.way {
            Way::Local(local) => local.subscribe(&topic, self.scope).await,
            Way::Remote(remote) => remote
                .subscribe(Some(topic), self.scope)
                .await
                .map(TopicEvents::remote),
        }
    }

    /// What happens in all topics from now on.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::Closed`].
    pub async fn subscribe_all(&self) -> Result<NodeEvents, Failure> {
        match &self.way {
            Way::Local(local) => local.subscribe_all(self.scope),
            Way::Remote(remote) => remote
                .subscribe(None, self.scope)
                .await
                .map(NodeEvents::remote),
        }
    }

    /// Who is connected in a topic.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::NotJoined`].
    pub async fn peers(&self, topic: impl Into<TopicRef>) -> Result<Vec<PeerView>, Failure> {
        self.peers_of(Some(topic.into())).await
    }

    /// Who is connected in any topic.
    ///
    /// # Errors
    /// [`Code::NoNode`].
    pub async fn all_peers(&self) -> Result<Vec<PeerView>, Failure> {
        self.peers_of(None).await
    }

    /// Whether a node runs, here or in another process.
    pub fn has_node(&self) -> bool {
        !matches!(self.way, Way::Local(Local::Stored(_)))
    }

    /// Whether the node runs in another process and ends with the command that it was started
    /// for, which may be in a moment.
    pub fn is_brief(&self) -> bool {
        matches!(&self.way, Way::Remote(remote) if remote.is_brief())
    }

    /// What is known about the profile.
    pub fn profile(&self) -> &Profile {
        match &self.way {
            Way::Local(local) => &local.stored().profile,
            Way::Remote(remote) => remote.profile(),
        }
    }

    /// The author of what is posted here.
    pub fn author(&self) -> AuthorId {
        self.profile().author
    }

    /// This node's endpoint.
    pub fn peer_id(&self) -> PeerId {
        self.profile().peer_id
    }

    /// The wall time.
    pub fn now(&self) -> UnixMs {
        match &self.way {
            Way::Local(local) => local.stored().now(),
            Way::Remote(remote) => remote.now(),
        }
    }
}

/// Runs what founds or joins a topic in a task of its own. It needs more of the stack than is left below a
/// request over the control socket.
fn apart<T: Send + 'static>(
    work: impl Future<Output = Result<T, Failure>> + Send + 'static,
) -> impl Future<Output = Result<T, Failure>> + Send {
    let mut task = JoinSet::new();
    task.spawn(Box::pin(work).in_current_span());
    async move {
        match task.join_next().await {
            Some(Ok(done)) => done,
            _ => Err(Failure::closed()),
        }
    }
}
