//! Chooses the acts of a run. Most make sense after those before; some are arbitrary.

mod episodes;
mod files;
mod losses;
mod mailboxes;
mod reading;
mod thieves;
mod timers;

use rand::{RngExt as _, SeedableRng as _, rngs::StdRng, seq::IteratorRandom as _};

use crate::{
    acts::{COPY, Device, NAMES, PEOPLE, Person, TOPICS, Topic},
    model::{DeviceState, Model, Verdict},
};

/// The acts of a run before its recovery, without those that the modules beside `losses` put between them.
const ACTS: usize = 40;

/// Devices that a person uses at the same time.
const DEVICES_MAX: usize = 3;

type Choice = fn(&mut Generator, &Model) -> Option<String>;

/// Each kind of act with its weight.
const CHOICES: [(u32, Choice); 19] = [
    (4, Generator::create),
    (14, Generator::invite),
    (5, Generator::accept),
    (4, Generator::post),
    (3, Generator::fetch),
    (4, Generator::talk),
    (9, Generator::administer),
    (5, Generator::leave),
    (2, Generator::use_owner_key),
    (9, Generator::pair),
    (9, Generator::back_up_or_restore),
    (8, Generator::lose_device),
    (3, Generator::lose_everything),
    (4, Generator::confirm),
    (3, Generator::accept_invite),
    (5, Generator::stay_away),
    (7, Generator::disconnect),
    (4, Generator::wait),
    (6, Generator::settle),
];

pub struct Generator {
    rng: StdRng,
    /// The last number of a ticket, a backup or a file.
    number: u32,
    /// The acts so far that count towards [`ACTS`].
    acts: usize,
    small_files: Vec<(u32, Topic)>,
    episodes: episodes::Episodes,
    files: files::Files,
    mailboxes: mailboxes::Mailboxes,
    reading: reading::Reading,
    /// The acts that follow in a run that is about one theft, or about timers.
    script: Option<std::vec::IntoIter<String>>,
    /// A ticket that somebody is likely to accept next.
    fresh_ticket: Option<u32>,
    since_settle: usize,
    /// Two people who are never online together.
    shifts: Option<[Person; 2]>,
    /// The acts that follow, last first.
    planned: Vec<String>,
}

impl Generator {
    pub fn new(seed: u64) -> Self {
        let mut rng = StdRng::seed_from_u64(seed);
        let pair = PEOPLE.into_iter().sample(&mut rng, 2);
        let shifts = rng.random_ratio(1, 6).then(|| [pair[0], pair[1]]);
        Self {
            rng,
            shifts,
            number: 0,
            acts: 0,
            small_files: Vec::new(),
            episodes: episodes::Episodes::new(seed),
            files: files::Files::new(seed),
            mailboxes: mailboxes::Mailboxes::new(seed),
            reading: reading::Reading::new(seed),
            script: thieves::plan_run(seed)
                .or_else(|| timers::plan_run(seed))
                .map(Vec::into_iter),
            fresh_ticket: None,
            since_settle: 0,
            planned: Vec::from_iter(shifts.map(|[first, _]| format!("{first} away"))),
        }
    }

    /// The next line of the script, if it has one.
    pub fn next(&mut self, model: &Model) -> Option<String> {
        if let Some(acts) = &mut self.script {
            return acts.next();
        }
        if self.mailboxes.is_apart {
            return self.go_on_apart(model);
        }
        if self.acts < ACTS
            && self.planned.is_empty()
            && let Some(line) = self
                .use_mailboxes(model)
                .or_else(|| self.play_episode(model))
                .or_else(|| self.read_or_set_clock(model))
                .or_else(|| self.use_files(model))
        {
            return Some(line);
        }
        self.acts += 1;
        match self.acts - 1 {
            ..ACTS => Some(self.act(model)),
            ACTS => Some(match self.shifts {
                Some([one, other]) => format!("recover {one} {other}"),
                None => "recover".to_owned(),
            }),
            _ => None,
        }
    }

