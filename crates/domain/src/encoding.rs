//! Text from outside, in files, pipes and pastes: encodings, byte-order marks, line ends.
//!
//! Owns what counts as text and where a line ends. Must never guess at an encoding: text in another
//! one than UTF-8 is refused by its name.

use std::borrow::Cow;

use thiserror::Error;

/// The byte-order mark, which Windows editors write before UTF-8.
pub const MARK: char = '\u{FEFF}';

/// `\n` and `\r` in UTF-16.
const LINE_ENDS: [u16; 2] = [0x0A, 0x0D];

/// Why bytes are no text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum NotText {
    /// They are text in an encoding that is not taken.
    #[error("is {0} text, and UTF-8 is expected")]
    Encoding(&'static str),
    /// There is a zero byte, which no text has.
    #[error("is not text: byte {} is zero", .byte + 1)]
    Zero {
        /// How many bytes stand before it.
        byte: usize,
    },
    /// They are no UTF-8.
    #[error("is not UTF-8 at byte {byte}")]
    NotUtf8 {
        /// How many bytes are right before the first wrong one.
        byte: usize,
    },
}

impl NotText {
    /// Whether all of the input is in another encoding, and not only this piece wrong.
    pub fn is_whole_input(&self) -> bool {
        matches!(self, NotText::Encoding(_))
    }
}

/// The text of these bytes, without the byte-order mark before it. Line ends stay as they are.
///
/// # Errors
/// [`NotText`].
pub fn text_of(bytes: &[u8]) -> Result<&str, NotText> {
    if let Some(name) = foreign_encoding(bytes) {
        return Err(NotText::Encoding(name));
    }
    line_of(bytes)
}

/// The same for a line that is not the first: what it begins with says nothing about an encoding.
///
/// # Errors
/// [`NotText::Zero`], [`NotText::NotUtf8`].
pub fn line_of(bytes: &[u8]) -> Result<&str, NotText> {
    let text = std::str::from_utf8(bytes).map_err(|error| NotText::NotUtf8 {
        byte: error.valid_up_to(),
    })?;
    match bytes.iter().position(|byte| *byte == 0) {
        Some(byte) => Err(NotText::Zero { byte }),
        None => Ok(text.trim_start_matches(MARK)),
    }
}

/// The same text with `\n` at the end of each line, whichever system wrote it.
pub fn with_plain_line_ends(text: &str) -> Cow<'_, str> {
    if text.contains('\r') {
        Cow::Owned(text.replace("\r\n", "\n").replace('\r', "\n"))
    } else {
        Cow::Borrowed(text)
    }
}

/// The encoding in which a text begins, if it is not UTF-8 and shows what it is: by its byte-order
/// mark, or by the zeros that UTF-16 and UTF-32 put into Latin text.
pub fn foreign_encoding(start: &[u8]) -> Option<&'static str> {
    match start {
        [0xFF, 0xFE, 0, 0, ..] | [0, 0, 0xFE, 0xFF, ..] => Some("UTF-32"),
        [0xFF, 0xFE, ..] | [0xFE, 0xFF, ..] => Some("UTF-16"),
        [1..=0xFF, 0, 0, 0, ..] | [0, 0, 0, 1..=0xFF, ..] => Some("UTF-32"),
        [1..=0xFF, 0, ..] | [0, 1..=0xFF, ..] => Some("UTF-16"),
        _ => None,
    }
}

/// The first line of a text in UTF-16 that begins with its byte-order mark; `None` for all else.
pub fn line_of_marked_utf16(bytes: &[u8]) -> Option<String> {
    let number: fn([u8; 2]) -> u16 = match bytes {
        [0xFF, 0xFE, ..] => u16::from_le_bytes,
        [0xFE, 0xFF, ..] => u16::from_be_bytes,
        _ => return None,
    };
    let (pairs, _) = bytes[2..].as_chunks::<2>();
    let units = pairs.iter().map(|pair| number(*pair));
    let line = units.take_while(|unit| !LINE_ENDS.contains(unit));
    // Room for all at once: a growing buffer would leave copies of a secret behind.
    let mut text = String::with_capacity(2 * bytes.len());
    for c in char::decode_utf16(line) {
        // Half a character: these are other bytes.
        text.push(c.ok()?);
    }
    Some(text)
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

    #[test]
    fn a_mark_is_no_part_of_the_text() {
        assert_eq!(text_of("\u{FEFF}猫\r\n".as_bytes()), Ok("猫\r\n"));
        assert_eq!(text_of(b""), Ok(""));
        assert_eq!(text_of(b"a"), Ok("a"));
    }

    #[test]
    fn other_encodings_are_refused_by_name() {
        for text in ["\u{FEFF}hi", "hi", "\u{FEFF}猫"] {
            for number in [u16::to_le_bytes, u16::to_be_bytes] {
                let bytes = utf16(text, number);
                assert_eq!(
                    text_of(&bytes),
                    Err(NotText::Encoding("UTF-16")),
                    "{text:?}"
                );
            }
        }
        for bytes in [
            &b"\xFF\xFE\0\0h\0\0\0"[..],
            b"\0\0\xFE\xFF\0\0\0h",
            b"h\0\0\0",
            b"\0\0\0h",
        ] {
            assert_eq!(text_of(bytes), Err(NotText::Encoding("UTF-32")));
        }
        assert_eq!(text_of(b"sch\xF6n"), Err(NotText::NotUtf8 { byte: 3 }));
        assert_eq!(text_of(b"abc\0"), Err(NotText::Zero { byte: 3 }));
    }

    #[test]
    fn line_ends_of_all_systems_are_the_same() {
        assert_eq!(with_plain_line_ends("a\r\nb\rc\nd"), "a\nb\nc\nd");
        assert!(matches!(with_plain_line_ends("a\nb"), Cow::Borrowed(_)));
    }

    #[test]
    fn marked_utf16_is_read_and_nothing_else() {
        for number in [u16::to_le_bytes, u16::to_be_bytes] {
            for end in ["", "\r\n", "\n《", "\r"] {
                let bytes = utf16(&format!("\u{FEFF}《猫》 é{end}"), number);
                assert_eq!(line_of_marked_utf16(&bytes).as_deref(), Some("《猫》 é"));
            }
        }
        assert_eq!(line_of_marked_utf16(b"hi"), None);
        assert_eq!(line_of_marked_utf16(b"\xFF\xFE\x00\xD8"), None);
    }

    #[test]
    fn keys_lose_what_qr_codes_and_mail_programs_did_to_them() {
        assert_eq!(bech32_of("  NSEC1QQ\r\n PZRY\u{A0}9 "), "nsec1qqpzry9");
        assert_eq!(bech32_of("nsec1qq"), "nsec1qq");
        // Mixed case is a mistake (BIP-173), and stays one.
        assert_eq!(bech32_of("nSec1 qq"), "nSec1qq");
    }
}
