//! Splits the lines of `kukuri shell` into words, and quotes the keys and topics that people copy.
//!
//! Others choose these keys and names, and people paste them into a shell that kukuri cannot know.
//! So [`literal`] writes only what bash, zsh, fish, PowerShell and `kukuri shell` all read as the
//! same text. Must never show a character that reorders or hides the text around it, and writes its
//! code point instead. Existing crates for splitting shell lines do not fit: they do not return the
//! unfinished word, which completion needs, and do not read code points.

use kukuri_application::{catalogue::Words, views::TopicView};
use kukuri_domain::{TopicId, TopicName};
use kukuri_node::{Code, Failure};
use thiserror::Error;

use crate::text;

/// The reason why a line cannot be split into words.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum QuoteError {
    /// A quote begins and does not end.
    #[error("the quote {0} is not closed")]
    Open(char),
    /// A backslash in double quotes is followed by an unknown escape.
    #[error("after a backslash in double quotes n, t, r, \", \\ or u{{...}} is expected")]
    Escape,
    /// A line ends with a backslash.
    #[error("there is nothing behind the backslash at the end")]
    End,
}

impl From<QuoteError> for Failure {
    fn from(error: QuoteError) -> Self {
        let japanese = match error {
            QuoteError::Open(quote) => &format!("引用符 {quote} が閉じていません"),
            QuoteError::Escape => {
                "二重引用符の中でバックスラッシュの後に書けるのは n、t、r、\"、\\、u{...} だけです"
            }
            QuoteError::End => "行末のバックスラッシュの後に何もありません",
        };
        Self::new(Code::Usage, Words::new(error.to_string(), japanese))
    }
}

/// A word of a line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Word {
    /// The word's text, without quotes and escapes.
    pub text: String,
    /// Byte at which it begins, with its quote.
    pub start: usize,
}

/// The words of a line: separated by blanks, unless these stand in quotes or behind a backslash.
///
/// # Errors
/// [`QuoteError`], with the words before it and what was read of the one that does not end.
pub fn words(line: &str) -> Result<Vec<Word>, (QuoteError, Vec<Word>)> {
    let mut words = Vec::new();
    let mut chars = line.char_indices().peekable();
    loop {
        while chars.next_if(|(_, c)| c.is_whitespace()).is_some() {}
        let Some(&(start, _)) = chars.peek() else {
            return Ok(words);
        };
        let mut text = String::new();
        let read = read_word(&mut chars, &mut text);
        words.push(Word { text, start });
        if let Err(error) = read {
            return Err((error, words));
        }
    }
}

type Chars<'a> = std::iter::Peekable<std::str::CharIndices<'a>>;

fn read_word(chars: &mut Chars<'_>, text: &mut String) -> Result<(), QuoteError> {
    while let Some((_, c)) = chars.next_if(|(_, c)| !c.is_whitespace()) {
        match c {
            '\'' => loop {
                match chars.next() {
                    Some((_, '\'')) => break,
                    Some((_, c)) => text.push(c),
                    None => return Err(QuoteError::Open('\'')),
                }
            },
            '"' => loop {
                match chars.next() {
                    Some((_, '"')) => break,
                    Some((_, '\\')) => text.push(escaped(chars)?),
                    Some((_, c)) => text.push(c),
                    None => return Err(QuoteError::Open('"')),
                }
            },
            '\\' => match chars.next() {
                Some((_, c)) => text.push(c),
                None => return Err(QuoteError::End),
            },
            c => text.push(c),
        }
    }
    Ok(())
}