    fn act(&mut self, model: &Model) -> String {
        self.since_settle += 1;
        if let Some(line) = self.planned.pop() {
            return line;
        }
        loop {
            let choice: Choice = if model.topics.is_empty() && self.chance(70) {
                Self::create
            } else if self.fresh_ticket.is_some() && self.chance(60) {
                Self::accept
            } else if model.has_changes() && self.chance(30) {
                // Without settles most acts would race each other, and the model could decide little.
                Self::settle
            } else {
                self.weighted(&CHOICES)
            };
            if let Some(line) = choice(self, model) {
                return line;
            }
        }
    }

    fn create(&mut self, model: &Model) -> Option<String> {
        let topic = TOPICS[..2]
            .iter()
            .find(|one| !model.topics.contains_key(*one))?;
        let device = self.device(model, |_, state| state.is_honest())?;
        if let Some(from) = self.topic(model).filter(|_| self.chance(25)) {
            let device = self.device(model, |one, _| model.is_current(one, from))?;
            self.plan_acceptances(model, device, |guest| {
                format!("{guest} accept-invite {topic}")
            });
            return Some(format!("{device} create-from {topic} {from}"));
        }
        // Most topics begin with some members.
        if self.chance(85) {
            self.number += 1;
            let ticket = self.number;
            let days = self.pick([0, 7])?;
            self.plan_acceptances(model, device, |guest| format!("{guest} accept {ticket}"));
            self.planned
                .push(format!("{device} invite {topic} {ticket} many {days}"));
        }
        // kukuri advises a backup at once, which is then older than every member.
        if self.chance(40) {
            self.number += 1;
            self.planned
                .push(format!("{device} backup {}", self.number));
        }
        Some(format!("{device} create {topic}"))
    }

    /// Plans that most other people accept, and a settle.
    fn plan_acceptances(&mut self, model: &Model, host: Device, line: impl Fn(Device) -> String) {
        self.planned.push("settle".to_owned());
        for person in PEOPLE.into_iter().filter(|one| *one != host.person) {
            let guest = self.device(model, |one, state| {
                one.person == person && state.is_honest()
            });
            if let Some(guest) = guest.filter(|_| self.chance(65)) {
                self.planned.push(line(guest));
            }
        }
    }

    fn accept_invite(&mut self, model: &Model) -> Option<String> {
        let topic = self.topic(model).filter(|_| model.topics.len() > 1)?;
        let device = self.device(model, |one, _| !model.has_come(one.person, topic))?;
        Some(format!("{device} accept-invite {topic}"))
    }

    fn invite(&mut self, model: &Model) -> Option<String> {
        let topic = self.topic(model)?;
        let device = self.admin(model, topic)?;
        let mut honest = model.devices.iter().filter(|(_, state)| state.is_honest());
        if !honest.any(|(one, _)| model.verdict(*one, topic) == Verdict::MustNot) && self.chance(80)
        {
            return None;
        }
        let uses = self.pick(["once", "many"])?;
        let days = self.pick([0, 1, 7, 7])?;
        self.number += 1;
        self.fresh_ticket = Some(self.number);
        Some(format!(
            "{device} invite {topic} {} {uses} {days}",
            self.number
        ))
    }

    fn accept(&mut self, model: &Model) -> Option<String> {
        let fresh = self.fresh_ticket.take();
        let last = self.number;
        let ticket =
            fresh.or_else(|| self.pick(model.tickets.keys().copied().filter(|id| *id <= last)))?;
        let topic = model.tickets.get(&ticket)?.topic;
        let is_out = |device, _: &DeviceState| model.verdict(device, topic) == Verdict::MustNot;
        let device = self
            .device(model, is_out)
            .or_else(|| self.device(model, |_, _| true))?;
        Some(format!("{device} {}accept {ticket}", self.mode()))
    }

    fn post(&mut self, model: &Model) -> Option<String> {
        let topic = self.topic(model)?;
        let device = self.device(model, |one, _| model.has_come(one.person, topic))?;
        if self.chance(40) {
            return Some(format!("{device} post {topic}"));
        }
        self.number += 1;
        self.small_files.push((self.number, topic));
        Some(format!("{device} attach {topic} {} small", self.number))
    }

