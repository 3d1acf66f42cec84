//! Erases a whole profile from this device: its keys, its database and its files.
//!
//! Front ends first call `preview` to show what would be lost, and then `erase` while no node runs. The secrets are
//! deleted before the files, so that a repeated call finishes an interrupted one. Must never leave a topic or write to
//! its membership log: to other devices, this one merely stays offline.

use kukuri_domain::{AuthorId, TopicName};
use serde::{Deserialize, Serialize};

#[cfg(doc)]
use crate::Code;
use crate::{
    catalogue::{failure::Failure, problems::BackupProblem},
    ports::{GroupSecretName, SecretName, SecretVault, founded_name},
    use_cases::{
        account::{keys::of_vault, profile::ProfileFiles},
        files::last_copies,
    },
    views::{FileTotal, UndeliveredView},
};

/// What would be lost by erasing a profile.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ErasePreview {
    /// The profile's account. `None` if it has recorded none.
    pub author: Option<AuthorId>,
    /// The private topics, joined or left, whose owner keys it holds. `None` if its database does not open.
    ///
    /// Owner keys are never synced to other devices, so these may be the only copies.
    pub owner_keys: Option<Vec<TopicName>>,
    /// The files that no other device is known to have. `None` if its database does not open.
    pub files_only_here: Option<FileTotal>,
    /// The writes in private topics that no other device is known to have. `None` if its database does not open.
    pub undelivered: Option<Vec<UndeliveredView>>,
}

/// A profile that was erased.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ErasedView {
    /// The paths that are still in the profile's folders: its settings, and files that kukuri did not make.
    pub kept: Vec<String>,
}

/// Says what [`erase`] would delete. It needs no passphrase, and the profile's node may run.
///
/// # Errors
/// [`Code::NotFound`] if there is no profile.
pub async fn preview(profile: &dyn ProfileFiles) -> Result<ErasePreview, Failure> {
    check_exists(profile).await?;
    let state = profile.state()?;
    let (owner_keys, records) = if state.has_database {
        (owner_keys(profile).await, profile.file_records().await)
    } else {
        (Ok(Vec::new()), Ok(Vec::new()))
    };
    Ok(ErasePreview {
        author: state.author,
        owner_keys: if_readable(owner_keys),
        files_only_here: if_readable(records).map(|all| last_copies::only_here(&all, None)),
        undelivered: if_readable(undelivered(profile).await),
    })
}

async fn undelivered(profile: &dyn ProfileFiles) -> Result<Vec<UndeliveredView>, Failure> {
    let state = profile.state()?;
    let me = state.author.zip(state.endpoint);
    let Some((author, endpoint)) = me.filter(|_| state.has_database) else {
        return Ok(Vec::new());
    };
    let book = profile.read_book(None).await?;
    let store = profile.read_store().await?;
    let listing =
        last_copies::writes::list_undelivered(store.as_ref(), book.as_ref(), author, endpoint);
    let listed = listing.await;
    store.close().await?;
    listed
}

/// Turns a failure to read into `None`, because a damaged database must not keep anybody from erasing.
fn if_readable<T>(read: Result<T, Failure>) -> Option<T> {
    let log = |failure: &Failure| {
        tracing::info!(why = %failure.in_one_line(), "failed to see what goes with the profile");
    };
    read.inspect_err(log).ok()
}

/// Deletes a profile and its secrets. The user has agreed, and the caller holds the profile's lock.
///
/// # Errors
/// [`Code::NotFound`] if there is no profile. After any other failure the call can be repeated. If the
/// keyring does not open, nothing is deleted.
pub async fn erase(profile: &dyn ProfileFiles) -> Result<ErasedView, Failure> {
    check_exists(profile).await?;
    if let Some(keyring) = profile.keyring()? {
        remove_secrets(keyring.as_ref()).await?;
    }
    // A profile that keeps its secrets in a file may still have a copy in the keyring, from an interrupted move. Only
    // log a failure, because most such profiles have no working keyring.
    if let Some(former) = profile.former_keyring()
        && let Err(failure) = remove_secrets(former.as_ref()).await
    {
        tracing::debug!(why = %failure.in_one_line(), "failed to look for a copy of the keys");
    }
    let kept = profile.delete().await?;
    Ok(ErasedView { kept })
}

