//! Chooses the acts about mailboxes.
//!
//! In two runs of eight, they come as episodes between the other acts. A third one is *apart*: it consists of such
//! episodes alone, and members meet only to let somebody in. It has few settles, and so costs much less.

use std::{collections::BTreeSet, mem};

use super::*;
use crate::acts::RELAYS;

type Episode = fn(&mut Generator, &Model) -> Option<Vec<String>>;

/// Each kind of episode with its weight.
const EPISODES: [(u32, Episode); 10] = [
    (12, Generator::live_apart),
    (3, Generator::visit_once),
    (4, Generator::disturb_relay),
    (1, Generator::drop_relay),
    (2, Generator::propose_thiefs_relay),
    (2, Generator::restore_apart),
    (2, Generator::admit_apart),
    (5, Generator::admit_by_mail),
    (2, Generator::remove_unanswered),
    (4, Generator::strain_mailbox),
];
/// The episodes of a run that is apart.
const APART_EPISODES: usize = 10;

pub(super) struct Mailboxes {
    /// Its own, so that the other runs have the acts that they would have without mailboxes.
    rng: StdRng,
    is_used: bool,
    pub(super) is_apart: bool,
    episodes: usize,
    /// The topics in which somebody has switched a mailbox on.
    topics: Vec<Topic>,
    /// The devices whose users have been asked about each.
    asked: BTreeSet<(Device, Topic)>,
    /// The acts that follow, last first.
    planned: Vec<String>,
}

impl Mailboxes {
    pub(super) fn new(seed: u64) -> Self {
        Self {
            rng: StdRng::seed_from_u64(seed ^ (1 << 61)),
            is_used: seed % 8 >= 5,
            is_apart: seed % 8 == 7,
            episodes: 0,
            topics: Vec::new(),
            asked: BTreeSet::new(),
            planned: Vec::new(),
        }
    }
}

impl Generator {
    /// The next act of an episode. A topic gets its mailbox soon after its first members.
    pub(super) fn use_mailboxes(&mut self, model: &Model) -> Option<String> {
        let planned = [
            &self.mailboxes.planned,
            &self.episodes.planned,
            &self.reading.planned,
            &self.files.planned,
        ];
        if self.mailboxes.is_used && planned.iter().all(|acts| acts.is_empty()) {
            self.plan_mailbox_acts(|this| {
                let acts = this.switch_mailbox_on(model);
                if acts.is_some() || !this.chance(30) {
                    return acts;
                }
                let mut acts = this.answer_proposals(model);
                acts.extend(this.weighted(&EPISODES)(this, model)?);
                acts.extend(this.chance(20).then(|| "rounds".to_owned()));
                acts.extend(this.chance(70).then(|| "heal".to_owned()));
                Some(acts)
            });
        }
        self.mailboxes.planned.pop()
    }

    /// The next act of a run that is apart, if it has one.
    pub(super) fn go_on_apart(&mut self, model: &Model) -> Option<String> {
        while self.mailboxes.planned.is_empty() && self.mailboxes.episodes <= APART_EPISODES {
            self.plan_mailbox_acts(|this| {
                if model.topics.is_empty() {
                    return Some(this.found_family());
                }
                if let Some(acts) = this.switch_mailbox_on(model) {
                    return Some(acts);
                }
                this.mailboxes.episodes += 1;
                if this.mailboxes.episodes > APART_EPISODES {
                    return Some(vec!["rounds".to_owned(), "settle".to_owned()]);
                }
                this.weighted(&EPISODES)(this, model)
            });
        }
        self.mailboxes.planned.pop()
    }

    fn plan_mailbox_acts(&mut self, choose: impl FnOnce(&mut Self) -> Option<Vec<String>>) {
        mem::swap(&mut self.rng, &mut self.mailboxes.rng);
        let acts = choose(self).unwrap_or_default();
        self.mailboxes.planned.extend(acts.into_iter().rev());
        mem::swap(&mut self.rng, &mut self.mailboxes.rng);
    }

