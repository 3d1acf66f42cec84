//! Chooses short episodes that come between the other acts: about notes, tickets that are lying about, browsers,
//! members who are gone, and the disk of automatic backups.

use std::mem;

use super::{files::CEILING, *};

type Episode = fn(&mut Generator, &Model) -> Option<Vec<String>>;

/// Each kind of episode with its weight.
const EPISODES: [(u32, Episode); 9] = [
    (8, Generator::write_note),
    (1, Generator::lose_notes),
    (4, Generator::share_ticket),
    (6, Generator::use_ticket),
    (3, Generator::invite_in_browser),
    (3, Generator::remove_browser),
    (1, Generator::lose_member),
    (2, Generator::outgrow_ceiling),
    (8, Generator::disturb_backups),
];

pub(super) struct Episodes {
    /// Its own, so that a change here leaves the other acts of a seed as they are.
    rng: StdRng,
    /// The tickets that stand in posts or notes.
    shared: Vec<u32>,
    /// The devices that have signed a browser in.
    browsers: Vec<Device>,
    /// The devices that have switched automatic backups on.
    pub(super) with_backups: Vec<Device>,
    /// The acts that follow, last first.
    pub(super) planned: Vec<String>,
}

impl Episodes {
    pub(super) fn new(seed: u64) -> Self {
        Self {
            rng: StdRng::seed_from_u64(seed ^ (1 << 62)),
            shared: Vec::new(),
            browsers: Vec::new(),
            with_backups: Vec::new(),
            planned: Vec::new(),
        }
    }
}

impl Generator {
    /// The next act of an episode. Now and then a new one begins.
    pub(super) fn play_episode(&mut self, model: &Model) -> Option<String> {
        let planned = [
            &self.episodes.planned,
            &self.reading.planned,
            &self.files.planned,
        ];
        if planned.iter().all(|acts| acts.is_empty()) {
            mem::swap(&mut self.rng, &mut self.episodes.rng);
            if self.chance(25) {
                let acts = self.weighted(&EPISODES)(self, model).unwrap_or_default();
                self.episodes.planned.extend(acts.into_iter().rev());
            }
            mem::swap(&mut self.rng, &mut self.episodes.rng);
        }
        self.episodes.planned.pop()
    }

    /// Mostly by somebody who has reported a loss, or who has a second device to lose.
    fn write_note(&mut self, model: &Model) -> Option<Vec<String>> {
        let device = self
            .device(model, |_, state| !state.has_removed.is_empty())
            .or_else(|| self.device(model, |one, _| model.devices_of(one.person).count() > 1))?;
        Some(vec![format!("{device} note")])
    }

    /// A device with notes is stolen. Its user restores a backup, writes a note, and pairs another device again.
    fn lose_notes(&mut self, model: &Model) -> Option<Vec<String>> {
        let device = self.device(model, |one, state| {
            state.is_honest() && model.devices_of(one.person).count() == 1
        })?;
        let other = unused(model, device.person, false)?.name;
        let new = device.sibling("new");
        let backup = self.next_number();
        let mut acts = vec![
            format!("{device} pair {other} full"),
            format!("{device} backup {backup}"),
            format!("{device} note"),
        ];
        if self.chance(40) {
            acts.swap(1, 2);
        }
        acts.extend([
            format!("{device} stolen"),
            format!("{new} restore {backup} lost {}", device.name),
            format!("{new} note"),
            format!("{new} pair {other} full"),
        ]);
        Some(acts)
    }

    /// A ticket stands in a post or a note. Often a device that has read it is stolen next.
    fn share_ticket(&mut self, model: &Model) -> Option<Vec<String>> {
        let topic = self.topic(model)?;
        let device = self.admin(model, topic)?;
        let other = self.topic(model)?;
        let place = self.pick([topic, other, device.person])?;
        let days = self.pick([0, 7])?;
        let ticket = self.next_number();
        self.episodes.shared.push(ticket);
        let mut acts = vec![
            format!("{device} invite {topic} {ticket} many {days}"),
            format!("{device} share {place} {ticket}"),
        ];
        if self.chance(50) {
            acts.extend(self.lose_phone(model, topic).unwrap_or_default());
        }
        Some(acts)
    }

