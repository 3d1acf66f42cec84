//! Copies the files of messages into an export, and makes previews of pictures.
//!
//! A page shows a picture as soon as it opens, so it gets a preview that kukuri has encoded, never a member's bytes.

use std::collections::HashMap;

use kukuri_domain::{
    EventId, FileId,
    encoding::lossy_text_of,
    file::{MediaKind, MediaType},
    limits::PICTURE_BYTES_MAX,
    mailbox::SmallCopy,
};

use super::{
    endings::harmless_name,
    message::{File, Message, Reference, SavedFile, has_secret},
    output::Output,
};
use crate::{
    Failure,
    ports::{FileError, Picture, PreviewSize},
    use_cases::{context::Local, files::Library, lookup::scope::Source},
    views::{ExportView, FileState, FileView},
};

/// The most saved files that are remembered. A remembered file is not copied again when another post has it too.
const REMEMBERED_MAX: usize = 4_096;

/// The bytes at the start of a file that are searched for an invite or a key.
const SEARCHED_BYTES: usize = 16 * 1024;

/// The files of one topic's messages.
pub(super) struct Attachments<'a> {
    local: &'a Local,
    output: &'a Output,
    /// The number of the latest file. It begins each file's name, so that no two names collide on any disk.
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

    /// Saves the files of a message and of the message that it quotes, and records their paths in it.
    pub(super) async fn save_all(
        &mut self,
        source: &Source,
        message: &mut Message,
        month: &str,
        counts: &mut ExportView,
    ) -> Result<(), Failure> {
        for file in &mut message.files {
            self.save(source, file, month, counts).await?;
        }
        if let Some(Reference::Here(quoted)) = &mut message.quote {
            let mut quoted_counts = ExportView::default();
            for file in &mut quoted.files {
                self.save(source, file, month, &mut quoted_counts).await?;
            }
            counts.files += quoted_counts.files;
            // If the quoted message is exported too, its missing and secret files are counted there. Count them here
            // only if it is not.
            if !quoted.is_in_pages {
                counts.missing_files += quoted_counts.missing_files;
                counts.secrets += quoted_counts.secrets;
            }
        }
        Ok(())
    }

    /// Saves a file and its preview, and records their paths in `file`.
    ///
    /// If a picture is not on this device, its preview is made from its *small copy*, the scaled-down version that its
    /// author sent through the mailbox.
    async fn save(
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
            let name = harmless_name(library, id, &file.name, media).await?;
            let path = format!("files/{stem}-{name}");
            copy(library, id, self.output, &path).await?;
            file.saved.path = Some(path);
            file.saved.player = choose_player(&file.view, media);
            if let Some(picture) = make_preview(library, id, media).await? {
                file.saved.dimensions = Some((picture.width, picture.height));
                preview = Some(picture.bytes.to_vec());
            }
        } else if let Some(event) = file.view.small_copy {
            preview = self.preview_small_copy(source, event).await?;
        }
        if let Some(bytes) = preview {
            let path = format!("previews/{stem}.{}", MediaType::sniff(&bytes).ending);
            self.output.append(&path, bytes).await?;
            file.saved.preview = Some(path);
        }
        // Remember only a file that was copied. Nothing proves that a small copy really shows the file, so another post
        // with the same file must not get that preview.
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

/// Decides whether a file is exported, and counts it. Returns the type of its bytes, or `None` if it is left out.
///
/// A file is left out if it is missing or damaged, if it is a stranger's that the user has not asked to see, or if it
/// holds an invite or a key.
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
    if has_secret(&lossy_text_of(&head[..head.len().min(SEARCHED_BYTES)])) {
        counts.secrets += 1;
        return Ok(None);
    }
    counts.files += 1;
    Ok(Some(MediaType::sniff(&head)))
}

/// Copies a file that passed [`check`]. Does nothing if the path exists, so different files need different paths.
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

/// Makes a preview of a picture that passed `check`. Returns `None` for any other file, and for a picture that does not
/// decode.
pub(super) async fn make_preview(
    library: &Library,
    file: FileId,
    media: MediaType,
) -> Result<Option<Picture>, Failure> {
    if media.kind() != MediaKind::Picture || file.size() > PICTURE_BYTES_MAX {
        return Ok(None);
    }
    let bytes = library.read_picture(file).await?;
    Ok(library
        .pictures
        .preview(bytes, PreviewSize::Small)
        .await
        .ok())
}

/// Chooses how the pages play a file. `media` is the type of its first bytes.
fn choose_player(file: &FileView, media: MediaType) -> Option<MediaKind> {
    media.playable()?;
    match media.kind() {
        // The start of an MP4 often does not say whether it has a picture. The sender has looked at the whole file.
        MediaKind::Video if file.kind == MediaKind::Audio => Some(MediaKind::Audio),
        kind @ (MediaKind::Audio | MediaKind::Video) => Some(kind),
        _ => None,
    }
}