    /// Three people and a phone, often with a talk. Oma may come later.
    fn found_family(&mut self) -> Vec<String> {
        let mut acts = vec![
            "mika.laptop create family",
            "mika.laptop invite family 1 many 7",
            "ken.laptop accept 1",
            "bob.laptop accept 1",
        ];
        acts.extend(self.pick(["ken.laptop pair phone full", "mika.laptop pair phone full"]));
        if self.chance(50) {
            acts.extend(["mika.laptop talk ken", "ken.laptop talk mika"]);
        }
        acts.push("settle");
        self.number = 1;
        acts.into_iter().map(str::to_owned).collect()
    }

    fn switch_mailbox_on(&mut self, model: &Model) -> Option<Vec<String>> {
        let topics = model.topics.keys().copied();
        let mut topics = topics.filter(|topic| !self.mailboxes.topics.contains(topic));
        let topic = topics.find(|topic| members(model, topic).len() > 1)?;
        let first = self.pick(members(model, topic))?;
        self.mailboxes.topics.push(topic);
        self.mailboxes.asked.insert((first, topic));
        let choice = self.pick(["on", "add one"])?;
        let mut acts = vec![format!("{first} mailbox {topic} {choice}")];
        acts.extend(self.answer_proposals(model));
        if self.mailboxes.is_apart {
            self.number += 1;
            acts.push(format!(
                "{}.laptop backup {}",
                self.pick(&PEOPLE[..2])?,
                self.number
            ));
        }
        Some(acts)
    }

    /// Each device answers once, also a newcomer's or a new one.
    fn answer_proposals(&mut self, model: &Model) -> Vec<String> {
        let mut acts = Vec::new();
        for topic in self.mailboxes.topics.clone() {
            for device in members(model, topic) {
                if self.mailboxes.asked.insert((device, topic)) {
                    let answer = if self.chance(90) { "accept" } else { "decline" };
                    acts.push(format!("{device} mailbox {topic} {answer}"));
                }
            }
        }
        acts
    }

    /// For a while nobody meets. Members do something, and look into the mailbox. So do thieves and those who are out.
    fn live_apart(&mut self, model: &Model) -> Option<Vec<String>> {
        let topic = self.pick(self.mailboxes.topics.clone())?;
        let mut acts = vec!["apart".to_owned()];
        // Those who keep running get parcels as they are written.
        let stopped = members(model, topic)
            .into_iter()
            .filter(|_| self.chance(75));
        acts.extend(stopped.map(|device| format!("{device} stop")));
        for _ in 0..self.rng.random_range(2..5) {
            let device = self.device(model, |one, _| model.has_come(one.person, topic))?;
            acts.extend(self.sit(model, device, topic).unwrap_or_default());
            acts.push(format!("{device} {}visit", self.crash()));
        }
        Some(acts)
    }

    /// A post gets its dot. Then its writer leaves, fills the mailbox or runs twice, or everybody stays away for weeks.
    fn strain_mailbox(&mut self, model: &Model) -> Option<Vec<String>> {
        let topic = self.pick(self.mailboxes.topics.clone())?;
        let all = members(model, topic);
        let writer = self.pick(all.clone())?;
        let reader = self.pick(all.iter().filter(|it| it.person != writer.person))?;
        let mut acts = vec!["apart".to_owned()];
        acts.extend(all.iter().map(|device| format!("{device} stop")));
        acts.extend([
            format!("{writer} post-long {topic} 29500"),
            format!("{writer} visit"),
        ]);
        match self.rng.random_range(0..4) {
            0 if !model.topics[topic].admins.contains(writer.person) => {
                acts.push(format!("{writer} leave {topic}"))
            }
            0 | 1 => {
                return Some(
                    [
                        acts,
                        vec!["sleep 840".to_owned(), format!("{reader} visit")],
                    ]
                    .concat(),
                );
            }
            2 => acts.extend(vec![format!("{writer} post-long {topic} 29500"); 14]),
            _ => acts.push(format!("{writer} runs-twice {topic}")),
        }
        acts.extend([format!("{writer} visit"), format!("{reader} visit")]);
        Some(acts)
    }

