//! The files of a run, and the invariants about where they are.

use kukuri_application::{Client, client::FileForm, engine::EntryWrite};
use kukuri_domain::{EntryKey, FileId};

use super::*;
use crate::acts::Size;

/// A file that somebody has posted. No two have the same bytes.
#[derive(Debug, Clone, Copy)]
pub(super) struct PostedFile {
    pub(super) topic: TopicId,
    pub(super) id: FileId,
    /// Its post, or its write to an entry.
    pub(super) event: EventId,
    /// The key of that entry.
    pub(super) key: Option<&'static str>,
    pub(super) by: Device,
    fate: Fate,
    /// The end that a timer gave its post.
    end: Option<UnixMs>,
    /// The user of `by` has forgotten it there, or erased its topic.
    is_given_up: bool,
    /// Another device has had it.
    pub(super) was_copied: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Fate {
    Stays,
    /// Its entry was overwritten or deleted, another write may beat it, or its deletion has crashed.
    MayGo,
    /// By this event.
    Deleted(EventId),
}

/// A write to an entry.
#[derive(Debug, Clone, Copy)]
pub(super) struct Write {
    at: UnixMs,
    /// `None` if its command has not answered.
    event: Option<EventId>,
}

impl fmt::Display for PostedFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = self.key.unwrap_or("post");
        let event = self.event.short();
        let by = self.by;
        let topic = self.topic.short();
        write!(f, "the file of {by}'s {kind} {event} in {topic}")
    }
}

impl Simulation {
    /// The file with this number in the script.
    pub(super) fn file(&self, number: u32) -> PostedFile {
        self.files[self.numbered_files[&number]]
    }

    /// Posts a new file, or with a key makes it the value of that entry. Returns its event.
    pub(super) async fn post_file(
        &mut self,
        by: Device,
        client: &Client,
        topic: TopicId,
        key: Option<&'static str>,
        size: Size,
    ) -> Result<EventId, Failure> {
        let path = format!("/file-{}-{}", self.trace.len(), self.files.len());
        let padding = match size {
            Size::Small => 0,
            Size::Photo => 300_000,
            Size::Video => 1_100_000,
        };
        let bytes = [path.as_bytes(), &vec![0; padding]].concat();
        let files = self.world.machines[&by].profile.files();
        files.add_user_file(&path, bytes);
        let mut fate = Fate::Stays;
        let mut end = None;
        let (event, id) = match key {
            Some(key) => {
                let wins = self.overwrite(by, topic, key);
                let entry =
                    client.write_file_entry(by_id(topic), entry_key(key), &path, None, None);
                let entry = entry.await?;
                if wins {
                    self.record_winner(topic, key, entry.revision);
                } else {
                    fate = Fate::MayGo;
                }
                (entry.revision, entry.file.expect("it holds the file").id)
            }
            None => {
                let forms = vec![FileForm::new(path)];
                let post = client.publish(by_id(topic), USUAL_TEXT, None, forms);
                let post = post.await?;
                end = post.event.expires_at();
                (post.event.id(), post.files[0].id)
            }
        };
        self.files.push(PostedFile {
            topic,
            id,
            event,
            key,
            by,
            fate,
            end,
            is_given_up: false,
            was_copied: false,
        });
        Ok(event)
    }

    /// Deletes the post of a file, or whatever its entry holds now.
    pub(super) async fn delete_file(
        &mut self,
        by: Device,
        client: &Client,
        number: u32,
    ) -> Result<(), Failure> {
        let PostedFile {
            topic, event, key, ..
        } = self.file(number);
        match key {
            // The file of a deleted value stays in its key's history, like that of an overwritten one.
            Some(key) => {
                let wins = self.overwrite(by, topic, key);
                let writes = vec![EntryWrite::delete(entry_key(key))];
                let written = client.write_entries(by_id(topic), writes).await?;
                if wins {
                    self.record_winner(topic, key, written[0].revision);
                }
            }
            None => {
                let index = self.numbered_files[&number];
                self.files[index].fate = Fate::MayGo;
                let deletion = client.delete(by_id(topic), event).await?.id;
                self.record_written(by, topic, deletion, Some(event));
                self.files[index].fate = Fate::Deleted(deletion);
            }
        }
        Ok(())
    }

