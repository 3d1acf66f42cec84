//! The codes of the source and those of docs/reference/errors.md are the same ones, with the same
//! exit codes; and the codes that no command line provokes at will.

use std::{collections::BTreeMap, fs, path::Path, sync::Arc};

use kukuri_application::{
    engine::PostError,
    keys::MoveError,
    ports::{Clock, IdentityError, KeyStore, SecretName, StoreError, VaultError},
};
use kukuri_domain::{
    AuthorId, PeerId, TopicRef,
    event::{AdmissionError, ProfileError},
};
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_node::{Client, Code, Exit, Failure, client::Profile, platform::SystemClock};

/// The codes of the page with their exit codes.
fn page() -> BTreeMap<String, u8> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/reference/errors.md");
    let page = fs::read_to_string(path).expect("the page is there");
    let rows = page.lines().filter_map(|line| line.strip_prefix("| `"));
    rows.filter_map(|row| {
        let (code, rest) = row.split_once("` |")?;
        // A row of another table has no number there.
        let exit = rest.split('|').next()?.trim().parse().ok()?;
        Some((code.to_owned(), exit))
    })
    .collect()
}

#[test]
fn the_page_names_the_codes_of_the_source_with_their_exit_codes() {
    // Nothing is said about these two.
    let is_shown = |code: &&Code| !matches!(code, Code::Interrupted | Code::OutputGone);
    let shown = Code::ALL.iter().filter(is_shown);
    let source: BTreeMap<String, u8> = shown
        .map(|code| (code.as_str().to_owned(), code.exit() as u8))
        .collect();
    assert_eq!(page(), source);
}

#[test]
fn a_database_that_does_not_open_says_what_to_do() {
    for error in [
        StoreError::DiskFull("x".into()),
        StoreError::ReadOnly("x".into()),
        StoreError::Corrupt("x".into()),
        StoreError::NewerSchema { found: 9, known: 1 },
    ] {
        let failure = Failure::from(error);
        assert_eq!(failure.exit(), Exit::Disk, "{failure:?}");
        assert!(failure.hint.is_some(), "{failure:?}");
    }
}

#[tokio::test]
async fn what_needs_a_node_says_so_without_one() {
    let clock: Arc<dyn Clock> = Arc::new(SystemClock::start());
    let folder = tempfile::tempdir().expect("a temporary folder");
    let path = folder.path().join("kukuri.db");
    let database = Database::open(&path, OpenOptions::default(), clock.clone()).await;
    let database = Arc::new(database.expect("it opens"));
    let profile = Profile {
        name: "default".to_owned(),
        home: "~".to_owned(),
        version: "1".to_owned(),
        author: AuthorId([0; 32]),
        peer_id: PeerId([0; 32]),
        key_store: KeyStore::Memory,
    };
    let client = Client::offline(database.clone(), database, clock, profile, None, None);
    let topic: TopicRef = "lobby".parse().expect("a name");
    let error = client.post(&topic, "hello").await.expect_err("no node");
    assert_eq!(error.code, Code::NoNode);
    assert_eq!(error, Failure::no_node());
}

#[test]
fn a_post_that_cannot_be_signed_is_a_matter_of_the_keys() {
    let error = PostError::Identity(IdentityError::Key("the key is gone".into()));
    let failure = Failure::from(error);
    assert_eq!(failure.code, Code::Signing);
    assert!(
        failure.in_one_line().contains("the key is gone"),
        "{failure:?}"
    );
}

#[test]
fn a_post_that_breaks_a_rule_is_refused() {
    let failure = Failure::from(PostError::Refused(AdmissionError::OtherTopic));
    assert_eq!(failure.code, Code::Refused);
}

#[test]
fn what_is_said_about_others_and_oneself_has_its_rules() {
    let code = |failure: Failure| failure.code;
    assert_eq!(code(PostError::NotYours.into()), Code::NotYours);
    assert_eq!(code(PostError::NoReaction.into()), Code::Refused);
    assert_eq!(code(ProfileError::EmptyName.into()), Code::Profile);
}

#[test]
fn what_a_keyring_does_has_its_own_word() {
    let check = |failure: Failure, code: Code| {
        assert_eq!(failure.code, code, "{failure:?}");
        assert!(failure.hint.is_some(), "{failure:?}");
    };
    let not_a_key = VaultError::NotAKey {
        entry: "root@1".into(),
        why: "7 bytes".into(),
    };
    for (error, code) in [
        (VaultError::Unavailable("no bus".into()), Code::NoKeyring),
        (VaultError::Locked("dismissed".into()), Code::VaultLocked),
        (VaultError::Refused("denied".into()), Code::VaultRefused),
        (VaultError::Slow { waited_ms: 30_000 }, Code::VaultSlow),
        (VaultError::Access("gone".into()), Code::VaultUnreachable),
        (not_a_key, Code::NotAKey),
    ] {
        check(crate::keys::of_vault(KeyStore::Os, &error), code);
    }
    let occupied = MoveError::Occupied {
        store: KeyStore::Os,
        name: SecretName::Identity,
    };
    check(crate::keys::of_move(&occupied), Code::StoreOccupied);
}
