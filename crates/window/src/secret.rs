//! Secrets in the files that the user drops on the window.
//!
//! Must never give the page the text of a dropped file, unless its secret is an invite.

use std::{
    fs::File,
    io::{self, Read as _},
    path::Path,
};

use kukuri_bridge::requests::FoundSecret;
use kukuri_domain::encoding::lossy_text_of;
use serde::Serialize;
use zeroize::Zeroizing;

/// More than any message with an invite has.
const FILE_BYTES_MAX: u64 = 1024 * 1024;

/// The content of a file that was dropped on the window.
#[derive(Clone, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct DroppedFile {
    /// The secret in it, if any.
    pub secret: Option<FoundSecret>,
    /// Its text, if the secret is an invite.
    pub ticket: Option<String>,
}

impl DroppedFile {
    /// Reads a file. A folder, a pipe and an oversized file hold no secret.
    ///
    /// # Errors
    /// When the file cannot be read.
    pub fn read(path: &Path) -> io::Result<Self> {
        let metadata = path.metadata()?;
        if !metadata.is_file() || metadata.len() > FILE_BYTES_MAX {
            return Ok(Self::default());
        }
        let mut bytes = Zeroizing::new(Vec::new());
        File::open(path)?
            .take(FILE_BYTES_MAX)
            .read_to_end(&mut bytes)?;
        let text = Zeroizing::new(lossy_text_of(&bytes));
        let secret = FoundSecret::in_text(&text);
        let ticket = (secret == Some(FoundSecret::Ticket)).then(|| text.to_string());
        Ok(Self { secret, ticket })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_gets_the_text_of_an_invite_and_of_nothing_else() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let path = folder.path().join("dropped");
        let data = "a2b3c4d5".repeat(20);
        let padding = " ".repeat(FILE_BYTES_MAX as usize);
        for (text, secret) in [
            (
                format!("Hi!\n> kukuri1{data}\nKen"),
                Some(FoundSecret::Ticket),
            ),
            (format!("kukuridevice1{data}"), Some(FoundSecret::Pairing)),
            (format!("kukuriowner1{data}"), Some(FoundSecret::OwnerKey)),
            (format!("kukuri1{data}{padding}"), None),
            ("my diary".to_owned(), None),
        ] {
            std::fs::write(&path, &text).expect("written");
            let dropped = DroppedFile::read(&path).expect("read");
            assert_eq!(dropped.secret, secret);
            assert_eq!(
                dropped.ticket,
                (secret == Some(FoundSecret::Ticket)).then_some(text)
            );
        }
        let dropped = DroppedFile::read(folder.path()).expect("a folder is no error");
        assert_eq!(dropped.secret, None);
    }
}