    /// A device is stolen. The one that replaces it may meet one member.
    fn restore_apart(&mut self, model: &Model) -> Option<Vec<String>> {
        let topic = self.pick(self.mailboxes.topics.clone())?;
        let (id, (old, state)) = self.pick(&model.backups)?;
        let new = unused(model, old.person, false).filter(|_| !state.is_stolen)?;
        let member = self.pick(members(model, topic).into_iter().filter(|it| it != old))?;
        let mut acts = vec![
            "apart".to_owned(),
            format!("{old} stolen"),
            format!("{new} restore {id} lost {}", old.name),
            format!("{new} post {topic}"),
        ];
        if self.chance(70) {
            acts.extend([
                format!("meet {new} {member}"),
                format!("{member} start"),
                "wait 1".to_owned(),
                format!("{member} visit"),
            ]);
        }
        acts.push(format!("{new} visit"));
        Some(acts)
    }

    /// A newcomer, or somebody who was removed, meets only the admin.
    fn admit_apart(&mut self, model: &Model) -> Option<Vec<String>> {
        let topic = self.pick(self.mailboxes.topics.clone())?;
        let admin = self.admin(model, topic)?;
        let guest = self.device(model, |one, _| !model.is_current(one, topic))?;
        self.number += 1;
        let ticket = self.number;
        Some(vec![
            "apart".to_owned(),
            format!("meet {admin} {guest}"),
            format!("{admin} start"),
            format!("{guest} start"),
            format!("{admin} invite {topic} {ticket} once 7"),
            format!("{guest} accept {ticket}"),
            format!("{guest} mailbox {topic} accept"),
            format!("{guest} post {topic}"),
            format!("{admin} visit"),
            format!("{guest} visit"),
        ])
    }

    /// Somebody asks to join through the mailbox, and writes. Until the admin runs again, a second holder of the ticket
    /// may ask too, time may pass, or somebody else may act.
    fn admit_by_mail(&mut self, model: &Model) -> Option<Vec<String>> {
        let topic = self.pick(self.mailboxes.topics.clone())?;
        let admin = self.admin(model, topic)?;
        let is_out = |one, _: &DeviceState| model.verdict(one, topic) == Verdict::MustNot;
        let guest = self.device(model, is_out)?;
        self.number += 1;
        let ticket = self.number;
        let ask = |guest: Device| {
            [
                format!("{guest} accept {ticket}"),
                format!("{guest} mailbox {topic} accept"),
                format!("{guest} post {topic}"),
                format!("{guest} visit"),
            ]
        };
        let mut acts = vec![
            "apart".to_owned(),
            format!("{admin} invite {topic} {ticket} once 7"),
            format!("{admin} visit"),
        ];
        acts.extend(ask(guest));
        let other = self.device(model, |one, _| one != guest && one != admin)?;
        match self.rng.random_range(0..6) {
            0 | 1 => acts.extend(ask(other)),
            2 => acts.push(format!("sleep {}", self.pick([30, 216, 480])?)),
            3 => {
                acts.extend(self.sit(model, other, topic).unwrap_or_default());
                acts.push(format!("{other} visit"));
            }
            _ => {}
        }
        acts.extend([
            format!("{admin} {}visit", self.crash()),
            format!("{admin} visit"),
            format!("{guest} {}visit", self.crash()),
            format!("{guest} visit"),
        ]);
        Some(acts)
    }

    /// Somebody joins through a member while the admin is off. She then removes another one without a network, who
    /// tries the ticket.
    fn remove_unanswered(&mut self, model: &Model) -> Option<Vec<String>> {
        let topic = self.pick(self.mailboxes.topics.clone())?;
        let admin = self.admin(model, topic)?;
        let mut others = members(model, topic);
        others.retain(|it| it.person != admin.person);
        let removed = self.pick(others.clone())?;
        let host = self.pick(others.into_iter().filter(|it| it.person != removed.person))?;
        let guest = self.device(model, |one, _| {
            model.verdict(one, topic) == Verdict::MustNot
        })?;
        self.number += 1;
        let ticket = self.number;
        let mut acts = vec![
            "heal".to_owned(),
            format!("{host} start"),
            format!("{admin} invite {topic} {ticket} many 7"),
        ];
        let rest = model.devices.keys().filter(|one| **one != admin);
        acts.extend(rest.map(|one| format!("cut {admin} {one}")));
        acts.extend([
            format!("{guest} accept {ticket}"),
            format!("{admin} {}remove {topic} {}", self.crash(), removed.person),
            format!("{removed} accept {ticket}"),
            "heal".to_owned(),
            format!("{admin} visit"),
        ]);
        Some(acts)
    }

