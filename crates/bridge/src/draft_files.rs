//! The files of the drafts, and pictures that are to become photos. The page knows each by a number.
//!
//! Must never give the page a path or take one from it: a page that was taken over then reaches only the
//! files that the user dropped, pasted, chose or uploaded.

mod saved;

use std::{
    collections::BTreeMap,
    fs,
    io::{self, Write as _},
    path::{Path, PathBuf},
    sync::Arc,
};

use kukuri_application::{
    catalogue::{
        Words,
        problems::{FrontEndProblem, UserFileProblem},
        size::limit_text,
    },
    client::{FileForm, Playback},
    ports::{Crop, NoPicture},
    views::{InspectedFile, PostView},
};
use kukuri_domain::{
    EventId, TopicRef,
    file::{MediaKind, MediaType, safe_name},
    limits::{PICTURE_BYTES_MAX, POST_FILES_MAX},
};
use kukuri_node::{Client, Failure, failure::not_written, home::create_new_private};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tempfile::TempDir;

use crate::{AppError, playing};

/// Files of all drafts together: ten full posts.
pub const FILES_MAX: usize = 10 * POST_FILES_MAX;

/// A file of a draft.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DraftFile {
    /// Its number, which no other file gets.
    pub n: u64,
    /// What it is.
    #[serde(flatten)]
    pub file: InspectedFile,
    /// The sentence for `no_picture`.
    pub no_picture_words: Option<Words>,
}

/// A file that cannot be sent.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RefusedFile {
    /// Its safe name.
    pub name: String,
    /// Why.
    pub error: AppError,
}

/// The result of a drop, a paste or a choice.
#[derive(Debug, Clone, Default, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Attached {
    /// The new files of the draft.
    pub added: Vec<DraftFile>,
    /// The files that cannot be sent.
    pub refused: Vec<RefusedFile>,
    /// The number of files for which the draft has no room.
    pub left_out: usize,
}

/// A file of a draft, and how the user wants it sent.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FileChoice {
    /// Its number.
    pub n: u64,
    /// Its description.
    pub alt: Option<String>,
    /// Whether its bytes are sent unchanged.
    pub original: bool,
    /// Whether unchanged bytes may say where they were taken.
    pub with_location: bool,
    /// What the page has found by playing it.
    #[serde(default)]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub playback: Option<Playback>,
}

/// A picture from which the user crops a photo.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ChosenPhoto {
    /// Its number, which no other file gets.
    pub n: u64,
    /// All of it, upright and encoded anew, as a `data:` URL.
    pub preview: String,
}

/// The files of all drafts of one page.
pub struct DraftFiles {
    folder: PathBuf,
    /// Whether the list and its files outlive the process.
    is_saved: bool,
    list: Mutex<List>,
}

#[derive(Default)]
struct List {
    last_number: u64,
    /// A post that is under way keeps its files alive.
    files: BTreeMap<u64, Arc<Source>>,
}

/// The bytes of a file of a draft.
pub struct Source {
    path: PathBuf,
    /// The folder of a file that the page handed over. Dropping it deletes the file.
    folder: Option<TempDir>,
    /// Held by a post that begins with this file.
    posting: tokio::sync::Mutex<()>,
}

impl From<PathBuf> for Source {
    /// A file of the user, which stays where it is.
    fn from(path: PathBuf) -> Self {
        Self {
            path,
            folder: None,
            posting: tokio::sync::Mutex::default(),
        }
    }
}

impl Source {
    /// Creates an empty file for bytes from the page. Each gets a folder of its own below `parent`, because
    /// the post shows the name of the file.
    ///
    /// # Errors
    /// The system's.
    pub fn create(parent: &Path, name: &str) -> io::Result<(Self, fs::File)> {
        fs::create_dir_all(parent)?;
        let folder = tempfile::tempdir_in(parent)?;
        let path = folder.path().join(safe_name(name));
        let file = create_new_private(&path)?;
        let source = Self {
            folder: Some(folder),
            ..Self::from(path)
        };
        Ok((source, file))
    }
}

impl DraftFiles {
    /// An empty list. It keeps the files that the page hands over in `folder`.
    pub fn new(folder: PathBuf) -> Self {
        Self {
            folder,
            is_saved: false,
            list: Mutex::default(),
        }
    }

