//! docs/reference/control.md names the methods of the source with their parameters, and the
//! events; and no others.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
};

use kukuri_application::views::TopicEvent;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::{
    client::{Params, Request},
    control::message::ConnectionRequest,
};

/// The names in the first column of a section's table, each with the second column of its row.
fn rows(section: &str) -> BTreeMap<String, String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/reference/control.md");
    let page = fs::read_to_string(path).expect("the page is there");
    let mut sections = page.split("\n## ");
    let section = sections.find(|text| text.starts_with(section));
    let lines = section.expect("the section is there").lines();
    let mut rows = BTreeMap::new();
    for row in lines.filter_map(|line| line.strip_prefix("| `")) {
        let (names, rest) = row.split_once("` |").expect("a name stands alone");
        let second = rest.split(" |").next().unwrap_or_default();
        rows.extend(names.split("`, `").map(|name| (name.into(), second.into())));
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
    let page: BTreeSet<String> = rows("Events").into_keys().collect();
    assert_eq!(page, source);
}

#[test]
fn the_page_names_the_methods_of_the_source_and_no_others() {
    let mut source = names_of::<Request>(json!("no.such"));
    source.extend(names_of::<ConnectionRequest>(json!("no.such")));
    assert!(source.contains("topic.join"), "{source:?}");
    let page: BTreeSet<String> = rows("Methods").into_keys().collect();
    assert_eq!(page, source);
}

#[test]
fn the_page_names_the_parameters_of_each_method() {
    let page = rows("Methods");
    for method in Request::METHODS {
        if let Params::Fields(fields) = method.params {
            for (field, _) in fields {
                let is_named = page[method.name].contains(&format!("`{field}`"));
                assert!(is_named, "the page lacks {field} of {}", method.name);
            }
        }
    }
}

/// Checks that the page names all parameters that a client gave, also those of queries.
pub(super) fn check_requests(said: &str) {
    let page = rows("Methods");
    for line in said.lines().filter_map(|line| line.strip_prefix("> ")) {
        let message: Value = serde_json::from_str(line).expect("a client speaks JSON");
        let method = message["method"].as_str().expect("a request has a method");
        for parameter in message["params"].as_object().expect("an object").keys() {
            let is_named = page[method].contains(&format!("`{parameter}`"));
            assert!(is_named, "the page lacks {parameter} of {method}");
        }
    }
}
