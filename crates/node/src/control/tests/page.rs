//! docs/reference/control.md names the events and the connection's own methods, and no others. It also explains each
//! type of a method that the page's bindings lack.

use std::{collections::BTreeSet, fs, path::Path};

use kukuri_application::views::TopicEvent;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::methods::named_types;
use crate::control::message::ConnectionRequest;

/// Reads a file of the repository.
fn read(path: &str) -> String {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    fs::read_to_string(root.join(path)).expect("the file is there")
}

/// The names in the first column of a section's table.
fn rows(section: &str) -> BTreeSet<String> {
    let page = read("docs/reference/control.md");
    let mut sections = page.split("\n## ");
    let section = sections.find(|text| text.starts_with(section));
    let lines = section.expect("the section is there").lines();
    let mut rows = BTreeSet::new();
    for row in lines.filter_map(|line| line.strip_prefix("| `")) {
        let (names, _) = row.split_once("` |").expect("a name stands alone");
        rows.extend(names.split("`, `").map(str::to_owned));
    }
    rows
}

/// The names of an enum's variants: serde lists them when it refuses another name.
fn names_of<T: DeserializeOwned>(other: Value) -> BTreeSet<String> {
    let error = serde_json::from_value::<T>(other).map(drop);
    let error = error.expect_err("there is no such name").to_string();
    let names = error.split('`').skip(3).step_by(2);
    names.map(str::to_owned).collect()
}

#[test]
fn the_page_names_the_events_of_the_source_and_no_others() {
    let source = names_of::<TopicEvent>(json!({ "type": "no.such" }));
    assert!(source.contains("post_state"), "{source:?}");
    assert_eq!(rows("Events"), source);
}

#[test]
fn the_page_names_the_methods_of_a_connection_and_no_others() {
    let source = names_of::<ConnectionRequest>(json!("no.such"));
    assert!(source.contains("hello"), "{source:?}");
    assert_eq!(rows("Methods"), source);
}

#[test]
fn the_page_explains_the_types_that_the_bindings_lack() {
    let bindings = read("ui/src/ipc/bindings.ts");
    let mut lacking = named_types();
    lacking.retain(|name| !bindings.contains(&format!("export type {name} =")));
    assert_eq!(rows("Types"), lacking);
}
