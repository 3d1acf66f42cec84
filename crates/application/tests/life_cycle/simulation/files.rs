//! The files of a run, and the invariants about them.

use kukuri_application::{Client, client::FileForm, views::PostView};
use kukuri_domain::FileId;

use super::*;
use crate::{acts::Size, model::Verdict};

/// More than a private topic fetches by itself.
const LARGE_BYTES: usize = (10 << 20) + 1;

/// A file that somebody has posted. No two have the same bytes.
#[derive(Debug, Clone, Copy)]
pub(super) struct PostedFile {
    pub(super) topic: Topic,
    pub(super) id: FileId,
    post: EventId,
    size: Size,
}

impl Simulation {
    /// Posts a new file.
    pub(super) async fn attach(
        &mut self,
        device: Device,
        client: &Client,
        topic: Topic,
        size: Size,
    ) -> Result<(PostView, PostedFile), Failure> {
        let name = format!("{topic}-{}-{}", self.trace.len(), self.files.len());
        let mut bytes = name.clone().into_bytes();
        if size == Size::Large {
            bytes.resize(LARGE_BYTES, 0);
        }
        let path = format!("/{name}");
        let files = self.world.machines[&device].profile.files();
        files.add_user_file(&path, bytes);
        let forms = vec![FileForm::new(path)];
        let post = client.publish(by_id(self.ids[topic]), "a private post", None, forms);
        let post = post.await?;
        let file = PostedFile {
            topic,
            id: post.files[0].id,
            post: post.event.id(),
            size,
        };
        self.files.push(file);
        Ok((post, file))
    }

    pub(super) fn has_file(&self, device: Device, file: FileId) -> bool {
        let files = self.world.machines[&device].profile.files();
        files.bytes_of(file).is_some()
    }

    /// Invariant 9: a device has no byte of a file whose post must not reach it.
    pub(super) fn check_no_file_leaked(&self, device: Device) -> Checked {
        let store = self.world.machines[&device].profile.files();
        for file in &self.files {
            let barred = self.barred.get(&(device, file.topic));
            if !barred.is_some_and(|posts| posts.contains(&file.post)) {
                continue;
            }
            ensure!(
                9,
                !store.has_any_of(file.id),
                "{device} must not read {}, and got a new file",
                file.topic
            );
        }
        Ok(())
    }

    /// Invariant 10: the own and kept files of `before` are on the device, as long as their posts are.
    pub(super) fn check_files_stay(&self, device: Device, before: &Disk, now: &Disk) -> Checked {
        for file in &self.files {
            let must_stay = before.own_and_kept_files.contains(&file.id)
                && now.has_post(self.ids[file.topic], file.post);
            ensure!(
                10,
                !must_stay
                    || now.own_and_kept_files.contains(&file.id) && self.has_file(device, file.id),
                "{device} lost the own or kept file of the post {}",
                file.post.short()
            );
        }
        Ok(())
    }

    /// Invariant 11: of the devices that must read a topic, all have a small file, or none.
    pub(super) fn check_files_are_shared(&self) -> Checked {
        for file in self.files.iter().filter(|file| file.size == Size::Small) {
            let readers = self.world.devices().into_iter().filter(|device| {
                self.model.verdict(*device, file.topic) == Verdict::Must
                    && self.disks[device].has_post(self.ids[file.topic], file.post)
            });
            let (have, lack): (Vec<_>, Vec<_>) =
                readers.partition(|device| self.has_file(*device, file.id));
            ensure!(
                11,
                have.is_empty() || lack.is_empty(),
                "{have:?} have the file of the post {} in {}, and {lack:?} lack it",
                file.post.short(),
                file.topic
            );
        }
        Ok(())
    }
}
