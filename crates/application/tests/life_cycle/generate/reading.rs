//! Chooses the acts about reading and clocks, which come between the others.

use std::mem;

use super::*;
use crate::clock::LASTING_MINUTES_MAX;

pub(super) const YEAR_MINUTES: u64 = 365 * 24 * 60;

/// Each kind of act with its weight.
const CHOICES: [(u32, Choice); 4] = [
    (10, Generator::read),
    (3, Generator::post_late),
    (4, Generator::set_clock),
    (1, Generator::sit_with_wrong_clock),
];

pub(super) struct Reading {
    /// Its own, so that a change here leaves the other acts of a seed as they are.
    rng: StdRng,
    /// The acts that follow, last first.
    pub(super) planned: Vec<String>,
}

impl Reading {
    pub(super) fn new(seed: u64) -> Self {
        Self {
            rng: StdRng::seed_from_u64(seed ^ (1 << 63)),
            planned: Vec::new(),
        }
    }
}

impl Generator {
    /// Now and then, an act about reading or clocks. No other act comes between those that belong together.
    pub(super) fn read_or_set_clock(&mut self, model: &Model) -> Option<String> {
        if !self.reading.planned.is_empty() || !self.files.planned.is_empty() {
            return self.reading.planned.pop();
        }
        mem::swap(&mut self.rng, &mut self.reading.rng);
        let line = if self.chance(25) {
            self.weighted(&CHOICES)(self, model)
        } else {
            None
        };
        mem::swap(&mut self.rng, &mut self.reading.rng);
        line
    }

    fn read(&mut self, model: &Model) -> Option<String> {
        let (device, destination) = self.destination(model)?;
        Some(format!("{device} {}read {destination}", self.crash()))
    }

    /// A post arrives after its reader has read a later one.
    fn post_late(&mut self, model: &Model) -> Option<String> {
        let topic = self.topic(model)?;
        let writer = self.device(model, |one, _| model.is_current(one, topic))?;
        let reader = self.device(model, |one, _| {
            one.person != writer.person && model.is_current(one, topic)
        })?;
        let mut acts = cut_off(model, writer);
        acts.extend([
            format!("{writer} post {topic}"),
            format!("{reader} post {topic}"),
            format!("{reader} read {topic}"),
            "heal".to_owned(),
        ]);
        self.plan_in_order(acts)
    }

    fn set_clock(&mut self, model: &Model) -> Option<String> {
        let device = self.device(model, |_, _| true)?;
        let minutes = self.rng.random_range(1..=LASTING_MINUTES_MAX);
        Some(format!("{device} clock +{minutes}"))
    }

    /// A device starts with its clock a year ahead, with or without a network. Its user posts and reads.
    fn sit_with_wrong_clock(&mut self, model: &Model) -> Option<String> {
        let topic = self.topic(model)?;
        let device = self.device(model, |one, _| model.is_current(one, topic))?;
        let is_offline = self.chance(40);
        let mut acts = if is_offline {
            cut_off(model, device)
        } else {
            Vec::new()
        };
        acts.extend([
            format!("{device} stop"),
            format!("{device} clock +{YEAR_MINUTES}"),
            format!("{device} start"),
            format!("{device} post {topic}"),
            format!("{device} read {topic}"),
            format!("{device} stop"),
            format!("{device} clock +0"),
            format!("{device} start"),
        ]);
        if self.chance(30) {
            acts.push(format!("{device} resend {topic}"));
        }
        acts.extend(is_offline.then(|| "heal".to_owned()));
        self.plan_in_order(acts)
    }

    /// Returns the first of these acts, and plans the others.
    fn plan_in_order(&mut self, acts: Vec<String>) -> Option<String> {
        self.reading.planned.extend(acts.into_iter().rev());
        self.reading.planned.pop()
    }
}

/// The acts that cut all paths of a device.
fn cut_off(model: &Model, device: Device) -> Vec<String> {
    let others = model.devices.iter();
    let others = others.filter(|(one, state)| **one != device && !state.is_gone);
    others
        .map(|(one, _)| format!("cut {device} {one}"))
        .collect()
}
