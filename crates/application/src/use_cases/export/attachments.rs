//! Copies members' files into an export, and makes previews of pictures.
//!
//! A browser ignores `download` on a link to a local file, and opens the file by its ending. So a linked file must
//! never keep an ending that a browser or the system would run. Pages embed only pictures that were encoded anew.

use std::collections::HashMap;

use kukuri_domain::{
    EventId, FileId,
    file::{MediaKind, MediaType, safe_name},
    limits::PICTURE_BYTES_MAX,
    mailbox::SmallCopy,
};

use super::{
    message::{File, SavedFile, has_secret},
    output::Output,
};
use crate::{
    Failure,
    ports::{FileError, PreviewSize},
    use_cases::{context::Local, files::Library, scope::Source},
    views::{ExportView, FileState, FileView},
};

/// The endings that a linked file keeps. Any other gets `.bin` after it.
const PASSIVE_ENDINGS: &str = "jpg jpeg png gif webp avif heic heif bmp tif tiff dng psd \
    mp4 m4v mov webm mkv avi 3gp ogv mp3 m4a mka aac ogg opus flac wav \
    pdf txt md log csv json ics vcf epub rtf doc docx xls xlsx ppt pptx odt ods odp \
    zip 7z rar tar gz xz zst bin";

/// Saved files that are remembered, so that a file which many posts name is copied once.
const REMEMBERED_MAX: usize = 4_096;

/// The bytes at the start of a file that are searched for an invite or a key.
const SEARCHED_BYTES: usize = 16 * 1024;

/// The files of one topic's messages.
pub(super) struct Attachments<'a> {
    local: &'a Local,
    output: &'a Output,
    /// Begins each name, so that no two collide on any disk.
    number: u64,
    saved: HashMap<FileId, SavedFile>,
}

impl<'a> Attachments<'a> {
    pub(super) fn new(local: &'a Local, output: &'a Output) -> Self {
        Self {
            local,
            output,
            number: 0,
            saved: HashMap::new(),
        }
    }

    /// Saves what this device has of a file, and records where.
    pub(super) async fn save(
        &mut self,
        source: &Source,
        file: &mut File,
        month: &str,
        counts: &mut ExportView,
    ) -> Result<(), Failure> {
        let id = file.view.id;
        if let Some(saved) = self.saved.get(&id) {
            file.saved = saved.clone();
            return Ok(());
        }
        self.number += 1;
        let stem = format!("{month}/{:04}", self.number);
        let library = self.local.stored().library()?;
        let mut preview = None;
        if let Some(media) = check(library, &file.view, self.output, counts).await? {
            let path = format!("files/{stem}-{}", passive_name(&file.name, media));
            copy(library, id, self.output, &path).await?;
            file.saved.path = Some(path);
            if media.kind() == MediaKind::Picture && id.size() <= PICTURE_BYTES_MAX {
                let bytes = library.read_picture(id).await?;
                // A picture that does not decode is a file like any other.
                if let Ok(picture) = library.pictures.preview(bytes, PreviewSize::Small).await {
                    file.saved.dimensions = Some((picture.width, picture.height));
                    preview = Some(picture.bytes.to_vec());
                }
            }
        } else if let Some(event) = file.view.small_copy {
            preview = self.preview_small_copy(source, event).await?;
        }
        if let Some(bytes) = preview {
            let path = format!("previews/{stem}.{}", MediaType::sniff(&bytes).ending);
            self.output.append(&path, bytes).await?;
            file.saved.preview = Some(path);
        }
        // A small copy counts only for its own post.
        if file.saved.path.is_some() {
            if self.saved.len() == REMEMBERED_MAX {
                self.saved.clear();
            }
            self.saved.insert(id, file.saved.clone());
        }
        Ok(())
    }

    /// Encodes the small copy of a missing picture anew. Returns `None` if it is gone or does not decode.
    async fn preview_small_copy(
        &self,
        source: &Source,
        id: EventId,
    ) -> Result<Option<Vec<u8>>, Failure> {
        let stored = self.local.stored();
        for topic in source.all_shown() {
            let found = stored.store.get(topic, vec![id]).await?.pop();
            if let Some(jpeg) = found.and_then(|it| SmallCopy::read(&it.event)?.jpeg()) {
                let pictures = &stored.library()?.pictures;
                let picture = pictures.preview(jpeg.into(), PreviewSize::Small).await;
                return Ok(picture.ok().map(|it| it.bytes.to_vec()));
            }
        }
        Ok(None)
    }
}

/// Checks and counts a file. Returns the type of its bytes, or `None` if it is left out.
pub(super) async fn check(
    library: &Library,
    file: &FileView,
    output: &Output,
    counts: &mut ExportView,
) -> Result<Option<MediaType>, Failure> {
    let is_shown = file.availability.state == FileState::Here && !file.availability.is_hidden;
    let is_sound = async {
        match library.store.verify(file.id).await {
            Ok(_) => Ok(true),
            Err(FileError::Missing) => Ok(false),
            Err(error) => Err(Failure::from(error)),
        }
    };
    if !is_shown || !output.progress.unless_cancelled(is_sound).await? {
        counts.missing_files += 1;
        return Ok(None);
    }
    let head = library.store.read_piece(file.id, 0).await?;
    if has_secret(&String::from_utf8_lossy(
        &head[..head.len().min(SEARCHED_BYTES)],
    )) {
        counts.secrets += 1;
        return Ok(None);
    }
    counts.files += 1;
    Ok(Some(MediaType::sniff(&head)))
}

/// Copies a checked file. If the path is taken, it must be by the same file.
pub(super) async fn copy(
    library: &Library,
    file: FileId,
    output: &Output,
    path: &str,
) -> Result<(), Failure> {
    if output.create_download(path).await? {
        for index in 0..file.pieces() {
            let piece = library.store.read_piece(file, index).await?;
            output.append(path, piece).await?;
        }
    }
    Ok(())
}

fn passive_name(name: &str, media: MediaType) -> String {
    let name = safe_name(name);
    let ending = name.rsplit_once('.').map_or("", |(_, ending)| ending);
    let is_passive = PASSIVE_ENDINGS
        .split(' ')
        .any(|it| it.eq_ignore_ascii_case(ending));
    // A browser that does not know an ending may go by the bytes.
    if is_passive && !matches!(media.ending, "html" | "xml") {
        name
    } else {
        name + ".bin"
    }
}
