//! Text from outside, in files, pipes and pastes: its encoding, its line ends and its fixed words.
//!
//! Text is UTF-8, unless a byte-order mark says that it is UTF-16. Must never guess at an encoding (ADR 0118).

use std::borrow::Cow;

use encoding_rs::{DecoderResult, UTF_8};
use thiserror::Error;

/// The byte-order mark, which Windows programs write before a text.
pub const MARK: char = '\u{FEFF}';

/// The error for bytes that do not decode, or that decode to a zero.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("is not UTF-8 text at line {line}")]
pub struct NotText {
    /// The first wrong line, counted from 1.
    pub line: u64,
}

/// The text of these bytes, without the byte-order mark before it. Line ends stay as they are.
///
/// # Errors
/// [`NotText`].
pub fn text_of(bytes: &[u8]) -> Result<String, NotText> {
    let (text, _, is_malformed) = UTF_8.decode(bytes);
    if !is_malformed && !text.contains('\0') {
        return Ok(text.into_owned());
    }
    let wrong = text.find(['\0', char::REPLACEMENT_CHARACTER]);
    let before = with_plain_line_ends(&text[..wrong.unwrap_or(0)]);
    let line = before.split('\n').count() as u64;
    Err(NotText { line })
}

/// The text of these bytes with U+FFFD for what does not decode. It is for searching something that checks itself,
/// such as an invite in a mail, where the words around it do not matter.
pub fn lossy_text_of(bytes: &[u8]) -> String {
    UTF_8.decode(bytes).0.into_owned()
}

/// Decodes as [`text_of`] does, piece by piece, for input that is used before it ends.
#[derive(derive_more::Debug)]
#[debug("Decoder(..)")]
pub struct Decoder(encoding_rs::Decoder);

impl Default for Decoder {
    fn default() -> Self {
        Self(UTF_8.new_decoder())
    }
}

impl Decoder {
    /// Appends the text of the next bytes. An empty piece ends the input, and must be the last. What does not decode
    /// becomes a zero, which no text has.
    pub fn decode(&mut self, mut bytes: &[u8], text: &mut String) {
        let is_last = bytes.is_empty();
        loop {
            let (result, read) = self
                .0
                .decode_to_string_without_replacement(bytes, text, is_last);
            bytes = &bytes[read..];
            match result {
                DecoderResult::InputEmpty => return,
                DecoderResult::Malformed(..) => text.push('\0'),
                DecoderResult::OutputFull => text.reserve(bytes.len() + 16),
            }
        }
    }
}

/// Whether somebody has typed this fixed word, in any letter case and with any blanks around it.
pub fn is_word(typed: &str, word: &str) -> bool {
    typed.trim().eq_ignore_ascii_case(word)
}

/// The same text with `\n` at the end of each line, whichever system wrote it.
pub fn with_plain_line_ends(text: &str) -> Cow<'_, str> {
    if text.contains('\r') {
        Cow::Owned(text.replace("\r\n", "\n").replace('\r', "\n"))
    } else {
        Cow::Borrowed(text)
    }
}

/// A key or an id in one of the forms of NIP-19, as it was written: QR codes have it in capitals, and
/// mail programs break it into lines. A text in mixed case loses only its white space.
pub fn bech32_of(text: &str) -> Cow<'_, str> {
    let is_gap =
        |c: char| c.is_whitespace() || matches!(c, MARK | '\u{200B}' | '\u{2060}' | '\u{AD}');
    let is_shouted = !text.contains(|c: char| c.is_lowercase());
    let needs_change = text.contains(is_gap) || text.contains(|c: char| c.is_ascii_uppercase());
    if !needs_change {
        return Cow::Borrowed(text);
    }
    // Room for all at once: a growing buffer would leave copies of a secret behind.
    let mut plain = String::with_capacity(text.len());
    let kept = text.chars().filter(|c| !is_gap(*c));
    plain.extend(kept.map(|c| {
        if is_shouted {
            c.to_ascii_lowercase()
        } else {
            c
        }
    }));
    Cow::Owned(plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn utf16(text: &str, number: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(number).collect()
    }

    fn in_pieces(bytes: &[u8], size: usize) -> String {
        let mut decoder = Decoder::default();
        let mut text = String::new();
        for piece in bytes.chunks(size).chain([&[][..]]) {
            decoder.decode(piece, &mut text);
        }
        text
    }

    #[test]
    fn a_mark_names_the_encoding_and_is_no_part_of_the_text() {
        let text = "《猫》 é😊\r\n";
        let marked = format!("{MARK}{text}");
        for bytes in [
            text.as_bytes(),
            marked.as_bytes(),
            &utf16(&marked, u16::to_le_bytes),
            &utf16(&marked, u16::to_be_bytes),
        ] {
            assert_eq!(text_of(bytes).as_deref(), Ok(text));
            assert_eq!(lossy_text_of(bytes), text);
        }
        assert_eq!(text_of(b"").as_deref(), Ok(""));
        assert_eq!(text_of("\u{FFFD}".as_bytes()).as_deref(), Ok("\u{FFFD}"));
    }

    #[test]
    fn all_else_is_refused_with_its_line() {
        for (bytes, line) in [
            (&b"a\r\nb\rsch\xF6n\n"[..], 3),
            (b"a\nb\0", 2),
            // EUC-JP, UTF-16 without a mark, half a character of UTF-16, and UTF-32.
            (b"\xA4\xA2", 1),
            (b"h\0i\0", 1),
            (b"\xFF\xFE\n\0\x00\xD8", 2),
            (b"\xFF\xFE\0\0h\0\0\0", 1),
        ] {
            assert_eq!(text_of(bytes), Err(NotText { line }), "{bytes:?}");
        }
        assert_eq!(lossy_text_of(b"sch\xF6n"), "sch\u{FFFD}n");
    }

    proptest::proptest! {
        #[test]
        fn parser_pieces_decode_like_the_whole(
            mark in proptest::sample::select(vec![&b""[..], b"\xEF\xBB\xBF", b"\xFF\xFE", b"\xFE\xFF"]),
            text in ".{0,40}",
            rest in proptest::collection::vec(proptest::num::u8::ANY, 0..4),
            size in 1..50_usize,
        ) {
            let bytes = [mark, text.as_bytes(), &rest].concat();
            let pieces = Some(in_pieces(&bytes, size)).filter(|text| !text.contains('\0'));
            proptest::prop_assert_eq!(pieces, text_of(&bytes).ok());
        }
    }

    #[test]
    fn line_ends_of_all_systems_are_the_same() {
        assert_eq!(with_plain_line_ends("a\r\nb\rc\nd"), "a\nb\nc\nd");
        assert!(matches!(with_plain_line_ends("a\nb"), Cow::Borrowed(_)));
    }

    #[test]
    fn keys_lose_what_qr_codes_and_mail_programs_did_to_them() {
        assert_eq!(bech32_of("  NSEC1QQ\r\n PZRY\u{A0}9 "), "nsec1qqpzry9");
        assert_eq!(bech32_of("nsec1qq"), "nsec1qq");
        // Mixed case is a mistake (BIP-173), and stays one.
        assert_eq!(bech32_of("nSec1 qq"), "nSec1qq");
    }
}