    /// The list that the last process has left beside `folder`. Each change is saved.
    pub fn saved(folder: PathBuf) -> Self {
        let paths = saved::load(&folder);
        let list = List {
            last_number: paths.keys().next_back().copied().unwrap_or_default(),
            files: paths
                .into_iter()
                .map(|(n, path)| (n, Arc::new(Source::from(path))))
                .collect(),
        };
        Self {
            folder,
            is_saved: true,
            list: Mutex::new(list),
        }
    }

    /// The same list, with numbers above this one. A page that outlives the list must not name a file of the next.
    pub fn numbered_after(self, number: u64) -> Self {
        self.list.lock().last_number = number;
        self
    }

    /// Where the files are that the page has handed over.
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    /// Adds the first `room` of these files.
    pub async fn attach(&self, client: &Client, paths: Vec<PathBuf>, room: usize) -> Attached {
        let sources = paths.into_iter().map(Source::from);
        self.add_all(client, sources.collect(), room).await
    }

    /// Adds a pasted picture or a recording, if there is room.
    ///
    /// # Errors
    /// When it is too large, or cannot be written.
    pub async fn attach_bytes(
        &self,
        client: &Client,
        bytes: Vec<u8>,
        room: usize,
    ) -> Result<Attached, AppError> {
        if bytes.len() as u64 > PICTURE_BYTES_MAX {
            let limit = limit_text(PICTURE_BYTES_MAX);
            return Err(AppError::of(FrontEndProblem::PasteTooLarge { limit }));
        }
        client.check_disk(bytes.len() as u64).await?;
        let folder = self.folder.clone();
        let media = MediaType::sniff(&bytes);
        let name = match media.kind() {
            MediaKind::Audio => format!("voice.{}", media.ending),
            _ => format!("picture.{}", media.ending),
        };
        let written = tokio::task::spawn_blocking(move || {
            Source::create(&folder, &name)
                .and_then(|(source, mut file)| file.write_all(&bytes).map(|()| source))
                .map_err(|error| not_written(Path::new(&name), &error.kind().into()))
        });
        let source = written.await.map_err(Failure::unexpected)??;
        Ok(self.add_all(client, vec![source], room).await)
    }

    /// Removes a file from the list, if it is there.
    pub fn detach(&self, n: u64) {
        let mut list = self.list.lock();
        if let Some(source) = list.files.remove(&n)
            && self.is_saved
        {
            self.save(&list);
            saved::discard(&self.folder, &source.path);
        }
    }

    /// Whether the list has a file of this number.
    pub fn contains(&self, n: u64) -> bool {
        self.list.lock().files.contains_key(&n)
    }

    /// Removes the oldest file if the list is full. A page that was closed never detaches its files.
    pub fn make_room(&self) {
        let mut list = self.list.lock();
        if list.files.len() >= FILES_MAX {
            list.files.pop_first();
        }
    }

    /// Posts with files of the list, and then removes them from it.
    ///
    /// # Errors
    /// `not_found` for an unknown number; those of [`Client::publish`]. The files then stay in the list.
    pub async fn post(
        &self,
        client: &Client,
        topic: TopicRef,
        text: &str,
        reply_to: Option<EventId>,
        choices: Vec<FileChoice>,
        timer_ms: Option<u64>,
    ) -> Result<PostView, AppError> {
        let publish = |forms| client.publish_with_timer(topic, text, reply_to, forms, timer_ms);
        self.post_by(choices, publish).await
    }

    /// Like [`post`](Self::post), with another way to publish.
    ///
    /// # Errors
    /// `not_found` for an unknown number; those of `publish`.
    pub async fn post_by<T, F: Future<Output = Result<T, Failure>>>(
        &self,
        choices: Vec<FileChoice>,
        publish: impl FnOnce(Vec<FileForm>) -> F,
    ) -> Result<T, AppError> {
        // A page that was reloaded sends its post again. That waits here, and finds the files used up.
        let first = choices.first().map(|choice| self.source(choice.n));
        let first = first.transpose()?;
        let _posting = match &first {
            Some(source) => Some(source.posting.lock().await),
            None => None,
        };
        let mut sources = BTreeMap::new();
        let mut forms = Vec::new();
        for choice in choices {
            let source = self.source(choice.n)?;
            forms.push(FileForm {
                path: path_text(&source.path)?.to_owned(),
                alt: choice.alt,
                original: choice.original,
                with_location: choice.with_location,
                playback: choice.playback,
            });
            sources.insert(choice.n, source);
        }
        let post = publish(forms).await.map_err(|failure| {
            let paths = sources.values().map(|source| source.path.as_path());
            paths.fold(AppError::from(failure), AppError::without_path)
        })?;
        sources.keys().for_each(|n| self.detach(*n));
        Ok(post)
    }

