//! Prepares the user's files for a post or an entry, and stores them before the event is published (ADR 0066).
//!
//! Pictures are encoded anew, which drops their metadata, and other files are cleaned of it where their format allows.
//! Must never let an event refer to a file before that file is on the disk. Must never send a file that contains the
//! location where it was taken, unless the user has agreed.

use std::path::{Path, PathBuf};

use bytes::Bytes;
use data_encoding::BASE64;
use kukuri_domain::{
    Attachment, TopicId,
    file::{MediaKind, MediaType, replace_timestamps, safe_name, with_ending},
    limits::{FILE_ALT_CHARS_MAX, FILE_BYTES_MAX, PICTURE_BYTES_MAX, POST_FILES_MAX},
};
use serde::{Deserialize, Serialize};

use super::{
    Files, Library,
    room::{Need, Pin},
};
use crate::{
    Failure,
    catalogue::{
        problems::{AttachmentProblem, UserFileProblem},
        size::size_text,
    },
    ports::{
        Cleaning, Crop, Examined, FileError, FileKey, FileSource, NoPicture, Picture, PreviewSize,
        Treatment,
    },
    views::InspectedFile,
};

/// The file name extensions that make a user expect a picture.
const PICTURE_ENDINGS: [&str; 6] = ["gif", "jpeg", "jpg", "png", "svg", "webp"];

/// The number of hash digits that replace a timestamp in the file name of a picture.
const NAME_HASH_DIGITS: usize = 6;

/// A file of the user that is to go with a post.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FileForm {
    /// Its absolute path.
    pub path: String,
    /// A description for those who cannot see it.
    #[serde(default)]
    pub alt: Option<String>,
    /// Send it byte for byte, with its metadata.
    #[serde(default)]
    pub original: bool,
    /// Send it even if its bytes say where it was taken.
    #[serde(default)]
    pub with_location: bool,
    /// The length, waveform and poster frame that the sender's page found by playing it. Only for a video or sound.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub playback: Option<Playback>,
}

/// What a page has found by playing a video or sound. The node decodes neither.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Playback {
    /// Its length.
    pub duration_ms: Option<u32>,
    /// The loudness of a voice message over time, from 0 to 100.
    pub waveform: Option<Vec<u8>>,
    /// A frame of a video, as a JPEG in base64.
    pub poster: Option<String>,
}

impl FileForm {
    /// A file without a description, which loses its metadata.
    pub fn new(path: impl Into<String>) -> Self {
        Self {
            path: path.into(),
            alt: None,
            original: false,
            with_location: false,
            playback: None,
        }
    }
}

/// A file of the user that exists and has an allowed size.
#[derive(Clone)]
struct Opened {
    path: PathBuf,
    name: String,
    size: u64,
    media: MediaType,
}

impl Opened {
    /// Fails if a later read has found another size.
    fn check_size(&self, size: u64) -> Result<(), Failure> {
        if size != self.size {
            return Err(unreadable(&self.path, FileError::Changed));
        }
        Ok(())
    }
}

/// A file as it will be stored.
pub(super) struct Prepared {
    file: Opened,
    source: FileSource,
    picture: Option<Picture>,
    alt: Option<String>,
    playback: Playback,
    /// If this picture is the poster frame of a video, the index of that video among the post's files.
    poster_of: Option<usize>,
}

impl Prepared {
    /// Prepares a file that is sent byte for byte.
    fn unchanged(file: Opened) -> Self {
        Self {
            source: FileSource::Path(file.path.clone()),
            file,
            picture: None,
            alt: None,
            playback: Playback::default(),
            poster_of: None,
        }
    }

    /// Prepares a file whose metadata is removed while it is stored.
    fn cleaned(file: Opened) -> Self {
        Self {
            source: FileSource::Cleaned(file.path.clone()),
            ..Self::unchanged(file)
        }
    }

    /// Prepares a picture that was encoded anew.
    ///
    /// Encoding drops the time at which it was taken, so a timestamp in its file name is replaced too, by a part of its
    /// hash that keeps the names distinct.
    fn encoded(file: Opened, picture: Picture) -> Self {
        let hash = blake3::hash(&picture.bytes).to_hex();
        let name = replace_timestamps(&file.name, &hash.as_str()[..NAME_HASH_DIGITS]);
        Self::picture(Opened { name, ..file }, picture)
    }