    /// A device is about to write to an entry. Returns whether that write certainly wins: it does unless the
    /// device lacks an earlier one, which a faster clock has dated later.
    pub(super) fn overwrite(&mut self, by: Device, topic: TopicId, key: &'static str) -> bool {
        for file in &mut self.files {
            if (file.topic, file.key) == (topic, Some(key)) {
                file.fate = Fate::MayGo;
            }
        }
        let now = self.world.now_at(by);
        let last = self.last_writes.get(&(topic, key)).copied();
        let is_held = |event: EventId| self.disks[&by].events.contains(&event);
        let wins = last.is_none_or(|last| last.at < now || last.event.is_some_and(is_held));
        if wins {
            let at = last.map_or(now, |last| last.at.max(now));
            self.last_writes
                .insert((topic, key), Write { at, event: None });
        }
        wins
    }

    fn record_winner(&mut self, topic: TopicId, key: &'static str, event: EventId) {
        let last = self.last_writes.get_mut(&(topic, key));
        last.expect("it was announced").event = Some(event);
    }

    /// The user of a device asks it to remove these files.
    pub(super) fn give_up_files(&mut self, device: Device, is_meant: impl Fn(&PostedFile) -> bool) {
        for file in &mut self.files {
            file.is_given_up |= file.by == device && is_meant(file);
        }
    }

    pub(super) fn has_file(&self, device: Device, file: FileId) -> bool {
        let files = self.world.machines[&device].profile.files();
        files.bytes_of(file).is_some()
    }

    fn has_any_of(&self, device: Device, file: FileId) -> bool {
        let files = self.world.machines[&device].profile.files();
        files.has_any_of(file)
    }

    /// Invariant 9: a device has no byte of a file whose event must not reach it.
    pub(super) fn check_no_file_leaked(&self, device: Device) -> Checked {
        for (_, events) in self.barred.iter().filter(|((one, _), _)| *one == device) {
            for file in self.files.iter().filter(|it| events.contains(&it.event)) {
                ensure!(
                    9,
                    !self.has_any_of(device, file.id),
                    "{device} must not read, and got {file}"
                );
            }
        }
        Ok(())
    }

    /// Invariant 9 too: a device gets no file if all holders knew before that it is out.
    pub(super) fn check_new_files_were_given(
        &self,
        device: Device,
        earlier: &BTreeMap<Device, Disk>,
    ) -> Checked {
        let before = &earlier[&device];
        let now = &self.disks[&device];
        let peer = self.world.peers[&device];
        // A restored device has the files of its backup.
        let is_new = |file: &&PostedFile| {
            !before.logs.is_empty()
                && !before.files.contains(&file.id)
                && now.files.contains(&file.id)
                && !is_carried_over(now, file)
        };
        for file in self.files.iter().filter(is_new) {
            let ended = |disk: &Disk| {
                disk.roster(file.topic, &self.statements)?
                    .ended_places(peer)
            };
            let has_given = |(other, was): (&Device, &Disk)| {
                let is = &self.disks[other];
                let has_file = was.files.contains(&file.id) || is.files.contains(&file.id);
                let stayed_out = || ended(was).is_some_and(|count| ended(is) == Some(count));
                *other != device && has_file && !stayed_out()
            };
            ensure!(
                9,
                file.by == device || earlier.iter().any(has_given),
                "{device} is out, and got {file}"
            );
        }
        Ok(())
    }

