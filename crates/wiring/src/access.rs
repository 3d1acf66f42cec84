//! How a command comes to a client: through the node that runs, or by itself.
//!
//! Owns the order: a running node is used; otherwise the database is opened for reading, or the
//! profile's lock is taken and a node started. Must never take the lock of a profile for reading
//! alone, and never give up before a process that holds it briefly had time to end.

use std::{ops::Deref, sync::Arc, time::Duration};

use kukuri_application::{
    backup::{ArchiveReader, unpack_for_reading},
    catalogue::problems::FileProblem,
    operations::Progress,
    ports::{Clock, EventStore as _, KeyStore},
};
use kukuri_domain::PeerId;
use kukuri_infra_db::Database;
use kukuri_node::{
    Client, Failure, LockError, ProfileLock,
    client::{Profile, Scope},
    control::{self, AttachError, Greeted, Tenure},
    home::is_absent,
    identity_file::{IdentityFile, PublicKeys},
    platform::SystemClock,
};
use tokio::time::{Instant, sleep};

use crate::{
    browsers,
    place::Place,
    profile::Scratch,
    start::{self, Running},
};

/// How long a command waits for another one that holds the profile only briefly.
const LOCK_PATIENCE: Duration = Duration::from_secs(5);

/// How long a command that lasts waits for one that does not.
const BRIEF_PATIENCE: Duration = Duration::from_secs(60);

/// How long a command waits for a node that is starting: it may bring a large database up to date,
/// and a keyring may be asking its user.
const START_PATIENCE: Duration = Duration::from_secs(180);

/// When that is said.
const REMARK_AFTER: Duration = Duration::from_secs(1);

/// How often it is looked whether the profile came free or a node came up.
const LOCK_RETRY: Duration = Duration::from_millis(50);

/// How often a follower looks whether its node is back. It may wait for days.
const NODE_RETRY: Duration = Duration::from_millis(250);

/// What a command does with the profile.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Need {
    /// It reads what is stored.
    Read,
    /// It records something in the database.
    Note,
    /// It talks to others.
    Node,
    /// It talks to others until its user ends it.
    LastingNode,
    /// The same, but it gives up a node of its own when a [`Service`](Self::Service) asks.
    Follower,
    /// It is the node, and takes the profile from a [`Follower`](Self::Follower).
    Service,
}

impl Need {
    /// For how long it runs a node of its own; `None` if it starts none.
    fn tenure(self) -> Option<Tenure> {
        match self {
            Self::Read | Self::Note => None,
            Self::Node => Some(Tenure::Brief),
            Self::Follower => Some(Tenure::Follower),
            Self::LastingNode | Self::Service => Some(Tenure::Lasting),
        }
    }
}

/// Takes the lock of a profile for a command that works on its keys.
///
/// # Errors
/// [`Failure`] with [`Code::InUse`](kukuri_node::Code::InUse) when another process does not let go of it in time.
pub async fn hold(place: &Place) -> Result<ProfileLock, Failure> {
    let home = place.home.clone();
    let program = place.program;
    let taken =
        tokio::task::spawn_blocking(move || ProfileLock::take(&home, program, LOCK_PATIENCE));
    match taken.await {
        Ok(taken) => Ok(taken?),
        Err(panic) => Err(Failure::unexpected(panic)),
    }
}

/// Frees the profile's spare room if its disk is full, for a command that leaves or erases a topic. Even
/// the lock needs room.
///
/// # Errors
/// [`Failure`] only after a panic.
pub async fn use_spare_room(place: &Place) -> Result<(), Failure> {
    let database = place.home.database();
    let freed = tokio::task::spawn_blocking(move || kukuri_infra_db::use_spare_room(&database));
    freed.await.map_err(Failure::unexpected)
}

/// What this process is to a profile, which decides what it logs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// It holds the profile.
    Holder,
    /// It uses the node of another process, or reads beside it.
    Beside,
}

/// Starts the log, once it is known what this process is to the profile.
pub type StartLog<'a> = &'a (dyn Fn(&Place, Role) -> Result<(), Failure> + Sync);

/// A client, with what has to end after it. It dereferences to its [`Client`].
pub struct Access {
    client: Client,
    held: Held,
}

impl Deref for Access {
    type Target = Client;

    fn deref(&self) -> &Client {
        &self.client
    }
}

enum Held {
    /// The node runs in another process.
    Remote(Tenure),
    /// The database, and the lock if it may be written.
    Database(Arc<Database>, Option<ProfileLock>),
    /// The database of a backup, in a folder that is deleted with this.
    Backup(Arc<Database>, Box<Scratch>),
    /// A node of our own.
    Node(Box<Running>),
}

