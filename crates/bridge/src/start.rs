//! The first screens of the page: where the profile stands, and the steps of a first start.

use kukuri_application::{
    catalogue::problems::FrontEndProblem,
    ports::KeyStore,
    views::{AuthorView, DiscoveryView, StatusView},
};
use kukuri_domain::{TopicName, TopicRef, roster::SecretKind};
use kukuri_node::{Client, Failure};
use serde::Serialize;
use tokio::time::{Duration, Instant, sleep};

use crate::AppError;

/// How long the DHT may take to answer for the first time.
const DHT_PATIENCE: Duration = Duration::from_secs(10);

/// Where the app stands.
#[derive(Debug, Clone, Serialize)]
#[serde(tag = "stage", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum AppState {
    /// Something must be mended before anything can be shown.
    Blocked {
        /// What: the keyring is locked, the profile in use, the database damaged.
        error: AppError,
        /// What can be done about the keys, if they are what is missing.
        keys: Option<KeyStep>,
    },
    /// The keys were made; name and topics are to be chosen.
    FirstStart {
        /// Who was made, without a name yet.
        author: AuthorView,
        /// Where the keys are.
        key_store: KeyStore,
        /// Topics to begin with.
        suggested: Vec<TopicName>,
    },
    /// The profile is open.
    Ready {
        /// The node.
        status: Box<StatusView>,
        /// The process that runs the node, if that is another one.
        attached_to: Option<u32>,
        /// The topic that was named when the program was started. The page joins it.
        topic: Option<TopicName>,
    },
}

/// What somebody at the window can do about keys that cannot be had.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum KeyStep {
    /// The profile has no keys yet: they can be kept in a sealed file in place of the keyring.
    KeepInFile {
        /// Where a passphrase that kukuri makes would be kept.
        passphrase_file: String,
    },
    /// The keys are in a sealed file, whose passphrase can be typed.
    TypePassphrase {
        /// The sealed file.
        vault: String,
        /// The file from which the passphrase is read, if the configuration names one.
        passphrase_file: Option<String>,
    },
}

/// Whether the profile has neither a name nor a topic.
pub fn is_unused(status: &StatusView) -> bool {
    status.author.name.is_none() && status.topics.is_empty()
}

/// Gives the author a name and joins the topics to begin with.
///
/// # Errors
/// As the client's; what was done before stays done.
pub async fn begin(client: &Client, name: &str, topics: &[String]) -> Result<(), AppError> {
    if let Some(kind) = SecretKind::in_text(name) {
        let found = kind.into();
        return Err(AppError::of(FrontEndProblem::SecretAsAuthorName { found }));
    }
    let topics = topics.iter().map(|topic| topic.parse::<TopicRef>());
    let topics: Result<Vec<_>, _> = topics.collect();
    let topics = topics.map_err(Failure::from)?;
    client.set_profile(name, None).await?;
    for topic in topics {
        client.join(&topic).await?;
    }
    Ok(())
}

/// Waits until the DHT has answered, at most 10 s.
///
/// # Errors
/// Those of [`Client::status`].
pub async fn wait_for_dht(client: &Client) -> Result<DiscoveryView, AppError> {
    let end = Instant::now() + DHT_PATIENCE;
    loop {
        let discovery = client.status().await?.discovery;
        if !discovery.dht.enabled || discovery.dht.bootstrapped || Instant::now() >= end {
            return Ok(discovery);
        }
        sleep(Duration::from_millis(100)).await;
    }
}
