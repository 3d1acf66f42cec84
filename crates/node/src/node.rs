//! A running node: the engine over the ports that a binary chose, from start to end.
//!
//! Owns the order of stopping. Must never choose an adapter, and never keep a profile locked
//! after its database was closed.

use std::{sync::Arc, time::Duration};

use kukuri_application::{
    engine::{self, AttemptMeter, Engine, Ports},
    ports::{KeyStore, StoreError},
};
use thiserror::Error;
use tokio::{
    task::JoinSet,
    time::{Instant, timeout_at},
};

use crate::{
    Failure,
    client::{Client, Profile, Services},
    control::{ControlServer, Tenure},
    home::Home,
    lock::ProfileLock,
    platform, watch,
};

/// How long stopping may take altogether.
pub const SHUTDOWN_MAX: Duration = Duration::from_secs(5);

/// What is kept back for the database: what was answered "ok" is on the disk before, but a
/// closed database opens faster.
const CLOSE_MAX: Duration = Duration::from_millis(1_500);

/// How long a stopping node may take to record when its topics were last in sync.
const RECORD_MAX: Duration = Duration::from_millis(500);

/// What a node is made of.
pub struct Parts {
    /// The adapters.
    pub ports: Ports,
    /// The adapters that only some requests need.
    pub services: Services,
    /// Timing of discovery.
    pub settings: engine::Settings,
    /// Where the keys are kept.
    pub key_store: KeyStore,
    /// Name of the profile.
    pub profile: String,
    /// Its folder, for people.
    pub home: String,
    /// Version of the program.
    pub version: &'static str,
    /// The profile's lock; throw-away homes have none.
    pub lock: Option<ProfileLock>,
}

/// Why a node did not stop cleanly. What was acknowledged is on the disk all the same.
#[derive(Debug, Error)]
pub enum StopError {
    /// A part did not end in time; the process may end without it.
    #[error("{part} did not stop within {} s", SHUTDOWN_MAX.as_secs())]
    TimedOut {
        /// Which part.
        part: &'static str,
    },
    /// The database could not be closed.
    #[error("the database could not be closed")]
    Store(#[source] StoreError),
}

/// A running node. It must be stopped with [`Node::shutdown`]; dropping it only cancels.
pub struct Node {
    engine: Engine,
    ports: Ports,
    client: Client,
    control: Option<ControlServer>,
    lock: Option<ProfileLock>,
    watch: JoinSet<()>,
}

impl Node {
    /// Starts a node without topics.
    pub fn start(parts: Parts) -> Self {
        let ports = parts.ports;
        let engine = Engine::start(ports.clone(), parts.settings);
        let profile = Profile {
            name: parts.profile,
            home: parts.home,
            version: parts.version.to_owned(),
            author: ports.identity.author(),
            peer_id: ports.network.local_peer(),
            key_store: parts.key_store,
        };
        let mut services = parts.services;
        services.process = Some(|| (std::process::id(), platform::process()));
        let mut watch = JoinSet::new();
        let client = Client::start(engine.clone(), &ports, profile, services, &mut watch);
        watch.spawn(watch::watch(
            ports.network.clone(),
            engine.clone(),
            ports.clock.clone(),
        ));
        Self {
            engine,
            ports,
            client,
            control: None,
            lock: parts.lock,
            watch,
        }
    }

    /// Joins every topic that the profile has joined and not left.
    ///
    /// # Errors
    /// The first topic's that could not be joined; the others are joined all the same.
    pub async fn join_noted_topics(&self) -> Result<(), Failure> {
        Ok(self.engine.join_recorded().await?)
    }

    /// Lets other processes of this user use the node. They are told its `tenure`.
    ///
    /// # Errors
    /// When the socket cannot be made.
    pub fn serve_control(
        &mut self,
        home: &Home,
        program: &str,
        tenure: Tenure,
    ) -> Result<(), Failure> {
        let server = ControlServer::start(home, self.client(), program, tenure)?;
        if let Some(lock) = &mut self.lock
            && let Err(source) = lock.record_socket(server.socket().path())
        {
            return Err(server.socket().not_made(&source));
        }
        self.control = Some(server);
        Ok(())
    }

    /// Waits until another process asks a follower's node to stop. Cancel-safe.
    pub async fn asked_to_hand_over(&self) {
        match &self.control {
            Some(control) => control.asked_to_hand_over().await,
            None => std::future::pending().await,
        }
    }

    /// Waits until no other process uses the node. Cancel-safe.
    pub async fn until_unused(&self) {
        if let Some(control) = &self.control {
            control.until_unused().await;
        }
    }

    /// The API of this node.
    pub fn client(&self) -> Client {
        self.client.clone()
    }

    /// The meter of the attempts to find members, in all topics.
    pub fn attempts(&self) -> Arc<AttemptMeter> {
        self.engine.attempts()
    }

    /// Stops within [`SHUTDOWN_MAX`]: sends its parcels, takes no more work, leaves the topics, closes the
    /// endpoint and the database, and frees the profile. A part that hangs does not keep the later parts from
    /// stopping.
    ///
    /// # Errors
    /// [`StopError`] for the first part that did not stop cleanly.
    pub async fn shutdown(mut self) -> Result<(), StopError> {
        let end = Instant::now() + SHUTDOWN_MAX;
        // If the record is late, a read without a node names an earlier sync.
        let recording = timeout_at(Instant::now() + RECORD_MAX, self.client.record_syncs());
        let _ = tokio::join!(self.client.flush_mailboxes(), recording);
        self.watch.abort_all();
        let before_closing = end - CLOSE_MAX;
        let late = |part| move |_elapsed| StopError::TimedOut { part };
        let operations = timeout_at(before_closing, self.client.stop_operations())
            .await
            .map_err(late("a backup or a pairing"));
        let control = timeout_at(before_closing, async {
            if let Some(control) = self.control {
                control.shutdown().await;
            }
        })
        .await
        .map_err(late("the control socket"));
        let topics = timeout_at(before_closing, self.engine.shutdown())
            .await
            .map_err(late("a topic"));
        // Side by side, because the parcels may have taken the time that goodbyes need.
        let (network, store) = tokio::join!(
            timeout_at(end, self.ports.network.shutdown()),
            timeout_at(end, self.ports.store.close()),
        );
        let network = network.map_err(late("the network"));
        let store = match store {
            Ok(closed) => closed.map_err(StopError::Store),
            Err(elapsed) => Err(late("the database")(elapsed)),
        };
        drop(self.lock);
        operations.and(control).and(topics).and(network).and(store)
    }
}

#[cfg(test)]
mod tests;
