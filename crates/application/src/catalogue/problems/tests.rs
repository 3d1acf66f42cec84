//! Checks every row of every table of problems and remedies, for example that both languages name the same fields.

use std::collections::BTreeSet;

use serde_json::json;

use super::{NodeProblem, Problem, Remedy};
use crate::catalogue::failure::Code;

fn rows(
    tables: &'static [&'static [[&'static str; 3]]],
) -> impl Iterator<Item = [&'static str; 3]> {
    tables.iter().flat_map(|table| table.iter().copied())
}

fn all_rows() -> impl Iterator<Item = [&'static str; 3]> {
    rows(Problem::TABLES).chain(rows(Remedy::TABLES))
}

/// The fields and constants in a text. A constant's Japanese has the suffix `_JA`.
fn placeholders(text: &str) -> BTreeSet<&str> {
    let names = text.split('{').filter_map(|rest| rest.split_once('}'));
    names
        .map(|(name, _)| name.trim_end_matches("_JA"))
        .collect()
}

#[test]
fn both_languages_name_the_same_fields_and_limits() {
    for [name, en, ja] in all_rows() {
        assert!(en.is_ascii() && !en.is_empty() && !ja.is_ascii(), "{name}");
        assert_eq!(placeholders(en), placeholders(ja), "{name}");
    }
    for code in Code::ALL {
        assert!(!code.meaning().ja.is_ascii(), "{code:?}");
    }
}

/// JSON does not name the area, so a second row of one name would be read as the first.
#[test]
fn a_kind_occurs_in_one_area() {
    for tables in [Problem::TABLES, Remedy::TABLES] {
        let mut seen = BTreeSet::new();
        for [name, ..] in rows(tables) {
            assert!(seen.insert(name), "twice: {name}");
        }
    }
}

#[test]
fn json_is_read_by_its_kind_and_may_have_more_fields() {
    let read = |json| serde_json::from_value::<Problem>(json).ok();
    assert_eq!(
        read(json!({ "kind": "port_taken", "port": 1, "since": 3 })),
        Some(NodeProblem::PortTaken { port: 1 }.into())
    );
    for other in [
        json!({ "kind": "port_taken" }),
        json!({ "kind": "port_taken", "port": "one" }),
        json!({ "kind": "new_rule" }),
        json!({ "kind": "_未知" }),
        json!("port_taken"),
    ] {
        assert_eq!(read(other.clone()), None, "{other}");
    }
}

#[test]
fn no_text_names_a_flag_or_a_command() {
    // After the program's name, these words go on with a sentence and begin no command.
    let prose = [
        "itself", "could", "for", "has", "changed", "made", "cannot", "does", "did", "is",
        "running",
    ];
    for [name, en, ja] in all_rows() {
        for text in [en, ja] {
            assert!(!text.contains("--"), "{name}: {text}");
            for rest in text.split("kukuri ").skip(1) {
                let word = rest.split(|c: char| !c.is_ascii_lowercase()).next();
                let word = word.unwrap_or_default();
                assert!(word.is_empty() || prose.contains(&word), "{name}: {text}");
            }
        }
    }
}
