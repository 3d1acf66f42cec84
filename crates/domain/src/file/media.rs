//! What a file is, by its first bytes.

use serde::{Deserialize, Serialize};

/// The type of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MediaType {
    /// Its MIME type.
    pub mime: &'static str,
    /// The usual ending of such a file, without the dot.
    pub ending: &'static str,
}

/// What a user can do with a file of some type.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum MediaKind {
    /// JPEG, PNG, GIF or WebP, which kukuri decodes.
    Picture,
    /// A video.
    Video,
    /// Sound.
    Audio,
    /// A PDF.
    Pdf,
    /// Plain text.
    Text,
    /// Anything else. It can only be saved.
    Other,
}

impl MediaType {
    /// Bytes of no known type.
    pub const UNKNOWN: Self = Self {
        mime: "application/octet-stream",
        ending: "bin",
    };

    const TEXT: Self = Self {
        mime: "text/plain",
        ending: "txt",
    };

    /// How many bytes [`sniff`](Self::sniff) wants.
    pub const HEAD_BYTES: usize = 8 * 1024;

    /// The type of a file that begins so. Neither its name nor a tag is believed.
    pub fn sniff(head: &[u8]) -> Self {
        let head = &head[..head.len().min(Self::HEAD_BYTES)];
        match infer::get(head) {
            Some(found) => Self {
                mime: found.mime_type(),
                ending: found.extension(),
            },
            None if is_plain_text(head) => Self::TEXT,
            None => Self::UNKNOWN,
        }
    }

    /// Its kind.
    pub fn kind(&self) -> MediaKind {
        MediaKind::of(self.mime)
    }
}

impl MediaKind {
    /// The kind of a MIME type.
    pub fn of(mime: &str) -> Self {
        match mime.split_once('/') {
            Some(("image", "jpeg" | "png" | "gif" | "webp")) => Self::Picture,
            Some(("video", _)) => Self::Video,
            Some(("audio", _)) => Self::Audio,
            Some(("application", "pdf")) => Self::Pdf,
            Some(("text", "plain")) => Self::Text,
            _ => Self::Other,
        }
    }
}

/// Whether it is UTF-8 without control characters, and no markup: a browser would run that.
fn is_plain_text(head: &[u8]) -> bool {
    // The head may end within a character.
    let is_utf8 =
        std::str::from_utf8(head).map_or_else(|error| error.error_len().is_none(), |_| true);
    let is_control = |byte: &u8| byte.is_ascii_control() && !byte.is_ascii_whitespace();
    let start = head.strip_prefix("\u{feff}".as_bytes()).unwrap_or(head);
    is_utf8 && !head.iter().any(is_control) && !start.trim_ascii_start().starts_with(b"<")
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn the_first_bytes_decide() {
        let cases: [(&[u8], MediaKind); 10] = [
            (b"\xff\xd8\xff\xe0\0\x10JFIF", MediaKind::Picture),
            (b"\x89PNG\r\n\x1a\n", MediaKind::Picture),
            (b"\0\0\0\x18ftypmp42\0\0\0\0mp42isom", MediaKind::Video),
            (b"\0\0\0\x18ftypheic\0\0\0\0mif1heic", MediaKind::Other),
            (b"%PDF-1.7", MediaKind::Pdf),
            (&"買い物\n牛乳".as_bytes()[..15], MediaKind::Text),
            (b"  <svg onload='x'>", MediaKind::Other),
            (b"<!DOCTYPE html><script>", MediaKind::Other),
            (b"#!/bin/sh\nrm", MediaKind::Other),
            (b"MZ\x90\0", MediaKind::Other),
        ];
        for (head, kind) in cases {
            assert_eq!(MediaType::sniff(head).kind(), kind, "{head:?}");
        }
    }

    proptest! {
        #[test]
        fn parser_every_head_has_a_type(head in prop::collection::vec(any::<u8>(), 0..600)) {
            prop_assert!(MediaType::sniff(&head).mime.contains('/'));
        }
    }
}
