//! Invariant 26: automatic backups get the family's files, keep them, and give them back.

use kukuri_application::{
    Client,
    testing::profile::{BACKUP_DISK, BACKUP_PASSPHRASE},
};
use kukuri_domain::FileId;

use super::*;
use crate::{
    acts::{BackupDisk, Switch},
    clock::LASTING_MINUTES_MAX,
};

const PASSPHRASES: [&str; 2] = [BACKUP_PASSPHRASE, "another long passphrase"];

/// The free bytes of a full disk.
const FULL_DISK_BYTES: u64 = 200;

#[derive(Default)]
pub(super) struct AutoBackups {
    devices: BTreeMap<Device, Schedule>,
    /// When each device last got each file that it has not forgotten.
    held_since: BTreeMap<(Device, FileId), UnixMs>,
    /// The files that a restore of each backup must bring back.
    files: BTreeMap<u32, BTreeSet<FileId>>,
}

/// The automatic backups of a device that has switched them on once.
#[derive(Default)]
struct Schedule {
    /// The number that stands for the newest one.
    id: u32,
    is_on: bool,
    /// An index into [`PASSPHRASES`].
    passphrase: usize,
    disk: BackupDisk,
    /// Whether the disk was ever missing or full.
    had_trouble: bool,
    /// Whether they were on, with a good disk, at the last check and ever since.
    has_worked: bool,
    /// Whether the last settle found a complete backup.
    is_kept: bool,
    /// The files that the disk had at the last check, each with its passphrase.
    sealed: BTreeSet<(FileId, &'static str)>,
}

impl AutoBackups {
    pub(super) fn were_on(&self, device: Device) -> bool {
        self.devices.contains_key(&device)
    }

    /// Whether a device may have a newer automatic backup than the one that its number stands for.
    pub(super) fn is_unfinished(&self, device: Device) -> bool {
        self.devices.get(&device).is_some_and(|it| !it.is_kept)
    }
}

impl Simulation {
    pub(super) async fn begin_auto_backups(
        &mut self,
        device: Device,
        client: &Client,
        id: u32,
    ) -> Checked<Outcome> {
        let schedule = Schedule {
            id,
            ..Schedule::default()
        };
        self.auto_backups.devices.insert(device, schedule);
        self.switch_backups(device, client, Switch::On).await
    }

    pub(super) async fn switch_backups(
        &mut self,
        device: Device,
        client: &Client,
        switch: Switch,
    ) -> Checked<Outcome> {
        let schedule = self
            .auto_backups
            .devices
            .get_mut(&device)
            .expect("they were on");
        let passphrase =
            (schedule.passphrase + usize::from(switch == Switch::OnAnew)) % PASSPHRASES.len();
        let switched = match switch {
            Switch::Off => client.stop_auto_backups().await,
            Switch::On | Switch::OnAnew => {
                let started = client.start_auto_backups(BACKUP_DISK, PASSPHRASES[passphrase]);
                started.await.map(drop)
            }
        };
        if let Err(failure) = switched {
            let is_missing = schedule.disk == BackupDisk::Missing && switch != Switch::Off;
            ensure!(
                26,
                is_missing,
                "{device} cannot switch its backups: {failure:?}"
            );
            return Ok(Outcome::Refused(failure));
        }
        schedule.is_on = switch != Switch::Off;
        schedule.passphrase = passphrase;
        schedule.has_worked = false;
        Ok(Outcome::Done)
    }

    pub(super) fn set_backup_disk(&mut self, device: Device, disk: BackupDisk) {
        let Some(schedule) = self.auto_backups.devices.get_mut(&device) else {
            return;
        };
        let profile = &self.world.machines[&device].profile;
        profile.mount_backup_disk(disk != BackupDisk::Missing);
        profile.fill_backup_disk((disk == BackupDisk::Full).then_some(FULL_DISK_BYTES));
        schedule.disk = disk;
        schedule.had_trouble |= disk != BackupDisk::Ok;
        schedule.has_worked = false;
    }

    pub(super) fn unused_backup_number(&self) -> u32 {
        let automatic = self.auto_backups.devices.values().map(|it| it.id);
        let last = self.backups.keys().copied().chain(automatic).max();
        last.map_or(1, |last| last + 1)
    }