    fn fetch(&mut self, model: &Model) -> Option<String> {
        let (file, topic) = self.pick(self.small_files.clone())?;
        let device = self.device(model, |one, _| model.has_come(one.person, topic))?;
        Some(format!("{device} {} {file}", self.pick(["fetch", "keep"])?))
    }

    fn talk(&mut self, model: &Model) -> Option<String> {
        // Two of the people talk most, so that requests get answers.
        let device = self.device(model, |one, _| PEOPLE[..2].contains(&one.person))?;
        let person = PEOPLE.into_iter().find(|one| *one != device.person)?;
        self.files.talkers.insert(device.person, person);
        // The request may have to wait for longer than it lasts.
        if self.shifts.is_none() && self.chance(15) {
            let request = format!("{device} talk {person}");
            let acts = [format!("{person} back"), "sleep 960".to_owned(), request];
            self.planned.extend(acts);
            return Some(format!("{person} away"));
        }
        Some(if self.chance(85) {
            format!("{device} {}talk {person}", self.mode())
        } else {
            format!("{device} leave-talk {person}")
        })
    }

    fn administer(&mut self, model: &Model) -> Option<String> {
        let topic = self.topic(model)?;
        let device = self.admin(model, topic)?;
        let is_other = |one: &Person| *one != device.person && model.has_come(one, topic);
        let person = self.pick(PEOPLE.into_iter().filter(is_other))?;
        // Somebody who has not heard of their removal asks for a file.
        if self.chance(12) {
            let other = self.device(model, |one, _| one.person == person)?;
            self.number += 1;
            self.planned.extend([
                format!("{other} fetch {}", self.number),
                "heal".to_owned(),
                format!("{device} remove {topic} {person}"),
            ]);
            let rest = model.devices.keys().filter(|one| **one != other);
            self.planned
                .extend(rest.map(|one| format!("cut {one} {other}")));
            let post = format!("{device} attach {topic} {} photo", self.number);
            self.planned.extend([post, "wait 1".to_owned()]);
            return Some(format!("{other} fetches asked"));
        }
        Some(if self.chance(65) {
            format!("{device} {}remove {topic} {person}", self.mode())
        } else {
            format!("{device} admin {topic} {person}")
        })
    }

    fn leave(&mut self, model: &Model) -> Option<String> {
        let topic = self.topic(model)?;
        let device = self.device(model, |one, _| model.has_come(one.person, topic))?;
        let is_out = model.verdict(device, topic) == Verdict::MustNot;
        // A topic whose only admin leaves has few acts left.
        if device.person == model.topics[topic].founder && self.chance(70) {
            return None;
        }
        // A backup from before the leave has a key that is still in.
        if let Some(new) = unused(model, device.person, false).filter(|_| self.chance(15)) {
            self.number += 1;
            let settle = "settle".to_owned();
            let backup = self.number;
            let restore = format!("{new} restore {backup}");
            let leave = format!("{device} leave {topic}");
            let post = format!("{} post {topic}", self.admin(model, topic)?);
            self.planned
                .extend([post, "wait 1".to_owned(), restore, settle, leave]);
            return Some(format!("{device} backup {backup}"));
        }
        // Habit, or a script, goes on posting under the name.
        if self.chance(25) {
            self.planned.push(format!("{device} post {topic}"));
        }
        Some(if self.chance(if is_out { 50 } else { 10 }) {
            format!("{device} erase {topic}")
        } else {
            format!("{device} {}leave {topic}", self.mode())
        })
    }

    fn use_owner_key(&mut self, model: &Model) -> Option<String> {
        let topic = self.topic(model)?;
        let device = self.device(model, |one, _| one.person == model.topics[topic].founder)?;
        let verb = if model.devices[&device].owner_keys.contains(topic) {
            self.pick(["export-owner", "return"])?
        } else {
            "import-owner"
        };
        Some(format!("{device} {verb} {topic}"))
    }

