//! The keys of a profile on their ways through the window.

use kukuri_domain::AuthorId;

use super::*;
use crate::app::tests::app;

const TYPED: &str = "four words or more";

fn author_of(state: Result<AppState, AppError>) -> AuthorId {
    match state {
        Ok(AppState::FirstStart { author, .. }) => author.pubkey,
        other => panic!("expected a first start: {other:?}"),
    }
}

fn step_of(state: Result<AppState, AppError>) -> KeyStep {
    match state {
        Ok(AppState::Blocked {
            keys: Some(step), ..
        }) => step,
        other => panic!("expected a step: {other:?}"),
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_exported_key_is_the_same_author_in_another_profile() {
    let folders = [(); 2].map(|()| tempfile::tempdir().expect("a temporary folder"));
    let first = app(&folders[0], &[]);
    let second = app(&folders[1], &[]);
    let author = author_of(first.open().await);
    let weak = first.export_key("short".to_owned()).await;
    assert_eq!(weak.expect_err("too short").problem.kind, "weak_passphrase");
    let sealed = first.export_key(TYPED.to_owned()).await.expect("a copy");
    first.close().await;

    assert_ne!(author_of(second.open().await), author);
    let import = |typed: &str| second.import_key(sealed.clone(), Some(typed.to_owned()));
    for (typed, code) in [("", "missing_passphrase"), ("wrong", "wrong_passphrase")] {
        assert_eq!(import(typed).await.expect_err("it is sealed").code, code);
    }
    assert_eq!(author_of(import(TYPED).await), author);
    second.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_wrong_or_missing_passphrase_file_is_named_beside_a_field() {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let first = app(&folder, &[]);
    author_of(first.open().await);
    first.close().await;

    let again = app(&folder, &[]);
    let file = folder.path().join("passphrase");
    let expected = KeyStep::TypePassphrase {
        vault: again.home.vault().display().to_string(),
        passphrase_file: Some(file.display().to_string()),
    };
    std::fs::write(&file, "another horse\n").expect("written");
    assert_eq!(step_of(again.open().await), expected);
    std::fs::remove_file(&file).expect("removed");
    assert_eq!(step_of(again.open().await), expected);
}

#[tokio::test(flavor = "multi_thread")]
async fn an_own_passphrase_is_asked_for_at_the_next_start() {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let start = || {
        let mut app = app(&folder, &[]);
        app.flags.retain(|flag| !flag.starts_with("keyring."));
        app
    };
    let first = start();
    let weak = first.keep_keys_in_file(Some("short".to_owned())).await;
    assert_eq!(weak.expect_err("too short").problem.kind, "weak_passphrase");
    let author = author_of(first.keep_keys_in_file(Some(TYPED.to_owned())).await);
    first.close().await;
    assert!(!made_passphrase_file(&first.home).exists());

    let again = start();
    let expected = KeyStep::TypePassphrase {
        vault: again.home.vault().display().to_string(),
        passphrase_file: None,
    };
    assert_eq!(step_of(again.open().await), expected);
    assert_eq!(step_of(again.unlock("wrong".to_owned()).await), expected);
    assert_eq!(author_of(again.unlock(TYPED.to_owned()).await), author);
    again.close().await;
}
