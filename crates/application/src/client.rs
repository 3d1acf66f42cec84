//! [`Client`], the one API through which every front end uses a profile.
//!
//! A client works in one of three ways, and answers the same in each:
//!
//! - The node runs in this process ([`Client::start`]).
//! - The node runs in another process, and is reached over its control socket ([`Client::remote`]).
//! - No node runs, and the client works on the database alone ([`Client::offline`]).
//!
//! Its methods are generated from the table in `request`, and each calls a use case. They return plain data, and must
//! never hand out a port, an engine handle or a closure. A method that reaches a use case returns a boxed future
//! ([`Pending`]). Otherwise each crate that awaits it would compile that use case again.

mod browser_requests;
mod composed;
pub mod cursors;
mod events;
mod front_end;
pub mod pairing;
mod redaction;
mod remote;
mod request;
mod screening;
mod shortcuts;
mod table;
#[cfg(test)]
mod tests;

use std::sync::{Arc, Weak};

use futures_util::future::BoxFuture;
use kukuri_domain::{AuthorId, PeerId, UnixMs};
use tokio::task::JoinSet;
use tracing::{Instrument as _, error_span};

pub use self::{
    composed::{
        alerts::Alerts,
        all_posts::{AllCursors, AllPosts, FeedPosition, InAnyTopic},
        entry_changes::{EntryChanges, EntryPosition, EntryWatch, Watched},
        import::{Import, parse_time},
        mailbox,
        mirror::{Attempt, FolderArchive, Mirror, MirrorPlan, MirrorSite},
        owner_key_files::{OwnerAct, OwnerKeyFile},
        pending_deletions::PendingDeletions,
        post_feed::{Followed, PostFeed},
        receipts::{Receipts, Sent},
        reverting::Earlier,
        syncing,
        trust::{Trust, Trusted},
    },
    events::{NodeEvents, TopicEvents},
    front_end::FrontEnd,
    redaction::redact_deleted,
    remote::{RemoteEvents, RemoteNode, parse_answer},
    request::Request,
    table::{Method, Params, Pending},
};
#[cfg(doc)]
use crate::Code;
pub use crate::{
    engine::EntryWrite,
    use_cases::{
        account::preferences::INBOX_MARKS_MAX,
        context::{PAGE_POSTS_MAX, Profile, Services},
        devices::requests::DeviceAdmission,
        files::{FileForm, Playback},
        lookup::scope::Scope,
        messages::{
            posts::{
                arrivals::{Arrivals, ArrivedPost, Cursor},
                bookmarks::BookmarkQuery,
                read::{Before, Posts, ReadQuery},
                search::FindQuery,
            },
            unread::inbox::InboxQuery,
        },
        values::{Entries, EntryForm, EntryQuery, PAGE_ENTRIES_MAX, WRITES_MAX},
    },
};
use crate::{
    engine::{Engine, Ports},
    ports::{Clock, EventStore, TopicBook},
    use_cases::{
        context::{Local, Running, Stored},
        devices::browsers::{BrowserServices, Browsers},
        files::{FileServices, Library},
        maintenance::operations::Operations,
        topics::last_sync,
    },
};

/// Makes requests to one profile. Cheap to clone.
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

/// How a client reaches its profile.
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
    /// Returns a client for the same profile with another scope. A new client has [`Scope::Plain`].
    #[must_use]
    pub fn in_scope(&self, scope: Scope) -> Self {
        let way = self.way.clone();
        Self { way, scope }
    }

    /// Whose posts this client shows in a moderated public topic: everybody's, or only those of approved people.
    pub fn scope(&self) -> Scope {
        self.scope
    }

    /// Returns a weak handle to the node in this process. If the node runs elsewhere or not at all, upgrading the
    /// handle always gives `None`.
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

    /// Checks that a front end may write `bytes` more into the profile's folder. The check needs a node in this
    /// process, and otherwise always passes.
    ///
    /// # Errors
    /// [`Code::DiskFull`] if less free disk space than the configured minimum would be left.
    pub fn check_disk(&self, bytes: u64) -> Pending<'_, ()> {
        Box::pin(async move {
            let node = match &self.way {
                Way::Local(local) => local.running(),
                Way::Remote(_) => None,
            };
            match node.and_then(|node| node.engine.reserve()) {
                Some(reserve) => reserve.check(bytes).await,
                None => Ok(()),
            }
        })
    }

    /// Starts the services of a node in this process, and returns its client. Their background tasks, such as those
    /// that sync the user's devices and fetch files, are spawned into `tasks`.
    pub fn start(
        engine: Engine,
        ports: &Ports,
        profile: Profile,
        services: Services,
        tasks: &mut JoinSet<()>,
    ) -> Self {
        let running = Arc::new(Running::start(engine, ports, profile, services, tasks));
        let recording = last_sync::keep_recording(Arc::downgrade(&running));
        tasks.spawn(recording.instrument(error_span!("last_sync")));
        let browsers = running.stored.browsers.clone();
        let client = Local::Running(running).client();
        // The service for browsers sends push notifications, and so needs the client's alerts. A use case may not
        // depend on the client, so it gets a closure that subscribes to them.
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

    /// Returns a client for a profile whose node does not run.
    ///
    /// It reads from the database. If that is open for writing, it also records changes, such as a join, which the node
    /// carries out at its next start.
    pub fn offline(
        store: Arc<dyn EventStore>,
        book: Arc<dyn TopicBook>,
        clock: Arc<dyn Clock>,
        profile: Profile,
        files: Option<FileServices>,
        browsers: Option<BrowserServices>,
    ) -> Self {
        let stored = Stored {
            exports: files.as_ref().and_then(|files| files.exports.clone()),
            operations: Operations::new(None),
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
            mailboxes: None,
            safety_words: Default::default(),
            founded_names: Default::default(),
            joined: Default::default(),
            namings: Default::default(),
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

    /// Whether a node runs, here or in another process.
    pub fn has_node(&self) -> bool {
        !matches!(self.way, Way::Local(Local::Stored(_)))
    }

    /// Whether the node runs in another process only for the length of one command, and so may end at any moment.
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

    /// The user's public key.
    pub fn author(&self) -> AuthorId {
        self.profile().author
    }

    /// This node's endpoint id.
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

    /// Gives a node in this process up to two seconds to upload pending messages to its mailboxes, the Nostr relays
    /// that store them for offline members. Call it before stopping.
    pub fn flush_mailboxes(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            if let Way::Local(Local::Running(node)) = &self.way {
                node.flush_parcels(None, crate::use_cases::mailbox::QUIT_PATIENCE)
                    .await;
            }
        })
    }

    /// Lets a node in this process record when its topics were last in sync. Call it before stopping.
    pub fn record_syncs(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            if let Way::Local(Local::Running(node)) = &self.way {
                node.record_syncs(Default::default()).await;
            }
        })
    }

    /// Cancels the long operations in this process, such as a backup, and waits until they have ended.
    pub fn stop_operations(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            if let Way::Local(local) = &self.way {
                local.stored().operations.shutdown().await;
            }
        })
    }
}

impl Local {
    /// A client of this profile, for a use case that makes requests itself.
    pub(super) fn client(&self) -> Client {
        let way = Way::Local(self.clone());
        let scope = Scope::Plain;
        Client { way, scope }
    }
}
