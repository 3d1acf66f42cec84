//! Somebody writes more than one key may, and tells each log something else. The others go on.

use std::collections::BTreeSet;

use kukuri_domain::{
    DeviceId, EventId,
    roster::{Act, Added, Log, MemberKey, Statement},
};
use proptest::prelude::*;

use crate::topic::{Founded, Topic, endpoint, epoch, founded};

/// What one member key and one device key may write, and how many may come by one invite.
const MEMBER: usize = 128;
const DEVICES: usize = 32;
const DEVICE: usize = 64;
const JOINS: usize = 100;

/// Some logs of one topic, and what was written in it.
struct Logs {
    topic: Topic,
    logs: Vec<Log>,
    /// So that no two statements are equal.
    count: u64,
}

impl Logs {
    /// Logs with the founder ann and with these members, who came by the founder's invite.
    fn new(size: usize, members: &[&str]) -> Self {
        let Founded {
            mut topic,
            join,
            admin,
            invite,
        } = founded();
        let mut start = vec![join, admin, invite];
        for (n, member) in members.iter().enumerate() {
            let act = topic.join(member, "link", &format!("{member}1"));
            start.push(topic.write(member, &act, &[], 10 + n as u64));
        }
        let mut log = topic.log();
        assert_eq!(log.add_all(start.clone()).len(), start.len());
        Self {
            topic,
            logs: vec![log; size],
            count: 100,
        }
    }

    fn write(&mut self, by: &str, act: &Act, parents: &[EventId]) -> Statement {
        self.count += 1;
        self.topic.write(by, act, parents, self.count)
    }

    /// Somebody who has this log writes on top of it.
    fn say(&mut self, at: usize, by: &str, act: &Act) -> Statement {
        let parents = self.logs[at].parents();
        let statement = self.write(by, act, &parents);
        let added = self.logs[at].add(statement.clone());
        assert_eq!(added, Added::Entered(vec![statement.id()]), "{by} {act:?}");
        statement
    }

    /// The same statement by the same key, each time on its own, told to one log.
    fn flood(&mut self, at: usize, by: &str, act: &Act, count: usize) -> Vec<Added> {
        let root = self.logs[at].statements().find(|one| {
            let by = self.topic.key(by);
            let brings = match one.act() {
                Act::Join(join) => join.claim.device.0 == by,
                Act::Device { device, .. } => device.0 == by,
                _ => false,
            };
            one.by().0 == by || brings
        });
        let root = [root.expect("it has a part").id()];
        let flood: Vec<_> = (0..count).map(|_| self.write(by, act, &root)).collect();
        let log = &mut self.logs[at];
        flood.into_iter().map(|one| log.add(one)).collect()
    }

    /// Two logs give each other what the other one lacks, until nothing is lacking.
    fn exchange(&mut self, one: usize, other: usize) {
        for _ in 0..4 {
            let for_other = lacking(&self.logs[one], &self.logs[other]);
            let for_one = lacking(&self.logs[other], &self.logs[one]);
            if for_one.is_empty() && for_other.is_empty() {
                return;
            }
            self.logs[other].add_all(for_other);
            self.logs[one].add_all(for_one);
        }
        panic!("comparing does not end");
    }

    fn exchange_all(&mut self) {
        let size = self.logs.len();
        for _ in 0..2 {
            for (one, other) in (0..size).flat_map(|n| (0..n).map(move |m| (m, n))) {
                self.exchange(one, other);
            }
        }
    }
}

/// What `log` has and `other` does not hold.
fn lacking(log: &Log, other: &Log) -> Vec<Statement> {
    let held: BTreeSet<EventId> = other.held().into_iter().collect();
    let statements = log.statements().filter(|one| !held.contains(&one.id()));
    statements.cloned().collect()
}

fn ids(log: &Log) -> BTreeSet<EventId> {
    log.statements().map(Statement::id).collect()
}

fn device(topic: &mut Topic, name: &str) -> Act {
    Act::Device {
        device: DeviceId(topic.key(name)),
        endpoint: endpoint(name),
    }
}

fn entered(added: &[Added]) -> usize {
    let entered = added.iter().filter(|one| matches!(one, Added::Entered(_)));
    entered.count()
}

