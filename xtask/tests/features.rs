//! Fails when `cargo xtask test` would compile the demo's dependencies again, or when the demo gets
//! the switches that only tests may have.
//!
//! Cargo builds a library once for each set of features, and then everything that depends on it.
//! `cargo tree --edges features --invert NAME --workspace` shows who switches a feature on.

#![cfg(target_os = "linux")]

use std::collections::BTreeSet;

use xtask::built::Packages;
use xtask::workspace::{self, Workspace};

/// Libraries to which the tests add features. They are small, and few others depend on them.
const BUILT_TWICE: [&str; 3] = ["regex-syntax", "serde_spanned", "toml"];

const DEMO: [&str; 2] = ["--package=kukuri-cli", "--edges=normal,build"];

/// Each package of a build, as `NAME VERSION [FEATURES]`.
fn packages(selection: &[&str]) -> BTreeSet<String> {
    let mut tree = Workspace::here().cargo_with(&["tree", "--locked", "--prefix=none"]);
    tree.arg("--format={p} [{f}]").args(selection);
    let text = workspace::capture(tree).expect("cargo prints the tree");
    let lines = text.lines().map(|line| line.trim_end_matches(" (*)"));
    lines.map(str::to_owned).collect()
}

fn is_ours(package: &str) -> bool {
    package.starts_with("kukuri-")
}

#[test]
fn the_ordinary_tests_reuse_the_dependencies_of_the_demo() {
    let demo = packages(&DEMO);
    let tests = packages(&Packages::WithoutDesktop.args(&Workspace::here()));
    let changed = demo.difference(&tests).filter(|package| !is_ours(package));
    let names: Vec<&str> = changed.filter_map(|it| it.split(' ').next()).collect();
    assert_eq!(names, BUILT_TWICE, "the tests change their features");
}

#[test]
fn the_demo_has_no_fakes_and_no_switches_for_safeguards() {
    let for_tests = |selection: &[&str]| {
        let mut packages = packages(selection);
        packages.retain(|it| is_ours(it) && it.split(['[', ',', ']']).any(|it| it == "testing"));
        packages
    };
    assert_eq!(for_tests(&DEMO), BTreeSet::new());
    assert_ne!(for_tests(&["--package=kukuri-cli"]), BTreeSet::new());
}