    /// Invariant 10: the own and kept files of `before` are on the device, as long as their events are.
    pub(super) fn check_files_stay(&self, device: Device, before: &Disk, now: &Disk) -> Checked {
        for file in self.staying_files() {
            let must_stay =
                before.own_and_kept_files.contains(&file.id) && now.events.contains(&file.event);
            ensure!(
                10,
                !must_stay
                    || now.own_and_kept_files.contains(&file.id) && self.has_file(device, file.id),
                "{device} owned or kept {file}, and lost it"
            );
        }
        Ok(())
    }

    /// Invariant 11: if a member has a file, so has each other one that sets no limit to it.
    pub(super) fn check_files_are_shared(&self) -> Checked {
        let groups = self.meetings.groups.iter();
        let files = groups.flat_map(|group| self.staying_files().map(move |file| (group, file)));
        for (group, file) in files.filter(|(group, file)| group.topic == file.topic) {
            let mut readers = group.devices.clone();
            readers.retain(|device| self.disks[device].events.contains(&file.event));
            let (have, mut lack): (Vec<Device>, Vec<Device>) = readers
                .into_iter()
                .partition(|device| self.has_file(*device, file.id));
            lack.retain(|device| self.fetches(*device, &self.disks[device], file));
            ensure!(
                11,
                have.is_empty() || lack.is_empty(),
                "{have:?} have {file}, and {lack:?} lack it"
            );
        }
        Ok(())
    }

    /// Invariant 12: a file is on some disk as long as its author's device exists, and nobody has deleted it.
    pub(super) fn check_files_exist(&self) -> Checked {
        let devices = self.world.devices();
        for file in self.staying_files() {
            ensure!(
                12,
                file.is_given_up
                    || !devices.contains(&file.by)
                    || devices.iter().any(|one| self.has_file(*one, file.id)),
                "{file} is on no disk"
            );
        }
        Ok(())
    }

    /// Invariant 14: a member that has the deletion of a post has no byte of its file, once its text must be gone.
    pub(super) async fn check_deleted_files_are_gone(&self) -> Checked {
        for file in &self.files {
            let Fate::Deleted(deletion) = file.fate else {
                continue;
            };
            for device in self.world.devices() {
                let of_post = self.disks[&device].deleted.get(&file.event);
                ensure!(
                    14,
                    !(self.disks[&device].events.contains(&deletion)
                        && of_post.is_none_or(|it| self.must_erase(it))
                        && self.has_any_of(device, file.id)
                        && self.standing(device, file.topic).await == Some(Standing::In)),
                    "{device} still has {file}, which was deleted"
                );
            }
        }
        Ok(())
    }

    pub(super) fn may_be_deleted(&self, event: EventId) -> bool {
        let mut files = self.files.iter();
        files.any(|file| file.event == event && file.fate != Fate::Stays)
    }

    /// Whether nothing keeps a device with this disk from fetching a file unasked.
    pub(super) fn fetches(&self, device: Device, disk: &Disk, file: &PostedFile) -> bool {
        self.world.machines[&device].profile.file_settings == FileSettings::default()
            && !disk.evicted_files.contains(&file.id)
            && !disk.forgotten_files.contains(&file.id)
    }

    pub(super) fn staying_files(&self) -> impl Iterator<Item = &PostedFile> {
        // A value that reaches the remover of its writer after the removal is undone.
        let is_undone = |file: &PostedFile| {
            let mut writes = self.disks.values().flat_map(|it| it.writes_in(file.topic));
            file.key
                .is_some_and(|key| writes.any(|(_, it)| it.is_repair && it.key == key))
        };
        self.files.iter().filter(move |file| {
            file.fate == Fate::Stays && !self.may_have_expired(file.end) && !is_undone(file)
        })
    }
}

/// Whether the disk has the file's entry in a topic that was made anew.
fn is_carried_over(disk: &Disk, file: &PostedFile) -> bool {
    let mut named = disk.entry_files.iter();
    named.any(|(id, topic)| *id == file.id && *topic != file.topic)
}

pub(super) fn entry_key(key: &str) -> EntryKey {
    key.parse().expect("a valid key")
}