    /// What happens before a visit.
    fn sit(&mut self, model: &Model, device: Device, topic: Topic) -> Option<Vec<String>> {
        let other = self.pick(members(model, topic).into_iter().filter(|it| *it != device))?;
        let is_admin = model.topics[topic].admins.contains(device.person);
        let line = match self.rng.random_range(0..20) {
            0..4 if other.person == device.person => {
                let removal = format!("{device} remove-device {}", other.name);
                return Some(vec![format!("{other} stolen"), removal]);
            }
            0..4 if is_admin => {
                let removal = format!("{device} {}remove {topic} {}", self.crash(), other.person);
                return Some(vec![removal, format!("{device} post-long {topic} 29500")]);
            }
            0..11 => format!("{device} post {topic}"),
            11 => format!("{device} post-long {topic} 29500"),
            12..14 => {
                self.number += 1;
                let file = self.number;
                return Some(vec![
                    format!("{device} attach {topic} {file} small"),
                    format!("{device} visit"),
                    format!("{device} delete {file}"),
                ]);
            }
            14..16 => format!("sleep {}", self.pick([30, 216, 480])?),
            16 => format!("meet {device} {other}"),
            17 => return self.disturb_relay(model),
            18 if !is_admin && self.chance(50) => format!("{device} leave {topic}"),
            _ => return None,
        };
        Some(vec![line])
    }

    /// Also by a thief, or by somebody who is out.
    fn visit_once(&mut self, model: &Model) -> Option<Vec<String>> {
        let device = self.device(model, |one, _| is_member(model, one))?;
        Some(vec![format!("{device} {}visit", self.crash())])
    }

    fn disturb_relay(&mut self, _: &Model) -> Option<Vec<String>> {
        let relay = self.pick(&RELAYS[..2])?;
        let hides = format!("hides {}", self.pick(PEOPLE)?);
        let moods = [
            "swallows",
            "replays",
            "hides-removals",
            "hides-removals",
            &hides,
            "down",
            "loses 1",
            "loses 2",
        ];
        let mood = self.pick(moods).filter(|_| self.chance(65));
        Some(vec![format!("relay {relay} {}", mood.unwrap_or("honest"))])
    }

    fn drop_relay(&mut self, model: &Model) -> Option<Vec<String>> {
        let topic = self.pick(self.mailboxes.topics.clone())?;
        let device = self.pick(members(model, topic))?;
        let choice = self.pick(["off", "drop one", "drop two"])?;
        let mode = self.crash();
        Some(vec![format!("{device} {mode}mailbox {topic} {choice}")])
    }

    /// Everybody accepts it. Then it hides the removals.
    fn propose_thiefs_relay(&mut self, model: &Model) -> Option<Vec<String>> {
        let topic = self.pick(self.mailboxes.topics.clone())?;
        let thieves = model.devices.iter().filter(|(one, state)| {
            state.is_stolen && model.verdict(**one, topic) != Verdict::MustNot
        });
        let (thief, _) = self.pick(thieves)?;
        let mut acts = vec![format!("{thief} mailbox {topic} add thiefs")];
        for device in members(model, topic) {
            acts.push(format!("{device} visit"));
            acts.push(format!("{device} mailbox {topic} accept"));
        }
        acts.push("relay thiefs hides-removals".to_owned());
        Some(acts)
    }
}

/// The devices at hand that people use, and that may be in a topic.
fn members(model: &Model, topic: Topic) -> Vec<Device> {
    let members = model.devices.iter().filter(|(one, state)| {
        state.is_honest()
            && !model.is_away(**one)
            && model.verdict(**one, topic) != Verdict::MustNot
    });
    members.map(|(device, _)| *device).collect()
}
