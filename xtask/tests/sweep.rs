//! Fails when `cargo xtask bench sweep` would leave out a request without saying why.

use std::{collections::BTreeSet, fs};

use xtask::workspace::Workspace;

#[test]
fn each_request_is_swept_or_exempted_by_name() {
    let read = |path| fs::read_to_string(Workspace::here().root().join(path)).expect("a file");
    let reference = read("docs/reference/methods.md");
    let rows = reference.lines().filter_map(|row| row.strip_prefix("| `"));
    let methods = BTreeSet::from_iter(rows.filter_map(|row| row.split('`').next()));
    let table = read("tools/bench/sweep.txt");
    let rows = table.lines().filter(|row| !row.starts_with('#'));
    let named = BTreeSet::from_iter(rows.filter_map(|row| row.split_whitespace().next()));
    assert!(methods.len() > 100, "{methods:?}");
    let unmatched = Vec::from_iter(methods.symmetric_difference(&named));
    assert_eq!(unmatched, [&""; 0]);
}
