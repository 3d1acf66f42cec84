//! `cargo xtask size`: counts the lines of product code in each crate and in the page.
//!
//! It counts Rust, TypeScript and JavaScript. Blank lines, comments, tests, the fakes that only tests use, and
//! generated files do not count, and neither do the developers' tools.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::Context as _;

use crate::source::{is_test_code, rust_lines, script_lines};
use crate::workspace::Workspace;

/// The page's generated types, and its mock back end.
const LEFT_OUT: [&str; 4] = [
    "ui/src/ipc/bindings.ts",
    "ui/src/ipc/mock",
    "ui/src/ipc/mock.ts",
    "ui/src/main-mock.tsx",
];

/// Prints the lines of each part, and their sum.
///
/// # Errors
/// When a folder or a file cannot be read.
pub fn run(workspace: &Workspace) -> anyhow::Result<()> {
    let parts = measure(workspace.root())?;
    for (part, lines) in &parts {
        println!("{part:<24}{lines:>8}");
    }
    println!("{:<24}{:>8}", "total", parts.values().sum::<usize>());
    Ok(())
}

/// The lines of each crate and of the page, by their folders.
fn measure(root: &Path) -> anyhow::Result<BTreeMap<String, usize>> {
    let mut parts = vec!["ui".to_owned()];
    for entry in fs::read_dir(root.join("crates")).context("failed to list the crates")? {
        parts.push(format!("crates/{}", entry?.file_name().display()));
    }
    parts.retain(|part| root.join(part).is_dir());
    let count = |part: String| {
        let lines = count_lines(root, &Path::new(&part).join("src"))?;
        Ok((part, lines))
    };
    parts.into_iter().map(count).collect()
}

/// Counts the product code in a file or a folder, whose path is relative to `root`.
fn count_lines(root: &Path, path: &Path) -> anyhow::Result<usize> {
    if is_test_code(path) || LEFT_OUT.iter().any(|it| path == Path::new(it)) {
        return Ok(0);
    }
    let whole = root.join(path);
    let failed = || format!("failed to read {}", whole.display());
    if whole.is_dir() {
        let entries = fs::read_dir(&whole).with_context(failed)?;
        return entries
            .map(|entry| count_lines(root, &path.join(entry?.file_name())))
            .sum();
    }
    let lines_of = match path.extension().and_then(|it| it.to_str()) {
        Some("rs") => rust_lines,
        Some("ts" | "tsx" | "js") => script_lines,
        _ => return Ok(0),
    };
    Ok(lines_of(&fs::read_to_string(&whole).with_context(failed)?).len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_product_code_counts() {
        let root = tempfile::tempdir().expect("a folder");
        for path in [
            "crates/README.md",
            "crates/a/src/lib.rs",
            "crates/a/src/deep/er.rs",
            "crates/a/src/deep/tests.rs",
            "crates/a/src/testing/fake.rs",
            "crates/a/src/words.txt",
            "crates/a/tests/all.rs",
            "crates/b/src/main.rs",
            "tools/lab/src/main.rs",
            "ui/src/App.tsx",
            "ui/src/App.test.tsx",
            "ui/src/ipc/bindings.ts",
            "ui/src/ipc/index.ts",
            "ui/src/ipc/mock/world.ts",
            "ui/src/tunnel/worker.js",
        ] {
            let path = root.path().join(path);
            fs::create_dir_all(path.parent().expect("a parent")).expect("made");
            fs::write(path, "// Why.\none();\n\ntwo();\n").expect("written");
        }
        let expected = [("crates/a", 4), ("crates/b", 2), ("ui", 6)];
        let expected = expected.map(|(part, lines)| (part.to_owned(), lines));
        assert_eq!(measure(root.path()).expect("counted"), expected.into());
    }

    #[test]
    fn the_paths_that_are_left_out_exist() {
        for path in LEFT_OUT {
            assert!(Workspace::here().root().join(path).exists(), "{path}");
        }
    }
}
