//! What a user is told about copies on other devices, beside what their disks hold.

use kukuri_application::{
    Client,
    client::PAGE_ENTRIES_MAX,
    views::{Availability, SyncView},
};

use super::{
    files::{PostedFile, entry_key},
    *,
};

impl Simulation {
    /// Invariant 13: each count of holders is no higher than the truth, or is marked as unconfirmed.
    ///
    /// News of a drop takes time, so the network must have been quiet for [`CLAIM_MINUTES`].
    pub(super) async fn check_holders(&self) -> Checked {
        for (device, machine) in &self.world.machines {
            let client = self.world.client(*device);
            let client = client.unwrap_or_else(|| machine.profile.offline());
            let is_here = |file: &&PostedFile| self.disks[device].events.contains(&file.event);
            for file in self.files.iter().filter(is_here) {
                self.check_event(*device, &client, file).await?;
            }
            // `file show` asks the holders, which would mend the other counts.
            let numbered = self.numbered_files.values().map(|at| &self.files[*at]);
            for file in numbered.filter(is_here) {
                self.check_details(*device, &client, file).await?;
            }
        }
        Ok(())
    }

    /// What is shown with the post or the entry of a file.
    async fn check_event(&self, device: Device, client: &Client, file: &PostedFile) -> Checked {
        let topic = by_id(file.topic);
        if let Some(key) = file.key {
            let writes = client.entry_history(topic, entry_key(key), PAGE_ENTRIES_MAX);
            let mut writes = writes
                .await
                .expect("what is stored can be read")
                .into_iter();
            let shown = writes.find(|write| write.revision == file.event);
            return match shown.and_then(|write| write.file) {
                Some(shown) => self.check_count(device, file, shown.availability),
                None => Ok(()),
            };
        }
        let posts = client.posts(topic, vec![file.event]).await;
        for post in posts.expect("what is stored can be read") {
            for shown in &post.files {
                self.check_count(device, file, shown.availability)?;
            }
            // The mark of a deleted post is that of its deletion.
            let Some(delivery) = post.delivery.filter(|_| post.deleted_at.is_none()) else {
                continue;
            };
            let holders = self.other_holders(device, file);
            let mut people = BTreeSet::from_iter(holders.iter().map(|holder| holder.person));
            people.remove(device.person);
            ensure!(
                13,
                delivery.confirmed.unwrap_or(0) <= people.len()
                    || delivery.files_unconfirmed_since.is_some(),
                "{device} shows {delivery:?} for {file}, and {holders:?} have it"
            );
        }
        Ok(())
    }

    async fn check_details(&self, device: Device, client: &Client, file: &PostedFile) -> Checked {
        // A deleted file is not shown.
        let Ok(shown) = client.file(by_id(file.topic), file.id).await else {
            return Ok(());
        };
        let availability = shown.file.availability;
        let holders = self.other_holders(device, file);
        for named in shown.holders {
            let is_theirs = |holder: &Device| self.world.authors[holder.person] == named.pubkey;
            ensure!(
                13,
                holders.iter().any(is_theirs) || availability.unconfirmed_since.is_some(),
                "{device} says that {:?} has {file}, and {holders:?} have it",
                named.name
            );
        }
        self.check_count(device, file, availability)
    }

    fn check_count(
        &self,
        device: Device,
        file: &PostedFile,
        availability: Availability,
    ) -> Checked {
        let holders = self.other_holders(device, file);
        ensure!(
            13,
            availability.held_by <= holders.len() || availability.unconfirmed_since.is_some(),
            "{device} says that {} others have {file}, and {holders:?} have it",
            availability.held_by
        );
        Ok(())
    }

    /// Invariant 15: after a complete `sync`, another device has every event that this one had `before`, and
    /// no file that has not moved goes unmentioned.
    pub(super) async fn check_synced(
        &mut self,
        device: Device,
        before: &Disk,
        views: &[SyncView],
    ) -> Checked {
        self.record_copies();
        let now = self.read_disk(device).await;
        for view in views.iter().filter(|view| view.complete) {
            let mut events = before.post_ids(view.topic_id);
            let files = self.files.iter().filter(|file| file.topic == view.topic_id);
            events.extend(files.map(|file| file.event));
            events.retain(|event| before.events.contains(event) && !self.may_be_deleted(*event));
            let mut is_elsewhere = false;
            for other in self.world.devices() {
                is_elsewhere = is_elsewhere
                    || other != device && self.read_disk(other).await.events.is_superset(&events);
            }
            ensure!(
                15,
                is_elsewhere,
                "{device} says {view:?}, and no other device has its events"
            );
            for file in self.staying_files().filter(|it| events.contains(&it.event)) {
                let is_told = if self.has_file(device, file.id) {
                    file.by != device || file.was_copied || view.missing.files_only_here > 0
                } else {
                    !self.fetches(device, &now, file) || view.missing.files_not_here > 0
                };
                ensure!(
                    15,
                    is_told,
                    "{device} says {view:?}, and {file} has not moved"
                );
            }
        }
        Ok(())
    }

    pub(super) fn record_copies(&mut self) {
        for index in 0..self.files.len() {
            let file = self.files[index];
            self.files[index].was_copied =
                file.was_copied || !self.other_holders(file.by, &file).is_empty();
        }
    }

    fn other_holders(&self, device: Device, file: &PostedFile) -> Vec<Device> {
        let mut holders = self.world.devices();
        holders.retain(|other| *other != device && self.has_file(*other, file.id));
        holders
    }
}
