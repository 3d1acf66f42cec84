//! Whether a text names somebody.
//!
//! Owns the rule, which the page's `segments.ts` has, too: an `@` that begins a word, and the whole name in
//! any case and width, outside of code and of web addresses. Must never be taken for an address: anybody
//! may have the same name.

use unicode_normalization::UnicodeNormalization as _;

const SIGNS: [char; 2] = ['@', '＠'];

/// Whether the text has `@` and this name. That of "@Ann" is none of "Ann" in "@Anna".
pub fn is_mentioned(text: &str, name: &str) -> bool {
    if name.is_empty() || !text.contains(SIGNS) {
        return false;
    }
    let name = fold(name.chars());
    // A letter may be written as a base and two marks.
    let reach = 3 * name.chars().count() + 1;
    text.match_indices(SIGNS).any(|(at, sign)| {
        let before = &text[..at];
        let rest = fold(text[at + sign.len()..].chars().take(reach));
        rest.strip_prefix(&name).is_some_and(|after| {
            let goes_on = is_in_word(name.chars().next_back()) && is_in_word(after.chars().next());
            let is_in_mail = is_in_word(before.chars().next_back());
            !goes_on && !is_in_mail && !is_in_code(text, at) && !is_in_address(before)
        })
    })
}

fn fold(letters: impl Iterator<Item = char>) -> String {
    String::from_iter(letters.nfkc()).to_lowercase()
}

/// Letters of scripts without spaces do not hold a word together.
fn is_in_word(letter: Option<char>) -> bool {
    letter.is_some_and(|c| c.is_ascii_alphanumeric() || c == '_')
}

/// Between two backticks of one line. Those of faces such as (´・ω・`) begin no code.
fn is_in_code(text: &str, at: usize) -> bool {
    let mut start = text[..at].rfind('\n').map_or(0, |end| end + 1);
    let mut parts = text[start..]
        .split('\n')
        .next()
        .unwrap_or_default()
        .split('`')
        .peekable();
    let mut is_code = false;
    while let Some(part) = parts.next() {
        let is_face = part.contains('´') || part.trim_start_matches('*').starts_with([')', '）']);
        is_code &= !is_face && parts.peek().is_some();
        start += part.len() + 1;
        if start > at {
            return is_code;
        }
        is_code = !is_code;
    }
    false
}

/// Japanese follows an address without a space.
fn is_in_address(before: &str) -> bool {
    let word = before.rsplit(|c: char| !c.is_ascii_graphic()).next();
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
            ("@ann", "Ann", true),
            ("＠Ａｎｎ", "Ann", true),
            ("@ｼﾞｭﾝ", "ジュン", true),
            ("mail@Ann.example", "Ann", false),
            ("おはよう@Ann", "Ann", true),
            ("(´・ω・`) @Ann (`・ω・´)", "Ann", true),
            ("https://example.org/を見て@Ann", "Ann", true),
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
