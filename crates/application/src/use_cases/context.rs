//! The three types on which all use cases are methods, and the start of a node's background services.
//!
//! - [`Stored`] is a profile's database. Its methods work without a node, and must never wait for the network.
//! - [`Running`] is a node: the engine and the services, with a [`Stored`] inside.
//! - [`Local`] is either of them. A use case that works with and without a node is written once, on this type.
//!
//! `Client` holds a [`Local`], and calls the method that a request names. Each method is in the module of its subject.
//! A running node reads through its [`Stored`] too, so the answers are the same with and without a node.

mod founded_names;
pub(crate) mod safety_words;

use std::sync::Arc;

use kukuri_domain::{AuthorId, PeerId, TopicId, UnixMs};
use serde::{Deserialize, Serialize};
use tokio::task::JoinSet;
use tracing::{Instrument as _, error_span};

use self::{founded_names::FoundedNames, safety_words::SafetyWordsCache};
use crate::{
    Failure,
    catalogue::problems::{AttachmentProblem, OperationProblem},
    engine::{Engine, Ports, cache::Cached},
    ports::{
        Clock, EventStore, FileNetwork, JoinedTopic, KeyStore, Metering, PairingLink, PeerSource,
        SecretVault, TopicBook, TopicNetwork,
    },
    use_cases::{
        account::{preferences::Reader, profile::ProfileFiles},
        devices::{
            Devices,
            browsers::{BrowserServices, Browsers},
            recovery::Recovery,
        },
        files::{FileServerServices, FileServices, Files, Library},
        mailbox::{MailboxServices, Mailboxes},
        maintenance::{
            backup::{Archives, AutoBackups, Schedule},
            clock_changes::follow_clock,
            doctor::Doctor,
            export_disk::ExportDisk,
            operations::Operations,
        },
        messages::{
            erase_ended::Eraser,
            receipt_queries::Confirmations,
            timer::{announce_ends, expired_unconfirmed::UnconfirmedCounter},
        },
        talks::Talks,
    },
    views::ProcessView,
};

/// The most posts that one page of results may have.
pub const PAGE_POSTS_MAX: u32 = 1_000;

/// What is known about a profile, one installation's database and keys, without unlocking its secrets.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Profile {
    /// Name of the profile.
    pub name: String,
    /// The path of its folder, for display.
    pub home: String,
    /// Version of the program that answers.
    pub version: String,
    /// The user's public key.
    pub author: AuthorId,
    /// The id of this device on the network.
    pub peer_id: PeerId,
    /// Where the secret keys are stored, such as in the system's keyring.
    pub key_store: KeyStore,
}

/// A profile that is open in this process.
#[derive(Clone)]
pub(crate) enum Local {
    /// The node runs.
    Running(Arc<Running>),
    /// No node runs.
    Stored(Arc<Stored>),
}

/// The adapters that a node needs beyond the engine's ports. A request fails if it needs one that is `None`.
#[derive(Clone, Default)]
pub struct Services {
    /// Checks the profile, the machine and the network.
    pub doctor: Option<Doctor>,
    /// Returns the id of this process, and its use of memory and processor.
    pub process: Option<fn() -> (u32, ProcessView)>,
    /// The profile's folder, for backups and pairing.
    pub profile: Option<Arc<dyn ProfileFiles>>,
    /// Where backups go.
    pub archives: Option<Arc<dyn Archives>>,
    /// Automatic backups, with the key vault that was unlocked when the node started. Only the backup task gets that
    /// vault, and no request does.
    pub auto_backups: Option<(AutoBackups, Arc<dyn SecretVault>)>,
    /// How a new device reaches this one.
    pub pairing: Option<Arc<dyn PairingLink>>,
    /// Where files are kept.
    pub files: Option<FileServices>,
    /// How files reach other members.
    pub file_network: Option<Arc<dyn FileNetwork>>,
    /// Tells whether the network connection is metered, so that traffic costs money.
    pub metering: Option<Arc<dyn Metering>>,
    /// The connections to the Nostr relays at which messages wait for members who are offline.
    pub mailbox: Option<MailboxServices>,
    /// The servers at which the files of those messages wait.
    pub file_servers: Option<FileServerServices>,
    /// How browsers are served.
    pub browsers: Option<BrowserServices>,
    /// The machine's name, which is the device's name until the user chooses one.
    pub host_name: Option<String>,
}

