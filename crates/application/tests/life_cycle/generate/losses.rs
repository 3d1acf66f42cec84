//! Chooses the acts about backups, lost devices and absent people.

use super::*;

impl Generator {
    pub(super) fn back_up_or_restore(&mut self, model: &Model) -> Option<String> {
        let backup = self.pick(&model.backups).filter(|_| self.chance(55));
        let Some((id, (maker, state))) = backup else {
            let device = self.device(model, |one, _| is_member(model, one))?;
            self.number += 1;
            let verb = self.pick(["backup", "backup", "auto-backup"])?;
            if verb == "auto-backup" {
                self.episodes.with_backups.push(device);
            }
            return Some(format!("{device} {verb} {}", self.number));
        };
        let device = unused(model, maker.person, state.is_stolen)?;
        let is_lost = !model.devices[maker].is_honest() || self.chance(30);
        if let Some(topic) = self.pick(&state.owner_keys).filter(|_| self.chance(20)) {
            self.planned.push(format!("{device} return {topic}"));
        }
        let mode = self.crash();
        // A thief who calls a device lost asks for a new key too.
        Some(if is_lost && (!state.is_stolen || self.chance(50)) {
            format!("{device} {mode}restore {id} lost {}", maker.name)
        } else {
            format!("{device} {mode}restore {id}")
        })
    }

    pub(super) fn lose_device(&mut self, model: &Model) -> Option<String> {
        let device = self.device(model, |one, _| {
            let has_backup = model
                .backups
                .values()
                .any(|(by, _)| by.person == one.person);
            has_backup || model.devices_of(one.person).count() > 1
        })?;
        let others = model.devices_of(device.person);
        let others = others.filter(|(one, state)| *one != device && !state.is_removed);
        Some(match self.pick(others) {
            Some((other, state)) if !state.is_honest() || self.chance(35) => {
                let mode = if self.chance(10) { "crash 2 " } else { "" };
                format!("{device} {mode}remove-device {}", other.name)
            }
            // The thief makes a copy, and the person founds a topic after the removal.
            Some((other, _)) if self.chance(25) => {
                self.number += 1;
                self.planned.extend([
                    format!("{other} create {}", TOPICS[2]),
                    format!("{} restore {}", device.sibling(COPY), self.number),
                    format!("{other} remove-device {}", device.name),
                    format!("{device} backup {}", self.number),
                ]);
                format!("{device} stolen")
            }
            other => {
                // People mostly notice a loss soon.
                if let Some((other, _)) = other.filter(|_| self.chance(60)) {
                    self.planned
                        .push(format!("{other} remove-device {}", device.name));
                }
                format!(
                    "{device} {}",
                    self.pick(["stolen", "stolen", "breaks", "wipe"])?
                )
            }
        })
    }

    /// One person or everybody loses all devices, and restores some backup.
    pub(super) fn lose_everything(&mut self, model: &Model) -> Option<String> {
        let is_everybody = self.chance(35);
        let victim = self.pick(PEOPLE)?;
        let mut losses = Vec::new();
        let mut restores = Vec::new();
        for person in PEOPLE
            .into_iter()
            .filter(|one| is_everybody || *one == victim)
        {
            let backups = model.backups.iter();
            let backups =
                backups.filter(|(_, (by, state))| by.person == person && !state.is_stolen);
            let mut names = NAMES.into_iter().filter(|name| *name != COPY);
            let free = names.find(|name| !model.devices.contains_key(&Device { person, name }));
            let (Some((id, _)), Some(free)) = (self.pick(backups), free) else {
                continue;
            };
            for (device, _) in model.devices_of(person).filter(|(_, it)| it.is_honest()) {
                losses.push(format!("{device} {}", self.pick(["stolen", "breaks"])?));
            }
            restores.push(format!("{person}.{free} restore {id} lost all"));
        }
        if !restores.is_empty() && self.chance(50) {
            losses.push(format!("sleep {}", self.pick([30, 216])?));
        }
        self.planned
            .extend(losses.into_iter().chain(restores).rev());
        self.planned.pop()
    }

    pub(super) fn confirm(&mut self, model: &Model) -> Option<String> {
        let topic = self.topic(model)?;
        let asker = self.device(model, |one, state| {
            let mut removed = state.has_removed.iter();
            model.has_come(one.person, topic) && removed.any(|lost| !model.devices[lost].is_gone)
        })?;
        let admin = self.admin(model, topic)?;
        (admin.person != asker.person)
            .then(|| format!("{admin} {}confirm {topic} {asker}", self.mode()))
    }

    pub(super) fn stay_away(&mut self, model: &Model) -> Option<String> {
        if let Some(shifts) = self.shifts {
            let next = shifts.into_iter().find(|one| model.away.contains(one))?;
            let last = shifts.into_iter().find(|one| *one != next)?;
            self.planned.push(format!("{next} back"));
            return Some(format!("{last} away"));
        }
        if let Some(person) = self.pick(model.away.clone()).filter(|_| self.chance(60)) {
            return Some(format!("{person} back"));
        }
        let device = self.device(model, |one, _| is_member(model, one))?;
        Some(if self.chance(85) {
            format!("{} away", device.person)
        } else {
            format!("{device} ignores-calls")
        })
    }
}
