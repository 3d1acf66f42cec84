//! Chooses the acts about files, which come between the others.

use std::{collections::BTreeMap, mem};

use super::*;
use crate::acts::KEYS;

/// The least ceiling that a user can set, in KiB.
pub(super) const CEILING: u64 = 1024;

/// Each kind of act with its weight.
const CHOICES: [(u32, Choice); 6] = [
    (6, Generator::post_file),
    (2, Generator::post_album),
    (5, Generator::use_file),
    (3, Generator::delete_file),
    (1, Generator::configure),
    (2, Generator::sync),
];

pub(super) struct Files {
    /// Its own, so that a change here leaves the other acts of a seed as they are.
    rng: StdRng,
    /// Who has asked whom to talk.
    pub(super) talkers: BTreeMap<Person, Person>,
    /// Each file with its author, and its topic or the other person of its talk.
    posted: Vec<(u32, Person, &'static str)>,
    has_ceilings: bool,
    /// The acts that follow, last first.
    pub(super) planned: Vec<String>,
}

impl Files {
    pub(super) fn new(seed: u64) -> Self {
        Self {
            rng: StdRng::seed_from_u64(!seed),
            talkers: BTreeMap::new(),
            posted: Vec::new(),
            has_ceilings: false,
            planned: Vec::new(),
        }
    }
}

impl Generator {
    /// Now and then, an act about files.
    pub(super) fn use_files(&mut self, model: &Model) -> Option<String> {
        mem::swap(&mut self.rng, &mut self.files.rng);
        let line = if self.files.planned.is_empty() && self.chance(25) {
            self.weighted(&CHOICES)(self, model)
        } else {
            self.files.planned.pop()
        };
        mem::swap(&mut self.rng, &mut self.files.rng);
        line
    }

    fn post_file(&mut self, model: &Model) -> Option<String> {
        let (device, destination) = self.destination(model)?;
        let size = self.pick(["small", "photo", "photo", "photo", "video"])?;
        let mode = self.crash();
        let file = self.new_file(device, destination);
        Some(if self.chance(55) {
            format!("{device} {mode}attach {destination} {file} {size}")
        } else {
            let key = self.pick([KEYS[0], KEYS[0], KEYS[1]])?;
            format!("{device} {mode}put {destination} {key} {file} {size}")
        })
    }

    /// Several photos at once. Before the first album most devices get the same ceiling, as in a family.
    fn post_album(&mut self, model: &Model) -> Option<String> {
        let (device, destination) = self.destination(model)?;
        for _ in 0..self.rng.random_range(2..=4) {
            let file = self.new_file(device, destination);
            let line = format!("{device} attach {destination} {file} photo");
            self.files.planned.insert(0, line);
        }
        if !mem::replace(&mut self.files.has_ceilings, true) {
            for (device, state) in &model.devices {
                if state.is_honest() && self.chance(80) {
                    let line = format!("{device} ceiling {CEILING}");
                    self.files.planned.push(line);
                }
            }
        }
        self.files.planned.pop()
    }

    fn use_file(&mut self, model: &Model) -> Option<String> {
        let (file, author, destination) = self.pick(self.files.posted.clone())?;
        let device = self.device(model, |one, _| {
            [author, destination].contains(&one.person) || model.has_come(one.person, destination)
        })?;
        let verb = self.pick(["fetch", "keep", "forget"])?;
        Some(format!("{device} {verb} {file}"))
    }

    fn delete_file(&mut self, model: &Model) -> Option<String> {
        let (file, author, _) = self.pick(self.files.posted.clone())?;
        // Everybody may delete an entry.
        let is_any = self.chance(25);
        let device = self.device(model, |one, _| is_any || one.person == author)?;
        Some(format!("{device} {}delete {file}", self.crash()))
    }

    fn configure(&mut self, model: &Model) -> Option<String> {
        let device = self.device(model, |one, _| is_member(model, one))?;
        Some(match self.pick([1, 2, 0])? {
            0 => format!("{device} fetches asked"),
            times => format!("{device} ceiling {}", times * CEILING),
        })
    }

    fn sync(&mut self, model: &Model) -> Option<String> {
        let (device, destination) = self.destination(model)?;
        self.files
            .planned
            .push(format!("{device} sync {destination}"));
        // A file that nobody takes.
        if self.chance(15) {
            let file = self.new_file(device, destination);
            self.files
                .planned
                .push(format!("{device} attach {destination} {file} small"));
            let devices = model.devices.keys();
            self.files
                .planned
                .extend(devices.map(|one| format!("{one} fetches asked")));
        }
        self.files.planned.pop()
    }

    /// A device, and a topic or a talk that it is likely to be in.
    pub(super) fn destination(&mut self, model: &Model) -> Option<(Device, &'static str)> {
        let talk = self.pick(self.files.talkers.clone());
        if let Some((person, other)) = talk.filter(|_| self.chance(40)) {
            return Some((self.device(model, |one, _| one.person == person)?, other));
        }
        let topic = self.topic(model)?;
        let is_careful = self.chance(80);
        let device = self.device(model, |one, _| {
            if is_careful {
                model.is_current(one, topic)
            } else {
                model.has_come(one.person, topic)
            }
        })?;
        Some((device, topic))
    }

    fn new_file(&mut self, by: Device, destination: &'static str) -> u32 {
        self.number += 1;
        self.files
            .posted
            .push((self.number, by.person, destination));
        self.number
    }

    pub(super) fn crash(&mut self) -> String {
        if self.chance(8) {
            format!("crash {} ", self.rng.random_range(0..4))
        } else {
            String::new()
        }
    }
}