impl Access {
    /// A client that can do what the command needs.
    ///
    /// # Errors
    /// [`Failure`]; then nothing was begun.
    pub async fn open(place: &Place, need: Need, log: StartLog<'_>) -> Result<Self, Failure> {
        let mut patience = Patience::new();
        loop {
            if let Some(node) = patience.attached(place, need).await? {
                log(place, Role::Beside)?;
                return Ok(Self::beside(node));
            }
            // What it is about to make or to bring up to date is not read before.
            if patience.waits_for_start(place) {
                sleep(LOCK_RETRY).await;
                continue;
            }
            if need == Need::Read {
                log(place, Role::Beside)?;
                return Self::read_only(place).await;
            }
            place.home.create()?;
            // Before anything is recorded in a database, its profile has keys.
            let need = match (keys_of(place)?, need) {
                (None, Need::Note) => Need::Node,
                _ => need,
            };
            match ProfileLock::take(&place.home, place.program, Duration::ZERO) {
                Ok(lock) => {
                    log(place, Role::Holder)?;
                    return Self::with_lock(place, need, lock).await;
                }
                Err(LockError::InUse { .. }) if Instant::now() < patience.until => {
                    sleep(LOCK_RETRY).await;
                }
                Err(error) => return Err(error.into()),
            }
        }
    }

    /// Waits until another process runs a node that lasts. It never takes the profile: whoever has stopped the
    /// node may need it, or want no node.
    ///
    /// # Errors
    /// [`Failure`] if the node speaks another protocol.
    pub async fn wait_for_node(place: &Place) -> Result<Self, Failure> {
        loop {
            match control::greet(&place.home).await {
                Ok(Some(node)) if node.tenure() != Tenure::Brief => return Ok(Self::beside(node)),
                Err(error @ AttachError::Version { .. }) => {
                    return Err(kukuri_node::failure::in_use(error, &place.home));
                }
                // A node that is starting or stopping may not answer.
                Ok(_) | Err(_) => sleep(NODE_RETRY).await,
            }
        }
    }

    fn beside(node: Greeted) -> Self {
        Self {
            held: Held::Remote(node.tenure()),
            client: node.into_client(),
        }
    }

    async fn with_lock(place: &Place, need: Need, lock: ProfileLock) -> Result<Self, Failure> {
        if let Some(tenure) = need.tenure() {
            let running = start::start_profile(place, lock, tenure).await?;
            return Ok(Self {
                client: running.client(),
                held: Held::Node(Box::new(running)),
            });
        }
        Self::offline(place, false, Some(lock)).await
    }

    /// A client that reads the database in this process, also beside a running node.
    ///
    /// # Errors
    /// [`Failure`] if the profile is empty, or its database cannot be read.
    pub async fn read_only(place: &Place) -> Result<Self, Failure> {
        place.home.check_links()?;
        if is_absent(&place.home.database()).is_ok_and(|is_absent| is_absent) {
            let profile = place.home.profile().to_owned();
            let folder = place.shown_home();
            return Err(FileProblem::EmptyProfile { profile, folder }.into());
        }
        Self::offline(place, true, None).await
    }

    /// A client that reads a backup. It has no keys, and changes nothing in the profile at `place`, which need not exist.
    ///
    /// # Errors
    /// [`Failure`] if the backup does not open, or the disk has no room for it.
    pub async fn of_backup(
        place: &Place,
        archive: Box<dyn ArchiveReader>,
        progress: &Progress,
    ) -> Result<Self, Failure> {
        let scratch = Box::new(Scratch::create(&place.home)?);
        let place = Arc::new(Place {
            home: scratch.home.clone(),
            ..place.clone()
        });
        let clock: Arc<dyn Clock> = Arc::new(SystemClock::start());
        let opened = unpack_for_reading(place.clone(), archive, clock.clone(), progress).await?;
        let maker = opened.devices.iter().find(|device| device.made_backup);
        let profile = Profile {
            name: place.home.profile().to_owned(),
            home: place.shown_home(),
            version: env!("CARGO_PKG_VERSION").to_owned(),
            author: opened.author.pubkey,
            // Only private topics know a device, so without any it does not matter.
            peer_id: maker.map_or(PeerId([0; 32]), |device| device.peer_id),
            key_store: KeyStore::File,
        };
        let database = start::open_database(&place, true, clock.clone()).await?;
        let files = start::file_services(&place.home.database(), &place.settings);
        let store = database.clone();
        Ok(Self {
            client: Client::offline(store.clone(), store, clock, profile, Some(files), None),
            held: Held::Backup(database, scratch),
        })
    }