/// Reads the escape that follows a backslash in double quotes.
fn escaped(chars: &mut Chars<'_>) -> Result<char, QuoteError> {
    match chars.next() {
        Some((_, 'n')) => Ok('\n'),
        Some((_, 't')) => Ok('\t'),
        Some((_, 'r')) => Ok('\r'),
        Some((_, c @ ('"' | '\\'))) => Ok(c),
        Some((_, 'u')) => {
            if chars.next_if(|(_, c)| *c == '{').is_none() {
                return Err(QuoteError::Escape);
            }
            let mut digits = String::new();
            loop {
                match chars.next() {
                    Some((_, '}')) => break,
                    Some((_, c)) if c.is_ascii_hexdigit() && digits.len() < 6 => digits.push(c),
                    Some(_) => return Err(QuoteError::Escape),
                    None => return Err(QuoteError::Open('"')),
                }
            }
            let code = u32::from_str_radix(&digits, 16).map_err(|_| QuoteError::Escape)?;
            char::from_u32(code).ok_or(QuoteError::Escape)
        }
        Some(_) => Err(QuoteError::Escape),
        None => Err(QuoteError::Open('"')),
    }
}

/// The text as one argument that every shell passes on unchanged, and that is no flag. Returns `None`
/// if the shells have no spelling in common.
pub fn literal(text: &str) -> Option<String> {
    if text.is_empty() || text.starts_with('-') || text.contains(is_hidden) {
        None
    } else if text.chars().all(is_plain) && !text.starts_with(['@', '=']) {
        Some(text.to_owned())
    } else if !text.contains(acts_in_double_quotes) {
        Some(format!("\"{text}\""))
    } else if !text.contains(acts_in_single_quotes) {
        Some(format!("'{text}'"))
    } else {
        None
    }
}

fn is_plain(c: char) -> bool {
    c.is_alphanumeric() || "-_./:+@=".contains(c)
}

/// bash expands its history at `!`, PowerShell takes typographic quotes for plain ones, and `cmd`
/// expands `%`.
fn acts_in_double_quotes(c: char) -> bool {
    matches!(c, '"' | '\\' | '$' | '`' | '!' | '\u{201c}'..='\u{201e}') || cfg!(windows) && c == '%'
}

/// fish reads backslashes there. `cmd` knows no single quotes, and Windows PowerShell passes `"` on
/// without an escape.
fn acts_in_single_quotes(c: char) -> bool {
    matches!(c, '\'' | '\\' | '\u{2018}'..='\u{201b}') || cfg!(windows) && "\"&|<>^%".contains(c)
}

/// The text for a column or for completion: its [`literal`], or else with escapes that `kukuri shell`
/// reads, and that other shells pass on as they are.
pub fn quoted(text: &str) -> String {
    literal(text).unwrap_or_else(|| {
        let escapes = text.char_indices().map(|(at, c)| match c {
            '\\' => escape(c),
            c if acts_in_double_quotes(c) || (at, c) == (0, '-') => c.escape_unicode().to_string(),
            c => escape(c),
        });
        format!("\"{}\"", escapes.collect::<String>())
    })
}

/// A key for the command in a hint, or the placeholder `KEY`.
pub fn key_argument(key: &str) -> String {
    literal(key).unwrap_or_else(|| "KEY".to_owned())
}

/// A topic's name for the command in a hint, or the placeholder `TOPIC`.
pub fn argument(topic: &TopicName) -> String {
    topic_literal(topic).unwrap_or_else(|| "TOPIC".to_owned())
}

/// A joined topic for the command in a hint: its name, or else its id.
pub fn name_or_id(topic: &TopicView) -> String {
    topic_literal(&topic.name).unwrap_or_else(|| format!("id:{}", topic.id.short()))
}

/// A topic's name for a column. One that is more than plain words is quoted, and has its id beside it if
/// shells read no spelling of it.
pub fn column(name: &TopicName, id: TopicId) -> String {
    let is_usual = |c: char| is_plain(c) || c == ' ' || !c.is_ascii();
    let name = name.as_str();
    if name.chars().all(is_usual) {
        name.to_owned()
    } else {
        literal(name).unwrap_or_else(|| format!("{} id:{}", quoted(name), id.short()))
    }
}

fn topic_literal(topic: &TopicName) -> Option<String> {
    let name = topic.as_str();
    // After a '#', a name is neither a flag nor an id, and keeps a '#' of its own.
    if name.starts_with(['-', '#']) || name.starts_with("id:") {
        literal(&format!("#{name}"))
    } else {
        literal(name)
    }
}

