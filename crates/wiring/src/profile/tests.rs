//! The contracts of the profile, its archives and its pairing link, on the real adapters.

use std::path::Path;

use kukuri_application::testing::{
    contract::check_pairing_link,
    contract_profile::{check_archives, check_backup_folders, check_profiles},
};
use kukuri_infra_keyring::{Passphrase, PassphraseSource};
use kukuri_node::{Code, Home};

use super::*;
use crate::{
    Person, Reason,
    archive::{BackupFiles, BackupOutput, auto_backups},
};

/// Knows the vault's passphrase, or types it when prompted.
#[derive(Debug)]
struct User {
    types: bool,
}

#[async_trait]
impl Person for User {
    async fn keeps_keys_in_file(&self, _: &Path) -> Result<Option<bool>, Failure> {
        Ok(None)
    }

    fn passphrase(&self, _: &Path, _: Reason) -> PassphraseSource {
        if self.types {
            PassphraseSource::Prompt(Box::new(|_| Ok("secret".to_owned())))
        } else {
            PassphraseSource::Given(Passphrase::new("secret").expect("not empty"))
        }
    }

    fn waits_for_keyring(&self) {}

    fn waits_for_process(&self, _: &str) {}
}

fn place(folder: &tempfile::TempDir, types: bool) -> Place {
    let home = Home::locate(Some(folder.path()), "default").expect("a home");
    home.create().expect("created");
    let flags = [
        "keyring.store=file",
        "network.mode=lan",
        "network.bind=127.0.0.1:0",
    ];
    let flags = flags.map(str::to_owned).to_vec();
    Place::of(home, flags, "test", Arc::new(User { types })).expect("the settings are valid")
}

fn folder() -> tempfile::TempDir {
    tempfile::tempdir().expect("a temporary folder")
}

#[tokio::test]
async fn a_folder_keeps_the_contract() {
    let folders = [folder(), folder()];
    let [first, second] = folders.each_ref().map(|one| Arc::new(place(one, false)));
    check_profiles(first, second).await;
}

#[test]
fn files_keep_the_contract() {
    let folder = folder();
    let files = BackupFiles(place(&folder, false).home);
    let file = folder.path().join("kukuri.backup");
    check_archives(&files, file.to_str().expect("a text"), |passphrase| {
        let source = PassphraseSource::Given(Passphrase::new(passphrase).expect("not empty"));
        Box::new(BackupOutput::new(&files.0, file.clone(), true, source))
    });
    #[cfg(unix)]
    for name in ["", "/dev/null"] {
        use kukuri_application::backup::Archives as _;
        let refused = files.create(name, "a passphrase").err();
        assert_eq!(refused.map(|failure| failure.code), Some(Code::Usage));
    }
}

#[tokio::test]
async fn a_folder_of_automatic_backups_keeps_the_contract() {
    use kukuri_application::backup::Archives as _;
    let profile = folder();
    let disk = folder();
    let place = place(&profile, false);
    let source = keys::KeySource::Profile(Box::new(place.clone()));
    source.open(true).await.expect("the keys are made");
    let folders = auto_backups(&place).folders;
    let files = BackupFiles(place.home);
    let parent = disk.path().to_str().expect("a text");
    check_backup_folders(folders.as_ref(), parent, |file, passphrase| {
        files.open(file, passphrase)
    });
}

#[tokio::test]
async fn quic_keeps_the_contract() {
    let link = start::pairing_link(&place(&folder(), false).settings).await;
    check_pairing_link(&link.expect("the settings are valid")).await;
}

#[tokio::test]
async fn a_request_cannot_open_a_vault_whose_passphrase_is_typed() {
    let folder = folder();
    let place = place(&folder, true);
    let source = keys::KeySource::Profile(Box::new(place.clone()));
    source.open(true).await.expect("the user types it");
    let vault = place.unattended().vault().expect("it has keys");
    let refused = kukuri_application::keys::load_identity(vault.as_ref()).await;
    assert_eq!(refused.expect_err("closed").code, Code::MissingPassphrase);
}
