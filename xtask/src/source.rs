//! Tells product code from tests, comments and blank lines, for `coverage` and `size`.
//!
//! It reads lines and parses nothing, so it relies on the layout that rustfmt and Prettier give.

use std::path::Path;

/// Whether a file or folder below a `src` holds tests, or what only tests use.
pub fn is_test_code(path: &Path) -> bool {
    path.iter().filter_map(|part| part.to_str()).any(|part| {
        matches!(part, "tests" | "tests.rs" | "testing" | "testing.rs") || part.contains(".test.")
    })
}

/// Numbers, from 1, of the lines of Rust that are neither blank, nor comment, nor in a test module.
pub fn rust_lines(text: &str) -> Vec<usize> {
    let mut numbers = Vec::new();
    let mut is_test_next = false;
    let mut is_in_tests = false;
    for (index, line) in text.lines().enumerate() {
        if line == "#[cfg(test)]" || line.starts_with("#[cfg(all(test,") {
            is_test_next = true;
            continue;
        }
        if is_test_next {
            is_in_tests = line.split(' ').any(|word| word == "mod") && line.ends_with('{');
            is_test_next = line.starts_with("#[");
        }
        let code = line.trim();
        if !is_in_tests && !code.is_empty() && !code.starts_with("//") {
            numbers.push(index + 1);
        }
        if line == "}" {
            is_in_tests = false;
        }
    }
    numbers
}

/// Numbers, from 1, of the lines of TypeScript or JavaScript that are neither blank nor comment.
pub fn script_lines(text: &str) -> Vec<usize> {
    let mut numbers = Vec::new();
    let mut is_in_comment = false;
    for (index, line) in text.lines().enumerate() {
        let code = line.trim();
        if is_in_comment || code.starts_with("/*") || code.starts_with("{/*") {
            is_in_comment = !code.contains("*/");
        } else if !code.is_empty() && !code.starts_with("//") {
            numbers.push(index + 1);
        }
    }
    numbers
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tests_and_what_serves_them_are_test_code() {
        for path in [
            "engine/tests.rs",
            "writer/tests/a.rs",
            "testing/store.rs",
            "testing.rs",
            "screens/app.test.tsx",
        ] {
            assert!(is_test_code(Path::new(path)), "{path}");
        }
        for path in ["lib.rs", "engine/actor.rs", "latest.rs", "latest.ts"] {
            assert!(!is_test_code(Path::new(path)), "{path}");
        }
    }

    #[test]
    fn blank_lines_comments_and_the_test_module_are_no_code() {
        let text = "//! About.\n\nfn a() {\n    // why\n    b();\n}\n\n#[cfg(test)]\nmod tests;\n\
                    fn c() {}\n#[cfg(test)]\nmod more {\n    fn d() {}\n}\nfn e() {}\n\
                    #[cfg(all(test, unix))]\npub(super) mod tests {\n    fn f() {}\n}\n";
        assert_eq!(rust_lines(text), [3, 5, 6, 9, 10, 15]);
    }

    #[test]
    fn a_script_has_comments_of_three_forms() {
        let text =
            "// About.\n\n/** One. */\na();\n/*\nTwo.\n*/\n<p>\n  {/* Three. */}\n</p>; // why\n";
        assert_eq!(script_lines(text), [4, 8, 10]);
    }
}
