//! The disk and the shell of a machine that mirrors a folder: the adapter of [`MirrorSite`], and its archives.
//!
//! Beside the link `NAME` lie the folders `NAME.REVISION`, the link `NAME.good` to the last good one, and `NAME.lock`.
//! Must never delete or replace anything else there, except a symbolic link at `NAME`.

mod archive;
mod system;

use std::{
    fs::{self, File, TryLockError},
    io,
    path::{Path, PathBuf},
    sync::Arc,
};

use async_trait::async_trait;
use kukuri_application::{
    Failure,
    catalogue::problems::MirrorProblem,
    client::{FolderArchive, MirrorSite},
};
use kukuri_domain::EventId;
use tokio::task::spawn_blocking;

pub use self::archive::{PackedFolder, pack_folder};
use crate::user_file::{not_read, not_written};

/// A link that no other process mirrors into.
#[derive(Debug, Clone)]
pub struct LinkedFolder {
    link: PathBuf,
    _lock: Arc<File>,
}

impl LinkedFolder {
    /// Takes the link, which need not exist yet. A link of the user's own counts as good until a revision is.
    ///
    /// # Errors
    /// If something else than a link is there, another process has it, or its folder cannot be written.
    pub fn open(link: &Path) -> Result<Self, Failure> {
        let absolute = std::path::absolute(link).map_err(|error| not_read(link, &error))?;
        // A slash at the end would make the system follow the link.
        let link = PathBuf::from_iter(absolute.components());
        let path = link.display().to_string();
        if link.file_name().is_none() || link.symlink_metadata().is_ok_and(|it| !it.is_symlink()) {
            return Err(MirrorProblem::NotALink { path }.into());
        }
        let unwritten = |error| not_written(&link, &error);
        let lock = File::create(link.with_added_extension("lock")).map_err(unwritten)?;
        lock.try_lock().map_err(|error| match error {
            TryLockError::WouldBlock => MirrorProblem::LinkInUse { path }.into(),
            TryLockError::Error(error) => unwritten(error),
        })?;
        let this = Self {
            link: link.clone(),
            _lock: Arc::new(lock),
        };
        if let Ok(target) = link.read_link()
            && !this.good().is_symlink()
            && this.revision_of(&target).is_none()
        {
            this.point(&this.good(), &target).map_err(unwritten)?;
            system::flush(this.parent()).map_err(unwritten)?;
        }
        Ok(this)
    }

    fn parent(&self) -> &Path {
        self.link.parent().unwrap_or(&self.link)
    }

    fn good(&self) -> PathBuf {
        self.link.with_added_extension("good")
    }

    /// The name of a revision's folder, which is also the target of a link to it.
    fn name_of(&self, revision: EventId) -> PathBuf {
        let name = Path::new(self.link.file_name().unwrap_or_default());
        name.with_added_extension(revision.to_string())
    }

    fn revision_of(&self, name: &Path) -> Option<EventId> {
        let revision = name.extension()?.to_str()?.parse().ok()?;
        (name == self.name_of(revision)).then_some(revision)
    }

    /// Makes or replaces a link in one step.
    fn point(&self, link: &Path, target: &Path) -> io::Result<()> {
        let new = self.link.with_added_extension("switching");
        if new.is_symlink() {
            fs::remove_file(&new)?;
        }
        system::symlink(target, &new)?;
        fs::rename(new, link)
    }

    /// Deletes a revision's folder, if `name` is that of one and it is there.
    fn delete(&self, name: &Path) -> io::Result<()> {
        let folder = self.parent().join(name);
        if self.revision_of(name).is_some() && folder.exists() {
            fs::remove_dir_all(folder)?;
        }
        Ok(())
    }

    async fn on_disk<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Self) -> io::Result<T> + Send + 'static,
    ) -> Result<T, Failure> {
        let this = self.clone();
        let done = spawn_blocking(move || work(&this)).await;
        let done = done.map_err(Failure::unexpected)?;
        done.map_err(|error| not_written(&self.link, &error))
    }
}

#[async_trait]
impl MirrorSite for LinkedFolder {
    async fn find_live(&self) -> Option<EventId> {
        let name = self.good().read_link().ok()?;
        self.revision_of(&name).filter(|_| self.good().is_dir())
    }

    async fn unpack(
        &self,
        revision: EventId,
        archive: FolderArchive,
        host: Option<String>,
    ) -> Result<(), Failure> {
        self.on_disk(move |this| {
            let name = this.name_of(revision);
            this.delete(&name)?;
            let unpacked = archive::unpack(&archive, &this.parent().join(&name), host.as_deref());
            if unpacked.is_err() {
                this.delete(&name)?;
            }
            Ok(unpacked)
        })
        .await?
    }

    async fn switch_to(&self, revision: EventId) -> Result<(), Failure> {
        // This runs in place, so that a caller that is cancelled knows where the link points.
        let switched = self.point(&self.link, &self.name_of(revision));
        switched.map_err(|error| not_written(&self.link, &error))
    }

    async fn mark_good(&self, revision: EventId) -> Result<(), Failure> {
        let name = self.name_of(revision);
        let kept = [self.good().read_link().unwrap_or_default(), name.clone()];
        self.on_disk(|this| system::flush(this.parent())).await?;
        let marked = self.point(&self.good(), &name);
        marked.map_err(|error| not_written(&self.link, &error))?;
        let tidied = self.on_disk(move |this| {
            system::flush(this.parent())?;
            for entry in fs::read_dir(this.parent())? {
                let name = PathBuf::from(entry?.file_name());
                if !kept.contains(&name) {
                    this.delete(&name)?;
                }
            }
            Ok(())
        });
        // The revision is good all the same.
        if let Err(failure) = tidied.await {
            tracing::warn!(why = %failure.in_one_line(), "an old folder of a mirror stays");
        }
        Ok(())
    }

    async fn switch_back(&self) -> Result<bool, Failure> {
        self.on_disk(|this| {
            let (now, good) = (this.link.read_link().ok(), this.good().read_link().ok());
            match &good {
                _ if now == good => return Ok(false),
                Some(good) => this.point(&this.link, good)?,
                None => fs::remove_file(&this.link)?,
            }
            this.delete(&now.unwrap_or_default()).map(|()| true)
        })
        .await
    }

    async fn run(&self, command: &str) -> Result<(), String> {
        system::run(command).await
    }
}

#[cfg(all(test, unix))]
mod tests;
