//! Tests that errors become failures with the right text and exit code, and that their JSON suits other versions.

use std::io;

use kukuri_domain::{
    entry::{EntryKeyError, ValueError},
    event::ProfileError,
    roster::{OwnerKeyError, SecretKind, TicketError},
    search::SearchQueryError,
    topic::TopicNameError,
};
use kukuri_protocol::membership::Refused;
use serde_json::json;

use super::*;
use crate::{
    catalogue::problems::{KeyProblem, KeyRemedy},
    ports::VaultError,
};

fn over_the_socket(failure: &Failure) -> Failure {
    serde_json::from_value(json!(failure)).expect("a failure")
}

/// The log has the text of an error, and the user that of its problem: a search finds both.
#[test]
fn an_error_keeps_its_text_and_its_exit_code() {
    fn check(exit: u8, error: impl fmt::Display + Into<Failure>) {
        let text = error.to_string();
        let failure: Failure = error.into();
        assert_eq!((&failure.message, failure.exit() as u8), (&text, exit));
        assert!(!failure.heading().ja.is_ascii(), "{text}");
        assert_eq!(over_the_socket(&failure), failure);
    }
    let found = SecretKind::Pairing;
    let wanted = SecretKind::Ticket;
    check(2, TopicNameError::TooLong(65));
    check(2, TopicNameError::Control('\t'));
    check(2, TopicNameError::Secret(found));
    check(2, SearchQueryError::TooLong(300));
    check(5, NetworkError::PortTaken { port: 1 });
    check(6, &VaultError::WrongPassphrase);
    check(6, &VaultError::PaddedPassphrase("file".into()));
    check(7, StoreError::NewerSchema { found: 9, known: 1 });
    check(8, Refused::NoSuchPerson);
    check(9, TicketError::OtherKind { found, wanted });
    check(9, TicketError::TextTooLong);
    check(9, OwnerKeyError::Invalid);
    check(9, ProfileError::LongAbout(501));
    check(9, EntryKeyError::TooLong(257));
    check(9, ValueError::TooLong(70_000));
}

#[test]
fn the_socket_form_keeps_its_fields_and_gains_two() {
    let failure = Failure::not_joined(&"lobby".parse().expect("a name"));
    let expected = json!({
        "code": "not_joined",
        "message": "you have not joined #lobby",
        "details": [],
        "hint": "if you mean the public topic, which anybody can read, join it first",
        "problem": { "kind": "not_joined", "topic": "#lobby" },
        "remedy": { "kind": "join_topic", "topic": "lobby" },
    });
    assert_eq!(json!(failure), expected);
    assert_eq!(over_the_socket(&failure), failure);
}

#[test]
fn a_failure_of_another_version_keeps_its_english() {
    let expected = Failure {
        hint: Some("wait".to_owned()),
        words: None,
        ..Failure::new(Code::Refused, Words::new("a rule", "規則"))
    };
    let older = json!({
        "code": "refused", "message": "a rule", "hint": "wait",
        "advice": { "text": "wait", "values": {} },
    });
    let newer = json!({
        "code": "refused", "message": "a rule", "hint": "wait",
        "problem": { "kind": "new_rule", "since": 3 },
        "remedy": { "kind": "join_topic", "topic": ["another", "form"] },
    });
    for sent in [older, newer] {
        assert_eq!(serde_json::from_value(sent).ok(), Some(expected.clone()));
    }
}

#[test]
fn a_remedy_can_contain_another() {
    let repair = Box::new(KeyRemedy::TryAgain.into());
    let failure = Failure::from(KeyProblem::KeyringUnreachable)
        .remedy(KeyRemedy::RepairOrAvoidKeyring { repair });
    let words = over_the_socket(&failure).remedy.expect("a remedy").words();
    assert!(words.en.starts_with("try again; or to do"), "{words:?}");
    assert!(
        words.ja.starts_with("もう一度試してください。"),
        "{words:?}"
    );
}

#[test]
fn causes_come_once_and_before_the_note() {
    let failure = Failure::from(StoreError::Corrupt("bad page".into()));
    assert_eq!(
        failure.details,
        ["bad page", "kukuri has not changed the file"]
    );
}

#[test]
fn ctrl_c_at_the_passphrase_is_an_interruption() {
    let cause = io::Error::from(io::ErrorKind::Interrupted);
    let failure = Failure::from(&VaultError::Locked(Box::new(cause)));
    assert_eq!(failure.exit(), Exit::Interrupted);
}