    fn pair(&mut self, model: &Model) -> Option<String> {
        let host = self.device(model, |one, state| {
            state.may_pair() && is_member(model, one)
        })?;
        let used = model.devices_of(host.person).map(|(one, _)| one);
        let used = self
            .pick(used.filter(|one| *one != host))
            .filter(|_| self.chance(35));
        let guest = used.or_else(|| unused(model, host.person, model.devices[&host].is_stolen))?;
        let kind = self.pick(["full", "full", "full", "limited", "limited", "broken"])?;
        let crash = self.chance(6).then(|| self.rng.random_range(0..8));
        let mode = crash.map_or(String::new(), |writes| format!("crash {writes} "));
        Some(format!("{host} {mode}pair {} {kind}", guest.name))
    }

    fn disconnect(&mut self, model: &Model) -> Option<String> {
        let device = self.device(model, |one, _| is_member(model, one))?;
        Some(match self.rng.random_range(0..8) {
            0..4 => format!("{device} stop"),
            4 => format!("{device} start"),
            5 => "heal".to_owned(),
            _ => format!(
                "cut {device} {}",
                self.device(model, |one, _| one != device)?
            ),
        })
    }

    fn wait(&mut self, _: &Model) -> Option<String> {
        let waits = [
            "wait 1",
            "wait 3",
            "sleep 1",
            "sleep 30",
            "sleep 216",
            "sleep 960",
            "sleep 1300",
        ];
        self.pick(waits).map(str::to_owned)
    }

    fn settle(&mut self, _: &Model) -> Option<String> {
        (self.since_settle > 1).then(|| {
            self.since_settle = 0;
            "settle".to_owned()
        })
    }

    fn mode(&mut self) -> String {
        match self.rng.random_range(0..20) {
            0..3 => "twice ".to_owned(),
            3 => format!("crash {} ", self.rng.random_range(0..4)),
            _ => String::new(),
        }
    }

    fn topic(&mut self, model: &Model) -> Option<Topic> {
        self.pick(model.topics.keys().copied())
    }

    fn admin(&mut self, model: &Model, topic: Topic) -> Option<Device> {
        let is_admin = |one: Device| model.topics[topic].admins.contains(one.person);
        let is_careful = self.chance(70);
        self.device(model, |one, state| {
            is_admin(one) && state.may_pair() && (!is_careful || model.is_current(one, topic))
        })
    }

    /// A device that its person or a thief uses. Now and then it need not fit.
    fn device(
        &mut self,
        model: &Model,
        fits: impl Fn(Device, &DeviceState) -> bool,
    ) -> Option<Device> {
        let is_any = self.chance(5);
        let is_thief = self.chance(40);
        let used = model.devices.iter().filter(|(one, state)| {
            (state.is_honest() && !model.is_away(**one)) || (state.is_stolen && is_thief)
        });
        let fitting = used.filter(|(device, state)| is_any || fits(**device, state));
        self.pick(fitting).map(|(device, _)| *device)
    }

    fn weighted<T: Copy>(&mut self, choices: &[(u32, T)]) -> T {
        let all = choices
            .iter()
            .flat_map(|(weight, one)| (0..*weight).map(|_| *one));
        self.pick(all).expect("there are choices")
    }

    fn pick<T>(&mut self, among: impl IntoIterator<Item = T>) -> Option<T> {
        among.into_iter().choose(&mut self.rng)
    }

    fn chance(&mut self, percent: u32) -> bool {
        self.rng.random_ratio(percent, 100)
    }
}

fn is_member(model: &Model, device: Device) -> bool {
    model
        .topics
        .keys()
        .any(|topic| model.has_come(device.person, topic))
}

/// A device that the person, or their thief, can still add.
fn unused(model: &Model, person: Person, is_for_thief: bool) -> Option<Device> {
    let used = model
        .devices_of(person)
        .filter(|(_, state)| state.is_honest());
    let has_room = is_for_thief || used.count() < DEVICES_MAX;
    let names = NAMES
        .into_iter()
        .filter(|name| (*name == COPY) == is_for_thief);
    let mut devices = names.map(|name| Device { person, name });
    devices.find(|device| has_room && !model.devices.contains_key(device))
}