    async fn offline(
        place: &Place,
        read_only: bool,
        lock: Option<ProfileLock>,
    ) -> Result<Self, Failure> {
        let clock: Arc<dyn Clock> = Arc::new(SystemClock::start());
        let database = start::open_database(place, read_only, clock.clone()).await?;
        let profile = offline_profile(place)?;
        let files = start::file_services(&place.home.database(), &place.settings);
        let client = Client::offline(
            database.clone(),
            database.clone(),
            clock,
            profile,
            Some(files),
            Some(browsers::without_node(&place.home)),
        );
        Ok(Self {
            client,
            held: Held::Database(database, lock),
        })
    }

    /// The same access, with its client in this scope.
    #[must_use]
    pub fn in_scope(self, scope: Scope) -> Self {
        let client = self.client.in_scope(scope);
        Self { client, ..self }
    }

    /// The client.
    pub fn client(&self) -> &Client {
        &self.client
    }

    /// The node that was started for this command; `None` when one ran already, or none is needed.
    pub fn own_node(&self) -> Option<&Running> {
        match &self.held {
            Held::Node(running) => Some(running),
            Held::Remote(_) | Held::Database(..) | Held::Backup(..) => None,
        }
    }

    /// Whether the node runs in a follower of another process.
    pub fn is_beside_follower(&self) -> bool {
        matches!(self.held, Held::Remote(Tenure::Follower))
    }

    /// Ends what was begun for the command.
    pub async fn close(self) -> Result<(), Failure> {
        match self.held {
            Held::Remote(_) => Ok(()),
            Held::Database(database, lock) => {
                self.client.stop_operations().await;
                let closed = database.close().await;
                drop(lock);
                Ok(closed?)
            }
            Held::Backup(database, _scratch) => {
                self.client.stop_operations().await;
                Ok(database.close().await?)
            }
            Held::Node(running) => running.shutdown().await,
        }
    }
}

/// How long others are waited for.
struct Patience {
    began: Instant,
    is_told: bool,
    /// Until when a profile may be held by somebody who does not answer; begins anew after each
    /// node that was waited for.
    until: Instant,
}

impl Patience {
    fn new() -> Self {
        let began = Instant::now();
        Self {
            began,
            is_told: false,
            until: began + LOCK_PATIENCE,
        }
    }

    /// The node that runs. One that ends in a moment is waited for by those who would lose it.
    async fn attached(&mut self, place: &Place, need: Need) -> Result<Option<Greeted>, Failure> {
        while let Some(node) = attached(place).await? {
            let is_ending = match node.tenure() {
                Tenure::Brief => need.tenure().is_some_and(|own| own != Tenure::Brief),
                Tenure::Follower => need == Need::Service,
                Tenure::Lasting => false,
            };
            if !is_ending || self.began.elapsed() >= BRIEF_PATIENCE {
                return Ok(Some(node));
            }
            if node.tenure() == Tenure::Follower {
                node.ask_to_hand_over().await;
            }
            self.remark(place);
            sleep(LOCK_RETRY).await;
            self.until = Instant::now() + LOCK_PATIENCE;
        }
        Ok(None)
    }

    /// Whether a node is starting that will take the command.
    fn waits_for_start(&mut self, place: &Place) -> bool {
        if self.began.elapsed() >= START_PATIENCE || !ProfileLock::is_starting(&place.home) {
            return false;
        }
        self.remark(place);
        self.until = Instant::now() + LOCK_PATIENCE;
        true
    }

    /// Says after a while who is waited for.
    fn remark(&mut self, place: &Place) {
        if !self.is_told && self.began.elapsed() >= REMARK_AFTER {
            self.is_told = true;
            let holder = ProfileLock::holder(&place.home);
            place.person.waits_for_process(&holder);
        }
    }
}

async fn attached(place: &Place) -> Result<Option<Greeted>, Failure> {
    match control::greet(&place.home).await {
        Ok(node) => Ok(node),
        // It is a node of this version, and says itself what is so.
        Err(AttachError::Refused(error)) => Err(error),
        Err(error) => Err(kukuri_node::failure::in_use(error, &place.home)),
    }
}

/// The public keys that the profile says are its own; `None` before it has any.
fn keys_of(place: &Place) -> Result<Option<(PublicKeys, KeyStore)>, Failure> {
    let identity = IdentityFile::read(&place.home)?;
    Ok(identity.and_then(|file| Some((file.keys?, file.key_store.kind()))))
}

fn offline_profile(place: &Place) -> Result<Profile, Failure> {
    let profile = place.home.profile().to_owned();
    let (keys, key_store) = keys_of(place)?.ok_or(FileProblem::KeysNotRecorded { profile })?;
    Ok(Profile {
        name: place.home.profile().to_owned(),
        home: place.shown_home(),
        version: env!("CARGO_PKG_VERSION").to_owned(),
        author: keys.author,
        peer_id: keys.peer_id,
        key_store,
    })
}