    /// Prepares a picture from bytes in memory. Its name gets the extension of their format.
    fn picture(file: Opened, picture: Picture) -> Self {
        let media = MediaType::sniff(&picture.bytes);
        let name = with_ending(&file.name, media.ending);
        let size = picture.bytes.len() as u64;
        Self {
            file: Opened {
                name,
                size,
                media,
                ..file
            },
            source: FileSource::Bytes(picture.bytes.clone()),
            picture: Some(picture),
            alt: None,
            playback: Playback::default(),
            poster_of: None,
        }
    }
}

impl Library {
    /// Inspects a file before it is attached: its kind, whether it holds a location, and how it would be cleaned.
    pub(crate) async fn inspect(
        &self,
        path: &str,
        with_preview: bool,
    ) -> Result<InspectedFile, Failure> {
        let file = self.open(path).await?;
        let found = self.examine(&file).await?;
        // Try to decode an image. If that fails, or a file is only named like a picture, `no_picture` says why it will
        // be sent as an ordinary file.
        let mut preview = None;
        let mut no_picture = None;
        if let Some(bytes) = self.image_bytes(&file).await? {
            match whole(&file, bytes) {
                Ok(bytes) => match self.pictures.preview(bytes, PreviewSize::Small).await {
                    Ok(picture) => preview = Some(picture.bytes),
                    Err(why) => no_picture = Some(why),
                },
                Err(why) => no_picture = Some(why),
            }
        } else if file
            .name
            .rsplit_once('.')
            .is_some_and(|(_, it)| PICTURE_ENDINGS.contains(&&*it.to_lowercase()))
        {
            no_picture = Some(NoPicture::Format);
        }
        let data_url = |bytes: Bytes| {
            format!(
                "data:{};base64,{}",
                MediaType::sniff(&bytes).mime,
                BASE64.encode(&bytes)
            )
        };
        Ok(InspectedFile {
            kind: if no_picture.is_some() {
                MediaKind::Other
            } else {
                file.media.kind()
            },
            name: file.name,
            size: file.size,
            no_picture,
            has_location: found.has_location,
            cleaning: match preview {
                Some(_) => Cleaning::Metadata,
                None => found.cleaning,
            },
            preview: preview.filter(|_| with_preview).map(data_url),
        })
    }

    /// Prepares the files of a post.
    pub(super) async fn prepare_all(&self, forms: Vec<FileForm>) -> Result<Vec<Prepared>, Failure> {
        if forms.len() > POST_FILES_MAX {
            return Err(AttachmentProblem::TooManyFiles {
                files: forms.len(),
                limit: POST_FILES_MAX,
            }
            .into());
        }
        let mut prepared = Vec::new();
        for form in forms {
            let chars = form
                .alt
                .as_deref()
                .map_or(0, |alt| alt.trim().chars().count());
            if chars > FILE_ALT_CHARS_MAX {
                return Err(AttachmentProblem::LongAltText {
                    chars,
                    limit: FILE_ALT_CHARS_MAX,
                }
                .into());
            }
            let alt = form.alt.as_deref().and_then(Attachment::description);
            let file = self.prepare(&form).await?;
            let plays = matches!(file.file.media.kind(), MediaKind::Video | MediaKind::Audio);
            prepared.push(Prepared {
                alt,
                playback: form.playback.filter(|_| plays).unwrap_or_default(),
                ..file
            });
        }
        // The poster frames of videos come last, and are dropped if the post has no room for them.
        let mut posters = Vec::new();
        for (index, video) in prepared.iter().enumerate() {
            posters.extend(self.prepare_poster(index, video).await);
        }
        prepared.extend(posters);
        prepared.truncate(POST_FILES_MAX);
        Ok(prepared)
    }

    /// Prepares the poster frame of a video, or returns `None` if it has none that decodes.
    ///
    /// The poster is attached as an ordinary picture, so that every reader can show it.
    async fn prepare_poster(&self, index: usize, video: &Prepared) -> Option<Prepared> {
        let is_video = video.file.media.kind() == MediaKind::Video;
        let poster = video.playback.poster.as_ref().filter(|_| is_video)?;
        let bytes = Bytes::from(BASE64.decode(poster.as_bytes()).ok()?);
        let picture = self.pictures.prepare(bytes, Treatment::Encode).await.ok()?;
        Some(Prepared {
            poster_of: Some(index),
            ..Prepared::picture(video.file.clone(), picture)
        })
    }

