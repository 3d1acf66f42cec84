//! A fake of the disk to which topics are exported. It keeps the files in memory, where a test can read them.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex},
    time::Duration,
};

use kukuri_domain::{TopicRef, UnixMs};
use serde_json::Value;

use super::lock;
use crate::{
    Client, Failure,
    catalogue::problems::UserFileProblem,
    use_cases::maintenance::{
        export_disk::{ExportDisk, ExportFolder, INDEX_PAGE},
        operations::Progress,
    },
    views::{ExportView, OperationResult},
};

type Files = BTreeMap<String, Vec<u8>>;

/// A disk in Japan's time zone that keeps the last published export. Clones share it.
#[derive(Clone, Default)]
pub struct MemoryDisk(Arc<Mutex<Disk>>);

#[derive(Default)]
struct Disk {
    published: Files,
    writes_left: Option<usize>,
    open_folders: usize,
}

/// A finished export.
#[derive(Debug)]
pub struct Exported {
    /// Its counts.
    pub view: ExportView,
    /// Its files by name.
    pub files: Files,
}

impl MemoryDisk {
    /// Makes the disk full after so many more writes.
    pub fn fill_after(&self, writes: usize) {
        lock(&self.0).writes_left = Some(writes);
    }

    /// Whether it holds no export, complete or not.
    pub fn is_empty(&self) -> bool {
        let disk = lock(&self.0);
        disk.published.is_empty() && disk.open_folders == 0
    }

    /// Exports a topic, or all, with a client of the profile that has this disk.
    ///
    /// # Errors
    /// Those of the request and of its operation.
    pub async fn run(&self, client: &Client, topic: Option<TopicRef>) -> Result<Exported, Failure> {
        let started = client.start_export(topic, "/out", None).await?;
        self.wait_for(client, started.id).await
    }

    /// Waits for an export that was started.
    ///
    /// # Errors
    /// Those of its operation.
    pub async fn wait_for(&self, client: &Client, id: u32) -> Result<Exported, Failure> {
        loop {
            if let Some(OperationResult::Export { export }) = client.operation_result(id).await? {
                let files = lock(&self.0).published.clone();
                return Ok(Exported {
                    view: export,
                    files,
                });
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    }
}

impl Exported {
    /// The text of a file. Panics if there is none.
    pub fn text(&self, name: &str) -> String {
        assert!(
            self.files.contains_key(name),
            "{name} is not among {:?}",
            self.files.keys()
        );
        String::from_utf8_lossy(&self.files[name]).into_owned()
    }

    /// The names and contents of all files.
    pub fn all_text(&self) -> String {
        self.files
            .keys()
            .map(|name| name.clone() + &self.text(name))
            .collect()
    }

    /// The lines of a file. Panics unless each is JSON.
    pub fn lines(&self, name: &str) -> Vec<Value> {
        self.text(name)
            .lines()
            .map(|line| serde_json::from_str(line).expect("JSON"))
            .collect()
    }

    /// The field `text` of each line.
    pub fn texts(&self, name: &str) -> Vec<Value> {
        self.lines(name)
            .iter()
            .map(|line| line["text"].clone())
            .collect()
    }
}

impl ExportDisk for MemoryDisk {
    fn create(&self, folder: &str) -> Result<Arc<dyn ExportFolder>, Failure> {
        lock(&self.0).open_folders += 1;
        Ok(Arc::new(MemoryFolder {
            disk: self.clone(),
            path: folder.to_owned(),
            files: Mutex::default(),
        }))
    }

    fn utc_offset_secs(&self, _: UnixMs) -> i32 {
        9 * 3_600
    }
}

struct MemoryFolder {
    disk: MemoryDisk,
    path: String,
    files: Mutex<Files>,
}

impl ExportFolder for MemoryFolder {
    fn append(&self, name: &str, bytes: &[u8]) -> Result<(), Failure> {
        if let Some(left) = &mut lock(&self.disk.0).writes_left {
            let folder = self.path.clone();
            *left = left
                .checked_sub(1)
                .ok_or(UserFileProblem::NoRoomForExport { folder })?;
        }
        lock(&self.files)
            .entry(name.to_owned())
            .or_default()
            .extend(bytes);
        Ok(())
    }

    fn create_download(&self, name: &str) -> Result<bool, Failure> {
        let is_taken = lock(&self.files)
            .keys()
            .any(|it| it.eq_ignore_ascii_case(name));
        if !is_taken {
            self.append(name, &[])?;
        }
        Ok(!is_taken)
    }

    fn publish(&self, progress: &Progress) -> Result<String, Failure> {
        progress.check_cancelled()?;
        lock(&self.disk.0).published = lock(&self.files).clone();
        Ok(format!("{}/{INDEX_PAGE}", self.path))
    }
}

impl Drop for MemoryFolder {
    fn drop(&mut self) {
        lock(&self.disk.0).open_folders -= 1;
    }
}