    /// A member of a topic pairs a limited device, which is stolen and removed.
    fn lose_phone(&mut self, model: &Model, topic: Topic) -> Option<Vec<String>> {
        let host = self.device(model, |one, state| {
            state.may_pair() && model.is_current(one, topic) && !model.is_alone(one, topic)
        })?;
        let phone = unused(model, host.person, false)?;
        Some(vec![
            format!("{host} pair {} limited", phone.name),
            "wait 1".to_owned(),
            format!("{phone} stolen"),
            format!("{host} remove-device {}", phone.name),
        ])
    }

    /// A thief accepts a ticket that he has read. Or he gives it to somebody, which is like a new identity.
    fn use_ticket(&mut self, model: &Model) -> Option<Vec<String>> {
        let ticket = self.pick(self.episodes.shared.clone())?;
        let topic = model.tickets.get(&ticket)?.topic;
        let (thief, _) = self.pick(model.devices.iter().filter(|(_, state)| state.is_stolen))?;
        if self.chance(70) {
            return Some(vec![format!("{thief} use {ticket}")]);
        }
        let stranger = self.device(model, |one, _| !model.has_come(one.person, topic))?;
        Some(vec![format!("{stranger} accept {ticket}")])
    }

    /// Somebody may accept the invite, and the browser may leave the topic before it is removed.
    fn invite_in_browser(&mut self, model: &Model) -> Option<Vec<String>> {
        let topic = self.topic(model)?;
        let device = self.admin(model, topic)?;
        let uses = self.pick(["once", "many"])?;
        let ticket = self.next_number();
        let mut acts = vec![format!("{device} browser invite {topic} {ticket} {uses} 7")];
        let finder = self.device(model, |one, _| !model.has_come(one.person, topic));
        if let Some(finder) = finder.filter(|_| self.chance(60)) {
            acts.push(format!("{finder} accept {ticket}"));
        }
        if self.chance(10) {
            acts.push(format!("{device} browser leave {topic}"));
        }
        if self.chance(50) {
            acts.push(format!("{device} remove-browser"));
        } else {
            self.episodes.browsers.push(device);
        }
        Some(acts)
    }

    fn remove_browser(&mut self, _: &Model) -> Option<Vec<String>> {
        let device = self.episodes.browsers.pop()?;
        Some(vec![format!("{device} remove-browser")])
    }

    /// A member posts a photo, is gone for good, and is removed. Then the others reach their ceilings.
    fn lose_member(&mut self, model: &Model) -> Option<Vec<String>> {
        let topic = self.topic(model).filter(|_| model.gone.is_empty())?;
        let admin = self.admin(model, topic)?;
        let member = self.device(model, |one, _| {
            one.person != admin.person && model.is_current(one, topic)
        })?;
        let mut acts = vec![
            format!("{member} attach {topic} {} photo", self.next_number()),
            format!("{} gone", member.person),
            format!("{admin} remove {topic} {}", member.person),
        ];
        let other = self.device(model, |one, _| {
            one.person != member.person && model.is_current(one, topic)
        })?;
        acts.push(format!("{other} ceiling {CEILING}"));
        acts.extend(self.post_photos(admin, topic, 3));
        Some(acts)
    }

    /// A device with automatic backups gets more photos than fit.
    fn outgrow_ceiling(&mut self, model: &Model) -> Option<Vec<String>> {
        let topic = self.topic(model)?;
        let device = self.device(model, |one, _| model.is_current(one, topic))?;
        let author = self.device(model, |one, _| {
            one.person != device.person && model.is_current(one, topic)
        })?;
        self.episodes.with_backups.push(device);
        let mut acts = vec![
            format!("{device} auto-backup {}", self.next_number()),
            format!("{device} ceiling {CEILING}"),
        ];
        acts.extend(self.post_photos(author, topic, 4));
        Some(acts)
    }

    fn disturb_backups(&mut self, _: &Model) -> Option<Vec<String>> {
        let device = self.pick(self.episodes.with_backups.clone())?;
        let acts = self.pick([
            &["disk missing"][..],
            &["disk full"],
            &["disk ok"],
            &["disk ok", "backups on"],
            &["backups off"],
            &["backups off", "backups on"],
            &["backups off", "backups on-anew"],
            &["backups on-anew"],
        ])?;
        Some(acts.iter().map(|act| format!("{device} {act}")).collect())
    }

    fn post_photos(&mut self, by: Device, topic: Topic, count: usize) -> Vec<String> {
        let post = |_| format!("{by} attach {topic} {} photo", self.next_number());
        (0..count).map(post).collect()
    }

    fn next_number(&mut self) -> u32 {
        self.number += 1;
        self.number
    }
}
