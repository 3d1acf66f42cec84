//! Restores, and what they must bring back.

use super::*;
use crate::acts::{Lost, Mode};

impl Simulation {
    pub(super) async fn restore(
        &mut self,
        device: Device,
        mode: Mode,
        id: u32,
        lost: Lost,
    ) -> Checked<Outcome> {
        let backup = self.model.backups.get(&id);
        let is_theirs = backup.is_some_and(|(maker, state)| {
            maker.person == device.person && state.is_stolen == device.is_made_by_thief()
        });
        let Model { away, gone, .. } = &self.model;
        let is_away = (away.contains(device.person) || gone.contains(device.person))
            && !device.is_made_by_thief();
        if !is_theirs || is_away || self.world.peers.contains_key(&device) {
            return Ok(Outcome::Skipped);
        }
        let earlier = self.model.devices_of(device.person);
        let lost = earlier.filter(|(one, state)| match lost {
            Lost::None => false,
            Lost::One(named) => *one == named,
            Lost::All => !state.is_honest(),
        });
        let lost: Vec<Device> = lost.map(|(one, _)| one).collect();
        let peers = Vec::from_iter(
            lost.iter()
                .filter_map(|one| self.world.peers.get(one).copied()),
        );
        let crash = match mode {
            Mode::Crash(step) => Some(step),
            Mode::Once | Mode::Twice | Mode::Browser => None,
        };
        let loss = self.loss(&lost);
        let restored = self.world.restore(device, id, crash, (&peers, loss)).await;
        ensure!(5, restored.is_ok(), "the restore failed: {restored:?}");
        let (made_at, removed) = restored.expect("it was checked");
        self.model.restore(device, id);
        self.inherit_consents(device, self.model.backups[&id].0);
        for peer in removed {
            let lost = self.world.device_at(peer).expect("it was named");
            self.record_removal(device, lost, true);
        }
        let disk = self.read_disk(device).await;
        self.record_report(device, &disk);
        self.check_restored(device, id, &disk)?;
        self.check_sealed_files_are_back(device, id, &disk)?;
        for topic in disk.logs.keys() {
            self.record_call(device, *topic, (&self.backups[&id].clone(), &disk), made_at);
        }
        Ok(Outcome::Done)
    }

    /// Invariants 5 and 10: the keys and the own files are back, and each key that counts gives a place.
    fn check_restored(&self, device: Device, id: u32, disk: &Disk) -> Checked {
        let backup = &self.backups[&id];
        let lacks: Vec<_> = backup.keys.difference(&disk.keys).collect();
        ensure!(5, lacks.is_empty(), "backup {id} did not restore {lacks:?}");
        for topic in &disk.joined {
            let Some(roster) = disk.roster(*topic, &self.statements) else {
                continue;
            };
            let has_key = disk.member_keys(*topic).any(|key| roster.counts(key));
            ensure!(
                5,
                !has_key || roster.serves(self.world.peers[&device]),
                "backup {id} did not bring {device} back to {}",
                self.title(*topic)
            );
        }
        self.check_files_stay(device, backup, disk)
    }

    /// What an honest user says about devices that they remove together.
    pub(super) fn loss(&self, devices: &[Device]) -> Loss {
        let states = || devices.iter().map(|one| &self.model.devices[one]);
        Loss {
            is_wiped: states().all(|state| state.is_gone),
            had_owner_keys: states()
                .any(|state| state.was_stolen_with_owner_key || !state.owner_keys.is_empty()),
        }
    }
}
