//! The checks of `doctor` for the profile itself: its node, its database, its backups, and the vault that has its keys.

use std::{sync::Arc, time::Duration};

use tokio::time::{Instant, sleep, timeout};

use super::{CHECK_MAX, Node, Outcome, judge, millis};
use crate::{
    catalogue::{
        causes::Cause,
        findings::{Finding, TopicRoom},
        size::size_text,
    },
    use_cases::maintenance::doctor::{NodeReports, NodeState, Probe, TopicUsage, VaultState},
};

/// How long the search of the whole database for damage may take.
const INTEGRITY_MAX: Duration = Duration::from_secs(20);

/// How long to wait for a short command to release the profile's lock.
const BRIEF_MAX: Duration = Duration::from_secs(5);

/// The pause between two probes of a locked profile.
const BRIEF_RETRY: Duration = Duration::from_millis(50);

/// Checks the profile's node, and returns it if it answers. It looks for the node unless the caller passes its
/// `client`.
pub(super) async fn node(
    probe: &dyn Probe,
    client: Option<Arc<dyn NodeReports>>,
) -> (Outcome, Option<Node>) {
    let state = match client {
        Some(client) => NodeState::Running(client),
        None => settled_state(probe).await,
    };
    let fails = |finding, cause: Cause| Outcome::fails(finding).with_cause(cause);
    let outcome = match state {
        NodeState::Running(client) => return running(client).await,
        NodeState::Absent => Outcome::skipped(Finding::NoNode),
        NodeState::Killed => Outcome::warn(Finding::NodeKilled).with_cause(Cause::NodeKilled),
        NodeState::Starting => Outcome::skipped(Finding::NodeStarts),
        NodeState::Locked(holder) => fails(Finding::ProfileHeld { holder }, Cause::ProfileInUse),
        NodeState::Silent => fails(Finding::NodeSilent, Cause::Node),
        NodeState::Refused(why) => fails(judge::finding_of(&why), Cause::Node),
        NodeState::Foreign(why) => fails(judge::finding_of(&why), Cause::ProfileInUse),
        NodeState::OtherVersion(why) => fails(judge::finding_of(&why), Cause::NodeVersion),
    };
    (outcome, None)
}

/// The state of the profile's node. While the profile is locked, it waits up to `BRIEF_MAX` for a short command to end,
/// or for a node to finish starting.
async fn settled_state(probe: &dyn Probe) -> NodeState {
    let started = Instant::now();
    loop {
        match probe.node().await {
            NodeState::Starting | NodeState::Locked(_) if started.elapsed() < BRIEF_MAX => {}
            state => return state,
        }
        sleep(BRIEF_RETRY).await;
    }
}

/// Reads the status of a node that answers. Warns if another copy of the same profile has been seen on the network.
async fn running(client: Arc<dyn NodeReports>) -> (Outcome, Option<Node>) {
    let version = client.version().to_owned();
    let node = match Node::of(client).await {
        Ok(node) => node,
        Err(failure) => {
            let outcome = Outcome::fails(judge::finding_of(&failure));
            return (outcome.with_cause(Cause::Node), None);
        }
    };
    let outcome = match node.status.other_copy.clone() {
        Some(other) => Outcome::warn(Finding::NodeCopied {
            address: other.address,
        }),
        None => Outcome::ok(Finding::NodeRuns { version }),
    };
    (outcome, Some(node))
}

/// Checks the database. The second outcome is a warning if it has posts of the user that are dated in the future.
pub(super) async fn database(probe: &dyn Probe) -> (Outcome, Option<Outcome>) {
    let mut posts = 0;
    let checked = async {
        probe.room().await?;
        let Some(file) = probe.database().await? else {
            return Ok(Outcome::skipped(Finding::NoDatabase));
        };
        posts = file.topics.iter().map(|topic| topic.dated_ahead).sum();
        let size = size_text(file.bytes);
        let Ok(integrity) = timeout(INTEGRITY_MAX, probe.integrity()).await else {
            let secs = INTEGRITY_MAX.as_secs();
            return Ok(Outcome::ok(Finding::DatabaseOpens { size, secs }));
        };
        let largest = largest_topic(file.topics);
        integrity.map(|()| Outcome::ok(Finding::DatabaseSound { size, largest }))
    };
    let checked = checked.await;
    let outcome = checked.unwrap_or_else(|failure| judge::failed(failure, Cause::Database));
    let warning = || Outcome::warn(Finding::DatedAhead { posts }).with_cause(Cause::DatedAhead);
    (outcome, (posts > 0).then(warning))
}

/// The size and the quota of the largest topic, or `None` if that has no quota. Of equal ones, the first is taken.
fn largest_topic(topics: Vec<TopicUsage>) -> Option<TopicRoom> {
    let largest = topics.into_iter().rev().max_by_key(|topic| topic.bytes)?;
    Some(TopicRoom {
        topic: largest.name,
        stored: size_text(largest.bytes),
        most: size_text(largest.bytes_max?),
    })
}

/// Checks the automatic backups. If they are off, it warns of private topics whose keys are on this device only, and
/// returns `None` if there are none.
pub(super) async fn backups(probe: &dyn Probe) -> Option<Outcome> {
    let Some(automatic) = probe.auto_backups().transpose() else {
        // If the database fails or hangs, its own check has reported that.
        let unsaved = timeout(CHECK_MAX, probe.unsaved_topics()).await;
        let topics = unsaved.ok()?.ok()?.len();
        return (topics > 0).then(|| Outcome::warn(Finding::BackupMissing { topics }));
    };
    Some(match automatic {
        Ok(view) => match view.warning() {
            Some(warning) => Outcome::warn(warning),
            None => Outcome::ok(Finding::BackupsOn {
                folder: view.folder,
            }),
        },
        Err(failure) => Outcome::warn(judge::finding_of(&failure)),
    })
}

pub(super) async fn vault(probe: &dyn Probe) -> Outcome {
    match probe.vault().await {
        Ok(VaultState::Keyring(took)) => Outcome::ok(Finding::KeyringWorks {
            took_ms: millis(took),
        }),
        Ok(VaultState::SealedFile) => Outcome::ok(Finding::SealedFile),
        Ok(VaultState::NoSealedFile) => Outcome::skipped(Finding::NoSealedFile),
        Err(failure) => judge::failed(failure, Cause::Keys),
    }
}
