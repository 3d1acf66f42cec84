//! Writes into the folder of an export. The port's methods block, so each call runs on a thread for blocking work.
//!
//! A cancelled export stops before its next write, and always waits for the current one. Otherwise that write could
//! create a file while the incomplete folder is being removed.

use std::sync::Arc;

use serde::Serialize;

use crate::{
    Failure,
    use_cases::maintenance::{
        export_disk::{ExportDisk, ExportFolder},
        operations::Progress,
    },
};

/// The folder of an export, or one of its subfolders.
pub(super) struct Output {
    folder: Arc<dyn ExportFolder>,
    prefix: String,
    pub(super) progress: Progress,
}

impl Output {
    pub(super) async fn create(
        disk: Arc<dyn ExportDisk>,
        path: String,
        progress: Progress,
    ) -> Result<Self, Failure> {
        Ok(Self {
            folder: progress.blocking(move |_| disk.create(&path)).await?,
            prefix: String::new(),
            progress,
        })
    }

    /// Returns an output that puts `prefix`, such as `01-family/`, before each name.
    pub(super) fn below(&self, prefix: &str) -> Self {
        Self {
            folder: self.folder.clone(),
            prefix: prefix.to_owned(),
            progress: self.progress.clone(),
        }
    }

    pub(super) async fn append(
        &self,
        name: &str,
        bytes: impl Into<Vec<u8>>,
    ) -> Result<(), Failure> {
        self.progress.check_cancelled()?;
        let folder = self.folder.clone();
        let name = format!("{}{name}", self.prefix);
        let bytes = bytes.into();
        self.progress
            .blocking(move |_| folder.append(&name, &bytes))
            .await
    }

    /// Creates an empty file for a member's bytes, marked as downloaded. Returns `false` if the name is taken.
    pub(super) async fn create_download(&self, name: &str) -> Result<bool, Failure> {
        let folder = self.folder.clone();
        let name = format!("{}{name}", self.prefix);
        self.progress
            .blocking(move |_| folder.create_download(&name))
            .await
    }

    /// Moves the finished export into place, and returns the path of its first page.
    pub(super) async fn publish(&self) -> Result<String, Failure> {
        let folder = self.folder.clone();
        self.progress
            .blocking(move |progress| folder.publish(progress))
            .await
    }

    /// Closes the folder. If the export was not published, this removes its files.
    pub(super) async fn close(self) -> Result<(), Failure> {
        let dropped = tokio::task::spawn_blocking(move || drop(self));
        dropped.await.map_err(Failure::unexpected)
    }
}

/// Advances the progress by this many posts, whether they were written or left out.
pub(super) fn advance(progress: &Progress, posts: usize) {
    let now = progress.get();
    progress.set(now.step, now.total.min(now.done + posts as u64), now.total);
}

pub(super) fn json_line(value: &impl Serialize) -> Result<Vec<u8>, Failure> {
    let mut line = serde_json::to_vec(value).map_err(Failure::unexpected)?;
    line.push(b'\n');
    Ok(line)
}
