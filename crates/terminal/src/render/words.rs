//! The words for values of a fixed set.

use kukuri_application::{
    ports::KeyStore,
    views::{AttemptResult, CheckName},
};
use kukuri_domain::peer::{ConnectionState, PathKind};

use crate::language::say;

/// Where a topic stands.
pub fn state(state: ConnectionState) -> String {
    match state {
        ConnectionState::Starting => say!("starting"),
        ConnectionState::Listening => say!("listening"),
        ConnectionState::Discovering => say!("discovering"),
        ConnectionState::Connecting => say!("connecting"),
        ConnectionState::Joined => say!("joined"),
        ConnectionState::Syncing => say!("syncing"),
        ConnectionState::Alone => say!("alone"),
    }
}

/// The path to a peer.
pub(super) fn path(path: PathKind) -> String {
    match path {
        PathKind::Direct => say!("direct"),
        PathKind::Relay => say!("relay"),
        PathKind::Lan => say!("lan"),
        PathKind::None => say!("none"),
    }
}

/// Where keys are.
pub(super) fn key_store(store: KeyStore) -> String {
    match store {
        KeyStore::Os => say!("os"),
        KeyStore::File => say!("file"),
        KeyStore::Memory => say!("memory"),
    }
}

/// How an attempt of discovery ended.
pub(super) fn result(result: AttemptResult) -> String {
    match result {
        AttemptResult::Running => say!("running"),
        AttemptResult::Found => say!("found"),
        AttemptResult::Nothing => say!("nothing"),
        AttemptResult::Failed => say!("failed"),
        AttemptResult::TimedOut => say!("timed out"),
        AttemptResult::Published => say!("published"),
        AttemptResult::Skipped => say!("skipped"),
    }
}

/// What a check looks at.
pub fn check_name(name: CheckName) -> String {
    match name {
        CheckName::Node => say!("node"),
        CheckName::Database => say!("database"),
        CheckName::Files => say!("files"),
        CheckName::Keyring => say!("keyring"),
        CheckName::Clock => say!("clock"),
        CheckName::Dht => "DHT".to_owned(),
        CheckName::Lan => "LAN".to_owned(),
        CheckName::Udp => "UDP".to_owned(),
        CheckName::Port => say!("port"),
        CheckName::Relay => say!("relay"),
        CheckName::PkarrRelay => say!("Pkarr relay"),
        CheckName::Web => say!("browsers"),
        CheckName::Members => say!("members"),
        CheckName::PrivateTopics => say!("private topics"),
    }
}
