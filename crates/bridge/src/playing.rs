//! The bytes that the window plays. WebKitGTK plays nothing from a scheme of the app's own, so the page gets
//! the whole file at once.
//!
//! Must never read anything but a video, sound or a GIF.

use std::{io, path::Path};

use kukuri_application::catalogue::problems::{AttachmentProblem, UserFileProblem};
use kukuri_domain::file::{MediaType, safe_name};
use kukuri_node::size::limit_text;
use tokio::{fs::File, io::AsyncReadExt as _};

use crate::AppError;

/// The page holds the file in memory, for a moment several times.
const BYTES_MAX: u64 = 256 << 20;

/// Reads a file that the page may play.
///
/// # Errors
/// `file_too_large`; `refused` for bytes of another kind; when it cannot be read. None names the folder.
pub async fn read(path: &Path) -> Result<Vec<u8>, AppError> {
    let unreadable = |error: io::Error| {
        AppError::of(UserFileProblem::FileUnreadable {
            file: safe_name(&path.to_string_lossy()),
            cause: error.kind().to_string(),
        })
    };
    let file = File::open(path).await.map_err(unreadable)?;
    let size = file.metadata().await.map_err(unreadable)?.len();
    if size > BYTES_MAX {
        let limit = limit_text(BYTES_MAX);
        return Err(AppError::of(AttachmentProblem::TooLargeToPlay { limit }));
    }
    let mut file = file.take(size);
    let mut bytes = Vec::with_capacity(size as usize);
    file.read_to_end(&mut bytes).await.map_err(unreadable)?;
    match MediaType::sniff(&bytes).playable() {
        Some(_) => Ok(bytes),
        None => Err(AppError::of(AttachmentProblem::NotPlayable)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn only_what_plays_and_fits_is_read() {
        const SOUND: &[u8] = b"RIFF\0\0\0\0WAVEfmt ";
        let folder = tempfile::tempdir().expect("a temporary folder");
        let path = folder.path().join("voice.wav");
        std::fs::write(&path, "a secret").expect("written");
        assert!(read(&path).await.is_err());
        std::fs::write(&path, SOUND).expect("written");
        assert_eq!(read(&path).await.expect("read"), SOUND);
        let file = std::fs::File::options().write(true).open(&path);
        file.expect("open").set_len(BYTES_MAX + 1).expect("grown");
        assert!(read(&path).await.is_err());
    }
}
