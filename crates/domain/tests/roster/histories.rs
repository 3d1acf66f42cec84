//! Each history gives the state that `roster_model.py` gives, in any order of arrival.
//! `histories.py` explains the format of the file.

use std::{
    cmp::Reverse,
    collections::{BTreeSet, HashMap},
    env, fs,
};

use kukuri_domain::{
    DeviceId, EventId,
    roster::{Act, InviteKey, Log, MemberKey, State, Statement},
};

use crate::topic::{Topic, endpoint};

const HISTORIES: &str = include_str!("histories.txt");

/// A history under construction, and what tests know about its statements.
pub struct History {
    topic: Topic,
    statements: Vec<Statement>,
    depths: HashMap<EventId, u64>,
}

impl History {
    pub fn new() -> Self {
        let topic = Topic::new();
        let depths = HashMap::from([(topic.found.id(), 0)]);
        Self {
            topic,
            statements: Vec::new(),
            depths,
        }
    }

    /// How many statements it has.
    pub fn len(&self) -> usize {
        self.statements.len()
    }

    /// What the log says that has them all.
    pub fn state(&self) -> State {
        let statements: Vec<&Statement> = self.statements.iter().collect();
        self.log(&statements).state()
    }

    /// Adds the statement of one line.
    pub fn add(&mut self, by: &str, op: &str, what: &str, parents: &str) {
        let act = self.act(by, op, what);
        let parents: Vec<&Statement> = match parents {
            "-" => Vec::new(),
            numbers => numbers
                .split(',')
                .map(|n| &self.statements[number(n)])
                .collect(),
        };
        let is_join = |act: &Act| matches!(act, Act::Join(_));
        let mut ids: Vec<EventId> = parents.iter().map(|parent| parent.id()).collect();
        // The model has no `Found`. Everybody but a newcomer knows it.
        if !is_join(&act) && parents.iter().all(|parent| is_join(parent.act())) {
            ids.push(self.topic.found.id());
        }
        let depth = ids.iter().map(|id| self.depths[id] + 1).max().unwrap_or(0);
        let statement = self
            .topic
            .write(by, &act, &ids, self.statements.len() as u64);
        self.depths.insert(statement.id(), depth);
        self.statements.push(statement);
    }

    fn act(&mut self, by: &str, op: &str, what: &str) -> Act {
        match op {
            "admin" => Act::Admin(MemberKey(self.topic.key(what))),
            "remove" => Act::Remove(MemberKey(self.topic.key(what))),
            "invite" => Act::Invite {
                key: InviteKey(self.topic.key(what)),
                once: false,
                until: 0,
            },
            "withdraw" if what == "-" => Act::Revoke(None),
            // The author may name an `Invite` that is not in this history.
            "withdraw" => Act::Revoke(Some(match what {
                "-1" => EventId([0xff; 32]),
                invite => self.statements[number(invite)].id(),
            })),
            "join" => {
                let (invite, device) = what.split_once('/').expect("INVITE/DEVICE");
                self.topic.join(by, invite, device)
            }
            "device" => Act::Device {
                device: DeviceId(self.topic.key(what)),
                endpoint: endpoint(what),
            },
            "putout" => Act::RemoveDevice(DeviceId(self.topic.key(what))),
            "epoch" => Act::Epoch { check: [7; 32] },
            _ => panic!("{op} is not a statement"),
        }
    }

    fn log(&self, statements: &[&Statement]) -> Log {
        let mut log = self.topic.log();
        for statement in statements {
            log.add((*statement).clone());
        }
        log
    }

    /// The state in the words of the file.
    pub fn words(&self, state: &State) -> String {
        let name = |key: &[u8; 32]| self.topic.names[key].as_str();
        let number = |id: &EventId| self.statements.iter().position(|s| s.id() == *id);
        let numbers = |ids: &mut dyn Iterator<Item = &EventId>| {
            let numbers: BTreeSet<usize> = ids.filter_map(number).collect();
            listed(numbers.iter().map(usize::to_string))
        };
        let members = state.members.iter();
        let members = members.map(|(key, member)| {
            let star = if member.is_admin { "*" } else { "" };
            format!("{}{star}", name(&key.0))
        });
        let places = state.places.iter().map(|place| {
            let device = name(&place.device.0);
            assert_eq!(place.endpoint, endpoint(device));
            assert!(state.has_place(place.endpoint));
            format!("{}/{device}", name(&place.member.0))
        });
        let invites = self.statements.iter().filter_map(|statement| {
            let is_open = state.open_invites.contains(&statement.id());
            match statement.act() {
                Act::Invite { key, .. } if is_open => Some(name(&key.0).to_owned()),
                _ => None,
            }
        });
        let joins = self.statements.iter().filter_map(|statement| {
            let Act::Join(join) = statement.act() else {
                return None;
            };
            let is_kept = state.authors.contains(&join.claim.person);
            is_kept.then(|| name(&statement.by().0).to_owned())
        });
        [
            listed(members),
            listed(places),
            numbers(&mut state.takings.iter()),
            numbers(&mut state.epochs.iter().map(|epoch| &epoch.id)),
            listed(invites),
            listed(joins),
        ]
        .join("; ")
    }

    fn check(&self, line: &str, expected: &str) {
        let mut order: Vec<&Statement> = self.statements.iter().collect();
        let log = self.log(&order);
        let state = log.state();
        assert_eq!(self.words(&state), expected, "{line}");

        let depths = state.epochs.iter().map(|epoch| {
            assert_eq!(epoch.epoch.0, self.depths[&epoch.id]);
            (Reverse(epoch.epoch), epoch.id)
        });
        assert!(depths.is_sorted(), "{line}");

        // As good as random: by a hash that differs from history to history.
        order.sort_by_key(|s| *blake3::hash(&[line.as_bytes(), &s.id().0].concat()).as_bytes());
        let mixed = self.log(&order);
        assert_eq!(mixed.state(), state, "{line}");
        assert_eq!(ids(&mixed), ids(&log), "{line}");
    }
}

fn number(text: &str) -> usize {
    text.parse().expect("a number")
}

/// In the order of their names.
fn listed(names: impl Iterator<Item = String>) -> String {
    let mut names: Vec<String> = names.collect();
    if names.iter().all(|name| name.parse::<usize>().is_err()) {
        names.sort();
        names.dedup();
    }
    if names.is_empty() {
        "-".to_owned()
    } else {
        names.join(" ")
    }
}

fn ids(log: &Log) -> BTreeSet<EventId> {
    log.statements().map(Statement::id).collect()
}

#[test]
fn every_history_gives_the_state_of_the_model() {
    let all = env::var_os("KUKURI_HISTORIES").map(fs::read_to_string);
    let text = all.map(|text| text.expect("the file can be read"));
    let text = text.as_deref().unwrap_or(HISTORIES);

    let mut history = History::new();
    let mut states = Vec::new();
    let mut count = 0;
    for line in text.lines().filter(|line| !line.starts_with('#')) {
        if let Some((number_of_state, state)) = line.split_once(": ") {
            assert_eq!(number(number_of_state), states.len());
            states.push(state);
            continue;
        }
        let words: Vec<&str> = line.split(' ').collect();
        let [keep, by, op, what, parents, "=", state] = words[..] else {
            panic!("{line:?} is not a history");
        };
        history.statements.truncate(number(keep));
        history.add(by, op, what, parents);
        history.check(line, states[number(state)]);
        count += 1;
    }
    assert!(count > 1_000, "only {count} histories");
}
