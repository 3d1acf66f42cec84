//! What a file is, by its first bytes and its tracks.

use std::convert::Infallible;

use serde::{Deserialize, Serialize};

use super::{matroska, mp4, ogg};

/// Bytes in which a signature is looked for.
const HEAD_BYTES: u64 = 8 * 1024;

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

/// What the tracks of a file make it. Of two tracks, the greater counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Tracks {
    Neither,
    Sound,
    Video,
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

    pub(super) const fn new(mime: &'static str, ending: &'static str) -> Self {
        Self { mime, ending }
    }

    /// The type of a file with these bytes. Its start is enough, except to tell sound from video in an MP4.
    pub fn sniff(bytes: &[u8]) -> Self {
        let read = |at: u64, len: usize| Ok::<_, Infallible>(bytes[at as usize..][..len].to_vec());
        let Ok(media) = Self::of_file(bytes.len() as u64, read);
        media
    }

    /// The type of a file of `size` bytes. Neither its name nor a tag is believed. `read` gets an offset and
    /// a length, which lie within the file.
    ///
    /// # Errors
    /// Those of `read`.
    pub fn of_file<E>(
        size: u64,
        mut read: impl FnMut(u64, usize) -> Result<Vec<u8>, E>,
    ) -> Result<Self, E> {
        let head = read(0, size.min(HEAD_BYTES) as usize)?;
        let by_tracks = if mp4::is_movie(&head) && !is_text(&head) {
            mp4::media_type(&head, mp4::find_tracks(size, read)?)
        } else {
            matroska::media_type(&head).or_else(|| ogg::video_type(&head))
        };
        Ok(by_tracks.unwrap_or_else(|| Self::by_signature(&head)))
    }

    fn by_signature(head: &[u8]) -> Self {
        // Many signatures are a few letters, with which a text may begin too: `GIF`, `BM`, `ID3`.
        match infer::get(head).filter(|found| !is_text(head) || is_text_format(found, head)) {
            Some(found) => Self::new(found.mime_type(), found.extension()),
            None if is_plain_text(head) => Self::TEXT,
            None => Self::UNKNOWN,
        }
    }

    /// Its kind.
    pub fn kind(&self) -> MediaKind {
        MediaKind::of(self.mime)
    }

    /// The type under which a page may play it. `None` unless it is a GIF, or a container that browsers know:
    /// the system's decoders know many more, and few people have looked at those.
    pub fn playable(&self) -> Option<&'static str> {
        Some(match self.ending {
            "opus" => "audio/ogg",
            "flac" => "audio/flac",
            "wav" => "audio/wav",
            "mp4" | "m4a" | "mov" | "webm" | "mkv" | "mka" | "mp3" | "ogg" | "ogv" | "aac"
            | "gif" => self.mime,
            _ => return None,
        })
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

/// Whether it has no control characters, and is UTF-8 or begins with ASCII, as a CSV in Shift JIS may.
fn is_text(head: &[u8]) -> bool {
    let is_control = |byte: &u8| byte.is_ascii_control() && !byte.is_ascii_whitespace();
    !head.iter().any(is_control) && (is_utf8(head) || head.first().is_some_and(u8::is_ascii))
}

/// Whether a file of the found type can begin with this text.
fn is_text_format(found: &infer::Type, head: &[u8]) -> bool {
    match found.extension() {
        // A text may mention the signature.
        "pdf" => trim_start(head).starts_with(b"%PDF"),
        ending => matches!(ending, "html" | "pem" | "ps" | "rtf" | "sh" | "xml"),
    }
}

/// Whether it is text in UTF-8, and no markup: a browser would run that.
fn is_plain_text(head: &[u8]) -> bool {
    is_text(head) && is_utf8(head) && !trim_start(head).starts_with(b"<")
}

/// The head may end within a character.
fn is_utf8(head: &[u8]) -> bool {
    std::str::from_utf8(head).map_or_else(|error| error.error_len().is_none(), |_| true)
}

/// The text after its byte order mark and leading spaces.
fn trim_start(head: &[u8]) -> &[u8] {
    let text = head.strip_prefix("\u{feff}".as_bytes()).unwrap_or(head);
    text.trim_ascii_start()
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

    #[test]
    fn a_text_may_begin_like_a_signature() {
        for text in [
            "GIFT LIST\r\n- socks\r\n",
            "BMI,weight\n22.5,61\n",
            "MZ-80 manual",
            "ID3 tags to mend",
            "FLV to convert",
            "Make it free of charge",
            "Convert WEBP to PNG",
            "A PDF begins with %PDF-1.7",
        ] {
            assert_eq!(MediaType::sniff(text.as_bytes()), MediaType::TEXT, "{text}");
        }
        let cases: [(&[u8], &str); 4] = [
            (b"BMI,\x91\xcc\x8fd\n", "bin"),
            (b"GIF89a\x01\0\x01\0", "gif"),
            (b"{\\rtf1 milk}", "rtf"),
            (b"\n%PDF-1.7\n%\xe2\xe3\xcf\xd3\n", "pdf"),
        ];
        for (head, ending) in cases {
            assert_eq!(MediaType::sniff(head).ending, ending, "{head:?}");
        }
    }

    proptest! {
        #[test]
        fn parser_every_head_has_a_type(head in prop::collection::vec(any::<u8>(), 0..600)) {
            prop_assert!(MediaType::sniff(&head).mime.contains('/'));
        }
    }
}