#[test]
fn a_key_writes_so_much_and_no_more() {
    let mut logs = Logs::new(1, &["eve"]);
    let withdraw = Act::Revoke(None);
    // Its `Join` is one of them.
    let added = logs.flood(0, "eve", &withdraw, MEMBER + 10);
    assert_eq!(entered(&added), MEMBER - 1);
    assert_eq!(added.last(), Some(&Added::SetAside));
    // Its devices have quotas of their own.
    let added = logs.flood(0, "eve1", &epoch(), DEVICE + 10);
    assert_eq!(entered(&added), DEVICE);
    let eve = [logs.topic.key("eve"), logs.topic.key("eve1")];
    let exceeding = logs.logs[0].exceeding().iter();
    let exceeding: BTreeSet<[u8; 32]> = exceeding.map(|key| key.0).collect();
    assert_eq!(exceeding, BTreeSet::from(eve));
    // The others write as before.
    logs.say(0, "ann", &withdraw);
    logs.say(0, "a1", &epoch());
}

#[test]
fn a_member_brings_so_many_devices() {
    let mut logs = Logs::new(1, &["eve"]);
    for n in 0..DEVICES {
        let act = device(&mut logs.topic, &format!("e{n}"));
        assert_eq!(entered(&logs.flood(0, "eve", &act, 1)), 1);
    }
    let act = device(&mut logs.topic, "one more");
    assert_eq!(logs.flood(0, "eve", &act, 1), [Added::SetAside]);
    let put_out = Act::RemoveDevice(DeviceId(logs.topic.key("e1")));
    logs.say(0, "eve", &put_out);
}

#[test]
fn an_admin_may_write_more_also_if_the_log_hears_late_of_the_naming() {
    let mut logs = Logs::new(2, &["bob"]);
    let added = logs.flood(0, "bob", &Act::Revoke(None), MEMBER + 10);
    assert_eq!(entered(&added), MEMBER - 1);
    // The other log knew that bob is an admin when the same came.
    let admin = Act::Admin(MemberKey(logs.topic.key("bob")));
    let admin = logs.say(1, "owner", &admin);
    let all = lacking(&logs.logs[0], &logs.logs[1]);
    logs.logs[1].add_all(all);
    let added = logs.flood(1, "bob", &Act::Revoke(None), 20);
    assert_eq!(entered(&added), 20);
    assert!(!logs.logs[0].contains(admin.id()));
    logs.exchange(0, 1);
    assert_eq!(ids(&logs.logs[0]), ids(&logs.logs[1]));
}

#[test]
fn only_so_many_come_by_one_invite_unless_somebody_builds_on_them() {
    let mut logs = Logs::new(2, &[]);
    let join = |logs: &mut Logs, name: &str| {
        let act = logs.topic.join(name, "link", &format!("{name}1"));
        logs.write(name, &act, &[])
    };
    let crowd: Vec<_> = (0..JOINS)
        .map(|n| join(&mut logs, &format!("n{n}")))
        .collect();
    assert_eq!(logs.logs[0].add_all(crowd).len(), JOINS);
    let bob = join(&mut logs, "bob");
    assert_eq!(logs.logs[0].add(bob.clone()), Added::SetAside);
    // Where there was room, bob came in. What he writes himself brings him in nowhere else.
    logs.logs[1].add(bob.clone());
    let own = logs.say(1, "bob1", &epoch());
    logs.exchange(0, 1);
    assert!(!logs.logs[0].contains(bob.id()));
    logs.say(1, "a1", &epoch());
    logs.exchange(0, 1);
    assert!(logs.logs[0].contains(bob.id()) && logs.logs[0].contains(own.id()));
}

/// The thief tells each log other epochs. The first device builds on those that it has.
#[test]
fn a_stolen_device_is_put_out_everywhere() {
    let mut logs = Logs::new(3, &["bob"]);
    let stolen = device(&mut logs.topic, "stolen");
    logs.say(0, "bob", &stolen);
    logs.exchange_all();
    for at in 0..3 {
        let added = logs.flood(at, "stolen", &epoch(), DEVICE + 5);
        assert_eq!(entered(&added), DEVICE);
    }
    let put_out = Act::RemoveDevice(DeviceId(logs.topic.key("stolen")));
    logs.say(1, "bob", &put_out);
    logs.say(1, "bob1", &epoch());
    for at in [0, 2] {
        logs.exchange(at, 1);
        let state = logs.logs[at].state();
        assert_eq!(state.places.len(), 2);
    }
    logs.say(0, "a1", &epoch());
    logs.say(2, "bob1", &epoch());
    logs.exchange_all();
    assert_eq!(ids(&logs.logs[0]), ids(&logs.logs[2]));
    assert_eq!(logs.logs[0].state(), logs.logs[1].state());
}