/// A node in this process, with the services that run beside its engine.
pub(crate) struct Running {
    pub(crate) stored: Stored,
    pub(crate) engine: Engine,
    pub(crate) network: Arc<dyn TopicNetwork>,
    pub(crate) sources: Vec<Arc<dyn PeerSource>>,
    pub(crate) started_mono_ms: u64,
    /// Syncs the user's own devices with each other.
    pub(crate) devices: Devices,
    /// Opens and runs direct messages.
    pub(crate) talks: Talks,
    /// Shuts a lost or stolen device out of the user's private topics.
    pub(crate) recovery: Recovery,
    /// Asks members for the receipts that they do not send by themselves.
    pub(crate) confirmations: Confirmations,
    pub(crate) backups: Option<Schedule>,
    pub(crate) files: Option<Arc<Files>>,
    pub(crate) services: Services,
}

/// The database of a profile, with what is known about the profile.
pub(crate) struct Stored {
    pub(crate) store: Arc<dyn EventStore>,
    pub(crate) book: Arc<dyn TopicBook>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) profile: Profile,
    /// The files that are stored on this device.
    pub(crate) library: Option<Arc<Library>>,
    pub(crate) browsers: Option<Arc<Browsers>>,
    pub(crate) exports: Option<Arc<dyn ExportDisk>>,
    /// The long operations that are running, such as backups and exports.
    pub(crate) operations: Operations,
    /// The engine, if a node runs. It has the roles of moderated topics in memory, which saves reading them.
    pub(crate) engine: Option<Engine>,
    /// The mailboxes, if a node runs. They know which messages wait at the Nostr relays for members who are offline.
    pub(crate) mailboxes: Option<Mailboxes>,
    pub(crate) safety_words: SafetyWordsCache,
    pub(crate) founded_names: FoundedNames,
    /// A cache of the joined topics, in which each request that names a topic looks it up.
    pub(crate) joined: Cached<Vec<JoinedTopic>>,
    /// A cache of what the joined topics are called. The view of one topic compares its title with all of them.
    pub(crate) namings: Cached<Arc<[Naming]>>,
}

/// The name of a joined topic and the title that its admins have set, both normalised for comparison.
pub(crate) struct Naming {
    pub(crate) topic: TopicId,
    pub(crate) name: String,
    pub(crate) title: Option<String>,
}

impl Local {
    /// The node, for a request that needs one.
    pub(crate) fn node(&self) -> Result<&Running, Failure> {
        self.running().ok_or_else(Failure::no_node)
    }

    pub(crate) fn running(&self) -> Option<&Running> {
        match self {
            Self::Running(node) => Some(node),
            Self::Stored(_) => None,
        }
    }

    /// The database.
    pub(crate) fn stored(&self) -> &Stored {
        match self {
            Self::Running(node) => &node.stored,
            Self::Stored(stored) => stored,
        }
    }
}

