//! Texts for the property tests of parsers.

use proptest::{strategy::Strategy, string::string_regex};

/// Texts that match a pattern. proptest would compile a bare `&str` again for each of 100,000 cases.
pub(crate) fn matching(pattern: &str) -> impl Strategy<Value = String> + use<> {
    string_regex(pattern).expect("a valid pattern")
}