    /// Prepares a file as the value of a key-value entry, which is stored unchanged.
    pub(super) async fn prepare_value(&self, path: &str) -> Result<Prepared, Failure> {
        self.open(path).await.map(Prepared::unchanged)
    }

    /// Prepares a profile photo or a topic's photo. The original file name is not published.
    pub(super) async fn prepare_photo(&self, path: &str, crop: Crop) -> Result<Prepared, Failure> {
        let file = self.open(path).await?;
        let bytes = whole(
            &file,
            self.image_bytes(&file).await?.ok_or(NoPicture::Format)?,
        )?;
        let picture = self.pictures.prepare(bytes, Treatment::Photo(crop)).await?;
        Ok(Prepared::picture(
            Opened {
                name: "photo".to_owned(),
                ..file
            },
            picture,
        ))
    }

    /// Prepares one file of a post.
    ///
    /// Unless the user asks for the original, a picture is encoded anew, and another file is cleaned if its format
    /// allows. A file that is sent unchanged is refused if it contains a location, unless the user has agreed.
    async fn prepare(&self, form: &FileForm) -> Result<Prepared, Failure> {
        let file = self.open(&form.path).await?;
        let treatment = if form.original {
            Treatment::Original
        } else {
            Treatment::Encode
        };
        let bytes = self.image_bytes(&file).await?;
        // A picture that cannot be decoded is sent as an ordinary file.
        let picture = match bytes.map(|bytes| whole(&file, bytes)) {
            Some(Ok(bytes)) => self.pictures.prepare(bytes, treatment).await.ok(),
            _ => None,
        };
        let picture = match picture {
            Some(picture) if !form.original => return Ok(Prepared::encoded(file, picture)),
            original => original,
        };
        let found = self.examine(&file).await?;
        if found.cleaning != Cleaning::None && !form.original {
            return Ok(Prepared::cleaned(file));
        }
        if found.has_location && !form.with_location {
            return Err(AttachmentProblem::LocationInFile { name: file.name }.into());
        }
        Ok(match picture {
            Some(picture) => Prepared::picture(file, picture),
            None => Prepared::unchanged(file),
        })
    }

    /// Finds out whether a file contains a location, and what can be cleaned from it.
    async fn examine(&self, file: &Opened) -> Result<Examined, Failure> {
        let found = self.store.examine(&file.path).await;
        found.map_err(|error| unreadable(&file.path, error))
    }

    /// Reads the size and type of a file. Fails if it is empty or too large.
    async fn open(&self, path: &str) -> Result<Opened, Failure> {
        let peeked = self.store.peek(Path::new(path), 0).await;
        let peeked = peeked.map_err(|error| unreadable(Path::new(path), error))?;
        let name = safe_name(path);
        match peeked.size {
            0 => Err(AttachmentProblem::EmptyFile { name }.into()),
            size if size > FILE_BYTES_MAX => Err(AttachmentProblem::FileTooLarge {
                name,
                limit: size_text(FILE_BYTES_MAX),
            }
            .into()),
            size => Ok(Opened {
                path: path.into(),
                name,
                size,
                media: peeked.media,
            }),
        }
    }

    /// Reads an image file, up to the size that may be decoded. Returns `None` if the file is not an image.
    async fn image_bytes(&self, file: &Opened) -> Result<Option<Bytes>, Failure> {
        if !file.media.mime.starts_with("image/") {
            return Ok(None);
        }
        let peeked = self.store.peek(&file.path, PICTURE_BYTES_MAX).await;
        let peeked = peeked.map_err(|error| unreadable(&file.path, error))?;
        file.check_size(peeked.size)?;
        Ok(Some(peeked.head))
    }