/// Refuses a folder without a profile. Call it before taking the lock, which makes a file there.
///
/// # Errors
/// [`Code::NotFound`].
pub async fn check_exists(profile: &dyn ProfileFiles) -> Result<(), Failure> {
    if profile.exists().await? {
        return Ok(());
    }
    let folder = profile.folder();
    let profile = profile.name();
    Err(BackupProblem::NothingToErase { profile, folder }.into())
}

/// Lists the latest names of the topics whose owner keys are in this profile.
///
/// Direct messages and the topic that syncs the user's devices are skipped, because nobody needs their owner keys.
async fn owner_keys(profile: &dyn ProfileFiles) -> Result<Vec<TopicName>, Failure> {
    let book = profile.read_book(None).await?;
    let names = book.private_names().await?;
    let mut topics = Vec::new();
    for group in book.groups().await? {
        let id = group.group.local_id();
        let secrets = book.secret_names(id).await?;
        if secrets.contains(&GroupSecretName::Owner)
            && let Some(founded) = founded_name(&group)
            && !founded.is_of_devices()
            && founded.invited_to_talk().is_none()
        {
            let latest = names.iter().rfind(|(named, _)| *named == id);
            topics.push(latest.map_or(founded, |(_, name)| name.clone()));
        }
    }
    topics.sort();
    Ok(topics)
}

async fn remove_secrets(vault: &dyn SecretVault) -> Result<(), Failure> {
    let failed = |error| of_vault(vault.kind(), &error);
    for name in [SecretName::Backup, SecretName::Identity, SecretName::Root] {
        if let Some(secret) = vault.load(name).await.map_err(failed)? {
            vault.remove(name, secret).await.map_err(failed)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        Code,
        testing::{
            network::Hub,
            pairing::FakeLink,
            profile::{FakeProfile, Fault},
            vault::VaultFault,
        },
    };

    fn name(text: &str) -> TopicName {
        text.parse().expect("a name")
    }

    /// The owner of #family, who has left her topic #club.
    async fn owner() -> FakeProfile {
        let profile = FakeProfile::default();
        let node = profile.start(&Hub::new(), &FakeLink::default()).await;
        for topic in ["family", "club"] {
            let founded = node.client.create_private(name(topic)).await;
            founded.expect("founded");
        }
        node.client.leave(name("club")).await.expect("left");
        node.stop().await;
        profile
    }

    async fn failure_of(profile: &FakeProfile) -> Option<Code> {
        erase(profile).await.err().map(|failure| failure.code)
    }

    #[tokio::test(start_paused = true)]
    async fn the_preview_names_the_owner_keys_or_says_that_it_cannot() {
        let profile = owner().await;
        profile.vault.fail_loads(VaultFault::WrongPassphrase);
        let owner_keys = async || preview(&profile).await.expect("it exists").owner_keys;
        assert_eq!(owner_keys().await, Some(vec![name("club"), name("family")]));
        profile.set_fault(Some(Fault::ReadBook));
        assert_eq!(owner_keys().await, None);
    }

    #[tokio::test(start_paused = true)]
    async fn a_locked_keyring_keeps_the_whole_profile() {
        let profile = owner().await;
        let before = profile.state();
        profile.vault.fail_loads(VaultFault::Locked);
        assert_eq!(failure_of(&profile).await, Some(Code::VaultLocked));
        assert_eq!(profile.state(), before);
    }

    #[tokio::test(start_paused = true)]
    async fn a_repeated_erasure_finishes_an_interrupted_one() {
        let profile = owner().await;
        profile.set_fault(Some(Fault::Delete));
        assert_eq!(failure_of(&profile).await, Some(Code::DiskFull));
        profile.set_fault(None);
        assert!(preview(&profile).await.is_ok());
        assert_eq!(failure_of(&profile).await, None);
        assert!(profile.vault.is_empty());
        assert_eq!(failure_of(&profile).await, Some(Code::NotFound));
    }
}