/// Two keys that build on each other gain one quota each, and not more.
#[test]
fn accomplices_gain_little() {
    let mut logs = Logs::new(1, &["eve", "eva"]);
    let act = Act::Revoke(None);
    logs.flood(0, "eve", &act, MEMBER);
    let eve = logs.topic.key("eve");
    let of_eve = |log: &Log| log.statements().filter(|one| one.by().0 == eve).count();
    assert_eq!(of_eve(&logs.logs[0]), MEMBER);
    let root = logs.logs[0].statements().find(|one| one.by().0 == eve);
    let root = [root.expect("eve joined").id()];
    let eva = logs.logs[0].parents();
    for _ in 0..3 {
        let more: Vec<_> = (0..100).map(|_| logs.write("eve", &act, &root)).collect();
        let mut parents: Vec<_> = more.iter().map(Statement::id).collect();
        parents.extend(eva.iter().take(500));
        let brings = logs.write("eva", &act, &parents);
        logs.logs[0].add_all(more.into_iter().chain([brings]));
    }
    assert_eq!(of_eve(&logs.logs[0]), 2 * MEMBER);
}

#[test]
fn a_stored_log_is_read_as_it_was() {
    let mut logs = Logs::new(2, &["eve"]);
    for at in 0..2 {
        logs.flood(at, "eve1", &epoch(), DEVICE);
    }
    logs.say(1, "a1", &epoch());
    logs.exchange(0, 1);
    let log = &logs.logs[0];
    assert!(log.statements().count() > 2 * DEVICE);
    let stored = Log::stored(log.statements().cloned()).expect("parents come first");
    assert_eq!(ids(&stored), ids(log));
    assert_eq!(stored.state(), log.state());
    assert!(Log::stored(log.statements().skip(1).cloned()).is_none());
    assert!(Log::stored(log.statements().step_by(2).cloned()).is_none());
}

/// What happens: to which log, and what.
#[derive(Debug, Clone)]
enum Step {
    /// One of the honest writes on this log.
    Say(usize, usize),
    /// Somebody floods this log by one of their keys.
    Flood(usize, usize, usize),
    /// Two logs are compared.
    Exchange(usize, usize),
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let step = prop_oneof![
        3 => (0..3_usize, 0..3_usize).prop_map(|(at, who)| Step::Say(at, who)),
        2 => (0..3_usize, 0..3_usize, 10..90_usize).prop_map(|(at, by, n)| Step::Flood(at, by, n)),
        2 => (0..3_usize, 1..3_usize).prop_map(|(one, by)| Step::Exchange(one, (one + by) % 3)),
    ];
    prop::collection::vec(step, 1..16)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]
    /// Each log has an honest member of its own. Whatever others flood it with, what the honest write
    /// reaches all, and at the end all are equal.
    #[test]
    fn a_flood_shuts_nobody_out(steps in steps()) {
        let mut logs = Logs::new(3, &["bob", "cat", "eve", "eva"]);
        let honest = ["ann", "bob", "cat"];
        let devices = ["a1", "bob1", "cat1"];
        let mut said = BTreeSet::new();
        for step in steps {
            match step {
                Step::Say(at, 0) => {
                    said.insert(logs.say(at, honest[at], &Act::Revoke(None)).id());
                }
                Step::Say(at, _) => {
                    said.insert(logs.say(at, devices[at], &epoch()).id());
                }
                Step::Flood(at, 0, count) => {
                    logs.flood(at, "eve", &Act::Revoke(None), count);
                }
                Step::Flood(at, by, count) => {
                    logs.flood(at, ["eve1", "eva1"][by - 1], &epoch(), count);
                }
                Step::Exchange(one, other) => {
                    logs.exchange(one, other);
                    let [one, other] = [one, other].map(|at| ids(&logs.logs[at]));
                    let of_one: BTreeSet<_> = one.intersection(&said).collect();
                    prop_assert_eq!(of_one, other.intersection(&said).collect());
                }
            }
        }
        logs.exchange_all();
        for log in &logs.logs {
            prop_assert!(said.is_subset(&ids(log)));
        }
        // What nobody builds on may differ until somebody does.
        for (at, device) in devices.into_iter().enumerate() {
            logs.say(at, device, &epoch());
        }
        logs.exchange_all();
        for log in &logs.logs[1..] {
            prop_assert_eq!(ids(log), ids(&logs.logs[0]));
            prop_assert_eq!(log.state(), logs.logs[0].state());
        }
    }
}