/// A value in double quotes, on one line. It is for reading and for `kukuri shell`, not for other shells.
pub fn in_quotes(text: &str) -> String {
    let escaped = text::escaped(text, |c, safe| safe.push_str(&escape(c)));
    format!("\"{escaped}\"")
}

fn escape(c: char) -> String {
    match c {
        '"' | '\\' | '\n' | '\t' | '\r' => c.escape_default().to_string(),
        c if is_hidden(c) => c.escape_unicode().to_string(),
        c => c.to_string(),
    }
}

fn is_hidden(c: char) -> bool {
    c.is_control() || text::is_treacherous(c)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(line: &str) -> Vec<String> {
        let words = words(line).expect("words");
        words.into_iter().map(|word| word.text).collect()
    }

    #[test]
    fn blanks_separate_words_and_quotes_hold_them_together() {
        for (line, expected) in [
            ("", &[][..]),
            ("  get  a ", &["get", "a"]),
            ("add a 'b c'", &["add", "a", "b c"]),
            (
                r#"add a "b \"c\"\n\u{1f411}\\""#,
                &["add", "a", "b \"c\"\n🐑\\"],
            ),
            (r"add a b\ c", &["add", "a", "b c"]),
            (r"add a 'b\n'", &["add", "a", r"b\n"]),
            ("add pre'mid dle'post ''", &["add", "premid dlepost", ""]),
            ("明日　東京", &["明日", "東京"]),
        ] {
            assert_eq!(texts(line), expected, "{line}");
        }
    }

    #[test]
    fn what_does_not_end_is_named_and_what_was_read_is_kept() {
        for (line, error) in [
            ("get 'a", QuoteError::Open('\'')),
            ("get \"a", QuoteError::Open('"')),
            ("get \"\\x\"", QuoteError::Escape),
            ("get \"\\u{110000}\"", QuoteError::Escape),
            ("get \"\\u{12", QuoteError::Open('"')),
            ("get a\\", QuoteError::End),
        ] {
            let (found, words) = words(line).expect_err(line);
            assert_eq!(found, error, "{line}");
            assert_eq!(words[0].text, "get");
        }
        let (_, read) = words("get 'a b").expect_err("open");
        assert_eq!((read[1].text.as_str(), read[1].start), ("a b", 4));
    }

    #[test]
    fn what_is_shown_can_be_typed() {
        let odd = [
            "",
            "plain/key",
            "a b",
            "-x",
            "#x",
            "it's",
            "a\"b",
            "a\\b",
            "a\nb\tc\r",
            "\x1b[2J",
            "\u{202e}x",
            "\u{9b}31m",
            "👩‍👩‍👧",
            "明日",
            "a\u{3000}b",
        ];
        for text in odd {
            let shown = quoted(text);
            assert_eq!(texts(&shown), [text], "{shown}");
            assert_eq!(texts(&in_quotes(text)), [text]);
            let is_safe = shown.chars().all(|c| !is_hidden(c));
            assert!(is_safe, "{shown:?}");
        }
        assert_eq!(quoted("config/colour"), "config/colour");
    }

    #[test]
    fn a_key_is_quoted_so_that_no_shell_expands_it() {
        for (key, in_hint, in_column) in [
            ("a/b.c", "a/b.c", "a/b.c"),
            ("a;b", r#""a;b""#, r#""a;b""#),
            ("it's", r#""it's""#, r#""it's""#),
            ("a/$(touch x)", "'a/$(touch x)'", "'a/$(touch x)'"),
            ("it's $a", "KEY", r#""it's \u{24}a""#),
            (r"a\", "KEY", r#""a\\""#),
            ("--home=x", "KEY", r#""\u{2d}-home=x""#),
        ] {
            assert_eq!(key_argument(key), in_hint);
            assert_eq!(quoted(key), in_column);
            assert_eq!(texts(in_column), [key]);
        }
    }

    proptest::proptest! {
        #[test]
        fn parser_whatever_is_quoted_is_read_again(text in ".*", line in "[\"'\\\\ a-z{}0-9]*") {
            proptest::prop_assert_eq!(texts(&quoted(&text)), [text]);
            // Whatever is typed is read or refused.
            let _read = words(&line);
        }
    }
}
