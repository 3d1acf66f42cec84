//! Whether a text names somebody.
//!
//! Owns the rule, which the desktop app's `segments.ts` has, too: an `@` and the whole name, outside
//! of code and of web addresses. Must never be taken for an address: anybody may have the same name.

/// Whether the text has `@` and this name. That of "@Ann" is none of "Ann" in "@Anna".
pub fn is_mentioned(text: &str, name: &str) -> bool {
    if name.is_empty() {
        return false;
    }
    text.match_indices('@').any(|(at, _)| {
        let before = &text[..at];
        let rest = &text[at + 1..];
        rest.strip_prefix(name).is_some_and(|after| {
            let goes_on = is_in_word(name.chars().next_back()) && is_in_word(after.chars().next());
            !goes_on && !is_in_code(before, rest) && !is_in_address(before)
        })
    })
}

/// Letters of scripts without spaces do not hold a word together.
fn is_in_word(letter: Option<char>) -> bool {
    letter.is_some_and(|c| c.is_ascii_alphanumeric() || c == '_')
}

/// Between two backticks of one line.
fn is_in_code(before: &str, rest: &str) -> bool {
    let line = before.rsplit('\n').next().unwrap_or_default();
    let end = rest.split('\n').next().unwrap_or_default();
    line.matches('`').count() % 2 == 1 && end.contains('`')
}

fn is_in_address(before: &str) -> bool {
    let word = before.rsplit(char::is_whitespace).next();
    word.is_some_and(|word| word.contains("://"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mention_is_an_at_and_the_whole_name() {
        let cases = [
            ("@Ann, come", "Ann", true),
            ("so says @Ann", "Ann", true),
            ("@Anna, come", "Ann", false),
            ("@Ann_2", "Ann", false),
            ("Ann, come", "Ann", false),
            ("@ann", "Ann", false),
            ("@Anna and @Ann", "Ann", true),
            ("@佐々木さん、どうぞ", "佐々木", true),
            ("@Aya Kitamura お願いします", "Aya Kitamura", true),
            ("@Ayaさん", "Aya", true),
            ("the key `@Ann` is", "Ann", false),
            ("a ` alone and @Ann", "Ann", true),
            ("`code` and @Ann", "Ann", true),
            ("https://example.org/@Ann", "Ann", false),
            ("https://example.org/ @Ann", "Ann", true),
            ("@", "", false),
        ];
        for (text, name, expected) in cases {
            assert_eq!(is_mentioned(text, name), expected, "{name} in {text}");
        }
    }
}