    /// Adds a picture for a photo.
    ///
    /// # Errors
    /// `no_picture`; those of [`Client::inspect_file`].
    pub async fn add_photo(
        &self,
        client: &Client,
        source: Source,
    ) -> Result<ChosenPhoto, AppError> {
        let DraftFile { n, file, .. } = self.add(client, source).await?;
        let Some(preview) = file.preview else {
            self.detach(n);
            return Err(Failure::from(file.no_picture.unwrap_or(NoPicture::Format)).into());
        };
        Ok(ChosenPhoto { n, preview })
    }

    /// Sets a photo to a square of a picture of the list, and then removes that from it.
    ///
    /// # Errors
    /// `not_found` for an unknown number; those of [`Client::set_photo`]. The picture then stays in the list.
    pub async fn set_photo(
        &self,
        client: &Client,
        topic: Option<TopicRef>,
        n: u64,
        crop: Crop,
    ) -> Result<(), AppError> {
        let path = &self.source(n)?.path;
        let set = client.set_photo(topic, path_text(path)?, Some(crop)).await;
        set.map_err(|failure| AppError::from(failure).without_path(path))?;
        self.detach(n);
        Ok(())
    }

    /// All bytes of a video or of sound in the list, from which the window makes its poster.
    ///
    /// # Errors
    /// `not_found` for an unknown number; those of [`playing::read`].
    pub async fn read_playable(&self, n: u64) -> Result<Vec<u8>, AppError> {
        let source = self.source(n)?;
        playing::read(&source.path).await
    }

    fn source(&self, n: u64) -> Result<Arc<Source>, AppError> {
        let source = self.list.lock().files.get(&n).cloned();
        source.ok_or_else(|| AppError::of(FrontEndProblem::DraftFileGone))
    }

    async fn add_all(&self, client: &Client, mut sources: Vec<Source>, room: usize) -> Attached {
        let room = room.min(FILES_MAX);
        let mut attached = Attached {
            left_out: sources.len().saturating_sub(room),
            ..Attached::default()
        };
        sources.truncate(room);
        for source in sources {
            let path = source.path.clone();
            match self.add(client, source).await {
                Ok(file) => attached.added.push(file),
                Err(error) => attached.refused.push(RefusedFile {
                    name: safe_name(&path.to_string_lossy()),
                    error,
                }),
            }
        }
        attached
    }

    /// Adds one file.
    ///
    /// # Errors
    /// `refused` if the list is full; those of [`Client::inspect_file`].
    pub async fn add(&self, client: &Client, mut source: Source) -> Result<DraftFile, AppError> {
        let file = client.inspect_file(path_text(&source.path)?, true).await;
        let file = file.map_err(|failure| AppError::from(failure).without_path(&source.path))?;
        let mut list = self.list.lock();
        if list.files.len() >= FILES_MAX {
            let limit = FILES_MAX;
            return Err(AppError::of(FrontEndProblem::DraftsFull { limit }));
        }
        list.last_number += 1;
        if self.is_saved {
            list.last_number = list.last_number.max(saved::number_now());
            if let Some(folder) = &mut source.folder {
                folder.disable_cleanup(true);
            }
        }
        let n = list.last_number;
        list.files.insert(n, Arc::new(source));
        if self.is_saved {
            self.save(&list);
        }
        Ok(DraftFile {
            n,
            no_picture_words: file.no_picture.map(|why| why.words()),
            file,
        })
    }

    fn save(&self, list: &List) {
        let paths = list.files.iter().map(|(n, it)| (*n, it.path.as_path()));
        saved::save(&self.folder, &paths.collect());
    }
}

/// A path as the node takes it.
///
/// # Errors
/// When it is not Unicode. The error names only the file.
fn path_text(path: &Path) -> Result<&str, AppError> {
    path.to_str().ok_or_else(|| {
        let file = safe_name(&path.to_string_lossy());
        AppError::of(UserFileProblem::FileNameNotText { file })
    })
}