    /// A file goes to a good disk before it is evicted, and stays there while the device has its event.
    pub(super) fn check_backup_disk(
        &mut self,
        device: Device,
        before: &Disk,
        now: &Disk,
    ) -> Checked {
        let is_wanted = |file: &files::PostedFile| {
            now.events.contains(&file.event) && !now.forgotten_files.contains(&file.id)
        };
        let (wanted, unwanted): (Vec<files::PostedFile>, Vec<_>) =
            self.staying_files().copied().partition(is_wanted);
        let held_since = &mut self.auto_backups.held_since;
        for file in wanted.iter().filter(|file| now.files.contains(&file.id)) {
            if !before.files.contains(&file.id) {
                held_since.insert((device, file.id), self.world.now());
            }
        }
        for file in unwanted {
            held_since.remove(&(device, file.id));
        }
        let Some(schedule) = self.auto_backups.devices.get_mut(&device) else {
            return Ok(());
        };
        let profile = &self.world.machines[&device].profile;
        let mut sealed = BTreeSet::new();
        for file in wanted {
            for passphrase in PASSPHRASES {
                if profile.has_sealed_file_under(passphrase, file.id) {
                    sealed.insert((file.id, passphrase));
                } else {
                    let was_sealed = schedule.sealed.contains(&(file.id, passphrase));
                    ensure!(
                        26,
                        !was_sealed,
                        "{device} has deleted {file} from its backup"
                    );
                }
            }
            ensure!(
                26,
                !(schedule.has_worked && now.has_evicted(before, file.id))
                    || sealed.contains(&(file.id, PASSPHRASES[schedule.passphrase])),
                "{device} has evicted {file}, which its backup lacks"
            );
        }
        schedule.sealed = sealed;
        schedule.has_worked = schedule.is_on && schedule.disk == BackupDisk::Ok;
        Ok(())
    }

    /// After a settle, an automatic backup has every key of its device and the files that were there before it,
    /// or the device says that it has failed.
    pub(super) fn keep_auto_backups(&mut self) -> Checked {
        for device in self.present_devices() {
            let Some(schedule) = self.auto_backups.devices.get_mut(&device) else {
                continue;
            };
            schedule.is_kept = false;
            let view = self.world.machines[&device].profile.auto_backups().view();
            let Some(view) = view.expect("the settings can be read") else {
                ensure!(26, !schedule.is_on, "the backups of {device} have ended");
                continue;
            };
            let Some(made_at) = view.made_at.filter(|_| view.failure.is_none()) else {
                let is_told = schedule.had_trouble && view.failure.is_some();
                ensure!(26, is_told, "{device} has no backup, and says {view:?}");
                continue;
            };
            schedule.is_kept = true;
            let id = schedule.id;
            let passphrase = PASSPHRASES[schedule.passphrase];
            let files = self.check_sealed_files(device, made_at)?;
            self.auto_backups.files.insert(id, files);
            self.world.keep_auto_backup(device, id, passphrase);
            // What was kept within the last day may not be marked so yet.
            let own = self.files.iter().filter(|file| file.by == device);
            let own = BTreeSet::from_iter(own.map(|file| file.id));
            let mut disk = self.disks[&device].clone();
            disk.own_and_kept_files.retain(|file| own.contains(file));
            self.backups.insert(id, disk);
            self.model.back_up_by_itself(device, id);
        }
        Ok(())
    }

    /// The disk has the files that the device has held since before its last backup. Returns these, and those
    /// that only the disk still has.
    fn check_sealed_files(&self, device: Device, made_at: UnixMs) -> Checked<BTreeSet<FileId>> {
        let schedule = &self.auto_backups.devices[&device];
        let is_earlier = |since: &UnixMs| since.0 + LASTING_MINUTES_MAX * 60_000 < made_at.0;
        let disk = &self.disks[&device];
        let mut files = BTreeSet::new();
        for file in self.staying_files() {
            if !self
                .auto_backups
                .held_since
                .get(&(device, file.id))
                .is_some_and(is_earlier)
            {
                continue;
            }
            if schedule
                .sealed
                .contains(&(file.id, PASSPHRASES[schedule.passphrase]))
            {
                files.insert(file.id);
            } else {
                ensure!(
                    26,
                    !disk.files.contains(&file.id),
                    "the backup of {device} lacks {file}"
                );
            }
        }
        Ok(files)
    }

    /// A device was restored from the backup `id`, and has this disk.
    pub(super) fn check_sealed_files_are_back(
        &self,
        device: Device,
        id: u32,
        disk: &Disk,
    ) -> Checked {
        let Some(files) = self.auto_backups.files.get(&id) else {
            return Ok(());
        };
        for file in self.staying_files().filter(|file| files.contains(&file.id)) {
            ensure!(
                26,
                disk.files.contains(&file.id) && self.has_file(device, file.id),
                "backup {id} did not restore {file}"
            );
        }
        Ok(())
    }
}