    /// Stores a prepared file for a topic. The returned pin keeps it from being removed while no event names it yet.
    pub(super) async fn import(
        &self,
        topic: TopicId,
        prepared: Prepared,
    ) -> Result<(Attachment, Pin<'_>), Failure> {
        let Prepared {
            file,
            source,
            picture,
            alt,
            playback,
            ..
        } = prepared;
        self.recover().await?;
        self.disk_reserve.check(file.size).await?;
        let _reservation = self.reserve(Need::of_new_file(topic, file.size)).await?;
        let staged = self
            .store
            .stage(source)
            .await
            .map_err(|error| unreadable(&file.path, error))?;
        file.check_size(staged.digest().outline.file().size())?;
        let attachment = Attachment {
            alt,
            dimensions: picture
                .as_ref()
                .map(|picture| (picture.width, picture.height)),
            blurhash: picture.map(|picture| picture.blurhash),
            duration_ms: playback.duration_ms,
            waveform: playback.waveform.unwrap_or_default(),
            ..Attachment::new(staged.digest(), file.media, &file.name)
        };
        let key = FileKey {
            topic,
            file: attachment.id,
        };
        let pin = self.room.pin(key);
        self.add_own(key, staged).await?;
        Ok((attachment, pin))
    }
}

/// Returns the bytes that `image_bytes` has read, or an error if the file is so large that they are only its start.
fn whole(file: &Opened, bytes: Bytes) -> Result<Bytes, NoPicture> {
    (file.size <= PICTURE_BYTES_MAX)
        .then_some(bytes)
        .ok_or(NoPicture::TooLarge)
}

/// Converts an error from reading the user's file into a failure that names the file.
fn unreadable(path: &Path, error: FileError) -> Failure {
    match error {
        FileError::Unreadable(cause) => UserFileProblem::FileUnreadable {
            file: path.display().to_string(),
            cause: cause.to_string(),
        }
        .into(),
        FileError::Changed => AttachmentProblem::FileChanged {
            name: safe_name(&path.to_string_lossy()),
        }
        .into(),
        other => other.into(),
    }
}

impl Files {
    /// Stores the files of a post, and has `publish` store the event that names them.
    pub(crate) async fn attach<T, F: Future<Output = Result<T, Failure>>>(
        &self,
        topic: TopicId,
        forms: Vec<FileForm>,
        publish: impl FnOnce(Vec<Attachment>) -> F,
    ) -> Result<T, Failure> {
        self.publish_with(topic, self.library.prepare_all(forms).await?, publish)
            .await
    }

    /// Like [`attach`](Self::attach), but for the value of a key-value entry: one file that is stored unchanged.
    pub(crate) async fn attach_value<T, F: Future<Output = Result<T, Failure>>>(
        &self,
        topic: TopicId,
        path: &str,
        publish: impl FnOnce(Vec<Attachment>) -> F,
    ) -> Result<T, Failure> {
        self.publish_with(
            topic,
            vec![self.library.prepare_value(path).await?],
            publish,
        )
        .await
    }

    /// Stores prepared files, and has `publish` store the event that names them. If that fails, they are removed again.
    pub(super) async fn publish_with<T, F: Future<Output = Result<T, Failure>>>(
        &self,
        topic: TopicId,
        files: Vec<Prepared>,
        publish: impl FnOnce(Vec<Attachment>) -> F,
    ) -> Result<T, Failure> {
        let mut keys = Vec::new();
        let published = async {
            let mut attachments = Vec::<Attachment>::new();
            let mut pins = Vec::new();
            for file in files {
                let poster_of = file.poster_of;
                let (attachment, pin) = self.library.import(topic, file).await?;
                if let Some(video) = poster_of {
                    attachments[video].poster = Some(attachment.url.clone());
                }
                keys.push(FileKey {
                    topic,
                    file: attachment.id,
                });
                attachments.push(attachment);
                pins.push(pin);
            }
            publish(attachments).await
        }
        .await;
        self.after_publishing(topic, &keys, published.is_ok()).await;
        published
    }

    /// Starts spreading the files of a new event to other members, or removes them if the event was not stored.
    pub(super) async fn after_publishing(&self, topic: TopicId, keys: &[FileKey], is_stored: bool) {
        if is_stored {
            keys.iter().for_each(|key| self.hand_out(*key));
            // The files are complete here, so end any download of them and update the screens.
            self.cancel(keys).await;
        } else if !keys.is_empty() {
            self.release(topic).await;
        }
    }

    /// Removes the files of a topic that no event names, after the user has deleted something there.
    pub(crate) async fn release(&self, topic: TopicId) {
        match self.library.release(topic).await {
            Ok(removed) => self.cancel(&removed).await,
            Err(failure) => {
                tracing::warn!(why = %failure.in_one_line(), "failed to remove unused files")
            }
        }
    }
}
