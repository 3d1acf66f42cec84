//! The URL of a file server, the token that it asks for, and the hashes by which a head speaks of files.
//!
//! A *file server* speaks Blossom (BUD-01, 02, 11 and 12), and holds the encrypted parts of a post's files. A *head* is
//! the parcel in which a device lists its receipts.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};
use thiserror::Error;

use super::RelayUrl;
use crate::{
    event::{AuthorId, Draft, EXPIRATION_TAG, EventId},
    file::Sha256Hash,
    time::UnixMs,
    topic::{GroupId, label},
};

/// Kind of an authorisation token (BUD-11).
const TOKEN_KIND: u16 = 24_242;

/// How long a token is valid, in seconds. A server may check it only when a slow upload has ended.
const TOKEN_LIFE_SECS: u64 = 10 * 60;

/// Names a file server within one topic. A head lists it among its receipts, so it has their type.
pub type ServerId = EventId;

/// The URL of a file server, with one spelling like a [`RelayUrl`]. Its path may be a secret, so `Debug` shows only
/// the host.
#[derive(
    derive_more::Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[debug("FileServerUrl({})", self.host())]
#[serde(try_from = "String", into = "String")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(type = "string"))]
pub struct FileServerUrl(String);

/// Why a text is not the URL of a file server.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("this is not the address of a file server, such as https://files.example")]
pub struct FileServerUrlError;

/// What a token permits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TokenVerb {
    /// `PUT /upload`
    Upload,
    /// `DELETE /HASH`
    Delete,
}

impl FileServerUrl {
    /// The whole URL, without a slash at its end.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The host, with the port unless that is the usual one.
    pub fn host(&self) -> &str {
        self.0.split('/').nth(2).unwrap_or_default()
    }
}

impl FromStr for FileServerUrl {
    type Err = FileServerUrlError;

    /// Reads a URL with the scheme `https` or `http`. Without a scheme it is `https`.
    fn from_str(text: &str) -> Result<Self, FileServerUrlError> {
        let text = text.trim();
        let (scheme, rest) = text.split_once("://").unwrap_or(("https", text));
        let scheme = match scheme.to_ascii_lowercase().as_str() {
            "https" => "wss",
            "http" => "ws",
            _ => return Err(FileServerUrlError),
        };
        // Both kinds of URL have the same rules and the same usual ports.
        let checked = format!("{scheme}://{}", rest.trim_end_matches('/')).parse::<RelayUrl>();
        let checked = checked.map_err(|_| FileServerUrlError)?;
        Ok(Self(checked.as_str().replacen("ws", "http", 1)))
    }
}

impl TryFrom<String> for FileServerUrl {
    type Error = FileServerUrlError;

    fn try_from(text: String) -> Result<Self, FileServerUrlError> {
        text.parse()
    }
}

impl From<FileServerUrl> for String {
    fn from(url: FileServerUrl) -> Self {
        url.0
    }
}

impl fmt::Display for FileServerUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl GroupId {
    /// The id of a file server in this topic. It tells nothing to somebody who does not know the URL.
    pub fn file_server_id(&self, server: &FileServerUrl) -> ServerId {
        let material = [&self.0, server.as_str().as_bytes()].concat();
        EventId(blake3::derive_key(label::FILE_SERVER, &material))
    }
}

/// The receipt by which a head says that its device has all files of a post.
pub fn files_receipt(post: EventId) -> EventId {
    EventId(blake3::derive_key(label::FILES_RECEIPT, &post.0))
}

/// One hash of a list of ids.
///
/// Only a new receipt makes a device write its head again. With this hash of its servers and files receipts, the
/// withdrawal of one is a new receipt too.
pub fn digest_ids<'a>(ids: impl IntoIterator<Item = &'a EventId>) -> EventId {
    let mut hasher = blake3::Hasher::new_derive_key(label::LIST_OF_IDS);
    for id in ids {
        hasher.update(&id.0);
    }
    EventId(hasher.finalize().into())
}

impl Draft {
    /// A token (BUD-11) for one request about one part. It names no server, because a part lies at only one.
    ///
    /// The specification demands unpadded base64url, and several servers take only padded base64. So the content ends
    /// with spaces that make the length of the JSON a multiple of three, and both encodings are the same text.
    pub fn file_server_token(verb: TokenVerb, part: Sha256Hash, at: UnixMs) -> Self {
        let (verb, content) = match verb {
            TokenVerb::Upload => ("upload", "Upload Blob"),
            TokenVerb::Delete => ("delete", "Delete Blob"),
        };
        let tags = [
            ("t", verb.to_owned()),
            ("x", part.to_string()),
            (EXPIRATION_TAG, (at.secs() + TOKEN_LIFE_SECS).to_string()),
        ];
        let mut draft = Self {
            kind: TOKEN_KIND,
            tags: tags.map(|(name, it)| vec![name.to_owned(), it]).into(),
            content: content.to_owned(),
            at,
        };
        // Every key and every signature has the same length.
        let sample = draft.clone().signed(AuthorId([0; 32]), |_| [0; 64]);
        let len = sample.expect("the tags are well formed").to_json().len();
        let spaces = len.next_multiple_of(3) - len;
        draft.content.push_str(&" ".repeat(spaces));
        draft
    }
}

#[cfg(test)]
mod tests {
    use data_encoding::{BASE64, BASE64URL_NOPAD};
    use proptest::prelude::*;

    use super::*;
    use crate::patterns::matching;

    #[test]
    fn a_url_has_one_spelling() {
        for (typed, url) in [
            ("files.example", Some("https://files.example")),
            (
                " HTTPS://Files.Example:443/ ",
                Some("https://files.example"),
            ),
            ("http://127.0.0.1:81/Key/", Some("http://127.0.0.1:81/Key")),
            ("wss://files.example", None),
            ("https://good.example@evil.example", None),
            ("https://files.example/?x", None),
            ("", None),
        ] {
            let parsed = typed.parse::<FileServerUrl>().ok();
            assert_eq!(parsed.as_ref().map(FileServerUrl::as_str), url, "{typed}");
        }
    }

    proptest! {
        #[test]
        fn parser_reads_its_own_server_urls(text in matching(r"(https?://)?[a-cA0-9.:/\[\]@-]{0,20}")) {
            if let Ok(url) = text.parse::<FileServerUrl>() {
                prop_assert_eq!(url.as_str().parse(), Ok(url.clone()));
                prop_assert!(!url.host().is_empty());
            }
        }

        #[test]
        fn a_token_is_the_same_text_in_both_kinds_of_base64(bytes: [u8; 32], at in 0..1u64 << 44) {
            for verb in [TokenVerb::Upload, TokenVerb::Delete] {
                let draft = Draft::file_server_token(verb, Sha256Hash(bytes), UnixMs(at));
                let json = draft.signed(AuthorId(bytes), |_| [bytes[0]; 64]).expect("an event").to_json();
                prop_assert_eq!(BASE64.encode(json.as_bytes()), BASE64URL_NOPAD.encode(json.as_bytes()));
            }
        }
    }
}
