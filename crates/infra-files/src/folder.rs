//! The port `FileStore`. Each method goes to the blocking pool once.

use std::path::{Path, PathBuf};

use async_trait::async_trait;
use bytes::Bytes;
use kukuri_domain::{FileId, file::Outline};
use kukuri_ports::{
    Examined, FileError, FileKey, FileSource, FileStore, PreviewSize, StagedFile, StoredFiles,
    UserFile,
};

use crate::{
    access::name_folder,
    blocking::{self, Waiter},
    disk::{self, write_error},
    layout::Layout,
    metadata, opened, parts, previews, staging, user_file, whole,
};

/// The files of one profile, in its [`FOLDERS`](crate::FOLDERS). Only the profile's user can read them.
#[derive(Debug, Clone)]
pub struct Folder {
    layout: Layout,
}

impl Folder {
    /// The store in a profile's folder, which must exist before the first write. Does no I/O.
    pub fn new(profile_folder: &Path) -> Self {
        let root = profile_folder.to_owned();
        Self {
            layout: Layout { root },
        }
    }

    /// Where a whole file lies, if it is stored. The bytes alone are enough there: the store computes a
    /// missing outline.
    pub fn path_of(&self, file: FileId) -> PathBuf {
        self.layout.whole(file)
    }

    async fn run<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Layout, &Waiter) -> Result<T, FileError> + Send + 'static,
    ) -> Result<T, FileError> {
        let layout = self.layout.clone();
        blocking::run(move |caller| {
            work(&layout, caller).map_err(|error| name_folder(&layout, error))
        })
        .await
    }

    /// Runs work for which a missing file is no error of its own.
    async fn run_io<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Layout) -> std::io::Result<T> + Send + 'static,
    ) -> Result<T, FileError> {
        self.run(|layout, _| work(layout).map_err(write_error))
            .await
    }
}

#[async_trait]
impl FileStore for Folder {
    async fn peek(&self, path: &Path, head_max: u64) -> Result<UserFile, FileError> {
        let path = path.to_owned();
        blocking::run(move |_| user_file::peek(&path, head_max)).await
    }

    async fn examine(&self, path: &Path) -> Result<Examined, FileError> {
        let path = path.to_owned();
        blocking::run(move |_| {
            let (file, size) = user_file::open(&path)?;
            metadata::examine(file, size).map_err(user_file::unreadable)
        })
        .await
    }

    async fn stage(&self, source: FileSource) -> Result<Box<dyn StagedFile>, FileError> {
        let staged = self.run(move |layout, caller| staging::stage(layout, source, caller));
        Ok(Box::new(staged.await?))
    }

    async fn write_piece(&self, key: FileKey, index: u32, bytes: Bytes) -> Result<(), FileError> {
        self.run(move |layout, _| parts::write_piece(layout, key, index, &bytes))
            .await
    }

    async fn sync_part(&self, key: FileKey) -> Result<(), FileError> {
        self.run(move |layout, _| parts::sync(layout, key)).await
    }

    async fn complete(&self, key: FileKey, outline: &Outline) -> Result<(), FileError> {
        let outline = outline.clone();
        self.run(move |layout, _| parts::complete(layout, key, &outline))
            .await
    }

    async fn read_part(&self, key: FileKey, index: u32) -> Result<Vec<u8>, FileError> {
        self.run(move |layout, _| disk::read_piece(&layout.part(key), key.file, index))
            .await
    }

    async fn read_piece(&self, file: FileId, index: u32) -> Result<Vec<u8>, FileError> {
        self.run(move |layout, _| whole::read_piece(layout, file, index))
            .await
    }

    async fn outline(&self, file: FileId) -> Result<Outline, FileError> {
        self.run(move |layout, caller| whole::outline(layout, file, caller))
            .await
    }

    async fn verify(&self, file: FileId) -> Result<PathBuf, FileError> {
        self.run(move |layout, caller| whole::read_checked(layout, file, caller, |_| Ok(())))
            .await?;
        Ok(self.path_of(file))
    }

    async fn copy_for_opening(&self, file: FileId, name: &str) -> Result<PathBuf, FileError> {
        let name = name.to_owned();
        self.run(move |layout, caller| opened::copy(layout, file, &name, caller))
            .await
    }

    async fn remove(&self, file: FileId) -> Result<(), FileError> {
        self.run_io(move |layout| {
            // The file goes last: after a crash it still leads to the rest.
            for size in PreviewSize::ALL {
                disk::remove_file(&layout.preview(file, size))?;
            }
            // Windows keeps a copy that another program has open.
            let copies = disk::remove_folder(&layout.copies(file));
            whole::remove(layout, file).and(copies)
        })
        .await
    }

    async fn remove_part(&self, key: FileKey) -> Result<(), FileError> {
        self.run_io(move |layout| disk::remove_file(&layout.part(key)))
            .await
    }

    async fn preview(&self, file: FileId, size: PreviewSize) -> Option<PathBuf> {
        let path = self.layout.preview(file, size);
        tokio::fs::metadata(&path).await.is_ok().then_some(path)
    }

    async fn put_preview(
        &self,
        file: FileId,
        size: PreviewSize,
        bytes: Bytes,
    ) -> Result<PathBuf, FileError> {
        self.run_io(move |layout| {
            let path = layout.preview(file, size);
            disk::replace(&layout.root, &path, &bytes).map(|()| path)
        })
        .await
    }

    async fn clear_previews(&self) -> Result<(), FileError> {
        self.run_io(previews::clear).await
    }

    async fn preview_bytes(&self) -> Result<u64, FileError> {
        self.run_io(previews::bytes).await
    }

    async fn clean_up(&self) -> Result<StoredFiles, FileError> {
        self.run_io(|layout| {
            disk::remove_folder(&layout.staged())?;
            if let Err(error) = opened::clear(layout) {
                tracing::warn!(%error, "copies that other programs opened stay until the next start");
            }
            previews::clean_up(layout)?;
            Ok(StoredFiles { whole: whole::clean_up(layout)?, parts: parts::list(layout)? })
        })
        .await
    }

    async fn free_bytes(&self) -> Option<u64> {
        // The folder of files may lie on a disk of its own, or not exist yet.
        let free = |layout: &Layout| {
            disk::free_bytes(&layout.files()).or_else(|| disk::free_bytes(&layout.root))
        };
        self.run_io(move |layout| Ok(free(layout)))
            .await
            .unwrap_or_default()
    }
}
