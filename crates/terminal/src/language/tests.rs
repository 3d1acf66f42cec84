//! Lines, causes, reasons and findings, in both languages.

use std::{collections::BTreeSet, fmt::Debug};

use kukuri_application::{
    catalogue::{
        causes::{Cause, Conclusion, Diagnosis},
        findings::Finding,
    },
    ports::Reason,
    views::{CheckName, CheckResult, CheckView, SourceReasons, SourceState, SourceView},
};
use kukuri_domain::{PeerId, peer::SourceKind};
use kukuri_node::Code;
use serde::de::DeserializeOwned;
use serde_json::json;

use crate::language::{self, in_japanese, say};

/// A value of each variant. serde lists the variants when it meets an unknown one, so a new variant
/// comes here by itself.
fn every<T: DeserializeOwned + Debug>() -> Vec<T> {
    let unknown = serde_json::from_value::<T>(json!({ "kind": "?" }));
    let listed = unknown.expect_err("no such kind").to_string();
    let (_, kinds) = listed.split_once("one of").expect("a list");
    let peer = PeerId([0x3f; 32]);
    let mut fields = json!({
        "address": "192.0.2.1", "usual": "192.0.2.2", "port": 4001, "peer": peer, "peers": [peer],
        "count": 2, "members": 2, "of": 3, "nodes": 4, "asked": 5, "topics": 2, "bytes": 6,
        "after_ms": 700, "took_ms": 8, "secs": 9, "time": "58 min", "size": "1 MB",
        "browser": "phone", "most": "5 GB", "free": "2 MB", "least": "1 GB",
        "version": "1.2.3", "holder": "42", "topic": "lobby", "is_wrong": false,
        "cause": "dht", "standing": "out", "code": "disk_full", "text": "EIO",
        "url": "https://home.example", "date": "2026-01-31", "folder": "/mnt", "days": 8,
        "files": 34, "posts": 3, "last": "2 GB",
    });
    fields["host"] = json!("one.example");
    fields["error"] = json!({ "kind": "silent" });
    fields["file"] = json!("/run/secrets/lab");
    fields["file_system"] = json!("nfs");
    fields["variable"] = json!("ALL_PROXY");
    for flag in ["is_usable", "by_dht", "by_relays", "by_mailboxes"] {
        fields[flag] = json!(true);
    }
    for size in ["own", "kept", "private"] {
        fields[size] = json!("1 GB");
    }
    fields["pause"] = json!("restored");
    fields["people"] = json!(["ken"]);
    let example = |kind: &str| {
        fields["kind"] = json!(kind);
        // `why` is a text, a reason, or words in both languages.
        let whys = [
            json!("EIO"),
            json!({ "kind": "timed_out" }),
            json!({ "en": "EIO", "ja": "EIO" }),
        ];
        let [text, reason, words] = whys.map(|why| {
            fields["why"] = why;
            serde_json::from_value::<T>(fields.clone())
        });
        text.or(reason).or(words).expect(kind)
    };
    kinds.split('`').skip(1).step_by(2).map(example).collect()
}

/// Each value has English words and Japanese words. Returns the fewest different texts in a language.
#[track_caller]
fn texts_of<T: Debug>(values: &[T], say: impl Fn(&T) -> String) -> usize {
    assert!(values.len() > 30, "{values:?}");
    let mut in_en = BTreeSet::new();
    let mut in_ja = BTreeSet::new();
    for value in values {
        let english = say(value);
        let japanese = in_japanese(|| say(value));
        assert!(english.is_ascii() && !english.is_empty(), "{value:?}");
        assert!(!japanese.is_ascii(), "{value:?}: {japanese}");
        assert!(!japanese.contains('{'), "{value:?}: {japanese}");
        in_en.insert(english);
        in_ja.insert(japanese);
    }
    in_en.len().min(in_ja.len())
}

#[test]
fn every_cause_has_words_of_its_own_and_a_remedy() {
    let found = |cause: &Cause| Conclusion::of([Diagnosis::from(*cause)]);
    let cause = |cause: &Cause| language::cause(&found(cause)).expect("a cause");
    let remedy = |cause: &Cause| language::remedy(&found(cause)).expect("a remedy");
    assert_eq!(texts_of(Cause::ALL, cause), Cause::ALL.len());
    texts_of(Cause::ALL, remedy);
}

#[test]
fn every_reason_has_words_of_its_own() {
    let mut reasons = every::<Reason>();
    // It carries the words of the system or of a library.
    reasons.retain(|reason| !matches!(reason, Reason::Other { .. }));
    let say = |reason: &Reason| {
        let state = SourceState::Waits;
        let result = vec![reason.clone()];
        let source = SourceView::new(SourceKind::Dht, true, SourceReasons { state, result });
        language::source_result(&source)
    };
    assert_eq!(texts_of(&reasons, say), reasons.len());
}

#[test]
fn every_finding_has_words_of_its_own() {
    let say = |finding: &Finding| {
        language::finding(&CheckView::new(
            CheckName::Node,
            CheckResult::Warn,
            finding.clone(),
            1,
        ))
    };
    let findings = every::<Finding>();
    assert_eq!(texts_of(&findings, say), findings.len());
    let briefly = |finding: &Finding| finding.brief().en.len() <= finding.to_string().len();
    assert!(findings.iter().all(briefly));
    let failures = Code::ALL.iter().map(|code| Finding::Failed {
        code: code.as_str().to_owned(),
        text: "EIO".to_owned(),
    });
    texts_of(&failures.collect::<Vec<_>>(), say);
}

#[test]
fn what_explain_gives_is_said_in_both_languages() {
    let peers = vec![PeerId([0x3f; 32])];
    let reasons = SourceReasons {
        state: SourceState::TriedAt { after_ms: 400 },
        result: vec![
            Reason::Reached { peers },
            Reason::PublishedAt { after_ms: 1_400 },
        ],
    };
    let source = SourceView::new(SourceKind::Dht, true, reasons);
    let said = || {
        (
            language::source_state(&source),
            language::source_result(&source),
        )
    };
    let english = "reached 3f3f3f3f; own record published at 1.4 s";
    assert_eq!(said(), ("tried at 0.4 s".into(), english.into()));
    let japanese = "3f3f3f3f に到達; 自分のレコードを 1.4 秒に公開";
    assert_eq!(in_japanese(said), ("0.4 秒に確認".into(), japanese.into()));
}

#[test]
fn a_line_takes_its_values_as_they_are_in_either_language() {
    let said = || say!("{who} in {n} s", "{n} 秒で {who}", who = "{n}", n = 2);
    assert_eq!(said(), "{n} in 2 s");
    assert_eq!(in_japanese(said), "2 秒で {n}");
}
