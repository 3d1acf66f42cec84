//! The words for values of a fixed set.

use kukuri_application::{
    ports::KeyStore,
    views::{AttemptResult, CheckName},
};
use kukuri_domain::peer::{ConnectionState, PathKind};

use crate::language::say;

/// Returns the word for a topic's connection state.
pub fn state(state: ConnectionState) -> String {
    match state {
        ConnectionState::Starting => say!("starting", "起動中"),
        ConnectionState::Listening => say!("listening", "待ち受け中"),
        ConnectionState::Discovering => say!("discovering", "探索中"),
        ConnectionState::Connecting => say!("connecting", "接続中"),
        ConnectionState::Joined => say!("joined", "参加中"),
        ConnectionState::Syncing => say!("syncing", "同期中"),
        ConnectionState::Alone => say!("alone", "ひとり"),
    }
}

/// The path to a peer.
pub(super) fn path(path: PathKind) -> String {
    match path {
        PathKind::Direct => say!("direct", "直接"),
        PathKind::Relay => say!("relay", "リレー"),
        PathKind::Lan => say!("lan", "LAN"),
        PathKind::None => say!("none", "なし"),
    }
}

/// Returns the word for a key store.
pub(super) fn key_store(store: KeyStore) -> String {
    match store {
        KeyStore::Os => say!("os", "キーリング"),
        KeyStore::File => say!("file", "ファイル"),
        KeyStore::Memory => say!("memory", "メモリー"),
    }
}

/// How an attempt of discovery ended.
pub(super) fn result(result: AttemptResult) -> String {
    match result {
        AttemptResult::Running => say!("running", "実行中"),
        AttemptResult::Found => say!("found", "発見"),
        AttemptResult::Nothing => say!("nothing", "なし"),
        AttemptResult::Failed => say!("failed", "失敗"),
        AttemptResult::TimedOut => say!("timed out", "時間切れ"),
        AttemptResult::Published => say!("published", "公開済み"),
        AttemptResult::Skipped => say!("skipped", "見送り"),
    }
}

/// Returns the name of a check.
pub fn check_name(name: CheckName) -> String {
    match name {
        CheckName::Node => say!("node", "ノード"),
        CheckName::Database => say!("database", "データベース"),
        CheckName::Backups => say!("backups", "バックアップ"),
        CheckName::Files => say!("files", "ファイル"),
        CheckName::Keyring => say!("keyring", "キーリング"),
        CheckName::Clock => say!("clock", "時計"),
        CheckName::Dht => "DHT".to_owned(),
        CheckName::Lan => "LAN".to_owned(),
        CheckName::Udp => "UDP".to_owned(),
        CheckName::Port => say!("port", "ポート"),
        CheckName::Relay => say!("relay", "リレー"),
        CheckName::PkarrRelay => say!("Pkarr relay", "Pkarr リレー"),
        CheckName::Web => say!("browsers", "ブラウザー"),
        CheckName::App => say!("phone app", "スマホ用アプリ"),
        CheckName::Members => say!("members", "メンバー"),
        CheckName::PrivateTopics => say!("private topics", "非公開トピック"),
    }
}
