//! The catalogue against the code.

mod diagnoses;

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
};

use kukuri_application::{
    reasons::{Reason, SourceState},
    views::{SourceReasons, SourceView},
};
use kukuri_domain::{PeerId, peer::SourceKind};

use super::*;

/// Texts of the catalogue that the code makes at run time, or other crates do.
const MADE_ELSEWHERE: [&str; 10] = [
    "{n} file",
    "{n} post",
    "{n} older post",
    "{n} other post",
    "{n} missed post",
    "{n} answer",
    "{n} member",
    "{n} node",
    "{n} peer",
    "{n} topic",
];

fn sources(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).expect("the sources are there") {
        let path = entry.expect("readable").path();
        if path.is_dir() {
            sources(&path, found);
        } else if path.extension().is_some_and(|extension| extension == "rs")
            && !path
                .iter()
                .any(|part| part == "language" || part == "language.rs")
        {
            found.push(path);
        }
    }
}

/// A string literal at the beginning of this text, as the compiler reads it.
fn literal(text: &str) -> Option<String> {
    let mut chars = text.trim_start().strip_prefix('"')?.chars().peekable();
    let mut value = String::new();
    loop {
        match chars.next()? {
            '"' => return Some(value),
            '\\' => match chars.next()? {
                'n' => value.push('\n'),
                '\n' => while chars.next_if(|c| c.is_whitespace()).is_some() {},
                c @ ('"' | '\\') => value.push(c),
                other => panic!("an escape that the test does not know: {other}"),
            },
            c => value.push(c),
        }
    }
}

/// The texts that the code says, and where.
fn said() -> BTreeMap<String, PathBuf> {
    let said = literals_after(&["say!("]);
    assert!(
        said.len() > 100,
        "the sources were not understood: {said:?}"
    );
    said
}

/// The string literals that stand right behind one of these, and where.
fn literals_after(begins: &[&str]) -> BTreeMap<String, PathBuf> {
    let mut files = Vec::new();
    for folder in ["src", "../app-cli/src", "../wiring/src", "../node/src"] {
        sources(
            &Path::new(env!("CARGO_MANIFEST_DIR")).join(folder),
            &mut files,
        );
    }
    let mut said = BTreeMap::new();
    for file in files {
        let code = fs::read_to_string(&file).expect("readable");
        let code = code.split("#[cfg(test)]\nmod tests {").next();
        let code = code.unwrap_or_default();
        for begin in begins {
            for (at, _) in code.match_indices(begin) {
                if let Some(text) = literal(&code[at + begin.len()..]) {
                    said.insert(text, file.clone());
                }
            }
        }
    }
    said
}

/// Hints that are given as a literal, in this crate and in those below.
#[test]
fn every_hint_has_its_japanese() {
    let advice = literals_after(&[".hint("]);
    assert!(advice.len() > 20, "the sources were not understood");
    let missing: Vec<_> = advice
        .into_iter()
        .filter(|(text, _)| of_catalogue(text).is_none())
        .collect();
    assert!(missing.is_empty(), "no Japanese: {missing:#?}");
}

#[test]
fn all_that_is_said_has_its_japanese() {
    let missing: Vec<_> = said()
        .into_iter()
        .filter(|(text, _)| of_catalogue(text).is_none())
        .collect();
    assert!(missing.is_empty(), "no Japanese: {missing:#?}");
}

#[test]
fn the_catalogue_holds_nothing_that_is_not_said() {
    let said = said();
    let unused: Vec<&str> = ja::COMMANDS
        .iter()
        .flat_map(|(_, said)| *said)
        .chain(ja::WORDS)
        .map(|(english, _)| *english)
        .filter(|english| !said.contains_key(*english) && !MADE_ELSEWHERE.contains(english))
        .collect();
    assert!(unused.is_empty(), "nobody says: {unused:#?}");
}

#[test]
fn a_text_is_in_the_catalogue_once() {
    let mut seen = BTreeSet::new();
    for (english, _) in entries() {
        assert!(seen.insert(english), "twice: {english}");
    }
}

#[test]
fn both_languages_have_the_same_places() {
    let places = |text: &str| -> BTreeSet<String> {
        let names = text
            .split('{')
            .skip(1)
            .filter_map(|rest| rest.split_once('}'));
        names.map(|(name, _)| name.to_owned()).collect()
    };
    for (english, japanese) in entries() {
        assert_eq!(places(english), places(japanese), "{english}");
    }
}

#[test]
fn the_japanese_is_japanese() {
    for (english, japanese) in entries() {
        let is_name = matches!(english, "lan" | "by LAN" | "by DHT") || english == ", {rtt}";
        assert!(is_name || !japanese.is_ascii(), "{english}");
        assert!(!japanese.contains(['!', '！']), "{japanese}");
        assert!(is_name || english != japanese, "{english}");
    }
}

#[test]
fn values_are_taken_as_they_are() {
    let name: &dyn Display = &"{took}";
    assert_eq!(
        filled("{peer} {took}", &[("peer", name), ("took", &1)]),
        "{took} 1"
    );
    assert_eq!(filled("an open {place} {", &[]), "an open {place} {");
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
    let said = || (source_state(&source), source_result(&source));
    let english = "reached 3f3f3f3f; own record published at 1.4 s";
    assert_eq!(said(), ("tried at 0.4 s".into(), english.into()));
    let japanese = "3f3f3f3f に到達; 自分のレコードを 1.4 秒に公開";
    assert_eq!(in_japanese(said), ("0.4 秒に確認".into(), japanese.into()));
}