impl Running {
    /// Builds the services, and spawns their background tasks into `tasks`.
    pub(crate) fn start(
        engine: Engine,
        ports: &Ports,
        profile: Profile,
        services: Services,
        tasks: &mut JoinSet<()>,
    ) -> Self {
        if let Some(files) = &services.files {
            engine.keep_reserve(files.reserve());
        }
        let devices = Devices::new(engine.clone(), ports.clone(), services.host_name.as_deref());
        let confirmations = Confirmations::new(engine.clone(), ports.clone());
        tasks.spawn(
            confirmations
                .clone()
                .run()
                .instrument(error_span!("confirmations")),
        );
        // This task tells the subscribers when a disappearing message expires.
        let ends = announce_ends(engine.clone(), ports.clone());
        tasks.spawn(ends.instrument(error_span!("timer")));
        let backups = services.auto_backups.clone().map(|(backups, vault)| {
            let schedule = Schedule::new(backups, vault, engine.clone(), ports.book.clone());
            tasks.spawn(schedule.clone().run().instrument(error_span!("backups")));
            schedule
        });
        let library = services.files.clone().map(|files| {
            Library::new(
                ports.store.clone(),
                ports.book.clone(),
                ports.clock.clone(),
                files,
                backups.as_ref().map(|schedule| schedule.files.clone()),
            )
        });
        let library = library.map(Arc::new);
        let files = library
            .clone()
            .zip(services.file_network.clone())
            .map(|(library, network)| {
                let files = Arc::new(Files::new(
                    library,
                    engine.clone(),
                    ports.clone(),
                    network,
                    services.metering.clone(),
                    services.file_servers.clone(),
                ));
                tasks.spawn(files.clone().run().instrument(error_span!("files")));
                files
            });
        let browsers = services.browsers.clone();
        let browsers = browsers.map(|it| Arc::new(Browsers::new(it, ports.clock.clone())));
        // The next three tasks sync the user's devices, and follow the private topics that were replaced after a theft.
        let recovery = Recovery::new(
            engine.clone(),
            ports.clone(),
            devices.clone(),
            files.clone(),
            browsers.clone(),
        );
        let device_sync = recovery.clone().run_device_sync();
        tasks.spawn(device_sync.instrument(error_span!("devices")));
        tasks.spawn(
            recovery
                .clone()
                .follow_moves()
                .instrument(error_span!("moves")),
        );
        tasks.spawn(
            recovery
                .clone()
                .follow_notices()
                .instrument(error_span!("moves")),
        );
        // The code calls a direct message a *talk*.
        let talks = Talks::new(
            engine.clone(),
            ports.clone(),
            recovery.clone(),
            library.clone(),
        );
        tasks.spawn(talks.clone().run().instrument(error_span!("talks")));
        tasks.spawn(talks.clone().follow_sent().instrument(error_span!("talks")));
        let first_messages = talks.clone().follow_first_messages();
        tasks.spawn(first_messages.instrument(error_span!("talks")));
        tasks.spawn(
            engine
                .clone()
                .follow_unsent()
                .instrument(error_span!("unsent")),
        );
        let mailboxes = services.mailbox.clone().map(|services| {
            let (mailboxes, running) = Mailboxes::start(
                engine.clone(),
                ports.clone(),
                recovery.clone(),
                talks.clone(),
                files.clone(),
                services,
            );
            tasks.spawn(running.instrument(error_span!("mailbox")));
            mailboxes
        });
        // The eraser removes expired and deleted messages from the disk.
        let eraser = Eraser {
            unconfirmed: UnconfirmedCounter {
                engine: engine.clone(),
                ports: ports.clone(),
                mailboxes: mailboxes.clone(),
            },
            engine: engine.clone(),
            ports: ports.clone(),
            recovery: recovery.clone(),
            talks: talks.clone(),
            files: files.clone(),
        };
        let clock = follow_clock(engine.clone(), ports.clone(), devices.preferences.clone());
        tasks.spawn(clock.instrument(error_span!("clock")));
        tasks.spawn(eraser.run().instrument(error_span!("erasing")));
        Self {
            files,
            backups,
            stored: Stored {
                exports: services.files.as_ref().and_then(|it| it.exports.clone()),
                operations: Operations::new(Some(engine.clone())),
                library,
                browsers,
                store: ports.store.clone(),
                book: ports.book.clone(),
                clock: ports.clock.clone(),
                profile,
                engine: Some(engine.clone()),
                mailboxes,
                safety_words: Default::default(),
                founded_names: Default::default(),
                joined: Default::default(),
                namings: Default::default(),
            },
            engine,
            network: ports.network.clone(),
            sources: ports.sources.clone(),
            started_mono_ms: ports.clock.now().mono_ms,
            devices,
            talks,
            recovery,
            confirmations,
            services,
        }
    }

    pub(crate) fn files(&self) -> Result<&Files, Failure> {
        self.files
            .as_deref()
            .ok_or_else(|| AttachmentProblem::NoFilesHere.into())
    }
}

impl Stored {
    pub(crate) fn now(&self) -> UnixMs {
        self.clock.now().unix
    }

    pub(crate) async fn preferences(&self) -> Result<Reader<'_>, Failure> {
        let author = self.profile.author;
        Reader::open(self.store.as_ref(), self.book.as_ref(), author, self.now()).await
    }

    pub(crate) fn library(&self) -> Result<&Library, Failure> {
        self.library
            .as_deref()
            .ok_or_else(|| AttachmentProblem::NoFilesHere.into())
    }

    pub(crate) fn browsers(&self) -> Result<&Browsers, Failure> {
        let browsers = self.browsers.as_deref();
        Ok(browsers.ok_or(OperationProblem::ThrowAwayProfile)?)
    }
}

/// Runs `work` in a task of its own, which is aborted if the returned future is dropped. Founding or joining a topic
/// takes much of a stack, and the caller may have used much of its own already.
pub(crate) fn apart<T: Send + 'static>(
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
